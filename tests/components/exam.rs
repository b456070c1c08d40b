//! Tests exam questions on screen and in print, and the replay that shows how their logs came
//! about.

use app_state::{AppState, ClockAction};
use exam::{ExamPlan, ExamScore};
use raft_workshop::exam::{ExamPaper, Practice, replay_actions};
use room::limits::MAX_CHOICES;
use yew::prelude::*;

use super::render::{self, Rendered, en, name};
use super::states::fresh;

/// The number of the question about the safe entries in Figure 8 (c).
const FIGURE_8_C: u64 = 9;

fn practice(score: ExamScore) -> Rendered {
    render::fragment(&fresh(5), html! { <Practice {score} /> })
}

#[test]
fn a_question_shows_its_logs_and_choices() {
    let rendered = practice(ExamScore::default());
    assert_eq!(rendered.all_texts(".exam-logs tbody tr"), ["S1112", "S2112", "S311"]);
    let names: Vec<String> = rendered.all(".exam-answers button").into_iter().map(name).collect();
    assert_eq!(names, ["S1", "S2", "S3", en!("exam-answer")]);
    assert!(!rendered.has(".exam-verdict"), "no answer is given away");
}

#[test]
fn a_question_says_when_it_takes_several_answers_and_rejects_an_empty_one() {
    let several = practice(ExamScore::default());
    assert!(several.plain_text(".exam-question > p").ends_with(en!("exam-several")));
    assert_eq!(several.reason(en!("exam-answer")), Some(en!("exam-select-one")));
    assert!(!practice(ExamScore::default().at(1)).html().contains(en!("exam-several")));
}

#[test]
fn figure_8_c_is_named_and_explained_only_after_the_answer() {
    let score = ExamScore::default().at(FIGURE_8_C);
    assert!(!practice(score).html().contains("8 (c)"));
    assert_eq!(
        practice(score.after(false)).all_texts(".exam-why li"),
        [
            en!("exam-why-winners", servers = "S1, S2, S3, S5"),
            en!("exam-why-lacks", index = "2", term = "2", holders = "S1, S2, S3", server = "S5"),
            en!("exam-why-majority"),
            en!("exam-figure", figure = "8 (c)"),
        ]
    );
}

#[test]
fn a_printout_has_the_answers_only_if_the_key_is_requested() {
    for (with_key, answers) in [(false, 0), (true, 3)] {
        let plan = ExamPlan::parse(["elections,clients", "3", "7"]).expect("the plan is valid");
        let rendered = render::fragment(&fresh(5), html! { <ExamPaper {plan} {with_key} /> });
        let counts = [".exam-logs", ".exam-verdict", ".exam-why"].map(|it| rendered.all(it).len());
        assert_eq!(counts, [3, answers, answers]);
    }
}

#[test]
fn a_replay_skips_the_setup_and_ends_at_the_questions_logs() {
    let logs = |state: &AppState| -> Vec<Vec<u64>> {
        let nodes = state.cluster().nodes().iter();
        nodes.map(|node| node.persistent().log.entries().map(|it| it.term).collect()).collect()
    };
    let has_line = |state: &AppState| {
        state.timeline().program().is_some_and(|program| program.next_line().is_some())
    };
    for task in (0..exam::CURATED_COUNT).filter_map(exam::task).filter(|task| task.script.is_some())
    {
        let mut state = replay_actions(&task, false).into_iter().fold(fresh(5), AppState::after);
        let next =
            state.timeline().program().and_then(|it| Some(it.next_line()?.command.to_string()));
        assert_eq!(next.as_deref(), task.split_script().and_then(|(_, last)| last.lines().next()));
        assert!(has_line(&state) && logs(&state) != task.logs, "{task:?}");
        if task.figure == Some("7") {
            assert!(logs(&state).iter().all(|log| log.len() >= 4), "the setup has been run");
        }
        while has_line(&state) {
            assert!(state.ui().notice().is_none(), "{:?}", task.logs);
            state = state.after(ClockAction::Step);
        }
        assert_eq!(logs(&state), task.logs);
    }
}

#[test]
fn every_question_fits_a_room_poll() {
    for number in 0..exam::CURATED_COUNT + 100 {
        let task = exam::task(number).expect("every number has a question");
        assert!(task.choices().len() <= MAX_CHOICES.into(), "question {number}");
    }
}
