//! The steps of a lesson: a line of its page, or the page is turned.

use std::rc::Rc;

use cluster::{Cluster, EnvelopeId};
use lesson::is_step;
use raft::ServerSet;
use script::{Instruction, NoteAct, Played, Runner};

use super::{AppState, Checkpoint, PageProgress, Reading, steps_in};
use crate::line::{LineReplay, Then};
use crate::travel::RunPosition;
use crate::{Notice, PendingStep, Verdict};

/// How a lesson stands when a line, with what comes with it, has been played.
#[derive(Clone, Debug)]
pub(crate) struct Arrival {
    /// Which lines of the page have been carried out then.
    progress: PageProgress,
    runner: Rc<Runner>,
    /// Where the reader sits.
    seats: ServerSet,
    /// Whether it is a step, or only what comes with one.
    is_step: bool,
    /// Whether the clock runs where it is shown.
    pub(crate) by_clock: bool,
    /// Whether all of it can be carried out.
    result: Result<(), Notice>,
}

impl PartialEq for Arrival {
    fn eq(&self, other: &Self) -> bool {
        let place = |it: &Self| (it.progress.clone(), it.seats, it.is_step, it.by_clock);
        place(self) == place(other) && self.result == other.result
    }
}

impl Eq for Arrival {}

impl AppState {
    /// The next step of the lesson, or what a seat has stopped of the latest one.
    pub(super) fn take_lesson_step(&mut self) -> Result<(), Notice> {
        if self.steps_at_seat()? {
            return Ok(());
        }
        self.stop();
        match self.note_of_next_line() {
            Some(note) => self.show(PendingStep::Lesson, self.cluster.now(), Some(note)),
            None => self.step_of_lesson(),
        }
    }

    /// The note that the next line hands over, if it is one.
    pub(super) fn note_of_next_line(&self) -> Option<EnvelopeId> {
        let reading = self.reading()?;
        let command = match &reading.next_line()?.command {
            Instruction::You(act) => act,
            command => command,
        };
        let Instruction::Notes(NoteAct::Deliver, selector) = command else {
            return None;
        };
        let mut runner = Runner::clone(&reading.at.runner);
        runner.adopt(Cluster::clone(&self.cluster));
        match runner.select(selector).ok()?[..] {
            [note] => Some(note),
            _ => None,
        }
    }

    /// The note of the next line has been handed over.
    pub(crate) fn deliver_in_lesson(&mut self) -> Result<(), Notice> {
        let animate = std::mem::replace(&mut self.animate, false);
        let done = self.step_of_lesson();
        self.animate = animate;
        done
    }

    /// Carries the next line out, or turns the page.
    pub(super) fn step_of_lesson(&mut self) -> Result<(), Notice> {
        let Some(reading) = self.reading() else {
            return Ok(());
        };
        if reading.next_line().is_some() {
            return self.play_lines(1);
        }
        if reading.is_over() {
            return Ok(());
        }
        let turn = reading.at.clone();
        self.change_reading(|reading| {
            Rc::make_mut(&mut reading.trail).push(turn);
            let at = &mut reading.at;
            (at.page, at.progress, at.verdict) = (at.page + 1, PageProgress::default(), None);
            at.is_led = false;
        });
        self.open_page()
    }

    /// Plays the page's opening lines, those before the reader's first act, so that they have
    /// happened when its text appears. No seat is asked meanwhile.
    pub(super) fn open_page(&mut self) -> Result<(), Notice> {
        let Some(reading) = self.reading() else {
            return Ok(());
        };
        let (seated, page) = (reading.at.seats, &reading.lesson.pages[reading.at.page]);
        let steps = steps_in(&page.lines[..page.opening()]);
        let taken = std::mem::take(&mut self.choices_mut().seats);
        let opened = self.play(steps, true);
        if self.reading().is_some_and(|reading| reading.at.seats == seated) {
            self.ask_seats(taken);
        }
        opened
    }

    /// Carries out so many steps of the page, and what comes with the last of them.
    pub(super) fn play_lines(&mut self, steps: usize) -> Result<(), Notice> {
        self.play(steps, false)
    }

    /// Plays `steps` steps of the page. With `opens` they count as part of turning to the page, not
    /// as steps of their own.
    fn play(&mut self, steps: usize, opens: bool) -> Result<(), Notice> {
        let Some(reading) = self.reading().cloned() else {
            return Ok(());
        };
        let turn = reading.at;
        let lines = reading.lesson.pages[turn.page].lines.clone();
        let mut runner = Runner::clone(&turn.runner);
        if !turn.is_first() {
            runner.adopt(Cluster::clone(&self.cluster));
        }
        runner.record();
        let (mut progress, mut seats, mut left) = (turn.progress.clone(), turn.seats, steps);
        let (mut first_step, mut result) = (None, Ok(()));
        while let Some(line) = lines.get(progress.next()) {
            let is_step = is_step(&line.command);
            if is_step && left == 0 {
                break;
            }
            if progress.is_left(progress.next(), &lines) {
                result = runner.run_line(line, &mut Vec::new()).map_err(Notice::Script);
            }
            if result.is_err() {
                break;
            }
            if is_step {
                left -= 1;
                first_step = first_step.or(Some(&line.command));
            }
            if let Instruction::Ask(servers) = line.command {
                seats = servers;
            }
            progress = progress.with_next();
        }
        if progress == turn.progress && result.is_ok() {
            self.await_the_reader();
            return Ok(());
        }
        let played = with_a_cluster(runner.take_record(), &turn);
        let by_clock = first_step.is_some_and(takes_time);
        let runner = Rc::new(runner);
        let is_step = steps > 0 && !opens;
        let arrival = Arrival { progress, runner, seats, is_step, by_clock, result };
        self.play_on(LineReplay::new(played, self.position(), Then::Lesson(Rc::new(arrival))))
    }

