//! Reads by the clock (dissertation §6.4.1): a leader that a majority has confirmed a moment ago need not
//! ask again, as nobody else is elected so soon.
//!
//! That holds as long as all clocks run at the same speed, no election is forced, and servers that hear a
//! leader take no notice of candidates (§6).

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
}
