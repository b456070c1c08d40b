//! Checks that every translation has the same texts and variables as English.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::path::Path;

use fluent_syntax::ast::{
    Entry, Expression, InlineExpression, Pattern, PatternElement, VariantKey,
};
use fluent_syntax::parser::parse;
use text::{Arg, Locale, Texts, key};

/// All CLDR plural categories.
const FORMS: [&str; 6] = ["zero", "one", "two", "few", "many", "other"];

/// Returns the code and the catalog of every language except English.
fn translations() -> impl Iterator<Item = (&'static str, &'static str)> {
    let others = Locale::all().filter(|language| *language != Locale::English);
    others.map(|language| (language.code(), language.catalog()))
}

/// Returns the plural categories besides `other` that a language uses for integers.
fn plural_forms(lang: &str) -> BTreeSet<String> {
    let variants = FORMS.map(|form| format!("[{form}] {form}\n")).join(" ");
    let variants = variants.replace("[other]", "*[other]");
    let source = format!("rejection-too-many-messages = {{ $most ->\n {variants} }}\n");
    let texts = Texts::from_ftl(lang, &source).expect("valid Fluent");
    let form =
        |number| texts.with(key!("rejection-too-many-messages"), &[("most", Arg::Number(number))]);
    (0..200).map(form).filter(|form| form != "other").collect()
}

/// The variables that a text uses.
#[derive(Default)]
struct Names {
    /// All variables.
    all: BTreeSet<String>,
    /// The variables that are printed, not just used in a selector.
    printed: BTreeSet<String>,
    /// The variable and the variant keys of each selector.
    selectors: Vec<(String, BTreeSet<String>)>,
}

impl Names {
    fn read(&mut self, pattern: &Pattern<&str>) {
        for element in &pattern.elements {
            if let PatternElement::Placeable { expression } = element {
                self.read_expression(expression);
            }
        }
    }

    fn read_expression(&mut self, expression: &Expression<&str>) {
        match expression {
            Expression::Inline(InlineExpression::VariableReference { id }) => {
                self.all.insert(id.name.to_owned());
                self.printed.insert(id.name.to_owned());
            }
            Expression::Inline(InlineExpression::Placeable { expression }) => {
                self.read_expression(expression);
            }
            Expression::Inline(_) => {}
            Expression::Select { selector, variants } => {
                if let InlineExpression::VariableReference { id } = selector {
                    let key = |key: &VariantKey<&str>| match key {
                        VariantKey::Identifier { name } => (*name).to_owned(),
                        VariantKey::NumberLiteral { value } => (*value).to_owned(),
                    };
                    let keys = variants.iter().map(|variant| key(&variant.key)).collect();
                    self.all.insert(id.name.to_owned());
                    self.selectors.push((id.name.to_owned(), keys));
                }
                variants.iter().for_each(|variant| self.read(&variant.value));
            }
        }
    }
}

fn names(source: &'static str) -> BTreeMap<String, Names> {
    let file = parse(source).unwrap_or_else(|(_, errors)| panic!("{errors:?}"));
    let texts = file.body.into_iter().filter_map(|entry| match entry {
        Entry::Message(message) => Some((message.id.name.to_owned(), message.value?)),
        _ => None,
    });
    texts
        .map(|(key, pattern)| {
            let mut names = Names::default();
            names.read(&pattern);
            (key, names)
        })
        .collect()
}

/// Returns the English source of a text, to show what needs translating.
fn english(key: &str) -> String {
    let mut lines =
        Locale::English.catalog().lines().skip_while(|line| !line.starts_with(&format!("{key} =")));
    let first = lines.next().unwrap_or_default().to_owned();
    lines
        .take_while(|line| line.starts_with([' ', '}']))
        .fold(first, |text, line| text + "\n" + line)
}

/// Fails with the full list of problems, so that a translator can fix them in one pass.
fn assert_none(lang: &str, problem: &str, problems: &str) {
    assert!(problems.is_empty(), "static/texts/{lang} {problem}:\n{problems}");
}

#[test]
fn plural_forms_are_derived_from_the_plural_rule() {
    assert_eq!(Vec::from_iter(plural_forms("ru")), ["few", "many", "one"]);
    assert!(plural_forms("zh").is_empty());
}

