//! Plays demonstrations frame by frame, and measures for how long an important message is too small
//! to read.

use std::collections::BTreeMap;
use std::rc::Rc;

use app_state::{AppState, ClockAction, ClusterAction, FrameClock, Preset};
use cluster::{Command, Envelope, Settings};
use layout::{Dashes, LabeledMessage, Layout, Scene, Space, Traffic, Weight};
use raft::ServerSet;
use test_support::cases::{has_fresh_seeds, seeds};
use text::Texts;

const FRAME_MS: u64 = 20;

/// The stage of the projector view at 1280×720.
const STAGE: Space = Space { width: 909.0, height: 569.0, rem: 16.0, is_touch: false };

/// The scale below which a message is too small to read.
const SPECK: f64 = 0.5;

/// The longest real time for which an important message may be that small, in milliseconds.
const MAX_SPECK_MS: u64 = 600;

fn arranged(traffic: &Traffic, state: &AppState, texts: &Texts) -> Traffic {
    let cluster = state.cluster();
    let layout = &Layout::new(STAGE, cluster.nodes().len(), &layout::sides(cluster));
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

/// Returns the longest real time for which a message of at least `min_weight` is too small to read,
/// with and without [`Dashes`].
fn longest_speck_ms(settings: Settings, min_weight: Weight, texts: &Texts) -> [u64; 2] {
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
    let (mut frames, mut dashes, mut traffic) =
        (FrameClock::default(), Dashes::default(), Traffic::default());
    let (mut clock, mut at_ms, mut longest, mut speck_ms) = (0.0, 0, [0; 2], BTreeMap::new());
    while clock < 1_600_000.0 {
        at_ms += FRAME_MS;
        let (frame, position) = (frames.frame(&state, clock, at_ms as f64), state.position());
        clock = frame.clock;
        let now = clock as u64;
        dashes.advance(&traffic, frame.time, frame.span_us, frame.elapsed_ms);
        state = frame.actions.into_iter().fold(state, AppState::after);
        // In the last microsecond of a flight, the message has already vanished into its receiver.
        let is_arriving = state.cluster().next().is_some_and(|(at, _)| at <= now + 1);
        if let Some((_, control)) = controls.pop_if(|(at, _)| *at <= now && !is_arriving) {
            state = state.after(ClockAction::Tick(now)).after(control);
        }
        if state.position() != position {
            traffic = arranged(&traffic, &state, texts);
        }
        for (nth, poses) in
            [dashes.poses(&traffic, now, None), traffic.poses(now, None)].iter().enumerate()
        {
            for (flight, pose) in traffic.flights().iter().zip(poses) {
                let ms = speck_ms.entry((nth, flight.envelope.id.0)).or_insert(0);
                let is_important = flight.weight >= min_weight && flight.count > 0;
                *ms = if is_important && pose.scale < SPECK { *ms + FRAME_MS } else { 0 };
                longest[nth] = longest[nth].max(*ms);
            }
        }
    }
    longest
}

#[test]
fn no_important_message_waits_as_a_speck() {
    let texts = Texts::english();
    let usual =
        |seed| Settings { seed, servers: [5, 3, 5][seed as usize % 3], ..Settings::default() };
    let slow = |seed| Settings {
        seed,
        latency_min_us: 200_000,
        latency_max_us: 250_000,
        ..Settings::default()
    };
    // In the added runs, a control falls due as a message arrives, and two cards compete for a short or a crowded lane.
    let mut longest: Vec<_> = seeds(1..=30)
        .chain([494_887_303, 1_049_115_701, 209_754_179])
        .map(|seed| longest_speck_ms(usual(seed), Weight::Secondary, &texts))
        .collect();
    // A slow network carries nearly 200 messages, and the less important markers give way.
    longest.extend(seeds(1..=2).map(|seed| longest_speck_ms(slow(seed), Weight::Decisive, &texts)));
    println!("{longest:?}");
    assert!(longest.iter().all(|[limited, _]| *limited <= MAX_SPECK_MS), "{longest:?}");
    let needs_dashes = longest.iter().any(|[_, unlimited]| *unlimited > 2_000);
    assert!(needs_dashes || has_fresh_seeds(), "{longest:?}");
}
