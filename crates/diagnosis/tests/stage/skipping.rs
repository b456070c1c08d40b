//! How many presses the usual demonstrations take while routine messages are skipped.

use app_state::{AppState, ClockAction, ClusterAction, Preset, TravelAction, UiAction};
use cluster::{Command, Settings};
use diagnosis::{Milestone, message_of};
use expect_test::expect;
use test_support::cases::seeds;
use test_support::s;

use super::presses::{caption, skipping};

#[test]
fn an_interrupted_leap_is_completed_by_step_and_taken_back_by_back() {
    let state = with_leader(3).after(ClusterAction::SplitPreset(Preset::LeaderInMinority));
    let leaping = state.clone().after(ClockAction::Animate(true)).after(ClockAction::Step);
    let leaping = leaping.after(ClockAction::Tick(state.cluster().now() + 70_000));
    assert!(leaping.is_leaping() && leaping.position() > state.position());
    assert_eq!((caption(&leaping), leaping.next_message()), (caption(&state), None));
    assert_eq!(leaping.clone().after(TravelAction::Back).position(), state.position());
    let twice = state.after(ClockAction::Step).after(ClockAction::Step);
    assert_eq!(
        leaping.after(ClockAction::Animate(false)).after(ClockAction::Step).position(),
        twice.position()
    );
}

/// The second Undo leaves a fork, whose first step leads back into the branch with the first crash.
#[test]
fn a_leap_that_rejoins_a_branch_stops_at_its_command_and_can_be_taken_back() {
    let crash = |server| ClusterAction::Execute(Command::Crash(s(server)));
    let state = with_leader(3).after(ClusterAction::SplitPreset(Preset::LeaderInMinority));
    let state = state.after(ClockAction::SkipRoutine(false));
    let state = (0..6).fold(state, |state, _| state.after(ClockAction::Step));
    let crashed = state.after(crash(1));
    let undone = crashed.clone().after(TravelAction::Undo);
    let earlier = (0..3).fold(undone, |state, _| state.after(TravelAction::Back));
    let forked = skipping(&earlier.after(crash(2)).after(TravelAction::Undo));
    let after = forked.clone().after(ClockAction::Step);
    assert_eq!(after.position() + 1, crashed.position());
    assert!(after.clone().after(ClockAction::Step).cluster() == crashed.cluster());
    assert!(after.after(TravelAction::Back).position() <= forked.position());
}

fn with_leader(seed: u64) -> AppState {
    with_servers(5, seed)
}

pub fn with_servers(servers: usize, seed: u64) -> AppState {
    let state = AppState::new(Settings { servers, seed, ..Settings::default() })
        .expect("the settings are valid");
    skipping(&state.after(ClockAction::Animate(false)).after(ClockAction::Tick(1_200_000)))
}

#[test]
fn a_selected_heartbeat_takes_one_press() {
    let round = with_leader(3).after(ClusterAction::SendHeartbeat);
    let heartbeat = round.in_flight()[2].id;
    let after = round.after(UiAction::SelectMessage(Some(heartbeat))).after(ClockAction::Step);
    let delivered = after.timeline().latest().and_then(|step| message_of(step));
    assert_eq!(delivered.map(|message| message.id), Some(heartbeat));
}

#[test]
fn the_second_leader_is_a_few_presses_away() {
    let presses = |seed, skips| {
        let state = with_leader(seed).after(ClockAction::SkipRoutine(skips));
        let state = state.after(ClusterAction::SplitPreset(Preset::LeaderInMinority));
        let states =
            std::iter::successors(Some(state), |it| Some(it.clone().after(ClockAction::Step)));
        states.take(2_000).take_while(|it| it.cluster().leaders().count() < 2).count()
    };
    let summary = [false, true].map(|skips| {
        // Fixed seeds: the result is a snapshot.
        let mut counts: Vec<usize> = (1..=100).map(|seed| presses(seed, skips)).collect();
        counts.sort_unstable();
        format!(
            "median {}, at most 10 for {} seeds",
            counts[50],
            counts.partition_point(|it| *it <= 10)
        )
    });
    expect!["median 33, at most 10 for 0 seeds; skipping: median 5, at most 10 for 90 seeds"]
        .assert_eq(&summary.join("; skipping: "));
}

fn has_verdict(state: &AppState) -> bool {
    state.report().and_then(|report| report.milestone()) == Some(Milestone::SplitVote)
}

/// Forces a split vote, and returns the state at its verdict with the number of presses.
fn step_to_verdict(state: AppState) -> (AppState, usize) {
    let mut state = state.after(ClusterAction::Execute(Command::SplitVote));
    for presses in 0..100 {
        if has_verdict(&state) {
            return (state, presses);
        }
        state = state.after(ClockAction::Step);
    }
    panic!("the verdict never comes");
}