#[test]
fn the_language_directories_match_the_supported_languages() {
    let supported = BTreeSet::from_iter(Locale::all().map(|language| language.code().to_owned()));
    for parent in ["static/texts", "static/lessons"] {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(parent);
        let entries = fs::read_dir(path).expect("the folder exists").flatten();
        let dirs = entries.filter(|entry| entry.path().is_dir());
        let found = dirs.map(|entry| entry.file_name().to_string_lossy().into_owned());
        assert_eq!(BTreeSet::from_iter(found), supported, "{parent}");
    }
}

#[test]
fn every_language_has_exactly_the_english_keys() {
    let all = names(Locale::English.catalog());
    for (lang, source) in translations() {
        Texts::from_ftl(lang, source).unwrap_or_else(|error| panic!("{lang}: {error}"));
        let translated = names(source);
        let missing = all.keys().filter(|key| !translated.contains_key(*key));
        let missing: Vec<String> = missing.map(|key| english(key)).collect();
        assert_none(lang, "is missing these texts", &missing.join("\n"));
        let extra = translated.keys().filter(|key| !all.contains_key(*key));
        let extra: Vec<&str> = extra.map(String::as_str).collect();
        assert_none(lang, "has texts that are not in English", &extra.join("\n"));
    }
}

#[test]
fn translations_use_the_same_variables_as_english() {
    let all = names(Locale::English.catalog());
    for (lang, source) in translations() {
        let mut problems = String::new();
        for (key, translated) in names(source) {
            let unknown =
                |name: &&String| all.get(&key).is_some_and(|english| !english.all.contains(*name));
            let unknown_names: Vec<&String> = translated.all.iter().filter(unknown).collect();
            if !unknown_names.is_empty() {
                let _ = writeln!(problems, "{key} uses the unknown variables {unknown_names:?}");
            }
            let missing =
                all.get(&key).map(|english| english.printed.difference(&translated.printed));
            let missing: Vec<&String> = missing.into_iter().flatten().collect();
            if !missing.is_empty() {
                let _ = writeln!(problems, "{key} omits {missing:?}");
            }
        }
        assert_none(lang, "uses different variables than English", &problems);
    }
}

/// Returns the problem with a selector's variants, if any: an unreachable variant or a missing
/// plural form.
fn variant_problem(
    variants: &BTreeSet<String>,
    words: &BTreeSet<&String>,
    forms: &BTreeSet<String>,
) -> Option<String> {
    let is_form = |variant: &&String| FORMS.contains(&variant.as_str());
    let is_number = |variant: &&String| variant.bytes().all(|byte| byte.is_ascii_digit());
    if words.is_empty() {
        // The selector is on a number.
        let is_plural =
            variants.iter().any(|variant| is_form(&variant)) && !variants.contains("other");
        let missing = forms.iter().find(|form| is_plural && !variants.contains(*form));
        return missing.map(|form| format!("has no form [{form}]"));
    }
    let known =
        |variant: &&String| words.contains(variant) || is_form(variant) || is_number(variant);
    variants
        .iter()
        .find(|variant| !known(variant))
        .map(|variant| format!("has an unreachable variant [{variant}]"))
}

#[test]
fn selectors_have_the_english_variants_or_all_required_plural_forms() {
    let all = names(Locale::English.catalog());
    for (lang, source) in translations() {
        let forms = plural_forms(lang);
        let mut problems = String::new();
        for (key, translated) in names(source) {
            for (name, variants) in &translated.selectors {
                let english = all.get(&key).into_iter().flat_map(|english| &english.selectors);
                let words: BTreeSet<&String> = english
                    .filter(|(other, _)| other == name)
                    .flat_map(|(_, variants)| variants)
                    .filter(|variant| !FORMS.contains(&variant.as_str()))
                    .collect();
                if let Some(problem) = variant_problem(variants, &words, &forms) {
                    let _ = writeln!(problems, "{key} {problem} for ${name}");
                }
            }
        }
        assert_none(lang, "has invalid selectors", &problems);
    }
}

/// A name cannot be inflected, so Russian can use it only as a sentence's subject or after a colon.
#[test]
fn russian_never_needs_to_inflect_a_players_name() {
    let files = [
        include_str!("../../../../static/texts/ru/games.ftl"),
        include_str!("../../../../static/texts/ru/rooms.ftl"),
    ];
    let lines = files.into_iter().flat_map(str::lines);
    let prefixes: Vec<&str> =
        lines.filter_map(|line| Some(line.split_once("{ $name")?.0)).collect();
    assert!(prefixes.len() > 5, "too few texts with a name were found");
    for prefix in prefixes {
        assert!(prefix.ends_with(" = ") || prefix.ends_with(": "), "{prefix}");
    }
}
