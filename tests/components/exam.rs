//! An exam question before it is answered.

use expect_test::expect;
use raft_workshop::room::ExamSheet;
use room::limits::MAX_CHOICES;
use yew::prelude::*;

use super::draw::{self, en, name};
use super::states::fresh;

#[test]
fn a_question_shows_its_logs_and_choices() {
    let drawn = draw::part(&fresh(5), html! { <ExamSheet /> });
    expect!["Question 1 · 0 of 0 right"].assert_eq(&drawn.plain_text("output"));
    assert_eq!(drawn.all_texts(".exam-logs tbody tr"), ["S1112", "S2112", "S311"]);
    let names: Vec<String> = drawn.all(".exam-answers button").into_iter().map(name).collect();
    assert_eq!(names, ["S1", "S2", "S3", en!("exam-answer")]);
    assert!(!drawn.has(".exam-verdict"), "no answer is given away");
}

#[test]
fn every_question_fits_a_room_poll() {
    for number in 0..exam::CHOSEN + 100 {
        let task = exam::task(number).expect("there is one for every number");
        assert!(task.choices().len() <= MAX_CHOICES.into(), "question {number}");
    }
}
