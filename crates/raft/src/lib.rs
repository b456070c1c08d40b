//! The Raft consensus algorithm: Figure 2 of the paper, and what the paper and Ongaro's dissertation
//! add to it.
//!
//! A [`Server`] keeps a log of commands that must become the same on every server. Each server is
//! a follower, a candidate or a leader. Time is cut into terms; a term begins with an election
//! and has at most one leader. A follower that hears from no leader for a random while stands for
//! election; whoever gets the votes of a majority leads. The leader takes commands from clients,
//! writes them into its log and sends them on in `AppendEntries`; a follower takes them only where
//! its log agrees with the leader's just before them. What a majority holds, in the leader's own
//! term, is committed: it is applied to the state machine and never lost again.
//!
//! A server is a pure value. Whatever happens to it is an [`Input`]; [`Server::step`] changes the
//! server and says in [`StepEvent`]s what it did, each with the [`Rule`] that made it do so. It knows
//! no clock but the `now` it is given and no chance but its own generator, so that a run can be
//! repeated, copied and taken back.
//!
//! Membership is itself stored in the log: a membership change is an entry, and goes through a
//! phase in which the old and the new members decide together. Applied entries may be compacted
//! into a [`Snapshot`], which replaces a prefix of the log and is sent to followers that are behind
//! it. A server may ask for pre-votes before it campaigns; a leader may transfer leadership, step
//! down when a majority falls silent, and answer reads without logging them; a command that a
//! client repeats is applied once. Each rule that a [`BreakableRule`] names can be switched off, to
//! see what it is for.
//!
//! # Where each rule of the paper is
//!
//! | section | rule | function |
//! | --- | --- | --- |
//! | §5.1 | a newer term makes everybody a follower | `adopt_term`, `become_follower` |
//! | §5.1 | an old term's reply is ignored | `ignore` |
//! | §5.1 | the rejection of an earlier term's request confirms nothing | `reason_to_ignore_reply` |
//! | §5.2 | a server starts as follower | `start` |
//! | §5.2 | no word from a leader: stand for election | `handle_election_timeout`, `become_candidate` |
//! | §5.2 | timeouts are drawn at random | `draw_election_timer` |
//! | §5.2 | one vote a term, first come first served | `handle_request_vote`, `vote_for` |
//! | §5.2 | a majority of votes makes a leader | `handle_request_vote_reply`, `become_leader_if_elected`, `become_leader` |
//! | §5.2 | a candidate follows the leader of its term | `recognize_leader` |
//! | §5.2 | heartbeats | `handle_heartbeat_due` |
//! | §5.3 | the leader appends a client's command | `handle_client_request`, `append_as_leader` |
//! | §5.3 | the leader sends what follows nextIndex | `send_append_entries` |
//! | §5.3 | the consistency check | `handle_append_entries`, `reason_to_refuse_entries` |
//! | §5.3 | conflicting entries are removed | `store_entries`, `truncate_conflict` |
//! | §5.3 | after a success, nextIndex and matchIndex follow | `handle_append_entries_reply`, `count_replica` |
//! | §5.3 | after a refusal, one entry earlier | `back_up` |
//! | §5.3 | who has lost its log gets it anew | `doubt`, `believe_loss` |
//! | §5.3 | if desired, a whole term earlier | `pass_over` |
//! | §5.3 | followers commit as far as the leader | `follow_commit_index` |
//! | §5.3 | what is committed is applied in order | `apply_committed` |
//! | §5.4.1 | no vote for a candidate whose log is behind | `reason_to_refuse_vote`, `is_up_to_date` |
//! | Figure 2 | what is written down survives a crash; a server counts its own vote and its own copy once they are written | `after_crash`, `count_own_copy` |
//! | §5.4.2 | only entries of the current term are committed by counting | `advance_commit_index` |
//! | §5.5 | unanswered calls are made again | `handle_retry_due`, `retry_request_votes` |
//! | §5.5 | what comes twice gets the same answer, and has no other effect | `vote_for`, `back_up`, `count_replica` |
//! | §6 | one change of members at a time | `handle_change_members`, `reason_to_refuse_change` |
//! | §6 | new servers get the log before a vote | `admit`, `begin_change_if_caught_up` |
//! | §6 | C-old,new, and once that is committed C-new; those who leave are told once | `begin_change`, `go_on_with_change`, `leaving` |
//! | §4.1 of the dissertation | or one server at a time, by one entry, once something of the term is committed | `reason_against_one_entry`, `begin_change_to` |
//! | §6 | the latest members in the log hold, committed or not | `adopt_configuration`, `roll_back_configuration` |
//! | §6 | both majorities decide | `has_quorum`, `reached_by_quorum` |
//! | §6 | who has no vote does not stand | `may_campaign` |
//! | §6 | who hears a leader takes no notice of candidates, unless their election was forced | `is_disturbance` |
//! | §7 | a snapshot takes the place of what was applied | `take_snapshot`, `take_snapshot_if_due` |
//! | §7 | who is too far behind gets the snapshot, in chunks | `send_snapshot_chunk`, `pin_snapshot`, `handle_install_snapshot_reply` |
//! | §7 | it replaces the log, or a beginning of it | `handle_install_snapshot`, `store_chunk`, `install_snapshot` |
//! | §8 | the term may begin with an empty entry | `become_leader` |
//! | §8 | a repeated command is applied once | `take_command`, `apply` |
//! | §8 | a read waits until the leader is sure that it leads | `handle_read`, `release_reads`, `confirm_leadership`, `answer_reads` |
//! | §8 | the others tell it | `handle_read_index`, `handle_read_index_reply` |
//! | §6.4.1 of the dissertation | who was confirmed a moment ago need not ask again | `lease_ends_at`, `owes_lease_until`, `waits_for_lease` |
//! | §6.4 of the dissertation | a follower answers once it has applied what its leader says is committed | `handle_read_here`, `take_index`, `answer_own_reads`, `ask_again_for_index`, `give_up_own_reads` |
//! | §3.10 of the dissertation | the leadership is handed over | `handle_transfer`, `transfer_if_caught_up`, `give_up_transfer` |
//! | §3.10 of the dissertation | meanwhile the end of the log stands still | `append_as_leader`, `hands_over_to` |
//! | §3.10 of the dissertation | who is told to stands at once | `handle_timeout_now` |
//! | §4.2.1 of the dissertation | members without a vote that stay | `handle_change_learner`, `receivers` |
//! | §6.2 of the dissertation | a leader without a majority steps down | `check_quorum`, `record_answer` |
//! | §10.2.2 of the dissertation | entries are sent ahead of the answers | `send_ahead`, `fall_back_if_sent_ahead` |
//! | §9.6 of the dissertation | ask before you stand | `ask_for_pre_votes`, `handle_pre_vote`, `handle_pre_vote_reply`, `campaign_if_pre_vote_won` |
//!
//! # What is left out
//!
//! Sessions that expire (§6.3 of the dissertation): a client's last number is kept for ever. Whoever is removed
//! is told once, which the paper leaves open; who misses that stands again and again. New servers catch
//! up to the commit index, not in rounds (§4.2.1 there). Raft doesn't defend against servers that lie,
//! and neither does this.

