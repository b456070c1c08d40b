//! Tests of the Auto playback speed, which slows down for notable messages and fast-forwards
//! through idle time. They measure real time by simulating the page's frame loop.

use std::collections::BTreeMap;
use std::rc::Rc;

use app_state::{
    Action, ClockAction, ClusterAction, FrameClock, Notice, Pace, Preset, READING_MS, ReadingTimer,
    RunAction, Speed, TravelAction, Unattainable,
};
use cluster::{Cluster, Command, Settings};
use diagnosis::Report;
use raft::{Micros, Server, Term};
use test_support::cases::seeds;

use super::page::TestApp;

/// The real time between two frames, in microseconds.
const FRAME_US: Micros = 16_667;

const SECOND_US: Micros = 1_000_000;

/// The real time that a commit right after a partition adds, because both are read before the clock
/// fast-forwards.
const COMMIT_US: Micros = 4 * SECOND_US;

/// An app with the page's frame loop.
struct Player {
    app: TestApp,
    /// The real time so far.
    real_us: Micros,
    /// The real time during which the fast-forward indicator was shown.
    fast_forward_us: Micros,
    frames: FrameClock,
    /// The real time of the latest frame.
    at_ms: f64,
    /// The virtual time on screen.
    clock: f64,
}

impl Player {
    /// Creates a running cluster that has settled on a leader.
    fn with_leader(servers: usize, seed: u64) -> Self {
        let mut app = TestApp::with_settings(Settings { servers, seed, ..Settings::default() });
        while app.cluster().leader().is_none() {
            app.advance_clock(50_000);
        }
        // The seed also varies the time since the last heartbeat.
        app.advance_clock(100_000 + seed * 7_919 % 50_000);
        // The election has been read about.
        (0..2).for_each(|_| app.apply(ClockAction::FinishReading));
        Self {
            app,
            real_us: 0,
            fast_forward_us: 0,
            frames: FrameClock::default(),
            at_ms: 0.0,
            clock: 0.0,
        }
    }

    fn frame(&mut self) {
        if self.app.0.pace().is_fast_forward {
            self.fast_forward_us += FRAME_US;
        }
        self.real_us += FRAME_US;
        self.at_ms += FRAME_US as f64 / 1_000.0;
        let frame = self.frames.frame(&self.app.0, self.clock, self.at_ms);
        self.clock = frame.clock;
        frame.actions.into_iter().for_each(|action| self.app.try_apply(action));
        self.app.try_apply(ClockAction::Tick(self.clock as Micros));
    }

    /// Plays until a condition holds. Returns the real time that this took, and how much of that
    /// time was spent fast-forwarding.
    fn play_until(&mut self, condition: impl Fn(&Cluster) -> bool) -> (Micros, Micros) {
        (self.real_us, self.fast_forward_us) = (0, 0);
        while !condition(self.app.cluster()) {
            self.frame();
            assert!(self.real_us < 120 * SECOND_US, "the condition never held");
        }
        (self.real_us, self.fast_forward_us)
    }

    /// Plays for a span of virtual time. Returns the same as `play_until`.
    fn play_for(&mut self, span_us: Micros) -> (Micros, Micros) {
        let end = self.app.cluster().now() + span_us;
        self.play_until(|cluster| cluster.now() >= end)
    }
}

fn newest_term(cluster: &Cluster) -> Term {
    cluster.nodes().iter().map(|node| node.persistent().current_term).max().unwrap_or(0)
}

