//! The contents of a server card as plain values. The component redraws only when they change.

use std::collections::BTreeMap;

use cluster::history::Moment;
use cluster::{Cluster, Event, EventKind, Node, NodeState, OperatorEvent, ServerEvent, Violation};
use raft::{
    Effect, EntryId, Index, Log, Message, Payload, PreVoteReply, RequestVoteReply, Role, RoleKind,
    Server, ServerId, ServerSet, Tallies, Term, Value,
};

/// How many entries of the log a sheet shows; one less if earlier ones are hidden.
pub const CELLS: usize = 6;

/// How many of the latest commands are looked at for what the state machine holds.
const LATEST_APPLIED: usize = 100;

/// How many letters there are of what the state machine holds.
const APPLIED_CHARS: usize = 12;

/// A sheet.
#[derive(Clone, PartialEq, Debug)]
pub struct Sheet {
    /// Whose it is.
    pub id: ServerId,
    /// Whether it is up, paused or crashed.
    pub state: NodeState,
    /// Its role; a crashed server has none, and shows as a follower.
    pub role: RoleKind,
    /// currentTerm.
    pub term: Term,
    /// votedFor.
    pub voted_for: Option<ServerId>,
    /// Whether it votes.
    pub membership: Membership,
    /// The last entry that its snapshot stands for (§7).
    pub snapshot: Option<EntryId>,
    /// How many of the places that are shown the snapshot takes.
    pub in_snapshot: usize,
    /// The part of the log that is shown.
    pub cells: Vec<Cell>,
    /// Entries that the latest step removed from the end of that part.
    pub torn: Vec<Cell>,
    /// Where that part begins; the same on all sheets.
    pub shown_from: Index,
    /// How many entries of this log come before it.
    pub hidden: Index,
    /// The whole log, for the hook.
    pub log: Log,
    /// commitIndex; none where it is forgotten.
    pub commit: Option<Index>,
    /// The state machine's contents, as much as there is room for; empty after a crash.
    pub applied: String,
    /// Whether its election timer runs. How far, the page paints: else each heartbeat would make it another sheet.
    pub has_timer: bool,
    /// A candidate's or leader's votes: how many it has and needs, of one majority or of two.
    pub votes: Option<Tallies>,
    /// By peer: how a candidate stands with it.
    pub pips: Vec<(ServerId, Pip)>,
    /// The leader's nextIndex and matchIndex for this server, and the leader's term.
    pub marks: Option<(Index, Index, Term)>,
    /// The side of a split it stands on.
    pub side: Option<usize>,
    /// Whether it has to do with the property that fell, and from which index on its log has.
    pub violated: Option<Option<Index>>,
    /// The changes made by the latest step that concerned this server.
    pub changed: Changes,
    /// The parts shown in pencil, because they are not on disk yet.
    pub pencil: Pencil,
    /// Whether the server has answered otherwise than Raft.
    pub deviates: bool,
}

/// The parts of a sheet that are not on the server's disk yet: a crash would wipe them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Pencil {
    /// Whether `currentTerm` is.
    pub term: bool,
    /// Whether `votedFor` is.
    pub vote: bool,
    /// From which index on the log is.
    pub log_from: Option<Index>,
}

/// Whether a server votes (§6).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Membership {
    /// It does.
    Member,
    /// It gets the log, and has no vote.
    Learner,
    /// It gets the log first, to become a member then.
    CatchingUp,
    /// It does not.
    Outsider,
}

/// An entry of the log.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Cell {
    /// Where in the log it stands.
    pub index: Index,
    /// The term in which it was appended.
    pub term: Term,
    /// The entry's payload.
    pub payload: Payload,
    /// Whether the server knows that it is committed.
    pub committed: bool,
}

/// How a candidate stands with a peer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pip {
    /// No answer yet.
    Open,
    /// The vote is given, the note with it under way.
    InFlight,
    /// The vote is here.
    Have,
    /// The vote is refused.
    Refused,
}

