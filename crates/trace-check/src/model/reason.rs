//! Translatable error messages for rule violations, unreadable trace lines and invalid patterns.

use std::borrow::Cow;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use text::{Arg, Key, Texts};

/// A translatable error message: a key in the translation catalog, plus the message's arguments.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TraceReason {
    #[serde(serialize_with = "serialize_key", deserialize_with = "deserialize_key")]
    key: Key,
    args: Vec<NamedArg>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct NamedArg(Cow<'static, str>, #[serde(with = "PackedArg")] Arg);

#[derive(Serialize, Deserialize)]
#[serde(remote = "Arg")]
enum PackedArg {
    Number(u64),
    Text(String),
}

/// A fatal error in a trace or a pattern file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TraceError {
    /// The index of the file among the files of the trace.
    pub file: usize,
    /// The line number, starting at 1.
    pub line: usize,
    /// The error in that line.
    pub reason: TraceReason,
}

impl TraceReason {
    pub(crate) fn new(key: Key) -> Self {
        Self { key, args: Vec::new() }
    }

    /// Adds a named argument to the message.
    pub(crate) fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.args.push(NamedArg(name.into(), value.into()));
        self
    }

    /// Returns the `server` argument. A rule check sets this argument when the server at fault is
    /// not the one that wrote the trace line.
    pub(crate) fn server(&self) -> Option<&str> {
        self.args.iter().find_map(|NamedArg(name, value)| match value {
            Arg::Text(server) if name == "server" => Some(server.as_str()),
            _ => None,
        })
    }

    /// Returns the argument that is a log index, if there is one.
    pub(crate) fn entry(&self) -> Option<u64> {
        self.number(&["entry", "applied", "commit"])
    }

    /// Returns the `term` argument.
    pub(crate) fn term(&self) -> Option<u64> {
        self.number(&["term"])
    }

    fn number(&self, names: &[&str]) -> Option<u64> {
        self.args.iter().find_map(|NamedArg(name, value)| match value {
            Arg::Number(number) if names.contains(&&**name) => Some(*number),
            _ => None,
        })
    }

    /// Turns the reason into a [`TraceError`] at this line of the first file.
    pub(crate) fn at(self, line: usize) -> TraceError {
        TraceError { file: 0, line, reason: self }
    }

    /// Returns the translated sentence.
    #[must_use]
    pub fn sentence(&self, texts: &Texts) -> String {
        let args = self.args.iter().map(|NamedArg(name, value)| (&**name, value.clone()));
        texts.with(self.key, &args.collect::<Vec<_>>())
    }
}

impl TraceError {
    /// Attributes the error to the file with this index.
    pub(crate) fn in_file(self, file: usize) -> Self {
        Self { file, ..self }
    }

    /// Formats the error as `line: sentence`.
    #[must_use]
    pub fn sentence(&self, texts: &Texts) -> String {
        format!("{}: {}", self.line, self.reason.sentence(texts))
    }
}

/// Serializes a key as its index in the catalog, because the WebAssembly build omits key names.
fn serialize_key<S: Serializer>(key: &Key, serializer: S) -> Result<S::Ok, S::Error> {
    Key::all().take_while(|other| other != key).count().serialize(serializer)
}

fn deserialize_key<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Key, D::Error> {
    Key::all().nth(usize::deserialize(deserializer)?).ok_or_else(|| Error::custom("no such text"))
}
