//! Queries about the current scene: whether the stage still follows it, and where a press ends.

use std::rc::Rc;

use cluster::history::{History, TimedCommand};
use share::{BuiltIn, Moment, Recording, Scene, SceneContent, ScenePace, Take, Talk};

use crate::history::Program;
use crate::state::AppState;
use crate::talk::SceneStep;

impl AppState {
    /// Returns the open talk.
    #[must_use]
    pub fn talk(&self) -> &Talk {
        &self.talk.talk
    }

    /// Returns a number that an edit of the talk keeps, and that changes when another talk is opened.
    #[must_use]
    pub fn talk_number(&self) -> u32 {
        self.talk.number
    }

    /// Returns the recording in progress.
    #[must_use]
    pub fn recording(&self) -> Option<&Recording> {
        self.talk.recording.as_ref()
    }

    /// Returns how often a scene has been opened.
    #[must_use]
    pub fn scene_openings(&self) -> u32 {
        self.scene.openings
    }

    /// Returns the current scene, unless the stage shows something that did not begin with it.
    #[must_use]
    pub fn shown_scene(&self) -> Option<&Scene> {
        let scene = self.talk.scene()?;
        let is_shown = match &scene.content {
            _ if self.lessons.is_open() => self.is_in_scene_lesson(),
            SceneContent::Take(take) => self.shared_steps(take) >= Some(take.start.position),
            SceneContent::BuiltIn(BuiltIn::Lesson(_)) => false,
            SceneContent::BuiltIn(BuiltIn::Walkthrough(rules)) => {
                let on_stage = || self.timeline.walkthrough().map(Program::disabled_rules);
                self.ui.searched_rules().or_else(on_stage) == Some(*rules)
            }
        };
        is_shown.then_some(scene)
    }

    /// Returns the history for this tab's timeline and diagram, which an audience may see.
    #[must_use]
    pub fn shown_history(&self) -> Rc<History> {
        if self.lessons.has_audience() { self.audience_history() } else { self.history().clone() }
    }

    /// Returns the history without the part of any take that an audience has yet to see.
    pub(crate) fn audience_history(&self) -> Rc<History> {
        let seen = self.scene.furthest.max(self.position());
        if self.has_take_after(seen) {
            Rc::new(self.history().until(seen))
        } else {
            self.history().clone()
        }
    }

    /// Returns whether an audience sees this screen, and must not learn what a take does next.
    #[must_use]
    pub fn hides_next_command(&self) -> bool {
        self.lessons.has_audience() && self.has_take_after(self.position())
    }

    pub(crate) fn has_take_after(&self, position: u64) -> bool {
        self.talk().scenes.iter().any(|scene| self.end_of_take_after(scene, position).is_some())
    }

    /// Returns the position at which a scene's take ends, if the stage's run has it and it goes beyond
    /// `position`.
    pub(crate) fn end_of_take_after(&self, scene: &Scene, position: u64) -> Option<u64> {
        let take =
            scene.take().filter(|take| position < take.run.steps && self.has_run_of(take))?;
        Some(take.run.steps)
    }

    /// Returns whether the clock has run on the way from the start of the recording to the stage.
    pub(crate) fn has_played(&self) -> bool {
        self.scene.played_from.is_some_and(|played_from| played_from < self.position())
    }

    pub(crate) fn shared_steps(&self, take: &Take) -> Option<u64> {
        self.history().branch().shared_steps(&take.run)
    }

    fn has_run_of(&self, take: &Take) -> bool {
        self.shared_steps(take) == Some(take.run.steps)
    }

    /// Returns the current scene's take, unless the speaker has improvised a command or has gone to
    /// another run.
    pub(crate) fn followed_take(&self) -> Option<&Take> {
        let take = self.talk.scene()?.take().filter(|take| self.has_run_of(take))?;
        let is_improvised = if self.position() < take.end.position {
            self.timeline.recorded_next().is_none()
        } else {
            self.timeline.commands_in(take.end.position..self.position()).next().is_some()
        };
        let is_guided = self.lessons.is_open() || self.timeline.program().is_some();
        (!is_improvised && !is_guided).then_some(take)
    }

