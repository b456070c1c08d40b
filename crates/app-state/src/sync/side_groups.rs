//! Advances the hidden groups of a room, which play the same game as the group on the stage.

use script::{Instruction, MessageOp, Selector};

use crate::action::{Action, ClusterAction, LessonAction};
use crate::lesson::Reading;
use crate::state::AppState;

/// Returns the next action that keeps `group` at the same lesson step as `stage`. Messages from a
/// participant's server are left for that participant to deliver. Outside a lesson, messages from
/// servers that no one plays are delivered automatically if `may_deliver` is set.
#[must_use]
pub fn next_side_group_action(
    group: &AppState,
    stage: &AppState,
    may_deliver: bool,
) -> Option<Action> {
    let is_busy = group.playback.is_busy();
    let (ours, theirs) = match (group.lessons.open_reading(), stage.lessons.open_reading()) {
        (None, None) => return deliver_from_empty_seat(group).filter(|_| may_deliver && !is_busy),
        (Some(_), None) => return Some(LessonAction::Leave.into()),
        (ours, Some(theirs)) => (ours, theirs),
    };
    let is_on_same_page =
        |it: &&Reading| it.lesson().slug == theirs.lesson().slug && it.page() == theirs.page();
    let Some(ours) = ours.filter(is_on_same_page) else {
        return Some(LessonAction::Open(theirs.lesson().clone(), theirs.page()).into());
    };
    let is_behind = ours.steps().0 < theirs.steps().0;
    // If a participant made a server send a wrong reply, stop advancing until the presenter moves
    // to another lesson page, so that the group can watch the consequences.
    let has_deviated = group.timeline.latest_deviation().is_some() && group.has_diverged();
    let should_advance =
        is_behind && !has_deviated && !is_busy && !is_participants_turn(group, ours);
    should_advance.then(|| LessonAction::Forward.into())
}

fn deliver_from_empty_seat(group: &AppState) -> Option<Action> {
    if !group.timeline.is_holding() {
        return None;
    }
    let messages = group.cluster().network().envelopes().iter();
    let mut from_empty_seats =
        messages.filter(|message| !group.seats.taken().contains(message.from));
    let next = from_empty_seats.find(|message| !group.cluster().is_blocked(message))?;
    Some(ClusterAction::Deliver(next.id).into())
}

/// Returns whether the next line of the lesson's script delivers a message from a participant's
/// server.
fn is_participants_turn(group: &AppState, reading: &Reading) -> bool {
    let Some(Instruction::Messages(MessageOp::Deliver, selector)) = reading.next_instruction()
    else {
        return false;
    };
    let (Selector::Matching(filter) | Selector::Newest(filter)) = selector else {
        return false;
    };
    filter.from.is_some_and(|from| group.seats.taken().contains(from))
}
