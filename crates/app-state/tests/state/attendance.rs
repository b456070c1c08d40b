//! Tests that everyone gets to play in a class whose phones sleep, wake up, arrive late and answer
//! slowly or never.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use app_state::RoomStep;
use app_state::sync::{ReplyVote, Session, review};
use cluster::EnvelopeId;
use lesson::Track;
use proptest::prelude::*;
use raft::{MessageKind, ServerId};
use role_play::results::Subject;
use role_play::{Game, Group, Move, Round, Rules, Task, Topic};
use room::{ParticipantId, RoomQuestion};
use saved_work::rooms::SavedRoom;
use test_support::cases::cases;

use super::class::Class;

/// How long a group may wait for a sleeping player, and for one who is awake, in seconds.
const MAX_WAIT_S: (u64, u64) = (15, 100);

/// A participant's behavior. The times are in seconds since the start of the game.
#[derive(Clone, Debug)]
struct Person {
    /// The period in which the phone is asleep.
    nap: std::ops::Range<u64>,
    /// The time that an answer takes, or `None` if the person never touches the phone.
    thinks: Option<u64>,
}

fn person() -> impl Strategy<Value = Person> {
    let start = prop_oneof![Just(0), 0..60_u64];
    let length = prop_oneof![1 => Just(0), 2 => 1..150_u64];
    (start, length, prop::option::weighted(0.9, 1..25_u64))
        .prop_map(|(start, length, thinks)| Person { nap: start..start + length, thinks })
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Fault {
    CrowdedGroup,
    NeverAsked,
    QuestionTakenAway,
    LaterTimerWon,
    Stalled,
}

/// A task on a phone's screen.
struct Turn {
    task: Rc<Task>,
    /// The time at which its question appears.
    due: u64,
    is_shown: bool,
    is_answered: bool,
}

/// One game. Person `n` has tab `n + 1` and the participant ID `n + 1`.
struct Trial<'a> {
    class: Class,
    people: &'a [Person],
    turns: BTreeMap<usize, Turn>,
    /// The first server in each group whose timer expired.
    first_timers: BTreeMap<usize, ServerId>,
    /// The time since which a player has waited for a task, and whether the task's player is asleep.
    waits: BTreeMap<(ParticipantId, u32, bool), u64>,
    faults: BTreeSet<Fault>,
}

impl Trial<'_> {
    fn round(&self) -> Rc<Round> {
        self.class.tabs[0].session.play().current().expect("the game is on").clone()
    }

    fn require(&mut self, holds: bool, otherwise: Fault) {
        self.faults.extend((!holds).then_some(otherwise));
    }

    /// Does what a phone's screen asks for. Returns whether its player still has a game to play.
    fn act(&mut self, phone: usize, thinks: u64, now: u64) -> bool {
        let (round, you) = (self.round(), ParticipantId(phone as u32));
        let Some((nth, seat)) = round.find_seat(you).filter(|_| !round.needs_seat(you)) else {
            self.turns.remove(&phone);
            self.class.send(phone, Move::Join);
            return round.latecomer_seat().is_some();
        };
        self.class.tabs[phone].session.begin_game();
        let is_playing = round.groups[nth].outcome().is_none();
        let task = seat.task.as_ref().filter(|task| task.player == you);
        if self.turns.get(&phone).map(|it| it.task.id) != task.map(|it| it.id) {
            let is_lost =
                self.turns.remove(&phone).is_some_and(|it| it.is_shown && !it.is_answered);
            self.require(!is_lost || seat.away.contains(&you), Fault::QuestionTakenAway);
        }
        if is_playing && seat.away.contains(&you) {
            self.class.send(phone, Move::Join);
        }
        let Some(task) = task else { return is_playing };
        let due = now + u64::from(task.delay_ms) / 1_000;
        let new = Turn { task: task.clone(), due, is_shown: false, is_answered: false };
        let turn = self.turns.entry(phone).or_insert(new);
        if now < turn.due {
            return true;
        }
        if task.delay_ms > 0 {
            self.first_timers.entry(nth).or_insert(seat.server);
            if round.reports_timeouts() {
                self.class.send(phone, Move::Expire { round: 0, task: task.id });
                return true;
            }
        }
        (turn.is_shown, turn.is_answered) = (!task.questions.is_empty(), now >= turn.due + thinks);
        if turn.is_answered {
            let answers = vec![0; task.questions.len()];
            self.class.send(phone, Move::Play { round: 0, task: task.id, answers });
        }
        true
    }

    /// Checks how long the players who have nothing to do have been waiting for the others.
    fn check_waits(&mut self, now: u64) {
        let is_asleep = |id: ParticipantId| self.class.tabs[id.0 as usize].is_asleep;
        let has_begun =
            |id: &ParticipantId| self.class.tabs[id.0 as usize].session.has_begun_game();
        let mut waits = BTreeMap::new();
        for group in &self.round().groups {
            let players = group.seats().iter().flat_map(|seat| seat.present()).filter(has_begun);
            for id in
                players.filter(|id| !is_asleep(*id) && group.tasks().all(|it| it.player != *id))
            {
                let keys = group.tasks().map(|task| (id, task.id, is_asleep(task.player)));
                waits.extend(keys.map(|key| (key, *self.waits.get(&key).unwrap_or(&now))));
            }
        }
        let limit = |is_asleep| if is_asleep { MAX_WAIT_S.0 } else { MAX_WAIT_S.1 };
        self.require(waits.iter().all(|(key, since)| now <= since + limit(key.2)), Fault::Stalled);
        self.waits = waits;
    }

    /// Lets everyone act once. Returns whether anyone is still to play.
    fn tick(&mut self, now: u64) -> bool {
        let mut is_busy = false;
        for (phone, person) in (1..).zip(self.people) {
            if phone == self.class.tabs.len() && now >= person.nap.end {
                self.class.add_phone();
            }
            let Some(was_asleep) = self.class.tabs.get(phone).map(|tab| tab.is_asleep) else {
                return true;
            };
            self.class.set_asleep(phone, person.nap.contains(&now));
            is_busy |= was_asleep
                || person.nap.contains(&now)
                || person.thinks.is_some_and(|thinks| self.act(phone, thinks, now));
        }
        is_busy
    }

    fn check_result(&mut self) {
        let round = self.round();
        for (nth, group) in round.groups.iter().enumerate() {
            self.require(group.seats().iter().all(|it| it.players.len() <= 2), Fault::CrowdedGroup);
            if let Some((first, leader)) = self.first_timers.get(&nth).zip(group.cluster().leader())
            {
                // In game 4, the first candidate can have an outdated log.
                self.require(
                    *first == leader || round.game == Game::Rollback,
                    Fault::LaterTimerWon,
                );
            }
        }
        for (id, person) in (1..).map(ParticipantId).zip(self.people) {
            let was_asked = round.groups.iter().any(|group| group.answer_count(id) > 0);
            self.require(was_asked || person.thinks.is_none(), Fault::NeverAsked);
        }
    }
}

