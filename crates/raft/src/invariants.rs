//! Invariants of a server after every step (Figure 2), whatever messages it gets and whichever
//! rules are broken.
//!
//! That `commit_index` is at most the log's last index is not among them: a forged message, or a
//! broken rule, can make a server remove what is committed. The random runs of crate `cluster`
//! check it where nothing is forged and nothing broken.

use std::fmt;

use rand_pcg::Pcg32;

use super::config::Config;
use super::configuration::Configuration;
use super::server::Server;
use super::snapshot_transfer::PinnedSnapshots;
use super::state::{Candidate, Leader, Persistent, Role, Volatile, Written};
use super::types::{EntryId, Index, MAX_SERVERS, ServerId, ServerSet};

/// How a server is as no step leaves it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unsound {
    /// More is applied than committed.
    Applied {
        /// `last_applied`.
        applied: Index,
        /// `commit_index`.
        commit: Index,
    },
    /// `last_applied` is behind the last entry that the snapshot covers.
    SnapshotNotApplied(EntryId),
    /// The log does not begin where the snapshot ends.
    SnapshotEnd(EntryId),
    /// A candidate or leader lacks its own vote (§5.2).
    OwnVote,
    /// A timer ends before it starts.
    Timer,
    /// A leader does not keep account of all servers.
    Progress,
    /// A follower's `next_index` is not beyond its `match_index` (§5.3).
    Match {
        /// `match_index`.
        matched: Index,
        /// `next_index`.
        next: Index,
    },
    /// A follower's `next_index` lies beyond the end of the leader's log (§5.3).
    Next {
        /// `next_index`.
        next: Index,
        /// The index behind the last one.
        end: Index,
    },
    /// It knows of a server that is not there.
    Stranger(ServerId),
}

impl fmt::Display for Unsound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Applied { applied, commit } => write!(f, "applied {applied}, committed {commit}"),
            Self::SnapshotNotApplied(start) => write!(f, "{start} stands in a snapshot only"),
            Self::SnapshotEnd(start) => write!(f, "no snapshot ends at {start}, before the log"),
            Self::OwnVote => write!(f, "it lacks its own vote"),
            Self::Timer => write!(f, "a timer runs back"),
            Self::Progress => write!(f, "a leader keeps account of {MAX_SERVERS} servers"),
            Self::Match { matched, next } => write!(f, "matchIndex {matched}, nextIndex {next}"),
            Self::Next { next, end } => write!(f, "nextIndex {next} is beyond {end}"),
            Self::Stranger(server) => write!(f, "there is no server {server}"),
        }
    }
}

impl std::error::Error for Unsound {}

impl Server {
    /// A server as it stood: what it has written down and what is in its head. The generator draws
    /// its election timeouts from now on. `servers` are all servers that there are.
    ///
    /// # Errors
    /// If no step leaves a server like this, or it knows of one that is not there.
    pub fn resume(
        (id, servers): (ServerId, ServerSet),
        first_members: ServerSet,
        config: Config,
        (persistent, volatile): (Persistent, Volatile),
        random: Pcg32,
    ) -> Result<Self, Unsound> {
        persistent.check(first_members, servers)?;
        let mut server = Self {
            id,
            first_members,
            configuration: Configuration::default(),
            configuration_index: 0,
            config,
            random,
            persistent,
            volatile,
            written: Written::EVERYTHING,
            pinned: PinnedSnapshots::default(),
            outdated_round: 0,
            next_timer: None,
        };
        server.find_configuration();
        server.next_timer = server.find_next_timer();
        server.check_invariants()?;
        server.volatile.check_servers(servers)?;
        Ok(server)
    }

    /// Panics where a server is as no step may leave it. Only builds with debug assertions check.
    pub(super) fn debug_assert_invariants(&self) {
        if cfg!(debug_assertions)
            && let Err(unsound) = self.check_invariants()
        {
            panic!("{}: {unsound}", self.id);
        }
    }

