//! Practice: an unlimited series of questions, each explained as soon as it is answered.

use std::collections::BTreeSet;
use std::rc::Rc;

use exam::ExamScore;
use text::key;
use yew::prelude::*;

use super::answers::Answers;
use super::question::{ExamPage, NextButtons, Verdict};
use crate::ui::shared::use_shared;

/// Properties of [`Practice`].
#[derive(Clone, PartialEq, Properties)]
pub struct PracticeProps {
    /// The current question and the score so far.
    pub score: ExamScore,
    /// The callback that receives the new score.
    #[prop_or_default]
    pub onscore: Callback<ExamScore>,
    /// The buttons next to the title.
    #[prop_or_default]
    pub buttons: Html,
}

/// Renders a question, followed by the explanation once it is answered.
#[component]
pub fn Practice(props: &PracticeProps) -> Html {
    let shared = use_shared();
    let PracticeProps { score, onscore, buttons } = props.clone();
    let task = use_memo(score.number, |number| exam::task(*number).map(Rc::new));
    let Some(task) = &*task else {
        return html! {};
    };
    let onnext = onscore.reform(move |_: MouseEvent| score.at(exam::next_number(score.number)));
    let onanswer = onscore.reform({
        let correct = task.correct_choices();
        move |chosen: BTreeSet<u8>| score.after(chosen == correct)
    });
    let args = [
        ("number", score.number.saturating_add(1).into()),
        ("right", score.correct.into()),
        ("answered", score.answered.into()),
    ];
    html! {
        <ExamPage progress={shared.texts.with(key!("exam-score"), &args)} task={task.clone()} {buttons}>
            if score.verdict.is_none() {
                <Answers key={score.number} task={task.clone()} {onanswer} />
            }
            <div role="status">
                if let Some(is_correct) = score.verdict {
                    <Verdict task={task.clone()} {is_correct} />
                }
            </div>
            if score.verdict.is_some() {
                <NextButtons task={task.clone()} {onnext} />
            }
        </ExamPage>
    }
}
