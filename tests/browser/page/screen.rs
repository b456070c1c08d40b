//! The screens that tests emulate.

use serde_json::{Value, json};

/// A viewport size in CSS pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Screen {
    pub width: u32,
    pub height: u32,
    /// Whether it is a touch screen.
    pub touch: bool,
}

impl Screen {
    /// Returns the parameters for [`SET_METRICS`].
    pub(super) fn metrics(self) -> Value {
        let Self { width, height, touch } = self;
        json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": touch })
    }
}

/// The DevTools command that emulates a screen.
pub(super) const SET_METRICS: &str = "Emulation.setDeviceMetricsOverride";

pub const PROJECTOR: Screen = Screen { width: 1920, height: 1080, touch: false };

pub const LAPTOP: Screen = Screen { width: 1280, height: 720, touch: false };

/// Safari's viewport on an iPhone 15.
pub const PHONE: Screen = Screen { width: 393, height: 659, touch: true };

pub const PHONE_SIDEWAYS: Screen = Screen { width: 844, height: 390, touch: true };

pub const TABLET: Screen = Screen { width: 1024, height: 768, touch: true };
