//! Fuzzes the cluster with arbitrary commands, including forged messages and impossible persistent
//! states. Nothing may panic, and a rejected command must change nothing.

use cluster::{ClockDrifts, Command, EnvelopeId, MAX_TERM, Rejection, ServerLatencies, Settings};
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{BreakableRule, Config, LearnerChange, Persistent, ServerId, ServerSet, Term};
use test_support::messages::MessageFields;
use test_support::schedule::{RandomAction, schedules};
use test_support::{s, value};

use super::cases;

/// Generates mostly small numbers, which expose the most bugs, and some extreme ones.
fn number() -> impl Strategy<Value = u64> {
    prop_oneof![6 => 0..8_u64, 1 => Just(MAX_TERM), 1 => Just(u64::MAX), 1 => any::<u64>()]
}

fn term() -> impl Strategy<Value = Term> {
    prop_oneof![8 => 0..6_u64, 1 => number()]
}

fn server() -> impl Strategy<Value = ServerId> {
    (1..=9_usize).prop_map(s)
}

fn group() -> impl Strategy<Value = ServerSet> {
    vec(server(), 0..5).prop_map(|servers| servers.into_iter().collect())
}

const FIELDS: MessageFields = MessageFields {
    term: || term().boxed(),
    number: || number().boxed(),
    group: || group().boxed(),
    value: || Just(value("x")).boxed(),
};

fn persistent() -> impl Strategy<Value = Persistent> {
    (term(), prop::option::of(server()), FIELDS.entries()).prop_map(
        |(current_term, voted_for, log)| Persistent {
            current_term,
            voted_for,
            log: log.into_iter().collect(),
            snapshot: None,
        },
    )
}

fn settings() -> impl Strategy<Value = Settings> {
    let times = || prop_oneof![4 => 0..400_000_u64, 1 => number()];
    (times(), times(), times(), times(), times(), times(), any::<(u8, u8, u8)>()).prop_map(
        |(min, max, heartbeat_us, retry_us, latency_min_us, latency_max_us, bytes)| Settings {
            servers: 3,
            seed: 0,
            raft: Config {
                election_timeout_min_us: min,
                election_timeout_max_us: max,
                heartbeat_us,
                retry_us,
                max_entries: usize::from(bytes.0),
                no_op: bytes.0 % 2 == 0,
                pre_vote: bytes.0 % 3 == 0,
                check_quorum: bytes.0 % 5 == 0,
                leader_stickiness: bytes.0 % 11 != 0,
                back_up_by_terms: bytes.1 % 2 == 0,
                pipeline: usize::from(bytes.1 % 20),
                single_server_changes: bytes.2 % 2 == 1,
                snapshot_at: bytes.0.is_multiple_of(7).then_some(usize::from(bytes.0)),
                snapshot_chunk: usize::from(bytes.0),
                ..Config::default()
            },
            latency_min_us,
            latency_max_us,
            server_latencies: ServerLatencies::default()
                .with(s(3), bytes.2.is_multiple_of(3).then_some((retry_us, heartbeat_us))),
            loss_percent: bytes.1,
            duplication_percent: bytes.2,
            client_retry_us: bytes.1.is_multiple_of(2).then_some(retry_us),
            disk_us: bytes.2.is_multiple_of(2).then_some((min / 4, max / 4)),
            disk_lies: ServerSet::first(usize::from(bytes.2 % 4)),
            clocks: ClockDrifts::default().with(s(2), bytes.2.cast_signed()),
        },
    )
}

fn command() -> impl Strategy<Value = Command> {
    let envelope = || number().prop_map(EnvelopeId);
    let rule = || proptest::sample::select(BreakableRule::ALL.to_vec());
    prop_oneof![
        20 => (server(), server(), FIELDS.message())
            .prop_map(|(from, to, message)| Command::Forge(from, to, message)),
        6 => (server(), persistent())
            .prop_map(|(server, persistent)| Command::Boot(server, persistent)),
        1 => settings().prop_map(Command::set),
        1 => number().prop_map(Command::Run),
        1 => (server(), number()).prop_map(|(server, in_us)| Command::SetTimer(server, in_us)),
        1 => envelope().prop_map(Command::Deliver),
        1 => envelope().prop_map(Command::Drop),
        1 => envelope().prop_map(Command::Duplicate),
        1 => vec(group(), 0..4).prop_map(Command::Split),
        1 => (server(), server()).prop_map(|(from, to)| Command::Cut(from, to)),
        1 => (server(), server()).prop_map(|(from, to)| Command::HealLink(from, to)),
        1 => server().prop_map(Command::Timeout),
        1 => Just(Command::SplitVote),
        1 => prop::option::of(server()).prop_map(Command::Read),
        1 => server().prop_map(Command::FollowerRead),
        3 => group().prop_map(Command::ChangeMembers),
        3 => (prop::sample::select(LearnerChange::ALL.to_vec()), server())
            .prop_map(|(change, id)| Command::ChangeLearner(change, id)),
        2 => server().prop_map(Command::TakeSnapshot),
        1 => (server(), server()).prop_map(|(from, to)| Command::Transfer(from, to)),
        1 => rule().prop_map(Command::Break),
        1 => rule().prop_map(Command::Restore),
        1 => server().prop_map(Command::Wipe),
        1 => server().prop_map(Command::FailWrite),
        1 => server().prop_map(Command::FinishWrite),
        1 => server().prop_map(Command::Crash),
        1 => server().prop_map(Command::Restart),
        1 => server().prop_map(Command::Pause),
        1 => server().prop_map(Command::Resume),
        1 => server().prop_map(Command::Heartbeat),
        1 => prop::option::of(server()).prop_map(|to| Command::Request(to, value("x"))),
        1 => prop::sample::select(vec![Command::Step, Command::Hold, Command::Flow, Command::Heal]),
    ]
}

#[derive(Clone, Debug)]
enum FuzzInput {
    Command(Command),
    Scheduled(usize),
}

fn fuzz_input() -> impl Strategy<Value = FuzzInput> {
    prop_oneof![
        command().prop_map(FuzzInput::Command),
        (0..1_000_usize).prop_map(FuzzInput::Scheduled)
    ]
}

proptest! {
    #![proptest_config(cases(800))]

    #[test]
    fn nothing_panics_and_rejected_commands_change_nothing(
        schedule in schedules(10..40),
        states in vec((server(), persistent()), 0..9),
        inputs in vec(fuzz_input(), 20..150),
    ) {
        let mut cluster = schedule.cluster();
        let mut events = Vec::new();
        let boots = states.into_iter().map(|(server, state)| Command::Boot(server, state));
        let inputs = boots.map(FuzzInput::Command).chain(inputs);
        for input in inputs {
            match input {
                FuzzInput::Scheduled(number) => {
                    let action: &RandomAction = &schedule.actions[number % schedule.actions.len()];
                    action.apply(&mut cluster, &mut events, &mut |_, _| {});
                }
                FuzzInput::Command(command) => {
                    // Skip long runs: a day of 1 ms heartbeats would take too long.
                    if matches!(command, Command::Run(until) if until > cluster.now() + 1_000_000) {
                        continue;
                    }
                    let before = (cluster.clone(), events.len());
                    if let Err(rejection) = cluster.apply(&command, &mut events) {
                        prop_assert_ne!(rejection, Rejection::TooManyEvents);
                        prop_assert!(before == (cluster.clone(), events.len()), "{:?}", command);
                    }
                }
            }
            // Every event can be formatted.
            for event in events.drain(..) {
                let text = format!("{event:?}");
                prop_assert!(!text.is_empty());
            }
        }
    }
}
