//! Invariants that hold after every step (Figure 2), even with forged messages or disabled rules.
//!
//! `commit_index <= last_index` is not one of these invariants, because a forged message or a
//! disabled rule can make a server truncate committed entries. The `cluster` crate's randomized
//! tests check that inequality in runs where no message is forged and no rule is disabled.

use std::fmt;

use crate::server::Server;
use crate::state::{Candidate, Leader, Persistent, Role, Volatile};
use crate::types::{EntryId, Index, MAX_SERVERS, ServerId, ServerSet};

/// A violated server invariant.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum InvariantViolation {
    /// `last_applied` exceeds `commit_index`.
    Applied {
        /// `last_applied`.
        applied: Index,
        /// `commit_index`.
        commit: Index,
    },
    /// `last_applied` is below the last index that the snapshot covers.
    SnapshotNotApplied(EntryId),
    /// The log does not begin where the snapshot ends.
    SnapshotEnd(EntryId),
    /// A candidate or leader lacks its own vote (§5.2).
    OwnVote,
    /// The election timer's deadline is earlier than its start time.
    Timer,
    /// A leader does not have a `Progress` for every possible server.
    Progress,
    /// A follower's `next_index` is not greater than its `match_index` (§5.3).
    Match {
        /// `match_index`.
        matched: Index,
        /// `next_index`.
        next: Index,
    },
    /// A follower's `next_index` is beyond the end of the leader's log (§5.3).
    Next {
        /// `next_index`.
        next: Index,
        /// The leader's last index plus one.
        end: Index,
    },
    /// The state refers to a server that does not exist.
    UnknownServer(ServerId),
}

impl fmt::Display for InvariantViolation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Applied { applied, commit } => {
                write!(f, "lastApplied {applied} exceeds commitIndex {commit}")
            }
            Self::SnapshotNotApplied(start) => {
                write!(f, "the snapshot up to {start} is not applied")
            }
            Self::SnapshotEnd(start) => {
                write!(f, "the log starts after {start}, but no snapshot ends there")
            }
            Self::OwnVote => write!(f, "a candidate or leader lacks its own vote"),
            Self::Timer => write!(f, "the election timer expires before it starts"),
            Self::Progress => {
                write!(f, "a leader must track the progress of {MAX_SERVERS} servers")
            }
            Self::Match { matched, next } => {
                write!(f, "nextIndex {next} must be greater than matchIndex {matched}")
            }
            Self::Next { next, end } => write!(f, "nextIndex {next} exceeds the maximum of {end}"),
            Self::UnknownServer(server) => write!(f, "server {server} does not exist"),
        }
    }
}

impl std::error::Error for InvariantViolation {}

impl Server {
    /// Panics if an invariant is violated. Does nothing without debug assertions.
    pub(crate) fn debug_assert_invariants(&self) {
        if cfg!(debug_assertions)
            && let Err(violation) = self.check_invariants()
        {
            panic!("{}: {violation}", self.id);
        }
    }

    pub(super) fn check_invariants(&self) -> Result<(), InvariantViolation> {
        let (persistent, volatile) = (&self.persistent, &self.volatile);
        let (applied, commit) = (volatile.last_applied, volatile.commit_index);
        let start = persistent.log.start();
        ensure(applied <= commit, InvariantViolation::Applied { applied, commit })?;
        ensure(start.index <= applied, InvariantViolation::SnapshotNotApplied(start))?;
        persistent.check_snapshot()?;
        if let Some(timer) = volatile.role.election_timer() {
            ensure(timer.started_at <= timer.ends_at, InvariantViolation::Timer)?;
        }
        match &volatile.role {
            Role::Follower { .. } => Ok(()),
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
                self.check_campaign(candidate)
            }
            Role::Leader(leader) => self.check_leadership(leader),
        }
    }

    /// Checks that a candidate has voted for itself (§5.2).
    fn check_campaign(&self, candidate: &Candidate) -> Result<(), InvariantViolation> {
        ensure(candidate.votes.contains(self.id), InvariantViolation::OwnVote)
    }

    /// Checks `match_index < next_index <= last_index + 1` for each follower (§5.3).
    fn check_leadership(&self, leader: &Leader) -> Result<(), InvariantViolation> {
        ensure(leader.votes.contains(self.id), InvariantViolation::OwnVote)?;
        ensure(leader.progress.len() == MAX_SERVERS, InvariantViolation::Progress)?;
        let end = self.persistent.log.last_index() + 1;
        leader.progress.iter().try_for_each(|progress| {
            let (next, matched) = (progress.next_index, progress.match_index);
            ensure(matched < next, InvariantViolation::Match { matched, next })?;
            ensure(next <= end, InvariantViolation::Next { next, end })
        })
    }
}

