//! The texts for every kind of rejection, violation, loss and message.

use cluster::{
    ClientAnswer, Command, Envelope, EnvelopeId, EventKind, Fate, Loss, NetworkEvent,
    OperatorEvent, Origin, Property, Refusal, ServerEvent, Settings, SettingsError, Violation,
};
use expect_test::expect;
use explain::task;
use raft::{
    self, AppendEntries, BreakableRule, ChangeRefusal, ClientId, ClientSession, ConfigError,
    Configuration, Effect, InstallSnapshot, InstallSnapshotReply, Message, MessageKind, PreVote,
    PreVoteReply, ReadIndex, ReadIndexReply, Reason, RequestVoteReply, Rule, StateMachine,
    TimeoutNow, TransferRefusal,
};
use script::Instruction;
use test_support::{at, rejected, request_vote, s, servers, value};
use text::Texts;

use super::support::{assert_filled, assert_lines, assert_sentence};

/// Returns one rejection of every kind. The exhaustive `match` forces new kinds to be added here.
#[expect(clippy::too_many_lines, reason = "one arm per variant")]
fn rejections() -> Vec<Refusal> {
    let number = |refusal: &Refusal| match refusal {
        Refusal::Settings(_) => 0,
        Refusal::NoSuchServer(_) => 1,
        Refusal::NoSuchEnvelope(_) => 2,
        Refusal::Stopped(_) => 3,
        Refusal::AlreadyRunning => 4,
        Refusal::IsCrashed(_) => 5,
        Refusal::IsNotCrashed(_) => 6,
        Refusal::IsPaused(_) => 7,
        Refusal::IsNotPaused(_) => 8,
        Refusal::IsLeader(_) => 9,
        Refusal::IsNotLeader(_) => 10,
        Refusal::NoLeader => 11,
        Refusal::ReceiverPaused(..) => 12,
        Refusal::HeldBack(_) => 13,
        Refusal::TooManyEnvelopes => 14,
        Refusal::LogFull(_) => 15,
        Refusal::TermTooHigh => 16,
        Refusal::IndexTooHigh => 17,
        Refusal::ImpossibleState => 18,
        Refusal::TimerTooLong => 19,
        Refusal::TimeGoesOnlyForward => 20,
        Refusal::TimeTooLong => 21,
        Refusal::TooManyEvents => 22,
        Refusal::NothingCanHappen => 23,
        Refusal::NothingToHeal => 24,
        Refusal::OneSideOnly => 25,
        Refusal::OnTwoSides(_) => 26,
        Refusal::AlreadyCut => 27,
        Refusal::SplitVoteAlone => 28,
        Refusal::SplitVoteNoMajority => 29,
        Refusal::SplitVoteNoCandidate => 30,
        Refusal::SplitVotePreVote => 31,
        Refusal::SplitVoteUnderWay => 32,
        Refusal::NotAVoter(_) => 33,
        Refusal::Change(ChangeRefusal::NotLeader) => 34,
        Refusal::Change(ChangeRefusal::NoMembers) => 35,
        Refusal::Change(ChangeRefusal::NoChange) => 36,
        Refusal::Change(ChangeRefusal::CatchingUp(_)) => 37,
        Refusal::Change(ChangeRefusal::NotCommitted(_)) => 38,
        Refusal::NextServer(_) => 39,
        Refusal::Transfer(_, TransferRefusal::NotLeader) => 40,
        Refusal::Transfer(_, TransferRefusal::ToItself) => 41,
        Refusal::Transfer(_, TransferRefusal::NotAVoter(_)) => 42,
        Refusal::Transfer(_, TransferRefusal::UnderWay(_)) => 43,
        Refusal::NothingToCompact(_) => 44,
        Refusal::IsBroken(_) => 45,
        Refusal::IsNotBroken(_) => 46,
        Refusal::TooManyClients => 47,
        Refusal::IsNotCut => 48,
        Refusal::Change(ChangeRefusal::HandingOver(_)) => 49,
        Refusal::NotWriting(_) => 50,
        Refusal::WillFailToWrite(_) => 51,
        Refusal::DiskLies(_) => 52,
        Refusal::Change(ChangeRefusal::Votes(_)) => 53,
        Refusal::Change(ChangeRefusal::HasNoVote(_)) => 54,
        Refusal::Change(ChangeRefusal::IsNoLearner(_)) => 55,
        Refusal::Change(ChangeRefusal::SeveralServers(_)) => 56,
        Refusal::Change(ChangeRefusal::NothingCommitted(_)) => 57,
    };
    let all = vec![
        Refusal::Settings(SettingsError::Servers),
        Refusal::NoSuchServer(s(9)),
        Refusal::NoSuchEnvelope(EnvelopeId(12)),
        Refusal::Stopped(Property::LogMatching),
        Refusal::AlreadyRunning,
        Refusal::IsCrashed(s(1)),
        Refusal::IsNotCrashed(s(1)),
        Refusal::IsPaused(s(1)),
        Refusal::IsNotPaused(s(1)),
        Refusal::IsLeader(s(1)),
        Refusal::IsNotLeader(s(1)),
        Refusal::NoLeader,
        Refusal::ReceiverPaused(EnvelopeId(12), s(2)),
        Refusal::HeldBack(EnvelopeId(12)),
        Refusal::TooManyEnvelopes,
        Refusal::LogFull(s(1)),
        Refusal::TermTooHigh,
        Refusal::IndexTooHigh,
        Refusal::ImpossibleState,
        Refusal::TimerTooLong,
        Refusal::TimeGoesOnlyForward,
        Refusal::TimeTooLong,
        Refusal::TooManyEvents,
        Refusal::NothingCanHappen,
        Refusal::NothingToHeal,
        Refusal::OneSideOnly,
        Refusal::OnTwoSides(s(3)),
        Refusal::AlreadyCut,
        Refusal::SplitVoteAlone,
        Refusal::SplitVoteNoMajority,
        Refusal::SplitVoteNoCandidate,
        Refusal::SplitVotePreVote,
        Refusal::SplitVoteUnderWay,
        Refusal::NotAVoter(s(4)),
        Refusal::Change(ChangeRefusal::NotLeader),
        Refusal::Change(ChangeRefusal::NoMembers),
        Refusal::Change(ChangeRefusal::NoChange),
        Refusal::Change(ChangeRefusal::CatchingUp([s(4), s(5)].into_iter().collect())),
        Refusal::Change(ChangeRefusal::NotCommitted(Configuration::default())),
        Refusal::NextServer(s(6)),
        Refusal::Transfer(s(1), TransferRefusal::NotLeader),
        Refusal::Transfer(s(1), TransferRefusal::ToItself),
        Refusal::Transfer(s(1), TransferRefusal::NotAVoter(s(4))),
        Refusal::Transfer(s(1), TransferRefusal::UnderWay(s(2))),
        Refusal::NothingToCompact(s(1)),
        Refusal::IsBroken(BreakableRule::Majority),
        Refusal::IsNotBroken(BreakableRule::Majority),
        Refusal::TooManyClients,
        Refusal::IsNotCut,
        Refusal::Change(ChangeRefusal::HandingOver(s(2))),
        Refusal::NotWriting(s(1)),
        Refusal::WillFailToWrite(s(1)),
        Refusal::DiskLies(s(1)),
        Refusal::Change(ChangeRefusal::Votes(s(2))),
        Refusal::Change(ChangeRefusal::HasNoVote(s(2))),
        Refusal::Change(ChangeRefusal::IsNoLearner(s(2))),
        Refusal::Change(ChangeRefusal::SeveralServers([s(4), s(5)].into_iter().collect())),
        Refusal::Change(ChangeRefusal::NothingCommitted(2)),
    ];
    assert!(all.iter().map(number).eq(0..=57));
    all
}

