//! The events and server states that a trace line can report. Any state that a line omits is
//! treated as unknown.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::iter;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::digest::digest;

/// The maximum number of entries per log that are stored for the viewer. If a log is longer, only
/// its end is stored. The checker still sees all entries.
const MAX_STORED_ENTRIES: usize = 2_000;

/// An event at one server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Observation {
    /// The server's name.
    pub server: String,
    /// The event at that server.
    pub event: ObservedEvent,
    /// The server's state immediately after the event.
    pub state: ObservedState,
}

/// An event at a server, in as much detail as the rules need.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum ObservedEvent {
    /// An event that no other variant covers. Only the reported state is checked.
    #[default]
    Other,
    /// The server sent a message. Sending does not change its state.
    Sent(ObservedMessage),
    /// The server received and handled a message.
    Received(ObservedMessage),
    /// The election timeout elapsed and the server became a candidate.
    TimedOut,
    /// The server started, possibly after a crash.
    Restarted,
    /// The server crashed.
    Crashed,
    /// A message to or from the server was lost. The loss does not change any state.
    Lost(ObservedMessage),
    /// The server applied the command with this request ID at this log index.
    Applied(String, u64),
    /// The server received a client's read request with this ID.
    ReadReceived(String),
    /// The server replied to the client request with this ID. The reply reflects its state machine
    /// as of this log index.
    Answered(String, u64),
    /// A free-text event in a vector clock log, which need not come from Raft.
    FreeText {
        /// The event's text in the log.
        text: String,
        /// This event's direct causal predecessors on other hosts. Each pair holds the
        /// predecessor's host name and its position in the trace.
        senders: Vec<(String, usize)>,
    },
}

/// The state of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct ObservedState {
    /// currentTerm.
    pub term: Option<u64>,
    /// The role in the current term.
    pub role: Option<ObservedRole>,
    /// votedFor. `Some(None)` means that the server has not voted.
    pub voted_for: Option<Option<String>>,
    /// The log.
    pub log: Option<Rc<ObservedLog>>,
    /// commitIndex.
    pub commit: Option<u64>,
    /// lastApplied.
    pub applied: Option<u64>,
    /// The voting members. During joint consensus there are two sets, and a decision needs a
    /// majority of each.
    pub members: Vec<BTreeSet<String>>,
    /// The new election timeout, if this step reset the election timer. The value is kept exactly
    /// as it appears in the trace.
    pub new_timeout: Option<String>,
    /// The initial nextIndex of each peer, if this step made the server leader.
    pub next_index: Vec<(String, u64)>,
}

/// A summary of a server's last known state. Unlike [`ObservedState`], it shares no log, so a
/// report that contains it can be sent to another thread.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct FinalState {
    pub(crate) term: Option<u64>,
    pub(crate) role: Option<ObservedRole>,
    pub(crate) last_index: Option<u64>,
    pub(crate) commit: Option<u64>,
    pub(crate) applied: Option<u64>,
}

/// A server's role.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "the roles of the paper")]
pub enum ObservedRole {
    Follower,
    Candidate,
    Leader,
}

/// A server's log. A trace reports only the term of each entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(from = "PackedLog", into = "PackedLog")]
pub struct ObservedLog {
    /// The index of the first entry in `terms`. It is greater than 1 after a snapshot, or if the
    /// trace only reports the end of the log.
    pub first: u64,
    /// The terms of the entries from that index on.
    pub terms: Vec<u64>,
}

/// Returns the number of equal terms at the start of two lists. Most of the time spent on long logs
/// is spent here. In WebAssembly, comparing the slices would go byte by byte, and iterators are not
/// inlined because the page is compiled for size.
fn common_prefix(one: &[u64], other: &[u64]) -> usize {
    let mut count = 0;
    while count < one.len() && count < other.len() && one[count] == other[count] {
        count += 1;
    }
    count
}

/// A log's first index and its run-length encoded terms.
#[derive(Serialize, Deserialize)]
struct PackedLog(u64, Vec<(u64, usize)>);