/// The parts of a sheet that a step changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Changes {
    /// Whether `currentTerm` changed.
    pub term: bool,
    /// Whether `votedFor` changed.
    pub vote: bool,
    /// Whether the role changed, or the server crashed or restarted.
    pub role: bool,
    /// Whether `commitIndex` changed.
    pub commit: bool,
    /// From which index on the log changed.
    pub log_from: Option<Index>,
    /// Whether there is another snapshot.
    pub snapshot: bool,
}

impl Sheet {
    /// The sheet of the server at this seat. `latest` are the events of the latest step that
    /// concerned it.
    #[must_use]
    pub fn new(cluster: &Cluster, node: &Node, latest: &[Event]) -> Self {
        let persistent = node.persistent();
        let server = node.server();
        let commit = server.map(|server| server.volatile().commit_index);
        let shown_from = first_shown(cluster);
        Self {
            id: node.id(),
            state: node.state(),
            role: server.map_or(RoleKind::Follower, |server| server.role().kind()),
            term: persistent.current_term,
            voted_for: persistent.voted_for,
            membership: membership(cluster, node.id()),
            snapshot: persistent.snapshot.as_ref().map(|snapshot| snapshot.last),
            in_snapshot: (persistent.log.start().index + 1).saturating_sub(shown_from) as usize,
            cells: cells(&persistent.log, shown_from, commit.unwrap_or(0)),
            torn: Vec::new(),
            shown_from,
            hidden: persistent.log.last_index().min(shown_from - 1),
            log: persistent.log.clone(),
            commit,
            applied: server.map_or_else(String::new, |server| {
                let values = server.volatile().state_machine.values();
                let skipped = values.len().saturating_sub(LATEST_APPLIED);
                applied(values.skip(skipped).map(Value::as_str))
            }),
            // Non-voters have no election timer.
            has_timer: server
                .is_some_and(|it| it.may_campaign() && it.role().election_timer().is_some()),
            votes: server.and_then(|server| votes(server, cluster)),
            pips: server.map_or_else(Vec::new, |server| pips(cluster, server)),
            marks: marks(cluster, node.id()),
            side: cluster.network().sides().iter().position(|side| side.contains(node.id())),
            violated: cluster.violation().and_then(|violation| part_in(violation, node.id())),
            changed: Changes::of(node.id(), latest),
            pencil: Pencil::of(cluster, node),
            deviates: cluster.deviators().contains(node.id()),
        }
    }

    /// The sheet as the latest step that concerned its server left it, with what it tore off.
    #[must_use]
    pub fn after(cluster: &Cluster, node: &Node, latest: Option<&Moment>) -> Self {
        let Some(latest) = latest else {
            return Self::new(cluster, node, &[]);
        };
        let mut sheet = Self::new(cluster, node, &latest.events);
        let is_changed = sheet.changed.log_from.is_some();
        if let Some(before) = latest.before.nodes().get(node.id().slot()).filter(|_| is_changed) {
            let stays = |cell: &Cell| {
                sheet.cells.iter().any(|it| (it.index, it.term) == (cell.index, cell.term))
            };
            let mut gone = cells(&before.persistent().log, sheet.shown_from, 0);
            gone.retain(|cell| !stays(cell));
            // Where the row is full, one hangs below its end.
            gone.truncate(sheet.free_places().max(1));
            sheet.torn = gone;
        }
        sheet
    }

    /// How many entries there is room for: what is hidden takes the place of one.
    #[must_use]
    pub fn places(&self) -> usize {
        CELLS - usize::from(self.shown_from > 1)
    }

    /// How many of these places neither an entry nor the snapshot takes.
    #[must_use]
    pub fn free_places(&self) -> usize {
        self.places().saturating_sub(self.cells.len() + self.in_snapshot)
    }

    /// The log as the page's hook gives it: `a@1 b@1`.
    #[must_use]
    pub fn log_text(&self) -> String {
        let entries: Vec<String> = self.log.entries().map(ToString::to_string).collect();
        entries.join(" ")
    }
}

