//! Formats models and outcomes as English text, and schedules as scripts.

use std::fmt::{self, Write};

use cluster::{Event, EventKind, ServerEvent};
use raft::{Effect, Rule};
use script::Instruction;

use crate::engine::{FoundSchedule, Limit, Outcome, SearchProgress};
use crate::goal::SearchGoal;
use crate::model::{Grain, LeaseClocks, Model};
use crate::replay::{Line, ScheduleStage};

/// The column at which script comments start.
const COMMENT_AT: usize = 36;

impl ScheduleStage {
    /// Returns the recorded script, with comments that describe the effect of each line.
    pub(crate) fn script(&self, model: &Model, goal: &SearchGoal) -> String {
        let what = self.violation().map_or_else(|| goal.to_string(), |it| it.to_string());
        let found = [format!("# Found by the search: {model}."), format!("# {what}.")];
        let head = self.head().iter().map(Instruction::to_string);
        let lines = found.into_iter().chain(head).chain(self.lines().iter().map(line));
        lines.map(|line| line + "\n").collect()
    }
}

fn line(Line { command, events }: &Line) -> String {
    let remarks: Vec<String> = events.iter().filter_map(tell).collect();
    let command = command.to_string();
    match remarks.is_empty() {
        true => command,
        false => format!("{command:<COMMENT_AT$} # {}", remarks.join("; ")),
    }
}

/// Describes an event briefly, or returns `None` if it is not worth a comment.
fn tell(event: &Event) -> Option<String> {
    let (server, acted) = match &event.kind {
        EventKind::Server(ServerEvent::Acted(server, acted)) => (server, acted),
        EventKind::Violated(violation) => return Some(violation.to_string()),
        _ => return None,
    };
    let text = match &acted.effect {
        Effect::BecameCandidate { term } => format!("{server} stands in term {term}"),
        // The new term and the vote for itself are implied by becoming a candidate.
        _ if acted.rule == Rule::ElectionTimeout => return None,
        Effect::Voted { candidate } => format!("{server} votes for {candidate}"),
        Effect::BecameLeader { term, .. } => format!("{server} leads term {term}"),
        Effect::TermAdvanced { to, .. } => format!("{server} goes to term {to}"),
        Effect::SteppedDown { .. } => format!("{server} steps down"),
        Effect::Appended { id, payload } => {
            format!("{server} appends {payload}@{} at {}", id.term, id.index)
        }
        Effect::Truncated { first, last } if first == last => format!("{server} removes {first}"),
        Effect::Truncated { first, last } => format!("{server} removes {first} to {last}"),
        Effect::CommitAdvanced { to, .. } => format!("{server} commits up to {to}"),
        Effect::ReadByLease { .. } => format!("{server} answers by its lease"),
        Effect::Refused { kind, .. } => format!("{server} refuses the {}", kind.name()),
        Effect::MembersChanged { to, .. } => format!("{server} goes by the members {to}"),
        _ => return None,
    };
    Some(text)
}

