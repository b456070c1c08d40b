//! The instructions that a line of a script can give.

use cluster::{ClockDrifts, Command, EnvelopeId, Settings};
use raft::{MAX_SERVERS, Micros, Persistent, ServerId, ServerSet};

use super::condition::Conditions;
use super::limit::ActLimits;
use super::notation::NoteFilter;

/// The command of a line. Its text form is what it prints.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Instruction {
    /// Fresh servers at time 0, with the seed and the settings said so far.
    Cluster(usize),
    /// Draw timeouts, latencies and losses from this seed.
    Seed(u64),
    /// Change one setting.
    Set(Setting),
    /// Let the clock run for this time, in either mode.
    Run(Micros),
    /// Let so many events happen.
    Step(u64),
    /// Let the clock run until all this holds at one time, in either mode.
    Until(Conditions),
    /// Carry out one command, or the same one for several servers, one after the other.
    ///
    /// It is never empty, and has no command for which there is a variant here: outside of this
    /// crate only [`Instruction::apply`] and [`Instruction::apply_to_each`] make it.
    #[non_exhaustive]
    Apply {
        /// The commands, at least one.
        commands: Vec<Command>,
    },
    /// Start a server from a sheet for an experiment: the table may be one to which no run leads.
    BootAnyway(ServerId, Persistent),
    /// Hand notes over, lose or copy them.
    Notes(NoteAct, Selector),
    /// Hand notes over, oldest first, until none is left that can be.
    Settle,
    /// While the clock runs, a troublemaker makes a fault in so many of a hundred cases; without a number
    /// it mends what is broken and leaves.
    Trouble(Option<u8>),
    /// Make the next election end without a leader, and go on until it has.
    ///
    /// `Command::SplitVote`, which is `split-vote begin`, only sets the stage; it is how a split vote
    /// is copied that somebody has stepped through.
    SplitVote,
    /// Ask the leader for these members besides the present ones.
    Add(ServerSet),
    /// Ask the leader for the present members without these.
    Remove(ServerSet),
    /// End the script with an error unless all this holds.
    Expect(Conditions),
    /// The reader is to reach this, in any way. The lines behind it are one way, for who wants to see it.
    Goal(Conditions),
    /// On the way to the goal that comes next only so many acts count.
    Limit(ActLimits),
    /// The reader sits at these servers: from here on notes to them wait for the reader's answer.
    /// It changes nothing in what happens, and so does nothing where nobody reads.
    Ask(ServerSet),
    /// The reader is to do this; where nobody reads, it is done.
    You(Box<Self>),
}

impl Instruction {
    /// Carries out this command.
    ///
    /// # Panics
    /// For [`Command::Set`], [`Command::Run`] and [`Command::Step`], which scripts write in other ways:
    /// see [`copy::lines`](super::copy::lines).
    #[must_use]
    pub fn apply(command: Command) -> Self {
        let has_its_own = matches!(command, Command::Set(_) | Command::Run(_) | Command::Step);
        assert!(!has_its_own, "this command has an instruction of its own");
        Self::Apply { commands: vec![command] }
    }

    /// Carries out a command for each of these servers.
    ///
    /// # Panics
    /// If there are none.
    #[must_use]
    pub fn apply_to_each(servers: &[ServerId], command: fn(ServerId) -> Command) -> Self {
        assert!(!servers.is_empty(), "there is a server");
        Self::Apply { commands: servers.iter().map(|server| command(*server)).collect() }
    }

    /// Whether it only says what the cluster is like from now on: nothing happens by it.
    #[must_use]
    pub fn sets_the_stage(&self) -> bool {
        match self {
            Self::Cluster(_)
            | Self::Seed(_)
            | Self::Set(_)
            | Self::BootAnyway(..)
            | Self::Trouble(Some(_)) => true,
            Self::Apply { commands } => commands
                .iter()
                .all(|act| matches!(act, Command::Flow | Command::Hold | Command::Boot(..))),
            _ => false,
        }
    }

    /// Whether it lets something happen, so that the table has to be ready.
    #[must_use]
    pub fn begins(&self) -> bool {
        let is_prepared = |command: &Command| {
            let is_rule = matches!(command, Command::Break(_) | Command::Mend(_));
            is_rule || matches!(command, Command::Flow | Command::Hold | Command::Boot(..))
        };
        match self {
            Self::Apply { commands } => !commands.iter().all(is_prepared),
            // What the reader is asked to do is looked at when it is done.
            Self::Expect(_) | Self::Goal(_) | Self::Limit(_) | Self::Ask(_) | Self::You(_) => false,
            _ => !self.sets_the_stage(),
        }
    }
}

