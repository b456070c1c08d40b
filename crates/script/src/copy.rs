//! From what was done on the page to a script that does it again.

use cluster::{Cluster, Command, EnvelopeId, Settings};
use raft::Micros;

use super::instruction::{Instruction, NoteAct, Selector, Setting};

/// The lines that make a cluster with these settings: its size, its seed, and what differs from
/// the settings of a fresh [`Runner`](super::Runner).
#[must_use]
pub fn preamble(settings: &Settings) -> Vec<Instruction> {
    let first = [Instruction::Cluster(settings.servers), Instruction::Seed(settings.seed)];
    let broken = settings.raft.broken.iter().map(|rule| Instruction::apply(Command::Break(rule)));
    first.into_iter().chain(changes(&Settings::default(), settings)).chain(broken).collect()
}

/// The lines for a command that was carried out when the cluster was as in `before`. Carried out
/// in the same order behind the [`preamble`], they make the same run.
///
/// Where something is set, broken or mended before the first event, `run 0ms` has to come before
/// it: until the clock has been let run, a script draws the timers that are running anew, which
/// [`Command::Set`] does not.
#[must_use]
pub fn lines(command: &Command, before: &Cluster) -> Vec<Instruction> {
    lines_with_settings(command, before.settings(), before.now())
}

/// [`lines`], where only the settings and the time before the command are known.
#[must_use]
pub fn lines_with_settings(command: &Command, before: &Settings, now: Micros) -> Vec<Instruction> {
    let note = |act, note: &EnvelopeId| Instruction::Notes(act, Selector::Number(*note));
    let line = match command {
        Command::Set(settings) => return setting_lines(before, settings),
        Command::Run(until) => Instruction::Run(until.saturating_sub(now)),
        Command::Step => Instruction::Step(1),
        Command::Deliver(id) => note(NoteAct::Deliver, id),
        Command::Drop(id) => note(NoteAct::Drop, id),
        Command::Duplicate(id) => note(NoteAct::Duplicate, id),
        act => Instruction::apply(act.clone()),
    };
    vec![line]
}

/// The settings that differ, as they are then; where none does, one as it is.
fn setting_lines(before: &Settings, after: &Settings) -> Vec<Instruction> {
    let changed: Vec<Instruction> = changes(before, after).collect();
    if changed.is_empty() {
        vec![Instruction::Set(Setting::Loss(after.loss_percent))]
    } else {
        changed
    }
}

/// The settings that differ, as they are then.
fn changes(before: &Settings, after: &Settings) -> impl Iterator<Item = Instruction> + use<> {
    Setting::changes(before, after).into_iter().map(Instruction::Set)
}
