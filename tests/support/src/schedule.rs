//! Generates random schedules for property tests. A *schedule* consists of a cluster's settings and
//! a sequence of actions, such as client requests, crashes and partitions.

use cluster::{Cluster, Command, Event, Mode, Settings};
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{Config, LearnerChange, MAX_SERVERS, Micros, ServerId, ServerSet};

use super::{s, value};

/// One action in a schedule.
///
/// Actions are generated before the cluster exists, so they identify a server or a message by an
/// arbitrary number. When the action runs, we take that number modulo the number of servers or the
/// number of messages in flight.
#[derive(Clone, Debug)]
pub enum RandomAction {
    /// Takes this many steps.
    Steps(u8),
    /// Runs for this duration.
    Run(Micros),
    Timeout(usize),
    SetTimer(usize, Micros),
    Heartbeat(usize),
    /// Submits a command to the leader.
    Request,
    /// Submits a command to a server.
    RequestTo(usize),
    Deliver(usize),
    Drop(usize),
    Duplicate(usize),
    Crash(usize),
    CrashLeader,
    Restart(usize),
    Pause(usize),
    Resume(usize),
    /// Partitions the network, assigning each server to one of three groups.
    Split([u8; MAX_SERVERS]),
    /// Cuts the one-way link from the first server to the second.
    Cut(usize, usize),
    Heal,
    /// Stops the clock, so that messages stay in flight until they are delivered explicitly.
    Hold,
    /// Restarts the clock after [`Hold`](Self::Hold).
    Flow,
    SplitVote,
    /// Sets the loss and duplication rates, in percent.
    Network(u8, u8),
    MaxEntries(usize),
    NoOp(bool),
    /// Reads from the leader.
    Read,
    /// Sends a read to a server, which need not be the leader.
    ReadFrom(usize),
    /// Sends a read to a server, which serves the read itself even if it is a follower.
    FollowerRead(usize),
    /// Adds a voter. This can be a new server or an existing server that is not yet a voter.
    Add(usize),
    /// Removes a voter.
    Remove(usize),
    /// Replaces the voters with the servers in this bitmask. The mask can select any existing
    /// server and one new server. Other bits are ignored.
    Members(u16),
    /// Adds, removes, promotes or demotes a learner.
    Learner(usize),
    Snapshot(usize),
    /// Transfers leadership.
    Transfer(usize),
    PreVote(bool),
    CheckQuorum(bool),
    LeaderStickiness(bool),
    /// Sets whether a rejection moves `nextIndex` back by a whole term instead of by one entry.
    BackUpByTerms(bool),
    /// Sets the pipeline depth.
    Pipeline(usize),
    /// Sets whether to use single-server membership changes instead of joint consensus.
    SingleServerChanges(bool),
    /// Sets the number of applied entries that triggers a snapshot. `None` disables automatic
    /// snapshots.
    SnapshotAt(Option<usize>),
    SnapshotChunk(usize),
    ClientRetry(Option<Micros>),
    /// Sets the write latency of all disks.
    Disk(Option<(Micros, Micros)>),
    FinishWrite(usize),
    FailWrite(usize),
    /// Drops every message in flight.
    DropAll,
    /// Cancels a membership change whose new servers are still catching up.
    CancelChange,
    Lease(bool),
    /// Sets the write latency of one server's disk.
    DiskOf(usize, Option<(Micros, Micros)>),
    /// Sets the minimum election timeout to this value and the maximum to twice this value.
    ElectionTimeout(Micros),
}

/// A cluster's settings and the actions to run on it.
#[derive(Clone, Debug)]
pub struct Schedule {
    pub settings: Settings,
    pub actions: Vec<RandomAction>,
}

/// Generates schedules with a broad mix of actions. The number of actions in each schedule is drawn
/// from the range `actions`.
pub fn schedules(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    (any_settings(), vec(any_action(), actions))
        .prop_map(|(settings, actions)| Schedule { settings, actions })
}

