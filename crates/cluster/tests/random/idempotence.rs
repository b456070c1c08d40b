//! Delivering a message twice in a row has the same effect as delivering it once, except for the
//! second reply (§5.5).

use std::rc::Rc;

use cluster::{Cluster, Envelope};
use proptest::prelude::*;
use raft::{
    Countdown, Effect, Input, InstallSnapshotReply, Message, Micros, Role, Rule, Server, ServerId,
    StepEvent, Volatile,
};
use test_support::schedule::{
    Schedule, concurrent_reads, contested_elections, leader_churn, membership_changes, schedules,
    snapshot_transfers,
};

use super::cases;

/// The number of messages tried after each event. Trying all of them would take too long.
const MESSAGES_PER_EVENT: usize = 3;

/// Coverage counters.
#[derive(Default)]
struct Coverage {
    messages: usize,
    changed: usize,
}

/// Delivers some of the messages in flight twice, each to a clone of its receiver.
fn try_messages(cluster: &Cluster, coverage: &mut Coverage) {
    let messages = cluster.network().envelopes();
    let first = cluster.steps() as usize % messages.len().max(1);
    for envelope in messages.iter().cycle().skip(first).take(MESSAGES_PER_EVENT.min(messages.len()))
    {
        if let Some(server) = cluster.node(envelope.to).and_then(|node| node.up()) {
            try_message(server, envelope, cluster.now(), coverage);
        }
    }
}

/// Checks one message. The duplicate arrives a microsecond later, so that a timer reset is
/// detectable. If the original changed nothing, the duplicate arrives at the same time instead,
/// because leader stickiness could expire within that microsecond (§6).
fn try_message(before: &Server, envelope: &Rc<Envelope>, now: Micros, coverage: &mut Coverage) {
    // Skip this message if the extra microsecond would make a follower read due for a retry.
    let timeout = 2 * before.config().retry_us;
    if before.volatile().reads.iter().any(|read| read.requested_at + timeout == now + 1) {
        return;
    }
    let deliver = |server: &Server, now: Micros| {
        let (mut server, mut step_events) = (server.clone(), Vec::new());
        server.step(
            now,
            Input::Receive { from: envelope.from, message: &envelope.message },
            &mut step_events,
        );
        (server, step_events)
    };
    let (once, first) = deliver(before, now);
    let has_changed = once != *before;
    // A leader records the time of every reply, so only a simultaneous duplicate changes nothing.
    let is_reply_to_leader = once.is_leader() && envelope.message.kind().is_reply();
    if is_reply_to_leader {
        assert_eq!(once, deliver(&once, now).0, "{envelope:?} changed {before:?}");
    }
    let (twice, second) = deliver(&once, now + Micros::from(has_changed));
    coverage.messages += 1;
    coverage.changed += usize::from(has_changed);

    // A duplicate of a heartbeat or its reply is indistinguishable from the next one, and shows
    // that the sender is alive. A follower therefore resets its timer (§5.2), and a leader with
    // check quorum updates the contact time.
    let resets_timer = second.iter().any(|event| {
        event.rule == Rule::Heartbeat && matches!(event.effect, Effect::TimerStarted { .. })
    });
    let checks_quorum =
        once.volatile().role.as_leader().is_some_and(|it| it.quorum_watch.is_some());
    if resets_timer || checks_quorum {
        assert_eq!(once.persistent(), twice.persistent(), "{envelope:?} changed {before:?}");
        assert_eq!(
            without_contact_times(&once),
            without_contact_times(&twice),
            "{envelope:?} changed {before:?}"
        );
    } else if is_reply_to_leader {
        let state = |server: &Server| (server.persistent().clone(), without_reply_times(server));
        assert_eq!(state(&once), state(&twice), "{envelope:?} changed {before:?}");
    } else {
        assert_eq!(once, twice, "{envelope:?} changed {before:?}");
    }
    let (first, second) = (sent(&first), sent(&second));
    let is_reply =
        |(to, message): &(ServerId, Message)| *to == envelope.from && message.kind().is_reply();
    assert!(second.iter().all(is_reply), "{before:?} sent more than a reply to {envelope:?}");
    // A duplicated reply must trigger no messages. Anything that the original unblocked, such as a
    // read index for a follower, is sent only once.
    let is_request = !envelope.message.kind().is_reply();
    let replies: Vec<_> = first.into_iter().filter(|sent| is_request && is_reply(sent)).collect();
    assert_eq!(replies, second, "{envelope:?} got different replies from {before:?}");
}

