//! The conditions in a script's `expect`, `until` and `goal` lines, such as `S1 term 3`. This
//! module evaluates them, and describes the cluster's actual state when a condition does not hold.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Node, NodeState, Property, Rejection, Safety};
use raft::{
    BreakableRule, Configuration, Entry, Log, Micros, Payload, Persistent, Progress, RoleKind,
    Server, ServerId, ServerSet, Term, Value,
};
use text::{Key, key};

use crate::language::notation::{
    Comparison, Field, MessageFilter, MessageText, Number, Span, entries_match,
};
use crate::sentence::{Sentence, SentencePart};

/// The maximum number of characters to show when an error message quotes a log or a list.
const MAX_QUOTED_CHARS: usize = 200;

/// The maximum number of in-flight messages to list in an error.
const MAX_LISTED_MESSAGES: usize = 5;

/// Conditions that must all hold at the same time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Conditions(pub Vec<Condition>);

/// A fact or its negation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Condition {
    /// Whether the condition starts with `not`.
    pub negated: bool,
    /// The fact to check.
    pub fact: Fact,
}

/// A predicate on the state of a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fact {
    /// Some running server is a leader. If the fact names a server, that server must be a leader.
    Leader(Option<ServerId>),
    /// The number of running servers that believe they are leader.
    Leaders(Number),
    /// All running members have the same leader, term and log.
    Agreed,
    /// The server has this role.
    Role(ServerId, RoleKind),
    /// The server is in this state (up, paused or crashed).
    State(ServerId, NodeState),
    /// The server's term.
    Term(ServerId, Number),
    /// The candidate that the server voted for in its current term, if any.
    Voted(ServerId, Option<ServerId>),
    /// The values in the server's log, concatenated.
    LogText(ServerId, String),
    /// The entries of the server's log.
    Log(ServerId, Vec<Entry>),
    /// The term of each entry in the server's log.
    Terms(ServerId, Vec<Term>),
    /// The server's commit index.
    Commit(ServerId, Number),
    /// The values that the server has applied, concatenated.
    Applied(ServerId, String),
    /// The values that any leader has committed, concatenated.
    Committed(String),
    /// A leader's `matchIndex` for another server.
    Match(ServerId, ServerId, Number),
    /// A leader's `nextIndex` for another server.
    Next(ServerId, ServerId, Number),
    /// The term has ended without a leader.
    Leaderless(Number),
    /// The number of in-flight messages that match the filter.
    MessageCount(MessageFilter, Number),
    /// At least one in-flight message matches the filter and has all these fields.
    Message(MessageFilter, Vec<Field>),
    /// The virtual time.
    Time(Number),
    /// The time left on the server's election timer.
    Timer(ServerId, Number),
    /// The leader's configuration or, if there is no leader, the configuration in the most
    /// up-to-date log.
    Members(Configuration),
    /// The configuration in the server's log.
    MembersOf(ServerId, Configuration),
    /// The last index in the server's snapshot, or 0 if it has none.
    Snapshot(ServerId, Number),
    /// The last log index that the server has persisted.
    Written(ServerId, Number),
    /// The result of the last read, with its values concatenated.
    Read(String),
    /// The rule is disabled.
    Broken(BreakableRule),
    /// No property has been violated.
    Safe,
    /// This property has been violated.
    Violated(Property),
}

impl From<Condition> for Conditions {
    fn from(condition: Condition) -> Self {
        Self(vec![condition])
    }
}

impl Conditions {
    /// Returns whether every condition holds in the cluster.
    #[must_use]
    pub fn hold(&self, cluster: &Cluster) -> bool {
        self.0.iter().all(|condition| condition.holds(cluster))
    }

    /// Finds the first condition that does not hold and describes the relevant part of the
    /// cluster's actual state.
    pub(crate) fn actual(&self, cluster: &Cluster) -> Sentence {
        let fails = |condition: &&Condition| !condition.holds(cluster);
        let failing = self.0.iter().find(fails).or(self.0.first());
        failing
            .map_or_else(|| describe_leaders(cluster), |condition| condition.fact.actual(cluster))
    }

