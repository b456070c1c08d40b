//! Going through what happened: back, to any moment, to other futures.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::Mode;
use cluster::history::{Branch, BranchId, Mark, MarkKind, Moment};
use raft::{Micros, ServerId};

use super::clock::{at_time, in_mode};
use super::undo::{PageBefore, UndoLabel};
use super::{AppState, Notice, RECENT_MOMENTS, TravelAction};

/// How many more moments are at hand after each move of a slow hand.
const MOMENTS_PER_MOVE: usize = 24;

/// The goal of a jump.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Goal {
    /// Something that is about this server.
    EventOf(ServerId),
    /// A server stands for election, or wins.
    Election,
    /// A leader commits.
    Commit,
    /// A property falls.
    Violation,
}

/// A place in the runs, to be returned to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct RunPosition {
    pub(super) branch: BranchId,
    pub(super) place: u64,
    pub(super) at: Micros,
    pub(super) mode: Mode,
}

impl AppState {
    pub(super) fn travel_action(&mut self, action: TravelAction) -> Result<(), Notice> {
        match action {
            TravelAction::Back if self.is_back_led() => self.go_backward(),
            TravelAction::Back => self.back(),
            TravelAction::Undo => self.undo(),
            TravelAction::Redo => self.redo(),
            TravelAction::Seek(place) => self.seek_here(place),
            TravelAction::SeekTime(time) => self.seek_time(time),
            TravelAction::Jump(goal, forward) => self.jump(goal, forward),
            TravelAction::WhatIf(place, rule) => self.what_if(place, rule),
        }
    }

    /// The table as it was before the latest moment, or before the line of a script that ended
    /// there; the clock stands there, in the mode that was chosen since.
    pub(super) fn back(&mut self) -> Result<(), Notice> {
        self.stop();
        if self.take_animation().is_some() || self.back_at_seat() {
            return Ok(());
        }
        let line_start = self.programs.line_start(self.history.branch().id(), self.place);
        let start = line_start.or_else(|| self.place.checked_sub(1));
        let start = start.ok_or(Notice::NothingBefore)?;
        while self.place > start && self.back_by_a_moment() {}
        self.selected_note = None;
        Ok(())
    }

    /// Whether there was a moment to go back by.
    pub(super) fn back_by_a_moment(&mut self) -> bool {
        if self.past.is_empty() {
            self.past = self.moments_before(self.place);
        }
        let Some(moment) = Rc::make_mut(&mut self.past).pop_back() else {
            return false;
        };
        self.cluster = in_mode(&moment.before, self.cluster.mode());
        self.place = moment.place;
        // What somebody did is taken back: it doesn't come again by itself.
        if self.history.branch().is_act(self.place) {
            self.leave_future();
        }
        if self.past.len() * 2 < RECENT_MOMENTS && self.past.len() < self.place as usize {
            self.past = self.moments_before(self.place);
        }
        true
    }

    /// From here on things go their own way. What came here the last time stays, on its branch.
    pub(super) fn leave_future(&mut self) {
        self.change_history(|history, place| history.fork(place));
    }

    /// The notice that the page has gone its own way since `before`. A lesson does so all the time,
    /// and says itself what happens.
    pub(super) fn new_future(&self, before: &PageBefore) -> Option<Notice> {
        let begun = self.history.branch();
        let fork = begun.fork().filter(|fork| fork.branch == before.branch())?;
        let is_led = self.reading().is_some() && !self.is_off_the_path();
        if self.history.is_detached() || is_led {
            return None;
        }
        let kept = self.history.get(fork.branch)?.clone();
        Some(Notice::NewFuture { begun: begun.clone(), kept })
    }

    pub(super) fn moments_before(&self, place: u64) -> Rc<VecDeque<Rc<Moment>>> {
        let first = place.saturating_sub(RECENT_MOMENTS as u64);
        Rc::new(self.history.branch().moments(first..place).into())
    }

    /// The table as it was after so many moments; the clock stands.
    pub(super) fn seek(&mut self, place: u64) -> Result<(), Notice> {
        // What is at hand may be of another run.
        self.past = Rc::default();
        self.seek_here(place)
    }

