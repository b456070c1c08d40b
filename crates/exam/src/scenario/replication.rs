//! A scenario in which one client request is only partly replicated.

use raft::{ServerId, ServerSet};
use script::Sentence;

use super::simulation::Simulation;

/// A scenario in which the leader S1 appends an entry, some followers store it, and some of their
/// acknowledgments reach S1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Copies {
    /// The cluster size.
    pub servers: usize,
    /// The number of followers that store the entry.
    pub stored: usize,
    /// The number of those followers whose acknowledgment reaches S1.
    pub confirmed: usize,
    /// Whether S1 crashes before replicating the entry and is then reelected.
    pub reelected: bool,
}

impl Copies {
    /// Runs the scenario and returns whether the client got a reply.
    pub(crate) fn play(self, simulation: &mut Simulation) -> Result<bool, Sentence> {
        let [leader, followers @ ..] =
            &ServerSet::first(self.servers).iter().collect::<Vec<_>>()[..]
        else {
            return Ok(false);
        };
        simulation.elect(*leader)?;
        simulation.begin_last_part();
        simulation.request(*leader)?;
        if self.reelected {
            simulation.elect(*leader)?;
        }
        let stored: &[ServerId] = &followers[..self.stored.min(followers.len())];
        let mut is_answered = false;
        for (nth, follower) in stored.iter().enumerate() {
            simulation.store(*leader, *follower, 1)?;
            if nth < self.confirmed {
                is_answered |= simulation.deliver_reply(*leader, *follower)?;
            }
        }
        simulation.drop_all_messages()?;
        Ok(is_answered)
    }
}
