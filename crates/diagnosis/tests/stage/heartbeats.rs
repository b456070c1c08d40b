//! The laws of heartbeats: they are the subject when nothing else happens, and the last ones land
//! before a timer expires.

use app_state::{AppState, ClockAction, ClusterAction, Preset, TravelAction};
use diagnosis::{election_timer, message_of, next_to_time_out};
use test_support::cases::seeds;

use super::presses::{caption, skipping};
use super::skipping::with_servers;

const FAULTS: [ClusterAction; 3] = [
    ClusterAction::CrashLeader,
    ClusterAction::SplitPreset(Preset::LeaderInMinority),
    ClusterAction::SplitPreset(Preset::LeaderAlone),
];

fn play(state: AppState, span_us: u64) -> AppState {
    let end = state.cluster().now() + span_us;
    let mut state = state.after(ClockAction::SetPlaying(true));
    while state.cluster().now() < end {
        state = state.after(ClockAction::Tick(end));
    }
    skipping(&state)
}

#[test]
fn each_press_in_an_idle_cluster_takes_one_step_and_narrates_it() {
    for (seed, servers) in seeds(1..=56).zip((3..=9).cycle()) {
        let written = with_servers(servers, seed).after(ClusterAction::Request(None));
        let fault = FAULTS.get(seed as usize % 4).cloned();
        let mut state = play(fault.into_iter().fold(written, AppState::after), 3_000_000);
        for _ in 0..4 * servers {
            let after = state.clone().after(ClockAction::Step);
            assert_eq!(after.position(), state.position() + 1, "seed {seed}");
            let report = after.report().expect("the step is narrated");
            assert_eq!(report.step.position, state.position(), "seed {seed}");
            assert_eq!(state.next_message(), message_of(&report.step).map(|message| message.id));
            assert_eq!(after.clone().after(TravelAction::Back).position(), state.position());
            state = after;
        }
    }
}

#[test]
fn the_stop_before_a_timeout_shows_the_final_timers_and_marks_the_first() {
    for (seed, servers) in seeds(1..=210).zip((3..=9).cycle()) {
        let idle = play(with_servers(servers, seed), 500_000 + seed % 50 * 1_000);
        let mut before = idle.after(FAULTS[seed as usize % 3].clone());
        let has_candidate =
            |state: &AppState| state.cluster().nodes().iter().any(|node| node.is_candidate());
        let mut after = before.clone().after(ClockAction::Step);
        if !has_candidate(&after) {
            assert!(caption(&after).contains("last"), "seed {seed}: {}", caption(&after));
            (before, after) = (after.clone(), after.after(ClockAction::Step));
        }
        let candidate = after.cluster().nodes().iter().find(|node| node.is_candidate());
        let candidate = candidate.expect("a timer expires within two presses").id();
        assert!(next_to_time_out(before.cluster()).contains(candidate), "seed {seed}");
        for id in diagnosis::counting_down(after.cluster()).without(candidate).iter() {
            let timer = |state: &AppState| election_timer(state.cluster().node(id)?.up()?);
            assert_eq!(timer(&before), timer(&after), "seed {seed}, {id}");
        }
    }
}

#[test]
fn the_first_heartbeat_of_a_new_leader_is_narrated_without_skipping() {
    for (seed, servers) in seeds(1..=21).zip((3..=9).cycle()) {
        let crashed = with_servers(servers, seed).after(ClusterAction::CrashLeader);
        let mut state = crashed.after(ClockAction::SkipRoutine(false));
        let has_follower = |state: &AppState| {
            let leader = state.cluster().leader();
            let mut running = state.cluster().nodes().iter().filter_map(|node| node.up());
            leader.is_some()
                && running.any(|server| !server.is_leader() && server.known_leader() == leader)
        };
        while !has_follower(&state) {
            state = state.after(ClockAction::Step);
        }
        assert!(caption(&state).contains("the leader of term"), "seed {seed}: {}", caption(&state));
        assert_eq!(state.report(), state.inspected(), "seed {seed}");
    }
}
