//! The five properties of Figure 3, and that no client's command is applied twice (§8), checked
//! from outside after every event. What clients read is judged in `linearizability.rs`.
//!
//! The checker keeps its own account of every log as a chain of digests: two logs are equal up to
//! an index if their digests at that index are equal. So each event costs what it changed, not
//! what the logs hold.

use std::collections::BTreeMap;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use list::List;
use raft::{
    ClientId, ClientSession, Effect, Entry, EntryId, Index, Log, MAX_SERVERS, Micros, Payload,
    Server, ServerId, StepEvent, Term, Value,
};

/// A property that holds at all times (Figure 3).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Property {
    /// At most one leader can be elected in a given term (§5.2).
    ElectionSafety,
    /// A leader never overwrites or deletes entries in its log (§5.3).
    LeaderAppendOnly,
    /// If two logs contain an entry with the same index and term, they are identical up to it
    /// (§5.3).
    LogMatching,
    /// If an entry is committed in a term, it is in the logs of the leaders of all later terms
    /// (§5.4).
    LeaderCompleteness,
    /// If a server has applied an entry at an index, no other server applies another there
    /// (§5.4.3).
    StateMachineSafety,
    /// A command that a client with a session repeats is applied once (§8).
    ExactlyOnce,
    /// All that clients are told fits one order, in which nothing stands before what had ended when
    /// it began (§8).
    Linearizability,
}

impl Property {
    /// The five of Figure 3, in its order.
    pub const FIGURE_3: [Self; 5] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
    ];

    /// Those of Figure 3, and the two for what clients see.
    pub const ALL: [Self; 7] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::ExactlyOnce,
        Self::Linearizability,
    ];

    /// The name that scripts and the page's hooks use.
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

/// An answer that a client got.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ClientAnswer {
    /// The server that answered.
    pub server: ServerId,
    /// The virtual time at which it was given.
    pub at: Micros,
    /// Whether it answers a read.
    pub to_read: bool,
    /// Up to which entry it tells what there is.
    pub index: Index,
}

/// A property that fell, and where.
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
    /// A leader changed its own log.
    LeaderRewrote {
        /// The leader.
        leader: ServerId,
        /// The term in which it leads.
        term: Term,
        /// The first index that changed.
        index: Index,
    },
    /// Two logs have an entry with the same index and term, but are not the same up to it.
    LogsDiffer {
        /// One server.
        first: ServerId,
        /// The other.
        second: ServerId,
        /// Where, the first such entry.
        id: EntryId,
    },
    /// A leader lacks an entry that was committed in an earlier term.
    LeaderLacks {
        /// The leader.
        leader: ServerId,
        /// The term in which it leads.
        term: Term,
        /// The entry.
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
        /// The term of the entry that the first one applied.
        first_term: Term,
        /// The term of the entry that the second one applied.
        second_term: Term,
    },
    /// A server applied a client's command twice.
    AppliedTwice {
        /// The server.
        server: ServerId,
        /// Which command of which client.
        session: ClientSession,
        /// Where it was applied first.
        first: Index,
        /// Where it was applied again.
        second: Index,
    },
    /// A read did not see what somebody had been told of before it began.
    StaleRead {
        /// The answer to the read.
        answer: ClientAnswer,
        /// The answer that somebody had got.
        known: ClientAnswer,
        /// The command that the read did not see.
        lacking: Value,
    },
}

impl Violation {
    /// The property that fell.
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
            Self::StaleRead { answer, known, lacking } => write!(
                f,
                "the read that {} answered at {} did not see \"{lacking}\", which {} had {} at {}, \
                 before it began",
                answer.server,
                in_ms(answer.at),
                known.server,
                if known.to_read { "read out" } else { "acknowledged" },
                in_ms(known.at),
            ),
        }
    }
}

/// A point in time, as transcripts print it.
fn in_ms(at: Micros) -> String {
    format!("{}.{:03}ms", at / 1_000, at % 1_000)
}

/// An entry of a log, and a digest of the log up to and including it.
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
    /// For an entry of which nothing is known: a snapshot stands for it.
    fn stand_in(at: usize) -> Self {
        Self { term: 0, payload: Payload::NoOp, digest: at as u64 + 1 }
    }

    fn is_stand_in(&self, at: usize) -> bool {
        *self == Self::stand_in(at)
    }
}

