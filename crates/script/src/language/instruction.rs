//! The parsed form of a script line.
//!
//! In *hold mode*, the clock is paused and messages stay in flight until a script line delivers
//! them. A `boot` line sets a server's initial persistent state.

use std::sync::{Arc, OnceLock};

use cluster::{ClockDrifts, Cluster, Command, EnvelopeId, Settings, SettingsChange};
use raft::{MAX_SERVERS, Micros, Persistent, ServerId, ServerSet};

use crate::language::action_limits::ActionLimits;
use crate::language::condition::Conditions;
use crate::language::notation::MessageFilter;
use crate::language::talk::TalkLine;

/// The instruction on one line of a script. If you format an instruction and parse the result, you
/// get the same instruction back.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Instruction {
    /// Creates a new cluster at time 0, with the current seed and settings.
    Cluster(usize),
    /// Sets the seed for timeouts, latencies and message loss.
    Seed(u64),
    /// Changes one setting.
    Set(Setting),
    /// Runs the clock for this long, even in hold mode.
    Run(Micros),
    /// Executes this many events.
    Step(u64),
    /// Runs the clock until the conditions hold, even in hold mode.
    Until(Conditions),
    /// Applies one command, or the same command to several servers in order.
    ///
    /// The list is never empty and never contains a command that has its own `Instruction` variant.
    /// Outside this crate, build this variant with [`Instruction::apply`] or
    /// [`Instruction::apply_to_each`].
    Apply {
        /// The commands, at least one.
        commands: Vec<Command>,
    },
    /// Starts a server from this persistent state, without checking that Raft could produce such a
    /// state. Scripts write this as `boot!`.
    BootUnchecked(ServerId, Persistent),
    /// Delivers, drops or duplicates messages.
    Messages(MessageOp, Selector),
    /// Delivers messages, oldest first, until no deliverable message is left.
    Settle,
    /// Injects random faults at this rate, in percent, while the clock runs. `None` stops the
    /// injection and repairs the faults.
    InjectFaults(Option<u8>),
    /// Forces a split vote and runs the clock until the term of that election has ended.
    ///
    /// The line `split-vote begin` (`Command::SplitVote`) only sets up the split vote. You get that
    /// line if you step through a split vote and then copy the session as a script.
    SplitVote,
    /// Runs the clock until the forced split vote in progress, if any, is over. Scripts write this as
    /// `split-vote finish`.
    FinishSplitVote,
    /// Asks the leader to add these members.
    Add(ServerSet),
    /// Asks the leader to remove these members.
    Remove(ServerSet),
    /// Fails unless the conditions hold.
    Expect(Conditions),
    /// Describes a scene of a talk.
    Talk(TalkLine),
    /// Sets a goal that the reader of a lesson may reach in any way. The lines after it are a
    /// sample solution.
    Goal(Conditions),
    /// Limits the actions that the reader may use to reach the next goal.
    Limit(ActionLimits),
    /// Lets the reader of a lesson control these servers. Each message to one of them is held until
    /// the reader decides how to respond. The instruction has no effect outside a lesson.
    Ask(ServerSet),
    /// Asks the reader of a lesson to perform this instruction. Outside a lesson, the instruction
    /// is simply executed.
    You(Box<Self>),
    /// Executes an instruction that names the leader in place of a server, such as `crash leader`.
    AtLeader(LeaderLine),
}

/// A line in which the word `leader` stands for the server that leads when the line runs.
#[derive(Clone, Debug)]
pub struct LeaderLine {
    text: String,
    /// The function that parses `text` for a given leader.
    parse: fn(&str, ServerId) -> Instruction,
    /// The instruction for each leader, once it has been needed.
    parsed: Arc<[OnceLock<Box<Instruction>>; MAX_SERVERS]>,
}

impl LeaderLine {
    pub(crate) fn new(text: &str, parse: fn(&str, ServerId) -> Instruction) -> Self {
        let words: Vec<&str> = text.split_whitespace().collect();
        Self { text: words.join(" "), parse, parsed: Arc::default() }
    }

    /// Returns the server that is used as the leader wherever the choice does not matter.
    pub(crate) fn placeholder() -> ServerId {
        ServerId::new(1).expect("1 is a valid server number")
    }

    /// Returns the line's text.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the instruction that the line means while this server leads.
    #[must_use]
    pub fn for_leader(&self, leader: ServerId) -> &Instruction {
        self.parsed[leader.slot()].get_or_init(|| Box::new((self.parse)(&self.text, leader)))
    }
}

impl PartialEq for LeaderLine {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for LeaderLine {}

impl Instruction {
    /// Returns the instruction that applies this command.
    ///
    /// # Panics
    /// Panics for [`Command::Set`], [`Command::Run`] and [`Command::Step`], which have their own
    /// instructions. See [`copy::lines`](crate::copy::lines).
    #[must_use]
    pub fn apply(command: Command) -> Self {
        let has_own_variant = matches!(command, Command::Set(_) | Command::Run(_) | Command::Step);
        assert!(!has_own_variant, "this command has its own Instruction variant");
        Self::Apply { commands: vec![command] }
    }

