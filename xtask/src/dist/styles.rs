//! Shrinks the stylesheets that are inlined into the page.

/// Removes the comments and the indentation from every `<style>` element. No stylesheet may have `/*`
/// inside a string.
pub fn without_comments(html: &str) -> String {
    let mut parts = html.split("<style>");
    let mut shrunk = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (css, rest) = part.split_at(part.find("</style>").unwrap_or(0));
        let mut pieces = css.split("/*");
        let mut code = pieces.next().unwrap_or_default().to_owned();
        code.extend(pieces.filter_map(|piece| piece.split_once("*/")).map(|(_, after)| after));
        let lines: Vec<&str> =
            code.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        shrunk += &format!("<style>{}{rest}", lines.join("\n"));
    }
    shrunk
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_stylesheets_lose_their_comments() {
        let html = "<style>/* Two\n lines. */\na {\n  top: 0; /* Why. */\n}\n</style><script>/* Kept. */</script>";
        assert_eq!(
            without_comments(html),
            "<style>a {\ntop: 0;\n}</style><script>/* Kept. */</script>"
        );
    }
}
