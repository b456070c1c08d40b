//! The clock: what comes next, by itself or as it came the last time.

use std::rc::Rc;

use cluster::{Cluster, Command, EnvelopeId, Mode, Next, Refusal};
use raft::Micros;

use super::activity::Activity;
use super::lesson::Reading;
use super::{AppState, ClockAction, Full, Notice, Panel, PendingStep, StepAnimation};

/// The most events that one frame carries out; what is left waits for the next frame.
const MAX_EVENTS_PER_FRAME: usize = 500;

/// How long before its first event a new cluster is shown, so that nobody waits for the first
/// election: 10 ms, a second on the wall at the default speed.
const LEAD_IN_US: Micros = 10_000;

impl AppState {
    pub(super) fn clock_action(&mut self, action: ClockAction) -> Result<(), Notice> {
        match action {
            ClockAction::Tick(now) => return self.follow_clock(now),
            ClockAction::PlayPause => return self.play_pause(),
            ClockAction::ToggleHold => return self.toggle_hold(),
            ClockAction::Step if self.is_step_led() => return self.go_forward(),
            ClockAction::Step => return self.step(),
            ClockAction::FinishStep(number) => return self.finish_step(number),
            ClockAction::Slower => {
                self.slowness = self.next_slower().unwrap_or(self.slowness);
            }
            ClockAction::Faster => {
                self.slowness = self.next_faster().unwrap_or(self.slowness);
            }
            ClockAction::Animate(animate) => self.animate = animate,
            ClockAction::Trouble(percent) => return self.set_trouble(percent),
        }
        Ok(())
    }

    /// At what virtual time something happens next; `None` if nothing can.
    #[must_use]
    pub fn due(&self) -> Option<Micros> {
        match self.follow() {
            Some((ready, command)) => time_of(&ready, &command),
            None => self.cluster.next().map(|(at, _)| at),
        }
    }

    /// Whether there is a next step.
    ///
    /// # Errors
    /// Why there is none.
    pub fn check_step(&self) -> Result<(), Refusal> {
        match self.follow() {
            Some(_) => Ok(()),
            None => self.cluster.check(&Command::Step),
        }
    }

    /// In the past: what came next, and the cluster ready for it.
    fn follow(&self) -> Option<(Cluster, Command)> {
        self.history.branch().follow(self.place, &self.cluster)
    }

    /// The clock goes on to `now`, and everything on the way happens. It stands while a step is
    /// shown, and where it can't go on.
    fn follow_clock(&mut self, now: Micros) -> Result<(), Notice> {
        if self.activity != Activity::Playing || now <= self.cluster.now() || self.show_on(now) {
            return Ok(());
        }
        let caught_up = self.catch_up(now);
        if caught_up.is_err() {
            self.stop();
        }
        caught_up
    }

    fn catch_up(&mut self, now: Micros) -> Result<(), Notice> {
        for _ in 0..MAX_EVENTS_PER_FRAME {
            let due = self.due();
            let trouble = self.trouble_at().filter(|at| due.is_none_or(|due| due > *at));
            if let Some(at) = trouble.filter(|at| *at <= now) {
                self.make_trouble(at)?;
            } else if due.is_none_or(|at| at > now) {
                return self.run_to(now);
            } else {
                self.go_on()?;
            }
            if !self.is_playing() {
                break;
            }
        }
        Ok(())
    }

    /// Lets the next thing happen. Where the notes were held the last time, they are held again.
    pub(super) fn go_on(&mut self) -> Result<(), Notice> {
        let Some((ready, command)) = self.follow() else {
            if self.stops_at_seat(&Command::Step, true) {
                return Ok(());
            }
            return self.carry_out(&Command::Step);
        };
        let was_held_here = self.is_playing() && ready.mode() == Mode::Hold;
        self.cluster = Rc::new(ready);
        if was_held_here {
            self.stop();
            return Ok(());
        }
        self.carry_out(&command)
    }

    /// Moves the clock where nothing happens on the way.
    pub(super) fn run_to(&mut self, now: Micros) -> Result<(), Notice> {
        let mut cluster = Cluster::clone(&self.cluster);
        cluster.apply(&Command::Run(now), &mut Vec::new()).map_err(Notice::Refused)?;
        self.cluster = Rc::new(cluster);
        Ok(())
    }

