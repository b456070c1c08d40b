//! Keys, which identify localized texts. The names of all texts in `static/texts/en` form a sorted
//! list, and a key is an index into that list. `key!` looks up the index at compile time.

use std::fmt;

include!(concat!(env!("OUT_DIR"), "/names.rs"));

/// The number of texts.
pub(super) const COUNT: usize = NAMES.len();

/// The identifier of a text. Create one with [`key!("button-play")`](crate::key), using the text's
/// name in `static/texts/en`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(u16);

/// Returns the key of the text with this name. A name that is not in `static/texts/en` is a compile
/// error.
///
/// ```
/// assert_eq!(text::key!("button-play").name(), "button-play");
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
            None => panic!(concat!(
                "no text is named ",
                $name,
                "; if it is new, run `cargo xtask keys`"
            )),
        };
        KEY
    }};
}

impl Key {
    /// Returns the key with this name, or `None` if there is no such text.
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
        // `low` is now the index of the first name that is not less than `name`.
        if low < NAMES.len() && !is_before(name.as_bytes(), NAMES[low].as_bytes()) {
            Some(Self(low as u16))
        } else {
            None
        }
    }

    /// Returns all keys, sorted by name.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..).map(Self).take(COUNT)
    }

    /// Returns the key's name.
    #[must_use]
    pub fn name(self) -> &'static str {
        NAMES[self.index()]
    }

    /// Returns the key's index among all keys.
    pub(super) fn index(self) -> usize {
        usize::from(self.0)
    }
}

// Every key must fit in a `u16`.
const _: () = assert!(COUNT <= u16::MAX as usize);

/// Returns whether `a` sorts before `b`. A `const fn` cannot compare slices with `<`.
const fn is_before(a: &[u8], b: &[u8]) -> bool {
    let mut i = 0;
    while i < a.len() && i < b.len() {
        if a[i] != b[i] {
            return a[i] < b[i];
        }
        i += 1;
    }
    a.len() < b.len()
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Keep the names out of the page's binary.
        if cfg!(target_arch = "wasm32") {
            f.debug_tuple("Key").field(&self.0).finish()
        } else {
            f.debug_tuple("Key").field(&self.name()).finish()
        }
    }
}
