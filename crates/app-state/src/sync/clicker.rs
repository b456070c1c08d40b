//! Decides what the forward and back keys do in a room. They lead from a game's lesson to that game
//! on the phones, then to its discussion, and then to the next lesson.

use std::rc::Rc;

use lesson::{Lesson, Track};
use role_play::{Game, RolePlay, Round};
use room::Room;

use super::activity::Activity;
use crate::room::{AfterLesson, game_of};
use crate::{AppState, Forward, Panel, RoomKeys, RoomStep};

/// Returns whether the user follows a track whose duration leaves no time for the games.
fn is_on_timed_track(state: &AppState) -> bool {
    let plan = &state.lessons.curriculum().plan;
    state.lessons.is_track() && !Track::Workshop.slugs().iter().all(|slug| plan.contains(slug))
}

/// Returns whether the current plan leads to games on the phones once a room is open.
#[must_use]
pub fn leads_to_games(state: &AppState) -> bool {
    let curriculum = state.lessons.curriculum();
    let lessons = curriculum.plan.lessons(&curriculum.catalog);
    !is_on_timed_track(state) && lessons.iter().any(|lesson| game_of(&lesson.slug).is_some())
}

/// Returns the lesson that led to `game`, or `None` if the presenter started the game at another
/// point.
fn lesson_before(state: &AppState, game: Game) -> Option<Rc<Lesson>> {
    let curriculum = state.lessons.curriculum();
    let is_match = |lesson: &Rc<Lesson>| game_of(&lesson.slug) == Some(game);
    match state.lessons.reading() {
        Some(reading) => {
            Some(reading.lesson().clone()).filter(|it| reading.is_over() && is_match(it))
        }
        // Watching a group closes the lesson, so a tab that joined afterwards has only the plan.
        None => curriculum.plan.lessons(&curriculum.catalog).into_iter().find(is_match),
    }
}

/// Returns the lesson that follows the discussion of the latest game.
pub(super) fn lesson_after_game(state: &AppState, play: &RolePlay) -> Option<Rc<Lesson>> {
    let lesson = lesson_before(state, play.rounds().last()?.game)?;
    state.lessons.curriculum().after(&lesson.slug).cloned()
}

/// Returns whether some group has not finished the current game.
pub(super) fn is_playing(play: &RolePlay) -> bool {
    play.current().is_some_and(|round| round.unfinished().next().is_some())
}

/// Returns the steps that the two keys take during an activity.
pub(super) fn keys(state: &AppState, room: &Room, play: &RolePlay, activity: Activity) -> RoomKeys {
    let panel = state.ui.panel();
    // With none of these open, the keys step through the cluster, such as a group's replay.
    let is_guided = matches!(panel, Some(Panel::Room | Panel::Plan)) || state.lessons.is_open();
    let is_at_end = state.timeline.is_at_end();
    let forward = match activity {
        Activity::Exam(_) => None,
        Activity::Stage | Activity::Vote | Activity::Challenge => from_stage(state),
        // A replay ends where the game did.
        Activity::Discussion(_) if !is_guided && is_at_end => Some(RoomStep::Discuss),
        Activity::Summary if !is_guided && is_at_end => Some(RoomStep::Summarize),
        Activity::Game(_) if !is_guided && is_at_end && !is_playing(play) => {
            Some(RoomStep::Discuss)
        }
        _ if !is_guided => None,
        Activity::Game(_) => Some(RoomStep::Discuss),
        Activity::Discussion(_) => Some(from_discussion(state, play)),
        Activity::Summary if panel == Some(Panel::Room) => Some(RoomStep::Stay),
        Activity::Summary => Some(RoomStep::Summarize),
    };
    let backward = match activity {
        _ if !is_guided || !activity.replaces_stage() => None,
        Activity::Game(_) if is_playing(play) => Some(RoomStep::Stay),
        Activity::Discussion(_) if play.resumable().is_some() => Some(RoomStep::Resume),
        _ => Some(RoomStep::Stage),
    };
    let has_class = activity.panel().is_none() && !room.participants.is_empty();
    let after_lesson = has_class.then(|| after_lesson(state, play));
    RoomKeys { forward, backward, after_lesson, ..RoomKeys::default() }
}

fn from_stage(state: &AppState) -> Option<RoomStep> {
    if !state.ui.is_open(Panel::Room) || state.lessons.is_open() {
        return None;
    }
    match state.lessons.forward_from_plan(state.room.keys.left_page) {
        Forward::StartPlan(_) => Some(RoomStep::StartPlan),
        Forward::Return | Forward::ResumePlan(..) => Some(RoomStep::ContinuePlan),
        _ => None,
    }
}

fn after_lesson(state: &AppState, play: &RolePlay) -> AfterLesson {
    if is_on_timed_track(state) {
        return AfterLesson::default();
    }
    let has_answers = |round: &Round| round.groups.iter().any(|it| !it.decisions().is_empty());
    let played = play.rounds().last().filter(|round| has_answers(round)).map(|round| round.game);
    AfterLesson { played, can_play: play.can_start() }
}

fn from_discussion(state: &AppState, play: &RolePlay) -> RoomStep {
    let lesson = play.rounds().last().and_then(|round| lesson_before(state, round.game));
    match lesson {
        Some(_) if lesson_after_game(state, play).is_some() => RoomStep::NextLesson,
        Some(_) => RoomStep::Summarize,
        None => RoomStep::Stage,
    }
}
