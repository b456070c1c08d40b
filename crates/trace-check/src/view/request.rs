//! The request that the web page sends to its worker to start reading a trace.

use serde::{Deserialize, Serialize};

use crate::format::PatternSet;
use crate::model::options::TraceOptions;
use crate::reader::TraceReader;

/// The settings of a [`TraceReader`], in a form that can be sent to a worker.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ReadRequest {
    /// The contents of a pattern file, which describes how to parse a plain-text log.
    pub patterns: Option<String>,
    /// The options to use instead of those that the trace declares.
    pub options: Option<TraceOptions>,
    /// Whether the user has selected the `etcd` option, as opposed to leaving it selected.
    pub expects_etcd: bool,
}

impl ReadRequest {
    /// Serializes the request. Only the same build of this crate can deserialize it.
    #[must_use]
    pub fn pack(&self) -> Vec<u8> {
        postcard::to_vec(self).unwrap_or_default()
    }

    /// Deserializes the result of [`Self::pack`].
    #[must_use]
    pub fn unpack(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }

    /// Creates a reader with these settings. Returns `None` if the patterns are invalid.
    #[must_use]
    pub fn reader(&self) -> Option<TraceReader> {
        let patterns = self.patterns.as_deref().map(PatternSet::of).transpose().ok()?;
        let reader = patterns.map_or_default(TraceReader::with_patterns);
        Some(reader.with_options(self.options).expecting_etcd(self.expects_etcd))
    }
}
