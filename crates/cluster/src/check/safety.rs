//! The safety checker. After every step, it checks the five properties in Figure 3. It also checks
//! that no client command is applied twice (§8). Reads are checked in `linearizability.rs`.
//!
//! The checker keeps a copy of each log as a hash chain. Each *link* in the chain is an entry plus
//! a digest of the log up to that entry. Two logs are equal up to an index if their digests at that
//! index are equal. The cost of checking a step depends on what the step changed, not on the length
//! of the logs.

use std::collections::BTreeMap;
use std::fmt;
use std::hash::BuildHasher;
use std::sync::Arc;

use foldhash::quality::FixedState;
use list::List;
use raft::{
    ClientId, ClientSession, Effect, Entry, EntryId, Index, Log, MAX_SERVERS, Micros, Payload,
    Rule, Server, ServerId, StepEvent, Term, Value,
};

/// A safety property that must hold at all times.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Property {
    /// At most one leader can be elected in a given term (§5.2).
    ElectionSafety,
    /// A leader never overwrites or deletes entries in its log (§5.3).
    LeaderAppendOnly,
    /// If two logs contain an entry with the same index and term, the logs are identical up to and
    /// including that entry (§5.3).
    LogMatching,
    /// If an entry is committed in a term, it is in the logs of the leaders of all later terms
    /// (§5.4).
    LeaderCompleteness,
    /// If a server has applied an entry at an index, no other server applies a different entry at
    /// that index (§5.4.3).
    StateMachineSafety,
    /// A command from a client with a session is applied only once, even if it is retried (§8).
    ExactlyOnce,
    /// Client operations can be arranged in one total order that is consistent with real time (§8).
    Linearizability,
}

impl Property {
    /// The five properties in Figure 3, in the paper's order.
    pub const FIGURE_3: [Self; 5] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
    ];

    /// The properties in Figure 3, followed by the two client-visible ones.
    pub const ALL: [Self; 7] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::ExactlyOnce,
        Self::Linearizability,
    ];

    /// Returns the name that identifies the property in scripts and in the web page's
    /// `data-property` attribute.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ElectionSafety => "election-safety",
            Self::LeaderAppendOnly => "leader-append-only",
            Self::LogMatching => "log-matching",
            Self::LeaderCompleteness => "leader-completeness",
            Self::StateMachineSafety => "state-machine-safety",
            Self::ExactlyOnce => "exactly-once",
            Self::Linearizability => "linearizability",
        }
    }
}

/// A response that a client received.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ClientAnswer {
    /// The server that responded.
    pub server: ServerId,
    /// The virtual time of the response.
    pub at: Micros,
    /// Whether the request was a read.
    pub is_read: bool,
    /// The last log index that the response reflects.
    pub index: Index,
}

/// A violation of a safety property, with its evidence.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Violation {
    /// Two servers were elected in one term.
    TwoLeaders {
        /// The term.
        term: Term,
        /// The leader that was elected first.
        first: ServerId,
        /// The other leader elected in the same term.
        second: ServerId,
    },
    /// A leader overwrote or deleted entries in its own log.
    LeaderRewrote {
        /// The leader.
        leader: ServerId,
        /// The leader's term.
        term: Term,
        /// The first index that changed.
        index: Index,
    },
    /// Two logs contain an entry with the same index and term, but they differ at or before that
    /// index.
    LogsDiffer {
        /// The server with the lower ID.
        first: ServerId,
        /// The server with the higher ID.
        second: ServerId,
        /// The first entry that reveals the violation. It has the same index and term in both logs.
        id: EntryId,
    },
    /// A leader lacks an entry that was committed in an earlier term.
    LeaderLacks {
        /// The leader.
        leader: ServerId,
        /// The leader's term.
        term: Term,
        /// The missing entry.
        id: EntryId,
        /// The term in which it was committed.
        committed_in: Term,
    },
    /// Two servers applied different entries at one index.
    AppliedDifferently {
        /// The server that applied an entry first.
        first: ServerId,
        /// The server that applied a different entry.
        second: ServerId,
        /// The index.
        index: Index,
        /// The term of the entry that the first server applied.
        first_term: Term,
        /// The term of the entry that the second server applied.
        second_term: Term,
    },
    /// A server applied a client's command twice.
    AppliedTwice {
        /// The server.
        server: ServerId,
        /// The command's client and serial number.
        session: ClientSession,
        /// The index at which it was first applied.
        first: Index,
        /// The index at which it was applied again.
        second: Index,
    },
    /// A read missed a command that a client had seen before the read started.
    StaleRead {
        /// The response to the read.
        answer: ClientAnswer,
        /// The earlier response that included the command.
        known: ClientAnswer,
        /// The command that the read missed.
        lacking: Value,
    },
}

