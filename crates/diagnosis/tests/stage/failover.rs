//! A committed write looks safe, whenever the presenter crashes the leader.

use app_state::{AppState, ClockAction, ClusterAction};
use cluster::history::MarkKind;
use cluster::{Command, Settings};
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
        let crashed_at = audience.state.cluster().now();
        let mut line = audience.line();
        while audience.state.cluster().leader().is_none() {
            line = watch(&mut audience);
            assert!(audience.state.committed_index() >= mark, "seed {seed}");
        }
        assert!(line.contains("The write “a” survived"), "seed {seed}: {line}");
        let branch = audience.state.history().branch();
        let election = branch.marks().rfind(|mark| matches!(mark.kind, MarkKind::Elected(..)));
        let vacancy_ms = (election.expect("there is a leader").at - crashed_at + 500) / 1_000;
        assert!(line.contains(&format!("no leader for {vacancy_ms} ms")), "seed {seed}: {line}");
        let leader = audience.state.cluster().leader().expect("there is a leader");
        for _ in 0..60 {
            let line = watch(&mut audience);
            let casts_doubt = line.contains("earlier term")
                || line.contains("own term")
                || line.contains("not commit");
            assert!(!casts_doubt || line.starts_with("“a” survived"), "seed {seed}: {line}");
            assert!(!line.starts_with(&format!("{leader} commits “a")), "seed {seed}: {line}");
        }
        assert_eq!(audience.press(ClusterAction::Request(None)), Ok(()));
        let commit = (0..200)
            .map(|_| watch(&mut audience))
            .find(|line| line.starts_with(&format!("{leader} commits")));
        assert!(
            commit.as_ref().is_some_and(|line| line.contains("commits “b” at")),
            "seed {seed}: {commit:?}"
        );
    }
}

#[test]
fn a_restored_rule_leaves_the_caption_of_a_restart_as_it_was() {
    let texts = Texts::english();
    let restart_caption = |toggled: &[BreakableRule]| {
        let state = AppState::new(Settings::default()).expect("the settings are valid");
        let mut state = state.after(ClockAction::Animate(false)).after(ClockAction::Tick(400_000));
        let leader = state.cluster().leader().expect("there is a leader");
        for rule in toggled {
            state = state.after(ClusterAction::ToggleRule(*rule));
        }
        let state = state.after(ClusterAction::CrashLeader);
        Audience::new(&texts, state.after(ClusterAction::Execute(Command::Restart(leader)))).line()
    };
    let usual = restart_caption(&[]);
    for rule in BreakableRule::ALL {
        assert_eq!(restart_caption(&[rule, rule]), usual, "{rule:?}");
    }
    // The usual caption says what servers persist.
    for rule in [BreakableRule::PersistVote, BreakableRule::PersistLog] {
        assert_ne!(restart_caption(&[rule]), usual);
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

#[test]
fn a_write_is_called_lost_only_while_every_rule_protects_its_rival() {
    let calls_write_lost = |disabled: Option<BreakableRule>| {
        let run = |state: AppState, span_us| {
            let end = state.cluster().now() + span_us;
            state.after(ClockAction::Tick(end))
        };
        let state = AppState::new(Settings::default()).expect("the settings are valid");
        let state = run(state.after(ClockAction::Animate(false)), 400_000);
        let state = state.after(ClusterAction::SplitPreset(app_state::Preset::LeaderInMinority));
        let state = run(state.after(ClusterAction::Request(None)), 1_000_000);
        let mut state = run(state.after(ClusterAction::Request(None)), 100_000);
        state = disabled.into_iter().map(ClusterAction::ToggleRule).fold(state, AppState::after);
        state = run(state.after(ClusterAction::Execute(Command::Heal)), 100_000);
        let latest = layout::latest_client_activity(state.past(), state.cluster());
        matches!(latest.map(|activity| activity.message), Some(layout::ClientRpc::Lost(_)))
    };
    assert!(calls_write_lost(None));
    for rule in BreakableRule::ALL {
        assert!(!calls_write_lost(Some(rule)), "{rule:?}");
    }
}
