//! Checks that the stylesheets test the window's size only through the named layouts.

use std::fs;
use std::path::Path;

/// The conditions that may follow `@media`. ARCHITECTURE.md describes them.
const LAYOUTS: [&str; 6] = [
    "/* wide */ (orientation: landscape) and (min-width: 961px) and (min-height: 471px), (orientation: landscape) and (min-width: 701px) and (min-height: 561px)",
    "/* stacked */ (orientation: portrait), (max-width: 700px) and (min-height: 561px)",
    "/* sideways */ (orientation: landscape) and (max-width: 960px) and (max-height: 560px), (orientation: landscape) and (max-height: 470px)",
    "/* compact */ (orientation: portrait), (max-width: 700px), (max-width: 960px) and (max-height: 560px), (max-height: 470px)",
    "/* narrow */ (max-width: 700px)",
    "/* magnified */ (max-height: 300px) and (not (pointer: coarse)), (max-width: 600px) and (max-height: 400px) and (not (pointer: coarse))",
];

#[test]
fn every_size_condition_is_a_named_layout() {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/style");
    let is_size = |it: &&str| {
        ["width", "height", "orientation", "aspect"].iter().any(|word| it.contains(word))
    };
    let mut found = Vec::new();
    for entry in fs::read_dir(dir).expect("the stylesheets can be listed") {
        let entry = entry.expect("an entry can be read");
        let css = fs::read_to_string(entry.path()).expect("a stylesheet can be read");
        let conditions = css.split("@media").skip(1).filter_map(|rule| rule.split('{').next());
        found
            .extend(conditions.filter(is_size).map(|it| (entry.file_name(), it.trim().to_owned())));
    }
    for layout in LAYOUTS {
        assert!(found.iter().any(|(_, it)| it == layout), "nothing uses {layout}");
    }
    found.retain(|(_, it)| !LAYOUTS.contains(&it.as_str()));
    assert!(found.is_empty(), "use one of {LAYOUTS:#?} instead of {found:#?}");
}
