//! [`Reading`]: the user's progress through one lesson.
//!
//! Each lesson page has script lines, which run one step at a time. A checkpoint is saved before
//! each step, so that the user can go back. A page may set a *goal*, which is a cluster state for
//! the user to reach. The lesson's *path* is the run that its script produces. A *cursor* is a
//! point in the recorded history, and a *seat* is a server whose role the user plays.

use std::rc::Rc;

use lesson::{Answers, Lesson, Page, Target};
use raft::{ServerId, ServerSet};
use script::{
    ActionCounts, ActionLimits, Conditions, Instruction, MessageFilter, MessageOp, Runner,
    Selector, Statement,
};

use crate::history::{Cursor, Timeline};
use crate::script_line::{LineReplay, PageProgress, count_steps};
use crate::seat::Verdict;

/// A lesson and the progress through it.
#[derive(Clone, Debug)]
pub struct Reading {
    pub(super) lesson: Rc<Lesson>,
    pub(super) current: Checkpoint,
    /// The earlier checkpoints, one for each step taken so far.
    pub(super) trail: Rc<Vec<Checkpoint>>,
    pub(super) replay: Option<Replay>,
    detour: Detour,
    /// The cursor from before the lesson was opened. It is lost on reload.
    origin: Option<Cursor>,
    pub(super) is_closed: bool,
    file_name: Option<Rc<str>>,
}

/// A point in a lesson, and the state of the run at that point.
#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    pub(super) page: usize,
    pub(super) progress: PageProgress,
    /// Whether the lesson, rather than the user, performed any step of the page.
    pub(super) was_helped: bool,
    pub(super) runner: Rc<Runner>,
    pub(super) cursor: Cursor,
    pub(super) seats: ServerSet,
    /// The graded answers, if the step ended by asking the user to predict a server's behavior.
    pub(super) verdict: Option<Rc<Verdict>>,
    pub(super) answers: Rc<Answers>,
    /// Whether the page is being shown a second time, because the user missed it.
    pub(super) is_repeated: bool,
}

impl Checkpoint {
    /// Creates the checkpoint at the start of a lesson.
    pub(super) fn first(cursor: Cursor) -> Self {
        Self {
            page: 0,
            progress: PageProgress::default(),
            was_helped: false,
            runner: Rc::new(Runner::new()),
            cursor,
            seats: ServerSet::default(),
            verdict: None,
            answers: Rc::default(),
            is_repeated: false,
        }
    }

    /// Moves a repeated page to the state in which `trail` first left it.
    pub(super) fn skip_to_end_of_page(&mut self, trail: &[Self]) {
        if let Some(end) = trail.iter().rfind(|end| end.page == self.page && !end.is_repeated) {
            (self.cursor, self.runner) = (end.cursor.clone(), end.runner.clone());
        }
    }

    /// Returns the checkpoint that repeats this one's question or exercises.
    pub(super) fn repeated(&self, lesson: &Lesson, answers: Rc<Answers>) -> Self {
        let is_exercise = lesson.pages[self.page].choices().is_empty();
        let seats = if is_exercise { self.seats } else { ServerSet::default() };
        Self { answers, seats, verdict: None, is_repeated: true, ..self.clone() }
    }
}

/// The animated replay of a script line that has already been recorded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Replay {
    pub(crate) end: Cursor,
    /// Whether the clock runs during the replay. Otherwise it proceeds event by event.
    pub(crate) uses_clock: bool,
    /// The rest of the line, if the replay stops partway through to ask the user what a server
    /// does.
    pub(crate) line: Option<LineReplay>,
}

/// Whether the user has left the lesson's path.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Detour {
    None,
    /// A command took the run off the path, and the user has not yet chosen whether to undo it.
    Undecided,
    /// The user is experimenting.
    Free,
}

/// A summary of the progress. The undo stack compares it before and after an action to detect
/// whether the progress has changed.
#[derive(PartialEq, Eq)]
pub(crate) struct LessonPosition {
    slug: String,
    page: usize,
    step: usize,
    answers: Rc<Answers>,
    pub(crate) is_closed: bool,
}

