//! The published measurements behind Figure 16 of the Raft paper. We display them for comparison
//! only. They are not used to compute our own results.
//!
//! The statistics in this file are computed from Diego Ongaro's measurements, as published in the
//! repository `heidihoward/ocaml-raft-data` under the MIT license.

use crate::duration::Interval;
use crate::error::Parameter;
use crate::setup::Setup;

/// The downtime that the paper's authors measured for one range of election timeouts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Published {
    /// The election timeout.
    pub timeout: Interval,
    /// The median, in milliseconds.
    pub median_ms: u64,
    /// The 95th percentile, in milliseconds.
    pub p95_ms: u64,
    /// The maximum, in milliseconds.
    pub max_ms: u64,
}

const fn row(timeout: Interval, median_ms: u64, p95_ms: u64, max_ms: u64) -> Published {
    Published { timeout, median_ms, p95_ms, max_ms }
}

/// The statistics for the ten curves in Figure 16.
pub const PUBLISHED: [Published; 10] = [
    row(Interval::ms(150, 150), 40_882, 104_974, 528_012),
    row(Interval::ms(150, 151), 1_198, 3_901, 8_232),
    row(Interval::ms(150, 155), 287, 763, 2_143),
    row(Interval::ms(150, 175), 141, 313, 610),
    row(Interval::ms(150, 200), 146, 293, 512),
    row(Interval::ms(150, 300), 171, 264, 603),
    row(Interval::ms(100, 200), 120, 181, 335),
    row(Interval::ms(50, 100), 67, 120, 253),
    row(Interval::ms(25, 50), 43, 83, 276),
    row(Interval::ms(12, 24), 30, 66, 152),
];

/// The curves in the figure's upper graph, which varies the amount of randomness in the election
/// timeout.
pub const VARYING_RANDOMNESS: &[Published] = PUBLISHED.split_at(6).0;

/// The curves in the figure's lower graph, which scales the whole timeout range up and down.
pub const VARYING_TIMEOUT: &[Published] = PUBLISHED.split_at(5).1;

impl Published {
    /// Returns the paper's measurements for `setup`, or `None` if no curve in Figure 16 has those
    /// settings. The seed and the number of trials are ignored.
    #[must_use]
    pub fn of(setup: &Setup) -> Option<Self> {
        let mut differences = setup.differences(Setup::FIGURE_16);
        let is_same = differences.all(|it| matches!(it, Parameter::Trials | Parameter::Seed));
        PUBLISHED.into_iter().find(|row| is_same && row.timeout == setup.timeout)
    }
}
