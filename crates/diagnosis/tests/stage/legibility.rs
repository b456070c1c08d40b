//! Plays demonstrations frame by frame, and measures for how long an important card is covered.

use std::rc::Rc;

use app_state::{AppState, ClockAction, ClusterAction, FrameClock, Preset, UiAction};
use cluster::{Command, Envelope, Settings};
use layout::{Form, LabeledMessage, Layout, Pose, Rect, Scene, Space, Traffic, Weight};
use raft::ServerSet;
use test_support::TYPED_VALUES;
use text::Texts;

const FRAME_MS: u64 = 20;

/// The stage of the projector view at 1280×720.
const STAGE: Space = Space { width: 858.0, height: 569.0, rem: 16.0, is_touch: false };

fn layout_of(state: &AppState) -> Layout {
    Layout::new(STAGE, state.cluster().nodes().len(), &layout::sides(state.cluster()))
}

fn arranged(traffic: &Traffic, state: &AppState, texts: &Texts) -> Traffic {
    let cluster = state.cluster();
    let layout = &layout_of(state);
    let measure = &|it: &Envelope| LabeledMessage::new(texts, &Rc::new(it.clone())).sizes(layout);
    traffic.updated(&Scene {
        cluster,
        undisclosed: ServerSet::default(),
        layout,
        is_readable: true,
        highlighted: [None; 2],
        subjects: &[],
        measure,
    })
}

/// Returns whether each decisive card is readable: nothing on top of it reaches its middle half.
fn readable_cards(traffic: &Traffic, layout: &Layout, now: u64) -> Vec<bool> {
    let cards = traffic
        .flights()
        .iter()
        .filter(|flight| (flight.form, flight.weight) == (Form::Card, Weight::Decisive));
    let poses: Vec<Pose> = cards.filter_map(|flight| flight.pose(now, None)).collect();
    let is_readable = |(nth, Pose { area, .. }): (usize, &Pose)| {
        let middle = Rect { width: area.width / 2.0, height: area.height / 2.0, ..*area };
        let mut on_top = poses[nth + 1..].iter().map(|pose| &pose.area).chain(&layout.cards);
        !on_top.any(|other| other.overlaps(&middle))
    };
    poses.iter().enumerate().map(is_readable).collect()
}

/// Gives a talk at the Auto speed, and returns [`readable_cards`] for all of its frames.
fn samples(settings: Settings, texts: &Texts) -> Vec<bool> {
    let seed = settings.seed;
    let mut state = AppState::new(settings).expect("the settings are valid");
    let mut controls = vec![
        (1_500_000, ClusterAction::Execute(Command::SplitVote)),
        (1_400_000, ClusterAction::Execute(Command::Heal)),
        (1_000_000, ClusterAction::SplitPreset(Preset::LeaderInMinority)),
        (600_000, ClusterAction::CrashLeader),
        (500_000 + seed * 997 % 30_000, ClusterAction::Request(None)),
        (500_000, ClusterAction::Request(None)),
    ];
    let (mut frames, mut traffic) = (FrameClock::default(), Traffic::default());
    let (mut clock, mut at_ms, mut samples, mut layout) = (0.0, 0, Vec::new(), layout_of(&state));
    while clock < 1_600_000.0 {
        at_ms += FRAME_MS;
        let (frame, position) = (frames.frame(&state, clock, at_ms as f64), state.position());
        clock = frame.clock;
        let now = clock as u64;
        state = frame.actions.into_iter().fold(state, AppState::after);
        if let Some((_, control)) = controls.pop_if(|(at, _)| *at <= now) {
            // Every other talk has typed values.
            let typed =
                TYPED_VALUES[(seed as usize).wrapping_add(controls.len()) % TYPED_VALUES.len()];
            let typed = if seed.is_multiple_of(2) { typed } else { "" };
            state = state.after(UiAction::SetRequestValue(typed.to_owned()));
            state = state.after(ClockAction::Tick(now)).after(control);
        }
        if state.position() != position {
            (traffic, layout) = (arranged(&traffic, &state, texts), layout_of(&state));
        }
        samples.extend(readable_cards(&traffic, &layout, now));
    }
    samples
}

#[test]
fn cards_are_readable_for_most_of_the_real_time_although_the_clock_waits_for_the_narration() {
    let texts = Texts::english();
    for servers in [3, 5, 7] {
        let talk = |seed| samples(Settings { seed, servers, ..Settings::default() }, &texts);
        // Fixed seeds: the shares are those of typical runs.
        let samples: Vec<bool> = (1..=6).flat_map(talk).collect();
        let percent =
            samples.iter().filter(|is_readable| **is_readable).count() * 100 / samples.len();
        println!("{servers} servers: {percent}%");
        assert!(percent >= 75, "{servers} servers: {percent}%");
    }
}
