//! Shows one group's role-play game on the presenter's stage, either live or as a replay.

use std::rc::Rc;

use app_state::{AppState, ClusterAction, LessonAction, RunAction, SeatAction, UiAction};
use cluster::Mode;
use raft::ServerSet;
use role_play::{RolePlay, Round};
use share::{Saved, Shown, View};

use crate::ui::shared::Shared;

/// The group whose game is on the stage, and how much of that game has been copied there.
pub(super) struct Watch {
    /// The round's index.
    pub(super) round: usize,
    /// The group's index.
    pub(super) group: usize,
    /// The number of the group's commands that have been copied to the stage.
    copied: usize,
    /// The cluster's checksum after those commands.
    checksum: u64,
    /// Whether the game has appeared on the stage yet.
    has_opened: bool,
}

impl Watch {
    /// Opens a group's game as a new branch of the timeline. A game in progress opens at its latest
    /// step, and a finished game opens at its start.
    pub(super) fn open(shared: &Shared, round: &Round, nth: usize) -> Option<Self> {
        let group = round.groups.get(nth)?;
        let copied = group.commands().len();
        let is_live = group.outcome().is_none() && !round.is_stopped;
        let position = if is_live { copied } else { group.setup_len() } as u64;
        let shown = Shown { position, at: 0, mode: Mode::Hold, view: View::Cluster.into() };
        let saved = Saved::new(group.run(), shown);
        shared.dispatch(LessonAction::Leave);
        shared.dispatch(SeatAction::TakeOnly(ServerSet::default()));
        shared.dispatch(RunAction::Open(Rc::new(saved)));
        shared.dispatch(UiAction::Close);
        let checksum = group.cluster().checksum();
        Some(Self { round: round.index, group: nth, copied, checksum, has_opened: false })
    }

    /// Copies the group's new commands to the stage, unless the presenter has moved to another
    /// point on the timeline. Returns `false` once the stage no longer shows this game.
    pub(super) fn follow(&mut self, play: &RolePlay, shared: &Shared, state: &AppState) -> bool {
        let Some(group) = play.rounds().get(self.round).and_then(|it| it.groups.get(self.group))
        else {
            return false;
        };
        if state.cluster().settings().seed != group.cluster().settings().seed {
            return !self.has_opened;
        }
        self.has_opened = true;
        let new = group.commands().get(self.copied..).unwrap_or_default();
        if !new.is_empty() && state.cluster().checksum() == self.checksum {
            new.iter().for_each(|command| shared.dispatch(ClusterAction::Execute(command.clone())));
            (self.copied, self.checksum) = (group.commands().len(), group.cluster().checksum());
        }
        true
    }
}
