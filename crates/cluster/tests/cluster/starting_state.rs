//! Tests of starting states. A starting state captures a cluster in the middle of a run, so that a
//! new run can continue from there.

use cluster::{
    Cluster, Command, EnvelopeId, MAX_ELECTED, MAX_START_ID, MAX_START_US, ProcessState, Property,
    Rejection, Settings, StartError, StartingState,
};
use raft::{
    BreakableRule, InvariantViolation, Log, MAX_TIMER_US, Persistent, Role, ServerId, ServerSet,
    Volatile,
};
use test_support::harness::TestCluster;
use test_support::{at, entry, granted, request, s, servers};

/// Returns the state of a cluster with a leader, one fully replicated entry and one in flight.
fn state() -> (Settings, StartingState) {
    let mut sim = TestCluster::new(3);
    sim.elect();
    sim.apply(request("x"));
    sim.run(200_000);
    sim.apply(request("y"));
    sim.cluster.starting_state().expect("there is no violation")
}

fn leader(state: &StartingState) -> usize {
    let is_leader = |node: &cluster::StartingNode| {
        node.process.volatile().is_some_and(|volatile| volatile.role.as_leader().is_some())
    };
    state.nodes.iter().position(is_leader).expect("there is a leader")
}

fn volatile(state: &mut StartingState, at: usize) -> &mut Volatile {
    match &mut state.nodes[at].process {
        ProcessState::Up(volatile) | ProcessState::Paused(volatile) => volatile,
        ProcessState::Crashed => panic!("the server is crashed"),
    }
}

/// Asserts that the state is rejected with `error` after this change.
#[track_caller]
fn assert_rejected(error: StartError, change: impl FnOnce(&mut StartingState)) {
    let (settings, mut state) = state();
    assert!(Cluster::starting_from(settings, &state).is_ok());
    change(&mut state);
    assert_eq!(Cluster::starting_from(settings, &state), Err(error));
}

#[test]
fn the_clock_is_moved_back_and_deadlines_are_preserved() {
    let mut sim = TestCluster::new(3);
    sim.elect();
    sim.run(50_000_000);
    let (settings, state) = sim.cluster.starting_state().expect("there is no violation");
    assert!(state.now < 1_000_000, "{}", state.now);
    let continued = Cluster::starting_from(settings, &state).expect("the state is valid");
    let next_event =
        |cluster: &Cluster| cluster.next().map(|(at, next)| (at - cluster.now(), next));
    assert_eq!(
        next_event(&continued),
        next_event(&sim.cluster),
        "the next event has the same delay"
    );
    assert!(settings.seed < 1_000_000 && settings.seed != sim.cluster.settings().seed);
}

#[test]
fn a_server_paused_for_a_long_time_can_be_resumed() {
    let mut sim = TestCluster::new(3);
    let leader = sim.elect();
    sim.apply(Command::Pause(leader));
    sim.run(10 * MAX_TIMER_US);
    let (settings, state) = sim.cluster.starting_state().expect("there is no violation");
    assert_eq!(state.now, MAX_START_US);
    let cluster = Cluster::starting_from(settings, &state).expect("the state is valid");
    let mut continued = TestCluster { cluster, events: Vec::new() };
    continued.apply(Command::Resume(leader));
    continued.run(1_000_000);
    assert_eq!(continued.cluster.leaders().count(), 1);
}

#[test]
fn a_server_that_joined_later_is_part_of_the_starting_state() {
    let mut sim = TestCluster::new(3);
    sim.elect();
    sim.apply(Command::ChangeMembers(ServerSet::first(4)));
    sim.run(1_000_000);
    let (settings, state) = sim.cluster.starting_state().expect("there is no violation");
    assert_eq!((settings.servers, state.nodes.len()), (4, 4));
    let continued = Cluster::starting_from(settings, &state).expect("the state is valid");
    assert_eq!(continued.members(), ServerSet::first(4));
}

#[test]
fn boot_is_rejected_in_a_continued_run() {
    let (settings, state) = state();
    let cluster = Cluster::starting_from(settings, &state).expect("the state is valid");
    let mut sim = TestCluster { cluster, events: Vec::new() };
    sim.assert_rejected(Command::Boot(s(1), Persistent::default()), Rejection::AlreadyRunning);
}

#[test]
fn earlier_leaders_are_remembered() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Forge(s(2), s(1), granted(1)));
    let forged = sim.envelope(2, 1);
    sim.apply(Command::Deliver(forged));
    assert!(sim.cluster.nodes()[0].is_leader());
    sim.apply(Command::Crash(s(1)));
    sim.apply(Command::Timeout(s(2)));
    let (settings, state) = sim.cluster.starting_state().expect("there is no violation");
    assert!(state.safety.elected.contains(&(1, s(1))), "{:?}", state.safety);
    let cluster = Cluster::starting_from(settings, &state).expect("the state is valid");
    let mut continued = TestCluster { cluster, events: Vec::new() };
    continued.apply(Command::Forge(s(3), s(2), granted(1)));
    let forged = continued.envelope(3, 2);
    continued.apply(Command::Deliver(forged));
    let violated = continued.cluster.violation().map(|violation| violation.property());
    assert_eq!(violated, Some(Property::ElectionSafety));
}