/// The state machine's contents after these commands: each variable's latest value if all are like
/// `x=3`, else the commands in a row. If the text is too long, its end is kept.
fn applied<'a>(values: impl Iterator<Item = &'a str> + Clone) -> String {
    let variables: Option<BTreeMap<&str, &str>> =
        values.clone().map(|value| value.split_once('=')).collect();
    let text = match variables {
        Some(variables) => {
            let set = variables.iter().map(|(name, value)| format!("{name}={value}"));
            set.collect::<Vec<_>>().join(" ")
        }
        None if values.clone().all(|value| value.chars().count() == 1) => values.collect(),
        None => values.collect::<Vec<_>>().join(" "),
    };
    let length = text.chars().count();
    if length <= APPLIED_CHARS {
        return text;
    }
    ['…'].into_iter().chain(text.chars().skip(length + 1 - APPLIED_CHARS)).collect()
}

/// By its own list or the leader's, whichever is newer: who was added or removed may not have heard of it.
fn membership(cluster: &Cluster, id: ServerId) -> Membership {
    let leader = cluster.leaders().next();
    let names = |node: &&Node| node.configuration().contains(id);
    let latest =
        |node: &Node| node.persistent().configuration_at(ServerSet::default(), Index::MAX).1;
    let own = cluster.node(id);
    let by_leader = leader.and_then(|leader| cluster.node(leader.id())).filter(|by_leader| {
        // Only where the two differ it matters which is newer.
        own.is_none_or(|own| names(&own) == names(by_leader) || latest(own) <= latest(by_leader))
    });
    let catches_up = |leader: &Server| {
        let catch_up = leader.role().as_leader().and_then(|leader| leader.catch_up);
        catch_up.is_some_and(|catch_up| catch_up.learners.contains(id))
    };
    let list = by_leader.or(own);
    if list.as_ref().is_some_and(names) {
        Membership::Member
    } else if list.is_some_and(|node| node.configuration().learners().contains(id)) {
        Membership::Learner
    } else if leader.is_some_and(catches_up) {
        Membership::CatchingUp
    } else {
        Membership::Outsider
    }
}

/// A server's part in a violation: `None` if it has none, else the log index from which it is
/// involved, if there is one.
fn part_in(violation: &Violation, id: ServerId) -> Option<Option<Index>> {
    let (servers, index) = match *violation {
        Violation::TwoLeaders { first, second, .. } => ([first, second], None),
        Violation::LeaderRewrote { leader, index, .. } => ([leader; 2], Some(index)),
        Violation::LogsDiffer { first, second, id } => ([first, second], Some(id.index)),
        Violation::LeaderLacks { leader, id, .. } => ([leader; 2], Some(id.index)),
        Violation::AppliedDifferently { first, second, index, .. } => {
            ([first, second], Some(index))
        }
        Violation::AppliedTwice { server, second, .. } => ([server; 2], Some(second)),
        Violation::StaleRead { answer, known, .. } => ([answer.server, known.server], None),
    };
    servers.contains(&id).then_some(index)
}

/// All sheets show the same part of the log: its end.
fn first_shown(cluster: &Cluster) -> Index {
    let longest = cluster.nodes().iter().map(|node| node.persistent().log.last_index()).max();
    let (longest, cells) = (longest.unwrap_or(0), CELLS as Index);
    if longest <= cells { 1 } else { longest + 2 - cells }
}

fn cells(log: &Log, shown_from: Index, commit: Index) -> Vec<Cell> {
    let entries = log.iter().filter(|(id, _)| id.index >= shown_from);
    entries
        .map(|(id, entry)| Cell {
            index: id.index,
            term: entry.term,
            payload: entry.payload,
            committed: id.index <= commit,
        })
        .collect()
}

