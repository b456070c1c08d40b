//! An exam question with its logs and the explanation of its answer.

use std::rc::Rc;

use app_state::{Action, UiAction};
use exam::{ExamQuestion, Task};
use text::key;
use yew::prelude::*;

use super::answers::name;
use super::logs::LogTable;
use super::why::reasons;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ExamPageProps {
    /// The progress label.
    pub(crate) progress: AttrValue,
    /// The question, or `None` while there is none yet.
    pub(crate) task: Option<Rc<Task>>,
    /// The content below the question.
    pub(crate) children: Html,
}

/// Renders the exam on top of the stage.
#[component]
pub(crate) fn ExamPage(props: &ExamPageProps) -> Html {
    let shared = use_shared();
    html! {
        <section class="lessons exam" aria-labelledby="exam-title">
            <div class="panel-top">
                <h2 id="exam-title">{ shared.text(key!("exam-title")) }</h2>
                <output>{ &props.progress }</output>
                <Button name={shared.text(key!("button-close"))} sign={Icon::Cross} compact=true
                    onclick={shared.callback(UiAction::Close)} />
            </div>
            if let Some(task) = &props.task {
                { question(&shared, task, props.children.clone()) }
            }
        </section>
    }
}

/// Renders the question, its logs, and the content `below`.
pub(crate) fn question(shared: &Shared, task: &Task, below: Html) -> Html {
    let (servers, entries) = (task.logs.len(), task.logs.iter().map(Vec::len).max().unwrap_or(0));
    html! {
        <div class="exam-question" style={format!("--exam--servers: {servers}; --exam--entries: {entries}")}>
            <p>{ question_text(shared, task) }</p>
            <LogTable logs={task.logs.clone()} />
            { below }
        </div>
    }
}

fn question_text(shared: &Shared, task: &Task) -> String {
    let parts = [("servers", task.logs.len().into()), ("term", task.term.into())];
    let question = match task.question {
        ExamQuestion::CanArise => shared.texts.with(key!("exam-can-arise"), &parts),
        ExamQuestion::CanWin => shared.texts.with(key!("exam-can-win"), &parts),
        ExamQuestion::IsSafe => shared.texts.with(key!("exam-is-safe"), &parts),
        ExamQuestion::IsAnswered(copies) => {
            let parts = [
                ("servers", copies.servers.into()),
                ("stored", copies.stored.into()),
                ("heard", copies.confirmed.into()),
            ];
            let again = key!("exam-is-answered-again");
            let key = if copies.led_again { again } else { key!("exam-is-answered") };
            shared.texts.with(key, &parts)
        }
    };
    let figure = task
        .figure
        .map(|figure| shared.texts.with(key!("exam-figure"), &[("figure", figure.into())]));
    [Some(question), figure].into_iter().flatten().collect::<Vec<_>>().join(" ")
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NextButtonsProps {
    pub(crate) task: Rc<Task>,
    pub(crate) onnext: Callback<MouseEvent>,
}

/// Renders the buttons that go to the next question or replay how this one's logs came about.
#[component]
pub(crate) fn NextButtons(props: &NextButtonsProps) -> Html {
    let shared = use_shared();
    html! {
        <div class="exam-answers">
            <Button class="main" name={shared.text(key!("exam-next"))} onclick={props.onnext.clone()} />
            if let Some(script) = &props.task.script {
                <Button name={shared.text(key!("exam-play"))} onclick={play_script(&shared, script)} />
            }
        </div>
    }
}

/// Returns a callback that loads the script on the stage and closes the exam.
fn play_script(shared: &Shared, script: &str) -> Callback<MouseEvent> {
    let (shared, script) = (shared.clone(), script.to_owned());
    Callback::from(move |_| {
        shared.act(Action::play_script(&script));
        shared.act(UiAction::Close);
    })
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct VerdictProps {
    pub(crate) task: Rc<Task>,
    pub(crate) is_right: bool,
}

/// Renders whether the answer was correct, and why.
#[component]
pub(crate) fn Verdict(props: &VerdictProps) -> Html {
    let shared = use_shared();
    let right = [("answer", name(&shared, props.task.answer).into())];
    let key = if props.is_right { key!("exam-right") } else { key!("exam-wrong") };
    let class = if props.is_right { "exam-right" } else { "exam-wrong" };
    html! {
        <>
            <p class={classes!("exam-verdict", class)}>{ shared.texts.with(key, &right) }</p>
            <ul class="exam-why">{ for reasons(&shared, &props.task).into_iter().map(|why| html! {
                <li>{ why }</li>
            }) }</ul>
        </>
    }
}