impl From<ObservedLog> for PackedLog {
    fn from(log: ObservedLog) -> Self {
        let first = log.first + log.terms.len().saturating_sub(MAX_STORED_ENTRIES) as u64;
        let (mut terms, mut runs) = (log.terms_from(first), Vec::new());
        while let [term, rest @ ..] = terms {
            let count = 1 + common_prefix(terms, rest);
            runs.push((*term, count));
            terms = &terms[count..];
        }
        Self(first, runs)
    }
}

impl From<PackedLog> for ObservedLog {
    fn from(PackedLog(first, counted): PackedLog) -> Self {
        let mut terms = Vec::new();
        counted.into_iter().for_each(|(term, count)| terms.extend(iter::repeat_n(term, count)));
        Self { first, terms }
    }
}

/// The term and index of a log entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct ObservedEntryId {
    /// The entry's term. This field comes first so that the derived `Ord` implements the paper's
    /// "more up-to-date" comparison (§5.4.1).
    pub term: u64,
    /// The entry's index, or 0 for the start of the log.
    pub index: u64,
}

/// The largest index accepted in a trace. It leaves room for arithmetic without overflow.
pub(crate) const MAX_INDEX: u64 = 1 << 53;

impl ObservedEntryId {
    /// Returns `None` if either part is missing or the index exceeds [`MAX_INDEX`].
    pub(crate) fn of(term: Option<u64>, index: Option<u64>) -> Option<Self> {
        let index = index.filter(|index| *index <= MAX_INDEX)?;
        Some(Self { term: term?, index })
    }
}

/// A message between two servers.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ObservedMessage {
    /// An optional ID that distinguishes messages with equal content.
    pub id: Option<String>,
    /// The sender's name.
    pub from: String,
    /// The receiver's name.
    pub to: String,
    /// The message's term. This is `None` if the term is unknown, or if the receiver does not have
    /// to adopt it, as with a pre-vote.
    pub term: Option<u64>,
    /// The RPC type and remaining fields.
    pub rpc: ObservedRpc,
}

/// Pairing and `--compare` identify a message outside Figure 2 by its ID, servers and term alone.
impl Hash for ObservedMessage {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let rpc = self.rpc.is_in_figure_2().then_some(&self.rpc);
        (&self.id, &self.from, &self.to, self.term, rpc).hash(hasher);
    }
}

/// The RPCs of Figures 2 and 13.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum ObservedRpc {
    /// RequestVote.
    RequestVote {
        /// The last entry of the candidate's log.
        last: Option<ObservedEntryId>,
    },
    /// The reply to RequestVote.
    RequestVoteReply {
        /// voteGranted.
        granted: bool,
    },
    /// AppendEntries.
    AppendEntries {
        /// prevLogTerm and prevLogIndex.
        prev: Option<ObservedEntryId>,
        /// The terms of the new entries.
        entries: Option<Vec<u64>>,
        /// leaderCommit.
        commit: Option<u64>,
    },
    /// The reply to AppendEntries.
    AppendEntriesReply {
        /// success.
        success: bool,
        /// The index up to which the logs are known to match.
        match_index: Option<u64>,
    },
    /// InstallSnapshot.
    InstallSnapshot(ObservedSnapshot),
    /// The reply to InstallSnapshot.
    InstallSnapshotReply,
    /// Any other message, such as a pre-vote.
    Other,
}

/// The arguments of InstallSnapshot (Figure 13).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct ObservedSnapshot {
    /// lastIncludedIndex.
    pub last_index: Option<u64>,
    /// lastIncludedTerm.
    pub last_term: Option<u64>,
    /// The byte offset of this chunk in the snapshot.
    pub offset: Option<u64>,
    /// Whether this is the last chunk.
    pub done: Option<bool>,
}

impl ObservedRpc {
    /// Returns whether this is RequestVote, AppendEntries or a reply to one of them.
    pub(crate) fn is_in_figure_2(&self) -> bool {
        !matches!(self, Self::InstallSnapshot(_) | Self::InstallSnapshotReply | Self::Other)
    }
}

