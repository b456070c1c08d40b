//! A change of the settings is reported as that change.

use expect_test::expect;
use script::transcript;

use super::support::{assert_lines, explanations, marked_steps, where_s1_leads};

#[test]
fn only_the_changed_setting_is_named() {
    let changes = [
        "election-timeout 200ms..400ms",
        "heartbeat 40ms",
        "retry 60ms",
        "latency 5ms..9ms",
        "latency S3 80ms..90ms",
        "latency S3 off",
        "loss 5%",
        "duplication 7%",
        "max-entries 2",
        "pre-vote on",
        "snapshot-chunk 2",
        "client-retry 100ms",
        "client-retry off",
        "disk 5ms..10ms",
        "disk off",
        "disk lies S1",
        "disk lies S2",
        "disk honest S1",
        "clock S1 -30%",
        "clock S2 +30%",
        "clock S1 0%",
        "clock S1 +5% S3 -5%",
    ];
    let lines = changes.map(|change| format!("set {change}!\n")).concat();
    let script = where_s1_leads(&(lines + "set loss 5%!"));
    let logged =
        marked_steps(&script).into_iter().map(|step| transcript::event_text(&step.events[0]));
    let expected = changes.map(|change| format!("the settings change: {change}"));
    assert_eq!(
        logged.collect::<Vec<_>>(),
        [&expected[..], &["the settings are unchanged".to_owned()]].concat()
    );
    assert_lines(
        explanations(&script).into_iter().map(|line| line.text),
        expect![[r#"
        The election timeout is now 200–400 ms: each timer uses it from its next reset.
        The heartbeat interval is now 40 ms: it must stay well below the election timeout.
        Settings changed: retry 60ms.
        The latency is now 5–9 ms: a round trip must stay well below the election timeout.
        Messages to and from S3 now take 80–90 ms: a commit waits only for the fastest majority.
        S3 has the cluster’s latency again.
        The message loss is now 5%: Raft resends any request that gets no reply.
        Settings changed: duplication 7%.
        Settings changed: max-entries 2.
        Enabled: Pre-vote.
        Settings changed: snapshot-chunk 2.
        Enabled: Client retries, 100 ms.
        Disabled: Client retries.
        Enabled: Disk latency, 10 ms.
        Disabled: Disk latency.
        Disk writes on S1 are now unreliable: they are reported as complete, but a crash can undo them.
        Disk writes on S2 are now unreliable: they are reported as complete, but a crash can undo them.
        Disk writes on S1 are reliable again: a completed write survives a crash.
        S1’s clock now runs 30% slow: its timers expire later.
        S2’s clock now runs 30% fast: its timers expire sooner.
        S1’s clock is accurate again.
        Settings changed: clock S1 +5% S3 -5%.
        The settings already have these values.
    "#]],
    );
}
