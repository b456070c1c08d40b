//! Failure handling that the file store and the NATS store share.

use std::io::{self, ErrorKind};

use async_nats::jetstream::{self, ErrorCode};
use room::{Outage, RoomHost};

use crate::output::print_diagnostic;

/// Converts a store error into the kind of outage that we report to connected browsers.
pub fn classify(error: &anyhow::Error) -> Outage {
    let is_full = error.chain().any(|cause| {
        is_disk_full(cause.downcast_ref()) || cause.downcast_ref().is_some_and(is_stream_full)
    });
    if is_full { Outage::StorageFull } else { Outage::StorageUnavailable }
}

fn is_disk_full(error: Option<&io::Error>) -> bool {
    matches!(
        error.map(io::Error::kind),
        Some(ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge)
    )
}

/// Returns whether JetStream rejected a request because the stream, account or server is full.
pub fn is_stream_full(error: &jetstream::Error) -> bool {
    [
        ErrorCode::STREAM_STORE_FAILED,
        ErrorCode::ACCOUNT_RESOURCES_EXCEEDED,
        ErrorCode::STORAGE_RESOURCES_EXCEEDED,
        ErrorCode::INSUFFICIENT_RESOURCES,
    ]
    .contains(&error.error_code())
}

/// Stops serving an unreadable room and logs a warning. The warning omits the parse error, which
/// could quote a participant's name or token.
pub fn set_aside(host: &mut RoomHost, code: &str) {
    if host.quarantine(code) {
        print_diagnostic(format_args!(
            "warning: skipping room {}: its records are damaged or were written by a newer version; \
             they remain in the store",
            code.escape_debug()
        ));
    }
}
