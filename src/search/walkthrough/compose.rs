//! Writes the script of a walkthrough.

use app_state::{Program, overwriting_commands};
use cluster::{Cluster, Command, EventKind, Node, Property, ServerEvent, Violation};
use raft::{BreakableRule, BrokenRules, Effect, EntryId};
use script::{Instruction, MessageOp, Selector};

use super::schedule::{Played, Schedule, Step};

/// The comment before the second part, whose first paragraph runs up to the step that differs.
pub(super) const RULE_ACTS: &str = "# The same schedule with the rule, up to the first difference.";

/// The comment above the step of the second part in which the entry is lost without harm.
pub(super) const OVERWRITES: &str =
    "# The new leader overwrites the entry, which is not committed.";

/// Returns the walkthrough of a script from the model checker. If the script continues from an
/// existing cluster instead of creating one, pass that cluster as `start`.
#[must_use]
pub fn compose(script: &str, start: Option<&Cluster>) -> String {
    let Some(mut failing) = Schedule::parse(script, start) else { return script.to_owned() };
    let disabled: BrokenRules =
        failing.setup.iter().flat_map(Instruction::disabled_rules).collect();
    let mut restored = failing.with_rules_restored(disabled);
    let (without_rule, with_rule) = (failing.play(), restored.play());
    let difference = first_difference(&without_rule, &with_rule).filter(|_| !disabled.is_empty());
    let causes_difference = |rule: &BreakableRule| {
        let with_one_rule = failing.with_rules_restored(BrokenRules::default().with(*rule)).play();
        first_difference(&without_rule, &with_one_rule) == difference
    };
    let acting: BrokenRules = disabled.iter().filter(causes_difference).collect();
    restored.steps.truncate(with_rule.len());
    failing.drop_unused_messages();
    restored.drop_unused_messages();
    write(&failing, acting, difference.map(|difference| (difference, &restored)))
}

/// Returns the index of the first step in which two runs of a schedule differ.
fn first_difference(without_rule: &[Played], with_rule: &[Played]) -> Option<usize> {
    let differs =
        |nth: &usize| with_rule.get(*nth).is_none_or(|step| !is_same(step, &without_rule[*nth]));
    (0..without_rule.len()).find(differs)
}

/// Returns whether the servers did and sent the same in two versions of a step, and have the same
/// persistent state.
fn is_same(one: &Played, other: &Played) -> bool {
    let persistent = |step: &Played| {
        step.after.nodes().iter().map(Node::persistent).cloned().collect::<Vec<_>>()
    };
    let in_flight = |step: &Played| step.after.network().envelopes().len();
    decisions(one) == decisions(other)
        && persistent(one) == persistent(other)
        && in_flight(one) == in_flight(other)
}

/// Returns the kinds of effect in a step. Their details, such as the size of a quorum, can depend on
/// a rule long before that makes a difference.
fn decisions(step: &Played) -> Vec<std::mem::Discriminant<Effect>> {
    let effects = step.events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(_, effect)) => Some(&effect.effect),
        _ => None,
    });
    effects.map(std::mem::discriminant).collect()
}

/// Returns the entry that a schedule loses although it is committed.
fn lost_entry(failing: &Schedule) -> Option<EntryId> {
    match *failing.play().pop()?.after.violation()? {
        Violation::LeaderLacks { id, .. } => Some(id),
        _ => None,
    }
}

/// Returns the step in which the leader overwrites `entry` after a schedule, if it can.
fn overwriting_step(schedule: &Schedule, entry: EntryId) -> Option<Step> {
    let line = |command| match command {
        Command::Deliver(id) => Instruction::Messages(MessageOp::Deliver, Selector::Number(id)),
        command => Instruction::apply(command),
    };
    let commands = overwriting_commands(&schedule.play().pop()?.after, entry)?;
    Some(commands.into_iter().map(line).collect())
}

/// Writes the script. `second_part` has the index of the first step that differs, and the schedule
/// with the rules restored. `acting` are the rules that make that difference.
fn write(
    failing: &Schedule,
    acting: BrokenRules,
    second_part: Option<(usize, &Schedule)>,
) -> String {
    let names: Vec<&str> = acting.iter().map(BreakableRule::name).collect();
    let mark = format!("{} {}", Program::RULE_WOULD_ACT, names.join(" "));
    let mut paragraphs = vec![paragraph(Some(Program::WALKTHROUGH), &failing.setup)];
    for (nth, step) in failing.steps.iter().enumerate() {
        let is_marked = second_part.is_some_and(|(difference, _)| difference == nth);
        paragraphs.push(paragraph(is_marked.then_some(mark.trim_end()), step));
    }
    let lost = lost_entry(failing);
    let overwrite = |schedule| overwriting_step(schedule, lost?);
    if overwrite(failing).is_some() {
        let property = Property::LeaderCompleteness.name();
        paragraphs.push(format!("{}\nexpect violated {property}\n", Program::AFTERMATH));
    }
    if let Some((difference, restored)) = second_part {
        let is_rejected = restored.steps.len() <= difference;
        let (opening, rest) = restored.steps.split_at(restored.steps.len().min(difference + 1));
        // A new cluster keeps the settings of the one before.
        let is_new = |line: &&Instruction| {
            matches!(line, Instruction::Cluster(_))
                || matches!(line.commands(), [Command::Restore(_)])
        };
        let setup = restored.setup.iter().filter(is_new).cloned();
        let opening: Step = setup.chain(opening.concat()).collect();
        paragraphs.push(paragraph(
            Some(if is_rejected { Program::RULE_REJECTS } else { RULE_ACTS }),
            &opening,
        ));
        paragraphs.extend(rest.iter().map(|step| paragraph(None, step)));
        paragraphs.extend(overwrite(restored).map(|step| paragraph(Some(OVERWRITES), &step)));
    }
    paragraphs.join("\n")
}

fn paragraph(comment: Option<&str>, lines: &[Instruction]) -> String {
    let lines =
        comment.map(str::to_owned).into_iter().chain(lines.iter().map(Instruction::to_string));
    lines.map(|line| line + "\n").collect()
}
