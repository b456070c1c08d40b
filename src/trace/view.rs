//! The main view of a trace.

use std::rc::Rc;

use observed::{ObservedMoment, ObservedRun, TraceOptions};
use share::View;
use text::{Texts, key};
use web_sys::{File, HtmlElement};
use yew::prelude::*;

use super::aligned::TraceLogs;
use super::comparison::TraceComparison;
use super::diagram::{TraceDiagram, signs};
use super::found::{found, is_whole, lamps, why};
use super::options::switches;
use super::quiz::{Quiz, QuizStage, TraceExercise};
use super::reading::{ReadingStage, SharedRun, use_reading};
use super::step::{breach, step};
use super::table::TraceTable;
use super::tape::tape;
use super::walk::{Walk, use_walk};
use crate::shell::dropping::use_dropping;
use crate::ui::browser::leave_focus;
use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// How it looks, besides what all programs of the page share.
pub(super) const STYLE: &str = include_str!("../../static/style/trace.css");

/// So many wrong steps are marked, and can be gone to: what comes after the first one may follow from it.
const MARKED: usize = 200;

/// Properties of [`TraceView`]: the trace and the callbacks of its controls.
#[derive(Clone, PartialEq, Properties)]
pub struct TraceViewProps {
    /// The words.
    pub texts: Rc<Texts>,
    /// The trace.
    pub run: SharedRun,
    /// The name of its file.
    pub name: AttrValue,
    /// It is closed.
    pub onclose: Callback<()>,
    /// The page goes on with this script. Without it, as in the course, nothing offers that.
    #[prop_or_default]
    pub onplay: Option<Callback<String>>,
    /// Another file is dropped on it.
    pub onopen: Callback<File>,
    /// Its reader wants to say where host, clock and words stand in a log with vector clocks.
    #[prop_or_default]
    pub ondescribe: Callback<()>,
    /// It is to be judged with other options. Without this, as in the course, nothing offers that.
    #[prop_or_default]
    pub onoptions: Option<Callback<TraceOptions>>,
    /// If its reader looks for the mistake: then nothing is told of it before it is found.
    #[prop_or_default]
    pub exercise: Option<TraceExercise>,
}

/// A trace: its servers after each line, what happened in it, and what Raft does not allow of it.
#[component]
pub fn TraceView(props: &TraceViewProps) -> Html {
    let texts = &props.texts;
    let (reading, oncancel) = use_reading(&props.run);
    let place = use_dialog_focus();
    let stage = use_state_eq(|| QuizStage::of(props.exercise.as_ref()));
    let is_revealed = *stage == QuizStage::Over;
    let dropping = use_dropping(&props.onopen);
    let run = props.run.borrow();
    let has_clocks = run.progress().summary.has_clocks;
    let chosen = use_state_eq(|| View::Table);
    let view = if has_clocks { View::Diagram } else { *chosen };
    let turn = Callback::from(move |to| chosen.set(if to == view { View::Table } else { to }));
    let mut marked: Vec<usize> = run.breaches().iter().map(|(place, _)| *place).collect();
    marked.dedup();
    marked.truncate(if is_revealed { MARKED } else { 0 });
    let first = marked.first().copied().filter(|_| props.exercise.is_none()).unwrap_or_default();
    let walk = use_walk(run.len(), first, marked);
    let at = walk.at;
    let quiz = props.exercise.as_ref();
    let quiz = quiz.map(|exercise| Quiz { texts, run: &run, walk: &walk, exercise, stage: &stage });
    let onenter = quiz.as_ref().map_or_else(Callback::noop, Quiz::guess);
    let here = run.breaches().iter().filter(|(place, _)| *place == at).map(|(_, breach)| breach);
    let names = Rc::new(run.names().to_vec());
    let moment = run.at(at).map(Rc::new);
    let verdict = use_verdict(&run, is_revealed);
    let is_raft = !has_clocks && !run.is_empty();
    let onplay = props.onplay.as_ref().filter(|_| is_raft);
    html! {
        <div class="trace" ref={place} tabindex="-1" role="dialog" aria-label={props.name.clone()}
            data-run="trace" data-verdict={verdict}
            onkeydown={walk.keys(&props.onclose, onenter, turn.clone())} onmousedown={leave_focus}
            ondragover={dropping.ondragover} ondragleave={dropping.ondragleave} ondrop={dropping.ondrop}>
            <style>{ STYLE }</style>
            <header class="trace-top">
                <h1>{ &props.name }</h1>
                { extent(texts, &props.run, (reading == ReadingStage::UnderWay).then_some(oncancel)) }
                if has_clocks {
                    <Button name={texts.get(key!("trace-describe"))} onclick={props.ondescribe.reform(|_| ())} />
                } else {
                    { views(texts, view, &turn) }
                }
                <Button name={texts.get(key!("button-close"))} sign={Icon::Cross}
                    onclick={props.onclose.reform(|_| ())} />
            </header>
            { lay_out(props, &names, moment.as_ref(), &walk, view) }
            <aside class="trace-side" tabindex="0">
                { props.onoptions.as_ref().filter(|_| !has_clocks).map(|it| switches(texts, props.run.options(), it)) }
                { quiz.map(|quiz| quiz.draw()) }
                if let Some(moment) = &moment {
                    { step(texts, moment, &props.run) }
                    if walk.breaches.contains(&at) {
                        { breach(texts, moment, here) }
                    }
                    { for onplay.map(|it| go_on(texts, moment.to_script(&names), it)) }
                }
                if props.exercise.is_none() {
                    <TraceComparison texts={texts.clone()} run={props.run.clone()}
                        is_read={reading != ReadingStage::UnderWay} walk={walk.clone()} />
                }
                if is_raft && view == View::Diagram { { signs(texts) } }
                if is_revealed { { found(texts, &run, reading, &walk) } }
                if is_revealed && is_raft { { lamps(texts, &run, at) }{ why(texts, &run, &walk) } }
            </aside>
            { tape(texts, &walk) }
        </div>
    }
}

