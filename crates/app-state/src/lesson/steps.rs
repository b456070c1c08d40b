//! Moves a [`Reading`] forward and back.

use std::rc::Rc;

use cluster::{Cluster, Command, EnvelopeId};
use lesson::is_step;
use script::{Instruction, NoteAct, Played, Runner};

use super::reading::{Checkpoint, Reading, Replay};
use crate::history::{RunPosition, Timeline};
use crate::line::{Arrival, LineReplay, LineSource, PageProgress, steps_in};
use crate::seat::Verdict;

impl Reading {
    /// Returns the message that the next line delivers, if it delivers exactly one.
    pub(crate) fn next_delivery(&self, cluster: &Cluster) -> Option<EnvelopeId> {
        let Instruction::Notes(NoteAct::Deliver, selector) = self.next_instruction()? else {
            return None;
        };
        match self.runner_on(cluster).select(selector).ok()?[..] {
            [message] => Some(message),
            _ => None,
        }
    }

    /// Returns the value of the client request that the user is asked to send.
    pub(crate) fn requested_value(&self) -> Option<String> {
        let Instruction::Apply { commands, .. } = self.requested_action()? else { return None };
        match &commands[..] {
            [Command::Request(_, value)] => Some(value.to_string()),
            _ => None,
        }
    }

    /// Returns whether the next line only lets time pass.
    pub(crate) fn waits_next(&self) -> bool {
        let next = self.next_line().map(|line| &line.command);
        matches!(next, Some(Instruction::Until(_) | Instruction::Run(_)))
    }

    /// Returns the number of steps that run when the page opens.
    pub(crate) fn opening_steps(&self) -> usize {
        let page = self.current_page();
        steps_in(&page.lines[..page.opening()])
    }

    /// Computes the commands for the next `steps` steps and the setup lines that follow them.
    /// Returns `None` if there is nothing to do. With `is_opening`, they count as part of turning
    /// the page rather than as a step.
    pub(crate) fn prepare_line(
        &self,
        steps: usize,
        is_opening: bool,
        timeline: &Timeline,
    ) -> Option<LineReplay> {
        let (at, lines) = (&self.at, &self.current_page().lines);
        let is_first = at.page == 0 && at.progress == PageProgress::default();
        let mut runner =
            if is_first { Runner::clone(&at.runner) } else { self.runner_on(timeline.cluster()) };
        runner.record();
        let (mut progress, mut seats, mut left) = (at.progress.clone(), at.seats, steps);
        let (mut first_step, mut result) = (None, Ok(()));
        while let Some(line) = lines.get(progress.next()) {
            let is_step = is_step(&line.command);
            if is_step && left == 0 {
                break;
            }
            if progress.is_left(progress.next(), lines) {
                result = runner.run_line(line, &mut Vec::new());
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
        if progress == at.progress && result.is_ok() {
            return None;
        }
        // A lesson that does not set up a cluster gets the default one.
        let fresh = is_first.then(|| Played::Fresh(*at.runner.cluster().settings(), Vec::new()));
        let played = fresh.into_iter().chain(runner.take_record()).collect();
        let by_clock = first_step.is_some_and(takes_time);
        let (runner, is_step) = (Rc::new(runner), steps > 0 && !is_opening);
        let arrival = Arrival { progress, runner, seats, is_step, by_clock, result };
        Some(LineReplay::new(played, timeline.position(), LineSource::Lesson(Rc::new(arrival))))
    }

    /// Moves past a line that has been played to its end.
    pub(crate) fn arrive(&mut self, arrival: &Arrival, position: RunPosition) {
        let next = Checkpoint {
            progress: arrival.progress.clone(),
            was_helped: self.at.was_helped || arrival.is_step,
            runner: arrival.runner.clone(),
            position,
            seats: arrival.seats,
            verdict: None,
            ..self.at.clone()
        };
        if arrival.is_step {
            self.push(next);
        } else {
            self.at = next;
        }
    }

    /// Counts what the user did as a step.
    pub(super) fn accept(&mut self, progress: PageProgress, timeline: &Timeline) {
        let (runner, position) = (Rc::new(self.runner_on(timeline.cluster())), timeline.position());
        self.push(Checkpoint { progress, runner, position, verdict: None, ..self.at.clone() });
    }

    pub(crate) fn turn_page(&mut self) {
        self.push(Checkpoint {
            page: self.at.page + 1,
            progress: PageProgress::default(),
            was_helped: false,
            verdict: None,
            ..self.at.clone()
        });
    }

    /// Returns the position before the last step.
    pub(crate) fn previous_position(&self) -> Option<&RunPosition> {
        self.trail.last().map(|checkpoint| &checkpoint.position)
    }

    /// Goes back one step, if there is one.
    pub(crate) fn step_back(&mut self) {
        if let Some(previous) = Rc::make_mut(&mut self.trail).pop() {
            self.at = previous;
        }
    }

    /// Ends the review of missed questions. If `page` is an earlier page, also goes back to the last
    /// checkpoint on it.
    pub(crate) fn rewind_to_page(&mut self, page: usize) {
        let first_repeated = self.checkpoints().position(|it| it.is_repeated);
        if let Some(end) = first_repeated.and_then(|first| first.checked_sub(1)) {
            self.rewind_to(end);
        }
        let last_on_page = self.trail.iter().rposition(|it| it.page == page);
        if let Some(index) = last_on_page.filter(|_| page < self.at.page) {
            self.rewind_to(index);
        }
    }

    fn rewind_to(&mut self, index: usize) {
        self.at = Rc::make_mut(&mut self.trail).split_off(index).swap_remove(0);
    }

    pub(crate) fn start_replay(&mut self, replay: Replay) {
        self.replay = Some(replay);
    }

    /// Saves the verdict that ended this step, so that going back shows it again.
    pub(crate) fn save_verdict(&mut self, verdict: Rc<Verdict>) {
        self.at.verdict = Some(verdict);
    }

    /// Returns a copy of the lesson's script runner that continues on `cluster`.
    pub(super) fn runner_on(&self, cluster: &Cluster) -> Runner {
        let mut runner = Runner::clone(&self.at.runner);
        runner.adopt(cluster.clone());
        runner
    }
}

/// Returns whether an instruction lets the clock run.
fn takes_time(command: &Instruction) -> bool {
    matches!(command, Instruction::Until(_) | Instruction::Run(_) | Instruction::SplitVote)
}
