//! The former names of renamed items. They keep existing programs compiling.

use cluster::{Cluster, Command, Envelope, Event};
use raft::{Message, Micros};

use crate::{
    Conditions, Error, Field, Instruction, MessageFilter, Runner, Sentence, Setting, Statement,
};

#[doc(hidden)]
#[deprecated(note = "use `MessageOp`")]
pub use crate::MessageOp as NoteAct;

#[doc(hidden)]
#[deprecated(note = "use `MessageFilter`")]
pub type NoteFilter = crate::MessageFilter;

#[doc(hidden)]
#[deprecated(note = "use `ActionKind`")]
pub use crate::ActionKind as ActKind;

#[doc(hidden)]
#[deprecated(note = "use `ActionLimits`")]
pub type ActLimits = crate::ActionLimits;

#[doc(hidden)]
#[deprecated(note = "use `ActionCounts`")]
pub use crate::ActionCounts as ActCounts;

#[doc(hidden)]
#[deprecated(note = "use `AppliedChange`")]
pub use crate::AppliedChange as Played;

#[doc(hidden)]
#[deprecated(note = "use `work_cost`")]
pub fn work(cluster: &Cluster, events: &[Event]) -> usize {
    crate::work_cost(cluster, events)
}

#[doc(hidden)]
#[deprecated(note = "use `parse_stages`")]
pub fn parse_course(text: &str) -> Result<Vec<Conditions>, Sentence> {
    crate::parse_stages(text)
}

pub(crate) mod commands {
    use super::*;

    #[doc(hidden)]
    #[deprecated(note = "use `undo_label`")]
    #[must_use]
    pub fn undo_words(command: &Command) -> Sentence {
        crate::commands::undo_label(command)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `task_text`")]
    #[must_use]
    pub fn task_words(commands: &[Command]) -> Option<Sentence> {
        crate::commands::task_text(commands)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `button_label`")]
    #[must_use]
    pub fn button_words(command: &Command) -> Option<Sentence> {
        crate::commands::button_label(command)
    }
}

pub(crate) mod transcript {
    use super::*;

    #[doc(hidden)]
    #[deprecated(note = "use `event_text`")]
    #[must_use]
    pub fn words(event: &Event) -> String {
        crate::transcript::event_text(event)
    }
}

impl Conditions {
    #[doc(hidden)]
    #[deprecated(note = "use `next_deadline`")]
    #[must_use]
    pub fn next_moment(&self, cluster: &Cluster) -> Option<Micros> {
        self.next_deadline(cluster)
    }
}

impl Field {
    #[doc(hidden)]
    #[deprecated(note = "use `all_match`")]
    #[must_use]
    pub fn are_said_by(expected: &[Self], message: &Message) -> bool {
        Self::all_match(expected, message)
    }
}

impl Instruction {
    #[doc(hidden)]
    #[deprecated(note = "use `is_setup`")]
    #[must_use]
    pub fn sets_the_stage(&self) -> bool {
        self.is_setup()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `starts_simulation`")]
    #[must_use]
    pub fn begins(&self) -> bool {
        self.starts_simulation()
    }
}

impl MessageFilter {
    #[doc(hidden)]
    #[deprecated(note = "use `matches`")]
    #[must_use]
    pub fn fits(&self, envelope: &Envelope) -> bool {
        self.matches(envelope)
    }
}

impl Runner {
    #[doc(hidden)]
    #[deprecated(note = "use `check_reachable`")]
    pub fn check_table(&self) -> Result<(), Sentence> {
        self.check_reachable()
    }
}

impl Setting {
    #[doc(hidden)]
    #[deprecated(note = "use `is_omitted`")]
    #[must_use]
    pub fn goes_without_saying(self) -> bool {
        self.is_omitted()
    }
}

impl Statement {
    #[doc(hidden)]
    #[deprecated(note = "use `for_display`")]
    #[must_use]
    pub fn to_read(number: usize, command: Instruction) -> Self {
        Self::for_display(number, command)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `check_reachable`")]
    pub fn check_table(&self, runner: &Runner) -> Result<(), Error> {
        self.check_reachable(runner)
    }
}
