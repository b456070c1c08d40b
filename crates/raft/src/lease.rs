//! Reads by the clock (dissertation §6.4.1): a leader that a majority has confirmed a moment ago need not
//! ask again, as nobody else is elected so soon.
//!
//! This holds as long as all clocks run at the same speed and no server that recently heard from a
//! leader helps to elect another. Such a server ignores candidates (leader stickiness, §6), and does
//! not win an election itself, because its own vote counts too. The only exception is a leadership
//! transfer, for which the leader gives up its lease first.

use super::server::Server;
use super::state::Lease;
use super::types::Micros;

impl Server {
    /// §6.4.1: until when the leader need not ask; `None` if it has to.
    #[must_use]
    pub fn lease_ends_at(&self, now: Micros) -> Option<Micros> {
        let Lease::Since(began_at) = self.volatile.role.as_leader()?.lease else {
            return None;
        };
        let ends_at = began_at + self.config.election_timeout_min_us;
        (self.config.lease && now < ends_at).then_some(ends_at)
    }

    /// §6.4.1: a majority has answered in a round that began then.
    pub(super) fn extend_lease(&mut self, began_at: Micros) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && leader.lease != Lease::GivenUp
        {
            leader.lease = leader.lease.max(Lease::Since(began_at));
        }
    }

    /// Gives up the lease: a leader that told another server to campaign can't know when it will.
    pub(super) fn give_up_lease(&mut self) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.lease = Lease::GivenUp;
        }
    }

    /// §6.4.1: until when a leader that this server has heard may still go by that. It need not remember
    /// which one: it may have gone on to another term since, or have crashed. `None` if that is over.
    #[must_use]
    pub fn owes_lease_until(&self, now: Micros) -> Option<Micros> {
        let ends_at = self.volatile.leader_contact_at? + self.config.election_timeout_min_us;
        (self.config.lease && now < ends_at).then_some(ends_at)
    }

    /// Returns whether this is a candidate that must not win yet, because a leader may still hold a
    /// lease that this server confirmed (dissertation §6.4.1). That happens if its election timer was
    /// cut short.
    #[must_use]
    pub fn waits_for_lease(&self, now: Micros) -> bool {
        self.config.protects_leases()
            && self.volatile.role.as_candidate().is_some_and(|candidate| !candidate.forced)
            && self.owes_lease_until(now).is_some()
    }
}
