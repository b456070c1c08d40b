//! Where a server answered otherwise than Raft: what can come of it is looked for from there.

use std::rc::Rc;

use cluster::Cluster;
use cluster::history::BranchId;
use raft::ServerId;

use super::undo::UndoLabel;
use super::{AppState, Notice};
use crate::program::Program;

/// A server that has answered otherwise than Raft, and the table right after that.
#[derive(Clone, Debug)]
pub struct Deviated {
    /// The server.
    pub server: ServerId,
    /// In which run, and after how many moments.
    pub place: (BranchId, u64),
    /// The table.
    pub after: Rc<Cluster>,
}

impl PartialEq for Deviated {
    /// The table goes on to be the same while its clock runs.
    fn eq(&self, other: &Self) -> bool {
        (self.server, self.place) == (other.server, other.place)
    }
}

impl AppState {
    /// The latest deviation among the moments at hand; none once a property has fallen, as that says
    /// what came of it.
    #[must_use]
    pub fn latest_deviation(&self) -> Option<Deviated> {
        if self.cluster.deviators().is_empty() || self.cluster.violation().is_some() {
            return None;
        }
        (0..self.past.len()).rev().find_map(|nth| {
            let moment = &self.past[nth];
            let after = self.past.get(nth + 1).map_or(&self.cluster, |next| &next.before);
            let (pending, left) = (moment.before.about_to_deviate(), after.about_to_deviate());
            let server = pending.difference(left).iter().next()?;
            let place = (self.history.branch().id(), moment.place + 1);
            Some(Deviated { server, place, after: after.clone() })
        })
    }

    /// Goes to after so many moments, and goes on from there with this script, a line a step.
    pub(super) fn go_on_with_script(
        &mut self,
        place: u64,
        mut program: Program,
    ) -> Result<(), Notice> {
        self.settle_animation();
        let position = self.position();
        self.seek(place)?;
        self.leave_future();
        let stage = program.set_the_stage_on(&self.cluster).map_err(Notice::Script)?;
        self.play_along(stage)?;
        self.programs.note(self.history.branch().id(), (self.place, self.place), program);
        self.can_go_back_to(position, UndoLabel::Script);
        Ok(())
    }
}