impl fmt::Display for Model {
    /// Formats the model as in `3 servers with vote-once disabled, in actions, at most 3 terms`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} servers with ", self.servers)?;
        for (nth, rule) in self.broken.iter().enumerate() {
            write!(f, "{}{}", if nth == 0 { "" } else { " and " }, rule.name())?;
        }
        f.write_str(if self.broken.is_empty() { "no rule broken, " } else { " broken, " })?;
        match self.leases {
            Some(LeaseClocks { first, others }) if first != others => {
                write!(f, "leases by clocks of {first:+}% (S1) and {others:+}%, ")?;
            }
            Some(_) => f.write_str("leases by equal clocks, ")?,
            None => {}
        }
        self.extras.names().try_for_each(|name| write!(f, "{name}, "))?;
        f.write_str(match self.grain {
            Grain::Acts => "in acts, at most ",
            Grain::SingleEvents => "in single events, at most ",
        })?;
        let bounds = self.bounds;
        for (nth, (bound, one, more)) in [
            (bounds.terms, "term", "terms"),
            (bounds.requests, "request", "requests"),
            (bounds.crashes, "crash", "crashes"),
            (bounds.late, "late note", "late notes"),
            (bounds.repeats, "repeated request", "repeated requests"),
            (bounds.changes, "change of members", "changes of members"),
            (bounds.heartbeats, "heartbeat", "heartbeats"),
            (bounds.duplicates, "copied note", "copied notes"),
            (bounds.lost_elections, "lost election", "lost elections"),
            (bounds.unanswered, "unanswered note", "unanswered notes"),
            (bounds.wipes, "emptied disk", "emptied disks"),
            (bounds.waits, "wait", "waits"),
            (bounds.reads, "read", "reads"),
            (bounds.stalls, "slow disk", "slow disks"),
        ]
        .into_iter()
        .filter(|&(bound, ..)| bound > 0)
        .enumerate()
        {
            let comma = if nth == 0 { "" } else { ", " };
            write!(f, "{comma}{bound} {}", if bound == 1 { one } else { more })?;
        }
        Ok(())
    }
}

impl fmt::Display for SearchProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} states ({} with equal ones), depth {}, {} MB",
            self.states,
            self.generated,
            self.depth,
            self.bytes.div_ceil(1 << 20)
        )
    }
}

impl Outcome {
    #[must_use]
    pub fn tell(&self, model: &Model, goal: &SearchGoal) -> String {
        if !goal.is_any_fall() {
            return self.tell_of(model, goal);
        }
        let steps = steps_of(model);
        let mut text = String::new();
        let _ = match self {
            Self::Found(found) => write!(
                text,
                "{}, after {} {steps}; no schedule of the model with fewer {steps} breaks a \
                 property. {} events are left, {}. Looked at: {}.",
                found.violation.map_or_else(String::new, |violation| violation.to_string()),
                found.acts.len(),
                found.events.len(),
                need_of_events(found),
                found.progress
            ),
            Self::Nothing(progress) => {
                write!(text, "No property falls: all schedules were looked at, {progress}.")
            }
            Self::GaveUp(limit, progress) => write!(
                text,
                "Given up at {limit}: {progress}. No property falls on any schedule of up to {} \
                 {steps}.",
                progress.depth.saturating_sub(1)
            ),
        };
        if model.is_about_liveness_only() && !matches!(self, Self::Found(_)) {
            text += " This rule is for liveness, and no safety property needs it: without random \
                     timeouts servers stand at the same time, and split votes can repeat forever.";
        }
        text
    }

    fn tell_of(&self, model: &Model, goal: &SearchGoal) -> String {
        let steps = steps_of(model);
        let notes = goal.most_notes().map(|most| format!(" At most {most} notes are laid out."));
        let notes = notes.unwrap_or_default();
        match self {
            Self::Found(found) => format!(
                "{goal}: after {} {steps}; no schedule of the model with fewer {steps} gets there. {} \
                 events are left, {}. Looked at: {}.",
                found.acts.len(),
                found.events.len(),
                need_of_events(found),
                found.progress
            ),
            Self::Nothing(progress) => format!(
                "Not within {} states, {} {steps}, which are all schedules of the model: {goal}.{notes}",
                progress.states, progress.depth
            ),
            Self::GaveUp(limit, progress) => format!(
                "Not within {} states, {} {steps}: {goal}. Given up at {limit}; longer schedules may \
                 get there.{notes}",
                progress.states,
                progress.depth.saturating_sub(1)
            ),
        }
    }
}

fn need_of_events(found: &FoundSchedule) -> &'static str {
    if found.needs_every_event {
        "none of which can be left out"
    } else {
        "some of which may not be needed"
    }
}

fn steps_of(model: &Model) -> &'static str {
    match model.grain {
        Grain::Acts => "acts",
        Grain::SingleEvents => "events",
    }
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::States(states) => write!(f, "the limit of {states} states"),
            Self::Bytes(bytes) => write!(f, "the memory limit of {} MB", bytes >> 20),
        }
    }
}
