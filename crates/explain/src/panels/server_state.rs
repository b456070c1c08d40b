//! Lists a server's state variables, as Figure 2 does, and shows how a step changed them.

use cluster::Node;
use raft::{
    Candidate, Countdown, Entry, EntryId, Index, Leader, Log, Micros, PendingRead, Persistent,
    Role, RoleKind, Server, ServerId, ServerSet, Volatile,
};
use text::{Arg, Key, Texts, key};

use crate::format::{payload, servers, time};
use crate::values::Values;

/// The maximum number of log entries to list. We show the last entries of a longer log.
const MAX_LISTED_ENTRIES: Index = 4;

/// The maximum number of characters to show from a state machine's contents. If there are more, we
/// show the end.
const MAX_STATE_CHARS: usize = 40;

/// One variable of a server's state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StateVariable {
    /// The translation key of the variable's name, which identifies the variable. A per-follower
    /// variable such as `nextIndex` also has the follower's ID here.
    id: (Key, Option<ServerId>),
    /// The variable's name in the page's language.
    pub name: String,
    /// The current value.
    pub value: String,
    /// Whether the variable is persistent and so survives a crash.
    pub is_persistent: bool,
}

/// A change to one variable of a server's state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VariableChange {
    /// The variable's name in the page's language.
    pub name: String,
    /// The old value, or `None` if the variable is new.
    pub before: Option<String>,
    /// The new value, or `None` if the variable is gone.
    pub after: Option<String>,
}

/// Returns all of a server's state variables.
#[must_use]
pub fn state_variables(texts: &Texts, node: &Node) -> Vec<StateVariable> {
    let mut collector = VariableCollector { texts, variables: Vec::new(), is_persistent: true };
    collector.persistent(node.persistent());
    collector.add(key!("fact-members"), node.configuration().to_string());
    collector.is_persistent = false;
    collector.add(key!("fact-state"), texts.get(state_key(node)));
    if let Some(server) = node.server() {
        collector.volatile(server.volatile());
        collector.role(server);
    }
    collector.variables
}

/// Returns the variables that differ between `before` and `after`.
#[must_use]
pub fn changes(texts: &Texts, before: Option<&Node>, after: &Node) -> Vec<VariableChange> {
    let before = before.map_or_default(|node| state_variables(texts, node));
    let after = state_variables(texts, after);
    let find = |variables: &[StateVariable], id| {
        variables.iter().find(|variable| variable.id == id).map(|variable| variable.value.clone())
    };
    let removed = before.iter().filter(|variable| find(&after, variable.id).is_none());
    let all = after.iter().chain(removed);
    let changes = all.map(|variable| VariableChange {
        name: variable.name.clone(),
        before: find(&before, variable.id),
        after: find(&after, variable.id),
    });
    changes.filter(|change| change.before != change.after).collect()
}

fn state_key(node: &Node) -> Key {
    match node {
        Node::Up(_) => key!("state-up"),
        Node::Paused(_) => key!("state-paused"),
        Node::Crashed { .. } => key!("state-crashed"),
    }
}

/// Returns the key of a role's name.
#[must_use]
pub fn role_key(role: RoleKind) -> Key {
    match role {
        RoleKind::Follower => key!("role-follower"),
        RoleKind::PreCandidate => key!("role-pre-candidate"),
        RoleKind::Candidate => key!("role-candidate"),
        RoleKind::Leader => key!("role-leader"),
    }
}

