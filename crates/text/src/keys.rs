//! The keys of the texts: numbers for the names in `static/texts/en`.

use std::fmt;

include!(concat!(env!("OUT_DIR"), "/names.rs"));

/// How many texts there are.
pub(super) const COUNT: usize = NAMES.len();

/// Which text. Written [`key!("button-play")`](crate::key), with the name that the text has in
/// `static/texts/en`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(u16);

/// The key of the text with this name. A name that `static/texts/en` doesn't have does not
/// compile.
///
/// ```
/// assert_eq!(text::Texts::english().get(text::key!("button-play")), "Play");
/// ```
///
/// ```compile_fail
/// text::Texts::english().get(text::key!("button-plya"));
/// ```
#[macro_export]
macro_rules! key {
    ($name:literal) => {{
        const KEY: $crate::Key = match $crate::Key::find($name) {
            Some(key) => key,
            None => panic!(concat!("static/texts/en has no text ", $name)),
        };
        KEY
    }};
}

impl Key {
    /// The key of the text with this name; `None` if there is no such text.
    #[must_use]
    pub const fn find(name: &str) -> Option<Self> {
        let (mut low, mut high) = (0, NAMES.len());
        while low < high {
            let middle = low + (high - low) / 2;
            if is_before(NAMES[middle].as_bytes(), name.as_bytes()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        // The one at `low` is the first that isn't before the name.
        if low < NAMES.len() && !is_before(name.as_bytes(), NAMES[low].as_bytes()) {
            Some(Self(low as u16))
        } else {
            None
        }
    }

    /// All of them, in the order of their names.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..).map(Self).take(COUNT)
    }

    /// The name of the text.
    #[must_use]
    pub fn name(self) -> &'static str {
        NAMES[self.place()]
    }

    /// Its place among all of them.
    pub(super) fn place(self) -> usize {
        usize::from(self.0)
    }
}

// The numbers would not do for more.
const _: () = assert!(COUNT <= u16::MAX as usize);

/// Whether one text comes before another, by its bytes: what `<` says, which can't be asked while
/// the program is compiled.
const fn is_before(one: &[u8], other: &[u8]) -> bool {
    let mut at = 0;
    while at < one.len() && at < other.len() {
        if one[at] != other[at] {
            return one[at] < other[at];
        }
        at += 1;
    }
    one.len() < other.len()
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The names are not part of the page.
        if cfg!(target_arch = "wasm32") {
            f.debug_tuple("Key").field(&self.0).finish()
        } else {
            f.debug_tuple("Key").field(&self.name()).finish()
        }
    }
}
