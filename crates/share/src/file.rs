//! A run as a file: JSON that a person can read, change and write.
//!
//! `docs/run-format.md` describes it. Commands are the lines of the script language.

#[cfg(feature = "english")]
use std::fmt;
use std::rc::Rc;

use cluster::history::{Act, Bookmark, MAX_ACTS, MAX_BOOKMARKS, MAX_MOMENTS, Run, RunError};
use cluster::{MAX_TIME_US, Mode, Refusal, Settings, StartingState};
use raft::{BreakableRule, Config, MAX_SERVERS};
use script::{Instruction, Sentence, Setting, parse_line};
use serde_json::{Map, Value};
use text::{Key, key};

use super::bytes::{ByteReader, ByteWriter, seal, unseal};
use super::saved::{MAX_NAME_BYTES, Saved, Shown, View, in_order, short};
use super::settings::{base, settings_after};
use super::start::{read_start, write_start};
use super::try_out::{Rejection, try_out};
use super::words;

/// The value of the field `format`.
const FORMAT: &str = "raft-workshop-run";

/// The version of the format that is written where a run has a starting state.
const VERSION: u64 = 2;

/// The last version in which every run began with a fresh cluster. Such runs still have it.
const FRESH_ONLY: u64 = 1;

/// The letter and the version of a starting state.
const START_KIND: char = 'b';
const START_VERSION: u64 = 1;

/// The most bytes of a file.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// The most work, counted in events, that the run in a file can make. An event counts for more
/// where it keeps much in memory.
pub const MAX_FILE_WORK: usize = 20_000_000;

/// Why what is in a file can't be a script, a lesson or a saved run at all; `None` if it may be one.
/// Bytes that are no text have become replacement characters when they were read as text.
#[must_use]
pub fn reason_to_refuse(text: &str) -> Option<Sentence> {
    if text.trim().is_empty() {
        return Some(Sentence::of(key!("file-empty")));
    }
    let is_no_text = text.contains(['\0', char::REPLACEMENT_CHARACTER]);
    is_no_text.then(|| Sentence::of(key!("file-no-text")))
}

/// The modes with the names that files use.
const MODES: [(&str, Mode); 2] = [("flow", Mode::Flow), ("hold", Mode::Hold)];

/// An error in a file, printed `place: sentence`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FileError {
    /// Where in the file, such as `acts[3].do`; empty for the whole file.
    pub place: String,
    /// The description of the error.
    pub sentence: Sentence,
}

impl FileError {
    fn new(place: impl Into<String>, sentence: Sentence) -> Self {
        Self { place: place.into(), sentence }
    }

    fn of_run(error: RunError) -> Self {
        let place = match error {
            RunError::Settings(_) => "settings".to_string(),
            RunError::Start(_) => "start".to_string(),
            RunError::TooLong | RunError::Moment(..) => "events".to_string(),
            RunError::TooManyActs => "acts".to_string(),
            RunError::OutOfOrder(number) => format!("acts[{}].after", number - 1),
            RunError::Act(number, Refusal::TimeGoesOnlyForward | Refusal::TimeTooLong) => {
                format!("acts[{}].at_us", number - 1)
            }
            RunError::Act(number, _) => format!("acts[{}].do", number - 1),
        };
        let sentence = match error {
            RunError::Act(_, refusal) => refusal.into(),
            RunError::OutOfOrder(_) => Sentence::of(key!("file-out-of-order")),
            error => error.into(),
        };
        Self { place, sentence }
    }
}

impl From<Rejection> for FileError {
    fn from(unfit: Rejection) -> Self {
        match unfit {
            Rejection::Run(error) => Self::of_run(error),
            Rejection::TooMuchWork => Self::new("events", Sentence::of(key!("file-too-much-work"))),
        }
    }
}

#[cfg(feature = "english")]
impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let colon = if self.place.is_empty() { "" } else { ": " };
        write!(f, "{}{colon}{}", self.place, self.sentence)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for FileError {}

