//! The review of a finished exam: the score, and every question with its explanation. The review
//! can be shown on screen, printed or saved as a text file.

use std::rc::Rc;

use exam::{Attempt, ExamPlan, Task};
use raft::{ServerSet, Term};
use text::key;
use yew::prelude::*;

use super::answers::names;
use super::explanation::reasons;
use super::paper::{heading, title, use_printing, version};
use super::question::{ExamPage, Verdict, question, question_text, replay_button, verdict};
use super::storage::link;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::{browser, download};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ReviewProps {
    pub(super) plan: ExamPlan,
    pub(super) tasks: Rc<Vec<Rc<Task>>>,
    pub(super) attempt: Attempt,
    /// The buttons next to the title.
    pub(super) buttons: Html,
    /// The button that starts or continues the next attempt.
    pub(super) retake: Html,
    /// The buttons that choose the attempt to review.
    pub(super) attempts: Html,
}

/// Renders the review.
#[component]
pub(super) fn Review(props: &ReviewProps) -> Html {
    let shared = use_shared();
    let save_failed = use_state_eq(|| false);
    let (paper, print) = use_printing(props.attempt.clone());
    let score = html! { <p class="exam-result" role="status">{ props.score(&shared) }</p> };
    let items: Html =
        (0..props.tasks.len()).map(|position| props.item(&shared, position)).collect();
    let printout = html! {
        <>{ heading(&shared, Some(version(&shared, &props.plan, props.tasks.len()))) }{ score.clone() }{ items.clone() }</>
    };
    let onsave = {
        let (shared, props, save_failed) = (shared.clone(), props.clone(), save_failed.setter());
        move |_: MouseEvent| {
            let name = format!("raft-exam-{}.txt", props.plan.seed());
            let saved =
                download::save_text(&props.text(&shared), "text/plain;charset=utf-8", &name);
            save_failed.set(saved.is_err());
        }
    };
    html! {
        <ExamPage progress="" task={None::<Rc<Task>>} buttons={props.buttons.clone()}>
            <div class="exam-review">
                <div class="exam-answers">
                    { score }
                    <Button name={shared.text(key!("exam-save"))} onclick={onsave} />
                    <Button name={shared.text(key!("exam-print"))} onclick={print.reform(move |_| printout.clone())} />
                    { props.retake.clone() }
                </div>
                { props.attempts.clone() }
                if *save_failed { <p class="exam-wrong" role="alert">{ shared.text(key!("exam-not-saved")) }</p> }
                { items }
            </div>
            { paper }
        </ExamPage>
    }
}

impl ReviewProps {
    fn score(&self, shared: &Shared) -> String {
        let correct = self.attempt.score(self.tasks.iter().map(Rc::as_ref));
        let args = [("right", correct.into()), ("total", self.tasks.len().into())];
        shared.texts.with(key!("exam-result"), &args)
    }

    /// Returns a sentence that states the learner's answer, and a flag that is `true` if the answer
    /// is correct.
    fn answer(&self, shared: &Shared, position: usize) -> (String, bool) {
        let task = &self.tasks[position];
        let Some(chosen) = self.attempt.answer(position) else {
            return (shared.texts.get(key!("exam-unanswered")), false);
        };
        let answer = [("answer", names(shared, task, chosen).into())];
        (shared.texts.with(key!("exam-yours"), &answer), *chosen == task.correct_choices())
    }

    fn item(&self, shared: &Shared, position: usize) -> Html {
        let task = &self.tasks[position];
        let (answer, is_correct) = self.answer(shared, position);
        let below = html! {
            <>
                <div>
                    if !is_correct { <p>{ answer }</p> }
                    <Verdict task={task.clone()} {is_correct} />
                </div>
                <div>{ replay_button(shared, task) }</div>
            </>
        };
        html! { <article><h3>{ title(shared, position) }</h3>{ question(shared, task, below) }</article> }
    }

    /// Returns the review as plain text.
    fn text(&self, shared: &Shared) -> String {
        let mut lines = vec![
            shared.texts.get(key!("exam-title")),
            link(&browser::address(), &self.plan),
            self.score(shared),
        ];
        for (position, task) in self.tasks.iter().enumerate() {
            let (answer, is_correct) = self.answer(shared, position);
            lines.extend([String::new(), title(shared, position), question_text(shared, task)]);
            lines.push(shared.texts.get(key!("exam-logs")));
            for (server, log) in ServerSet::first(task.logs.len()).iter().zip(&task.logs) {
                let terms: Vec<String> = log.iter().map(Term::to_string).collect();
                lines.push(format!("  {server}: {}", terms.join(" ")));
            }
            lines.extend([answer, verdict(shared, task, is_correct)]);
            lines.extend(reasons(shared, task));
        }
        lines.join("\n") + "\n"
    }
}
