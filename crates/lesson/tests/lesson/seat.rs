//! Checks the quiz questions and their correct answers for each kind of input to a seat, which is a
//! server that the reader plays.

use std::rc::Rc;

use cluster::{Cluster, Command, Settings};
use lesson::seat::{
    Answer, ClientHandling, MAX_QUESTIONS, Points, Receivers, Score, SeatInput, SeatResponse,
    Topic, Turn,
};
use proptest::prelude::*;
use raft::{
    Config, Log, Message, MessageKind, Persistent, PreVote, PreVoteReply, ReadIndex,
    ReadIndexReply, RoleKind, Rule, ServerSet, TimeoutNow,
};
use test_support::cases::cases;
use test_support::harness::TestCluster;
use test_support::{
    accepted, append_entries, at, chunk, compacted, denied, granted, installed, log,
    persistent_state, rejected_at, request_vote, s, servers, simple,
};

/// Returns a cluster in which S1 has just won an election with S2's vote.
fn with_leader(states: &[Persistent]) -> TestCluster {
    let mut harness = TestCluster::booted(states);
    harness.apply(Command::Timeout(s(1)));
    let term = states[0].current_term + 1;
    deliver_forged(&mut harness, 2, 1, granted(term));
    harness
}

/// Forges a message and returns the command that delivers it.
fn forged(harness: &mut TestCluster, from: usize, to: usize, message: Message) -> Command {
    harness.apply(Command::Forge(s(from), s(to), message));
    Command::Deliver(
        harness.cluster.network().envelopes().last().expect("the message is in flight").id,
    )
}

fn deliver_forged(harness: &mut TestCluster, from: usize, to: usize, message: Message) {
    let deliver = forged(harness, from, to, message);
    harness.apply(deliver);
}

/// Returns the turn for delivering this message.
fn turn(harness: &mut TestCluster, from: usize, to: usize, message: Message) -> Turn {
    let deliver = forged(harness, from, to, message);
    turn_for(harness, &deliver).expect("the message arrives")
}

/// Returns the turn for this command, with the reader playing every server.
fn turn_for(harness: &TestCluster, command: &Command) -> Option<Turn> {
    Turn::new(ServerSet::first(9), &Rc::new(harness.cluster.clone()), command)
}

type Case = (Topic, Option<Answer>, Answer, Rule);

#[track_caller]
fn assert_questions(turn: &Turn, expected: &[Case]) {
    let actual: Vec<Case> = turn
        .questions()
        .iter()
        .map(|it| {
            (it.topic, it.previous.clone(), it.correct.clone(), it.rule.expect("a rule applies"))
        })
        .collect();
    assert_eq!(actual, expected);
}

fn response(correct: SeatResponse, rule: Rule) -> Case {
    (Topic::Response, None, Answer::Response(correct), rule)
}

fn number(topic: Topic, current: u64, correct: u64, rule: Rule) -> Case {
    (topic, Some(Answer::Number(current)), Answer::Number(correct), rule)
}

fn vote(current: Option<usize>, correct: Option<usize>, rule: Rule) -> Case {
    let server = |number: Option<usize>| Answer::Server(number.map(s));
    (Topic::Vote, Some(server(current)), server(correct), rule)
}

fn role(current: RoleKind, correct: RoleKind, rule: Rule) -> Case {
    (Topic::Role, Some(Answer::Role(current)), Answer::Role(correct), rule)
}

fn sends(correct: Receivers, rule: Rule) -> Case {
    (Topic::Sends, Some(Answer::Sends(Receivers::Nobody)), Answer::Sends(correct), rule)
}

fn logs(current: &[u64], correct: &[u64], rule: Rule) -> Case {
    (Topic::Log, Some(Answer::Log(log(current))), Answer::Log(log(correct)), rule)
}

fn three_servers(term: u64, voted: Option<usize>, terms: &[u64]) -> [Persistent; 3] {
    [
        persistent_state(term, None, terms),
        persistent_state(term, None, terms),
        persistent_state(term, voted, terms),
    ]
}

#[test]
fn request_vote_asks_for_the_reply_term_and_vote() {
    let mut harness = TestCluster::booted(&three_servers(1, Some(2), &[1]));
    let turn = turn(&mut harness, 1, 3, request_vote(2, at(1, 1)));
    assert_questions(
        &turn,
        &[
            response(SeatResponse::Yes, Rule::GrantVote),
            number(Topic::Term, 1, 2, Rule::NewerTerm),
            vote(Some(2), Some(1), Rule::GrantVote),
        ],
    );
    assert_eq!(turn.server(), s(3));
}

