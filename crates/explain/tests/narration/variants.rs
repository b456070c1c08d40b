//! The texts for every kind of rejection, violation, loss and message.

use cluster::{
    ClientAnswer, Command, Envelope, EnvelopeId, EventKind, Fate, Loss, NetworkEvent,
    OperatorEvent, Origin, Property, Queue, Rejection, ServerEvent, Settings, SettingsError,
    Violation,
};
use expect_test::expect;
use explain::task;
use raft::{
    self, AppendEntries, BreakableRule, ChangeRejection, ClientId, ClientSession, ConfigError,
    Configuration, Effect, InstallSnapshot, InstallSnapshotReply, Message, MessageKind, PreVote,
    PreVoteReply, ReadIndex, ReadIndexReply, Reason, RequestVoteReply, Rule, StateMachine,
    TimeoutNow, TransferRejection,
};
use script::Instruction;
use test_support::{at, rejected, request_vote, s, servers, value};
use text::Texts;

use super::support::{assert_filled, assert_lines, assert_sentence};

/// Returns one rejection of every kind. The exhaustive `match` forces new kinds to be added here.
#[expect(clippy::too_many_lines, reason = "one arm per variant")]
fn rejections() -> Vec<Rejection> {
    let number = |rejection: &Rejection| match rejection {
        Rejection::Settings(_) => 0,
        Rejection::NoSuchServer(_) => 1,
        Rejection::NoSuchEnvelope(_) => 2,
        Rejection::Stopped(_) => 3,
        Rejection::AlreadyRunning => 4,
        Rejection::IsCrashed(_) => 5,
        Rejection::IsNotCrashed(_) => 6,
        Rejection::IsPaused(_) => 7,
        Rejection::IsNotPaused(_) => 8,
        Rejection::IsLeader(_) => 9,
        Rejection::IsNotLeader(_) => 10,
        Rejection::NoLeader => 11,
        Rejection::ReceiverPaused(..) => 12,
        Rejection::HeldBack(_) => 13,
        Rejection::TooManyEnvelopes => 14,
        Rejection::LogFull(_) => 15,
        Rejection::TermTooHigh => 16,
        Rejection::IndexTooHigh => 17,
        Rejection::ImpossibleState => 18,
        Rejection::TimerTooLong => 19,
        Rejection::TimeInPast => 20,
        Rejection::TimeTooLong => 21,
        Rejection::TooManyEvents => 22,
        Rejection::NothingCanHappen => 23,
        Rejection::NothingToHeal => 24,
        Rejection::OneSideOnly => 25,
        Rejection::OnTwoSides(_) => 26,
        Rejection::AlreadyCut => 27,
        Rejection::SplitVoteAlone => 28,
        Rejection::SplitVoteNoMajority => 29,
        Rejection::SplitVoteNoCandidate => 30,
        Rejection::SplitVotePreVote => 31,
        Rejection::SplitVoteInProgress => 32,
        Rejection::NotAVoter(_) => 33,
        Rejection::Change(ChangeRejection::NotLeader) => 34,
        Rejection::Change(ChangeRejection::NoMembers) => 35,
        Rejection::Change(ChangeRejection::NoChange) => 36,
        Rejection::Change(ChangeRejection::CatchingUp(_)) => 37,
        Rejection::Change(ChangeRejection::NotCommitted(_)) => 38,
        Rejection::NextServer(_) => 39,
        Rejection::Transfer(_, TransferRejection::NotLeader) => 40,
        Rejection::Transfer(_, TransferRejection::ToSelf) => 41,
        Rejection::Transfer(_, TransferRejection::NotAVoter(_)) => 42,
        Rejection::Transfer(_, TransferRejection::InProgress(_)) => 43,
        Rejection::NothingToCompact(_) => 44,
        Rejection::NoConfiguration(_) => 58,
        Rejection::IsBroken(_) => 45,
        Rejection::IsNotBroken(_) => 46,
        Rejection::TooManyClients => 47,
        Rejection::IsNotCut => 48,
        Rejection::Change(ChangeRejection::TransferInProgress(_)) => 49,
        Rejection::NotWriting(_) => 50,
        Rejection::WillFailToWrite(_) => 51,
        Rejection::DiskLies(_) => 52,
        Rejection::Change(ChangeRejection::AlreadyVoter(_)) => 53,
        Rejection::Change(ChangeRejection::NotVoter(_)) => 54,
        Rejection::Change(ChangeRejection::NotLearner(_)) => 55,
        Rejection::Change(ChangeRejection::SeveralServers(_)) => 56,
        Rejection::Change(ChangeRejection::NothingCommitted(_)) => 57,
    };
    let all = vec![
        Rejection::Settings(SettingsError::Servers),
        Rejection::NoSuchServer(s(9)),
        Rejection::NoSuchEnvelope(EnvelopeId(12)),
        Rejection::Stopped(Property::LogMatching),
        Rejection::AlreadyRunning,
        Rejection::IsCrashed(s(1)),
        Rejection::IsNotCrashed(s(1)),
        Rejection::IsPaused(s(1)),
        Rejection::IsNotPaused(s(1)),
        Rejection::IsLeader(s(1)),
        Rejection::IsNotLeader(s(1)),
        Rejection::NoLeader,
        Rejection::ReceiverPaused(EnvelopeId(12), s(2)),
        Rejection::HeldBack(EnvelopeId(12)),
        Rejection::TooManyEnvelopes,
        Rejection::LogFull(s(1)),
        Rejection::TermTooHigh,
        Rejection::IndexTooHigh,
        Rejection::ImpossibleState,
        Rejection::TimerTooLong,
        Rejection::TimeInPast,
        Rejection::TimeTooLong,
        Rejection::TooManyEvents,
        Rejection::NothingCanHappen,
        Rejection::NothingToHeal,
        Rejection::OneSideOnly,
        Rejection::OnTwoSides(s(3)),
        Rejection::AlreadyCut,
        Rejection::SplitVoteAlone,
        Rejection::SplitVoteNoMajority,
        Rejection::SplitVoteNoCandidate,
        Rejection::SplitVotePreVote,
        Rejection::SplitVoteInProgress,
        Rejection::NotAVoter(s(4)),
        Rejection::Change(ChangeRejection::NotLeader),
        Rejection::Change(ChangeRejection::NoMembers),
        Rejection::Change(ChangeRejection::NoChange),
        Rejection::Change(ChangeRejection::CatchingUp([s(4), s(5)].into_iter().collect())),
        Rejection::Change(ChangeRejection::NotCommitted(Configuration::default())),
        Rejection::NextServer(s(6)),
        Rejection::Transfer(s(1), TransferRejection::NotLeader),
        Rejection::Transfer(s(1), TransferRejection::ToSelf),
        Rejection::Transfer(s(1), TransferRejection::NotAVoter(s(4))),
        Rejection::Transfer(s(1), TransferRejection::InProgress(s(2))),
        Rejection::NothingToCompact(s(1)),
        Rejection::IsBroken(BreakableRule::Majority),
        Rejection::IsNotBroken(BreakableRule::Majority),
        Rejection::TooManyClients,
        Rejection::IsNotCut,
        Rejection::Change(ChangeRejection::TransferInProgress(s(2))),
        Rejection::NotWriting(s(1)),
        Rejection::WillFailToWrite(s(1)),
        Rejection::DiskLies(s(1)),
        Rejection::Change(ChangeRejection::AlreadyVoter(s(2))),
        Rejection::Change(ChangeRejection::NotVoter(s(2))),
        Rejection::Change(ChangeRejection::NotLearner(s(2))),
        Rejection::Change(ChangeRejection::SeveralServers([s(4), s(5)].into_iter().collect())),
        Rejection::Change(ChangeRejection::NothingCommitted(2)),
        Rejection::NoConfiguration(s(4)),
    ];
    assert!(all.iter().map(number).eq(0..=58));
    all
}