/// The digests of a log, one an entry.
pub(super) type Chain = List<DigestedEntry>;

/// The entry that was committed at an index.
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

/// The record of all that the checker has seen.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Safety {
    pub(super) chains: [Chain; MAX_SERVERS],
    pub(super) elected: Arc<BTreeMap<Term, Elected>>,
    /// The leaders elected before the run began, if it continues another one.
    pub(super) elected_before: Arc<BTreeMap<Term, ServerId>>,
    pub(super) committed: List<Committed>,
    pub(super) applied: List<(ServerId, DigestedEntry)>,
    /// By client: the numbers of its commands in their order, each with where it was applied.
    sessions: Arc<BTreeMap<ClientId, List<(u32, Index)>>>,
}

impl Safety {
    /// The leader elected in this term, if any.
    #[must_use]
    pub fn leader_of(&self, term: Term) -> Option<ServerId> {
        let before = || self.elected_before.get(&term).copied();
        self.elected.get(&term).map(|elected| elected.leader).or_else(before)
    }

    /// In how many terms a leader was elected.
    #[must_use]
    pub fn elections(&self) -> usize {
        self.elected.len()
    }

    /// How many entries have been committed by a leader.
    #[must_use]
    pub fn committed_len(&self) -> usize {
        self.committed.len()
    }

    /// The entries committed by a leader, in the order of the log.
    pub fn committed(&self) -> impl Iterator<Item = &Payload> {
        self.committed.iter().map(|committed| &committed.link.payload)
    }

    /// Each term's leader, with its log when elected: later commits are checked against these.
    pub fn elected(&self) -> impl Iterator<Item = (Term, ServerId, &List<DigestedEntry>)> {
        self.elected.iter().map(|(&term, elected)| (term, elected.leader, &elected.chain))
    }

    /// The commitments and their terms, which later elections are held against.
    pub fn commitments(&self) -> impl Iterator<Item = (&DigestedEntry, Term)> {
        self.committed.iter().map(|committed| (&committed.link, committed.committed_in))
    }

    /// The applied entries, which later applications are held against.
    pub fn applications(&self) -> impl ExactSizeIterator<Item = &DigestedEntry> {
        self.applied.iter().map(|(_, link)| link)
    }

    /// Where the commands of clients with sessions were applied.
    pub fn places_of_commands(&self) -> impl Iterator<Item = (ClientSession, Index)> {
        self.sessions.iter().flat_map(|(&client, places)| {
            places.iter().map(move |&(serial, index)| (ClientSession { client, serial }, index))
        })
    }

    /// For each server, a digest of its log and how long that is.
    pub fn log_digests(&self) -> impl Iterator<Item = (usize, u64)> {
        self.chains.iter().map(|chain| (chain.len(), chain.last().map_or(0, |link| link.digest)))
    }

    /// Whether [`Safety::observe`] would look at any of these events. If not, a copy of the
    /// account need not be made.
    pub fn is_moved_by(server: &Server, events: &[StepEvent]) -> bool {
        events.iter().any(|event| match event.effect {
            Effect::Truncated { .. }
            | Effect::Appended { .. }
            | Effect::BecameLeader { .. }
            | Effect::Applied { .. }
            | Effect::SkippedDuplicate { .. }
            | Effect::SnapshotInstalled { .. } => true,
            Effect::CommitAdvanced { .. } | Effect::TermAdvanced { .. } => server.is_leader(),
            _ => false,
        })
    }

    /// A server leads this term, with the log that it has now.
    pub(super) fn add_elected(&mut self, term: Term, leader: ServerId) {
        let elected = Elected { leader, chain: self.chains[leader.slot()].clone() };
        Arc::make_mut(&mut self.elected).insert(term, elected);
    }

    /// Takes a server's log as it is, as when it is given one to start from.
    pub(super) fn adopt(&mut self, server: &Server) -> Result<(), Violation> {
        self.chains[server.id().slot()] = Chain::default();
        let log = &server.persistent().log;
        log.iter().try_for_each(|(id, entry)| self.follow_log(server.id(), id, entry.payload))
    }

