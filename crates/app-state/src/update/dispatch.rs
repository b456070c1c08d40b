//! The entry point for all changes: [`AppState::after`].

use std::borrow::Cow;
use std::rc::Rc;

use ::lesson::Lesson;
use cluster::Rejection;
use raft::Micros;

use super::base::{abandon_line, cancel_prompt};
use super::scenes::Motion;
use super::step::finish_animation;
use super::ui::end_sharing;
use super::{
    branches, clock, commands, lesson, lesson_steps, navigation, scenes, seat, ui, walkthrough,
};
use crate::action::{
    Action, ClockAction, ClusterAction, Deferred, Interference, LessonAction, RunAction, SeatAction,
};
use crate::notice::Notice;
use crate::room::QueuedAction;
use crate::state::AppState;
use crate::undo::Snapshot;

impl AppState {
    /// Returns the state after an action. A failure is reported in
    /// [`Ui::notice`](crate::Ui::notice).
    #[must_use]
    pub fn after(mut self, action: impl Into<Action>) -> Self {
        self.timeline.hide_aftermath();
        let was_playing = self.is_playing();
        match action.into() {
            Action::Run(Deferred { action: RunAction::Mirror(mirrored), .. }) => {
                self = Self::clone(&mirrored);
                scenes::keep_within_recording(&mut self);
            }
            action if self.room.is_standby() && action.needs_conductor() => {
                queue(&mut self, action)
            }
            action if self.room.keys.is_second_device && action.needs_conductor() => {
                apply_on_second_device(&mut self, action)
            }
            action => apply(&mut self, action),
        }
        self.timeline.show_aftermath();
        // A story hides the narration, so the clock must not wait for it to be read.
        let is_running = self.is_playing() && !self.lessons.is_telling_story();
        // The previous sentence stays until a press has reached its stop.
        let is_pressing = !self.is_playing() && self.playback.animation().is_some();
        if !(is_pressing && self.is_between_stops()) {
            let is_in_lesson = self.narrates_lesson_step();
            let narrated = self.narrated_timeline();
            let timeline = narrated.as_ref().unwrap_or(&self.timeline);
            // Nor does it give way to an older one, while a lesson's step has no result yet.
            let left_out = timeline.position()..self.position();
            let shown = self.spotlight.report().map(|report| report.step.position);
            if !(is_pressing && shown.is_some_and(|position| left_out.contains(&position))) {
                self.spotlight.follow(timeline, is_running, is_in_lesson);
            }
        }
        if is_running && self.playback.is_auto() {
            let resumes_scene = !was_playing && self.scene.stop.is_some();
            self.spotlight.follow_summary(self.timeline.cluster(), resumes_scene);
        }
        self
    }

    /// Returns how far the clock may run toward the virtual time `now` in this frame. At the Auto
    /// speed, it stops at each new caption, and then waits just before any event that would replace
    /// that caption before it has been read.
    ///
    /// This only delays ticks, so it cannot change the run.
    #[must_use]
    pub fn readable_until(&self, now: Micros) -> Micros {
        let unread = |state: &Self| state.spotlight.unread();
        let mut ahead = Cow::Borrowed(self);
        while self.playback.is_auto()
            && let Some(due) = ahead.due()
            && let (from, at) = (ahead.cluster().now(), due.max(ahead.cluster().now() + 1))
            && at <= now
        {
            ahead = Cow::Owned(ahead.into_owned().after(ClockAction::Tick(at)));
            if unread(&ahead) != unread(self) {
                return if unread(self).is_some() { at - 1 } else { at };
            }
            if ahead.cluster().now() <= from || !ahead.is_playing() {
                break;
            }
        }
        now
    }
}

/// Queues an action in a presenter's browser tab that is on standby. The action runs once this tab
/// takes control of the shared room.
fn queue(state: &mut AppState, action: Action) {
    // A presenter who sees no response to the forward key will press it again, so queue it only
    // once.
    let is_forward = matches!(action, Action::Lesson(LessonAction::Forward));
    if is_forward && state.room.last_queued().is_some_and(|last| last.is_forward) {
        return;
    }
    let apply = Rc::new(move |state: AppState| state.after(action.clone()));
    state.room.enqueue(QueuedAction { is_forward, apply });
}

/// Applies an action, unless it shows another answer. The session then asks the host, and further actions have
/// no effect meanwhile.
fn apply_on_second_device(state: &mut AppState, action: Action) {
    if state.room.pending_reveal.is_some() {
        return;
    }
    let before = state.clone();
    apply(state, action);
    if shown_answer(state).is_some_and(|shown| Some(shown) != shown_answer(&before)) {
        state.room.pending_reveal = Some(std::mem::replace(state, before).into());
    }
}

/// Identifies the answer that a lesson shows by its lesson, its page and, for a server's reply, its position.
fn shown_answer(state: &AppState) -> Option<(*const Lesson, usize, Option<u64>)> {
    let reading = state.lessons.open_reading()?;
    let reply = state.seats.verdict().map(|_| state.position());
    (reply.is_some() || reading.shows_answer())
        .then(|| (Rc::as_ptr(reading.lesson()), reading.page(), reply))
}