#[test]
fn every_rejection_is_a_sentence() {
    let texts = Texts::english();
    for rejection in rejections() {
        assert_sentence(&explain::rejection(&texts, &rejection));
    }
    let paused = Rejection::ReceiverPaused(EnvelopeId(12), s(2));
    expect!["Message #12 cannot be delivered until S2 resumes."]
        .assert_eq(&explain::rejection(&texts, &paused));
}

#[test]
fn every_settings_error_is_a_sentence() {
    let texts = Texts::english();
    let errors = [
        SettingsError::Servers,
        SettingsError::LatencyReversed,
        SettingsError::LatencyRange,
        SettingsError::Percent,
        SettingsError::Raft(ConfigError::ElectionTimeoutReversed),
        SettingsError::Raft(ConfigError::ElectionTimeoutRange),
        SettingsError::Raft(ConfigError::HeartbeatRange),
        SettingsError::Raft(ConfigError::RetryRange),
        SettingsError::Raft(ConfigError::NoEntries),
        SettingsError::Raft(ConfigError::PipelineRange),
        SettingsError::Raft(ConfigError::NothingToSnapshot),
        SettingsError::Raft(ConfigError::EmptyChunk),
        SettingsError::ClientRetryRange,
        SettingsError::DiskRange,
        SettingsError::ClockRange,
    ];
    for error in errors {
        assert_sentence(&explain::settings_error(&texts, error));
        assert_sentence(&explain::rejection(&texts, &Rejection::Settings(error)));
    }
}