    /// Returns the next time at which a condition could become true just because the clock has
    /// advanced.
    pub(crate) fn next_deadline(&self, cluster: &Cluster) -> Option<Micros> {
        self.0.iter().filter_map(|condition| condition.next_change_at(cluster)).min()
    }

    /// Returns the cost of evaluating the conditions, as the number of entries, terms or messages
    /// to examine.
    pub(crate) fn weight(&self, cluster: &Cluster) -> usize {
        self.0.iter().map(|condition| condition.weight(cluster)).sum()
    }

    /// Returns the servers that the conditions name.
    #[must_use]
    pub fn servers(&self) -> ServerSet {
        let named = self.0.iter().map(Condition::servers);
        named.fold(ServerSet::default(), ServerSet::union)
    }
}

impl Condition {
    /// Returns whether the condition holds in the cluster. A fact about a server that does not
    /// exist is false.
    #[must_use]
    pub fn holds(&self, cluster: &Cluster) -> bool {
        self.fact.holds(cluster) != self.negated
    }

    /// Returns the next time at which the condition could become true just because the clock has
    /// advanced.
    fn next_change_at(&self, cluster: &Cluster) -> Option<Micros> {
        let threshold = match &self.fact {
            Fact::Time(number) => number.value,
            Fact::Timer(server, number) => {
                let timer = live_server(cluster, *server)?.role().election_timer()?;
                timer.ends_at.saturating_sub(number.value)
            }
            _ => return None,
        };
        let times = [threshold, threshold.saturating_add(1)];
        times.into_iter().find(|time| *time > cluster.now())
    }

    /// Returns the number of entries, terms or messages to examine when evaluating the condition.
    fn weight(&self, cluster: &Cluster) -> usize {
        let log = |node: &Node| node.persistent().log.entries().len();
        match &self.fact {
            Fact::Agreed => cluster.nodes().iter().map(log).sum(),
            Fact::Log(server, _) | Fact::LogText(server, _) | Fact::Terms(server, _) => {
                cluster.node(*server).map_or(0, log)
            }
            Fact::Applied(server, _) => {
                live_server(cluster, *server).map_or(0, |server| server.applied().count())
            }
            Fact::Committed(_) => cluster.safety().map_or(0, |safety| safety.committed_len()),
            Fact::Leaderless(_) => cluster.safety().map_or(0, |safety| safety.elections()),
            Fact::MessageCount(..) => cluster.network().envelopes().len(),
            Fact::Message(_, fields) => {
                cluster.network().envelopes().len() * message_weight(fields)
            }
            _ => 1,
        }
    }

    /// Returns the servers that the condition names.
    #[must_use]
    pub fn servers(&self) -> ServerSet {
        match &self.fact {
            Fact::Leader(server) => server.iter().copied().collect(),
            Fact::Role(server, _)
            | Fact::State(server, _)
            | Fact::Term(server, _)
            | Fact::LogText(server, _)
            | Fact::Log(server, _)
            | Fact::Terms(server, _)
            | Fact::Commit(server, _)
            | Fact::Applied(server, _)
            | Fact::Snapshot(server, _)
            | Fact::Written(server, _)
            | Fact::Timer(server, _) => ServerSet::from_iter([*server]),
            Fact::Members(members) => members.everyone(),
            Fact::MembersOf(server, members) => {
                members.everyone().union(ServerSet::from_iter([*server]))
            }
            Fact::Voted(server, candidate) => [*server].into_iter().chain(*candidate).collect(),
            Fact::Match(leader, other, _) | Fact::Next(leader, other, _) => {
                ServerSet::from_iter([*leader, *other])
            }
            Fact::MessageCount(filter, _) | Fact::Message(filter, _) => filter.servers(),
            Fact::Leaders(_)
            | Fact::Agreed
            | Fact::Committed(_)
            | Fact::Leaderless(_)
            | Fact::Time(_)
            | Fact::Read(_)
            | Fact::Broken(_)
            | Fact::Safe
            | Fact::Violated(_) => ServerSet::default(),
        }
    }
}

