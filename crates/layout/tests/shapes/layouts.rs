//! Checks that every window has exactly one of the page's layouts. Zoom makes its size fractional.

const LAYOUTS: &str = include_str!("../../../../static/style/layouts.css");

fn pixels(word: &str) -> Option<f64> {
    word.split_once("px")?.0.parse().ok()
}

/// Evaluates the media query that defines a layout.
fn has_layout(name: &str, width: f64, height: f64) -> bool {
    let holds = |feature: &str| {
        let feature = feature.trim().trim_matches(['(', ')']);
        let (test, value) = feature.rsplit_once(' ').expect("a feature has a value");
        let size = if test.contains("width") { width } else { height };
        match (test, pixels(value)) {
            ("orientation:", None) => (value == "portrait") == (height >= width),
            ("max-width:" | "max-height:", Some(limit)) => size <= limit,
            ("width >" | "height >", Some(limit)) => size > limit,
            _ => panic!("unsupported feature: {feature}"),
        }
    };
    let (_, rest) = LAYOUTS.split_once(&format!("@custom-media --{name}")).expect("it is defined");
    let (queries, _) = rest.split_once(';').expect("the definition ends");
    queries.split(',').any(|query| query.split(" and ").all(holds))
}

#[test]
fn every_window_has_exactly_one_layout() {
    let limits = LAYOUTS.split_whitespace().filter_map(pixels);
    let sizes: Vec<f64> = limits.flat_map(|limit| [limit - 0.5, limit, limit + 0.5]).collect();
    assert!(!sizes.is_empty());
    for &width in &sizes {
        for &height in &sizes {
            let has = |name: &str| has_layout(name, width, height);
            let count =
                ["wide", "stacked", "sideways"].into_iter().filter(|name| has(name)).count();
            assert_eq!(count, 1, "{width}×{height}");
            assert_ne!(has("compact"), has("wide"), "{width}×{height}");
        }
    }
}
