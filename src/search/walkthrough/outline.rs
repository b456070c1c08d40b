//! Reads the structure of a walkthrough from its script.

use app_state::Program;
use cluster::Property;
use raft::{BreakableRule, BrokenRules};
use script::{Fact, Instruction, MessageOp, Statement};

use super::compose::{OVERWRITES, RULE_ACTS};
use super::schedule::is_setup;

/// The structure of a walkthrough.
#[derive(Default)]
pub(super) struct Outline {
    /// The rules that the first part disables.
    pub(super) rules: BrokenRules,
    /// Those of them that make the first difference.
    pub(super) acting: BrokenRules,
    /// The property that the first part violates.
    pub(super) property: Option<Property>,
    /// Whether any step drops a message, which its narration does not mention.
    pub(super) drops_messages: bool,
    /// The pictures in order, beginning with the one before the first step.
    pub(super) frames: Vec<Frame>,
}

/// One picture of a walkthrough.
#[derive(Clone, Copy, Default)]
pub(super) struct Frame {
    /// The number of script lines that have run.
    lines_run: usize,
    /// The number of the step that led to it. Both parts give the same step the same number.
    pub(super) step: usize,
    /// Whether it belongs to the second part.
    pub(super) has_rule: bool,
    /// Whether this step is the first in which the two parts differ.
    pub(super) is_difference: bool,
    /// Whether the new leader overwrites the entry that it lacks in this step.
    pub(super) is_overwrite: bool,
}

impl Outline {
    /// Reads a script.
    pub(super) fn of(source: &str) -> Self {
        let lines = script::parse(source).unwrap_or_default().lines;
        let (setup, rest) =
            lines.split_at(lines.iter().take_while(|line| is_setup(&line.command)).count());
        let mut frame = Frame { lines_run: setup.len(), ..Frame::default() };
        let mut outline = Self {
            rules: setup.iter().flat_map(|line| line.command.disabled_rules()).collect(),
            property: rest.iter().find_map(expected_violation),
            drops_messages: rest.iter().any(is_drop),
            frames: vec![frame],
            ..Self::default()
        };
        let source_lines: Vec<&str> = source.lines().collect();
        let mut marked = None;
        for paragraph in rest.chunk_by(|line, next| line.number + 1 == next.number) {
            let comment = paragraph[0]
                .number
                .checked_sub(2)
                .and_then(|above| source_lines.get(above).copied());
            frame = Frame {
                lines_run: frame.lines_run + paragraph.len(),
                step: frame.step + 1,
                is_difference: false,
                is_overwrite: matches!(comment, Some(OVERWRITES | Program::AFTERMATH)),
                ..frame
            };
            match (comment, marked) {
                (Some(comment), _) if comment.starts_with(Program::RULE_WOULD_ACT) => {
                    let is_named = |rule: &BreakableRule| {
                        comment == Program::RULE_WOULD_ACT
                            || comment.split(' ').any(|word| word == rule.name())
                    };
                    outline.acting = outline.rules.iter().filter(is_named).collect();
                    frame.is_difference = true;
                    marked = Some(frame.step);
                }
                (Some(RULE_ACTS | Program::RULE_REJECTS), Some(step)) => {
                    frame = Frame { step, has_rule: true, is_difference: true, ..frame };
                }
                _ => {}
            }
            outline.frames.push(frame);
        }
        outline
    }

    /// Returns the latest frame that a script has reached.
    pub(super) fn frame(&self, program: &Program) -> Option<Frame> {
        let (lines_run, _) = program.progress();
        self.frames.iter().rfind(|frame| frame.lines_run <= lines_run).copied()
    }

    /// Returns the number of the last step in the same part as `frame`.
    pub(super) fn last_step(&self, frame: Frame) -> usize {
        self.frames
            .iter()
            .rfind(|other| other.has_rule == frame.has_rule)
            .map_or(0, |last| last.step)
    }
}

fn is_drop(line: &Statement) -> bool {
    matches!(line.command, Instruction::Messages(MessageOp::Drop, _))
}

fn expected_violation(line: &Statement) -> Option<Property> {
    let Instruction::Expect(conditions) = &line.command else { return None };
    conditions.0.iter().find_map(|condition| match condition.fact {
        Fact::Violated(property) => Some(property),
        _ => None,
    })
}
