//! A caption gives the cause in its own run, and covers everything that its click did.

use app_state::{AppState, ClockAction, ClusterAction};
use test_support::cases::seeds;

use super::presses::caption;
use super::skipping::with_servers;

/// Iterates over idle clusters of every size, with nothing in flight.
fn clusters() -> impl Iterator<Item = AppState> {
    let runs = seeds(1..=28).zip((3..=9).cycle());
    runs.map(|(seed, servers)| with_servers(servers, seed).after(ClusterAction::DropAll))
}

#[test]
fn a_write_survives_its_leader_because_a_majority_stored_it() {
    use ClusterAction::{CrashLeader, DeliverAll, Request};
    for state in clusters() {
        let controls = [Request(None), DeliverAll, DeliverAll, CrashLeader];
        let mut state = controls.into_iter().fold(state, AppState::after);
        let mut lines = (0..500).map(|_| {
            state = state.clone().after(ClockAction::Step);
            caption(&state)
        });
        let line = lines.find(|line| line.contains("stays committed")).expect("the write survives");
        assert!(line.contains("a majority") && !line.contains("disk"), "{line}");
    }
}

#[test]
fn deliver_all_names_every_follower_and_every_entry() {
    for state in clusters() {
        let written = (0..3).fold(state, |state, _| state.after(ClusterAction::Request(None)));
        let state = written.after(ClusterAction::DeliverAll);
        let line = caption(&state);
        assert!(line.contains("append “a b c” at indexes 1–3"), "{line}");
        let mut followers = state.cluster().leaders().flat_map(|leader| leader.peers().iter());
        assert!(followers.all(|id| line.contains(&id.to_string())), "{line}");
    }
}

#[test]
fn a_read_at_a_follower_is_said_to_be_redirected() {
    for state in clusters() {
        for follower in state.cluster().leaders().flat_map(|leader| leader.peers().iter()) {
            let line = caption(&state.clone().after(ClusterAction::Read(Some(follower))));
            assert!(line.starts_with(&format!("{follower} redirects a read")), "{line}");
        }
    }
}