impl Fact {
    fn holds(&self, cluster: &Cluster) -> bool {
        let persistent = |server| cluster.node(server).map(Node::persistent);
        match self {
            Self::Leader(None) => cluster.leader().is_some(),
            Self::Leader(Some(leader)) => cluster.leaders().any(|server| server.id() == *leader),
            Self::Leaders(number) => number.holds(cluster.leaders().count() as u64),
            Self::Agreed => disagreement(cluster).is_none(),
            Self::Role(server, role) => {
                live_server(cluster, *server).is_some_and(|server| server.role().kind() == *role)
            }
            Self::State(server, state) => {
                cluster.node(*server).is_some_and(|node| node.state() == *state)
            }
            Self::Term(server, number) => {
                persistent(*server).is_some_and(|persistent| number.holds(persistent.current_term))
            }
            Self::Voted(server, candidate) => {
                persistent(*server).is_some_and(|persistent| persistent.voted_for == *candidate)
            }
            Self::LogText(server, text) => persistent(*server)
                .is_some_and(|persistent| concat_equals(log_values(&persistent.log), text)),
            Self::Log(server, entries) => persistent(*server)
                .is_some_and(|persistent| entries_match(entries, persistent.log.entries())),
            Self::Terms(server, terms) => persistent(*server).is_some_and(|persistent| {
                persistent.log.entries().map(|entry| entry.term).eq(terms.iter().copied())
            }),
            Self::Commit(server, number) => live_server(cluster, *server)
                .is_some_and(|server| number.holds(server.volatile().commit_index)),
            Self::Applied(server, text) => live_server(cluster, *server)
                .is_some_and(|server| concat_equals(server.applied().map(Value::as_str), text)),
            Self::Committed(text) => concat_equals(values(committed(cluster)), text),
            Self::Match(leader, other, number) => progress(cluster, *leader, *other)
                .is_some_and(|progress| number.holds(progress.match_index)),
            Self::Next(leader, other, number) => progress(cluster, *leader, *other)
                .is_some_and(|progress| number.holds(progress.next_index)),
            Self::Leaderless(number) => some_term_is_leaderless(cluster, *number),
            Self::MessageCount(filter, number) => {
                number.holds(envelopes(cluster, *filter).count() as u64)
            }
            Self::Message(filter, fields) => envelopes(cluster, *filter)
                .any(|envelope| Field::all_match(fields, &envelope.message)),
            Self::Time(number) => number.holds(cluster.now()),
            Self::Timer(server, number) => {
                time_left(cluster, *server).is_some_and(|left| number.holds(left))
            }
            Self::Members(members) => members_match(cluster.configuration(), *members),
            Self::MembersOf(server, members) => cluster
                .node(*server)
                .is_some_and(|node| members_match(node.configuration(), *members)),
            Self::Snapshot(server, number) => persistent(*server)
                .is_some_and(|persistent| number.holds(persistent.log.start().index)),
            Self::Written(server, number) => {
                cluster.written_index(*server).is_some_and(|index| number.holds(index))
            }
            Self::Read(text) => cluster.clients().last_read() == Some(text.as_str()),
            Self::Broken(rule) => cluster.settings().raft.broken.contains(*rule),
            Self::Safe => cluster.violation().is_none(),
            Self::Violated(property) => {
                cluster.violation().is_some_and(|violation| violation.property() == *property)
            }
        }
    }

