//! Reports a damaged store file as an error, even if redb panics.
//!
//! `serve` never closes the file, so redb checks it at each start, and rejects the whole file if any
//! acknowledged data is damaged. Damage that escapes the check can cause a panic. Release
//! builds abort instead of unwinding, so only a panic hook can handle it.

use std::cell::Cell;
use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::sync::Once;
use std::{panic, process};

use anyhow::anyhow;

use crate::output::{ERROR_EXIT_CODE, print_error};

thread_local! {
    static FILE_IN_USE: Cell<Option<PathBuf>> = const { Cell::new(None) };
}

/// Returns the error for a damaged file, with advice.
pub fn damaged(detail: impl Display) -> anyhow::Error {
    anyhow!(
        "it is damaged or is not a room store ({detail}); restore it from a backup, or start with \
         no rooms by passing another file to --rooms"
    )
}

/// Runs an operation on a store file. If it panics, reports the file as damaged and exits.
pub fn exit_if_damaged<T>(path: &Path, operation: impl FnOnce() -> T) -> T {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let default_hook = panic::take_hook();
        panic::set_hook(Box::new(move |panic| {
            let Some(path) = FILE_IN_USE.take() else { return default_hook(panic) };
            let error = damaged("a database page is unreadable");
            print_error(&error.context(format!("cannot read {}", path.display())));
            process::exit(ERROR_EXIT_CODE.into());
        }));
    });
    FILE_IN_USE.set(Some(path.to_owned()));
    let result = operation();
    FILE_IN_USE.set(None);
    result
}
