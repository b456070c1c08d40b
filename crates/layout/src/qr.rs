//! Encodes links as QR codes that an audience can scan from a projector screen.

use std::fmt::Write;

use qrcodegen::{QrCode, QrCodeEcc};

/// The width of the quiet zone, which is the blank border that scanners need. It is measured in
/// modules (the code's small squares).
const QUIET_ZONE: i32 = 4;

/// The maximum number of characters in a QR code.
pub const MAX_QR_CHARS: usize = 2_953;

/// A QR code, drawn as an SVG path. It is a grid of `size` by `size` small squares, which are
/// called modules.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Code {
    /// The side length in modules, including the quiet zone.
    pub size: i32,
    /// The dark modules as SVG path data.
    pub path: String,
}

impl Code {
    /// Encodes `text` as a QR code. Returns `None` if the text is too long.
    #[must_use]
    pub fn new(text: &str) -> Option<Self> {
        // A projected code is never damaged, so use the lowest error correction level. That takes
        // the fewest modules, which makes each one larger and easier to scan.
        let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;
        let mut path = String::new();
        for y in 0..code.size() {
            for x in (0..code.size()).filter(|&x| code.get_module(x, y)) {
                // Writing to a string cannot fail.
                let _ = write!(path, "M{},{}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE);
            }
        }
        Some(Self { size: code.size() + 2 * QUIET_ZONE, path })
    }
}
