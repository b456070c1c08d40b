//! The parts of the UI that the current lesson page is about.

use cluster::Command;
use lesson::{Block, CardPart, Inline, Landmark, Target};
use raft::BreakableRule;
use script::Instruction;

use super::reading::{Reading, strip_you_prefix};

impl Reading {
    /// Returns the UI elements that the page's text highlights. An open question holds back those
    /// that would invite the user to act: controls, and the messages of the page's tasks.
    #[must_use]
    pub fn text_targets(&self) -> Vec<Target> {
        let page = self.current_page();
        let mut targets = page.targets();
        if self.has_open_question() {
            let tasks = page.lines.iter().filter_map(|line| match &line.command {
                Instruction::You(task) => Some(Target::of_command(task)),
                _ => None,
            });
            let tasks: Vec<_> = tasks.flatten().collect();
            let is_in_task = |it: &Target| tasks.iter().any(|task| share_messages(task, it));
            targets.retain(|it| !is_control(it) && !is_in_task(it));
        }
        targets
    }

    /// Returns whether the page's text or choices name `matchIndex` or `nextIndex` as code.
    #[must_use]
    pub fn is_about_follower_progress(&self) -> bool {
        self.current_page().body.iter().any(|block| match block {
            Block::Paragraph(line) => names_progress(line),
            Block::Choices(choices) => choices.iter().any(|it| names_progress(&it.answer)),
            _ => false,
        })
    }

    /// Returns the next rule that the page disables or restores.
    #[must_use]
    pub fn next_rule(&self) -> Option<BreakableRule> {
        let pending = self.current_page().lines.iter().skip(self.current.progress.next());
        pending.map(|line| strip_you_prefix(&line.command)).find_map(|it| match it {
            Instruction::Apply { commands, .. } => match commands.first()? {
                Command::Break(rule) | Command::Mend(rule) => Some(*rule),
                _ => None,
            },
            _ => None,
        })
    }
}

fn is_control(target: &Target) -> bool {
    use CardPart::{Crash, Heartbeat, More, Pause, Request, Restart, Resume, Timeout};
    matches!(
        target,
        Target::Button(_)
            | Target::Server(
                _,
                Some(Crash | Restart | Pause | Resume | Timeout | Heartbeat | Request | More)
            )
    )
}

/// Returns whether two targets may highlight the same message.
fn share_messages(one: &Target, other: &Target) -> bool {
    let is_messages =
        |it: &Target| matches!(it, Target::Notes(..) | Target::Place(Landmark::Notes));
    match (one, other) {
        (Target::Notes(from, to, _), Target::Notes(other_from, other_to, _)) => {
            from == other_from && to == other_to
        }
        _ => is_messages(one) && is_messages(other),
    }
}

fn names_progress(line: &[Inline]) -> bool {
    line.iter().any(|part| match part {
        Inline::Code(code) => code.starts_with("matchIndex") || code.starts_with("nextIndex"),
        Inline::Strong(inner) | Inline::Emphasis(inner) | Inline::Link(_, inner) => {
            names_progress(inner)
        }
        Inline::Text(_) | Inline::Break => false,
    })
}
