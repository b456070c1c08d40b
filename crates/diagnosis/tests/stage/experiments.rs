//! Finds out what a cluster can do by running a copy of it forward.

use cluster::{ClientEvent, Cluster, Command, EventKind, Node};
use raft::{Micros, Server, ServerId, ServerSet, Value};

/// How long we wait for something that is said to be impossible. Every server times out at least
/// twice in that time.
pub const IMPOSSIBLE_US: Micros = 700_000;

/// How long we wait for something that is said to be possible.
pub const POSSIBLE_US: Micros = 20_000_000;

/// Returns a copy of the cluster after a command, or an unchanged copy if it rejects the command.
pub fn after(cluster: &Cluster, command: &Command) -> Cluster {
    let mut copy = cluster.clone();
    let _ = copy.apply(command, &mut Vec::new());
    copy
}

/// Runs a copy of the cluster for up to `span`, and returns whether `happens` returned `true` before
/// the first step or after any step.
pub fn within(
    cluster: &Cluster,
    span: Micros,
    mut happens: impl FnMut(&mut Cluster, &[cluster::Event]) -> bool,
) -> bool {
    let (mut copy, mut events) = (after(cluster, &Command::Flow), Vec::new());
    let end = copy.now() + span;
    while !happens(&mut copy, &events) {
        events.clear();
        if copy.next().is_none_or(|(at, _)| at > end)
            || copy.apply(&Command::Step, &mut events).is_err()
        {
            return false;
        }
    }
    true
}

/// Returns whether a running server leads now or within `span`.
pub fn has_leader_within(cluster: &Cluster, span: Micros) -> bool {
    within(cluster, span, |now, _| now.leader().is_some())
}

/// Returns whether one of `servers` confirms a new command within `span`. Each of them receives a
/// command whenever it becomes the leader.
pub fn commits_within(cluster: &Cluster, servers: ServerSet, span: Micros) -> bool {
    commits_unless(cluster, servers, span, |_| false)
}

/// Works like [`commits_within`], but also returns `true` if `is_excused` does so first. Both are
/// observed in the same copy, because the new command changes the random delays that follow it.
pub fn commits_unless(
    cluster: &Cluster,
    servers: ServerSet,
    span: Micros,
    is_excused: impl Fn(&Cluster) -> bool,
) -> bool {
    let probe = Value::new("probe").expect("the value is valid");
    let mut asked: Vec<(ServerId, u64)> = Vec::new();
    within(cluster, span, |now, events| {
        let mut events = events.to_vec();
        for id in servers.iter() {
            // A leader accepts no commands while it transfers leadership.
            let accepts =
                |it: &&Server| it.role().as_leader().is_some_and(|it| it.transfer.is_none());
            let term = now.node(id).and_then(Node::up).filter(accepts).map(Server::current_term);
            if let Some(term) = term.filter(|term| !asked.contains(&(id, *term))) {
                asked.push((id, term));
                let _ = now.apply(&Command::Request(Some(id), probe), &mut events);
            }
        }
        let is_answer = |event: &cluster::Event| match event.kind {
            EventKind::Client(ClientEvent::Answered(_, by, value)) => {
                value == probe && servers.contains(by)
            }
            _ => false,
        };
        events.iter().any(is_answer) || is_excused(now)
    })
}
