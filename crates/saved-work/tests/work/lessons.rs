//! Tests a lesson's score across visits and tabs.

use app_state::{LessonAction, ProgressAction};

use super::browser::{Area, Tab, next_visit, quiz};

const RIGHT: usize = 0;
const WRONG: usize = 1;
const TO_THE_END: usize = 30;

fn reading(shared: &Area) -> Tab {
    let mut tab = Tab::open(shared);
    tab.act(LessonAction::Open(quiz("one"), 0));
    tab
}

fn score(shared: &Area) -> Option<(usize, usize)> {
    let results = next_visit(shared).lessons().results(&quiz("one"));
    results.first().map(|result| (result.correct, result.count))
}

#[test]
fn a_score_stays_until_a_new_attempt_is_finished() {
    let shared = Area::default();
    reading(&shared).study(TO_THE_END, RIGHT);
    let mut again = reading(&shared);
    while !again.state.lessons().is_completed() {
        assert_eq!(score(&shared), Some((3, 3)));
        again.study(1, WRONG);
        again.reload();
    }
    assert_eq!(score(&shared), Some((0, 3)));
}

#[test]
fn the_missed_questions_of_a_score_can_be_repeated_during_a_new_attempt() {
    let shared = Area::default();
    reading(&shared).study(TO_THE_END, WRONG);
    reading(&shared).study(2, RIGHT);
    let (before, mut review) = (next_visit(&shared).lessons(), Tab::open(&shared));
    review.act(ProgressAction::Review(quiz("one")));
    let asked = review.state.lessons().reading().filter(|reading| reading.has_open_question());
    assert_eq!(asked.map(|reading| reading.page()), Some(1));
    review.study(TO_THE_END, RIGHT);
    let mut expected = before.results(&quiz("one"));
    assert_eq!(std::mem::take(&mut expected[0].to_retry), 3);
    assert_eq!(next_visit(&shared).lessons().results(&quiz("one")), expected);
}

#[test]
fn a_tab_that_is_behind_shows_the_first_tries_of_another_and_keeps_them() {
    let shared = Area::default();
    let (mut ahead, mut behind) = (reading(&shared), reading(&shared));
    ahead.study(TO_THE_END, RIGHT);
    behind.refresh();
    assert_eq!(behind.state.lessons().first_tries(), (3, 3));
    behind.study(TO_THE_END, WRONG);
    assert_eq!(score(&shared), Some((3, 3)));
}

#[test]
fn reloading_a_finished_tab_does_not_finish_the_attempt_of_another() {
    let shared = Area::default();
    let mut finished = reading(&shared);
    finished.study(TO_THE_END, RIGHT);
    reading(&shared).study(2, WRONG);
    let before = next_visit(&shared).lessons();
    finished.reload();
    assert_eq!(next_visit(&shared).lessons(), before);
}

#[test]
fn a_mistake_after_going_back_does_not_change_the_stored_score() {
    let shared = Area::default();
    let mut tab = reading(&shared);
    tab.study(3, RIGHT);
    while tab.state.lessons().reading().is_some_and(|reading| reading.page() > 0) {
        tab.act(LessonAction::Backward);
    }
    tab.study(2, WRONG);
    assert_eq!(score(&shared), Some((1, 3)));
}

#[test]
fn only_a_question_that_was_retried_without_a_mistake_is_not_offered_again() {
    let shared = Area::default();
    reading(&shared).study(TO_THE_END, WRONG);
    let mut review = Tab::open(&shared);
    review.act(ProgressAction::Review(quiz("one")));
    review.study(2, RIGHT);
    review.act(LessonAction::Choose(WRONG));
    review.act(LessonAction::Choose(RIGHT));
    let mut later = Tab::open(&shared);
    later.act(ProgressAction::Review(quiz("one")));
    assert_eq!(later.state.lessons().reading().map(|reading| reading.page()), Some(2));
    assert_eq!(later.work.lessons().results(&quiz("one"))[0].to_retry, 2);
}

#[test]
fn a_lesson_that_is_open_on_a_new_device_continues_the_attempt_in_a_file() {
    let home = Area::default();
    reading(&home).study(5, RIGHT);
    for pages_turned in [0, 1] {
        let school = Area::default();
        let mut tab = reading(&school);
        tab.study(pages_turned, RIGHT);
        tab.work.open_file(&next_visit(&home).to_file()).expect("the file opens");
        tab.refresh();
        assert_eq!(tab.work.lessons().page_in(&quiz("one")), 3);
        (pages_turned..3).for_each(|_| tab.act(LessonAction::Forward));
        tab.study(2, RIGHT);
        assert_eq!(
            (score(&school), tab.work.lessons().results(&quiz("one")).len()),
            (Some((3, 3)), 1)
        );
    }
}

#[test]
fn two_tabs_continue_one_attempt_although_nothing_can_be_stored() {
    let shared = Area::default();
    shared.leave_room(0);
    let mut tabs = [reading(&shared), reading(&shared)];
    for (active, presses) in [(0, 3), (1, 3), (0, 3)] {
        for _ in 0..presses {
            let is_new = tabs[active].state.lessons().is_first_try();
            let is_asked = tabs[active]
                .state
                .lessons()
                .reading()
                .is_some_and(|reading| reading.has_open_question());
            tabs[active].act(if is_new && is_asked {
                LessonAction::Choose(RIGHT)
            } else {
                LessonAction::Forward
            });
            for (from, to) in [(active, 1 - active), (1 - active, active)] {
                for (key, text) in tabs[from].work.unsaved() {
                    tabs[to].work.receive(&key, &text);
                }
                tabs[to].refresh();
            }
        }
    }
    let results = tabs[0].work.lessons().results(&quiz("one"));
    assert_eq!(
        results.iter().map(|result| (result.correct, result.is_finished)).collect::<Vec<_>>(),
        [(3, true)]
    );
}
