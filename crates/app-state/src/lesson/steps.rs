//! Steps forward and back through a lesson by updating its [`Reading`], which holds the user's
//! progress. A *step* runs one of the page's script lines or turns the page.

use std::rc::Rc;

use cluster::{Cluster, Command, EnvelopeId};
use script::{AppliedChange, Instruction, MessageOp, Runner};

use super::reading::{Checkpoint, Reading, Replay, strip_you_prefix};
use crate::history::{Cursor, Timeline};
use crate::script_line::{
    CompletedLine, LineReplay, LineSource, PageProgress, Staging, count_steps, is_step, takes_time,
};
use crate::seat::Verdict;

impl Reading {
    /// Returns the message that the next line delivers, if it delivers exactly one.
    pub(crate) fn next_delivery(&self, cluster: &Cluster) -> Option<EnvelopeId> {
        let Instruction::Messages(MessageOp::Deliver, selector) = self.next_instruction()? else {
            return None;
        };
        match self.runner_on(cluster).select(selector).ok()?[..] {
            [message] => Some(message),
            _ => None,
        }
    }

    /// Returns the value of the client request that the user is asked to send.
    pub(crate) fn requested_value(&self) -> Option<String> {
        let Instruction::Apply { commands, .. } = self.next_task()? else { return None };
        match &commands[..] {
            [Command::Request(_, value)] => Some(value.to_string()),
            _ => None,
        }
    }

    /// Returns whether the next line only lets time pass.
    pub(crate) fn next_line_only_waits(&self) -> bool {
        self.next_instruction().is_some_and(Instruction::only_waits)
    }

    /// Returns the latest step that has been taken on this page.
    pub(crate) fn last_step(&self) -> Option<&Instruction> {
        let lines = &self.current_page().lines;
        let nth = (0..self.current.progress.next()).rfind(|nth| is_step(lines, *nth))?;
        Some(&lines[nth].command)
    }

    /// Returns the position at which the page appeared.
    pub(crate) fn opening_position(&self) -> Option<u64> {
        let opening = self.checkpoints().find(|checkpoint| checkpoint.page == self.page())?;
        Some(opening.cursor.position)
    }

    /// Returns the kind of command that is narrated although it is usually staging, because the
    /// latest step consists of it.
    pub(crate) fn narrated_staging(&self) -> Option<Staging> {
        Staging::of_instruction(strip_you_prefix(self.last_step()?))
    }

    /// Returns the number of steps that run when the page opens.
    pub(crate) fn opening_steps(&self) -> usize {
        let page = self.current_page();
        count_steps(&page.lines, 0..page.setup_len())
    }

    /// Computes the commands for the next `steps` steps and the setup lines that follow them.
    /// Returns `None` if there is nothing to do. If `is_opening` is set, the commands count as part
    /// of turning the page rather than as a separate step.
    pub(crate) fn prepare_line(
        &self,
        steps: usize,
        is_opening: bool,
        timeline: &Timeline,
    ) -> Option<LineReplay> {
        let (current, lines) = (&self.current, &self.current_page().lines);
        let is_first = current.page == 0 && current.progress == PageProgress::default();
        let mut runner = if is_first {
            Runner::clone(&current.runner)
        } else {
            self.runner_on(timeline.cluster())
        };
        runner.record();
        let (mut progress, mut seats, mut remaining) =
            (current.progress.clone(), current.seats, steps);
        let (mut first_step, mut result) = (None, Ok(()));
        while let Some(line) = lines.get(progress.next()) {
            // Staging waits until a verdict has been read, and saved progress may end before it too.
            // It then takes a press, which must not go on to perform the user's next task.
            let may_follow_verdict = !current.seats.is_empty() && lesson::is_step(&line.command);
            let starts_press = steps > 0 && progress == current.progress;
            let is_step = is_step(lines, progress.next())
                || (!is_opening && (may_follow_verdict || starts_press));
            if is_step && remaining == 0 {
                break;
            }
            if progress.is_pending(progress.next(), lines) {
                result = runner.run_line(line, &mut Vec::new());
            }
            if result.is_err() {
                break;
            }
            if is_step {
                remaining -= 1;
                first_step = first_step.or(Some(&line.command));
            }
            if let Instruction::Ask(servers) = line.command.resolved(runner.cluster()) {
                seats = *servers;
            }
            progress = progress.with_next();
        }
        if progress == current.progress && result.is_ok() {
            return None;
        }
        // A lesson that does not set up a cluster gets the default one.
        let default_cluster = is_first.then(|| {
            AppliedChange::Fresh(Box::new(*current.runner.cluster().settings()), Vec::new())
        });
        let played = default_cluster.into_iter().chain(runner.take_record()).collect();
        let uses_clock = first_step.is_some_and(takes_time);
        let (runner, is_step) = (Rc::new(runner), steps > 0 && !is_opening);
        let completed = CompletedLine { progress, runner, seats, is_step, uses_clock, result };
        Some(LineReplay::new(played, timeline.cursor(), LineSource::Lesson(Rc::new(completed))))
    }

