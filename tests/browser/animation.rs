//! Records the README's animation from the real page. `cargo xtask animation` runs it.

use std::fs::File;

use color_quant::NeuQuant;
use gif::{DisposalMethod, Encoder, Frame, Repeat};
use serde_json::{Value, json};

use crate::catalog::t;
use crate::page::{LAPTOP, Page, State};
use crate::pictures::pixels;

const OUTPUT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/demo.gif");

/// How far the page's clock advances between two frames, in milliseconds.
const FRAME_MS: u16 = 100;

/// The maximum number of frames, in case a scene never ends.
const MAX_FRAMES: usize = 400;

/// The palette index of pixels that have not changed since the previous frame.
const UNCHANGED: u8 = 255;

/// A script that makes the page draw a frame only when we call `advance`, so that the result does
/// not depend on the machine's speed.
const TAKE_OVER_FRAMES: &str = "
    const waiting = [];
    let time = 1e9;
    window.requestAnimationFrame = (paint) => waiting.push(paint);
    window.advance = (ms) => { time += ms; waiting.splice(0).forEach((paint) => paint(time)); };
    skip(0);";

/// The frames recorded so far, as RGBA pixels.
struct Recording<'a> {
    page: &'a Page,
    frames: Vec<Vec<u8>>,
}

impl Recording<'_> {
    /// Records until a condition holds, and then for `linger_ms` more.
    fn record(&mut self, is_over: impl Fn(&State) -> bool, linger_ms: u16) {
        while !is_over(&self.page.state()) {
            self.capture_frame();
        }
        (0..linger_ms / FRAME_MS).for_each(|_| self.capture_frame());
    }

    fn capture_frame(&mut self) {
        assert!(self.frames.len() < MAX_FRAMES, "the scene does not end");
        let _: Value = self.page.script("advance(arguments[0]);", &[json!(FRAME_MS)]);
        self.frames.push(pixels(self.page));
    }

    /// Writes a GIF in which each frame has only the pixels that changed.
    fn save(&self) {
        let sample: Vec<u8> = self.frames.iter().step_by(12).flatten().copied().collect();
        let colors = NeuQuant::new(10, usize::from(UNCHANGED), &sample);
        let (width, height) = (LAPTOP.width as u16, LAPTOP.height as u16);
        let file = File::create(OUTPUT).expect("the file can be created");
        let palette = [colors.color_map_rgb(), vec![0; 3]].concat();
        let mut encoder = Encoder::new(file, width, height, &palette).expect("the GIF is writable");
        encoder.set_repeat(Repeat::Infinite).expect("the GIF is writable");
        let mut previous: &[u8] = &[];
        for pixels in &self.frames {
            let index = |(nth, pixel): (usize, &[u8])| {
                let is_same = previous.get(nth * 4..nth * 4 + 4) == Some(pixel);
                if is_same { UNCHANGED } else { colors.index_of(pixel) as u8 }
            };
            let indexes: Vec<u8> = pixels.chunks(4).enumerate().map(index).collect();
            let frame = Frame::from_indexed_pixels(width, height, indexes, Some(UNCHANGED));
            let frame = Frame { delay: FRAME_MS / 10, dispose: DisposalMethod::Keep, ..frame };
            encoder.write_frame(&frame).expect("the GIF is writable");
            previous = pixels;
        }
    }
}

#[test]
#[ignore = "rewrites static/demo.gif"]
fn record() {
    let page = Page::open_on(LAPTOP, "seed=3&theme=light");
    page.wait_for_leader();
    page.press(&[" ", "Escape"]);
    let _: Value = page.script(TAKE_OVER_FRAMES, &[]);
    page.press(&[" "]);
    let mut recording = Recording { page: &page, frames: Vec::new() };
    recording.record(|_| true, 1200);
    page.click(t!("button-request"));
    recording.record(|state| state.servers.iter().all(|server| server.commit == 1), 1000);
    page.click(t!("button-crash-leader"));
    recording.record(|state| state.leader().is_some(), 3000);
    recording.save();
}
