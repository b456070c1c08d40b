//! Parses DisViz logs. Each line is a JSON object that describes one event and its vector clock.

use serde::Deserialize;
use serde_json::Value;
use text::key;

use super::clocks::{ClockedEvents, parse_clock};
use super::json::{read_object, unquoted};
use super::line::{LineContent, LineOrigin, ParsedLine, TraceFormat};
use crate::model::reason::TraceReason;

#[derive(Default)]
pub(super) struct DisVizFormat(ClockedEvents);

#[derive(Deserialize)]
struct DisVizLine {
    #[serde(rename = "processId")]
    host: Value,
    #[serde(default)]
    message: String,
    /// A JSON object, or a string that contains one.
    #[serde(rename = "VCString")]
    clock: Value,
}

impl TraceFormat for DisVizFormat {
    fn has_vector_clocks(&self) -> bool {
        true
    }

    fn read(&mut self, line: &str, origin: &LineOrigin) -> Result<LineContent, TraceReason> {
        let mut added = Ok(());
        let content = read_object(line, "\"VCString\":", |DisVizLine { host, message, clock }| {
            let clock =
                parse_clock(&unquoted(&clock)).ok_or(TraceReason::new(key!("trace-clock")))?;
            added = self.0.push(origin.clone(), &unquoted(&host), &clock, &message);
            Ok(LineContent::buffered())
        });
        added.map(|()| content)
    }

    fn next_buffered(&mut self) -> Option<ParsedLine> {
        self.0.next_line()
    }
}
