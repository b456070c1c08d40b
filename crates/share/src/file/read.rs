//! Reads and validates run files, the JSON form of a saved simulation (see `docs/run-format.md`).
//!
//! A file lists the settings and the actions. An *action* is a command together with the point in
//! the run at which it was issued. Such points are counted in simulation steps, which the file
//! calls events. The *rules version* identifies how the simulator
//! behaved in the release that saved the file.

use std::rc::Rc;

use cluster::history::{MAX_COMMANDS, MAX_STEPS, Run, TimedCommand};
use cluster::{MAX_TIME_US, Mode, Settings, StartingState};
use lesson::MAX_LESSON_BYTES;
use raft::{BreakableRule, BrokenRules, Config, MAX_SERVERS};
use script::{
    BuiltIn, Instruction, MAX_LINES, MAX_NAME_BYTES, MAX_SCRIPT_BYTES, SceneView, Sentence,
    Setting, View, parse_line,
};
use serde_json::{Map, Value};
use text::{Key, key};

use super::error::FileError;
use super::schema::{
    FORMAT, LAST_VERSION_WITHOUT_START, MAX_FILE_BYTES, MAX_FILE_WORK, MODES, PACES, PROGRESS_KIND,
    PROGRESS_VERSION, START_KIND, START_VERSION, VERSION, VIEWS,
};
use crate::attachments::{AttachedLesson, AttachedScript, Attachments, ScriptStep};
use crate::codec::bytes::{ByteReader, decode_frame};
use crate::codec::script_line;
use crate::codec::settings::{baseline_settings, settings_after};
use crate::codec::start::read_start;
use crate::replay::{self, Opened, Stamp};
use crate::saved::{Moment, Saved, SavedBookmark, Shown, sort_bookmarks};
use crate::talk::{MAX_NOTE_CHARS, MAX_SAVED_SCENES, MAX_SCENES};

/// Settings that appear in every file saved under rules version 1, but rarely in a hand-written
/// file.
const RULES_1_SETTINGS: [&str; 4] = ["max-entries", "snapshot-chunk", "client-retry", "broken"];

/// Checks whether a file can be opened at all. Returns an error message if the file is empty or is
/// not UTF-8 text, because then it cannot be a script, a lesson or a saved run. It does the same
/// for a saved run that has other text before it.
#[must_use]
pub fn reason_to_reject(text: &str) -> Option<Sentence> {
    if text.trim().is_empty() {
        return Some(Sentence::of(key!("file-empty")));
    }
    if is_wrapped_run(text) {
        return Some(Sentence::of(key!("file-wrapped-run")));
    }
    text.contains('\0').then(|| Sentence::of(key!("file-no-text")))
}

/// Returns whether a saved run follows a comment or a Markdown fence, as it may after it was copied
/// from a chat. It would otherwise be read as a script.
fn is_wrapped_run(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_wrapper = |line: &str| ["#", "//", "```"].iter().any(|start| line.starts_with(start));
    lines.next().is_some_and(is_wrapper)
        && lines.find(|line| !is_wrapper(line)).is_some_and(|line| line.starts_with('{'))
        && text.contains(FORMAT)
}

/// Reads a run from a file, replays it, and checks that the result matches what was recorded. The
/// caller should show [`Opened::warning`] to the user.
///
/// # Errors
///
/// Returns the first error in the file, with its JSON path. Also fails if no release of
/// this program could have recorded the run.
pub fn open(bytes: &[u8]) -> Result<Opened, FileError> {
    let json = parse(bytes)?;
    let file = JsonNode { path: String::new(), value: &json };
    let mut opened = replay::open(file.saved()?, file.stamp()?, MAX_FILE_WORK)?;
    // Earlier releases ignored this field, so a file may use it for something else.
    if let Some(attachments) = file.field("attachments")?.filter(|node| node.value.is_object()) {
        opened.saved.attachments = attachments.attachments()?;
        attachments.open_branches(&mut opened)?;
    }
    Ok(opened)
}