impl Violation {
    /// Returns the violated property.
    #[must_use]
    pub fn property(&self) -> Property {
        match self {
            Self::TwoLeaders { .. } => Property::ElectionSafety,
            Self::LeaderRewrote { .. } => Property::LeaderAppendOnly,
            Self::LogsDiffer { .. } => Property::LogMatching,
            Self::LeaderLacks { .. } => Property::LeaderCompleteness,
            Self::AppliedDifferently { .. } => Property::StateMachineSafety,
            Self::AppliedTwice { .. } => Property::ExactlyOnce,
            Self::StaleRead { .. } => Property::Linearizability,
        }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} violated: ", self.property().name())?;
        match self {
            Self::TwoLeaders { term, first, second } => {
                write!(f, "{first} and {second} were both elected in term {term}")
            }
            Self::LeaderRewrote { leader, term, index } => {
                write!(f, "{leader}, leader of term {term}, changed its log at index {index}")
            }
            Self::LogsDiffer { first, second, id } => {
                write!(f, "{first} and {second} both hold {id}, but their logs differ up to it")
            }
            Self::LeaderLacks { leader, term, id, committed_in } => write!(
                f,
                "{leader}, leader of term {term}, lacks {id}, committed in term {committed_in}"
            ),
            Self::AppliedDifferently { first, second, index, first_term, second_term } => write!(
                f,
                "at index {index} {first} applied an entry of term {first_term}, {second} one of \
                 term {second_term}"
            ),
            Self::AppliedTwice { server, session, first, second } => write!(
                f,
                "{server} applied command {session} at index {first} and again at index {second}"
            ),
            Self::StaleRead { answer, known, lacking: missing } => write!(
                f,
                "the read that {} answered at {} did not see \"{missing}\", which {} had {} at {}, \
                 before it began",
                answer.server,
                format_ms(answer.at),
                known.server,
                if known.is_read { "returned" } else { "acknowledged" },
                format_ms(known.at),
            ),
        }
    }
}

/// Formats a time in milliseconds, the way it appears in transcripts.
fn format_ms(at: Micros) -> String {
    format!("{}.{:03}ms", at / 1_000, at % 1_000)
}

/// A log entry with a digest of the log up to and including it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DigestedEntry {
    /// The entry's term.
    pub term: Term,
    /// The entry's content.
    pub payload: Payload,
    /// The digest of the log up to and including the entry.
    pub digest: u64,
}

impl DigestedEntry {
    /// Returns a placeholder for the entry at offset `at`, whose content is unknown because the
    /// entry survives only as part of a snapshot.
    fn placeholder(at: usize) -> Self {
        Self { term: 0, payload: Payload::NoOp, digest: at as u64 + 1 }
    }

    fn is_placeholder(&self, at: usize) -> bool {
        *self == Self::placeholder(at)
    }
}

/// The hash chain of a log, with one link per entry.
pub(super) type Chain = List<DigestedEntry>;

/// A committed entry and the term in which it was committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Committed {
    pub(super) link: DigestedEntry,
    pub(super) committed_in: Term,
}

/// An elected leader, and its log at the time of the election.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Elected {
    pub(super) leader: ServerId,
    chain: Chain,
}

/// The safety checker, with its record of all logs, elections, commits and applied entries.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Safety {
    pub(super) chains: [Chain; MAX_SERVERS],
    pub(super) elected: Arc<BTreeMap<Term, Elected>>,
    /// The leaders elected before this run began. Empty unless the run continues from the state of
    /// another run.
    pub(super) earlier_leaders: Arc<BTreeMap<Term, ServerId>>,
    pub(super) committed: List<Committed>,
    pub(super) applied: List<(ServerId, DigestedEntry)>,
    /// For each client, the serial number of each applied command and the index at which it was
    /// applied, sorted by serial number.
    sessions: Arc<BTreeMap<ClientId, List<(u32, Index)>>>,
}

impl Safety {
    /// Returns the leader elected in this term, if any.
    #[must_use]
    pub fn leader_of(&self, term: Term) -> Option<ServerId> {
        let before = || self.earlier_leaders.get(&term).copied();
        self.elected.get(&term).map(|elected| elected.leader).or_else(before)
    }

    /// Returns the number of terms in which a leader was elected.
    #[must_use]
    pub fn elections(&self) -> usize {
        self.elected.len()
    }

    /// Returns the number of committed entries.
    #[must_use]
    pub fn committed_len(&self) -> usize {
        self.committed.len()
    }