/// The run as the text of a file.
///
/// # Errors
/// If it would be too long, or an act can't be told in the words of the script language.
pub fn to_json(saved: &Saved) -> Result<String, FileError> {
    let Saved { run, shown, bookmarks, name } = saved;
    let mut fields = vec![
        format!("\"format\": {}", quoted(FORMAT)),
        format!("\"version\": {}", if run.start.is_some() { VERSION } else { FRESH_ONLY }),
        format!("\"settings\": {{\n    {}\n  }}", settings_fields(&run.settings).join(",\n    ")),
        format!("\"acts\": {}", list(&act_fields(run)?)),
        format!("\"events\": {}", run.moments),
        format!("\"shown\": {}", shown_fields(shown)),
    ];
    if let Some(start) = &run.start {
        let mut letters = ByteWriter::default();
        write_start(&mut letters, start);
        let letters = seal(START_KIND, START_VERSION, &letters.into_bytes());
        fields.insert(3, format!("\"start\": {}", quoted(&letters)));
    }
    if let Some(name) = name {
        fields.insert(2, format!("\"name\": {}", quoted(&short(name))));
    }
    if !bookmarks.is_empty() {
        let bookmarks = bookmarks.iter().take(MAX_BOOKMARKS).map(bookmark_fields);
        fields.push(format!("\"bookmarks\": {}", list(&bookmarks.collect::<Vec<_>>())));
    }
    let text = format!("{{\n  {}\n}}\n", fields.join(",\n  "));
    if text.len() > MAX_FILE_BYTES { Err(too_large()) } else { Ok(text) }
}

fn too_large() -> FileError {
    FileError::new("", Sentence::with(key!("file-too-large"), [("most", MAX_FILE_BYTES.into())]))
}

/// Items, one a line.
fn list(items: &[String]) -> String {
    if items.is_empty() {
        return "[]".to_string();
    }
    format!("[\n    {}\n  ]", items.join(",\n    "))
}

fn quoted(text: &str) -> String {
    Value::from(text).to_string()
}

fn settings_fields(settings: &Settings) -> Vec<String> {
    // A seed may have more digits than other programs keep of a number.
    let mut fields = vec![
        format!("\"servers\": {}", settings.servers),
        format!("\"seed\": \"{}\"", settings.seed),
    ];
    let said = Setting::all_of(settings).into_iter().filter(|it| !it.goes_without_saying());
    for setting in said {
        let (name, value) = name_and_value(setting);
        fields.push(format!("{}: {}", quoted(&name), quoted(&value)));
    }
    let broken: Vec<String> = settings.raft.broken.iter().map(|rule| quoted(rule.name())).collect();
    fields.push(format!("\"broken\": [{}]", broken.join(", ")));
    fields
}

/// A setting as a script writes it, in two.
fn name_and_value(setting: Setting) -> (String, String) {
    let text = setting.to_string();
    let (name, value) = text.split_once(' ').unwrap_or((&text, ""));
    (name.to_string(), value.to_string())
}

fn act_fields(run: &Run) -> Result<Vec<String>, FileError> {
    let mut settings = run.settings;
    let mut fields = Vec::new();
    for (nth, act) in run.acts.iter().enumerate() {
        let no_words =
            || FileError::new(format!("acts[{nth}].do"), Sentence::of(key!("file-no-words")));
        let lines = words::to_lines(&act.command, &settings).ok_or_else(no_words)?;
        let lines: Vec<String> = lines.iter().map(|line| quoted(&line.to_string())).collect();
        let command_json = match &lines[..] {
            [line] => line.clone(),
            lines => format!("[{}]", lines.join(", ")),
        };
        fields.push(format!(
            "{{\"after\": {}, \"at_us\": {}, \"do\": {command_json}}}",
            act.after, act.at
        ));
        settings = settings_after(settings, &act.command);
    }
    Ok(fields)
}

fn shown_fields(shown: &Shown) -> String {
    let Shown { place, at, mode, view } = shown;
    let mode = MODES.iter().find(|(_, known)| known == mode).map_or("flow", |(name, _)| name);
    let view = view.name();
    format!("{{\"event\": {place}, \"at_us\": {at}, \"mode\": \"{mode}\", \"view\": \"{view}\"}}")
}

fn bookmark_fields(bookmark: &Bookmark) -> String {
    let Bookmark { place, at, name } = bookmark;
    format!("{{\"event\": {place}, \"at_us\": {at}, \"name\": {}}}", quoted(&short(name)))
}

/// Reads the run in a file.
///
/// # Errors
/// The mistake in the file, with its place; also if the run can't be carried out.
pub fn from_json(bytes: &[u8]) -> Result<Saved, FileError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(too_large());
    }
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    let json: Value =
        serde_json::from_slice(bytes).map_err(|error| FileError::new("", not_json(&error)))?;
    let file = JsonNode { place: String::new(), value: &json };
    let saved = file.saved()?;
    try_out(&saved.run, MAX_FILE_WORK)?;
    Ok(saved)
}

