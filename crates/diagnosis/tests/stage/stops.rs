//! The law of stops: where presses end, and what is said there, depends only on the run.

use app_state::{AppState, ClockAction, ClusterAction, SeatAction, TravelAction};
use cluster::Command;
use diagnosis::{features_heartbeat, is_routine_step};
use test_support::cases::seeds;

use super::presenter::{FIRST_EXPERT, Presenter};
use super::presses::{caption, skipping};
use super::skipping::with_servers;

/// Runs that add a server during a partition, and that play until nothing can happen.
const RARE_SEEDS: [u64; 2] = [1_445_331, 1_200_719];

/// The position and the narration at the end of a press.
type Stop = (u64, String);

fn stop(state: &AppState) -> Stop {
    (state.position(), caption(state))
}

/// Records a run with random controls, Play and Step, and returns it with the stops of its last presses.
fn record(seed: u64) -> (AppState, Vec<Stop>) {
    let mut presenter = Presenter::new(seed);
    let mut state = presenter.open().after(ClockAction::Tick(400_000));
    for nth in 0..6 {
        let (frames, span_us) = presenter.watches();
        let until = state.cluster().now() + frames as u64 * span_us;
        state = state.after(ClockAction::Tick(until));
        state = presenter.presses(&state).into_iter().fold(state, AppState::after);
        if (seed + nth).is_multiple_of(7) {
            state = state.after(ClusterAction::DeliverAll);
        }
    }
    state = skipping(&state).after(TravelAction::Seek(u64::MAX));
    let mut stops = Vec::new();
    for _ in 0..8 {
        let start = state.position();
        state = state.after(ClockAction::Step);
        stops.extend((state.position() > start).then(|| stop(&state)));
    }
    // If nothing can happen, Step is rejected, and the sentence from before the pause stays.
    if stops.is_empty() {
        state = state.after(TravelAction::Back).after(ClockAction::Step);
    }
    (state, stops)
}

/// Returns the stops from the start of a run up to the position `end`.
fn forward(state: &AppState, end: u64) -> Vec<Stop> {
    let mut state = skipping(state).after(ClockAction::Animate(false)).after(TravelAction::Seek(0));
    let mut stops = Vec::new();
    while state.position() < end {
        state = state.after(ClockAction::Step);
        stops.push(stop(&state));
    }
    stops
}

/// Returns the stops that Back reaches, and the current position, in the order of the run.
fn backward(state: &AppState) -> Vec<Stop> {
    let (mut state, mut stops) = (skipping(state), Vec::new());
    while state.position() > 0 {
        stops.insert(0, stop(&state));
        state = state.after(TravelAction::Back);
    }
    stops
}

/// Returns the stops that a saved run must keep. It does not record which commands one click issued,
/// so it may stop between them, and it narrates only the last.
fn outside_batches(state: &AppState, stops: &[Stop]) -> Vec<Stop> {
    let is_command = |position| state.history().branch().is_command(position);
    let is_between =
        |position: u64| position > 0 && is_command(position - 1) && is_command(position);
    let outside = stops.iter().filter(|(position, _)| !is_between(*position));
    let kept = |(position, line): &Stop| {
        (*position, if is_between(position - 1) { String::new() } else { line.clone() })
    };
    outside.map(kept).collect()
}

#[test]
fn a_reload_adds_no_stop_for_the_routine_messages_of_deliver_all() {
    for (seed, servers) in seeds(1..=21).zip((3..=9).cycle()) {
        let forced = with_servers(servers, seed).after(ClusterAction::Execute(Command::SplitVote));
        let state =
            forced.clone().after(ClusterAction::DeliverAll).after(ClusterAction::DeliverAll);
        let (reloaded, _) = AppState::restored(&state.stored()).expect("the session opens");
        let mut state = reloaded.after(TravelAction::Back);
        while state.position() > forced.position() {
            let step = state.timeline().latest().expect("a message was delivered");
            assert!(
                !is_routine_step(step, state.cluster()) || features_heartbeat(step),
                "seed {seed}"
            );
            state = state.after(TravelAction::Back);
        }
        assert_eq!(state.position(), forced.position(), "seed {seed}");
    }
}

#[test]
fn back_and_step_both_stop_at_the_decisions_of_a_played_server() {
    let mut decisions = 0;
    for seed in seeds(0..30) {
        let (state, _) = record(seed % FIRST_EXPERT);
        let seated = state.clone().after(SeatAction::Take(test_support::s(1 + seed as usize % 3)));
        let stops = forward(&seated, state.position());
        assert_eq!(backward(&seated), stops, "seed {seed}");
        decisions += stops.len() - backward(&state).len();
    }
    assert!(decisions > 0);
}

#[test]
fn the_stops_and_their_sentences_do_not_depend_on_how_they_are_reached() {
    let mut count = 0;
    let usual = seeds(0..60).map(|seed| seed % FIRST_EXPERT + seed % 2 * FIRST_EXPERT);
    for seed in usual.chain(RARE_SEEDS) {
        let (state, pressed) = record(seed);
        let end = state.position();
        let stops = forward(&state, end);
        assert!(stops.ends_with(&pressed), "seed {seed}, Step: {pressed:#?}");
        assert_eq!(backward(&state), stops, "seed {seed}, Back");

        let (reloaded, _) = AppState::restored(&state.stored()).expect("the session opens");
        let saved_stops = backward(&reloaded);
        assert_eq!(
            outside_batches(&state, &saved_stops),
            outside_batches(&state, &stops),
            "seed {seed}, reload"
        );
        let link = share::link::to_fragment(&state.saved()).expect("the run fits in a link");
        let opened = share::link::open(&link).expect("the link opens");
        let shared = AppState::opened(&opened).expect("the run replays");
        assert_eq!(forward(&shared, end), saved_stops, "seed {seed}, link");

        for (nth, (position, _)) in stops.iter().enumerate().skip(seed as usize % 7).step_by(7) {
            let sought = state.clone().after(TravelAction::Seek(*position));
            assert_eq!(stop(&sought), stops[nth], "seed {seed}, seek");
            let written = sought.clone().after(ClusterAction::Request(None));
            if written.position() > *position {
                let undone = written.after(TravelAction::Undo);
                assert_eq!(stop(&undone), stops[nth], "seed {seed}, Undo");
            }
            let played = sought.after(ClockAction::PlayPause);
            let until = played.cluster().now() + 40_000;
            let paused = skipping(&played.after(ClockAction::Tick(until)));
            let next = stops.iter().find(|(position, _)| *position > paused.position());
            let stepped = stop(&paused.after(ClockAction::Step));
            assert!(next.is_none_or(|next| *next == stepped), "seed {seed}, Play: {stepped:?}");
        }
        count += stops.len();
    }
    assert!(count > 1_500, "{count}");
}
