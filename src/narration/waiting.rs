//! The thin line under the caption that fills while the picture stands still for the reader.

use web_sys::Element;

/// Starts and removes the line. The stylesheet animates it, so it costs no render and no work in a frame.
#[derive(Default)]
pub(crate) struct WaitingLine {
    shown_ms: Option<u32>,
}

impl WaitingLine {
    /// Shows a frame's [`wait_ms`](app_state::Frame::wait_ms).
    pub(crate) fn show(&mut self, wait_ms: Option<u32>) {
        if wait_ms == self.shown_ms {
            return;
        }
        let Some(strip) = find_strip() else { return };
        // A wait that directly follows another starts one frame later, which restarts the animation.
        self.shown_ms = wait_ms.filter(|_| self.shown_ms.is_none());
        // These fail only for an invalid attribute name.
        let _ = match self.shown_ms {
            Some(ms) => strip.set_attribute("style", &format!("--wait: {ms}ms")),
            None => strip.remove_attribute("style"),
        };
        let _ = strip.toggle_attribute_with_force("data-waiting", self.shown_ms.is_some());
    }
}

fn find_strip() -> Option<Element> {
    web_sys::window()?.document()?.query_selector(".narration-strip").ok()?
}
