//! Valid and invalid starting states of a run that continues another one.

use cluster::{
    Cluster, Command, EnvelopeId, Head, MAX_COUNTED, MAX_ELECTED, MAX_START_US, Property, Refusal,
    Settings, StartError, StartingState,
};
use raft::{
    BreakableRule, Log, MAX_TIMER_US, Persistent, Role, ServerId, ServerSet, Unsound, Volatile,
};
use test_support::table::Table;
use test_support::{at, entry, granted, request, s, servers};

/// A cluster with a leader, an entry everywhere and one on its way.
fn state() -> (Settings, StartingState) {
    let mut table = Table::of(3);
    table.elect();
    table.does(request("x"));
    table.run(200_000);
    table.does(request("y"));
    table.cluster.starting_state().expect("nothing has fallen")
}

fn leader(state: &StartingState) -> usize {
    let leads = |node: &cluster::StartingNode| {
        node.head.volatile().is_some_and(|head| head.role.as_leader().is_some())
    };
    state.nodes.iter().position(leads).expect("somebody leads")
}

fn head(state: &mut StartingState, at: usize) -> &mut Volatile {
    match &mut state.nodes[at].head {
        Head::Up(volatile) | Head::Paused(volatile) => volatile,
        Head::Crashed => panic!("it is up"),
    }
}

/// A state that is changed like this is refused.
#[track_caller]
fn refuses(error: StartError, change: impl FnOnce(&mut StartingState)) {
    let (settings, mut state) = state();
    assert!(Cluster::starting_from(settings, &state).is_ok());
    change(&mut state);
    assert_eq!(Cluster::starting_from(settings, &state), Err(error));
}

#[test]
fn the_clock_is_set_back_to_what_is_remembered() {
    let mut table = Table::of(3);
    table.elect();
    table.run(50_000_000);
    let (settings, state) = table.cluster.starting_state().expect("nothing has fallen");
    assert!(state.now < 1_000_000, "{}", state.now);
    let going_on = Cluster::starting_from(settings, &state).expect("it can be gone on from");
    let left = |cluster: &Cluster| cluster.next().map(|(at, next)| (at - cluster.now(), next));
    assert_eq!(left(&going_on), left(&table.cluster), "what comes next comes as soon");
    assert!(settings.seed < 1_000_000 && settings.seed != table.cluster.settings().seed);
}

#[test]
fn who_sleeps_for_long_wakes_up_all_the_same() {
    let mut table = Table::of(3);
    let leader = table.elect();
    table.does(Command::Pause(leader));
    table.run(10 * MAX_TIMER_US);
    let (settings, state) = table.cluster.starting_state().expect("nothing has fallen");
    assert_eq!(state.now, MAX_START_US);
    let cluster = Cluster::starting_from(settings, &state).expect("it can be gone on from");
    let mut going_on = Table { cluster, events: Vec::new() };
    going_on.does(Command::Resume(leader));
    going_on.run(1_000_000);
    assert_eq!(going_on.cluster.leaders().count(), 1);
}

#[test]
fn a_server_that_came_later_is_there_from_the_beginning() {
    let mut table = Table::of(3);
    table.elect();
    table.does(Command::ChangeMembers(ServerSet::first(4)));
    table.run(1_000_000);
    let (settings, state) = table.cluster.starting_state().expect("nothing has fallen");
    assert_eq!((settings.servers, state.nodes.len()), (4, 4));
    let going_on = Cluster::starting_from(settings, &state).expect("it can be gone on from");
    assert_eq!(going_on.members(), ServerSet::first(4));
}

#[test]
fn a_sheet_comes_before_such_a_beginning() {
    let (settings, state) = state();
    let cluster = Cluster::starting_from(settings, &state).expect("it can be gone on from");
    let mut table = Table { cluster, events: Vec::new() };
    table.refuses(Command::Boot(s(1), Persistent::default()), Refusal::AlreadyRunning);
}

#[test]
fn who_was_elected_before_is_known() {
    let mut table = Table::held(3);
    table.does(Command::Timeout(s(1)));
    table.does(Command::Forge(s(2), s(1), granted(1)));
    let forged = table.envelope(2, 1);
    table.does(Command::Deliver(forged));
    assert!(table.cluster.nodes()[0].is_leader());
    table.does(Command::Crash(s(1)));
    table.does(Command::Timeout(s(2)));
    let (settings, state) = table.cluster.starting_state().expect("nothing has fallen");
    assert!(state.account.elected.contains(&(1, s(1))), "{:?}", state.account);
    let cluster = Cluster::starting_from(settings, &state).expect("it can be gone on from");
    let mut going_on = Table { cluster, events: Vec::new() };
    going_on.does(Command::Forge(s(3), s(2), granted(1)));
    let forged = going_on.envelope(3, 2);
    going_on.does(Command::Deliver(forged));
    let fallen = going_on.cluster.violation().map(|violation| violation.property());
    assert_eq!(fallen, Some(Property::ElectionSafety));
}

