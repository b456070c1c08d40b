//! A run that goes on from a moment of another one does what that one would have done.

use std::rc::Rc;

use cluster::{Cluster, Command, Envelope, Settings};
use proptest::prelude::*;
use raft::{BreakableRule, BrokenRules, Config};
use test_support::schedule::{RandomAct, Schedule, churns, duels, gaps, moves, schedules};

use super::cases;

/// The cluster after the first part of a schedule, and what is left of it.
fn halfway(schedule: &Schedule, at: f64) -> (Cluster, &[RandomAct]) {
    let (before, after) = schedule.acts.split_at((schedule.acts.len() as f64 * at) as usize);
    let mut cluster = schedule.cluster();
    for act in before {
        act.carry_out(&mut cluster, &mut Vec::new(), &mut |_, _| {});
    }
    (cluster, after)
}

/// The cluster of a run that goes on from this one; `None` if a property has fallen.
fn gone_on(cluster: &Cluster) -> Option<Cluster> {
    let (settings, state) = cluster.starting_state().ok()?;
    let going_on = Cluster::starting_from(settings, &state);
    let going_on = going_on.unwrap_or_else(|error| panic!("{error}: {state:?}"));
    let (_, again) = going_on.starting_state().expect("nothing has fallen");
    assert_eq!(again, state);
    Some(going_on)
}

fn all_schedules() -> impl Strategy<Value = Schedule> {
    let acts = || 40..160_usize;
    prop_oneof![schedules(acts()), churns(acts()), duels(acts()), gaps(acts()), moves(acts())]
}

/// A cluster's servers and messages, without anything that depends on chance or waiting clients.
fn seen(cluster: &Cluster) -> impl PartialEq + std::fmt::Debug + use<> {
    let server = |node: &cluster::Node| {
        let head = node.server().map(|server| {
            let volatile = server.volatile();
            (
                volatile.commit_index,
                volatile.last_applied,
                server.role().kind().name(),
                server.known_leader(),
            )
        });
        (node.persistent().clone(), format!("{} {head:?}", node.state().name()))
    };
    let note = |it: &Rc<Envelope>| (it.id.0, it.from.number(), it.to.number(), it.message.clone());
    let notes = cluster.network().envelopes().iter().map(note);
    let servers = cluster.nodes().iter().map(server);
    (servers.collect::<Vec<_>>(), notes.collect::<Vec<_>>())
}

/// Whether an act comes to the same whatever chance and clients do.
fn is_firm(act: &RandomAct) -> bool {
    matches!(
        act,
        RandomAct::Timeout(_)
            | RandomAct::Heartbeat(_)
            | RandomAct::Request
            | RandomAct::RequestTo(_)
            | RandomAct::Deliver(_)
            | RandomAct::Drop(_)
            | RandomAct::Duplicate(_)
            | RandomAct::Crash(_)
            | RandomAct::CrashLeader
            | RandomAct::Restart(_)
            | RandomAct::Pause(_)
            | RandomAct::Resume(_)
            | RandomAct::Split(_)
            | RandomAct::Cut(..)
            | RandomAct::Heal
            | RandomAct::Add(_)
            | RandomAct::Remove(_)
            | RandomAct::Members(_)
            | RandomAct::Snapshot(_)
            | RandomAct::Transfer(_)
    )
}

/// This schedule on a network without chance, with clients that ask once, and without reads.
fn firm(mut schedule: Schedule, broken: BrokenRules) -> Schedule {
    let raft = Config { broken, ..schedule.settings.raft };
    schedule.settings = Settings {
        raft,
        loss_percent: 0,
        duplication_percent: 0,
        client_retry_us: None,
        ..schedule.settings
    };
    let shaken = |act: &RandomAct| {
        !matches!(
            act,
            RandomAct::Network(..)
                | RandomAct::ClientRetry(_)
                | RandomAct::Read
                | RandomAct::ReadFrom(_)
        )
    };
    schedule.acts.retain(shaken);
    schedule
}

fn any_broken() -> impl Strategy<Value = BrokenRules> {
    let rule = prop::sample::select(&BreakableRule::ALL);
    prop_oneof![
        2 => Just(BrokenRules::default()),
        1 => rule.prop_map(|rule| BrokenRules::default().with(rule)),
    ]
}

proptest! {
    #![proptest_config(cases(400))]

    #[test]
    fn it_goes_on_without_a_violation(schedule in all_schedules(), at in 0.0..1.0_f64) {
        let (cluster, after) = halfway(&schedule, at);
        let mut going_on = gone_on(&cluster).expect("without a broken rule nothing falls");
        for act in after.iter().chain(&schedule.acts) {
            act.carry_out(&mut going_on, &mut Vec::new(), &mut |_, _| {});
            prop_assert_eq!(going_on.violation(), None);
        }
    }

    #[test]
    fn while_the_clock_stands_both_do_the_same(
        (schedule, broken) in (all_schedules(), any_broken()),
        at in 0.0..1.0_f64,
    ) {
        let schedule = firm(schedule, broken);
        let (mut cluster, after) = halfway(&schedule, at);
        let Some(mut going_on) = gone_on(&cluster) else {
            return Ok(());
        };
        // The new run restarts such a transfer with the newest snapshot.
        let has_transfer = |server: &raft::Server| {
            let leader = server.role().as_leader();
            leader.is_some_and(|it| it.progress.iter().any(|progress| progress.snapshot.is_some()))
        };
        if cluster.leaders().any(has_transfer) {
            return Ok(());
        }
        prop_assert_eq!(seen(&cluster), seen(&going_on));
        for cluster in [&mut cluster, &mut going_on] {
            cluster.apply(&Command::Hold, &mut Vec::new()).expect("the mode can always change");
        }
        for act in after.iter().filter(|act| is_firm(act)) {
            for command in act.commands(&cluster) {
                let [one, other] = [&mut cluster, &mut going_on]
                    .map(|cluster| cluster.apply(&command, &mut Vec::new()));
                prop_assert_eq!(one, other);
                prop_assert_eq!(seen(&cluster), seen(&going_on));
                prop_assert_eq!(cluster.violation(), going_on.violation());
            }
        }
    }
}
