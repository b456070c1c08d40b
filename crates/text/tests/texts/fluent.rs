//! Checks our formatter against `fluent-bundle`.

use std::collections::BTreeSet;

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use text::{Arg, Key, Locale, Texts, key};

/// Creates a Fluent bundle that does not wrap arguments in bidi isolation marks.
fn bundle(lang: &str, source: &str) -> FluentBundle<FluentResource> {
    let lang = lang.parse().expect("a valid language tag");
    let mut bundle = FluentBundle::new(vec![lang]);
    bundle.set_use_isolating(false);
    let resource = FluentResource::try_new(source.to_owned()).expect("valid Fluent");
    bundle.add_resource(resource).expect("no text occurs twice");
    bundle
}

fn to_fluent_args<'a>(args: &[(&'a str, Arg)]) -> FluentArgs<'a> {
    let value = |arg: &Arg| match arg {
        Arg::Number(number) => FluentValue::from(*number),
        Arg::Text(words) => FluentValue::from(words.clone()),
    };
    args.iter().map(|(name, arg)| (*name, value(arg))).collect()
}

fn format_with_fluent(
    bundle: &FluentBundle<FluentResource>,
    key: Key,
    args: &FluentArgs<'_>,
) -> String {
    let pattern = bundle.get_message(key.name()).and_then(|message| message.value());
    let pattern = pattern.unwrap_or_else(|| panic!("Fluent has no text {key:?}"));
    bundle.format_pattern(pattern, Some(args), &mut Vec::new()).into_owned()
}

fn texts_and_fluent(language: Locale) -> (Texts, FluentBundle<FluentResource>) {
    let (lang, source) = (language.code(), language.catalog());
    (Texts::from_ftl(lang, source).expect("the catalog is valid"), bundle(lang, source))
}

/// Returns every word in the English catalog that follows `prefix`: variable names after `$`, and
/// variant keys after `[`.
fn words_after(prefix: char) -> BTreeSet<&'static str> {
    let ends_word = |c: char| !c.is_ascii_alphanumeric() && c != '-';
    Locale::English
        .catalog()
        .split(prefix)
        .skip(1)
        .filter_map(|rest| rest.split(ends_word).next())
        .filter(|word| !word.is_empty())
        .collect()
}

fn assert_formats_like_fluent(language: Locale) {
    let (texts, fluent) = texts_and_fluent(language);
    let names = words_after('$');
    let words: Vec<Arg> = words_after('[').into_iter().map(Arg::from).collect();
    let numbers = (0..=22_u64).chain([100, 101, 1_000, 1_000_000]).map(Arg::from);
    let values: Vec<Arg> = numbers.chain(words).chain([Arg::from("S1")]).collect();
    // Every variable gets every value, and neighboring variables get different values.
    for shift in 0..values.len() {
        let value = |nth: usize| values[(shift + nth * 7) % values.len()].clone();
        let args: Vec<(&str, Arg)> =
            names.iter().enumerate().map(|(nth, name)| (*name, value(nth))).collect();
        let fluent_args = to_fluent_args(&args);
        for key in Key::all() {
            assert_eq!(
                texts.with(key, &args),
                format_with_fluent(&fluent, key, &fluent_args),
                "{key:?} {args:?}"
            );
        }
    }
}

#[test]
fn every_text_is_formatted_like_fluent_in_every_language() {
    Locale::all().for_each(assert_formats_like_fluent);
}

#[test]
fn plural_rules_match_fluent_in_every_language() {
    let key = key!("rejection-too-many-messages");
    let source = "\
rejection-too-many-messages =
    { $most ->
        [0] none
        [one] one
        [two] two
        [few] few
        [many] many
       *[other] other
    }
";
    for lang in Locale::all().map(Locale::code) {
        let texts = Texts::from_ftl(lang, source).expect("valid Fluent");
        let fluent = bundle(lang, source);
        for number in (0..=1_250).chain([10_000, 10_011, 1_000_000, 1_000_001, 1_000_022]) {
            let args = [("most", Arg::Number(number))];
            assert_eq!(
                texts.with(key, &args),
                format_with_fluent(&fluent, key, &to_fluent_args(&args)),
                "{lang} {number}"
            );
        }
    }
}

#[test]
fn missing_arguments_are_shown_as_in_fluent() {
    for (texts, fluent) in Locale::all().map(texts_and_fluent) {
        for key in Key::all() {
            assert_eq!(
                texts.get(key),
                format_with_fluent(&fluent, key, &FluentArgs::new()),
                "{texts:?} {key:?}"
            );
        }
    }
}
