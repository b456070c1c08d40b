//! Finds the commands with which a leader overwrites an entry that it lacks in its followers' logs
//! (§5.3).

use cluster::{Cluster, Command, Node};
use raft::{EntryId, Log, Server, ServerId, Value};

/// The most commands that an overwrite may take. A leader backs up by one entry per round trip.
const MAX_COMMANDS: usize = 200;

/// Returns the commands with which the newest leader overwrites `entry` in the logs of all its
/// followers. Returns `None` if none of them has the entry, or if the leader cannot overwrite it.
#[must_use]
pub fn overwriting_commands(cluster: &Cluster, entry: EntryId) -> Option<Vec<Command>> {
    let mut cluster = cluster.clone();
    let mut commands = Vec::new();
    while commands.len() < MAX_COMMANDS {
        let leader = cluster.leaders().next()?;
        if contains(&leader.persistent().log, entry) {
            return None;
        }
        let Some(follower) = follower_with_entry(&cluster, leader, entry) else {
            return (!commands.is_empty()).then_some(commands);
        };
        let command = next_command(&cluster, leader, follower)?;
        cluster.apply_unchecked(&command, &mut Vec::new()).ok()?;
        commands.push(command);
    }
    None
}

fn contains(log: &Log, entry: EntryId) -> bool {
    log.term_at(entry.index) == Some(entry.term)
}

/// Returns the first server that `leader` replicates to and whose log still contains `entry`.
fn follower_with_entry<'a>(
    cluster: &'a Cluster,
    leader: &Server,
    entry: EntryId,
) -> Option<&'a Node> {
    let mut followers =
        cluster.nodes().iter().filter(|node| leader.receivers().contains(node.id()));
    followers.find(|follower| contains(&follower.persistent().log, entry))
}

/// Returns the next command on the way to a conflicting entry from `leader` in the follower's log.
fn next_command(cluster: &Cluster, leader: &Server, follower: &Node) -> Option<Command> {
    if let Some(command) = make_reachable(cluster, leader.id(), follower) {
        return Some(command);
    }
    if let Some(server) = cluster.writing().next() {
        return Some(Command::FinishWrite(server));
    }
    if let Some(command) = deliver_pending_message(cluster, leader) {
        return Some(command);
    }
    send_append_entries(cluster, leader, follower)
}

/// Returns the next command that lets the follower exchange messages with the leader, or `None` if
/// it already can.
fn make_reachable(cluster: &Cluster, leader: ServerId, follower: &Node) -> Option<Command> {
    let id = follower.id();
    if follower.is_crashed() {
        return Some(Command::Restart(id));
    }
    if follower.is_paused() {
        return Some(Command::Resume(id));
    }
    let network = cluster.network();
    let is_cut = network.is_cut(leader, id) || network.is_cut(id, leader);
    is_cut.then_some(Command::Heal)
}

/// Returns the command that delivers the first deliverable message from or to the leader in its term.
fn deliver_pending_message(cluster: &Cluster, leader: &Server) -> Option<Command> {
    let in_flight = cluster.network().envelopes().iter();
    let envelope = in_flight
        .filter(|envelope| envelope.from == leader.id() || envelope.to == leader.id())
        .filter(|envelope| envelope.message.term() == leader.current_term())
        .find(|envelope| !cluster.is_blocked(envelope))?;
    Some(Command::Deliver(envelope.id))
}

/// Returns the command that makes the leader send AppendEntries, with a new entry if one is needed.
fn send_append_entries(cluster: &Cluster, leader: &Server, follower: &Node) -> Option<Command> {
    // A follower keeps its extra entries until one of them conflicts with the leader's (§5.3).
    if contains(&follower.persistent().log, leader.persistent().log.last()) {
        return Some(Command::Request(Some(leader.id()), unused_letter(cluster)?));
    }
    Some(Command::Heartbeat(leader.id()))
}

/// Returns the first letter that no log contains.
fn unused_letter(cluster: &Cluster) -> Option<Value> {
    let entries = || cluster.nodes().iter().flat_map(|node| node.persistent().log.entries());
    let mut letters = ('a'..='z').filter_map(|letter| Value::new(&String::from(letter)).ok());
    letters.find(|letter| entries().all(|entry| entry.payload.value() != Some(letter)))
}
