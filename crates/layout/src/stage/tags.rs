//! The tags above a server's card, which the page and the exported image share.

use cluster::Cluster;
use raft::RoleKind;
use text::{Texts, key};

use super::contest::outdated_leaders;
use super::quorum::{Quorum, quorum_tags};
use super::server::{Membership, ServerView};

/// Returns the tags that describe a server's state. "Out of date" is something that the server does
/// not know, so it is left out unless `may_disclose` is set.
#[must_use]
pub fn state_tags(
    texts: &Texts,
    cluster: &Cluster,
    quorums: &[Quorum],
    server: &ServerView,
    may_disclose: bool,
) -> Vec<String> {
    // A server that has not learned of its removal may still be a candidate or the leader. Under
    // joint consensus, its other tags say which set it is in.
    let is_removed = server.membership == Membership::NonMember
        && server.role != RoleKind::Follower
        && !quorums.iter().any(|quorum| quorum.is_joint && quorum.members.contains(server.id));
    let is_outdated = may_disclose && outdated_leaders(cluster).contains(server.id);
    let keys = [
        is_removed.then_some(key!("state-outsider")),
        is_outdated.then_some(key!("state-outdated")),
        server.deviates.then_some(key!("state-deviates")),
    ];
    let mut tags: Vec<String> = keys.into_iter().flatten().map(|key| texts.get(key)).collect();
    if let Some(latency) = cluster.settings().server_latencies.of(server.id) {
        tags.push(explain::latency_tag(texts, latency));
    }
    tags.extend(quorum_tags(texts, quorums, server.id));
    tags
}
