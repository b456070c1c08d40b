//! Finds what a run did that Raft's safety guarantee excludes.

use cluster::history::Branch;
use cluster::{Cluster, Command, Deviation, Node, Property, Safety, Settings};
use raft::{BreakableRule, BrokenRules, Persistent, ServerId, ServerSet};

/// The assumptions of Raft that a run has broken. Each can lead to a violation, but need not have.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct BrokenAssumptions {
    /// The members whose disks were erased.
    pub erased: ServerSet,
    /// The servers whose disks lost confirmed writes in a crash.
    pub lost_writes: ServerSet,
    /// The servers that were made to accept a request.
    pub overridden: ServerSet,
    /// The rules that were disabled during a step.
    pub rules: BrokenRules,
    /// Whether a message was injected.
    pub has_injected_message: bool,
    /// Whether lease reads were on while the clocks ran at different speeds.
    pub has_drifting_leases: bool,
    /// Whether lease reads were on without leader stickiness.
    pub has_unsafe_leases: bool,
    /// Whether a script set a starting state that Raft may be unable to reach.
    pub is_booted: bool,
    /// Whether such a state came from another run, whose commands are unknown.
    pub is_continued: bool,
}

impl BrokenAssumptions {
    /// Returns those in the first `position` moments of a branch that can matter for `property`.
    #[must_use]
    pub fn of(branch: &Branch, position: u64, property: Property) -> Self {
        let (start, end) = (branch.start(), branch.seek(position));
        let mut found = Self { overridden: start.deviators(), ..Self::default() };
        let (mut lying, mut steps, mut booted_at) = (start.settings().disk_lies, 0, None);
        for action in branch.commands() {
            let before = || branch.seek(action.after);
            match action.command {
                // The first of these belong to the starting state, and are not moments.
                Command::Boot(..) if action.after == 0 => booted_at = Some(0),
                _ if action.after >= position => break,
                Command::Boot(..) => booted_at = Some(action.after + 1),
                Command::Forge(..) => found.has_injected_message = true,
                // A rejection or silence is as harmless as a lost message.
                Command::Deviate(id, Deviation::Yes) if end.deviators().contains(id) => {
                    found.overridden.insert(id);
                }
                Command::Wipe(id) if is_relied_on(&before(), id) => found.erased.insert(id),
                Command::Crash(id) | Command::FailWrite(id)
                    if lying.contains(id) && has_unwritten_state(&before(), id) =>
                {
                    found.lost_writes.insert(id);
                }
                Command::Set(_) | Command::Break(_) | Command::Mend(_) => {
                    let before = before();
                    found.add_settings(&before, steps, property);
                    steps = before.steps();
                    if let Command::Set(settings) = action.command {
                        // A disk that stops lying during a write does not catch up at once.
                        let behind = lying.intersection(before.writing().collect());
                        lying = settings.disk_lies.union(behind);
                    }
                }
                _ => {}
            }
        }
        found.add_settings(&end, steps, property);
        // Not every unreachable state is recognized, so a given state also counts if nothing else does.
        if found == Self::default() || is_unreachable(&branch.seek(booted_at.unwrap_or(0))) {
            (found.is_booted, found.is_continued) = (booted_at.is_some(), branch.is_continuation());
        }
        found
    }

    /// Adds a cluster's unsafe settings, unless it has taken no step since they were set.
    fn add_settings(&mut self, cluster: &Cluster, set_at_step: u64, property: Property) {
        if cluster.steps() == set_at_step {
            return;
        }
        let Settings { raft, clocks, .. } = cluster.settings();
        let is_about_reads = property == Property::Linearizability;
        let can_matter = |rule: &BreakableRule| match rule {
            BreakableRule::RandomTimeouts => false,
            BreakableRule::SessionDedup => property == Property::ExactlyOnce,
            BreakableRule::ReadConfirmation | BreakableRule::CommitBeforeRead => is_about_reads,
            _ => true,
        };
        self.rules = raft.broken.iter().filter(can_matter).fold(self.rules, BrokenRules::with);
        let drifts = || cluster.servers().iter().map(|id| clocks.of(id));
        self.has_drifting_leases |=
            is_about_reads && raft.lease && drifts().min() != drifts().max();
        self.has_unsafe_leases |= is_about_reads && raft.has_unsafe_leases();
    }
}

/// Returns whether a server stores anything, and the cluster or another server counts it as a member.
fn is_relied_on(cluster: &Cluster, id: ServerId) -> bool {
    let counts_it =
        |other: &Node| other.id() != id && other.configuration().everyone().contains(id);
    cluster.node(id).is_some_and(|node| *node.persistent() != Persistent::default())
        && (cluster.members().contains(id) || cluster.nodes().iter().any(counts_it))
}

fn has_unwritten_state(cluster: &Cluster, id: ServerId) -> bool {
    cluster.disk(id).zip(cluster.node(id)).is_some_and(|(disk, node)| disk != node.persistent())
}

/// Returns whether Raft, with all of its rules, is known never to reach the servers' states.
fn is_unreachable(cluster: &Cluster) -> bool {
    let nodes = cluster.nodes().to_vec();
    let with_rules = Cluster::for_inspection(Settings::default(), nodes, Safety::default(), None);
    with_rules.reason_unreachable().is_some()
}