/// Generates schedules in which leaders are replaced before their entries are fully replicated, as
/// in Figure 8 of the Raft paper. Logs diverge, which puts committed entries at risk.
pub fn leader_churn(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let action = prop_oneof![
        6 => Just(RandomAction::Request),
        6 => (0..60_000_u64).prop_map(RandomAction::Run),
        2 => (200_000..500_000_u64).prop_map(RandomAction::Run),
        2 => Just(RandomAction::CrashLeader),
        4 => (0..1_000_usize).prop_map(RandomAction::Restart),
        1 => prop::array::uniform9(0..2_u8).prop_map(RandomAction::Split),
        1 => Just(RandomAction::Heal),
    ];
    let settings = (any_settings(), 3..=5_usize, 1..=2_usize);
    let settings = settings.prop_map(|(settings, servers, max_entries)| Settings {
        servers,
        raft: Config { max_entries, no_op: false, pre_vote: false, ..settings.raft },
        loss_percent: settings.loss_percent / 2,
        ..settings
    });
    (settings, vec(action, actions)).prop_map(|(settings, actions)| Schedule { settings, actions })
}

/// Generates schedules in which clients read from all servers while leaders crash or are
/// partitioned.
pub fn concurrent_reads(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let action = prop_oneof![
        4 => Just(RandomAction::Request),
        2 => Just(RandomAction::Read),
        4 => number().prop_map(RandomAction::ReadFrom),
        6 => number().prop_map(RandomAction::FollowerRead),
        6 => (0..60_000_u64).prop_map(RandomAction::Run),
        2 => (200_000..500_000_u64).prop_map(RandomAction::Run),
        1 => Just(RandomAction::CrashLeader),
        2 => number().prop_map(RandomAction::Crash),
        4 => number().prop_map(RandomAction::Restart),
        2 => prop::array::uniform9(0..2_u8).prop_map(RandomAction::Split),
        1 => Just(RandomAction::Heal),
        1 => number().prop_map(RandomAction::Transfer),
    ];
    let settings = (any_settings(), 3..=5_usize);
    let settings = settings.prop_map(|(settings, servers)| Settings {
        servers,
        loss_percent: settings.loss_percent / 4,
        ..settings
    });
    (settings, vec(action, actions)).prop_map(|(settings, actions)| Schedule { settings, actions })
}

/// Generates schedules with slow and failing disk writes and frequent crashes.
pub fn slow_disks(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let latency_ranges = prop_oneof![Just((0, 0)), Just((5_000, 10_000)), Just((0, 60_000))];
    let disk = prop::option::weighted(0.8, latency_ranges);
    let action = prop_oneof![
        30 => any_action(),
        4 => number().prop_map(RandomAction::Crash),
        2 => Just(RandomAction::CrashLeader),
        6 => number().prop_map(RandomAction::Restart),
        2 => number().prop_map(RandomAction::FinishWrite),
        1 => number().prop_map(RandomAction::FailWrite),
        1 => disk.clone().prop_map(RandomAction::Disk),
    ];
    let settings = (any_settings(), disk);
    let settings = settings.prop_map(|(settings, disk_us)| Settings { disk_us, ..settings });
    (settings, vec(action, actions)).prop_map(|(settings, actions)| Schedule { settings, actions })
}

/// Generates schedules in which candidates compete, and voters crash between two vote requests.
pub fn contested_elections(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let action = prop_oneof![
        6 => number().prop_map(RandomAction::Timeout),
        8 => (1..=12_u8).prop_map(RandomAction::Steps),
        3 => number().prop_map(RandomAction::Deliver),
        1 => number().prop_map(RandomAction::Duplicate),
        2 => number().prop_map(RandomAction::Crash),
        3 => number().prop_map(RandomAction::Restart),
        2 => Just(RandomAction::Request),
        1 => (0..30_000_u64).prop_map(RandomAction::Run),
    ];
    let settings = (any_settings(), 2..=5_usize);
    let settings = settings.prop_map(|(settings, servers)| Settings {
        servers,
        raft: Config { pre_vote: false, ..settings.raft },
        loss_percent: 0,
        ..settings
    });
    (settings, vec(action, actions)).prop_map(|(settings, actions)| Schedule { settings, actions })
}

