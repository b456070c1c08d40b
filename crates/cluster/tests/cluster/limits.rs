//! The simulator's limits.

use std::sync::Arc;

use cluster::{
    Command, EventKind, MAX_CLIENTS, MAX_ENVELOPES, MAX_INDEX, MAX_LOG_ENTRIES, MAX_TERM,
    MAX_TIME_US, NetworkEvent, Queue, Rejection, Settings,
};
use raft::{AppendEntriesReply, Config, InstallSnapshot, Message, Value, ValueError};
use test_support::harness::TestCluster;
use test_support::{
    accepted, append, append_entries, at, chunk, granted, joint, log, members_entry,
    persistent_state, rejected, request, request_vote, s, servers, simple, value,
};

#[test]
fn messages_in_flight_are_limited() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    let envelope = sim.envelope(1, 2);
    while sim.envelopes().len() < MAX_ENVELOPES {
        sim.apply(Command::Duplicate(envelope));
    }
    sim.assert_rejected(Command::Duplicate(envelope), Rejection::TooManyEnvelopes);
    sim.assert_rejected(Command::Forge(s(1), s(2), granted(1)), Rejection::TooManyEnvelopes);
    // Messages that do not fit are reported and discarded, which Raft tolerates.
    let events = sim.apply(Command::Timeout(s(2)));
    assert_eq!(
        events
            .iter()
            .filter(
                |kind| **kind == EventKind::Network(NetworkEvent::Overflow(s(2), Queue::Network))
            )
            .count(),
        2
    );
    assert_eq!(sim.envelopes().len(), MAX_ENVELOPES);
    sim.apply(Command::Flow);
    sim.elect();
}

#[test]
fn the_log_length_is_limited() {
    let mut sim = TestCluster::in_hold_mode(1);
    sim.apply(Command::Timeout(s(1)));
    for _ in 0..MAX_LOG_ENTRIES {
        sim.apply(request("x"));
        sim.events.clear();
    }
    sim.assert_rejected(request("x"), Rejection::LogFull(s(1)));
    assert_eq!(sim.commit(1), MAX_LOG_ENTRIES as u64);
}

#[test]
fn the_length_of_an_initial_log_is_limited() {
    let mut sim = TestCluster::in_hold_mode(3);
    let full = |entries: usize| {
        let mut state = persistent_state(1, None, &[]);
        state.log = log(&vec![1; entries]);
        Command::Boot(s(1), state)
    };
    sim.assert_rejected(full(MAX_LOG_ENTRIES + 1), Rejection::ImpossibleState);
    sim.apply(full(MAX_LOG_ENTRIES));
    sim.elect_manually(1);
    sim.assert_rejected(request("x"), Rejection::LogFull(s(1)));
}

#[test]
fn a_full_log_on_another_server_blocks_no_request() {
    let mut sim = TestCluster::in_hold_mode(3);
    let mut full = persistent_state(1, None, &[]);
    full.log = log(&vec![1; MAX_LOG_ENTRIES]);
    sim.apply(Command::Boot(s(3), full));
    sim.apply(Command::Boot(s(1), persistent_state(1, None, &[])));
    sim.crash(&[3]);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.apply(Command::Flow);
    sim.apply(Command::Run(100_000));
    assert_eq!(sim.commit(1), 1);
}

#[test]
fn requests_stranded_on_a_deposed_leader_block_no_others() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::Split(vec![servers(&[1])]));
    sim.apply(Command::Flow);
    for _ in 0..MAX_CLIENTS {
        sim.apply(request("x"));
    }
    sim.apply(Command::Run(2_000_000));
    sim.assert_rejected(Command::Request(Some(s(1)), value("x")), Rejection::TooManyClients);
    sim.apply(request("y"));
    sim.apply(Command::Run(3_000_000));
    assert_eq!((sim.commit(1), sim.commit(2), sim.commit(3)), (0, 1, 1));
}

#[test]
fn the_backlog_of_a_paused_server_is_limited() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::Pause(s(2)));
    sim.apply(Command::Run(60_000_000));
    let backlog: Vec<_> =
        sim.envelopes().iter().filter(|it| it.to == s(2)).map(|it| it.id).collect();
    assert_eq!(backlog.len(), 100);
    sim.apply(Command::Duplicate(backlog[0]));
    assert_eq!(sim.cluster.leader(), Some(s(1)));
}