    fn play_pause(&mut self) -> Result<(), Notice> {
        if self.panel == Some(Panel::Plan) {
            return self.go_forward();
        }
        if self.pause_story() {
            return Ok(());
        }
        if self.reading().is_some_and(Reading::is_showing) && self.animation().is_none() {
            self.resume_if(!self.is_playing());
            return Ok(());
        }
        if self.lets_time_pass() && !self.is_playing() {
            return self.go_forward();
        }
        self.finish_question()?;
        self.settle_animation();
        if self.asked().is_some() {
            return Ok(());
        }
        if let Some(violation) = self.cluster.violation() {
            return Err(Notice::Refused(Refusal::Stopped(violation.property())));
        }
        if self.is_holding() {
            self.check_room_in(Mode::Flow)?;
            self.apply(&Command::Flow)?;
            self.resume_if(true);
            return Ok(());
        }
        if !self.is_playing() {
            self.check_room_in(Mode::Flow)?;
        }
        self.resume_if(!self.is_playing());
        Ok(())
    }

    /// Whether the run has room for what comes next by itself in this mode: another mode than
    /// before is an act. Whoever looks at the past goes on through what there is.
    fn check_room_in(&self, mode: Mode) -> Result<(), Notice> {
        if !self.is_at_end() {
            return Ok(());
        }
        self.check_room(&in_mode(&self.cluster, mode), &Command::Step)
    }

    /// Whether the run has room for acts in this mode. A run that is full of events has none for more,
    /// whatever the mode: then both can be chosen.
    fn check_room_for_acts_in(&self, mode: Mode) -> Result<(), Notice> {
        match self.check_room_in(mode) {
            Err(Notice::Full(Full::Events)) => Ok(()),
            checked => checked,
        }
    }

    fn toggle_hold(&mut self) -> Result<(), Notice> {
        self.settle_animation();
        if self.is_holding() {
            self.check_room_for_acts_in(Mode::Flow)?;
            let resumes = self.activity.resumes();
            self.apply(&Command::Flow)?;
            self.resume_if(resumes);
        } else {
            self.check_room_for_acts_in(Mode::Hold)?;
            let resumes = self.is_playing();
            self.apply(&Command::Hold)?;
            self.resume_if(resumes);
        }
        Ok(())
    }

    pub(super) fn step(&mut self) -> Result<(), Notice> {
        if self.steps_at_seat()? {
            return Ok(());
        }
        self.stop();
        if self.follow().is_some() {
            return self.show_what_followed();
        }
        if let Some(program) = self.program().filter(|program| program.next_line().is_some()) {
            let note = program.note_to_deliver(&self.cluster);
            return self.show(PendingStep::Line, self.cluster.now(), note);
        }
        self.cluster.check(&Command::Step).map_err(Notice::Refused)?;
        self.check_room(&self.cluster, &Command::Step)?;
        let Some((until, _)) = self.cluster.next() else {
            return Err(Notice::Refused(Refusal::NothingCanHappen));
        };
        self.show(PendingStep::Command(Command::Step), until, held_out(&self.cluster))
    }

    /// In the past: what came next is shown, then it happens.
    pub(super) fn show_what_followed(&mut self) -> Result<(), Notice> {
        let Some((ready, command)) = self.follow() else {
            return Err(Notice::Refused(Refusal::NothingCanHappen));
        };
        let note = match command {
            Command::Deliver(note) => Some(note),
            _ => held_out(&ready),
        };
        let until = time_of(&ready, &command).unwrap_or(ready.now());
        self.show(PendingStep::Follow, until, note)
    }

    pub(super) fn deliver(&mut self, note: EnvelopeId) -> Result<(), Notice> {
        self.settle_animation();
        if self.is_asked_about(note) {
            return Ok(());
        }
        self.cluster.check(&Command::Deliver(note)).map_err(Notice::Refused)?;
        self.check_room(&self.cluster, &Command::Deliver(note))?;
        self.show(PendingStep::Command(Command::Deliver(note)), self.cluster.now(), Some(note))
    }