/// Plays a game that `start` begins. The last `late` people enter the room when their nap ends.
fn play(people: &[Person], late: usize, start: impl FnOnce(&mut Class)) -> BTreeSet<Fault> {
    let mut class = Class::new(Track::Workshop, people.len().saturating_sub(late).max(1));
    for (phone, person) in (1..class.tabs.len()).zip(people) {
        class.set_asleep(phone, person.nap.contains(&0));
    }
    let start_ms = class.wait(0);
    start(&mut class);
    let (turns, first_timers, waits, faults) = Default::default();
    let mut trial = Trial { class, people, turns, first_timers, waits, faults };
    let has_ended = (0..2_000).any(|_| {
        let now = (trial.class.wait(2_000) - start_ms) / 1_000;
        trial.check_waits(now);
        !trial.tick(now)
    });
    trial.require(has_ended, Fault::Stalled);
    trial.check_result();
    trial.faults
}

#[test]
fn the_checks_find_the_faults_of_the_third_rules() {
    let person =
        |nth: u64| Person { nap: 0..if nth < 5 { 0 } else { 15 }, thinks: Some(24 - nth % 5 * 5) };
    let people: Vec<_> = (0..31).map(person).collect();
    let faults = |rules, seed| {
        let players = (1..=5).map(ParticipantId).collect();
        let start = Game::Election.start(rules, seed, players, false);
        play(&people, 0, |class| class.ask(0, start))
    };
    // Fixed seeds: the old rules do not show every fault in every game.
    let found = |rules| (1..=3).flat_map(|seed| faults(rules, seed)).collect::<BTreeSet<_>>();
    let known =
        [Fault::CrowdedGroup, Fault::NeverAsked, Fault::QuestionTakenAway, Fault::LaterTimerWon];
    assert_eq!([Rules::V3, Rules::LATEST].map(found), [known.into(), [].into()]);
}

/// Starts game 1 with three phones. Returns the class and the tab of a follower.
fn replication_game() -> (Class, usize) {
    let mut class = Class::new(Track::Workshop, 3);
    class.tabs[0].session.request(RoomStep::Play(Game::Replication));
    class.settle();
    let follower = first_group(&class).seats()[1].players[0].0 as usize;
    (class, follower)
}

fn first_group(class: &Class) -> Rc<Group> {
    class.tabs[0].session.play().rounds()[0].groups[0].clone()
}

#[test]
fn a_sleeping_player_gets_five_seconds_from_the_start_of_their_turn() {
    for nap_ms in [0, 3_000, 7_000, 40_000] {
        let (mut class, follower) = replication_game();
        class.set_asleep(follower, true);
        class.wait(1_000);
        class.wait(nap_ms);
        class.play_turn();
        class.wait(3_000);
        assert!(first_group(&class).seats()[1].task.is_some(), "{nap_ms}");
        class.wait(2_000);
        assert!(first_group(&class).seats()[1].is_abandoned(), "{nap_ms}");
    }
}