    /// Returns the instruction that applies a command to each of these servers.
    ///
    /// # Panics
    /// Panics if `servers` is empty.
    #[must_use]
    pub fn apply_to_each(servers: &[ServerId], command: fn(ServerId) -> Command) -> Self {
        assert!(!servers.is_empty(), "the list of servers is empty");
        Self::Apply { commands: servers.iter().map(|server| command(*server)).collect() }
    }

    /// Returns the instruction with the cluster's newest leader in place of the word `leader`. If
    /// there is no leader, the word stays.
    #[must_use]
    pub fn resolved(&self, cluster: &Cluster) -> &Self {
        let Self::AtLeader(line) = self else { return self };
        cluster.leader().map_or(self, |leader| line.for_leader(leader))
    }

    /// Returns the instruction with an arbitrary server in place of the word `leader`. Use it to find
    /// out what kind of instruction this is, but not which servers it affects.
    #[must_use]
    pub fn with_any_leader(&self) -> &Self {
        let Self::AtLeader(line) = self else { return self };
        line.for_leader(LeaderLine::placeholder())
    }

    /// Returns whether this is `crash leader`, which has a button of its own.
    #[must_use]
    pub fn is_crash_leader(&self) -> bool {
        matches!(self, Self::AtLeader(line) if line.text() == "crash leader")
    }

    /// Returns whether the instruction does nothing but let time pass, as the Play button does.
    #[must_use]
    pub fn only_waits(&self) -> bool {
        matches!(self, Self::Run(_) | Self::Until(_) | Self::FinishSplitVote)
    }

    /// Returns whether the instruction only configures the cluster, without advancing the
    /// simulation.
    #[must_use]
    pub fn is_setup(&self) -> bool {
        match self {
            Self::Cluster(_)
            | Self::Seed(_)
            | Self::Set(_)
            | Self::BootUnchecked(..)
            | Self::InjectFaults(Some(_)) => true,
            Self::Apply { commands } => commands.iter().all(|command| {
                matches!(command, Command::Flow | Command::Hold | Command::Boot(..))
            }),
            _ => false,
        }
    }

    /// Returns the commands that the instruction names directly.
    #[must_use]
    pub fn commands(&self) -> &[Command] {
        if let Self::Apply { commands } = self { commands } else { &[] }
    }

    /// Returns the rules that the instruction disables.
    pub fn disabled_rules(&self) -> impl Iterator<Item = raft::BreakableRule> {
        self.commands().iter().filter_map(|command| match command {
            Command::Break(rule) => Some(*rule),
            _ => None,
        })
    }

    /// Returns whether the instruction starts the simulation. Before such an instruction, the
    /// runner checks that Raft can reach the state given by the `boot` lines.
    #[must_use]
    pub fn starts_simulation(&self) -> bool {
        let is_setup = |command: &Command| {
            let is_rule = matches!(command, Command::Break(_) | Command::Restore(_));
            is_rule || matches!(command, Command::Flow | Command::Hold | Command::Boot(..))
        };
        match self {
            Self::Apply { commands } => !commands.iter().all(is_setup),
            // The instruction inside `you` is checked when it is executed.
            Self::Expect(_)
            | Self::Talk(_)
            | Self::Goal(_)
            | Self::Limit(_)
            | Self::Ask(_)
            | Self::You(_) => false,
            _ => !self.is_setup(),
        }
    }
}

/// An operation on messages in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageOp {
    /// Delivers the messages to their receivers.
    Deliver,
    /// Drops the messages.
    Drop,
    /// Duplicates the messages.
    Duplicate,
}

impl MessageOp {
    /// All operations.
    pub const ALL: [Self; 3] = [Self::Deliver, Self::Drop, Self::Duplicate];

    /// Returns the operation's script keyword.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Deliver => "deliver",
            Self::Drop => "drop",
            Self::Duplicate => "duplicate",
        }
    }

    /// Returns the command that applies the operation to this message.
    #[must_use]
    pub fn to(self, envelope: EnvelopeId) -> Command {
        match self {
            Self::Deliver => Command::Deliver(envelope),
            Self::Drop => Command::Drop(envelope),
            Self::Duplicate => Command::Duplicate(envelope),
        }
    }
}