/// Asserts that the first election after `fault` starts within four seconds of real time. In some
/// runs, a client request was sent up to one round trip before the fault. If the leader still commits
/// that request, the wait may be longer by `commit_us`.
fn assert_election_starts_soon(commit_us: Micros, fault: impl Fn(&Cluster) -> ClusterAction) {
    let mut longest = [(0, 0, 0); 2];
    // Fixed seeds: the times are those of a typical run.
    let runs = |servers| (1..=60).enumerate().map(move |(nth, seed)| (servers, seed, nth >= 20));
    for (servers, seed, has_request) in [3, 5, 7, 9].into_iter().flat_map(runs) {
        let mut player = Player::with_leader(servers, seed);
        if has_request {
            player.app.apply(ClusterAction::Request(None));
            player.app.advance_clock(seed % 8 * 4_000);
        }
        let term = newest_term(player.app.cluster());
        let action = fault(player.app.cluster());
        player.app.apply(action);
        let committed =
            |player: &Player| player.app.cluster().safety().map(|it| it.committed_len());
        let committed_before = committed(&player);
        let (wait, fast_forwarded) = player.play_until(|cluster| newest_term(cluster) > term);
        let reading_us = if committed(&player) > committed_before { commit_us } else { 0 };
        let wait = wait.saturating_sub(reading_us);
        assert!(
            fast_forwarded >= SECOND_US / 2,
            "{servers} servers, seed {seed}: fast-forwarding lasts {fast_forwarded} µs"
        );
        let longest = &mut longest[usize::from(has_request)];
        *longest = (wait, servers, seed).max(*longest);
    }
    println!("the longest wait in µs, servers and seed, without and with a request: {longest:?}");
    assert!(longest.iter().all(|(wait, ..)| *wait <= 4 * SECOND_US), "{longest:?}");
}

#[test]
fn a_timer_fires_within_four_seconds_of_a_leader_crash() {
    assert_election_starts_soon(0, |_| ClusterAction::CrashLeader);
}

#[test]
fn a_timer_fires_within_four_seconds_of_pausing_the_leader() {
    assert_election_starts_soon(0, |cluster| {
        ClusterAction::Execute(Command::Pause(cluster.leader().expect("there is a leader")))
    });
}

#[test]
fn a_timer_fires_within_four_seconds_of_isolating_the_leader_or_eight_after_a_commit() {
    assert_election_starts_soon(COMMIT_US, |_| ClusterAction::SplitPreset(Preset::LeaderAlone));
}

#[test]
fn a_timer_fires_within_four_seconds_of_a_minority_split_or_eight_after_a_commit() {
    assert_election_starts_soon(COMMIT_US, |_| {
        ClusterAction::SplitPreset(Preset::LeaderInMinority)
    });
}

#[test]
fn a_notable_message_is_in_flight_for_about_a_second() {
    // Fixed seeds: the times are those of a typical run.
    for (servers, seed) in [3, 5, 9].into_iter().flat_map(|it| (1..=8).map(move |n| (it, n))) {
        let mut player = Player::with_leader(servers, seed);
        let mut assert_flight = |action: ClusterAction| {
            player.app.apply(action.clone());
            let message = *player.app.in_flight().last().expect("a message was sent");
            (player.real_us, player.fast_forward_us) = (0, 0);
            while player.app.cluster().network().envelope(message).is_some() {
                // Keep the clock from waiting for the narration.
                player.app.apply(ClockAction::FinishReading);
                player.frame();
            }
            let (flight, fast_forwarded) = (player.real_us, player.fast_forward_us);
            assert!(
                (800_000..=1_400_000).contains(&flight) && fast_forwarded == 0,
                "{action:?}: {flight}"
            );
            player.play_for(100_000);
            player.app.cluster().leaders().next().map(Server::peers)
        };
        let followers = assert_flight(ClusterAction::Request(None));
        let follower = followers.and_then(|it| it.iter().next()).expect("there is a follower");
        assert_flight(ClusterAction::Execute(Command::Timeout(follower)));
    }
}

#[test]
fn a_healthy_cluster_is_never_fast_forwarded() {
    for (servers, seed) in (1..=9).flat_map(|it| seeds(1..=3).map(move |seed| (it, seed))) {
        let mut player = Player::with_leader(servers, seed);
        assert_eq!(player.play_for(110_000).1, 0, "{servers} servers, seed {seed}");
        player.app.apply(ClusterAction::Request(None));
        assert_eq!(player.play_for(110_000).1, 0, "{servers} servers, seed {seed}, with a request");
    }
}

