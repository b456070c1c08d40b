//! Which run is on the table: a new cluster, a script, one that was saved.

use std::rc::Rc;

use cluster::{Refusal, Settings};

use super::undo::{Change, UndoLabel};
use super::{AppState, Choices, Notice, PendingStep, RunAction};
use crate::program::Program;

impl AppState {
    pub(super) fn run_action(&mut self, action: RunAction) -> Result<(), Notice> {
        match action {
            RunAction::NewCluster(settings) => self.start_over(settings),
            RunAction::FromHere => self.go_on_from_here(),
            RunAction::PlayScript(program) => self.play_script(*program),
            RunAction::GoOnWithScript(place, program) => self.go_on_with_script(place, *program),
            RunAction::LayTable(program) => {
                self.play_script(*program)?;
                self.leave_script();
                Ok(())
            }
            RunAction::LeaveScript => {
                self.leave_script();
                Ok(())
            }
            RunAction::Open(saved) => self.open(&saved),
            RunAction::Restore(other) => self.replace_with(&other),
            RunAction::Follow(led) => {
                *self = Self::clone(&led);
                Ok(())
            }
        }
    }

    /// A new cluster, as the script begins; what happens then is for the person to step through.
    fn play_script(&mut self, mut program: Program) -> Result<(), Notice> {
        let stage = program.set_the_stage().map_err(Notice::Script)?;
        let position = self.position();
        self.play_along(stage)?;
        self.programs.note(self.history.branch().id(), (0, self.place), program);
        self.can_go_back_to(position, UndoLabel::Script);
        self.stop();
        Ok(())
    }

    /// Plays on without the script.
    fn leave_script(&mut self) {
        // A line that is only being shown is not played any more.
        if self.animation().is_some_and(|animation| animation.step == PendingStep::Line) {
            self.take_animation();
        }
        let branch = self.history.branch().id();
        if let Some(script) = self.programs.swap(branch, None) {
            self.can_be_taken_back(UndoLabel::LeftScript, Change::Script(branch, Some(script)));
        }
    }

    /// A new cluster at the speed chosen before; the runs so far are kept.
    fn start_over(&mut self, settings: Settings) -> Result<(), Notice> {
        let position = self.position();
        self.begin(settings)?;
        self.can_go_back_to(position, UndoLabel::NewCluster);
        Ok(())
    }

    /// Why no run can go on from here; `None` if one can.
    #[must_use]
    pub fn reason_not_to_go_on(&self) -> Option<Refusal> {
        let violation = self.cluster.violation();
        violation.map(|violation| Refusal::Stopped(violation.property()))
    }

    /// A new run begins with what is on the table; the runs so far are kept. Where the clock ran, it
    /// goes on. A script was about the run that is left.
    fn go_on_from_here(&mut self) -> Result<(), Notice> {
        self.settle_animation();
        let position = self.position();
        let (settings, start) = self.cluster.starting_state().map_err(Notice::Refused)?;
        let begun = Rc::make_mut(&mut self.history).go_on_from(settings, start);
        begun.map_err(Notice::Run)?;
        let resumes = self.is_playing();
        self.clear_the_table(settings)?;
        self.cluster = self.history.branch().tip().clone();
        self.resume_if(resumes);
        self.can_go_back_to(position, UndoLabel::FromHere);
        Ok(())
    }

    pub(super) fn begin(&mut self, settings: Settings) -> Result<(), Notice> {
        settings.validate().map_err(|error| Notice::Refused(error.into()))?;
        let begun = Rc::make_mut(&mut self.history).start_over(settings, &[]);
        begun.map_err(Notice::Run)?;
        self.clear_the_table(settings)
    }

    /// All that belongs to the cluster is as at first; what belongs to the page stays. What is being
    /// shown of a lesson belongs to the run that is left.
    pub(super) fn clear_the_table(&mut self, settings: Settings) -> Result<(), Notice> {
        self.leave_show();
        let mut fresh = Self::new(settings).map_err(|error| Notice::Refused(error.into()))?;
        let Choices { view, seats, lesson, .. } = Choices::clone(&self.choices);
        let chosen = fresh.choices_mut();
        (chosen.view, chosen.seats, chosen.lesson) = (view, seats, lesson);
        let kept = self.clone();
        *self = Self {
            history: kept.history,
            undone: kept.undone,
            programs: kept.programs,
            curriculum: kept.curriculum,
            act_reader: kept.act_reader,
            is_telling: kept.is_telling,
            is_presented: kept.is_presented,
            slowness: kept.slowness,
            animate: kept.animate,
            animations: kept.animations,
            number: kept.number,
            standby: kept.standby,
            ..fresh
        };
        Ok(())
    }
}