#[test]
fn the_backlog_of_a_slow_disk_is_limited() {
    let raft = Config { max_entries: 10_000, ..Config::default() };
    let settings = Settings { servers: 3, raft, ..Settings::default() };
    let mut cluster = cluster::Cluster::new(settings).expect("the settings are valid");
    let slow_disk = Command::SetDisk(s(2), Some((10_000_000, 10_000_000)));
    let load = (1..=1_300).flat_map(|nth| [request("x"), Command::Run(100_000 + nth * 20_000)]);
    let mut events = Vec::new();
    for command in
        [Command::Timeout(s(1)), Command::Run(100_000), slow_disk].into_iter().chain(load)
    {
        cluster.apply(&command, &mut events).expect("the command is valid");
    }
    let mut replies = std::collections::BTreeMap::new();
    for event in &events {
        if matches!(&event.kind, EventKind::Network(NetworkEvent::Sent(it)) if it.from == s(2)) {
            *replies.entry(event.at).or_insert(0) += 1;
        }
    }
    assert!(replies.values().max().is_some_and(|burst| (90..=100).contains(burst)), "{replies:?}");
}

#[test]
fn terms_are_limited() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.assert_rejected(
        Command::Boot(s(1), persistent_state(MAX_TERM + 1, None, &[])),
        Rejection::TermTooHigh,
    );
    for message in [
        granted(MAX_TERM + 1),
        request_vote(1, at(1, u64::MAX)),
        append_entries(1, at(0, MAX_TERM + 1), &[], 0),
        append_entries(u64::MAX, at(0, 0), &[], 0),
        append_entries(1, at(0, 0), &[MAX_TERM + 1], 0),
    ] {
        sim.assert_rejected(Command::Forge(s(1), s(2), message), Rejection::TermTooHigh);
    }
    sim.apply(Command::Boot(s(1), persistent_state(MAX_TERM, None, &[])));
    sim.elect_manually(1);
    assert_eq!(sim.term(3), MAX_TERM + 1);
}

#[test]
fn indexes_in_forged_messages_are_limited() {
    let mut sim = TestCluster::in_hold_mode(3);
    let members = simple(&[1, 2, 3]);
    let snapshot = |index| {
        Message::InstallSnapshot(InstallSnapshot {
            term: 1,
            last: at(index, 1),
            configuration: members,
            offset: 0,
            chunk: Arc::default(),
            done: true,
        })
    };
    for message in [append_entries(1, at(MAX_INDEX + 1, 1), &[1], 0), snapshot(MAX_INDEX + 1)] {
        sim.assert_rejected(Command::Forge(s(1), s(2), message), Rejection::IndexTooHigh);
    }
    sim.forge(1, 2, snapshot(MAX_INDEX));
    assert_eq!(sim.node(2).persistent().log.last_index(), MAX_INDEX);
    sim.apply(Command::Timeout(s(2)));
    sim.settle();
    sim.run(1_000_000);
}

/// A leader sends messages to every member, so a configuration may only name servers that exist.
#[test]
fn a_configuration_cannot_name_an_unknown_server() {
    let mut sim = TestCluster::in_hold_mode(3);
    let invalid = members_entry(1, joint(&[1, 2], &[1, 7]));
    let mut state = persistent_state(1, None, &[]);
    state.log.push(invalid);
    let rejection = Rejection::NoSuchServer(s(7));
    sim.assert_rejected(Command::Boot(s(1), state), rejection);
    let message = append(1, at(0, 0), &[invalid], 0);
    sim.assert_rejected(Command::Forge(s(1), s(2), message), rejection);
    let message = chunk(1, &[1], (0, 1), simple(&[2, 7]));
    sim.assert_rejected(Command::Forge(s(1), s(2), message), rejection);
    sim.forge(1, 2, append(1, at(0, 0), &[members_entry(1, simple(&[2, 3]))], 0));
    assert_eq!(sim.server(2).configuration(), simple(&[2, 3]));
}

