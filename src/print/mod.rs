//! The print view for the *props*: the rules, signs, state sheets and message forms that a group
//! uses to act out Raft with pen and paper.
//!
//! The view covers the whole page, and the simulation is paused while it is open. [`layout::props`]
//! decides what goes where on the paper.

mod field;
mod note;
mod page;
mod rules;
mod sheet;
mod sign;

use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use layout::props::{MAX_PAGES, MAX_PLAYERS, MIN_PLAYERS, Paper, PrintJob, PropKind};
use text::{Key, Texts, key};
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlElement, HtmlSelectElement};
use yew::prelude::*;

use self::page::PaperPage;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::select::use_select_value;

/// The number of pages in a batch, roughly one screenful. The preview renders the first page on its
/// own, and the remaining pages in batches.
const PAGES_PER_BATCH: usize = 3;

/// Properties of [`PrintView`].
#[derive(Clone, PartialEq, Properties)]
pub struct PrintViewProps {
    /// The localized texts.
    pub texts: Rc<Texts>,
    /// The callback that closes the view.
    #[prop_or_default]
    pub onclose: Callback<()>,
    /// The initial number of players.
    pub players: usize,
    /// Whether to render all pages at once instead of in batches.
    #[prop_or_default]
    pub all_at_once: bool,
}

/// Renders the print options and the preview.
#[component]
pub fn PrintView(props: &PrintViewProps) -> Html {
    let texts = &props.texts;
    let node = use_node_ref();
    let job = use_state(|| PrintJob::new(props.players, Paper::A4));
    {
        let (node, job) = (node.clone(), job.clone());
        use_effect_with((), move |()| {
            if browser::prefers_letter() {
                job.set(PrintJob::clone(&job).on(Paper::Letter));
            }
            if let Some(view) = node.cast::<HtmlElement>() {
                // It is harmless if focusing fails.
                let _ = view.focus();
            }
        });
    }
    let paper = use_select_value(job.paper().name());
    let pages = job.pages();
    let rendered = use_rendered_pages(pages.len(), props.all_at_once);
    let print = {
        let rendered = rendered.clone();
        Callback::from(move |_: MouseEvent| {
            rendered.set(usize::MAX);
            Timeout::new(0, browser::print).forget();
        })
    };
    let empty_reason = pages.is_empty().then(|| texts.get(key!("props-nothing")));
    let intro = [("paper", texts.get(paper_key(job.paper())).into())];
    html! {
        <section class="props" aria-labelledby="props-title" tabindex="-1" ref={node}>
            // The paper name is one of a few constants, so no user input reaches the stylesheet.
            <style>{ format!("@page {{ size: {}; margin: 0 }}", job.paper().name()) }</style>
            <div class="props-controls">
                <div class="panel-top">
                    <h2 id="props-title">{ texts.get(key!("props-title")) }</h2>
                    <Button name={texts.get(key!("button-close"))} icon={Icon::Cross} compact=true
                        onclick={props.onclose.reform(|_| ())} />
                </div>
                <p>{ texts.with(key!("props-intro"), &intro) }</p>
                { players(texts, &job) }
                { papers(texts, &job, paper) }
                <fieldset class="props-kinds">
                    <legend>{ texts.get(key!("props-what")) }</legend>
                    { for PropKind::ALL.into_iter().map(|kind| choice(texts, &job, kind)) }
                </fieldset>
                <div class="props-print">
                    <Button class="main" name={texts.get(key!("props-print"))} reason={empty_reason}
                        onclick={print} />
                    <output>{ texts.with(key!("props-sheets-of-paper"), &[("pages", pages.len().into())]) }</output>
                </div>
            </div>
            <div class="props-preview" role="region" aria-label={texts.get(key!("props-preview"))} tabindex="0">
                { for pages.iter().enumerate().map(|(nth, page)| {
                    let args = [
                        ("page", (nth + 1).into()),
                        ("pages", pages.len().into()),
                        ("what", texts.get(kind_key(page.kind)).into()),
                    ];
                    html! {
                        <PaperPage texts={texts.clone()} page={page.clone()} players={job.players()}
                            blank={nth >= *rendered}
                            label={texts.with(key!("props-page"), &args)} />
                    }
                }) }
            </div>
        </section>
    }
}

/// Returns the number of pages to render. The remaining pages stay blank. The number grows by one
/// batch at a time to keep the view responsive, and jumps to include all pages before printing.
#[hook]
fn use_rendered_pages(pages: usize, all_at_once: bool) -> UseStateHandle<usize> {
    let rendered = use_state(|| if all_at_once { usize::MAX } else { 1 });
    {
        let next = rendered.clone();
        use_effect_with((*rendered, pages), move |&(count, pages)| {
            let more = move || next.set(next.saturating_add(PAGES_PER_BATCH));
            let timeout = (count < pages).then(|| Timeout::new(0, more));
            move || drop(timeout)
        });
    }
    {
        let rendered = rendered.setter();
        use_effect_with((), move |()| {
            let all = move |_: &web_sys::Event| {
                rendered.set(usize::MAX);
                // This runs after Yew has begun to render, and before the browser prints.
                spawn_local(async { browser::finish_rendering() });
            };
            let window = web_sys::window();
            let listener = window.map(|window| EventListener::new(&window, "beforeprint", all));
            move || drop(listener)
        });
    }
    rendered
}