/// The voter adopts the new term even though it denies the vote. Many learners get this wrong.
#[test]
fn a_denied_vote_still_advances_the_term() {
    let mut harness = TestCluster::booted(&three_servers(1, Some(2), &[1]));
    let turn = turn(&mut harness, 1, 3, request_vote(2, at(0, 0)));
    assert_questions(
        &turn,
        &[
            response(SeatResponse::No, Rule::DenyVote),
            number(Topic::Term, 1, 2, Rule::NewerTerm),
            vote(Some(2), None, Rule::DenyVote),
        ],
    );
}

#[test]
fn the_term_is_asked_for_only_if_it_differs() {
    let mut harness = TestCluster::booted(&three_servers(3, None, &[1]));
    let old = turn(&mut harness, 1, 3, request_vote(2, at(1, 1)));
    assert_questions(
        &old,
        &[
            response(SeatResponse::No, Rule::StaleTerm),
            number(Topic::Term, 3, 3, Rule::StaleTerm),
            vote(None, None, Rule::StaleTerm),
        ],
    );
    let same = turn(&mut harness, 1, 3, request_vote(3, at(1, 1)));
    assert!(same.questions().iter().all(|question| question.topic != Topic::Term));
}

#[test]
fn a_candidate_is_asked_for_its_role() {
    let mut harness = TestCluster::booted(&three_servers(1, None, &[1]));
    harness.apply(Command::Timeout(s(1)));
    let rival = turn(&mut harness, 2, 1, request_vote(2, at(1, 1)));
    assert_questions(
        &rival,
        &[
            response(SeatResponse::No, Rule::DenyVote),
            vote(Some(1), Some(1), Rule::DenyVote),
            role(RoleKind::Candidate, RoleKind::Candidate, Rule::DenyVote),
        ],
    );
    let vote = turn(&mut harness, 2, 1, granted(2));
    assert_questions(
        &vote,
        &[
            role(RoleKind::Candidate, RoleKind::Leader, Rule::CountVotes),
            sends(Receivers::Others, Rule::BecomeLeader),
        ],
    );
    let denial = turn(&mut harness, 3, 1, denied(2));
    assert_questions(
        &denial,
        &[
            role(RoleKind::Candidate, RoleKind::Candidate, Rule::CountVotes),
            sends(Receivers::Nobody, Rule::CountVotes),
        ],
    );
    let newer = turn(&mut harness, 3, 1, denied(5));
    assert_questions(
        &newer,
        &[
            role(RoleKind::Candidate, RoleKind::Follower, Rule::NewerTerm),
            number(Topic::Term, 2, 5, Rule::NewerTerm),
            sends(Receivers::Nobody, Rule::StaleTerm).with_rule_of(&newer),
        ],
    );
}

/// An extension for cases in which the cited rule does not matter. It copies the rule from the turn
/// into the expected case.
trait AnyRule {
    fn with_rule_of(self, turn: &Turn) -> Self;
}

impl AnyRule for Case {
    fn with_rule_of(self, turn: &Turn) -> Self {
        let question = turn.questions().iter().find(|it| it.topic == self.0);
        (self.0, self.1, self.2, question.and_then(|it| it.rule).unwrap_or(self.3))
    }
}

#[test]
fn a_pre_vote_changes_no_persistent_state() {
    let raft = Config { pre_vote: true, ..Config::default() };
    let mut harness = TestCluster::with(Settings { servers: 3, raft, ..Settings::default() });
    harness.apply(Command::Hold);
    let message = Message::PreVote(PreVote { term: 1, last: at(0, 0) });
    let turn = turn(&mut harness, 1, 3, message);
    assert_questions(
        &turn,
        &[
            response(SeatResponse::Yes, Rule::GrantPreVote),
            number(Topic::Term, 0, 0, Rule::GrantPreVote),
            vote(None, None, Rule::GrantPreVote),
        ],
    );
    harness.apply(Command::Timeout(s(1)));
    let pre_vote = Message::PreVoteReply(PreVoteReply { term: 1, granted: true });
    let turn = self::turn(&mut harness, 2, 1, pre_vote);
    assert_questions(
        &turn,
        &[
            role(RoleKind::PreCandidate, RoleKind::Candidate, Rule::CountPreVotes),
            number(Topic::Term, 0, 1, Rule::CountPreVotes),
            vote(None, Some(1), Rule::CountPreVotes),
            sends(Receivers::Others, Rule::CountPreVotes),
        ],
    );
}

