//! Tests that the results list every vote that a phone showed as received, and no other.

use std::collections::{BTreeMap, BTreeSet};

use app_state::sync::review::answered_questions;
use app_state::sync::{Activity, Session};
use app_state::{LessonAction, Panel, RoomStep, UiAction};
use lesson::{FROM_A_FILE, Track};
use proptest::prelude::*;
use room::{ParticipantId, RoomAction, RoomQuestion};
use test_support::cases::cases;
use test_support::lessons::lesson_file;

use super::class::{Class, custom_lesson, lesson};

const PHONES: usize = 3;

#[derive(Clone, Debug)]
enum Event {
    Vote(usize, u8),
    Forward,
    Backward,
    /// Opens a page of a lesson of the course.
    OpenPage(usize),
    /// Opens a page of a new version of a custom lesson.
    Edit(usize),
    StopHost,
    /// Starts the host. The tabs reconnect one by one, beginning with this one.
    StartHost(usize),
    Reload(usize),
    SwitchDevice,
}

fn event() -> impl Strategy<Value = Event> {
    prop_oneof![
        10 => (1..=PHONES, 0..2_u8).prop_map(|(phone, choice)| Event::Vote(phone, choice)),
        8 => Just(Event::Forward),
        3 => Just(Event::Backward),
        2 => (1..3_usize).prop_map(Event::OpenPage),
        2 => (0..3_usize).prop_map(Event::Edit),
        3 => Just(Event::StopHost),
        3 => (0..PHONES + 2).prop_map(Event::StartHost),
        2 => (0..PHONES + 2).prop_map(Event::Reload),
        1 => Just(Event::SwitchDevice),
    ]
}

/// A phone, and a question as its lesson's title and its id.
type Ballot = (usize, String, String);

/// A class, and what its screens have shown.
struct Workshop {
    class: Class,
    /// The presenter's device that is in use.
    device: usize,
    is_host_down: bool,
    versions: usize,
    /// The vote that each phone shows as not received yet.
    sending: BTreeMap<usize, (Ballot, u8)>,
    /// The latest vote that was shown as received.
    received: BTreeMap<Ballot, u8>,
    /// The votes that had been received when the projector first revealed their answer.
    revealed: BTreeMap<Ballot, u8>,
}

fn ballot(
    session: &Session,
    phone: usize,
    question: &RoomQuestion,
    version: Option<usize>,
) -> Ballot {
    let custom = session.custom_lesson_at(version).filter(|_| question.is_custom());
    (phone, custom.map(|lesson| lesson.title.clone()).unwrap_or_default(), format!("{question:?}"))
}

impl Workshop {
    fn new(seed: [u8; 32]) -> Self {
        let mut class = Class::new(Track::Workshop, PHONES);
        class.add_device();
        class.apply(0, LessonAction::Open(lesson("terms"), 1));
        class.delay_randomly(seed);
        let (sending, received, revealed) = Default::default();
        Self { class, device: 0, is_host_down: false, versions: 0, sending, received, revealed }
    }

    /// Returns the question on the projector, and whether its answer is hidden.
    fn projected(&self) -> Option<((String, String), bool)> {
        let reading = self.class.tabs[self.device].state.lessons().open_reading()?;
        let (lesson, page) = (reading.lesson(), reading.page());
        let title = if lesson.slug == FROM_A_FILE { lesson.title.clone() } else { String::new() };
        let question = RoomQuestion::Page { lesson: lesson.slug.clone(), page };
        Some(((title, format!("{question:?}")), reading.has_open_question()))
    }

    fn vote(&mut self, phone: usize, choice: u8) {
        let session = &self.class.tabs[phone].session;
        let (room, journal) = (session.client().room(), session.client().journal());
        if let Some(poll) =
            room.poll.as_ref().filter(|_| !room.revealed && !self.sending.contains_key(&phone))
        {
            let ballot = ballot(session, phone, &poll.question, journal.version_of(&poll.question));
            self.sending.insert(phone, (ballot, choice % poll.choices));
            self.class.cast(phone, choice);
        }
    }

    fn edit(&mut self, page: usize) {
        self.versions += 1;
        let question = "Who leads?\n\n- [x] Nobody\n- [ ] S1\n  No.\n";
        let source = lesson_file(&[question, question, question, "The end."]);
        let source = source.replace("title: T", &format!("title: Version {}", self.versions));
        self.class.press(self.device, LessonAction::Open(custom_lesson(&source), page));
    }