/// Returns the server's volatile state without a leader's reply times, and without its pinned
/// snapshots, which expire as time passes.
fn without_reply_times(server: &Server) -> Volatile {
    let mut volatile = server.volatile().clone();
    if let Role::Leader(leader) = &mut volatile.role {
        leader.replied_at.fill(0);
        leader.pinned = raft::PinnedSnapshots::default();
    }
    volatile
}

/// Returns the server's volatile state without any of its contact times.
fn without_contact_times(server: &Server) -> Volatile {
    let mut volatile = without_reply_times(server);
    volatile.leader_contact_at = None;
    match &mut volatile.role {
        Role::Follower { election_timer, .. } => {
            *election_timer = Countdown { started_at: 0, ends_at: 0 };
        }
        Role::Leader(leader) => leader.quorum_watch = None,
        Role::PreCandidate(_) | Role::Candidate(_) => {}
    }
    volatile
}

/// Returns the messages sent, each with its receiver.
fn sent(step_events: &[StepEvent]) -> Vec<(ServerId, Message)> {
    let sent = step_events.iter().filter_map(|event| match &event.effect {
        Effect::Sent { to, message, .. } => Some((*to, normalize(message))),
        _ => None,
    });
    sent.collect()
}

/// Normalizes a reply. The count of snapshot values is irrelevant once the snapshot is complete.
fn normalize(message: &Message) -> Message {
    match message {
        Message::InstallSnapshotReply(reply) if reply.done => {
            InstallSnapshotReply { received: 0, ..*reply }.into()
        }
        other => other.clone(),
    }
}

fn try_schedule(schedule: &Schedule) -> Coverage {
    let (mut cluster, mut events) = (schedule.cluster(), Vec::new());
    let mut coverage = Coverage::default();
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut events, &mut |cluster, _| {
            try_messages(cluster, &mut coverage)
        });
        events.clear();
    }
    coverage
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn duplicate_delivery_is_idempotent(schedule in schedules(60..150)) {
        try_schedule(&schedule);
    }

    #[test]
    fn duplicate_delivery_is_idempotent_during_leader_churn(schedule in leader_churn(60..150)) {
        try_schedule(&schedule);
    }

    #[test]
    fn duplicate_delivery_is_idempotent_during_contested_elections(
        schedule in contested_elections(50..150),
    ) {
        try_schedule(&schedule);
    }

    #[test]
    fn duplicate_delivery_is_idempotent_during_membership_changes(
        schedule in membership_changes(60..150),
    ) {
        try_schedule(&schedule);
    }

    #[test]
    fn duplicate_delivery_is_idempotent_during_snapshot_transfers(
        schedule in snapshot_transfers(60..150),
    ) {
        try_schedule(&schedule);
    }

    #[test]
    fn duplicate_delivery_is_idempotent_during_reads(schedule in concurrent_reads(60..150)) {
        try_schedule(&schedule);
    }
}

/// Checks that the tests are not vacuous: many of the sampled messages must change their receivers.
#[test]
fn many_sampled_messages_change_their_receivers() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;

    let mut runner = TestRunner::new(cases(1));
    let (mut messages, mut changed) = (0, 0);
    for _ in 0..20 {
        let tree = schedules(60..150).new_tree(&mut runner).expect("a schedule is generated");
        let coverage = try_schedule(&tree.current());
        messages += coverage.messages;
        changed += coverage.changed;
    }
    assert!(
        messages > 10_000 && changed > messages / 4,
        "{changed} of {messages} messages had an effect"
    );
}
