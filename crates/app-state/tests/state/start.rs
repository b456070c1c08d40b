//! Tests of the initial state. Whatever the settings, the first event must happen soon.

use app_state::{
    Action, AppState, BranchAction, ClockAction, ClusterAction, Notice, Panel, RunAction, SPEEDS,
    UiAction, elects_unopposed,
};
use cluster::{Command, EventKind, Rejection, ServerEvent, Settings, SettingsError};
use raft::{Config, Effect, MAX_SERVERS, Micros};
use share::View;
use test_support::cases::seeds;
use test_support::s;

use super::page::TestApp;

/// The virtual time that passes in five wall-clock seconds at the default speed.
const FIVE_SECONDS_AT_1_100_US: Micros = 50_000;

#[test]
fn the_clock_runs_and_nothing_has_happened() {
    let app = TestApp::new(5);
    assert!(app.0.is_playing() && !app.0.timeline().is_holding());
    assert_eq!((app.0.playback().slowdown(), app.step_count()), (100, 0));
    assert_eq!(app.cluster().steps(), 0);
    assert_eq!(
        (app.0.timeline().latest(), app.0.playback().animation(), app.0.ui().notice()),
        (None, None, None)
    );
    assert_eq!(
        (app.0.ui().panel(), app.0.ui().selected_message(), app.0.ui().selected_server()),
        (None, None, s(1))
    );
    assert_eq!(app.0.ui().sides(), [0; 5]);
}

#[test]
fn the_first_event_is_ten_milliseconds_away() {
    for servers in 1..=MAX_SERVERS {
        for seed in seeds(0..50) {
            let app = TestApp::with_settings(Settings { servers, seed, ..Settings::default() });
            let (at, _) = app.cluster().next().expect("an election timer is running");
            assert_eq!(at - app.cluster().now(), 10_000, "{servers} servers, seed {seed}");
        }
    }
}

#[test]
fn skipping_the_initial_idle_time_never_skips_an_event() {
    let raft = Config {
        election_timeout_min_us: 1_000,
        election_timeout_max_us: 1_000,
        ..Config::default()
    };
    let app = TestApp::with_settings(Settings { raft, ..Settings::default() });
    assert_eq!((app.cluster().now(), app.cluster().steps()), (0, 0));
}

#[test]
fn an_election_starts_within_five_seconds_of_real_time() {
    for seed in seeds(0..200) {
        let mut app = TestApp::with_settings(Settings { seed, ..Settings::default() });
        app.advance_clock(FIVE_SECONDS_AT_1_100_US);
        let is_candidacy = |kind: &EventKind| match kind {
            EventKind::Server(ServerEvent::Effect(_, effect)) => {
                matches!(effect.effect, Effect::BecameCandidate { .. })
            }
            _ => false,
        };
        let mut events = app.0.past().iter().flat_map(|step| step.events.iter());
        assert!(events.any(|event| is_candidacy(&event.kind)), "seed {seed}");
    }
}

/// The exceptions are the seeds whose first election ends in a split vote.
#[test]
fn there_is_nearly_always_a_leader_within_five_seconds() {
    let has_leader = |seed: &u64| {
        let mut app = TestApp::with_settings(Settings { seed: *seed, ..Settings::default() });
        app.advance_clock(FIVE_SECONDS_AT_1_100_US);
        app.cluster().leader().is_some()
    };
    let elected = (0..200).filter(has_leader).count();
    assert!(elected >= 190, "in {elected} of 200 runs");
}

#[test]
fn invalid_settings_are_rejected() {
    let settings = Settings { servers: 0, ..Settings::default() };
    assert_eq!(AppState::new(settings).err(), Some(SettingsError::Servers));
}

