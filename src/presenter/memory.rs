//! What the stage remembers across a reload. Everything is saved as soon as it changes, because
//! after a panic the page does not get to save anything.

use presenter_protocol::follow::{Audience, RoomScreen};
use presenter_protocol::timer::Timers;
use web_sys::NavigationType;

use crate::ui::browser;
use crate::ui::kept_text::KeptText;

const NAME: KeptText = KeptText("raft-workshop-stage");

/// Set while the page is open, and so also in a duplicate of its tab and after a panic.
const IS_OPEN: KeptText = KeptText("raft-workshop-stage-open");

const TIMERS: KeptText = KeptText("raft-workshop-timers");

/// Whether the projector view is on: `true` or `false`.
const IS_PROJECTED: KeptText = KeptText("raft-workshop-projected");

/// The [`Audience`] and the [`RoomScreen`], as JSON.
const SCREEN: KeptText = KeptText("raft-workshop-screen");

/// The stage as it was before the page loaded.
#[derive(Default)]
pub(super) struct Remembered {
    pub(super) name: String,
    pub(super) timers: Timers,
    pub(super) is_projected: bool,
    pub(super) audience: Audience,
    pub(super) screen: RoomScreen,
}

/// Returns what this tab remembers. A duplicated tab inherits the storage of a stage that is still
/// open, so it starts afresh under a new name.
pub(super) fn recall() -> Remembered {
    let is_same_tab =
        IS_OPEN.get().is_none() || browser::navigation_type() == Some(NavigationType::Reload);
    let mut stage = Remembered { name: browser::random_name(), ..Remembered::default() };
    if is_same_tab {
        stage.name = NAME.get().unwrap_or(stage.name);
        stage.timers = TIMERS.get().and_then(|text| Timers::from_text(&text)).unwrap_or_default();
    }
    if is_same_tab && browser::is_reload() {
        stage.is_projected = IS_PROJECTED.get().is_some_and(|text| text == "true");
        let screen = SCREEN.get().and_then(|text| serde_json::from_str(&text).ok());
        (stage.audience, stage.screen) = screen.unwrap_or_default();
    }
    NAME.set(&stage.name);
    save_is_open(true);
    stage
}

pub(super) fn save_is_open(is_open: bool) {
    IS_OPEN.set(if is_open { "true" } else { "" });
}

pub(super) fn save_timers(timers: &Timers) {
    TIMERS.set(&timers.to_text());
}

pub(super) fn save_is_projected(is_projected: bool) {
    IS_PROJECTED.set(&is_projected.to_string());
}

pub(super) fn save_screen(audience: Audience, screen: &RoomScreen) {
    SCREEN.set(&serde_json::to_string(&(audience, screen)).unwrap_or_default());
}
