//! URL parameters are either applied or reported as errors.

use app_state::{UrlOptions, UrlParameterError, parse_page_parameter, parse_url_options};

/// Parses a query such as `servers=3&lang=ru`. Each error is formatted as
/// `parameter: valid values`.
fn parse(query: &str) -> (UrlOptions, Vec<String>) {
    let (options, errors) = parse_url_options(|name| {
        let parameters = query.split('&').filter_map(|parameter| parameter.split_once('='));
        parameters.into_iter().find(|(it, _)| *it == name).map(|(_, value)| value.to_owned())
    });
    (options, errors.iter().map(describe).collect())
}

fn describe(error: &UrlParameterError) -> String {
    format!("{}: {}", error.parameter, error.valid_values)
}

#[test]
fn valid_parameters_are_applied() {
    let all = UrlOptions { servers: Some(9), seed: Some(42), slowdown: Some(1) };
    let nothing = UrlOptions::default();
    for (query, options) in [
        ("servers=9&seed=42&speed=1&theme=dark&lang=ru", all),
        ("lang=zh-Hans&theme=light", nothing.clone()),
        ("speed=auto", nothing.clone()),
        ("lang=EN-us", nothing.clone()),
        ("utm_source=mail&embed=&x=y", nothing),
    ] {
        assert_eq!(parse(query), (options, Vec::new()), "{query}");
    }
    let speed = UrlOptions { slowdown: Some(30), ..UrlOptions::default() };
    assert_eq!(parse("speed=30"), (speed, Vec::new()), "a speed need not be a preset");
}

#[test]
fn an_invalid_value_is_reported_with_the_valid_ones() {
    for (parameter, valid_values) in [
        ("servers=12", "1–9"),
        ("servers=0", "1–9"),
        ("seed=x", "0–18446744073709551615"),
        ("speed=5000", "1–1000"),
        ("speed=0", "1–1000"),
        ("speed=1.5", "1–1000"),
        ("speed=", "1–1000"),
        ("theme=blue", "light, dark"),
        ("lang=xx", "en, ru, zh"),
    ] {
        let expected = (UrlOptions::default(), vec![format!("{parameter}: {valid_values}")]);
        assert_eq!(parse(parameter), expected, "{parameter}");
    }
    let (options, errors) = parse("servers=12&seed=7&theme=blue");
    assert_eq!((options.servers, options.seed, errors.len()), (None, Some(7), 2));
    let (_, errors) = parse(&format!("lang={}", "x".repeat(500)));
    assert!(errors[0].len() < 80, "a long value is truncated: {errors:?}");
}

#[test]
fn the_page_must_exist_in_the_lesson() {
    assert_eq!(parse_page_parameter("1", 8), Ok(0));
    assert_eq!(parse_page_parameter("8", 8), Ok(7));
    for value in ["999", "9", "0", "-1", "three", ""] {
        let error = parse_page_parameter(value, 8).expect_err(value);
        assert_eq!(describe(&error), format!("page={value}: 1–8"));
    }
}