/// The `log_lost` flag marks a follower that has lost entries. Without it, the leader would ignore
/// that follower's rejection of entries that it once acknowledged.
#[test]
fn the_doubted_flag_carries_over() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.settle();
    sim.apply(Command::Break(BreakableRule::PersistLog));
    sim.apply(Command::Crash(s(2)));
    let (settings, state) = sim.cluster.starting_state().expect("there is no violation");
    let cluster = Cluster::starting_from(settings, &state).expect("the state is valid");
    let progress = |cluster: &Cluster| {
        let leader = cluster.nodes()[0].server().and_then(|server| server.role().as_leader());
        leader.expect("S1 leads").progress[1]
    };
    assert!(progress(&sim.cluster).log_lost);
    assert_eq!(progress(&cluster), progress(&sim.cluster));
}

#[test]
fn times_partitions_and_counters_are_validated() {
    assert_rejected(StartError::Servers, |state| drop(state.nodes.pop()));
    assert_rejected(StartError::Time, |state| state.now = 0);
    assert_rejected(StartError::Time, |state| state.now = MAX_START_US + 1);
    assert_rejected(StartError::Time, |state| {
        let at = leader(state);
        if let Role::Leader(leader) = &mut volatile(state, at).role {
            leader.heartbeat_at = u64::MAX;
        }
    });
    assert_rejected(StartError::Partition, |state| state.partitions = vec![servers(&[1, 2, 3])]);
    assert_rejected(StartError::Partition, |state| {
        state.partitions = vec![servers(&[1, 2]), servers(&[2, 3])]
    });
    assert_rejected(StartError::Partition, |state| {
        state.partitions = vec![servers(&[1]), servers(&[9])]
    });
    assert_rejected(StartError::Partition, |state| state.cuts[0] = servers(&[1]));
    assert_rejected(StartError::Partition, |state| state.cuts[5] = servers(&[1]));
    assert_rejected(StartError::TooMany, |state| state.requests = MAX_START_ID + 1);
    assert_rejected(StartError::TooMany, |state| state.next_envelope = 0);
    assert_rejected(StartError::TooMany, |state| state.serials = vec![1; 2_000]);
    assert_rejected(StartError::TooHigh, |state| state.nodes[0].persistent.current_term = u64::MAX);
}

#[test]
fn messages_in_flight_are_validated() {
    let first = state().1.envelopes[0].id;
    assert_rejected(StartError::Envelope(first), |state| state.envelopes[0].to = s(4));
    assert_rejected(StartError::Envelope(first), |state| {
        state.envelopes[0].sent_at = state.now + 1
    });
    assert_rejected(StartError::Envelope(first), |state| {
        state.envelopes[0].origin = cluster::Origin::CopyOf(EnvelopeId(1_000));
    });
    assert_rejected(StartError::Envelope(first), |state| state.next_envelope = first.0);
    assert_rejected(StartError::Envelope(first), |state| {
        let copy = state.envelopes[0].clone();
        state.envelopes.insert(0, copy);
    });
}

#[test]
fn server_invariants_are_validated() {
    let id = |at: usize| ServerId::new(at + 1).expect("the server number is valid");
    assert_rejected(
        StartError::Invariant(s(1), InvariantViolation::Applied { applied: 9, commit: 1 }),
        |state| volatile(state, 0).last_applied = 9,
    );
    assert_rejected(
        StartError::Invariant(s(2), InvariantViolation::SnapshotEnd(at(3, 1))),
        |state| {
            state.nodes[1].process = ProcessState::Crashed;
            state.nodes[1].persistent.log = Log::after(at(3, 1), [entry(4, 1)]);
        },
    );
    assert_rejected(
        StartError::Invariant(s(3), InvariantViolation::UnknownServer(s(7))),
        |state| {
            state.nodes[2].persistent.voted_for = Some(s(7));
        },
    );
    let (_, unchanged) = state();
    let at = leader(&unchanged);
    assert_rejected(StartError::Invariant(id(at), InvariantViolation::OwnVote), |state| {
        if let Role::Leader(leader) = &mut volatile(state, at).role {
            leader.votes = ServerSet::default();
        }
    });
    assert_rejected(StartError::Invariant(id(at), InvariantViolation::Progress), |state| {
        if let Role::Leader(leader) = &mut volatile(state, at).role {
            leader.progress.truncate(2);
        }
    });
}

#[test]
fn the_checkers_summary_is_validated_against_the_logs() {
    assert_rejected(StartError::Summary, |state| state.safety.applied.up_to = 9);
    assert_rejected(StartError::Summary, |state| state.safety.committed.up_to = 9);
    assert_rejected(StartError::Summary, |state| state.safety.committed_in.clear());
    assert_rejected(StartError::Summary, |state| state.safety.elected = vec![(1, s(9))]);
    assert_rejected(StartError::Summary, |state| state.safety.elected = vec![(1, s(1)), (1, s(2))]);
    assert_rejected(StartError::Summary, |state| {
        state.safety.elected = (1..=MAX_ELECTED as u64 + 1).map(|term| (term, s(1))).collect();
    });
    assert_rejected(StartError::Violates(Property::LogMatching), |state| {
        let other = (leader(state) + 1) % 3;
        let persistent = &mut state.nodes[other].persistent;
        persistent.log = [entry(1, persistent.current_term)].into_iter().collect();
    });
}