    fn check_invariants(&self) -> Result<(), Unsound> {
        let (persistent, volatile) = (&self.persistent, &self.volatile);
        let (applied, commit) = (volatile.last_applied, volatile.commit_index);
        let start = persistent.log.start();
        ensure(applied <= commit, Unsound::Applied { applied, commit })?;
        ensure(start.index <= applied, Unsound::SnapshotNotApplied(start))?;
        persistent.check_snapshot()?;
        if let Some(timer) = volatile.role.election_timer() {
            ensure(timer.started_at <= timer.ends_at, Unsound::Timer)?;
        }
        match &volatile.role {
            Role::Follower { .. } => Ok(()),
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
                self.check_campaign(candidate)
            }
            Role::Leader(leader) => self.check_leadership(leader),
        }
    }

    /// §5.2: whoever campaigns votes for itself.
    fn check_campaign(&self, candidate: &Candidate) -> Result<(), Unsound> {
        ensure(candidate.votes.contains(self.id), Unsound::OwnVote)
    }

    /// §5.3: `match_index < next_index <= last index + 1` for each follower.
    fn check_leadership(&self, leader: &Leader) -> Result<(), Unsound> {
        ensure(leader.votes.contains(self.id), Unsound::OwnVote)?;
        ensure(leader.progress.len() == MAX_SERVERS, Unsound::Progress)?;
        let end = self.persistent.log.last_index() + 1;
        leader.progress.iter().try_for_each(|progress| {
            let (next, matched) = (progress.next_index, progress.match_index);
            ensure(matched < next, Unsound::Match { matched, next })?;
            ensure(next <= end, Unsound::Next { next, end })
        })
    }
}

impl Persistent {
    /// Whether a server can have written this down, and knows of these servers only.
    ///
    /// # Errors
    /// The first contradiction in it.
    pub fn check(&self, first_members: ServerSet, servers: ServerSet) -> Result<(), Unsound> {
        self.check_snapshot()?;
        let by_log = self.log.entries().filter_map(|entry| entry.payload.members());
        let by_snapshot = self.snapshot.as_ref().map(|snapshot| snapshot.configuration);
        let named = by_log.chain(by_snapshot).map(|members| members.everyone());
        let named = named.fold(first_members, ServerSet::union);
        check_known(self.voted_for.into_iter().collect::<ServerSet>().union(named), servers)
    }
}

impl Persistent {
    /// §7: the log begins where the snapshot ends.
    fn check_snapshot(&self) -> Result<(), Unsound> {
        let start = self.log.start();
        let end = self.snapshot.as_ref().map_or_else(Default::default, |snapshot| snapshot.last);
        ensure(end == start, Unsound::SnapshotEnd(start))
    }
}

impl Volatile {
    fn check_servers(&self, servers: ServerSet) -> Result<(), Unsound> {
        let named = match &self.role {
            Role::Follower { leader, .. } => leader.iter().copied().collect(),
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
                candidate.votes.union(candidate.refusals)
            }
            Role::Leader(leader) => {
                let catch_up = leader.catch_up.map(|it| it.target.union(it.learners));
                let transfer = leader.transfer.map(|it| [it.target].into_iter().collect());
                let confirmed = leader.reads.iter().map(|read| read.confirmed_by);
                let sets = catch_up.into_iter().chain(transfer).chain(confirmed);
                sets.fold(leader.votes, ServerSet::union)
            }
        };
        check_known(named, servers)
    }
}

fn check_known(named: ServerSet, servers: ServerSet) -> Result<(), Unsound> {
    named.difference(servers).iter().next().map_or(Ok(()), |it| Err(Unsound::Stranger(it)))
}

fn ensure(holds: bool, otherwise: Unsound) -> Result<(), Unsound> {
    if holds { Ok(()) } else { Err(otherwise) }
}

#[cfg(test)]
mod tests {
    use crate::back_up::BackUpHint;
    use crate::message::{
        AppendEntries, AppendEntriesReply, InstallSnapshotReply, PreVoteReply, RequestVote,
        RequestVoteReply,
    };
    use rand_pcg::Pcg32;
    use rand_pcg::rand_core::Rng;

