//! A cluster's run as text, and edits to it.

use serde::{Deserialize, Serialize};

use crate::limits::MAX_RUN_BYTES;

/// A run in the form that the host stores. The text is opaque to the host; only the members'
/// browser tabs interpret it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunText {
    /// The initial state, encoded as a share link with no commands.
    #[serde(rename = "beginning")]
    pub header: String,
    /// The run's commands in order. Each string has three space-separated parts: the number of
    /// steps before the command, the virtual time in microseconds and the command itself as a
    /// script line.
    #[serde(rename = "acts")]
    pub commands: Vec<String>,
    /// The run's length in simulation steps.
    #[serde(rename = "moments")]
    pub steps: u64,
}

/// The changes to a run since it was last published.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunEdit {
    /// The new initial state, or `None` if it is unchanged.
    #[serde(rename = "beginning", default, skip_serializing_if = "Option::is_none")]
    pub header: Option<String>,
    /// The number of existing commands to keep. The rest were undone or belong to another branch.
    pub keep: usize,
    /// The commands to append.
    #[serde(rename = "acts")]
    pub commands: Vec<String>,
    /// The run's new length in simulation steps.
    #[serde(rename = "moments")]
    pub steps: u64,
}

impl RunText {
    /// Applies an edit.
    pub(crate) fn edit(&mut self, edit: &RunEdit) {
        if let Some(initial_state) = &edit.header {
            self.header.clone_from(initial_state);
        }
        self.commands.truncate(edit.keep);
        self.commands.extend_from_slice(&edit.commands);
        self.steps = edit.steps;
    }

    /// Returns whether the run would be within [`MAX_RUN_BYTES`] after an edit.
    pub(crate) fn has_space_for(&self, edit: &RunEdit) -> bool {
        let initial_state = edit.header.as_ref().unwrap_or(&self.header).len();
        // Even an empty command uses memory.
        let bytes = |command: &String| command.len() + size_of::<String>();
        let sizes = self.commands.iter().take(edit.keep).chain(&edit.commands).map(bytes);
        initial_state + sizes.sum::<usize>() <= MAX_RUN_BYTES
    }
}