#[test]
fn fast_forwarding_ends_once_a_new_leader_is_elected() {
    for fault in [ClusterAction::CrashLeader, ClusterAction::SplitPreset(Preset::LeaderInMinority)]
    {
        // Fixed seeds: the story is that of a typical run.
        for seed in 1..=8 {
            let mut player = Player::with_leader(5, seed);
            let old = player.app.cluster().leader();
            player.app.apply(fault.clone());
            player.play_until(|cluster| cluster.leader().is_some_and(|it| Some(it) != old));
            assert_eq!(player.play_for(150_000).1, 0, "{fault:?}, seed {seed}");
        }
    }
}

#[test]
fn the_speed_never_changes_the_run() {
    let faults: [Action; 4] = [
        ClusterAction::Request(None).into(),
        ClusterAction::SplitPreset(Preset::LeaderInMinority).into(),
        ClusterAction::Execute(Command::Heal).into(),
        ClusterAction::CrashLeader.into(),
    ];
    for seed in seeds(1..=6) {
        let (mut auto, mut fixed) =
            (Player::with_leader(5, seed), Player::with_leader(5, seed).app);
        auto.frames =
            FrameClock::new(ReadingTimer::new(|state| state.position() as u32 % 7 * 1_000));
        fixed.0 = fixed.0.with_slowdown(1);
        for fault in &faults {
            auto.app.try_apply(fault.clone());
            fixed.try_apply(fault.clone());
            auto.play_for(350_000);
            fixed.try_apply(ClockAction::Tick(auto.app.cluster().now()));
            assert_eq!(
                (auto.app.cluster(), auto.app.step_count()),
                (fixed.cluster(), fixed.step_count())
            );
        }
    }
}

#[test]
fn every_turning_point_is_narrated_for_its_reading_time() {
    let controls = [
        ClusterAction::SplitPreset(Preset::LeaderInMinority),
        ClusterAction::Request(None),
        ClusterAction::Execute(Command::Heal),
        ClusterAction::Execute(Command::SplitVote),
    ];
    let usual = [3, 5, 9].into_iter().flat_map(|it| seeds(1..=4).map(move |n| (it, n)));
    // A second server times out in the frame in which the first one's requests can arrive.
    let rare = [(3, 940_388_831), (3, 147_926_636)];
    for (servers, seed) in usual.chain(rare) {
        let mut player = Player::with_leader(servers, seed);
        player.app.apply(ClusterAction::Request(None));
        for control in &controls {
            player.app.apply(control.clone());
            let (start, end) = (player.app.0.position(), player.app.cluster().now() + 600_000);
            // For each step, how long it was narrated, alone or as part of a shared sentence.
            let (mut shown_us, mut shared_with) = (BTreeMap::new(), BTreeMap::new());
            // A caption that has waited for this one appears in the frame after its reading time.
            let is_unread = |player: &Player, shown_us: &BTreeMap<u64, Micros>| {
                player.app.0.report().is_some_and(|report| {
                    shown_us[&report.step.position] < Micros::from(READING_MS) * 1_000 + FRAME_US
                })
            };
            while player.app.cluster().now() < end || is_unread(&player, &shown_us) {
                let from = player.app.0.position();
                player.frame();
                let Some(report) = player.app.0.report() else { continue };
                *shown_us.entry(report.step.position).or_insert(0) += FRAME_US;
                shared_with.extend((from..player.app.0.position()).map(|it| (it, report.clone())));
            }
            let branch = player.app.0.history().branch();
            for step in branch.steps(start..player.app.0.position()) {
                let report = Report::new(&step, &branch.seek(step.position + 1));
                // A defeat is left out while a rival may still win.
                if !report.turning_points.is_empty() && report.is_urgent() {
                    let mut shown = &*shared_with[&step.position];
                    // A close timeout shares the first one's caption. A split vote follows that.
                    if shown.step.position != step.position && shown.covers_timeout(&report) {
                        if report.milestone() != Some(diagnosis::Milestone::SplitVote) {
                            continue;
                        }
                        shown = &report;
                    }
                    // A step that only repeats the caption for another server may be left out.
                    let is_repeat = shown
                        .merged(&report)
                        .is_some_and(|merged| merged.sentences() == shown.sentences());
                    assert!(
                        is_repeat || report.servers.difference(shown.servers).is_empty(),
                        "{servers} servers, seed {seed}: {:?} passes under {:?}",
                        report.turning_points,
                        shown.turning_points
                    );
                    let read_us = shown_us.get(&shown.step.position).copied().unwrap_or(0);
                    let is_read = read_us >= Micros::from(READING_MS) * 1_000;
                    assert!(is_read, "{servers} servers, seed {seed}: {:?}", report.turning_points);
                }
            }
        }
    }
}

