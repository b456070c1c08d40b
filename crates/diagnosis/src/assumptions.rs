//! Finds what a run did that Raft's safety guarantee excludes.

use std::rc::Rc;

use cluster::history::{Branch, MarkKind, TimedCommand};
use cluster::{Cluster, Command, Deviation, Property, Safety, Settings};
use raft::{BreakableRule, BrokenRules, Persistent, ServerId, ServerSet};

/// The assumptions of Raft that a run has broken. Each can lead to a violation, but need not have.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct BrokenAssumptions {
    /// The servers whose disks were erased after they had stored something.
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
    /// Returns the assumptions that are broken in the first `position` steps of a branch and can
    /// matter for `property`. Whatever follows a violation is left out.
    #[must_use]
    pub fn of(branch: &Branch, position: u64, property: Property) -> Self {
        let past = Past::new(branch, position);
        let mut found = Self {
            erased: past.erased_disks(),
            lost_writes: past.disks_with_lost_writes(),
            overridden: past.overridden_servers(),
            has_injected_message: past.commands().any(|sent| matches!(sent, Command::Forge(..))),
            ..Self::default()
        };
        for cluster in past.settings_in_effect() {
            found.add_settings(&cluster, property);
        }
        // Not every unreachable state is recognized, so a given state also counts if nothing else does.
        if found == Self::default() || is_unreachable(&past.starting_state()) {
            found.is_booted = past.commands().any(is_boot);
            found.is_continued = branch.is_continuation();
        }
        found
    }

    /// Adds a cluster's unsafe settings.
    fn add_settings(&mut self, cluster: &Cluster, property: Property) {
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

/// A branch up to a position, or up to its violation if that comes first.
struct Past<'a> {
    branch: &'a Branch,
    actions: &'a [TimedCommand],
    end: Rc<Cluster>,
}

impl<'a> Past<'a> {
    fn new(branch: &'a Branch, position: u64) -> Self {
        let violation = branch.marks().find(|mark| matches!(mark.kind, MarkKind::Violated(_)));
        // A violation in the starting state has no mark.
        let stopped_at =
            branch.start().violation().map(|_| 0).or(violation.map(|mark| mark.position));
        let end = position.min(stopped_at.unwrap_or(position));
        // The first boots belong to the starting state, and are not steps.
        let count = branch.commands().partition_point(|action| {
            action.after < end || (action.after == 0 && is_boot(&action.command))
        });
        Self { branch, actions: &branch.commands()[..count], end: branch.seek(end) }
    }

    fn commands(&self) -> impl Iterator<Item = &Command> {
        self.actions.iter().map(|action| &action.command)
    }

    fn before(&self, action: &TimedCommand) -> Rc<Cluster> {
        self.branch.seek(action.after)
    }

    /// Returns the cluster after the last boot.
    fn starting_state(&self) -> Rc<Cluster> {
        let boot = self.actions.iter().rfind(|action| action.after > 0 && is_boot(&action.command));
        self.branch.seek(boot.map_or(0, |action| action.after + 1))
    }

    fn erased_disks(&self) -> ServerSet {
        let erased = |action: &TimedCommand| match action.command {
            Command::Wipe(id) if has_stored_state(&self.before(action), id) => Some(id),
            _ => None,
        };
        self.actions.iter().filter_map(erased).collect()
    }

    fn disks_with_lost_writes(&self) -> ServerSet {
        let mut lying = self.branch.start().settings().disk_lies;
        let mut losers = ServerSet::default();
        for action in self.actions {
            match action.command {
                Command::Set(ref settings) => {
                    // A disk that stops lying during a write does not catch up at once.
                    let behind = lying.intersection(self.before(action).writing().collect());
                    lying = settings.disk_lies.union(behind);
                }
                Command::Crash(id) | Command::FailWrite(id)
                    if lying.contains(id) && has_unwritten_state(&self.before(action), id) =>
                {
                    losers.insert(id);
                }
                _ => {}
            }
        }
        losers
    }

    /// Returns the servers that were made to accept a request. A rejection or silence is as harmless
    /// as a lost message.
    fn overridden_servers(&self) -> ServerSet {
        let said_yes = |id: &ServerId| {
            self.commands().any(|sent| *sent == Command::Deviate(*id, Deviation::Yes))
        };
        let overridden = self.end.deviators().iter().filter(said_yes).collect();
        self.branch.start().deviators().union(overridden)
    }

    /// Returns one cluster for each set of settings under which a step was taken.
    fn settings_in_effect(&self) -> Vec<Rc<Cluster>> {
        let changes = self.actions.iter().filter(|action| {
            matches!(action.command, Command::Set(_) | Command::Break(_) | Command::Restore(_))
        });
        let mut clusters: Vec<_> = changes.map(|change| self.before(change)).collect();
        clusters.push(self.end.clone());
        clusters.retain(|cluster| cluster.steps() > 0);
        clusters.dedup_by_key(|cluster| cluster.steps());
        clusters
    }
}

fn is_boot(command: &Command) -> bool {
    matches!(command, Command::Boot(..))
}

fn has_stored_state(cluster: &Cluster, id: ServerId) -> bool {
    cluster.node(id).is_some_and(|node| *node.persistent() != Persistent::default())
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
