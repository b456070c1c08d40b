//! The page's binary. `cargo xtask split` moves the code that the first paint does not need into a
//! separate file in release builds. A development build is a single module.

use raft_workshop::app::deferred::{DEFERRED, DeferredPart};
use wasm_split_helpers::SplitLoaderError;

/// Returns the code that is loaded after the first paint. Nothing else in this file may refer to
/// `DEFERRED`, or that code stays in the first WebAssembly file.
#[cfg(not(debug_assertions))]
#[wasm_split_helpers::wasm_split(deferred, fallible)]
fn deferred_part() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&DEFERRED)
}

#[cfg(debug_assertions)]
async fn deferred_part() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&DEFERRED)
}

fn main() {
    raft_workshop::run(|| Box::pin(async { deferred_part().await.ok() }));
}
