//! The screen names what was lost, and drops the warning once the talk has moved on.

use app_state::{AppState, ClockAction, ClusterAction, Preset};
use cluster::{Cluster, Command, EventKind, NetworkEvent, Settings};
use layout::{ClientRpc, latest_client_activity};
use raft::{Message, RoleKind, ServerId};
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::{s, servers};
use text::Texts;

#[test]
fn a_timeout_beside_a_running_leader_names_its_lost_heartbeats() {
    let (texts, mut named) = (Texts::english(), 0);
    for seed in seeds(0..30) {
        let mut settings = Settings { seed, loss_percent: 55, ..Settings::default() };
        settings.raft.pre_vote = seed % 3 == 0;
        let mut cluster = Cluster::new(settings).expect("the settings are valid");
        let mut lost: Vec<(ServerId, ServerId)> = Vec::new();
        for nth in 0..1_500 {
            let (before, mut events) = (cluster.clone(), Vec::new());
            let crash = cluster.leader().filter(|_| nth == 1_000).map(Command::Crash);
            cluster.apply(&crash.unwrap_or(Command::Step), &mut events).expect("the run goes on");
            match &events[0].kind {
                EventKind::Network(NetworkEvent::Lost(envelope, _))
                    if matches!(envelope.message, Message::AppendEntries(_)) =>
                {
                    lost.push((envelope.from, envelope.to))
                }
                EventKind::Network(NetworkEvent::Delivered(envelope)) => {
                    lost.retain(|link| *link != (envelope.from, envelope.to))
                }
                EventKind::Server(cluster::ServerEvent::TimedOut(id, raft::Timer::Election)) => {
                    let server =
                        before.node(*id).and_then(cluster::Node::up).expect("it is running");
                    let line = &explain::explain_step_with_state(&texts, &before, &events)[0].text;
                    let leader = before
                        .leaders()
                        .next()
                        .filter(|leader| leader.current_term() >= server.current_term());
                    let missed = leader
                        .map(raft::Server::id)
                        .filter(|leader| lost.contains(&(*leader, *id)));
                    let Some(leader) =
                        missed.filter(|_| server.role().kind() == RoleKind::Follower)
                    else {
                        assert!(
                            missed.is_some() || !line.contains("were lost"),
                            "seed {seed}: {line}"
                        );
                        continue;
                    };
                    assert!(
                        line.contains(&format!("{leader}’s heartbeats to it were lost")),
                        "seed {seed}: {line}"
                    );
                    named += 1;
                }
                _ => {}
            }
        }
    }
    assert!(named > 50, "{named}");
}

#[test]
fn a_leader_without_a_majority_of_one_configuration_says_which() {
    let texts = Texts::english();
    for (crashed, set) in [([2, 3], "C-new"), ([4, 5], "")] {
        let mut sim = TestCluster::in_hold_mode(5);
        sim.elect_manually(1);
        sim.crash(&crashed);
        sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
        sim.clear();
        let line = explain::narrate_state(&texts, &sim.cluster).headline;
        assert_eq!(line.contains("cannot reach a majority of C-new"), set == "C-new", "{line}");
        sim.apply(Command::Crash(s(if set.is_empty() { 2 } else { 4 })));
        let line = explain::narrate_state(&texts, &sim.cluster).headline;
        assert!(line.contains("cannot reach a majority of C-old"), "{line}");
    }
}

#[test]
fn the_warning_about_a_lost_write_ends_with_the_next_command_or_after_a_while() {
    let run = |state: AppState, span_us| {
        let end = state.cluster().now() + span_us;
        state.after(ClockAction::Tick(end))
    };
    let warns = |state: &AppState| {
        let latest = latest_client_activity(state.past(), state.cluster());
        latest.is_some_and(|activity| matches!(activity.message, ClientRpc::Lost(_)))
    };
    for seed in seeds(0..10) {
        let state = AppState::new(Settings { seed, ..Settings::default() })
            .expect("the settings are valid");
        let state = run(state.after(ClockAction::Animate(false)), 1_000_000);
        let state = state.after(ClusterAction::SplitPreset(Preset::LeaderInMinority));
        let state = run(state.after(ClusterAction::Request(None)), 1_500_000);
        let state = run(state.after(ClusterAction::Request(None)), 100_000);
        let state = run(state.after(ClusterAction::Execute(Command::Heal)), 100_000);
        assert!(warns(&state), "seed {seed}");
        assert!(
            !warns(&state.clone().after(ClusterAction::SplitPreset(Preset::ALL[0]))),
            "seed {seed}"
        );
        assert!(!warns(&run(state, 600_000)), "seed {seed}");
    }
}