fn players(texts: &Texts, job: &UseStateHandle<PrintJob>) -> Html {
    let option = |players: usize| {
        let selected = players == job.players();
        html! { <option value={players.to_string()} {selected}>{ players }</option> }
    };
    let onchange = change_handler(job, |job, players| {
        let players = players.parse().unwrap_or_else(|_| job.players());
        job.for_players(players)
    });
    html! {
        <label class="field">
            <span>{ texts.get(key!("props-players")) }</span>
            <select {onchange}>{ for (MIN_PLAYERS..=MAX_PLAYERS).map(option) }</select>
        </label>
    }
}

fn papers(texts: &Texts, job: &UseStateHandle<PrintJob>, field: NodeRef) -> Html {
    let option = |paper: Paper| {
        let selected = paper == job.paper();
        html! {
            <option value={paper.name()} {selected}>{ texts.get(paper_key(paper)) }</option>
        }
    };
    let onchange = change_handler(job, |job, name| {
        let paper = Paper::ALL.into_iter().find(|paper| paper.name() == name);
        let paper = paper.unwrap_or_else(|| job.paper());
        job.on(paper)
    });
    html! {
        <label class="field">
            <span>{ texts.get(key!("props-paper")) }</span>
            <select ref={field} {onchange}>{ for Paper::ALL.into_iter().map(option) }</select>
        </label>
    }
}

/// Renders the checkbox and page count for one kind of prop.
fn choice(texts: &Texts, job: &UseStateHandle<PrintJob>, kind: PropKind) -> Html {
    let onchange = click_handler(job, move |job| job.toggled(kind));
    let (pages, pieces) = (job.pages_of(kind), job.pieces_of(kind));
    let count = texts.with(key!("props-sheets-of-paper"), &[("pages", pages.into())]);
    // The rules of each game fill exactly one page, so we don't show how many pieces there are to
    // cut out. It would be the same as the page count.
    let pieces = (kind != PropKind::Rules)
        .then(|| texts.with(key!("props-pieces"), &[("pieces", pieces.into())]));
    let args = [("what", texts.get(kind_key(kind)).into())];
    let count_button = |key: Key, icon: Icon, pages: usize, reason: Option<String>| {
        let onclick = click_handler(job, move |job| job.with_pages(kind, pages));
        html! {
            <Button class="icon-button" compact=true {icon} {reason} {onclick}
                name={texts.with(key, &args)} />
        }
    };
    let fewer_pages = pages.saturating_sub(1);
    let at_min_reason = (pages == 1).then(|| texts.get(key!("props-fewest")));
    let at_max_reason =
        (pages == MAX_PAGES).then(|| texts.with(key!("props-most"), &[("most", MAX_PAGES.into())]));
    html! {
        <div class="props-kind">
            <label>
                <input type="checkbox" checked={job.has(kind)} {onchange} />
                <span>{ texts.get(kind_key(kind)) }</span>
            </label>
            if job.has(kind) {
                if kind.allows_spares() {
                    { count_button(key!("props-fewer"), Icon::Minus, fewer_pages, at_min_reason) }
                    { count_button(key!("props-more"), Icon::Plus, pages + 1, at_max_reason) }
                }
                <span class="props-count">{ count }<small>{ pieces }</small></span>
            }
        </div>
    }
}

/// Returns a click handler that changes the print job.
fn click_handler<E: 'static>(
    job: &UseStateHandle<PrintJob>,
    change: impl Fn(PrintJob) -> PrintJob + 'static,
) -> Callback<E> {
    let job = job.clone();
    Callback::from(move |_| job.set(change(PrintJob::clone(&job))))
}

/// Returns a change handler that applies the selected value to the print job.
fn change_handler(
    job: &UseStateHandle<PrintJob>,
    choose: impl Fn(PrintJob, &str) -> PrintJob + 'static,
) -> Callback<Event> {
    let job = job.clone();
    Callback::from(move |event: Event| {
        let field: HtmlSelectElement = event.target_unchecked_into();
        job.set(choose(PrintJob::clone(&job), &field.value()));
    })
}

fn paper_key(paper: Paper) -> Key {
    match paper {
        Paper::A4 => key!("props-paper-a4"),
        Paper::Letter => key!("props-paper-letter"),
    }
}

fn kind_key(kind: PropKind) -> Key {
    match kind {
        PropKind::Rules => key!("props-rules"),
        PropKind::Lots => key!("props-lots"),
        PropKind::Signs => key!("props-signs"),
        PropKind::StateSheets => key!("props-state-sheets"),
        PropKind::Help => key!("props-help"),
        PropKind::RequestVote => key!("props-request-vote"),
        PropKind::RequestVoteReply => key!("props-request-vote-reply"),
        PropKind::AppendEntries => key!("props-append-entries"),
        PropKind::AppendEntriesReply => key!("props-append-entries-reply"),
    }
}
