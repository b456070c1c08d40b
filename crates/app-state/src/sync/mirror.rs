//! Updates this browser tab to match the state that the presenter has published to a room: the
//! simulation run, the lesson, and the seats.

use std::rc::Rc;

use cluster::history::{Run, RunError};
use cluster::{Command, Mode};
use lesson::Lesson;
use raft::{Micros, ServerSet};
use room::{GroupView, ShownLesson};

use crate::lesson::Reading;
use crate::room::Uncaptioned;
use crate::state::AppState;
use crate::update::{
    cancel_prompt, finish_animation, open_lesson, prompt_before, reset, seek, set_seats,
    step_recorded,
};

/// How far a tab can fall behind the presenter before it jumps ahead, in microseconds of real time.
const MAX_LAG_US: Micros = 1_500_000;

/// Discards all recorded steps of the current run.
pub(super) fn discard_run(state: &mut AppState) -> Result<(), RunError> {
    let empty_run = state.history().branch().empty_run();
    reset(state, empty_run.settings).map_err(|_| RunError::TooLong)?;
    state.timeline.mirror(&empty_run, false).map(drop)
}

/// Adopts the presenter's run, position and clock.
pub(super) fn mirror_run(
    state: &mut AppState,
    run: &Run,
    published: &GroupView,
) -> Result<(), RunError> {
    if state.playback.animation().is_some() {
        finish_animation(state);
    }
    let is_new_run = state.history().branch().empty_run() != run.emptied();
    // A presenter's tab on standby keeps the old run as a separate branch. The tab may take over in
    // the middle of a lesson, and it will need that run if the user then steps back.
    let common_prefix_len = state.timeline.mirror(run, state.room.is_standby())?;
    if is_new_run {
        reset(state, run.settings).map_err(|_| RunError::TooLong)?;
        // Clear the seats. This makes `mirror_seats` assign them again and select the participant's
        // own server.
        set_seats(state, ServerSet::default());
    }
    let was_following = state.room.follow_until(published.at_us, published.position);
    state
        .room
        .set_mirrors_lesson(published.lesson.as_ref().is_some_and(|lesson| !lesson.has_diverged));
    let is_on_track = was_following && !is_new_run && state.position() <= common_prefix_len;
    if published.slowdown > 0 {
        mirror_playing(state, published, is_on_track);
    } else {
        mirror_paused(state, published, is_on_track);
    }
    Ok(())
}

/// Runs the clock at the presenter's speed, slightly behind the presenter.
fn mirror_playing(state: &mut AppState, published: &GroupView, is_on_track: bool) {
    let max_lag = MAX_LAG_US / Micros::from(published.slowdown);
    let can_catch_up = match published.at_us.checked_sub(state.cluster().now()) {
        // Our clock already shows the presenter's time, so letting it run would not replay any
        // steps that we are missing. We therefore have to jump unless the positions match too.
        Some(0) => state.position() == published.position,
        lag => lag.is_some_and(|lag| lag <= max_lag),
    };
    if !is_on_track || !can_catch_up || has_held_step_before(state, published.position) {
        jump_to(state, published);
    }
    state.timeline.set_mode(Mode::Flow);
    state.playback.set_slowdown(published.slowdown);
    state.playback.play();
}

/// Returns whether a step between this tab's position and `end` was taken while messages were held.
/// A running clock does not replay such a step.
fn has_held_step_before(state: &AppState, end: u64) -> bool {
    let commands = state.history().branch().commands().iter().rev();
    let mut switches =
        commands.filter(|timed| matches!(timed.command, Command::Hold | Command::Flow));
    let last_switch = switches.find(|timed| timed.after < end);
    state.position() < end
        && last_switch
            .is_some_and(|timed| timed.command == Command::Hold || timed.after > state.position())
}

/// Pauses at the presenter's position. If the presenter is exactly one step ahead, that step is
/// animated.
fn mirror_paused(state: &mut AppState, published: &GroupView, is_on_track: bool) {
    let was_paused = !state.is_playing();
    state.playback.pause();
    let is_single_step = is_on_track && was_paused && state.position() + 1 == published.position;
    if is_single_step && state.playback.animates() && step_recorded(state).is_ok() {
        return;
    }
    let mode = if published.holds { Mode::Hold } else { Mode::Flow };
    let current = (state.position(), state.cluster().now(), state.cluster().mode());
    if !is_on_track || current != (published.position, published.at_us, mode) {
        jump_to(state, published);
        state.timeline.set_mode(mode);
    }
}

