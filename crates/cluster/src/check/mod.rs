//! The checkers that observe a run. They check the safety properties and linearizability. They also
//! determine whether a handwritten state is reachable, and whether an older version of the
//! simulator would have behaved differently.

mod corrections;
mod linearizability;
mod reachable;
mod safety;
mod summary;

pub(crate) use corrections::Corrections;
pub use reachable::Unreachable;
pub(crate) use reachable::reason_unreachable;
pub use safety::{ClientAnswer, DigestedEntry, Property, Safety, Violation};
pub(crate) use summary::RestoreError;
pub use summary::{LogPrefix, MAX_ELECTED, SafetySummary};