/// Generates schedules with repeated membership changes, a lossy network and crashing leaders.
pub fn membership_changes(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let action = prop_oneof![
        4 => Just(RandomAction::Request),
        1 => Just(RandomAction::Read),
        6 => (0..80_000_u64).prop_map(RandomAction::Run),
        2 => (200_000..600_000_u64).prop_map(RandomAction::Run),
        3 => number().prop_map(RandomAction::Add),
        2 => number().prop_map(RandomAction::Remove),
        2 => any::<u16>().prop_map(RandomAction::Members),
        1 => Just(RandomAction::CrashLeader),
        1 => number().prop_map(RandomAction::Crash),
        5 => number().prop_map(RandomAction::Restart),
        1 => prop::array::uniform9(0..2_u8).prop_map(RandomAction::Split),
        2 => Just(RandomAction::Heal),
        1 => number().prop_map(RandomAction::Transfer),
    ];
    let settings = (any_settings(), 1..=5_usize).prop_map(|(settings, servers)| Settings {
        servers,
        loss_percent: settings.loss_percent / 2,
        ..settings
    });
    (settings, vec(action, actions)).prop_map(|(settings, actions)| Schedule { settings, actions })
}

/// Generates schedules like those of `membership_changes`, but also adds, promotes and demotes
/// learners (dissertation §4.2.1).
pub fn learner_changes(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let with_learners = |action: RandomAction| match action {
        RandomAction::Members(bits) => RandomAction::Learner(usize::from(bits)),
        RandomAction::Remove(number) => RandomAction::Learner(number),
        other => other,
    };
    membership_changes(actions).prop_map(move |Schedule { settings, actions }| Schedule {
        settings,
        actions: actions.into_iter().map(with_learners).collect(),
    })
}

/// Generates schedules like those of `membership_changes`, but mostly with single-server changes
/// (dissertation §4.1). Frequent partitions keep leaders from seeing each other's changes.
pub fn one_server_changes(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let single_server = |action: RandomAction| match action {
        RandomAction::Members(bits) => {
            RandomAction::Split(std::array::from_fn(|slot| (bits >> slot & 1) as u8))
        }
        RandomAction::Transfer(number) => RandomAction::SingleServerChanges(number % 4 > 0),
        other => other,
    };
    (membership_changes(actions), 3..=5_usize).prop_map(
        move |(Schedule { settings, actions }, servers)| Schedule {
            settings: Settings {
                servers,
                raft: Config { single_server_changes: true, ..settings.raft },
                ..settings
            },
            actions: actions.into_iter().map(single_server).collect(),
        },
    )
}

/// Generates schedules in which crashed servers need snapshots to catch up over a lossy network.
pub fn snapshot_transfers(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let action = prop_oneof![
        8 => Just(RandomAction::Request),
        6 => (0..80_000_u64).prop_map(RandomAction::Run),
        2 => (200_000..500_000_u64).prop_map(RandomAction::Run),
        3 => number().prop_map(RandomAction::Snapshot),
        2 => number().prop_map(RandomAction::Crash),
        1 => Just(RandomAction::CrashLeader),
        5 => number().prop_map(RandomAction::Restart),
        2 => number().prop_map(RandomAction::Duplicate),
        1 => prop::array::uniform9(0..2_u8).prop_map(RandomAction::Split),
        2 => Just(RandomAction::Heal),
        1 => number().prop_map(RandomAction::Add),
    ];
    let settings = (any_settings(), 2..=5_usize, 1..=3_usize, 1..=6_usize);
    let settings = settings.prop_map(|(settings, servers, snapshot_chunk, length)| Settings {
        servers,
        raft: Config {
            snapshot_chunk,
            snapshot_at: (length < 6).then_some(length),
            ..settings.raft
        },
        ..settings
    });
    (settings, vec(action, actions)).prop_map(|(settings, actions)| Schedule { settings, actions })
}

