//! The page's binary. In release builds, `cargo xtask split` moves all code that is not needed for
//! the main view into a separate file. A development build is a single WebAssembly module.

use raft_workshop::app::deferred::{DEFERRED, DeferredPart};
use wasm_split_helpers::SplitLoaderError;

/// Returns the code that is loaded after the first paint. In a release build, only this function
/// may refer to `DEFERRED`. Any other reference would keep the deferred code in the first
/// WebAssembly file.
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
