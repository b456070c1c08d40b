//! The trace viewer's debugging exercises (the "course"). Each exercise is a trace from a small
//! Raft implementation with one bug, and the user has to find the first line that violates a rule.

use std::rc::Rc;

use lesson::CompletedLessons;
use saved_work::Homework;
use text::{Key, Texts, key};
use trace_check::{ObservedRun, exercise_explanation, listed_rules};
use web_sys::File;
use yew::prelude::*;

use super::files::{chosen_files, use_file_drop};
use super::open::PARAM;
use super::overview::TraceOverview;
use super::panels::quiz::TraceExercise;
use super::reader::SharedRun;
use super::view::{STYLE, TraceView, use_dialog_focus};
use crate::ui::browser::set_query_param;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::storage::homework;

/// The trace of one exercise.
#[derive(PartialEq)]
pub struct CourseTrace {
    name: String,
    text: String,
    /// The text key for the description of the first rule that the trace violates.
    description: Key,
    /// The violated rule's index in `listed_rules`, which follows the order of the Raft paper. The
    /// exercises are sorted by this index.
    order: Option<usize>,
    overview: TraceOverview,
}

impl CourseTrace {
    fn new(name: &str, text: &str) -> Option<Self> {
        let run = ObservedRun::of(text);
        let (_, violated) = run.first_fault()?;
        let order = listed_rules().position(|rule| rule.name == violated.name);
        Some(Self {
            name: name.to_owned(),
            text: text.to_owned(),
            description: violated.description_key,
            order,
            overview: TraceOverview::of(&run),
        })
    }
}

/// Parses the bundle written by `cargo xtask lessons`, and sorts the traces by the rule that they
/// violate. The rules are ordered as in the Raft paper.
#[must_use]
pub fn unpack(packed: &str) -> Vec<CourseTrace> {
    let traces = packed.split_terminator("\n\n").filter_map(|trace| trace.split_once('\n'));
    let mut traces: Vec<_> =
        traces.filter_map(|(name, text)| CourseTrace::new(name, text)).collect();
    traces.sort_by_key(|trace| trace.order);
    traces
}

/// Properties of [`Course`]: the traces and the callbacks for leaving the exercises.
#[derive(Clone, PartialEq, Properties)]
pub struct CourseProps {
    pub texts: Rc<Texts>,
    pub traces: Rc<Vec<CourseTrace>>,
    /// The name of the trace to open first, if any.
    pub first: Option<String>,
    pub onclose: Callback<()>,
    /// The callback that opens the user's own trace files in place of the exercises.
    pub onopen: Callback<Vec<File>>,
}

