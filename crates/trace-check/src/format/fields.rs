//! Lenient parsing of a line in our own trace format (`docs/trace-reference.md`). Field names may
//! use any common spelling. A value of the wrong type does not make the whole line invalid. We keep
//! the value so that the caller can warn about it.

use std::fmt;

use serde::de::{DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use super::plain_json::PlainJson;

/// The maximum length of a normalized name. No known name is longer.
const MAX_NAME_BYTES: usize = 24;

/// A name in lower case and without separators, so that `voted_for` equals `VotedFor`.
pub(super) struct NormalizedName([u8; MAX_NAME_BYTES], usize);

impl NormalizedName {
    pub(super) fn new(name: &str) -> Self {
        let mut normalized = Self([0; MAX_NAME_BYTES], 0);
        for byte in name.as_bytes() {
            if normalized.1 < MAX_NAME_BYTES && !matches!(byte, b'_' | b'-' | b' ' | b'@') {
                normalized.0[normalized.1] = byte.to_ascii_lowercase();
                normalized.1 += 1;
            }
        }
        normalized
    }

    pub(super) fn bytes(&self) -> &[u8] {
        &self.0[..self.1]
    }
}

/// The meaning of a key in a JSON object.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyKind {
    /// A field that appears under its documented name.
    Field(&'static str),
    /// An alternative name for a field. It is used only if the documented name is absent.
    Synonym(&'static str),
    /// A common field that the checker does not need, such as a logger's `level`.
    Ignored,
    Unknown,
}

/// Looks up a top-level key of a trace line.
pub(super) fn line_key(name: &str) -> KeyKind {
    use KeyKind::{Field, Ignored, Synonym, Unknown};
    match NormalizedName::new(name).bytes() {
        b"server" => Field("server"),
        b"serverid" | b"node" | b"nodeid" | b"me" => Synonym("server"),
        b"event" => Field("event"),
        b"version" => Field("version"),
        b"complete" => Field("complete"),
        b"options" => Field("options"),
        b"group" => Field("group"),
        b"groupid" | b"gid" | b"raftgroup" | b"regionid" => Synonym("group"),
        b"shard" | b"shardid" => Field("shard"),
        b"instance" => Field("instance"),
        b"time" => Field("time"),
        b"ts" | b"timestamp" => Synonym("time"),
        b"newtimeout" => Field("newTimeout"),
        b"nextindex" => Field("nextIndex"),
        b"term" => Field("term"),
        b"currentterm" => Synonym("term"),
        b"role" => Field("role"),
        b"state" => Synonym("role"),
        b"votedfor" => Field("votedFor"),
        b"votefor" => Synonym("votedFor"),
        b"log" => Field("log"),
        b"logs" => Synonym("log"),
        b"logfrom" => Field("logFrom"),
        b"lastindex" => Field("lastIndex"),
        b"lastlogindex" => Field("lastLogIndex"),
        b"lastterm" => Field("lastTerm"),
        b"lastlogterm" => Field("lastLogTerm"),
        b"commit" => Field("commit"),
        b"commitindex" => Synonym("commit"),
        b"applied" => Field("applied"),
        b"lastapplied" | b"appliedindex" => Synonym("applied"),
        b"members" => Field("members"),
        b"newmembers" => Field("newMembers"),
        b"from" => Field("from"),
        b"to" => Field("to"),
        b"message" => Field("message"),
        b"request" => Field("request"),
        b"index" => Field("index"),
        b"fieldsnotfound" => Field("fieldsNotFound"),
        b"level" | b"msg" | b"caller" => Ignored,
        _ => Unknown,
    }
}

/// Looks up a key of a line's `message`.
fn message_key(name: &str) -> KeyKind {
    use KeyKind::{Field, Ignored, Synonym, Unknown};
    match NormalizedName::new(name).bytes() {
        b"type" => Field("type"),
        b"id" => Field("id"),
        b"term" => Field("term"),
        b"leaderid" | b"candidateid" => Synonym("from"),
        b"lastlogindex" => Field("lastLogIndex"),
        b"lastlogterm" => Field("lastLogTerm"),
        b"votegranted" => Field("voteGranted"),
        b"granted" => Synonym("voteGranted"),
        b"prevlogindex" => Field("prevLogIndex"),
        b"prevlogterm" => Field("prevLogTerm"),
        b"entries" => Field("entries"),
        b"logentries" => Synonym("entries"),
        b"leadercommit" => Field("leaderCommit"),
        b"leadercommitindex" => Synonym("leaderCommit"),
        b"success" => Field("success"),
        b"matchindex" => Field("matchIndex"),
        b"lastincludedindex" => Field("lastIncludedIndex"),
        b"lastincludeindex" | b"snapshotindex" => Synonym("lastIncludedIndex"),
        b"lastincludedterm" => Field("lastIncludedTerm"),
        b"lastincludeterm" | b"snapshotterm" => Synonym("lastIncludedTerm"),
        b"offset" => Field("offset"),
        b"done" => Field("done"),
        b"data" => Ignored,
        _ => Unknown,
    }
}

/// Looks up a key of a log entry.
fn entry_key(name: &str) -> KeyKind {
    match NormalizedName::new(name).bytes() {
        b"term" => KeyKind::Field("term"),
        _ => KeyKind::Ignored,
    }
}

/// Returns whether a field's value may contain log entries.
fn has_entries(field: &str) -> bool {
    matches!(field, "log" | "entries" | "message")
}

/// A field's value.
#[derive(PartialEq)]
pub(super) enum Parsed {
    Json(Value),
    /// The term of each entry in a list. Entries make up most of a trace, so we avoid the cost of
    /// building a [`Value`] for each one.
    Terms(Vec<u64>),
    Object(Fields),
}

/// The fields whose first value is used if a line has two.
const LABELS: [&str; 4] = ["time", "event", "shard", "instance"];

impl Parsed {
    fn is_object(&self) -> bool {
        matches!(self, Self::Object(_))
    }
}

/// The recognized fields of a JSON object.
#[derive(Default, PartialEq)]
pub(super) struct Fields {
    known: Vec<(&'static str, KeyKind, Parsed)>,
    /// The [`name_bit`] of each field in `known`. Most lookups are for absent fields, and this
    /// answers them without a search.
    present: u64,
    pub(super) unknown: Vec<String>,
    /// Whether a key is [`KeyKind::Ignored`].
    pub(super) has_logger_field: bool,
    /// The number of keys, including unknown and ignored ones.
    pub(super) count: usize,
    /// The fields that appear twice with different values. They are unknown, except for the [`LABELS`].
    pub(super) duplicates: Vec<&'static str>,
}

impl Fields {
    /// Parses the object at the start of `text`. Returns the object and its length in bytes.
    pub(super) fn parse(text: &str) -> Result<(Self, usize), serde_json::Error> {
        let mut json = PlainJson::new(text);
        match Self::parse_plain(&mut json, line_key, true) {
            Some(fields) => Ok((fields, json.offset)),
            None => Self::parse_any(text),
        }
    }

    /// Parses an object that has only plain values. At the top level, it may also have a message.
    fn parse_plain(
        json: &mut PlainJson,
        lookup: fn(&str) -> KeyKind,
        is_top: bool,
    ) -> Option<Self> {
        let mut fields = Self { known: Vec::with_capacity(12), ..Self::default() };
        json.eat(b'{')?;
        loop {
            let key = json.string()?;
            json.eat(b':')?;
            fields.count += 1;
            match lookup(key) {
                kind @ (KeyKind::Field(name) | KeyKind::Synonym(name)) => {
                    let value = match json.peek()? {
                        b'[' if has_entries(name) => Parsed::Terms(json.integers()?),
                        b'{' if has_entries(name) && is_top => {
                            Parsed::Object(Self::parse_plain(json, message_key, false)?)
                        }
                        _ => Parsed::Json(json.value()?),
                    };
                    fields.insert(name, kind, value);
                }
                kind => {
                    json.value()?;
                    fields.has_logger_field |= kind == KeyKind::Ignored;
                    fields.unknown.extend((kind == KeyKind::Unknown).then(|| key.to_owned()));
                }
            }
            if json.eat(b',').is_none() {
                return json.eat(b'}').map(|()| fields);
            }
        }
    }

    fn parse_any(text: &str) -> Result<(Self, usize), serde_json::Error> {
        let mut stream = serde_json::Deserializer::from_str(text).into_iter::<Line>();
        let fields = stream.next().transpose()?.map_or_default(|line| line.0);
        Ok((fields, stream.byte_offset()))
    }

    pub(super) fn get(&self, name: &str) -> Option<&Parsed> {
        let is_known = !self.duplicates.contains(&name) || LABELS.contains(&name);
        Some(&self.known[self.position(name).filter(|_| is_known)?].2)
    }

    /// Returns whether a field is present, whatever its value.
    pub(super) fn has(&self, name: &str) -> bool {
        self.position(name).is_some()
    }

    fn position(&self, name: &str) -> Option<usize> {
        (self.present & name_bit(name) != 0).then_some(())?;
        self.known.iter().position(|(known, ..)| known.len() == name.len() && *known == name)
    }

    /// Returns a field's value unless it is absent or `null`.
    pub(super) fn json(&self, name: &str) -> Option<&Value> {
        match self.get(name)? {
            Parsed::Json(value) if !value.is_null() => Some(value),
            _ => None,
        }
    }

    /// Returns whether a field is present only under a synonym, such as `node` for `server`.
    pub(super) fn is_synonym(&self, name: &'static str) -> bool {
        self.known.iter().any(|(_, key_kind, _)| *key_kind == KeyKind::Synonym(name))
    }

    fn insert(&mut self, name: &'static str, key_kind: KeyKind, value: Parsed) {
        let position = self.position(name);
        self.present |= name_bit(name);
        match position.map(|nth| &mut self.known[nth]) {
            None => self.known.push((name, key_kind, value)),
            // A logger's own `message` is text.
            Some((_, _, old)) if name == "message" && old.is_object() != value.is_object() => {
                if value.is_object() {
                    *old = value;
                }
            }
            Some(old) if old.1 == key_kind && old.2 != value => self.duplicates.push(name),
            Some(old) if key_kind == KeyKind::Field(name) && old.1 != key_kind => {
                *old = (name, key_kind, value);
                self.duplicates.retain(|duplicate| *duplicate != name);
            }
            Some(_) => {}
        }
    }
}

/// Maps a field's name to one of 64 bits. Different names may share a bit.
fn name_bit(name: &str) -> u64 {
    let first = name.as_bytes().first().copied().unwrap_or_default();
    1 << ((name.len() * 11 + usize::from(first)) % 64)
}

/// Reads a non-negative integer, which may be written as `3`, `3.0` or `"3"`.
pub(super) fn integer(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.trim().parse().ok()).or_else(|| {
        let float = value.as_f64()?;
        (float >= 0.0 && float.fract() == 0.0 && float < u64::MAX as f64).then_some(float as u64)
    })
}

struct Line(Fields);

impl<'de> Deserialize<'de> for Line {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(match LenientSeed(line_key).deserialize(deserializer)? {
            Parsed::Object(fields) => Self(fields),
            _ => Self(Fields::default()),
        })
    }
}

/// Parses an object key. It allocates a string for the key only if the key is unknown.
struct KeySeed(fn(&str) -> KeyKind);

impl<'de> DeserializeSeed<'de> for KeySeed {
    type Value = (KeyKind, Option<String>);

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl Visitor<'_> for KeySeed {
    type Value = (KeyKind, Option<String>);

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a field name")
    }

    fn visit_str<E>(self, name: &str) -> Result<Self::Value, E> {
        let key_kind = self.0(name);
        Ok((key_kind, (key_kind == KeyKind::Unknown).then(|| name.to_owned())))
    }
}

