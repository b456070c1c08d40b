//! Rejected commands and their reasons. A rejected command changes nothing.

use cluster::{Cluster, Command, EnvelopeId, Rejection, Settings, SettingsError};
use raft::{BreakableRule, ChangeRejection, Config, ConfigError, MAX_PIPELINE, TransferRejection};
use test_support::harness::TestCluster;
use test_support::{granted, joint, persistent_state, request, s, servers, value};

#[test]
fn commands_on_an_unknown_server() {
    let mut sim = TestCluster::new(3);
    let absent = s(4);
    for command in [
        Command::Boot(absent, persistent_state(0, None, &[])),
        Command::Timeout(absent),
        Command::SetTimer(absent, 1),
        Command::Heartbeat(absent),
        Command::Request(Some(absent), value("x")),
        Command::Forge(absent, s(1), granted(1)),
        Command::Forge(s(1), absent, granted(1)),
        Command::Crash(absent),
        Command::Restart(absent),
        Command::Pause(absent),
        Command::Resume(absent),
        Command::Split(vec![servers(&[1, 4])]),
        Command::Cut(s(1), absent),
        Command::Cut(absent, s(1)),
        Command::HealLink(absent, s(1)),
    ] {
        sim.assert_rejected(command, Rejection::NoSuchServer(absent));
    }
}

#[test]
fn commands_on_an_unknown_message() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    let gone = sim.envelope(1, 2);
    sim.apply(Command::Drop(gone));
    for id in [gone, EnvelopeId(0), EnvelopeId(u64::MAX)] {
        for command in [Command::Deliver(id), Command::Drop(id), Command::Duplicate(id)] {
            sim.assert_rejected(command, Rejection::NoSuchEnvelope(id));
        }
    }
}

#[test]
fn commands_on_a_crashed_server() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.crash(&[1]);
    for command in [
        Command::Crash(s(1)),
        Command::Pause(s(1)),
        Command::Timeout(s(1)),
        Command::SetTimer(s(1), 1_000),
        Command::Heartbeat(s(1)),
        Command::Request(Some(s(1)), value("x")),
    ] {
        sim.assert_rejected(command, Rejection::IsCrashed(s(1)));
    }
    sim.assert_rejected(Command::Resume(s(1)), Rejection::IsNotPaused(s(1)));
}

#[test]
fn commands_on_a_paused_server() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(2)));
    sim.apply(Command::Pause(s(1)));
    for command in [
        Command::Pause(s(1)),
        Command::Timeout(s(1)),
        Command::SetTimer(s(1), 1_000),
        Command::Heartbeat(s(1)),
        Command::Request(Some(s(1)), value("x")),
    ] {
        sim.assert_rejected(command, Rejection::IsPaused(s(1)));
    }
    let envelope = sim.envelope(2, 1);
    sim.assert_rejected(Command::Deliver(envelope), Rejection::ReceiverPaused(envelope, s(1)));
    sim.assert_rejected(Command::Restart(s(1)), Rejection::IsNotCrashed(s(1)));
    sim.apply(Command::Crash(s(1)));
}

#[test]
fn commands_on_a_running_follower() {
    let mut sim = TestCluster::new(3);
    sim.assert_rejected(Command::Restart(s(1)), Rejection::IsNotCrashed(s(1)));
    sim.assert_rejected(Command::Resume(s(1)), Rejection::IsNotPaused(s(1)));
    sim.assert_rejected(Command::Heartbeat(s(1)), Rejection::IsNotLeader(s(1)));
    sim.assert_rejected(request("x"), Rejection::NoLeader);
}

#[test]
fn timer_commands_on_a_leader() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.assert_rejected(Command::Timeout(s(1)), Rejection::IsLeader(s(1)));
    sim.assert_rejected(Command::SetTimer(s(1), 1_000), Rejection::IsLeader(s(1)));
}

#[test]
fn boot_after_the_run_has_started() {
    let boot = Command::Boot(s(1), persistent_state(1, None, &[]));
    let mut sim = TestCluster::new(3);
    sim.apply(boot.clone());
    sim.apply(boot.clone());
    let mut later = sim.clone();
    later.apply(Command::Run(1));
    later.assert_rejected(boot.clone(), Rejection::AlreadyRunning);
    sim.apply(Command::Timeout(s(2)));
    sim.assert_rejected(boot, Rejection::AlreadyRunning);
}

