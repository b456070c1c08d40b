//! The *aftermath* of a violation of Leader Completeness: the new leader overwrites the committed
//! entry that it lacks.
//!
//! A violation stops the run, so the history never contains these steps. A walkthrough shows them
//! as one more step at the same position, and they are recomputed after every action.

use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, Command, Event, EventKind, Node, ServerEvent, Violation};
use diagnosis::{Report, message_of};
use raft::{Effect, EntryId, Log, Server, Value};

use super::played::PlayedLine;
use super::timeline::Timeline;

/// The most commands that an overwrite may take. A leader backs up by one entry per round trip.
const MAX_COMMANDS: usize = 200;

/// Returns the commands with which the newest leader overwrites `entry` in the logs of all its
/// followers. Returns `None` if none of them has the entry, or if the leader cannot overwrite it.
#[must_use]
pub fn overwriting_commands(cluster: &Cluster, entry: EntryId) -> Option<Vec<Command>> {
    let (mut cluster, mut commands) = (cluster.clone(), Vec::new());
    while commands.len() < MAX_COMMANDS {
        let leader =
            cluster.leaders().next().filter(|leader| !has(&leader.persistent().log, entry))?;
        let is_holder = |node: &&Node| {
            leader.receivers().contains(node.id()) && has(&node.persistent().log, entry)
        };
        let Some(holder) = cluster.nodes().iter().find(is_holder) else {
            return (!commands.is_empty()).then_some(commands);
        };
        let command = next_command(&cluster, leader, holder)?;
        cluster.apply_unchecked(&command, &mut Vec::new()).ok()?;
        commands.push(command);
    }
    None
}

fn has(log: &Log, entry: EntryId) -> bool {
    log.term_at(entry.index) == Some(entry.term)
}

/// Returns the next command on the way to a conflicting entry from `leader` in the log of `holder`.
fn next_command(cluster: &Cluster, leader: &Server, holder: &Node) -> Option<Command> {
    let (network, from, to) = (cluster.network(), leader.id(), holder.id());
    let message = network.envelopes().iter().find(|envelope| {
        (envelope.from == from || envelope.to == from)
            && envelope.message.term() == leader.current_term()
            && !cluster.is_blocked(envelope)
    });
    Some(if holder.is_crashed() {
        Command::Restart(to)
    } else if holder.is_paused() {
        Command::Resume(to)
    } else if network.is_cut(from, to) || network.is_cut(to, from) {
        Command::Heal
    } else if let Some(server) = cluster.writing().next() {
        Command::FinishWrite(server)
    } else if let Some(message) = message {
        Command::Deliver(message.id)
    } else if has(&holder.persistent().log, leader.persistent().log.last()) {
        // A follower keeps its extra entries until one of them conflicts with the leader's (§5.3).
        Command::Request(Some(from), unused_letter(cluster)?)
    } else {
        Command::Heartbeat(from)
    })
}

/// Returns the first letter that no log contains.
fn unused_letter(cluster: &Cluster) -> Option<Value> {
    let entries = || cluster.nodes().iter().flat_map(|node| node.persistent().log.entries());
    let mut letters = ('a'..='z').filter_map(|letter| Value::new(&String::from(letter)).ok());
    letters.find(|letter| entries().all(|entry| entry.payload.value() != Some(letter)))
}

impl Timeline {
    /// Returns the committed entry that has been overwritten, if the screen shows an aftermath.
    #[must_use]
    pub fn overwritten_entry(&self) -> Option<EntryId> {
        let &Violation::LeaderLacks { id, .. } = self.cluster.violation()? else { return None };
        self.program()?.has_reached_aftermath().then_some(id)
    }

    /// Returns the cluster at the current position of the run, without an aftermath.
    pub(crate) fn recorded_cluster(&self) -> &Rc<Cluster> {
        self.steps_from(self.position).next().map_or(&self.cluster, |first| &first.before)
    }

    fn steps_from(&self, position: u64) -> impl Iterator<Item = &Rc<RecordedStep>> {
        self.past.range(self.past.partition_point(|step| step.position < position)..)
    }

    /// Reports on a walkthrough's step from the delivery that first truncates a log, if it has one.
    /// The rejections before that would read as if they came afterward.
    pub(super) fn overwrite_report(&self) -> Option<Report> {
        let start = match self.overwritten_entry() {
            Some(_) => self.position,
            None => self.line_start().filter(|_| self.follows_walkthrough())?,
        };
        let is_truncation = |event: &Event| {
            matches!(&event.kind, EventKind::Server(ServerEvent::Effect(_, step))
                if matches!(step.effect, Effect::Truncated { .. }))
        };
        let steps = self.steps_from(start);
        let steps = steps.skip_while(|moment| !moment.events.iter().any(is_truncation));
        let steps: Vec<_> = steps.cloned().collect();
        let are_deliveries = steps.iter().all(|moment| message_of(moment).is_some());
        are_deliveries.then(|| Report::of_batch(&steps, &self.cluster))?
    }

    /// Adds the aftermath to the cluster and the cached moments, if the walkthrough has reached it.
    pub(crate) fn show_aftermath(&mut self) {
        let entry = self.overwritten_entry();
        let commands = entry.and_then(|entry| overwriting_commands(&self.cluster, entry));
        for (position, command) in (self.position..).zip(commands.unwrap_or_default()) {
            let (mut after, mut events) = (Cluster::clone(&self.cluster), Vec::new());
            // The same commands have just succeeded on a copy.
            let _ = after.apply_unchecked(&command, &mut events);
            let before = std::mem::replace(&mut self.cluster, Rc::new(after));
            let step = RecordedStep { position, before, events: events.into() };
            Rc::make_mut(&mut self.past).push_back(Rc::new(step));
        }
    }

    /// Reverses [`Self::show_aftermath`], so that an action sees only the recorded run.
    pub(crate) fn hide_aftermath(&mut self) {
        while self.latest().is_some_and(|step| step.position >= self.position)
            && let Some(step) = Rc::make_mut(&mut self.past).pop_back()
        {
            self.cluster = step.before.clone();
        }
    }

    /// Takes back the walkthrough's step to the aftermath, if it lies at or after `position`. It has
    /// no position of its own, so it would otherwise replace the step with the violation.
    pub(crate) fn forget_aftermath_from(&mut self, position: u64) {
        let branch = self.branch_id();
        if let [.., previous, PlayedLine { to, program, .. }] = self.programs.lines(branch)
            && *to >= position
            && program.has_reached_aftermath()
        {
            let previous = previous.clone();
            self.programs.forget_after(branch, &previous);
        }
    }
}