/// Generates schedules that combine every optional feature with every kind of fault.
pub fn all_features(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let action = prop_oneof![
        20 => any_action(),
        8 => Just(RandomAction::Request),
        6 => (0..120_000_u64).prop_map(RandomAction::Run),
        3 => number().prop_map(RandomAction::Add),
        2 => number().prop_map(RandomAction::Remove),
        2 => Just(RandomAction::CancelChange),
        3 => number().prop_map(RandomAction::Learner),
        2 => Just(RandomAction::DropAll),
        1 => (number(), prop::option::of(Just((20_000, 40_000))))
            .prop_map(|(server, latency)| RandomAction::DiskOf(server, latency)),
        1 => number().prop_map(RandomAction::FollowerRead),
        1 => number().prop_map(RandomAction::FailWrite),
        2 => number().prop_map(RandomAction::Restart),
        2 => Just(RandomAction::Heal),
    ];
    let disk = prop::option::weighted(0.3, Just((1_000, 10_000)));
    (any_settings(), 1..=4_usize, 1..=4_usize, any::<[bool; 3]>(), disk, vec(action, actions))
        .prop_map(|(settings, servers, pipeline, switches, disk_us, actions)| {
            let [back_up_by_terms, single_server_changes, lease] = switches;
            let raft = Config {
                pipeline,
                back_up_by_terms,
                single_server_changes,
                lease,
                ..settings.raft
            };
            Schedule { settings: Settings { servers, raft, disk_us, ..settings }, actions }
        })
}

/// Generates schedules in which an operator starts elections and changes timers and election
/// timeouts while leaders hold leases.
pub fn lease_hazards(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let number = || 0..1_000_usize;
    let action = prop_oneof![
        8 => Just(RandomAction::Request),
        12 => number().prop_map(RandomAction::ReadFrom),
        14 => (1..=12_u8).prop_map(RandomAction::Steps),
        2 => (0..400_000_u64).prop_map(RandomAction::Run),
        4 => number().prop_map(RandomAction::Timeout),
        2 => (number(), 0..20_000_u64)
            .prop_map(|(server, in_us)| RandomAction::SetTimer(server, in_us)),
        4 => prop::array::uniform9(0..2_u8).prop_map(RandomAction::Split),
        1 => Just(RandomAction::Heal),
        1 => Just(RandomAction::SplitVote),
        1 => number().prop_map(RandomAction::Transfer),
        1 => prop::bool::weighted(0.8).prop_map(RandomAction::Lease),
        1 => (100_000..600_000_u64).prop_map(RandomAction::ElectionTimeout),
    ];
    (any_settings(), vec(action, actions)).prop_map(|(settings, actions)| {
        let raft = Config { lease: true, no_op: true, ..settings.raft };
        let settings = Settings { servers: 3, seed: settings.seed, raft, ..Settings::default() };
        Schedule { settings, actions }
    })
}

/// Generates settings under which elections can succeed.
fn any_settings() -> impl Strategy<Value = Settings> {
    let raft = (1..=5_usize, any::<bool>(), 20_000..80_000_u64, 10_000..100_000_u64);
    let raft = raft.prop_map(|(max_entries, no_op, heartbeat_us, retry_us)| {
        let max_entries = if max_entries == 5 { 100 } else { max_entries };
        Config { max_entries, no_op, heartbeat_us, retry_us, ..Config::default() }
    });
    let latencies = prop_oneof![
        2 => Just((10_000, 15_000)),
        1 => Just((0, 0)),
        2 => Just((0, 80_000)),
        1 => Just((5_000, 200_000)),
    ];
    let network = (latencies, 0..=25_u8, 0..=25_u8);
    let extensions = (any::<bool>(), any::<bool>(), snapshot_at(), 1..=4_usize, client_retry());
    (1..=MAX_SERVERS, any::<u64>(), raft, network, extensions).prop_map(
        |(servers, seed, raft, network, extensions)| {
            let ((latency_min_us, latency_max_us), loss_percent, duplication_percent) = network;
            let (pre_vote, check_quorum, snapshot_at, snapshot_chunk, client_retry_us) = extensions;
            Settings {
                servers,
                seed,
                raft: Config { pre_vote, check_quorum, snapshot_at, snapshot_chunk, ..raft },
                latency_min_us,
                latency_max_us,
                loss_percent,
                duplication_percent,
                client_retry_us,
                ..Settings::default()
            }
        },
    )
}

fn snapshot_at() -> impl Strategy<Value = Option<usize>> {
    prop_oneof![2 => Just(None), 1 => (1..=8_usize).prop_map(Some)]
}

fn client_retry() -> impl Strategy<Value = Option<Micros>> {
    prop_oneof![1 => Just(None), 1 => (30_000..600_000_u64).prop_map(Some)]
}

