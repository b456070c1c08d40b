//! Tests that every script instruction prints as a line that parses back to the same instruction,
//! and that its button, undo and task labels have no unfilled placeholder.

use cluster::{Command, Deviation, EnvelopeId, NodeState, Property};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use raft::{
    BreakableRule, LearnerChange, MessageKind, Persistent, RoleKind, ServerId, ServerSet, Value,
};
use script::commands::{button_label, task_text, undo_label};
use script::{
    Comparison, Condition, Conditions, Fact, Field, Instruction, MessageFilter, MessageOp, Number,
    Selector, Setting, parse_line,
};
use test_support::cases::cases;
use test_support::messages::MessageFields;

fn server() -> impl Strategy<Value = ServerId> {
    (1..=9_usize).prop_filter_map("a server", ServerId::new)
}

fn servers() -> impl Strategy<Value = Vec<ServerId>> {
    vec(server(), 1..5)
}

fn group() -> impl Strategy<Value = ServerSet> {
    servers().prop_map(|servers| servers.into_iter().collect())
}

/// Generates values with any allowed characters, including the language's own symbols.
fn value() -> impl Strategy<Value = Value> {
    let symbols = select(vec!["->", "|", ">=", "=", "*", "S1", "empty", "7", "term"]);
    let text =
        prop_oneof!["[a-z]{1,3}", "[!-~]{1,8}", "\\PC{1,4}", symbols.prop_map(str::to_string)];
    text.prop_filter_map("a value", |text| Value::new(&text).ok())
}

/// Generates numbers of any size, and often zero, for which a field may be omitted.
fn field_number() -> BoxedStrategy<u64> {
    prop_oneof![0..3_u64, any::<u64>()].boxed()
}

const FIELDS: MessageFields = MessageFields {
    term: field_number,
    number: field_number,
    group: || group().boxed(),
    value: || value().boxed(),
};

fn learner_change() -> impl Strategy<Value = LearnerChange> {
    select(LearnerChange::ALL.to_vec())
}

fn rule() -> impl Strategy<Value = BreakableRule> {
    select(BreakableRule::ALL.to_vec())
}

fn persistent() -> impl Strategy<Value = Persistent> {
    (any::<u64>(), option::of(server()), FIELDS.entries()).prop_map(
        |(current_term, voted_for, entries)| Persistent {
            snapshot: None,
            current_term,
            voted_for,
            log: entries.into_iter().collect(),
        },
    )
}

fn number() -> impl Strategy<Value = Number> {
    let comparison = select(vec![Comparison::Equal, Comparison::AtLeast, Comparison::AtMost]);
    (comparison, any::<u64>()).prop_map(|(comparison, value)| Number { comparison, value })
}

fn filter() -> impl Strategy<Value = MessageFilter> {
    let kind = select(MessageKind::ALL.to_vec());
    (option::of(server()), option::of(server()), option::of(kind))
        .prop_map(|(from, to, kind)| MessageFilter { from, to, kind })
}

fn selector() -> impl Strategy<Value = Selector> {
    prop_oneof![
        any::<u64>().prop_map(|number| Selector::Number(EnvelopeId(number))),
        filter().prop_map(Selector::Matching),
        filter().prop_map(Selector::Newest),
    ]
}

fn setting() -> impl Strategy<Value = Setting> {
    let times = || (any::<u64>(), any::<u64>());
    prop_oneof![
        times().prop_map(|(min, max)| Setting::ElectionTimeout(min, max)),
        any::<u64>().prop_map(Setting::Heartbeat),
        any::<u64>().prop_map(Setting::Retry),
        times().prop_map(|(min, max)| Setting::Latency(min, max)),
        (server(), option::of(times()))
            .prop_map(|(server, range)| Setting::LatencyOf(server, range)),
        (0..=100_u8).prop_map(Setting::Loss),
        (0..=100_u8).prop_map(Setting::Duplication),
        any::<usize>().prop_map(Setting::MaxEntries),
        any::<bool>().prop_map(Setting::NoOp),
        any::<bool>().prop_map(Setting::PreVote),
        any::<bool>().prop_map(Setting::LeaderStickiness),
        any::<bool>().prop_map(Setting::BackUpByTerms),
        any::<usize>().prop_map(Setting::Pipeline),
        any::<bool>().prop_map(Setting::CheckQuorum),
        option::of(any::<usize>()).prop_map(Setting::SnapshotAt),
        any::<usize>().prop_map(Setting::SnapshotChunk),
        option::of(any::<u64>()).prop_map(Setting::ClientRetry),
        any::<bool>().prop_map(Setting::Lease),
        any::<bool>().prop_map(Setting::SingleServerChanges),
        vec((server(), cluster::CLOCK_PERCENT), 0..3)
            .prop_map(|it| Setting::Clock(it.into_iter().collect())),
    ]
}

