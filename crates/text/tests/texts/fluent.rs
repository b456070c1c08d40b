//! The page fills in texts by itself; what it makes of them is what Fluent makes of them.

use std::collections::BTreeSet;

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use text::{Arg, ENGLISH, Key, Texts, key};

/// Fluent itself, without the marks round what is filled in.
fn bundle(lang: &str, source: &str) -> FluentBundle<FluentResource> {
    let lang = lang.parse().expect("this is a language");
    let mut bundle = FluentBundle::new(vec![lang]);
    bundle.set_use_isolating(false);
    let resource = FluentResource::try_new(source.to_owned()).expect("this is Fluent");
    bundle.add_resource(resource).expect("no text occurs twice");
    bundle
}

fn for_fluent<'a>(args: &[(&'a str, Arg)]) -> FluentArgs<'a> {
    let value = |arg: &Arg| match arg {
        Arg::Number(number) => FluentValue::from(*number),
        Arg::Words(words) => FluentValue::from(words.clone()),
    };
    args.iter().map(|(name, arg)| (*name, value(arg))).collect()
}

fn by_fluent(bundle: &FluentBundle<FluentResource>, key: Key, args: &FluentArgs<'_>) -> String {
    let pattern = bundle.get_message(key.name()).and_then(|message| message.value());
    let pattern = pattern.unwrap_or_else(|| panic!("Fluent has no text {key:?}"));
    bundle.format_pattern(pattern, Some(args), &mut Vec::new()).into_owned()
}

/// The files of all languages.
const LANGUAGES: [(&str, &str); 3] =
    [("en", ENGLISH), ("ru", text::RUSSIAN), ("zh", text::CHINESE)];

fn texts_and_fluent((lang, source): (&str, &str)) -> (Texts, FluentBundle<FluentResource>) {
    (Texts::from_ftl(lang, source).expect("the texts are in order"), bundle(lang, source))
}

/// Every word of the file that follows this sign: the names of what is filled in behind `$`, what
/// chooses behind `[`.
fn words_behind(sign: char) -> BTreeSet<&'static str> {
    let ends = |c: char| !c.is_ascii_alphanumeric() && c != '-';
    ENGLISH
        .split(sign)
        .skip(1)
        .filter_map(|rest| rest.split(ends).next())
        .filter(|word| !word.is_empty())
        .collect()
}

fn assert_filled_in_as_fluent_does(language: (&str, &str)) {
    let (texts, fluent) = texts_and_fluent(language);
    let names = words_behind('$');
    let words: Vec<Arg> = words_behind('[').into_iter().map(Arg::from).collect();
    let numbers = (0..=22_u64).chain([100, 101, 1_000, 1_000_000]).map(Arg::from);
    let fillings: Vec<Arg> = numbers.chain(words).chain([Arg::from("S1")]).collect();
    // Every name gets every filling, and its neighbors others than it does.
    for shift in 0..fillings.len() {
        let filling = |nth: usize| fillings[(shift + nth * 7) % fillings.len()].clone();
        let args: Vec<(&str, Arg)> =
            names.iter().enumerate().map(|(nth, name)| (*name, filling(nth))).collect();
        let same = for_fluent(&args);
        for key in Key::all() {
            assert_eq!(texts.with(key, &args), by_fluent(&fluent, key, &same), "{key:?} {args:?}");
        }
    }
}

#[test]
fn every_english_text_is_filled_in_as_fluent_does() {
    assert_filled_in_as_fluent_does(LANGUAGES[0]);
}

#[test]
fn every_russian_text_is_filled_in_as_fluent_does() {
    assert_filled_in_as_fluent_does(LANGUAGES[1]);
}

#[test]
fn every_chinese_text_is_filled_in_as_fluent_does() {
    assert_filled_in_as_fluent_does(LANGUAGES[2]);
}

#[test]
fn numbers_choose_among_forms_as_fluent_has_it_in_every_language() {
    let key = key!("refusal-too-many-notes");
    let source = "\
refusal-too-many-notes =
    { $most ->
        [0] none
        [one] one
        [two] two
        [few] few
        [many] many
       *[other] other
    }
";
    for lang in ["en", "ru", "zh"] {
        let texts = Texts::from_ftl(lang, source).expect("this is Fluent");
        let fluent = bundle(lang, source);
        for number in (0..=1_250).chain([10_000, 10_011, 1_000_000, 1_000_001, 1_000_022]) {
            let args = [("most", Arg::Number(number))];
            assert_eq!(
                texts.with(key, &args),
                by_fluent(&fluent, key, &for_fluent(&args)),
                "{lang} {number}"
            );
        }
    }
}

#[test]
fn what_is_lacking_shows_as_fluent_shows_it() {
    for (texts, fluent) in LANGUAGES.map(texts_and_fluent) {
        for key in Key::all() {
            assert_eq!(
                texts.get(key),
                by_fluent(&fluent, key, &FluentArgs::new()),
                "{texts:?} {key:?}"
            );
        }
    }
}