/// One setting of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Setting {
    /// The minimum and maximum election timeout.
    ElectionTimeout(Micros, Micros),
    /// The time between heartbeats.
    Heartbeat(Micros),
    /// The time that a server waits for a reply before it resends a request.
    Retry(Micros),
    /// The minimum and maximum one-way latency.
    Latency(Micros, Micros),
    /// The minimum and maximum one-way latency to and from one server, or `None` for the cluster's.
    LatencyOf(ServerId, Option<(Micros, Micros)>),
    /// The percentage of messages that are lost.
    Loss(u8),
    /// The percentage of messages that are duplicated.
    Duplication(u8),
    /// The maximum number of entries in one `AppendEntries`.
    MaxEntries(usize),
    /// Whether a new leader appends a no-op entry.
    NoOp(bool),
    /// Whether a server runs a pre-vote before it starts an election.
    PreVote(bool),
    /// Whether a server that has recently heard from a leader ignores candidates.
    LeaderStickiness(bool),
    /// Whether a leader steps down when it does not hear from a majority.
    CheckQuorum(bool),
    /// The number of applied entries that triggers a snapshot, or `None` for no automatic
    /// snapshots.
    SnapshotAt(Option<usize>),
    /// The maximum number of values in one snapshot chunk.
    SnapshotChunk(usize),
    /// How long a client waits before it retries a request, or `None` for no retries.
    ClientRetry(Option<Micros>),
    /// The minimum and maximum write latency, or `None` for instant writes.
    Disk(Option<(Micros, Micros)>),
    /// The servers whose disks acknowledge writes without persisting them. All other disks become
    /// honest.
    DiskLies(ServerSet),
    /// Whether these servers' disks persist the writes that they acknowledge. Other disks are
    /// unchanged.
    DiskOf(ServerSet, Honesty),
    /// Whether a leader serves reads from its lease, without first confirming that it is still the
    /// leader.
    Lease(bool),
    /// The clock drift of the listed servers.
    Clock(ClockRates),
    /// Whether a leader backs up by a whole term after a rejection, rather than by one entry.
    BackUpByTerms(bool),
    /// The maximum number of non-empty `AppendEntries` in flight to one follower.
    Pipeline(usize),
    /// Whether the membership changes one server at a time, rather than by joint consensus.
    SingleServerChanges(bool),
}

/// Whether a disk persists the writes that it acknowledges.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Honesty {
    /// Acknowledged writes are durable.
    Honest,
    /// Writes are acknowledged immediately but not persisted.
    Lies,
}

/// A list of servers and their clock drifts, in percent. Applying an empty list resets the drift of
/// every clock.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ClockRates([Option<i8>; MAX_SERVERS]);

impl ClockRates {
    /// Returns each listed server with its drift.
    pub fn iter(self) -> impl Iterator<Item = (ServerId, i8)> {
        let numbered = (1..).zip(self.0);
        numbered.filter_map(|(number, percent)| ServerId::new(number).zip(percent))
    }

    /// Returns the drifts in `after` that differ from those in `before`.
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
    /// Splits a cluster's settings into individual settings.
    #[must_use]
    pub fn all_of(settings: &Settings) -> Vec<Self> {
        let Settings { raft, latency_min_us, latency_max_us, .. } = *settings;
        let mut all = vec![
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
        ];
        for server in ServerSet::first(MAX_SERVERS).iter() {
            all.push(Self::LatencyOf(server, settings.server_latencies.of(server)));
        }
        all
    }

    /// Returns whether this setting is left out when a JSON transcript or a run file lists the settings.
    /// The newer settings are listed only if they are turned on, so that existing transcripts stay
    /// unchanged.
    #[must_use]
    pub fn is_omitted(self) -> bool {
        match self {
            Self::Disk(time) | Self::LatencyOf(_, time) => time.is_none(),
            Self::DiskLies(servers) => servers.is_empty(),
            Self::Lease(on) => !on,
            Self::Clock(rates) => rates == ClockRates::default(),
            Self::BackUpByTerms(by_terms) => !by_terms,
            Self::Pipeline(depth) => depth == 1,
            Self::SingleServerChanges(on) => !on,
            _ => false,
        }
    }

    /// Returns the individual settings that turn `before` into `after`.
    #[must_use]
    pub fn changes(before: &Settings, after: &Settings) -> Vec<Self> {
        let pairs = Self::all_of(before).into_iter().zip(Self::all_of(after));
        let changed = pairs.filter(|(before, after)| before != after).map(|(_, after)| after);
        let with_changed_clocks = |setting| match setting {
            Self::Clock(_) => Self::Clock(ClockRates::between(before, after)),
            setting => setting,
        };
        changed.map(with_changed_clocks).collect()
    }

    /// Returns the settings that describe a change. Unlike [`Self::changes`], they name only the disks
    /// that changed.
    #[must_use]
    pub fn describing(SettingsChange { before, after }: &SettingsChange) -> Vec<Self> {
        let mut changes =
            Self::changes(before, &Settings { disk_lies: before.disk_lies, ..*after });
        for (honesty, servers) in [
            (Honesty::Lies, after.disk_lies.difference(before.disk_lies)),
            (Honesty::Honest, before.disk_lies.difference(after.disk_lies)),
        ] {
            changes.extend((!servers.is_empty()).then_some(Self::DiskOf(servers, honesty)));
        }
        changes
    }

    /// Returns `settings` with this setting changed. The result is not validated.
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
            Self::LatencyOf(server, latency) => {
                settings.server_latencies = settings.server_latencies.with(server, latency);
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
            Self::Pipeline(depth) => settings.raft.pipeline = depth,
            Self::SingleServerChanges(on) => settings.raft.single_server_changes = on,
        }
        settings
    }
}

/// The in-flight messages that a line applies to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selector {
    /// The message with this number.
    Number(EnvelopeId),
    /// The messages that match the filter. If the filter names both a sender and a receiver, only
    /// the oldest match is selected.
    Matching(MessageFilter),
    /// The newest matching message.
    Newest(MessageFilter),
}