/// Generates a condition on a subset of a message's fields.
fn message_condition() -> impl Strategy<Value = Fact> {
    (filter(), FIELDS.scriptable_message(), number(), any::<[bool; 6]>()).prop_map(
        |(filter, message, number, keep)| {
            let fields = Field::all_of(&message).into_iter().zip(keep);
            let fields = fields.filter(|(_, keep)| *keep).map(|(field, _)| match field {
                Field::Term(_) => Field::Term(number),
                field => field,
            });
            let filter = MessageFilter { kind: Some(message.kind()), ..filter };
            Fact::Message(filter, fields.collect())
        },
    )
}

fn fact() -> impl Strategy<Value = Fact> {
    let text = || "[^\"\\p{Cc}]{0,8}";
    let role = select(RoleKind::ALL.to_vec());
    let state = select(vec![NodeState::Up, NodeState::Paused, NodeState::Crashed]);
    let property = select(Property::ALL.to_vec());
    prop_oneof![
        option::of(server()).prop_map(Fact::Leader),
        number().prop_map(Fact::Leaders),
        Just(Fact::Agreed),
        (server(), role).prop_map(|(server, role)| Fact::Role(server, role)),
        (server(), state).prop_map(|(server, state)| Fact::State(server, state)),
        (server(), number()).prop_map(|(server, number)| Fact::Term(server, number)),
        (server(), option::of(server())).prop_map(|(server, vote)| Fact::Voted(server, vote)),
        (server(), text()).prop_map(|(server, text)| Fact::LogText(server, text)),
        (server(), FIELDS.entries()).prop_map(|(server, log)| Fact::Log(server, log)),
        (server(), vec(any::<u64>(), 0..4)).prop_map(|(server, terms)| Fact::Terms(server, terms)),
        (server(), number()).prop_map(|(server, number)| Fact::Commit(server, number)),
        (server(), text()).prop_map(|(server, text)| Fact::Applied(server, text)),
        text().prop_map(Fact::Committed),
        (server(), server(), number()).prop_map(|(a, b, number)| Fact::Match(a, b, number)),
        (server(), server(), number()).prop_map(|(a, b, number)| Fact::Next(a, b, number)),
        number().prop_map(Fact::Leaderless),
        (filter(), number()).prop_map(|(filter, number)| Fact::MessageCount(filter, number)),
        message_condition(),
        filter().prop_map(|filter| Fact::Message(MessageFilter { kind: None, ..filter }, vec![])),
        number().prop_map(Fact::Time),
        (server(), number()).prop_map(|(server, number)| Fact::Timer(server, number)),
        FIELDS.configuration().prop_map(Fact::Members),
        (server(), FIELDS.configuration()).prop_map(|(id, members)| Fact::MembersOf(id, members)),
        (server(), number()).prop_map(|(server, number)| Fact::Snapshot(server, number)),
        text().prop_map(Fact::Read),
        rule().prop_map(Fact::Broken),
        Just(Fact::Safe),
        property.prop_map(Fact::Violated),
    ]
}

fn conditions() -> impl Strategy<Value = Conditions> {
    let condition = (any::<bool>(), fact()).prop_map(|(negated, fact)| Condition { negated, fact });
    vec(condition, 1..4).prop_map(Conditions)
}

/// Generates the commands that `to_each` and `message_operation` do not cover.
fn cluster_command() -> impl Strategy<Value = Command> {
    prop_oneof![
        Just(Command::Flow),
        Just(Command::Hold),
        Just(Command::Heal),
        Just(Command::SplitVote),
        (server(), persistent()).prop_map(|(server, persistent)| Command::Boot(server, persistent)),
        (server(), any::<u64>()).prop_map(|(server, time)| Command::SetTimer(server, time)),
        server().prop_map(Command::Heartbeat),
        (option::of(server()), value()).prop_map(|(to, value)| Command::Request(to, value)),
        (server(), server(), FIELDS.scriptable_message())
            .prop_map(|(a, b, message)| Command::Forge(a, b, message)),
        vec(group(), 1..4).prop_map(Command::Split),
        (server(), server()).prop_map(|(from, to)| Command::Cut(from, to)),
        (server(), server()).prop_map(|(from, to)| Command::HealLink(from, to)),
        option::of(server()).prop_map(Command::Read),
        server().prop_map(Command::FollowerRead),
        group().prop_map(Command::ChangeMembers),
        (learner_change(), server()).prop_map(|(change, id)| Command::ChangeLearner(change, id)),
        (server(), server()).prop_map(|(from, to)| Command::Transfer(from, to)),
        (server(), select(vec![Deviation::Yes, Deviation::No, Deviation::Silence]))
            .prop_map(|(server, how)| Command::Deviate(server, how)),
        rule().prop_map(Command::Break),
        rule().prop_map(Command::Restore),
    ]
}

