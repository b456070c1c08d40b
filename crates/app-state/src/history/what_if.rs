//! Finds the Raft rules that determined the outcome of one recorded step. The "What if?"
//! buttons offer to repeat the step with one of these rules toggled.

use cluster::history::{Branch, RecordedStep};
use cluster::{Cluster, Command, Event, EventKind, Node, ServerEvent};
use raft::{BreakableRule, Effect, Reason, Tallies};

/// Returns the command that disables the rule, or restores it if it is disabled.
pub(crate) fn toggle_command(rule: BreakableRule, cluster: &Cluster) -> Command {
    let is_disabled = cluster.settings().raft.broken.contains(rule);
    if is_disabled { Command::Restore(rule) } else { Command::Break(rule) }
}

/// Returns every rule that, if toggled, would have changed the outcome of a step.
#[must_use]
pub fn decisive_rules(branch: &Branch, step: &RecordedStep) -> Vec<BreakableRule> {
    let Some((before_step, command)) = branch.follow(step.position, &step.before) else {
        return Vec::new();
    };
    BreakableRule::ALL.into_iter().filter(|&rule| decides(rule, &before_step, &command)).collect()
}

/// Returns whether toggling the rule changes the outcome of a command. Randomized timeouts are
/// ignored.
#[must_use]
pub fn decides(rule: BreakableRule, before: &Cluster, command: &Command) -> bool {
    let mut toggled = before.clone();
    let is_toggled = toggled.apply(&toggle_command(rule, before), &mut Vec::new()).is_ok();
    is_toggled && outcome(before, command) != outcome(&toggled, command)
}

/// Returns the effects of a command and the resulting persistent state, or `None` if the command is
/// rejected.
fn outcome(before: &Cluster, command: &Command) -> Option<(Vec<Effect>, Vec<impl PartialEq>)> {
    let (mut after, mut events) = (before.clone(), Vec::new());
    after.apply(command, &mut events).ok()?;
    let persistent_state = |node: &Node| {
        let persistent = node.persistent();
        (persistent.current_term, persistent.voted_for, persistent.log.last())
    };
    let mut effects: Vec<Effect> = events.iter().filter_map(effect).collect();
    // The order of the effects does not matter.
    effects.sort_unstable_by_key(|effect| format!("{effect:?}"));
    Some((effects, after.nodes().iter().map(persistent_state).collect()))
}

/// Returns the decision that an event records, without incidental details.
fn effect(event: &Event) -> Option<Effect> {
    let EventKind::Server(ServerEvent::Effect(_, recorded)) = &event.kind else {
        return None;
    };
    match recorded.effect {
        // These effects do not count as decisions: they start a timer, send a message, record the
        // first contact with a leader, or report a deferred commit.
        Effect::TimerStarted { .. }
        | Effect::Sent { .. }
        | Effect::FoundLeader { .. }
        | Effect::CommitHeldBack { .. } => None,
        // Use a fixed reason, so that two rejections compare equal no matter which check failed
        // first.
        Effect::Rejected { from, kind, .. } => {
            Some(Effect::Rejected { from, kind, reason: Reason::NotAVoter })
        }
        // Ignore the quorum size. It matters only once a quorum is reached, and that is reported as
        // a separate effect.
        Effect::VoteCounted { voter, votes, .. } => {
            Some(Effect::VoteCounted { voter, votes, tallies: Tallies::default() })
        }
        ref effect => Some(effect.clone()),
    }
}
