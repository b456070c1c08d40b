//! Tests the scoring rule. The test notes when each person taps and what the projector shows, scores from
//! that record alone, and compares the result with the rows of the CSV.

use std::collections::{BTreeMap, BTreeSet};

use app_state::sync::review::answered_questions;
use app_state::sync::{Activity, Session};
use app_state::{LessonAction, Panel, RoomStep, UiAction};
use lesson::seat::{Answer, SeatResponse};
use lesson::{Lesson, Track};
use proptest::prelude::*;
use raft::RoleKind;
use room::{ParticipantId, RoomAction, RoomQuestion};
use saved_work::rooms;
use test_support::cases::cases;
use test_support::lessons::lesson_file;

use super::class::{Class, Device, Tab, custom_lesson, lesson};

/// The tab of the presenter's second device. The phones are the tabs after it.
const TABLET: usize = 1;

#[derive(Clone, Debug)]
enum Event {
    Vote(usize, u8),
    Forward,
    Backward,
    /// Opens a page of a lesson of the course.
    OpenPage(usize),
    /// Opens a page of a custom lesson that has these questions, with new speaker notes.
    Edit(Vec<usize>, usize),
    OpenExam,
    Cut(usize),
    Reconnect(usize),
    KillHost,
    /// Kills the host, and runs it with an empty store for a while.
    LoseStore,
    SetClockBack(usize),
    /// Sets a connected device's clock forward. Its tab then finds the host silent, and reconnects.
    SetClockForward(usize),
    /// Lets a device sleep, which stops its monotonic clock.
    Sleep(usize),
    /// Presses Reveal in the exam on the second device, which has lost its connection.
    RevealOnCutTablet,
    Reload(usize),
    /// Closes a tab, and opens the room in a new one.
    Reopen(usize),
    SwitchDevice,
    AddPhone,
}

fn event() -> impl Strategy<Value = Event> {
    let tab = || prop_oneof![Just(0), 0..7_usize];
    let questions = prop::sample::subsequence(vec![0, 1, 2, 3], 2..=4);
    prop_oneof![
        20 => (0..5_usize, 0..3_u8).prop_map(|(phone, choice)| Event::Vote(phone, choice)),
        10 => Just(Event::Forward),
        5 => Just(Event::Backward),
        1 => (1..3_usize).prop_map(Event::OpenPage),
        3 => (questions, 0..2_usize).prop_map(|(questions, page)| Event::Edit(questions, page)),
        1 => Just(Event::OpenExam),
        4 => tab().prop_map(Event::Cut),
        6 => tab().prop_map(Event::Reconnect),
        1 => Just(Event::KillHost),
        1 => Just(Event::LoseStore),
        4 => tab().prop_map(Event::SetClockBack),
        1 => tab().prop_map(Event::SetClockForward),
        1 => tab().prop_map(Event::Sleep),
        1 => Just(Event::RevealOnCutTablet),
        2 => tab().prop_map(Event::Reload),
        1 => tab().prop_map(Event::Reopen),
        2 => Just(Event::SwitchDevice),
        1 => Just(Event::AddPhone),
    ]
}

/// Returns a custom lesson's page. Question 3 has two correct choices, and every other has one.
fn custom_page(question: usize, version: usize) -> String {
    let mark = |choice| if is_correct(question, choice) { 'x' } else { ' ' };
    let choices: String = (0..3)
        .map(|choice| format!("- [{}] C{choice}\n  Answer{question}\n", mark(choice)))
        .collect();
    format!(
        "Question{question}\n\n{choices}\n```raft\ncluster 3\ntimeout S1\nuntil leader S1\nrequest \"cmd{question}\"\nexpect leader S1\n```\n\n\
         > [!EXPLANATION]\n> Answer{question}\n\n???\n\nSecret{version}\n"
    )
}

fn is_correct(question: usize, choice: u8) -> bool {
    usize::from(choice) == question || (question == 3 && choice > 0)
}

/// Returns the name by which someone who reads the screen knows a page.
fn name_of(lesson: &Lesson, page: usize) -> String {
    if lesson.is_custom() { lesson.pages[page].title() } else { format!("{} {page}", lesson.slug) }
}

/// Returns the name of a question as a tab shows it.
fn name_in(session: &Session, question: &RoomQuestion) -> String {
    match question.page() {
        Some(id) if let RoomQuestion::Reply(reply) = question => {
            format!("{} {} at {}", id.lesson, id.page, reply.position)
        }
        Some(id) => session
            .custom_page(id)
            .map_or(format!("{} {}", id.lesson, id.page), |copy| name_of(&copy, 0)),
        None => "exam".to_owned(),
    }
}