    #[expect(clippy::too_many_lines, reason = "one match arm per variant")]
    fn actual(&self, cluster: &Cluster) -> Sentence {
        match self {
            Self::Leader(_) | Self::Leaders(_) => describe_leaders(cluster),
            Self::Agreed => disagreement(cluster).unwrap_or_else(|| {
                Sentence::with(
                    key!("actual-agreed"),
                    [("leaders", describe_leaders(cluster).into())],
                )
            }),
            Self::Role(server, _) => {
                describe_server(cluster, *server, |node| match node.server() {
                    Some(server) => role_text(server.role().kind()),
                    None => state_text(node.state()),
                })
            }
            Self::State(server, _) => {
                describe_server(cluster, *server, |node| state_text(node.state()))
            }
            Self::Term(server, _) => describe_persistent(cluster, *server, |persistent| {
                server_sentence(
                    *server,
                    key!("actual-term"),
                    [("term", persistent.current_term.into())],
                )
            }),
            Self::Voted(server, _) => {
                describe_persistent(cluster, *server, |persistent| match persistent.voted_for {
                    Some(candidate) => server_sentence(
                        *server,
                        key!("actual-voted"),
                        [("candidate", candidate.into())],
                    ),
                    None => server_sentence(*server, key!("actual-voted-nobody"), []),
                })
            }
            Self::LogText(server, _) | Self::Log(server, _) | Self::Terms(server, _) => {
                describe_persistent(cluster, *server, |persistent| {
                    server_sentence(
                        *server,
                        key!("actual-log"),
                        [("log", entries_text(&persistent.log))],
                    )
                })
            }
            Self::Commit(server, _) => describe_volatile(cluster, *server, |running| {
                let index = running.volatile().commit_index.into();
                server_sentence(*server, key!("actual-commit"), [("index", index)])
            }),
            Self::Applied(server, _) => describe_volatile(cluster, *server, |running| {
                let values = quoted(running.applied().map(Value::as_str)).into();
                server_sentence(*server, key!("actual-applied"), [("values", values)])
            }),
            Self::Committed(_) => {
                let values = quoted(values(committed(cluster))).into();
                Sentence::with(key!("actual-committed"), [("values", values)])
            }
            Self::Match(leader, other, _) | Self::Next(leader, other, _) => {
                describe_progress(cluster, *leader, *other)
            }
            Self::Leaderless(number) => describe_term(cluster, *number),
            Self::MessageCount(filter, _) => match envelopes(cluster, *filter).count() {
                0 => Sentence::of(key!("actual-no-messages")),
                1 => Sentence::of(key!("actual-one-message")),
                count => Sentence::with(key!("actual-messages"), [("count", count.into())]),
            },
            Self::Message(filter, _) => describe_messages(cluster, *filter),
            Self::Time(_) => {
                let now = Span(cluster.now()).to_string();
                Sentence::with(key!("actual-time"), [("time", now.into())])
            }
            Self::Timer(server, _) => match time_left(cluster, *server) {
                Some(left) => server_sentence(
                    *server,
                    key!("actual-timer"),
                    [("time", Span(left).to_string().into())],
                ),
                None => describe_volatile(cluster, *server, |_| {
                    server_sentence(*server, key!("actual-no-timer"), [])
                }),
            },
            Self::Members(_) => {
                let members = cluster.configuration().to_string().into();
                Sentence::with(key!("actual-members"), [("members", members)])
            }
            Self::MembersOf(server, _) => match cluster.node(*server) {
                Some(node) => {
                    let members = node.configuration().to_string().into();
                    server_sentence(*server, key!("actual-members-of"), [("members", members)])
                }
                None => no_such_server(*server),
            },
            Self::Snapshot(server, _) => describe_persistent(cluster, *server, |persistent| {
                server_sentence(
                    *server,
                    key!("actual-snapshot"),
                    [("index", persistent.log.start().index.into())],
                )
            }),
            Self::Written(server, _) => match cluster.written_index(*server) {
                Some(index) => {
                    server_sentence(*server, key!("actual-written"), [("index", index.into())])
                }
                None => no_such_server(*server),
            },
            Self::Read(_) => match cluster.clients().last_read() {
                Some(text) => {
                    let values = quoted([text].into_iter()).into();
                    Sentence::with(key!("actual-read"), [("values", values)])
                }
                None => Sentence::of(key!("actual-no-read")),
            },
            Self::Broken(rule) => {
                let is_disabled = cluster.settings().raft.broken.contains(*rule);
                let key =
                    if is_disabled { key!("actual-disabled") } else { key!("actual-enabled") };
                Sentence::with(key, [("rule", rule.name().into())])
            }
            Self::Safe | Self::Violated(_) => match cluster.violation() {
                Some(violation) => Sentence::Violation(*violation),
                None => Sentence::of(key!("actual-safe")),
            },
        }
    }
}

