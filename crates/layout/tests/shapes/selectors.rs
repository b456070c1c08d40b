//! Checks that no stylesheet has a `:has()` selector that is expensive for the whole page.
//!
//! Chromium merges all such selectors into one invalidation rule. A single bad one, even in a
//! stylesheet for printing, makes it recompute every element's style whenever a message is sent.

use std::fs;

const STYLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/style");

/// Returns whether this selector list has a `:has()` whose argument matches frequently inserted
/// elements, or that is followed by a selector as broad as `*` or `div`.
fn is_expensive(selectors: &str) -> bool {
    selectors.split(":has(").skip(1).any(|rest| {
        let (argument, after) = rest.split_once(')').unwrap_or((rest, ""));
        let subject = after.split(',').next().unwrap_or_default();
        argument.starts_with(':')
            || argument.split([' ', ',', ':', '.']).any(|tag| tag == "i")
            || [":not(", "*", "["].iter().any(|it| argument.contains(it))
            || subject.split([' ', '(', ')']).any(|tag| ["div", "svg"].contains(&tag))
            || [" :not(", " *"].iter().any(|it| subject.contains(it))
    })
}

#[test]
fn no_selector_invalidates_the_whole_page() {
    for bad in [
        ".a:has(.b) > *",
        ".a:has(.b) > :not(.c)",
        ".a:has(.b:not(.c))",
        ".a:has([b])",
        ".a:has(i)",
        ".a:has(.b) :is(div, .c)",
    ] {
        assert!(is_expensive(bad), "{bad}");
    }
    for file in fs::read_dir(STYLES).expect("the directory exists") {
        let css = fs::read_to_string(file.expect("the file is listed").path()).expect("it is text");
        let selectors = css.split('}').flat_map(|rule| rule.rsplit('{').skip(1));
        assert_eq!(selectors.filter(|it| is_expensive(it)).collect::<Vec<_>>(), [""; 0]);
    }
}