#[test]
fn boot_with_an_impossible_state() {
    let mut sim = TestCluster::new(3);
    for impossible in [
        persistent_state(1, None, &[2]),
        persistent_state(3, None, &[2, 1]),
        persistent_state(3, None, &[0, 1]),
        persistent_state(3, Some(4), &[]),
    ] {
        sim.assert_rejected(Command::Boot(s(1), impossible), Rejection::ImpossibleState);
    }
    for possible in [
        persistent_state(2, Some(3), &[1, 1, 2]),
        persistent_state(0, None, &[]),
        persistent_state(5, Some(1), &[]),
    ] {
        sim.apply(Command::Boot(s(1), possible));
    }
}

#[test]
fn invalid_partitions_and_cuts() {
    let mut sim = TestCluster::new(5);
    for (sides, rejection) in [
        (vec![], Rejection::OneSideOnly),
        (vec![servers(&[])], Rejection::OneSideOnly),
        (vec![servers(&[1, 2, 3, 4, 5])], Rejection::OneSideOnly),
        (vec![servers(&[1, 2]), servers(&[2, 3])], Rejection::OnTwoSides(s(2))),
    ] {
        sim.assert_rejected(Command::Split(sides), rejection);
    }
    sim.assert_rejected(Command::Heal, Rejection::NothingToHeal);
    sim.assert_rejected(Command::Cut(s(1), s(1)), Rejection::AlreadyCut);
    sim.apply(Command::Cut(s(1), s(2)));
    sim.assert_rejected(Command::Cut(s(1), s(2)), Rejection::AlreadyCut);
    sim.assert_rejected(Command::HealLink(s(2), s(1)), Rejection::IsNotCut);
    sim.apply(Command::Cut(s(2), s(1)));
    sim.apply(Command::Heal);
}

#[test]
fn invalid_settings() {
    let defaults = Settings::default();
    let raft = |config: Config| Settings { raft: config, ..defaults };
    let config = Config::default();
    let cases = [
        (Settings { servers: 0, ..defaults }, SettingsError::Servers),
        (Settings { servers: 10, ..defaults }, SettingsError::Servers),
        (Settings { latency_min_us: 20_000, ..defaults }, SettingsError::LatencyReversed),
        (Settings { latency_max_us: 10_000_001, ..defaults }, SettingsError::LatencyRange),
        (Settings { loss_percent: 101, ..defaults }, SettingsError::Percent),
        (Settings { duplication_percent: 101, ..defaults }, SettingsError::Percent),
        (
            raft(Config { election_timeout_min_us: 400_000, ..config }),
            ConfigError::ElectionTimeoutReversed.into(),
        ),
        (
            raft(Config { election_timeout_min_us: 0, ..config }),
            ConfigError::ElectionTimeoutRange.into(),
        ),
        (
            raft(Config { election_timeout_max_us: 60_000_001, ..config }),
            ConfigError::ElectionTimeoutRange.into(),
        ),
        (raft(Config { heartbeat_us: 999, ..config }), ConfigError::HeartbeatRange.into()),
        (raft(Config { heartbeat_us: u64::MAX, ..config }), ConfigError::HeartbeatRange.into()),
        (raft(Config { retry_us: 0, ..config }), ConfigError::RetryRange.into()),
        (raft(Config { max_entries: 0, ..config }), ConfigError::NoEntries.into()),
        (raft(Config { pipeline: 0, ..config }), ConfigError::PipelineRange.into()),
        (raft(Config { pipeline: MAX_PIPELINE + 1, ..config }), ConfigError::PipelineRange.into()),
        (raft(Config { snapshot_at: Some(0), ..config }), ConfigError::NothingToSnapshot.into()),
        (raft(Config { snapshot_chunk: 0, ..config }), ConfigError::EmptyChunk.into()),
        (Settings { client_retry_us: Some(999), ..defaults }, SettingsError::ClientRetryRange),
        (Settings { client_retry_us: Some(u64::MAX), ..defaults }, SettingsError::ClientRetryRange),
    ];
    for (settings, error) in cases {
        assert_eq!(Cluster::new(settings).err(), Some(error));
        if (1..=9).contains(&settings.servers) {
            TestCluster::new(3).assert_rejected(Command::set(settings), Rejection::Settings(error));
        }
    }
}

#[test]
fn time_and_timers_out_of_range() {
    let mut sim = TestCluster::new(3);
    sim.run(1_000);
    sim.assert_rejected(Command::Run(999), Rejection::TimeInPast);
    sim.assert_rejected(Command::Run(u64::MAX), Rejection::TimeTooLong);
    sim.assert_rejected(Command::SetTimer(s(1), 60_000_001), Rejection::TimerTooLong);
    sim.apply(Command::SetTimer(s(1), 60_000_000));
}

