//! A table's run as text, and how it changes.

use serde::{Deserialize, Serialize};

use crate::limits::MAX_RUN_BYTES;

/// A run as the host keeps it: text that only pages understand.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunText {
    /// How it begins: a link to it without its acts.
    pub beginning: String,
    /// The run's acts in order, each as the number of moments before it, the virtual time in
    /// microseconds, and a line of the script language, separated by spaces.
    pub acts: Vec<String>,
    /// How many moments there are.
    pub moments: u64,
}

/// The changes to a run since the last entry about it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunEdit {
    /// How it begins; `None` if it is the run of before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub beginning: Option<String>,
    /// How many of its acts stay. What was taken back, or lies in another future, does not.
    pub keep: usize,
    /// The acts behind them.
    pub acts: Vec<String>,
    /// How many moments there are now.
    pub moments: u64,
}

impl RunText {
    /// The run after this edit.
    pub(crate) fn edit(&mut self, edit: &RunEdit) {
        if let Some(beginning) = &edit.beginning {
            self.beginning.clone_from(beginning);
        }
        self.acts.truncate(edit.keep);
        self.acts.extend_from_slice(&edit.acts);
        self.moments = edit.moments;
    }

    /// Whether the run fits into a room after this edit.
    pub(crate) fn has_space_for(&self, edit: &RunEdit) -> bool {
        let beginning = edit.beginning.as_ref().unwrap_or(&self.beginning).len();
        // An empty act takes memory, too.
        let bytes = |act: &String| act.len() + size_of::<String>();
        let kept = self.acts.iter().take(edit.keep).chain(&edit.acts).map(bytes);
        beginning + kept.sum::<usize>() <= MAX_RUN_BYTES
    }
}
