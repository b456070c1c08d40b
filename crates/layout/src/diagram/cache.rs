//! A cache of the space-time diagram's rows. To compute a row, we have to replay one simulation
//! step. The cache avoids repeating that work when the user scrolls back and forth.

use std::collections::VecDeque;
use std::ops::Range;

use cluster::history::{Branch, BranchId};

use super::Row;

/// The number of rows in a block. Rows are computed and cached one block at a time.
pub const BLOCK_ROWS: u64 = 128;

/// The maximum number of cached blocks. This is enough for a few screens of rows from each of two
/// runs.
const MAX_BLOCKS: usize = 24;

/// The key of a cached block: the branch's ID, the position at which the branch forks from its
/// parent, and the block number.
///
/// A branch changes in only two ways. If it grows at its end, the cached rows stay valid. If its
/// fork moves to an earlier position, the key changes, so the stale rows are not used.
type BlockKey = (BranchId, Option<u64>, u64);

/// An LRU cache of blocks of rows.
#[derive(Debug, Default)]
pub struct RowCache {
    /// The blocks, most recently used last.
    blocks: VecDeque<(BlockKey, Vec<Row>)>,
}

impl RowCache {
    /// Returns the rows of `branch` that are in `range`. Returns fewer rows if the branch ends
    /// before the range does.
    pub fn rows(&mut self, branch: &Branch, range: Range<u64>) -> Vec<Row> {
        let end = range.end.min(branch.len());
        if range.start >= end {
            return Vec::new();
        }
        let blocks = range.start / BLOCK_ROWS..=(end - 1) / BLOCK_ROWS;
        let mut rows = Vec::new();
        for block in blocks {
            let first = block * BLOCK_ROWS;
            let offset_in_block = |position: u64| (position.saturating_sub(first)) as usize;
            let cached = self.block(branch, block);
            let until = offset_in_block(end).min(cached.len());
            rows.extend_from_slice(&cached[offset_in_block(range.start).min(until)..until]);
        }
        rows
    }

    fn block(&mut self, branch: &Branch, block: u64) -> &[Row] {
        let key = (branch.id(), branch.fork().map(|fork| fork.position), block);
        let first = block * BLOCK_ROWS;
        let block_len = branch.len().saturating_sub(first).min(BLOCK_ROWS);
        let cached = self.blocks.iter().position(|(other, _)| *other == key);
        let cached = cached.and_then(|at| self.blocks.remove(at));
        let mut rows = cached.map_or_default(|(_, rows)| rows);
        rows.truncate(block_len as usize);
        if (rows.len() as u64) < block_len {
            rows.extend(replay(branch, first + rows.len() as u64..first + block_len));
        }
        if self.blocks.len() == MAX_BLOCKS {
            self.blocks.pop_front();
        }
        self.blocks.push_back((key, rows));
        self.blocks.back().map_or(&[], |(_, rows)| rows)
    }
}

/// Replays a range of steps. One extra step is replayed to get the state after the last row.
fn replay(branch: &Branch, range: Range<u64>) -> Vec<Row> {
    let steps = branch.steps(range.start..range.end + 1);
    let after = steps.iter().skip(1).map(|next| next.before.clone());
    let states_after: Vec<_> = after.chain([branch.tip().clone()]).collect();
    let rows = steps.into_iter().zip(states_after).map(|(step, after)| Row { step, after });
    rows.take((range.end - range.start) as usize).collect()
}
