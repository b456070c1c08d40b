//! The `limit` instruction. When a lesson asks the reader to reach a goal, the lesson can limit how
//! many times they use each kind of action, as in `limit crash 2 forge 0`.

use std::fmt;

use cluster::{Cluster, Command};

/// A kind of action that a lesson can limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ActionKind {
    /// An election timer is fired.
    Timeout,
    /// A heartbeat is sent early.
    Heartbeat,
    /// A client sends a request.
    Request,
    /// A message arrives, whether manually or as time passes.
    Deliver,
    /// A message is dropped manually.
    Drop,
    /// A message is duplicated.
    Duplicate,
    /// A message is forged.
    Forge,
    /// A server crashes.
    Crash,
    /// A server is paused.
    Pause,
    /// A disk is wiped.
    Wipe,
    /// The network is partitioned or a link is cut.
    Cut,
    /// A membership change is requested.
    Members,
    /// Any other action. This excludes repairs, such as restarting a server, and commands that only
    /// advance the simulation. Those are never counted.
    Other,
}

/// The script keyword for each kind of action, in the same order as the variants of [`ActionKind`].
pub(crate) const KINDS: [(&str, ActionKind); 13] = [
    ("timeout", ActionKind::Timeout),
    ("heartbeat", ActionKind::Heartbeat),
    ("request", ActionKind::Request),
    ("deliver", ActionKind::Deliver),
    ("drop", ActionKind::Drop),
    ("duplicate", ActionKind::Duplicate),
    ("forge", ActionKind::Forge),
    ("crash", ActionKind::Crash),
    ("pause", ActionKind::Pause),
    ("wipe", ActionKind::Wipe),
    ("cut", ActionKind::Cut),
    ("members", ActionKind::Members),
    ("others", ActionKind::Other),
];

/// The keyword that forbids all actions that are not listed.
pub(crate) const ONLY: &str = "only";

/// The limits on how many times the reader may use each kind of action to reach a goal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ActionLimits {
    /// Whether actions that are not listed are forbidden.
    pub is_exclusive: bool,
    /// The listed kinds of action, each with its maximum count if it has one.
    pub named: Vec<(ActionKind, Option<u64>)>,
}

impl ActionLimits {
    /// Returns the limit for this kind, or `None` if it is unlimited.
    fn limit(&self, kind: ActionKind) -> Option<u64> {
        let named = self.named.iter().find(|(it, _)| *it == kind);
        named.map_or(self.is_exclusive.then_some(0), |(_, limit)| *limit)
    }

    /// Returns the first kind of action whose limit is exceeded.
    #[must_use]
    pub fn exceeded_by(&self, done: &ActionCounts) -> Option<ActionKind> {
        let is_over =
            |kind: &ActionKind| self.limit(*kind).is_some_and(|limit| done.of(*kind) > limit);
        KINDS.into_iter().map(|(_, kind)| kind).find(is_over)
    }
}

impl fmt::Display for ActionLimits {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.is_exclusive { ONLY } else { "" })?;
        for (nth, (kind, limit)) in self.named.iter().enumerate() {
            f.write_str(if nth > 0 || self.is_exclusive { " " } else { "" })?;
            f.write_str(KINDS[*kind as usize].0)?;
            limit.map_or(Ok(()), |limit| write!(f, " {limit}"))?;
        }
        Ok(())
    }
}

/// The number of times that each kind of action was used.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ActionCounts([u64; KINDS.len()]);

impl ActionCounts {
    /// Returns the count for this kind.
    #[must_use]
    pub fn of(&self, kind: ActionKind) -> u64 {
        self.0[kind as usize]
    }

    /// Counts a command that has been applied. Deliveries are counted by [`Self::count_arrivals`]
    /// instead.
    pub fn count(&mut self, command: &Command) {
        let kind = match command {
            Command::Timeout(_) => ActionKind::Timeout,
            Command::Heartbeat(_) => ActionKind::Heartbeat,
            Command::Request(..) => ActionKind::Request,
            Command::Drop(_) => ActionKind::Drop,
            Command::Duplicate(_) => ActionKind::Duplicate,
            Command::Forge(..) => ActionKind::Forge,
            Command::Crash(_) => ActionKind::Crash,
            Command::Pause(_) => ActionKind::Pause,
            Command::Wipe(_) => ActionKind::Wipe,
            Command::Split(_) | Command::Cut(..) => ActionKind::Cut,
            Command::ChangeMembers(_) | Command::ChangeLearner(..) => ActionKind::Members,
            Command::Deliver(_)
            | Command::Hold
            | Command::Flow
            | Command::Run(_)
            | Command::Step
            | Command::Restart(_)
            | Command::Resume(_)
            | Command::Heal
            | Command::HealLink(..)
            | Command::FinishWrite(_) => return,
            _ => ActionKind::Other,
        };
        self.0[kind as usize] += 1;
    }

    /// Counts the messages that arrived between the states `before` and `after`.
    pub fn count_arrivals(&mut self, before: &Cluster, after: &Cluster) {
        self.0[ActionKind::Deliver as usize] +=
            after.deliveries().saturating_sub(before.deliveries());
    }
}
