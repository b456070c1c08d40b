//! Property tests: random sequences of actions keep the state consistent, and every step can be
//! reversed.

use app_state::{
    Action, AppState, BranchAction, ClockAction, ClusterAction, Goal, LinkDirections, Panel,
    Preset, RECENT_STEPS, RunAction, SeatAction, TalkAction, TravelAction, UiAction,
};
use cluster::{Cluster, Command, EnvelopeId, Mode, Settings};
use lesson::seat::{Answer, SeatResponse};
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{MAX_SERVERS, ServerId};
use test_support::cases::cases;
use test_support::{granted, s, servers, value};

use super::page::{TestApp, in_mode};

/// A random action: its kind, and two numbers that select its arguments from those available.
pub type Choice = (u8, u8, u8);

const KINDS: u8 = 54;

pub fn choices(max_len: usize) -> impl Strategy<Value = Vec<Choice>> {
    vec((0..KINDS, any::<u8>(), any::<u8>()), 0..max_len)
}

#[expect(clippy::too_many_lines, reason = "one arm per kind")]
pub fn action(state: &AppState, (kind, a, b): Choice) -> Action {
    let cluster = state.cluster();
    let server = s(usize::from(a) % MAX_SERVERS + 1);
    let other = s(usize::from(b) % MAX_SERVERS + 1);
    let in_flight = cluster.network().envelopes();
    // Occasionally pick a message that does not exist.
    let message = in_flight
        .get(usize::from(a) % (in_flight.len() + 1))
        .map_or(EnvelopeId(u64::from(b)), |n| n.id);
    let panel = [Panel::Split, Panel::NewCluster, Panel::Keys][usize::from(a) % 3];
    let preset =
        [Preset::LeaderAlone, Preset::LeaderInMinority, Preset::Halves][usize::from(a) % 3];
    let span_us = u64::from(a) * u64::from(b);
    match kind {
        0..=4 => Action::Clock(ClockAction::Tick(cluster.now() + span_us)),
        5 => Action::Clock(ClockAction::Tick(span_us)),
        6 => Action::Clock(ClockAction::PlayPause),
        7..=10 => Action::Clock(ClockAction::Step),
        11 => Action::Travel(TravelAction::Back),
        12 => Action::Clock(ClockAction::ToggleHold),
        13 | 14 => Action::Clock(ClockAction::FinishStep(
            state.playback().animation().map_or(u64::from(a), |animation| animation.number),
        )),
        15 => Action::Clock(ClockAction::FinishStep(u64::from(a))),
        16 | 17 => Action::Cluster(ClusterAction::Deliver(message)),
        18 => Action::Cluster(ClusterAction::Execute(Command::Drop(message))),
        19 => Action::Cluster(ClusterAction::Execute(Command::Duplicate(message))),
        20 => Action::Cluster(ClusterAction::CrashLeader),
        21 => Action::Cluster(ClusterAction::Request((a % 2 == 0).then_some(other))),
        22 => Action::Ui(UiAction::SetRequestValue(
            ["", "x", "no-op", "a b", "<b>&"][usize::from(a) % 5].to_owned(),
        )),
        23 => Action::Cluster(ClusterAction::SplitAsPrepared),
        24 => Action::Cluster(ClusterAction::SplitPreset(preset)),
        25 => Action::Ui(UiAction::NextSide(server)),
        26 => Action::Cluster(ClusterAction::Execute(Command::Heal)),
        27 => Action::Cluster(ClusterAction::Execute(Command::SplitVote)),
        28 => Action::Cluster(ClusterAction::Execute(Command::Crash(server))),
        29 => Action::Cluster(ClusterAction::Execute(Command::Restart(server))),
        30 => Action::Cluster(ClusterAction::Execute(if b % 2 == 0 {
            Command::Pause(server)
        } else {
            Command::Resume(server)
        })),
        31 => Action::Cluster(ClusterAction::Execute(Command::Timeout(server))),
        32 => Action::Cluster(match a % 4 {
            0 => ClusterAction::SendHeartbeat,
            1 => ClusterAction::Read(None),
            2 => ClusterAction::ToggleLink(server, other, LinkDirections::Both),
            _ => ClusterAction::ToggleLink(server, other, LinkDirections::One),
        }),
        33 => Action::Cluster(ClusterAction::Execute(Command::Forge(
            server,
            other,
            granted(u64::from(a) % 4),
        ))),
        34 => Action::Ui(UiAction::TogglePanel(panel)),
        35 => interface_action(server, message, a),
        36 | 37 => Action::Travel(TravelAction::Undo),
        38 => Action::Travel(TravelAction::Redo),
        39 => {
            Action::Travel(TravelAction::Seek(u64::from(a) * state.history().branch().len() / 256))
        }
        40 => Action::Travel(TravelAction::SeekTime(span_us * 8)),
        41 => {
            let goals = [Goal::EventOf(server), Goal::Election, Goal::Commit, Goal::Violation];
            Action::Travel(TravelAction::Jump(goals[usize::from(a) % 4], b % 2 == 0))
        }
        42 => {
            let branches = state.history().branches();
            Action::Branch(BranchAction::SwitchTo(branches[usize::from(a) % branches.len()].id()))
        }
        43 => {
            let branches = state.history().branches();
            Action::Branch(BranchAction::Delete(branches[usize::from(a) % branches.len()].id()))
        }
        44 => Action::Seat(SeatAction::Take(server)),
        45 => Action::Seat(SeatAction::Leave(server)),
        46 => Action::Seat(SeatAction::Choose(
            usize::from(b) % 4,
            Answer::Response(SeatResponse::Yes),
        )),
        47 => Action::Seat(SeatAction::Answer),
        48 => {
            if a % 2 == 0 {
                Action::Seat(SeatAction::Reveal)
            } else {
                Action::Seat(SeatAction::Continue)
            }
        }
        49 => Action::from(RunAction::NewCluster(Settings {
            servers: server.slot() + 1,
            ..*cluster.settings()
        })),
        50 | 51 if state.recording().is_some() => TalkAction::Finish.into(),
        50 | 51 => TalkAction::Record(["", "x", "y"][usize::from(a) % 3].to_owned()).into(),
        52 => {
            let branches = state.history().branches();
            let name = ["", "x"][usize::from(b) % 2].to_owned();
            Action::Branch(BranchAction::Rename(
                branches[usize::from(a) % branches.len()].id(),
                name,
            ))
        }
        _ => Action::Cluster(ClusterAction::Execute(Command::Request(Some(server), value("r")))),
    }
}

