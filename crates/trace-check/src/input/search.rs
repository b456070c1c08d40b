//! Searches a line for a phrase that most lines lack.

/// Like [`str::split_once`], which takes several times as long as [`str::contains`] to find nothing.
pub(crate) fn split_around<'a>(line: &'a str, phrase: &str) -> Option<(&'a str, &'a str)> {
    line.contains(phrase).then(|| line.split_once(phrase))?
}
