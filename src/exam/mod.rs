//! A quiz about logs: which states are reachable, who can win an election, and which entries are
//! safe. The answers are computed by running real servers.

mod answers;
mod logs;
mod question;
mod why;

use std::collections::BTreeSet;
use std::rc::Rc;

use exam::ExamScore;
use text::key;
use yew::prelude::*;

pub(crate) use self::answers::{Answers, name};
pub(crate) use self::question::{ExamPage, NextButtons, Verdict, question};
use crate::ui::browser;
use crate::ui::shared::{Shared, use_shared};

/// The query parameter that holds the question's number.
const PARAM: &str = "exam";

/// The storage key of the score.
const STORAGE_KEY: &str = "raft-workshop-exam";

/// Returns the score, which is `None` until it has been loaded, and a callback that saves a new
/// one. The URL tracks the current question.
#[hook]
pub(crate) fn use_score() -> (Option<ExamScore>, Callback<ExamScore>) {
    let score = use_state_eq(|| None::<ExamScore>);
    {
        let score = score.setter();
        use_effect_with((), move |()| {
            // Save at once, so that reopening the exam returns to the question from the URL.
            let opening = opening_score();
            save(opening);
            score.set(Some(opening));
            || browser::set_query_param(PARAM, None)
        });
    }
    use_effect_with(*score, |score| {
        if let Some(score) = score {
            browser::set_query_param(PARAM, Some((score.number + 1).to_string()));
        }
    });
    let onscore = {
        let score = score.setter();
        Callback::from(move |next: ExamScore| {
            save(next);
            score.set(Some(next));
        })
    };
    (*score, onscore)
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OwnExamProps {
    pub(crate) score: ExamScore,
    pub(crate) onscore: Callback<ExamScore>,
}

/// Renders a question for a single user, followed by the explanation once it is answered.
#[component]
pub(crate) fn OwnExam(props: &OwnExamProps) -> Html {
    let shared = use_shared();
    let OwnExamProps { score, onscore } = props;
    let score = *score;
    let task = use_memo(score.number, |number| exam::task(*number).map(Rc::new));
    let Some(task) = &*task else {
        return html! {};
    };
    let onnext = onscore.reform(move |_: MouseEvent| score.at(score.number + 1));
    let onanswer = onscore.reform({
        let right = task.right_choices();
        move |chosen: BTreeSet<u8>| score.after(chosen == right)
    });
    html! {
        <ExamPage progress={progress(&shared, &score)} task={task.clone()}>
            if score.verdict.is_none() {
                <Answers key={score.number} task={task.clone()} {onanswer} />
            }
            <div role="status">
                if let Some(is_right) = score.verdict {
                    <Verdict task={task.clone()} {is_right} />
                }
            </div>
            if score.verdict.is_some() {
                <NextButtons task={task.clone()} {onnext} />
            }
        </ExamPage>
    }
}

/// Describes the question number and the score so far.
fn progress(shared: &Shared, score: &ExamScore) -> String {
    let parts = [
        ("number", (score.number + 1).into()),
        ("right", score.right.into()),
        ("answered", score.answered.into()),
    ];
    shared.texts.with(key!("exam-score"), &parts)
}

/// Returns the saved score, moved to the question that the URL requests.
fn opening_score() -> ExamScore {
    let saved = browser::local_storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok()?);
    let score: ExamScore = saved.and_then(|saved| saved.parse().ok()).unwrap_or_default();
    let asked =
        browser::query_param(PARAM).and_then(|number| number.parse::<u64>().ok()?.checked_sub(1));
    asked.filter(|number| *number != score.number).map_or(score, |number| score.at(number))
}

fn save(score: ExamScore) {
    if let Some(storage) = browser::local_storage() {
        // If storage is full, the score lasts for this visit only.
        let _ = storage.set_item(STORAGE_KEY, &score.to_string());
    }
}