    /// A crash has left a server with this log, which may be shorter than the one that it had, or an
    /// older one.
    ///
    /// # Errors
    /// If it does not match another log.
    pub fn follow_lost_log(&mut self, server: ServerId, log: &Log) -> Result<(), Violation> {
        let chain = &mut self.chains[server.slot()];
        let is_known = |(id, entry): &(EntryId, &Entry)| {
            let link = chain.get(id.index as usize - 1);
            link.is_some_and(|link| (link.term, link.payload) == (entry.term, entry.payload))
        };
        let known = log.iter().take_while(is_known).count();
        chain.truncate(log.start().index as usize + known);
        let mut others = log.iter().skip(known);
        others.try_for_each(|(id, entry)| self.follow_log(server, id, entry.payload))
    }

    /// Checks what one server has just done.
    pub fn observe(&mut self, server: &Server, events: &[StepEvent]) -> Result<(), Violation> {
        for event in events {
            match event.effect {
                Effect::Truncated { first, .. } => self.check_truncation(server, first.index)?,
                Effect::Appended { id, payload } => self.follow_log(server.id(), id, payload)?,
                Effect::BecameLeader { term, .. } => self.check_election(server, term)?,
                Effect::CommitAdvanced { to, .. } if server.is_leader() => {
                    self.check_commit(server, to)?;
                }
                Effect::TermAdvanced { to, .. } if is_leader_still(server, events) => {
                    self.check_election(server, to)?;
                }
                Effect::Applied { id, payload } => {
                    self.check_application(server, id.index)?;
                    if let Payload::Command(session, _) = payload {
                        self.check_repetition(server.id(), session, id.index)?;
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

    /// Leader Append-Only: nobody truncates in a term that it leads.
    fn check_truncation(&mut self, server: &Server, index: Index) -> Result<(), Violation> {
        self.chains[server.id().slot()].truncate(index.saturating_sub(1) as usize);
        let term = server.current_term();
        if self.leader_of(term) == Some(server.id()) {
            return Err(Violation::LeaderRewrote { leader: server.id(), term, index });
        }
        Ok(())
    }

    /// Adds an entry to the account of a log, and holds it against the other logs (Log Matching).
    pub(super) fn follow_log(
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

    /// Election Safety; and Leader Completeness for what was committed before.
    fn check_election(&mut self, server: &Server, term: Term) -> Result<(), Violation> {
        let second = server.id();
        if let Some(first) = self.leader_of(term).filter(|&first| first != second) {
            return Err(Violation::TwoLeaders { term, first, second });
        }
        let chain = &self.chains[second.slot()];
        let lacking = first_lacking(chain, &self.committed, 0, term);
        self.add_elected(term, second);
        lacking.map_or(Ok(()), |(id, committed_in)| {
            Err(Violation::LeaderLacks { leader: second, term, id, committed_in })
        })
    }

    /// Leader Completeness for leaders that were elected before an older one committed.
    fn check_commit(&mut self, server: &Server, to: Index) -> Result<(), Violation> {
        let known = self.committed.len();
        let chain = &self.chains[server.id().slot()];
        let committed_in = server.current_term();
        let new = chain.iter_from(known).take((to as usize).saturating_sub(known));
        self.committed.extend(new.map(|&link| Committed { link, committed_in }));
        for (&term, elected) in self.elected.range(committed_in + 1..) {
            let lacking = first_lacking(&elected.chain, &self.committed, known, term);
            if let Some((id, committed_in)) = lacking {
                let leader = elected.leader;
                return Err(Violation::LeaderLacks { leader, term, id, committed_in });
            }
        }
        Ok(())
    }

    /// State Machine Safety.
    fn check_application(&mut self, server: &Server, index: Index) -> Result<(), Violation> {
        let at = index as usize - 1;
        let Some(&link) = self.chains[server.id().slot()].get(at) else {
            return Ok(());
        };
        let second = server.id();
        match self.applied.get(at) {
            // Only behind a snapshot that nobody made is there anything further on.
            None if at == self.applied.len() => {
                self.applied.push((second, link));
            }
            None => {}
            // What a snapshot alone stands for can't be compared.
            Some((_, theirs)) if theirs.is_stand_in(at) || link.is_stand_in(at) => {}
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

    /// Exactly once: everybody applies a command at the same place, and at no other.
    fn check_repetition(
        &mut self,
        server: ServerId,
        session: ClientSession,
        second: Index,
    ) -> Result<(), Violation> {
        match self.place_of(session) {
            None => {
                self.add_place(session, second);
                Ok(())
            }
            Some(first) if first == second => Ok(()),
            Some(first) => Err(Violation::AppliedTwice { server, session, first, second }),
        }
    }

    /// Where a command was applied first.
    pub(super) fn place_of(&self, session: ClientSession) -> Option<Index> {
        let places = self.sessions.get(&session.client)?;
        let &(serial, index) = places.get(rank(places, session.serial))?;
        (serial == session.serial).then_some(index)
    }

    pub(super) fn add_place(&mut self, session: ClientSession, index: Index) {
        let places = Arc::make_mut(&mut self.sessions).entry(session.client).or_default();
        let at = rank(places, session.serial);
        // Only where the rules are broken does a command come behind a later one.
        let later: Vec<(u32, Index)> = places.iter_from(at).copied().collect();
        places.truncate(at);
        places.push((session.serial, index));
        places.extend(later);
    }

    /// A snapshot stands for what somebody applied: State Machine Safety holds for it too.
    fn check_snapshot(
        &mut self,
        server: &Server,
        last: EntryId,
        kept_log: bool,
    ) -> Result<(), Violation> {
        if kept_log {
            return self.check_application(server, last.index);
        }
        let holds = |chain: &&Chain| {
            chain.get(last.index as usize - 1).is_some_and(|link| link.term == last.term)
        };
        let mut chain = self.chains.iter().find(holds).cloned().unwrap_or_default();
        chain.truncate(last.index as usize);
        fill_up(&mut chain, last.index as usize);
        self.chains[server.id().slot()] = chain;
        self.check_application(server, last.index)
    }
}

/// How many of a client's commands have lower numbers.
fn rank(places: &List<(u32, Index)>, serial: u32) -> usize {
    places.partition_point(|&(other, _)| other < serial)
}

/// Whether a server leads a term that it did not stand in: no rule allows that.
fn is_leader_still(server: &Server, events: &[StepEvent]) -> bool {
    let elected = |event: &StepEvent| matches!(event.effect, Effect::BecameLeader { .. });
    server.is_leader() && !events.iter().any(elected)
}

/// The link for an entry at place `at`, behind what is there before it.
pub(super) fn next_link(chain: &mut Chain, at: usize, entry: Entry) -> DigestedEntry {
    chain.truncate(at);
    fill_up(chain, at);
    let before = chain.last().map_or(0, |link| link.digest);
    DigestedEntry { term: entry.term, payload: entry.payload, digest: digest(before, &entry) }
}

/// Where a snapshot stands that nobody made, there is no telling what it stands for: links whose
/// like is nowhere.
fn fill_up(chain: &mut Chain, len: usize) {
    while chain.len() < len {
        chain.push(DigestedEntry::stand_in(chain.len()));
    }
}

fn digest(before: u64, entry: &Entry) -> u64 {
    let mut hasher = DefaultHasher::new();
    (before, entry).hash(&mut hasher);
    hasher.finish()
}

/// The first entry, from place `from` on, that was committed before `term` and is not in the log.
fn first_lacking(
    chain: &Chain,
    committed: &List<Committed>,
    from: usize,
    term: Term,
) -> Option<(EntryId, Term)> {
    let lacks = |&(at, committed): &(usize, &Committed)| {
        committed.committed_in < term
            && chain.get(at) != Some(&committed.link)
            && !committed.link.is_stand_in(at)
    };
    let holds_last = committed.len() > from
        && committed.last().is_some_and(|last| {
            last.committed_in < term && chain.get(committed.len() - 1) == Some(&last.link)
        });
    if holds_last {
        return None;
    }
    (from..).zip(committed.iter_from(from)).find(lacks).map(|(at, committed)| {
        (EntryId { index: at as Index + 1, term: committed.link.term }, committed.committed_in)
    })
}
