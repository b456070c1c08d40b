//! Plural categories of integers, as defined by Unicode CLDR. The tests check each language's rule
//! against CLDR.

/// A function that returns a number's plural category: `one`, `few`, `many` or `other`.
pub(super) type PluralRule = fn(u64) -> &'static str;

pub(super) fn one_or_other(number: u64) -> &'static str {
    if number == 1 { "one" } else { "other" }
}

pub(super) fn one_few_or_many(number: u64) -> &'static str {
    match (number % 10, number % 100) {
        (1..=4, 11..=14) => "many",
        (1, _) => "one",
        (2..=4, _) => "few",
        _ => "many",
    }
}

pub(super) fn always_other(_: u64) -> &'static str {
    "other"
}
