//! The two demonstrations of bad timing: they happen, and the narration names their cause.

use app_state::{Action, AppState, ClockAction, ClusterAction};
use cluster::Settings;
use text::Texts;

use super::sequences::Audience;

/// Plays for a span of virtual time, and returns the narration lines in order.
fn watch(audience: &mut Audience<'_>, span_ms: u64) -> Vec<String> {
    let end = audience.state.cluster().now() + span_ms * 1_000;
    let mut lines = Vec::new();
    for frame in 1.. {
        let now = audience.state.cluster().now();
        if now >= end {
            break;
        }
        let until = audience.state.readable_until(now + 5_000);
        audience.state = audience.state.clone().after(ClockAction::Tick(until));
        lines.push(audience.line());
        if frame % 6 == 0 {
            audience.state = audience.state.clone().after(ClockAction::FinishReading);
        }
    }
    lines.dedup();
    lines
}

/// Waits for a leader, and then changes a setting.
fn after_setting<'a>(texts: &'a Texts, seed: u64, line: &str) -> Audience<'a> {
    let state = AppState::new(Settings { seed, ..Settings::default() }).expect("it is valid");
    let mut audience = Audience::new(texts, state.after(ClockAction::Animate(false)));
    while audience.state.cluster().leader().is_none() {
        watch(&mut audience, 100);
    }
    watch(&mut audience, 100);
    audience.state = audience.state.clone().after(Action::play_lines(line));
    audience
}

#[test]
fn with_one_timeout_every_election_splits() {
    let texts = Texts::english();
    // Fixed seeds: the counts are those of a typical run.
    for seed in 1..=5 {
        let mut audience = after_setting(&texts, seed, "set election-timeout 150ms");
        assert!(audience.line().starts_with("The election timeout is now 150 ms"));
        watch(&mut audience, 80);
        audience.state = audience.state.clone().after(ClusterAction::CrashLeader);
        let lines = watch(&mut audience, 1_000);
        let verdicts: Vec<_> = lines.iter().filter(|line| line.contains("Split vote")).collect();
        assert!(verdicts.len() >= 5 && audience.state.cluster().leader().is_none(), "{lines:#?}");
        let cause = "Every timeout is 150 ms";
        assert!(verdicts.iter().all(|line| line.contains(cause)), "{lines:#?}");
    }
}

#[test]
fn with_a_slow_heartbeat_no_leader_lasts() {
    let texts = Texts::english();
    // Fixed seeds: the counts are those of a typical run.
    for seed in 1..=5 {
        let mut audience = after_setting(&texts, seed, "set heartbeat 400ms");
        let lines = watch(&mut audience, 2_500);
        let term = audience.state.cluster().nodes()[0].persistent().current_term;
        let cause = "No leader lasts: heartbeats come every 400 ms";
        let blamed = lines.iter().filter(|line| line.contains("times out") && line.contains(cause));
        assert!(term >= 5 && blamed.count() >= 3, "{lines:#?}");
        assert!(lines.iter().all(|line| !line.contains("from timing out")), "{lines:#?}");
    }
}

#[test]
fn distant_servers_are_blamed_only_if_every_majority_needs_one() {
    let texts = Texts::english();
    for (distant, is_blamed) in [("S1", false), ("S1 S2", false), ("S1 S2 S3", true)] {
        let lines: String =
            distant.split(' ').map(|id| format!("set latency {id} 200ms\n")).collect();
        let state = AppState::new(Settings::default()).expect("the settings are valid");
        let line = Audience::new(&texts, state.after(Action::play_script(&lines))).line();
        assert_eq!(line.contains("a vote takes 400 ms to return"), is_blamed, "{distant}: {line}");
    }
}