#[test]
fn other_fields_of_a_forged_message_are_not_limited() {
    let mut sim = TestCluster::booted(&[
        persistent_state(2, None, &[1, 2]),
        persistent_state(2, None, &[1]),
        persistent_state(2, None, &[]),
    ]);
    sim.elect_manually(1);
    for (to, message) in [
        (
            1,
            Message::AppendEntriesReply(AppendEntriesReply {
                term: 3,
                accepted: true,
                match_index: u64::MAX,
                hint: None,
            }),
        ),
        (2, append_entries(3, at(MAX_INDEX, 0), &[], u64::MAX)),
        (2, append_entries(3, at(0, 0), &[], u64::MAX)),
        (3, request_vote(3, at(u64::MAX, MAX_TERM))),
        (3, append_entries(3, at(0, MAX_TERM), &[3], u64::MAX)),
    ] {
        sim.forge(3, to, message);
    }
    // A server can also receive messages from itself.
    sim.forge(1, 1, granted(3));
    sim.forge(1, 1, append_entries(3, at(0, 0), &[], 0));
    sim.forge(1, 1, accepted(3, 1));
    sim.forge(1, 1, rejected(3));
    sim.clear();
    // Those messages must not make the leader send to itself in an endless loop.
    sim.run(10_000_000);
    assert_eq!(sim.cluster.violation(), None);
}

#[test]
fn virtual_time_is_limited() {
    let slow_heartbeats = Config { heartbeat_us: 60_000_000, ..Config::default() };
    let mut sim =
        TestCluster::with(Settings { servers: 1, raft: slow_heartbeats, ..Settings::default() });
    sim.apply(Command::Run(MAX_TIME_US));
    sim.assert_rejected(Command::Run(MAX_TIME_US + 1), Rejection::TimeTooLong);
    while sim.cluster.next().is_some_and(|(at, _)| at <= MAX_TIME_US) {
        sim.apply(Command::Step);
    }
    sim.assert_rejected(Command::Step, Rejection::TimeTooLong);
}

#[test]
fn the_steps_of_one_run_command_are_limited() {
    let fast_heartbeats = Config { heartbeat_us: 1_000, ..Config::default() };
    let mut sim =
        TestCluster::with(Settings { servers: 1, raft: fast_heartbeats, ..Settings::default() });
    let result = sim.cluster.apply(&Command::Run(2_000_000_000), &mut sim.events);
    assert_eq!(result, Err(Rejection::TooManyEvents));
    assert_eq!(sim.cluster.steps(), 1_000_000);
    let now = sim.cluster.now();
    assert!((1_000_000_000..1_001_000_000).contains(&now), "the clock stopped at the limit: {now}");
    sim.apply(Command::Step);
}

#[test]
fn a_value_must_be_short_visible_text() {
    for (text, error) in [
        ("", ValueError::Empty),
        ("seventeen-letters", ValueError::TooLong),
        ("a b", ValueError::Forbidden(' ')),
        ("a@1", ValueError::Forbidden('@')),
        ("\"", ValueError::Forbidden('"')),
        ("#", ValueError::Forbidden('#')),
        ("\u{7}", ValueError::Forbidden('\u{7}')),
        ("no-op", ValueError::Reserved),
    ] {
        assert_eq!(Value::new(text), Err(error), "{text:?}");
        assert!(error.to_string().len() > 20);
    }
    for text in ["x", "sixteen-letters!", "двадцать", "值", "é"] {
        assert_eq!(Value::new(text).map(|value| value.as_str().to_owned()).as_deref(), Ok(text));
    }
}

/// A read appends nothing, so a full log does not block it.
#[test]
fn a_full_log_can_be_read() {
    let mut sim = TestCluster::in_hold_mode(1);
    let mut full = persistent_state(1, None, &[]);
    full.log = log(&vec![1; MAX_LOG_ENTRIES]);
    sim.apply(Command::Boot(s(1), full));
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Read(None));
    assert_eq!(
        sim.cluster.clients().waiting(),
        1,
        "the read waits until the leader commits an entry of its term"
    );
}