#[test]
fn a_new_cluster_keeps_only_the_speed_and_the_history() {
    let (mut app, leader) = TestApp::with_leader(5);
    for action in [
        Action::Clock(ClockAction::Slower),
        Action::Cluster(ClusterAction::Request(None)),
        Action::Ui(UiAction::SetRequestValue("typed".to_owned())),
        Action::Ui(UiAction::SelectServer(Some(s(4)))),
        Action::Ui(UiAction::NextSide(s(2))),
        Action::Cluster(ClusterAction::Execute(Command::Crash(leader))),
        Action::Clock(ClockAction::ToggleHold),
        Action::Ui(UiAction::TogglePanel(Panel::NewCluster)),
    ] {
        app.apply(action);
    }
    let settings = Settings { servers: 7, seed: 3, ..Settings::default() };
    app.apply(RunAction::NewCluster(settings));
    let mut fresh = TestApp::with_settings(settings);
    fresh.apply(ClockAction::Slower);
    let old = app.0.history().branches()[0].id();
    assert_eq!((app.cluster(), app.0.position()), (fresh.cluster(), 0));
    assert_eq!(
        (app.0.ui().typed_value(), app.0.ui().panel(), app.0.is_playing()),
        ("", None, true)
    );
    assert_eq!((app.0.ui().sides(), app.0.ui().selected_server()), (fresh.0.ui().sides(), s(1)));
    assert_eq!((app.0.playback(), app.0.ui().next_letter().as_str()), (fresh.0.playback(), "a"));
    assert_eq!(app.0.playback().slowdown(), 200);
    app.apply(BranchAction::SwitchTo(old));
    assert!(app.cluster().node(leader).is_some_and(|node| node.is_crashed()));
}

#[test]
fn invalid_settings_for_a_new_cluster_are_reported() {
    let mut app = TestApp::new(5);
    let invalid = [
        (Settings { servers: 10, ..Settings::default() }, SettingsError::Servers),
        (Settings { loss_percent: 101, ..Settings::default() }, SettingsError::Percent),
        (
            Settings { latency_min_us: 20_000, ..Settings::default() },
            SettingsError::LatencyReversed,
        ),
    ];
    for (settings, error) in invalid {
        app.assert_rejected(
            RunAction::NewCluster(settings),
            Notice::Rejected(Rejection::Settings(error)),
        );
    }
}

#[test]
fn a_requested_slowdown_is_clamped() {
    for (requested, expected) in
        [(0, 1), (1, 1), (3, 3), (30, 30), (99, 99), (700, 700), (u32::MAX, 1000)]
    {
        assert_eq!(
            TestApp::new(3).0.with_slowdown(requested).playback().slowdown(),
            expected,
            "1:{requested}"
        );
    }
    for speed in SPEEDS {
        assert_eq!(TestApp::new(3).0.with_slowdown(speed).playback().slowdown(), speed);
    }
}

/// The page picks only seeds that pass `elects_unopposed`.
#[test]
fn an_unopposed_election_has_one_candidate_and_is_over_in_five_seconds() {
    for servers in 3..=MAX_SERVERS {
        let mut unopposed = 0;
        for seed in seeds(0..200) {
            let settings = Settings { servers, seed, ..Settings::default() };
            let mut cluster = TestApp::with_settings(settings).cluster().clone();
            let until = Command::Run(cluster.now() + FIVE_SECONDS_AT_1_100_US);
            cluster.apply(&until, &mut Vec::new()).expect("the clock runs");
            let mut votes = cluster.nodes().iter().map(|node| node.persistent().voted_for);
            let is_unanimous =
                cluster.leader().is_some() && votes.all(|vote| vote == cluster.leader());
            assert_eq!(elects_unopposed(settings), is_unanimous, "{servers} servers, seed {seed}");
            unopposed += usize::from(is_unanimous);
        }
        assert!((50..200).contains(&unopposed), "{unopposed} of 200 with {servers} servers");
    }
}

#[test]
fn the_view_survives_a_new_cluster() {
    let state = TestApp::new(3).0.after(UiAction::ToggleView(View::Logs));
    let state = state.after(RunAction::NewCluster(Settings::default()));
    assert_eq!(state.ui().view(), View::Logs);
    assert_eq!(
        state.after(UiAction::ToggleView(View::Logs)).ui().view(),
        View::Cluster,
        "toggling twice returns to the stage"
    );
}