#[test]
fn append_entries_asks_for_the_reply_log_and_commit_index() {
    let mut harness = TestCluster::booted(&three_servers(3, None, &[1, 1, 2]));
    let conflict = turn(&mut harness, 1, 3, append_entries(3, at(2, 1), &[3], 2));
    assert_questions(
        &conflict,
        &[
            response(SeatResponse::Yes, Rule::AppendEntries),
            logs(&[1, 1, 2], &[1, 1, 3], Rule::TruncateConflict),
            number(Topic::Commit, 0, 2, Rule::FollowCommitIndex),
        ],
    );
    let choices = &conflict.questions()[1].choices;
    for terms in [&[1, 1, 2][..], &[1, 1, 3], &[1, 1]] {
        assert!(choices.contains(&Answer::Log(log(terms))), "{choices:?}");
    }
    let gap = turn(&mut harness, 1, 3, append_entries(3, at(5, 2), &[3], 2));
    let [response, log, commit] = gap.questions() else { panic!("three questions: {gap:?}") };
    assert_eq!(response.correct, Answer::Response(SeatResponse::No));
    assert_eq!(log.correct, Answer::Log(test_support::log(&[1, 1, 2])));
    assert_eq!((&commit.correct, commit.rule), (&Answer::Number(0), Some(Rule::ConsistencyCheck)));
}

#[test]
fn a_deposed_leader_is_asked_for_its_term_and_role() {
    let mut harness = with_leader(&three_servers(1, None, &[1]));
    let turn = turn(&mut harness, 3, 1, append_entries(4, at(1, 1), &[4], 0));
    assert_questions(
        &turn,
        &[
            response(SeatResponse::Yes, Rule::AppendEntries),
            number(Topic::Term, 2, 4, Rule::NewerTerm),
            role(RoleKind::Leader, RoleKind::Follower, Rule::NewerTerm),
            logs(&[1], &[1, 4], Rule::AppendEntries),
        ],
    );
}

#[test]
fn an_append_reply_asks_for_match_index_and_next_index() {
    let mut harness = with_leader(&three_servers(1, None, &[1]));
    harness.apply(test_support::request("x"));
    let success = turn(&mut harness, 3, 1, accepted(2, 2));
    assert_questions(
        &success,
        &[
            number(Topic::Match(s(3)), 0, 2, Rule::CountReplica),
            number(Topic::Next(s(3)), 2, 3, Rule::CountReplica),
            number(Topic::Commit, 0, 2, Rule::AdvanceCommitIndex),
            sends(Receivers::Nobody, Rule::CountReplica),
        ],
    );
    let old_entry = turn(&mut harness, 3, 1, accepted(2, 1));
    assert_eq!(
        old_entry.questions()[2].rule,
        Some(Rule::CurrentTermOnly),
        "§5.4.2 delays the commit"
    );
    let denial = turn(&mut harness, 3, 1, rejected_at(2, 1));
    assert_questions(
        &denial,
        &[
            number(Topic::Match(s(3)), 0, 0, Rule::BackUp),
            number(Topic::Next(s(3)), 2, 1, Rule::BackUp),
            number(Topic::Commit, 0, 0, Rule::AdvanceCommitIndex),
            sends(Receivers::Sender, Rule::BackUp),
        ],
    );
    let late = turn(&mut harness, 3, 1, accepted(1, 1));
    assert_questions(
        &late,
        &[
            role(RoleKind::Leader, RoleKind::Leader, Rule::StaleTerm),
            number(Topic::Term, 2, 2, Rule::StaleTerm),
            sends(Receivers::Nobody, Rule::StaleTerm),
        ],
    );
}

#[test]
fn a_snapshot_asks_for_the_log() {
    let mut harness = TestCluster::booted(&three_servers(3, None, &[1, 2]));
    let message = chunk(3, &[1, 1, 3], (0, 3), simple(&[1, 2, 3]));
    let turn = turn(&mut harness, 1, 3, message);
    let [response, log, commit] = turn.questions() else { panic!("three questions: {turn:?}") };
    assert_eq!(response.correct, Answer::Response(SeatResponse::Yes));
    let Answer::Log(after) = &log.correct else { panic!("the answer is a log") };
    assert_eq!((after.start(), after.last_index()), (at(3, 3), 3));
    assert_eq!((&commit.correct, commit.rule), (&Answer::Number(3), Some(Rule::FollowCommitIndex)));
}

