//! The troublemaker: what it does are commands like any other.

use cluster::next_trouble_at;
use raft::Micros;

use super::{AppState, Notice};

impl AppState {
    /// In how many of a hundred cases a troublemaker makes a fault; `None` if there is none.
    #[must_use]
    pub fn trouble(&self) -> Option<u8> {
        self.trouble
    }

    /// When there may be trouble next: not in the past, and not in a lesson.
    pub(super) fn trouble_at(&self) -> Option<Micros> {
        let may_be = self.trouble.is_some() && self.is_at_end() && self.reading().is_none();
        may_be.then(|| next_trouble_at(self.cluster.now()))
    }

    pub(super) fn make_trouble(&mut self, at: Micros) -> Result<(), Notice> {
        self.run_to(at)?;
        let command = self.trouble.and_then(|percent| self.cluster.trouble(percent));
        command.map_or(Ok(()), |command| self.carry_out(&command))
    }

    /// A troublemaker that leaves mends what is broken.
    pub(super) fn set_trouble(&mut self, percent: Option<u8>) -> Result<(), Notice> {
        let was_there = std::mem::replace(&mut self.trouble, percent).is_some();
        let leaves = was_there && percent.is_none() && self.is_at_end();
        while leaves && let Some(mending) = self.cluster.mending() {
            self.intervene(&mending)?;
        }
        Ok(())
    }
}
