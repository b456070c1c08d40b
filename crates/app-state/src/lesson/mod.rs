//! A lesson that is being read: what its pages do, step by step, and exactly back again.
//!
//! A step carries out a line of the page, or turns it. What a line did is recorded at once and then
//! shown as a replay: so it ends at the same place however often it is skipped, and back is a seek.
//! A reader who does something else leaves the lesson's path, plays freely, and can return to it.
//!
//! `way` says what leads on and back, `steps` takes the steps of a lesson, `show` shows again what one did,
//! `story` tells one that goes on by itself, `acts` recognizes what the reader is to do, `progress` is how
//! far a page has come, `limits` are what a task allows, `questions` are those with answers to choose
//! from, `kept` is what outlives a reload, `along` reads what another page reads, `visit` goes where the browser's keys
//! lead.

mod acts;
mod along;
mod kept;
mod limits;
mod progress;
mod questions;
mod show;
mod steps;
mod story;
mod visit;
mod way;

use std::rc::Rc;

use lesson::{Answers, Lesson};
use raft::ServerSet;
use script::{Conditions, Instruction, NoteAct, NoteFilter, Runner, Selector, Statement};

use self::acts::Aside;
pub use self::acts::{ACT_READER, ActReader};
use self::progress::{PageProgress, steps_in};
use self::show::Show;
pub(super) use self::steps::Arrival;
pub use self::way::Forward;
use super::travel::RunPosition;
use super::undo::UndoLabel;
use super::{AppState, LessonAction, Notice, Panel, Verdict};

/// A lesson, and how far it has been read.
#[derive(Clone, Debug)]
pub struct Reading {
    lesson: Rc<Lesson>,
    /// Where it stands.
    at: Checkpoint,
    /// All steps so far: where each began.
    trail: Rc<Vec<Checkpoint>>,
    /// The rest of the latest step, which is still being shown.
    show: Option<Show>,
    /// The fate of something that the reader did and that does not fit.
    aside: Aside,
    /// Where the table was before it; `None` after a reload.
    before: Option<RunPosition>,
    /// Whether it is laid aside.
    shut: bool,
}

/// A place in a lesson, and what the table is like there.
#[derive(Clone, Debug)]
struct Checkpoint {
    page: usize,
    /// Which lines of the page have been carried out.
    progress: PageProgress,
    /// Whether the lesson itself has taken a step of the page.
    is_led: bool,
    runner: Rc<Runner>,
    position: RunPosition,
    /// Where the reader sits.
    seats: ServerSet,
    /// The outcome of a stop at a seat, where the step ended with that.
    verdict: Option<Rc<Verdict>>,
    /// The answers to the questions of pages.
    answers: Rc<Answers>,
    /// Whether the page is there once more for its question, and nothing else of it.
    is_repeated: bool,
}

impl PartialEq for Reading {
    fn eq(&self, other: &Self) -> bool {
        let place = |it: &Self| {
            (it.at.page, it.at.progress.clone(), it.at.position.clone(), it.trail.len(), it.shut)
        };
        let answered = |it: &Self| (it.at.answers.clone(), it.at.is_repeated);
        Rc::ptr_eq(&self.lesson, &other.lesson)
            && place(self) == place(other)
            && answered(self) == answered(other)
            && (self.show == other.show && self.aside == other.aside)
    }
}

impl Eq for Reading {}

impl Reading {
    /// The lesson.
    #[must_use]
    pub fn lesson(&self) -> &Rc<Lesson> {
        &self.lesson
    }

    /// The page that is read, from 0.
    #[must_use]
    pub fn page(&self) -> usize {
        self.at.page
    }

    /// How many steps of the page have been taken, and how many there are. What has happened when the
    /// page opens doesn't count.
    #[must_use]
    pub fn steps(&self) -> (usize, usize) {
        let page = &self.lesson.pages[self.at.page];
        let opening = if self.at.is_repeated { page.lines.len() } else { page.opening() };
        (self.at.progress.steps(&page.lines, opening), steps_in(&page.lines[opening..]))
    }

    /// The act that the reader is asked for.
    #[must_use]
    pub fn asked(&self) -> Option<&Instruction> {
        match &self.next_line()?.command {
            Instruction::You(act) => Some(act),
            _ => None,
        }
    }

    /// The conditions that the reader is to reach on this page, until they are reached.
    #[must_use]
    pub fn goal(&self) -> Option<&Conditions> {
        self.next_line()?;
        self.lesson.pages[self.at.page].goal().map(|(_, goal)| goal)
    }

