//! Tests a lesson page: its task, its question, and the hints that appear when the user does
//! something that the lesson's script does not expect.

mod countdowns;
mod course;
mod tasks;

use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, ClusterAction, LessonAction};
use cluster::Command;
use lesson::choice_order;
use raft_workshop::lesson::{Handout, PollSlots, lesson_page};
use test_support::lessons::{QUESTIONS, lesson_file};
use test_support::s;
use yew::{Callback, html};

use super::render::{self, Rendered, en, name};
use super::states::{apply, fresh};

const PAGES: [&str; 2] = [
    "S1 wants to lead.

```raft
cluster 3
hold
timeout S1
```
",
    "And S2?

```raft
drop all
you timeout S2
expect S2 candidate
```
",
];

fn reading_second_page() -> AppState {
    let lesson = Rc::new(lesson::read("t", &lesson_file(&PAGES)).expect("the lesson is valid"));
    let open = LessonAction::Open(lesson, 1);
    apply(fresh(3), [Action::Clock(ClockAction::Animate(false)), Action::Lesson(open)])
}

fn render(state: &AppState) -> Rendered {
    render::fragment(state, lesson_page(state, PollSlots::default()))
}

fn navigation_buttons(rendered: &Rendered) -> Vec<String> {
    rendered.all(".lesson-way button:not(.lesson-exit)").into_iter().map(name).collect()
}

#[test]
fn a_page_shows_its_task_and_reports_dropped_messages() {
    let rendered = render(&reading_second_page());
    let task = en!("task-timeout", count = 1_u64, servers = s(2));
    assert_eq!(rendered.plain_text(".lesson-task"), format!("{} {task}", en!("lesson-your-turn")));
    assert_eq!(rendered.plain_text(".lesson-cleared"), en!("lesson-cleared"));
    assert!(!rendered.has(".lesson-away"));
}

#[test]
fn a_task_is_announced_in_a_region_that_is_there_before_the_lesson() {
    let region = "[data-task-announcement][aria-live]";
    assert_eq!(render(&fresh(3)).plain_text(region), "");
    let rendered = render(&reading_second_page());
    assert_eq!(rendered.plain_text(region), rendered.plain_text(".lesson-task"));
}

#[test]
fn an_unexpected_action_offers_an_undo() {
    let crash = Action::Cluster(ClusterAction::Execute(Command::Crash(s(2))));
    let crashed = apply(reading_second_page(), [crash]);
    let rendered = render(&crashed);
    assert_eq!(rendered.plain_text(".lesson-away"), en!("lesson-unfit"));
    assert_eq!(navigation_buttons(&rendered), [en!("story-free"), en!("lesson-take-back")]);
    assert!(!rendered.has(".lesson-task"));

    let rendered = render(&apply(crashed, [Action::Lesson(LessonAction::PlayFreely)]));
    assert_eq!(rendered.plain_text(".lesson-away"), en!("lesson-away"));
    assert_eq!(navigation_buttons(&rendered), [en!("lesson-return")]);
}

/// Renders a page with a question after these actions.
fn question_page(choices: &[LessonAction]) -> Rendered {
    let lesson =
        Rc::new(lesson::read("t", &lesson_file(&QUESTIONS[..1])).expect("the lesson is valid"));
    let actions = [LessonAction::Open(lesson, 0)].into_iter().chain(choices.iter().cloned());
    render(&apply(fresh(3), actions.map(Action::Lesson)))
}

#[test]
fn a_question_reveals_nothing_before_it_is_answered() {
    let rendered = question_page(&[]);
    let shown = choice_order("t", 0, 2).into_iter().map(|nth| ["S1", "Nobody"][nth]);
    assert_eq!(
        rendered.all(".choice").into_iter().map(name).collect::<Vec<_>>(),
        shown.collect::<Vec<_>>()
    );
    assert!(!rendered.has(".choices p"));
    let rendered = question_page(&[LessonAction::SetPresented(true), LessonAction::Choose(1)]);
    assert!(!rendered.has(".choices p"), "the presenter has not revealed the answer yet");
    assert_eq!(
        navigation_buttons(&rendered).last().map(String::as_str),
        Some(en!("presenter-reveal"))
    );
}

#[test]
fn answers_are_explained_and_first_tries_are_counted() {
    let wrong = question_page(&[LessonAction::Choose(0)]);
    let feedback = format!("{} Not yet.", en!("lesson-choice-wrong"));
    assert_eq!(wrong.plain_text(".choices .wrong p"), feedback);
    assert!(!wrong.has(".choices .right"));
    let correct = question_page(&[LessonAction::Choose(0), LessonAction::Choose(1)]);
    let feedback = format!("{} Nobody has asked for votes.", en!("lesson-choice-right"));
    assert_eq!(correct.plain_text(".choices .right p"), feedback);
    assert_eq!(
        correct.plain_text(".lesson-cleared"),
        en!("lesson-first-tries", right = 0_u64, count = 1_u64)
    );
    assert_eq!(navigation_buttons(&correct).last().map(String::as_str), Some(en!("lesson-repeat")));
}

