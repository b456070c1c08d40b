//! The trace viewer's model: stores a checked trace compactly and describes its lines.

mod block;
pub(crate) mod change;
pub(crate) mod compare;
pub(crate) mod describe;
pub(crate) mod lab_bugs;
pub(crate) mod names;
mod pairing;
pub(crate) mod reading;
pub(crate) mod request;
pub(crate) mod run;
mod script;
pub(crate) mod step;
