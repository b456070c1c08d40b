//! The trace viewer's pattern editor. A pattern is a regular expression that extracts a Raft event
//! from a line of a plain-text log. The editor uses the same syntax as the pattern files that
//! `raft-workshop check --patterns` reads.

mod preview;

use std::rc::Rc;
use std::slice;

use saved_work::StorageArea;
use saved_work::runs::set_displacing;
use text::{Key, Texts, key};
use trace_check::{
    MAX_DESCRIPTION_BYTES, PatternSet, TraceReason, guess_format, is_known, is_parser, pattern_for,
};
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement, HtmlSelectElement, Url};
use yew::prelude::*;

use self::preview::LogPreview;
use crate::trace_viewer::files::{read_file, use_file_drop};
use crate::trace_viewer::open::PARAM;
use crate::trace_viewer::reader::SharedRun;
use crate::trace_viewer::view::{STYLE, TraceView, use_dialog_focus};
use crate::ui::browser::{query_param, set_query_param};
use crate::ui::button::Button;
use crate::ui::clipboard::{copy, select_all};
use crate::ui::download::save_text;
use crate::ui::icon::Icon;
use crate::ui::link_address::{use_link_address, warning_key};
use crate::ui::storage::Area;

/// The size of the largest pattern file before decoding. In UTF-16, a CRLF takes four bytes.
const MAX_PATTERN_FILE_BYTES: usize = 4 * MAX_DESCRIPTION_BYTES;

/// The key under which the patterns are saved in local storage.
const STORAGE_KEY: &str = "raft-workshop-words";

/// The query parameter that holds the patterns in a shared link.
const PATTERNS_PARAM: &str = "patterns";

/// The name of that parameter in the links of earlier releases.
const OLD_PATTERNS_PARAM: &str = "words";

/// The default name of a saved pattern file.
const FILE_NAME: &str = "patterns.txt";

/// The maximum total size of the patterns in a link, in bytes.
const MAX_LINK_BYTES: usize = 2_000;

/// The most common placeholders in patterns. The help text lists them.
const FIELDS: &str = "{server}, {term}, {votedFor}, {log}, {commit}, {from}";

/// The notice shown when the browser does not let the page write to the clipboard.
const NOT_COPIED: Key = key!("share-not-copied");

/// The events offered in the editor, as they are written at the start of a pattern line.
const EVENTS: [&str; 13] = [
    "state",
    "candidate",
    "leader",
    "append",
    "commit",
    "restart",
    "receive type=RequestVote",
    "receive type=RequestVoteReply voteGranted=true",
    "receive type=RequestVoteReply voteGranted=false",
    "receive type=AppendEntries",
    "receive type=AppendEntriesReply success=true",
    "receive type=AppendEntriesReply success=false",
    SHIVIZ,
];

/// The keyword that precedes a parser expression for `ShiViz`, a visualizer for logs with vector
/// clocks.
const SHIVIZ: &str = "shiviz";

/// The default `ShiViz` parser expression.
const DEFAULT_PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// One line of a pattern file.
#[derive(Clone, PartialEq, Eq, Debug)]
struct PatternRow {
    event: String,
    pattern: String,
}

impl PatternRow {
    fn of(line: &str) -> Self {
        let starts_with_event = |event: &&&str| {
            let rest = line.strip_prefix(**event);
            rest.is_some_and(|rest| rest.starts_with(char::is_whitespace))
        };
        let known =
            EVENTS.iter().filter(starts_with_event).max_by_key(|event| event.len()).copied();
        let known = known.or(is_parser(line).then_some(SHIVIZ));
        let event = known.or(line.split_whitespace().next()).unwrap_or(EVENTS[0]);
        let pattern = line.trim_prefix(event).trim();
        Self { event: event.to_owned(), pattern: pattern.to_owned() }
    }

    fn error(&self) -> Option<TraceReason> {
        PatternSet::of(&text_of(slice::from_ref(self))).err().map(|error| error.reason)
    }
}

