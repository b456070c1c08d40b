//! Tests that a simulation replays identically after its commands are copied as a script.

use cluster::{Cluster, Command, EnvelopeId, Event, Settings};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use raft::{
    BreakableRule, Config, LearnerChange, Message, RequestVoteReply, ServerId, ServerSet, Value,
};
use script::{Runner, copy, parse};
use test_support::cases::cases;

fn server() -> impl Strategy<Value = ServerId> {
    (1..=5_usize).prop_filter_map("a server", ServerId::new)
}

fn settings() -> impl Strategy<Value = Settings> {
    let basic = (1..=5_usize, any::<u64>(), 10_000..90_000_u64, 0..60_u8, any::<bool>());
    let more = (
        any::<bool>(),
        any::<bool>(),
        option::of(1..4_usize),
        option::of(100_000..400_000_u64),
        vec(rule(), 0..3),
    );
    (basic, more).prop_map(|((servers, seed, heartbeat_us, loss_percent, no_op), more)| {
        let (pre_vote, check_quorum, snapshot_at, client_retry_us, broken) = more;
        let broken = broken.into_iter().collect();
        let raft = Config {
            heartbeat_us,
            no_op,
            pre_vote,
            check_quorum,
            snapshot_at,
            broken,
            ..Config::default()
        };
        Settings { servers, seed, loss_percent, raft, client_retry_us, ..Settings::default() }
    })
}

fn rule() -> impl Strategy<Value = BreakableRule> {
    select(BreakableRule::ALL.to_vec())
}

fn group() -> impl Strategy<Value = ServerSet> {
    vec((1..=6_usize).prop_filter_map("a server", ServerId::new), 1..5)
        .prop_map(|servers| servers.into_iter().collect())
}

fn envelope() -> impl Strategy<Value = EnvelopeId> {
    (1..40_u64).prop_map(EnvelopeId)
}

/// Generates any command that the page can issue. `Run` holds a duration here, not an end time.
fn any_command() -> impl Strategy<Value = Command> {
    let forged = |term, granted| Message::RequestVoteReply(RequestVoteReply { term, granted });
    prop_oneof![
        Just(Command::Hold),
        Just(Command::Flow),
        Just(Command::SplitVote),
        Just(Command::Heal),
        settings().prop_map(Command::set),
        (0..400_000_u64).prop_map(Command::Run),
        Just(Command::Step),
        Just(Command::Step),
        Just(Command::Step),
        server().prop_map(Command::Timeout),
        (server(), 0..100_000_u64).prop_map(|(server, time)| Command::SetTimer(server, time)),
        server().prop_map(Command::Heartbeat),
        (option::of(server()), "[a-z]").prop_filter_map("a value", |(server, text)| {
            Value::new(&text).ok().map(|value| Command::Request(server, value))
        }),
        envelope().prop_map(Command::Deliver),
        envelope().prop_map(Command::Drop),
        envelope().prop_map(Command::Duplicate),
        (server(), server(), 1..4_u64, any::<bool>()).prop_map(move |(from, to, term, granted)| {
            Command::Forge(from, to, forged(term, granted))
        }),
        server().prop_map(Command::Crash),
        server().prop_map(Command::Restart),
        server().prop_map(Command::Pause),
        server().prop_map(Command::Resume),
        (server(), server()).prop_map(|(a, b)| Command::Split(vec![
            ServerSet::from_iter([a]),
            ServerSet::from_iter([b])
        ])),
        (server(), server()).prop_map(|(from, to)| Command::Cut(from, to)),
        (server(), server()).prop_map(|(from, to)| Command::HealLink(from, to)),
        option::of(server()).prop_map(Command::Read),
        group().prop_map(Command::ChangeMembers),
        (select(LearnerChange::ALL.to_vec()), server())
            .prop_map(|(change, server)| Command::ChangeLearner(change, server)),
        server().prop_map(Command::TakeSnapshot),
        (server(), server()).prop_map(|(from, to)| Command::Transfer(from, to)),
        rule().prop_map(Command::Break),
        rule().prop_map(Command::Restore),
    ]
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn a_copied_script_replays_the_run(
        settings in settings(), commands in vec(any_command(), 1..60),
    ) {
        let mut cluster = Cluster::new(settings).expect("the settings are valid");
        let mut original: Vec<Event> = Vec::new();
        let mut script = copy::preamble(&settings);
        // Start the clock first. Otherwise a `set` line would choose new election timeouts in the
        // copy.
        let first = Command::Run(1);
        for command in std::iter::once(first).chain(commands) {
            let command = match command {
                Command::Run(time) => Command::Run(cluster.now() + time),
                command => command,
            };
            let before = cluster.clone();
            if cluster.apply(&command, &mut original).is_ok() {
                script.extend(copy::lines(&command, before.settings(), before.now()));
            }
        }
        let text: String = script.iter().map(|command| format!("{command}\n")).collect();
        let mut runner = Runner::new();
        let mut replayed = Vec::new();
        for line in &parse(&text).expect("the printed script parses").lines {
            runner.run_line(line, &mut replayed).unwrap_or_else(|error| panic!("{error}\n{text}"));
        }
        prop_assert_eq!(runner.cluster(), &cluster, "{}", text);
        if !text.contains("set ") && settings.raft.broken.is_empty() {
            prop_assert_eq!(replayed, original);
        }
    }
}
