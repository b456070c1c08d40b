//! Checks that the simulator behaves identically in WebAssembly: the fixed runs must produce the
//! digests that `random/determinism.rs` checks natively.
#![cfg(target_arch = "wasm32")]

use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn fixed_runs_match_their_native_digests() {
    test_support::transcripts::check();
}