/// Generates an instruction that applies one command to several servers.
fn to_each() -> impl Strategy<Value = Instruction> {
    let commands: [fn(ServerId) -> Command; 9] = [
        Command::Timeout,
        Command::Crash,
        Command::Restart,
        Command::Pause,
        Command::Resume,
        Command::TakeSnapshot,
        Command::Wipe,
        Command::FailWrite,
        Command::FinishWrite,
    ];
    (select(commands.to_vec()), servers()).prop_map(|(cluster_command, servers)| {
        Instruction::apply_to_each(&servers, cluster_command)
    })
}

fn message_operation() -> impl Strategy<Value = Instruction> {
    (select(MessageOp::ALL.to_vec()), selector())
        .prop_map(|(operation, selector)| Instruction::Messages(operation, selector))
}

pub fn command() -> impl Strategy<Value = Instruction> {
    prop_oneof![
        Just(Instruction::Settle),
        Just(Instruction::SplitVote),
        any::<usize>().prop_map(Instruction::Cluster),
        any::<u64>().prop_map(Instruction::Seed),
        setting().prop_map(Instruction::Set),
        any::<u64>().prop_map(Instruction::Run),
        any::<u64>().prop_map(Instruction::Step),
        conditions().prop_map(Instruction::Until),
        cluster_command().prop_map(Instruction::apply),
        to_each(),
        message_operation(),
        group().prop_map(Instruction::Add),
        group().prop_map(Instruction::Remove),
        conditions().prop_map(Instruction::Expect),
        (server(), persistent())
            .prop_map(|(server, persistent)| Instruction::BootUnchecked(server, persistent)),
        group().prop_map(Instruction::Ask),
        Just(Instruction::Ask(ServerSet::default())),
        to_each().prop_map(|asked| Instruction::You(asked.into())),
        message_operation().prop_map(|asked| Instruction::You(asked.into())),
        option::of(server())
            .prop_map(|server| Instruction::You(Instruction::apply(Command::Read(server)).into())),
    ]
}

proptest! {
    #![proptest_config(cases(4_000))]

    #[test]
    fn printing_and_parsing_round_trip(command in command()) {
        let line = command.to_string();
        prop_assert_eq!(parse_line(&line), Ok(Some(command)), "{}", line);
    }

    #[test]
    fn every_placeholder_in_a_label_is_filled(
        line in prop_oneof![cluster_command().prop_map(Instruction::apply), to_each()],
    ) {
        let Instruction::Apply { commands, .. } = &line else { panic!("{line} is not a command") };
        let (button, task) = (button_label(&commands[0]), task_text(commands));
        prop_assert_eq!(button.is_some(), task.is_some(), "{}", line);
        for label in [Some(undo_label(&commands[0])), button, task].into_iter().flatten() {
            let label = label.to_string();
            // A client value may itself look like a placeholder.
            let has_placeholder = label.contains("{$") && !line.to_string().contains("{$");
            prop_assert!(!has_placeholder, "{}: {}", line, label);
        }
    }
}

#[test]
fn both_spellings_of_a_keyword_parse_and_the_documented_one_is_printed() {
    for (documented, original) in [
        ("partition S1 | S2", "split S1 | S2"),
        ("restore vote-once", "mend vote-once"),
        ("deviate S1 rejected", "deviate S1 refused"),
        ("faults 20%", "trouble 20%"),
        ("expect messages 4", "expect notes 4"),
        (
            "until message S2->S1 RequestVoteReply denied",
            "until note S2->S1 RequestVoteReply refused",
        ),
        (
            "expect message S2->S1 AppendEntriesReply rejected",
            "expect note S2->S1 AppendEntriesReply refused",
        ),
    ] {
        let parse = |line| parse_line(line).expect(line);
        assert_eq!(parse(documented), parse(original));
        let instruction = parse(original).expect("the line has an instruction");
        assert_eq!(instruction.to_string(), documented);
        assert_eq!(instruction.stored_line(), original);
    }
}