    /// Moves past a line that has finished running.
    pub(crate) fn complete_line(&mut self, completed: &CompletedLine, cursor: Cursor) {
        let next = Checkpoint {
            progress: completed.progress.clone(),
            was_helped: self.current.was_helped || completed.is_step,
            runner: completed.runner.clone(),
            cursor,
            seats: completed.seats,
            verdict: None,
            ..self.current.clone()
        };
        if completed.is_step {
            self.push(next);
        } else {
            self.current = next;
        }
    }

    /// Records the user's commands as a lesson step.
    pub(super) fn accept(&mut self, progress: PageProgress, timeline: &Timeline) {
        let (runner, cursor) = (Rc::new(self.runner_on(timeline.cluster())), timeline.cursor());
        self.push(Checkpoint { progress, runner, cursor, verdict: None, ..self.current.clone() });
    }

    pub(crate) fn turn_page(&mut self) {
        self.push(Checkpoint {
            page: self.current.page + 1,
            progress: PageProgress::default(),
            was_helped: false,
            verdict: None,
            ..self.current.clone()
        });
    }

    /// Returns the cursor from before the last step.
    pub(crate) fn previous_cursor(&self) -> Option<&Cursor> {
        self.trail.last().map(|checkpoint| &checkpoint.cursor)
    }

    /// Goes back one step, if there is one.
    pub(crate) fn step_back(&mut self) {
        if let Some(previous) = Rc::make_mut(&mut self.trail).pop() {
            self.current = previous;
        }
    }

    /// Ends the review of missed questions. If `page` is an earlier page, also goes back to the
    /// last checkpoint on it.
    pub(crate) fn rewind_to_page(&mut self, page: usize) {
        let first_repeated = self.checkpoints().position(|it| it.is_repeated);
        if let Some(end) = first_repeated.and_then(|first| first.checked_sub(1)) {
            self.rewind_to(end);
        }
        let last_on_page = self.trail.iter().rposition(|it| it.page == page);
        if let Some(index) = last_on_page.filter(|_| page < self.current.page) {
            self.rewind_to(index);
        }
    }

    fn rewind_to(&mut self, index: usize) {
        self.current = Rc::make_mut(&mut self.trail).split_off(index).swap_remove(0);
    }

    pub(crate) fn start_replay(&mut self, replay: Replay) {
        self.replay = Some(replay);
    }

    /// Saves the graded answers that ended this step, so that going back shows them again.
    pub(crate) fn save_verdict(&mut self, verdict: Rc<Verdict>) {
        self.current.verdict = Some(verdict);
    }

    /// Returns a copy of the lesson's script runner that continues on `cluster`.
    pub(super) fn runner_on(&self, cluster: &Cluster) -> Runner {
        let mut runner = Runner::clone(&self.current.runner);
        runner.adopt(cluster.clone());
        runner
    }
}