/// Wraps a JSON parser error in the parser's own words, which are English.
fn not_json(mistake: &serde_json::Error) -> Sentence {
    Sentence::with(key!("file-not-json"), [("mistake", mistake.to_string().into())])
}

/// A value in a file, and its place there, for messages.
struct JsonNode<'a> {
    place: String,
    value: &'a Value,
}

/// Reading a value of any kind.
impl<'a> JsonNode<'a> {
    fn error(&self, sentence: impl Into<Sentence>) -> FileError {
        FileError::new(self.place.clone(), sentence.into())
    }

    fn wrong(&self, key: Key) -> FileError {
        self.error(Sentence::of(key))
    }

    fn fields(&self) -> Result<&'a Map<String, Value>, FileError> {
        self.value.as_object().ok_or_else(|| self.wrong(key!("file-object")))
    }

    /// The field with this name, if there is one.
    fn field(&self, name: &str) -> Result<Option<Self>, FileError> {
        let dot = if self.place.is_empty() { "" } else { "." };
        let place = format!("{}{dot}{name}", self.place);
        Ok(self.fields()?.get(name).map(|value| JsonNode { place, value }))
    }

    fn needed(&self, name: &str) -> Result<Self, FileError> {
        let missing = || self.error(Sentence::with(key!("file-missing"), [("name", name.into())]));
        self.field(name)?.ok_or_else(missing)
    }

    fn items(&self, max: usize) -> Result<Vec<Self>, FileError> {
        let list = self.value.as_array();
        let list = list.ok_or_else(|| self.wrong(key!("file-list")))?;
        if list.len() > max {
            return Err(self.error(Sentence::with(key!("file-most-items"), [("most", max.into())])));
        }
        let items = list.iter().enumerate();
        Ok(items
            .map(|(nth, value)| JsonNode { place: format!("{}[{nth}]", self.place), value })
            .collect())
    }

    fn text(&self) -> Result<&'a str, FileError> {
        self.value.as_str().ok_or_else(|| self.wrong(key!("file-text")))
    }

    fn number(&self, max: u64) -> Result<u64, FileError> {
        let number = self.value.as_u64();
        let number = number.ok_or_else(|| self.wrong(key!("file-number")))?;
        if number <= max {
            return Ok(number);
        }
        Err(self.error(Sentence::with(key!("file-most"), [("most", max.into())])))
    }

    fn one_of<T: Copy>(&self, known: &[(&str, T)]) -> Result<T, FileError> {
        let text = self.text()?;
        let found = known.iter().find(|(name, _)| *name == text);
        let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
        let known = || Sentence::with(key!("file-one-of"), [("known", names.join(", ").into())]);
        found.map(|(_, value)| *value).ok_or_else(|| self.error(known()))
    }

    fn name(&self) -> Result<&'a str, FileError> {
        let text = self.text()?;
        if text.len() > MAX_NAME_BYTES {
            return Err(self
                .error(Sentence::with(key!("file-long-name"), [("most", MAX_NAME_BYTES.into())])));
        }
        Ok(text)
    }
}