fn parse(bytes: &[u8]) -> Result<Value, FileError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(FileError::too_large());
    }
    serde_json::from_slice(bytes).map_err(|error| FileError::new("", invalid_json(&error)))
}

/// Works like [`open`], but discards the warning.
///
/// # Errors
///
/// Fails in the same cases as [`open`], and also if the run cannot be replayed without
/// skipping a command.
pub fn from_json(bytes: &[u8]) -> Result<Saved, FileError> {
    open(bytes)?.into_complete().map_err(FileError::from_run_error)
}

/// Wraps an error from the JSON parser. The parser's own message is always in English.
fn invalid_json(error: &serde_json::Error) -> Sentence {
    Sentence::with(key!("file-not-json"), [("mistake", error.to_string().into())])
}

/// A JSON value and its path, for error messages.
struct JsonNode<'a> {
    path: String,
    value: &'a Value,
}

/// Accessors that check a value's type and range.
impl<'a> JsonNode<'a> {
    fn error(&self, sentence: impl Into<Sentence>) -> FileError {
        FileError::new(self.path.clone(), sentence.into())
    }

    fn invalid(&self, key: Key) -> FileError {
        self.error(Sentence::of(key))
    }

    fn fields(&self) -> Result<&'a Map<String, Value>, FileError> {
        self.value.as_object().ok_or_else(|| self.invalid(key!("file-object")))
    }

    /// Returns the field with this name, if there is one.
    fn field(&self, name: &str) -> Result<Option<Self>, FileError> {
        let dot = if self.path.is_empty() { "" } else { "." };
        let path = format!("{}{dot}{name}", self.path);
        Ok(self.fields()?.get(name).map(|value| JsonNode { path, value }))
    }

    fn required(&self, name: &str) -> Result<Self, FileError> {
        let missing = || self.error(Sentence::with(key!("file-missing"), [("name", name.into())]));
        self.field(name)?.ok_or_else(missing)
    }

    fn items(&self, max: usize) -> Result<Vec<Self>, FileError> {
        let list = self.value.as_array();
        let list = list.ok_or_else(|| self.invalid(key!("file-list")))?;
        if list.len() > max {
            return Err(self.error(Sentence::with(key!("file-most-items"), [("most", max.into())])));
        }
        let items = list.iter().enumerate();
        Ok(items
            .map(|(nth, value)| JsonNode { path: format!("{}[{nth}]", self.path), value })
            .collect())
    }

    fn text(&self) -> Result<&'a str, FileError> {
        self.value.as_str().ok_or_else(|| self.invalid(key!("file-text")))
    }

    fn number(&self, max: u64) -> Result<u64, FileError> {
        let number = self.value.as_u64();
        let number = number.ok_or_else(|| self.invalid(key!("file-number")))?;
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

    fn note(&self) -> Result<&'a str, FileError> {
        let too_long =
            || Sentence::with(key!("error-long-note"), [("most", MAX_NOTE_CHARS.into())]);
        let text = Some(self.text()?).filter(|text| text.chars().count() <= MAX_NOTE_CHARS);
        text.ok_or_else(|| self.error(too_long()))
    }
}

