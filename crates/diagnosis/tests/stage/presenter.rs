//! A presenter who presses random controls.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, LinkDirections, Preset, TravelAction, UiAction,
};
use cluster::{Cluster, Command, Deviation, Settings};
use raft::{BreakableRule, LearnerChange, ServerId};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use script::switches::Switch;
use test_support::TYPED_VALUES;

/// The first seed whose presenter also uses the server panel, adds servers and tries more settings.
pub const FIRST_EXPERT: u64 = 1_000_000;

pub struct Presenter {
    random: Pcg32,
    is_expert: bool,
}

impl Presenter {
    pub fn new(seed: u64) -> Self {
        Self { random: Pcg32::new(seed, 0), is_expert: seed >= FIRST_EXPERT }
    }

    fn below(&mut self, limit: usize) -> usize {
        self.random.next_u32() as usize % limit
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    /// Opens the page with random settings.
    pub fn open(&mut self) -> AppState {
        let servers = [3, 3, 4, 5, 5, 5, 5, 6, 7, 9][self.below(10)];
        let mut settings =
            Settings { servers, seed: self.random.next_u64(), ..Settings::default() };
        settings.raft.pre_vote = self.one_in(5);
        settings.raft.check_quorum = self.one_in(5);
        settings.raft.no_op = self.one_in(3);
        settings.raft.snapshot_at = self.one_in(8).then_some(2);
        settings.disk_us = self.one_in(8).then_some((1_000, 8_000));
        if self.one_in(6) {
            settings.latency_max_us = settings.latency_min_us;
        }
        if self.is_expert {
            settings.raft.lease = self.one_in(8);
            settings.raft.single_server_changes = self.one_in(8);
            settings.client_retry_us = self.one_in(8).then_some(200_000);
        }
        AppState::new(settings).expect("the settings are valid").after(ClockAction::Animate(false))
    }

    /// Returns how many frames to watch before the next control, and how much virtual time passes in
    /// each of them.
    pub fn watches(&mut self) -> (usize, u64) {
        (self.below(8), [3_000, 12_000, 60_000][self.below(3)])
    }

    /// Returns whether the narration's reading time ends in this frame.
    pub fn finishes_reading(&mut self) -> bool {
        !self.one_in(3)
    }

    /// Returns the command of a button in the Members panel or in a server's panel.
    fn panel_command(&mut self, cluster: &Cluster, server: ServerId) -> Command {
        let next = ServerId::new(cluster.nodes().len() + 1).unwrap_or(server);
        match self.below(6) {
            0 | 1 => Command::ChangeMembers(cluster.members().with(next)),
            2 => Command::ChangeLearner(LearnerChange::Add, next),
            3 => Command::Transfer(cluster.leader().unwrap_or(server), server),
            _ => Command::FollowerRead(server),
        }
    }

    /// Returns the settings after one change in the Settings panel.
    fn changed_settings(&mut self, mut settings: Settings) -> Settings {
        let switch = Switch::ALL[self.below(Switch::ALL.len())];
        match self.below(12) {
            0 => settings.loss_percent = [0, 20, 100][self.below(3)],
            1 => settings.duplication_percent = 30,
            2 => (settings.latency_min_us, settings.latency_max_us) = (200_000, 250_000),
            3 => (settings.raft.snapshot_at, settings.raft.snapshot_chunk) = (Some(2), 1),
            _ => {
                let value = switch.value(&settings).is_none().then_some(switch.range().0);
                return switch.set(&settings, value);
            }
        }
        settings
    }

    /// Works like [`Self::presses`], but also damages disks, changes the settings, gives wrong answers
    /// in a server's seat, and toggles the rule with the number `rule`, if there is one.
    pub fn presses_anything(&mut self, state: &AppState, rule: u64) -> Vec<Action> {
        let cluster = state.cluster();
        let server =
            ServerId::new(self.below(cluster.nodes().len()) + 1).expect("the server exists");
        let rule = BreakableRule::ALL.get(rule as usize % (2 * BreakableRule::ALL.len()));
        let copy = cluster.network().envelopes().first().map(|envelope| envelope.message.clone());
        let command = match (self.below(40), rule, copy) {
            (nth, Some(rule), _)
                if nth == 0 || (nth < 30 && cluster.settings().raft.broken.is_empty()) =>
            {
                return vec![ClusterAction::ToggleRule(*rule).into()];
            }
            (1..=4, ..) => Command::set(self.changed_settings(*cluster.settings())),
            (5, ..) => Command::Wipe(server),
            (6, ..) => Command::FailWrite(server),
            (7, ..) => Command::TakeSnapshot(server),
            (8, ..) => Command::Heartbeat(server),
            (9, ..) => Command::SetTimer(server, 5_000),
            (10, ..) => Command::SetDisk(server, self.one_in(2).then_some((5_000, 40_000))),
            (11, ..) => Command::Deviate(
                server,
                [Deviation::Yes, Deviation::No, Deviation::Silence][self.below(3)],
            ),
            (12, None, Some(message)) => {
                Command::Forge(server, cluster.leader().unwrap_or(server), message)
            }
            (13..=16, ..) => return vec![ClusterAction::Request(None).into()],
            _ => return self.presses(state),
        };
        vec![ClusterAction::Execute(command).into()]
    }

    /// Returns the clicks for one use of a control. In half of the runs, a request has a typed value.
    pub fn presses(&mut self, state: &AppState) -> Vec<Action> {
        let mut actions = self.clicks(state);
        let seed = state.cluster().settings().seed;
        let is_request = matches!(actions.last(), Some(Action::Cluster(ClusterAction::Request(_))));
        if is_request && seed.is_multiple_of(2) {
            let nth = seed.wrapping_add(state.position()) as usize % TYPED_VALUES.len();
            actions.insert(0, UiAction::SetRequestValue(TYPED_VALUES[nth].to_owned()).into());
        }
        actions
    }

    fn clicks(&mut self, state: &AppState) -> Vec<Action> {
        let cluster = state.cluster();
        let count = cluster.nodes().len();
        let [one, other] = [0; 2].map(|_| ServerId::new(self.below(count) + 1).expect("it exists"));
        let in_flight = cluster.network().envelopes();
        let message = in_flight.get(self.below(in_flight.len().max(1))).map(|it| it.id);
        let execute = |command| vec![ClusterAction::Execute(command).into()];
        let stopped = cluster.nodes().iter().find(|node| !node.is_up());
        if self.is_expert && self.one_in(6) {
            return execute(self.panel_command(cluster, one));
        }
        match self.below(38) {
            0..=3 if !state.is_playing() => vec![ClockAction::PlayPause.into()],
            0..=5 => vec![ClockAction::Step.into(); 1 + self.below(16)],
            6 => vec![ClockAction::PlayPause.into()],
            7 => vec![ClockAction::ToggleHold.into()],
            8 => vec![TravelAction::Back.into(); 1 + self.below(3)],
            9 => vec![TravelAction::Undo.into()],
            10 => vec![TravelAction::Undo.into(), TravelAction::Redo.into()],
            11 => vec![TravelAction::Seek(self.below(state.position() as usize + 9) as u64).into()],
            12 | 13 => vec![ClusterAction::CrashLeader.into()],
            14 => execute(Command::Crash(one)),
            15 => execute(Command::Pause(one)),
            16 | 17 => stopped.map_or(Vec::new(), |node| match node.is_paused() {
                true => execute(Command::Resume(node.id())),
                false => execute(Command::Restart(node.id())),
            }),
            18 | 19 => {
                vec![ClusterAction::SplitPreset(Preset::ALL[self.below(3)]).into()]
            }
            20 => {
                let clicks = cluster.servers().iter().flat_map(|id| vec![id; self.below(3)]);
                let clicks = clicks.map(|id| UiAction::NextSide(id).into());
                clicks.chain([ClusterAction::SplitAsPrepared.into()]).collect()
            }
            21 | 22 => {
                let directions = [LinkDirections::One, LinkDirections::Both][self.below(2)];
                vec![ClusterAction::ToggleLink(one, other, directions).into()]
            }
            23 | 24 => execute(Command::Heal),
            25 | 26 => execute(Command::SplitVote),
            27 | 28 => vec![ClusterAction::Request(self.one_in(3).then_some(one)).into()],
            29 => execute(Command::Timeout(one)),
            30 => message.map_or(Vec::new(), |id| match self.below(3) {
                0 => vec![ClusterAction::Deliver(id).into()],
                1 => execute(Command::Drop(id)),
                _ => execute(Command::Duplicate(id)),
            }),
            31 => {
                let toggles = [one, other].map(|id| UiAction::ToggleMember(id).into());
                toggles.into_iter().chain([ClusterAction::ChangeMembers.into()]).collect()
            }
            32 => execute(Command::ChangeLearner(LearnerChange::ALL[self.below(4)], one)),
            33..=36 => {
                let control = match cluster.network().is_whole() {
                    true => ClusterAction::SplitPreset(Preset::LeaderInMinority),
                    false => ClusterAction::Execute(Command::Heal),
                };
                vec![control.into(), ClusterAction::Request(None).into()]
            }
            _ => vec![ClusterAction::Read(None).into()],
        }
    }
}
