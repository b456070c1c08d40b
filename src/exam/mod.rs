//! Questions about logs, which real servers answer: what can arise, who can win, what is safe.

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
pub(crate) use self::question::{ExamPage, Verdict, WayOn, question};
use crate::room::{PresentedExam, RoomState};
use crate::ui::browser;
use crate::ui::shared::{Shared, use_shared};

/// The query parameter that holds the question's number.
const PARAM: &str = "exam";

/// Under which name the score is kept.
const KEPT: &str = "raft-workshop-exam";

/// The exam: of whoever is at this page, or of the room that they lead.
#[component]
pub fn ExamSheet() -> Html {
    let room = use_context::<RoomState>().unwrap_or_default();
    // Nothing before it has been looked up.
    let score = use_state_eq(|| None::<ExamScore>);
    {
        let score = score.setter();
        use_effect_with((), move |()| {
            // Whoever closes the exam comes back to the question that the address has asked for.
            let opening = opening_score();
            keep(opening);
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
            keep(next);
            score.set(Some(next));
        })
    };
    let (next, score) = (score.map(|score| score.number), score.unwrap_or_default());
    if room.is_presented() {
        let onnext = onscore.reform(move |number| score.at(number));
        return html! { <PresentedExam {next} {onnext} /> };
    }
    html! { <OwnExam {score} {onscore} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct OwnExamProps {
    score: ExamScore,
    onscore: Callback<ExamScore>,
}

/// A question, the ways to answer it, and then why the answer is right.
#[component]
fn OwnExam(props: &OwnExamProps) -> Html {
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
                <WayOn task={task.clone()} {onnext} />
            }
        </ExamPage>
    }
}

/// Which question it is, and how the earlier ones went.
fn progress(shared: &Shared, score: &ExamScore) -> String {
    let parts = [
        ("number", (score.number + 1).into()),
        ("right", score.right.into()),
        ("answered", score.answered.into()),
    ];
    shared.texts.with(key!("exam-score"), &parts)
}

/// The score that was kept, at the question that the address asks for.
fn opening_score() -> ExamScore {
    let kept = browser::local_storage().and_then(|storage| storage.get_item(KEPT).ok()?);
    let score: ExamScore = kept.and_then(|kept| kept.parse().ok()).unwrap_or_default();
    let asked =
        browser::query_param(PARAM).and_then(|number| number.parse::<u64>().ok()?.checked_sub(1));
    asked.filter(|number| *number != score.number).map_or(score, |number| score.at(number))
}

fn keep(score: ExamScore) {
    if let Some(storage) = browser::local_storage() {
        // Without room it is known for this visit.
        let _ = storage.set_item(KEPT, &score.to_string());
    }
}
