//! Some lines of a trace as bytes, with all that it takes to show them.

use std::ops::Range;
use std::{iter, mem};

use serde::{Deserialize, Serialize};

use crate::format::ParsedLine;
use crate::moment::{ObservedMoment, ObservedServers};

/// So many lines a block has at most: as many are unpacked to show one.
const BLOCK_LINES: usize = 64;

/// Lines behind each other.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct LineBlock {
    /// The place of the first one.
    pub(crate) first: usize,
    /// The servers' known states before the block, then each line, serialized.
    packed: Vec<u8>,
}

impl LineBlock {
    pub(crate) fn new(first: usize, servers: &ObservedServers) -> Self {
        Self { first, packed: postcard::to_extend(servers, Vec::new()).unwrap_or_default() }
    }

    pub(crate) fn has_room_for(&self, place: usize) -> bool {
        place < self.first + BLOCK_LINES
    }

    pub(crate) fn push(&mut self, line: &ParsedLine) {
        // Writing to memory does not fail.
        self.packed = postcard::to_extend(line, mem::take(&mut self.packed)).unwrap_or_default();
    }

    /// How many bytes it takes.
    pub(crate) fn memory(&self) -> usize {
        size_of::<Self>() + self.packed.len()
    }

    /// Those of its lines that are at these places.
    pub(crate) fn moments(&self, places: &Range<usize>) -> Vec<ObservedMoment> {
        let (mut servers, mut rest): (ObservedServers, &[u8]) =
            postcard::take_from_bytes(&self.packed).unwrap_or_default();
        let lines = iter::from_fn(|| {
            let (line, behind) = postcard::take_from_bytes::<ParsedLine>(rest).ok()?;
            rest = behind;
            Some(line)
        });
        let mut moments = Vec::new();
        for (place, line) in (self.first..places.end).zip(lines) {
            if place < places.start {
                line.1.observations.iter().for_each(|observation| servers.learn(observation));
            } else {
                moments.push(ObservedMoment::after(place, line, &mut servers));
            }
        }
        moments
    }
}
