//! The printable exam, with or without its answer key.

use exam::{ExamPlan, Task};
use gloo_timers::callback::Timeout;
use text::key;
use yew::prelude::*;

use super::answers::name;
use super::question::{explanation, question};
use crate::ui::browser;
use crate::ui::shared::{Shared, use_shared};

/// Lets a component print arbitrary content instead of the page. Returns hidden markup that holds
/// the content, and a callback that starts printing. The caller must render the markup. The browser's own
/// Print command uses the same content, until `subject` changes.
#[hook]
pub(super) fn use_printing<T: PartialEq + 'static>(subject: T) -> (Html, Callback<Html>) {
    let content = use_state(|| None::<Html>);
    let outdated = content.setter();
    use_effect_with(subject, move |_| outdated.set(None));
    let print = {
        let content = content.setter();
        Callback::from(move |next| {
            content.set(Some(next));
            // Open the print dialog once the content has been rendered.
            Timeout::new(0, browser::print).forget();
        })
    };
    let portal = content.as_ref().and_then(|content| {
        let body = web_sys::window()?.document()?.body()?;
        Some(create_portal(
            html! { <div class="exam-paper">{ content.clone() }</div> },
            body.into(),
        ))
    });
    (portal.unwrap_or_default(), print)
}

/// Renders the header of a printout. The header has a line for the learner's name.
pub(super) fn heading(shared: &Shared, version: Option<String>) -> Html {
    html! {
        <header>
            <h1>{ shared.text(key!("exam-title")) }</h1>
            if let Some(version) = version { <p>{ version }</p> }
            <p class="exam-name">{ shared.text(key!("exam-name")) }</p>
        </header>
    }
}

/// Identifies an exam. The seed yields the answer key, so the students' copy must not show this.
pub(super) fn version(shared: &Shared, plan: &ExamPlan, questions: usize) -> String {
    let args = [("total", questions.into()), ("seed", plan.seed().into())];
    shared.texts.with(key!("exam-version"), &args)
}

/// Returns the heading of the question at this zero-based position.
pub(super) fn title(shared: &Shared, position: usize) -> String {
    shared.texts.with(key!("exam-number"), &[("number", (position + 1).into())])
}

/// Properties of [`ExamPaper`].
#[derive(Clone, PartialEq, Properties)]
pub struct ExamPaperProps {
    /// The exam to print.
    pub plan: ExamPlan,
    /// Whether to append the answer key, which starts on a new page.
    pub with_key: bool,
}

/// Renders all questions with checkboxes.
#[component]
pub fn ExamPaper(props: &ExamPaperProps) -> Html {
    let shared = use_shared();
    let questions = use_memo(props.plan.clone(), ExamPlan::questions);
    let tasks = || questions.iter().map(|(_, task)| task).enumerate();
    let blank = |(position, task): (usize, &Task)| {
        let choices = task.choices().into_iter().map(|it| html! { <li>{ name(&shared, it) }</li> });
        let choices = html! { <ul class="exam-boxes">{ for choices }</ul> };
        html! { <article><h3>{ title(&shared, position) }</h3>{ question(&shared, task, choices) }</article> }
    };
    let solution = |(position, task): (usize, &Task)| {
        let answer = [("answer", name(&shared, task.answer).into())];
        html! {
            <article>
                <h3>{ title(&shared, position) }</h3>
                <p class="exam-verdict">{ shared.texts.with(key!("exam-solution"), &answer) }</p>
                { explanation(&shared, task) }
            </article>
        }
    };
    html! {
        <>
            { heading(&shared, None) }
            { for tasks().map(blank) }
            if props.with_key {
                <section class="exam-key">
                    <h2>{ shared.text(key!("exam-key")) }</h2>
                    <p>{ version(&shared, &props.plan, questions.len()) }</p>
                    { for tasks().map(solution) }
                </section>
            }
        </>
    }
}