impl Observation {
    /// Returns the reported state, with omitted variables inferred from the event where possible.
    ///
    /// A server that restarts is a follower. When a server sends a message, its current term is the
    /// message's term. If the message is an AppendEntries, the sender is the leader. If the message
    /// grants a vote, the sender has voted for the receiver. Nothing is inferred from a message
    /// whose term is older than the sender's, because the send may have been logged late.
    pub(crate) fn implied_state(&self, known_term: Option<u64>) -> Cow<'_, ObservedState> {
        let mut state = Cow::Borrowed(&self.state);
        if self.event == ObservedEvent::Restarted {
            state.to_mut().role.get_or_insert(ObservedRole::Follower);
        }
        let ObservedEvent::Sent(message) = &self.event else {
            return state;
        };
        if message.term < state.term.or(known_term) {
            return state;
        }
        if state.term.is_none() {
            state.to_mut().term = message.term;
        }
        match &message.rpc {
            ObservedRpc::AppendEntries { .. } if state.role.is_none() => {
                state.to_mut().role = Some(ObservedRole::Leader);
            }
            ObservedRpc::RequestVoteReply { granted: true } if state.voted_for.is_none() => {
                state.to_mut().voted_for = Some(Some(message.to.clone()));
            }
            _ => {}
        }
        state
    }
}

impl ObservedEvent {
    /// Returns the message that was sent, received or lost.
    pub(crate) fn message(&self) -> Option<&ObservedMessage> {
        match self {
            Self::Sent(message) | Self::Received(message) | Self::Lost(message) => Some(message),
            _ => None,
        }
    }
}

impl ObservedMessage {
    /// Returns a hash for pairing the event that sends a message with the event that receives it.
    /// If the message has an ID, the hash covers the sender, the receiver and the ID. Otherwise it
    /// covers the message's content.
    pub(crate) fn digest(&self) -> u64 {
        match &self.id {
            Some(id) => digest((id, &self.from, &self.to)),
            None => digest(self),
        }
    }
}

impl ObservedState {
    /// Clears the role, commitIndex and lastApplied, which are volatile state (Figure 2).
    pub(crate) fn clear_volatile(&mut self) {
        (self.role, self.commit, self.applied) = (None, None, None);
    }

    /// Updates this state with the values that a later trace line reports.
    pub(crate) fn learn(&mut self, reported: &Self) {
        fn update<T: Clone>(known: &mut Option<T>, reported: &Option<T>) {
            if reported.is_some() {
                known.clone_from(reported);
            }
        }
        if reported.term.is_some() && reported.term != self.term {
            // The role and the vote are only valid within a term.
            (self.role, self.voted_for) = (None, None);
        }
        update(&mut self.term, &reported.term);
        update(&mut self.role, &reported.role);
        update(&mut self.voted_for, &reported.voted_for);
        update(&mut self.log, &reported.log);
        update(&mut self.commit, &reported.commit);
        update(&mut self.applied, &reported.applied);
        self.new_timeout.clone_from(&reported.new_timeout);
        self.next_index.clone_from(&reported.next_index);
        if !reported.members.is_empty() && reported.members != self.members {
            self.members.clone_from(&reported.members);
        }
    }
}

impl ObservedLog {
    /// Creates a log from just its last index and, if known, its last term. Returns `None` if the
    /// index exceeds [`MAX_INDEX`].
    pub(crate) fn ending_at(index: u64, term: Option<u64>) -> Option<Self> {
        let terms: Vec<u64> = term.filter(|_| index > 0).into_iter().collect();
        (index <= MAX_INDEX).then(|| Self { first: index + 1 - terms.len() as u64, terms })
    }

    /// Returns the index of the last entry.
    #[must_use]
    pub fn last_index(&self) -> u64 {
        self.first + self.terms.len() as u64 - 1
    }

    /// Returns the term of the entry at an index, if it is known.
    #[must_use]
    pub fn term_at(&self, index: u64) -> Option<u64> {
        let nth = index.checked_sub(self.first)?;
        self.terms.get(usize::try_from(nth).ok()?).copied()
    }

    /// Returns the last entry, or `None` if its term is unknown.
    pub(crate) fn last(&self) -> Option<ObservedEntryId> {
        match self.last_index() {
            0 => Some(ObservedEntryId { term: 0, index: 0 }),
            index => self.term_at(index).map(|term| ObservedEntryId { term, index }),
        }
    }

