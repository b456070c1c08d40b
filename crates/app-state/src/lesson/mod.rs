//! The curriculum, and the progress through the current lesson.
//!
//! Each page of a lesson has text and a few script lines. A *step* runs one script line or turns
//! the page. We record all of a line's commands immediately, and then animate them by replaying the
//! recording. As a result, skipping the animation leads to the same state as watching it, and going
//! back only requires a seek in the history. If the user does something that the script does not
//! expect, the run leaves the lesson's *path*. The user can return to the path later.
//!
//! A *story* is a lesson that advances by itself. A *plan* is the list of lessons chosen for a
//! workshop, and a *track* is a ready-made plan. A *prompt* asks the user to predict what a server
//! does.

mod marks;
mod questions;
mod reading;
mod recognize;
mod record;
mod records;
mod score;
mod scoring;
mod settings;
mod steps;
mod stored;
mod subject;
mod task;

use std::rc::Rc;

use cluster::Cluster;
use lesson::{Answers, Curriculum, Lesson, PlanProgress, Track};
use script::Instruction;
use share::store::{StoredCheckpoint, StoredLesson};

pub use self::marks::LessonResult;
pub use self::reading::Reading;
use self::reading::is_translation;
pub(crate) use self::reading::{LessonPosition, Replay};
pub use self::records::Records;
use self::score::Score;
use crate::attempts::Device;
use crate::history::{Cursor, Timeline};
use crate::notice::UrlParameterError;
use crate::playback::Pace;
use crate::room::{LeftPage, RoomStep};
use crate::talk::SceneStep;

/// The extra time, in milliseconds, that a story page stays on screen on top of the time needed to
/// read it.
const PAGE_LEAD_IN_MS: u32 = 1_500;

/// The reading time per character. This works out to 20 characters per second, the usual rate for
/// subtitles.
const MS_PER_CHAR: u32 = 50;

/// The pause between two steps of a story, and after a task, in milliseconds.
const PAUSE_MS: u32 = 1_000;

/// The time for which a story shows the result of a page's last step, in milliseconds.
const RESULT_MS: u32 = 3_000;

/// The line of a saved checkpoint whose run is missing. No page has this many lines, so the
/// checkpoint's page restarts.
pub(crate) const MISSING_LINE: usize = u32::MAX as usize;

/// The effect of the forward key (Page Down) while a lesson, the plan or a scene is open.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Forward {
    /// Starts the plan with this lesson.
    StartPlan(Rc<Lesson>),
    /// Continues a track from an earlier visit, at this lesson and page.
    ResumePlan(Rc<Lesson>, usize),
    /// Submits the answers to the prompt.
    Answer,
    /// Reveals the answers to the prompt.
    ShowAnswer,
    /// Dismisses the graded answers to a prompt and continues.
    Continue,
    /// Reveals the answer to the page's question.
    Reveal,
    /// Skips to the end of the animation.
    Skip,
    /// Undoes the command that took the run off the lesson's path.
    Undo,
    /// Returns to the point where the user left the lesson.
    Return,
    /// Plays the next step of the page.
    Step,
    /// Turns the page.
    Turn,
    /// Repeats a question that was answered incorrectly.
    Repeat,
    /// Opens the next lesson.
    NextLesson(Rc<Lesson>),
    /// Shows the completed plan.
    EndPlan,
    /// Takes a step in the room that this tab presents.
    Room(RoomStep),
    /// Takes a step in the talk.
    Scene(SceneStep),
    /// Does nothing, because the course is over.
    End,
}

/// The available lessons and the one that is being read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lessons {
    reading: Option<Rc<Reading>>,
    /// The score in each lesson that has been opened in this tab.
    scores: Rc<Vec<Rc<Score>>>,
    /// The progress in this visit and in earlier ones.
    records: Rc<Records>,
    /// The browser, and the time at which the records were last loaded.
    device: Device,
    curriculum: Rc<Curriculum>,
    /// The progress that was saved before a reload. It is kept here until the lesson has loaded.
    progress_to_resume: Option<Rc<StoredLesson>>,
    /// The Markdown of that lesson, if it is a custom one.
    source_to_resume: Option<Rc<str>>,
    /// Whether a story advances by itself.
    autoplays: bool,
    /// Whether the user has completed a task on this page. If so, the page's remaining steps play
    /// automatically.
    has_acted: bool,
    is_presented: bool,
    /// Whether the curriculum's plan is a track.
    is_track: bool,
    /// Whether the user has asked for the controls that the page does not need.
    is_exploring: bool,
    /// Whether the current lesson was opened from the track's results, and so leads back to them.
    returns_to_results: bool,
}

impl Lessons {
    /// Returns the current lesson, even if it is closed.
    #[must_use]
    pub fn reading(&self) -> Option<&Reading> {
        self.reading.as_deref()
    }