#[test]
fn every_violation_names_its_servers_and_entries() {
    let texts = Texts::english();
    let (first, second) = (s(1), s(2));
    let violations = [
        Violation::TwoLeaders { term: 3, first, second },
        Violation::LeaderRewrote { leader: first, term: 3, index: 4 },
        Violation::LogsDiffer { first, second, id: at(4, 2) },
        Violation::LeaderLacks { leader: first, term: 3, id: at(4, 2), committed_in: 2 },
        Violation::AppliedDifferently { first, second, index: 4, first_term: 2, second_term: 3 },
        Violation::AppliedTwice {
            server: first,
            session: ClientSession { client: ClientId(2), serial: 3 },
            first: 4,
            second: 6,
        },
        Violation::StaleRead {
            answer: ClientAnswer { server: first, at: 310_000, is_read: true, index: 2 },
            known: ClientAnswer { server: second, at: 290_000, is_read: false, index: 3 },
            lacking: value("c"),
        },
    ];
    assert_eq!(violations.each_ref().map(Violation::property), Property::ALL);
    assert_lines(
        violations.iter().map(|it| explain::violation(&texts, it)),
        expect![[r#"
            S1 and S2 both became leader of term 3.
            S1, elected in term 3, overwrote its own log at index 4.
            S1 and S2 both store index 4 (term 2), but their logs differ up to that entry.
            S1, the leader of term 3, lacks the entry at index 4 (term 2) that was committed in term 2.
            At index 4, S1 applied an entry from term 2 and later S2 applied one from term 3.
            S1 applied client command C2.3 twice, at indexes 4 and 6.
            S1 served a stale read. It missed “c”, which S2 had acknowledged before the read began.
        "#]],
    );
}

#[test]
fn every_property_has_a_short_name_and_cites_its_section() {
    let texts = Texts::english();
    for property in Property::ALL {
        let (name, sentence) = explain::property(&texts, property);
        assert_filled(&name);
        assert!(name.chars().count() <= 22, "{name:?}");
        assert_sentence(&sentence);
        assert!(sentence.contains("(§5.") || sentence.contains("(§8)"), "{sentence:?}");
    }
}

/// Wraps a message in an envelope from S3 to S1.
fn envelope(message: Message, reason: Option<Reason>) -> Envelope {
    Envelope {
        id: EnvelopeId(7),
        from: s(3),
        to: s(1),
        message,
        reason: reason.map(Box::new),
        origin: Origin::Sent(Rule::Retry),
        sent_at: 0,
        arrives_at: 10_000,
        fate: Fate::Arrives,
    }
}

/// Returns the explanation of a step with these events as one string.
fn explained(kinds: Vec<EventKind>) -> String {
    let event = |kind| cluster::Event { at: 1_000, step: 1, kind };
    let events: Vec<_> = kinds.into_iter().map(event).collect();
    let lines = explain::explain_step(&Texts::english(), &events);
    let sentences: Vec<String> = lines.into_iter().map(|line| line.text).collect();
    sentences.join(" ")
}

#[test]
fn every_kind_of_loss_is_explained() {
    let lost = |loss| {
        explained(vec![EventKind::Network(NetworkEvent::Lost(
            envelope(request_vote(2, at(0, 0)), None).into(),
            loss,
        ))])
    };
    let losses = [Loss::Random, Loss::Partition, Loss::ReceiverCrashed, Loss::Dropped];
    assert_lines(
        losses.map(lost),
        expect![[r#"
            S3’s RequestVote to S1 is lost: the network dropped it at random.
            S3’s RequestVote to S1 is lost: the network between them is partitioned.
            S3’s RequestVote to S1 is lost: S1 is down.
            S3’s RequestVote to S1 is dropped: neither server is notified.
        "#]],
    );
}

/// Returns one reason of every kind. The exhaustive `match` forces new kinds to be added here.
fn reasons() -> Vec<Reason> {
    let number = |reason: &Reason| match reason {
        Reason::StaleTerm { .. } => 0,
        Reason::AlreadyVoted(_) => 1,
        Reason::LogBehind { .. } => 2,
        Reason::PrevEntryMissing { .. } => 3,
        Reason::PrevEntryConflicts { .. } => 4,
        Reason::NotCandidate => 5,
        Reason::NotLeader => 6,
        Reason::AlreadyMatched(_) => 7,
        Reason::ReceiverIsLeader => 8,
        Reason::LeaderAlive(_) => 9,
        Reason::NotAVoter => 10,
        Reason::ChunkMissing { .. } => 11,
        Reason::NoSuchRead(_) => 12,
        Reason::OtherSnapshot(_) => 13,
        Reason::AlreadyBackedUp(_) => 14,
        Reason::LeaseMayHold => 15,
        Reason::StaleRequest => 16,
    };
    let all = vec![
        Reason::StaleTerm { theirs: 2, ours: 3 },
        Reason::AlreadyVoted(s(2)),
        Reason::LogBehind { theirs: at(3, 2), ours: at(4, 2) },
        Reason::PrevEntryMissing { prev: at(5, 2), ours: at(3, 2) },
        Reason::PrevEntryConflicts { prev: at(5, 2), ours: at(5, 1) },
        Reason::NotCandidate,
        Reason::NotLeader,
        Reason::AlreadyMatched(4),
        Reason::ReceiverIsLeader,
        Reason::LeaderAlive(s(2)),
        Reason::NotAVoter,
        Reason::ChunkMissing { received: 8 },
        Reason::NoSuchRead(3),
        Reason::OtherSnapshot(at(4, 2)),
        Reason::AlreadyBackedUp(4),
        Reason::LeaseMayHold,
        Reason::StaleRequest,
    ];
    assert!(all.iter().map(number).eq(0..=16));
    all
}

#[test]
fn every_reason_is_explained_for_rejected_and_ignored_messages() {
    let texts = Texts::english();
    for reason in reasons() {
        let from = s(3);
        let kind = MessageKind::RequestVote;
        for (message, effect) in [
            (request_vote(2, at(3, 2)), Effect::Rejected { from, kind, reason }),
            (rejected(2), Effect::Ignored { from, kind, reason }),
        ] {
            let step = raft::StepEvent { rule: Rule::LateReply, effect };
            let delivered =
                EventKind::Network(NetworkEvent::Delivered(envelope(message, None).into()));
            assert_sentence(&explained(vec![
                delivered,
                EventKind::Server(ServerEvent::Effect(s(1), step)),
            ]));
        }
        let text = explain::message_label(&texts, &envelope(rejected(3), Some(reason)));
        assert_filled(&text.label);
        assert!(text.detail.chars().count() <= 32, "{text:?}");
    }
}

#[test]
fn vote_message_labels() {
    let reply = |granted| Message::RequestVoteReply(RequestVoteReply { term: 3, granted });
    let behind = Reason::LogBehind { theirs: at(3, 2), ours: at(4, 2) };
    let envelopes = [
        envelope(request_vote(3, at(4, 2)), None),
        envelope(reply(true), None),
        envelope(reply(false), Some(behind)),
        envelope(reply(false), None),
    ];
    assert_lines(
        envelopes.iter().map(describe),
        expect![[r#"
            RequestVote | term 3, lastLogIndex 4, lastLogTerm 2 | RequestVote from S3 to S1: term 3, lastLogIndex 4, lastLogTerm 2 | None
            ✓ Vote granted | term 3 | Vote granted from S3 to S1: term 3 | Some(true)
            ✕ Vote denied | term 3, log is out of date | Vote denied from S3 to S1: term 3, log is out of date | Some(false)
            ✕ Vote denied | term 3 | Vote denied from S3 to S1: term 3 | Some(false)
        "#]],
    );
}

#[test]
fn append_entries_labels_list_as_many_values_as_fit() {
    let texts = Texts::english();
    let detail = |prev, values: &[&str]| {
        let entry = |text: &&str| raft::Entry {
            term: 3,
            payload: raft::Payload::Value(test_support::value(text)),
        };
        let entries = values.iter().map(entry).collect();
        let message = Message::AppendEntries(AppendEntries { term: 3, prev, entries, commit: 0 });
        explain::message_label(&texts, &envelope(message, None)).detail
    };
    let all = [
        detail(at(3, 2), &[]),
        detail(at(0, 0), &[]),
        detail(at(3, 2), &["c", "d"]),
        detail(at(0, 0), &["a"]),
        detail(at(3, 2), &["a", "b", "c", "d", "e", "f", "g", "h", "i"]),
        detail(at(3, 2), &["sixteen.letters!"]),
        detail(at(3, 2), &["sixteen.letters!", "x"]),
    ];
    assert_lines(
        all,
        expect![[r#"
            term 3, prevLogIndex 3, prevLogTerm 2, entries [], leaderCommit 0
            term 3, prevLogIndex 0, prevLogTerm 0, entries [], leaderCommit 0
            term 3, prevLogIndex 3, prevLogTerm 2, entries [c d], leaderCommit 0
            term 3, prevLogIndex 0, prevLogTerm 0, entries [a], leaderCommit 0
            term 3, prevLogIndex 3, prevLogTerm 2, entries [a b c d e f g h i], leaderCommit 0
            term 3, prevLogIndex 3, prevLogTerm 2, entries [sixteen.letters!], leaderCommit 0
            term 3, prevLogIndex 3, prevLogTerm 2, entries [sixteen.letters!, x], leaderCommit 0
        "#]],
    );
}

#[test]
fn append_reply_labels_include_the_origin() {
    let accepted = |match_index| envelope(test_support::accepted(3, match_index), None);
    let conflict = Reason::PrevEntryConflicts { prev: at(4, 2), ours: at(4, 1) };
    let envelopes = [
        accepted(4),
        accepted(0),
        envelope(rejected(3), Some(conflict)),
        Envelope { origin: Origin::CopyOf(EnvelopeId(5)), ..accepted(4) },
        Envelope { origin: Origin::Forged, ..accepted(4) },
    ];
    assert_lines(
        envelopes.iter().map(describe),
        expect![[r#"
            ✓ Accepted | term 3, matchIndex 4 | Accepted from S3 to S1: term 3, matchIndex 4 | Some(true)
            ✓ Accepted | term 3, matchIndex 0 | Accepted from S3 to S1: term 3, matchIndex 0 | Some(true)
            ✕ Rejected | term 3, logs conflict | Rejected from S3 to S1: term 3, logs conflict | Some(false)
            ✓ Accepted | term 3, matchIndex 4 | Accepted from S3 to S1: term 3, matchIndex 4. A duplicate of message #5 | Some(true)
            ✓ Accepted | term 3, matchIndex 4 | Accepted from S3 to S1: term 3, matchIndex 4. Forged | Some(true)
        "#]],
    );
}

#[test]
fn several_changed_settings_are_listed_in_script_syntax() {
    let settings = Settings { latency_min_us: 1_250, loss_percent: 5, ..Settings::default() };
    let change = cluster::SettingsChange { before: Settings::default(), after: settings };
    let text = explained(vec![EventKind::Operator(OperatorEvent::Set(change.into()))]);
    expect!["Settings changed: latency 1250us..15ms, loss 5%."].assert_eq(&text);
}

#[test]
fn explanations_are_less_detailed_without_the_previous_state() {
    let became_candidate = Effect::BecameCandidate { term: 3 };
    let became_candidate =
        raft::StepEvent { rule: Rule::ElectionTimeout, effect: became_candidate };
    let text = explained(vec![
        EventKind::Server(ServerEvent::TimedOut(s(1), raft::Timer::Election)),
        EventKind::Server(ServerEvent::Effect(s(1), became_candidate)),
    ]);
    expect![
        "S1 times out and starts an election for term 3: it votes for itself and requests votes."
    ]
    .assert_eq(&text);
}

#[test]
fn a_violation_stops_the_run() {
    let violation = Violation::TwoLeaders { term: 3, first: s(1), second: s(2) };
    let text = explained(vec![EventKind::Violated(violation)]);
    expect!["Safety violated: S1 and S2 both became leader of term 3."].assert_eq(&text);
}

#[test]
fn a_full_network_is_reported() {
    let timed_out = EventKind::Server(ServerEvent::TimedOut(s(1), raft::Timer::Heartbeat));
    let full = || EventKind::Network(NetworkEvent::Overflow(s(1), Queue::Network));
    let text = explained(vec![timed_out.clone(), full()]);
    expect!["S1 cannot send a message: too many are in flight."].assert_eq(&text);
    let overflows = [Queue::Receiver, Queue::Disk]
        .map(|queue| EventKind::Network(NetworkEvent::Overflow(s(1), queue)));
    let text = overflows.map(|overflow| explained(vec![timed_out.clone(), overflow])).join("\n");
    expect![[r#"
        S1 cannot send a message: too many are waiting for a paused server.
        S1 cannot send a message: too many are waiting for its disk."#]]
    .assert_eq(&text);
    let text = explained(vec![timed_out, full(), full()]);
    expect!["S1 cannot send 2 messages: too many are in flight."].assert_eq(&text);
}

#[test]
fn a_short_label_stays_short_for_configuration_entries() {
    let members = raft::Payload::Members(raft::Configuration::joint(servers(&[1]), servers(&[2])));
    let short = |count| {
        let entry = raft::Entry { term: 3, payload: members };
        let entries = std::iter::repeat_n(entry, count).collect();
        let message =
            Message::AppendEntries(AppendEntries { term: 3, prev: at(3, 2), entries, commit: 0 });
        explain::message_label(&Texts::english(), &envelope(message, None)).short
    };
    assert_eq!([short(1), short(10), short(11)], ["C-old,new", "C-old,new +9", "C-old,new +10"]);
}

/// Returns a message's title, detail, screen reader label and outcome on one line.
fn describe(envelope: &Envelope) -> String {
    let text = explain::message_label(&Texts::english(), envelope);
    format!("{} | {} | {} | {:?}", text.title, text.detail, text.label, text.is_positive)
}

#[test]
fn pre_vote_and_timeout_now_labels() {
    let reply = |granted| Message::PreVoteReply(PreVoteReply { term: 3, granted });
    let envelopes = [
        envelope(Message::PreVote(PreVote { term: 3, last: at(4, 2) }), None),
        envelope(reply(true), None),
        envelope(reply(false), Some(Reason::LeaderAlive(s(2)))),
        envelope(Message::TimeoutNow(TimeoutNow { term: 3 }), None),
    ];
    assert_lines(
        envelopes.iter().map(describe),
        expect![[r#"
            PreVote | term 3, lastLogIndex 4, lastLogTerm 2 | PreVote from S3 to S1: term 3, lastLogIndex 4, lastLogTerm 2 | None
            ✓ Would vote | term 3 | Would vote from S3 to S1: term 3 | Some(true)
            ✕ Would not vote | term 3, S2 still leads | Would not vote from S3 to S1: term 3, S2 still leads | Some(false)
            TimeoutNow | term 3 | TimeoutNow from S3 to S1: term 3 | None
        "#]],
    );
}

#[test]
fn snapshot_labels_name_the_chunk() {
    let values = |count: usize| (0..count).map(|_| test_support::value("a")).collect();
    let chunk = |offset, count, done| {
        Message::InstallSnapshot(InstallSnapshot {
            term: 2,
            last: at(4, 2),
            configuration: Configuration::default(),
            offset,
            chunk: std::sync::Arc::new(StateMachine::of(values(count))),
            done,
        })
    };
    let reply = |received, done| {
        Message::InstallSnapshotReply(InstallSnapshotReply {
            term: 2,
            last: at(4, 2),
            received,
            done,
        })
    };
    let messages = [
        chunk(0, 8, false),
        chunk(8, 3, true),
        chunk(0, 0, true),
        reply(8, false),
        reply(11, true),
    ];
    assert_lines(
        messages.map(|message| describe(&envelope(message, None))),
        expect![[r#"
            InstallSnapshot | term 2, lastIncludedIndex 4, lastIncludedTerm 2, offset 0, done false | InstallSnapshot from S3 to S1: term 2, lastIncludedIndex 4, lastIncludedTerm 2, offset 0, done false | None
            InstallSnapshot | term 2, lastIncludedIndex 4, lastIncludedTerm 2, offset 8, done true | InstallSnapshot from S3 to S1: term 2, lastIncludedIndex 4, lastIncludedTerm 2, offset 8, done true | None
            InstallSnapshot | term 2, lastIncludedIndex 4, lastIncludedTerm 2, offset 0, done true | InstallSnapshot from S3 to S1: term 2, lastIncludedIndex 4, lastIncludedTerm 2, offset 0, done true | None
            ✓ Chunk stored | term 2, received 8 | Chunk stored from S3 to S1: term 2, received 8 | Some(true)
            ✓ Installed | term 2, received 11 | Installed from S3 to S1: term 2, received 11 | Some(true)
        "#]],
    );
}

#[test]
fn read_index_labels() {
    let reply = || Message::ReadIndexReply(ReadIndexReply { term: 2, round: 1, commit: None });
    let envelopes = [
        envelope(Message::ReadIndex(ReadIndex { term: 2, round: 1, follower: false }), None),
        envelope(reply(), None),
        envelope(reply(), Some(Reason::StaleTerm { theirs: 2, ours: 3 })),
    ];
    assert_lines(
        envelopes.iter().map(describe),
        expect![[r#"
            ReadIndex | term 2 | ReadIndex from S3 to S1: term 2 | None
            ✓ Confirmed | term 2 | Confirmed from S3 to S1: term 2 | Some(true)
            ✕ Rejected | term 2, stale term: 2 < 3 | Rejected from S3 to S1: term 2, stale term: 2 < 3 | Some(false)
        "#]],
    );
}

#[test]
fn the_descriptions_of_disabled_rules() {
    let texts = Texts::english();
    assert_lines(
        BreakableRule::ALL.map(|rule| explain::rule_sentences(&texts, rule).1),
        expect![[r#"
            Leaders and candidates now adopt a higher term but keep their role.
            Servers now vote for several candidates in the same term.
            A crash now erases a server’s term and vote.
            Half of the servers, rounded down, are now enough to elect a leader or commit an entry.
            All servers now use the same election timeout.
            Followers now append entries without checking the preceding entry.
            Followers now delete everything after prevLogIndex, even without a conflict.
            Servers now vote without comparing logs.
            Leaders now commit entries from older terms by counting replicas.
            The cluster now switches directly to the new members.
            A retried command can now be applied more than once.
            Servers now answer reads from their local state, which may be stale.
            A new leader now serves reads from a commitIndex that may be stale.
            A crash now erases a server’s log.
            A new leader can now change the members while an earlier leader’s change is unresolved.
        "#]],
    );
}

#[test]
fn every_breakable_rule_has_a_name_and_two_sentences() {
    let texts = Texts::english();
    for rule in BreakableRule::ALL {
        let name = explain::rule_name(&texts, rule);
        assert_filled(&name);
        assert!(name.chars().count() <= 56, "{name:?}");
        let (requirement, instead) = explain::rule_sentences(&texts, rule);
        assert_sentence(&requirement);
        assert_sentence(&instead);
        assert_sentence(&explained(vec![EventKind::Operator(OperatorEvent::Broken(rule))]));
        assert_sentence(&explained(vec![EventKind::Operator(OperatorEvent::Restored(rule))]));
    }
}

#[test]
fn tasks_refer_to_rules_by_display_name() {
    let texts = Texts::english();
    for rule in BreakableRule::ALL {
        let name = explain::rule_name(&texts, rule);
        for command in [Command::Break(rule), Command::Restore(rule)] {
            let asked = task::sentence(&texts, &Instruction::apply(command));
            assert!(asked.contains(&name), "{asked}");
        }
    }
}
