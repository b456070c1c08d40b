//! Checks that functions are short.

use std::path::Path;

use tidy::Function;

/// The maximum length of a function body, unless a comment or an attribute justifies more.
const MAX_LINES: usize = 70;

fn is_too_long(function: &Function) -> bool {
    function.body_lines > MAX_LINES && !function.is_length_justified
}

fn count_too_long(code: &str) -> usize {
    let functions = tidy::functions_in(Path::new("code.rs"), code).expect("the code is valid");
    functions.into_iter().filter(is_too_long).count()
}

#[test]
fn long_functions_methods_and_components_need_a_justification() {
    let lines = "    let _ = 1;\n".repeat(MAX_LINES + 1);
    assert_eq!(count_too_long(&format!("#[component]\nfn Page() {{\n{lines}}}")), 1);
    assert_eq!(count_too_long(&format!("struct A;\nimpl A {{\nfn a() {{\n{lines}}}\n}}")), 1);
    let comment = "// Long: a table.";
    assert_eq!(count_too_long(&format!("{comment}\n#[component]\nfn Page() {{\n{lines}}}")), 0);
    let expect = "#[expect(clippy::too_many_lines, reason = \"one match arm per variant\")]";
    assert_eq!(count_too_long(&format!("/// Text.\n{expect}\nfn page() {{\n{lines}}}")), 0);
}

#[test]
fn comments_and_blank_lines_do_not_count() {
    let lines = "    let _ = 1;\n\n    // Why.\n".repeat(MAX_LINES);
    assert_eq!(count_too_long(&format!("fn page() {{\n{lines}}}")), 0);
}

#[test]
fn no_function_is_long_without_a_reason() {
    let dirs = tidy::packages()
        .into_iter()
        .flat_map(|package| ["src", "tests", "benches"].map(|dir| package.join(dir)))
        .filter(|dir| dir.is_dir());
    let functions: Vec<Function> = dirs
        .flat_map(|dir| tidy::functions_under(&dir).unwrap_or_else(|error| panic!("{error}")))
        .collect();
    assert!(functions.len() > 3_000, "found only {} functions", functions.len());

    let describe = |Function { file, line, name, body_lines, .. }| {
        format!("{}:{line} {name}: {body_lines}", file.display())
    };
    let long: Vec<String> = functions.into_iter().filter(is_too_long).map(describe).collect();
    assert!(
        long.is_empty(),
        "these functions have more than {MAX_LINES} lines; split them, or justify their length \
         with `// Long: …`\n{}",
        long.join("\n")
    );
}