    /// Shows a step as motion before it is taken; without motion it is taken at once.
    pub(super) fn show(
        &mut self,
        step: PendingStep,
        until: Micros,
        note: Option<EnvelopeId>,
    ) -> Result<(), Notice> {
        let moves = note.is_some() || until > self.cluster.now();
        if !self.animate || !moves {
            return self.take_step(&step);
        }
        self.leave_question();
        self.animations += 1;
        let animation = StepAnimation { number: self.animations, step, until, note };
        self.activity = Activity::Stepping { animation, resumes: self.activity.resumes() };
        Ok(())
    }

    fn take_step(&mut self, step: &PendingStep) -> Result<(), Notice> {
        match step {
            PendingStep::Command(command) if self.stops_at_seat(command, false) => Ok(()),
            PendingStep::Command(Command::Step) => self.carry_out(&Command::Step),
            PendingStep::Command(command) => self.apply(command),
            PendingStep::Line => self.play_line(),
            PendingStep::Follow => self.follow_step(),
            PendingStep::Lesson => self.deliver_in_lesson(),
        }
    }

    /// The next moment as it was; where a line of a script was played, all of its moments.
    fn follow_step(&mut self) -> Result<(), Notice> {
        let line_end = self.programs.line_end(self.history.branch().id(), self.place);
        let end = line_end.unwrap_or(self.place + 1);
        while self.place < end {
            self.go_on()?;
        }
        Ok(())
    }

    fn finish_step(&mut self, number: u64) -> Result<(), Notice> {
        if self.animation().is_none_or(|animation| animation.number != number) {
            return Ok(());
        }
        let animation = self.take_animation();
        let done = animation.map_or(Ok(()), |animation| self.take_step(&animation.step));
        self.show_next();
        done
    }

    /// Takes the step that is being shown, now.
    pub(super) fn settle_animation(&mut self) {
        if let Some(animation) = self.take_animation() {
            let place = self.place;
            // It could be taken when it was first shown, and nothing has happened since.
            let _ = self.take_step(&animation.step);
            if matches!(animation.step, PendingStep::Command(_)) {
                // A lesson that can't be gone on with says so at its next step.
                let _ = self.recognize(Some(place));
            }
        }
        self.end_show();
    }
}

/// The note that a step hands over while the clock stands.
fn held_out(cluster: &Cluster) -> Option<EnvelopeId> {
    match cluster.next() {
        Some((_, Next::Envelope(note))) if cluster.mode() == Mode::Hold => Some(note),
        _ => None,
    }
}

/// When this command, which comes next, does something.
fn time_of(ready: &Cluster, command: &Command) -> Option<Micros> {
    match command {
        Command::Step => ready.next().map(|(at, _)| at),
        _ => Some(ready.now()),
    }
}

/// This cluster in another mode, if it is not in it.
pub(super) fn in_mode(cluster: &Rc<Cluster>, mode: Mode) -> Rc<Cluster> {
    if cluster.mode() == mode {
        return cluster.clone();
    }
    let mut cluster = Cluster::clone(cluster);
    let command = if mode == Mode::Hold { Command::Hold } else { Command::Flow };
    // Neither is ever refused.
    let _ = cluster.apply(&command, &mut Vec::new());
    Rc::new(cluster)
}

/// This cluster at a later time, if nothing happens on the way.
pub(super) fn at_time(cluster: &Rc<Cluster>, at: Micros) -> Rc<Cluster> {
    let mut later = Cluster::clone(cluster);
    let mode = cluster.mode();
    let mut run = || {
        later.apply(&Command::Flow, &mut Vec::new())?;
        if later.next().is_none_or(|(next, _)| next > at) {
            later.apply(&Command::Run(at), &mut Vec::new())?;
        }
        Ok::<(), Refusal>(())
    };
    match run() {
        Ok(()) => in_mode(&Rc::new(later), mode),
        Err(_) => cluster.clone(),
    }
}

/// Lets the time go by in which nothing happens.
pub(super) fn skip_to_first_event(cluster: &mut Cluster) {
    if let Some((at, _)) = cluster.next() {
        let start = at.saturating_sub(LEAD_IN_US);
        // Nothing happens before the first event, and the clock only goes forward.
        let _ = cluster.apply(&Command::Run(start), &mut Vec::new());
    }
}