#[test]
fn a_step_when_nothing_can_happen() {
    let mut sim = TestCluster::new(3);
    sim.crash(&[1, 2]);
    sim.apply(Command::Pause(s(3)));
    sim.assert_rejected(Command::Step, Rejection::NothingCanHappen);
    sim.run(1_000_000);
}

#[test]
fn timer_commands_on_a_non_voter() {
    let mut sim = TestCluster::in_hold_mode(2);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.settle();
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    sim.assert_rejected(Command::Timeout(s(3)), Rejection::NotAVoter(s(3)));
    sim.assert_rejected(Command::SetTimer(s(3), 1_000), Rejection::NotAVoter(s(3)));
}

#[test]
fn a_snapshot_with_nothing_to_compact() {
    let mut sim = TestCluster::in_hold_mode(1);
    sim.assert_rejected(Command::TakeSnapshot(s(1)), Rejection::NothingToCompact(s(1)));
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.apply(Command::TakeSnapshot(s(1)));
    sim.assert_rejected(Command::TakeSnapshot(s(1)), Rejection::NothingToCompact(s(1)));
    sim.crash(&[1]);
    sim.assert_rejected(Command::TakeSnapshot(s(1)), Rejection::IsCrashed(s(1)));
}

#[test]
fn disabling_or_restoring_a_rule_twice() {
    let mut sim = TestCluster::new(1);
    for rule in BreakableRule::ALL {
        sim.assert_rejected(Command::Restore(rule), Rejection::IsNotBroken(rule));
        sim.apply(Command::Break(rule));
        sim.assert_rejected(Command::Break(rule), Rejection::IsBroken(rule));
        sim.apply(Command::set(Settings { loss_percent: 1, ..Settings::default() }));
        assert!(sim.cluster.settings().raft.broken.contains(rule), "new settings keep it");
        sim.apply(Command::Restore(rule));
    }
    assert!(sim.cluster.settings().raft.broken.is_empty());
}

#[test]
fn rejections_have_readable_messages() {
    let rejections = [
        Rejection::Settings(SettingsError::Servers),
        Rejection::Settings(SettingsError::Raft(ConfigError::RetryRange)),
        Rejection::NoSuchServer(s(7)),
        Rejection::NoSuchEnvelope(EnvelopeId(12)),
        Rejection::AlreadyRunning,
        Rejection::IsCrashed(s(1)),
        Rejection::TooManyEnvelopes,
        Rejection::LogFull(s(2)),
        Rejection::TermTooHigh,
        Rejection::TimeTooLong,
        Rejection::TooManyEvents,
        Rejection::OnTwoSides(s(3)),
        Rejection::SplitVoteAlone,
        Rejection::SplitVotePreVote,
        Rejection::IndexTooHigh,
        Rejection::NotAVoter(s(4)),
        Rejection::Change(ChangeRejection::CatchingUp(servers(&[6]))),
        Rejection::Change(ChangeRejection::NotCommitted(joint(&[1, 2], &[2, 5]))),
        Rejection::NextServer(s(8)),
        Rejection::Transfer(s(1), TransferRejection::InProgress(s(9))),
        Rejection::NothingToCompact(s(1)),
        Rejection::NoConfiguration(s(4)),
        Rejection::IsBroken(BreakableRule::VoteOnce),
        Rejection::IsNotBroken(BreakableRule::VoteOnce),
        Rejection::TooManyClients,
    ];
    let texts: String = rejections.iter().map(|rejection| format!("{rejection}\n")).collect();
    expect_test::expect![[r#"
        a cluster must have 1 to 9 servers
        the retry interval must be 1 ms to 60 s
        server S7 does not exist
        message #12 is not in flight
        boot is only allowed before the first event
        S1 is crashed
        at most 1000 messages can be in flight
        the log of S2 has reached the limit of 10000 entries
        a term cannot exceed 1000000
        the clock cannot advance past 24 h
        more than 1000000 events in one `run` command
        S3 cannot be on two sides of a partition
        cannot split the vote: a single server is its own majority
        cannot split the vote while pre-vote is on and there is a leader: crash it first
        an index cannot exceed 100000
        S4 is not a voter and cannot start an election
        another membership change is in progress: wait for S6 to catch up, or cancel it by requesting the current members
        another membership change is in progress: S1 S2 / S2 S5 is not committed yet
        the next new server must be S8
        S1 cannot transfer leadership: a transfer to S9 is already in progress
        S1 has no applied entries to compact
        S4 cannot take a snapshot: it knows no configuration for its applied entries yet
        the rule vote-once is already disabled
        the rule vote-once is not disabled
        at most 1000 client requests can be pending
    "#]].assert_eq(&texts);
}
