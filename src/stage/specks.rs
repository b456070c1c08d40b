//! The squares that represent messages which move too fast to be read.
//!
//! Such messages come and go many times a second. Adding or removing a visible element makes the
//! browser lay out and paint the page, whereas moving one does not. So the messages' own elements
//! are hidden, and we draw them with a pool of squares that are only ever moved.

use cluster::Envelope;
use layout::{Point, Pose};
use text::Texts;
use wasm_bindgen::JsCast;
use web_sys::Element;

use super::message::outcome_class;
use super::sprite::Sprite;
use crate::ui::names::term_class;

/// The position of an unused square, which is off the stage.
const PARKED: Point = Point { x: -99.0, y: 0.0 };

/// The CSS classes that determine a square's color: those of a reply's outcome, or of a term.
pub type Color = &'static str;

/// Returns the color of a message's square.
pub(super) fn color(texts: &Texts, envelope: &Envelope) -> Color {
    outcome_class(explain::is_positive(texts, envelope))
        .unwrap_or(term_class(envelope.message.term()))
}

/// The pool of squares. Each keeps its color, because changing it would cause a repaint.
#[derive(Default)]
pub(super) struct Specks {
    container: Option<Element>,
    squares: Vec<(Sprite, Color)>,
}

impl Specks {
    /// Finds the element that holds the squares. They are discarded with it.
    pub(super) fn attach(&mut self, root: &Element) {
        if self.container.as_ref().is_none_or(|container| !container.is_connected()) {
            *self = Self {
                container: root.query_selector(".specks").ok().flatten(),
                squares: Vec::new(),
            };
        }
    }

    /// Shows a square for each message, and parks the others.
    pub(super) fn paint(&mut self, messages: impl Iterator<Item = (Color, Pose)>) {
        let mut remaining: Vec<_> = messages.collect();
        for (square, own_color) in &mut self.squares {
            match remaining.iter().position(|(color, _)| color == own_color) {
                Some(nth) => square.paint(remaining.remove(nth).1),
                None => square.move_to(PARKED),
            }
        }
        for (color, pose) in remaining {
            let Some(mut square) = self.new_square(color) else { return };
            square.paint(pose);
            self.squares.push((square, color));
        }
    }

    fn new_square(&self, color: Color) -> Option<Sprite> {
        let square = web_sys::window()?.document()?.create_element("div").ok()?;
        square.set_attribute("class", &format!("message as-speck {color}")).ok()?;
        self.container.as_ref()?.append_child(&square).ok()?;
        Some(Sprite::new(square.unchecked_ref()))
    }
}