/// Returns the key of the label for a role transition in Figure 4. `from` is `None` for a server
/// that is starting up.
#[must_use]
pub fn transition_key(from: Option<RoleKind>, to: RoleKind) -> Key {
    match (from, to) {
        (None, _) => key!("transition-starts"),
        (Some(RoleKind::PreCandidate), RoleKind::Candidate) => key!("transition-pre-voted"),
        (Some(RoleKind::PreCandidate), RoleKind::PreCandidate) => {
            key!("transition-repeats-pre-vote")
        }
        (Some(_), RoleKind::PreCandidate) => key!("transition-starts-pre-vote"),
        (Some(RoleKind::Candidate), RoleKind::Candidate) => key!("transition-campaigns-again"),
        (Some(_), RoleKind::Candidate) => key!("transition-campaigns"),
        (Some(_), RoleKind::Leader) => key!("transition-wins"),
        (Some(RoleKind::Leader), _) => key!("transition-steps-down"),
        (Some(_), _) => key!("transition-gives-up"),
    }
}

struct VariableCollector<'a> {
    texts: &'a Texts,
    variables: Vec<StateVariable>,
    is_persistent: bool,
}

impl VariableCollector<'_> {
    fn add(&mut self, key: Key, value: String) {
        let (name, is_persistent) = (self.texts.get(key), self.is_persistent);
        self.variables.push(StateVariable { id: (key, None), name, value, is_persistent });
    }

    fn add_for_peer(&mut self, key: Key, server: ServerId, value: String) {
        let name = self.texts.with(key, &[("server", server.into())]);
        self.variables.push(StateVariable {
            id: (key, Some(server)),
            name,
            value,
            is_persistent: self.is_persistent,
        });
    }

    fn add_time(&mut self, key: Key, at: Micros) {
        let value = self.texts.with(key!("fact-at"), &[("time", time(self.texts, at).into())]);
        self.add(key, value);
    }

    fn add_timer(&mut self, timer: Countdown) {
        self.add_time(key!("fact-timer"), timer.ends_at);
    }

    fn server(&self, server: Option<ServerId>) -> String {
        server.map_or_else(|| self.texts.get(key!("fact-nobody")), |server| server.to_string())
    }

    fn servers(&self, set: ServerSet) -> String {
        if set.is_empty() { self.texts.get(key!("fact-nobody")) } else { servers(self.texts, set) }
    }

    /// Describes a snapshot that ends at `last`.
    fn snapshot(&self, key: Key, last: EntryId, contents: (&str, Arg)) -> String {
        self.texts.with(key, &[("index", last.index.into()), ("term", last.term.into()), contents])
    }

    fn persistent(&mut self, persistent: &Persistent) {
        self.add(key!("fact-term"), persistent.current_term.to_string());
        self.add(key!("fact-voted"), self.server(persistent.voted_for));
        self.add(key!("fact-log"), log(self.texts, &persistent.log));
        let snapshot = match &persistent.snapshot {
            None => self.texts.get(key!("fact-none")),
            Some(snapshot) => {
                let state = ending(&snapshot.state).arg(self.texts);
                self.snapshot(key!("fact-snapshot-holds"), snapshot.last, state)
            }
        };
        self.add(key!("fact-snapshot"), snapshot);
    }

    fn volatile(&mut self, volatile: &Volatile) {
        self.add(key!("fact-role"), self.texts.get(role_key(volatile.role.kind())));
        self.add(key!("fact-commit"), volatile.commit_index.to_string());
        self.add(key!("fact-applied"), volatile.last_applied.to_string());
        let state = ending(&volatile.state_machine);
        let contents = if state.is_empty() {
            self.texts.get(key!("fact-nothing"))
        } else {
            state.quoted(self.texts)
        };
        self.add(key!("fact-machine"), contents);
        if let Some(incoming) = &volatile.incoming {
            let count = ("count", incoming.values.len().into());
            let received = self.snapshot(key!("fact-values-of"), incoming.last, count);
            self.add(key!("fact-incoming"), received);
        }
        if let Some(at) = volatile.leader_contact_at {
            self.add_time(key!("fact-leader-contact"), at);
        }
    }

    fn role(&mut self, server: &Server) {
        match server.role() {
            Role::Follower { leader, election_timer } => {
                self.add(key!("fact-leader"), self.server(*leader));
                // Non-voters have no election timer.
                if server.may_campaign() {
                    self.add_timer(*election_timer);
                }
            }
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
                self.candidate(candidate);
            }
            Role::Leader(leader) => self.leader(server, leader),
        }
    }

    fn candidate(&mut self, candidate: &Candidate) {
        self.add(key!("fact-votes"), self.servers(candidate.votes));
        self.add(key!("fact-rejections"), self.servers(candidate.rejections));
        self.add_timer(candidate.election_timer);
        if let Some(at) = candidate.retry_at {
            self.add_time(key!("fact-retry"), at);
        }
    }

    fn leader(&mut self, server: &Server, leader: &Leader) {
        self.add(key!("fact-votes"), self.servers(leader.votes));
        for follower in server.receivers().iter() {
            let Some(progress) = leader.progress.get(follower.slot()) else { continue };
            self.add_for_peer(key!("fact-next"), follower, progress.next_index.to_string());
            self.add_for_peer(key!("fact-match"), follower, progress.match_index.to_string());
            if let Some((last, count)) = progress.snapshot {
                let sent = self.snapshot(key!("fact-values-of"), last, ("count", count.into()));
                self.add_for_peer(key!("fact-sending"), follower, sent);
            }
            if let Some(at) = progress.retry_at {
                let at = self.texts.with(key!("fact-at"), &[("time", time(self.texts, at).into())]);
                self.add_for_peer(key!("fact-resend"), follower, at);
            }
        }
        self.add_time(key!("fact-heartbeat"), leader.heartbeat_at);
        if let Some(catch_up) = leader.catch_up {
            self.add(key!("fact-catch-up"), self.servers(catch_up.learners));
        }
        if let Some(transfer) = leader.transfer {
            self.add(key!("fact-transfer"), transfer.target.to_string());
        }
        if let Some(watch) = leader.quorum_watch {
            let since = watch.check_at.saturating_sub(server.config().election_timeout_max_us);
            let answered = watch.replied_after(since).with(server.id());
            self.add(key!("fact-quorum"), self.servers(answered));
        }
        if !leader.reads.is_empty() {
            let reads: Vec<String> = leader.reads.iter().map(|read| self.read(read)).collect();
            self.add(key!("fact-reads"), reads.join("; "));
        }
    }

    fn read(&self, read: &PendingRead) -> String {
        let args = [
            ("read", read.id.into()),
            ("index", read.index.map_or_else(|| "none".into(), Arg::from)),
            ("servers", self.servers(read.confirmed_by).into()),
        ];
        self.texts.with(key!("fact-read"), &args)
    }
}

/// Describes a log by its last few entries and its last index.
fn log(texts: &Texts, log: &Log) -> String {
    let (first, last) = (log.start().index + 1, log.last_index());
    if last < first {
        return texts.get(key!("fact-empty"));
    }
    let first_listed = first.max((last + 1).saturating_sub(MAX_LISTED_ENTRIES));
    let entries = (first_listed..=last).filter_map(|index| log.get(index));
    let listed: Vec<String> = entries.map(entry).collect();
    let ellipsis = if first_listed > first { "… " } else { "" };
    let args =
        [("last", last.into()), ("entries", format!("{ellipsis}{}", listed.join(" ")).into())];
    texts.with(key!("fact-entries"), &args)
}

/// Formats an entry as its value with the term as a subscript, such as `a₁`.
fn entry(entry: &Entry) -> String {
    let subscript = |digit: char| char::from_u32(u32::from('₀') + digit.to_digit(10)?);
    let mut text = payload(&entry.payload);
    text.extend(entry.term.to_string().chars().filter_map(subscript));
    text
}

/// Returns as much of the end of a state machine's summary as fits in a line.
fn ending(state: &raft::StateMachine) -> Values {
    Values::of_state(state).ending(|text| text.chars().count() <= MAX_STATE_CHARS)
}
