//! The pattern editor's preview of a plain-text log. It highlights the fields that the user's
//! patterns extract from each line.

use std::rc::Rc;

use js_sys::Date;
use text::{Texts, key};
use trace_check::{PatternSet, RecognizedFields, TraceReason};
use yew::prelude::*;

/// The maximum number of lines in the preview.
const SHOWN_LINES: usize = 200;

/// The maximum number of bytes of the log that the preview uses.
const SHOWN_BYTES: usize = 1 << 16;

/// The maximum number of characters shown per line.
const SHOWN_CHARS: usize = 300;

/// The time budget for matching, in milliseconds. Untrusted patterns can be slow.
const BUDGET_MS: f64 = 300.0;

/// Properties of [`LogPreview`]: the log and the patterns to read it with.
#[derive(Clone, Properties)]
pub struct LogPreviewProps {
    pub texts: Rc<Texts>,
    /// The beginning of the log.
    pub log: AttrValue,
    /// The patterns, or `None` if they are invalid.
    pub description: Rc<Option<PatternSet>>,
    /// Adds a pattern that matches the given line.
    pub onadd: Callback<String>,
}

impl PartialEq for LogPreviewProps {
    fn eq(&self, other: &Self) -> bool {
        self.log == other.log
            && Rc::ptr_eq(&self.description, &other.description)
            && self.onadd == other.onadd
    }
}

/// Shows the first lines of the log. Clicking an unmatched line turns it into a pattern.
#[component]
pub fn LogPreview(props: &LogPreviewProps) -> Html {
    let LogPreviewProps { texts, log, description, onadd } = props;
    let lines = use_memo(log.clone(), |log| {
        let prefix = &log[..log.floor_char_boundary(SHOWN_BYTES)];
        let truncate = |line: &str| line.chars().take(SHOWN_CHARS).collect::<String>();
        prefix.lines().take(SHOWN_LINES).map(truncate).collect::<Vec<_>>()
    });
    let end = Date::now() + BUDGET_MS;
    let recognize = |line: &String| match &**description {
        Some(description) if Date::now() < end => description.recognize(line),
        _ => Ok(None),
    };
    let parsed: Vec<Result<Option<RecognizedFields>, TraceReason>> =
        lines.iter().map(recognize).collect();
    let count = parsed.iter().filter(|parsed| matches!(parsed, Ok(Some(_)))).count();
    let line = |(line, parsed): (&String, &Result<Option<RecognizedFields>, TraceReason>)| {
        let add = {
            let line = line.clone();
            onadd.reform(move |_: MouseEvent| line.clone())
        };
        match parsed {
            Ok(Some(fields)) => html! { <li class="recognized">{ highlighted(line, fields) }</li> },
            Ok(None) if line.trim().is_empty() => html! { <li></li> },
            Ok(None) => html! { <li><button type="button" onclick={add}>{ line }</button></li> },
            Err(error) => {
                html! { <li>{ line }<p class="trace-error">{ error.sentence(texts) }</p></li> }
            }
        }
    };
    let args = [("count", count.into()), ("lines", lines.len().into())];
    html! {
        <>
            <h2>{ texts.get(key!("trace-editor-log")) }</h2>
            if !Option::as_ref(description).is_some_and(PatternSet::is_shiviz) {
                <p role="status">{ texts.with(key!("trace-editor-count"), &args) }</p>
            }
            <ol class="trace-log">{ for lines.iter().zip(&parsed).map(line) }</ol>
        </>
    }
}

/// Renders a line with its fields highlighted.
fn highlighted(line: &str, fields: &RecognizedFields) -> Html {
    let mut end = 0;
    let mut parts = Vec::new();
    for (range, name) in fields {
        // Skip empty groups, and groups nested inside one that is already highlighted.
        if range.start < end || range.is_empty() {
            continue;
        }
        parts.push(html! { { &line[end..range.start] } });
        parts.push(html! { <mark data-field={*name}>{ &line[range.clone()] }</mark> });
        end = range.end;
    }
    parts.push(html! { { &line[end..] } });
    parts.into_iter().collect()
}
