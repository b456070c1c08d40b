//! The page of a lesson: what it asks for, and what it says of a table that is not as the lesson left it.

use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, ClusterAction, LessonAction};
use cluster::Command;
use raft_workshop::lesson::lesson_page;
use test_support::lessons::{QUESTIONS, lesson_file};
use test_support::s;

use super::draw::{self, Drawn, name};
use super::sessions::{does, fresh};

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

fn reads() -> AppState {
    let lesson = Rc::new(lesson::read("t", &lesson_file(&PAGES)).expect("it is in order"));
    let open = LessonAction::Open(lesson, 1);
    does(fresh(3), [Action::Clock(ClockAction::Animate(false)), Action::Lesson(open)])
}

fn draw(session: &AppState) -> Drawn {
    draw::part(session, lesson_page(session))
}

fn way_on(drawn: &Drawn) -> Vec<String> {
    drawn.all(".lesson-way button").into_iter().map(name).collect()
}

#[test]
fn it_asks_for_an_act_and_says_that_the_table_was_cleared() {
    let drawn = draw(&reads());
    assert_eq!(drawn.words(".lesson-task"), "Your turn: Let the election timer of S2 run out.");
    assert!(drawn.words(".lesson-cleared").starts_with("We clear the table"));
    assert!(!drawn.has(".lesson-away"));
}

#[test]
fn after_what_does_not_fit_it_asks_whether_to_take_it_back() {
    let crash = Action::Cluster(ClusterAction::Do(Command::Crash(s(2))));
    let crashed = does(reads(), [crash]);
    let drawn = draw(&crashed);
    assert!(drawn.words(".lesson-away").ends_with("Play freely, or take it back?"));
    assert_eq!(way_on(&drawn), ["Play freely", "Take it back"]);
    assert!(!drawn.has(".lesson-task"));

    let drawn = draw(&does(crashed, [Action::Lesson(LessonAction::PlayFreely)]));
    assert!(drawn.words(".lesson-away").starts_with("You are playing freely."));
    assert_eq!(way_on(&drawn), ["Back to the lesson"]);
}

/// A page that asks, after these choices.
fn asks(choices: &[LessonAction]) -> Drawn {
    let lesson = Rc::new(lesson::read("t", &lesson_file(&QUESTIONS[..1])).expect("it is in order"));
    let actions = [LessonAction::Open(lesson, 0)].into_iter().chain(choices.iter().cloned());
    draw(&does(fresh(3), actions.map(Action::Lesson)))
}

#[test]
fn a_question_tells_nothing_before_it_is_answered() {
    let drawn = asks(&[]);
    assert_eq!(drawn.all(".choice").into_iter().map(name).collect::<Vec<_>>(), ["S1", "Nobody"]);
    assert!(!drawn.has(".choices p"));
    let drawn = asks(&[LessonAction::Present(true), LessonAction::Choose(1)]);
    assert!(!drawn.has(".choices p"), "a room talks about it first");
    assert_eq!(way_on(&drawn).last().map(String::as_str), Some("Reveal answer"));
}

#[test]
fn a_wrong_answer_says_why_and_the_right_one_how_many_were_right_at_once() {
    let wrong = asks(&[LessonAction::Choose(0)]);
    assert_eq!(wrong.words(".choices .wrong p"), "No. Not yet.");
    assert!(!wrong.has(".choices .right"));
    let right = asks(&[LessonAction::Choose(0), LessonAction::Choose(1)]);
    assert_eq!(right.words(".choices .right p"), "Right. Nobody has asked for votes.");
    assert_eq!(right.words(".lesson-cleared"), "0 of 1 at the first try");
    assert_eq!(way_on(&right).last().map(String::as_str), Some("What you missed"));
}
