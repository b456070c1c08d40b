//! Reconstructs a running server from its state, for runs that do not start with a fresh cluster.

use rand_pcg::Pcg32;

use crate::config::Config;
use crate::quorum::Configuration;
use crate::server::Server;
use crate::server::invariants::InvariantViolation;
use crate::state::{CatchUpRound, DurablePoint, Persistent, Volatile};
use crate::types::{ServerId, ServerSet};

impl Server {
    /// Reconstructs a running server from its persistent and volatile state. `servers` is the set
    /// of all existing servers, and `random` generates future election timeouts.
    ///
    /// A starting state stores neither a leader's catch-up round nor its reply times. A leader
    /// therefore starts a new round for any servers that are catching up. Without check quorum, it
    /// also assumes that every server replied to its last heartbeat.
    ///
    /// # Errors
    /// Fails if the state violates an invariant or refers to a server outside `servers`.
    pub fn resume(
        (id, servers): (ServerId, ServerSet),
        initial_members: ServerSet,
        config: Config,
        (persistent, volatile): (Persistent, Volatile),
        random: Pcg32,
    ) -> Result<Self, InvariantViolation> {
        persistent.check(initial_members, servers)?;
        let mut server = Self {
            id,
            initial_members,
            configuration: Configuration::default(),
            configuration_index: 0,
            config,
            random,
            persistent,
            volatile,
            written: DurablePoint::EVERYTHING,
            next_timer: None,
        };
        server.find_configuration();
        if let Some(leader) = server.volatile.role.as_leader_mut() {
            let sent_at = leader.heartbeat_at.saturating_sub(config.heartbeat_us);
            leader.replied_at = leader.quorum_watch.map_or([sent_at; _], |watch| watch.replied_at);
            if let Some(catch_up) = &mut leader.catch_up {
                let last_index = server.persistent.log.last_index();
                catch_up.round = CatchUpRound::first(sent_at, last_index, catch_up.learners);
            }
        }
        server.next_timer = server.find_next_timer();
        server.check_invariants()?;
        server.volatile.check_servers(servers)?;
        Ok(server)
    }
}
