//! The peers with which a server has exchanged messages of an unknown type in its current term.
//! Such a message may be a client's, or else a vote or an acknowledgment under another name.

use std::collections::{BTreeMap, BTreeSet};

/// The index that a message can acknowledge until a line shows the receiver's log.
const ANY_INDEX: u64 = u64::MAX;

#[derive(Clone, Debug, Default)]
pub(crate) struct UnknownPeers {
    /// The highest index that each sender may have acknowledged.
    last_indexes: BTreeMap<String, u64>,
    /// The same pairs by index, so that a commit need not look through every earlier client.
    by_index: BTreeSet<(u64, String)>,
    /// The receivers of the messages that the server has sent as the leader.
    pub(crate) receivers: BTreeSet<String>,
}

impl UnknownPeers {
    pub(super) fn receive(&mut self, sender: &str) {
        self.set_last_index(sender.to_owned(), ANY_INDEX);
    }

    /// Records where the server's log ends. A leader's log only grows, so no message so far can
    /// have acknowledged a later entry.
    pub(crate) fn limit_to(&mut self, last_index: u64) {
        let unlimited: Vec<String> = self.senders(ANY_INDEX).cloned().collect();
        for sender in unlimited {
            self.set_last_index(sender, last_index);
        }
    }

    fn set_last_index(&mut self, sender: String, index: u64) {
        if let Some(earlier) = self.last_indexes.insert(sender.clone(), index) {
            self.by_index.remove(&(earlier, sender.clone()));
        }
        self.by_index.insert((index, sender));
    }

    /// Returns the highest index that `sender` may have acknowledged.
    pub(super) fn last_index(&self, sender: &str) -> Option<&u64> {
        self.last_indexes.get(sender)
    }

    /// Returns the senders that may have acknowledged `index`. For index 0, these are all of them.
    pub(crate) fn senders(&self, index: u64) -> impl Iterator<Item = &String> + Clone {
        self.by_index.range((index, String::new())..).map(|(_, sender)| sender)
    }
}
