//! The column beside the table that says what happened, and by which rule.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use app_state::TravelAction;
use cluster::history::{Branch, Moment};
use explain::{GivenReason, ReasonLine, ReasonTopic, Reasons, ReasonsOf, Tense};
use text::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlSelectElement};
use yew::prelude::*;

use crate::shell::evidence::Evidence;
use crate::ui::shared::{Shared, use_shared};

/// The topics by which the column can be filtered, each with its label.
const TOPICS: [(Option<ReasonTopic>, Key); 4] = [
    (None, key!("why-topic-all")),
    (Some(ReasonTopic::Election), key!("why-topic-elections")),
    (Some(ReasonTopic::Refusal), key!("why-topic-refusals")),
    (Some(ReasonTopic::Commit), key!("why-topic-commits")),
];

/// Properties of [`Why`]: the run and the moments to explain.
#[derive(Clone, Properties)]
pub struct WhyProps {
    /// The run.
    pub branch: Rc<Branch>,
    /// How many moments have been.
    pub place: u64,
    /// The last of them.
    pub past: Rc<VecDeque<Rc<Moment>>>,
    /// Whether there is time to read of every step.
    pub readable: bool,
    /// A hint on what to do while the clock is stopped; `None` while it runs.
    pub still: Option<AttrValue>,
}

impl PartialEq for WhyProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.branch, &other.branch)
            && Rc::ptr_eq(&self.past, &other.past)
            && self.place == other.place
            && self.readable == other.readable
            && self.still == other.still
    }
}

/// The column that says why: the latest at the top. Reasons stay; heartbeats that brought nothing new
/// are counted between them.
#[component]
pub fn Why(props: &WhyProps) -> Html {
    let shared = use_shared();
    let reasons = use_memo(shared.texts.clone(), |_| RefCell::new(Reasons::default()));
    let topic = use_state_eq(|| 0_usize);
    let chosen = use_state_eq(|| None::<(u64, usize)>);
    // Whoever goes elsewhere looks at something else.
    let looked_at = chosen.filter(|(place, _)| *place == props.place);
    let of = ReasonsOf {
        branch: &props.branch,
        place: props.place,
        past: &props.past,
        topic: TOPICS[*topic].0,
        readable: props.readable,
        with_later: looked_at.is_some() && props.place < props.branch.len(),
    };
    let lines = reasons.borrow_mut().lines(&shared.texts, &of);
    html! {
        <section class="why" aria-labelledby="why-title">
            <div class="why-top">
                <h2 id="why-title">{ shared.text(key!("why-title")) }</h2>
                { topics(&shared, &topic) }
            </div>
            if let Some(still) = &props.still {
                <p class="why-still">{ still }</p>
            }
            <div class="why-lines" role="log" aria-live="polite" aria-labelledby="why-title"
                tabindex="0">
                <ol onkeydown={Callback::from(go_along)}>{ for lines.iter().enumerate().map(|(nth, line)| match line {
                    ReasonLine::Said(reason) => said(&shared, props, reason, nth == 0, &chosen),
                    folded => fold(&shared, folded, lines[..nth].last()),
                }) }</ol>
                if lines.is_empty() {
                    <p class="why-empty">{ shared.text(key!("why-empty")) }</p>
                }
            </div>
        </section>
    }
}

/// The drop-down that filters the column by topic.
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
        <select class="why-topic" aria-label={shared.text(key!("why-topic"))} {onchange}>
            { for TOPICS.into_iter().enumerate().map(option) }
        </select>
    }
}

/// A sentence, which leads to its moment. One of them is reached with Tab, the others from there with
/// the arrow keys.
fn said(
    shared: &Shared,
    props: &WhyProps,
    reason: &GivenReason,
    is_first: bool,
    chosen: &UseStateHandle<Option<(u64, usize)>>,
) -> Html {
    let line = &reason.explanation;
    let this = (reason.place, reason.nth);
    let is_looked_at = **chosen == Some(this) && reason.place == props.place;
    let onclick = {
        let (shared, chosen) = (shared.clone(), chosen.clone());
        Callback::from(move |_: MouseEvent| {
            shared.act(TravelAction::Seek(this.0));
            chosen.set((!is_looked_at).then_some(this));
        })
    };
    let tense = match reason.tense {
        Tense::Now => Some("now"),
        Tense::Earlier => None,
        Tense::Later => Some("later"),
    };
    html! {
        <li key={format!("{}-{}", reason.place, reason.nth)} class={classes!("why-line", tense)}>
            <button type="button" class="why-go" tabindex={if is_first { "0" } else { "-1" }}
                aria-expanded={is_looked_at.to_string()} {onclick}>
                <small>{ explain::time(&shared.texts, line.at) }{ if line.section.is_empty() { "" } else { " · " } }
                    { line.section }</small>
                <span>{ &line.text }</span>
            </button>
            if is_looked_at {
                <Evidence branch={props.branch.clone()} place={reason.place}
                    explanation={line.clone()} />
            }
        </li>
    }
}

/// The arrow keys go from sentence to sentence.
fn go_along(event: KeyboardEvent) {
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
            // A button that can't take the focus just doesn't get it.
            let _ = button.focus();
            return;
        }
        line = next;
    }
}

/// A summary of the steps between two reasons. It changes constantly, so screen readers don't announce it.
fn fold(shared: &Shared, line: &ReasonLine, above: Option<&ReasonLine>) -> Html {
    let &ReasonLine::Folded { heartbeats, committed, is_quiet } = line else {
        return html! {};
    };
    let below = match above {
        Some(ReasonLine::Said(reason)) => format!("before-{}", reason.place),
        _ => "first".to_owned(),
    };
    let key = match committed {
        0 if is_quiet => key!("why-quiet"),
        0 => key!("why-heartbeats"),
        _ => key!("why-folded"),
    };
    let args = [("heartbeats", heartbeats.into()), ("committed", committed.into())];
    html! {
        <li key={below} class="why-fold" aria-live="off">{ shared.texts.with(key, &args) }</li>
    }
}