/// Shows the list of exercises, or the selected one.
#[component]
pub fn Course(props: &CourseProps) -> Html {
    let CourseProps { texts, traces, .. } = props;
    let chosen =
        use_state_eq(|| traces.iter().position(|it| Some(&it.name) == props.first.as_ref()));
    homework::use_revision();
    let solved = homework::read(Homework::exercises);
    let name = chosen.and_then(|nth| traces.get(nth)).map(|trace| trace.name.clone());
    use_effect_with(name, |name| {
        set_query_param(PARAM, name.clone());
        || set_query_param(PARAM, None)
    });
    let run = use_memo(*chosen, |chosen| {
        let text = chosen.and_then(|nth| traces.get(nth)).map(|trace| trace.text.clone());
        SharedRun::of_text(&text.unwrap_or_default())
    });
    let Some((nth, trace)) = chosen.and_then(|nth| Some((nth, traces.get(nth)?))) else {
        let onchoose = {
            let chosen = chosen.setter();
            Callback::from(move |nth| chosen.set(Some(nth)))
        };
        let props = CourseListProps { course: props.clone(), solved, onchoose };
        return html! { <CourseList ..props /> };
    };
    let select = |index: Option<usize>| {
        let chosen = chosen.setter();
        Callback::from(move |()| chosen.set(index))
    };
    let onsolved = {
        let name = trace.name.clone();
        Callback::from(move |()| homework::change(|work| work.solve_exercise(&name)))
    };
    let next = Some(nth + 1).filter(|next| *next < traces.len());
    let exercise = TraceExercise {
        explanation: exercise_explanation(&trace.name),
        onsolved,
        onnext: select(next),
    };
    let title = texts.with(key!("trace-exercise"), &[("number", (nth + 1).into())]);
    html! {
        <TraceView key={nth} texts={texts.clone()} run={(*run).clone()} name={title} {exercise}
            onclose={select(None)} onopen={props.onopen.clone()} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CourseListProps {
    course: CourseProps,
    solved: CompletedLessons,
    onchoose: Callback<usize>,
}

/// Lists the exercises and explains how to open a trace of your own.
#[component]
fn CourseList(props: &CourseListProps) -> Html {
    let CourseProps { texts, traces, onclose, onopen, .. } = &props.course;
    let dialog = use_dialog_focus();
    let drop_handlers = use_file_drop(onopen);
    let onkeydown = {
        let onclose = onclose.clone();
        Callback::from(move |event: KeyboardEvent| {
            event.stop_propagation();
            if event.key() == "Escape" {
                onclose.emit(());
            }
        })
    };
    let onchange = {
        let onopen = onopen.clone();
        Callback::from(move |event: Event| {
            let files = chosen_files(&event);
            if !files.is_empty() {
                onopen.emit(files);
            }
        })
    };
    let is_solved = |trace: &CourseTrace| props.solved.contains(&trace.name);
    let next = traces.iter().position(|trace| !is_solved(trace));
    let progress = [
        ("solved", traces.iter().filter(|trace| is_solved(trace)).count().into()),
        ("count", traces.len().into()),
    ];
    let entry = |(nth, trace): (usize, &CourseTrace)| {
        html! {
            <li key={nth}>
                <button type="button" class={classes!("trace-entry", (next == Some(nth)).then_some("next"))}
                    onclick={props.onchoose.reform(move |_| nth)}>
                    <b>{ texts.with(key!("trace-exercise"), &[("number", (nth + 1).into())]) }</b>
                    { trace.overview.draw() }
                    if is_solved(trace) { <small>{ "✓ " }{ texts.get(trace.description) }</small> }
                </button>
            </li>
        }
    };
    html! {
        <div class="trace trace-course" ref={dialog} tabindex="-1" role="dialog" aria-labelledby="trace-title"
            {onkeydown} ondragover={drop_handlers.ondragover} ondragleave={drop_handlers.ondragleave} ondrop={drop_handlers.ondrop}>
            <style>{ STYLE }</style>
            <header class="trace-top">
                <h1 id="trace-title">{ texts.get(key!("trace-exercises")) }</h1>
                <Button name={texts.get(key!("button-close"))} icon={Icon::Cross} onclick={onclose.reform(|_| ())} />
            </header>
            <div class="trace-list" tabindex="0" role="group" aria-labelledby="trace-title">
                <p>{ texts.get(key!("trace-exercises-about")) }</p>
                <p class="trace-progress"><b>{ texts.with(key!("trace-exercises-solved"), &progress) }</b>{ " " }{ texts.get(key!("trace-exercises-key")) }</p>
                <ol>{ for traces.iter().enumerate().map(entry) }</ol>
                <h2>{ texts.get(key!("trace-own")) }</h2>
                <p>{ texts.get(key!("trace-own-about")) }</p>
                <pre>{ EXAMPLE }</pre>
                <label class="button">{ texts.get(key!("trace-open")) }
                    <input type="file" multiple=true class="visually-hidden" {onchange} /></label>
            </div>
        </div>
    }
}

/// An example trace line.
const EXAMPLE: &str = r#"{"server":2,"event":"receive","from":1,"message":{"type":"RequestVote","term":4},"term":4,"votedFor":1,"log":[1,1,3],"commit":2}"#;
