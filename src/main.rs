//! The page. A release has what the first picture does without in a file of its own, which `cargo xtask
//! split` takes out of the program; while the page is being developed it is one program.

use raft_workshop::deferred::{DEFERRED, DeferredPart};
use wasm_split_helpers::SplitLoaderError;

/// The code that the first render does not need. Nothing else here may name it, or it stays in the
/// first file.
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
