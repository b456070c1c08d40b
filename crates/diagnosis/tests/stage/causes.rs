//! A caption gives the cause in its own run, and covers everything that its click did.

use app_state::{AppState, ClockAction, ClusterAction, Preset};
use cluster::Command;
use diagnosis::{Outlook, Remedy, Stall, Summary};
use raft::{BreakableRule, ServerId};
use test_support::cases::seeds;
use text::Texts;

use super::experiments::{IMPOSSIBLE_US, within};
use super::presses::caption;
use super::skipping::with_servers;

/// Iterates over idle clusters of every size, with nothing in flight.
fn clusters() -> impl Iterator<Item = AppState> {
    let runs = seeds(1..=28).zip((3..=9).cycle());
    runs.map(|(seed, servers)| with_servers(servers, seed).after(ClusterAction::DropAll))
}

fn execute(state: AppState, command: Command) -> AppState {
    state.after(ClusterAction::Execute(command))
}

/// Iterates over the page after each further press of Step.
fn presses(state: AppState) -> impl Iterator<Item = AppState> {
    std::iter::successors(Some(state), |state| Some(state.clone().after(ClockAction::Step)))
        .take(1_000)
}

fn follower(state: &AppState) -> ServerId {
    let leader = state.cluster().leaders().next().expect("there is a leader");
    leader.peers().iter().next().expect("there is a follower")
}

#[test]
fn a_membership_change_is_narrated_with_the_rules_for_configurations() {
    for state in clusters().take(7) {
        let members = state.cluster().members().without(follower(&state));
        let mut lines = String::new();
        for state in presses(execute(state, Command::ChangeMembers(members))).take(70) {
            let line = caption(&state);
            let is_joint =
                state.cluster().leaders().all(|leader| leader.configuration().is_joint());
            assert!(!(is_joint && line.contains("a majority of voters")), "{line}");
            assert!(!line.contains("applies"), "{line}");
            lines += &line;
        }
        assert!(lines.contains("takes effect as soon as it is stored"), "{lines}");
    }
}

#[test]
fn an_optional_rule_is_named_when_it_acts() {
    for state in clusters().take(7) {
        let mut settings = *state.cluster().settings();
        (settings.raft.no_op, settings.raft.check_quorum) = (true, true);
        let state = execute(state, Command::set(settings));
        let state = state.after(ClusterAction::SplitPreset(Preset::LeaderAlone));
        let leader = state.cluster().leader().expect("there is a leader");
        for (event, rule) in
            [("is elected", "no-op"), (&format!("{leader} steps down"), "check quorum")]
        {
            let mut lines = presses(state.clone()).map(|state| caption(&state));
            let line = lines.find(|line| line.contains(event)).expect("the rule acts");
            assert!(line.contains(rule) && line.contains("optional"), "{line}");
        }
    }
}

#[test]
fn the_inspector_says_that_a_forced_election_overrides_stickiness() {
    let texts = Texts::english();
    for state in clusters().take(7) {
        let timeout = Command::Timeout(follower(&state));
        let mut later = presses(execute(state, timeout)).skip(1);
        let vote =
            later.find(|state| caption(state).contains("votes for")).expect("a server votes");
        let step = vote.inspected().expect("the step is inspected");
        let remark = explain::inspect_report(&texts, &step).remark;
        assert!(remark.contains("overrides leader stickiness"), "{remark}");
    }
}

#[test]
fn the_inspector_says_that_nobody_wins_a_forced_split_vote_only_if_nobody_does() {
    let (texts, mut promises, mut wins) = (Texts::english(), 0, 0);
    for state in clusters().take(7) {
        for rule in BreakableRule::ALL {
            let forced = execute(execute(state.clone(), Command::Break(rule)), Command::SplitVote);
            let cluster = forced.cluster();
            let terms = cluster.nodes().iter().map(|node| node.persistent().current_term);
            let term = terms.max().expect("there is a server");
            let has_winner = within(cluster, IMPOSSIBLE_US, |now, _| {
                now.safety().is_some_and(|safety| safety.leader_of(term).is_some())
            });
            let step = forced.inspected().expect("the step is inspected");
            let inspection = format!("{:?}", explain::inspect_report(&texts, &step));
            let is_promised = inspection.contains("nobody wins");
            assert!(!(is_promised && has_winner), "{rule:?}: {inspection}");
            promises += usize::from(is_promised);
            wins += usize::from(has_winner);
        }
    }
    assert!(promises > 0 && wins > 0, "{promises} promises, {wins} wins");
}

#[test]
fn a_vote_is_said_to_be_persisted_only_if_that_rule_is_enabled() {
    for (state, is_enabled) in clusters().take(8).zip([true, false].into_iter().cycle()) {
        let mut settings = *state.cluster().settings();
        settings.disk_us = Some((1_000, 8_000));
        let mut state = execute(state, Command::set(settings));
        if !is_enabled {
            state = execute(state, Command::Break(BreakableRule::PersistVote));
        }
        let timeout = Command::Timeout(follower(&state));
        let state = execute(state, timeout).after(ClockAction::SkipRoutine(false));
        let lines: String = presses(state).take(30).map(|state| caption(&state)).collect();
        assert_eq!(lines.contains("persisted its vote"), is_enabled, "{lines}");
    }
}

#[test]
fn a_write_at_an_old_leader_is_to_be_overwritten_and_all_its_holders_are_named() {
    for state in clusters().take(7) {
        let old = state.cluster().leader();
        let mut split = presses(state.after(ClusterAction::SplitPreset(Preset::LeaderInMinority)));
        let state =
            split.find(|state| state.cluster().leader() != old).expect("a leader is elected");
        let state = state.after(ClusterAction::Request(old)).after(ClusterAction::DeliverAll);
        assert_eq!(Summary::of(state.cluster()).remedies, [Remedy::Request, Remedy::Heal]);
        let nodes = state.cluster().nodes().iter();
        let holders = nodes.filter(|node| node.persistent().log.last_index() == 1);
        let holders = holders.map(|node| node.id()).collect();
        let named = presses(execute(state, Command::Heal)).find_map(|state| {
            match Outlook::of(state.cluster()) {
                Outlook::Leads { stall: Some(Stall::Leftover(servers, _)), .. } => Some(servers),
                _ => None,
            }
        });
        assert_eq!(named, Some(holders));
    }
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
            assert!(
                line.starts_with(&format!("{follower} redirects the reading client")),
                "{line}"
            );
        }
    }
}
