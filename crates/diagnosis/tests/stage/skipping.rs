//! The laws of Skip heartbeats, checked after every control of the random sequences.

use app_state::{AppState, ClockAction, ClusterAction, Preset, TravelAction, UiAction, UndoLabel};
use cluster::{Cluster, Command, Settings};
use diagnosis::{Milestone, OutcomeKind, Report, message_of};
use expect_test::expect;
use layout::ServerView;
use test_support::cases::seeds;
use test_support::s;

use super::navigation::{branches, explore};

fn skipping(state: &AppState) -> AppState {
    let paused = state.clone().after(UiAction::Close).after(ClockAction::SkipHeartbeats(true));
    if paused.is_playing() { paused.after(ClockAction::PlayPause) } else { paused }
}

/// Returns what the cards and the log table show, apart from the timers.
fn cards(cluster: &Cluster) -> Vec<impl PartialEq + use<>> {
    let views = cluster.nodes().iter().map(|node| ServerView::new(cluster, node));
    views.map(|it| (it.role, it.term, it.voted_for, it.votes, it.commit, it.log.last())).collect()
}

#[test]
fn step_skips_only_routine_and_refusals_and_ends_with_the_marked_message() {
    let mut leaps = 0;
    explore(|state, context| {
        let mut state = skipping(state).after(TravelAction::Seek(u64::MAX));
        for _ in 0..3 {
            // Step replays a recorded batch as a whole, and marks its first message.
            if let Some((_, UndoLabel::DeliveredAll(_) | UndoLabel::DroppedAll(_))) =
                state.upcoming_command()
            {
                break;
            }
            let after = state.clone().after(ClockAction::Step);
            let steps = after.position() - state.position();
            let Some(last) = after.timeline().latest().filter(|_| steps > 0) else { break };
            // A step that changes a card is passed over only as one of the refusals that the press narrates.
            let narrated = after.report().map(|report| report.moments.clone()).unwrap_or_default();
            let first = narrated.first().unwrap_or(last);
            assert!(cards(&first.before) == cards(state.cluster()), "{context}: news was skipped");
            for pair in narrated.windows(2) {
                let step = Report::new(&pair[0], &pair[1].before);
                let refuses = step.outcomes.iter().all(|outcome| {
                    outcome.kind.is_refusal() || matches!(outcome.kind, OutcomeKind::Late(_))
                });
                let is_idle = cards(&pair[0].before) == cards(&pair[1].before);
                assert!(
                    step.turning_points.is_empty() && (refuses || is_idle),
                    "{context}: {step:?}"
                );
            }
            let was_in_flight = |id: &_| state.cluster().network().envelope(*id).is_some();
            let mut commands = after.history().branch().commands().iter();
            let replays_drop = commands
                .any(|act| act.after == last.place && matches!(act.command, Command::Drop(_)));
            let delivered = message_of(last).map(|it| it.id).filter(|_| !replays_drop);
            assert_eq!(state.next_message(), delivered.filter(was_in_flight), "{context}");
            // One press may replay several moments, such as both directions of a cut.
            let is_holding = state.timeline().is_holding();
            let (mut off, mut presses) = (state.after(ClockAction::SkipHeartbeats(false)), 0);
            while presses < steps && off.position() < after.position() {
                (off, presses) = (off.after(ClockAction::Step), presses + 1);
            }
            assert!(presses == 1 || !is_holding, "{context}");
            assert!(
                off.cluster() == after.cluster() && branches(&off) == branches(&after),
                "{context}"
            );
            leaps += usize::from(presses > 1);
            state = after;
        }
    });
    assert!(leaps > 1_000, "{leaps}");
}

#[test]
fn back_and_step_retrace_each_other() {
    explore(|state, context| {
        let (step, back) = (ClockAction::Step.into(), TravelAction::Back.into());
        let orders: [[&app_state::Action; 2]; 2] = [[&step, &back], [&back, &step]];
        for [there, back] in orders {
            let (mut state, mut visited) = (skipping(state), Vec::new());
            for _ in 0..3 {
                let position = state.position();
                state = state.after(there.clone());
                visited.extend((state.position() != position).then_some(position));
            }
            let recorded = branches(&state);
            for position in visited.into_iter().rev() {
                state = state.after(back.clone());
                assert_eq!(state.position(), position, "{context}, {there:?}");
            }
            assert!(branches(&state) == recorded, "{context}");
        }
    });
}

