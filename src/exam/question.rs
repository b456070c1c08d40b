//! An exam question with its logs and the explanation of its answer.

use std::rc::Rc;

use app_state::{Action, ClockAction, UiAction};
use exam::{ExamQuestion, Task};
use text::key;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::answers::name;
use super::explanation::reasons;
use super::logs::LogTable;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::prose::prose;
use crate::ui::shared::{Shared, use_shared};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ExamPageProps {
    /// The progress label.
    pub(crate) progress: AttrValue,
    /// The buttons next to the progress label.
    #[prop_or_default]
    pub(crate) buttons: Html,
    /// The question, if there is one.
    pub(crate) task: Option<Rc<Task>>,
    /// The content below the question, or the whole content if there is no question.
    pub(crate) children: Html,
}

/// Renders the exam on top of the cluster view.
#[component]
pub(crate) fn ExamPage(props: &ExamPageProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    {
        let node = node.clone();
        // Answering removes the focused button. Move the focus to this panel, because otherwise
        // keyboard navigation would restart at the top of the page.
        use_effect(move || {
            if let Some(page) = node.cast::<HtmlElement>().filter(|_| browser::focused().is_none())
            {
                let _ = page.focus();
            }
        });
    }
    html! {
        <section class="lessons exam" aria-labelledby="exam-title" tabindex="-1" ref={node}>
            <div class="panel-top">
                <h2 id="exam-title">{ shared.text(key!("exam-title")) }</h2>
                <output>{ &props.progress }</output>
                { props.buttons.clone() }
                <Button name={shared.text(key!("button-close"))} icon={Icon::Cross} compact=true
                    onclick={shared.callback(UiAction::Close)} />
            </div>
            if let Some(task) = &props.task {
                { question(&shared, task, props.children.clone()) }
            } else {
                { props.children.clone() }
            }
        </section>
    }
}

/// Renders the question and its logs, followed by the markup in `below`.
pub(crate) fn question(shared: &Shared, task: &Task, below: Html) -> Html {
    let (servers, entries) = (task.logs.len(), task.logs.iter().map(Vec::len).max().unwrap_or(0));
    html! {
        <div class="exam-question" style={format!("--exam--servers: {servers}; --exam--entries: {entries}")}>
            <p>{ prose(question_text(shared, task)) }</p>
            <LogTable logs={task.logs.clone()} />
            { below }
        </div>
    }
}

/// Returns the wording of a question.
pub(crate) fn question_text(shared: &Shared, task: &Task) -> String {
    let args = [("servers", task.logs.len().into()), ("term", task.term.into())];
    let question = match task.question {
        ExamQuestion::CanOccur => shared.texts.with(key!("exam-can-arise"), &args),
        ExamQuestion::CanWin => shared.texts.with(key!("exam-can-win"), &args),
        ExamQuestion::IsSafe => shared.texts.with(key!("exam-is-safe"), &args),
        ExamQuestion::IsAnswered(copies) => {
            let args = [
                ("servers", copies.servers.into()),
                ("stored", copies.stored.into()),
                ("heard", copies.confirmed.into()),
            ];
            let reelected_key = key!("exam-is-answered-again");
            let key = if copies.reelected { reelected_key } else { key!("exam-is-answered") };
            shared.texts.with(key, &args)
        }
    };
    let multi_select_hint =
        task.is_multiple_choice().then(|| shared.texts.get(key!("exam-several")));
    [Some(question), multi_select_hint].into_iter().flatten().collect::<Vec<_>>().join(" ")
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NextButtonsProps {
    pub(crate) task: Rc<Task>,
    pub(crate) onnext: Callback<MouseEvent>,
}

/// Renders the buttons for going to the next question and for replaying the scenario that produced
/// this question's logs.
#[component]
pub(crate) fn NextButtons(props: &NextButtonsProps) -> Html {
    let shared = use_shared();
    html! {
        <div class="exam-answers">
            <Button class="main" name={shared.text(key!("exam-next"))} onclick={props.onnext.clone()} />
            { replay_button(&shared, &props.task) }
        </div>
    }
}

/// Renders the button that replays a question's scenario. There is no button if the question shows
/// logs that cannot occur in Raft.
pub(super) fn replay_button(shared: &Shared, task: &Rc<Task>) -> Html {
    let onclick = {
        let (shared, task) = (shared.clone(), task.clone());
        move |_: MouseEvent| {
            let animates = !browser::prefers_reduced_motion();
            replay_actions(&task, animates).into_iter().for_each(|action| shared.dispatch(action));
        }
    };
    html! { if task.script.is_some() { <Button name={shared.text(key!("exam-play"))} {onclick} /> } }
}

/// Returns the actions that close the exam and load a question's scenario into the simulator. The
/// actions also fast-forward through the scenario's earlier history, so that the user's next step
/// begins the part that the question is about.
///
/// Animation is turned off while fast-forwarding. Afterward, it is turned on if `animates` is true.
#[must_use]
pub fn replay_actions(task: &Task, animates: bool) -> Vec<Action> {
    let Some((history, last_part)) = task.split_script() else { return Vec::new() };
    let lines = script::parse(history).map_or_default(|script| script.lines);
    let steps = lines.iter().filter(|line| !line.command.is_setup());
    let script = Action::play_script(&format!("{history}{last_part}"));
    let mut actions = vec![UiAction::Close.into(), script, ClockAction::Animate(false).into()];
    actions.extend(steps.map(|_| Action::from(ClockAction::Step)));
    actions.push(ClockAction::Animate(animates).into());
    actions
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct VerdictProps {
    pub(crate) task: Rc<Task>,
    pub(crate) is_correct: bool,
}

/// Renders a message that says whether the answer was correct, followed by the explanation.
#[component]
pub(crate) fn Verdict(props: &VerdictProps) -> Html {
    let shared = use_shared();
    let class = if props.is_correct { "exam-right" } else { "exam-wrong" };
    html! {
        <>
            <p class={classes!("exam-verdict", class)}>{ verdict(&shared, &props.task, props.is_correct) }</p>
            { explanation(&shared, &props.task) }
        </>
    }
}

/// Returns a sentence that says whether the learner was right and gives the correct answer.
pub(super) fn verdict(shared: &Shared, task: &Task, is_correct: bool) -> String {
    let key = if is_correct { key!("exam-right") } else { key!("exam-wrong") };
    shared.texts.with(key, &[("answer", name(shared, task.answer).into())])
}

/// Renders the reasons for the correct answer.
pub(super) fn explanation(shared: &Shared, task: &Task) -> Html {
    let reasons =
        reasons(shared, task).into_iter().map(|reason| html! { <li>{ prose(reason) }</li> });
    html! { <ul class="exam-why">{ for reasons }</ul> }
}