fn jump_to(state: &mut AppState, published: &GroupView) {
    seek(state, published.position);
    state.timeline.idle_until(published.at_us);
}

/// Makes `seats` the servers that the user plays. If `pending` holds a command that needs an answer
/// from one of those servers, opens a prompt for it.
pub(super) fn mirror_seats(state: &mut AppState, seats: ServerSet, pending: Option<&Command>) {
    let seats = seats.intersection(state.cluster().servers());
    if state.seats.taken() != seats {
        set_seats(state, seats);
        if let Some(first) = seats.iter().next() {
            state.ui.focus_server(first);
        }
    }
    let is_up_to_date = match (state.playback.prompt(), pending) {
        (Some(prompt), Some(command)) => {
            prompt.turn.command() == command && state.timeline.is_showing(prompt.turn.before())
        }
        (prompt, command) => prompt.is_none() && command.is_none(),
    };
    if is_up_to_date {
        return;
    }
    cancel_prompt(state);
    if let Some(command) = pending {
        finish_animation(state);
        prompt_before(state, command, false);
    }
}

/// Withholds the captions that the presenter's lesson withholds, in a tab that does not open it. The
/// caller must mirror the run first.
pub(super) fn mirror_captions(state: &mut AppState, published: &GroupView) {
    let is_behind = state.position() < published.position;
    state.room.uncaptioned = match published.lesson.as_deref() {
        Some(lesson) if lesson.is_story => Uncaptioned::Story,
        // The presenter is at an earlier position while the setup is replayed.
        Some(lesson) if lesson.is_at_setup && published.position >= lesson.position => {
            Uncaptioned::Setup(published.position)
        }
        // The page's first step is still being animated, so the latest one is that of the setup.
        Some(_) if is_behind && state.room.uncaptioned == Uncaptioned::Setup(state.position()) => {
            state.room.uncaptioned
        }
        _ => Uncaptioned::Nothing,
    };
}

/// Opens, advances or closes the lesson to match the presenter's tab. The caller must mirror the
/// run first. `custom` is the room's custom lesson, if it has one.
pub(super) fn mirror_lesson(
    state: &mut AppState,
    published: Option<&ShownLesson>,
    custom: Option<&Rc<Lesson>>,
) {
    state.lessons.set_progress_to_resume(None);
    state.lessons.set_autoplays(false);
    let Some(published) = published else {
        return state.lessons.set_closed(true);
    };
    state.room.set_conductor_left_lesson(published.has_diverged);
    // All custom lessons have the same ID.
    let custom = custom.filter(|lesson| lesson.slug == published.name);
    let is_same =
        |it: &Rc<Lesson>| it.slug == published.name && custom.is_none_or(|custom| custom == it);
    let current = state.lessons.shared_reading().filter(|it| is_same(it.lesson())).cloned();
    // The lesson is missing from the catalog while the lessons are still loading.
    let Some(known) = current.clone().or_else(|| {
        let lesson =
            custom.or_else(|| state.lessons.curriculum().catalog.get(&published.name))?.clone();
        play_lesson_up_to(state, &lesson, published.page)
    }) else {
        return;
    };
    let (checkpoints, branch) = (known.to_stored().checkpoints, state.timeline.cursor().branch);
    let remote =
        Reading::from_remote(current.as_deref(), known.lesson(), checkpoints, published, branch);
    // A stored room may predate a change to the lesson's script. Its run then stays on screen, and
    // returning to the lesson starts the page over.
    let has_left_other_page = published.has_diverged && known.page() != published.page;
    match remote.filter(|reading| has_left_other_page || reading.fits(&state.timeline)) {
        Some(reading) => state.lessons.set_reading(Some(Rc::new(reading))),
        None if current.is_none() => state.lessons.set_reading(Some(known)),
        None => {}
    }
}

/// Runs a lesson on a copy of the state until it reaches `page`, and returns the lesson's progress.
/// The branches that this creates are added to `state`, so that the user can go back to earlier
/// pages.
fn play_lesson_up_to(
    state: &mut AppState,
    lesson: &Rc<Lesson>,
    page: usize,
) -> Option<Rc<Reading>> {
    let mut copy = state.clone();
    copy.room.leave_standby();
    copy.playback.set_animates(false);
    // If a step fails, the steps before it are still usable.
    let _ = open_lesson(&mut copy, lesson, page);
    state.timeline.merge_branches(&copy.timeline);
    copy.lessons.shared_reading().cloned()
}
