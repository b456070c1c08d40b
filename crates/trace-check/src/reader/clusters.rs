//! Finds the clusters in application logs. Two servers are in one cluster only if the lines connect
//! them, by a vote, a named leader or a list of peers.

use std::collections::{BTreeMap, BTreeSet};

use crate::format::LineContent;

/// The maximum number of servers to connect. A TiKV log has several for each region.
const MAX_SERVERS: usize = 1_000_000;

/// A union-find structure over the servers' names.
#[derive(Default)]
pub(super) struct Clusters {
    ids: BTreeMap<String, usize>,
    /// For each ID, a lower one in the same cluster, or the ID itself.
    parents: Vec<usize>,
    /// The name of each address whose server some file knows by its node ID.
    pub(super) names: BTreeMap<String, String>,
    /// The node IDs that share an address with another, as unrelated servers on loopback do.
    pub(super) contested: BTreeSet<String>,
}

impl Clusters {
    /// Connects all servers that a line mentions.
    pub(super) fn connect(&mut self, LineContent { observations, metadata, .. }: &LineContent) {
        let mut names: Vec<&String> = metadata.peers.iter().collect();
        names.extend(metadata.known_leader.iter().map(|(_, leader)| leader));
        for step in observations {
            names.push(&step.server);
            if let Some(address) = &metadata.address
                && let Some(other) = self.names.insert(address.clone(), step.server.clone())
                && other != step.server
            {
                self.contested.extend([other, step.server.clone()]);
            }
            names.extend(&metadata.address);
            names.extend(step.event.message().map(|message| &message.from));
            names.extend(step.state.voted_for.iter().flatten());
            names.extend(step.state.members.iter().flatten());
        }
        for pair in names.windows(2) {
            if let Some((one, other)) = self.cluster_of(pair[0]).zip(self.cluster_of(pair[1])) {
                self.parents[one.max(other)] = one.min(other);
            }
        }
    }

    /// Returns the lowest ID in a server's cluster, or `None` if there are too many servers.
    pub(super) fn cluster_of(&mut self, server: &str) -> Option<usize> {
        if !self.ids.contains_key(server) && self.ids.len() < MAX_SERVERS {
            self.ids.insert(server.to_owned(), self.parents.len());
            self.parents.push(self.parents.len());
        }
        let mut id = *self.ids.get(server)?;
        while self.parents[id] != id {
            self.parents[id] = self.parents[self.parents[id]];
            id = self.parents[id];
        }
        Some(id)
    }
}
