//! Tests that any number of messages has a foreground, and that a contested election shows who
//! voted for whom.

use cluster::{Cluster, Command, Envelope, Next, Node, Settings};
use layout::{Contest, Flight, Form, Weight, outdated_leaders};
use raft::Message;
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::{request, s, servers};

use super::fixtures::{LAPTOP, PRESENTED, PROJECTOR, random_run};
use super::viewer::{Stage, for_random_steps};

fn cards(stage: &Stage) -> Vec<&Flight> {
    stage.flights().iter().filter(|flight| flight.form == Form::Card).collect()
}

#[test]
fn a_crowd_has_few_cards_no_specks_and_two_markers_per_lane() {
    for is_resting in [false, true] {
        let mut stacks = 0;
        for_random_steps(is_resting, |_, stage, cluster| {
            let limit = if Contest::of(cluster).is_some() { 4 } else { 8 };
            assert!(cards(stage).len() <= limit, "{:?}", stage.forms());
            for flight in stage.flights() {
                assert_ne!(flight.form, Form::Speck);
                assert!(flight.form != Form::Card || (flight.count == 1 && !flight.recedes()));
                let on_lane = || stage.flights().iter().filter(|other| other.lane == flight.lane);
                let markers = on_lane().filter(|other| other.count > 0);
                // A flying message keeps its marker when more important ones join it on its lane.
                assert!(!is_resting || markers.filter(|other| !other.is_highlighted).count() <= 2);
                assert_eq!(on_lane().map(|other| other.count).sum::<usize>(), on_lane().count());
                stacks += usize::from(flight.count > 1);
            }
        });
        assert!(stacks > 100, "{stacks}");
    }
}

/// Returns whether delivering a message now would change its receiver's role or stored state.
fn changes_receiver(cluster: &Cluster, envelope: &Envelope) -> bool {
    let state = |cluster: &Cluster| {
        let node: &Node = &cluster.nodes()[envelope.to.slot()];
        let volatile =
            node.server().map(|server| (server.role().kind(), server.volatile().commit_index));
        (node.persistent().clone(), volatile)
    };
    let mut after = cluster.clone();
    after.apply(&Command::Deliver(envelope.id), &mut Vec::new()).is_ok()
        && state(&after) != state(cluster)
}

#[test]
fn a_gray_message_changes_nothing_when_its_turn_comes() {
    let mut gray = 0;
    for seed in seeds(1..=12) {
        let settings = Settings { servers: 3 + seed as usize % 4, seed, ..Settings::default() };
        let mut stage = Stage::new(PRESENTED, false);
        random_run(settings, seed % 2 == 0, |cluster| {
            stage.show(cluster);
            for flight in stage.flights() {
                assert_eq!(
                    flight.recedes() || flight.weight == Weight::Idle,
                    diagnosis::is_routine(cluster, &flight.envelope)
                );
                let is_due = cluster
                    .next()
                    .is_some_and(|(_, next)| next == Next::Envelope(flight.envelope.id));
                if flight.recedes() && is_due {
                    assert!(!changes_receiver(cluster, &flight.envelope), "{flight:?}");
                    gray += 1;
                }
            }
        });
    }
    assert!(gray > 100, "{gray}");
}

#[test]
fn heartbeats_are_cards_until_something_else_begins() {
    let views = [PROJECTOR, PRESENTED, LAPTOP].into_iter().cycle();
    for (seed, space) in seeds(1..=24).zip(views) {
        let count = [3, 5, 5, 4, 5][seed as usize % 5];
        let mut sim = TestCluster::with(Settings { seed, servers: count, ..Settings::default() });
        let mut stage = Stage { card: None, ..Stage::new(space, seed % 2 == 0) };
        sim.elect();
        sim.run(100_000);
        for _ in 0..12 {
            sim.apply(Command::Step);
            stage.show(&sim.cluster);
            assert_eq!(cards(&stage).len(), sim.envelopes().len(), "seed {seed}");
            let split = Command::Split(vec![[sim.leader()].into_iter().collect()]);
            for command in [request("x"), Command::Crash(sim.leader()), split] {
                let (mut cluster, mut later) = (sim.cluster.clone(), stage.clone());
                cluster.apply(&command, &mut Vec::new()).expect("the command applies");
                later.show(&cluster);
                assert!(
                    later.pairs(&stage).all(|(_, new)| new.recedes()),
                    "seed {seed}: {command:?}"
                );
                let writes = if command == request("x") { count - 1 } else { 0 };
                assert_eq!(cards(&later).len(), writes, "seed {seed}: {command:?}");
            }
        }
    }
}

/// Returns a cluster of five in which a split vote was forced at some point of a heartbeat round.
fn split_vote(seed: u64) -> TestCluster {
    let mut sim = TestCluster::with(Settings { seed, ..Settings::default() });
    sim.elect();
    sim.run(100_000 + seed % 13 * 4_000);
    sim.apply(Command::SplitVote);
    sim
}

#[test]
fn a_split_vote_has_cards_for_the_deciding_votes_and_shows_who_cast_them() {
    let views = [PROJECTOR, PRESENTED, LAPTOP].into_iter().cycle();
    for (seed, space) in seeds(1..=24).zip(views) {
        let (mut sim, mut stage) = (split_vote(seed), Stage::new(space, true));
        let plan = sim.cluster.split_vote().expect("the vote is being split").clone();
        let is_planned = |voter: raft::ServerId, candidate| {
            plan.first_candidate[voter.slot()] == Some(candidate)
        };
        while diagnosis::SplitVote::of(&sim.cluster).is_none() {
            stage.show(&sim.cluster);
            for flight in stage.flights() {
                let Envelope { from, to, ref message, .. } = *flight.envelope;
                let decides = match message {
                    Message::RequestVote(_) => is_planned(to, from),
                    Message::RequestVoteReply(reply) => reply.granted,
                    _ => continue,
                };
                assert_eq!(flight.form == Form::Card, decides, "seed {seed}: {flight:?}");
            }
            sim.apply(Command::Step);
        }
        let contest = Contest::of(&sim.cluster).expect("the election is contested");
        assert_eq!((contest.candidates, contest.lines(&stage.layout).len()), (plan.candidates, 2));
        assert!(contest.votes.iter().all(|(voter, candidate)| is_planned(*voter, *candidate)));
    }
}

#[test]
fn the_picture_does_not_predict_an_undisclosed_decision() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Timeout(s(2)));
    let weights_at = |undisclosed, receiver| {
        let mut stage = Stage { undisclosed, ..Stage::new(PROJECTOR, true) };
        stage.show(&sim.cluster);
        let incoming = stage.flights().iter().filter(|flight| flight.envelope.to == s(receiver));
        incoming.map(|flight| flight.weight).collect::<Vec<_>>()
    };
    assert_eq!(weights_at(servers(&[]), 3), [Weight::Decisive, Weight::Secondary]);
    assert_eq!(weights_at(servers(&[3]), 3), [Weight::Decisive; 2]);
    assert_eq!(weights_at(servers(&[3]), 2), [Weight::Secondary]);
    assert_eq!(weights_at(servers(&[2]), 2), [Weight::Decisive]);
}

#[test]
fn a_leader_is_outdated_once_another_is_elected() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.partition(&[1]);
    sim.apply(Command::Timeout(s(2)));
    assert_eq!(outdated_leaders(&sim.cluster), servers(&[]));
    sim.settle_among(&[2, 3]);
    assert_eq!(outdated_leaders(&sim.cluster), servers(&[1]));
}