/// An operation on messages in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoteAct {
    /// Hand the notes to their receivers.
    Deliver,
    /// Lose the notes.
    Drop,
    /// Copy the notes.
    Duplicate,
}

impl NoteAct {
    /// Everything that can be done to notes.
    pub const ALL: [Self; 3] = [Self::Deliver, Self::Drop, Self::Duplicate];

    /// The command's first word in a script.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Deliver => "deliver",
            Self::Drop => "drop",
            Self::Duplicate => "duplicate",
        }
    }

    /// The command that does so to this note.
    #[must_use]
    pub fn to(self, note: EnvelopeId) -> Command {
        match self {
            Self::Deliver => Command::Deliver(note),
            Self::Drop => Command::Drop(note),
            Self::Duplicate => Command::Duplicate(note),
        }
    }
}

/// One setting of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Setting {
    /// The shortest and the longest election timeout.
    ElectionTimeout(Micros, Micros),
    /// The time between heartbeats.
    Heartbeat(Micros),
    /// How long a server waits for an answer.
    Retry(Micros),
    /// The shortest and the longest one-way latency.
    Latency(Micros, Micros),
    /// How many of a hundred notes are lost.
    Loss(u8),
    /// How many of a hundred notes arrive twice.
    Duplication(u8),
    /// The most entries in one `AppendEntries`.
    MaxEntries(usize),
    /// Whether a leader opens its term with an empty entry.
    NoOp(bool),
    /// Whether a server asks for pre-votes before it stands for election.
    PreVote(bool),
    /// Whether a server that hears a leader takes no notice of candidates.
    LeaderStickiness(bool),
    /// Whether a leader steps down that a majority doesn't answer.
    CheckQuorum(bool),
    /// How many applied entries become a snapshot; never if there is no number.
    SnapshotAt(Option<usize>),
    /// The most values in one chunk of a snapshot.
    SnapshotChunk(usize),
    /// How long a client waits until it asks again; never if there is no time.
    ClientRetry(Option<Micros>),
    /// The shortest and the longest time that a write takes; none if there is no time.
    Disk(Option<(Micros, Micros)>),
    /// Whose disks lie.
    DiskLies(ServerSet),
    /// Whether the disks of these servers lie, whatever the others do.
    DiskOf(ServerSet, Honesty),
    /// Whether a leader that was just confirmed answers reads without asking.
    Lease(bool),
    /// How fast the clocks of these servers run.
    Clock(ClockRates),
    /// Whether a leader goes back a whole term after a refusal, and not one entry.
    BackUpByTerms(bool),
    /// How many notes with entries can be under way to a follower.
    Pipeline(usize),
    /// Whether members change one server at a time, and not by joint consensus.
    SingleServerChanges(bool),
}

/// Whether a disk has written what it says that it has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Honesty {
    /// It has.
    Honest,
    /// It has not.
    Lies,
}

/// By how many percent the clocks of some servers run fast; where none is named, all are right.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ClockRates([Option<i8>; MAX_SERVERS]);

impl ClockRates {
    /// Each server that is named, with its percents.
    pub fn iter(self) -> impl Iterator<Item = (ServerId, i8)> {
        let named = (1..).zip(self.0);
        named.filter_map(|(number, percent)| ServerId::new(number).zip(percent))
    }

    /// The clock rates of `after` that differ from `before`.
    fn between(before: &Settings, after: &Settings) -> Self {
        let servers = ServerSet::first(MAX_SERVERS);
        let changed = servers.iter().filter(|it| before.clocks.of(*it) != after.clocks.of(*it));
        changed.map(|server| (server, after.clocks.of(server))).collect()
    }
}

impl FromIterator<(ServerId, i8)> for ClockRates {
    fn from_iter<I: IntoIterator<Item = (ServerId, i8)>>(rates: I) -> Self {
        let mut all = Self::default();
        rates.into_iter().for_each(|(server, percent)| all.0[server.slot()] = Some(percent));
        all
    }
}