#[test]
fn the_presenters_own_action_is_narrated_for_the_reading_time() {
    let controls = [
        ClusterAction::Request(None),
        ClusterAction::CrashLeader,
        ClusterAction::SplitPreset(Preset::LeaderInMinority),
        ClusterAction::Request(None),
        ClusterAction::Execute(Command::Heal),
        ClusterAction::Execute(Command::SplitVote),
    ];
    for seed in seeds(1..=12) {
        let mut player = Player::with_leader(5 + seed as usize % 3, seed);
        for control in &controls {
            player.play_until(|cluster| cluster.leader().is_some());
            player.app.try_apply(control.clone());
            // Messages in flight can rule out a tie, and then the notice says so.
            if player.app.0.ui().notice() == Some(&Notice::Unattainable(Unattainable::NoTie)) {
                break;
            }
            assert_eq!(player.app.0.ui().notice(), None);
            let position = player.app.0.position() - 1;
            player.real_us = 0;
            while player.app.0.report().is_some_and(|report| report.step.position == position) {
                player.frame();
            }
            let is_read = player.real_us >= Micros::from(READING_MS) * 1_000;
            assert!(is_read, "seed {seed}, {control:?}: {} µs", player.real_us);
            player.play_for(seed % 12 * 7_000);
        }
    }
}

#[test]
fn the_clock_slows_down_for_the_narration_instead_of_stopping() {
    let mut slowed = 0;
    for (servers, seed) in [3, 5, 9].into_iter().flat_map(|it| seeds(1..=4).map(move |n| (it, n))) {
        let mut player = Player::with_leader(servers, seed);
        let follower = player.app.cluster().leaders().flat_map(|it| it.peers().iter()).next();
        for control in [
            ClusterAction::Execute(Command::Timeout(follower.expect("there is a follower"))),
            ClusterAction::Request(None),
            ClusterAction::CrashLeader,
        ] {
            player.app.apply(control.clone());
            let end = player.app.cluster().now() + 350_000;
            let mut frozen = 0;
            while player.app.cluster().now() < end {
                let before = player.clock;
                let usual = FRAME_US as f64 / f64::from(player.app.0.pace().slowdown);
                player.frame();
                slowed += usize::from(player.clock - before < usual / 2.0);
                frozen = if player.clock > before { 0 } else { frozen + 1 };
                assert!(frozen <= 2, "{servers} servers, seed {seed}: {control:?}");
            }
        }
    }
    assert!(slowed > 1_000, "{slowed}");
}

fn is_turning_point(report: Option<Rc<Report>>) -> bool {
    report.is_some_and(|report| !report.turning_points.is_empty())
}

#[test]
fn pausing_keeps_the_sentence_and_stepping_shows_the_step() {
    let mut player = Player::with_leader(5, 1);
    player.app.apply(ClusterAction::CrashLeader);
    player.play_until(|cluster| cluster.leader().is_some());
    let (elected, position) = (player.app.0.report(), player.app.0.position());
    player.play_until(|cluster| cluster.steps() > position);
    player.app.apply(ClockAction::PlayPause);
    assert!(is_turning_point(elected.clone()));
    assert_eq!(player.app.0.report(), elected);
    player.app.apply(ClockAction::Step);
    let shown = player.app.0.inspected().map(|report| report.step.clone());
    assert_eq!(shown.as_ref(), player.app.0.timeline().latest());
}