fn interface_action(server: ServerId, message: EnvelopeId, which: u8) -> Action {
    match which % 8 {
        0 => Action::Clock(ClockAction::Slower),
        1 => Action::Clock(ClockAction::Faster),
        2 => Action::Ui(UiAction::Close),
        3 => Action::Ui(UiAction::SelectServer(Some(server))),
        4 => Action::Ui(UiAction::SelectMessage(Some(message))),
        5 => Action::Ui(UiAction::CycleMessage(which < 128)),
        6 => Action::Clock(ClockAction::Auto),
        _ => Action::Clock(ClockAction::Animate(which < 128)),
    }
}

fn any_state() -> impl Strategy<Value = AppState> {
    (1..=MAX_SERVERS, any::<u64>(), 0..=20_u8, any::<[bool; 2]>()).prop_map(
        |(servers, seed, loss_percent, [animate, skips])| {
            let settings = Settings { servers, seed, loss_percent, ..Settings::default() };
            let state = AppState::new(settings).expect("the settings are valid");
            state.after(ClockAction::Animate(animate)).after(ClockAction::SkipRoutine(skips))
        },
    )
}

/// Asserts that the cached steps are consecutive.
fn assert_past_is_consecutive(state: &AppState) {
    let starts: Vec<u64> = state.past().iter().map(|step| step.before.steps()).collect();
    assert!(state.past().len() <= RECENT_STEPS);
    assert!(starts.windows(2).all(|pair| pair[1] == pair[0] + 1), "{starts:?}");
    for step in state.past().iter() {
        let number = step.before.steps() + 1;
        assert!(step.events.iter().all(|event| event.step == number), "{step:?}");
    }
}

