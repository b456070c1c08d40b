//! A readable implementation of the Raft consensus algorithm, for teaching and simulation.
//!
//! Raft keeps a log of commands identical across a cluster of servers (other implementations call
//! them nodes). Time is divided into terms, each with at most one leader. A follower that does not
//! hear from a leader within a randomized timeout starts an election. It wins if a majority votes
//! for it. The leader appends client commands to its log and replicates them with `AppendEntries`.
//! Once a majority has stored an entry from the leader's current term, that entry and all earlier
//! ones are committed, and every server applies them to its state machine in order.
//!
//! This crate implements Figure 2 of the extended Raft paper, along with membership changes,
//! snapshots, client sessions, linearizable reads, pre-vote, check quorum, leadership transfer and
//! pipelining. Section numbers such as §5.2 refer to the paper, unless they are marked as coming
//! from Ongaro's dissertation. Each [`BreakableRule`] can be disabled to show what goes wrong
//! without it.
//!
//! A [`Server`] is deterministic and performs no I/O. The caller passes an [`Input`] and the
//! current time to [`Server::step`], which updates the server and reports what it did as
//! [`StepEvent`]s, each labeled with the [`Rule`] that caused it. The only source of randomness is
//! the server's seeded generator, so a run can be replayed, cloned and rewound.
//!
//! # Example
//!
//! Three servers elect a leader and replicate one command over a perfect network:
//!
//! ```
//! use std::collections::VecDeque;
//!
//! use raft::{
//!     Config, Effect, Input, Micros, Pcg32, Persistent, Server, ServerId, ServerSet, Value,
//! };
//!
//! /// Steps one server, then delivers messages until none is left in flight.
//! fn run(servers: &mut [Server], now: Micros, id: ServerId, input: Input<'_>) {
//!     let mut network = VecDeque::new();
//!     let mut step = |id: ServerId, input: Input<'_>, network: &mut VecDeque<_>| {
//!         let mut events = Vec::new();
//!         servers[id.slot()].step(now, input, &mut events);
//!         // With a real disk, persist `servers[id.slot()].persistent()` here, before sending.
//!         for event in events {
//!             if let Effect::Sent { to, message, .. } = event.effect {
//!                 network.push_back((id, to, message));
//!             }
//!         }
//!     };
//!     step(id, input, &mut network);
//!     while let Some((from, to, message)) = network.pop_front() {
//!         step(to, Input::Receive { from, message: &message }, &mut network);
//!     }
//! }
//!
//! /// Fires the earliest timer in the cluster. Returns the new time and the timer's server.
//! fn fire_next_timer(servers: &mut [Server]) -> (Micros, ServerId) {
//!     let timers = servers.iter().filter_map(|server| Some((server.next_timer()?, server.id())));
//!     let ((now, timer), id) = timers.min().expect("every voter has a timer");
//!     run(servers, now, id, Input::Timer(timer));
//!     (now, id)
//! }
//!
//! let config = Config::default();
//! config.validate()?;
//! let members = ServerSet::first(3);
//! let start = |id: ServerId| {
//!     let random = Pcg32::new(42, id.number() as u64);
//!     Server::start(id, members, config, Persistent::default(), random, 0)
//! };
//! let mut servers: Vec<Server> = members.iter().map(start).collect();
//!
//! // The first server to time out wins the election.
//! let (now, leader) = fire_next_timer(&mut servers);
//! assert!(servers[leader.slot()].is_leader());
//!
//! // The leader commits a command. The followers learn of the commit from the next heartbeat.
//! let command = Value::new("x=1")?;
//! run(&mut servers, now, leader, Input::Request(command));
//! fire_next_timer(&mut servers);
//! assert!(servers.iter().all(|server| server.applied().eq([&command])));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! For a complete example, see the `cluster` crate, which adds a faulty network, disks, clients and
//! a safety checker.
//!
//! # The caller's duties
//!
//! - **Persist before sending.** [`Effect::Sent`] asks the caller to send a message. Make
//!   [`Server::persistent`] durable before you send a message or answer a client. Otherwise a
//!   server that crashes can forget a vote or an entry that it has acknowledged, and the cluster
//!   can then elect two leaders or lose a committed entry.
//! - **Report asynchronous writes.** A leader may send entries while it is still writing them to
//!   its own disk (dissertation §10.2.1). To enable this optimization, call [`Server::set_written`]
//!   after starting the server and pass [`Input::Written`] after each write. All other messages
//!   must still wait until the state that they depend on is durable.
//! - **Restart from the durable state.** Pass that state to [`Server::start`], along with the same
//!   initial members as before. If a write fails, stop the server instead of retrying.
//! - **Drive the timers.** After each step, read [`Server::next_timer`] and pass [`Input::Timer`]
//!   when it is due. Time must not go backward.
//! - **Deliver messages with the correct sender.** They may be lost, delayed, reordered or
//!   duplicated, but not altered.
//! - **Validate the settings** with [`Config::validate`], and give each server its own random
//!   stream.
//! - **Answer clients when the matching event occurs.** Answer a write on [`Effect::Applied`],
//!   [`Effect::SkippedDuplicate`] or [`Effect::AnsweredFromSession`]. Answer a read on
//!   [`Effect::ReadReady`], [`Effect::ReadByLease`] or [`Effect::ReadFromApplied`].
//!
//! # Limits
//!
//! This is a teaching core, not a production library.
//!
//! - A cluster has at most 9 servers ([`MAX_SERVERS`]), and a command is at most 16 bytes long
//!   ([`MAX_VALUE_BYTES`]).
//! - The [`StateMachine`] is fixed: it is the list of applied commands. The state machine and the
//!   log are both held in memory.
//! - There is no storage, transport or serialization.
//! - Client sessions never expire (dissertation §6.3).
//! - A removed server is notified of its removal only once (the paper does not specify this). If it
//!   misses that message, it keeps starting elections.
//! - `RequestVote` and `PreVote` replies identify only a term, not a request. A candidate can
//!   therefore mistake the denial of an older request for a denial of its current one, and a
//!   pre-candidate can count a pre-vote that was granted in an earlier attempt for the same term.
//!   Neither affects safety.
//! - A connected majority may need check quorum, and either pre-vote or leader stickiness, to make
//!   progress. Even if every link works, the heartbeats of a deposed leader that missed a membership
//!   change can make a voter ignore the only candidate.
//! - An election needs two disk writes in a row and a round trip within one election timeout. The
//!   timer restarts only if it expires during the first write, so a slower disk may succeed where a
//!   faster one elects nobody.
//! - Lease reads assume that all clocks run at the same rate.
//! - Like Raft itself, this crate does not tolerate Byzantine faults.
//!
//! # Where each rule is implemented
//!
//! Each rule has its own function, in the module for its topic: `election`, `replication`,
//! `membership`, `snapshot` or `read`. The rules for all servers are in `server`.
//!
//! | section | rule | function |
//! | --- | --- | --- |
//! | §5.1 | A server that sees a newer term becomes a follower | `adopt_term`, `become_follower` |
//! | §5.1 | A reply from an earlier term is ignored | `ignore` |
//! | §5.1 | A leader ignores the rejection of a request that it sent in an earlier term | `reason_to_ignore_reply` |
//! | §5.2 | A server starts as a follower | `start` |
//! | §5.2 | A server that times out starts an election | `handle_election_timeout`, `become_candidate` |
//! | §5.2 | Election timeouts are randomized | `random_election_timer` |
//! | §5.2 | One vote per term, first come, first served | `handle_request_vote`, `vote_for` |
//! | §5.2 | A candidate with a majority becomes leader | `handle_request_vote_reply`, `become_leader_if_elected`, `become_leader` |
//! | §5.2 | A candidate follows the leader of its term | `recognize_leader` |
//! | §5.2 | The leader sends heartbeats | `handle_heartbeat_due` |
//! | §5.3 | The leader appends a client's command | `handle_client_request`, `append_as_leader` |
//! | §5.3 | The leader sends the entries from `nextIndex` on | `send_append_entries` |
//! | §5.3 | The follower performs the consistency check | `handle_append_entries`, `check_consistency` |
//! | §5.3 | Conflicting entries are truncated | `store_entries`, `truncate_conflict` |
//! | §5.3 | A success advances `nextIndex` and `matchIndex` | `handle_append_entries_reply`, `count_replica` |
//! | §5.3 | A rejection decrements `nextIndex` | `back_up` |
//! | §5.3 | Optionally, a rejection skips a whole term | `next_index_to_try` |
//! | §5.3 | A follower that lost its log receives it again | `mark_log_lost`, `reset_if_log_lost` |
//! | §5.3 | Followers adopt the leader's `commitIndex` | `follow_commit_index` |
//! | §5.3 | Committed entries are applied in order | `apply_committed` |
//! | §5.4.1 | A voter denies a candidate whose log is less up-to-date | `vote_rejection`, `is_up_to_date` |
//! | Figure 2 | Persistent state survives a crash, and a server counts its own vote and entries only once they are durable | `after_crash`, `handle_written` |
//! | §5.4.2 | Only entries of the current term are committed by counting replicas | `advance_commit_index` |
//! | §5.5 | Unanswered requests are retried | `handle_retry_due`, `retry_request_votes` |
//! | §5.5 | RPCs are idempotent | `vote_for`, `back_up`, `count_replica` |
//! | §6 | Only one membership change runs at a time | `handle_change_members`, `reason_to_reject_change` |
//! | §6 | New servers catch up before they vote | `reset_joining_servers`, `start_catch_up`, `begin_change_if_caught_up` |
//! | §6 | C-new follows once C-old,new is committed, and removed servers are notified once | `begin_change`, `continue_change`, `leaving_servers` |
//! | §6 | A removed server is sent no entry after the one that removes it | `batch_limit`, `removal_of` |
//! | §6 | A server uses the latest configuration in its log, committed or not | `adopt_configuration`, `roll_back_configuration` |
//! | §6 | A joint configuration needs both majorities | `has_quorum`, `reached_by_quorum` |
//! | §6 | A non-voter starts no election | `may_campaign` |
//! | §6 | A server with a live leader ignores candidates, unless their election was forced | `is_disruptive`, `is_unforced_challenge`, `recent_leader` |
//! | This simulator's own | A server with a live leader also ignores the newer term of two kinds of reply | `is_late_vote_reply`, `is_reply_from_removed_server` |
//! | §7 | A snapshot replaces the applied entries | `take_snapshot`, `handle_take_snapshot`, `take_snapshot_if_due` |
//! | §7 | A follower that needs compacted entries receives the snapshot in chunks | `send_snapshot_chunk`, `pin_snapshot`, `handle_install_snapshot_reply` |
//! | §7 | An installed snapshot replaces the log or a prefix of it | `handle_install_snapshot`, `store_chunk`, `install_snapshot` |
//! | §8 | A leader may start its term with a no-op | `become_leader` |
//! | §8 | A retried command is applied once | `accept_command`, `apply` |
//! | §8 | A read waits until the leader has confirmed its leadership | `handle_read`, `release_reads`, `confirm_leadership`, `answer_reads` |
//! | §8 | Followers confirm that the leader is still current | `handle_read_index`, `handle_read_index_reply` |
//! | §3.10 of the dissertation | A leader transfers leadership | `handle_transfer`, `transfer_if_caught_up`, `abort_transfer` |
//! | §3.10 of the dissertation | The leader appends nothing during a transfer | `append_as_leader`, `transfer_target` |
//! | §3.10 of the dissertation | The target starts an election immediately | `handle_timeout_now` |
//! | §4.1 of the dissertation | A single-server change needs only one entry, but the leader must first commit an entry of its term | `single_server_change_rejection`, `begin_change_to` |
//! | §4.2.1 of the dissertation | A new server has caught up once a round of replication is fast, and a change that stalls is abandoned | `advance_catch_up`, `is_catch_up_stalled`, `abort_catch_up` |
//! | §4.2.1 of the dissertation | Learners receive the log but do not vote | `handle_change_learner`, `receivers` |
//! | §6.2 of the dissertation | A leader without a quorum steps down | `check_quorum`, `record_contact` |
//! | §6.4 of the dissertation | A follower serves a read once it has applied the read index | `handle_follower_read`, `record_read_index`, `answer_follower_reads`, `retry_follower_reads`, `abort_follower_reads` |
//! | §6.4.1 of the dissertation | A leader with a lease serves reads locally | `lease_ends_at`, `owes_lease_until`, `waits_for_lease` |
//! | §9.6 of the dissertation | A pre-vote precedes the election | `become_pre_candidate`, `handle_pre_vote`, `handle_pre_vote_reply`, `campaign_if_pre_vote_won` |
//! | §10.2.2 of the dissertation | Entries are pipelined | `send_pipelined`, `fall_back_if_pipelined` |

