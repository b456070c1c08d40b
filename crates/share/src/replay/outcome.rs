//! The outcome checksum: a checksum of a simulation's final state. It is saved with the run, so
//! that a later replay can check whether it ended the same way.

use cluster::{Cluster, Node, NodeState};
use raft::{Persistent, RoleKind};

use crate::codec::bytes::{ByteWriter, crc32};
use crate::codec::values::{write_id, write_payload};

/// Returns the checksum that a saved run records for its final state.
///
/// The checksum is the CRC-32 of a canonical encoding of the cluster, specified in
/// `docs/run-format.md`. Unlike [`Cluster::checksum`], it is the same in every release and on every
/// platform. **The encoding must never change**, or every run saved so far would be reported as
/// replaying differently.
///
/// The cost is linear in the size of the logs and does not depend on the number of events.
#[must_use]
pub fn outcome_checksum(cluster: &Cluster) -> u32 {
    let mut out = ByteWriter::default();
    out.number(cluster.now());
    out.number(cluster.steps());
    out.number(cluster.deliveries());
    out.number(cluster.clients().waiting() as u64);
    out.number(cluster.violation().is_some().into());
    out.number(cluster.nodes().len() as u64);
    for node in cluster.nodes() {
        write_server_state(&mut out, node);
    }
    let in_flight = cluster.network().envelopes();
    out.number(in_flight.len() as u64);
    for envelope in in_flight {
        out.number(envelope.id.0);
        out.number(envelope.from.number() as u64);
        out.number(envelope.to.number() as u64);
        out.number(envelope.message.term());
        out.number(envelope.arrives_at);
    }
    crc32(&[&out.into_bytes()])
}

fn write_server_state(out: &mut ByteWriter, node: &Node) {
    out.number(match node.state() {
        NodeState::Up => 0,
        NodeState::Paused => 1,
        NodeState::Crashed => 2,
    });
    let volatile = node.server().map(|server| server.volatile());
    out.number(match volatile.map(|volatile| volatile.role.kind()) {
        None | Some(RoleKind::Follower) => 0,
        Some(RoleKind::PreCandidate) => 1,
        Some(RoleKind::Candidate) => 2,
        Some(RoleKind::Leader) => 3,
    });
    out.number(volatile.map_or(0, |volatile| volatile.commit_index));
    let Persistent { current_term, voted_for, log, snapshot } = node.persistent();
    out.number(*current_term);
    out.number(voted_for.map_or(0, |server| server.number() as u64));
    match snapshot {
        None => out.number(0),
        Some(snapshot) => {
            out.number(snapshot.state.values().len() as u64);
            for value in snapshot.state.values() {
                out.bytes(value.as_str().as_bytes());
            }
        }
    }
    write_id(out, log.start());
    out.number(log.entries().len() as u64);
    for entry in log.entries() {
        out.number(entry.term);
        write_payload(out, &entry.payload);
    }
}
