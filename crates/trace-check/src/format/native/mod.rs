//! Parses our own trace format, which `docs/trace-reference.md` documents. Each step is a JSON
//! object with a server, an event and as much of the server's state as is known.

mod detect;
mod header;
mod names;
mod role_codes;
mod step;

use serde_json::Value;
use text::{Key, key};

use self::detect::{EarlierSteps, MAX_ATTEMPTS, ObjectKind, has_step_key, may_be_spliced};
pub(super) use self::detect::{is_raft_step, is_step};
use self::header::{header, is_header, later_options};
use self::role_codes::RoleCodes;
use super::fields::Fields;
use super::json::object_starts;
use super::line::{LineContent, LineMetadata, LineOrigin, Notice, TraceFormat, UNNAMED};
use crate::model::reason::TraceReason;

#[derive(Default)]
pub(super) struct NativeFormat {
    earlier: EarlierSteps,
    /// The server of the lines without a `server` field, which is named after the file. There is
    /// none if a line names another server.
    default_server: Option<String>,
    role_codes: RoleCodes,
}

impl TraceFormat for NativeFormat {
    fn read_sample(&self, line: &str) -> Option<LineContent> {
        let mut parser = Self { default_server: Some(UNNAMED.to_owned()), ..Self::default() };
        parser.read(line, &LineOrigin::default()).ok()
    }

    fn set_default_server(&mut self, server: Option<&str>) {
        self.default_server = server.map(str::to_owned);
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let (mut problem, mut parsed_until) = (None, 0);
        for start in object_starts(line).take(MAX_ATTEMPTS) {
            match Fields::parse(&line[start..]) {
                Ok((fields, len)) => {
                    let is_nested = start < parsed_until;
                    if let Some(mut content) = self.read_object(&fields, is_nested, &mut problem)? {
                        content.metadata.consumed = Some(start + len);
                        if may_be_spliced(line, &fields, &line[start + len..]) {
                            content.metadata.guess = Some(LineMetadata::splice_guess());
                        }
                        // After an interrupted write, a line can hold half a step followed by a
                        // complete one.
                        let half = problem.filter(|_| !is_nested);
                        content.metadata.notices.extend(half.map(Notice::Unreadable));
                        return Ok(content);
                    }
                    parsed_until = parsed_until.max(start + len);
                }
                Err(error) if error.is_eof() || has_step_key(line) => {
                    let reason = TraceReason::new(key!("trace-no-json"));
                    problem.get_or_insert(reason.with("column", start + error.column()));
                }
                Err(_) => {}
            }
        }
        // This catches the second half of a step, a Python dict and doubly escaped JSON.
        let before_objects = &line[..object_starts(line).next().unwrap_or(line.len())];
        let has_stray_key = before_objects.contains("\"event\":")
            || ["'event':", "\\\"event\\\":"].iter().any(|key| line.contains(key));
        let stray = || TraceReason::new(key!("trace-no-json")).with("column", 1_usize);
        let problem = problem.or_else(|| has_stray_key.then(stray));
        Ok(problem.map_or_default(LineContent::unreadable))
    }
}

impl NativeFormat {
    /// Reads a step or a header. Returns `None` for any other object. If the object is a step that
    /// lacks a required field, also sets `problem`.
    fn read_object(
        &mut self,
        fields: &Fields,
        is_nested: bool,
        problem: &mut Option<TraceReason>,
    ) -> Result<Option<LineContent>, TraceReason> {
        let kind = self.earlier.classify(fields);
        if kind == ObjectKind::Other && (is_nested || !is_header(fields)) {
            return Ok(None);
        }
        // The header ends at the first step. Check its version first, because a later version may
        // change any field.
        let metadata =
            if self.earlier.is_empty() { header(fields)? } else { later_options(fields) };
        let labels = match kind {
            ObjectKind::Step => self.server_and_event(fields),
            ObjectKind::Ambiguous => Err((key!("trace-event-ambiguous"), "event")),
            ObjectKind::Other => return Ok(Some(metadata.into())),
        };
        match labels {
            Ok((server, event)) => {
                self.earlier.record(&server, fields);
                self.default_server.take_if(|default| *default != server);
                Ok(Some(step::read_step(fields, &server, event, &mut self.role_codes, metadata)))
            }
            Err((key, field)) => {
                problem.get_or_insert(TraceReason::new(key).with("field", field));
                Ok(None)
            }
        }
    }

    /// Returns a step's server and event, or else the message about a field and that field's name.
    fn server_and_event<'a>(
        &self,
        fields: &'a Fields,
    ) -> Result<(String, &'a str), (Key, &'static str)> {
        let group = if fields.get("group").is_some() { "group" } else { "shard" };
        let is_label = |field: &&&str| ["server", "group", group].contains(field);
        if let Some(field) = fields.duplicates.iter().find(is_label) {
            return Err((key!("trace-field-twice"), field));
        }
        let missing = |field| (key!("trace-field-missing"), field);
        let event = fields.json("event").and_then(Value::as_str).ok_or(missing("event"))?;
        let server = fields.json("server").map_or_else(|| self.default_server.clone(), names::name);
        Ok((server.ok_or(missing("server"))?, event))
    }
}