/// It goes by that when the follower refuses what it once had.
#[test]
fn whom_a_leader_doubts_it_still_doubts() {
    let mut table = Table::held(3);
    table.elect_by_hand(1);
    table.does(request("a"));
    table.settle();
    table.does(Command::Break(BreakableRule::PersistLog));
    table.does(Command::Crash(s(2)));
    let (settings, state) = table.cluster.starting_state().expect("nothing has fallen");
    let cluster = Cluster::starting_from(settings, &state).expect("it can be gone on from");
    let progress = |cluster: &Cluster| {
        let leader = cluster.nodes()[0].server().and_then(|server| server.role().as_leader());
        leader.expect("S1 leads").progress[1]
    };
    assert!(progress(&table.cluster).doubted);
    assert_eq!(progress(&cluster), progress(&table.cluster));
}

#[test]
fn times_walls_and_numbers_are_within_bounds() {
    refuses(StartError::Servers, |state| drop(state.nodes.pop()));
    refuses(StartError::Time, |state| state.now = 0);
    refuses(StartError::Time, |state| state.now = MAX_START_US + 1);
    refuses(StartError::Time, |state| {
        let at = leader(state);
        if let Role::Leader(leader) = &mut head(state, at).role {
            leader.heartbeat_at = u64::MAX;
        }
    });
    refuses(StartError::Walls, |state| state.sides = vec![servers(&[1, 2, 3])]);
    refuses(StartError::Walls, |state| state.sides = vec![servers(&[1, 2]), servers(&[2, 3])]);
    refuses(StartError::Walls, |state| state.sides = vec![servers(&[1]), servers(&[9])]);
    refuses(StartError::Walls, |state| state.cuts[0] = servers(&[1]));
    refuses(StartError::Walls, |state| state.cuts[5] = servers(&[1]));
    refuses(StartError::TooMany, |state| state.requests = MAX_COUNTED + 1);
    refuses(StartError::TooMany, |state| state.next_envelope = 0);
    refuses(StartError::TooMany, |state| state.serials = vec![1; 2_000]);
    refuses(StartError::TooHigh, |state| state.nodes[0].persistent.current_term = u64::MAX);
}

#[test]
fn notes_are_between_servers_that_are_there_and_in_order() {
    let first = state().1.envelopes[0].id;
    refuses(StartError::Envelope(first), |state| state.envelopes[0].to = s(4));
    refuses(StartError::Envelope(first), |state| state.envelopes[0].sent_at = state.now + 1);
    refuses(StartError::Envelope(first), |state| {
        state.envelopes[0].origin = cluster::Origin::CopyOf(EnvelopeId(1_000));
    });
    refuses(StartError::Envelope(first), |state| state.next_envelope = first.0);
    refuses(StartError::Envelope(first), |state| {
        let copy = state.envelopes[0].clone();
        state.envelopes.insert(0, copy);
    });
}

#[test]
fn servers_are_as_a_step_can_leave_them() {
    let id = |at: usize| ServerId::new(at + 1).expect("it is a server's number");
    refuses(StartError::Unsound(s(1), Unsound::Applied { applied: 9, commit: 1 }), |state| {
        head(state, 0).last_applied = 9
    });
    refuses(StartError::Unsound(s(2), Unsound::SnapshotEnd(at(3, 1))), |state| {
        state.nodes[1].head = Head::Crashed;
        state.nodes[1].persistent.log = Log::behind(at(3, 1), [entry(4, 1)]);
    });
    refuses(StartError::Unsound(s(3), Unsound::Stranger(s(7))), |state| {
        state.nodes[2].persistent.voted_for = Some(s(7));
    });
    let (_, unchanged) = state();
    let at = leader(&unchanged);
    refuses(StartError::Unsound(id(at), Unsound::OwnVote), |state| {
        if let Role::Leader(leader) = &mut head(state, at).role {
            leader.votes = ServerSet::default();
        }
    });
    refuses(StartError::Unsound(id(at), Unsound::Progress), |state| {
        if let Role::Leader(leader) = &mut head(state, at).role {
            leader.progress.truncate(2);
        }
    });
}

#[test]
fn what_the_checks_know_is_in_the_logs() {
    refuses(StartError::Account, |state| state.account.applied.up_to = 9);
    refuses(StartError::Account, |state| state.account.committed.up_to = 9);
    refuses(StartError::Account, |state| state.account.committed_in.clear());
    refuses(StartError::Account, |state| state.account.elected = vec![(1, s(9))]);
    refuses(StartError::Account, |state| state.account.elected = vec![(1, s(1)), (1, s(2))]);
    refuses(StartError::Account, |state| {
        state.account.elected = (1..=MAX_ELECTED as u64 + 1).map(|term| (term, s(1))).collect();
    });
    refuses(StartError::Violates(Property::LogMatching), |state| {
        let other = (leader(state) + 1) % 3;
        let head = &mut state.nodes[other].persistent;
        head.log = [entry(1, head.current_term)].into_iter().collect();
    });
}
