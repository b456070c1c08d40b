//! The Share panel, which exports the simulation run as a link, QR code, file, script, image or
//! embedded frame. It also imports runs from files and scripts.

use std::rc::Rc;

use app_state::{AppState, Notice, UiAction};
use cluster::Cluster;
use cluster::history::History;
use layout::qr::{Code, MAX_QR_CHARS};
use lesson::FROM_A_FILE;
use script::Sentence;
use share::file::{FileError, to_json};
use share::link::{LinkError, to_fragment};
use share::{Saved, Talk, talk_to_script, to_script};
use text::{Locale, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::group::group;
use super::picture::PictureExport;
use super::script_field::ScriptField;
use crate::storage::files;
use crate::ui::browser::is_dark;
use crate::ui::button::Button;
use crate::ui::clipboard::{copy, select_all, use_copy_status};
use crate::ui::download;
use crate::ui::icon::Icon;
use crate::ui::link_address::{self, use_link_address};
use crate::ui::qr::qr_code;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::toggle::Toggle;

/// The attributes that fit an `<iframe>` under the heading of a default remark.js or reveal.js slide.
const IFRAME_SIZE: &str = r#"width="100%" height="500" style="border:0""#;

/// The longest link that every common chat app accepts, in characters.
const SAFE_LINK_CHARS: usize = 2_000;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ShareProps {
    /// What there is to share, or `None` while the clock is running.
    contents: Option<Rc<Contents>>,
}

/// The run, the user's current position in it, and the loaded script or lesson.
#[derive(PartialEq)]
struct Contents {
    /// The contents of a file.
    saved: Saved,
    /// The contents of a link to this moment.
    moment: Saved,
    /// The contents of the open lesson's link for a class.
    for_class: Option<Saved>,
    talk: Talk,
    /// The lines of the loaded script that have not run yet.
    remaining_script: String,
    /// The whole source of that script.
    script: Option<Rc<str>>,
    /// The slowdown, or `None` at the Auto speed.
    slowdown: Option<u32>,
    /// Whether a custom lesson is open whose source an earlier release did not keep.
    lacks_lesson: bool,
    /// Whether the lesson resumes before a step that the user did out of order.
    resumes_earlier: bool,
    cluster: Rc<Cluster>,
    history: Rc<History>,
}

impl ShareProps {
    pub(super) fn of(state: &AppState) -> Self {
        let contents = || {
            let saved = state.shareable();
            let reading = state.lessons().open_reading();
            let is_custom = reading.is_some_and(|it| it.lesson().slug == FROM_A_FILE);
            Rc::new(Contents {
                lacks_lesson: is_custom && saved.attachments.lesson.is_none(),
                resumes_earlier: reading.is_some_and(|it| it.is_out_of_order()),
                saved,
                moment: state.linkable(),
                for_class: state.lesson_for_class(),
                talk: state.talk().clone(),
                remaining_script: state.timeline().remaining_script(),
                script: state.timeline().program().map(|it| it.source().clone()),
                slowdown: (!state.playback().is_auto()).then(|| state.playback().slowdown()),
                cluster: state.cluster().clone(),
                history: state.history().clone(),
            })
        };
        Self { contents: (!state.is_playing()).then(contents) }
    }
}

/// Renders the Share panel.
#[component]
pub(super) fn ShareForm(props: &ShareProps) -> Html {
    let shared = use_shared();
    match &props.contents {
        Some(contents) => html! { <ShareOptions contents={contents.clone()} /> },
        None => html! { <p>{ shared.text(key!("share-playing")) }</p> },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ShareOptionsProps {
    contents: Rc<Contents>,
}

/// Renders the export and import options.
#[component]
fn ShareOptions(props: &ShareOptionsProps) -> Html {
    let shared = use_shared();
    let (last_text, starts_paused) = (use_state_eq(String::new), use_state_eq(|| false));
    let address = use_link_address();
    let (contents, links_moment) = (&props.contents, use_state_eq(|| false));
    let fragments = use_memo(contents.clone(), |contents| {
        (to_fragment(&contents.moment), contents.for_class.as_ref().map(to_fragment))
    });
    let to_link = |fragment: &Result<String, LinkError>| {
        fragment.clone().map(|fragment| format!("{address}{fragment}"))
    };
    let class_link = fragments.1.as_ref().filter(|_| !*links_moment).map(to_link);
    let (is_for_class, moment) = (class_link.is_some(), to_link(&fragments.0));
    let link = class_link.unwrap_or_else(|| moment.clone());
    let status = use_copy_status((link.clone().ok(), *starts_paused));
    let toggle_moment = move |_: MouseEvent| links_moment.set(!*links_moment);
    let on_copy = {
        let (status, last_text) = (status.setter(), last_text.setter());
        Callback::from(move |text: String| {
            last_text.set(text.clone());
            copy(status.clone(), text, key!("share-not-copied"));
        })
    };
    let file = html! {
        <>
            <Button name={shared.text(key!("share-save"))} onclick={save_callback(&shared, contents)} />
            <FileButton />
            <p class="panel-reason">{ shared.text(key!("share-help")) }</p>
        </>
    };
    let script = html! {
        <Button name={shared.text(key!("share-copy-script"))}
            onclick={copy_script_callback(&shared, on_copy.clone(), contents)} />
    };
    html! {
        <div class="share">
            if contents.for_class.is_some() {
                <Toggle name={shared.text(key!("share-moment"))} on={!is_for_class} onclick={toggle_moment} />
            }
            { describe_attachments(&shared, contents, is_for_class) }
            { match &link {
                Ok(link) => html! { <LinkRow link={link.clone()} {is_for_class} oncopy={on_copy.clone()} /> },
                Err(error) => html! { <p class="mistake">{ link_error(&shared, *error) }</p> },
            } }
            if let Ok(link) = moment {
                <EmbedRow {link} slowdown={contents.slowdown} {starts_paused} oncopy={on_copy.clone()} />
            }
            { group(&shared, key!("share-group-image"), html! { <PictureExport cluster={contents.cluster.clone()} history={contents.history.clone()} /> }) }
            { group(&shared, key!("share-group-file"), file) }
            { group(&shared, key!("share-script"), script) }
            <ScriptField loaded={contents.script.clone()} />
            <div class="share-result">
                <p class="share-status" role="status">{ status.map(|key| shared.text(key)) }</p>
                if *status == Some(key!("share-not-copied")) {
                    <textarea class="script" rows="2" readonly=true value={(*last_text).clone()}
                        aria-label={shared.text(key!("share-text-to-copy"))} />
                }
            </div>
        </div>
    }
}

/// Renders what a link or a file contains besides the run.
fn describe_attachments(shared: &Shared, contents: &Contents, is_for_class: bool) -> Html {
    if is_for_class {
        return html! { <p class="panel-reason">{ shared.text(key!("share-for-class")) }</p> };
    }
    html! {
        <>
            if !contents.talk.scenes.is_empty() {
                <p class="panel-reason">{ shared.text(key!("share-with-talk")) }</p>
            }
            if !contents.saved.attachments.scripts.is_empty() {
                <p class="panel-reason">{ shared.text(key!("share-with-script")) }</p>
            }
            if let Some(lesson) = &contents.saved.attachments.lesson {
                <p class="panel-reason">{ shared.text(match lesson.source.is_empty() {
                    true => key!("share-with-course-lesson"),
                    false => key!("share-with-lesson"),
                }) }</p>
            }
            if contents.resumes_earlier {
                <p class="share-warning">{ shared.text(key!("share-resumes-earlier")) }</p>
            }
            if contents.lacks_lesson {
                <p class="share-warning">{ shared.text(key!("share-without-lesson")) }</p>
            }
        </>
    }
}

fn link_error(shared: &Shared, error: LinkError) -> String {
    let sentence = explain::sentence(&shared.texts, &error.sentence());
    shared.texts.with(key!("share-no-link"), &[("sentence", sentence.into())])
}

/// Returns the `<iframe>` markup that embeds the run in slides, with the language, theme and speed
/// that are on screen.
fn iframe_markup(shared: &Shared, props: &EmbedRowProps) -> String {
    let play = if *props.starts_paused { "" } else { "&amp;play" };
    let language = Locale::of(&shared.texts).code();
    let theme = if is_dark() { "dark" } else { "light" };
    let speed = props.slowdown.map_or_default(|it| format!("&amp;speed={it}"));
    let query = format!("?embed{play}&amp;lang={language}&amp;theme={theme}{speed}#");
    format!("<iframe src=\"{}\" {IFRAME_SIZE}></iframe>", props.link.replacen('#', &query, 1))
}

#[derive(Clone, PartialEq, Properties)]
struct EmbedRowProps {
    /// The link to this moment.
    link: String,
    slowdown: Option<u32>,
    /// Whether the embed code starts paused.
    starts_paused: UseStateHandle<bool>,
    oncopy: Callback<String>,
}

/// Renders the button that copies the embed code.
#[component]
fn EmbedRow(props: &EmbedRowProps) -> Html {
    let shared = use_shared();
    let starts_paused = props.starts_paused.clone();
    let toggle_paused = Callback::from(move |_: MouseEvent| starts_paused.set(!*starts_paused));
    let copy_frame = {
        let (shared, row) = (shared.clone(), props.clone());
        props.oncopy.reform(move |_: MouseEvent| iframe_markup(&shared, &row))
    };
    let embed = html! {
        <>
            <Button name={shared.text(key!("share-copy-frame"))} onclick={copy_frame} />
            <Toggle name={shared.text(key!("share-start-paused"))} on={*props.starts_paused} onclick={toggle_paused} />
        </>
    };
    group(&shared, key!("share-group-slides"), embed)
}

#[derive(Clone, PartialEq, Properties)]
struct LinkRowProps {
    link: String,
    /// Whether the link opens a lesson for a class, rather than this moment.
    is_for_class: bool,
    oncopy: Callback<String>,
}

/// Renders the link with its copy button and QR code.
#[component]
fn LinkRow(props: &LinkRowProps) -> Html {
    let shared = use_shared();
    let shows_code = use_state_eq(|| false);
    let link = props.link.clone();
    let copy_link = props.oncopy.reform(move |_: MouseEvent| link.clone());
    let code = use_memo(props.link.clone(), |link| Code::new(link));
    let toggle = {
        let shows_code = shows_code.clone();
        Callback::from(move |_: MouseEvent| shows_code.set(!*shows_code))
    };
    let too_long = code.is_none().then(|| {
        let args = [("most", MAX_QR_CHARS.into())];
        AttrValue::from(shared.texts.with(key!("share-qr-too-long"), &args))
    });
    let args = [("characters", props.link.chars().count().into())];
    let label = if props.is_for_class { key!("share-class-link") } else { key!("share-link") };
    html! {
        <>
            <div class="panel-row">
                <input class="share-link" type="text" readonly=true value={props.link.clone()}
                    aria-label={shared.text(label)} onfocus={select_all} />
                <Button class="main" name={shared.text(key!("share-copy"))} onclick={copy_link} />
                <Button name={shared.text(key!("share-qr"))} reason={too_long} pressed={*shows_code}
                    onclick={toggle.clone()} />
            </div>
            if !props.is_for_class {
                <p class="panel-reason">{ shared.texts.with(key!("share-length"), &args) }</p>
            }
            { link_address::warning(&shared, &props.link) }
            if props.link.len() > SAFE_LINK_CHARS {
                <p class="share-warning">{ shared.text(key!("share-long")) }</p>
            }
            if let Some(code) = code.as_ref().as_ref().filter(|_| *shows_code) {
                <section class="qr" role="dialog" aria-label={shared.text(key!("share-qr"))}>
                    { qr_code(code, shared.text(key!("share-qr-label"))) }
                    { link_address::warning(&shared, &props.link) }
                    <Button name={shared.text(key!("share-qr-close"))} icon={Icon::Cross} compact=true
                        onclick={toggle} />
                </section>
            }
        </>
    }
}

fn copy_script_callback(
    shared: &Shared,
    copy: Callback<String>,
    contents: &Rc<Contents>,
) -> Callback<MouseEvent> {
    let (shared, contents) = (shared.clone(), contents.clone());
    Callback::from(move |_| match script_of(&contents) {
        Ok(script) => copy.emit(script),
        Err(error) => shared.dispatch(UiAction::Notify(Notice::Script(error))),
    })
}

/// Returns the script of the talk if there is one, and otherwise that of the run.
fn script_of(contents: &Contents) -> Result<String, script::Error> {
    if contents.talk.scenes.is_empty() {
        return Ok(to_script(&contents.saved.run)? + &contents.remaining_script);
    }
    talk_to_script(&contents.talk)
}

fn save_callback(shared: &Shared, contents: &Rc<Contents>) -> Callback<MouseEvent> {
    let (shared, contents) = (shared.clone(), contents.clone());
    Callback::from(move |_| {
        let saved = &contents.saved;
        let result = to_json(saved).and_then(|json| {
            let name = match contents.talk.scenes.len() {
                0 => format!("raft-run-{}.json", saved.run.steps),
                _ => "raft-talk.json".to_owned(),
            };
            download::save_text(&json, "application/json", &name).map_err(|_| {
                let sentence = Sentence::of(key!("share-not-saved"));
                FileError { path: name, message: sentence }
            })
        });
        if let Err(error) = result {
            shared.dispatch(UiAction::Notify(Notice::File(error)));
        }
    })
}

/// Renders the button that opens a file. It does not filter by extension, because the format is
/// detected from the contents, and because iOS grays out files whose extension it does not know.
#[component]
fn FileButton() -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let onclick = {
        let node = node.clone();
        Callback::from(move |_| {
            if let Some(field) = node.cast::<HtmlInputElement>() {
                field.click();
            }
        })
    };
    let onchange = {
        let shared = shared.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if let Some(chosen) = field.files() {
                files::open(&shared, &chosen);
            }
            // Clear the value, so that the same file can be chosen again.
            field.set_value("");
        })
    };
    html! {
        <>
            <Button name={shared.text(key!("share-open"))} {onclick} />
            <input ref={node} type="file" hidden=true multiple=true
                aria-label={shared.text(key!("share-file"))} {onchange} />
        </>
    }
}
