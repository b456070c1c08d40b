//! A note that comes twice in a row does what it does once, but for the second answer (§5.5).

use std::rc::Rc;

use cluster::{Cluster, Envelope};
use proptest::prelude::*;
use raft::{
    Countdown, Effect, Input, InstallSnapshotReply, Message, Micros, Role, Rule, Server, ServerId,
    StepEvent, Volatile,
};
use test_support::schedule::{Schedule, churns, duels, gaps, moves, readings, schedules};

use super::cases;

/// The notes whose arrival is tried out after each event: all would take too long.
const TRIED: usize = 3;

/// Counts of the cases tried, to check that the schedules are worth something.
#[derive(Default)]
struct Tried {
    notes: usize,
    changed: usize,
}

/// Hands some of the notes on the table over twice in a row, each to a copy of its receiver.
fn try_notes(cluster: &Cluster, tried: &mut Tried) {
    let notes = cluster.network().envelopes();
    let first = cluster.steps() as usize % notes.len().max(1);
    for note in notes.iter().cycle().skip(first).take(TRIED.min(notes.len())) {
        if let Some(server) = cluster.node(note.to).and_then(|node| node.up()) {
            try_note(server, note, cluster.now(), tried);
        }
    }
}

/// The copy arrives a moment later, so that a timer that it starts can be told from the one before.
/// If the original changed nothing, it arrives at once: an ignored sender may be heard later (§6).
fn try_note(before: &Server, note: &Rc<Envelope>, now: Micros, tried: &mut Tried) {
    // A question that is to be asked again a moment later is so because of the time, and not of the copy.
    let patience = 2 * before.config().retry_us;
    if before.volatile().reads.iter().any(|read| read.asked_at + patience == now + 1) {
        return;
    }
    let deliver = |server: &Server, now: Micros| {
        let (mut server, mut step_events) = (server.clone(), Vec::new());
        server.step(
            now,
            Input::Receive { from: note.from, message: &note.message },
            &mut step_events,
        );
        (server, step_events)
    };
    let (once, first) = deliver(before, now);
    let has_changed = once != *before;
    let (twice, second) = deliver(&once, now + Micros::from(has_changed));
    tried.notes += 1;
    tried.changed += usize::from(has_changed);

    // Heartbeats look alike, and so do their answers: a copy of one can't be told from the next one. It
    // is a sign that who sent it is alive: a follower waits anew (§5.2), and a leader that checks its
    // quorum knows when it heard it.
    let waits_anew = second.iter().any(|event| {
        event.rule == Rule::Heartbeat && matches!(event.effect, Effect::TimerStarted { .. })
    });
    let watches = once.volatile().role.as_leader().is_some_and(|it| it.quorum_watch.is_some());
    if waits_anew || watches {
        assert_eq!(once.persistent(), twice.persistent(), "{note:?} changed {before:?}");
        assert_eq!(
            without_contact_times(&once),
            without_contact_times(&twice),
            "{note:?} changed {before:?}"
        );
    } else {
        assert_eq!(once, twice, "{note:?} changed {before:?}");
    }
    let (first, second) = (sent(&first), sent(&second));
    let is_answer =
        |(to, message): &(ServerId, Message)| *to == note.from && message.kind().is_reply();
    assert!(second.iter().all(is_answer), "{before:?} sent more than an answer to {note:?}");
    // An answer is not answered: what it sets free, such as the answer to another's question, goes once.
    let is_call = !note.message.kind().is_reply();
    let answers: Vec<_> = first.into_iter().filter(|sent| is_call && is_answer(sent)).collect();
    assert_eq!(answers, second, "{note:?} got two answers from {before:?}");
}

/// The server's volatile state, without the times at which it heard from others.
fn without_contact_times(server: &Server) -> Volatile {
    let mut volatile = server.volatile().clone();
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

/// The messages sent, each with its receiver.
fn sent(step_events: &[StepEvent]) -> Vec<(ServerId, Message)> {
    let sent = step_events.iter().filter_map(|event| match &event.effect {
        Effect::Sent { to, message, .. } => Some((*to, as_answer(message))),
        _ => None,
    });
    sent.collect()
}

/// Normalizes a reply: the count of snapshot values received is irrelevant once all have come.
fn as_answer(message: &Message) -> Message {
    match message {
        Message::InstallSnapshotReply(reply) if reply.done => {
            InstallSnapshotReply { received: 0, ..*reply }.into()
        }
        other => other.clone(),
    }
}

fn try_schedule(schedule: &Schedule) -> Tried {
    let (mut cluster, mut events) = (schedule.cluster(), Vec::new());
    let mut tried = Tried::default();
    for act in &schedule.acts {
        act.carry_out(&mut cluster, &mut events, &mut |cluster, _| try_notes(cluster, &mut tried));
        events.clear();
    }
    tried
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn a_note_that_comes_twice_does_what_it_does_once(schedule in schedules(60..150)) {
        try_schedule(&schedule);
    }

    #[test]
    fn so_it_does_while_leaders_come_and_go(schedule in churns(60..150)) {
        try_schedule(&schedule);
    }

    #[test]
    fn so_it_does_while_several_stand_at_once(schedule in duels(50..150)) {
        try_schedule(&schedule);
    }

    #[test]
    fn so_it_does_while_members_come_and_go(schedule in moves(60..150)) {
        try_schedule(&schedule);
    }

    #[test]
    fn so_it_does_while_servers_fall_behind_snapshots(schedule in gaps(60..150)) {
        try_schedule(&schedule);
    }

    #[test]
    fn so_it_does_while_clients_read_everywhere(schedule in readings(60..150)) {
        try_schedule(&schedule);
    }
}

/// The schedules are worth something: many of the notes change their receivers.
#[test]
fn the_notes_that_are_tried_do_something() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;

    let mut runner = TestRunner::new(cases(1));
    let (mut notes, mut changed) = (0, 0);
    for _ in 0..20 {
        let tree = schedules(60..150).new_tree(&mut runner).expect("schedules can be drawn");
        let tried = try_schedule(&tree.current());
        notes += tried.notes;
        changed += tried.changed;
    }
    assert!(notes > 10_000 && changed > notes / 4, "{changed} of {notes} notes did something");
}