    fn happen(&mut self, event: &Event) {
        let before = self.projected();
        self.class.pause();
        match *event {
            Event::Vote(phone, choice) => self.vote(phone, choice),
            Event::Forward => self.class.press(self.device, LessonAction::Forward),
            Event::Backward => self.class.press(self.device, LessonAction::Backward),
            Event::OpenPage(page) => {
                self.class.press(self.device, LessonAction::Open(lesson("terms"), page))
            }
            Event::Edit(page) => self.edit(page),
            Event::StopHost if !self.is_host_down => {
                self.is_host_down = true;
                self.class.stop_host();
            }
            Event::StartHost(first) if self.is_host_down => {
                self.is_host_down = false;
                self.class.start_host(first);
            }
            // The host serves the page, and only the host can hand the room to another device.
            Event::Reload(tab) if !self.is_host_down => self.class.resume(tab),
            Event::SwitchDevice if !self.is_host_down => {
                self.device = PHONES + 1 - self.device;
                self.class.ask(self.device, RoomAction::Conduct);
            }
            _ => {}
        }
        self.class.settle();
        self.read_screens(before);
    }

    fn read_screens(&mut self, projected_before: Option<((String, String), bool)>) {
        for phone in 1..=PHONES {
            let session = &self.class.tabs[phone].session;
            let is_settled = session.client().is_idle() || session.client().room().has_ended;
            if is_settled
                && let Some((ballot, choice)) = self.sending.remove(&phone)
                && !session.is_vote_lost()
            {
                self.received.insert(ballot, choice);
            }
        }
        if let Some((question, true)) = projected_before
            && self.projected() == Some((question.clone(), false))
        {
            for (ballot, choice) in &self.received {
                if (&ballot.1, &ballot.2) == (&question.0, &question.1) {
                    self.revealed.entry(ballot.clone()).or_insert(*choice);
                }
            }
        }
    }

    /// Ends the room, even during an outage, and compares the rows of the CSV with the screens.
    fn end(mut self, first: usize) {
        self.class.tabs[self.device].session.end_room();
        self.happen(&Event::StartHost(first));
        assert_eq!(self.class.activity(), Activity::Summary);
        assert!(self.sending.is_empty());
        let session = &self.class.tabs[self.device].session;
        let (mut latest, mut scored) = (BTreeMap::new(), BTreeMap::new());
        for asked in answered_questions(session.client()) {
            let question = asked.question.expect("nobody has a seat");
            for answer in asked.answers {
                let ballot =
                    ballot(session, answer.participant.0 as usize, &question, asked.lesson_version);
                let choice = *answer.chosen.first().expect("a vote has a choice");
                if answer.is_correct.is_some() {
                    assert_eq!(
                        scored.insert(ballot.clone(), choice),
                        None,
                        "a vote was scored twice"
                    );
                }
                latest.insert(ballot, choice);
            }
        }
        assert_eq!(latest, self.received);
        let unscored: BTreeSet<_> =
            self.revealed.keys().filter(|ballot| !scored.contains_key(ballot)).collect();
        assert_eq!(unscored, BTreeSet::new());
        for phone in 1..=PHONES {
            let (you, session) = (ParticipantId(phone as u32), &self.class.tabs[phone].session);
            let rows = scored.keys().filter(|ballot| ballot.0 == phone).count();
            assert_eq!(session.client().room().participants[&you].answered as usize, rows);
            assert_eq!(session.own_rank().is_some(), rows > 0);
        }
    }
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn the_results_have_every_vote_that_a_phone_showed_as_received(
        seed in any::<[u8; 32]>().no_shrink(),
        events in prop::collection::vec(event(), 1..40),
        first in 0..PHONES + 2,
    ) {
        let mut workshop = Workshop::new(seed);
        events.iter().for_each(|event| workshop.happen(event));
        workshop.end(first);
    }
}

#[test]
fn a_reveal_during_an_outage_scores_its_votes_even_after_a_reload() {
    for is_reloaded in [false, true] {
        let mut class = Class::new(Track::Workshop, 1);
        class.apply(0, LessonAction::Open(lesson("terms"), 1));
        class.vote(1);
        class.stop_host();
        while class.tabs[0].lesson_page() == Some(("terms".to_owned(), 1)) {
            class.apply(0, LessonAction::Forward);
        }
        if is_reloaded {
            class.reload(0);
        }
        class.start_host(0);
        let room = class.tabs[1].session.client().room();
        assert_eq!(room.participants[&ParticipantId(1)].answered, 1, "{is_reloaded}");
    }
}

#[test]
fn each_phone_shows_its_rank_without_having_the_other_scores() {
    let mut class = Class::new(Track::Workshop, 2);
    let source = lesson_file(&["Who leads?\n\n- [x] Nobody\n- [ ] S1\n  No.\n"]);
    class.apply(0, LessonAction::Open(custom_lesson(&source), 0));
    class.cast(1, 1);
    class.vote(2);
    class.apply(0, LessonAction::Forward);
    class.apply(0, UiAction::Open(Panel::Room));
    class.tabs[0].session.request(RoomStep::Summarize);
    class.settle();
    class.reload(2);
    assert_eq!(
        [1, 2].map(|phone| class.tabs[phone].session.own_rank()),
        [Some((2, 2)), Some((1, 2))]
    );
}