    /// Returns the committed entry at an index, unless its content is unknown.
    pub(crate) fn committed_entry(&self, index: Index) -> Option<&DigestedEntry> {
        let at = index.checked_sub(1)? as usize;
        Some(&self.committed.get(at)?.link).filter(|link| !link.is_placeholder(at))
    }

    /// Iterates over the committed entries in log order.
    pub fn committed(&self) -> impl Iterator<Item = &Payload> {
        self.committed.iter().map(|committed| &committed.link.payload)
    }

    /// Iterates over the leader of each term, along with the log that it had when it was elected.
    /// For Leader Completeness, later commits are checked against these logs.
    pub fn elected(&self) -> impl Iterator<Item = (Term, ServerId, &List<DigestedEntry>)> {
        self.elected.iter().map(|(&term, elected)| (term, elected.leader, &elected.chain))
    }

    /// Iterates over the committed entries and the terms in which they were committed. For Leader
    /// Completeness, later leaders are checked against these entries.
    pub fn commitments(&self) -> impl Iterator<Item = (&DigestedEntry, Term)> {
        self.committed.iter().map(|committed| (&committed.link, committed.committed_in))
    }

    /// Iterates over the applied entries. For State Machine Safety, every other server must apply
    /// the same entries.
    pub fn applications(&self) -> impl ExactSizeIterator<Item = &DigestedEntry> {
        self.applied.iter().map(|(_, link)| link)
    }

    /// Iterates over the applied commands that belong to a client session, each with the log index
    /// at which it was applied.
    pub fn command_indexes(&self) -> impl Iterator<Item = (ClientSession, Index)> {
        self.sessions.iter().flat_map(|(&client, indexes)| {
            indexes.iter().map(move |&(serial, index)| (ClientSession { client, serial }, index))
        })
    }

    /// Iterates over the length and digest of each server's log.
    pub fn log_digests(&self) -> impl Iterator<Item = (usize, u64)> {
        self.chains.iter().map(|chain| (chain.len(), chain.last().map_or(0, |link| link.digest)))
    }

    /// Returns whether any of these events is relevant to [`Safety::observe`]. If none is, the
    /// caller can avoid cloning the checker.
    pub fn is_affected_by(server: &Server, events: &[StepEvent]) -> bool {
        events.iter().any(|event| match event.effect {
            Effect::Truncated { .. }
            | Effect::Appended { .. }
            | Effect::BecameLeader { .. }
            | Effect::Applied { .. }
            | Effect::SkippedDuplicate { .. }
            | Effect::SnapshotInstalled { .. } => true,
            Effect::CommitAdvanced { .. } => is_by_leader(server, event),
            Effect::TermAdvanced { .. } => server.is_leader(),
            _ => false,
        })
    }

    /// Records that `leader` won `term` with its current log.
    pub(super) fn add_elected(&mut self, term: Term, leader: ServerId) {
        let elected = Elected { leader, chain: self.chains[leader.slot()].clone() };
        Arc::make_mut(&mut self.elected).insert(term, elected);
    }

    /// Replaces the checker's copy of a server's log after the server has been given an initial
    /// state.
    pub(crate) fn reset_log(&mut self, server: &Server) -> Result<(), Violation> {
        self.chains[server.id().slot()] = Chain::default();
        let log = &server.persistent().log;
        log.iter().try_for_each(|(id, entry)| self.record_entry(server.id(), id, entry.payload))
    }

    /// Records a server's log after a crash. The log may be shorter or older than it was before the
    /// crash.
    ///
    /// # Errors
    /// Fails if the log violates Log Matching.
    pub fn observe_crash(&mut self, server: ServerId, log: &Log) -> Result<(), Violation> {
        let chain = &mut self.chains[server.slot()];
        let is_known = |(id, entry): &(EntryId, &Entry)| {
            let link = chain.get(id.index as usize - 1);
            link.is_some_and(|link| (link.term, link.payload) == (entry.term, entry.payload))
        };
        let common_len = log.iter().take_while(is_known).count();
        chain.truncate(log.start().index as usize + common_len);
        let mut new_entries = log.iter().skip(common_len);
        new_entries.try_for_each(|(id, entry)| self.record_entry(server, id, entry.payload))
    }

