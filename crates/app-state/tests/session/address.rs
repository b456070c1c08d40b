//! Options in the page's address are applied, or reported as mistakes.

use app_state::{AddressMistake, AddressOptions, page_in_address, read_address};

/// Parses an address such as `servers=3&lang=ru`; the mistakes read `asked: possible`.
fn read(address: &str) -> (AddressOptions, Vec<String>) {
    let (options, mistakes) = read_address(|name| {
        let words = address.split('&').filter_map(|word| word.split_once('='));
        words.into_iter().find(|(it, _)| *it == name).map(|(_, value)| value.to_owned())
    });
    (options, mistakes.iter().map(in_words).collect())
}

fn in_words(mistake: &AddressMistake) -> String {
    format!("{}: {}", mistake.asked, mistake.possible)
}

#[test]
fn what_can_be_had_is_had() {
    let all = AddressOptions { servers: Some(9), seed: Some(42), slowness: Some(1) };
    let nothing = AddressOptions::default();
    for (address, options) in [
        ("servers=9&seed=42&speed=1&theme=dark&lang=ru", all),
        ("lang=zh-Hans&theme=light", nothing.clone()),
        ("lang=EN-us", nothing.clone()),
        ("utm_source=mail&embed=&x=y", nothing),
    ] {
        assert_eq!(read(address), (options, Vec::new()), "{address}");
    }
    let speed = AddressOptions { slowness: Some(30), ..AddressOptions::default() };
    assert_eq!(read("speed=30"), (speed, Vec::new()), "between two steps of the buttons");
}

#[test]
fn what_cannot_be_had_is_told_with_what_can() {
    for (word, possible) in [
        ("servers=12", "1–9"),
        ("servers=0", "1–9"),
        ("seed=x", "0–18446744073709551615"),
        ("speed=5000", "1–1000"),
        ("speed=0", "1–1000"),
        ("speed=1.5", "1–1000"),
        ("speed=", "1–1000"),
        ("theme=blue", "light, dark"),
        ("lang=fr", "en, ru, zh"),
    ] {
        let expected = (AddressOptions::default(), vec![format!("{word}: {possible}")]);
        assert_eq!(read(word), expected, "{word}");
    }
    let (options, mistakes) = read("servers=12&seed=7&theme=blue");
    assert_eq!((options.servers, options.seed, mistakes.len()), (None, Some(7), 2));
    let (_, mistakes) = read(&format!("lang={}", "x".repeat(500)));
    assert!(mistakes[0].len() < 80, "a long value is cut: {mistakes:?}");
}

#[test]
fn a_page_is_one_of_the_lesson() {
    assert_eq!(page_in_address("1", 8), Ok(0));
    assert_eq!(page_in_address("8", 8), Ok(7));
    for value in ["999", "9", "0", "-1", "three", ""] {
        let mistake = page_in_address(value, 8).expect_err(value);
        assert_eq!(in_words(&mistake), format!("page={value}: 1–8"));
    }
}