#[test]
fn every_rejection_is_a_sentence() {
    let texts = Texts::english();
    for refusal in rejections() {
        assert_sentence(&explain::rejection(&texts, &refusal));
    }
    let paused = Refusal::ReceiverPaused(EnvelopeId(12), s(2));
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
        assert_sentence(&explain::rejection(&texts, &Refusal::Settings(error)));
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
            answer: ClientAnswer { server: first, at: 310_000, to_read: true, index: 2 },
            known: ClientAnswer { server: second, at: 290_000, to_read: false, index: 3 },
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
    let losses = [Loss::ByChance, Loss::AtWall, Loss::ReceiverCrashed, Loss::Dropped];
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
        Reason::LeadsItself => 8,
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
        Reason::LeadsItself,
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
            (request_vote(2, at(3, 2)), Effect::Refused { from, kind, reason }),
            (rejected(2), Effect::Ignored { from, kind, reason }),
        ] {
            let acted = raft::StepEvent { rule: Rule::LateReply, effect };
            let delivered =
                EventKind::Network(NetworkEvent::Delivered(envelope(message, None).into()));
            assert_sentence(&explained(vec![
                delivered,
                EventKind::Server(ServerEvent::Acted(s(1), acted)),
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
fn settings_are_shown_in_milliseconds() {
    let settings = Settings { latency_min_us: 1_250, loss_percent: 5, ..Settings::default() };
    let text = explained(vec![EventKind::Operator(OperatorEvent::Set(settings.into()))]);
    expect!["Settings changed: election timeout 150–300 ms, heartbeat 50 ms, latency 1.25–15 ms, 5% loss, 0% duplication."].assert_eq(&text);
}

#[test]
fn explanations_are_less_detailed_without_the_previous_state() {
    let became_candidate = Effect::BecameCandidate { term: 3 };
    let became_candidate =
        raft::StepEvent { rule: Rule::ElectionTimeout, effect: became_candidate };
    let text = explained(vec![
        EventKind::Server(ServerEvent::TimedOut(s(1), raft::Timer::Election)),
        EventKind::Server(ServerEvent::Acted(s(1), became_candidate)),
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
    let full = || EventKind::Network(NetworkEvent::NoRoom(s(1)));
    let text = explained(vec![timed_out.clone(), full()]);
    expect!["S1 cannot send a message: too many are in flight."].assert_eq(&text);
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
        assert_sentence(&explained(vec![EventKind::Operator(OperatorEvent::Mended(rule))]));
    }
}

#[test]
fn tasks_refer_to_rules_by_display_name() {
    let texts = Texts::english();
    for rule in BreakableRule::ALL {
        let name = explain::rule_name(&texts, rule);
        for command in [Command::Break(rule), Command::Mend(rule)] {
            let asked = task::sentence(&texts, &Instruction::apply(command));
            assert!(asked.contains(&name), "{asked}");
        }
    }
}
