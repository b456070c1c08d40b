//! Connects the exam to the learner's stored work and to the URL.

use exam::{ExamPlan, ExamScore};
use saved_work::{EXAM_FORM_KEY, ExamRecord, Homework};
use yew::prelude::*;

use crate::ui::browser;
use crate::ui::storage::homework;

/// The query parameter that opens the exam. Its value, if any, is the number of a practice
/// question.
pub(super) const PARAM: &str = "exam";

/// Returns the practice score and a callback that saves a new score. The score is `None` until it
/// has been loaded. All tabs share the totals, but each stays at its own question. While the
/// component is mounted, reloading the page opens the exam again.
#[hook]
pub(crate) fn use_score() -> (Option<ExamScore>, Callback<ExamScore>) {
    let score = use_state_eq(|| None::<ExamScore>);
    let onscore = {
        let score = score.setter();
        Callback::from(move |next: ExamScore| {
            homework::change(|work| work.save_practice(next.number, next.verdict));
            score.set(Some(homework::read(Homework::practice)));
        })
    };
    let revision = homework::use_revision();
    {
        let score = score.clone();
        use_effect_with(revision, move |_| {
            let stored = homework::read(Homework::practice);
            let own = score.or_else(|| question_in_url().map(|number| stored.at(number)));
            score.set(Some(match own.filter(|own| own.number != stored.number) {
                Some(ExamScore { number, verdict, .. }) => ExamScore { number, verdict, ..stored },
                None => stored,
            }));
        });
    }
    use_effect_with((), move |()| {
        browser::set_query_param(PARAM, Some(browser::query_param(PARAM).unwrap_or_default()));
        || browser::set_query_param(PARAM, None)
    });
    (*score, onscore)
}

/// Returns the zero-based number of the practice question that the URL requests.
pub(super) fn question_in_url() -> Option<u64> {
    browser::query_param(PARAM)?.parse::<u64>().ok()?.checked_sub(1)
}

/// Returns the attempts at an exam, as all tabs have left them.
#[hook]
pub(super) fn use_record(plan: &ExamPlan) -> ExamRecord {
    homework::use_revision();
    homework::read(|work| work.exam(plan))
}

/// Returns the values that the user has last entered or used in the form for a new exam.
pub(super) fn load_form() -> Option<[String; 3]> {
    let text = homework::read(|work| work.get(EXAM_FORM_KEY))?;
    text.split('\n').map(str::to_owned).collect::<Vec<_>>().try_into().ok()
}

pub(super) fn save_form(values: &[String; 3]) {
    homework::change(|work| work.set(EXAM_FORM_KEY, &values.join("\n")));
}

/// Returns a link that opens an exam. `address` is the URL of the page.
pub(super) fn link(address: &str, plan: &ExamPlan) -> String {
    format!("{address}?{PARAM}&{plan}")
}