/// A vote's choice, and whether it is correct if it is scored.
type Row = (u8, Option<bool>);

/// The rows of the CSV, by tab and question.
type Rows = BTreeMap<(usize, String), Vec<Row>>;

fn rows_in(session: &Session) -> Rows {
    let mut rows = Rows::new();
    for asked in answered_questions(session.client().room()) {
        let name = name_in(session, asked.question.expect("nobody has a seat"));
        for (ParticipantId(phone), vote) in asked.answers {
            let choice = *vote.chosen.first().expect("a vote has a choice");
            rows.entry((phone as usize, name.clone())).or_default().push((choice, vote.is_correct));
        }
    }
    rows
}

/// A class, and what its people have done and seen.
#[derive(Default)]
struct Workshop {
    class: Class,
    /// The presenter's device that is in use.
    device: usize,
    has_switched: bool,
    versions: usize,
    /// The rows that the CSV must have.
    rows: Rows,
    /// The latest rows that each of the presenter's devices has received.
    received: [Rows; 2],
    /// The answers that each tab's owner has seen.
    seen: BTreeSet<(usize, String)>,
    /// The words that the projector has shown.
    shown: BTreeSet<String>,
}

impl Workshop {
    fn new(seed: [u8; 32]) -> Self {
        let mut class = Class::new(Track::Workshop, 0);
        assert_eq!(class.add_device(), TABLET);
        (0..3).for_each(|_| class.add_phone());
        class.delay_randomly(seed);
        let mut workshop = Self { class, ..Self::default() };
        workshop.happen(&Event::Edit(vec![0, 1, 2, 3], 0));
        workshop
    }

    fn phones(&self) -> std::ops::Range<usize> {
        TABLET + 1..self.class.tabs.len()
    }

    fn is_in_exam(&self) -> bool {
        self.class.tabs[self.device].session.client().room().exam_number().is_some()
    }

    fn vote(&mut self, phone: usize, choice: u8) {
        let session = &self.class.tabs[phone].session;
        let room = session.client().room();
        let Some(poll) = room.poll.as_ref().filter(|_| !room.is_revealed()) else { return };
        let rows = self.rows.entry((phone, name_in(session, &poll.question))).or_default();
        let choice = choice % poll.choices;
        rows.extend((rows.last().map(|row| row.0) != Some(choice)).then_some((choice, None)));
        self.class.cast(phone, choice);
    }

    #[expect(clippy::too_many_lines, reason = "one arm per kind")]
    fn happen(&mut self, event: &Event) {
        let (device, tabs) = (self.device, self.class.tabs.len());
        match event {
            Event::Vote(phone, choice) => {
                self.vote(self.phones().start + phone % self.phones().len(), *choice)
            }
            Event::Forward if self.is_in_exam() => {
                let tab = &self.class.tabs[device];
                let has_effect =
                    !tab.is_cut || (device != TABLET && tab.session.conducted().is_some());
                self.class.reveal_exam(device);
                if has_effect {
                    self.show_answer("exam", |choice| choice == 0);
                }
            }
            Event::Backward if self.is_in_exam() => self.class.press(device, UiAction::Close),
            Event::Forward => self.class.press(device, LessonAction::Forward),
            Event::Backward => self.class.press(device, LessonAction::Backward),
            Event::OpenPage(page) if !self.is_in_exam() => {
                self.class.press(device, LessonAction::Open(lesson("terms"), *page))
            }
            Event::Edit(questions, page) if !self.is_in_exam() => {
                self.versions += 1;
                let pages: Vec<_> = questions
                    .iter()
                    .map(|question| custom_page(*question, self.versions))
                    .collect();
                let source = lesson_file(&pages.iter().map(String::as_str).collect::<Vec<_>>());
                self.class.press(device, LessonAction::Open(custom_lesson(&source), *page));
            }
            // The exam has one question here, which must not be asked twice.
            Event::OpenExam
                if !self.class.tabs[device].is_cut && self.shown.insert("exam".to_owned()) =>
            {
                self.class.press(device, UiAction::Open(Panel::Exam));
            }
            Event::Cut(tab) => self.class.set_cut(tab % tabs, true),
            Event::Reconnect(tab) => self.class.set_cut(tab % tabs, false),
            Event::KillHost | Event::LoseStore => {
                (0..tabs).for_each(|tab| self.class.set_cut(tab, true));
                self.class.stop_host();
                if matches!(event, Event::LoseStore) {
                    self.class.try_empty_host();
                }
            }
            Event::SetClockBack(tab) => {
                self.class.tabs[tab % tabs].device.clock_change_ms -= 60_000
            }
            Event::SetClockForward(tab) if !self.class.tabs[tab % tabs].is_cut => {
                self.class.tabs[tab % tabs].device.clock_change_ms += 60_000;
                self.class.set_cut(tab % tabs, true);
                self.class.set_cut(tab % tabs, false);
            }
            Event::Sleep(tab) => {
                for _ in 0..5 {
                    self.class.pause();
                }
                self.class.tabs[tab % tabs].device.slept_ms += 5_000;
            }
            Event::RevealOnCutTablet => {
                self.class.set_cut(TABLET, true);
                self.class.reveal_exam(TABLET);
            }
            Event::Reload(tab) => self.class.reload(tab % tabs),
            Event::Reopen(tab) => self.class.resume(tab % tabs),
            Event::SwitchDevice if !self.class.tabs[TABLET - device].is_cut => {
                (self.device, self.has_switched) = (TABLET - device, true);
                self.class.ask(self.device, RoomAction::Conduct);
            }
            // A device that is cut off and unused may go on showing an answer.
            Event::AddPhone if !self.class.tabs[TABLET - device].is_cut && !self.is_in_exam() => {
                self.class.add_phone()
            }
            _ => {}
        }
        self.class.settle();
        // An answer stays on the phones until the device that has left it can say so.
        if matches!(event, Event::AddPhone) && self.class.tabs[device].is_cut {
            let newest = self.phones().end - 1;
            let questions =
                self.class.tabs[newest].session.client().room().journal.questions.iter();
            for asked in questions.filter(|asked| asked.is_shown()) {
                let name = name_in(&self.class.tabs[0].session, &asked.poll.question);
                self.seen.insert((newest, name));
            }
        }
        self.read_projector();
        self.check_secrets();
        self.class.pause();
        self.class.settle();
        self.check_saved_results();
    }

