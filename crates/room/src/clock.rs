//! A clock for timing taps, which setting the system's time back does not affect.

/// The smallest change of the wall clock that is not measurement noise, in milliseconds.
const TOLERANCE_MS: u64 = 250;

/// A clock that starts at the Unix time and never falls behind the time that has passed.
///
/// It follows the monotonic clock. That clock may stop while the device sleeps, so this one also
/// makes every forward jump of the wall clock.
#[derive(Clone, Copy, Debug, Default)]
pub struct SteadyClock {
    /// The wall clock minus the monotonic clock, as of the wall clock's last jump.
    skew_ms: i64,
    /// This clock minus the monotonic clock.
    lead_ms: u64,
}

impl SteadyClock {
    /// Returns the time, given the current readings of the two system clocks.
    pub fn read(&mut self, monotonic_ms: u64, wall_ms: u64) -> u64 {
        let skew_ms = wall_ms.wrapping_sub(monotonic_ms).cast_signed();
        if skew_ms.abs_diff(self.skew_ms) > TOLERANCE_MS {
            self.lead_ms += u64::try_from(skew_ms - self.skew_ms).unwrap_or(0);
            self.skew_ms = skew_ms;
        }
        monotonic_ms + self.lead_ms
    }
}