/// Reading the parts of a run.
impl JsonNode<'_> {
    fn saved(&self) -> Result<Saved, FileError> {
        let version = self.check_format()?;
        let settings = self.needed("settings")?.settings()?;
        // Nobody looked at such a field before there were such runs.
        let start = self.field("start")?.filter(|_| version > FRESH_ONLY);
        let start = start.map(|start| start.start(&settings)).transpose()?.map(Rc::new);
        let moments = self.needed("events")?.number(MAX_MOMENTS)?;
        let acts = self.needed("acts")?.acts(settings)?;
        let shown = match self.field("shown")? {
            Some(shown) => shown.shown(moments)?,
            None => Shown { place: 0, at: 0, mode: Mode::Flow, view: View::default() },
        };
        let bookmarks = match self.field("bookmarks")? {
            Some(bookmarks) => bookmarks.bookmarks(moments)?,
            None => Vec::new(),
        };
        let name = self.field("name")?.map(|name| name.name()).transpose()?;
        let name = name.filter(|name| !name.is_empty()).map(Into::into);
        Ok(Saved { run: Run { settings, start, acts, moments }, shown, bookmarks, name })
    }

    /// The version of the form.
    fn check_format(&self) -> Result<u64, FileError> {
        let format = self.needed("format")?;
        if format.text()? != FORMAT {
            return Err(
                format.error(Sentence::with(key!("file-format"), [("format", FORMAT.into())]))
            );
        }
        let version = self.needed("version")?;
        match version.number(u64::MAX)? {
            known @ FRESH_ONLY..=VERSION => Ok(known),
            other => {
                let versions = [("known", VERSION.into()), ("version", other.into())];
                Err(version.error(Sentence::with(key!("file-from-the-future"), versions)))
            }
        }
    }

    /// Reads the starting state of a run with these settings. Whether that state is possible is
    /// checked when the run is carried out.
    fn start(&self, settings: &Settings) -> Result<StartingState, FileError> {
        let unsealed = unseal(START_KIND, START_VERSION, self.text()?);
        let read = |body: Vec<u8>| {
            let mut bytes = ByteReader::new(&body);
            let start = read_start(&mut bytes, settings)?;
            bytes.end().map(|()| start)
        };
        let start = unsealed.ok().and_then(|(_, body)| read(body));
        start.ok_or_else(|| self.wrong(key!("file-start")))
    }

    /// Reads the settings; those left out are as in `base`.
    fn settings(&self) -> Result<Settings, FileError> {
        let mut settings = base();
        for name in self.fields()?.keys() {
            let value = self.needed(name)?;
            settings = value.setting(name, settings)?;
        }
        settings.validate().map_err(|error| self.error(error))?;
        Ok(settings)
    }

    /// The settings with this one, which has this name, changed.
    fn setting(&self, name: &str, settings: Settings) -> Result<Settings, FileError> {
        match name {
            "servers" => {
                let servers = self.number(MAX_SERVERS as u64)? as usize;
                Ok(Settings { servers, ..settings })
            }
            "seed" => {
                let seed = self.text()?.parse();
                let seed = seed.map_err(|_| self.wrong(key!("file-quoted-number")))?;
                Ok(Settings { seed, ..settings })
            }
            "broken" => {
                let known = BreakableRule::ALL.map(|rule| (rule.name(), rule));
                let rules = self.items(known.len())?;
                let broken =
                    rules.iter().map(|rule| rule.one_of(&known)).collect::<Result<_, _>>()?;
                Ok(Settings { raft: Config { broken, ..settings.raft }, ..settings })
            }
            _ => match parse_line(&format!("set {name} {}", self.text()?)) {
                Ok(Some(Instruction::Set(setting))) => Ok(setting.applied_to(settings)),
                Ok(_) => Err(self.wrong(key!("file-no-setting"))),
                Err(sentence) => Err(self.error(sentence)),
            },
        }
    }

    fn acts(&self, mut settings: Settings) -> Result<Vec<Act>, FileError> {
        let mut acts = Vec::new();
        for item in self.items(MAX_ACTS)? {
            let act = item.act(&settings)?;
            settings = settings_after(settings, &act.command);
            acts.push(act);
        }
        Ok(acts)
    }

    fn act(&self, settings: &Settings) -> Result<Act, FileError> {
        let after = self.needed("after")?.number(MAX_MOMENTS)?;
        let at = self.needed("at_us")?.number(MAX_TIME_US)?;
        let command_json = self.needed("do")?;
        let lines = match command_json.value {
            Value::Array(_) => command_json.items(Setting::all_of(settings).len())?,
            _ => vec![JsonNode { place: command_json.place.clone(), value: command_json.value }],
        };
        let lines = lines.iter().map(JsonNode::text).collect::<Result<Vec<_>, _>>()?;
        let command = words::from_lines(lines.into_iter(), settings);
        Ok(Act { after, at, command: command.map_err(|sentence| command_json.error(sentence))? })
    }

    fn shown(&self, moments: u64) -> Result<Shown, FileError> {
        let known = View::ALL.map(|view| (view.name(), view));
        Ok(Shown {
            place: self.needed("event")?.number(moments)?,
            at: self.needed("at_us")?.number(MAX_TIME_US)?,
            mode: self.field("mode")?.map_or(Ok(Mode::Flow), |mode| mode.one_of(&MODES))?,
            view: self.field("view")?.map_or(Ok(View::Table), |view| view.one_of(&known))?,
        })
    }

    fn bookmarks(&self, moments: u64) -> Result<Vec<Bookmark>, FileError> {
        let bookmark = |item: JsonNode<'_>| {
            let (place, at) = (item.needed("event")?, item.needed("at_us")?);
            let name = item.needed("name")?;
            Ok(Bookmark {
                place: place.number(moments)?,
                at: at.number(MAX_TIME_US)?,
                name: name.name().map(Into::into)?,
            })
        };
        let items = self.items(MAX_BOOKMARKS)?.into_iter();
        items.map(bookmark).collect::<Result<_, _>>().map(in_order)
    }
}