#[test]
fn nobody_is_skipped_before_another_player_has_begun() {
    let (mut class, follower) = replication_game();
    class.wait(600_000);
    assert!(!first_group(&class).seats()[0].is_abandoned());
    class.tabs[follower].session.begin_game();
    class.wait(0);
    class.wait(MAX_WAIT_S.1 * 1_000);
    assert!(first_group(&class).seats()[0].is_abandoned());
}

#[test]
fn a_phone_that_sleeps_through_the_end_has_its_score_and_only_a_final_rank() {
    let (mut class, follower) = replication_game();
    let results = |class: &Class| {
        let session = &class.tabs[follower].session;
        SavedRoom::new(session.client(), &session.results(), 0)
    };
    class.finish_game();
    let during_the_game = results(&class);
    class.tabs[0].session.request(RoomStep::Summarize);
    class.settle();
    for (saved, has_rank) in [(during_the_game, false), (results(&class), true)] {
        let ended = Session::new(saved.viewer().expect("the results are intact"), None);
        assert_eq!((ended.is_over(), ended.own_rank().is_some()), (true, has_rank));
        assert_eq!(ended.play().rounds()[0].groups[0].decisions(), first_group(&class).decisions());
    }
}

#[test]
fn a_review_counts_reply_votes_under_the_rules_of_the_games() {
    let (mut class, follower) = replication_game();
    class.finish_game();
    let page = |page| room::LessonPage { lesson: "game-2".to_owned(), page };
    let vote = |kind, position| {
        let server = ServerId::new(3).expect("S3 is a server");
        let vote =
            ReplyVote { page: page(2), server, kind, message: EnvelopeId(1), position, id: None };
        (vote.into(), position as u8)
    };
    let page = RoomQuestion::Page(page(5));
    let mut votes = vec![(page.clone(), 1)];
    votes.extend(MessageKind::ALL.into_iter().flat_map(|kind| [vote(kind, 0), vote(kind, 1)]));
    let (you, play) = (ParticipantId(follower as u32), class.tabs[0].session.play());
    let review = |room: &room::Room| -> Vec<_> {
        review::mistakes(room, play, Some(you))
            .into_iter()
            .map(|(subject, tally)| (subject, tally.wrong()))
            .collect()
    };
    let mut room = class.tabs[0].session.client().room().clone();
    let in_games = review(&room);
    for (question, correct) in votes {
        let ask = room::RoomAction::StartPoll(room::Poll {
            question: question.clone(),
            choices: 3,
            several: false,
        });
        let vote = room::RoomAction::Vote {
            question: question.clone(),
            chosen: [2].into(),
            tapped_ms: None,
        };
        let reveal = room::RoomAction::Reveal {
            question,
            correct: Some([correct].into()),
            tapped_ms: None,
            concealed_ms: None,
        };
        for (by, action) in [(None, ask), (Some(you), vote), (None, reveal)] {
            room.apply(&room::RoomEntry {
                number: room.number + 1,
                at_ms: 1 << 40,
                by,
                action,
                names: Vec::new(),
            });
        }
    }
    let mistakes = review(&room);
    let counts = |mistakes: &[(Subject, usize)], subject: &Subject| -> Vec<usize> {
        mistakes.iter().filter(|(other, _)| other == subject).map(|(_, count)| *count).collect()
    };
    for topic in [Topic::GrantVote, Topic::CountVotes, Topic::AcceptEntries, Topic::StepDown] {
        let rule = Subject::Rule(topic);
        let in_game: usize = counts(&in_games, &rule).iter().sum();
        assert_eq!(counts(&mistakes, &rule), [in_game + 2], "{topic:?}");
    }
    let polls: Vec<_> = mistakes
        .into_iter()
        .filter(|(subject, _)| matches!(subject, Subject::Poll { .. }))
        .collect();
    let poll = Subject::Poll { question: page, correct: [1].into() };
    assert_eq!(polls, [(poll, 1)]);
}

#[test]
fn a_removed_participant_leaves_the_totals_of_a_game() {
    let (mut class, follower) = replication_game();
    class.finish_game();
    let you = ParticipantId(follower as u32);
    let answers = |class: &Class| {
        let session = &class.tabs[0].session;
        let all =
            role_play::results::decisions(session.client().room(), &session.play().rounds()[0]);
        all.filter(|decision| decision.player == you).count()
    };
    assert!(answers(&class) > 0);
    class.set_asleep(follower, true);
    class.ask(0, room::RoomAction::Remove(you));
    assert_eq!(answers(&class), 0);
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 100, ..cases(30) })]

    #[test]
    fn everyone_who_wants_to_play_gets_a_fair_game(
        game in prop::sample::select(Game::ALL.to_vec()),
        people in prop::collection::vec(person(), 1..16),
        late in 0..4_usize,
    ) {
        let start = |class: &mut Class| class.tabs[0].session.request(RoomStep::Play(game));
        prop_assert_eq!(play(&people, late, start), BTreeSet::new());
    }
}