impl Setting {
    /// The settings of a cluster as a list of single settings.
    #[must_use]
    pub fn all_of(settings: &Settings) -> [Self; 21] {
        let Settings { raft, latency_min_us, latency_max_us, .. } = *settings;
        [
            Self::ElectionTimeout(raft.election_timeout_min_us, raft.election_timeout_max_us),
            Self::Heartbeat(raft.heartbeat_us),
            Self::Retry(raft.retry_us),
            Self::Latency(latency_min_us, latency_max_us),
            Self::Loss(settings.loss_percent),
            Self::Duplication(settings.duplication_percent),
            Self::MaxEntries(raft.max_entries),
            Self::NoOp(raft.no_op),
            Self::PreVote(raft.pre_vote),
            Self::LeaderStickiness(raft.leader_stickiness),
            Self::CheckQuorum(raft.check_quorum),
            Self::SnapshotAt(raft.snapshot_at),
            Self::SnapshotChunk(raft.snapshot_chunk),
            Self::ClientRetry(settings.client_retry_us),
            Self::Disk(settings.disk_us),
            Self::DiskLies(settings.disk_lies),
            Self::Lease(raft.lease),
            Self::Clock(ClockRates::between(&Settings::default(), settings)),
            Self::BackUpByTerms(raft.back_up_by_terms),
            Self::Pipeline(raft.pipeline),
            Self::SingleServerChanges(raft.single_server_changes),
        ]
    }

    /// Whether it is off, and is left out where all settings are told: what was told before there was
    /// such a setting stays as it is.
    #[must_use]
    pub fn goes_without_saying(self) -> bool {
        match self {
            Self::Disk(time) => time.is_none(),
            Self::DiskLies(servers) => servers.is_empty(),
            Self::Lease(on) => !on,
            Self::Clock(rates) => rates == ClockRates::default(),
            Self::BackUpByTerms(by_terms) => !by_terms,
            Self::Pipeline(notes) => notes == 1,
            Self::SingleServerChanges(on) => !on,
            _ => false,
        }
    }

    /// The single settings that turn `before` into `after`.
    #[must_use]
    pub fn changes(before: &Settings, after: &Settings) -> Vec<Self> {
        let pairs = Self::all_of(before).into_iter().zip(Self::all_of(after));
        let changed = pairs.filter(|(before, after)| before != after).map(|(_, after)| after);
        let in_full = |setting| match setting {
            Self::Clock(_) => Self::Clock(ClockRates::between(before, after)),
            setting => setting,
        };
        changed.map(in_full).collect()
    }

    /// The settings with this one changed. Nothing is checked.
    #[must_use]
    pub fn applied_to(self, mut settings: Settings) -> Settings {
        match self {
            Self::ElectionTimeout(min, max) => {
                settings.raft.election_timeout_min_us = min;
                settings.raft.election_timeout_max_us = max;
            }
            Self::Heartbeat(time) => settings.raft.heartbeat_us = time,
            Self::Retry(time) => settings.raft.retry_us = time,
            Self::Latency(min, max) => {
                settings.latency_min_us = min;
                settings.latency_max_us = max;
            }
            Self::Loss(percent) => settings.loss_percent = percent,
            Self::Duplication(percent) => settings.duplication_percent = percent,
            Self::MaxEntries(count) => settings.raft.max_entries = count,
            Self::NoOp(on) => settings.raft.no_op = on,
            Self::PreVote(on) => settings.raft.pre_vote = on,
            Self::LeaderStickiness(on) => settings.raft.leader_stickiness = on,
            Self::Lease(on) => settings.raft.lease = on,
            Self::Clock(rates) if rates == ClockRates::default() => {
                settings.clocks = ClockDrifts::default();
            }
            Self::Clock(rates) => {
                for (server, percent) in rates.iter() {
                    settings.clocks = settings.clocks.with(server, percent);
                }
            }
            Self::CheckQuorum(on) => settings.raft.check_quorum = on,
            Self::SnapshotAt(length) => settings.raft.snapshot_at = length,
            Self::SnapshotChunk(count) => settings.raft.snapshot_chunk = count,
            Self::ClientRetry(time) => settings.client_retry_us = time,
            Self::Disk(time) => settings.disk_us = time,
            Self::DiskLies(servers) => settings.disk_lies = servers,
            Self::DiskOf(servers, Honesty::Lies) => {
                settings.disk_lies = settings.disk_lies.union(servers);
            }
            Self::DiskOf(servers, Honesty::Honest) => {
                settings.disk_lies = settings.disk_lies.difference(servers);
            }
            Self::BackUpByTerms(on) => settings.raft.back_up_by_terms = on,
            Self::Pipeline(notes) => settings.raft.pipeline = notes,
            Self::SingleServerChanges(on) => settings.raft.single_server_changes = on,
        }
        settings
    }
}

/// Which notes on the table a line is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selector {
    /// The note with this number.
    Number(EnvelopeId),
    /// The oldest of these if sender and receiver are named, otherwise all of them.
    Matching(NoteFilter),
    /// The newest of these notes.
    Newest(NoteFilter),
}