/// Asserts that the cached recent steps match a replay of the current branch.
fn assert_past_matches_replay(state: &AppState) {
    let past = state.past();
    let first = state.position() - past.len() as u64;
    let known = past.iter().map(|step| (step.position, step.events.clone()));
    let replayed = state.history().branch().steps(first..state.position());
    let replayed = replayed.iter().map(|step| (step.position, step.events.clone()));
    assert_eq!(known.collect::<Vec<_>>(), replayed.collect::<Vec<_>>());
}

/// Asserts that the cluster equals a fresh replay of the current branch up to this position.
fn assert_cluster_matches_replay(state: &AppState) {
    let run = state.history().branch().run();
    let mut position = 0;
    let mut replayed = Cluster::new(run.settings).expect("the settings are valid");
    let end = run.play(|cluster, _| {
        position += 1;
        if position == state.position() {
            replayed = cluster.clone();
        }
    });
    end.expect("the run can be replayed");
    let now = state.cluster().now();
    if replayed.now() < now {
        replayed = in_mode(&replayed, Mode::Flow);
        let mut events = Vec::new();
        replayed.apply(&Command::Run(now), &mut events).expect("the clock can advance");
        assert_eq!(events, [], "between two steps nothing happens");
    }
    assert_eq!(&in_mode(&replayed, state.cluster().mode()), &**state.cluster());
}

/// Returns whether Back would only cancel a step that has not been executed yet.
fn has_pending_step(state: &AppState) -> bool {
    state.playback().animation().is_some_and(|it| !it.is_beat())
        || state.playback().prompt().is_some()
}

/// Returns whether the last two steps are deliveries by hand, of which the first is routine.
fn follows_routine_delivery(before: &AppState, after: &AppState) -> bool {
    let commands = after.history().branch().commands();
    let delivers_at = |position: u64| {
        let mut at_position = commands.iter().filter(|timed| timed.after == position);
        at_position.any(|timed| matches!(timed.command, Command::Deliver(_)))
    };
    before.timeline().latest().is_some_and(|first| {
        delivers_at(first.position)
            && delivers_at(first.position + 1)
            && diagnosis::is_routine_step(first, before.cluster())
    })
}

fn assert_invariants(state: &AppState) {
    let cluster = state.cluster();
    let is_in_flight = |message| cluster.network().envelope(message).is_some();
    let is_replaying = state.playback().animation().is_some_and(|it| it.is_beat());
    assert!(is_replaying || !(state.is_playing() && state.timeline().is_holding()));
    assert!(!(state.is_playing() && cluster.violation().is_some()));
    assert_eq!(state.ui().sides().len(), cluster.nodes().len());
    assert!((1..=1_000).contains(&state.pace().slowdown));
    assert!(state.next_message().is_none_or(is_in_flight));
    if let Some(prompt) = state.playback().prompt() {
        assert!(!state.is_playing() && state.seats().taken().contains(prompt.turn.server()));
        let is_input_pending = prompt.turn.message().is_none_or(|message| is_in_flight(message.id));
        assert!(is_input_pending, "the message is still in flight");
    }
    if let Some(message) = state.playback().animation().and_then(|animation| animation.message) {
        assert!(is_in_flight(message), "the message is still in flight");
    }
}

/// Asserts that each press of Back restores the cluster from before a step.
fn assert_back_reaches_the_start(mut state: AppState) {
    // Back stops at the start of a recording.
    if state.recording().is_some() {
        state = state.after(TalkAction::Cancel);
    }
    while state.position() > 0 {
        // Back first leads from a verdict to its prompt.
        if has_pending_step(&state) {
            state = state.after(TravelAction::Back);
        }
        let (past, after) = (state.past().clone(), state.cluster().clone());
        state = state.after(TravelAction::Back);
        let undone =
            past.iter().find(|it| it.position == state.position()).expect("Back has moved");
        match state.playback().prompt() {
            // A prompt reopens at the time of its input. A replayed step starts at the previous event.
            Some(prompt) if state.cluster().now() > undone.before.now() => {
                let mut again = Cluster::clone(state.cluster());
                again.apply(prompt.turn.command(), &mut Vec::new()).expect("the input is due");
                assert_eq!(again, *after);
            }
            _ => assert_eq!(state.cluster(), &undone.before),
        }
        assert_eq!(state.ui().notice(), None);
    }
    assert_eq!(state.cluster().steps(), 0);
}