    /// Returns the rows that a presenter's browser can export without the host or any open tab.
    fn saved_rows(&self, device: usize) -> Rows {
        let saved = rooms::list(&self.class.tabs[device].device.storage).remove(0);
        rows_in(&Session::new(saved.viewer().expect("the results are intact"), None))
    }

    fn check_saved_results(&mut self) {
        for device in 0..=TABLET {
            let Tab { session, device: Device { storage, .. }, .. } = &self.class.tabs[device];
            let [saved] = &rooms::list(storage)[..] else { panic!("expected one saved room") };
            let client = session.client();
            let key = (!client.room().has_ended).then_some(client.token());
            assert_eq!(saved.presenter().map(|presenter| presenter.token()), key);
            if client.room().number > 0 {
                self.received[device] = rows_in(session);
            }
            assert_eq!(self.saved_rows(device), self.received[device], "device {device}");
        }
    }

    /// Notes that everyone in the room sees an answer, and scores the last vote of those who had not.
    fn show_answer(&mut self, question: &str, is_correct: impl Fn(u8) -> bool) {
        for phone in self.phones() {
            if self.seen.insert((phone, question.to_owned()))
                && let Some(row) = self
                    .rows
                    .get_mut(&(phone, question.to_owned()))
                    .and_then(|rows| rows.last_mut())
            {
                row.1 = Some(is_correct(row.0));
            }
        }
    }

    fn read_projector(&mut self) {
        let state = self.class.tabs[self.device].state.clone();
        let Some(reading) = state.lessons().open_reading() else { return };
        let (lesson, page) = (reading.lesson(), reading.page());
        let name = name_of(lesson, page);
        let is_visible = self.class.tabs[self.device].session.activity().panel().is_none();
        if let Some(verdict) = state.seats().verdict().filter(|_| is_visible) {
            let responses =
                [SeatResponse::Yes, SeatResponse::No, SeatResponse::Silence].map(Answer::Response);
            let roles =
                [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader].map(Answer::Role);
            let is_reply =
                verdict.turn.message().is_some_and(|envelope| envelope.message.kind().is_reply());
            let choices = if is_reply { roles } else { responses };
            self.show_answer(&format!("{name} at {}", state.position() - 1), |choice| {
                verdict
                    .turn
                    .questions()
                    .iter()
                    .any(|question| question.correct == choices[usize::from(choice)])
            });
        }
        if !reading.choices().is_empty() && !reading.has_open_question() && is_visible {
            self.shown.insert(name.replace("Question", "Answer"));
            self.show_answer(&name, |choice| reading.choices()[usize::from(choice)].is_correct);
        }
        self.shown.insert(name);
        let played = state
            .history()
            .branch()
            .commands()
            .iter()
            .filter(|command| command.after < state.position());
        let played = format!("{:?}", played.collect::<Vec<_>>());
        self.shown.extend(
            (0..4).map(|question| format!("cmd{question}")).filter(|word| played.contains(word)),
        );
    }

