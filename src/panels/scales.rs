//! The scales of the sliders in Settings.

use cluster::Settings;

use super::parameter::Parameter;

/// The values that a slider can take.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Scale {
    /// The smallest value.
    pub start: u64,
    /// The largest value.
    pub end: u64,
    /// The distance between two values.
    pub step: u64,
}

/// The scales of the timers, the latencies and the loss. Sliders of one kind share a scale, so that
/// they can be compared.
#[derive(Clone, Debug)]
pub struct Scales([Scale; 3]);

impl Default for Scales {
    fn default() -> Self {
        Self([
            Scale { start: 10, end: 600, step: 10 },
            Scale { start: 0, end: 200, step: 5 },
            Scale { start: 0, end: 100, step: 5 },
        ])
    }
}

impl Scales {
    /// Returns a slider's scale.
    #[must_use]
    pub fn of(&self, parameter: Parameter) -> Scale {
        self.0[scale_index(parameter)]
    }

    /// Extends the scales to these settings, because a browser rounds a value that is off its scale.
    /// A scale never loses a value, so every move of a slider can be reversed.
    pub fn include(&mut self, settings: &Settings) {
        for parameter in Parameter::ALL {
            let (scale, value) = (&mut self.0[scale_index(parameter)], parameter.value(settings));
            scale.start = scale.start.min(value);
            scale.end = scale.end.max(value);
            if !value.is_multiple_of(scale.step) {
                scale.step = 1;
            }
        }
    }
}

fn scale_index(parameter: Parameter) -> usize {
    match parameter {
        Parameter::TimeoutMin | Parameter::TimeoutMax | Parameter::Heartbeat => 0,
        Parameter::LatencyMin | Parameter::LatencyMax => 1,
        Parameter::Loss => 2,
    }
}