/// Runs an action's handler, updates the notice, pushes the undo entry and discards any state that
/// has become stale.
fn apply(state: &mut AppState, action: Action) {
    let keeps_notice = action.is_background();
    if !keeps_notice {
        state.ui.take_notice();
    }
    if action.stops_following() {
        state.room.stop_following();
    }
    if action.is_from_user() {
        state.ui.select_entry(None);
    }
    let (before, panel_before) = (state.snapshot(), state.ui.panel());
    let keeps_run = action.keeps_run();
    let motion = match action {
        Action::Clock(ClockAction::Tick(_) | ClockAction::FinishStep(_)) if state.is_playing() => {
            Motion::Played
        }
        Action::Travel(_) => Motion::Revisited,
        _ => Motion::Performed,
    };
    let records_progress = action.records_lesson_progress();

    let was_command = handle(state, action);
    scenes::keep_within_recording(state);
    scenes::track_progress(state, &before.cursor, motion, was_command);
    lesson::show_repeated_outcome(state, before.choices.reading.as_deref());
    lesson::adapt_ui(state, before.choices.reading.as_deref(), panel_before);

    // Selecting or opening a branch is deliberate and needs no notice.
    if keeps_run && (keeps_notice || state.ui.notice().is_none()) {
        announce_fork(state, &before);
    }
    let choices = state.choices();
    if records_progress {
        state.undo.record_lesson_progress(&before, &choices);
    }
    state.undo.commit(before, choices, &state.timeline);
    reconcile(state, was_command);
}

/// Routes an action to its handler and lets the lesson react. Returns whether the user changed the
/// cluster with a command.
fn handle(state: &mut AppState, action: Action) -> bool {
    if let Some(notice) = walkthrough::rejection(state, &action) {
        state.ui.notify(notice);
        return false;
    }
    let (cluster, position) = (state.cluster().clone(), state.position());
    let interference = action.interference();
    let (stops_page_autoplay, is_answer) =
        (action.stops_page_autoplay(), matches!(action, Action::Seat(SeatAction::Answer)));
    let handled = match action {
        Action::Clock(action) => clock::handle(state, action),
        Action::Travel(action) => navigation::handle_travel(state, action),
        Action::Branch(action) => branches::handle(state, action),
        // The second press of a double click only ends the animation that the first one started.
        Action::Cluster(ClusterAction::Deliver(id))
            if state
                .playback
                .animation()
                .is_some_and(|it| it.message == Some(id) && !it.is_beat()) =>
        {
            finish_animation(state);
            Ok(())
        }
        Action::Cluster(action) => {
            finish_animation(state);
            let start = state.position();
            let outcome = commands::handle(state, action);
            state.timeline.mark_batch(start);
            outcome
        }
        Action::Seat(action) => seat::handle(state, action),
        Action::Lesson(action) => navigation::handle_lesson(state, action),
        Action::Run(Deferred { action, handler }) => handler(state, action),
        Action::Talk(Deferred { action, handler }) => handler(state, action),
        Action::Progress(Deferred { action, handler }) => handler(state, action),
        Action::Ui(action) => ui::handle(state, action),
    };
    let changed = !state.timeline.is_showing(&cluster);
    let was_command = changed && interference == Some(Interference::Command);
    let recognized = if changed {
        lesson_steps::recognize(state, was_command.then_some(position))
    } else {
        Ok(())
    };
    match handled.and(recognized) {
        // The banner and the narration already say that a violation has stopped the run.
        Ok(()) | Err(Notice::Rejected(Rejection::Stopped(_))) => {}
        Err(notice) => state.ui.notify(notice),
    }
    if stops_page_autoplay || (is_answer && changed) {
        state.lessons.set_acted(!stops_page_autoplay);
    }
    // A reader who goes back needs time, so a story waits for them.
    if stops_page_autoplay {
        state.lessons.set_autoplays(false);
    }
    was_command
}

/// Shows a notice if the history has forked since `before`. Forks made by a lesson and those from a
/// scene's take are routine and are not announced.
fn announce_fork(state: &mut AppState, before: &Snapshot) {
    let history = state.history();
    let created = history.branch();
    let Some(fork) = created.fork().filter(|fork| fork.branch == before.cursor.branch) else {
        return;
    };
    let is_lesson_fork = state.lessons.reading().is_some() && !state.has_diverged();
    let is_routine = history.is_detached() || is_lesson_fork || before.choices.talk != state.talk;
    if let Some(previous) =
        history.get(fork.branch).filter(|parent| !is_routine && !parent.is_copy())
    {
        let notice = Notice::NewBranch { created: created.clone(), previous: previous.clone() };
        state.ui.notify(notice);
    }
}

/// Discards any state that refers to a cluster or panel that is no longer on screen.
///
/// Almost any action can replace the cluster or close a panel, so this runs once after each action
/// rather than in every handler. It never changes the history.
fn reconcile(state: &mut AppState, was_command: bool) {
    lesson_steps::track_detour(state, was_command);
    lesson_steps::keep_score(state);

    state.ui.fit_to_servers(state.timeline.cluster().nodes().len());
    end_sharing(state);
    state.timeline.forget_aftermath_from(state.position() + 1);
    // If the action has led back here without restoring this mode, it is out of date.
    state.timeline.take_unrecorded_mode();

    state.seats.set_taken(state.seats.taken().intersection(state.cluster().servers()));
    // The prompt opens again if its message is delivered later.
    if state
        .playback
        .prompt()
        .is_some_and(|prompt| !state.timeline.is_showing(prompt.turn.before()))
    {
        cancel_prompt(state);
    }
    if let Some((line, mode)) = state.seats.expire_verdict(&state.timeline) {
        abandon_line(state, Some(&line), mode);
    }
}