    /// Checks that no phone has received a word before the projector has shown it.
    fn check_secrets(&mut self) {
        let words = (0..4).flat_map(|question| {
            ["Question", "Answer", "cmd"].map(|kind| format!("{kind}{question}"))
        });
        let mut secrets: Vec<_> = words.filter(|word| !self.shown.contains(word)).collect();
        secrets.extend(["Secret", "until", "expect"].map(str::to_owned));
        for phone in self.phones() {
            let session = &self.class.tabs[phone].session;
            let questions = session.client().room().journal.questions.iter();
            // A device that is cut off has yet to report the answers that it has shown.
            let is_settled = self.class.tabs[..=TABLET].iter().all(|device| !device.is_cut)
                && !self.has_switched;
            for asked in questions
                .filter(|asked| asked.correct.is_some() && asked.poll.choices > 0 && is_settled)
            {
                // A latecomer has no copy of an earlier page.
                let name = name_in(&self.class.tabs[0].session, &asked.poll.question);
                assert!(
                    self.seen.contains(&(phone, name.clone())),
                    "phone {phone} has the answer to {name}"
                );
            }
            let received = std::mem::take(&mut self.class.tabs[phone].received);
            assert!(
                !secrets.iter().any(|secret| received.contains(secret)),
                "{secrets:?} in {received}"
            );
        }
    }

    /// Lets the tabs reconnect one by one, ends the room, and compares each tab's results with the record.
    fn end(mut self, first: usize) {
        let tabs = self.class.tabs.len();
        (0..tabs).for_each(|nth| self.happen(&Event::Reconnect(first + nth)));
        self.class.tabs[self.device].session.end_room();
        self.class.wait(10_000);
        assert_eq!(self.class.activity(), Activity::Summary);
        self.class.wait(2_000);
        self.check_saved_results();
        assert_eq!(self.saved_rows(0), self.rows);
        for tab in 0..tabs {
            let session = &self.class.tabs[tab].session;
            let mut expected = self.rows.clone();
            expected.retain(|(phone, _), _| tab <= TABLET || *phone == tab);
            assert_eq!(rows_in(session), expected, "tab {tab}");
            for (id, participant) in &session.client().room().participants {
                let own = expected.iter().filter(|((phone, _), _)| *phone == id.0 as usize);
                let points: Vec<bool> =
                    own.flat_map(|(_, rows)| rows).filter_map(|row| row.1).collect();
                let correct = points.iter().filter(|point| **point).count();
                assert_eq!(
                    (participant.correct as usize, participant.answered as usize),
                    (correct, points.len())
                );
                assert!(tab != id.0 as usize || session.own_rank().is_none() == points.is_empty());
            }
        }
    }
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn the_last_vote_before_the_answer_was_shown_is_scored_and_every_other_is_kept(
        seed in any::<[u8; 32]>().no_shrink(),
        events in prop::collection::vec(event(), 1..60),
        first in 0..7_usize,
    ) {
        let mut workshop = Workshop::new(seed);
        events.iter().for_each(|event| workshop.happen(event));
        workshop.end(first);
    }
}

/// Returns whether the first phone's vote is scored, once every tab has reconnected.
fn is_scored(class: &mut Class) -> bool {
    (0..class.tabs.len()).for_each(|tab| class.set_cut(tab, false));
    class.settle();
    let questions = answered_questions(class.tabs[0].session.client().room());
    questions[0].answers[0].1.is_correct.is_some()
}

#[test]
fn setting_a_clock_back_changes_no_score() {
    let open_vote = || {
        let mut class = Class::new(Track::Workshop, 1);
        class.apply(0, LessonAction::Open(lesson("terms"), 1));
        class
    };
    let mut late_vote = open_vote();
    late_vote.set_cut(1, true);
    late_vote.apply(0, LessonAction::Forward);
    late_vote.tabs[1].device.clock_change_ms = -60_000;
    late_vote.wait(2_000);
    late_vote.vote(1);
    assert!(!is_scored(&mut late_vote));

    for is_reloaded in [false, true] {
        let mut class = open_vote();
        class.vote(1);
        class.tabs[0].device.clock_change_ms = -30_000;
        if is_reloaded {
            // The clock is set back again while no page is loaded.
            class.set_cut(0, true);
            class.tabs[0].device.clock_change_ms = -60_000;
            class.reload(0);
        }
        class.apply(0, LessonAction::Forward);
        assert!(is_scored(&mut class));
    }
}