    use crate::entry::{Entry, Payload};
    use crate::event::StepEvent;
    use crate::server::{Input, Server};
    use crate::state::{Persistent, Role};
    use crate::types::EntryId;
    use crate::{BreakableRule, Config, Message, ServerId, ServerSet, Timer, Value};

    /// How many steps the random run takes.
    const STEPS: u64 = 50_000;

    /// After how many steps a server starts over, with other rules broken.
    const STEPS_A_LIFE: u64 = 250;

    /// A server that is its cluster's only member, and leads after its first timeout.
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
    fn a_sound_server_passes() {
        let mut server = leader();
        assert!(server.is_leader());
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "applied 3, committed 0")]
    fn a_step_does_not_leave_more_applied_than_committed() {
        let mut server = leader();
        server.volatile.last_applied = 3;
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "matchIndex 1, nextIndex 1")]
    fn a_step_does_not_leave_an_index_matched_that_is_yet_to_be_sent() {
        let mut server = leader();
        if let Role::Leader(leader) = &mut server.volatile.role {
            leader.progress[1].match_index = 1;
        }
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "nextIndex 9 is beyond")]
    fn a_step_does_not_leave_a_next_index_beyond_the_log() {
        let mut server = leader();
        if let Role::Leader(leader) = &mut server.volatile.role {
            leader.progress[1].next_index = 9;
        }
        step(&mut server, Timer::Heartbeat);
    }

    #[test]
    #[should_panic(expected = "lacks its own vote")]
    fn a_step_does_not_leave_a_leader_without_its_own_vote() {
        let mut server = leader();
        if let Role::Leader(leader) = &mut server.volatile.role {
            leader.votes = ServerSet::default();
        }
        step(&mut server, Timer::Heartbeat);
    }

    struct Dice(Pcg32);

    impl Dice {
        fn below(&mut self, bound: u64) -> u64 {
            self.0.next_u64() % bound
        }

        fn place(&mut self) -> EntryId {
            EntryId { index: self.below(6), term: self.below(6) }
        }

        /// A message as anybody might forge it, in a small range so that it often hits something.
        fn message(&mut self) -> Message {
            let (term, flag, number) = (self.below(8), self.below(2) == 0, self.below(6));
            match self.below(9) {
                0 => Message::RequestVote(RequestVote { term, last: self.place(), forced: flag }),
                1 | 2 => Message::RequestVoteReply(RequestVoteReply { term, granted: flag }),
                3 | 4 => {
                    let (prev, count) = (self.place(), self.below(4));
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
                        Some(BackUpHint::Conflict(self.place())),
                    ][self.below(3) as usize],
                }),
                7 => Message::PreVoteReply(PreVoteReply { term, granted: flag }),
                _ => {
                    let (last, received) = (self.place(), number);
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
        let mut dice = Dice(Pcg32::new(7, 7));
        let (mut server, mut led, mut committed) = (dice.server(), 0, 0);
        for now in 0..STEPS {
            if now % STEPS_A_LIFE == 0 {
                server = dice.server();
            }
            let (message, from) = (dice.message(), 2 + dice.below(2) as usize);
            let from = ServerId::new(from).expect("S2 and S3 are servers");
            let input = match dice.below(12) {
                0 => Input::Timer(Timer::Election),
                1 => Input::Timer(Timer::Heartbeat),
                2 | 3 => Input::Request(Value::new("a").expect("a letter is a fit value")),
                4 => Input::TakeSnapshot,
                _ => Input::Receive { from, message: &message },
            };
            server.step(now, input, &mut Vec::new());
            led += u64::from(server.is_leader());
            committed += u64::from(server.volatile().commit_index > 0);
        }
        assert!(led > STEPS / 10, "only {led} steps as a leader test little");
        assert!(committed > STEPS / 10, "{committed} steps with something committed test little");
    }
}