impl PartialEq for Reading {
    fn eq(&self, other: &Self) -> bool {
        let (ours, theirs) = (&self.current, &other.current);
        Rc::ptr_eq(&self.lesson, &other.lesson)
            && (ours.page, ours.is_repeated) == (theirs.page, theirs.is_repeated)
            && (&ours.progress, &ours.cursor) == (&theirs.progress, &theirs.cursor)
            && ours.answers == theirs.answers
            && (self.trail.len(), self.is_closed) == (other.trail.len(), other.is_closed)
            && (&self.replay, self.detour) == (&other.replay, other.detour)
    }
}

impl Eq for Reading {}

impl Reading {
    pub(super) fn new(lesson: Rc<Lesson>, cursor: Cursor, origin: Option<Cursor>) -> Self {
        Self { origin, ..Self::from_checkpoints(lesson, Checkpoint::first(cursor), Vec::new()) }
    }

    /// Returns whether the lesson was read from a file in this tab, as it is by its author.
    #[must_use]
    pub fn is_draft(&self) -> bool {
        self.file_name.is_some()
    }

    pub(crate) fn set_file_name(&mut self, name: Rc<str>) {
        self.file_name = Some(name);
    }

    /// Returns whether `lesson`, from the file `name`, is another version of this custom lesson.
    pub(crate) fn is_edited_by(&self, lesson: &Lesson, name: &str) -> bool {
        self.lesson.is_custom()
            && (self.file_name.as_deref() == Some(name) || self.lesson.title == lesson.title)
    }

    pub(super) fn from_checkpoints(
        lesson: Rc<Lesson>,
        current: Checkpoint,
        trail: Vec<Checkpoint>,
    ) -> Self {
        let (trail, detour) = (Rc::new(trail), Detour::None);
        Self {
            lesson,
            current,
            trail,
            replay: None,
            detour,
            origin: None,
            is_closed: false,
            file_name: None,
        }
    }

    /// Returns the lesson.
    #[must_use]
    pub fn lesson(&self) -> &Rc<Lesson> {
        &self.lesson
    }

    /// Returns the zero-based index of the current page.
    #[must_use]
    pub fn page(&self) -> usize {
        self.current.page
    }

    /// Returns whether both are on the same page of the same lesson. A page that is repeated counts
    /// as another page.
    #[must_use]
    pub fn is_on_same_page(&self, other: &Self) -> bool {
        let (ours, theirs) = (&self.current, &other.current);
        self.lesson.slug == other.lesson.slug
            && (ours.page, ours.is_repeated) == (theirs.page, theirs.is_repeated)
    }

    /// Returns the number of completed steps on the page and the total number of steps. Lines that
    /// run when the page opens do not count.
    #[must_use]
    pub fn steps(&self) -> (usize, usize) {
        let page = self.current_page();
        let opening = if self.repeats_choices() { page.lines.len() } else { page.setup_len() };
        let count = count_steps(&page.lines, opening..page.lines.len());
        (self.current.progress.steps(&page.lines, opening), count)
    }

    /// Returns the instruction that the user is asked to perform next. An open question comes
    /// first, so there is none until it has been answered.
    #[must_use]
    pub fn requested_action(&self) -> Option<&Instruction> {
        self.next_task().filter(|_| !self.has_open_question())
    }

    /// Returns the next line's instruction if it is a task, even one that has not been shown yet.
    pub(super) fn next_task(&self) -> Option<&Instruction> {
        match &self.next_line()?.command {
            // The Crash leader button finds the leader by itself.
            Instruction::You(task) if task.is_crash_leader() => Some(task),
            Instruction::You(task) => Some(self.resolve(task)),
            _ => None,
        }
    }