fn votes(server: &Server, cluster: &Cluster) -> Option<Tallies> {
    let votes = match server.role() {
        Role::Follower { .. } => return None,
        Role::PreCandidate(candidate) | Role::Candidate(candidate) => candidate.votes,
        Role::Leader(leader) => leader.votes,
    };
    let (configuration, broken) = (server.configuration(), cluster.settings().raft.broken);
    // Other members than those who elected a leader say nothing about its votes.
    let still_counts = !server.is_leader() || configuration.has_quorum(votes, broken);
    still_counts.then(|| configuration.tallies(votes, broken))
}

fn pips(cluster: &Cluster, server: &Server) -> Vec<(ServerId, Pip)> {
    let Some(candidate) = server.role().as_campaigning() else {
        return Vec::new();
    };
    let own = server.current_term();
    let grants = |message: &Message| match (server.role(), message) {
        (Role::PreCandidate(_), Message::PreVoteReply(PreVoteReply { term, granted: true })) => {
            *term == own + 1
        }
        (
            Role::Candidate(_),
            Message::RequestVoteReply(RequestVoteReply { term, granted: true }),
        ) => *term == own,
        _ => false,
    };
    let granted_under_way = |peer: ServerId| {
        let notes = cluster.network().envelopes().iter();
        let mut to_it = notes.filter(|note| (note.from, note.to) == (peer, server.id()));
        to_it.any(|note| grants(&note.message))
    };
    let pip = |peer: ServerId| match () {
        () if candidate.votes.contains(peer) => Pip::Have,
        () if candidate.refusals.contains(peer) => Pip::Refused,
        () if granted_under_way(peer) => Pip::InFlight,
        () => Pip::Open,
    };
    server.peers().iter().map(|peer| (peer, pip(peer))).collect()
}

/// The newest leader's nextIndex and matchIndex for a follower, and that leader's term.
fn marks(cluster: &Cluster, follower: ServerId) -> Option<(Index, Index, Term)> {
    let leader = cluster.leaders().next().filter(|leader| leader.id() != follower)?;
    let progress = leader.role().as_leader()?.progress.get(follower.slot())?;
    Some((progress.next_index, progress.match_index, leader.current_term()))
}

impl Pencil {
    fn of(cluster: &Cluster, node: &Node) -> Self {
        let Some(disk) = cluster.disk(node.id()) else { return Self::default() };
        let sheet = node.persistent();
        let written = cluster.written_index(node.id()).unwrap_or(0);
        let term = sheet.current_term != disk.current_term;
        Self {
            term,
            vote: sheet.voted_for != disk.voted_for || (term && sheet.voted_for.is_some()),
            log_from: (written < sheet.log.last_index()).then_some(written + 1),
        }
    }
}

impl Changes {
    fn of(id: ServerId, events: &[Event]) -> Self {
        let mut changes = Self::default();
        for event in events {
            match &event.kind {
                EventKind::Server(ServerEvent::Acted(server, acted)) if *server == id => {
                    changes.add(&acted.effect)
                }
                EventKind::Operator(OperatorEvent::Restarted(server))
                | EventKind::Operator(OperatorEvent::Crashed(server))
                    if *server == id =>
                {
                    changes.role = true;
                }
                _ => {}
            }
        }
        changes
    }

    fn add(&mut self, effect: &Effect) {
        match *effect {
            Effect::TermAdvanced { .. } => self.term = true,
            Effect::Voted { .. } => self.vote = true,
            Effect::BecamePreCandidate { .. }
            | Effect::BecameCandidate { .. }
            | Effect::BecameLeader { .. }
            | Effect::SteppedDown { .. } => self.role = true,
            Effect::CommitAdvanced { .. } => self.commit = true,
            Effect::Appended { id, .. } => self.log_changed(id.index),
            Effect::Truncated { first, .. } => self.log_changed(first.index),
            Effect::SnapshotTaken { .. } | Effect::SnapshotInstalled { .. } => self.snapshot = true,
            _ => {}
        }
    }

    fn log_changed(&mut self, from: Index) {
        self.log_from = Some(self.log_from.map_or(from, |before| before.min(from)));
    }
}