#[test]
fn a_prediction_holds_back_its_task_and_a_revealed_answer_is_not_praised() {
    let page = "If S1 times out, who leads?\n\n- [ ] S1\n  Not yet.\n\
        - [x] Nobody\n  It needs votes.\n\n```raft\ncluster 3\nhold\nyou timeout S1\n```\n";
    let open = apply(fresh(3), [Action::Lesson(LessonAction::Open(single_page_lesson(page), 0))]);
    let rendered = render(&open);
    assert!(!rendered.has(".lesson-task"));
    assert_eq!(rendered.plain_text(".lesson-cleared"), en!("lesson-predict"));

    let timeout = Action::Cluster(ClusterAction::Execute(Command::Timeout(s(1))));
    let effect = render(&apply(open.clone(), [timeout]));
    assert_eq!(effect.plain_text(".lesson-cleared"), en!("lesson-seen"));

    let revealed = render(&apply(open, [Action::Lesson(LessonAction::Forward)]));
    let feedback = format!("{} It needs votes.", en!("lesson-choice-shown"));
    assert_eq!(revealed.plain_text(".choices .right p"), feedback);
    assert!(revealed.has(".lesson-task"));
}

const EXPLAINED: &str = "Elect S1 and send a request.

```raft
cluster 3
hold
you timeout S1
settle
request \"a\"
deliver S1->S2
deliver S2->S1
```

> [!EXPLANATION]
> A majority is enough.

???

Poll the class.
";

fn single_page_lesson(page: &str) -> Rc<lesson::Lesson> {
    Rc::new(lesson::read("t", &lesson_file(&[page])).expect("the lesson is valid"))
}

fn opened(text: &str, page: usize) -> Rendered {
    render(&apply(fresh(3), [Action::Lesson(LessonAction::Open(single_page_lesson(text), page))]))
}

#[test]
fn the_explanation_appears_at_the_end_of_the_page_and_the_speaker_notes_never_do() {
    assert_eq!(opened(EXPLAINED, 0).plain_text(".lesson-text"), "Elect S1 and send a request.");
    let end = opened(EXPLAINED, usize::MAX);
    assert_eq!(end.plain_text(".explanation p"), "A majority is enough.");
    assert!(!end.plain_text(".lesson").contains("Poll the class."));
}

#[test]
fn a_lesson_without_explanations_shows_no_speaker_notes_either() {
    for page in [0, usize::MAX] {
        let rendered = opened(&EXPLAINED.replace("[!EXPLANATION]", ""), page);
        assert!(!rendered.plain_text(".lesson").contains("Poll the class."));
    }
}

#[test]
fn a_handout_has_the_explanation_and_a_picture_of_the_logs() {
    let lessons = vec![single_page_lesson(EXPLAINED)];
    let handout = html! { <Handout track={None} {lessons} onclose={Callback::noop()} /> };
    let rendered = render::fragment(&fresh(3), handout);
    assert_eq!(rendered.plain_text(".explanation"), "A majority is enough.");
    assert!(!rendered.plain_text(".handout").contains("Poll the class."));
    let count = |selector| rendered.all(selector).len();
    // S1 and S2 have the entry, but only S1 knows that it is committed.
    assert_eq!(
        [count(".moment tbody tr"), count(".moment-entry"), count(".leads .committed")],
        [3, 2, 1]
    );
    assert_eq!(count(".committed"), 1);
}

#[test]
fn the_majority_labels_are_hidden_until_the_question_is_answered() {
    let page = "Can S1 win?\n\n- [ ] Yes\n  It is alone.\n- [x] No\n  It is alone.\n\n\
                ```raft\ncluster 3\nhold\npartition S1 | S2 S3\nyou timeout S1\n```\n";
    let lesson = Rc::new(lesson::read("t", &lesson_file(&[page])).expect("the lesson is valid"));
    let labels = |state: &AppState| {
        let rendered = render::page(state);
        [".stage .group > b", ".hides-majorities .group > b"]
            .map(|selector| rendered.all(selector).len())
    };
    let paused = apply(fresh(3), [ClockAction::Animate(false)]);
    let asked = apply(paused, [LessonAction::Open(lesson, 0)]);
    assert_eq!(labels(&asked), [2, 2]);
    assert_eq!(labels(&apply(asked, [LessonAction::Forward])), [2, 0]);
}

#[test]
fn an_open_question_hides_the_copies_and_a_page_about_votes_shows_them() {
    let setup =
        "```raft\ncluster 3\nhold\ntimeout S1\nsettle\nrequest \"a\"\nyou deliver S1->S2\n```\n";
    let open = |text: &str| {
        let source = lesson_file(&[&format!("{text}\n\n{setup}")]);
        let lesson = Rc::new(lesson::read("t", &source).expect("the lesson is valid"));
        apply(apply(fresh(3), [ClockAction::Animate(false)]), [LessonAction::Open(lesson, 0)])
    };
    let shown = |state: &AppState| {
        let rendered = render::page(state);
        [".card-copies", ".card-vote.current", ".card-log"].map(|part| rendered.all(part).len())
    };
    let asked = open("Will it commit?\n\n- [ ] Yes\n  Not yet.\n- [x] No\n  Not yet.");
    assert_eq!(shown(&asked), [0, 0, 3]);
    assert_eq!(shown(&apply(asked, [LessonAction::Forward])), [1, 0, 3]);
    let predicted = open("What happens?\n\n> [!EXPLANATION]\n> S2 stores it.");
    assert_eq!([shown(&predicted), shown(&open("Deliver it."))], [[0, 0, 3], [1, 0, 3]]);
    assert_eq!(shown(&apply(predicted, [LessonAction::Forward])), [1, 0, 3]);
    for text in ["See [its vote](#S2-vote).", "S2 keeps `votedFor`."] {
        assert_eq!(shown(&open(text)), [0, 3, 3], "{text}");
    }
}
