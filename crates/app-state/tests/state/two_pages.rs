//! Tests of a presenter who has two pages open in a shared room. Either page can act, and both show
//! the same run. The page that acted last is the *conductor*, and the other is on *standby*.

use app_state::sync::{RunFollower, RunWriter};
use app_state::{Action, AppState, ClockAction, Forward, LessonAction, RunAction, TravelAction};
use proptest::prelude::*;
use room::{Room, RoomAct, RoomEntry, RoomTable};
use test_support::cases::cases;

use super::page::Page;
use super::plan::{catalog, following};
use super::random::{action, choices};

/// The presenter's two pages, such as a laptop and a tablet, and the room that connects them.
struct TwoPages {
    pages: [AppState; 2],
    followers: [RunFollower; 2],
    writer: RunWriter,
    room: Room,
    /// The index of the page that conducts.
    conductor: usize,
}

impl TwoPages {
    fn new(pages: [AppState; 2]) -> Self {
        let (followers, writer, room) = (Default::default(), RunWriter::default(), Room::default());
        let mut it = Self { pages, followers, writer, room, conductor: 0 };
        it.publish();
        it
    }

    /// Applies an action on one page, which takes over if it is not the conductor.
    fn apply(&mut self, index: usize, action: impl Into<Action>) {
        let page = self.pages[index].clone().after(action);
        self.pages[index] = if page.room().wants_to_conduct() {
            (self.conductor, self.writer) = (index, RunWriter::default());
            self.followers[index]
                .take_over(&page, &self.room, 0)
                .expect("the published run is valid")
        } else {
            page
        };
        self.publish();
    }

    fn publish(&mut self) {
        let page = &self.pages[self.conductor];
        let empty = RoomTable::default();
        loop {
            let known = self.room.tables.first().unwrap_or(&empty);
            let written = self.writer.update(page, page.cluster().now(), (0, known), 0);
            let Some(published) = written.expect("the run can be serialized") else {
                break;
            };
            let (number, room_action) = (self.room.number + 1, RoomAct::Show(published));
            self.room.apply(&RoomEntry { number, at_ms: 0, by: None, act: room_action });
        }
        let other = 1 - self.conductor;
        let page = self.followers[other].stand_by(&self.pages[other], &self.room, 0);
        let page = self.pages[other]
            .clone()
            .after(RunAction::Mirror(page.expect("the published run is valid").into()));
        // A follower's running clock never passes the conductor's.
        let until = page.room().presenter_time().expect("the page follows the conductor");
        self.pages[other] = page.after(ClockAction::Tick(until));
    }

    #[track_caller]
    fn assert_in_sync(&self) {
        let [one, other] = &self.pages;
        assert_eq!(one.position(), other.position());
        assert_eq!(one.cluster().checksum(), other.cluster().checksum());
        assert_eq!(one.history().branch().run(), other.history().branch().run());
    }
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn both_pages_mirror_any_action_on_either(
        actions in prop::collection::vec((0..2_usize, choices(2)), 1..40)
    ) {
        let mut both = TwoPages::new([Page::new(5).0, Page::new(3).0]);
        for (index, choices) in actions {
            for choice in choices {
                let action = action(&both.pages[index], choice);
                let is_tick = matches!(action, Action::Clock(ClockAction::Tick(_)));
                both.apply(if is_tick { both.conductor } else { index }, action);
                both.assert_in_sync();
            }
        }
    }
}

#[test]
fn a_lesson_can_be_navigated_from_either_page() {
    let catalog = catalog("en");
    let page = || following(&catalog, "terms,game-1").after(LessonAction::SetPresented(true));
    let mut both = TwoPages::new([page(), page()]);
    let first = catalog.get("terms").expect("the lesson exists").clone();
    both.apply(0, LessonAction::Open(first, 0));
    let mut trail = vec![shared_position(&both)];
    for turn in 0..500 {
        if both.pages[0].forward() == Some(Forward::EndPlan) {
            break;
        }
        // Alternate between the pages every three steps.
        both.apply(turn / 3 % 2, LessonAction::Forward);
        trail.push(shared_position(&both));
    }
    assert!((20..500).contains(&trail.len()));
    // After taking over, a page does not hide revealed answers when going back, so ignore the steps
    // that only revealed an answer.
    trail.dedup();
    let mut back = vec![shared_position(&both)];
    for turn in 0..500 {
        if back.last() == trail.first() {
            break;
        }
        both.apply(turn / 4 % 2, TravelAction::Back);
        back.push(shared_position(&both));
    }
    back.dedup();
    back.reverse();
    assert_eq!(back, trail);
}

#[test]
fn repeated_forward_presses_on_standby_count_once() {
    let page = || following(&catalog("en"), "terms,game-1").after(LessonAction::SetPresented(true));
    let mut both = TwoPages::new([page(), page()]);
    let first = catalog("en").get("terms").expect("the lesson exists").clone();
    both.apply(0, LessonAction::Open(first, 0));
    let mut impatient = both.pages[1].clone();
    for _ in 0..5 {
        impatient = impatient.after(LessonAction::Forward);
    }
    let impatient =
        both.followers[1].take_over(&impatient, &both.room, 0).expect("the published run is valid");
    both.apply(0, LessonAction::Forward);
    assert_eq!(impatient.position(), both.pages[0].position());
    let steps =
        |page: &AppState| page.lessons().reading().map(|reading| (reading.page(), reading.steps()));
    assert_eq!(steps(&impatient), steps(&both.pages[0]));
}

/// Asserts that both pages are at the same point of the lesson, and returns it.
#[track_caller]
fn shared_position(both: &TwoPages) -> (String, usize, (usize, usize), u64) {
    both.assert_in_sync();
    let position = |page: &AppState| {
        let reading = page.lessons().reading().expect("the lesson is open");
        let steps =
            (reading.lesson().slug.clone(), reading.page(), reading.steps(), page.position());
        (steps, page.forward())
    };
    let [one, other] = &both.pages;
    assert_eq!(position(one), position(other));
    position(one).0
}
