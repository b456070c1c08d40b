//! The trace viewer's main screen: the cluster, the side panel and the timeline. It shows one
//! step at a time, which is a trace line together with the state of every server after it.

use std::rc::Rc;

use share::View;
use text::{Texts, key};
use trace_check::{ObservedRun, ObservedStep, TraceOptions, TraceViolation};
use web_sys::{File, HtmlElement};
use yew::prelude::*;

use super::files::use_file_drop;
use super::panels::comparison::TraceComparison;
use super::panels::coverage::{coverage, failures, warnings};
use super::panels::findings::{findings, is_complete, recent_explanations, safety_properties};
use super::panels::options::option_list;
use super::panels::quiz::{Quiz, QuizStep, TraceExercise};
use super::panels::step::{step_summary, violation_details};
use super::playback::{Playback, use_playback};
use super::reader::{ReadStatus, SharedRun, use_reading};
use super::stage::diagram::{TraceDiagram, legend};
use super::stage::log_table::TraceLogs;
use super::stage::message_card::message_card;
use super::stage::ring::TraceStage;
use super::timeline::timeline;
use crate::ui::button::Button;
use crate::ui::field::prevent_focus_on_click;
use crate::ui::icon::Icon;
use crate::ui::style::include_styles;

/// The viewer's own styles. They apply in addition to the page's shared styles.
pub(super) const STYLE: &str = include_styles!("trace.css");

/// The maximum number of violations marked on the timeline. Later violations are often just
/// consequences of the first one.
const MAX_MARKERS: usize = 200;

/// Properties of [`TraceView`]: the trace and the callbacks of its controls.
#[derive(Clone, PartialEq, Properties)]
pub struct TraceViewProps {
    pub texts: Rc<Texts>,
    pub run: SharedRun,
    /// The file name.
    pub name: AttrValue,
    pub onclose: Callback<()>,
    /// Runs a script in the simulator. The exercises pass `None`, which hides the button for this.
    #[prop_or_default]
    pub onplay: Option<Callback<String>>,
    /// Opens a dropped file.
    pub onopen: Callback<Vec<File>>,
    /// Opens the pattern editor, so that the user can change how a log with vector clocks is
    /// parsed.
    #[prop_or_default]
    pub ondescribe: Callback<()>,
    /// Checks the trace again with different options. The exercises pass `None`, which hides the
    /// options.
    #[prop_or_default]
    pub onoptions: Option<Callback<TraceOptions>>,
    /// The exercise, if any. Results stay hidden until it is solved.
    #[prop_or_default]
    pub exercise: Option<TraceExercise>,
}

/// Shows the event on the current line, the state of the servers after that event, and the
/// violations.
#[component]
pub fn TraceView(props: &TraceViewProps) -> Html {
    let texts = &props.texts;
    let (status, oncancel) = use_reading(&props.run);
    let dialog = use_dialog_focus();
    let quiz_step = use_state_eq(|| QuizStep::of(props.exercise.as_ref()));
    let is_revealed = *quiz_step == QuizStep::Finished;
    let drop_handlers = use_file_drop(&props.onopen);
    let run = props.run.borrow();
    let has_clocks = run.progress().summary.has_clocks;
    let chosen = use_state_eq(|| View::Cluster);
    let view = if has_clocks { View::Diagram } else { *chosen };
    let toggle_view =
        Callback::from(move |to| chosen.set(if to == view { View::Cluster } else { to }));
    let mut violations: Vec<usize> =
        run.violations().iter().map(|(position, _)| *position).collect();
    violations.dedup();
    violations.truncate(if is_revealed { MAX_MARKERS } else { 0 });
    let first = violations.first().copied().or_else(|| first_problem(&run));
    let first = first.filter(|_| props.exercise.is_none());
    let playback = use_playback(run.len(), first.unwrap_or_default(), violations);
    let at = playback.at;
    let quiz = props.exercise.as_ref();
    let quiz = quiz.map(|exercise| Quiz {
        texts,
        run: &run,
        playback: &playback,
        exercise,
        step: &quiz_step,
    });
    let onenter = quiz.as_ref().map_or_else(Callback::noop, Quiz::guess);
    let step = run.at(at).map(Rc::new);
    let verdict = use_verdict(&run, is_revealed);
    html! {
        <div class="trace" ref={dialog} tabindex="-1" role="dialog" aria-label={props.name.clone()}
            data-run="trace" data-verdict={verdict}
            onkeydown={playback.keys(&props.onclose, onenter, toggle_view.clone())} onmousedown={prevent_focus_on_click}
            ondragover={drop_handlers.ondragover} ondragleave={drop_handlers.ondragleave} ondrop={drop_handlers.ondrop}>
            <style>{ STYLE }</style>
            <header class="trace-top">
                <h1>{ &props.name }</h1>
                { size_and_progress(texts, &props.run, (status == ReadStatus::Running).then_some(oncancel)) }
                if has_clocks {
                    <Button name={texts.get(key!("trace-describe"))} onclick={props.ondescribe.reform(|_| ())} />
                } else {
                    { views(texts, view, &toggle_view) }
                }
                <Button name={texts.get(key!("button-close"))} icon={Icon::Cross}
                    onclick={props.onclose.reform(|_| ())} />
            </header>
            { main_view(props, step.as_ref(), &playback, view) }
            <aside class="trace-side" tabindex="0">
                { props.onoptions.as_ref().filter(|_| !has_clocks).map(|it| option_list(texts, props.run.options(), it)) }
                { failures(texts, &props.run, &playback) }
                { quiz.map(|quiz| quiz.render()) }
                { step.as_ref().map(|step| current_line(props, step, &playback)) }
                if props.exercise.is_none() {
                    <TraceComparison texts={texts.clone()} run={props.run.clone()}
                        is_done_reading={status != ReadStatus::Running} playback={playback.clone()} />
                }
                if !has_clocks && !run.is_empty() && view == View::Diagram { { legend(texts) } }
                if is_revealed { { results(props, status, &playback) } }
            </aside>
            { timeline(texts, &playback) }
        </div>
    }
}