#[test]
fn a_snapshot_reply_asks_for_match_index_and_next_index() {
    let old = compacted(1, &[1, 1], 2, simple(&[1, 2, 3]));
    let mut harness =
        with_leader(&[old, persistent_state(1, None, &[1, 1]), persistent_state(1, None, &[])]);
    let turn = turn(&mut harness, 3, 1, installed(2, at(2, 1), 2, true));
    let topics: Vec<Topic> = turn.questions().iter().map(|question| question.topic).collect();
    assert_eq!(topics, [Topic::Match(s(3)), Topic::Next(s(3)), Topic::Commit, Topic::Sends]);
    assert_eq!(turn.questions()[0].correct, Answer::Number(2));
}

#[test]
fn timeout_now_starts_an_election() {
    let mut harness = TestCluster::booted(&three_servers(1, None, &[1]));
    let turn = turn(&mut harness, 1, 3, Message::TimeoutNow(TimeoutNow { term: 1 }));
    assert_questions(
        &turn,
        &[
            role(RoleKind::Follower, RoleKind::Candidate, Rule::TimeoutNow),
            number(Topic::Term, 1, 2, Rule::TimeoutNow),
            vote(None, Some(3), Rule::TimeoutNow),
            sends(Receivers::Others, Rule::TimeoutNow),
        ],
    );
}

#[test]
fn read_index_asks_for_the_confirmation() {
    let mut harness = with_leader(&three_servers(1, None, &[1]));
    let question = turn(
        &mut harness,
        1,
        3,
        Message::ReadIndex(ReadIndex { term: 2, round: 1, follower: false }),
    );
    assert_eq!(question.questions()[0].correct, Answer::Response(SeatResponse::Yes));
    let answer = turn(
        &mut harness,
        3,
        1,
        Message::ReadIndexReply(ReadIndexReply { term: 2, round: 9, commit: None }),
    );
    let correct_answers: Vec<&Answer> =
        answer.questions().iter().map(|question| &question.correct).collect();
    assert_eq!(
        correct_answers,
        [&Answer::Role(RoleKind::Leader), &Answer::Sends(Receivers::Nobody)]
    );
}

#[test]
fn a_lost_message_has_no_turn() {
    let mut harness = TestCluster::booted(&three_servers(1, None, &[1]));
    let deliver = forged(&mut harness, 1, 3, request_vote(2, at(1, 1)));
    harness.apply(Command::Crash(s(3)));
    assert_eq!(turn_for(&harness, &deliver), None);
    let deliver = forged(&mut harness, 1, 2, request_vote(2, at(1, 1)));
    harness.apply(Command::Split(vec![servers(&[1]), servers(&[2, 3])]));
    assert_eq!(turn_for(&harness, &deliver), None);
    assert_eq!(turn_for(&harness, &Command::Crash(s(2))), None);
}

#[test]
fn a_server_without_a_seat_has_no_turn() {
    let mut harness = TestCluster::booted(&three_servers(1, None, &[1]));
    let deliver = forged(&mut harness, 1, 3, request_vote(2, at(1, 1)));
    let cluster = Rc::new(harness.cluster);
    for command in [deliver, Command::Timeout(s(3))] {
        assert_eq!(Turn::new(servers(&[1, 2]), &cluster, &command), None);
        assert!(Turn::new(servers(&[3]), &cluster, &command).is_some());
    }
}

fn sends_kind(correct: Option<MessageKind>, rule: Rule) -> Case {
    (Topic::Message, Some(Answer::Message(None)), Answer::Message(correct), rule)
}

fn service(correct: ClientHandling, rule: Rule) -> Case {
    (Topic::Client, None, Answer::Client(correct), rule)
}

#[test]
fn an_election_timeout_asks_about_the_candidacy() {
    let mut harness = TestCluster::booted(&three_servers(1, None, &[1]));
    let becomes_candidate = [
        role(RoleKind::Follower, RoleKind::Candidate, Rule::ElectionTimeout),
        number(Topic::Term, 1, 2, Rule::ElectionTimeout),
        vote(None, Some(3), Rule::ElectionTimeout),
        sends_kind(Some(MessageKind::RequestVote), Rule::ElectionTimeout),
    ];
    let forced = turn_for(&harness, &Command::Timeout(s(3))).expect("the timeout has a turn");
    assert_eq!((forced.server(), forced.input()), (s(3), &SeatInput::Timeout));
    assert_questions(&forced, &becomes_candidate);
    assert!(!forced.is_routine());
    harness.apply(Command::SetTimer(s(3), 1_000));
    harness.apply(Command::Flow);
    assert_questions(
        &turn_for(&harness, &Command::Step).expect("the timer expires"),
        &becomes_candidate,
    );
}

