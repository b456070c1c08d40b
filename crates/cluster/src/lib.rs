//! A deterministic discrete-event simulator for a cluster of [`raft`] servers.
//!
//! A [`Cluster`] connects the servers to a virtual clock, an unreliable network, disks and clients,
//! and checks Raft's safety properties after every step. It is driven through [`Cluster::apply`],
//! which executes a [`Command`] and reports the resulting [`Event`]s. A run is defined by its
//! [`Settings`], which include the seed, and by its commands and their times. Replaying the
//! commands with the same settings produces the same events, bit for bit. A clone of a cluster
//! captures its complete state. The [`history`] module uses clones to rewind and branch runs.
//!
//! # Example
//!
//! A committed command survives the crash of the leader:
//!
//! ```
//! use cluster::{Cluster, Command, Settings};
//! use raft::Value;
//!
//! const SECOND: u64 = 1_000_000;
//!
//! let mut cluster = Cluster::new(Settings { servers: 3, seed: 7, ..Settings::default() })?;
//! let mut events = Vec::new();
//!
//! // Elect a leader and commit a command.
//! cluster.apply(&Command::Run(SECOND), &mut events)?;
//! let old_leader = cluster.leader().expect("one second is enough for an election");
//! let command = Value::new("x=1")?;
//! cluster.apply(&Command::Request(None, command), &mut events)?;
//! cluster.apply(&Command::Run(2 * SECOND), &mut events)?;
//!
//! // Crash the leader. The other two servers elect a new one, which has the command.
//! cluster.apply(&Command::Crash(old_leader), &mut events)?;
//! cluster.apply(&Command::Run(3 * SECOND), &mut events)?;
//! let new_leader = cluster.leaders().next().expect("two of three servers are a majority");
//! assert_ne!(new_leader.id(), old_leader);
//! assert!(new_leader.applied().eq([&command]));
//! assert_eq!(cluster.violation(), None);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Stepping
//!
//! [`Command::Run`] advances the clock to a given time, and [`Command::Step`] processes a single
//! event. In [`Mode::Flow`] the clock is running, and a step processes the earliest pending event.
//! In [`Mode::Hold`] the clock is paused and a step delivers the oldest message. In that mode, a
//! step advances the clock to the next timer only if no message can be delivered and no disk write
//! is pending.
//!
//! # The caller's duties
//!
//! The simulator takes care of [everything that `raft` requires of its
//! caller](raft#the-callers-duties). In particular, if a message depends on persistent state, the
//! simulator writes that state to disk before it sends the message. The exception is a disk that is
//! configured to acknowledge writes without making them durable ([`Settings::disk_lies`]). The
//! caller of this crate has to:
//!
//! - Check [`Cluster::violation`]. A command that causes a safety violation still returns `Ok`, but
//!   later attempts to advance the run fail with [`Rejection::Stopped`].
//! - Clear the event buffer when the events are no longer needed. [`Cluster::apply`] only appends
//!   to the buffer.
//! - Record the settings, the commands and their times if the run will be replayed. The [`history`]
//!   module can do this for you.
//!
//! # Limits
//!
//! The limits of [`raft`](raft#limits) apply. A run is also bounded by [`MAX_TIME_US`],
//! [`MAX_LOG_ENTRIES`], [`MAX_ENVELOPES`] and [`MAX_CLIENTS`]. At most 100 messages wait for
//! one paused server or one slow disk. Servers process an input in zero virtual time, message
//! latency does not depend on size, and clients reach every running server instantly, even across a
//! partition. The checker verifies safety, not liveness.

mod check;
mod client;
mod command;
mod disk;
mod event;
pub mod history;
mod network;
mod node;
mod rejection;
mod request;
mod settings;
mod simulator;
mod sort;

pub use check::{
    ClientAnswer, DigestedEntry, LogPrefix, MAX_ELECTED, Property, Safety, SafetySummary,
    Unreachable, Violation,
};
pub use client::{Clients, MAX_CLIENTS};
pub use command::{
    Command, Deviation, MAX_EVENTS_PER_RUN, MAX_INDEX, MAX_LOG_ENTRIES, MAX_TERM, MAX_TIME_US,
};
pub use disk::PendingWrite;
pub use event::{
    ClientEvent, DiskEvent, Event, EventKind, Loss, NetworkEvent, OperatorEvent, Queue, ReadEvent,
    Retry, RetryCause, ServerEvent, SettingsChange,
};
pub use network::{Envelope, EnvelopeId, Fate, MAX_ENVELOPES, Network, Origin};
pub use node::{Node, NodeState};
pub use rejection::Rejection;
pub use request::{Request, RequestId, RequestState, WriteFate};
pub use settings::{
    CLOCK_PERCENT, ClockDrifts, MAX_LATENCY_US, ServerLatencies, Settings, SettingsError,
};
pub use simulator::{
    ClockMove, Cluster, DEFAULT_FAULT_PERCENT, FaultInjector, MAX_START_ID, MAX_START_US, Mode,
    Next, ProcessState, SplitVote, StartError, StartingNode, StartingState, next_fault_at,
    overrides_stickiness,
};
pub use sort::sort_by_key;
