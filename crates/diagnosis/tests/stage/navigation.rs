//! The laws of going back, checked after every control of the random sequences.

use app_state::{Action, AppState, ClockAction, ClusterAction, TravelAction, UiAction};
use cluster::Command;
use cluster::history::{BranchId, Run};
use test_support::cases::seeds;

use super::claims;
use super::presenter::{FIRST_EXPERT, Presenter};

const SEQUENCES: u64 = 100;

/// Sequences that reach rare states, such as a step that leads back into a recorded batch.
const RARE_SEEDS: &[u64] =
    &[20_248, 25_157, 104_519, 184_662, 288_270, 418_134, 429_352, 596_302, 809_264, 918_865];

const BATCHES: [Action; 2] =
    [Action::Cluster(ClusterAction::DeliverAll), Action::Cluster(ClusterAction::DropAll)];

/// Calls `check` with the state after each control, and a description of how it was reached.
pub fn explore(mut check: impl FnMut(&AppState, &str)) {
    let usual = seeds(0..SEQUENCES).map(|it| it % FIRST_EXPERT);
    for seed in usual.chain(RARE_SEEDS.iter().copied()) {
        let mut presenter = Presenter::new(seed);
        let mut state = presenter.open().after(ClockAction::Tick(400_000));
        for nth in 0..14 {
            let (frames, span_us) = presenter.watches();
            let until = state.cluster().now() + frames as u64 * span_us;
            state = state.after(ClockAction::Tick(until));
            let mut actions = presenter.presses(&state);
            actions.extend(BATCHES.get((seed as usize + nth) % 7).cloned());
            state = actions.into_iter().fold(state, AppState::after);
            check(&state, &format!("seed {seed}, control {nth}"));
        }
    }
}

pub fn branches(state: &AppState) -> Vec<(BranchId, Run)> {
    state.history().branches().iter().map(|it| (it.id(), it.run())).collect()
}

/// Presses Back up to `times` times, and returns the state with the number of presses.
fn back(state: &AppState, times: usize) -> (AppState, usize) {
    let mut state = state.clone();
    let mut pressed = 0;
    while pressed < times && state.position() > 0 {
        state = state.after(TravelAction::Back);
        pressed += 1;
    }
    (state, pressed)
}

#[test]
fn back_and_step_are_inverses() {
    explore(|state, context| {
        let returned = state.clone().after(TravelAction::Back).after(ClockAction::Step);
        let timeline = state.timeline();
        if state.position() > 0
            && timeline.is_at_end()
            && (timeline.is_at_stop() || timeline.is_holding())
        {
            assert_eq!(returned.position(), state.position(), "{context}");
            assert_eq!(returned.cluster().mode(), state.cluster().mode(), "{context}");
        }
        // Play and a seek can end between two stops, or long after the last possible event.
        let state = &returned;
        for times in [1, 3, 12] {
            let (earlier, pressed) = back(state, times);
            assert!(branches(&earlier) == branches(state), "{context}: Back changed the branches");
            let again = (0..pressed).fold(earlier, |it, _| it.after(ClockAction::Step));
            assert_eq!(again.position(), state.position(), "{context}");
            assert!(again.cluster() == state.cluster(), "{context}: another state after {times}");
            assert!(branches(&again) == branches(state), "{context}: Step changed the branches");
        }
    });
}

#[test]
fn play_replays_the_recorded_commands() {
    explore(|state, context| {
        let recorded = state.history().branch();
        let mut again = back(state, 12).0.after(ClockAction::PlayPause);
        while again.position() < state.position() {
            assert!(again.is_playing(), "{context}: the replay stopped");
            let frame = match again.playback().animation() {
                Some(beat) => ClockAction::FinishStep(beat.number),
                None => ClockAction::Tick(again.cluster().now() + 3_000),
            };
            again = again.after(frame);
        }
        assert!(again.history().branches().len() <= state.history().branches().len(), "{context}");
        assert!(again.history().branch().commands().starts_with(recorded.commands()), "{context}");
    });
}

#[test]
fn rewind_stops_just_before_the_last_command_and_announces_it() {
    let mut rewound = 0;
    explore(|state, context| {
        let branch = state.history().branch();
        let last = branch.commands().iter().rfind(|it| {
            let is_message = matches!(it.command, Command::Deliver(_) | Command::Drop(_));
            it.is_step() && it.after < state.position() && !is_message
        });
        let Some(last) = last.map(|it| it.after) else { return };
        let before = state.clone().after(TravelAction::Rewind);
        assert!(matches!(before.upcoming_command(), Some((0, _))), "{context}");
        assert!(before.position() <= last, "{context}");
        let again = before.after(ClockAction::Step);
        assert!(again.position() > last, "{context}");
        assert!(branches(&again) == branches(state), "{context}");
        rewound += 1;
    });
    assert!(rewound > 1_000, "{rewound}");
}

#[test]
fn a_batch_handles_only_the_listed_messages_as_one_step_with_a_true_summary() {
    let mut summaries = 0;
    explore(|state, context| {
        let listed = state.in_flight();
        for (action, is_drop) in BATCHES.into_iter().zip([false, true]) {
            let after = state.clone().after(action);
            let cluster = after.cluster();
            let (left, gone): (Vec<_>, Vec<_>) =
                listed.iter().partition(|it| cluster.network().envelope(it.id).is_some());
            assert!(left.iter().all(|it| !is_drop && cluster.is_blocked(it)), "{context}");
            assert_eq!(after.position() - state.position(), gone.len() as u64, "{context}");
            if gone.len() < 2 {
                continue;
            }
            let report = after.inspected().expect("a batch is inspected");
            assert_eq!(report.steps.len(), gone.len(), "{context}");
            assert_eq!(claims::report(cluster, &report), Ok(()), "{context}");
            for undo in [TravelAction::Undo, TravelAction::Back] {
                assert_eq!(after.clone().after(undo).position(), state.position(), "{context}");
            }
            summaries += 1;
        }
    });
    assert!(summaries > 500, "{summaries}");
}

#[test]
fn the_list_is_in_the_order_in_which_step_delivers() {
    explore(|state, context| {
        let mut state = state.clone().after(TravelAction::Seek(u64::MAX)).after(UiAction::Close);
        state = state.after(ClockAction::SkipRoutine(false));
        let mut listed = state.in_flight();
        listed.retain(|it| !state.cluster().is_blocked(it));
        while !listed.is_empty() && state.timeline().check_step().is_ok() {
            state = state.after(ClockAction::Step);
            let network = state.cluster().network();
            if let Some(nth) = listed.iter().position(|it| network.envelope(it.id).is_none()) {
                assert_eq!(nth, 0, "{context}");
                listed.remove(0);
            }
        }
    });
}