/// Builds a sentence and fills in its `server` placeholder with this server.
fn server_sentence<const N: usize>(
    server: ServerId,
    key: Key,
    parts: [(&'static str, SentencePart); N],
) -> Sentence {
    Sentence::Text(key, [("server", server.into())].into_iter().chain(parts).collect())
}

/// Describes a server by its role or state. `label` returns the catalog key for that role or state.
fn describe_server(cluster: &Cluster, id: ServerId, label: impl Fn(&Node) -> Key) -> Sentence {
    match cluster.node(id) {
        Some(node) => {
            server_sentence(id, key!("actual-is"), [("state", Sentence::of(label(node)).into())])
        }
        None => no_such_server(id),
    }
}

fn role_text(role: RoleKind) -> Key {
    match role {
        RoleKind::Follower => key!("actual-follower"),
        RoleKind::PreCandidate => key!("actual-pre-candidate"),
        RoleKind::Candidate => key!("actual-candidate"),
        RoleKind::Leader => key!("actual-leader"),
    }
}

fn state_text(state: NodeState) -> Key {
    match state {
        NodeState::Up => key!("actual-up"),
        NodeState::Paused => key!("actual-paused"),
        NodeState::Crashed => key!("actual-crashed"),
    }
}

/// Returns the cost of matching one message against these fields.
fn message_weight(fields: &[Field]) -> usize {
    let entries = |field: &Field| match field {
        Field::Entries(entries) => entries.len(),
        _ => 1,
    };
    4 + fields.iter().map(entries).sum::<usize>() / 4
}

fn live_server(cluster: &Cluster, server: ServerId) -> Option<&Server> {
    cluster.node(server).and_then(Node::server)
}

fn envelopes(cluster: &Cluster, filter: MessageFilter) -> impl Iterator<Item = &Envelope> {
    cluster
        .network()
        .envelopes()
        .iter()
        .map(Rc::as_ref)
        .filter(move |envelope| filter.matches(envelope))
}

fn committed(cluster: &Cluster) -> impl Iterator<Item = &Payload> {
    cluster.safety().into_iter().flat_map(Safety::committed)
}

fn values<'a>(payloads: impl Iterator<Item = &'a Payload>) -> impl Iterator<Item = &'a str> {
    payloads.filter_map(Payload::value).map(Value::as_str)
}

fn log_values(log: &Log) -> impl Iterator<Item = &str> {
    values(log.entries().map(|entry| &entry.payload))
}

/// Returns whether the concatenation of `parts` equals `text`.
fn concat_equals<'a>(mut parts: impl Iterator<Item = &'a str>, text: &str) -> bool {
    let rest = parts.try_fold(text, |rest, part| rest.strip_prefix(part));
    rest.is_some_and(str::is_empty)
}

fn progress(cluster: &Cluster, leader: ServerId, other: ServerId) -> Option<Progress> {
    let server = live_server(cluster, leader)?;
    let leader = server.role().as_leader()?;
    // A leader tracks no progress for itself.
    server.receivers().contains(other).then(|| leader.progress[other.slot()])
}

fn time_left(cluster: &Cluster, server: ServerId) -> Option<Micros> {
    let timer = live_server(cluster, server)?.role().election_timer()?;
    Some(timer.ends_at.saturating_sub(cluster.now()))
}