#[test]
fn with_pre_vote_a_timeout_starts_a_pre_vote() {
    let raft = Config { pre_vote: true, ..Config::default() };
    let mut harness = TestCluster::with(Settings { servers: 3, raft, ..Settings::default() });
    harness.apply(Command::Hold);
    assert_questions(
        &turn_for(&harness, &Command::Timeout(s(3))).expect("the timeout has a turn"),
        &[
            role(RoleKind::Follower, RoleKind::PreCandidate, Rule::PreVote),
            number(Topic::Term, 0, 0, Rule::PreVote),
            vote(None, None, Rule::PreVote),
            sends_kind(Some(MessageKind::PreVote), Rule::PreVote),
        ],
    );
}

#[test]
fn a_request_asks_the_leader_for_the_entry_and_what_it_sends() {
    let harness = with_leader(&three_servers(1, None, &[1]));
    let turn = turn_for(&harness, &test_support::request("x")).expect("S1 is asked");
    assert_eq!(
        (turn.server(), turn.input()),
        (s(1), &SeatInput::Request(test_support::value("x")))
    );
    let Answer::Log(log) = turn.questions()[1].correct.clone() else {
        panic!("the answer is a log")
    };
    assert_eq!((log.last(), log.last_entry_text()), (at(2, 2), "x@2".to_owned()));
    let correct_answers: Vec<(Topic, Answer, Rule)> = turn
        .questions()
        .iter()
        .map(|it| (it.topic, it.correct.clone(), it.rule.expect("a rule applies")))
        .collect();
    let kind = Some(MessageKind::AppendEntries);
    assert_eq!(
        correct_answers,
        [
            (Topic::Client, Answer::Client(ClientHandling::Accept), Rule::ClientRequest),
            (Topic::Log, Answer::Log(log.clone()), Rule::ClientRequest),
            (Topic::Commit, Answer::Number(0), Rule::AdvanceCommitIndex),
            (Topic::Message, Answer::Message(kind), Rule::ClientRequest),
        ]
    );
    let Answer::Log(current) =
        turn.questions()[1].previous.clone().expect("there is a current value")
    else {
        panic!("the current value is a log");
    };
    let choices = &turn.questions()[1].choices;
    assert!(choices.len() > 2 && choices.contains(&Answer::Log(current)), "{choices:?}");
}

/// An extension that formats a log's last entry.
trait LastEntry {
    fn last_entry_text(&self) -> String;
}

impl LastEntry for Log {
    fn last_entry_text(&self) -> String {
        self.entries().last().map_or_default(ToString::to_string)
    }
}

#[test]
fn a_follower_redirects_the_client_if_it_knows_the_leader() {
    let mut harness = with_leader(&three_servers(1, None, &[1]));
    let to_s3 = Command::Request(Some(s(3)), test_support::value("x"));
    let unknown = turn_for(&harness, &to_s3).expect("S3 is asked");
    assert_eq!(unknown.questions()[0].correct, Answer::Client(ClientHandling::Redirect(None)));
    deliver_forged(&mut harness, 1, 3, append_entries(2, at(1, 1), &[], 0));
    let known = turn_for(&harness, &to_s3).expect("S3 is asked");
    assert_eq!(known.server(), s(3));
    assert_questions(
        &known,
        &[
            service(ClientHandling::Redirect(Some(s(1))), Rule::RedirectClient),
            logs(&[1], &[1], Rule::RedirectClient),
            number(Topic::Commit, 0, 0, Rule::RedirectClient),
            sends_kind(None, Rule::RedirectClient),
        ],
    );
    // If the reader plays only S1, the turn is for the redirected request.
    let cluster = Rc::new(harness.cluster);
    let redirected = Turn::new(servers(&[1]), &cluster, &to_s3).expect("S1 is asked");
    assert_eq!(
        (redirected.server(), &redirected.questions()[0].correct),
        (s(1), &Answer::Client(ClientHandling::Accept))
    );
}

