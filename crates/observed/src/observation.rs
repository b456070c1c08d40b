//! The events and states that a trace line can report. Anything it omits is unknown.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::iter;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

/// So many of the last entries of a log are kept to be shown. All are judged.
const MAX_KEPT_ENTRIES: usize = 2_000;

/// Something that a server did.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Observation {
    /// The server's name.
    pub server: String,
    /// The event at that server.
    pub event: ObservedEvent,
    /// Its state right afterwards.
    pub state: ObservedState,
}

/// An event at a server, in as much detail as the rules need.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum ObservedEvent {
    /// Something else: only its state counts.
    #[default]
    Other,
    /// It sent this, which changes nothing at itself.
    Sent(ObservedMessage),
    /// It received this and dealt with it.
    Received(ObservedMessage),
    /// Its election timeout made it a candidate.
    TimedOut,
    /// It started again after a crash.
    Restarted,
    /// It crashed.
    Crashed,
    /// This got lost on its way from it or to it, which changes nobody.
    Lost(ObservedMessage),
    /// The command of a client with this id took effect, as the entry at this index.
    Applied(String, u64),
    /// A client's read with this id came.
    Asked(String),
    /// It answered the command or the read with this id, from what is applied up to this index.
    Answered(String, u64),
    /// Something in a log with vector clocks, which need not be Raft's.
    Noted {
        /// The event's text in the log.
        words: String,
        /// The events of others that it hears of here: whose they are, and their places.
        senders: Vec<(String, usize)>,
    },
}

/// The state of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct ObservedState {
    /// currentTerm.
    pub term: Option<u64>,
    /// Its role in this term.
    pub role: Option<ObservedRole>,
    /// votedFor: `Some(None)` for nobody.
    pub voted_for: Option<Option<String>>,
    /// The log.
    pub log: Option<Rc<ObservedLog>>,
    /// commitIndex.
    pub commit: Option<u64>,
    /// lastApplied.
    pub applied: Option<u64>,
    /// Whose majority decides; two sets during joint consensus, each with a majority of its own.
    pub members: Vec<BTreeSet<String>>,
    /// The timeout with which this very step has restarted the election timer, as it is written.
    pub new_timeout: Option<String>,
    /// nextIndex for each of the others, where this very step has made it leader.
    pub next_index: Vec<(String, u64)>,
}

/// A server's role.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "the paper's words")]
pub enum ObservedRole {
    Follower,
    Candidate,
    Leader,
}

/// The terms of the entries of a log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(from = "PackedLog", into = "PackedLog")]
pub struct ObservedLog {
    /// The index of the first of them: 1, unless a snapshot stands for those before it, or only the end is told.
    pub first: u64,
    /// The terms from there on.
    pub terms: Vec<u64>,
}

/// The end of a log: its first index, and each term with the number of its entries.
#[derive(Serialize, Deserialize)]
struct PackedLog(u64, Vec<(u64, usize)>);

impl From<ObservedLog> for PackedLog {
    fn from(log: ObservedLog) -> Self {
        let ObservedLog { first, terms } = log.end(MAX_KEPT_ENTRIES);
        Self(first, terms.chunk_by(u64::eq).map(|equal| (equal[0], equal.len())).collect())
    }
}

impl From<PackedLog> for ObservedLog {
    fn from(PackedLog(first, counted): PackedLog) -> Self {
        let mut terms = Vec::new();
        counted.into_iter().for_each(|(term, count)| terms.extend(iter::repeat_n(term, count)));
        Self { first, terms }
    }
}

/// A place in a log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Place {
    /// The term of the entry there: what makes a log newer comes first (§5.4.1).
    pub term: u64,
    /// Its index; 0 before the first entry.
    pub index: u64,
}

/// The last index that a trace can tell of: one can count on from there.
pub(crate) const MAX_INDEX: u64 = 1 << 53;

impl Place {
    /// The place that is told by both; `None` if there is none so far behind.
    pub(crate) fn of(term: Option<u64>, index: Option<u64>) -> Option<Self> {
        let index = index.filter(|index| *index <= MAX_INDEX)?;
        Some(Self { term: term?, index })
    }
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct ObservedMessage {
    /// The id that distinguishes it from messages with equal content, if it has one.
    pub id: Option<String>,
    /// The sender's name.
    pub from: String,
    /// The receiver's name.
    pub to: String,
    /// Its term; `None` if it has none that binds its receiver.
    pub term: Option<u64>,
    /// Its RPC type and remaining fields.
    pub rpc: ObservedRpc,
}

/// The RPCs of Figure 2.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum ObservedRpc {
    /// RequestVote.
    RequestVote {
        /// The last entry of the candidate's log.
        last: Option<Place>,
    },
    /// Its result.
    RequestVoteReply {
        /// voteGranted.
        granted: bool,
    },
    /// AppendEntries.
    AppendEntries {
        /// The entry before the new ones.
        prev: Option<Place>,
        /// The terms of the new ones.
        entries: Option<Vec<u64>>,
        /// leaderCommit.
        commit: Option<u64>,
    },
    /// Its result.
    AppendEntriesReply {
        /// success.
        success: bool,
        /// Up to where the logs are known to be equal.
        match_index: Option<u64>,
    },
    /// Anything beyond Figure 2.
    Other,
}

impl Observation {
    /// The state that it tells, with what follows from what happened: a server starts as a follower, it sends its own
    /// term, only leaders send AppendEntries, and whoever grants a vote has given it. A message may go out late, when
    /// the server is in another term.
    pub(crate) fn implied(&self, known_term: Option<u64>) -> Cow<'_, ObservedState> {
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
    /// The message that was sent, received or lost.
    pub(crate) fn message(&self) -> Option<&ObservedMessage> {
        match self {
            Self::Sent(message) | Self::Received(message) | Self::Lost(message) => Some(message),
            _ => None,
        }
    }
}

