//! The wishes in the page's address, such as `?servers=3&seed=42&speed=100`.
//!
//! Other words may stand there as well: whoever sends links adds words of their own.

use raft::MAX_SERVERS;
use text::{Language, shortened};

use crate::SPEEDS;

/// The most letters that are told of a value that can't be had.
const MAX_VALUE_LETTERS: usize = 40;

/// The wishes in an address that can be granted; `None` where it has none.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct AddressOptions {
    /// How many servers the cluster has.
    pub servers: Option<usize>,
    /// The seed of the cluster.
    pub seed: Option<u64>,
    /// How many times slower time is shown.
    pub slowness: Option<u32>,
}

/// Something that the address asks for and that can't be had.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AddressMistake {
    /// The word as it stands in the address: `speed=5000`.
    pub asked: String,
    /// Which values can be had: `1–1000`, or `light, dark`.
    pub possible: String,
}

impl AddressMistake {
    fn new(name: &str, value: &str, possible: String) -> Self {
        Self { asked: format!("{name}={}", shortened(value, MAX_VALUE_LETTERS)), possible }
    }
}

/// Reads the address; `value_of` has the value behind each name in it. Language and theme, which
/// `index.html` chooses before the program is there, are checked only.
#[must_use]
pub fn read_address(
    value_of: impl Fn(&str) -> Option<String>,
) -> (AddressOptions, Vec<AddressMistake>) {
    let mut mistakes = Vec::new();
    let mut number = |name: &str, least: u64, most: u64| {
        let value = value_of(name)?;
        let number = value.parse().ok().filter(|number| (least..=most).contains(number));
        if number.is_none() {
            mistakes.push(AddressMistake::new(name, &value, format!("{least}–{most}")));
        }
        number
    };
    let options = AddressOptions {
        servers: number("servers", 1, MAX_SERVERS as u64).map(|servers| servers as usize),
        seed: number("seed", 0, u64::MAX),
        slowness: number("speed", SPEEDS[0].into(), SPEEDS[SPEEDS.len() - 1].into())
            .map(|slowness| slowness as u32),
    };
    let themes = ["light", "dark"];
    if let Some(theme) = value_of("theme").filter(|theme| !themes.contains(&theme.as_str())) {
        mistakes.push(AddressMistake::new("theme", &theme, themes.join(", ")));
    }
    let is_unknown = |tag: &String| Language::from_tag(&tag.to_ascii_lowercase()).is_none();
    if let Some(language) = value_of("lang").filter(is_unknown) {
        let codes = Language::ALL.map(Language::code).join(", ");
        mistakes.push(AddressMistake::new("lang", &language, codes));
    }
    (options, mistakes)
}

/// The page at which a lesson of so many pages is opened, counted from 0, by the value of `page` in the
/// address.
///
/// # Errors
/// If it has no such page.
pub fn page_in_address(value: &str, pages: usize) -> Result<usize, AddressMistake> {
    let page = value.parse().ok().filter(|page| (1..=pages).contains(page));
    page.map(|page| page - 1)
        .ok_or_else(|| AddressMistake::new("page", value, format!("1–{pages}")))
}
