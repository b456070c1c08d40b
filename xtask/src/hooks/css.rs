//! Compiles a stylesheet for the browser: expands the named layouts and removes the comments.
//!
//! The page's `build.rs` includes this file too, so it uses only the standard library.

/// The file that defines the layouts, relative to the workspace root.
pub const LAYOUTS: &str = "static/style/layouts.css";

/// Returns `css` without comments and indentation, and with each `@media (--name)` replaced by the
/// condition that `layouts` defines for that name.
///
/// # Errors
/// Fails if a name is unknown or is combined with another condition. A browser would silently ignore
/// such a rule.
pub fn compile(css: &str, layouts: &str) -> Result<String, String> {
    let mut css = without_comments(css);
    for definition in without_comments(layouts).split(';') {
        let words: Vec<&str> = definition.split_whitespace().collect();
        if let ["@custom-media", name, condition @ ..] = words.as_slice() {
            let expanded = format!("@media {} {{", condition.join(" "));
            css = css.replace(&format!("@media ({name}) {{"), &expanded);
        }
    }
    for rule in css.split("@media").skip(1) {
        let condition = rule.split('{').next().unwrap_or_default().trim();
        if condition.contains("(--") {
            return Err(format!(
                "cannot expand `@media {condition}`: use one name from {LAYOUTS}, and nest any \
                 other condition in a second `@media`"
            ));
        }
    }
    Ok(css)
}

/// Removes the comments and the indentation. No stylesheet may have `/*` inside a string.
fn without_comments(css: &str) -> String {
    let mut pieces = css.split("/*");
    let mut code = pieces.next().unwrap_or_default().to_owned();
    code.extend(pieces.filter_map(|piece| piece.split_once("*/")).map(|(_, after)| after));
    let lines: Vec<&str> = code.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    const DEFINITIONS: &str = "/* Low; or upright. */\n@custom-media --small\n  (height < 9px),\n  \
                               (orientation: portrait);\n@custom-media --smaller (width < 5px);";

    #[test]
    fn every_use_of_a_name_gets_its_condition() {
        let css = "@media (--small) { a { top: var(--small); } }\n@media (--smaller) {}\n";
        let expected = "@media (height < 9px), (orientation: portrait) { a { top: var(--small); } }\n\
                        @media (width < 5px) {}";
        assert_eq!(compile(&css.repeat(2), DEFINITIONS), Ok([expected; 2].join("\n")));
    }

    #[test]
    fn an_unknown_or_combined_name_is_an_error() {
        for condition in ["(--large)", "(--small) and (hover)", "not (--small)"] {
            let result = compile(&format!("@media {condition} {{}}"), DEFINITIONS);
            assert!(result.is_err_and(|error| error.contains(condition)), "{condition}");
        }
    }
}
