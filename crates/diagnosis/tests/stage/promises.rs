//! The law that an enabled control reaches the outcome that it names, and a disabled one says why.

use app_state::{AppState, ClusterAction, Notice, Preset, Unattainable};
use cluster::{Cluster, Command, Node};
use diagnosis::Outlook;
use raft::{BrokenRules, ServerSet};

use super::experiments::{IMPOSSIBLE_US, POSSIBLE_US, commits_within};
use super::verdict::{Checked, Wrong, forecast, require};

/// Checks the page just after a control was pressed on the cluster `before`.
pub fn kept(before: &Cluster, action: &ClusterAction, state: &AppState) -> Checked {
    let after: &Cluster = state.cluster();
    if let Err(reason) = action.check(before) {
        require!(after == before, action);
        require!(state.ui().notice() == Some(&reason), action);
        if reason == Notice::Unattainable(Unattainable::NoOtherMajority) {
            require!(!has_plain_majority_without_leader(before), reason);
        }
        return Ok(());
    }
    let leader = before.leader();
    for new in after.servers().difference(before.servers()).iter() {
        require!(leader.is_some_and(|it| !after.network().is_cut(it, new)), action);
    }
    match action {
        ClusterAction::CrashLeader => {
            require!(leader.and_then(|it| after.node(it)).is_some_and(Node::is_crashed), action);
        }
        ClusterAction::Execute(Command::Heal) => require!(after.network().is_whole(), action),
        ClusterAction::Execute(Command::SplitVote) => forecast!(ends_in_a_tie(after), action),
        ClusterAction::SplitPreset(preset) => partitioned(after, *preset)?,
        _ => {}
    }
    Ok(())
}

fn partitioned(cluster: &Cluster, preset: Preset) -> Checked {
    let &[side, others] = cluster.network().sides() else {
        return Err(Wrong::Fact(format!("{preset:?} did not create two sides")));
    };
    let has_leader = cluster.leader().is_some_and(|it| side.contains(it));
    require!(has_leader || preset == Preset::Halves, preset);
    match preset {
        Preset::Halves => {
            for voters in cluster.configuration().parts() {
                let count = |side| voters.intersection(side).len();
                require!(count(side).abs_diff(count(others)) <= 1, preset);
            }
        }
        Preset::LeaderAlone => require!(side.len() == 1, preset),
        Preset::LeaderInMinority => {
            forecast!(commits_within(cluster, others, POSSIBLE_US), preset);
            forecast!(!commits_within(cluster, side, IMPOSSIBLE_US), preset);
        }
    }
    Ok(())
}

/// Returns whether the other voters are a running majority, with no cut link or membership change.
fn has_plain_majority_without_leader(cluster: &Cluster) -> bool {
    let configuration = cluster.configuration();
    let is_plain = |node: &Node| {
        node.configuration() == configuration
            && !cluster.servers().iter().any(|to| cluster.network().is_link_cut(node.id(), to))
    };
    let others =
        cluster.nodes().iter().filter(|it| it.is_up() && Some(it.id()) != cluster.leader());
    let others: ServerSet = others.map(Node::id).collect();
    cluster.nodes().iter().all(is_plain) && configuration.has_quorum(others, BrokenRules::default())
}

/// Returns whether pressing Step leads to the verdict on the forced split vote.
fn ends_in_a_tie(cluster: &Cluster) -> bool {
    let Some(forced) = cluster.split_vote() else { return false };
    let mut copy = cluster.clone();
    while !matches!(Outlook::of(&copy), Outlook::SplitVote(tie) if tie.term == forced.term) {
        if copy.now() > cluster.now() + IMPOSSIBLE_US
            || copy.apply(&Command::Step, &mut Vec::new()).is_err()
        {
            return false;
        }
    }
    true
}