/// Returns whether any term that satisfies `number` has ended without a leader.
///
/// We start at the highest term that a majority has moved past, or that of a forced split vote, and
/// work backward. The search is short, because it stops at the first term that never had a leader
/// and has no candidate left.
fn some_term_is_leaderless(cluster: &Cluster, number: Number) -> bool {
    let mut terms: Vec<Term> =
        cluster.nodes().iter().map(|node| node.persistent().current_term).collect();
    terms.sort_unstable();
    let reached_by_majority = terms[terms.len() - cluster.members().majority()];
    let (lowest, highest) = match number.comparison {
        Comparison::Equal => (number.value, number.value),
        Comparison::AtLeast => (number.value, Term::MAX),
        Comparison::AtMost => (1, number.value),
    };
    let forced = cluster.split_vote().map_or(0, |split| split.term);
    let start = highest.min(reached_by_majority.saturating_sub(1).max(forced));
    (lowest.max(1)..=start).rev().any(|term| cluster.is_leaderless(term))
}

/// Describes the first disagreement among the running members, if there is one.
fn disagreement(cluster: &Cluster) -> Option<Sentence> {
    let members = cluster.members();
    let running_members =
        || cluster.nodes().iter().filter_map(Node::up).filter(|it| members.contains(it.id()));
    let mut leaders = cluster.leaders();
    let (Some(leader), None) = (leaders.next(), leaders.next()) else {
        return Some(describe_leaders(cluster));
    };
    let id = leader.id();
    let term = leader.current_term();
    let others = || running_members().filter(|server| server.id() != id);
    let pair = |other: &Server| [("leader", id.into()), ("other", other.id().into())];
    if let Some(other) = others().find(|server| server.current_term() != term) {
        let [leader, follower] = pair(other);
        let parts =
            [leader, ("term", term.into()), follower, ("theirs", other.current_term().into())];
        return Some(Sentence::with(key!("actual-other-term"), parts));
    }
    let follows_leader = |server: &&Server| server.role().known_leader() == Some(id);
    if let Some(other) = others().find(|server| !follows_leader(server)) {
        return Some(Sentence::with(key!("actual-unheard"), pair(other)));
    }
    let log = &leader.persistent().log;
    let other = others().find(|server| !log.agrees_with(&server.persistent().log))?;
    let [leader, follower] = pair(other);
    let theirs = entries_text(&other.persistent().log);
    let parts = [leader, follower, ("ours", entries_text(log)), ("theirs", theirs)];
    Some(Sentence::with(key!("actual-logs-differ"), parts))
}

fn describe_leaders(cluster: &Cluster) -> Sentence {
    let describe_leader = |server: &Server| {
        server_sentence(server.id(), key!("actual-leads"), [("term", server.current_term().into())])
    };
    let and = |first: Sentence, second: Sentence| {
        Sentence::with(key!("actual-and"), [("first", first.into()), ("second", second.into())])
    };
    let leaders = cluster.leaders().map(describe_leader).reduce(and);
    leaders.unwrap_or_else(|| Sentence::of(key!("actual-nobody-leads")))
}

fn describe_progress(cluster: &Cluster, leader: ServerId, other: ServerId) -> Sentence {
    match progress(cluster, leader, other) {
        Some(Progress { match_index, next_index, .. }) => {
            let parts = [
                ("leader", leader.into()),
                ("match", match_index.into()),
                ("next", next_index.into()),
                ("other", other.into()),
            ];
            Sentence::with(key!("actual-progress"), parts)
        }
        None if leader == other => {
            Sentence::with(key!("actual-of-itself"), [("leader", leader.into())])
        }
        None => describe_volatile(cluster, leader, |_| {
            server_sentence(leader, key!("actual-not-leader"), [])
        }),
    }
}

