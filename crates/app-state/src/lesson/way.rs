//! The way on and back through lessons, plans and the curriculum: what one key, and the button that is
//! named after it, does now.

use std::rc::Rc;

use lesson::{Curriculum, Lesson, PlanProgress};

use super::acts::Aside;
use super::{AppState, Reading};
use crate::{Notice, Panel};

/// The next thing on the way of a lesson or a plan.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Forward {
    /// The plan begins with this lesson.
    StartPlan(Rc<Lesson>),
    /// The reader's answer at a seat is checked against what Raft does.
    Answer,
    /// Raft does what is asked at a seat.
    ShowAnswer,
    /// The run continues after it has stopped at a seat.
    GoOn,
    /// The answer to the question of the page is shown.
    Reveal,
    /// The step that is being shown skips to its end.
    Skip,
    /// The last act does not fit the lesson and is undone.
    TakeBack,
    /// The lesson goes on where it was left.
    Return,
    /// The next step of the page is taken.
    Step,
    /// The next page is turned to.
    Turn,
    /// A question that was missed is asked once more.
    Repeat,
    /// The next lesson is opened.
    NextLesson(Rc<Lesson>),
    /// The plan has come to its end, and is shown.
    EndPlan,
    /// Nothing comes any more.
    End,
}

impl AppState {
    /// In which order lessons are read.
    #[must_use]
    pub fn curriculum(&self) -> &Rc<Curriculum> {
        &self.curriculum
    }

    /// How far the plan that is followed has come; `None` where no lesson of it is read.
    #[must_use]
    pub fn plan_progress(&self) -> Option<PlanProgress> {
        let reading = self.reading()?;
        self.curriculum.progress(&reading.lesson.slug, reading.page())
    }

    /// The next thing on the way; `None` where no lesson and no plan leads: then it is a step of the run.
    #[must_use]
    pub fn forward(&self) -> Option<Forward> {
        if self.panel == Some(Panel::Plan) {
            return Some(self.forward_from_plan());
        }
        let reading = self.reading().filter(|reading| !reading.shut)?;
        if let Some(asked) = self.asked() {
            let is_answered = asked.is_answered();
            return Some(if is_answered { Forward::Answer } else { Forward::ShowAnswer });
        }
        let (done, count) = reading.steps();
        let slug = &reading.lesson.slug;
        Some(if self.animation().is_some() || reading.is_showing() {
            Forward::Skip
        } else if self.is_off_the_path() {
            if reading.aside == Aside::Asked { Forward::TakeBack } else { Forward::Return }
        } else if self.is_within_lesson_line() {
            Forward::GoOn
        } else if self.reveals_first() {
            Forward::Reveal
        } else if done < count {
            Forward::Step
        } else if !reading.is_over() {
            Forward::Turn
        } else if reading.has_missed() {
            Forward::Repeat
        } else if let Some(next) = self.curriculum.after(slug) {
            Forward::NextLesson(next.clone())
        } else if self.curriculum.plan.contains(slug) {
            Forward::EndPlan
        } else {
            Forward::End
        })
    }

    /// The way on from the sheet of the plan: to where a lesson of it is read, or to the first one.
    fn forward_from_plan(&self) -> Forward {
        let first = self.curriculum.first_planned();
        match self.planned_reading() {
            Some(reading) if reading.is_over() && self.is_last_planned(reading) => Forward::End,
            Some(reading) if reading.has_begun() || Some(&reading.lesson) != first => {
                Forward::Return
            }
            _ => first.cloned().map_or(Forward::End, Forward::StartPlan),
        }
    }

    /// The lesson that is read or laid aside, if it is one of the plan.
    fn planned_reading(&self) -> Option<&Reading> {
        self.reading().filter(|reading| self.curriculum.plan.contains(&reading.lesson.slug))
    }

    fn is_last_planned(&self, reading: &Reading) -> bool {
        self.curriculum.after(&reading.lesson.slug).is_none()
    }

    /// Does what [`forward`](Self::forward) says.
    pub(crate) fn go_forward(&mut self) -> Result<(), Notice> {
        let Some(forward) = self.forward() else {
            return self.step();
        };
        match forward {
            Forward::StartPlan(lesson) | Forward::NextLesson(lesson) => {
                return self.open_lesson(&lesson, 0);
            }
            Forward::Answer | Forward::ShowAnswer => return self.finish_question(),
            Forward::GoOn | Forward::Step | Forward::Turn => return self.take_lesson_step(),
            Forward::TakeBack | Forward::Return => {
                self.close_plan();
                return self.return_to_lesson();
            }
            Forward::Skip => self.settle_animation(),
            Forward::Reveal => self.show_answer_on_page(),
            Forward::Repeat => self.repeat_missed(),
            Forward::EndPlan => self.panel = Some(Panel::Plan),
            Forward::End => {}
        }
        Ok(())
    }

    /// Whether a step belongs to the lesson or the plan. In free play, and after the last lesson, it
    /// belongs to the run.
    pub(crate) fn is_step_led(&self) -> bool {
        self.panel == Some(Panel::Plan)
            || (self.is_back_led() && self.forward() != Some(Forward::End))
    }

    /// Whether a step back is the lesson's or the plan's.
    pub(crate) fn is_back_led(&self) -> bool {
        self.is_led() || self.panel == Some(Panel::Plan)
    }

    /// Whether something leads back: to before the latest step, to the lesson before, to the plan.
    #[must_use]
    pub fn has_backward(&self) -> bool {
        let is_planned = |it: &Reading| self.curriculum.plan.contains(&it.lesson.slug);
        let has_before = |it: &Reading| self.curriculum.before(&it.lesson.slug).is_some();
        match self.panel {
            Some(Panel::Plan) => self.planned_reading().is_some_and(Reading::has_begun),
            _ if !self.is_led() => false,
            _ => {
                self.lesson_has_previous()
                    || self.reading().is_some_and(|it| is_planned(it) || has_before(it))
            }
        }
    }

    /// Takes back what leading on did last.
    pub(crate) fn go_backward(&mut self) -> Result<(), Notice> {
        let leads_back = self.has_backward();
        if self.panel == Some(Panel::Plan) {
            if leads_back {
                self.close_plan();
            }
            return Ok(());
        }
        if self.reading().is_some_and(|reading| !reading.shut) && self.is_off_the_path() {
            return self.return_to_lesson();
        }
        if !self.is_led() {
            return self.back();
        }
        let slug = self.reading().map(|reading| reading.lesson.slug.clone()).unwrap_or_default();
        if self.lesson_has_previous() || self.curriculum.before(&slug).is_some() {
            self.step_back_in_lesson()
        } else if leads_back {
            self.panel = Some(Panel::Plan);
            Ok(())
        } else {
            Err(Notice::NothingBefore)
        }
    }

    /// The lesson before this one, at its end.
    pub(super) fn open_lesson_before(&mut self) -> Result<(), Notice> {
        let reading = self.reading().ok_or(Notice::NothingBefore)?;
        let before = self.curriculum.before(&reading.lesson.slug).cloned();
        self.open_lesson(&before.ok_or(Notice::NothingBefore)?, usize::MAX)
    }

    fn close_plan(&mut self) {
        self.panel.take_if(|panel| *panel == Panel::Plan);
    }
}
