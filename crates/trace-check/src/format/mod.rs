//! The supported trace formats, and format detection. Each format implements the trait in
//! `line.rs`.

mod ccf;
mod clocks;
mod disviz;
mod etcd_log;
mod etcd_trace;
mod fields;
mod file_name;
mod guess;
mod hashicorp;
mod json;
mod line;
mod native;
mod patterns;
mod plain_json;
mod raft_rs;
mod regex;
mod run_on;
mod shiviz;
mod tla_model;
mod tla_trace;

pub(crate) use self::file_name::{FileName, is_doubtful_path, word};
pub use self::guess::guess_format;
use self::json::has_keys;
pub use self::line::MAX_NAMES;
pub(crate) use self::line::{
    Applied, LineContent, LineMetadata, LineOrigin, Notice, ParsedLine, Recovery, System,
    TraceFormat, UNNAMED,
};
pub use self::patterns::{MAX_DESCRIPTION_BYTES, PatternSet, RecognizedFields, pattern_for};
use self::shiviz::ShiVizFormat;
pub use self::shiviz::is_parser;
use crate::model::reason::TraceError;

/// The number of recognized lines that we look at to detect the format.
const DETECTION_LINES: usize = 50;

/// A predicate that recognizes a line in some format, and a constructor for that format's parser.
type Detector = (fn(&str) -> bool, fn() -> Box<dyn TraceFormat>);

/// The formats that can be recognized from one line. The more specific ones come first.
const FORMATS: [Detector; 8] = [
    (|line| has_keys(line, &["VCString"]), || Box::<disviz::DisVizFormat>::default()),
    (|line| ccf::has_tag(line) && has_keys(line, &["tag"]), || Box::new(ccf::CcfFormat)),
    (
        |line| has_keys(line, &["event", "nid", "name"]),
        || Box::<etcd_trace::EtcdTraceFormat>::default(),
    ),
    (native::is_raft_step, || Box::<native::NativeFormat>::default()),
    (|line| has_keys(line, &["e", "i"]), || Box::<tla_trace::TlaFormat>::default()),
    (raft_rs::is_parseable, || Box::<raft_rs::RaftRsFormat>::default()),
    (etcd_log::is_parseable, || Box::<etcd_log::EtcdLogFormat>::default()),
    (hashicorp::is_parseable, || Box::<hashicorp::HashicorpFormat>::default()),
];

/// Returns the format that matches the largest number of these lines, so that a stray line in
/// another format has no effect.
pub(crate) fn detect_line_format<'a>(
    lines: impl Iterator<Item = &'a str>,
) -> Option<Box<dyn TraceFormat>> {
    let mut counts = [0_usize; FORMATS.len()];
    let mut has_bare_step = false;
    let lines = lines.inspect(|line| has_bare_step = has_bare_step || native::is_step(line));
    let matches =
        lines.filter_map(|line| FORMATS.iter().position(|(recognizes, _)| recognizes(line)));
    matches.take(DETECTION_LINES).for_each(|format| counts[format] += 1);
    // The formats before `FIRST_LOG_FORMAT` are traces, and the rest are ordinary application logs.
    // A file may mix both. A trace has more detail, so if at least two lines match the same trace
    // format, we ignore the application logs.
    const FIRST_LOG_FORMAT: usize = 5;
    let has_trace = counts[..FIRST_LOG_FORMAT].iter().any(|count| *count > 1);
    let candidates =
        counts.iter().zip(&FORMATS).take(if has_trace { FIRST_LOG_FORMAT } else { FORMATS.len() });
    let (count, (_, create)) = candidates.rev().max_by_key(|(count, _)| **count)?;
    let fallback = || has_bare_step.then(|| Box::<native::NativeFormat>::default() as _);
    (*count > 0).then(create).or_else(fallback)
}

/// Detects the format from a file's first lines. If no line is recognized, checks whether the raw
/// text in `beginning` is a ShiViz log.
pub(crate) fn detect_format(
    lines: &[String],
    beginning: &str,
) -> Result<Option<Box<dyn TraceFormat>>, TraceError> {
    match detect_line_format(lines.iter().map(String::as_str)) {
        None => Ok(ShiVizFormat::detect(beginning)?.map(|format| Box::new(format) as _)),
        format => Ok(format),
    }
}