    /// Returns the index and term of each entry.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (u64, u64)> {
        (self.first..).zip(self.terms.iter().copied())
    }

    /// Returns the index and term of each entry from `index` on.
    pub(crate) fn entries_from(&self, index: u64) -> impl Iterator<Item = (u64, u64)> {
        (index.max(self.first)..).zip(self.terms_from(index).iter().copied())
    }

    fn terms_from(&self, index: u64) -> &[u64] {
        let before = index.saturating_sub(self.first).min(self.terms.len() as u64);
        &self.terms[before as usize..]
    }

    /// Formats the terms of the last few entries. If earlier entries are left out, a count of them
    /// comes first, as in `40 + [3, 3, 4]`.
    pub(crate) fn abbreviated(&self) -> String {
        const MAX_LISTED_ENTRIES: usize = 6;
        match self.tail(MAX_LISTED_ENTRIES) {
            Self { first: 1, terms } => format!("{terms:?}"),
            Self { first, terms } => format!("{} + {terms:?}", first - 1),
        }
    }

    /// Returns the last `count` entries.
    pub(crate) fn tail(&self, count: usize) -> Self {
        let first = self.first + self.terms.len().saturating_sub(count) as u64;
        Self { first, terms: self.terms_from(first).to_vec() }
    }

    /// Returns whether the log contains this entry. Entries before `first` are unknown, so we
    /// assume that they match.
    pub(crate) fn has(&self, ObservedEntryId { term, index }: ObservedEntryId) -> bool {
        index < self.first || self.term_at(index) == Some(term)
    }

    /// Returns whether the log is known to have another term at this entry's index.
    pub(crate) fn conflicts_with(&self, entry: ObservedEntryId) -> bool {
        self.term_at(entry.index).is_some_and(|own| own != entry.term)
    }

    /// Returns whether the log certainly lacks this entry: it is shorter, has another term at that
    /// index, or continues with a lower term.
    pub(crate) fn lacks(&self, entry: ObservedEntryId) -> bool {
        let is_older = |first: &u64| entry.index < self.first && *first < entry.term;
        !self.has(entry) || self.terms.first().is_some_and(is_older)
    }

    /// Returns whether the log contains all the entries in an AppendEntries request, as well as the
    /// entry at the request's prevLogIndex. Anything unknown is assumed to match.
    pub(crate) fn has_all_entries_of(&self, rpc: &ObservedRpc) -> bool {
        let ObservedRpc::AppendEntries { prev: Some(prev), entries, .. } = rpc else {
            return true;
        };
        let terms = iter::once(&prev.term).chain(entries.iter().flatten());
        (prev.index..)
            .zip(terms)
            .all(|(index, term)| self.has(ObservedEntryId { term: *term, index }))
    }

    /// Returns whether the two logs match wherever both are known.
    pub(crate) fn agrees_with(&self, other: &Self) -> bool {
        let (ours, theirs) = (self.terms_from(other.first), other.terms_from(self.first));
        std::ptr::eq(self, other) || common_prefix(ours, theirs) == ours.len().min(theirs.len())
    }

    /// Returns the index of the first entry in this log that was removed or replaced in `later`.
    pub(crate) fn first_lost_index(&self, later: &Self) -> Option<u64> {
        let (old, new) = (self.terms_from(later.first), later.terms_from(self.first));
        let common = common_prefix(old, new);
        (common < old.len()).then(|| self.first.max(later.first) + common as u64)
    }

    /// Returns the log that results from handling an AppendEntries request from the current term,
    /// or `None` if the trace lacks the data to compute it.
    pub(crate) fn appended(&self, rpc: &ObservedRpc) -> Option<Self> {
        let ObservedRpc::AppendEntries { prev: Some(prev), entries: Some(entries), .. } = rpc
        else {
            return None;
        };
        // The entry at prevLogIndex may be in a snapshot, where its term cannot be checked.
        if prev.index < self.first && self.first > 1 {
            return None;
        }
        let mut log = self.clone();
        if self.has(*prev) {
            log.merge((prev.index + 1..).zip(entries.iter().copied()));
        }
        Some(log)
    }

    /// Adds consecutive entries, given by index and term, and truncates the log at the first one
    /// that conflicts. The entries must start within the log or directly after it.
    pub(crate) fn merge(&mut self, entries: impl Iterator<Item = (u64, u64)>) {
        for (index, term) in entries {
            if self.term_at(index) != Some(term) {
                self.terms.truncate((index - self.first) as usize);
                self.terms.push(term);
            }
        }
    }
}
