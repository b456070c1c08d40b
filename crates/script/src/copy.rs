//! Converts the commands of a recorded simulation (a *run*) into a script that replays it. The web
//! app uses this for "copy as script".

use cluster::{Cluster, Command, EnvelopeId, Mode, Settings};
use raft::Micros;

use crate::language::instruction::{Instruction, MessageOp, Selector, Setting};

/// Returns the script lines that create a cluster with these settings. They specify the cluster's
/// size, its seed, and every setting that differs from the default.
#[must_use]
pub fn preamble(settings: &Settings) -> Vec<Instruction> {
    let first = [Instruction::Cluster(settings.servers), Instruction::Seed(settings.seed)];
    let disabled_rules =
        settings.raft.broken.iter().map(|rule| Instruction::apply(Command::Break(rule)));
    first.into_iter().chain(changes(&Settings::default(), settings)).chain(disabled_rules).collect()
}

/// Returns the script lines that go before the next [`preamble`]. A `cluster` line inherits the settings
/// and the mode of the `previous` cluster, so these lines restore the defaults.
#[must_use]
pub fn reset(previous: &Cluster) -> Vec<Instruction> {
    let settings = previous.settings();
    let restored_rules = settings.raft.broken.iter().map(Command::Restore);
    let flow = (previous.mode() == Mode::Hold).then_some(Command::Flow);
    let mut lines: Vec<_> = restored_rules.chain(flow).map(Instruction::apply).collect();
    lines.extend(changes(settings, &Settings::default()));
    if !lines.is_empty() {
        lines.insert(0, Instruction::Cluster(settings.servers));
    }
    lines
}

/// Returns the script lines for one command. `before` and `now` are the settings and the time
/// just before the command was applied. To reproduce a run, execute the [`preamble`] and then the lines for each
/// command in order.
///
/// If a setting or rule changes before the first event, put `run 0ms` before the change. Until the
/// clock has started, the script commands `set`, `break` and `restore` choose new random election
/// timeouts. [`Command::Set`] does not, so without the extra line the replay would differ from the
/// run.
#[must_use]
pub fn lines(command: &Command, before: &Settings, now: Micros) -> Vec<Instruction> {
    let envelope = |command, envelope: &EnvelopeId| {
        Instruction::Messages(command, Selector::Number(*envelope))
    };
    let line = match command {
        Command::Set(settings) => return setting_lines(before, settings),
        Command::Run(until) => Instruction::Run(until.saturating_sub(now)),
        Command::Step => Instruction::Step(1),
        Command::Deliver(id) => envelope(MessageOp::Deliver, id),
        Command::Drop(id) => envelope(MessageOp::Drop, id),
        Command::Duplicate(id) => envelope(MessageOp::Duplicate, id),
        command => Instruction::apply(command.clone()),
    };
    vec![line]
}

/// Returns a `set` line for each changed setting. If nothing changed, returns one redundant `set`
/// line, so that the replay still contains the settings event.
fn setting_lines(before: &Settings, after: &Settings) -> Vec<Instruction> {
    let changed: Vec<Instruction> = changes(before, after).collect();
    if changed.is_empty() {
        vec![Instruction::Set(Setting::Loss(after.loss_percent))]
    } else {
        changed
    }
}

/// Returns a `set` line for each setting that differs, with its value in `after`.
fn changes(before: &Settings, after: &Settings) -> impl Iterator<Item = Instruction> + use<> {
    Setting::changes(before, after).into_iter().map(Instruction::Set)
}