#[test]
fn a_reveal_that_a_second_device_cannot_deliver_is_neither_shown_nor_sent_again() {
    // The connection is lost before the press, or while the reveal is on its way.
    for (is_exam, is_cut_first) in [(false, false), (false, true), (true, false), (true, true)] {
        let mut class = Class::new(Track::Workshop, 1);
        let tablet = class.add_device();
        class.apply(tablet, LessonAction::Open(lesson("terms"), 1));
        if is_exam {
            class.apply(tablet, UiAction::Open(Panel::Exam));
        }
        let reveal = |class: &mut Class| match is_exam {
            true => class.reveal_exam(tablet),
            false => class.apply(tablet, LessonAction::Forward),
        };
        let is_shown = |class: &Class, tab: usize| {
            let Tab { session, state, .. } = &class.tabs[tab];
            let reading = state.lessons().open_reading();
            session.client().shows_answer() || reading.is_some_and(|page| !page.has_open_question())
        };
        class.set_cut(tablet, is_cut_first);
        class.tabs[tablet].is_muted = true;
        class.pause();
        reveal(&mut class);
        assert!(!is_shown(&class, tablet));
        class.set_cut(tablet, true);
        class.wait(2_000);
        class.tabs[tablet].is_muted = false;
        class.set_cut(tablet, false);
        class.wait(2_000);
        assert!((0..3).all(|tab| !is_shown(&class, tab)));

        class.vote(1);
        reveal(&mut class);
        assert!((0..3).all(|tab| is_shown(&class, tab)) && is_scored(&mut class));
    }
}

#[test]
fn ending_the_room_during_an_outage_waits_for_the_phones_and_marks_their_votes() {
    let mut class = Class::new(Track::Workshop, 2);
    class.apply(0, LessonAction::Open(lesson("terms"), 1));
    class.vote(2);
    (0..2).for_each(|tab| class.set_cut(tab, true));
    class.vote(1);
    class.apply(0, LessonAction::Forward);
    class.tabs[0].session.end_room();
    class.wait(60_000);
    class.set_cut(0, false);
    class.wait(2_000);
    class.set_cut(1, false);
    class.settle();
    class.wait(10_000);
    let room = class.tabs[0].session.client().room();
    let votes = answered_questions(room).remove(0).answers;
    let marks: Vec<_> =
        votes.iter().map(|(_, vote)| (vote.is_correct.is_some(), vote.is_late)).collect();
    assert_eq!((room.has_ended, marks), (true, vec![(true, true), (true, false)]));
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

#[test]
fn a_reply_is_scored_once_whatever_happens_before_it() {
    let mut class = Class::new(Track::Workshop, 1);
    for unrelated in ["", "duplicate S1->S2\n"] {
        let page = format!(
            "Reply.\n\n```raft\ncluster 3\nhold\ntimeout S1\nask S3\n{unrelated}deliver S1->S3\n```\n"
        );
        class.apply(0, LessonAction::Open(custom_lesson(&lesson_file(&[&page])), 0));
        for _ in 0..4 {
            if class.tabs[1].session.client().room().poll.is_none() {
                class.apply(0, LessonAction::Forward);
            }
        }
        class.cast(1, u8::from(unrelated.is_empty()));
        class.settle();
        class.apply(0, LessonAction::Forward);
    }
    let questions = answered_questions(class.tabs[0].session.client().room());
    let votes = questions.iter().flat_map(|question| &question.answers);
    assert_eq!(Vec::from_iter(votes.map(|(_, vote)| vote.is_correct)), [Some(false), None]);
}

#[test]
fn reopening_a_vote_keeps_its_feedback_for_those_who_have_seen_it() {
    let mut class = Class::new(Track::Workshop, 1);
    class.apply(0, LessonAction::Open(custom_lesson(&lesson_file(&[&custom_page(0, 0)])), 0));
    class.cast(1, 1);
    class.apply(0, LessonAction::Forward);
    class.apply(0, LessonAction::Backward);
    class.wait(2_000);
    class.add_phone();
    class.reload(1);
    class.settle();
    let has_feedback = |phone: usize| {
        let session = &class.tabs[phone].session;
        let poll = session.client().room().poll.as_ref().expect("the vote is open");
        let page = poll.question.page().and_then(|id| session.custom_page_for_review(id));
        !page.expect("the phone has the page").pages[0].choices()[0].feedback.is_empty()
    };
    assert_eq!([1, 2].map(has_feedback), [true, false]);
}