#[test]
fn a_read_asks_whether_the_leader_confirms_its_leadership() {
    let mut harness = with_leader(&three_servers(1, None, &[1]));
    let read = Command::Read(Some(s(1)));
    assert_questions(
        &turn_for(&harness, &read).expect("S1 is asked"),
        // A leader does not know the commit index until it has committed an entry of its own term.
        &[service(ClientHandling::Accept, Rule::ReadIndex), sends_kind(None, Rule::ReadIndex)],
    );
    harness.apply(test_support::request("x"));
    deliver_forged(&mut harness, 3, 1, accepted(2, 2));
    assert_questions(
        &turn_for(&harness, &read).expect("S1 is asked"),
        &[
            service(ClientHandling::Accept, Rule::ReadIndex),
            sends_kind(Some(MessageKind::ReadIndex), Rule::ReadIndex),
        ],
    );
    // The paper confirms leadership with heartbeats (§8).
    let confirming = turn_for(&harness, &read).expect("S1 is asked");
    let is_correct = |kind| {
        confirming.grade(&[Answer::Client(ClientHandling::Accept), Answer::Message(Some(kind))])[1]
    };
    assert!(confirming.confirms_read());
    assert!(is_correct(MessageKind::AppendEntries) && is_correct(MessageKind::ReadIndex));
    assert!(!is_correct(MessageKind::RequestVote));
    let elsewhere = turn_for(&harness, &Command::Read(Some(s(2)))).expect("S2 is asked");
    assert_eq!(elsewhere.questions()[0].correct, Answer::Client(ClientHandling::Redirect(None)));
}

#[test]
fn a_turn_is_scored_once() {
    let mut harness = TestCluster::booted(&three_servers(1, None, &[1]));
    let first = turn(&mut harness, 1, 3, request_vote(2, at(1, 1)));
    let second = turn(&mut harness, 2, 3, request_vote(2, at(1, 1)));
    let mut score = Score::default();
    let wrong = Answer::Response(SeatResponse::Silence);
    let answers: Vec<Answer> = [wrong]
        .into_iter()
        .chain(first.questions()[1..].iter().map(|question| question.correct.clone()))
        .collect();
    score.count(&first, &first.grade(&answers));
    score.count(&first, &first.grade(&[]));
    assert_eq!(score.of(s(3)), Points { correct: 2, asked: 3 });
    score.count(&second, &second.grade(&[]));
    assert_eq!(score.total(), Points { correct: 2, asked: 6 });
    assert_eq!(score.of(s(1)), Points::default());
    // Two reads differ only in when they arrive.
    let mut reads = Score::default();
    for _ in 0..2 {
        let read = turn_for(&harness, &Command::Read(Some(s(2)))).expect("S2 is asked");
        reads.count(&read, &[true, true]);
        reads.count(&read, &[false, false]);
        harness.apply(Command::Read(Some(s(2))));
    }
    assert_eq!(reads.total(), Points { correct: 4, asked: 4 });
}

/// Returns the turn for the cluster's next step.
fn next_turn(cluster: &Cluster) -> Option<Turn> {
    Turn::new(ServerSet::first(9), &Rc::new(cluster.clone()), &Command::Step)
}

proptest! {
    #![proptest_config(cases(48))]

    /// The correct answers match the simulation, every question can be answered correctly, and none
    /// has only one choice.
    #[test]
    fn correct_answers_match_the_simulation(schedule in test_support::schedule::schedules(1..120)) {
        let mut cluster = schedule.cluster();
        for action in &schedule.actions {
            if let Some(turn) = next_turn(&cluster) {
                let mut events = Vec::new();
                let mut after = cluster.clone();
                after.apply(&Command::Step, &mut events).expect("the turn ran the same command");
                prop_assert_eq!(&turn.events()[..], &events[..]);
                prop_assert!((1..=MAX_QUESTIONS).contains(&turn.questions().len()), "{:?}", turn);
                for question in turn.questions() {
                    let choices = &question.choices;
                    prop_assert!(choices.is_empty() || choices.contains(&question.correct));
                    prop_assert!(choices.len() != 1);
                }
                let correct: Vec<Answer> =
                    turn.questions().iter().map(|it| it.correct.clone()).collect();
                prop_assert!(turn.grade(&correct).iter().all(|&correct| correct));
            }
            action.apply(&mut cluster, &mut Vec::new(), &mut |_, _| {});
        }
    }
}
