//! Shows the moments of a scene's take, and pauses the running clock at them.

use raft::Micros;
use share::{Moment, Scene, Take};

use super::base::{Outcome, resume_if, seek_in_branch};
use crate::notice::Notice;
use crate::state::AppState;

/// Puts a take's run on the stage, paused at `moment`. Nothing is recorded beyond the take's end.
pub(super) fn show_take(state: &mut AppState, take: &Take, moment: Moment) -> Outcome {
    state.timeline.switch_to_copy(&take.run).map_err(Notice::Run)?;
    state.timeline.clear_cache();
    show_moment(state, moment);
    continue_letters(state);
    Ok(())
}

/// Puts the rest of the current scene's take ahead of the stage, if the run so far is part of that take.
pub(crate) fn rejoin_take(state: &mut AppState) {
    let Some(take) = state.shown_scene().and_then(Scene::take).cloned() else { return };
    let steps = state.history().branch().len();
    let is_cut_short = steps < take.run.steps && state.shared_steps(&take) == Some(steps);
    if is_cut_short && state.playback.prompt().is_none() && state.timeline.program().is_none() {
        let (moment, was_playing) = (state.timeline.moment(), state.is_playing());
        if show_take(state, &take, moment).is_ok() && was_playing {
            choose_stop(state);
            resume_if(state, true);
        }
    }
}

/// Pauses at a moment of the current branch.
pub(super) fn show_moment(state: &mut AppState, moment: Moment) {
    seek_in_branch(state, moment.position);
    settle_at(state, moment);
}

/// Gives the cluster the clock and the mode of a moment at its position, unless the recorded run could not
/// continue from there. That happens only in a file that was written by hand or by an earlier release.
fn settle_at(state: &mut AppState, moment: Moment) {
    let unsettled = state.cluster().clone();
    state.timeline.idle_until(moment.at);
    state.timeline.set_mode(moment.mode);
    if !state.timeline.is_at_end() && state.timeline.recorded_next().is_none() {
        state.timeline.show_cluster(unsettled);
    }
}

/// Makes the next request's default value the one that followed the position on screen.
pub(super) fn continue_letters(state: &mut AppState) {
    state.ui.continue_letters(state.timeline.commands_so_far());
}

/// Decides where the clock that is being started pauses: where it was heading, or else at the take's end.
/// From there on, it runs freely.
pub(super) fn choose_stop(state: &mut AppState) {
    let mut stops = state.scene.stop.into_iter().chain(state.followed_take().map(|take| take.end));
    state.scene.stop = stops.find(|stop| state.timeline.is_before(*stop));
}

/// Takes over the running clock once every step before the stop has run: lets time pass until `now`, and
/// pauses on arrival. Returns `false` if steps remain or there is no stop.
pub(super) fn approach_stop(state: &mut AppState, now: Micros) -> bool {
    let is_here = |stop: &Moment| stop.position == state.position();
    let Some(stop) = state.scene.stop.filter(is_here).and_then(|_| state.scene_stop()) else {
        return false;
    };
    if now < stop.at && state.timeline.is_before(stop) && !state.timeline.is_holding() {
        state.timeline.idle_until(now);
        state.playback.play();
    } else {
        state.scene.stop = None;
        state.playback.pause();
        settle_at(state, stop);
    }
    true
}
