//! Run files: simulations saved as JSON, so that people and other programs can read and write them.
//!
//! `docs/run-format.md` describes the format. Commands are stored as lines of the script language.

mod error;
mod read;
mod schema;
mod write;

pub use error::FileError;
pub use read::{from_json, open, reason_to_reject};
pub use schema::{MAX_FILE_BYTES, MAX_FILE_WORK};
pub use write::to_json;
