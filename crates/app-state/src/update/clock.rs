//! Handles [`ClockAction`]: ticks, play and pause, holding messages, and fault injection.

use cluster::{ClockMove, Command, FaultInjector, Mode};
use raft::Micros;

use super::base::{MAX_EVENTS_PER_FRAME, Outcome, advance, execute, execute_undoable, resume_if};
use super::play::toggle_clock;
use super::step::{self, finish_animation};
use super::take::approach_stop;
use super::{beat, lesson, line, navigation, script};
use crate::action::ClockAction;
use crate::lesson::Reading;
use crate::notice::{Notice, RunLimit};
use crate::playback::PendingStep;
use crate::state::AppState;
use crate::ui::Panel;

pub(super) fn handle(state: &mut AppState, action: ClockAction) -> Outcome {
    match action {
        ClockAction::Tick(now) => return tick(state, now),
        ClockAction::PlayPause => return play_pause(state),
        ClockAction::SetPlaying(plays) if plays == state.is_playing() => {}
        ClockAction::SetPlaying(_) => return toggle_clock(state),
        ClockAction::ToggleHold => return toggle_hold(state),
        ClockAction::Step => return navigation::step(state),
        ClockAction::FinishStep(number) => return step::animation_ended(state, number),
        ClockAction::FinishReading => state.spotlight.age(state.timeline.cluster()),
        ClockAction::Slower => state.playback.slow_down(),
        ClockAction::Faster => state.playback.speed_up(),
        ClockAction::Auto => state.playback.set_auto(),
        ClockAction::FixSpeed => state.playback.set_slowdown(state.playback.slowdown()),
        ClockAction::Animate(animates) => {
            state.playback.set_animates(animates);
        }
        ClockAction::SkipRoutine(skips) => state.playback.set_skips_routine(skips),
        ClockAction::InjectFaults(percent) => return set_fault_percent(state, percent),
    }
    Ok(())
}

/// Advances the clock to `now` and runs every event on the way. An error pauses the clock.
fn tick(state: &mut AppState, now: Micros) -> Outcome {
    if let Some(&PendingStep::Leap { end, .. }) = state.playback.animation().map(|it| &it.step)
        && state.is_leaping()
    {
        return step::run_routine(state, end, now);
    }
    if !state.playback.accepts_ticks() || now <= state.cluster().now() {
        return Ok(());
    }
    if state.lessons.is_replaying() {
        line::tick_replay(state, now);
        return Ok(());
    }
    catch_up(state, now).inspect_err(|_| state.playback.pause())
}

fn catch_up(state: &mut AppState, now: Micros) -> Outcome {
    for _ in 0..MAX_EVENTS_PER_FRAME {
        // A replay may reach the start of a script in the middle of a frame.
        if state.has_script_to_play() {
            return script::tick(state, now);
        }
        if approach_stop(state, now) || beat::start_if_needed(state) {
            break;
        }
        match next_move(state, now) {
            ClockMove::Tick(at) => inject_fault(state, at)?,
            ClockMove::Finish => return state.timeline.run_to(now),
            // A replayed command takes no time, so the presenter's clock does not hold it back.
            ClockMove::Step
                if state.room.presenter_position() == Some(state.position())
                    && state.history().branch().is_command(state.position()) =>
            {
                break;
            }
            ClockMove::Step => advance(state)?,
        }
        if !state.is_playing() {
            break;
        }
    }
    Ok(())
}

fn play_pause(state: &mut AppState) -> Outcome {
    if state.ui.is_open(Panel::Plan) {
        return navigation::forward(state);
    }
    if !state.is_playing() {
        state.ui.close_panel_if(|panel| panel == Panel::Split);
    }
    if lesson::toggle_story(state) {
        return Ok(());
    }
    // If the lesson's next step does nothing but let time pass, the Play button runs that step. An
    // open question comes first, and Play must not reveal its answer.
    let only_waits =
        |it: &Reading| it.next_line_only_waits() && !it.is_replaying() && !it.has_open_question();
    if state.is_following_lesson()
        && state.lessons.reading().is_some_and(only_waits)
        && !state.is_playing()
    {
        return navigation::forward(state);
    }
    // Unlike the forward key, Play goes on to the scene's end.
    state.scene.stop = None;
    toggle_clock(state)
}

fn toggle_hold(state: &mut AppState) -> Outcome {
    finish_animation(state);
    let (mode, command, resumes) = if state.timeline.is_holding() {
        (Mode::Flow, Command::Flow, state.playback.resumes())
    } else {
        (Mode::Hold, Command::Hold, state.is_playing())
    };
    match state.timeline.check_capacity(mode) {
        // A run that has reached the step limit cannot grow in either mode, so switching modes is
        // harmless.
        Ok(()) | Err(Notice::LimitReached(RunLimit::Steps)) => {}
        Err(notice) => return Err(notice),
    }
    execute_undoable(state, &command)?;
    resume_if(state, resumes);
    Ok(())
}

/// Returns the clock's next move on its way to `end`.
fn next_move(state: &mut AppState, end: Micros) -> ClockMove {
    let (now, event_at) = (state.cluster().now(), state.timeline.next_event_at());
    if state.allows_faults() {
        state.playback.faults_mut().next_move(now, event_at, end)
    } else {
        FaultInjector::default().next_move(now, event_at, end)
    }
}

fn inject_fault(state: &mut AppState, at: Micros) -> Outcome {
    state.timeline.run_to(at)?;
    let fault = state.playback.faults().fault(state.cluster());
    fault.map_or(Ok(()), |command| execute(state, &command))
}

/// Sets the fault rate. Turning fault injection off repairs all outstanding faults.
fn set_fault_percent(state: &mut AppState, percent: Option<u8>) -> Outcome {
    let was_on = state.playback.set_fault_percent(percent).is_some();
    let repairs = was_on && percent.is_none() && state.timeline.is_at_end();
    while repairs && let Some(repair) = state.cluster().next_repair() {
        step::submit(state, &repair)?;
    }
    Ok(())
}