mod back_up;
mod breakable;
mod check_quorum;
mod compaction;
mod config;
mod configuration;
mod election;
mod entry;
mod event;
mod follower_read;
mod invariants;
mod learners;
mod lease;
mod log;
mod membership;
mod message;
mod pipeline;
mod pre_vote;
mod read;
mod replication;
mod reply;
mod server;
mod snapshot_transfer;
mod state;
mod state_machine;
mod transfer;
mod types;

pub use back_up::{BackUpHint, refusals_until_logs_meet};
pub use breakable::{BreakableRule, BrokenRules};
pub use config::{Config, ConfigError, MAX_PIPELINE, MAX_TIMER_US, MIN_PERIOD_US};
pub use configuration::{Configuration, LearnerChange, Tallies, Tally};
pub use election::is_up_to_date;
pub use entry::{Entries, Entry, Payload};
pub use event::{Effect, Reason, Rule, StepEvent};
pub use invariants::Unsound;
pub use log::Log;
pub use membership::ChangeRefusal;
pub use message::{
    AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply, Message, MessageKind,
    PreVote, PreVoteReply, ReadIndex, ReadIndexReply, RequestVote, RequestVoteReply, TimeoutNow,
};
pub use server::{Input, Server, Timer};
pub use state::{
    Candidate, CatchUp, Countdown, EntriesUnderWay, FollowerRead, Incoming, Leader, Lease,
    PendingRead, Persistent, Progress, QuorumWatch, Role, RoleKind, Snapshot, Transfer, Volatile,
    Written,
};
pub use state_machine::{ClientId, ClientSession, StateMachine};
pub use transfer::TransferRefusal;
pub use types::{
    EntryId, Index, MAX_SERVERS, MAX_VALUE_BYTES, Micros, ServerId, ServerSet, Term, Value,
    ValueError,
};