/// Accepts any JSON value. An array is read as a list of log entries. An object's keys are looked
/// up with the wrapped function.
struct LenientSeed(fn(&str) -> KeyKind);

impl<'de> DeserializeSeed<'de> for LenientSeed {
    type Value = Parsed;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Parsed, D::Error> {
        deserializer.deserialize_any(self)
    }
}

macro_rules! visit_scalars {
    ($($method:ident: $type:ty),*) => {$(
        fn $method<E>(self, value: $type) -> Result<Parsed, E> {
            Ok(Parsed::Json(value.into()))
        }
    )*};
}

impl<'de> Visitor<'de> for LenientSeed {
    type Value = Parsed;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any value")
    }

    visit_scalars!(visit_bool: bool, visit_u64: u64, visit_i64: i64, visit_f64: f64, visit_str: &str);

    fn visit_unit<E>(self) -> Result<Parsed, E> {
        Ok(Parsed::Json(Value::Null))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut entries: A) -> Result<Parsed, A::Error> {
        let (mut terms, mut is_valid) = (Vec::new(), true);
        while let Some(term) = entries.next_element_seed(EntryTermSeed)? {
            is_valid &= term.is_some();
            terms.push(term.unwrap_or_default());
        }
        Ok(if is_valid { Parsed::Terms(terms) } else { Parsed::Json(vec!["…"].into()) })
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Parsed, A::Error> {
        let mut fields = Fields { known: Vec::with_capacity(12), ..Fields::default() };
        while let Some((key_kind, unknown)) = object.next_key_seed(KeySeed(self.0))? {
            fields.count += 1;
            let (KeyKind::Field(name) | KeyKind::Synonym(name)) = key_kind else {
                object.next_value::<IgnoredAny>()?;
                fields.has_logger_field |= key_kind == KeyKind::Ignored;
                fields.unknown.extend(unknown);
                continue;
            };
            let value = match has_entries(name) {
                true => object.next_value_seed(Self(message_key))?,
                false => Parsed::Json(object.next_value()?),
            };
            fields.insert(name, key_kind, value);
        }
        Ok(Parsed::Object(fields))
    }
}

