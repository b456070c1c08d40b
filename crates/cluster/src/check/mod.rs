//! Checks that observe a run: the safety properties, linearizability, whether a state is reachable,
//! and whether a corrected rule has mattered.

mod corrections;
mod linearizability;
mod reachable;
mod safety;
mod summary;

pub(crate) use corrections::Corrections;
pub use reachable::Unreachable;
pub(crate) use reachable::reason_unreachable;
pub use safety::{ClientAnswer, DigestedEntry, Property, Safety, Violation};
pub(crate) use summary::AccountError;
pub use summary::{Held, MAX_ELECTED, SafetyAccount};
