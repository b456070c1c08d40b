//! Names say what they mean, and mean one thing; functions are short.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

use tidy::{Function, Item, Items};

/// A function that has more lines says why.
const MAX_LINES: usize = 70;

/// Names that say nothing to who hasn't read the rest.
const EMPTY_NAMES: [&str; 4] = ["What", "Did", "did", "Hands"];

/// Words that say nothing as a part of a name either, in small letters or capitals.
const EMPTY_WORDS: [&str; 6] = ["told", "untold", "heard", "unheard", "deed", "deeds"];

/// The page's words for what is drawn.
const DRAWN_WORDS: [&str; 6] = ["note", "notes", "sheet", "sheets", "seat", "seats"];

fn items_of(code: &str) -> Items {
    let mut items = Items::default();
    items.add(Path::new("code.rs"), code).expect("it is Rust");
    items
}

/// All that the project defines, in its tests as well.
static PROJECT: LazyLock<Items> = LazyLock::new(|| {
    let mut all = Items::default();
    for package in tidy::packages() {
        let folders = ["src", "tests", "benches"].map(|folder| package.join(folder));
        for folder in folders.iter().filter(|folder| folder.is_dir()) {
            let items = Items::read(folder).unwrap_or_else(|error| panic!("{error}"));
            all.types.extend(items.types);
            all.identifiers.extend(items.identifiers);
            all.functions.extend(items.functions);
        }
    }
    all
});

/// Whether it is no test's.
fn is_of_a_program(item: &&Item) -> bool {
    item.file.components().any(|part| part.as_os_str() == "src")
}

fn place(item: &Item) -> String {
    format!("{}:{} {}", item.file.display(), item.line, item.name)
}

fn is_too_long(function: &&Function) -> bool {
    function.lines > MAX_LINES && !function.says_why_long
}

/// The words of a name in `snake_case`, `CamelCase` or capitals, in small letters.
fn words(name: &str) -> Vec<String> {
    let mut parted = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && parted.ends_with(char::is_lowercase) {
            parted.push('_');
        }
        parted.push(letter);
    }
    parted.split(|letter: char| !letter.is_alphabetic()).map(str::to_lowercase).collect()
}

fn says_nothing(item: &&Item) -> bool {
    EMPTY_NAMES.contains(&item.name.as_str())
        || words(&item.name).iter().any(|word| EMPTY_WORDS.contains(&word.as_str()))
}

fn twice<'a>(types: impl IntoIterator<Item = &'a Item>) -> Vec<String> {
    let mut by_name = BTreeMap::<&str, Vec<String>>::new();
    for item in types {
        by_name.entry(&item.name).or_default().push(place(item));
    }
    by_name.into_values().filter(|places| places.len() > 1).flatten().collect()
}

#[test]
fn components_are_functions_whose_lines_count() {
    let lines = "    let _ = 1;\n".repeat(MAX_LINES + 1);
    let too_long = |code: String| items_of(&code).functions.iter().filter(is_too_long).count();
    assert_eq!(too_long(format!("#[component]\nfn Page() {{\n{lines}}}")), 1);
    assert_eq!(too_long(format!("struct A;\nimpl A {{\nfn a() {{\n{lines}}}\n}}")), 1);
    assert_eq!(too_long(format!("// Long: a table.\n#[component]\nfn Page() {{\n{lines}}}")), 0);
    let expected = "#[expect(clippy::too_many_lines, reason = \"an arm a kind\")]";
    assert_eq!(too_long(format!("/// Text.\n{expected}\nfn page() {{\n{lines}}}")), 0);
    let most = "    let _ = 1;\n\n    // Why.\n".repeat(MAX_LINES);
    assert_eq!(too_long(format!("fn page() {{\n{most}}}")), 0, "comments don't count");
}

#[test]
fn associated_types_and_components_may_share_a_name() {
    let code = "struct A; impl Iterator for A { type Item = A; } #[component] fn A() {}";
    assert!(twice(&items_of(code).types).is_empty());
    assert_eq!(twice(&items_of("struct A; mod b { trait A {} }").types).len(), 2);
}

#[test]
fn no_function_is_long_without_a_reason() {
    assert!(PROJECT.functions.len() > 3_000, "the functions were found");
    let long = PROJECT.functions.iter().filter(is_too_long);
    let long: Vec<String> = long.map(|it| format!("{}: {}", place(&it.item), it.lines)).collect();
    assert!(
        long.is_empty(),
        "these functions have more than {MAX_LINES} lines; cut them along what they do, or say why \
         not: `// Long: …`\n{}",
        long.join("\n")
    );
}

#[test]
fn no_two_types_have_one_name() {
    let types: Vec<&Item> = PROJECT.types.iter().filter(is_of_a_program).collect();
    assert!(types.len() > 500, "the types were found");
    let twice = twice(types);
    assert!(twice.is_empty(), "one name, two meanings:\n{}", twice.join("\n"));
}

#[test]
fn an_empty_word_is_found_in_every_name_but_that_of_a_test() {
    let code = r#"
        /// What is told.
        enum ToldLine { Did { last_heard: u8 } }
        const MAX_TOLD: &str = "heard";
        #[test] #[ignore] fn it_is_told() { let (told, indeed) = html! { |heard2| 1 }; }
        proptest! { #[test] fn it_is_heard(deeds in any()) {} }
        #[cfg(test)] fn told_in(unheard: WhatIf) {}
    "#;
    let items = items_of(code);
    let found: Vec<&str> =
        items.identifiers.iter().filter(says_nothing).map(|it| it.name.as_str()).collect();
    assert_eq!(
        found.join(" "),
        "ToldLine Did last_heard MAX_TOLD told heard2 deeds told_in unheard"
    );
}

#[test]
fn names_say_something() {
    assert!(PROJECT.identifiers.len() > 10_000, "the names were found");
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples");
    let examples = Items::read(&examples).unwrap_or_else(|error| panic!("{error}"));
    let empty = PROJECT.identifiers.iter().chain(&examples.identifiers).filter(says_nothing);
    let empty: Vec<String> = empty.map(place).collect();
    assert!(empty.is_empty(), "name these after what they hold:\n{}", empty.join("\n"));
}

#[test]
fn the_algorithm_and_the_cluster_are_named_in_the_words_of_the_field() {
    let is_drawn = |item: &&Item| words(&item.name).iter().any(|it| DRAWN_WORDS.contains(&&**it));
    for folder in ["../raft/src", "../cluster/src"] {
        let items = Items::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder));
        let items = items.unwrap_or_else(|error| panic!("{error}"));
        let drawn: Vec<String> = items.identifiers.iter().filter(is_drawn).map(place).collect();
        assert!(drawn.is_empty(), "see the words in ARCHITECTURE.md:\n{}", drawn.join("\n"));
    }
}