impl ObservedMessage {
    /// A hash that is equal at both ends: of sender, receiver, and the id or else the whole content.
    pub(crate) fn digest(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        match &self.id {
            Some(id) => (id, &self.from, &self.to).hash(&mut hasher),
            None => self.hash(&mut hasher),
        }
        hasher.finish()
    }
}

impl ObservedState {
    /// Clears the state that a crash wipes: all but term, vote and log (Figure 2).
    pub(crate) fn wipe(&mut self) {
        (self.role, self.commit, self.applied) = (None, None, None);
    }

    /// Takes over the parts that a later line tells.
    pub(crate) fn learn(&mut self, reported: &Self) {
        fn keep<T: Clone>(known: &mut Option<T>, reported: &Option<T>) {
            if reported.is_some() {
                known.clone_from(reported);
            }
        }
        if reported.term.is_some() && reported.term != self.term {
            // What it was and whom it voted for belong to a term.
            (self.role, self.voted_for) = (None, None);
        }
        keep(&mut self.term, &reported.term);
        keep(&mut self.role, &reported.role);
        keep(&mut self.voted_for, &reported.voted_for);
        keep(&mut self.log, &reported.log);
        keep(&mut self.commit, &reported.commit);
        keep(&mut self.applied, &reported.applied);
        self.new_timeout.clone_from(&reported.new_timeout);
        self.next_index.clone_from(&reported.next_index);
        if !reported.members.is_empty() && reported.members != self.members {
            self.members.clone_from(&reported.members);
        }
    }
}

impl ObservedLog {
    /// One of which only the last index is told, and maybe the term there.
    pub(crate) fn ending(index: u64, term: Option<u64>) -> Option<Self> {
        let terms: Vec<u64> = term.filter(|_| index > 0).into_iter().collect();
        (index <= MAX_INDEX).then(|| Self { first: index + 1 - terms.len() as u64, terms })
    }

    /// The index of the last entry.
    #[must_use]
    pub fn last_index(&self) -> u64 {
        self.first + self.terms.len() as u64 - 1
    }

    /// The term of the entry at an index, if it is told.
    #[must_use]
    pub fn term_at(&self, index: u64) -> Option<u64> {
        let nth = index.checked_sub(self.first)?;
        self.terms.get(usize::try_from(nth).ok()?).copied()
    }

    /// The last entry; `None` if a snapshot stands for it.
    pub(crate) fn last(&self) -> Option<Place> {
        match self.last_index() {
            0 => Some(Place { term: 0, index: 0 }),
            index => self.term_at(index).map(|term| Place { term, index }),
        }
    }

    /// Index and term of each entry.
    pub fn entries(&self) -> impl Iterator<Item = (u64, u64)> {
        (self.first..).zip(self.terms.iter().copied())
    }

    /// Index and term of each entry from `index` on.
    pub fn entries_from(&self, index: u64) -> impl Iterator<Item = (u64, u64)> {
        (index.max(self.first)..).zip(self.terms_from(index).iter().copied())
    }

    fn terms_from(&self, index: u64) -> &[u64] {
        let before = index.saturating_sub(self.first).min(self.terms.len() as u64);
        &self.terms[before as usize..]
    }

    /// So many of its last entries.
    pub(crate) fn end(&self, count: usize) -> Self {
        let first = self.first + self.terms.len().saturating_sub(count) as u64;
        Self { first, terms: self.terms_from(first).to_vec() }
    }

    /// Whether it can have this entry.
    pub(crate) fn has(&self, Place { term, index }: Place) -> bool {
        index < self.first || self.term_at(index) == Some(term)
    }

    /// Whether it can have the entries of an AppendEntries, and the one before them.
    pub(crate) fn has_all_of(&self, rpc: &ObservedRpc) -> bool {
        let ObservedRpc::AppendEntries { prev: Some(prev), entries, .. } = rpc else {
            return true;
        };
        let terms = iter::once(&prev.term).chain(entries.iter().flatten());
        (prev.index..).zip(terms).all(|(index, term)| self.has(Place { term: *term, index }))
    }

    /// Whether the entries are equal that both tell.
    pub(crate) fn agrees(&self, other: &Self) -> bool {
        let (own, others) = (self.terms_from(other.first), other.terms_from(self.first));
        std::ptr::eq(self, other) || own.iter().zip(others).all(|(own, other)| own == other)
    }

    /// The first entry that a later log of the same server does not have any more.
    pub(crate) fn first_lost(&self, later: &Self) -> Option<u64> {
        let (own, others) = (self.terms_from(later.first), later.terms_from(self.first));
        let kept = own.iter().zip(others).take_while(|(own, other)| own == other).count();
        (kept < own.len()).then(|| self.first.max(later.first) + kept as u64)
    }

    /// The log after an `AppendEntries` of the current term; `None` if it can't be determined.
    pub(crate) fn appended(&self, rpc: &ObservedRpc) -> Option<Self> {
        let ObservedRpc::AppendEntries { prev: Some(prev), entries: Some(entries), .. } = rpc
        else {
            return None;
        };
        // A snapshot may hold it.
        if prev.index < self.first && self.first > 1 {
            return None;
        }
        let mut log = self.clone();
        for (index, term) in (prev.index + 1..).zip(entries).filter(|_| self.has(*prev)) {
            if log.term_at(index) != Some(*term) {
                log.terms.truncate(usize::try_from(index - log.first).ok()?);
                log.terms.push(*term);
            }
        }
        Some(log)
    }
}
