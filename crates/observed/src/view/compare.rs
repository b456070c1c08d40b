//! Compares two traces server by server. The interleaving of different servers is ignored, because
//! it varies from run to run.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::mem;

use serde::{Deserialize, Serialize};

use crate::model::observation::{Observation, ObservedEvent};

/// The maximum number of differences reported per server. Later ones often follow from the first.
const MAX_DIFFERENCES: usize = 100;

/// The maximum number of a server's lines that are skipped to realign the traces.
const MAX_SKIPPED: usize = 100;

/// The number of consecutive equal lines after which the traces count as realigned.
const RESYNC_LINES: usize = 3;

/// A point at which a server behaves differently in two traces.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceDifference {
    /// The server's name.
    pub server: String,
    /// The position of the differing line in this trace, or `None` if the server has no more lines.
    pub here: Option<usize>,
    /// The position of the corresponding line in the other trace, or `None` likewise.
    pub there: Option<usize>,
    /// The position to show in this trace: the differing line, or else the server's last line.
    pub place: usize,
}

/// A line's position and a hash of its content.
type LineDigest = (u32, u32);

/// The digests of each server's lines, by server name.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct TraceDigests(BTreeMap<String, Vec<LineDigest>>);

impl TraceDigests {
    /// Records an observation from the line at position `place`.
    pub(crate) fn record(&mut self, place: usize, mut observation: Observation) {
        // Timeouts, message IDs and positions vary from run to run.
        observation.state.new_timeout = None;
        match &mut observation.event {
            ObservedEvent::Sent(it) | ObservedEvent::Received(it) | ObservedEvent::Lost(it) => {
                it.id = None
            }
            ObservedEvent::Noted { senders, .. } => senders.iter_mut().for_each(|it| it.1 = 0),
            _ => {}
        }
        let place = place as u32;
        let mut hasher = DefaultHasher::new();
        observation.hash(&mut hasher);
        let lines = self.0.entry(mem::take(&mut observation.server)).or_default();
        match lines.last_mut() {
            // One line can produce several observations.
            Some((last, digest)) if *last == place => {
                digest.hash(&mut hasher);
                *digest = hasher.finish() as u32;
            }
            _ => lines.push((place, hasher.finish() as u32)),
        }
    }

    /// Appends the digests of the following lines.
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
        let others_own = other.0.keys().filter(|name| !self.0.contains_key(*name));
        let of_server = |name: &String| differences(name, self.of(name), other.of(name));
        let mut all: Vec<TraceDifference> =
            self.0.keys().chain(others_own).flat_map(of_server).collect();
        all.sort_by_key(|difference| (difference.place, difference.here.is_none()));
        all
    }
}

fn differences(server: &str, ours: &[LineDigest], theirs: &[LineDigest]) -> Vec<TraceDifference> {
    let place = |lines: &[LineDigest]| lines.first().map(|(place, _)| *place as usize);
    let last = ours.last().map_or(0, |(place, _)| *place as usize);
    let (mut here, mut there) = (ours, theirs);
    let mut found = Vec::new();
    while found.len() < MAX_DIFFERENCES {
        let equal = here.iter().zip(there).take_while(|(one, other)| one.1 == other.1).count();
        (here, there) = (&here[equal..], &there[equal..]);
        if here.is_empty() && there.is_empty() {
            break;
        }
        found.push(TraceDifference {
            server: server.to_owned(),
            here: place(here),
            there: place(there),
            place: place(here).unwrap_or(last),
        });
        let Some((ours, theirs)) = find_resync(here, there) else {
            break;
        };
        (here, there) = (&here[ours..], &there[theirs..]);
    }
    found
}

/// Returns the fewest lines to skip in each trace so that the two match again.
fn find_resync(here: &[LineDigest], there: &[LineDigest]) -> Option<(usize, usize)> {
    let are_equal_again = |&(ours, theirs): &(usize, usize)| {
        let (Some(here), Some(there)) = (here.get(ours..), there.get(theirs..)) else {
            return false;
        };
        let length = here.len().min(there.len()).min(RESYNC_LINES);
        let mut pairs = here.iter().zip(there).take(length);
        length > 0 && pairs.all(|(one, other)| one.1 == other.1)
    };
    let ways = (1..=2 * MAX_SKIPPED).flat_map(|all| {
        let ours = all.saturating_sub(MAX_SKIPPED)..=all.min(MAX_SKIPPED);
        ours.map(move |ours| (ours, all - ours))
    });
    ways.into_iter().find(are_equal_again)
}
