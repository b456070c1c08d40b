//! The page's binary. In release builds, `cargo xtask split` moves all code that is not needed for
//! the main view into separate files. A development build is a single WebAssembly module.

use raft_workshop::app::deferred::{DEFERRED, DeferredPart, GAMES, PARTICIPANT, Scope};
use wasm_split_helpers::SplitLoaderError;

/// Returns the code that is loaded after the first paint. In a release build, only this function
/// may refer to `DEFERRED`. Any other reference would keep the deferred code in the first
/// WebAssembly file.
#[cfg(not(debug_assertions))]
#[wasm_split_helpers::wasm_split(tools, fallible)]
fn everything() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&DEFERRED)
}

/// Returns the subset of that code that a participant in a room needs.
#[cfg(not(debug_assertions))]
#[wasm_split_helpers::wasm_split(participant, fallible)]
fn participant() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&PARTICIPANT)
}

/// Returns that subset together with the games.
#[cfg(not(debug_assertions))]
#[wasm_split_helpers::wasm_split(player, fallible)]
fn games() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&GAMES)
}

#[cfg(debug_assertions)]
async fn games() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&GAMES)
}

#[cfg(debug_assertions)]
async fn everything() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&DEFERRED)
}

#[cfg(debug_assertions)]
async fn participant() -> Result<&'static DeferredPart, SplitLoaderError> {
    Ok(&PARTICIPANT)
}

fn main() {
    if cfg!(not(target_family = "wasm")) {
        eprintln!("The page runs only in a browser. To open it, run `cargo xtask serve`.");
        eprintln!("For the command-line tool, run `cargo run -p raft-workshop-cli -- --help`.");
        std::process::exit(2);
    }
    raft_workshop::run(|scope| match scope {
        Scope::Participant => Box::pin(async { participant().await.ok() }),
        Scope::Games => Box::pin(async { games().await.ok() }),
        Scope::Everything => Box::pin(async { everything().await.ok() }),
    });
}
