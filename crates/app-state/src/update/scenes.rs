//! Goes to bookmarks, and stops at those that a replay reaches.

use raft::ServerSet;

use super::base::{Outcome, return_to};
use super::line::set_seats;
use super::step::finish_animation;
use crate::history::{Bookmark, Cursor, Point};
use crate::notice::{Notice, StorageError};
use crate::state::AppState;
use crate::ui::Panel;
use crate::undo_label::UndoLabel;

pub(super) fn go_to_next(state: &mut AppState) -> Outcome {
    go_to(state, state.timeline.bookmarks().next().ok_or(Notice::NoLaterBookmark)?)
}

/// Returns to the current bookmark, or goes to the one before if it is on the screen. Before the
/// talk has begun, goes to the first.
pub(super) fn go_to_previous(state: &mut AppState) -> Outcome {
    let bookmarks = state.timeline.bookmarks();
    let Some(current) = bookmarks.current() else {
        return go_to(state, bookmarks.next().ok_or(Notice::NoEarlierBookmark)?);
    };
    let is_shown =
        state.timeline.shown_bookmark().map(Bookmark::point) == Some(state.timeline.point());
    go_to(state, current.checked_sub(is_shown.into()).ok_or(Notice::NoEarlierBookmark)?)
}

/// Shows a bookmark as it was set, and ends whatever would make the run continue differently.
pub(super) fn go_to(state: &mut AppState, index: usize) -> Outcome {
    let Some(bookmark) = state.timeline.bookmarks().list().get(index).cloned() else {
        return Ok(());
    };
    finish_animation(state);
    let from = state.timeline.cursor();
    if !show_cluster(state, &bookmark.cursor) {
        return Err(Notice::Storage(StorageError::SkippedBranches(1)));
    }
    show_view(state, &bookmark);
    state.timeline.visit_bookmark(index);
    state.playback.set_fault_percent(None);
    state.lessons.set_closed(true);
    set_seats(state, ServerSet::default());
    let list = state.ui.panel().filter(|panel| *panel == Panel::Bookmarks);
    state.ui.close_all();
    state.ui.set_panel(list);
    state.undo.record_move(from, UndoLabel::WentToBookmark(bookmark.name));
    Ok(())
}

/// Pauses at the first bookmark that the running clock has passed since `from`. A lesson decides for
/// itself where to pause, and so does a room's presenter.
pub(super) fn pause_at_bookmark(state: &mut AppState, from: Point) {
    let passed = state.timeline.bookmark_between(from, state.timeline.point());
    let is_in_control = !state.lessons.is_open() && state.room.presenter_time().is_none();
    if let Some(bookmark) = passed.filter(|_| is_in_control).cloned() {
        show_cluster(state, &Cursor { branch: state.timeline.branch_id(), ..bookmark.cursor });
        // A bookmark that is not the talk's next one only ends the current scene.
        let next = state.timeline.bookmarks().next();
        if next.is_some_and(|next| state.timeline.bookmarks().list()[next] == bookmark) {
            show_view(state, &bookmark);
        }
    }
}

/// Shows the cluster at `cursor`. Returns `false` if that branch cannot be replayed.
fn show_cluster(state: &mut AppState, cursor: &Cursor) -> bool {
    let is_shown = return_to(state, cursor);
    if is_shown {
        let commands = state.timeline.history().branch().commands();
        let earlier = commands.partition_point(|command| command.after < cursor.position);
        state.ui.continue_letters(&commands[..earlier]);
    }
    is_shown
}

fn show_view(state: &mut AppState, bookmark: &Bookmark) {
    state.ui.set_view(bookmark.view.main);
    state.ui.set_shows_roles(bookmark.view.shows_roles);
}