/// Returns the position of the first test failure, or else of the first warning about a run.
fn first_problem(run: &ObservedRun) -> Option<usize> {
    let warnings = || run.report().warnings.iter().filter(|warning| warning.run.is_some());
    warnings().find(|warning| warning.is_test_failure()).or_else(|| warnings().next())?.position
}

/// Returns the names of the servers to show. A trace can have several *runs*, one for each test or
/// Raft group. In that case, we show only the servers of the run that contains the current line.
fn names_at(run: &ObservedRun, step: &ObservedStep) -> Rc<Vec<String>> {
    Rc::new(if run.report().runs.len() > 1 { step.names() } else { run.names().to_vec() })
}

/// Returns the current line's violations, unless an unsolved exercise hides them.
fn current_violations<'a>(
    run: &'a ObservedRun,
    playback: &Playback,
) -> impl Iterator<Item = &'a TraceViolation> + use<'a> {
    let at = Some(playback.at).filter(|at| playback.violations.contains(at));
    run.violations()
        .iter()
        .filter(move |(position, _)| Some(*position) == at)
        .map(|(_, violation)| violation)
}

/// Renders the current line, its violations and the "Continue in the simulator" button.
fn current_line(props: &TraceViewProps, step: &Rc<ObservedStep>, playback: &Playback) -> Html {
    let (texts, run) = (&props.texts, props.run.borrow());
    let names = names_at(&run, step);
    let onplay = props.onplay.as_ref().filter(|_| !run.progress().summary.has_clocks);
    html! {
        <>
            { step_summary(texts, step, &props.run) }
            if playback.violations.contains(&playback.at) {
                { violation_details(texts, step, current_violations(&run, playback)) }
            }
            { for onplay.map(|it| continue_button(texts, step.to_script(&names), it)) }
        </>
    }
}

/// Renders the verdict, the warnings, a summary of what was checked, and explanations of recent
/// events.
fn results(props: &TraceViewProps, status: ReadStatus, playback: &Playback) -> Html {
    let (texts, run) = (&props.texts, props.run.borrow());
    let is_raft = !run.progress().summary.has_clocks && !run.is_empty();
    html! {
        <>
            { findings(texts, &props.run, status, playback) }
            { warnings(texts, &props.run, playback) }
            if is_raft { { safety_properties(texts, &run, playback.at) } }
            if !run.progress().summary.has_clocks { { coverage(texts, run.report()) } }
            if is_raft { { recent_explanations(texts, &props.run, playback) } }
        </>
    }
}