fn describe_term(cluster: &Cluster, number: Number) -> Sentence {
    if number.comparison != Comparison::Equal {
        let max_term = cluster.nodes().iter().map(|node| node.persistent().current_term).max();
        let term = max_term.unwrap_or(0).into();
        let parts = [("term", term), ("leaders", describe_leaders(cluster).into())];
        return Sentence::with(key!("actual-newest-term"), parts);
    }
    let term = ("term", number.value.into());
    match cluster.safety().and_then(|safety| safety.leader_of(number.value)) {
        Some(leader) => Sentence::with(key!("actual-elected"), [("leader", leader.into()), term]),
        None if cluster.is_leaderless(number.value) => {
            Sentence::with(key!("actual-leaderless"), [term])
        }
        None => Sentence::with(key!("actual-not-over"), [term]),
    }
}

fn describe_messages(cluster: &Cluster, filter: MessageFilter) -> Sentence {
    let mut texts: Vec<String> = envelopes(cluster, filter)
        .map(|envelope| {
            format!("{}->{} {}", envelope.from, envelope.to, MessageText(&envelope.message))
        })
        .map(|text| truncated(&text))
        .collect();
    if texts.is_empty() {
        let envelopes = filter.to_string().into();
        return Sentence::with(key!("actual-no-such-message"), [("messages", envelopes)]);
    }
    let more = texts.len().saturating_sub(MAX_LISTED_MESSAGES);
    texts.truncate(MAX_LISTED_MESSAGES);
    let envelopes = ("messages", texts.join("; ").into());
    match more {
        0 => Sentence::with(key!("actual-these-messages"), [envelopes]),
        more => Sentence::with(
            key!("actual-these-messages-and-more"),
            [envelopes, ("more", more.into())],
        ),
    }
}

/// Describes a server's persistent state with `describe`, even if the server has crashed.
fn describe_persistent(
    cluster: &Cluster,
    id: ServerId,
    describe: impl Fn(&Persistent) -> Sentence,
) -> Sentence {
    cluster.node(id).map_or_else(|| no_such_server(id), |node| describe(node.persistent()))
}

/// Describes a server's volatile state with `describe`, or reports that the server has crashed.
fn describe_volatile(
    cluster: &Cluster,
    id: ServerId,
    describe: impl Fn(&Server) -> Sentence,
) -> Sentence {
    match cluster.node(id) {
        Some(node) => node.server().map_or_else(|| Rejection::IsCrashed(id).into(), describe),
        None => no_such_server(id),
    }
}

pub(crate) fn no_such_server(id: ServerId) -> Sentence {
    Rejection::NoSuchServer(id).into()
}

fn entries_text(log: &Log) -> SentencePart {
    let entries = log.entries();
    if entries.len() == 0 {
        return Sentence::of(key!("actual-empty")).into();
    }
    // Each entry prints as at least three characters, so anything after the first
    // `MAX_QUOTED_CHARS` entries would be cut off anyway.
    let texts: Vec<String> =
        entries.take(MAX_QUOTED_CHARS).map(|entry| entry.to_string()).collect();
    truncated(&texts.join(" ")).into()
}

fn quoted<'a>(parts: impl Iterator<Item = &'a str>) -> String {
    let text: String = parts.take(MAX_QUOTED_CHARS + 1).collect();
    format!("\"{}\"", truncated(&text))
}

fn truncated(text: &str) -> String {
    match text.char_indices().nth(MAX_QUOTED_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

/// Returns whether the voters match. The learners are compared only if `expected` lists any.
fn members_match(actual: Configuration, expected: Configuration) -> bool {
    let ignores_learners = expected.learners().is_empty();
    expected == if ignores_learners { actual.with_learners(ServerSet::default()) } else { actual }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn concat_equals_requires_a_complete_match() {
        let matches = |parts: &[&str], text| concat_equals(parts.iter().copied(), text);
        assert!(matches(&[], ""));
        assert!(matches(&["a", "bc"], "abc"));
        assert!(!matches(&["a"], "ab"));
        assert!(!matches(&["ab"], "a"));
    }
}