#[test]
fn an_interrupted_leap_is_completed_by_step_and_taken_back_by_back() {
    let state = with_leader(3).after(ClusterAction::SplitPreset(Preset::LeaderInMinority));
    let leaping = state.clone().after(ClockAction::Animate(true)).after(ClockAction::Step);
    let leaping = leaping.after(ClockAction::Tick(state.cluster().now() + 70_000));
    assert!(leaping.is_leaping() && leaping.position() > state.position());
    assert_eq!((leaping.report(), leaping.next_message()), (None, None));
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
    let state = state.after(ClockAction::SkipHeartbeats(false));
    let state = (0..6).fold(state, |state, _| state.after(ClockAction::Step));
    let crashed = state.after(crash(1));
    let undone = crashed.clone().after(TravelAction::Undo);
    let earlier = (0..3).fold(undone, |state, _| state.after(TravelAction::Back));
    let forked = skipping(&earlier.after(crash(2)).after(TravelAction::Undo));
    let after = forked.clone().after(ClockAction::Step);
    assert!(after.cluster() == crashed.cluster(), "{} {}", after.position(), crashed.position());
    assert_eq!(after.after(TravelAction::Back).position(), forked.position());
}

fn with_leader(seed: u64) -> AppState {
    let state =
        AppState::new(Settings { seed, ..Settings::default() }).expect("the settings are valid");
    skipping(&state.after(ClockAction::Animate(false)).after(ClockAction::Tick(1_200_000)))
}

#[test]
fn without_news_or_with_a_selection_step_takes_one_event() {
    let mut state = with_leader(3);
    while state.in_flight().len() < 4 {
        let position = state.position();
        state = state.after(ClockAction::Step);
        assert_eq!(state.position(), position + 1);
    }
    let heartbeat = state.in_flight()[2].id;
    let state =
        state.after(ClusterAction::CrashLeader).after(UiAction::SelectMessage(Some(heartbeat)));
    for state in [state.clone(), state.after(ClockAction::PlayPause)] {
        let after = state.after(ClockAction::Step);
        assert_eq!(
            after.timeline().latest().and_then(|it| message_of(it)).map(|it| it.id),
            Some(heartbeat)
        );
    }
}

#[test]
fn the_second_leader_is_a_few_presses_away() {
    let presses = |seed, skips| {
        let state = with_leader(seed).after(ClockAction::SkipHeartbeats(skips));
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
    expect!["median 33, at most 10 for 0 seeds; skipping: median 5, at most 10 for 79 seeds"]
        .assert_eq(&summary.join("; skipping: "));
}

/// Forces a split vote, and returns the reports of the presses that lead to its verdict.
fn split_vote_presses(state: &AppState) -> Vec<std::rc::Rc<Report>> {
    let mut state = state.clone().after(ClusterAction::Execute(Command::SplitVote));
    let mut reports = Vec::new();
    while state.report().and_then(|report| report.milestone()) != Some(Milestone::SplitVote) {
        state = state.after(ClockAction::Step);
        reports.extend(state.report());
        assert!(reports.len() < 100, "the verdict never comes");
    }
    reports
}

#[test]
fn every_vote_of_a_split_vote_gets_its_own_press() {
    for seed in seeds(1..=40) {
        let reports = split_vote_presses(&with_leader(seed));
        let is_vote = |report: &&std::rc::Rc<Report>| {
            report.counted_vote().is_some()
                || report.outcomes.iter().any(|outcome| outcome.kind == OutcomeKind::Voted)
        };
        // Two servers vote, and two candidates receive those votes.
        let votes: Vec<_> =
            reports.iter().filter(is_vote).map(|report| report.moments.len()).collect();
        assert_eq!(votes, [1; 4], "seed {seed}");
        assert!(reports.len() <= 10, "seed {seed}: {} presses", reports.len());
    }
}

#[test]
fn the_verdict_of_a_split_vote_is_a_few_presses_away() {
    let summary = [false, true].map(|skips| {
        let presses = |seed| {
            split_vote_presses(&with_leader(seed).after(ClockAction::SkipHeartbeats(skips))).len()
        };
        // Fixed seeds: the result is a snapshot.
        let mut counts: Vec<usize> = (1..=100).map(presses).collect();
        counts.sort_unstable();
        format!("median {}, most {}", counts[50], counts[99])
    });
    expect!["median 26, most 33; skipping: median 8, most 10"]
        .assert_eq(&summary.join("; skipping: "));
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
    for seed in seeds(1..=20) {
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
    for seed in seeds(1..=20) {
        let state = with_leader(seed).after(ClusterAction::DropAll);
        let follower = state.cluster().leaders().flat_map(|leader| leader.peers().iter()).next();
        let state =
            state.after(ClusterAction::Execute(Command::Timeout(follower.expect("it has one"))));
        let lines = lines(state.after(ClusterAction::DeliverAll).after(ClusterAction::DropAll), 2);
        let is_told =
            lines[0].contains("resends RequestVote") && lines[1].contains("repeats its vote");
        assert!(is_told, "seed {seed}: {lines:#?}");
    }
}
