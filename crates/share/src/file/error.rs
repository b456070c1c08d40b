//! The errors that can occur when reading or writing a run file (a simulation saved as JSON).

#[cfg(feature = "english")]
use std::fmt;

use cluster::Rejection;
use cluster::history::RunError;
use script::Sentence;
use text::key;

use super::schema::MAX_FILE_BYTES;
use crate::replay::ReplayError;

/// An error in a file, printed as `path: message`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FileError {
    /// The JSON path of the offending value, such as `acts[3].do`. It is empty if the error
    /// concerns the whole file.
    pub path: String,
    /// The description of the error.
    pub message: Sentence,
}

impl FileError {
    pub(super) fn too_large() -> Self {
        Self::new("", Sentence::with(key!("file-too-large"), [("most", MAX_FILE_BYTES.into())]))
    }

    pub(super) fn new(path: impl Into<String>, sentence: Sentence) -> Self {
        Self { path: path.into(), message: sentence }
    }

    pub(super) fn from_run_error(error: RunError) -> Self {
        let path = match error {
            RunError::Settings(_) => "settings".to_string(),
            RunError::Start(_) => "start".to_string(),
            RunError::TooLong | RunError::Step(..) => "events".to_string(),
            RunError::TooManyCommands => "acts".to_string(),
            RunError::OutOfOrder(number) => format!("acts[{}].after", number - 1),
            RunError::Command(number, Rejection::TimeInPast | Rejection::TimeTooLong) => {
                format!("acts[{}].at_us", number - 1)
            }
            RunError::Command(number, _) => format!("acts[{}].do", number - 1),
        };
        let sentence = match error {
            RunError::Command(_, rejection) => rejection.into(),
            RunError::OutOfOrder(_) => Sentence::of(key!("file-out-of-order")),
            error => error.into(),
        };
        Self { path, message: sentence }
    }
}

impl From<ReplayError> for FileError {
    fn from(error: ReplayError) -> Self {
        match error {
            ReplayError::Run(error) => Self::from_run_error(error),
            ReplayError::TooMuchWork => {
                Self::new("events", Sentence::of(key!("file-too-much-work")))
            }
        }
    }
}

#[cfg(feature = "english")]
impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let colon = if self.path.is_empty() { "" } else { ": " };
        write!(f, "{}{colon}{}", self.path, self.message)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for FileError {}
