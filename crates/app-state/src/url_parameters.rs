//! Parses the URL parameters, such as `?servers=3&seed=42&speed=100`.
//!
//! Unknown parameters are ignored, because websites often add their own parameters to shared links.

use raft::MAX_SERVERS;
use text::Locale;

use crate::notice::UrlParameterError;
use crate::playback::SPEEDS;

/// The valid URL parameters. A field is `None` if its parameter is missing or invalid.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct UrlOptions {
    /// The number of servers.
    pub servers: Option<usize>,
    /// The cluster's seed.
    pub seed: Option<u64>,
    /// The slowdown factor. It is `None` for `speed=auto`, which is the default.
    pub slowdown: Option<u32>,
}

/// Parses the URL parameters, calling `value_of` to look up each one by name. The language and the
/// theme are validated but not returned, because `index.html` applies them before the WebAssembly
/// module has loaded.
#[must_use]
pub fn parse_url_options(
    value_of: impl Fn(&str) -> Option<String>,
) -> (UrlOptions, Vec<UrlParameterError>) {
    let mut errors = Vec::new();
    let mut number = |name: &str, min: u64, max: u64| {
        let value = value_of(name)?;
        let number = value.parse().ok().filter(|number| (min..=max).contains(number));
        if number.is_none() {
            errors.push(UrlParameterError::new(name, &value, format!("{min}–{max}")));
        }
        number
    };
    let options = UrlOptions {
        servers: number("servers", 1, MAX_SERVERS as u64).map(|servers| servers as usize),
        seed: number("seed", 0, u64::MAX),
        slowdown: (value_of("speed").as_deref() != Some("auto"))
            .then(|| number("speed", SPEEDS[0].into(), SPEEDS[SPEEDS.len() - 1].into()))
            .flatten()
            .map(|slowdown| slowdown as u32),
    };
    let themes = ["light", "dark"];
    if let Some(theme) = value_of("theme").filter(|theme| !themes.contains(&theme.as_str())) {
        errors.push(UrlParameterError::new("theme", &theme, themes.join(", ")));
    }
    let is_unknown = |tag: &String| Locale::from_tag(&tag.to_ascii_lowercase()).is_none();
    if let Some(language) = value_of("lang").filter(is_unknown) {
        let codes = Locale::all().map(Locale::code).collect::<Vec<_>>().join(", ");
        errors.push(UrlParameterError::new("lang", &language, codes));
    }
    (options, errors)
}

/// Converts the `page` parameter to a zero-based index into a lesson with `pages` pages.
///
/// # Errors
/// Fails if the lesson has no such page.
pub fn parse_page_parameter(value: &str, pages: usize) -> Result<usize, UrlParameterError> {
    let page = value.parse().ok().filter(|page| (1..=pages).contains(page));
    page.map(|page| page - 1)
        .ok_or_else(|| UrlParameterError::new("page", value, format!("1–{pages}")))
}