/// Parses a pattern file into rows. For an empty file, returns one empty row.
fn rows_of(text: &str) -> Vec<PatternRow> {
    let lines = text.lines().map(str::trim);
    let pattern_lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    let rows: Vec<PatternRow> = pattern_lines.map(PatternRow::of).collect();
    if rows.is_empty() { vec![PatternRow::of("")] } else { rows }
}

fn text_of(rows: &[PatternRow]) -> String {
    let rows = rows.iter().filter(|row| !row.pattern.trim().is_empty());
    rows.map(|row| format!("{} {}\n", row.event, row.pattern.trim())).collect()
}

/// Returns a link that includes the patterns, or `None` if they are too long for a link.
fn link_to(address: &str, text: &str) -> Option<String> {
    let address = Url::new(address).ok()?;
    address.search_params().set(PARAM, "");
    address.search_params().set(PATTERNS_PARAM, text);
    (text.len() <= MAX_LINK_BYTES).then(|| address.href())
}

/// Properties of [`TracePatterns`].
#[derive(Clone, PartialEq, Properties)]
pub struct TracePatternsProps {
    pub texts: Rc<Texts>,
    pub files: Vec<File>,
    /// The beginning of one of the files, decoded as text.
    pub log: AttrValue,
    pub onclose: Callback<()>,
    /// Runs a script in the simulator.
    pub onplay: Callback<String>,
    /// Opens another file.
    pub onopen: Callback<Vec<File>>,
}