impl Persistent {
    /// Checks that this state is consistent and refers only to `servers`.
    ///
    /// # Errors
    /// Returns the first violated invariant.
    pub fn check(
        &self,
        initial_members: ServerSet,
        servers: ServerSet,
    ) -> Result<(), InvariantViolation> {
        self.check_snapshot()?;
        let in_log = self.log.entries().filter_map(|entry| entry.payload.members());
        let in_snapshot = self.snapshot.as_ref().map(|snapshot| snapshot.configuration);
        let referenced = in_log.chain(in_snapshot).map(|members| members.everyone());
        let referenced = referenced.fold(initial_members, ServerSet::union);
        check_known(self.voted_for.into_iter().collect::<ServerSet>().union(referenced), servers)
    }

    /// Checks that the log begins where the snapshot ends (§7).
    fn check_snapshot(&self) -> Result<(), InvariantViolation> {
        let start = self.log.start();
        let end = self.snapshot.as_ref().map_or_else(Default::default, |snapshot| snapshot.last);
        ensure(end == start, InvariantViolation::SnapshotEnd(start))
    }
}

impl Volatile {
    pub(super) fn check_servers(&self, servers: ServerSet) -> Result<(), InvariantViolation> {
        let referenced = match &self.role {
            Role::Follower { leader, .. } => leader.iter().copied().collect(),
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
                candidate.votes.union(candidate.rejections)
            }
            Role::Leader(leader) => {
                let catch_up = leader.catch_up.map(|it| it.target.union(it.learners));
                let transfer = leader.transfer.map(|it| [it.target].into_iter().collect());
                let confirmed = leader.reads.iter().map(|read| read.confirmed_by);
                let sets = catch_up.into_iter().chain(transfer).chain(confirmed);
                sets.fold(leader.votes, ServerSet::union)
            }
        };
        check_known(referenced, servers)
    }
}

fn check_known(referenced: ServerSet, servers: ServerSet) -> Result<(), InvariantViolation> {
    referenced
        .difference(servers)
        .iter()
        .next()
        .map_or(Ok(()), |it| Err(InvariantViolation::UnknownServer(it)))
}

fn ensure(holds: bool, error: InvariantViolation) -> Result<(), InvariantViolation> {
    holds.ok_or(error)
}

#[cfg(test)]
mod tests {
    use crate::message::{
        AppendEntries, AppendEntriesReply, InstallSnapshotReply, PreVoteReply, RequestVote,
        RequestVoteReply,
    };
    use rand_pcg::Pcg32;
    use rand_pcg::rand_core::Rng;

    use crate::event::StepEvent;
    use crate::log::{BackUpHint, Entry, Payload};
    use crate::server::{Input, Server};
    use crate::state::{Persistent, Role};
    use crate::types::EntryId;
    use crate::{BreakableRule, Config, Message, ServerId, ServerSet, Timer, Value};

    /// The number of steps in the randomized test.
    const STEPS: u64 = 50_000;

    /// The number of steps for which the test uses each server. It then starts a new server with a
    /// different set of disabled rules.
    const STEPS_PER_SERVER: u64 = 250;

    /// Returns the leader of a single-server cluster.
    fn leader() -> Server {
        let id = ServerId::new(1).expect("S1 is a server");
        let random = Pcg32::new(1, 1);
        let persistent = Persistent::default();
        let mut server =
            Server::start(id, ServerSet::first(1), Config::default(), persistent, random, 0);
        step(&mut server, Timer::Election);
        server
    }

    fn step(server: &mut Server, timer: Timer) {
        server.step(1_000_000, Input::Timer(timer), &mut Vec::<StepEvent>::new());
    }