#[test]
fn a_fixed_speed_never_fast_forwards() {
    let mut app = Player::with_leader(5, 1).app;
    app.apply(ClusterAction::CrashLeader);
    app.advance_clock(40_000);
    assert!(app.0.pace().is_fast_forward);
    assert_eq!(app.0.with_slowdown(200).pace(), Pace { slowdown: 200, is_fast_forward: false });
}

#[test]
fn each_press_of_faster_shortens_the_wait_for_a_leader_and_slower_reverses_it() {
    // Fixed seeds: the times are those of a typical run.
    for seed in 1..=6 {
        let waits = [0, 1, 2, 3, 4].map(|presses| {
            let mut player = Player::with_leader(5, seed);
            (0..5).for_each(|_| player.app.apply(ClockAction::Slower));
            (0..presses).for_each(|_| player.app.apply(ClockAction::Faster));
            assert_eq!(player.app.0.playback().speed() == Speed::AUTO, presses == 2);
            player.app.apply(ClusterAction::CrashLeader);
            let (wait, fast_forwarded) = player.play_until(|cluster| cluster.leader().is_some());
            assert!(fast_forwarded > 0, "seed {seed}, {presses} presses");
            wait
        });
        assert!(waits.is_sorted_by(|slow, fast| fast * 3 < slow * 2), "seed {seed}: {waits:?}");
    }
}

/// Pauses, and elects each follower in turn by hand. Returns the position before each election.
fn elect_by_hand(app: &mut TestApp, holds: bool) -> Vec<u64> {
    app.apply(if holds { ClockAction::ToggleHold } else { ClockAction::PlayPause });
    let followers = app.cluster().leaders().next().expect("there is a leader").peers();
    let elect = |follower| {
        let start = app.0.position();
        app.apply(ClusterAction::Execute(Command::Timeout(follower)));
        (0..2).for_each(|_| app.apply(ClusterAction::DeliverAll));
        app.apply(ClusterAction::DropAll);
        assert_eq!(app.cluster().leader(), Some(follower));
        start
    };
    followers.iter().map(elect).collect()
}

#[test]
fn a_demonstration_by_hand_rewinds_by_command_and_replays_at_reading_pace() {
    // Fixed seeds: the counts are those of a typical run.
    for seed in 1..=6 {
        let mut player = Player::with_leader(3 + seed as usize % 3, seed);
        let starts = elect_by_hand(&mut player.app, seed % 2 == 0);
        for start in starts.iter().rev() {
            player.app.apply(TravelAction::Rewind);
            assert_eq!(player.app.0.position(), *start);
        }
        player.app.apply(ClockAction::PlayPause);
        let mut shown_us = BTreeMap::new();
        while !player.app.0.timeline().is_at_end() {
            assert!(player.app.0.is_playing() && !player.app.0.is_clock_running());
            player.frame();
            if is_turning_point(player.app.0.report()) {
                *shown_us.entry(player.app.0.position()).or_insert(0) += FRAME_US;
            }
        }
        let read = shown_us.values().filter(|it| **it >= Micros::from(READING_MS) * 1_000);
        assert!(read.count() >= 2 * starts.len(), "seed {seed}: {shown_us:?}");
    }
}

#[test]
fn back_takes_the_same_strides_after_undoing_a_new_cluster() {
    let mut app = Player::with_leader(5, 1).app;
    elect_by_hand(&mut app, true);
    let replaced = app.0.clone().after(RunAction::NewCluster(Settings::default()));
    let mut restored = replaced.after(TravelAction::Undo);
    while app.0.position() > 0 {
        app.apply(TravelAction::Back);
        restored = restored.after(TravelAction::Back);
        assert_eq!(restored.position(), app.0.position());
    }
}
