//! Defines [`AppState`] and the queries that involve more than one of its parts.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::{History, RecordedStep};
use cluster::{Cluster, Settings, SettingsError};
use raft::ServerId;

use crate::history::{DeviatingReply, Timeline};
use crate::lesson::{Forward, Lessons, Reading};
use crate::playback::{Playback, Speed};
use crate::room::{RoomRole, RoomStep};
use crate::script_line::LineReplay;
use crate::seat::Seats;
use crate::spotlight::Spotlight;
use crate::talk::{OpenTalk, SceneProgress};
use crate::ui::{Panel, Ui};
use crate::undo::{Choices, Snapshot, UndoStack};

/// The state of the whole app in one browser tab. Cloning it is cheap, because everything large is
/// shared.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AppState {
    pub(crate) generation: u32,
    pub(crate) timeline: Timeline,
    pub(crate) playback: Playback,
    pub(crate) spotlight: Spotlight,
    pub(crate) seats: Seats,
    pub(crate) lessons: Lessons,
    pub(crate) talk: OpenTalk,
    pub(crate) scene: SceneProgress,
    pub(crate) room: RoomRole<Self>,
    pub(crate) ui: Ui,
    pub(crate) undo: UndoStack<Self>,
    pub(crate) own_run: Option<Rc<OwnRun>>,
}

/// The run that the user left for a walkthrough.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct OwnRun {
    pub(crate) snapshot: Snapshot,
    pub(crate) is_playing: bool,
    pub(crate) fault_percent: Option<u8>,
}