    /// Checks the events that a server produced in one step.
    pub fn observe(&mut self, server: &Server, events: &[StepEvent]) -> Result<(), Violation> {
        for event in events {
            match event.effect {
                Effect::Truncated { first, .. } => self.check_truncation(server, first.index)?,
                Effect::Appended { id, payload } => self.record_entry(server.id(), id, payload)?,
                Effect::BecameLeader { term, .. } => self.check_election(server, term)?,
                Effect::CommitAdvanced { to, .. } if is_by_leader(server, event) => {
                    self.check_commit(server, to)?;
                }
                Effect::TermAdvanced { to, .. } if remained_leader(server, events) => {
                    self.check_election(server, to)?;
                }
                Effect::Applied { id, payload } => {
                    self.check_application(server, id.index)?;
                    if let Payload::Command(session, _) = payload {
                        self.check_exactly_once(server.id(), session, id.index)?;
                    }
                }
                Effect::SkippedDuplicate { id, .. } => self.check_application(server, id.index)?,
                Effect::SnapshotInstalled { last, kept_log } => {
                    self.check_snapshot(server, last, kept_log)?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Checks Leader Append-Only: a server never truncates its log in a term that it leads.
    fn check_truncation(&mut self, server: &Server, index: Index) -> Result<(), Violation> {
        self.chains[server.id().slot()].truncate(index.saturating_sub(1) as usize);
        let term = server.current_term();
        if self.leader_of(term) == Some(server.id()) {
            return Err(Violation::LeaderRewrote { leader: server.id(), term, index });
        }
        Ok(())
    }

    /// Extends a server's hash chain with an entry and checks Log Matching against the other logs.
    pub(super) fn record_entry(
        &mut self,
        server: ServerId,
        id: EntryId,
        payload: Payload,
    ) -> Result<(), Violation> {
        let at = id.index as usize - 1;
        let chain = &mut self.chains[server.slot()];
        let link = next_link(chain, at, Entry { term: id.term, payload });
        chain.push(link);
        let differs = |&(other, chain): &(usize, &Chain)| {
            let theirs = chain.get(at).filter(|theirs| theirs.term == link.term);
            other != server.slot() && theirs.is_some_and(|theirs| theirs.digest != link.digest)
        };
        let other = self.chains.iter().enumerate().find(differs);
        match other.and_then(|(slot, _)| ServerId::new(slot + 1)) {
            None => Ok(()),
            Some(other) => Err(Violation::LogsDiffer {
                first: other.min(server),
                second: other.max(server),
                id,
            }),
        }
    }

    /// Checks Election Safety. Also checks Leader Completeness: the new leader must have the
    /// entries that were committed in earlier terms.
    fn check_election(&mut self, server: &Server, term: Term) -> Result<(), Violation> {
        let second = server.id();
        if let Some(first) = self.leader_of(term).filter(|&first| first != second) {
            return Err(Violation::TwoLeaders { term, first, second });
        }
        let chain = &self.chains[second.slot()];
        let missing = first_missing(chain, &self.committed, 0, term);
        self.add_elected(term, second);
        missing.map_or(Ok(()), |(id, committed_in)| {
            Err(Violation::LeaderLacks { leader: second, term, id, committed_in })
        })
    }

    /// Records a commit and checks Leader Completeness for leaders already elected in later terms.
    fn check_commit(&mut self, server: &Server, to: Index) -> Result<(), Violation> {
        let previous_len = self.committed.len();
        let chain = &self.chains[server.id().slot()];
        let committed_in = server.current_term();
        let new = chain.iter_from(previous_len).take((to as usize).saturating_sub(previous_len));
        self.committed.extend(new.map(|&link| Committed { link, committed_in }));
        for (&term, elected) in self.elected.range(committed_in + 1..) {
            let missing = first_missing(&elected.chain, &self.committed, previous_len, term);
            if let Some((id, committed_in)) = missing {
                let leader = elected.leader;
                return Err(Violation::LeaderLacks { leader, term, id, committed_in });
            }
        }
        Ok(())
    }

    /// Checks State Machine Safety.
    fn check_application(&mut self, server: &Server, index: Index) -> Result<(), Violation> {
        let at = index as usize - 1;
        let Some(&link) = self.chains[server.id().slot()].get(at) else {
            return Ok(());
        };
        let second = server.id();
        match self.applied.get(at) {
            // Record the entry unless there is a gap before `at`. Only a forged snapshot can leave
            // such a gap.
            None if at == self.applied.len() => {
                self.applied.push((second, link));
            }
            None => {}
            // A placeholder has no content to compare.
            Some((_, theirs)) if theirs.is_placeholder(at) || link.is_placeholder(at) => {}
            Some(&(first, theirs)) if theirs.digest != link.digest => {
                return Err(Violation::AppliedDifferently {
                    first,
                    second,
                    index,
                    first_term: theirs.term,
                    second_term: link.term,
                });
            }
            Some(_) => {}
        }
        Ok(())
    }

    /// Checks exactly-once semantics: across all servers, a command must be applied at only one
    /// index.
    fn check_exactly_once(
        &mut self,
        server: ServerId,
        session: ClientSession,
        second: Index,
    ) -> Result<(), Violation> {
        match self.applied_index(session) {
            None => {
                self.record_applied_index(session, second);
                Ok(())
            }
            Some(first) if first == second => Ok(()),
            Some(first) => Err(Violation::AppliedTwice { server, session, first, second }),
        }
    }

    /// Returns the index at which a command was first applied.
    pub(crate) fn applied_index(&self, session: ClientSession) -> Option<Index> {
        let indexes = self.sessions.get(&session.client)?;
        let &(serial, index) = indexes.get(count_lower_serials(indexes, session.serial))?;
        (serial == session.serial).then_some(index)
    }

    pub(super) fn record_applied_index(&mut self, session: ClientSession, index: Index) {
        let indexes = Arc::make_mut(&mut self.sessions).entry(session.client).or_default();
        let at = count_lower_serials(indexes, session.serial);
        // Insert in sorted order. `later` is empty unless a disabled rule caused a client's
        // commands to be applied out of order.
        let later: Vec<(u32, Index)> = indexes.iter_from(at).copied().collect();
        indexes.truncate(at);
        indexes.push((session.serial, index));
        indexes.extend(later);
    }

    /// Checks State Machine Safety for an installed snapshot. Installing it counts as applying the
    /// entries that it covers.
    fn check_snapshot(
        &mut self,
        server: &Server,
        last: EntryId,
        kept_log: bool,
    ) -> Result<(), Violation> {
        if kept_log {
            return self.check_application(server, last.index);
        }
        let contains = |chain: &&Chain| {
            chain.get(last.index as usize - 1).is_some_and(|link| link.term == last.term)
        };
        let mut chain = self.chains.iter().find(contains).cloned().unwrap_or_default();
        chain.truncate(last.index as usize);
        pad(&mut chain, last.index as usize);
        self.chains[server.id().slot()] = chain;
        self.check_application(server, last.index)
    }
}

/// Returns how many of a client's commands have a serial number lower than `serial`.
fn count_lower_serials(indexes: &List<(u32, Index)>, serial: u32) -> usize {
    indexes.partition_point(|&(other, _)| other < serial)
}

/// Returns whether a server advanced its commit index as the leader. A leader that commits its own
/// removal is already a follower at the end of that step (§6).
fn is_by_leader(server: &Server, event: &StepEvent) -> bool {
    server.is_leader() || event.rule == Rule::AdvanceCommitIndex
}

/// Returns whether the server remained leader across a term change, which the protocol never
/// allows.
fn remained_leader(server: &Server, events: &[StepEvent]) -> bool {
    let elected = |event: &StepEvent| matches!(event.effect, Effect::BecameLeader { .. });
    server.is_leader() && !events.iter().any(elected)
}

/// Truncates or pads the chain to length `at` and returns the link for an entry at that offset.
pub(super) fn next_link(chain: &mut Chain, at: usize, entry: Entry) -> DigestedEntry {
    chain.truncate(at);
    pad(chain, at);
    let before = chain.last().map_or(0, |link| link.digest);
    DigestedEntry { term: entry.term, payload: entry.payload, digest: digest(before, &entry) }
}

/// Pads the chain to `len` with placeholders. They represent entries whose content the checker has
/// never seen, such as those that a forged snapshot claims to cover.
fn pad(chain: &mut Chain, len: usize) {
    while chain.len() < len {
        chain.push(DigestedEntry::placeholder(chain.len()));
    }
}

fn digest(before: u64, entry: &Entry) -> u64 {
    FixedState::with_seed(0).hash_one((before, entry))
}

/// Returns the first entry at or after offset `from` that was committed before `term` but is
/// missing from `chain`.
fn first_missing(
    chain: &Chain,
    committed: &List<Committed>,
    from: usize,
    term: Term,
) -> Option<(EntryId, Term)> {
    let is_missing = |&(at, committed): &(usize, &Committed)| {
        committed.committed_in < term
            && chain.get(at) != Some(&committed.link)
            && !committed.link.is_placeholder(at)
    };
    let contains_last = committed.len() > from
        && committed.last().is_some_and(|last| {
            last.committed_in < term && chain.get(committed.len() - 1) == Some(&last.link)
        });
    if contains_last {
        return None;
    }
    (from..).zip(committed.iter_from(from)).find(is_missing).map(|(at, committed)| {
        (EntryId { index: at as Index + 1, term: committed.link.term }, committed.committed_in)
    })
}