#[test]
fn back_reopens_a_prompt_after_a_seek() {
    let seed = 9_802_400_642_191_362_337;
    let settings = Settings { servers: 6, seed, loss_percent: 10, ..Settings::default() };
    let state = AppState::new(settings).expect("the settings are valid");
    let mut state = state.after(ClockAction::Animate(false)).after(ClockAction::SkipRoutine(false));
    for choice in [(0, 174, 107), (44, 27, 0), (0, 25, 232), (6, 0, 0), (40, 123, 169)] {
        state = state.clone().after(action(&state, choice));
    }
    assert!(state.clone().after(TravelAction::Back).playback().prompt().is_some());
    assert_back_reaches_the_start(state);
}

#[test]
fn step_finishes_a_batch_and_back_reverses_all_of_it() {
    let cut = ClusterAction::ToggleLink(s(1), s(2), LinkDirections::Both);
    let whole = TestApp::new(3).0.after(cut);
    let stepped = whole.clone().after(TravelAction::Seek(1)).after(ClockAction::Step);
    assert_eq!(stepped.cluster(), whole.cluster());
    assert_eq!(stepped.after(TravelAction::Back).position(), 0);
}

proptest! {
    #![proptest_config(cases(256))]

    #[test]
    fn every_step_can_be_reversed(state in any_state(), choices in choices(80)) {
        let mut state = state;
        for random_choice in choices {
            let before = state.clone();
            let action = action(&state, random_choice);
            state = state.after(action);
            assert_invariants(&state);
            let took_one_step = state.position() == before.position() + 1
                && state.timeline().latest().is_some_and(|step| step.before == *before.cluster());
            let ends_batch = state.inspected().is_some_and(|step| step.steps.len() > 1)
                || state.timeline().last_command().is_some_and(|start| start < before.position() && state.history().branch().is_command(before.position()));
            let began_at_stop = !before.playback().skips_routine() || before.timeline().is_at_stop();
            // Back stops at the start of a recording. A step leads there if the recording begins during its
            // animation, or if another branch catches up with it.
            let reaches_recording = state.recording().is_some_and(|recording| recording.origin.start.position == state.position());
            if took_one_step && began_at_stop && !ends_batch && !reaches_recording {
                let mut back = state.clone();
                // Within a series of deliveries, Back skips the routine ones like any others.
                if follows_routine_delivery(&before, &state) {
                    back = back.after(ClockAction::SkipRoutine(false));
                }
                back = back.after(TravelAction::Back);
                // Canceling a press also reverses the routine steps that it has passed.
                if has_pending_step(&state) && back.position() == state.position() {
                    back = back.after(TravelAction::Back);
                }
                prop_assert_eq!(back.cluster(), before.cluster());
            }
        }
        assert_past_is_consecutive(&state);
        assert_past_matches_replay(&state);
        assert_cluster_matches_replay(&state);
        assert_back_reaches_the_start(state);
    }

    /// The state is deterministic.
    #[test]
    fn the_same_actions_produce_the_same_state(state in any_state(), choices in choices(40)) {
        let run = |mut state: AppState| {
            for &random_choice in &choices {
                state = state.clone().after(action(&state, random_choice));
            }
            state
        };
        prop_assert_eq!(run(state.clone()), run(state));
    }
}

/// The state is a value: an action never changes an earlier clone.
#[test]
fn an_action_does_not_change_an_earlier_clone() {
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let original = state.clone();
    let cluster = Cluster::clone(state.cluster());
    let mut changed = state;
    for _ in 0..50 {
        changed = changed.after(ClockAction::Tick(u64::MAX / 2));
        changed = changed.after(ClusterAction::Execute(Command::Split(vec![servers(&[1, 2])])));
    }
    assert_ne!(changed, original);
    assert_eq!(**original.cluster(), cluster);
}
