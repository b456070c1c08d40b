//! Checks that functions are short.

use std::path::Path;
use std::sync::LazyLock;

use tidy::{Function, Item, Items};

/// A function that has more lines says why.
const MAX_LINES: usize = 70;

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

fn place(item: &Item) -> String {
    format!("{}:{} {}", item.file.display(), item.line, item.name)
}

fn is_too_long(function: &&Function) -> bool {
    function.lines > MAX_LINES && !function.says_why_long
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
