//! Decides whether a control can do what its name says, and with which commands.
//!
//! The reducer and the buttons both ask here, so a button is disabled exactly if its shortcut would
//! show a notice. Scripts and replays do not: they can issue any command that the cluster accepts.

use cluster::{Cluster, Command, Node, Rejection};
use diagnosis::{Outlook, SplitVote, expects_entry};
use raft::{BreakableRule, ServerSet, Value, is_up_to_date};

use crate::action::ClusterAction;
use crate::notice::{Notice, Unattainable};

/// The most steps for which a split vote is tried out. An election among nine servers takes about 50.
const MAX_REHEARSED_STEPS: usize = 400;

impl ClusterAction {
    /// Checks that the action would do what its control's name says.
    ///
    /// The contents of a form are not part of an action, so a form checks the
    /// [`Execute`](Self::Execute) of its command.
    ///
    /// # Errors
    /// Returns the notice that the action would cause, which is the reason to disable its control.
    pub fn check(&self, cluster: &Cluster) -> Result<(), Notice> {
        self.commands(cluster).map(drop)
    }

    /// Returns the commands that execute a one-click action, starting with the one that names it.
    /// The list is empty for toggles, forms, scripts and batches, and a write has a placeholder value.
    pub(crate) fn commands(&self, cluster: &Cluster) -> Result<Vec<Command>, Notice> {
        self.plan(cluster).map_err(|notice| {
            // "There is no leader" would contradict the card of a paused leader.
            match (notice, cluster.nodes().iter().find(|node| node.is_leader())) {
                (Notice::Rejected(Rejection::NoLeader), Some(paused)) => {
                    Notice::Rejected(Rejection::IsPaused(paused.id()))
                }
                (Notice::Rejected(Rejection::NoLeader), None) if self.changes_members() => {
                    Notice::Unattainable(Unattainable::NoLeaderForChange)
                }
                (notice, _) => notice,
            }
        })
    }

    fn changes_members(&self) -> bool {
        matches!(self, Self::Execute(Command::ChangeMembers(_) | Command::ChangeLearner(..)))
    }

    fn plan(&self, cluster: &Cluster) -> Result<Vec<Command>, Notice> {
        let leader = || cluster.leader().ok_or(Notice::Rejected(Rejection::NoLeader));
        let command = match self {
            Self::Execute(command) => command.clone(),
            Self::Deliver(message) => Command::Deliver(*message),
            Self::CrashLeader => Command::Crash(leader()?),
            Self::SendHeartbeat => Command::Heartbeat(leader()?),
            Self::Request(to) => Command::Request(*to, Value::new("a").map_err(Notice::Value)?),
            Self::RequestUntyped => return Self::Request(None).plan(cluster),
            Self::Read(to) => Command::Read(*to),
            Self::SplitPreset(preset) => Command::Split(preset.sides(cluster)?),
            _ => return Ok(Vec::new()),
        };
        let mut after = cluster.clone();
        after.apply(&command, &mut Vec::new()).map_err(Notice::Rejected)?;
        let join = join_leader(cluster, after.servers().difference(cluster.servers()));
        if command == Command::SplitVote {
            check_tie(cluster, after).map_err(Notice::Unattainable)?;
        }
        Ok([command].into_iter().chain(join).collect())
    }
}

/// Returns the command that puts new servers on the leader's side, if the network is partitioned. The
/// simulator starts them on a side of their own.
fn join_leader(cluster: &Cluster, new_servers: ServerSet) -> Option<Command> {
    if new_servers.is_empty() {
        return None;
    }
    let leader = cluster.leader()?;
    let mut sides = cluster.network().sides().to_vec();
    let side = sides.iter_mut().find(|side| side.contains(leader))?;
    *side = side.union(new_servers);
    Some(Command::Split(sides))
}

/// Checks that a forced split vote ends in a tie. The simulator only ensures that nobody wins.
fn check_tie(before: &Cluster, mut after: Cluster) -> Result<(), Unattainable> {
    let forced = after.split_vote().ok_or(Unattainable::NoTie)?.clone();
    if forced.candidates.len() < 2 {
        return Err(Unattainable::NoRival);
    }
    // Without these rules, the point of forcing a split vote is to watch several candidates win.
    let config = before.settings().raft;
    let may_win = [BreakableRule::VoteOnce, BreakableRule::Majority]
        .iter()
        .any(|it| config.broken.contains(*it));
    if may_win || !before.about_to_deviate().is_empty() || is_predictable(before, &forced) {
        return Ok(());
    }
    for _ in 0..MAX_REHEARSED_STEPS {
        if SplitVote::of(&after).is_some_and(|tie| tie.term == forced.term) {
            return Ok(());
        }
        if after.split_vote().is_none() || after.apply(&Command::Step, &mut Vec::new()).is_err() {
            break;
        }
    }
    let has_lease = config.protects_leases() && before.leader().is_some();
    Err(if has_lease { Unattainable::Lease } else { Unattainable::NoTie })
}

/// Returns whether nothing can interfere with a forced split vote. The page asks after every
/// event, so this saves trying the election out in the usual case.
fn is_predictable(cluster: &Cluster, forced: &cluster::SplitVote) -> bool {
    let config = cluster.settings().raft;
    let network = cluster.network();
    let configuration = cluster.configuration();
    let last = |node: &Node| node.persistent().log.last();
    let is_ordinary = |node: &Node| {
        node.configuration() == configuration
            && node.persistent().current_term < forced.term
            && forced
                .candidates
                .iter()
                .filter_map(|id| cluster.node(id))
                .any(|it| is_up_to_date(last(it), last(node)))
            && !cluster.servers().iter().any(|to| network.is_link_cut(node.id(), to))
    };
    !config.pre_vote
        && !config.protects_leases()
        && cluster.settings().server_latencies.is_empty()
        && !configuration.is_joint()
        && !cluster.leaders().any(|leader| expects_entry(cluster, leader))
        && cluster.nodes().iter().all(is_ordinary)
        && matches!(Outlook::of(cluster), Outlook::Leads { .. })
}
