//! A leader notifies a removed server of its removal, and sends it no later entry (§6).

use std::collections::BTreeMap;

use cluster::{Cluster, Command, Event, EventKind, NetworkEvent, ServerEvent, Settings};
use proptest::prelude::*;
use raft::{Config, Effect, Index, Message, Server, ServerId, ServerSet, Term};
use test_support::harness::TestCluster;
use test_support::request;
use test_support::schedule::{
    Schedule, all_features, learner_changes, membership_changes, one_server_changes,
};

use super::cases;

/// What the leader of one term has done to the membership, according to its events.
#[derive(Default)]
struct Removals {
    members: ServerSet,
    indexes: BTreeMap<ServerId, Index>,
}

impl Removals {
    /// Returns the removals that are in a new leader's log.
    fn inherited_by(server: &Server) -> Self {
        let state = server.persistent();
        let (first, _) = state.configuration_at(server.initial_members(), state.log.start().index);
        let mut removals = Self { members: first.everyone(), ..Self::default() };
        for (id, entry) in state.log.iter() {
            if let Some(configuration) = entry.payload.members() {
                removals.append(id.index, configuration.everyone());
            }
        }
        removals
    }

    fn append(&mut self, index: Index, members: ServerSet) {
        self.indexes.extend(self.members.difference(members).iter().map(|server| (server, index)));
        self.indexes.retain(|server, _| !members.contains(*server));
        self.members = members;
    }
}

/// Checks the events of one command. `leaders` has each server's latest term as the leader.
fn check(before: &Cluster, events: &[Event], leaders: &mut BTreeMap<ServerId, (Term, Removals)>) {
    for event in events {
        match &event.kind {
            EventKind::Server(ServerEvent::Effect(id, step)) => {
                match (&step.effect, leaders.get_mut(id)) {
                    (Effect::BecameLeader { term, .. }, _) => {
                        let server = before.nodes()[id.slot()].server().expect("it is running");
                        leaders.insert(*id, (*term, Removals::inherited_by(server)));
                    }
                    (Effect::Appended { id, payload }, Some((term, removals)))
                        if id.term == *term =>
                    {
                        if let Some(configuration) = payload.members() {
                            removals.append(id.index, configuration.everyone());
                        }
                    }
                    // If the addition is canceled, a snapshot may have erased the earlier removal.
                    (Effect::CatchUpStarted { learners }, Some((_, removals))) => {
                        removals.indexes.retain(|server, _| !learners.contains(*server));
                    }
                    _ => {}
                }
            }
            EventKind::Network(NetworkEvent::Sent(sent)) => {
                if let Message::AppendEntries(request) = &sent.message
                    && let Some(removal) = leaders[&sent.from].1.indexes.get(&sent.to)
                {
                    let last = request.prev.index + request.entries.len() as Index;
                    assert!(request.entries.is_empty() || last <= *removal, "{removal}: {sent:?}");
                }
            }
            _ => {}
        }
    }
}

fn schedules() -> impl Strategy<Value = Schedule> {
    let actions = || 60..160_usize;
    let schedules = prop_oneof![
        membership_changes(actions()),
        one_server_changes(actions()),
        learner_changes(actions()),
        all_features(actions()),
    ];
    (schedules, 1..=3_usize).prop_map(|(mut schedule, pipeline)| {
        schedule.settings.raft.pipeline = pipeline;
        schedule
    })
}

/// Generates settings for a network that neither loses nor reorders messages.
fn reliable_settings() -> impl Strategy<Value = Settings> {
    let raft = (1..=3_usize, 1..=4_usize, prop::option::of(1..=6_usize), any::<bool>());
    let raft = raft.prop_map(|(pipeline, max_entries, snapshot_at, single_server_changes)| {
        Config { pipeline, max_entries, snapshot_at, single_server_changes, ..Config::default() }
    });
    (3..=7_usize, any::<u64>(), raft).prop_map(|(servers, seed, raft)| Settings {
        servers,
        seed,
        raft,
        latency_min_us: 10_000,
        latency_max_us: 10_000,
        ..Settings::default()
    })
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn a_removed_server_is_sent_no_later_entry(schedule in schedules()) {
        let (mut cluster, mut leaders) = (schedule.cluster(), BTreeMap::new());
        let mut before = cluster.clone();
        for action in &schedule.actions {
            action.apply(&mut cluster, &mut Vec::new(), &mut |cluster, events| {
                check(&before, events, &mut leaders);
                before = cluster.clone();
            });
        }
    }

    /// The server may lag behind so far that it needs a snapshot.
    #[test]
    fn under_steady_writes_a_removed_server_is_notified_and_then_left_alone(
        settings in reliable_settings(),
        missed_writes in 0..8_usize,
        interval_us in 8_000..30_000_u64,
    ) {
        let write = |sim: &mut TestCluster, count: usize| {
            for _ in 0..count {
                sim.apply(request("a"));
                sim.run(interval_us);
            }
        };
        let mut sim = TestCluster::with(settings);
        let leader = sim.elect();
        sim.run(100_000);
        let members = sim.cluster.members();
        let removed = members.without(leader).iter().last().expect("there is a follower");
        sim.apply(Command::Crash(removed));
        write(&mut sim, missed_writes);
        sim.apply(Command::Restart(removed));
        sim.apply(Command::ChangeMembers(members.without(removed)));
        write(&mut sim, 120);
        let notified = sim.server(removed.number()).clone();
        prop_assert!(!notified.may_campaign());
        for _ in 0..10 {
            write(&mut sim, 1);
            prop_assert!(sim.envelopes().iter().all(|message| message.to != removed));
        }
        prop_assert_eq!(sim.server(removed.number()).persistent(), notified.persistent());
    }
}
