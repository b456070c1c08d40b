//! A request whose copies get so far and no further.

use raft::{ServerId, ServerSet};
use script::Sentence;

use super::stage::Stage;

/// A client asks S1, which leads; then so many get the entry, and so many of them are heard by S1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Copies {
    /// How many servers there are.
    pub servers: usize,
    /// How many besides S1 store the entry.
    pub stored: usize,
    /// How many of these S1 hears.
    pub confirmed: usize,
    /// Whether S1 crashes before the first copy, and is elected again.
    pub led_again: bool,
}

impl Copies {
    /// Lets it happen. Tells whether the client got its answer.
    pub(super) fn play(self, stage: &mut Stage) -> Result<bool, Sentence> {
        let [leader, followers @ ..] =
            &ServerSet::first(self.servers).iter().collect::<Vec<_>>()[..]
        else {
            return Ok(false);
        };
        stage.elect(*leader)?;
        stage.request(*leader)?;
        if self.led_again {
            stage.elect(*leader)?;
        }
        let stored: &[ServerId] = &followers[..self.stored.min(followers.len())];
        let mut is_answered = false;
        for (nth, follower) in stored.iter().enumerate() {
            stage.store(*leader, *follower, 1)?;
            if nth < self.confirmed {
                is_answered |= stage.hear(*leader, *follower)?;
            }
        }
        stage.clear_table()?;
        Ok(is_answered)
    }
}
