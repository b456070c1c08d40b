//! The bar above the stage that says where a walkthrough is, and what its current step means.

use std::rc::Rc;

use app_state::{AppState, ClockAction, RunAction};
use raft::{BrokenRules, Config};
use text::{Key, key};
use yew::prelude::*;

use super::launch::link_to;
use super::notes::{before_overwrite, conclusion, late_message, list, rule_note, surviving_state};
use super::outline::{Frame, Outline};
use crate::status::banner::broken_assumptions;
use crate::ui::button::Button;
use crate::ui::clipboard::{copy, use_copy_status};
use crate::ui::icon::Icon;
use crate::ui::link_address::{use_link_address, warning};
use crate::ui::shared::{Shared, use_shared};

/// The id of the popover with the link and the script.
const DETAILS: &str = "walkthrough-details";

#[derive(PartialEq, Properties)]
pub(super) struct BarProps {
    /// The walkthrough's script.
    pub(super) source: Rc<str>,
    pub(super) state: AppState,
}

/// Renders the bar.
#[component]
pub(super) fn Bar(BarProps { source, state }: &BarProps) -> Html {
    let shared = use_shared();
    let outline = use_memo(source.clone(), |source| Outline::of(source));
    let program = state.timeline().program().filter(|_| state.timeline().follows_walkthrough());
    let frame = program.and_then(|program| outline.frame(program));
    let has_next = state.timeline().is_read_only() && !state.timeline().is_replay_over();
    let is_last = frame.is_some_and(|frame| frame.step == outline.last_step(frame));
    let ending =
        frame.filter(|frame| has_conclusion(&outline, *frame, state) && !outline.rules.is_empty());
    let classes = classes!(
        "walkthrough",
        frame.is_some_and(|frame| frame.is_difference).then_some("difference"),
        ending.map(|frame| if frame.has_rule { "saved" } else { "failed" }),
    );
    let next = if is_last { key!("walkthrough-restore") } else { key!("walkthrough-next") };
    let leave = shared.text(key!("walkthrough-leave"));
    html! {
        <section class={classes} aria-label={shared.text(key!("walkthrough-label"))}>
            if let Some(frame) = frame { { heading(&shared, &outline, frame) } }
            <p class="walkthrough-note" role="status">
                { frame.map_or_else(|| html! { { shared.text(key!("walkthrough-left")) } }, |frame| note(&shared, &outline, frame, state)) }
            </p>
            <div class="walkthrough-buttons">
                if has_next {
                    <Button class="main" name={shared.text(next)} onclick={shared.callback(ClockAction::Step)} />
                }
                <Button class={classes!((!has_next).then_some("main"))} name={leave}
                    onclick={shared.callback(RunAction::LeaveScript)} />
                <Button class="icon-button" name={shared.text(key!("walkthrough-details"))} icon={Icon::More} compact=true
                    popover={DETAILS} onclick={Callback::noop()} />
            </div>
            <Details source={source.clone()} rules={outline.rules} />
        </section>
    }
}

/// Returns whether a frame shows a violation or ends its part.
fn has_conclusion(outline: &Outline, frame: Frame, state: &AppState) -> bool {
    frame.step == outline.last_step(frame) || state.cluster().violation().is_some()
}

/// Renders the name of the current part, and one dot for each of its steps.
fn heading(shared: &Shared, outline: &Outline, frame: Frame) -> Html {
    let title: Key = match frame.has_rule {
        _ if outline.rules.is_empty() => key!("walkthrough-label"),
        true => key!("walkthrough-with"),
        false => key!("walkthrough-without"),
    };
    let names = list(outline.rules, "; ", |rule| explain::rule_name(&shared.texts, rule));
    let args = [("rules", names.into()), ("count", outline.rules.iter().count().into())];
    let last_step = outline.last_step(frame);
    let difference =
        outline.frames.iter().find(|other| other.is_difference).map(|other| other.step);
    let dot = |step: usize| {
        html! { <i class={classes!((step <= frame.step).then_some("done"), (Some(step) == difference).then_some("marked"))}></i> }
    };
    html! {
        <div class="walkthrough-heading">
            <h2>{ shared.texts.with(title, &args) }</h2>
            <span class="walkthrough-place">
                { shared.texts.with(key!("walkthrough-place"), &[("at", frame.step.into()), ("count", last_step.into())]) }
            </span>
            <span class="walkthrough-dots" aria-hidden="true">{ for (1..=last_step).map(dot) }</span>
        </div>
    }
}

/// Renders what a step means.
fn note(shared: &Shared, outline: &Outline, frame: Frame, state: &AppState) -> Html {
    let (texts, cluster) = (&*shared.texts, state.cluster());
    let shown = Config { broken: outline.rules, ..Config::default() };
    let about_rule = rule_note(texts, outline, frame);
    let ending =
        has_conclusion(outline, frame, state).then(|| conclusion(texts, outline, frame, cluster));
    html! {
        <>
            if let Some(late) = late_message(texts, state) { { late }{ " " } }
            if let Some(about_rule) = about_rule { <span class="walkthrough-rule">{ about_rule }</span>{ " " } }
            if frame.step == 0 && outline.drops_messages { { texts.get(key!("walkthrough-drops")) } }
            for cause in before_overwrite(texts, state, frame) { { cause }{ " " } }
            if let Some(ending) = ending { <b>{ ending }</b> }
            if let Some(text) = broken_assumptions(texts, state, &shown) { { " " }<span class="assumptions">{ text }</span> }
            { surviving_state(texts, state).filter(|_| frame.has_rule && frame.is_difference) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct DetailsProps {
    source: Rc<str>,
    rules: BrokenRules,
}

/// Renders the popover with the link to the start and the script.
#[component]
fn Details(DetailsProps { source, rules }: &DetailsProps) -> Html {
    let shared = use_shared();
    let address = use_link_address();
    let status = use_copy_status(*rules);
    let link = link_to(&address, *rules);
    let onclick = {
        let (status, link) = (status.setter(), link.clone());
        move |_| copy(status.clone(), link.clone(), key!("share-not-copied"))
    };
    html! {
        <div id={DETAILS} class="menu walkthrough-details" popover="auto">
            if !rules.is_empty() {
                <p>{ shared.text(key!("walkthrough-link")) }{ " " }<a href={link.clone()}>{ link }</a></p>
                { warning(&shared, &address) }
                <div class="panel-row">
                    <Button name={shared.text(key!("share-copy"))} {onclick} />
                    <span role="status">{ status.map(|status| shared.text(status)) }</span>
                </div>
            }
            <pre class="script" tabindex="0">{ source.as_ref() }</pre>
        </div>
    }
}
