//! A message with its label, and the width that the label needs.

use std::rc::Rc;

use cluster::Envelope;
use explain::MessageLabel;
use text::letters;

use super::notes::BUTTONS_REM;
use crate::Widths;

/// A note with its words.
#[derive(Clone, PartialEq, Debug)]
pub struct NoteView {
    /// The note.
    pub note: Rc<Envelope>,
    /// The text on the note.
    pub text: MessageLabel,
    /// How wide it is.
    pub widths: Widths,
}

impl NoteView {
    /// From whom to whom, which is as wide for all; a letter; and what a bold sign needs besides. In multiples of
    /// the font size, as browsers measured them.
    const ADDRESS_REM: f64 = 3.2;
    const LETTER_REM: f64 = 0.48;
    const SIGN_REM: f64 = 0.3;

    /// Before the second word of a line, and at both ends of it.
    const GAP_REM: f64 = 0.35;
    const PADDING_REM: f64 = 1.3;

    /// Finds out how wide a note is from what it says.
    #[must_use]
    pub fn new(note: &Rc<Envelope>, text: MessageLabel) -> Self {
        let width = |text: &str| letters(text) as f64 * Self::LETTER_REM;
        let title = Self::ADDRESS_REM + Self::GAP_REM + width(&text.title);
        let gist = match text.short.as_str() {
            "" => 0.0,
            short => Self::GAP_REM + width(short) + Self::SIGN_REM,
        };
        let widths = Widths {
            card: (title.max(width(&text.detail)) + Self::PADDING_REM).max(BUTTONS_REM.0),
            short: Self::ADDRESS_REM + gist + Self::PADDING_REM,
        };
        Self { note: note.clone(), text, widths }
    }
}