    /// A line has been played to its end: the lesson stands behind it. What it did from this place
    /// on is shown.
    pub(crate) fn arrive(&mut self, arrival: &Arrival, from: &RunPosition) -> Result<(), Notice> {
        self.stop();
        let Arrival { is_step, seats, by_clock, .. } = *arrival;
        let (progress, runner) = (arrival.progress.clone(), arrival.runner.clone());
        let position = self.position();
        let mut left = None;
        self.change_reading(|reading| {
            let verdict = None;
            let at = reading.at.clone();
            let is_led = at.is_led || is_step;
            let at = Checkpoint { progress, is_led, runner, position, seats, verdict, ..at };
            let before = std::mem::replace(&mut reading.at, at);
            left = Some(before.seats);
            if is_step {
                Rc::make_mut(&mut reading.trail).push(before);
            }
        });
        if left != Some(seats) {
            self.ask_seats(seats);
        }
        self.await_the_reader();
        if is_step && self.animate {
            self.show_again_from(from, by_clock, None);
        }
        arrival.result.clone()
    }

    /// The latest step is not taken yet, if the table is as it was before it.
    pub(crate) fn take_arrival_back(&mut self) {
        let here = self.position();
        let mut seats = None;
        self.change_reading(|reading| {
            let is_before = |turn: &mut Checkpoint| turn.position == here;
            if let Some(turn) = Rc::make_mut(&mut reading.trail).pop_if(is_before) {
                seats = Some(turn.seats).filter(|seats| *seats != reading.at.seats);
                reading.at = turn;
            }
        });
        if let Some(seats) = seats {
            self.ask_seats(seats);
        }
    }

    /// Takes the latest step back: the table, the page and the seats are as before it. Before the first
    /// one comes the lesson before.
    pub(crate) fn lesson_back(&mut self) -> Result<(), Notice> {
        self.stop();
        if self.take_animation().is_some() && !self.reading().is_some_and(Reading::is_showing) {
            return Ok(());
        }
        if self.back_within_step() {
            if !self.is_within_lesson_line() {
                self.await_the_reader();
                self.show_verdict_again();
            }
            return Ok(());
        }
        if !self.reading().is_some_and(Reading::has_begun) {
            return self.open_lesson_before();
        }
        let mut back = None;
        self.change_reading(|reading| {
            if let Some(turn) = Rc::make_mut(&mut reading.trail).pop() {
                back = Some((turn.position.clone(), turn.seats));
                reading.at = turn;
            }
        });
        let (position, seats) = back.ok_or(Notice::NothingBefore)?;
        self.return_to(&position);
        self.ask_seats(seats);
        self.selected_note = None;
        self.await_the_reader();
        self.show_verdict_again();
        Ok(())
    }

    /// A step of the lesson has ended at a seat: who comes back to here sees what became of it.
    pub(crate) fn keep_verdict(&mut self, verdict: &Rc<Verdict>) {
        self.change_reading(|reading| reading.at.verdict = Some(verdict.clone()));
    }

    /// Shows the outcome of a stop at a seat again, if the lesson stood there.
    pub(crate) fn show_verdict_again(&mut self) {
        let verdict = self.reading().and_then(|reading| reading.at.verdict.clone());
        if let Some(verdict) = verdict {
            self.give_verdict_here(&verdict);
        }
    }

    /// Whether a part of a step, up to a seat, was being shown or had been, and what there is to go
    /// back to in it.
    fn back_within_step(&mut self) -> bool {
        match self.take_show().and_then(|show| show.line) {
            Some(line) => {
                self.back_in_line(line);
                true
            }
            None => self.back_at_seat(),
        }
    }
}

impl Checkpoint {
    /// Whether nothing of the lesson has been carried out.
    fn is_first(&self) -> bool {
        self.page == 0 && self.progress == PageProgress::default()
    }
}

/// A lesson that says nothing of a cluster has the default one.
fn with_a_cluster(played: Vec<Played>, turn: &Checkpoint) -> Vec<Played> {
    let fresh =
        turn.is_first().then(|| Played::Fresh(*turn.runner.cluster().settings(), Vec::new()));
    fresh.into_iter().chain(played).collect()
}

/// Whether a line lets the clock run.
fn takes_time(command: &Instruction) -> bool {
    matches!(command, Instruction::Until(_) | Instruction::Run(_) | Instruction::SplitVote)
}
