//! Requests animation frames one at a time, and only when needed. An idle page requests no frames.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;

/// A paint callback that runs once in the next animation frame after each [`Frames::request`].
/// Dropping this value cancels the pending frame.
pub(super) struct Frames {
    paint: Closure<dyn FnMut(f64)>,
    /// The browser's request ID for the pending frame.
    requested: Rc<Cell<Option<i32>>>,
}

impl Frames {
    pub(super) fn new(mut paint: impl FnMut(f64) + 'static) -> Self {
        let requested = Rc::new(Cell::new(None));
        let pending = requested.clone();
        let paint = Closure::new(move |at: f64| {
            pending.set(None);
            paint(at);
        });
        Self { paint, requested }
    }

    pub(super) fn request(&self) {
        if let (None, Some(window)) = (self.requested.get(), web_sys::window()) {
            let paint = self.paint.as_ref().unchecked_ref();
            self.requested.set(window.request_animation_frame(paint).ok());
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        if let (Some(frame), Some(window)) = (self.requested.get(), web_sys::window()) {
            // This fails only if the window has been closed.
            let _ = window.cancel_animation_frame(frame);
        }
    }
}
