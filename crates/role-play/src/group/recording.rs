//! A cluster together with the commands that produced it.

use cluster::history::{Run, TimedCommand};
use cluster::{Cluster, Command, Event, Fate, Node, Settings};

/// The number of commands after which a group's game is abandoned. A typical game takes about 100.
const MAX_COMMANDS: usize = 2_000;

/// A cluster and its command history. Messages are held until they are explicitly delivered, and
/// the clock never advances.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Recording {
    pub(super) cluster: Cluster,
    pub(super) commands: Vec<Command>,
}

impl Recording {
    pub(super) fn new(settings: Settings) -> Self {
        let mut cluster = Cluster::new(settings).expect("the games have valid settings");
        cluster
            .apply(&Command::Hold, &mut Vec::new())
            .expect("a new cluster accepts the hold command");
        Self { cluster, commands: Vec::new() }
    }

    /// Executes a command, then discards the messages that cannot arrive. Returns the command's
    /// events, or `None` if the cluster rejected it.
    pub(super) fn execute(&mut self, command: Command) -> Option<Vec<Event>> {
        let events = self.record(command)?;
        let is_crashed = |id| self.cluster.node(id).is_none_or(Node::is_crashed);
        let envelopes = self.cluster.network().envelopes().iter();
        let lost = envelopes.filter(|it| it.fate != Fate::Arrives || is_crashed(it.to));
        for id in lost.map(|it| it.id).collect::<Vec<_>>() {
            self.record(Command::Deliver(id));
        }
        Some(events)
    }

    /// Executes a command and delivers every message that results from it.
    pub(super) fn execute_fully(&mut self, command: Command) {
        self.execute(command);
        while let Some(id) = self.cluster.network().envelopes().first().map(|it| it.id)
            && self.execute(Command::Deliver(id)).is_some()
        {}
    }

    fn record(&mut self, command: Command) -> Option<Vec<Event>> {
        let mut events = Vec::new();
        self.cluster.apply(&command, &mut events).ok()?;
        self.commands.push(command);
        Some(events)
    }

    pub(super) fn is_full(&self) -> bool {
        self.commands.len() >= MAX_COMMANDS
    }

    pub(super) fn run(&self) -> Run {
        let entry = |(after, command): (u64, &Command)| TimedCommand {
            after,
            at: 0,
            command: command.clone(),
        };
        let entries = [(0, &Command::Hold)].into_iter().chain((0..).zip(&self.commands)).map(entry);
        let steps = self.commands.len() as u64;
        Run { settings: *self.cluster.settings(), start: None, commands: entries.collect(), steps }
    }
}
