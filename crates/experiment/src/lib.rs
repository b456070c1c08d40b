//! The election experiment from the Raft paper (§9.3, Figure 16): crash the leader many times and
//! measure how long the cluster goes without a leader.
//!
//! Every trial is an ordinary run of a [`cluster::Cluster`], so it can be replayed as a
//! [script](Setup::script) or [in the visualizer](Setup::replay). The result depends only on the
//! [`Setup`] and the trial number, so trials can run in any order and on any number of threads.
//!
//! ```
//! use experiment::{Results, Setup};
//!
//! let setup = Setup { trials: 100, ..Setup::FIGURE_16 };
//! let results: Results = (1..=setup.trials).map(|n| setup.trial(n)).collect::<Result<_, _>>()?;
//! let median = results.percentile(50).and_then(|trial| trial.downtime_us);
//! assert!(median.is_some_and(|us| (100_000..300_000).contains(&us)));
//! # Ok::<(), experiment::Error>(())
//! ```

mod duration;
mod error;
mod paper;
mod results;
mod setup;
mod trial;

pub use duration::{Interval, Millis};
pub use error::{Error, Parameter};
pub use paper::{PUBLISHED, Published, VARYING_RANDOMNESS, VARYING_TIMEOUT};
pub use results::{CSV_HEADER, Results};
pub use setup::{Logs, Setup};
pub use trial::{Replay, Trial};
