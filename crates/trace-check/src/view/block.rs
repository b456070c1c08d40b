//! Compact storage for the trace viewer. Trace lines are serialized in blocks. When the viewer
//! needs a line, it is decoded into a step, which is the line together with the state of every
//! server after that line.

use std::{iter, ops::Range};

use serde::{Deserialize, Serialize};

use super::step::{ObservedServers, ObservedStep};
use crate::format::ParsedLine;

/// The maximum number of lines in a block. To show one line, we may have to decode its whole block.
const BLOCK_LINES: usize = 64;

/// Consecutive lines from one test or Raft group, serialized together with the state needed to
/// display them.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct LineBlock {
    /// The position of the block's first line in the trace, counting only lines that report an
    /// event.
    pub(crate) first: usize,
    run: usize,
    /// The serialized state of all servers before the block, followed by the serialized lines.
    packed: Vec<u8>,
}

impl LineBlock {
    pub(crate) fn new(first: usize, run: usize, servers: &ObservedServers) -> Self {
        Self { first, run, packed: postcard::to_vec(servers).unwrap_or_default() }
    }

    pub(crate) fn has_room_for(&self, position: usize, run: usize) -> bool {
        run == self.run && position < self.first + BLOCK_LINES
    }

    pub(crate) fn push(&mut self, line: &ParsedLine) {
        // Serializing to memory cannot fail.
        postcard::to_extend(line, &mut self.packed).unwrap_or_default();
    }

    /// Returns the block's size in bytes.
    pub(crate) fn memory(&self) -> usize {
        size_of::<Self>() + self.packed.len()
    }

    /// Decodes the lines at these positions.
    pub(crate) fn steps(&self, positions: &Range<usize>) -> Vec<ObservedStep> {
        let (mut servers, mut rest): (ObservedServers, &[u8]) =
            postcard::take_from_bytes(&self.packed).unwrap_or_default();
        let lines = iter::from_fn(|| {
            let (line, after) = postcard::take_from_bytes::<ParsedLine>(rest).ok()?;
            rest = after;
            Some(line)
        });
        let mut steps = Vec::new();
        for (position, line) in (self.first..positions.end).zip(lines) {
            if position < positions.start {
                line.1.observations.iter().for_each(|observation| servers.learn(observation));
            } else {
                steps.push(ObservedStep::after(position, self.run, line, &mut servers));
            }
        }
        steps
    }
}