/// Renders the line count and the memory usage. While the trace is being read, also renders a
/// progress bar and a cancel button.
fn size_and_progress(
    texts: &Texts,
    shared: &SharedRun,
    oncancel: Option<Callback<MouseEvent>>,
) -> Html {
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
                <progress value={format!("{:.3}", shared.fraction_read())} aria-label={lines} />
                <Button name={texts.get(key!("trace-cancel"))} {onclick} />
            }
        </div>
    }
}

/// Renders the buttons that switch to the diagram and to the log table.
fn views(texts: &Texts, selected: View, toggle_view: &Callback<View>) -> Html {
    let button = |(view, name, key_name): (View, _, &'static str)| {
        html! { <Button name={texts.get(name)} {key_name} pressed={view == selected} onclick={toggle_view.reform(move |_| view)} /> }
    };
    let views = [(View::Diagram, key!("view-diagram"), "D"), (View::Logs, key!("view-logs"), "L")];
    views.into_iter().map(button).collect()
}

/// Returns the verdict: `ok`, `unchecked` or the line number of the first violation. Returns `None`
/// while the verdict is unknown or an exercise hides it. Also sets the verdict as `data-verdict` on
/// the page's root element.
#[hook]
fn use_verdict(run: &ObservedRun, is_revealed: bool) -> Option<String> {
    let first = run.violations().first().map(|(_, violation)| violation.line.to_string());
    let outcome = if run.report().is_unchecked() { "unchecked" } else { "ok" };
    let verdict =
        first.or_else(|| is_complete(run).then(|| outcome.to_owned())).filter(|_| is_revealed);
    use_effect_with(verdict.clone(), |verdict| {
        set_page_attribute("data-run", Some("trace"));
        set_page_attribute("data-verdict", verdict.as_deref());
        || {
            set_page_attribute("data-run", Some("own"));
            set_page_attribute("data-verdict", None);
        }
    });
    verdict
}

/// Sets or removes an attribute on the main page's root element. This goes through the DOM because
/// a different WebAssembly bundle renders that page.
pub(super) fn set_page_attribute(name: &str, value: Option<&str>) {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(page) = document.and_then(|it| it.query_selector(".app").ok().flatten()) {
        // This fails only for an invalid attribute name.
        let _ =
            value.map_or_else(|| page.remove_attribute(name), |it| page.set_attribute(name, it));
    }
}

/// Renders the selected view: the stage, the log table or the diagram.
fn main_view(
    props: &TraceViewProps,
    step: Option<&Rc<ObservedStep>>,
    playback: &Playback,
    view: View,
) -> Html {
    let Some(step) = step.cloned() else { return html! { <div></div> } };
    let (texts, run) = (props.texts.clone(), props.run.borrow());
    let names = names_at(&run, &step);
    let entry = current_violations(&run, playback).find_map(TraceViolation::entry);
    match view {
        View::Logs => {
            html! { <div class="trace-main"><TraceLogs {texts} {names} {step} {entry} /></div> }
        }
        View::Diagram => {
            let (len, names) = (run.len(), Rc::new(run.names().to_vec()));
            html! { <TraceDiagram {texts} run={props.run.clone()} {len} {names} {step} playback={playback.clone()} /> }
        }
        _ => html! {
            <div class="trace-main">
                <TraceStage texts={texts.clone()} names={names.clone()} step={step.clone()} />
                <div class="trace-message">{ message_card(&texts, &step) }</div>
                <TraceLogs {texts} {names} {step} {entry} />
            </div>
        },
    }
}

/// Renders the "Continue in the simulator" button. It starts a simulation in which each server has
/// the term, vote and log that it has after the current line.
fn continue_button(texts: &Texts, script: Option<String>, onplay: &Callback<String>) -> Html {
    let reason = script.is_none().then(|| texts.get(key!("trace-onward-not")));
    let onclick = onplay.reform(move |_| script.clone().unwrap_or_default());
    html! {
        <div class="trace-go-on">
            <Button name={texts.get(key!("trace-onward"))} icon={Icon::Fork} {reason} {onclick} />
            <small>{ texts.get(key!("trace-onward-about")) }</small>
        </div>
    }
}

/// Focuses the dialog on mount, so that it receives key presses.
#[hook]
pub(super) fn use_dialog_focus() -> NodeRef {
    let dialog = use_node_ref();
    let focused = dialog.clone();
    use_effect_with((), move |()| {
        let _ = focused.cast::<HtmlElement>().map(|it| it.focus());
    });
    dialog
}
