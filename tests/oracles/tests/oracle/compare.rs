//! Compares a cluster of our servers with a cluster of raft-rs servers after both ran the same
//! actions.

use super::driver::Driver;
use super::node::View;
use super::ours::Ours;
use super::schedule::{Action, Order};
use super::theirs::Theirs;

/// One cluster in both implementations, side by side.
pub struct Pair {
    ours: Driver<Ours>,
    theirs: Driver<Theirs>,
    /// Each server's term before the current action.
    terms: Vec<u64>,
    /// Counts of the cases compared so far.
    pub coverage: Coverage,
}

/// Coverage counters for a comparison.
#[derive(Clone, Copy, Default, Debug)]
pub struct Coverage {
    pub elections: usize,
    pub late: usize,
    pub divergences: usize,
    pub committed: usize,
    pub timers: usize,
}

impl Pair {
    pub fn new(servers: usize, one_by_one: bool) -> Self {
        Self {
            ours: Driver::new(servers, one_by_one),
            theirs: Driver::new(servers, one_by_one),
            terms: vec![0; servers],
            coverage: Coverage::default(),
        }
    }

    /// Applies the action to both clusters and compares them.
    pub fn apply(&mut self, action: &Action) {
        self.ours.clear_timer_flag();
        self.theirs.clear_timer_flag();
        self.ours.apply(action);
        self.theirs.apply(action);
        let (ours, theirs) = (self.ours.views(), self.theirs.views());
        for (slot, (ours, theirs)) in ours.iter().zip(&theirs).enumerate() {
            self.compare_server(slot + 1, ours, theirs);
        }
        assert_eq!(self.ours.late(), self.theirs.late(), "delayed vote requests and votes");
        if action.settled_in().is_some() {
            self.compare_followers(&ours, &theirs);
        }
        self.record_coverage(&ours);
        self.terms = ours.iter().map(|view| view.term).collect();
    }

    /// Ends all faults, elects a leader that all servers can follow, and sends heartbeats.
    pub fn recover(&mut self) {
        self.apply(&Action::Heal);
        (0..self.terms.len()).for_each(|target| self.apply(&Action::Restart { target }));
        for best in [|view: &View| (view.term, 0), last] {
            if !self.newest_term_has_leader() {
                let views = self.ours.views();
                let server = (0..views.len()).max_by_key(|&slot| best(&views[slot]));
                self.apply(&Action::elect(server.expect("there are servers")));
            }
        }
        assert!(self.newest_term_has_leader(), "the most up-to-date server wins");
        self.apply(&Action::Settle { order: Order::by_number() });
        self.compare_all();
    }

    fn newest_term_has_leader(&self) -> bool {
        self.ours.views().iter().max_by_key(|view| (view.term, view.leads)).is_some_and(|v| v.leads)
    }

    /// Compares the parts of a server's state that must be equal whenever no message is in flight.
    fn compare_server(&mut self, id: usize, ours: &View, theirs: &View) {
        let core_state =
            |view: &View| (view.leads, view.term, view.vote, view.leader, view.log.clone());
        assert_eq!(core_state(ours), core_state(theirs), "S{id}: leads, term, vote, leader, log");
        if ours.leads {
            assert_eq!(ours.matches, theirs.matches, "S{id}: matchIndex of its followers");
            compare_commit(id, ours, theirs);
        }
        // raft-rs also resets its timer on a term change, when a majority denies its vote requests,
        // and when a candidate repeats a request that it has already granted. Ours does not (§5.5),
        // so skip those cases.
        let may_have_voted_again = ours.vote.is_some() && !ours.timer_started;
        let is_follower = !ours.leads && !ours.is_candidate && self.ours.is_up(id);
        if ours.term == self.terms[id - 1] && is_follower && !may_have_voted_again {
            assert_eq!(ours.timer_started, theirs.timer_started, "S{id}: its timer started");
            self.coverage.timers += usize::from(ours.timer_started);
        }
    }

    /// Compares the committed and applied entries after a round of heartbeats. This covers each
    /// leader that has committed an entry of its own term, and the followers that it can reach.
    fn compare_followers(&self, ours: &[View], theirs: &[View]) {
        let ids = || (1..=ours.len()).filter(|&id| self.ours.is_up(id));
        for leader in ids().filter(|&id| ours[id - 1].leads && has_committed(&ours[id - 1])) {
            let in_its_term = |&id: &usize| ours[id - 1].term == ours[leader - 1].term;
            for id in ids().filter(|&id| self.ours.are_connected(leader, id)).filter(in_its_term) {
                let (view, their_view) = (&ours[id - 1], &theirs[id - 1]);
                assert_eq!(view.leader, Some(leader), "S{id} knows the leader");
                let replicated = |view: &View| (view.commit, view.applied.clone());
                assert_eq!(replicated(view), replicated(their_view), "S{id}: commit, applied");
            }
        }
    }

    /// Checks that every server has committed and applied the same log.
    fn compare_all(&self) {
        let (ours, theirs) = (self.ours.views(), self.theirs.views());
        for (view, their_view) in ours.iter().zip(&theirs) {
            assert_eq!(view.log, ours[0].log, "all logs are equal");
            assert_eq!(view.commit, view.log.len() as u64, "every entry is committed");
            assert_eq!((view.commit, &view.applied), (their_view.commit, &their_view.applied));
        }
    }

    fn record_coverage(&mut self, ours: &[View]) {
        let new = |(view, term): (&View, &u64)| view.leads && view.term > *term;
        self.coverage.elections += ours.iter().zip(&self.terms).filter(|&pair| new(pair)).count();
        self.coverage.late = self.coverage.late.max(self.ours.late().len());
        let conflict = |a: &View, b: &View| a.log.iter().zip(&b.log).any(|(a, b)| a != b);
        let diverged = ours.iter().any(|a| ours.iter().any(|b| conflict(a, b)));
        self.coverage.divergences += usize::from(diverged);
        let commits = ours.iter().map(|view| view.commit as usize);
        self.coverage.committed = self.coverage.committed.max(commits.max().unwrap_or(0));
    }
}

/// Returns the term and index of the last entry.
fn last(view: &View) -> (u64, usize) {
    (view.log.last().map_or(0, |entry| entry.0), view.log.len())
}

/// Compares a leader's commit index. Until a leader commits an entry of its own term, it keeps the
/// commit index that it had as a follower. That index may be higher in raft-rs, whose followers
/// learn of commits earlier.
fn compare_commit(id: usize, ours: &View, theirs: &View) {
    if has_committed(ours) || has_committed(theirs) {
        assert_eq!(ours.commit, theirs.commit, "S{id}: commit index of a leader");
    } else {
        assert!(ours.commit <= theirs.commit, "S{id}: commit index of a new leader");
    }
}

/// Returns whether a leader has committed an entry of its own term.
fn has_committed(leader: &View) -> bool {
    let slot = (leader.commit as usize).checked_sub(1);
    slot.and_then(|slot| leader.log.get(slot)).is_some_and(|entry| entry.0 == leader.term)
}
