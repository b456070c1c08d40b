//! The former names of renamed items. They keep existing programs compiling.

use std::rc::Rc;

use raft::{
    BrokenRules, ClientSession, Index, Log, Micros, Server, ServerId, ServerSet, StepEvent,
};

use crate::history::{Bookmark, Branch, BranchId, Fork, History, Run, RunError, TimedCommand};
use crate::{Cluster, Command, Envelope, Event, Node, Safety, Settings, StartingState, Violation};

#[doc(hidden)]
#[deprecated(note = "use `DiskEvent`")]
pub use crate::DiskEvent as DiskNews;

#[doc(hidden)]
#[deprecated(note = "use `ReadEvent`")]
pub use crate::ReadEvent as ReadNews;

#[doc(hidden)]
#[deprecated(note = "use `ProcessState`")]
pub use crate::ProcessState as Head;

#[doc(hidden)]
#[deprecated(note = "use `LogPrefix`")]
pub type Held = crate::LogPrefix;

#[doc(hidden)]
#[deprecated(note = "use `SafetySummary`")]
pub type SafetyAccount = crate::SafetySummary;

#[doc(hidden)]
#[deprecated(note = "use `PendingWrite`")]
pub use crate::PendingWrite as Unwritten;

#[doc(hidden)]
#[deprecated(note = "use `MAX_START_ID`")]
pub const MAX_COUNTED: u64 = crate::MAX_START_ID;

#[doc(hidden)]
#[deprecated(note = "use `DEFAULT_FAULT_PERCENT`")]
pub const USUAL_TROUBLE: u8 = crate::DEFAULT_FAULT_PERCENT;

#[doc(hidden)]
#[deprecated(note = "use `next_fault_at`")]
#[must_use]
pub fn next_trouble_at(now: Micros) -> Micros {
    crate::next_fault_at(now)
}

#[doc(hidden)]
#[deprecated(note = "use `overrides_stickiness`")]
#[must_use]
pub fn is_forced_election_heeded<'a>(
    nodes: impl Iterator<Item = &'a Node> + Clone,
    id: ServerId,
    broken: BrokenRules,
) -> bool {
    crate::overrides_stickiness(nodes, id, broken)
}

pub(crate) mod history {
    use super::*;

    #[doc(hidden)]
    #[deprecated(note = "use `TimedCommand`")]
    pub type Act = crate::history::TimedCommand;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_COMMANDS`")]
    pub const MAX_ACTS: usize = crate::history::MAX_COMMANDS;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_CACHED_BRANCHES`")]
    pub const MAX_AWAKE: usize = crate::history::MAX_CACHED_BRANCHES;

    #[doc(hidden)]
    #[deprecated(note = "use `servers_involved`")]
    #[must_use]
    pub fn concerned(event: &Event) -> ServerSet {
        crate::history::servers_involved(event)
    }
}

impl Branch {
    #[doc(hidden)]
    #[deprecated(note = "use `commands`")]
    #[must_use]
    pub fn acts(&self) -> &[TimedCommand] {
        self.commands()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_command`")]
    #[must_use]
    pub fn is_act(&self, position: u64) -> bool {
        self.is_command(position)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `position_at`")]
    #[must_use]
    pub fn place_at(&self, time: Micros) -> u64 {
        self.position_at(time)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `empty_run`")]
    #[must_use]
    pub fn unplayed(&self) -> Run {
        self.empty_run()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_continuation`")]
    #[must_use]
    pub fn goes_on(&self) -> bool {
        self.is_continuation()
    }
}

impl Cluster {
    #[doc(hidden)]
    #[deprecated(note = "use `next_fault`")]
    #[must_use]
    pub fn trouble(&self, percent: u8) -> Option<Command> {
        self.next_fault(percent)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `next_repair`")]
    #[must_use]
    pub fn mending(&self) -> Option<Command> {
        self.next_repair()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_blocked`")]
    #[must_use]
    pub fn waits(&self, envelope: &Envelope) -> bool {
        self.is_blocked(envelope)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `for_inspection`")]
    #[must_use]
    pub fn picture(
        settings: Settings,
        nodes: Vec<Node>,
        safety: Safety,
        violation: Option<Violation>,
    ) -> Self {
        Self::for_inspection(settings, nodes, safety, violation)
    }
}

impl History {
    #[doc(hidden)]
    #[deprecated(note = "use `check_capacity`")]
    pub fn check_room(
        &self,
        position: u64,
        before: &Cluster,
        command: &Command,
    ) -> Result<(), RunError> {
        self.check_capacity(position, before, command)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `follow_on_new_branch`")]
    pub fn follow_beside(&mut self, run: &Run) -> Result<u64, RunError> {
        self.follow_on_new_branch(run)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `continue_from`")]
    pub fn go_on_from(&mut self, settings: Settings, start: StartingState) -> Result<(), RunError> {
        self.continue_from(settings, start)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `from_stored`")]
    pub fn of_kept(
        origin: (BranchId, Option<Fork>),
        run: &Run,
        name: Option<Rc<str>>,
        bookmarks: Vec<Bookmark>,
    ) -> Result<Self, RunError> {
        Self::from_stored(origin, run, name, bookmarks)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `merge`")]
    pub fn take_in(&mut self, other: &Self) {
        self.merge(other)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `switch_to`")]
    pub fn look_at(&mut self, id: BranchId) -> bool {
        self.switch_to(id)
    }
}

impl Run {
    #[doc(hidden)]
    #[deprecated(note = "use `emptied`")]
    #[must_use]
    pub fn unplayed(&self) -> Self {
        self.emptied()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `setup_events`")]
    pub fn stage(&self) -> Result<Vec<Event>, RunError> {
        self.setup_events()
    }
}

impl Safety {
    #[doc(hidden)]
    #[deprecated(note = "use `command_indexes`")]
    pub fn places_of_commands(&self) -> impl Iterator<Item = (ClientSession, Index)> {
        self.command_indexes()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_affected_by`")]
    pub fn is_moved_by(server: &Server, events: &[StepEvent]) -> bool {
        Self::is_affected_by(server, events)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `observe_crash`")]
    pub fn follow_lost_log(&mut self, server: ServerId, log: &Log) -> Result<(), Violation> {
        self.observe_crash(server, log)
    }
}