    /// Returns the current lesson in a form that is cheap to clone.
    #[must_use]
    pub fn shared_reading(&self) -> Option<&Rc<Reading>> {
        self.reading.as_ref()
    }

    /// Returns the current lesson if it is open.
    #[must_use]
    pub fn open_reading(&self) -> Option<&Reading> {
        self.reading().filter(|reading| !reading.is_closed())
    }

    /// Returns whether a lesson is open.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.open_reading().is_some()
    }

    /// Returns the lessons and their order.
    #[must_use]
    pub fn curriculum(&self) -> &Rc<Curriculum> {
        &self.curriculum
    }

    /// Returns the progress through the plan, or `None` if the current lesson is not in it.
    #[must_use]
    pub fn plan_progress(&self) -> Option<PlanProgress> {
        let reading = self.reading()?;
        self.curriculum.progress(&reading.lesson().slug, reading.page())
    }

    /// Returns whether a presenter is showing the lesson. An audience discusses an answer before it is graded.
    #[must_use]
    pub fn has_audience(&self) -> bool {
        self.is_presented
    }

    /// Returns the id of the lesson that the user was reading before a reload, unless that lesson
    /// has already been resumed.
    #[must_use]
    pub fn lesson_to_resume(&self) -> Option<&Rc<str>> {
        self.progress_to_resume.as_ref().map(|reading| &reading.slug)
    }

    /// Returns the Markdown of the lesson to resume, if it is a custom one.
    #[must_use]
    pub fn source_to_resume(&self) -> Option<&Rc<str>> {
        self.progress_to_resume.as_ref().and(self.source_to_resume.as_ref())
    }

    /// Returns whether the open story advances by itself, or `None` if no story is open.
    #[must_use]
    pub fn story_autoplays(&self) -> Option<bool> {
        self.story().map(|_| self.autoplays)
    }

    /// Returns whether the user has asked for all controls.
    #[must_use]
    pub fn is_exploring(&self) -> bool {
        self.is_exploring
    }

    /// Returns whether a lesson is open and only the controls that its page points at are shown.
    #[must_use]
    pub fn is_guided(&self) -> bool {
        !self.is_exploring && self.open_reading().is_some_and(|it| !it.needs_all_controls())
    }

    /// Returns whether a story has the screen to itself. Its text then replaces the narration.
    #[must_use]
    pub fn is_telling_story(&self) -> bool {
        self.is_guided() && self.story().is_some()
    }

    pub(crate) fn toggle_exploring(&mut self) {
        self.is_exploring = !self.is_exploring;
    }

    /// Returns the open lesson if it is a story, which is a lesson that advances by itself.
    pub(crate) fn story(&self) -> Option<&Reading> {
        self.open_reading().filter(|reading| reading.lesson().is_story)
    }

    /// Returns the delay before the story advances, or `None` if the story is paused or is waiting
    /// for something.
    pub(crate) fn story_delay_ms(&self) -> Option<u32> {
        let is_waiting = |it: &Reading| {
            it.is_replaying()
                || it.requested_action().is_some()
                || it.has_open_question()
                || it.is_over()
        };
        let reading = self.story().filter(|reading| self.autoplays && !is_waiting(reading))?;
        let page = reading.current_page();
        let ends_with_task = matches!(reading.last_step(), Some(Instruction::You(_)));
        let pause = match reading.steps() {
            (0, _) => PAGE_LEAD_IN_MS + page.display_width() as u32 * MS_PER_CHAR,
            (done, count) if done == count && !ends_with_task => RESULT_MS,
            _ => PAUSE_MS,
        };
        let chars = if reading.is_explained() { page.explanation_width() } else { 0 };
        Some(pause + chars as u32 * MS_PER_CHAR)
    }

    /// Returns whether the page should advance automatically: the user has completed a task and no
    /// further input is needed. This never applies to a presenter, who sets the pace manually, or
    /// to a story, which has its own timer.
    pub(crate) fn continues_page(&self) -> bool {
        let needs_no_input = |it: &Reading| {
            let has_task = it.requested_action().is_some() || it.goal().is_some();
            !it.lesson().is_story && !has_task && !it.has_open_question()
        };
        self.has_acted && !self.is_presented && self.open_reading().is_some_and(needs_no_input)
    }

    pub(crate) fn is_track(&self) -> bool {
        self.is_track
    }

    pub(crate) fn set_acted(&mut self, has_acted: bool) {
        self.has_acted = has_acted && self.is_open();
    }

    pub(crate) fn is_replaying(&self) -> bool {
        self.reading().is_some_and(Reading::is_replaying)
    }

    /// Returns whether the page's answer must be revealed before the lesson advances. A user who is
    /// reading alone may skip a question, unless it ends the lesson, is being asked for the second time or is
    /// followed by a task or an explanation.
    pub(crate) fn must_reveal_answer(&self) -> bool {
        let may_skip = |it: &Reading| {
            let page = it.current_page();
            let has_sequel = page.has_task() || !page.explanation().is_empty();
            !it.is_over() && !self.has_audience() && !has_sequel
        };
        self.reading().is_some_and(|it| it.has_open_question() && !may_skip(it))
    }

    /// Returns the current lesson if it is part of the plan.
    pub(crate) fn planned_reading(&self) -> Option<&Reading> {
        self.reading().filter(|reading| self.curriculum.plan.contains(&reading.lesson().slug))
    }

    /// Returns the lesson that follows the current one.
    #[must_use]
    pub fn next(&self) -> Option<&Rc<Lesson>> {
        self.curriculum.after(&self.reading()?.lesson().slug).filter(|_| !self.returns_to_results)
    }

    /// Returns the lesson before the current one.
    pub(crate) fn previous(&self) -> Option<&Rc<Lesson>> {
        self.curriculum.before(&self.reading()?.lesson().slug)
    }

    /// Returns the effect of the forward key on `reading`. Assumes that no prompt or animation is
    /// in progress and that the run is on the lesson's path.
    pub(crate) fn forward_from(&self, reading: &Reading) -> Forward {
        let slug = &reading.lesson().slug;
        if self.must_reveal_answer() {
            Forward::Reveal
        } else if reading.current_page().withholds_solution() {
            Forward::End
        } else if reading.next_line().is_some() {
            Forward::Step
        } else if !reading.is_over() {
            Forward::Turn
        } else if self.repeats_questions() {
            Forward::Repeat
        } else if let Some(next) = self.next() {
            Forward::NextLesson(next.clone())
        } else if self.curriculum.plan.contains(slug) {
            Forward::EndPlan
        } else {
            Forward::End
        }
    }

    /// Returns the effect of the forward key in the plan overview: it opens the lesson in progress,
    /// in this visit or an earlier one, or else the plan's first lesson. A room remembers an earlier
    /// visit as `left_page`.
    pub(crate) fn forward_from_plan(&self, left_page: Option<LeftPage>) -> Forward {
        if self.planned_reading().is_none()
            && let Some(LeftPage { lesson, page }) = left_page
            && let Some(lesson) = self.curriculum.catalog.lessons().get(lesson)
            && self.curriculum.plan.contains(&lesson.slug)
        {
            return Forward::ResumePlan(lesson.clone(), page);
        }
        let first = self.curriculum.first_planned();
        match self.planned_reading() {
            Some(it) if it.is_over() && self.next().is_none() => Forward::End,
            Some(it) if it.has_begun() || Some(it.lesson()) != first => Forward::Return,
            None if self.is_homework() => {
                match self.records.next_in(&self.curriculum.plan.lessons(&self.curriculum.catalog))
                {
                    Some((lesson, 0)) if Some(&lesson) == first => Forward::StartPlan(lesson),
                    Some((lesson, page)) => Forward::ResumePlan(lesson, page),
                    None => Forward::End,
                }
            }
            _ => first.cloned().map_or(Forward::End, Forward::StartPlan),
        }
    }

    /// Returns the progress to save, including progress that has not been resumed yet.
    pub(crate) fn stored(&self) -> Option<StoredLesson> {
        self.reading()
            .map(Reading::to_stored)
            .or_else(|| self.progress_to_resume.as_deref().cloned())
    }

    pub(crate) fn reading_mut(&mut self) -> Option<&mut Reading> {
        self.reading.as_mut().map(Rc::make_mut)
    }

    pub(crate) fn set_reading(&mut self, reading: Option<Rc<Reading>>) {
        self.reading = reading;
    }

    /// Starts a lesson before any of its lines have run, in order to open it at `page`. Returns the
    /// page to skip to.
    pub(crate) fn start(&mut self, lesson: &Rc<Lesson>, page: usize, timeline: &Timeline) -> usize {
        let cursor = timeline.cursor();
        // If another lesson is already open, inherit its origin, which is the point in the history
        // from which it was opened. Leaving the new lesson then restores the run that was on screen
        // before the user opened the first one.
        let origin = match self.open_reading() {
            Some(reading) => reading.origin().cloned(),
            None => Some(cursor.clone()),
        };
        let previous = self.reading.replace(Rc::new(Reading::new(lesson.clone(), cursor, origin)));
        let target = self.choose_attempt(lesson, page, previous.as_deref());
        (self.autoplays, self.progress_to_resume) = (false, None);
        (self.is_exploring, self.returns_to_results) = (false, false);
        target
    }

    pub(crate) fn set_closed(&mut self, is_closed: bool) {
        if let Some(reading) = self.reading_mut() {
            reading.is_closed = is_closed;
        }
    }

    /// Switches to a translation, provided that each page has the same number of script lines in
    /// both languages.
    pub(crate) fn translate(&mut self, lesson: &Rc<Lesson>) {
        if self.reading().is_some_and(|it| is_translation(&it.lesson, lesson))
            && let Some(reading) = self.reading_mut()
        {
            reading.lesson = lesson.clone();
        }
    }

    /// Ends the replay of the last step, if one is in progress, and returns that replay.
    pub(crate) fn take_replay(&mut self) -> Option<Replay> {
        if self.is_replaying() { self.reading_mut()?.replay.take() } else { None }
    }

    /// Picks an answer to the page's question. If there is an audience, the choice is only
    /// highlighted, and is not graded until the answer is revealed.
    pub(crate) fn choose_answer(&mut self, choice: usize) {
        let is_by_class = self.has_audience();
        if let Some(reading) = self.reading_mut().filter(|it| it.has_open_question()) {
            reading.choose_answer(choice, is_by_class);
            self.has_acted = !reading.has_open_question();
        }
    }

    pub(crate) fn reveal_answer(&mut self) {
        let is_by_class = self.is_presented;
        if let Some(reading) = self.reading_mut() {
            reading.reveal_answer(is_by_class);
        }
    }

    /// Advances the lesson if the user has done what the page asks for. Returns whether the lesson
    /// advanced. `commands_start` is the position where the user's commands began, if there were
    /// any.
    pub(crate) fn recognize(&mut self, timeline: &Timeline, commands_start: Option<u64>) -> bool {
        let reading = self.open_reading().filter(|it| !it.is_replaying() && !it.repeats_choices());
        let progress = reading.and_then(|it| it.recognize(timeline, commands_start));
        let Some((progress, reading)) = progress.and_then(|it| Some((it, self.reading_mut()?)))
        else {
            return false;
        };
        reading.accept(progress, timeline);
        self.has_acted = true;
        true
    }

    pub(crate) fn install(&mut self, curriculum: Rc<Curriculum>, is_track: bool) {
        self.curriculum = curriculum;
        self.is_track = is_track;
        self.returns_to_results &= self.planned_reading().is_some();
    }

    /// Copies the curriculum, the records and the presenter flag from `other`. None depends on the run.
    pub(crate) fn copy_curriculum(&mut self, other: &Self) {
        self.curriculum.clone_from(&other.curriculum);
        self.is_track = other.is_track;
        self.set_presented(other.is_presented);
        self.load_records(&other.records, other.device);
    }

    /// Switches between the learner's own score and a class's.
    pub(crate) fn set_presented(&mut self, is_presented: bool) {
        if std::mem::replace(&mut self.is_presented, is_presented) != is_presented {
            self.scores = Rc::default();
        }
    }

    pub(crate) fn set_autoplays(&mut self, autoplays: bool) {
        self.autoplays = autoplays;
    }

    pub(crate) fn set_progress_to_resume(&mut self, progress: Option<StoredLesson>) {
        self.progress_to_resume = progress.map(Rc::new);
    }

    /// Asks the page to open a lesson of the course at its first page, as it resumes one after a reload.
    pub(crate) fn open_once_loaded(&mut self, id: &str, cursor: &Cursor) {
        let Cursor { branch, position, at, mode } = *cursor;
        let start = StoredCheckpoint { page: 0, line: MISSING_LINE, branch, position, at, mode };
        let (checkpoints, answers) = (vec![start], Answers::default());
        let progress = StoredLesson { slug: id.into(), is_closed: false, checkpoints, answers };
        (self.reading, self.source_to_resume) = (None, None);
        self.set_progress_to_resume(Some(progress));
    }

    pub(crate) fn set_source_to_resume(&mut self, source: Option<Rc<str>>) {
        self.source_to_resume = source;
    }

    pub(crate) fn take_progress_to_resume(&mut self) -> Option<Rc<StoredLesson>> {
        self.progress_to_resume.take()
    }
}

/// Returns the pace of a story, which never skips: a newcomer has to see a timer run out.
pub(crate) fn story_pace(cluster: &Cluster) -> Pace {
    let normal = Pace::auto(cluster, false).slowdown;
    let is_quiet = cluster.network().envelopes().is_empty();
    Pace {
        slowdown: if is_quiet { normal.div_ceil(2) } else { normal * 3 / 2 },
        is_fast_forward: false,
    }
}

/// Parses the value of the URL parameter `name` as the ID of a track.
///
/// # Errors
/// Fails if there is no such track.
pub fn parse_track_parameter(name: &str, value: &str) -> Result<Track, UrlParameterError> {
    Track::from_id(value).ok_or_else(|| {
        let ids: Vec<_> = Track::ALL.iter().map(|track| track.id()).collect();
        UrlParameterError::new(name, value, ids.join(", "))
    })
}
