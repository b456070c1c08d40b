//! Keeps the practice score and the answers to each exam in the browser's storage.

use exam::{Attempt, ExamPlan, ExamScore};
use yew::prelude::*;

use crate::ui::browser;

/// The query parameter that opens the exam. Its value, if any, is the number of a practice
/// question.
pub(super) const PARAM: &str = "exam";

/// The storage key for the practice score. It is also the prefix of the keys under which exam
/// attempts are stored.
const STORAGE_KEY: &str = "raft-workshop-exam";

/// Returns the practice score and a callback that saves a new score. The score is `None` until it
/// has been loaded. While the component is mounted, reloading the page opens the exam again.
#[hook]
pub(crate) fn use_score() -> (Option<ExamScore>, Callback<ExamScore>) {
    let score = use_state_eq(|| None::<ExamScore>);
    let onscore = {
        let score = score.setter();
        Callback::from(move |next: ExamScore| {
            save(STORAGE_KEY, &next.to_string());
            score.set(Some(next));
        })
    };
    {
        let onscore = onscore.clone();
        use_effect_with((), move |()| {
            onscore.emit(initial_score());
            browser::set_query_param(PARAM, Some(browser::query_param(PARAM).unwrap_or_default()));
            || browser::set_query_param(PARAM, None)
        });
    }
    (*score, onscore)
}

/// Returns the zero-based number of the practice question that the URL requests.
pub(super) fn question_in_url() -> Option<u64> {
    browser::query_param(PARAM)?.parse::<u64>().ok()?.checked_sub(1)
}

/// Returns the saved score. If the URL requests a question, that question becomes the current one.
fn initial_score() -> ExamScore {
    let score: ExamScore = load(STORAGE_KEY).and_then(|it| it.parse().ok()).unwrap_or_default();
    let requested = question_in_url().filter(|number| *number != score.number);
    requested.map_or(score, |number| score.at(number))
}

/// Returns the saved attempt at an exam, or a new attempt if none is saved. `questions` is the
/// exam's length.
pub(super) fn load_attempt(plan: &ExamPlan, questions: usize) -> Attempt {
    let saved = load(&format!("{STORAGE_KEY}:{plan}"));
    saved.and_then(|it| Attempt::parse(&it, questions)).unwrap_or_else(|| Attempt::new(questions))
}

pub(super) fn save_attempt(plan: &ExamPlan, attempt: &Attempt) {
    save(&format!("{STORAGE_KEY}:{plan}"), &attempt.to_string());
}

fn load(key: &str) -> Option<String> {
    browser::local_storage()?.get_item(key).ok()?
}

fn save(key: &str, value: &str) {
    if let Some(storage) = browser::local_storage() {
        // If storage is full, the value is kept only in memory, until the exam is closed.
        let _ = storage.set_item(key, value);
    }
}

/// Returns a link that opens an exam. `address` is the URL of the page.
pub(super) fn link(address: &str, plan: &ExamPlan) -> String {
    format!("{address}?{PARAM}&{plan}")
}
