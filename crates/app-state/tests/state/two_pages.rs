//! Tests of a presenter who has two tabs open in a shared room. Either tab can act, and both show
//! the same run. The tab that acted last is the *conductor*, and the other is on *standby*.

use app_state::sync::{RunMirror, RunWriter};
use app_state::{Action, AppState, ClockAction, Forward, LessonAction, RunAction, TravelAction};
use proptest::prelude::*;
use room::{Room, RoomAction, RoomEntry, RoomGroup};
use test_support::cases::{cases, seeds};

use super::page::TestApp;
use super::plan::{catalog, following};
use super::random::{action, choices};
use super::room::assert_same_run;

/// The presenter's two tabs, such as a laptop and a tablet, and the room that connects them.
struct TwoTabs {
    tabs: [AppState; 2],
    mirrors: [RunMirror; 2],
    writer: RunWriter,
    room: Room,
    /// The index of the tab that conducts.
    conductor: usize,
}

impl TwoTabs {
    fn new(tabs: [AppState; 2]) -> Self {
        let (mirrors, writer, room) = (Default::default(), RunWriter::default(), Room::default());
        let mut it = Self { tabs, mirrors, writer, room, conductor: 0 };
        it.publish();
        it
    }

    /// Applies an action on one tab, which takes over if it is not the conductor.
    fn apply(&mut self, index: usize, action: impl Into<Action>) {
        let tab = self.tabs[index].clone().after(action);
        self.tabs[index] = if tab.room().wants_to_conduct() {
            (self.conductor, self.writer) = (index, RunWriter::default());
            self.mirrors[index].take_over(&tab, &self.room, 0)
        } else {
            tab
        };
        self.publish();
    }

    fn publish(&mut self) {
        let tab = &self.tabs[self.conductor];
        let empty = RoomGroup::default();
        loop {
            let room_copy = self.room.groups.first().unwrap_or(&empty);
            let update = self.writer.update(tab, tab.cluster().now(), 0, room_copy, 0);
            let Some(published) = update.expect("the run can be serialized") else {
                break;
            };
            let (number, room_action) = (self.room.number + 1, RoomAction::Show(published));
            self.room.apply(&RoomEntry {
                number,
                at_ms: 0,
                by: None,
                action: room_action,
                names: Vec::new(),
            });
        }
        let other = 1 - self.conductor;
        let tab = self.mirrors[other].stand_by(&self.tabs[other], &self.room, 0);
        let tab = self.tabs[other]
            .clone()
            .after(RunAction::Mirror(tab.expect("the published run is valid").into()));
        // A follower's running clock never passes the conductor's.
        let until = tab.room().presenter_time().expect("the page follows the conductor");
        let finish = tab.playback().animation().map(|it| ClockAction::FinishStep(it.number));
        // Like the page, a paused tab gets no tick.
        let tick = tab.is_playing().then_some(ClockAction::Tick(until));
        self.tabs[other] = finish.into_iter().chain(tick).fold(tab, AppState::after);
    }

    #[track_caller]
    fn assert_in_sync(&self) {
        let [one, other] = &self.tabs;
        assert_eq!(one.position(), other.position());
        assert_eq!(one.cluster().checksum(), other.cluster().checksum());
        assert_same_run(&self.tabs[self.conductor], &self.tabs[1 - self.conductor]);
    }
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn both_tabs_mirror_any_action_on_either(
        actions in prop::collection::vec((0..2_usize, choices(2)), 1..40)
    ) {
        let mut both = TwoTabs::new([TestApp::new(5).0, TestApp::new(3).0]);
        for (index, choices) in actions {
            for choice in choices {
                let action = action(&both.tabs[index], choice);
                let is_tick = matches!(action, Action::Clock(ClockAction::Tick(_)));
                both.apply(if is_tick { both.conductor } else { index }, action);
                both.assert_in_sync();
            }
        }
    }
}

#[test]
fn a_take_continues_after_its_tab_has_been_on_standby() {
    let mut both = TwoTabs::new([TestApp::new(5).0, TestApp::new(3).0]);
    both.apply(0, Action::play_script("bookmark \"a\"\nuntil leader\ncrash leader"));
    both.apply(1, ClockAction::Step);
    for _ in 0..4 {
        both.apply(0, LessonAction::Forward);
        both.assert_in_sync();
    }
    assert!(both.tabs[1].cluster().nodes().iter().any(|node| node.up().is_none()));
}