#[test]
fn the_verdict_of_a_split_vote_is_a_few_presses_away() {
    let summary = |(servers, skips)| {
        let presses = |seed| {
            step_to_verdict(with_servers(servers, seed).after(ClockAction::SkipRoutine(skips))).1
        };
        // Fixed seeds: the result is a snapshot.
        let mut counts: Vec<usize> = (1..=100).map(presses).collect();
        counts.sort_unstable();
        format!("{servers} servers, skips {skips}: median {}, most {}\n", counts[50], counts[99])
    };
    expect![[r#"
        5 servers, skips false: median 26, most 33
        5 servers, skips true: median 10, most 14
        3 servers, skips true: median 6, most 8
        7 servers, skips true: median 18, most 23
    "#]]
    .assert_eq(&[(5, false), (5, true), (3, true), (7, true)].map(summary).concat());
}

#[test]
fn a_verdict_stays_until_a_server_changes_its_term() {
    let terms = |state: &AppState| -> Vec<u64> {
        state.cluster().nodes().iter().map(|node| node.persistent().current_term).collect()
    };
    for (seed, servers) in seeds(1..=36).zip((4..=9).cycle()) {
        for skips in [false, true] {
            let start = with_servers(servers, seed).after(ClockAction::SkipRoutine(skips));
            let (verdict, _) = step_to_verdict(start);
            assert!(caption(&verdict).contains("Random timeouts"), "{}", caption(&verdict));
            let mut state = verdict.clone();
            while terms(&state) == terms(&verdict) {
                assert_eq!(caption(&state), caption(&verdict), "seed {seed}");
                state = state.after(ClockAction::Step);
            }
        }
    }
}

#[test]
fn two_batches_decide_a_split_vote_of_any_size_and_held_requests_are_named() {
    for (seed, servers) in seeds(1..=35).zip((3..=9).cycle()) {
        let start = with_servers(servers, seed);
        let leader = start.cluster().leader().expect("there is a leader");
        let forced = start.after(ClusterAction::Execute(Command::SplitVote));
        assert!(!has_verdict(&forced), "seed {seed}: {}", caption(&forced));
        let decided =
            forced.clone().after(ClusterAction::DeliverAll).after(ClusterAction::DeliverAll);
        assert!(has_verdict(&decided), "seed {seed}: {}", caption(&decided));
        for line in [caption(&forced), caption(&decided)] {
            assert_eq!(line.contains(&format!("requests to {leader}")), servers == 3, "{line}");
        }
    }
}

#[test]
fn a_late_request_that_is_picked_for_delivery_gets_its_own_sentence() {
    let mut state =
        with_leader(3).after(ClusterAction::DropAll).after(ClusterAction::Request(None));
    let late = state.in_flight()[0].clone();
    state = state.after(ClusterAction::Request(None));
    // Everything else arrives, including the second write, which brings the first one too.
    while let Some(other) = state.in_flight().iter().find(|message| message.id != late.id) {
        state = state.after(ClusterAction::Deliver(other.id));
    }
    let state = state.after(ClusterAction::Deliver(late.id));
    assert!(caption(&state).starts_with(&late.to.to_string()), "{}", caption(&state));
    assert_eq!(state.report(), state.inspected());
}

/// Returns the narration after each of a number of presses.
fn lines(mut state: AppState, presses: usize) -> Vec<String> {
    let press = |_| {
        state = state.clone().after(ClockAction::Step);
        let line = explain::narrate_step(&text::Texts::english(), &*state.report()?);
        Some(format!("{} {}", line.headline, line.reason))
    };
    (0..presses).filter_map(press).collect()
}

#[test]
fn a_repeated_confirmation_takes_no_press() {
    // Fixed seeds: the counts are those of a typical run.
    for seed in 1..=20 {
        let state = with_leader(seed).after(ClusterAction::Request(None));
        let state = state.after(ClusterAction::DeliverAll).after(ClusterAction::DeliverAll);
        let state = state.after(ClusterAction::SplitPreset(Preset::LeaderInMinority));
        let lines = lines(state.after(ClusterAction::Read(None)), 8);
        let confirmations = lines.iter().filter(|line| line.contains("’s confirmation"));
        assert_eq!(confirmations.count(), 1, "seed {seed}: {lines:#?}");
    }
}

#[test]
fn a_dropped_vote_is_resent_and_repeated_before_it_is_counted() {
    // Fixed seeds: the story is that of a typical run.
    for seed in 1..=20 {
        let state = with_leader(seed).after(ClusterAction::DropAll);
        let follower = state.cluster().leaders().flat_map(|leader| leader.peers().iter()).next();
        let state =
            state.after(ClusterAction::Execute(Command::Timeout(follower.expect("it has one"))));
        let lines = lines(state.after(ClusterAction::DeliverAll).after(ClusterAction::DropAll), 2);
        let is_narrated =
            lines[0].contains("resends RequestVote") && lines[1].contains("repeats its vote");
        assert!(is_narrated, "seed {seed}: {lines:#?}");
    }
}