// Data types.
mod breakable;
mod config;
mod event;
mod log;
mod message;
mod quorum;
mod state;
mod state_machine;
mod types;

// The server and its rules.
mod election;
mod membership;
mod read;
mod replication;
mod server;
mod snapshot;

pub use breakable::{BreakableRule, BrokenRules};
pub use config::{Config, ConfigError, MAX_PIPELINE, MAX_TIMER_US, MIN_PERIOD_US};
pub use election::{TransferRejection, is_up_to_date};
pub use event::{CatchUpEnd, Effect, Reason, Rule, StepEvent};
pub use log::{BackUpHint, Entries, Entry, Log, Payload};
pub use membership::ChangeRejection;
pub use message::{
    AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply, Message, MessageKind,
    PreVote, PreVoteReply, ReadIndex, ReadIndexReply, RequestVote, RequestVoteReply, TimeoutNow,
};
pub use quorum::{Configuration, LearnerChange, Tallies, Tally};
pub use rand_pcg::Pcg32;
pub use server::{Input, InvariantViolation, Server, Timer};
pub use state::{
    Candidate, CatchUp, CatchUpRound, Countdown, DurablePoint, FollowerRead, Inflight, Leader,
    Lease, PartialSnapshot, PendingRead, Persistent, PinnedSnapshots, Progress, QuorumWatch, Role,
    RoleKind, Snapshot, Transfer, Volatile,
};
pub use state_machine::{ClientId, ClientSession, StateMachine};
pub use types::{
    EntryId, Index, MAX_SERVERS, MAX_VALUE_BYTES, Micros, ServerId, ServerSet, Term, Value,
    ValueError,
};
