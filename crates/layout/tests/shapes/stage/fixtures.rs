//! Fixtures for testing the stage (the drawing of the cluster): screen sizes, partitions and random
//! runs.

use cluster::{Cluster, Command, Settings};
use layout::{Point, Rect, Space};
use raft::{ServerId, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::{TYPED_VALUES, s, servers, typed_value, value};

/// The stage on a 1920×1080 screen. All these sizes are the space that remains once `shell.css` has
/// laid out the rest of the page.
pub const PROJECTOR: Space = Space { width: 1286.0, height: 814.0, rem: 20.0, is_touch: false };

/// The stage in a 1280×720 window.
pub const LAPTOP: Space = Space { width: 858.0, height: 534.0, rem: 14.0, is_touch: false };

/// The stage of the projector view in that window.
pub const PRESENTED: Space = Space { width: 858.0, height: 569.0, rem: 16.0, is_touch: false };

/// The stage on a 1024×768 tablet.
pub const TABLET: Space = Space { width: 686.0, height: 560.0, rem: 14.0, is_touch: true };

/// The stage on a 393×659 phone.
pub const PHONE: Space = Space { width: 393.0, height: 320.0, rem: 16.1, is_touch: true };

/// The stage on that phone, above a lesson or a panel.
pub const PHONE_WITH_PANEL: Space = Space { height: 204.0, ..PHONE };

/// The stage on an 844×390 phone in landscape orientation.
pub const PHONE_LANDSCAPE: Space = Space { width: 490.0, height: 250.0, rem: 14.0, is_touch: true };

pub const STAGES: [Space; 6] =
    [PROJECTOR, LAPTOP, TABLET, PHONE, PHONE_WITH_PANEL, PHONE_LANDSCAPE];

/// Returns every way to partition `count` servers into groups of consecutive IDs. The first item is
/// empty, which means no partition.
pub fn partitions(count: usize) -> impl Iterator<Item = Vec<ServerSet>> {
    (0..1_usize << (count - 1)).map(move |borders| {
        let numbers: Vec<usize> = (1..=count).collect();
        let sides = numbers.chunk_by(|left, _| (borders >> (left - 1)) & 1 == 0);
        sides.filter(|_| borders != 0).map(servers).collect()
    })
}

/// Returns every ordered pair of this many servers.
pub fn links(count: usize) -> impl Iterator<Item = (ServerId, ServerId)> {
    let all = move || (1..=count).map(s);
    all().flat_map(move |from| all().map(move |to| (from, to))).filter(|(from, to)| from != to)
}

pub fn distance(a: Point, b: Point) -> f64 {
    (a.x - b.x).hypot(a.y - b.y)
}

/// Returns whether `inner` is inside `outer`, allowing for rounding.
pub fn contains(outer: &Rect, inner: &Rect) -> bool {
    (outer.center.x - inner.center.x).abs() * 2.0 + inner.width <= outer.width + 1e-6
        && (outer.center.y - inner.center.y).abs() * 2.0 + inner.height <= outer.height + 1e-6
}

/// Runs random steps and faults, and passes the cluster after each one to `check`.
pub fn random_run(settings: Settings, hold: bool, mut check: impl FnMut(&Cluster)) {
    let mut cluster = Cluster::new(settings).expect("the settings are valid");
    let mut random = Pcg32::new(settings.seed, 77);
    if hold {
        cluster.apply(&Command::Hold, &mut Vec::new()).expect("messages can be held");
    }
    for _ in 0..200 {
        let command = random_command(&cluster, &mut random).unwrap_or(Command::Step);
        if cluster.apply(&command, &mut Vec::new()).is_ok() {
            check(&cluster);
        }
    }
}

fn random_command(cluster: &Cluster, random: &mut Pcg32) -> Option<Command> {
    let mut below = |count: usize| random.next_u64() as usize % count;
    let server = s(below(cluster.nodes().len()) + 1);
    let in_flight = cluster.network().envelopes();
    let message = (!in_flight.is_empty()).then(|| in_flight[below(in_flight.len())].id);
    Some(match below(60) {
        0..=3 => Command::Request(
            None,
            match below(3 * TYPED_VALUES.len()) {
                nth if nth % 3 == 0 => value("x"),
                nth => typed_value(nth),
            },
        ),
        4 => Command::Timeout(server),
        5 => Command::Crash(server),
        6..=8 => Command::Restart(server),
        9 => Command::Pause(server),
        10..=12 => Command::Resume(server),
        13 => Command::Split(vec![servers(&[1, 2])]),
        25 => Command::Cut(server, s(1)),
        14 | 15 => Command::Heal,
        16 => Command::SplitVote,
        17..=19 => Command::Duplicate(message?),
        20 => Command::Drop(message?),
        21..=24 => Command::Deliver(message?),
        _ => return None,
    })
}
