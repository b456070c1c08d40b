//! Divides a script from the model checker into the steps that are worth a press of the clicker.

use cluster::{Cluster, Command, EnvelopeId, Event, EventKind, NetworkEvent};
use raft::BrokenRules;
use script::{Instruction, MessageOp, Runner, Selector};

/// The script lines that run on one press.
pub(super) type Step = Vec<Instruction>;

/// A script, divided into its setup and its steps.
#[derive(Clone)]
pub(super) struct Schedule {
    /// The cluster that the script continues from, unless it creates one.
    pub(super) start: Option<Cluster>,
    pub(super) setup: Vec<Instruction>,
    pub(super) steps: Vec<Step>,
}

/// The result of one step.
pub(super) struct Played {
    pub(super) events: Vec<Event>,
    pub(super) after: Cluster,
}

impl Schedule {
    /// Parses a script. A line of housekeeping joins the next step, and an `expect` the previous one.
    pub(super) fn parse(script: &str, start: Option<&Cluster>) -> Option<Self> {
        let mut lines =
            script::parse(script).ok()?.lines.into_iter().map(|line| line.command).peekable();
        let setup = std::iter::from_fn(|| lines.next_if(is_setup)).collect();
        let mut steps: Vec<Step> = Vec::new();
        for line in lines {
            let is_check = matches!(line, Instruction::Expect(_));
            match steps.last_mut() {
                Some(step) if is_check || step.iter().all(is_housekeeping) => step.push(line),
                _ => steps.push(vec![line]),
            }
        }
        Some(Self { start: start.cloned(), setup, steps })
    }

    /// Returns the same schedule with these rules enabled, and without its expectations.
    pub(super) fn with_rules_restored(&self, rules: BrokenRules) -> Self {
        let mut restored = self.clone();
        restored.setup.extend(rules.iter().map(|rule| Instruction::apply(Command::Restore(rule))));
        for step in &mut restored.steps {
            step.retain(|line| !matches!(line, Instruction::Expect(_)));
        }
        restored
    }

    /// Plays the steps up to the first one that cannot be executed.
    pub(super) fn play(&self) -> Vec<Played> {
        let mut runner = Runner::new();
        if let Some(start) = &self.start {
            runner.adopt(start.clone());
        }
        let run = |lines: &Step| {
            let mut events = Vec::new();
            lines.iter().try_for_each(|line| runner.run(line, &mut events)).ok()?;
            Some(Played { events, after: runner.cluster().clone() })
        };
        [&self.setup].into_iter().chain(&self.steps).map_while(run).skip(1).collect()
    }

    /// Lets each step begin by dropping the messages that no later step uses, because they would
    /// pile up on screen. Changes nothing if that would affect the outcome, for example because the
    /// goal requires a message to be in flight.
    pub(super) fn drop_unused_messages(&mut self) {
        let played = self.play();
        let Some(last) = played.last() else { return };
        let mut unused = in_flight(&last.after);
        for event in played.iter().flat_map(|step| &step.events) {
            if let EventKind::Network(NetworkEvent::Duplicated(original, _)) = event.kind {
                unused.retain(|&id| id != original);
            }
        }
        let mut tidied = self.clone();
        for (step, previous) in tidied.steps.iter_mut().skip(1).zip(&played) {
            let waiting = in_flight(&previous.after);
            let dropped = unused.extract_if(.., |id| waiting.contains(id));
            step.splice(
                ..0,
                dropped.map(|id| Instruction::Messages(MessageOp::Drop, Selector::Number(id))),
            );
        }
        let is_same = |end: &Played| {
            end.after.nodes() == last.after.nodes()
                && end.after.violation() == last.after.violation()
        };
        if tidied.play().get(self.steps.len() - 1).is_some_and(is_same) {
            *self = tidied;
        }
    }
}

/// Returns whether a line at the start of a script only prepares the cluster.
pub(super) fn is_setup(line: &Instruction) -> bool {
    !line.starts_simulation() && !matches!(line, Instruction::Expect(_))
}

/// Returns whether a line only arranges for a later line to happen.
fn is_housekeeping(line: &Instruction) -> bool {
    use Command::{FinishWrite, Pause, Resume, SetTimer};
    line.is_setup()
        || matches!(line, Instruction::Messages(MessageOp::Drop, _) | Instruction::Expect(_))
        || matches!(line.commands(), [FinishWrite(_) | Pause(_) | Resume(_) | SetTimer(..)])
}

fn in_flight(cluster: &Cluster) -> Vec<EnvelopeId> {
    cluster.network().envelopes().iter().map(|envelope| envelope.id).collect()
}
