//! Compares two traces server by server. The way that different servers' events interleave is
//! ignored, because it varies from run to run.

use std::collections::BTreeMap;
use std::mem;

use serde::{Deserialize, Serialize};

use crate::model::digest::digest;
use crate::model::observation::{Observation, ObservedEvent};

/// The maximum number of differences reported per server. Later differences are often just
/// consequences of the first one.
const MAX_DIFFERENCES: usize = 100;

/// The maximum number of lines to skip in each trace when realigning a server's lines after a
/// difference.
const MAX_SKIPPED: usize = 100;

/// The number of consecutive lines that must match for the traces to count as realigned.
const RESYNC_LINES: usize = 3;

/// A point at which a server behaves differently in two traces.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceDifference {
    /// The server's name.
    pub server: String,
    /// The position of the differing line in this trace, or `None` if the server has no more lines.
    pub here: Option<usize>,
    /// The position of the corresponding line in the other trace, or `None` if the server has no
    /// more lines there.
    pub there: Option<usize>,
    /// The position that the viewer shows in this trace. It is that of the differing line, or of
    /// the server's last line if `here` is `None`.
    pub position: usize,
}

/// A line's position and a hash of its content.
type LineDigest = (u32, u32);

/// The digests of each server's lines, by server name.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct TraceDigests(BTreeMap<String, Vec<LineDigest>>);

impl TraceDigests {
    /// Records an observation from the line at `position`.
    pub(crate) fn record(&mut self, position: usize, mut observation: Observation) {
        // Leave timeouts, message IDs and positions out of the hash, as they vary between runs.
        observation.state.new_timeout = None;
        match &mut observation.event {
            ObservedEvent::Sent(it) | ObservedEvent::Received(it) | ObservedEvent::Lost(it) => {
                it.id = None
            }
            ObservedEvent::FreeText { senders, .. } => senders.iter_mut().for_each(|it| it.1 = 0),
            _ => {}
        }
        let position = position as u32;
        let hash = digest(&observation);
        let lines = self.0.entry(mem::take(&mut observation.server)).or_default();
        match lines.last_mut() {
            // One line can produce several observations.
            Some((last, earlier)) if *last == position => {
                *earlier = digest((*earlier, hash)) as u32
            }
            _ => lines.push((position, hash as u32)),
        }
    }

    /// Appends the digests from the next part of the same trace.
    pub(crate) fn append(&mut self, next: Self) {
        for (server, lines) in next.0 {
            self.0.entry(server).or_default().extend(lines);
        }
    }

    fn of(&self, server: &str) -> &[LineDigest] {
        self.0.get(server).map_or(&[], Vec::as_slice)
    }

    /// Returns the differences from another trace, in trace order.
    pub(crate) fn differences_from(&self, other: &Self) -> Vec<TraceDifference> {
        let only_in_other = other.0.keys().filter(|name| !self.0.contains_key(*name));
        let for_server = |name: &String| differences(name, self.of(name), other.of(name));
        let mut all: Vec<TraceDifference> =
            self.0.keys().chain(only_in_other).flat_map(for_server).collect();
        all.sort_by_key(|difference| (difference.position, difference.here.is_none()));
        all
    }
}

fn differences(
    server: &str,
    mut ours: &[LineDigest],
    mut theirs: &[LineDigest],
) -> Vec<TraceDifference> {
    let first_position =
        |lines: &[LineDigest]| lines.first().map(|(position, _)| *position as usize);
    let last = ours.last().map_or(0, |(position, _)| *position as usize);

    let mut found = Vec::new();
    while found.len() < MAX_DIFFERENCES {
        let equal = ours.iter().zip(theirs).take_while(|(one, other)| one.1 == other.1).count();
        (ours, theirs) = (&ours[equal..], &theirs[equal..]);
        if ours.is_empty() && theirs.is_empty() {
            break;
        }
        found.push(TraceDifference {
            server: server.to_owned(),
            here: first_position(ours),
            there: first_position(theirs),
            position: first_position(ours).unwrap_or(last),
        });
        let Some((our_skip, their_skip)) = find_resync(ours, theirs) else {
            break;
        };
        (ours, theirs) = (&ours[our_skip..], &theirs[their_skip..]);
    }
    found
}

/// Returns how many lines to skip in each trace so that the two match again. Skips as few lines in
/// total as possible.
fn find_resync(ours: &[LineDigest], theirs: &[LineDigest]) -> Option<(usize, usize)> {
    let is_resynced = |&(our_skip, their_skip): &(usize, usize)| {
        let (Some(ours), Some(theirs)) = (ours.get(our_skip..), theirs.get(their_skip..)) else {
            return false;
        };
        let length = ours.len().min(theirs.len()).min(RESYNC_LINES);
        let mut pairs = ours.iter().zip(theirs).take(length);
        length > 0 && pairs.all(|(one, other)| one.1 == other.1)
    };
    let skips = (1..=2 * MAX_SKIPPED).flat_map(|total| {
        let our_skip = total.saturating_sub(MAX_SKIPPED)..=total.min(MAX_SKIPPED);
        our_skip.map(move |our_skip| (our_skip, total - our_skip))
    });
    skips.into_iter().find(is_resynced)
}
