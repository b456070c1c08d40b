//! The activity at the table: one at a time.

use std::rc::Rc;

use cluster::{Command, EnvelopeId};
use raft::Micros;

use super::seat::Asked;
use super::{AppState, Panel};

/// The activity at the table. Whatever begins ends what went on before.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Activity {
    /// The clock runs, and what is due happens by itself.
    Playing,
    /// The clock stands until a person does something.
    Standing {
        /// Whether it runs again as soon as the notes are let go.
        resumes: bool,
    },
    /// The clock stands as long as the moment is shared, and runs on when the panel is closed.
    Sharing,
    /// A step is shown as motion, and then taken.
    Stepping {
        /// The motion.
        animation: StepAnimation,
        /// Whether the clock ran before, and will again.
        resumes: bool,
    },
    /// Something has stopped at a seat, and the reader is asked what the server does.
    Asking {
        /// The questions, and the answers so far.
        asked: Rc<Asked>,
        /// Whether the clock ran before, and will again.
        resumes: bool,
    },
}

/// A step that is being shown before it is taken: the clock runs up to it, or, while the clock
/// stands, a note is handed over.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepAnimation {
    /// Tells one animation from the next.
    pub number: u64,
    /// The step that is taken at its end.
    pub step: PendingStep,
    /// Virtual time at its end.
    pub until: Micros,
    /// The note that is handed over while the clock stands.
    pub note: Option<EnvelopeId>,
}

/// A person's step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PendingStep {
    /// This command.
    Command(Command),
    /// The next line of the script.
    Line,
    /// The step that came next the last time.
    Follow,
    /// The next line of the lesson.
    Lesson,
}

impl Activity {
    /// Whether the clock runs, or will once what goes on is over.
    pub(super) fn resumes(&self) -> bool {
        match self {
            Self::Playing => true,
            Self::Sharing => false,
            Self::Standing { resumes }
            | Self::Stepping { resumes, .. }
            | Self::Asking { resumes, .. } => *resumes,
        }
    }
}

impl AppState {
    /// Whether the clock runs, but for a step that is being shown.
    #[must_use]
    pub fn is_playing(&self) -> bool {
        match self.activity {
            Activity::Playing => true,
            Activity::Stepping { resumes, .. } => resumes && !self.is_holding(),
            Activity::Standing { .. } | Activity::Sharing | Activity::Asking { .. } => false,
        }
    }

    /// The step that is being shown.
    #[must_use]
    pub fn animation(&self) -> Option<&StepAnimation> {
        match &self.activity {
            Activity::Stepping { animation, .. } => Some(animation),
            _ => None,
        }
    }

    /// The questions of the seat that something has stopped at, if something has.
    #[must_use]
    pub fn asked(&self) -> Option<&Rc<Asked>> {
        match &self.activity {
            Activity::Asking { asked, .. } => Some(asked),
            _ => None,
        }
    }

    /// The clock runs, if `resumes` and nothing forbids it: where the notes are held it runs when
    /// they are let go.
    pub(super) fn resume_if(&mut self, resumes: bool) {
        let runs = resumes && !self.is_holding() && self.cluster.violation().is_none();
        self.activity = if runs {
            Activity::Playing
        } else {
            Activity::Standing { resumes: resumes && self.is_holding() }
        };
    }

    /// The clock stands, and doesn't go on by itself.
    pub(super) fn stop(&mut self) {
        match &mut self.activity {
            Activity::Playing | Activity::Sharing => {
                self.activity = Activity::Standing { resumes: false };
            }
            Activity::Standing { resumes }
            | Activity::Stepping { resumes, .. }
            | Activity::Asking { resumes, .. } => *resumes = false,
        }
    }

    /// The clock stands while the moment is shared. A step that is being shown belongs to it.
    pub(super) fn share_moment(&mut self) {
        if self.animation().is_some() {
            self.settle_animation();
        }
        if self.activity == Activity::Playing {
            self.activity = Activity::Sharing;
        }
    }

    /// The run goes on as before the moment was shared, unless somebody has stopped it since.
    pub(super) fn end_sharing(&mut self) {
        if self.activity == Activity::Sharing && self.panel != Some(Panel::Share) {
            self.resume_if(true);
        }
    }

    /// The clock stands, and goes on by itself once it can, or does not.
    pub(super) fn resume_later(&mut self, will: bool) {
        if let Activity::Standing { resumes } | Activity::Asking { resumes, .. } =
            &mut self.activity
        {
            *resumes = will;
        }
    }

    /// Ends the step that is being shown, if one is. It has not been taken.
    pub(super) fn take_animation(&mut self) -> Option<StepAnimation> {
        let Activity::Stepping { animation, resumes } = &self.activity else {
            return None;
        };
        let (animation, resumes) = (animation.clone(), *resumes);
        self.resume_if(resumes);
        Some(animation)
    }

    /// Ends the question that is open, if one is: the clock stands. Returns whether it ran before
    /// as well.
    pub(super) fn take_question(&mut self) -> Option<(Rc<Asked>, bool)> {
        let Activity::Asking { asked, resumes } = &self.activity else {
            return None;
        };
        let (asked, resumes) = (asked.clone(), *resumes);
        self.activity = Activity::Standing { resumes: resumes && self.is_holding() };
        Some((asked, resumes))
    }
}
