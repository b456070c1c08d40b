//! Where two traces differ. What each server did is compared in its own order: how the lines of several mix is chance.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::mem;

use serde::{Deserialize, Serialize};

use crate::observation::{Observation, ObservedEvent};

/// So many differences of a server are looked for: what comes after the first one may follow from it.
const MOST_DIFFERENCES: usize = 100;

/// So many lines of a server one trace may have that the other one lacks, for the two to meet again.
const MOST_SKIPPED: usize = 100;

/// So many lines in a row have to be equal again.
const EQUAL_AGAIN: usize = 3;

/// A server that does one thing in a trace, and another in the other one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceDifference {
    /// Whose lines differ.
    pub server: String,
    /// The place of the first line that does; `None` if the server does nothing more there.
    pub here: Option<usize>,
    /// The place of the corresponding line in the other trace, or `None` likewise.
    pub there: Option<usize>,
    /// Where one looks for it here: at that line, or at the last one of the server.
    pub place: usize,
}

/// A line of a server: its place, and a digest of what it tells.
type LineDigest = (u32, u32);

/// The digests of each server's lines, by server name.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct TraceDigests(BTreeMap<String, Vec<LineDigest>>);

impl TraceDigests {
    /// Takes in what the line at this place tells.
    pub(crate) fn take_in(&mut self, place: usize, mut observation: Observation) {
        // Timeouts, ids and places are others in each run.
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
            // A line can tell of several things.
            Some((last, digest)) if *last == place => {
                digest.hash(&mut hasher);
                *digest = hasher.finish() as u32;
            }
            _ => lines.push((place, hasher.finish() as u32)),
        }
    }

    /// Takes in the lines that come next.
    pub(crate) fn append(&mut self, next: Self) {
        for (server, lines) in next.0 {
            self.0.entry(server).or_default().extend(lines);
        }
    }

    fn of(&self, server: &str) -> &[LineDigest] {
        self.0.get(server).map_or(&[], Vec::as_slice)
    }

    /// Where another trace differs, the first difference first.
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
    while found.len() < MOST_DIFFERENCES {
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
        let Some((ours, theirs)) = until_equal(here, there) else {
            break;
        };
        (here, there) = (&here[ours..], &there[theirs..]);
    }
    found
}

/// After how many lines of each the two are equal again: as few as possible.
fn until_equal(here: &[LineDigest], there: &[LineDigest]) -> Option<(usize, usize)> {
    let are_equal_again = |&(ours, theirs): &(usize, usize)| {
        let (Some(here), Some(there)) = (here.get(ours..), there.get(theirs..)) else {
            return false;
        };
        let length = here.len().min(there.len()).min(EQUAL_AGAIN);
        let mut pairs = here.iter().zip(there).take(length);
        length > 0 && pairs.all(|(one, other)| one.1 == other.1)
    };
    let ways = (1..=2 * MOST_SKIPPED).flat_map(|all| {
        let ours = all.saturating_sub(MOST_SKIPPED)..=all.min(MOST_SKIPPED);
        ours.map(move |ours| (ours, all - ours))
    });
    ways.into_iter().find(are_equal_again)
}
