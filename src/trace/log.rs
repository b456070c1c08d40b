//! The first lines of a log in words, with what is recognized in them.

use std::rc::Rc;

use js_sys::Date;
use observed::{RecognizedFields, TraceDescription, TraceReason};
use text::{Texts, key};
use yew::prelude::*;

/// So many lines are shown, and so much of the log is looked at for them, in bytes.
const SHOWN_LINES: usize = 200;
const SHOWN_BYTES: usize = 1 << 16;

/// So many letters of a line are shown.
const SHOWN_LETTERS: usize = 300;

/// For so many milliseconds lines are looked at: what it takes depends on the patterns, which can be a stranger's.
const MOST_MS: f64 = 300.0;

/// Properties of [`TraceLog`]: the log and the patterns to read it with.
#[derive(Clone, Properties)]
pub struct TraceLogProps {
    /// The words of the page.
    pub texts: Rc<Texts>,
    /// The beginning of the log.
    pub log: AttrValue,
    /// The patterns by which its lines are recognized; `None` if they can't be parsed.
    pub description: Rc<Option<TraceDescription>>,
    /// A pattern is wanted that fits this line.
    pub onadd: Callback<String>,
}

impl PartialEq for TraceLogProps {
    fn eq(&self, other: &Self) -> bool {
        self.log == other.log
            && Rc::ptr_eq(&self.description, &other.description)
            && self.onadd == other.onadd
    }
}

/// The first lines. Each that is not recognized can become a pattern.
#[component]
pub fn TraceLog(props: &TraceLogProps) -> Html {
    let TraceLogProps { texts, log, description, onadd } = props;
    let lines = use_memo(log.clone(), |log| {
        let beginning = &log[..log.floor_char_boundary(SHOWN_BYTES)];
        let short = |line: &str| line.chars().take(SHOWN_LETTERS).collect::<String>();
        beginning.lines().take(SHOWN_LINES).map(short).collect::<Vec<_>>()
    });
    let end = Date::now() + MOST_MS;
    let recognize = |line: &String| match &**description {
        Some(description) if Date::now() < end => description.recognize(line),
        _ => Ok(None),
    };
    let read: Vec<Result<Option<RecognizedFields>, TraceReason>> =
        lines.iter().map(recognize).collect();
    let count = read.iter().filter(|read| matches!(read, Ok(Some(_)))).count();
    let line = |(line, read): (&String, &Result<Option<RecognizedFields>, TraceReason>)| {
        let add = {
            let line = line.clone();
            onadd.reform(move |_: MouseEvent| line.clone())
        };
        match read {
            Ok(Some(fields)) => html! { <li class="recognized">{ marked(line, fields) }</li> },
            Ok(None) if line.trim().is_empty() => html! { <li></li> },
            Ok(None) => html! { <li><button type="button" onclick={add}>{ line }</button></li> },
            Err(mistake) => {
                html! { <li>{ line }<p class="trace-mistake">{ mistake.sentence(texts) }</p></li> }
            }
        }
    };
    let args = [("count", count.into()), ("lines", lines.len().into())];
    html! {
        <>
            <h2>{ texts.get(key!("trace-words-log")) }</h2>
            if !Option::as_ref(description).is_some_and(TraceDescription::is_of_clocks) {
                <p role="status">{ texts.with(key!("trace-words-count"), &args) }</p>
            }
            <ol class="trace-log">{ for lines.iter().zip(&read).map(line) }</ol>
        </>
    }
}

/// A line whose fields are marked.
fn marked(line: &str, fields: &RecognizedFields) -> Html {
    let mut end = 0;
    let mut parts = Vec::new();
    for (place, name) in fields {
        // One group can lie in another.
        if place.start < end || place.is_empty() {
            continue;
        }
        parts.push(html! { { &line[end..place.start] } });
        parts.push(html! { <mark data-field={*name}>{ &line[place.clone()] }</mark> });
        end = place.end;
    }
    parts.push(html! { { &line[end..] } });
    parts.into_iter().collect()
}