/// Readers for the parts of a run.
impl JsonNode<'_> {
    /// Reads everything except the attachments.
    fn saved(&self) -> Result<Saved, FileError> {
        let version = self.check_format()?;
        let settings = self.required("settings")?.settings()?;
        // Format version 1 has no `start` field, so there we ignore it like any unknown field.
        let start = self.field("start")?.filter(|_| version > LAST_VERSION_WITHOUT_START);
        let start = start.map(|start| start.start(&settings)).transpose()?.map(Rc::new);
        let steps = self.required("events")?.number(MAX_STEPS)?;
        let commands = self.required("acts")?.actions(settings)?;
        let shown = match self.field("shown")? {
            Some(shown) => shown.shown(steps)?,
            None => Shown { position: 0, at: 0, mode: Mode::Flow, view: SceneView::default() },
        };
        let bookmarks = match self.field("bookmarks")? {
            Some(bookmarks) => bookmarks.bookmarks(steps)?,
            None => Vec::new(),
        };
        let name = self.field("name")?.map(|name| name.name()).transpose()?;
        let name = name.filter(|name| !name.is_empty()).map(Into::into);
        let run = Run { settings, start, commands, steps };
        Ok(Saved { bookmarks, name, ..Saved::new(run, shown) })
    }

    /// Reads the rules version and the outcome checksum. If the version is missing, infers it from
    /// the settings.
    fn stamp(&self) -> Result<Stamp, FileError> {
        let checksum = self.field("outcome_checksum")?.map(|node| node.checksum()).transpose()?;
        let settings = self.required("settings")?.fields()?;
        let has_setting = |name| settings.contains_key(name);
        // A file saved under rules version 1 lists every setting that existed then. A file saved by
        // a later release also lists `leader-stickiness`. A hand-written file usually leaves most
        // settings out, so its version stays unknown.
        let rules = match self.field("rules_version")? {
            Some(version) => Some(version.number(u32::MAX.into())?),
            None if has_setting("leader-stickiness") => Stamp::RULES_2.rules,
            None if RULES_1_SETTINGS.into_iter().all(has_setting) => Stamp::RULES_1.rules,
            None => None,
        };
        Ok(Stamp { rules, checksum })
    }

    fn checksum(&self) -> Result<u32, FileError> {
        let digits = Some(self.text()?).filter(|digits| digits.len() == 8);
        let checksum = digits.and_then(|digits| u32::from_str_radix(digits, 16).ok());
        checksum.ok_or_else(|| self.invalid(key!("file-checksum")))
    }

    /// Checks the `format` field and returns the format version.
    fn check_format(&self) -> Result<u64, FileError> {
        let format = self.required("format")?;
        if format.text()? != FORMAT {
            return Err(
                format.error(Sentence::with(key!("file-format"), [("format", FORMAT.into())]))
            );
        }
        let version = self.required("version")?;
        match version.number(u64::MAX)? {
            known @ LAST_VERSION_WITHOUT_START..=VERSION => Ok(known),
            other => {
                let versions = [("known", VERSION.into()), ("version", other.into())];
                Err(version.error(Sentence::with(key!("file-newer-version"), versions)))
            }
        }
    }

    /// Reads the starting state of a run that has these settings. The state itself is validated
    /// when the run is replayed.
    fn start(&self, settings: &Settings) -> Result<StartingState, FileError> {
        let frame = decode_frame(START_KIND, START_VERSION, self.text()?);
        let read = |body: Vec<u8>| {
            let mut bytes = ByteReader::new(&body);
            let start = read_start(&mut bytes, settings)?;
            bytes.end().map(|()| start)
        };
        let start = frame.ok().and_then(|(_, body)| read(body));
        start.ok_or_else(|| self.invalid(key!("file-start")))
    }

    /// Reads the settings. Missing ones take their values from [`baseline_settings`].
    fn settings(&self) -> Result<Settings, FileError> {
        let mut settings = baseline_settings();
        for name in self.fields()?.keys() {
            let value = self.required(name)?;
            settings = value.setting(name, settings)?;
        }
        settings.validate().map_err(|error| self.error(error))?;
        Ok(settings)
    }

    /// Reads this JSON value as the setting called `name`, and returns `settings` with that change
    /// applied.
    fn setting(&self, name: &str, settings: Settings) -> Result<Settings, FileError> {
        match name {
            "servers" => {
                let servers = self.number(MAX_SERVERS as u64)? as usize;
                Ok(Settings { servers, ..settings })
            }
            "seed" => {
                let seed = self.text()?.parse();
                let seed = seed.map_err(|_| self.invalid(key!("file-quoted-number")))?;
                Ok(Settings { seed, ..settings })
            }
            "broken" => {
                let broken = self.rules()?;
                Ok(Settings { raft: Config { broken, ..settings.raft }, ..settings })
            }
            _ => match parse_line(&format!("set {name} {}", self.text()?)) {
                Ok(Some(Instruction::Set(setting))) => Ok(setting.applied_to(settings)),
                Ok(_) => Err(self.invalid(key!("file-no-setting"))),
                Err(sentence) => Err(self.error(sentence)),
            },
        }
    }

    fn actions(&self, mut settings: Settings) -> Result<Vec<TimedCommand>, FileError> {
        let mut actions = Vec::new();
        for item in self.items(MAX_COMMANDS)? {
            let action = item.action(&settings)?;
            settings = settings_after(settings, &action.command);
            actions.push(action);
        }
        Ok(actions)
    }

    fn action(&self, settings: &Settings) -> Result<TimedCommand, FileError> {
        let after = self.required("after")?.number(MAX_STEPS)?;
        let at = self.required("at_us")?.number(MAX_TIME_US)?;
        let command_json = self.required("do")?;
        let lines = match command_json.value {
            Value::Array(_) => command_json.items(Setting::all_of(settings).len())?,
            _ => vec![JsonNode { path: command_json.path.clone(), value: command_json.value }],
        };
        let lines = lines.iter().map(JsonNode::text).collect::<Result<Vec<_>, _>>()?;
        let command = script_line::from_lines(lines.into_iter(), settings);
        Ok(TimedCommand {
            after,
            at,
            command: command.map_err(|sentence| command_json.error(sentence))?,
        })
    }

    fn rules(&self) -> Result<BrokenRules, FileError> {
        let known = BreakableRule::ALL.map(|rule| (rule.name(), rule));
        self.items(known.len())?.iter().map(|rule| rule.one_of(&known)).collect()
    }

    fn shown(&self, steps: u64) -> Result<Shown, FileError> {
        let Moment { position, at, mode } = self.moment(steps)?;
        Ok(Shown { position, at, mode, view: self.view()? })
    }

    fn moment(&self, steps: u64) -> Result<Moment, FileError> {
        Ok(Moment {
            position: self.required("event")?.number(steps)?,
            at: self.required("at_us")?.number(MAX_TIME_US)?,
            mode: self.mode()?.unwrap_or(Mode::Flow),
        })
    }

    fn is_set(&self, name: &str) -> Result<bool, FileError> {
        Ok(self.field(name)?.is_some_and(|flag| *flag.value == true))
    }

    fn mode(&self) -> Result<Option<Mode>, FileError> {
        self.field("mode")?.map(|mode| mode.one_of(&MODES)).transpose()
    }

    fn view(&self) -> Result<SceneView, FileError> {
        let main = self.field("view")?.map_or(Ok(View::Cluster), |view| view.one_of(&VIEWS))?;
        Ok(SceneView { main, shows_roles: self.is_set("roles")?, is_wide: self.is_set("wide")? })
    }

    fn bookmarks(&self, steps: u64) -> Result<Vec<SavedBookmark>, FileError> {
        let items = self.items(MAX_SCENES)?.into_iter();
        items.map(|item| item.bookmark(steps)).collect::<Result<_, _>>().map(sort_bookmarks)
    }

    fn bookmark(&self, steps: u64) -> Result<SavedBookmark, FileError> {
        let Moment { position, at, .. } = self.moment(steps)?;
        let name = self.required("name")?.name()?.into();
        let order = self.field("order")?.map_or(Ok(0), |order| order.number(u32::MAX.into()))?;
        let mut bookmark = SavedBookmark {
            position,
            at,
            name,
            mode: self.mode()?,
            view: self.view()?,
            order: order as u32,
            is_current: self.is_set("current")?,
            ..SavedBookmark::default()
        };
        // Earlier releases ignored this field, so a file may use it for something else.
        if let Some(scene) = self.field("scene")?.filter(|node| node.value.is_object()) {
            bookmark.note = scene.field("note")?.map_or(Ok(""), |note| note.note())?.into();
            bookmark.end = scene.field("end")?.map(|end| end.moment(steps)).transpose()?;
            let pace = scene.field("pace")?.map(|pace| pace.one_of(&PACES)).transpose()?;
            bookmark.pace = pace.unwrap_or_default();
            bookmark.built_in = scene.built_in()?;
        }
        Ok(bookmark)
    }

    fn built_in(&self) -> Result<Option<BuiltIn>, FileError> {
        if let Some(id) = self.field("lesson")? {
            let lesson = BuiltIn::lesson(id.text()?);
            return lesson.map(Some).ok_or_else(|| id.invalid(key!("error-lesson-id")));
        }
        let rules = self.field("without")?.map(|rules| rules.rules()).transpose()?;
        Ok(rules.filter(|rules| !rules.is_empty()).map(BuiltIn::Walkthrough))
    }
}