impl AppState {
    /// Creates the state for a new cluster with its clock running.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn new(settings: Settings) -> Result<Self, SettingsError> {
        Ok(Self {
            generation: 0,
            timeline: Timeline::new(settings)?,
            playback: Playback::default(),
            spotlight: Spotlight::default(),
            seats: Seats::default(),
            lessons: Lessons::default(),
            talk: OpenTalk::default(),
            scene: SceneProgress::default(),
            room: RoomRole::default(),
            ui: Ui::new(settings.servers),
            undo: UndoStack::default(),
            own_run: None,
        })
    }

    /// Returns this state with the given slowdown, clamped to [`SPEEDS`](crate::SPEEDS).
    #[must_use]
    pub fn with_slowdown(mut self, slowdown: u32) -> Self {
        self.playback.set_slowdown(slowdown);
        self
    }

    /// Returns this state with the given speed, whose slowdown is clamped to [`SPEEDS`](crate::SPEEDS).
    #[must_use]
    pub fn with_speed(mut self, speed: Speed) -> Self {
        self.playback.set_speed(speed);
        self
    }

    /// Returns a counter that increases whenever the whole state is replaced by a saved one.
    #[must_use]
    pub fn generation(&self) -> u32 {
        self.generation
    }

    /// Returns the timeline, which holds the history and the current position.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Returns the state of the clock.
    #[must_use]
    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    /// Returns the state of the role-play.
    #[must_use]
    pub fn seats(&self) -> &Seats {
        &self.seats
    }

    /// Returns the curriculum and the current lesson.
    #[must_use]
    pub fn lessons(&self) -> &Lessons {
        &self.lessons
    }

    /// Returns this browser tab's role in a room.
    #[must_use]
    pub fn room(&self) -> &RoomRole<Self> {
        &self.room
    }

    /// Returns the UI state: the open panel, the selection, the form inputs and the notice.
    #[must_use]
    pub fn ui(&self) -> &Ui {
        &self.ui
    }

    /// Returns [`Timeline::cluster`].
    #[must_use]
    pub fn cluster(&self) -> &Rc<Cluster> {
        self.timeline.cluster()
    }

    /// Returns [`Timeline::history`].
    #[must_use]
    pub fn history(&self) -> &Rc<History> {
        self.timeline.history()
    }

    /// Returns [`Timeline::position`].
    #[must_use]
    pub fn position(&self) -> u64 {
        self.timeline.position()
    }

    /// Returns [`Timeline::past`].
    #[must_use]
    pub fn past(&self) -> &Rc<VecDeque<Rc<RecordedStep>>> {
        self.timeline.past()
    }

    /// Returns whether the clock is running. It also counts as running while a step is being
    /// animated, provided that it will resume afterward.
    #[must_use]
    pub fn is_playing(&self) -> bool {
        self.playback.is_playing(self.cluster())
    }

    /// Returns whether messages move slowly enough for their labels to be read.
    #[must_use]
    pub fn is_readable(&self) -> bool {
        let is_too_fast = (self.is_playing() && self.playback.is_fast()) || self.is_leaping();
        !is_too_fast && !self.timeline.is_scrubbing_fast()
    }

    /// Returns whether the Back button would do anything.
    #[must_use]
    pub fn can_go_back(&self) -> bool {
        self.position() > 0 || self.has_backward() || self.playback.is_busy()
    }

    /// Returns two flags: whether Undo would do anything, and whether Redo would.
    #[must_use]
    pub fn can_undo_redo(&self) -> (bool, bool) {
        let can_undo = self.undo.can_undo()
            || self.playback.animation().is_some()
            || self.lesson_has_previous();
        (can_undo, self.undo.can_redo())
    }

    /// Returns the server that the open prompt asks about. If no prompt is open, returns the server
    /// from the last verdict.
    #[must_use]
    pub fn prompted_server(&self) -> Option<ServerId> {
        let turn = self.playback.prompt().map(|prompt| &prompt.turn);
        turn.or_else(|| Some(&self.seats.verdict()?.turn)).map(|turn| turn.server())
    }

    /// Returns the wrong reply whose possible consequences a panel shows. That panel makes way for
    /// a prompt, a verdict, a walkthrough or another panel.
    #[must_use]
    pub fn shown_deviation(&self) -> Option<DeviatingReply> {
        let reply = self.timeline.latest_deviation()?;
        let is_replaced = self.prompted_server().is_some()
            || self.ui.panel().is_some()
            || self.timeline.follows_walkthrough();
        (!is_replaced && !self.seats.is_deviation_closed(&reply)).then_some(reply)
    }

    /// Returns whether the run is no longer where the lesson expects it to be, for example because
    /// the user executed a command that the lesson did not ask for.
    #[must_use]
    pub fn has_diverged(&self) -> bool {
        if let Some(has_left) = self.room.conductor_left_lesson() {
            return has_left && self.lessons.is_open();
        }
        let is_off_path =
            |it: &Reading| !it.is_replaying() && *it.cursor() != self.timeline.cursor();
        self.lessons.reading().is_some_and(is_off_path) && !self.is_within_lesson_line()
    }

    /// Returns whether the lesson can go back a step.
    #[must_use]
    pub fn lesson_has_previous(&self) -> bool {
        let has_previous = |it: &Reading| it.has_begun() || self.is_within_lesson_line();
        self.is_following_lesson() && self.lessons.reading().is_some_and(has_previous)
    }

    /// Returns the effect of the forward key (Page Down). Returns `None` if no lesson, plan or scene
    /// leads the way, in which case the key steps the cluster.
    #[must_use]
    pub fn forward(&self) -> Option<Forward> {
        if let Some(step) = self.room.keys.forward {
            return Some(Forward::Room(step));
        }
        let forward = self.forward_without_room()?;
        Some(self.room_step_instead_of(&forward).map_or(forward, Forward::Room))
    }

    /// Returns the room's step that replaces `forward`, if that would leave a finished lesson.
    fn room_step_instead_of(&self, forward: &Forward) -> Option<RoomStep> {
        let is_at_end = matches!(forward, Forward::NextLesson(_) | Forward::EndPlan | Forward::End);
        let is_covered = matches!(self.ui.panel(), Some(Panel::Plan | Panel::Room));
        let after_lesson = self.room.keys.after_lesson.filter(|_| is_at_end && !is_covered)?;
        let slug = &self.lessons.open_reading()?.lesson().slug;
        after_lesson.step(slug, matches!(forward, Forward::EndPlan))
    }

    /// Returns the effect that the forward key has unless a room takes it over.
    fn forward_without_room(&self) -> Option<Forward> {
        if self.ui.is_open(Panel::Plan) {
            return Some(self.lessons.forward_from_plan(self.room.keys.left_page));
        }
        let Some(reading) = self.lessons.open_reading() else {
            return self.scene_step().map(Forward::Scene);
        };
        Some(match self.forward_in_lesson(reading) {
            Forward::NextLesson(_) | Forward::EndPlan | Forward::End
                if self.is_in_scene_lesson() =>
            {
                Forward::Scene(self.step_after_scene())
            }
            forward => forward,
        })
    }

    fn forward_in_lesson(&self, reading: &Reading) -> Forward {
        if let Some(prompt) = self.playback.prompt() {
            if prompt.is_answered() { Forward::Answer } else { Forward::ShowAnswer }
        } else if reading.is_free_play() && !self.is_within_lesson_line() {
            self.lessons.forward_from(reading)
        } else if self.playback.animation().is_some() || reading.is_replaying() {
            Forward::Skip
        } else if self.has_diverged() {
            if reading.offers_undo() { Forward::Undo } else { Forward::Return }
        } else if self.is_within_lesson_line() {
            Forward::Continue
        } else {
            self.lessons.forward_from(reading)
        }
    }

    /// Returns whether the back key (Page Up) leads to an earlier step, the previous lesson or the
    /// plan.
    #[must_use]
    pub fn has_backward(&self) -> bool {
        if self.ui.is_open(Panel::Plan) {
            return self.lessons.planned_reading().is_some_and(Reading::has_begun);
        }
        if self.has_diverged() {
            return self.lessons.open_reading().is_some_and(Reading::is_free_play);
        }
        if self.lessons.is_open() && self.is_in_scene_lesson() {
            return self.lesson_has_previous() || self.talk().current > Some(0);
        }
        self.lessons.is_open()
            && (self.lesson_has_previous()
                || self.lessons.planned_reading().is_some()
                || self.lessons.previous().is_some())
    }

    /// Returns whether the next step on the current lesson page should run automatically. That
    /// happens after the user has completed a task or answered a question. Returns `false` while a
    /// verdict is shown or a panel hides the cluster.
    #[must_use]
    pub fn continues_page(&self) -> bool {
        self.lessons.continues_page()
            && self.seats.verdict().is_none()
            && !self.ui.panel().is_some_and(Panel::covers_stage)
            && self.forward() == Some(Forward::Step)
    }

    /// Returns the delay in milliseconds before the story advances by itself, or `None` if the
    /// story is paused or is waiting for the user or an animation.
    #[must_use]
    pub fn story_delay_ms(&self) -> Option<u32> {
        let delay = self.lessons.story_delay_ms()?;
        let is_stage_covered = self.ui.panel().is_some_and(Panel::covers_stage);
        let must_wait =
            is_stage_covered || self.playback.animation().is_some() || self.has_diverged();
        (!must_wait).then_some(delay)
    }

    /// Returns whether the clock is driven by a script that has not ended. A tab that follows a
    /// room's presenter only replays.
    pub(crate) fn has_script_to_play(&self) -> bool {
        self.timeline.script_continues_at().is_some() && self.room.presenter_time().is_none()
    }

    /// Returns whether a lesson is open and the run has not diverged from it.
    pub(crate) fn is_following_lesson(&self) -> bool {
        self.lessons.is_open() && !self.has_diverged()
    }

    /// Returns whether Step takes the lesson's next step. A finished lesson has none, so Step then
    /// steps the simulation.
    #[must_use]
    pub fn step_advances_lesson(&self) -> bool {
        use Forward::{End, EndPlan, NextLesson, Repeat, Scene};
        self.is_following_lesson()
            && !matches!(
                self.forward_without_room(),
                Some(Repeat | NextLesson(_) | EndPlan | End | Scene(_))
            )
    }

    /// Returns whether the right arrow is the forward key, rather than the key of Step. Some clickers
    /// send it, so it has to lead from one lesson or scene to the next, and a presenter back from a detour.
    #[must_use]
    pub fn arrow_is_forward_key(&self) -> bool {
        self.arrow_is_forward_key_if(self.lessons.has_audience())
    }

    /// Returns [`Self::arrow_is_forward_key`] for a user who may or may not be presenting.
    pub(crate) fn arrow_is_forward_key_if(&self, is_presenting: bool) -> bool {
        let leads_lesson = self.lessons.is_open() && (is_presenting || !self.has_diverged());
        let leads_talk = is_presenting && self.scene_step().is_some();
        leads_talk || (leads_lesson && self.forward() != Some(Forward::End))
    }

    /// Returns whether a line of the lesson's script is suspended because a prompt or a verdict is
    /// on screen.
    pub(crate) fn is_within_lesson_line(&self) -> bool {
        let prompted = self.playback.prompt().and_then(|prompt| prompt.line());
        let line = prompted.or_else(|| self.seats.verdict()?.unfinished_line());
        line.is_some_and(LineReplay::belongs_to_lesson)
    }

    /// Collects what undo restores besides the history: form inputs, seats, lesson progress and
    /// the talk.
    pub(crate) fn choices(&self) -> Choices {
        Choices {
            inputs: self.ui.inputs().clone(),
            seats: self.seats.taken(),
            reading: self.lessons.shared_reading().cloned(),
            talk: self.talk.clone(),
            played_from: self.scene.played_from,
        }
    }

    /// Collects everything that undo needs to return to the current state.
    pub(crate) fn snapshot(&self) -> Snapshot {
        Snapshot {
            cursor: self.timeline.cursor(),
            is_detached: self.history().is_detached(),
            choices: self.choices(),
        }
    }
}
