//! The animation frame loop, which advances the simulation's virtual time as real time passes.

use std::cell::Cell;
use std::rc::Rc;

use app_state::{FrameClock, ReadingTimer};
use yew::prelude::*;

use super::frames::Frames;
use super::paint::Painter;
use crate::narration::reading_ms;
use crate::narration::waiting::WaitingLine;
use crate::ui::latest::use_latest;
use crate::ui::shared::{Shared, Store};

/// Runs the animation frame loop and returns the [`Painter`] that positions the moving elements in
/// each frame.
#[hook]
pub fn use_painter(
    state: &UseReducerHandle<Store>,
    shared: &Shared,
    clock: &Rc<Cell<f64>>,
) -> Painter {
    let painter = use_memo((), |()| Painter::default());
    let latest = use_latest(state);
    let texts = use_latest(&shared.texts);
    {
        let painter = painter.clone();
        let stopped_at = (!state.is_moving()).then(|| state.cluster().now());
        use_effect(move || painter.collect(stopped_at));
    }
    {
        let (painter, clock, shared) = (painter.clone(), clock.clone(), shared.clone());
        use_effect_with((), move |()| {
            let frame_painter = Painter::clone(&painter);
            let reading = ReadingTimer::new(move |state| reading_ms(&texts.borrow(), state));
            let mut frame_clock = FrameClock::new(reading);
            let mut waiting_line = WaitingLine::default();
            let frames = Frames::new(move |at| {
                let state = latest.borrow().clone();
                let mut frame = frame_clock.frame(&state, clock.get(), at);
                clock.set(frame.clock);
                waiting_line.show(frame.wait_ms);
                frame.actions.drain(..).for_each(|action| shared.advance(action));
                if !state.is_rendered() {
                    frame_painter.catch_up(state.cluster());
                }
                frame_painter.paint(frame, state.is_moving());
            });
            painter.set_frames(Some(frames));
            move || painter.set_frames(None)
        });
    }
    (*painter).clone()
}
