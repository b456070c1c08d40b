//! This browser tab's role in a room. A *room* is a session in which a presenter shares a
//! simulation with participants.
//!
//! The presenter may have several tabs open. One of them *conducts* the room, which means that it
//! drives the simulation. The others are on *standby*. A tab on standby mirrors the conducting tab,
//! and queues the user's actions until it takes over. The protocol between the tabs is in
//! [`sync`](crate::sync).

mod keys;
mod queued_action;

use std::rc::Rc;

use raft::Micros;

pub(crate) use self::keys::{AfterLesson, LeftPage, game_of};
pub use self::keys::{RoomKeys, RoomStep};
pub(crate) use self::queued_action::QueuedAction;

/// The maximum number of queued actions. Without a limit, a presenter who keeps clicking while
/// disconnected would flood the room after reconnecting.
const MAX_QUEUED: usize = 50;

/// This tab's role in a room: whether it follows the presenter, and whether it is on standby. `S`
/// is the type of the whole state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RoomRole<S> {
    /// The virtual time and the position that the presenter has reached.
    presenter: Option<(Micros, u64)>,
    /// Whether a lesson has produced the run up to that position.
    is_presenter_in_lesson: bool,
    /// The part of that run for which the presenter's lesson shows no caption.
    pub(crate) uncaptioned: Uncaptioned,
    standby: Option<Rc<Standby<S>>>,
    /// The state in which a second device shows an answer. It waits until the host has accepted the reveal.
    pub(crate) pending_reveal: Option<Rc<S>>,
    pub(crate) keys: RoomKeys,
}

/// The part of a mirrored run for which the presenter's lesson shows no caption.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Uncaptioned {
    Nothing,
    /// The setup of the lesson's page, which ends at this position.
    Setup(u64),
    /// All of it, because the lesson is a story, which has only one voice.
    Story,
}

/// The state that a presenter's tab keeps while another tab conducts the room.
#[derive(Clone, Debug)]
struct Standby<S> {
    /// The actions that will run, in order, once this tab takes over.
    queue: Vec<QueuedAction<S>>,
    /// Whether the conducting tab's run has diverged from its lesson.
    has_left_lesson: bool,
}

/// Comparing the lengths is enough, because a queue only grows until it is emptied.
impl<S> PartialEq for Standby<S> {
    fn eq(&self, other: &Self) -> bool {
        (self.queue.len(), self.has_left_lesson) == (other.queue.len(), other.has_left_lesson)
    }
}

impl<S> Eq for Standby<S> {}

impl<S> Default for RoomRole<S> {
    fn default() -> Self {
        Self {
            presenter: None,
            is_presenter_in_lesson: false,
            uncaptioned: Uncaptioned::Nothing,
            standby: None,
            pending_reveal: None,
            keys: RoomKeys::default(),
        }
    }
}

impl<S: Clone> RoomRole<S> {
    /// Returns the virtual time that the presenter has reached, or `None` if this tab is not
    /// following a presenter.
    #[must_use]
    pub fn presenter_time(&self) -> Option<Micros> {
        self.presenter.map(|(time, _)| time)
    }

    /// Returns the position that the presenter has reached, if this tab follows one.
    pub(crate) fn presenter_position(&self) -> Option<u64> {
        self.presenter.map(|(_, position)| position)
    }

    /// Returns whether this tab is on standby, which means that another of the presenter's tabs
    /// conducts the room.
    pub(crate) fn is_standby(&self) -> bool {
        self.standby.is_some()
    }

    /// Returns whether actions are waiting for this tab to take over.
    #[must_use]
    pub fn wants_to_conduct(&self) -> bool {
        self.last_queued().is_some()
    }

    pub(crate) fn last_queued(&self) -> Option<&QueuedAction<S>> {
        self.standby.as_ref()?.queue.last()
    }

    /// Returns whether the conducting tab's run has diverged from its lesson, or `None` if this tab
    /// is not on standby.
    pub(crate) fn conductor_left_lesson(&self) -> Option<bool> {
        self.standby.as_ref().map(|standby| standby.has_left_lesson)
    }

    /// Records the point that the presenter has reached. Returns whether this tab was
    /// already following the presenter.
    pub(crate) fn follow_until(&mut self, at: Micros, position: u64) -> bool {
        self.presenter.replace((at, position)).is_some()
    }

    /// Returns whether this tab shows a run that the presenter's lesson has produced.
    pub(crate) fn mirrors_lesson(&self) -> bool {
        self.presenter.is_some() && self.is_presenter_in_lesson
    }

    pub(crate) fn set_mirrors_lesson(&mut self, is_in_lesson: bool) {
        self.is_presenter_in_lesson = is_in_lesson;
    }

    pub(crate) fn stop_following(&mut self) {
        self.presenter = None;
    }

    pub(crate) fn enter_standby(&mut self) {
        self.standby
            .get_or_insert_with(|| Rc::new(Standby { queue: Vec::new(), has_left_lesson: false }));
    }

    /// Takes this tab off standby and returns the queued actions.
    pub(crate) fn leave_standby(&mut self) -> Vec<QueuedAction<S>> {
        self.standby.take().map_or_default(|standby| standby.queue.clone())
    }

    pub(crate) fn enqueue(&mut self, action: QueuedAction<S>) {
        if let Some(standby) = self.standby_mut()
            && standby.queue.len() < MAX_QUEUED
        {
            standby.queue.push(action);
        }
    }

    pub(crate) fn clear_queue(&mut self) {
        if let Some(standby) = self.standby_mut() {
            standby.queue.clear();
        }
    }

    pub(crate) fn set_conductor_left_lesson(&mut self, has_left: bool) {
        if let Some(standby) = self.standby_mut() {
            standby.has_left_lesson = has_left;
        }
    }

    fn standby_mut(&mut self) -> Option<&mut Standby<S>> {
        self.standby.as_mut().map(Rc::make_mut)
    }
}