/// How much has been read and what memory it takes; while more comes, how far that is and the way to cancel it.
fn extent(texts: &Texts, shared: &SharedRun, oncancel: Option<Callback<MouseEvent>>) -> Html {
    let run = shared.borrow();
    let key = if oncancel.is_some() { key!("trace-reading") } else { key!("trace-lines") };
    let lines = texts.with(key, &[("lines", run.len().into())]);
    let size = [("size", run.progress().memory.div_ceil(1 << 20).into())];
    html! {
        <div class="trace-extent">
            <p role="status" aria-busy={oncancel.is_some().to_string()}>
                { format!("{lines} · {}", texts.with(key!("trace-memory"), &size)) }
            </p>
            if let Some(onclick) = oncancel {
                <progress value={format!("{:.3}", shared.share())} aria-label={lines} />
                <Button name={texts.get(key!("trace-cancel"))} {onclick} />
            }
        </div>
    }
}

/// The buttons that show the diagram or the logs instead of the table.
fn views(texts: &Texts, shown: View, turn: &Callback<View>) -> Html {
    let button = |(view, name, key_name): (View, _, &'static str)| {
        html! { <Button name={texts.get(name)} {key_name} pressed={view == shown} onclick={turn.reform(move |_| view)} /> }
    };
    let views = [(View::Diagram, key!("view-diagram"), "D"), (View::Logs, key!("view-logs"), "L")];
    views.into_iter().map(button).collect()
}

/// `ok`, or the number of the first wrong line, as soon as that is known and told. The page's root bears it, too.
#[hook]
fn use_verdict(run: &ObservedRun, is_revealed: bool) -> Option<String> {
    let first = run.breaches().first().map(|(_, breach)| breach.line.to_string());
    let verdict = first.or_else(|| is_whole(run).then(|| "ok".to_owned())).filter(|_| is_revealed);
    use_effect_with(verdict.clone(), |verdict| {
        mark_page("data-run", Some("trace"));
        mark_page("data-verdict", verdict.as_deref());
        || {
            mark_page("data-run", Some("own"));
            mark_page("data-verdict", None);
        }
    });
    verdict
}

/// Sets or removes an attribute of the page below, which another program draws.
pub(super) fn mark_page(name: &str, value: Option<&str>) {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(page) = document.and_then(|it| it.query_selector(".app").ok().flatten()) {
        // The name is that of an attribute.
        let _ =
            value.map_or_else(|| page.remove_attribute(name), |it| page.set_attribute(name, it));
    }
}

/// The servers as after the line that is shown: round the table, by their logs, or with all lines as a diagram.
fn lay_out(
    props: &TraceViewProps,
    names: &Rc<Vec<String>>,
    moment: Option<&Rc<ObservedMoment>>,
    walk: &Walk,
    view: View,
) -> Html {
    let (texts, names) = (props.texts.clone(), names.clone());
    match moment.cloned() {
        None => html! { <div></div> },
        Some(moment) if view == View::Logs => html! { <TraceLogs {texts} {names} {moment} /> },
        Some(moment) if view == View::Diagram => {
            let (run, len) = (props.run.clone(), props.run.borrow().len());
            html! { <TraceDiagram {texts} {run} {len} {names} {moment} walk={walk.clone()} /> }
        }
        Some(moment) => html! { <TraceTable {texts} {names} {moment} /> },
    }
}

/// The way on from the line that is shown, with a cluster that can be acted in.
fn go_on(texts: &Texts, script: Option<String>, onplay: &Callback<String>) -> Html {
    let reason = script.is_none().then(|| texts.get(key!("trace-onward-not")));
    let onclick = onplay.reform(move |_| script.clone().unwrap_or_default());
    html! {
        <div class="trace-go-on">
            <Button name={texts.get(key!("trace-onward"))} sign={Icon::Fork} {reason} {onclick} />
            <small>{ texts.get(key!("trace-onward-about")) }</small>
        </div>
    }
}

/// The keys are its own from the beginning.
#[hook]
pub(super) fn use_dialog_focus() -> NodeRef {
    let place = use_node_ref();
    let focused = place.clone();
    use_effect_with((), move |()| {
        let _ = focused.cast::<HtmlElement>().map(|it| it.focus());
    });
    place
}