    /// How many steps the reader took to the goal of this page; `None` before it is reached.
    #[must_use]
    pub fn steps_taken_to_goal(&self) -> Option<u64> {
        let is_here = |turn: &&Checkpoint| turn.page == self.at.page;
        let page = &self.lesson.pages[self.at.page];
        let (nth, _) = page.goal().filter(|_| self.next_line().is_none())?;
        let start = self.trail.iter().filter(is_here).find(|turn| turn.progress.next() > nth)?;
        let steps = |turn: &Checkpoint| turn.runner.cluster().steps();
        steps(&self.at).checked_sub(steps(start))
    }

    /// Whether the reader has reached the goal of this page, and was shown no step of the way.
    #[must_use]
    pub fn has_found_the_way(&self) -> bool {
        self.steps_taken_to_goal().is_some() && !self.at.is_led
    }

    /// Whether it is laid aside.
    #[must_use]
    pub fn is_shut(&self) -> bool {
        self.shut
    }

    /// Whether a step is being shown.
    #[must_use]
    pub fn is_showing(&self) -> bool {
        self.show.is_some()
    }

    /// Whether the latest step has taken the notes off the table that lay there.
    #[must_use]
    pub fn has_cleared_the_table(&self) -> bool {
        let had_notes =
            |turn: &&Checkpoint| !turn.runner.cluster().network().envelopes().is_empty();
        let Some(before) = self.trail.last().filter(had_notes) else {
            return false;
        };
        let end = self.at.progress.next();
        let start = if before.page == self.at.page { before.progress.next() } else { 0 };
        let lines = self.lesson.pages[self.at.page].lines.get(start..end).unwrap_or_default();
        lines.iter().any(|line| clears_the_table(&line.command))
    }

    /// Whether all pages have been read. What was missed may still come once more.
    #[must_use]
    pub fn is_over(&self) -> bool {
        let is_last = self.at.page + 1 >= self.lesson.pages.len();
        self.at.is_repeated || (self.next_line().is_none() && is_last)
    }

    /// Whether there was a step that can be taken back.
    fn has_begun(&self) -> bool {
        !self.trail.is_empty()
    }

    /// The act in the next line of the page, whoever is to do it.
    pub(crate) fn next_act(&self) -> Option<&Instruction> {
        self.next_line().map(|line| acts::act_in(&line.command))
    }

    fn next_line(&self) -> Option<&Statement> {
        if self.at.is_repeated {
            return None;
        }
        self.lesson.pages[self.at.page].lines.get(self.at.progress.next())
    }
}

/// Whether a line loses all notes there are, without a hand.
fn clears_the_table(command: &Instruction) -> bool {
    let all = Selector::Matching(NoteFilter::default());
    *command == Instruction::Notes(NoteAct::Drop, all)
}

impl AppState {
    pub(super) fn lesson_action(&mut self, action: LessonAction) -> Result<(), Notice> {
        match action {
            LessonAction::Open(lesson, page) => {
                let opened = self.open_lesson(&lesson, page);
                // Who wants no motion turns the pages.
                self.is_telling = page == 0 && self.animate;
                return opened;
            }
            LessonAction::Translate(lesson) => self.translate_lesson(&lesson),
            LessonAction::Resume(lesson) => return self.take_up_lesson(lesson.as_ref()),
            LessonAction::Follow(curriculum, act_reader) => {
                (self.curriculum, self.act_reader) = (curriculum, Some(act_reader));
            }
            LessonAction::Choose(nth) => self.choose_on_page(nth),
            LessonAction::Present(is_presented) => self.is_presented = is_presented,
            LessonAction::Forward => return self.go_forward(),
            LessonAction::Backward => return self.go_backward(),
            LessonAction::Leave => self.leave_lesson(),
            LessonAction::Visit(Some(page)) => return self.visit_page(page),
            LessonAction::Visit(None) => self.visit_free_play(),
            LessonAction::Return => return self.return_to_lesson(),
            LessonAction::PlayFreely => self.change_reading(|reading| reading.aside = Aside::Free),
            LessonAction::TellOn => return self.tell_on(),
            LessonAction::PauseStory => {
                self.pause_story();
            }
        }
        Ok(())
    }

    /// The lesson that is read, or laid aside.
    #[must_use]
    pub fn reading(&self) -> Option<&Reading> {
        self.choices.lesson.as_deref()
    }

    /// The lesson that lies open.
    #[must_use]
    pub fn open_reading(&self) -> Option<&Reading> {
        self.reading().filter(|reading| !reading.is_shut())
    }

    /// Whether a lesson lies open.
    #[must_use]
    pub fn has_open_lesson(&self) -> bool {
        self.open_reading().is_some()
    }

    /// Whether the table is not as the lesson left it.
    #[must_use]
    pub fn is_off_the_path(&self) -> bool {
        if let Some(standby) = &self.standby {
            return standby.has_left_lesson && self.has_open_lesson();
        }
        let off = |it: &Reading| it.show.is_none() && it.at.position != self.position();
        self.reading().is_some_and(off) && !self.is_within_lesson_line()
    }