    #[test]
    fn valid_state_passes() {
        let mut server = leader();
        assert!(server.is_leader());
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "lastApplied 3")]
    fn detects_last_applied_above_commit_index() {
        let mut server = leader();
        server.volatile.last_applied = 3;
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "matchIndex 1")]
    fn detects_match_index_at_next_index() {
        let mut server = leader();
        if let Role::Leader(leader) = &mut server.volatile.role {
            leader.progress[1].match_index = 1;
        }
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "nextIndex 9")]
    fn detects_next_index_beyond_the_log() {
        let mut server = leader();
        if let Role::Leader(leader) = &mut server.volatile.role {
            leader.progress[1].next_index = 9;
        }
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "own vote")]
    fn detects_leader_without_its_own_vote() {
        let mut server = leader();
        if let Role::Leader(leader) = &mut server.volatile.role {
            leader.votes = ServerSet::default();
        }
        step(&mut server, Timer::Heartbeat);
    }

    struct Generator(Pcg32);

    impl Generator {
        fn below(&mut self, bound: u64) -> u64 {
            self.0.next_u64() % bound
        }

        fn entry_id(&mut self) -> EntryId {
            EntryId { index: self.below(6), term: self.below(6) }
        }

        /// Returns a forged message. The numbers are small so that they often match the server's
        /// state.
        fn message(&mut self) -> Message {
            let (term, flag, number) = (self.below(8), self.below(2) == 0, self.below(6));
            match self.below(9) {
                0 => {
                    Message::RequestVote(RequestVote { term, last: self.entry_id(), forced: flag })
                }
                1 | 2 => Message::RequestVoteReply(RequestVoteReply { term, granted: flag }),
                3 | 4 => {
                    let (prev, count) = (self.entry_id(), self.below(4));
                    let terms: Vec<u64> = (0..count).map(|_| self.below(6)).collect();
                    let entry = |term| Entry { term, payload: Payload::NoOp };
                    let entries = terms.into_iter().map(entry).collect();
                    Message::AppendEntries(AppendEntries { term, prev, entries, commit: number })
                }
                5 | 6 => Message::AppendEntriesReply(AppendEntriesReply {
                    term,
                    accepted: flag,
                    match_index: number,
                    hint: [
                        None,
                        Some(BackUpHint::End(number)),
                        Some(BackUpHint::Conflict(self.entry_id())),
                    ][self.below(3) as usize],
                }),
                7 => Message::PreVoteReply(PreVoteReply { term, granted: flag }),
                _ => {
                    let (last, received) = (self.entry_id(), number);
                    Message::InstallSnapshotReply(InstallSnapshotReply {
                        term,
                        last,
                        received,
                        done: flag,
                    })
                }
            }
        }

        fn server(&mut self) -> Server {
            let broken = BreakableRule::ALL.into_iter().filter(|_| self.below(4) == 0).collect();
            let (pre_vote, no_op) = (self.below(2) == 0, self.below(2) == 0);
            let config = Config { broken, pre_vote, no_op, ..Config::default() };
            let (id, random) = (ServerId::new(1).expect("S1"), Pcg32::new(self.below(99), 1));
            Server::start(id, ServerSet::first(3), config, Persistent::default(), random, 0)
        }
    }

    #[test]
    fn random_steps_with_forged_messages_and_broken_rules_keep_the_invariants() {
        let mut generator = Generator(Pcg32::new(7, 7));
        let (mut server, mut leader_steps, mut committed) = (generator.server(), 0, 0);
        for now in 0..STEPS {
            if now % STEPS_PER_SERVER == 0 {
                server = generator.server();
            }
            let (message, from) = (generator.message(), 2 + generator.below(2) as usize);
            let from = ServerId::new(from).expect("S2 and S3 are servers");
            let input = match generator.below(12) {
                0 => Input::Timer(Timer::Election),
                1 => Input::Timer(Timer::Heartbeat),
                2 | 3 => Input::Request(Value::new("a").expect("a letter is a valid value")),
                4 => Input::TakeSnapshot,
                _ => Input::Receive { from, message: &message },
            };
            server.step(now, input, &mut Vec::new());
            leader_steps += u64::from(server.is_leader());
            committed += u64::from(server.volatile().commit_index > 0);
        }
        assert!(leader_steps > STEPS / 10, "too few steps as leader: {leader_steps}");
        assert!(committed > STEPS / 10, "too few steps with a committed entry: {committed}");
    }
}
