//! "What if?": finds the rules that decide a moment, and starts the branch in which one of them is
//! broken, or mended.

use std::rc::Rc;

use cluster::history::{Branch, Moment};
use cluster::{Cluster, Command, Event, EventKind, Node, ServerEvent};
use raft::{BreakableRule, Effect, Reason, Tallies};

use super::undo::UndoLabel;
use super::{AppState, Notice};

impl AppState {
    /// Goes to before a moment, has the rule the other way round, and lets the same happen.
    pub(super) fn what_if(&mut self, place: u64, rule: BreakableRule) -> Result<(), Notice> {
        let position = self.position();
        self.seek(place)?;
        let next = self.history.branch().follow(self.place, &self.cluster);
        let (ready, command) = next.ok_or(Notice::NoSuchMoment)?;
        let turn = turned(rule, &ready);
        self.cluster = Rc::new(ready);
        self.carry_out(&turn)?;
        self.can_go_back_to(position, UndoLabel::Command(turn.into()));
        self.carry_out(&command)
    }
}

/// The command that breaks the rule, or mends it.
fn turned(rule: BreakableRule, cluster: &Cluster) -> Command {
    let is_broken = cluster.settings().raft.broken.contains(rule);
    if is_broken { Command::Mend(rule) } else { Command::Break(rule) }
}

/// The rules that decide a moment of a run: with one of them the other way round something else would
/// have come of it.
#[must_use]
pub fn decisive_rules(branch: &Branch, moment: &Moment) -> Vec<BreakableRule> {
    let Some((ready, command)) = branch.follow(moment.place, &moment.before) else {
        return Vec::new();
    };
    BreakableRule::ALL.into_iter().filter(|&rule| decides(rule, &ready, &command)).collect()
}

/// Whether a command comes to something else where the rule is the other way round. Timers, which are
/// chance, don't count.
#[must_use]
pub fn decides(rule: BreakableRule, before: &Cluster, command: &Command) -> bool {
    let mut other = before.clone();
    let turns = other.apply(&turned(rule, before), &mut Vec::new()).is_ok();
    turns && outcome(before, command) != outcome(&other, command)
}

/// The outcome of a command; `None` if it is refused.
fn outcome(before: &Cluster, command: &Command) -> Option<(Vec<Effect>, Vec<impl PartialEq>)> {
    let (mut after, mut events) = (before.clone(), Vec::new());
    after.apply(command, &mut events).ok()?;
    let sheet = |node: &Node| {
        let persistent = node.persistent();
        (persistent.current_term, persistent.voted_for, persistent.log.last())
    };
    let mut effects: Vec<Effect> = events.iter().filter_map(effect).collect();
    // The same can happen in another order.
    effects.sort_unstable_by_key(|effect| format!("{effect:?}"));
    Some((effects, after.nodes().iter().map(sheet).collect()))
}

/// The decision in an event.
fn effect(event: &Event) -> Option<Effect> {
    let EventKind::Server(ServerEvent::Acted(_, acted)) = &event.kind else {
        return None;
    };
    match acted.effect {
        // Who follows is told of a leader once; what a leader does not commit changes nothing.
        Effect::TimerStarted { .. }
        | Effect::Sent { .. }
        | Effect::FoundLeader { .. }
        | Effect::CommitHeldBack { .. } => None,
        // A refusal is one, whichever of several reasons comes first.
        Effect::Refused { from, kind, .. } => {
            Some(Effect::Refused { from, kind, reason: Reason::NotAVoter })
        }
        // How many votes it takes shows where they are enough.
        Effect::VoteCounted { voter, votes, .. } => {
            Some(Effect::VoteCounted { voter, votes, tallies: Tallies::default() })
        }
        ref effect => Some(effect.clone()),
    }
}
