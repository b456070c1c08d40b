//! The inspector's History tab, which explains each event in the run and cites the Raft rule that
//! caused it.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use app_state::TravelAction;
use cluster::history::{Branch, RecordedStep};
use explain::{HistoryCache, HistoryEntry, HistoryItem, HistoryQuery, HistoryTopic, Tense};
use text::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlSelectElement};
use yew::prelude::*;

use super::evidence::Evidence;
use crate::ui::shared::{Shared, use_shared};

/// The topics that the user can filter the history by, each with its label.
const TOPICS: [(Option<HistoryTopic>, Key); 4] = [
    (None, key!("explanation-topic-all")),
    (Some(HistoryTopic::Election), key!("explanation-topic-elections")),
    (Some(HistoryTopic::Rejection), key!("explanation-topic-rejections")),
    (Some(HistoryTopic::Commit), key!("explanation-topic-commits")),
];

/// Properties of [`History`] and [`HistorySection`].
#[derive(Clone, Properties)]
pub struct HistoryProps {
    /// The current branch of the simulation's history.
    pub branch: Rc<Branch>,
    /// The current position in the run, as a number of simulation steps.
    pub position: u64,
    /// The most recent simulation steps, oldest first.
    pub past: Rc<VecDeque<Rc<RecordedStep>>>,
    /// Whether playback is slow enough to explain every step.
    pub readable: bool,
}

impl PartialEq for HistoryProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.branch, &other.branch)
            && Rc::ptr_eq(&self.past, &other.past)
            && self.position == other.position
            && self.readable == other.readable
    }
}

/// Renders the history as a standalone section, for screens that have no inspector.
#[component]
pub fn HistorySection(props: &HistoryProps) -> Html {
    let shared = use_shared();
    html! {
        <section class="why" aria-labelledby="why-title">
            <h2 id="why-title" class="why-title">{ shared.text(key!("explanation-title")) }</h2>
            <History ..props.clone() />
        </section>
    }
}

/// Renders the explanations, newest first. Routine heartbeats between two explanations are
/// collapsed into a count. The list is not an ARIA live region, because screen readers already
/// announce the app's one-line narration of the latest event.
#[component]
pub fn History(props: &HistoryProps) -> Html {
    let shared = use_shared();
    let cache = use_memo(shared.texts.clone(), |_| RefCell::new(HistoryCache::default()));
    let topic = use_state_eq(|| 0_usize);
    let chosen = use_state_eq(|| None::<(u64, usize)>);
    // Seeking to another position clears the selection.
    let selected = chosen.filter(|(position, _)| *position == props.position);
    let query = HistoryQuery {
        branch: &props.branch,
        position: props.position,
        past: &props.past,
        topic: TOPICS[*topic].0,
        readable: props.readable,
        with_later: selected.is_some() && props.position < props.branch.len(),
    };
    let lines = cache.borrow_mut().lines(&shared.texts, &query);
    html! {
        <>
            { topics(&shared, &topic) }
            <div class="why-lines" role="log" aria-live="off" tabindex="0"
                aria-label={shared.text(key!("explanation-title"))}>
                <ol onkeydown={Callback::from(move_focus)}>{ for lines.iter().enumerate().map(|(nth, line)| match line {
                    HistoryItem::Entry(entry) => explanation_item(&shared, props, entry, nth == 0, &chosen),
                    folded => folded_item(&shared, folded, lines[..nth].last()),
                }) }</ol>
                if lines.is_empty() {
                    <p class="why-empty">{ shared.text(key!("explanation-empty")) }</p>
                }
            </div>
        </>
    }
}

/// Renders the drop-down that filters the history by topic.
fn topics(shared: &Shared, chosen: &UseStateHandle<usize>) -> Html {
    let onchange = {
        let chosen = chosen.clone();
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            chosen.set((select.selected_index().max(0) as usize).min(TOPICS.len() - 1));
        })
    };
    let option = |(nth, (_, name)): (usize, (_, Key))| {
        html! { <option selected={nth == **chosen}>{ shared.text(name) }</option> }
    };
    html! {
        <select class="why-topic" aria-label={shared.text(key!("explanation-topic"))} {onchange}>
            { for TOPICS.into_iter().enumerate().map(option) }
        </select>
    }
}

/// Renders an explanation as a button that jumps to the step it describes. The Tab key stops only
/// at the first explanation. The user reaches the others with the arrow keys.
fn explanation_item(
    shared: &Shared,
    props: &HistoryProps,
    entry: &HistoryEntry,
    is_first: bool,
    chosen: &UseStateHandle<Option<(u64, usize)>>,
) -> Html {
    let line = &entry.explanation;
    let entry_id = (entry.position, entry.nth);
    let is_selected = **chosen == Some(entry_id) && entry.position == props.position;
    let onclick = {
        let (shared, chosen) = (shared.clone(), chosen.clone());
        Callback::from(move |_: MouseEvent| {
            shared.dispatch(TravelAction::Seek(entry_id.0));
            chosen.set((!is_selected).then_some(entry_id));
        })
    };
    let tense = match entry.tense {
        Tense::Now => Some("now"),
        Tense::Earlier => None,
        Tense::Later => Some("later"),
    };
    html! {
        <li key={format!("{}-{}", entry.position, entry.nth)} class={classes!("why-line", tense)}>
            <button type="button" class="why-go" tabindex={if is_first { "0" } else { "-1" }}
                aria-expanded={is_selected.to_string()} {onclick}>
                <small>{ explain::time(&shared.texts, line.at) }{ if line.section.is_empty() { "" } else { " · " } }
                    { line.section }</small>
                <span>{ &line.text }</span>
            </button>
            if is_selected {
                <Evidence branch={props.branch.clone()} position={entry.position}
                    explanation={line.clone()} />
            }
        </li>
    }
}

/// Moves the focus between explanations with the arrow keys.
fn move_focus(event: KeyboardEvent) {
    let down = match event.key().as_str() {
        "ArrowDown" => true,
        "ArrowUp" => false,
        _ => return,
    };
    event.prevent_default();
    let element = event.target().and_then(|it| it.dyn_into::<Element>().ok());
    let mut line = element.and_then(|it| it.closest("li").ok().flatten());
    while let Some(from) = line {
        let next = if down { from.next_element_sibling() } else { from.previous_element_sibling() };
        let button = next.as_ref().and_then(|it| it.query_selector(".why-go").ok().flatten());
        if let Some(button) = button.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
            // It does no harm if the button cannot be focused.
            let _ = button.focus();
            return;
        }
        line = next;
    }
}

/// Renders a summary of the steps between two explanations.
fn folded_item(shared: &Shared, line: &HistoryItem, above: Option<&HistoryItem>) -> Html {
    let &HistoryItem::Folded { heartbeats, committed, is_quiet } = line else {
        return html! {};
    };
    let item_key = match above {
        Some(HistoryItem::Entry(entry)) => format!("before-{}", entry.position),
        _ => "first".to_owned(),
    };
    let key = match committed {
        0 if is_quiet => key!("explanation-quiet"),
        0 => key!("explanation-heartbeats"),
        _ => key!("explanation-folded"),
    };
    let args = [("heartbeats", heartbeats.into()), ("committed", committed.into())];
    html! {
        <li key={item_key} class="why-fold">{ shared.texts.with(key, &args) }</li>
    }
}
