//! Individually cut links: their direction, and the point at which messages on them are lost.

use cluster::Cluster;
use raft::ServerId;

use super::layout::{Lane, Layout};
use crate::geometry::Point;

/// Half the length of the line across a way that is cut, and the distance between the two of a link that is
/// cut both ways, in multiples of the font size.
const HALF_BAR_REM: f64 = 0.9;
const BETWEEN_BARS_REM: f64 = 0.7;

/// A link of which one direction is cut, or both.
#[derive(Clone, PartialEq, Debug)]
pub struct CutLink {
    /// Whose notes don't arrive.
    pub from: ServerId,
    /// Where they don't.
    pub to: ServerId,
    /// Whether those of the other don't, either.
    pub both_ways: bool,
    /// The way up to the cut.
    pub before: Lane,
    /// The rest of the way, beyond the cut.
    pub beyond: Lane,
    /// The lines across it: one, or two where both directions are cut.
    pub bars: Vec<(Point, Point)>,
}

/// The links that are cut, besides a split. Each is named once, by the lower number first if both directions
/// are cut.
#[must_use]
pub fn cut_links(cluster: &Cluster, layout: &Layout) -> Vec<CutLink> {
    let (network, servers) = (cluster.network(), cluster.servers());
    let links = servers.iter().flat_map(|from| servers.iter().map(move |to| (from, to)));
    links
        .filter(|&(from, to)| network.is_link_cut(from, to))
        .filter(|&(from, to)| from < to || !network.is_link_cut(to, from))
        .map(|(from, to)| CutLink::new(layout, (from, to), network.is_link_cut(to, from)))
        .collect()
}

impl CutLink {
    fn new(layout: &Layout, (from, to): (ServerId, ServerId), both_ways: bool) -> Self {
        let there = layout.lane(from, to, (0.0, 0.0));
        let way = if both_ways { there.beside(&layout.lane(to, from, (0.0, 0.0))) } else { there };
        let (before, beyond) = way.halves();
        let rem = layout.space.rem;
        let apart = rem * BETWEEN_BARS_REM / 2.0;
        let shifts: &[f64] = if both_ways { &[-apart, apart] } else { &[0.0] };
        let bars = shifts.iter().map(|&shift| bar(&way, shift, rem * HALF_BAR_REM)).collect();
        Self { from, to, both_ways, before, beyond, bars }
    }
}

/// A line across the middle of a way, or so far beyond it.
fn bar(way: &Lane, shift: f64, half: f64) -> (Point, Point) {
    let (middle, along) = (way.at(0.5), way.degrees().to_radians());
    let at = |across: f64| Point {
        x: middle.x + along.cos() * shift - along.sin() * across,
        y: middle.y + along.sin() * shift + along.cos() * across,
    };
    (at(-half), at(half))
}
