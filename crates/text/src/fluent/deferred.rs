//! Decides which texts are deferred. At startup, the page downloads only the texts that it needs
//! for its first paint. It downloads the deferred texts later, along with the code that uses them.
//!
//! In the English catalog, the line `## [startup]` or `## [deferred]` applies to the texts below it.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::locale::Locale;

static DEFERRED: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let (mut names, mut is_deferred) = (BTreeSet::new(), false);
    for line in Locale::English.catalog().lines() {
        match line {
            "## [startup]" => is_deferred = false,
            "## [deferred]" => is_deferred = true,
            _ if is_deferred && line.starts_with(|c: char| c.is_ascii_lowercase()) => {
                names.extend(line.split([' ', '=']).next());
            }
            _ => {}
        }
    }
    names
});

/// Returns whether the text with this key is deferred.
#[must_use]
pub fn is_deferred(name: &str) -> bool {
    DEFERRED.contains(name)
}
