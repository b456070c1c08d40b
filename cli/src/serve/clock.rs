//! The host's clocks.

use std::sync::{LazyLock, Mutex, PoisonError};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use room::SteadyClock;

/// Returns the Unix time in milliseconds.
pub fn now_ms() -> u64 {
    millis(SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default())
}

/// Returns the Unix time in milliseconds as if the system's clock had not been set back since the first call.
pub fn steady_ms() -> u64 {
    static CLOCK: LazyLock<(Instant, Mutex<SteadyClock>)> =
        LazyLock::new(|| (Instant::now(), Mutex::default()));
    let (start, clock) = &*CLOCK;
    clock.lock().unwrap_or_else(PoisonError::into_inner).read(millis(start.elapsed()), now_ms())
}

fn millis(duration: Duration) -> u64 {
    duration.as_millis().try_into().unwrap_or_default()
}