    /// Where the lesson stood before the line of which a part has been played.
    pub(super) fn start_of_lesson_line(&self) -> Option<&RunPosition> {
        let reading = self.reading()?;
        let is_shown = reading.show.as_ref().is_some_and(|show| show.line.is_some());
        (is_shown || self.is_within_lesson_line()).then_some(&reading.at.position)
    }

    /// Whether the next step is the lesson's.
    pub(super) fn is_led(&self) -> bool {
        self.reading().is_some_and(|reading| !reading.shut) && !self.is_off_the_path()
    }

    /// Whether there is a step that the lesson takes.
    #[must_use]
    pub fn lesson_has_next(&self) -> bool {
        let goes_on = |it: &Reading| it.show.is_some() || !it.is_over() || it.has_missed();
        self.is_led() && (self.reading().is_some_and(goes_on) || self.reveals_first())
    }

    /// Whether there is a step of the lesson that can be taken back.
    #[must_use]
    pub fn lesson_has_previous(&self) -> bool {
        let goes_back = |it: &Reading| it.has_begun() || self.is_within_lesson_line();
        self.is_led() && self.reading().is_some_and(goes_back)
    }

    /// Whether the clock would only do what the lesson does next.
    pub(super) fn lets_time_pass(&self) -> bool {
        let next = self.reading().and_then(Reading::next_line).map(|line| &line.command);
        let is_next = matches!(next, Some(Instruction::Until(_) | Instruction::Run(_)));
        is_next && self.is_led() && !self.reading().is_some_and(Reading::is_showing)
    }

    /// Begins a lesson, at this page; at its end, if it has fewer. The runs so far are kept.
    fn open_lesson(&mut self, lesson: &Rc<Lesson>, page: usize) -> Result<(), Notice> {
        self.settle_animation();
        let (before, before_lessons) = (self.position(), self.before_lessons());
        self.stop();
        let (runner, seats) = (Rc::new(Runner::new()), ServerSet::default());
        let (progress, position) = (PageProgress::default(), before.clone());
        let at = Checkpoint {
            page: 0,
            progress,
            is_led: false,
            runner,
            position,
            seats,
            verdict: None,
            answers: Rc::default(),
            is_repeated: false,
        };
        let label = UndoLabel::Lesson(lesson.title.clone());
        let lesson = lesson.clone();
        let reading = Reading {
            lesson,
            at,
            trail: Rc::default(),
            show: None,
            aside: Aside::default(),
            before: before_lessons,
            shut: false,
        };
        self.is_telling = false;
        self.choices_mut().lesson = Some(Rc::new(reading));
        self.to_take_up = None;
        // Nobody asks for a lesson there: it comes from the address, and late.
        let busy = self.panel.take().filter(|panel| matches!(panel, Panel::Room | Panel::Share));
        self.can_go_back_to(before, label);
        let animate = std::mem::replace(&mut self.animate, false);
        self.choices_mut().seats = ServerSet::default();
        let opened = self.open_page().and_then(|()| self.go_on_to_page(page));
        (self.animate, self.panel) = (animate, busy);
        if let Some(seats) = self.reading().map(|reading| reading.at.seats) {
            self.ask_seats(seats);
        }
        opened
    }

    /// Goes on reading the lesson in another language.
    pub(super) fn translate_lesson(&mut self, lesson: &Rc<Lesson>) {
        let same_shape = |a: &Lesson, b: &Lesson| {
            let lines =
                |it: &Lesson| it.pages.iter().map(|page| page.lines.len()).collect::<Vec<_>>();
            a.slug == b.slug && lines(a) == lines(b)
        };
        if self.reading().is_some_and(|reading| same_shape(&reading.lesson, lesson)) {
            self.change_reading(|reading| reading.lesson = lesson.clone());
        }
    }

    fn leave_lesson(&mut self) {
        self.settle_animation();
        let is_story = self.telling().is_some();
        self.change_reading(|reading| reading.shut = true);
        self.ask_seats(ServerSet::default());
        if is_story {
            self.free_the_table();
        }
    }

    /// The table as the lesson left it.
    pub(super) fn return_to_lesson(&mut self) -> Result<(), Notice> {
        self.change_reading(|reading| reading.shut = false);
        if self.is_off_the_path()
            && let Some(position) = self.reading().map(|reading| reading.at.position.clone())
        {
            let here = self.position();
            self.take_animation();
            self.return_to(&position);
            self.can_go_back_to(here, UndoLabel::Return);
        }
        if let Some(seats) = self.reading().map(|reading| reading.at.seats) {
            self.ask_seats(seats);
        }
        Ok(())
    }

    fn change_reading(&mut self, change: impl FnOnce(&mut Reading)) {
        if let Some(reading) = &mut self.choices_mut().lesson {
            change(Rc::make_mut(reading));
        }
    }
}