fn any_action() -> impl Strategy<Value = RandomAction> {
    let number = || 0..1_000_usize;
    prop_oneof![
        30 => (1..=40_u8).prop_map(RandomAction::Steps),
        8 => (0..400_000_u64).prop_map(RandomAction::Run),
        4 => number().prop_map(RandomAction::Timeout),
        1 => (number(), 0..300_000_u64)
            .prop_map(|(server, in_us)| RandomAction::SetTimer(server, in_us)),
        2 => number().prop_map(RandomAction::Heartbeat),
        16 => Just(RandomAction::Request),
        4 => number().prop_map(RandomAction::RequestTo),
        8 => number().prop_map(RandomAction::Deliver),
        3 => number().prop_map(RandomAction::Drop),
        3 => number().prop_map(RandomAction::Duplicate),
        3 => number().prop_map(RandomAction::Crash),
        6 => number().prop_map(RandomAction::Restart),
        3 => number().prop_map(RandomAction::Pause),
        6 => number().prop_map(RandomAction::Resume),
        2 => prop::array::uniform9(0..3_u8).prop_map(RandomAction::Split),
        2 => (number(), number()).prop_map(|(from, to)| RandomAction::Cut(from, to)),
        3 => Just(RandomAction::Heal),
        1 => Just(RandomAction::Hold),
        2 => Just(RandomAction::Flow),
        1 => Just(RandomAction::SplitVote),
        1 => (0..=40_u8, 0..=40_u8).prop_map(|(loss, copies)| RandomAction::Network(loss, copies)),
        1 => (1..=3_usize).prop_map(RandomAction::MaxEntries),
        1 => any::<bool>().prop_map(RandomAction::NoOp),
        3 => Just(RandomAction::Read),
        1 => number().prop_map(RandomAction::ReadFrom),
        2 => number().prop_map(RandomAction::Add),
        2 => number().prop_map(RandomAction::Remove),
        1 => any::<u16>().prop_map(RandomAction::Members),
        2 => number().prop_map(RandomAction::Snapshot),
        2 => number().prop_map(RandomAction::Transfer),
        1 => any::<bool>().prop_map(RandomAction::PreVote),
        1 => any::<bool>().prop_map(RandomAction::CheckQuorum),
        1 => any::<bool>().prop_map(RandomAction::LeaderStickiness),
        1 => any::<bool>().prop_map(RandomAction::BackUpByTerms),
        1 => (1..=5_usize).prop_map(RandomAction::Pipeline),
        1 => any::<bool>().prop_map(RandomAction::SingleServerChanges),
        1 => snapshot_at().prop_map(RandomAction::SnapshotAt),
        1 => (1..=4_usize).prop_map(RandomAction::SnapshotChunk),
        1 => client_retry().prop_map(RandomAction::ClientRetry),
    ]
}

impl Schedule {
    /// Creates the cluster in its initial state.
    pub fn cluster(&self) -> Cluster {
        Cluster::new(self.settings).expect("the settings are valid")
    }
}

impl RandomAction {
    /// Returns whether the action uses only the basic algorithm from Figure 2 of the Raft paper.
    pub fn is_in_figure_2(&self) -> bool {
        !matches!(
            self,
            Self::Read
                | Self::ReadFrom(_)
                | Self::FollowerRead(_)
                | Self::Add(_)
                | Self::Remove(_)
                | Self::Members(_)
                | Self::Learner(_)
                | Self::Snapshot(_)
                | Self::Transfer(_)
                | Self::PreVote(_)
                | Self::CheckQuorum(_)
                | Self::LeaderStickiness(_)
                | Self::BackUpByTerms(_)
                | Self::Pipeline(_)
                | Self::SingleServerChanges(_)
                | Self::SnapshotAt(_)
                | Self::SnapshotChunk(_)
                | Self::ClientRetry(_)
                | Self::Disk(_)
                | Self::FinishWrite(_)
                | Self::FailWrite(_)
                | Self::CancelChange
                | Self::Lease(_)
                | Self::DiskOf(..)
        )
    }