/// Shows the pattern editor and then the parsed trace. Closing the trace takes the user back to the
/// editor. If the file is in a known format, the editor is skipped.
#[component]
pub fn TracePatterns(props: &TracePatternsProps) -> Html {
    let TracePatternsProps { texts, files, log, onclose, onplay, onopen } = props.clone();
    let name = files.iter().map(File::name).collect::<Vec<_>>().join(", ");
    let text = use_state_eq(|| {
        let stored = || Area::Shared.get(STORAGE_KEY);
        let in_link = query_param(PATTERNS_PARAM).or_else(|| query_param(OLD_PATTERNS_PARAM));
        in_link.or_else(stored).unwrap_or_default()
    });
    let run = use_state_eq(|| is_known(&log).then(|| SharedRun::of_files(&files, None)));
    if let Some(open) = &*run {
        let back = {
            let run = run.setter();
            Callback::from(move |()| run.set(None))
        };
        let ondescribe = back.reform(move |()| {
            if !is_parser(&text) {
                text.set(DEFAULT_PARSER.to_owned());
            }
        });
        let onclose = if open.patterns.is_some() { back } else { onclose };
        let onoptions = {
            let (open, run) = (open.clone(), run.setter());
            Callback::from(move |options| run.set(Some(open.with_options(options))))
        };
        return html! {
            <TraceView {texts} run={open.clone()} {name} {onclose} {onplay} {onopen} {ondescribe} {onoptions} />
        };
    }
    let onread = {
        let (run, set_text) = (run.setter(), text.setter());
        Callback::from(move |text: String| {
            if PatternSet::of(&text).is_err() {
                return;
            }
            // If storage is full, the patterns last only for this visit.
            set_displacing(&Area::Shared, STORAGE_KEY, &text);
            // Remove the patterns from the URL. They are in local storage now, and the copy in the
            // URL would override later edits.
            set_query_param(PATTERNS_PARAM, None);
            set_query_param(OLD_PATTERNS_PARAM, None);
            run.set(Some(SharedRun::of_files(&files, Some(text.as_str().into()))));
            set_text.set(text);
        })
    };
    html! { <PatternFields {texts} {log} {name} text={(*text).clone()} {onread} {onclose} {onopen} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct PatternFieldsProps {
    texts: Rc<Texts>,
    log: AttrValue,
    name: AttrValue,
    /// The initial patterns.
    text: String,
    /// Reads the log with these patterns.
    onread: Callback<String>,
    onclose: Callback<()>,
    onopen: Callback<Vec<File>>,
}

#[component]
fn PatternFields(props: &PatternFieldsProps) -> Html {
    let PatternFieldsProps { texts, log, name, text, onread, onclose, onopen } = props;
    let dialog = use_dialog_focus();
    let rows = use_state_eq(|| rows_of(text));
    let drop_handlers = use_file_drop(&on_drop(&rows, onopen));
    let text = text_of(&rows);
    let is_valid = !text.is_empty() && PatternSet::of(&text).is_ok();
    // Preview only the valid patterns, so that a half-typed one does not hide the other matches.
    let valid = rows.iter().filter(|row| row.error().is_none()).cloned().collect::<Vec<_>>();
    let description = use_memo(text_of(&valid), |text| PatternSet::of(text).ok());
    let read = {
        let (onread, text) = (onread.clone(), text.clone());
        Callback::from(move |()| onread.emit(text.clone()))
    };
    let onkeydown = {
        let (onclose, read) = (onclose.clone(), read.clone());
        Callback::from(move |event: KeyboardEvent| {
            event.stop_propagation();
            let is_in_field = event.target_dyn_into::<HtmlInputElement>().is_some();
            match event.key().as_str() {
                "Escape" => onclose.emit(()),
                "Enter" if is_in_field && is_valid => read.emit(()),
                _ => {}
            }
        })
    };
    let onadd = {
        let rows = rows.clone();
        Callback::from(move |line: String| {
            let mut all: Vec<PatternRow> = (*rows).clone();
            all.retain(|row| !row.pattern.is_empty());
            let pattern = pattern_for(&line);
            all.push(PatternRow { pattern, ..PatternRow::of("") });
            rows.set(all);
        })
    };
    let reason = (!is_valid).then(|| texts.get(key!("trace-editor-first")));
    html! {
        <div class="trace trace-course" ref={dialog} tabindex="-1" role="dialog" aria-labelledby="trace-title"
            {onkeydown} ondragover={drop_handlers.ondragover} ondragleave={drop_handlers.ondragleave} ondrop={drop_handlers.ondrop}>
            <style>{ STYLE }</style>
            <header class="trace-top">
                <h1 id="trace-title">{ name }</h1>
                <Button name={texts.get(key!("button-close"))} icon={Icon::Cross} onclick={onclose.reform(|_| ())} />
            </header>
            <div class="trace-list" tabindex="0" role="group" aria-labelledby="trace-title">
                <h2>{ texts.get(key!("trace-editor")) }</h2>
                if !is_parser(&text) { <p class="trace-guess">{ guess_format(log).sentence(texts) }</p> }
                <p>{ texts.with(key!("trace-editor-about"), &[("fields", FIELDS.into())]) }</p>
                <ol class="trace-patterns">
                    { for rows.iter().enumerate().map(|(nth, row)| fields(texts, &rows, nth, row)) }
                </ol>
                <div class="trace-words-tools">
                    <Button class="main" name={texts.get(key!("trace-editor-read"))} key_name="⏎" {reason}
                        onclick={read.reform(|_| ())} />
                    <Button name={texts.get(key!("trace-editor-more"))} onclick={onadd.reform(|_| String::new())} />
                    <PatternSharing texts={texts.clone()} {text} />
                </div>
                <LogPreview texts={texts.clone()} log={log.clone()} {description} {onadd} />
            </div>
        </div>
    }
}

/// Returns the handler for dropped files. It loads a pattern file into the editor, and opens any
/// other file as a new log.
fn on_drop(
    rows: &UseStateHandle<Vec<PatternRow>>,
    onopen: &Callback<Vec<File>>,
) -> Callback<Vec<File>> {
    let (rows, onopen) = (rows.setter(), onopen.clone());
    Callback::from(move |files: Vec<File>| {
        let (rows, onopen) = (rows.clone(), onopen.clone());
        spawn_local(async move {
            let [file] = &files[..] else { return onopen.emit(files) };
            if file.size() > MAX_PATTERN_FILE_BYTES as f64 {
                return onopen.emit(files);
            }
            let text = read_file(file).await.unwrap_or_default();
            let loaded = rows_of(&text);
            if PatternSet::of(&text).is_ok() && !text_of(&loaded).is_empty() {
                rows.set(loaded);
            } else {
                onopen.emit(files);
            }
        });
    })
}

/// Renders a pattern's inputs and its error, if any.
fn fields(
    texts: &Texts,
    rows: &UseStateHandle<Vec<PatternRow>>,
    nth: usize,
    row: &PatternRow,
) -> Html {
    let change = |change: fn(&mut Vec<PatternRow>, usize, String)| {
        let rows = rows.clone();
        move |value: String| {
            let mut all = (*rows).clone();
            change(&mut all, nth, value);
            rows.set(all);
        }
    };
    let on_event = change(|all, nth, value| all[nth].event = value);
    let on_pattern = change(|all, nth, value| {
        if is_parser(&value) {
            SHIVIZ.clone_into(&mut all[nth].event);
        }
        all[nth].pattern = value;
    });
    let on_remove = change(|all, nth, _| {
        all.remove(nth);
        if all.is_empty() {
            all.push(PatternRow::of(""));
        }
    });
    let onchange = move |event: Event| {
        let field: HtmlSelectElement = event.target_unchecked_into();
        on_event(field.value());
    };
    let oninput = move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        on_pattern(field.value());
    };
    // A file or a link may use an event that the editor does not offer.
    let custom = Some(row.event.as_str()).filter(|event| !EVENTS.contains(event));
    let event = |event: &str| {
        let label = event.replace("type=", "").replace("voteGranted=", "").replace("success=", "");
        html! { <option value={event.to_owned()} selected={event == row.event}>{ label }</option> }
    };
    let error = row.error();
    html! {
        <li key={nth}>
            <select aria-label={texts.get(key!("trace-editor-event"))} {onchange}>
                { for custom.into_iter().chain(EVENTS).map(event) }
            </select>
            <input type="text" value={row.pattern.clone()} {oninput} aria-label={texts.get(key!("trace-editor-pattern"))}
                aria-invalid={error.is_some().to_string()} placeholder="S{server} … T{term}" spellcheck="false"
                autocapitalize="off" autocomplete="off" />
            <Button name={texts.get(key!("trace-editor-remove"))} icon={Icon::Cross} compact=true
                onclick={move |_| on_remove(String::new())} />
            if let Some(error) = error { <p class="trace-error" role="alert">{ error.sentence(texts) }</p> }
        </li>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PatternSharingProps {
    texts: Rc<Texts>,
    /// The patterns, as they would be written in a pattern file.
    text: String,
}

/// Renders the buttons that save the patterns to a file and copy a link that contains them.
#[component]
fn PatternSharing(props: &PatternSharingProps) -> Html {
    let PatternSharingProps { texts, text } = props;
    let notice = use_state_eq(|| None::<Key>);
    let address = use_link_address();
    if text.is_empty() {
        return html! {};
    }
    let onsave = {
        let text = text.clone();
        // The browser reports a failed download itself.
        move |_: MouseEvent| drop(save_text(&text, "text/plain", FILE_NAME))
    };
    let onlink = {
        let (address, text, notice) = (address.clone(), text.clone(), notice.setter());
        move |_: MouseEvent| match link_to(&address, &text) {
            Some(link) => copy(notice.clone(), link, NOT_COPIED),
            None => notice.set(Some(key!("trace-editor-long"))),
        }
    };
    // If copying fails, show the link so that the user can copy it by hand.
    let link = (*notice == Some(NOT_COPIED)).then(|| link_to(&address, text)).flatten();
    let has_link = notice.is_some_and(|notice| notice != key!("trace-editor-long"));
    html! {
        <>
            <Button name={texts.get(key!("share-save"))} onclick={onsave} />
            <Button name={texts.get(key!("share-copy"))} onclick={onlink} />
            <span role="status">{ notice.map(|notice| texts.get(notice)) }</span>
            if let Some(warning) = warning_key(&address).filter(|_| has_link) {
                <span class="trace-link-warning">{ texts.get(warning) }</span>
            }
            if let Some(link) = link {
                <input class="trace-words-link" readonly=true value={link} aria-label={texts.get(key!("share-link"))}
                    onfocus={select_all} />
            }
        </>
    }
}