    /// Returns whether the current lesson, open or closed, is the one that the current scene names.
    pub(crate) fn is_in_scene_lesson(&self) -> bool {
        let content = self.talk.scene().map(|scene| &scene.content);
        let Some(SceneContent::BuiltIn(BuiltIn::Lesson(id))) = content else { return false };
        let replacement = self.lessons.curriculum().catalog.replacement(id);
        let id = replacement.map_or(id, |(lesson, _)| &lesson.slug);
        self.lessons.reading().is_some_and(|reading| reading.lesson().slug == *id)
    }

    /// Returns the effect of the forward key on the current scene, or `None` if the speaker is
    /// improvising or a lesson is open.
    pub(crate) fn scene_step(&self) -> Option<SceneStep> {
        let scene = self.talk.scene().filter(|_| !self.lessons.is_open())?;
        let step = match &scene.content {
            _ if self.prompted_server().is_some() => return None,
            SceneContent::Take(_) => self.take_step(self.followed_take()?),
            SceneContent::BuiltIn(BuiltIn::Walkthrough(_)) if self.shows_walkthrough() => {
                let program =
                    self.timeline.program().filter(|_| self.timeline.follows_walkthrough());
                program?.next_line().map(|_| SceneStep::Step)
            }
            SceneContent::BuiltIn(_) if self.scene.first_command.is_some() => return None,
            // A lesson or a walkthrough that was closed or cannot be shown must not hold up the talk.
            SceneContent::BuiltIn(_) => None,
        };
        Some(step.unwrap_or_else(|| self.step_after_scene()))
    }

    /// Returns whether the current scene's walkthrough is being searched for.
    pub(crate) fn awaits_scene_walkthrough(&self) -> bool {
        let searched =
            self.ui.searched_rules().map(BuiltIn::Walkthrough).map(SceneContent::BuiltIn);
        self.talk.scene().is_some_and(|scene| Some(&scene.content) == searched.as_ref())
    }

    /// Returns whether a walkthrough is on the stage, and no other one is being searched for.
    pub(crate) fn shows_walkthrough(&self) -> bool {
        self.ui.searched_rules().is_none() && self.timeline.walkthrough().is_some()
    }

    /// Returns the effect of the forward key on a take, or `None` at its end.
    fn take_step(&self, take: &Take) -> Option<SceneStep> {
        match take.pace {
            ScenePace::Step => (self.position() < take.end.position).then_some(SceneStep::Step),
            ScenePace::Play if !self.timeline.is_before(take.end) => None,
            ScenePace::Play if self.is_playing() => Some(SceneStep::Skip),
            ScenePace::Play => Some(SceneStep::Play),
        }
    }

    /// Returns the effect of the forward key on a scene's last frame.
    pub(crate) fn step_after_scene(&self) -> SceneStep {
        if self.talk().next_scene().is_some() { SceneStep::Next } else { SceneStep::End }
    }

    /// Returns the moment at which the running clock pauses. A tab that follows a room's presenter takes
    /// its pauses from there instead.
    pub(crate) fn scene_stop(&self) -> Option<Moment> {
        let stop = self.scene.stop.filter(|stop| self.position() <= stop.position)?;
        (self.followed_take().is_some() && self.room.presenter_time().is_none()).then_some(stop)
    }
}

/// Returns the moments at which a press ends if the pace is Play: the start, the instant before each
/// command, and the end. Commands that were issued at one instant belong to one press.
pub(crate) fn stops_of(take: &Take) -> Vec<Moment> {
    let mut stops = vec![take.start];
    let mut previous: Option<&TimedCommand> = None;
    for command in take.run.commands.iter().filter(|command| command.is_step()) {
        let TimedCommand { after: position, at, .. } = *command;
        let continues = |other: &TimedCommand| (other.after + 1, other.at) == (position, at);
        if !previous.replace(command).is_some_and(continues) && (position, at) > take.start.point()
        {
            stops.push(Moment { position, at, mode: take.run.mode_at(position + 1) });
        }
    }
    stops.push(take.end);
    stops
}