    /// Applies the action's commands one at a time, skipping rejected ones. After each command,
    /// calls `after` with the cluster and that command's events.
    pub fn apply(
        &self,
        cluster: &mut Cluster,
        events: &mut Vec<Event>,
        after: &mut impl FnMut(&Cluster, &[Event]),
    ) {
        let mut apply = |cluster: &mut Cluster, command: &Command| {
            let before = events.len();
            let is_accepted = cluster.apply(command, events).is_ok();
            after(cluster, &events[before..]);
            is_accepted
        };
        match *self {
            Self::Steps(count) => {
                for _ in 0..count {
                    apply(cluster, &Command::Step);
                }
            }
            Self::Run(span_us) => {
                let until = cluster.now() + span_us;
                while cluster.next().is_some_and(|(at, _)| at <= until)
                    && apply(cluster, &Command::Step)
                {}
                apply(cluster, &Command::Run(until.max(cluster.now())));
            }
            _ => {
                for command in self.commands(cluster) {
                    apply(cluster, &command);
                }
            }
        }
    }

    /// Returns the commands that this action expands to in the cluster's current state.
    pub fn commands(&self, cluster: &Cluster) -> Vec<Command> {
        match *self {
            Self::Steps(count) => vec![Command::Step; usize::from(count)],
            Self::Run(span_us) => {
                let (mut preview, until) = (cluster.clone(), cluster.now() + span_us);
                let mut commands = Vec::new();
                while preview.next().is_some_and(|(at, _)| at <= until)
                    && preview.apply(&Command::Step, &mut Vec::new()).is_ok()
                {
                    commands.push(Command::Step);
                }
                let is_clock_running = preview.mode() == Mode::Flow;
                commands.extend(is_clock_running.then(|| Command::Run(until.max(preview.now()))));
                commands
            }
            Self::DropAll => {
                cluster.network().envelopes().iter().map(|it| Command::Drop(it.id)).collect()
            }
            _ => self.command(cluster).into_iter().collect(),
        }
    }

    /// Returns the single command that this action maps to. Returns `None` if the action expands to
    /// several commands or has no target, such as a delivery with no message in flight.
    pub fn command(&self, cluster: &Cluster) -> Option<Command> {
        let server = |number: usize| s(1 + number % cluster.nodes().len());
        let message = |number: usize| {
            let messages = cluster.network().envelopes();
            (!messages.is_empty()).then(|| messages[number % messages.len()].id)
        };
        let settings = *cluster.settings();
        if let Some(raft) = self.config(settings.raft) {
            return Some(Command::set(Settings { raft, ..settings }));
        }
        let command = match *self {
            Self::Timeout(number) => Command::Timeout(server(number)),
            Self::SetTimer(number, in_us) => Command::SetTimer(server(number), in_us),
            Self::Heartbeat(number) => Command::Heartbeat(server(number)),
            Self::Request => Command::Request(None, next_value(cluster)),
            Self::RequestTo(number) => Command::Request(Some(server(number)), next_value(cluster)),
            Self::Deliver(number) => Command::Deliver(message(number)?),
            Self::Drop(number) => Command::Drop(message(number)?),
            Self::Duplicate(number) => Command::Duplicate(message(number)?),
            Self::Crash(number) => Command::Crash(server(number)),
            Self::CrashLeader => Command::Crash(cluster.leader()?),
            Self::Restart(number) => Command::Restart(server(number)),
            Self::Pause(number) => Command::Pause(server(number)),
            Self::Resume(number) => Command::Resume(server(number)),
            Self::Split(sides) => Command::Split(split(&sides, cluster.servers())),
            Self::Cut(from, to) => Command::Cut(server(from), server(to)),
            Self::Heal => Command::Heal,
            Self::Hold => Command::Hold,
            Self::Flow => Command::Flow,
            Self::SplitVote => Command::SplitVote,
            Self::Network(loss_percent, duplication_percent) => {
                Command::set(Settings { loss_percent, duplication_percent, ..settings })
            }
            Self::Read => Command::Read(None),
            Self::ReadFrom(number) => Command::Read(Some(server(number))),
            Self::FollowerRead(number) => Command::FollowerRead(server(number)),
            Self::Add(number) => {
                let new = server_to_add(cluster, number)?;
                Command::ChangeMembers(members(cluster).union(ServerSet::from_iter([new])))
            }
            Self::Remove(number) => {
                let voters = members(cluster);
                let removed = voters.iter().nth(number % voters.len().max(1))?;
                Command::ChangeMembers(voters.without(removed))
            }
            Self::Members(bits) => {
                let known = ServerSet::first(cluster.nodes().len() + 1);
                let is_selected = |server: &ServerId| bits & (1 << server.slot()) != 0;
                Command::ChangeMembers(known.iter().filter(is_selected).collect())
            }
            Self::DiskOf(number, latency) => Command::SetDisk(server(number), latency),
            Self::CancelChange => Command::ChangeMembers(members(cluster)),
            Self::Learner(number) => learner_change(cluster, number)?,
            Self::Snapshot(number) => Command::TakeSnapshot(server(number)),
            Self::Transfer(number) => Command::Transfer(cluster.leader()?, server(number)),
            Self::ClientRetry(client_retry_us) => {
                Command::set(Settings { client_retry_us, ..settings })
            }
            Self::Disk(disk_us) => Command::set(Settings { disk_us, ..settings }),
            Self::FinishWrite(number) => Command::FinishWrite(server(number)),
            Self::FailWrite(number) => Command::FailWrite(server(number)),
            _ => return None,
        };
        Some(command)
    }