    /// Replaces the word `leader` with the leader at the current checkpoint.
    pub(super) fn resolve<'a>(&self, instruction: &'a Instruction) -> &'a Instruction {
        instruction.resolved(self.current.runner.cluster())
    }

    /// Returns the page's goal, or `None` if it has none or the goal has been reached.
    #[must_use]
    pub fn goal(&self) -> Option<&Conditions> {
        self.next_line()?;
        self.current_page().goal().map(|(_, goal)| goal)
    }

    /// Returns the limits on the commands that the user may use to reach the goal, or `None` once
    /// the goal has been reached.
    #[must_use]
    pub fn limits(&self) -> Option<&ActionLimits> {
        self.goal()?;
        self.current_page().limits()
    }

    /// Counts the commands executed since the page's goal was set, except for those that were
    /// undone.
    #[must_use]
    pub fn commands_used(&self, timeline: &Timeline) -> ActionCounts {
        let mut used = ActionCounts::default();
        let Some(start) = self.goal_start(self.checkpoints()) else {
            return used;
        };
        let since_start = start.cursor.position..timeline.position();
        let commands = timeline.history().branch().commands().iter();
        commands
            .filter(|recorded| since_start.contains(&recorded.after))
            .for_each(|recorded| used.count(&recorded.command));
        used.count_arrivals(start.runner.cluster(), timeline.cluster());
        used
    }

    /// Returns the number of simulation steps that it took to reach the page's goal, or `None` if
    /// the goal has not been reached.
    #[must_use]
    pub fn steps_taken_to_goal(&self) -> Option<u64> {
        let start = self.goal_start(self.trail.iter()).filter(|_| self.next_line().is_none())?;
        let steps = |checkpoint: &Checkpoint| checkpoint.runner.cluster().steps();
        steps(&self.current).checked_sub(steps(start))
    }

    /// Returns whether the user reached the page's goal without being shown any step.
    #[must_use]
    pub fn is_solved_unaided(&self) -> bool {
        self.steps_taken_to_goal().is_some() && !self.current.was_helped
    }

    /// Returns whether the lesson is closed. A closed lesson keeps its progress.
    #[must_use]
    pub fn is_closed(&self) -> bool {
        self.is_closed
    }

    /// Returns whether the last step is still being replayed.
    #[must_use]
    pub fn is_replaying(&self) -> bool {
        self.replay.is_some()
    }

    /// Returns whether the last step dropped all messages that were in flight.
    #[must_use]
    pub fn has_dropped_all_messages(&self) -> bool {
        let may_have_messages = |before: &&Checkpoint| {
            before.page == self.current.page
                || !before.runner.cluster().network().envelopes().is_empty()
        };
        let Some(before) = self.trail.last().filter(may_have_messages) else {
            return false;
        };
        let end = self.current.progress.next();
        let start = if before.page == self.current.page { before.progress.next() } else { 0 };
        let lines = self.current_page().lines.get(start..end).unwrap_or_default();
        let drop_all =
            Instruction::Messages(MessageOp::Drop, Selector::Matching(MessageFilter::default()));
        lines.iter().any(|line| line.command == drop_all)
    }

    /// Returns whether all pages have been read. Missed questions may still be repeated.
    #[must_use]
    pub fn is_over(&self) -> bool {
        let is_last = self.current.page + 1 >= self.lesson.pages.len();
        self.current.is_repeated || (self.next_line().is_none() && is_last)
    }

    /// Returns whether the page's explanation should be shown. It appears once all of the page's
    /// commands have run and the page's question, if any, has been answered correctly or had its
    /// answer revealed.
    #[must_use]
    pub fn is_explained(&self) -> bool {
        self.next_line().is_none() && !self.is_replaying() && !self.has_open_question()
    }

    /// Returns whether the lesson has no lines left to run and no open question on this page. The
    /// user is then free to do anything with the cluster.
    #[must_use]
    pub fn is_free_play(&self) -> bool {
        self.is_over() && self.is_explained()
    }

    /// Returns whether the user may need any control: to reach a goal, to experiment, or after the
    /// end of a lesson. A story ends by offering to leave it instead.
    #[must_use]
    pub fn needs_all_controls(&self) -> bool {
        let has_ended = self.is_free_play() && (!self.lesson.is_story || self.is_on_detour());
        let has_goal = self.goal().is_some() && !self.has_open_question();
        has_goal || self.detour == Detour::Free || (has_ended && !self.current.is_repeated)
    }

    /// Returns whether the page is repeated only for its choices, so that none of its lines run. A
    /// repeated exercise runs them again.
    pub(super) fn repeats_choices(&self) -> bool {
        self.current.is_repeated && !self.current_page().choices().is_empty()
    }

    /// Returns whether at least one step has been taken.
    pub(crate) fn has_begun(&self) -> bool {
        !self.trail.is_empty()
    }

    /// Returns the cursor after the lesson's last step.
    pub(crate) fn cursor(&self) -> &Cursor {
        &self.current.cursor
    }

    /// Returns the cursor from before the lesson was opened, if it is known.
    pub(crate) fn origin(&self) -> Option<&Cursor> {
        self.origin.as_ref()
    }

    /// Returns the seats that the lesson gives the user at this point.
    pub(crate) fn seats(&self) -> ServerSet {
        self.current.seats
    }

    /// Returns the graded answers if the last step ended by asking the user what a server does.
    pub(crate) fn verdict(&self) -> Option<&Rc<Verdict>> {
        self.current.verdict.as_ref()
    }

    pub(crate) fn replay(&self) -> Option<&Replay> {
        self.replay.as_ref()
    }

    pub(crate) fn next_line(&self) -> Option<&Statement> {
        if self.repeats_choices() {
            return None;
        }
        self.current_page().lines.get(self.current.progress.next())
    }

    /// Returns the next line's instruction, regardless of whether the user or the lesson performs
    /// it.
    pub(crate) fn next_instruction(&self) -> Option<&Instruction> {
        self.next_line().map(|line| self.resolve(strip_you_prefix(&line.command)))
    }

    /// Returns the server that the user is asked to act on. If there is none, returns the first
    /// server that the page's text refers to. Only references to a part of a server's card count.
    /// `servers` is the cluster size, and servers with a higher number are ignored.
    pub(crate) fn mentioned_server(&self, servers: usize) -> Option<ServerId> {
        let requested = self.next_task().map_or_default(Target::of_command);
        let targets = requested.into_iter().chain(self.current_page().targets());
        targets.filter_map(|target| target.card_server()).find(|server| server.slot() < servers)
    }

    pub(crate) fn lesson_position(&self) -> LessonPosition {
        LessonPosition {
            slug: self.lesson.slug.clone(),
            page: self.page(),
            step: self.steps().0,
            answers: self.current.answers.clone(),
            is_closed: self.is_closed,
        }
    }

    /// Returns whether the page offers to undo the command that took the run off the lesson's path.
    pub(crate) fn offers_undo(&self) -> bool {
        self.detour == Detour::Undecided
    }

    pub(crate) fn is_on_detour(&self) -> bool {
        self.detour != Detour::None
    }

    /// Records that the run has left the path. Undo is offered only if a command took the run off
    /// the path and the page has no goal, since any route to a goal is valid.
    pub(crate) fn start_detour(&mut self, by_command: bool) {
        let offers_undo = by_command && self.goal().is_none();
        self.detour = if offers_undo { Detour::Undecided } else { Detour::Free };
    }

    pub(crate) fn end_detour(&mut self) {
        self.detour = Detour::None;
    }

    pub(super) fn current_page(&self) -> &Page {
        &self.lesson.pages[self.current.page]
    }

    /// Returns all checkpoints so far, ending with the current one.
    pub(super) fn checkpoints(&self) -> impl Iterator<Item = &Checkpoint> {
        self.trail.iter().chain([&self.current])
    }

    /// Moves to `next` and appends the current checkpoint to the trail.
    pub(super) fn push(&mut self, next: Checkpoint) {
        let previous = std::mem::replace(&mut self.current, next);
        Rc::make_mut(&mut self.trail).push(previous);
    }

    /// Returns the first of `checkpoints` that comes after the line that sets the page's goal.
    fn goal_start<'a>(
        &self,
        mut checkpoints: impl Iterator<Item = &'a Checkpoint>,
    ) -> Option<&'a Checkpoint> {
        let (line, _) = self.current_page().goal()?;
        checkpoints.find(|it| it.page == self.current.page && it.progress.next() > line)
    }
}

/// Strips the `you` prefix, which marks an instruction as the user's task.
pub(crate) fn strip_you_prefix(instruction: &Instruction) -> &Instruction {
    match instruction {
        Instruction::You(inner) => inner,
        instruction => instruction,
    }
}

/// Returns whether two lessons have the same ID and the same number of script lines on each page.
pub(super) fn is_translation(one: &Lesson, other: &Lesson) -> bool {
    let line_count = |page: &Page| page.lines.len();
    one.slug == other.slug
        && one.pages.iter().map(line_count).eq(other.pages.iter().map(line_count))
}