#[test]
fn a_recording_starts_earlier_if_the_other_tab_goes_back_beyond_its_start() {
    let mut both = TwoTabs::new([TestApp::new(5).0, TestApp::new(3).0]);
    both.apply(0, ClockAction::Step);
    both.apply(0, app_state::TalkAction::Record("a".to_owned()));
    both.apply(1, TravelAction::Seek(0));
    both.assert_in_sync();
    assert_eq!(both.tabs[0].recording().map(|recording| recording.origin.start.position), Some(0));
}

#[test]
fn a_tab_that_animates_the_steps_keeps_up() {
    let animated = TestApp::new(3).0.after(ClockAction::Animate(true));
    let mut both = TwoTabs::new([TestApp::new(5).0, animated]);
    for _ in 0..3 {
        both.apply(0, ClockAction::Step);
        both.assert_in_sync();
    }
}

#[test]
fn a_lesson_can_be_navigated_from_either_tab() {
    let catalog = catalog("en");
    let tab = || following(&catalog, "terms,game-1").after(LessonAction::SetPresented(true));
    let mut both = TwoTabs::new([tab(), tab()]);
    let first = catalog.get("terms").expect("the lesson exists").clone();
    both.apply(0, LessonAction::Open(first, 0));
    let mut trail = vec![shared_position(&both)];
    for turn in 0..500 {
        if both.tabs[0].forward() == Some(Forward::EndPlan) {
            break;
        }
        // Alternate between the tabs every three steps.
        both.apply(turn / 3 % 2, LessonAction::Forward);
        trail.push(shared_position(&both));
    }
    assert!((20..500).contains(&trail.len()));
    // After taking over, a tab does not hide revealed answers when going back, so ignore the steps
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
    let tab = || following(&catalog("en"), "terms,game-1").after(LessonAction::SetPresented(true));
    let mut both = TwoTabs::new([tab(), tab()]);
    let first = catalog("en").get("terms").expect("the lesson exists").clone();
    both.apply(0, LessonAction::Open(first, 0));
    let mut standby = both.tabs[1].clone();
    for _ in 0..5 {
        standby = standby.after(LessonAction::Forward);
    }
    let standby = both.mirrors[1].take_over(&standby, &both.room, 0);
    both.apply(0, LessonAction::Forward);
    assert_eq!(standby.position(), both.tabs[0].position());
    let steps =
        |tab: &AppState| tab.lessons().reading().map(|reading| (reading.page(), reading.steps()));
    assert_eq!(steps(&standby), steps(&both.tabs[0]));
}

/// Asserts that both tabs are at the same point of the lesson, and returns it.
#[track_caller]
fn shared_position(both: &TwoTabs) -> (String, usize, (usize, usize), u64) {
    both.assert_in_sync();
    let position = |tab: &AppState| {
        let reading = tab.lessons().reading().expect("the lesson is open");
        let steps =
            (reading.lesson().slug.clone(), reading.page(), reading.steps(), tab.position());
        (steps, tab.forward())
    };
    let [one, other] = &both.tabs;
    assert_eq!(position(one), position(other));
    position(one).0
}

#[test]
fn a_room_that_shows_an_older_version_of_a_lesson_keeps_its_run_and_continues() {
    let catalog = catalog("en");
    let tab = || following(&catalog, "").after(LessonAction::SetPresented(true));
    let mut older = lesson::Lesson::clone(catalog.get("client").expect("the lesson exists"));
    older.slug = "first-minute".to_owned();
    let mut shown = tab().after(LessonAction::Open(older.into(), 0));
    while !shown.lessons().is_completed() {
        let both = TwoTabs::new([shown.clone(), tab()]);
        both.assert_in_sync();
        let TwoTabs { tabs, mut mirrors, room, .. } = both;
        let mut state = mirrors[1].take_over(&tabs[1], &room, 0);
        assert_eq!(state.forward(), Some(Forward::Return));
        while !state.lessons().is_completed() {
            state = state.after(LessonAction::Forward);
            assert_eq!(state.ui().notice(), None);
        }
        shown = shown.after(LessonAction::Forward);
    }
}

#[test]
fn a_paused_tab_publishes_its_clusters_time_whatever_the_last_frame_showed() {
    for seed in seeds(0..20_u64) {
        let settings = cluster::Settings { seed, ..cluster::Settings::default() };
        let mut state = AppState::new(settings).expect("the settings are valid");
        state = state.after(ClockAction::Animate(false)).after(ClockAction::SetPlaying(false));
        for _ in 0..20 {
            let now = state.cluster().now();
            let group = RoomGroup::default();
            let update = RunWriter::default().update(&state, now + 150_000, 0, &group, 0);
            let published = update.expect("the run can be serialized").expect("the room is empty");
            assert_eq!(published.at_us, now, "seed {seed}");
            state = state.after(ClockAction::Step);
        }
    }
}