    /// Returns a copy of `raft` with the option that this action sets. Returns `None` if the action
    /// does not set a Raft option.
    fn config(&self, raft: Config) -> Option<Config> {
        Some(match *self {
            Self::MaxEntries(max_entries) => Config { max_entries, ..raft },
            Self::Lease(lease) => Config { lease, ..raft },
            Self::ElectionTimeout(min) => {
                Config { election_timeout_min_us: min, election_timeout_max_us: 2 * min, ..raft }
            }
            Self::NoOp(no_op) => Config { no_op, ..raft },
            Self::PreVote(pre_vote) => Config { pre_vote, ..raft },
            Self::CheckQuorum(check_quorum) => Config { check_quorum, ..raft },
            Self::BackUpByTerms(back_up_by_terms) => Config { back_up_by_terms, ..raft },
            Self::Pipeline(pipeline) => Config { pipeline, ..raft },
            Self::SingleServerChanges(on) => Config { single_server_changes: on, ..raft },
            Self::LeaderStickiness(leader_stickiness) => Config { leader_stickiness, ..raft },
            Self::SnapshotAt(snapshot_at) => Config { snapshot_at, ..raft },
            Self::SnapshotChunk(snapshot_chunk) => Config { snapshot_chunk, ..raft },
            _ => return None,
        })
    }
}

/// Returns the current voters. During joint consensus, these are the voters of C-new.
fn members(cluster: &Cluster) -> ServerSet {
    let configuration = cluster.configuration();
    configuration.new_members().unwrap_or(configuration.old())
}

/// Picks a server to add as a voter. Two times out of three, we prefer a brand-new server. The rest
/// of the time, we prefer an existing server that is not a voter.
fn server_to_add(cluster: &Cluster, number: usize) -> Option<ServerId> {
    let non_voters: Vec<ServerId> = cluster.servers().difference(members(cluster)).iter().collect();
    let new = ServerId::new(cluster.nodes().len() + 1);
    let old = non_voters.get(number % non_voters.len().max(1)).copied();
    if number.is_multiple_of(3) { old.or(new) } else { new.or(old) }
}

/// Picks a learner change (add, remove, promote or demote) and the server it applies to. The server
/// is either an existing one or the next one to be created.
fn learner_change(cluster: &Cluster, number: usize) -> Option<Command> {
    let change = LearnerChange::ALL[number % LearnerChange::ALL.len()];
    let server = number / LearnerChange::ALL.len() % (cluster.nodes().len() + 1);
    Some(Command::ChangeLearner(change, ServerId::new(server + 1)?))
}

/// Returns a unique value, so that diverging logs are distinguishable.
fn next_value(cluster: &Cluster) -> raft::Value {
    value(&format!("v{}", cluster.steps()))
}

/// Groups the servers by their side of a partition, and omits empty sides.
fn split(side_of: &[u8], members: ServerSet) -> Vec<ServerSet> {
    let servers_on = |side: u8| {
        let is_on_side = move |server: &ServerId| side_of[server.slot()] == side;
        members.iter().filter(is_on_side).collect::<ServerSet>()
    };
    (0..3).map(servers_on).filter(|side| !side.is_empty()).collect()
}
