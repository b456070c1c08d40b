//! A committed write looks safe, whenever the presenter crashes the leader.

use app_state::{AppState, ClockAction, ClusterAction};
use cluster::Settings;
use diagnosis::Outlook;
use raft::BreakableRule;
use test_support::cases::seeds;
use text::Texts;

use super::claims;
use super::sequences::Audience;

/// Plays one millisecond in which the narration is read, and returns the narration.
fn watch(audience: &mut Audience<'_>) -> String {
    let now = audience.state.cluster().now();
    assert_eq!(audience.press(ClockAction::FinishReading), Ok(()));
    assert_eq!(
        audience.press(ClockAction::Tick(audience.state.readable_until(now + 2_000))),
        Ok(())
    );
    audience.line()
}

#[test]
fn the_mark_stays_and_the_narration_says_that_the_write_survived() {
    let texts = Texts::english();
    for seed in seeds(0..60) {
        let mut settings =
            Settings { servers: [3, 5, 5, 7][seed as usize % 4], seed, ..Settings::default() };
        settings.raft.no_op = seed % 5 == 0;
        let state = AppState::new(settings).expect("the settings are valid");
        let mut audience = Audience::new(&texts, state.after(ClockAction::Animate(false)));
        while !watch(&mut audience).contains("Its heartbeats") {}
        assert_eq!(audience.press(ClusterAction::Request(None)), Ok(()));
        while !watch(&mut audience).contains("commits “a”") {}
        let mark = audience.state.committed_index();
        assert!(mark > Some(0), "seed {seed}");
        (0..seed % 7 * 8).for_each(|_| drop(watch(&mut audience)));
        assert_eq!(audience.press(ClusterAction::CrashLeader), Ok(()));
        let mut line = audience.line();
        while audience.state.cluster().leader().is_none() {
            line = watch(&mut audience);
            assert!(audience.state.committed_index() >= mark, "seed {seed}");
        }
        assert!(line.contains("The write “a” survived"), "seed {seed}: {line}");
        for _ in 0..60 {
            let line = watch(&mut audience);
            let casts_doubt = line.contains("earlier term")
                || line.contains("own term")
                || line.contains("not commit");
            assert!(!casts_doubt || line.starts_with("“a” survived"), "seed {seed}: {line}");
        }
    }
}

#[test]
fn a_short_timeout_is_blamed_instead_of_split_votes() {
    let texts = Texts::english();
    for seed in seeds(0..24) {
        let mut settings = Settings { servers: 3 + seed as usize % 4, seed, ..Settings::default() };
        let timeout = settings.raft.election_timeout_max_us;
        settings.latency_min_us = timeout / 2 + seed % 6 * 20_000;
        settings.latency_max_us = settings.latency_min_us + seed % 3 * 25_000;
        if seed % 4 == 0 {
            settings.raft.broken = settings.raft.broken.with(BreakableRule::RandomTimeouts);
        }
        let mut state = AppState::new(settings).expect("the settings are valid");
        let outlook = Outlook::of(state.cluster());
        assert_eq!(claims::outlook(state.cluster(), &outlook), Ok(()), "seed {seed}");
        for frame in 1..100 {
            state = state.after(ClockAction::Tick(frame * 20_000));
            assert_eq!(state.report(), None, "seed {seed}");
            let line = explain::narrate_state(&texts, state.cluster());
            assert!(line.headline.contains("timeout is too short"), "seed {seed}: {line:?}");
        }
    }
}
