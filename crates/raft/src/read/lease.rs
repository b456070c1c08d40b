//! Lease reads (dissertation §6.4.1). A leader that a majority has acknowledged can serve reads
//! locally for one election timeout, because no other leader can be elected in that time.
//!
//! This relies on two conditions. First, all clocks must run at the same rate. Second, a server
//! that recently heard from a leader must not help to elect a different one. It therefore ignores
//! candidates (leader stickiness, §6). It must not win an election itself either, because its own
//! vote would then help to elect a new leader. The only exception is a leadership transfer, in
//! which the leader gives up its lease.

use crate::server::Server;
use crate::state::Lease;
use crate::types::Micros;

impl Server {
    /// Returns when the leader's lease expires, or `None` if it holds no valid lease.
    #[must_use]
    pub fn lease_ends_at(&self, now: Micros) -> Option<Micros> {
        let Lease::Since(started_at) = self.volatile.role.as_leader()?.lease else {
            return None;
        };
        let ends_at = started_at + self.config.election_timeout_min_us;
        (self.config.lease && now < ends_at).then_some(ends_at)
    }

    /// Extends the lease after a majority has replied to a round of `ReadIndex` requests that
    /// started at `started_at`.
    pub(crate) fn extend_lease(&mut self, started_at: Micros) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && leader.lease != Lease::Released
        {
            leader.lease = leader.lease.max(Lease::Since(started_at));
        }
    }

    /// Gives up the lease for the rest of the term. After sending `TimeoutNow`, the leader cannot
    /// know when the target will start its election.
    pub(crate) fn release_lease(&mut self) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.lease = Lease::Released;
        }
    }

    /// Returns the time until which this server must honor a leader's lease, or `None` if there is
    /// no lease to honor (dissertation §6.4.1). Any leader that the server has recently heard from
    /// may hold a lease. The server may no longer know which leader that was, because it may have
    /// changed terms or restarted since.
    #[must_use]
    pub fn owes_lease_until(&self, now: Micros) -> Option<Micros> {
        let ends_at = self.volatile.leader_contact_at? + self.config.election_timeout_min_us;
        (self.config.lease && now < ends_at).then_some(ends_at)
    }

    /// Returns whether this is a candidate that must not win yet, because it recently acknowledged
    /// a leader whose lease may still be valid (dissertation §6.4.1). This can only happen if the
    /// caller fired the election timer before its deadline.
    #[must_use]
    pub fn waits_for_lease(&self, now: Micros) -> bool {
        self.config.protects_leases()
            && self.volatile.role.as_candidate().is_some_and(|candidate| !candidate.forced)
            && self.owes_lease_until(now).is_some()
    }
}