/// Readers for the attachments.
impl JsonNode<'_> {
    fn attachments(&self) -> Result<Attachments, FileError> {
        let scripts = self.field("scripts")?.map(|it| it.items(MAX_COMMANDS)).transpose()?;
        Ok(Attachments {
            scripts: scripts.iter().flatten().map(Self::script).collect::<Result<_, _>>()?,
            lesson: self.field("lesson")?.map(|it| it.lesson()).transpose()?,
        })
    }

    /// Reads and replays the other branches that have bookmarks.
    fn open_branches(&self, opened: &mut Opened) -> Result<(), FileError> {
        let Some(branches) = self.field("branches")? else { return Ok(()) };
        let items = branches.items(MAX_SCENES)?;
        opened.saved.other_branches = items.iter().map(Self::saved).collect::<Result<_, _>>()?;
        if !opened.saved.has_valid_scene_count() {
            let limit = [("most", MAX_SAVED_SCENES.into())];
            return Err(branches.error(Sentence::with(key!("error-many-scenes"), limit)));
        }
        let stamps = items.iter().map(Self::stamp).collect::<Result<_, _>>()?;
        opened.open_other_branches(stamps, MAX_FILE_WORK).map_err(|(nth, error)| {
            let FileError { path, message } = error.into();
            FileError::new(format!("{}.{path}", items[nth].path), message)
        })
    }

    fn source(&self, max: usize) -> Result<Rc<str>, FileError> {
        let source = self.required("source")?;
        let too_long = || Sentence::with(key!("share-source-too-long"), [("most", max.into())]);
        let text = Some(source.text()?).filter(|text| text.len() <= max);
        text.map(Into::into).ok_or_else(|| source.error(too_long()))
    }

    fn script(&self) -> Result<AttachedScript, FileError> {
        let steps = self.required("steps")?;
        let items = steps.items(MAX_STEPS as usize)?;
        if items.is_empty() {
            return Err(steps.invalid(key!("share-no-steps")));
        }
        let steps = items.iter().map(Self::script_step).collect::<Result<_, _>>()?;
        Ok(AttachedScript { source: self.source(MAX_SCRIPT_BYTES)?, steps })
    }

    fn script_step(&self) -> Result<ScriptStep, FileError> {
        let to = self.required("to")?.number(MAX_STEPS)?;
        Ok(ScriptStep {
            branch: Attachments::SAVED_RUN,
            from: self.required("from")?.number(to)?,
            to,
            commands_run: self.required("commands")?.number(MAX_LINES as u64)? as usize,
            at: self.required("at_us")?.number(MAX_TIME_US)?,
            mode: self.required("mode")?.one_of(&MODES)?,
        })
    }

    fn lesson(&self) -> Result<AttachedLesson, FileError> {
        let lesson = AttachedLesson::new(self.source(MAX_LESSON_BYTES)?);
        let Some(progress) = self.field("progress")? else {
            return Ok(lesson);
        };
        let frame = decode_frame(PROGRESS_KIND, PROGRESS_VERSION, progress.text()?);
        let read = |(_, body): (u64, Vec<u8>)| {
            let mut bytes = ByteReader::new(&body);
            lesson.read_progress(&mut bytes).filter(|_| bytes.end().is_some())
        };
        frame.ok().and_then(read).ok_or_else(|| progress.invalid(key!("store-damaged")))
    }
}