    /// Like `seek`, within the run whose moments are cached: those still among the latest are
    /// reused, and with them all that the page derived from them. Dragging on the tape seeks many
    /// times a second.
    fn seek_here(&mut self, place: u64) -> Result<(), Notice> {
        self.stop();
        self.take_animation();
        self.leave_show();
        self.selected_note = None;
        let branch = self.history.branch();
        let place = place.min(branch.len());
        // A hand is unsteady: one short move among long ones must not make the notes flash up.
        let momentum = if self.is_scrubbing { self.leap / 2 } else { 0 };
        (self.leap, self.place) = (self.place.abs_diff(place).max(momentum), place);
        let first = self.place.saturating_sub(self.moments_wanted() as u64);
        let at_hand_from = self.past.front().map_or(u64::MAX, |moment| moment.place);
        let at_hand = |place: u64| {
            let nth = place.checked_sub(at_hand_from)?;
            self.past.get(nth as usize).cloned()
        };
        let (past, cluster) = branch.replay(first..self.place, at_hand);
        self.past = Rc::new(past.into());
        self.cluster = cluster;
        Ok(())
    }

    /// How many moments a seek brings to hand. Each costs a copy of the cluster: a hand that races gets
    /// the latest only, and the others little by little as it slows down.
    fn moments_wanted(&self) -> usize {
        if self.hand_races() {
            1
        } else if self.is_scrubbing {
            (self.past.len() + MOMENTS_PER_MOVE).min(RECENT_MOMENTS)
        } else {
            RECENT_MOMENTS
        }
    }

    /// A hand goes through time, or rests: then all the latest moments are at hand again.
    pub(super) fn scrub(&mut self, scrubs: bool) {
        if self.is_scrubbing && !scrubs {
            self.past = self.moments_before(self.place);
        }
        self.is_scrubbing = scrubs;
    }

    fn seek_time(&mut self, time: Micros) -> Result<(), Notice> {
        self.seek_here(self.history.branch().place_at(time))?;
        if !self.is_at_end() {
            self.cluster = at_time(&self.cluster, time);
        }
        Ok(())
    }

    /// Where a jump would go.
    #[must_use]
    pub fn goal(&self, goal: Goal, forward: bool) -> Option<u64> {
        goal_from(self.history.branch(), self.place, goal, forward)
    }

    fn jump(&mut self, goal: Goal, forward: bool) -> Result<(), Notice> {
        let place = self.goal(goal, forward).ok_or(Notice::NoSuchMoment)?;
        self.seek_here(place)
    }

    pub(super) fn look_at(&mut self, branch: BranchId) -> Result<(), Notice> {
        if branch == self.history.branch().id() {
            return Ok(());
        }
        self.settle_animation();
        let position = self.position();
        if Rc::make_mut(&mut self.history).look_at(branch) {
            self.can_go_back_to(position, UndoLabel::LookedAt);
            self.seek(u64::MAX)?;
        }
        Ok(())
    }

    /// Where the page is. A branch that has nothing of its own yet is the one that it left.
    pub(super) fn position(&self) -> RunPosition {
        let branch = self.history.branch();
        let left = branch.fork().filter(|_| self.history.is_detached());
        RunPosition {
            branch: left.map_or(branch.id(), |fork| fork.branch),
            place: self.place,
            at: self.cluster.now(),
            mode: self.cluster.mode(),
        }
    }

    /// The table as it was there; the clock stands. Nothing, if the branch is gone. Whether it is
    /// there.
    pub(super) fn return_to(&mut self, position: &RunPosition) -> bool {
        if !Rc::make_mut(&mut self.history).look_at(position.branch) {
            return false;
        }
        // A place of the branch can always be gone to.
        let _ = self.seek(position.place);
        self.cluster = in_mode(&at_time(&self.cluster, position.at), position.mode);
        true
    }
}

/// Where a jump from a place of a run would go.
#[must_use]
pub fn goal_from(branch: &Branch, place: u64, goal: Goal, forward: bool) -> Option<u64> {
    let found = match goal {
        Goal::EventOf(server) => return branch.event_of(server, place, forward),
        _ if forward => branch.marks_after(place).find(|mark| is_of(goal, mark)),
        _ => branch.marks_before(place).rfind(|mark| is_of(goal, mark)),
    };
    found.map(|mark| mark.place)
}

fn is_of(goal: Goal, mark: &Mark) -> bool {
    match mark.kind {
        MarkKind::Stood(..) | MarkKind::Elected(..) | MarkKind::SplittingVote(_) => {
            goal == Goal::Election
        }
        MarkKind::Committed(..) => goal == Goal::Commit,
        MarkKind::Violated(_) => goal == Goal::Violation,
        _ => false,
    }
}