/// Reads an entry's term from a number or from an object. Any other value gives `None`.
struct EntryTermSeed;

impl<'de> DeserializeSeed<'de> for EntryTermSeed {
    type Value = Option<u64>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

macro_rules! visit_terms {
    ($($method:ident: $type:ty),*) => {$(
        fn $method<E>(self, value: $type) -> Result<Self::Value, E> {
            Ok(integer(&value.into()))
        }
    )*};
}

impl<'de> Visitor<'de> for EntryTermSeed {
    type Value = Option<u64>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a log entry")
    }

    visit_terms!(visit_bool: bool, visit_i64: i64, visit_f64: f64, visit_str: &str);

    fn visit_u64<E>(self, term: u64) -> Result<Self::Value, E> {
        Ok(Some(term))
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(None)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
        IgnoredAny.visit_seq(list).map(|_| None)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entry: A) -> Result<Self::Value, A::Error> {
        let mut term = None;
        while let Some((key_kind, _)) = entry.next_key_seed(KeySeed(entry_key))? {
            if key_kind == KeyKind::Ignored {
                entry.next_value::<IgnoredAny>()?;
            } else {
                term = integer(&entry.next_value()?);
            }
        }
        Ok(term)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const LINE: &str = r#"{"server":10,"x":"é","votedFor": -1,"log":[1, 20,3],"members":[],"role":null,"message":{"success":true,"entries":[0]}} x"#;

    proptest! {
        #![proptest_config(test_support::cases::cases(3_000))]

        #[test]
        fn the_plain_parser_agrees_with_serde_json(
            edits in prop::collection::vec((0..LINE.len(), r#"[-0-9 ,:.e"\\\[\]{}\t]{0,2}|9{19}"#), 0..3),
        ) {
            let mut line = LINE.to_owned();
            for (at, new) in &edits {
                let start = line.floor_char_boundary(*at);
                line.replace_range(start..line.floor_char_boundary(start + at % 2), new);
            }
            let mut json = PlainJson::new(&line);
            match Fields::parse_plain(&mut json, line_key, true) {
                Some(plain) => prop_assert!(Fields::parse_any(&line).ok() == Some((plain, json.offset)), "{line}"),
                None => prop_assert!(!edits.is_empty()),
            }
        }
    }
}
