//! What the tasks of a lesson page need from the UI.

use cluster::Command;
use lesson::{CardPart, Control, Target};
use script::Instruction;

use super::reading::Reading;
use crate::ui::Panel;

impl Panel {
    /// Returns the panel that a control opens, if any.
    #[must_use]
    pub fn opened_by(target: &Target) -> Option<Self> {
        Some(match target {
            Target::Button(Control::Split) => Self::Split,
            Target::Button(Control::New) => Self::NewCluster,
            Target::Button(Control::Members) => Self::Members,
            Target::Button(Control::Rules) => Self::Rules,
            Target::Button(Control::Settings) => Self::Settings,
            Target::Button(Control::Branches) => Self::Branches,
            Target::Button(Control::Share) => Self::Share,
            Target::Server(server, Some(CardPart::More)) => Self::Server(*server),
            _ => return None,
        })
    }

    /// Returns whether a task can be done in this panel.
    pub(crate) fn serves_tasks(self) -> bool {
        matches!(self, Self::Split | Self::Members | Self::Rules | Self::Settings | Self::Server(_))
    }
}

impl Reading {
    /// Returns the panel in which the current task is done, if there is one.
    #[must_use]
    pub fn task_panel(&self) -> Option<Panel> {
        Panel::opened_by(Target::of_command(self.requested_action()?).first()?)
    }

    /// Returns whether the current task cuts or restores only one direction of a link.
    #[must_use]
    pub fn has_one_way_task(&self) -> bool {
        let Some(Instruction::Apply { commands, .. }) = self.requested_action() else {
            return false;
        };
        matches!(commands[..], [Command::Cut(..) | Command::HealLink(..)])
    }

    /// Returns whether a control that the page's text links to has done its job: the tasks that use
    /// it are done, or else all of the page's tasks are.
    pub(super) fn is_done_with(&self, control: &Target) -> bool {
        let lines = &self.current_page().lines;
        let mut tasks = Vec::new();
        for (index, line) in lines.iter().enumerate() {
            if let Instruction::You(task) = &line.command {
                let is_pending =
                    !self.repeats_choices() && self.current.progress.is_pending(index, lines);
                let is_used = |form| Target::of_command(form).contains(control);
                tasks.push((is_used(task) || is_used(self.resolve(task)), is_pending));
            }
        }
        if tasks.iter().any(|&(uses_control, _)| uses_control) {
            tasks.retain(|&(uses_control, _)| uses_control);
        }
        !tasks.is_empty() && tasks.iter().all(|&(_, is_pending)| !is_pending)
    }
}
