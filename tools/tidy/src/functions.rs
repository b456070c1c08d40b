//! Finds the functions in source files and measures their length.

use std::path::{Path, PathBuf};
use std::{fs, io};

use proc_macro2::Span;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};
use syn::{Attribute, Block, Ident};

use super::graph::sources;

/// A function or method with a body.
#[derive(Debug)]
pub struct Function {
    /// The function's name.
    pub name: String,
    /// The file that defines it.
    pub file: PathBuf,
    /// The 1-based number of the line that contains the function's name.
    pub line: usize,
    /// The number of lines in its body, excluding comments and blank lines.
    pub body_lines: usize,
    /// Whether its length is justified, by a `// Long: …` comment or by
    /// `#[expect(clippy::too_many_lines, reason = "…")]`.
    pub is_length_justified: bool,
}

/// Returns the functions in all Rust files under a directory.
///
/// # Errors
/// Fails if a file cannot be read or is not valid Rust.
pub fn functions_under(dir: &Path) -> io::Result<Vec<Function>> {
    let mut functions = Vec::new();
    for path in sources(dir)? {
        functions.extend(functions_in(&path, &fs::read_to_string(&path)?)?);
    }
    Ok(functions)
}

/// Returns the functions in one source file. `file` is its path and `code` is its contents.
///
/// # Errors
/// Fails if the code is not valid Rust.
pub fn functions_in(file: &Path, code: &str) -> io::Result<Vec<Function>> {
    let tree: syn::File = syn::parse_str(code)
        .map_err(|error| io::Error::other(format!("{}: {error}", file.display())))?;
    let lines = code.lines().map(str::trim_start).collect();
    let mut collector = FunctionCollector { functions: Vec::new(), file, lines };
    collector.visit_file(&tree);
    Ok(collector.functions)
}

/// A syntax tree visitor that collects the functions of one file.
struct FunctionCollector<'a> {
    functions: Vec<Function>,
    file: &'a Path,
    lines: Vec<&'a str>,
}

impl FunctionCollector<'_> {
    fn add(&mut self, name: &Ident, span: Span, attributes: &[Attribute], body: &Block) {
        // Take the lines strictly between the braces. A one-line body has none.
        let braces = body.brace_token.span;
        let range = braces.open().start().line..braces.close().end().line - 1;
        let body_text = self.lines.get(range).unwrap_or_default();
        let code = body_text.iter().filter(|line| !line.is_empty() && !line.starts_with("//"));
        let lines_above = self.lines[..span.start().line - 1].iter().rev();
        let lines_above = lines_above.take_while(|line| line.starts_with("//"));
        let has_comment = lines_above.chain(body_text).any(|line| line.starts_with("// Long: "));
        self.functions.push(Function {
            name: name.to_string(),
            file: self.file.to_owned(),
            line: name.span().start().line,
            body_lines: code.count(),
            is_length_justified: has_comment || attributes.iter().any(expects_too_many_lines),
        });
    }
}

fn expects_too_many_lines(attribute: &Attribute) -> bool {
    let tokens = attribute.meta.require_list().map(|list| list.tokens.to_string());
    attribute.path().is_ident("expect")
        && tokens.is_ok_and(|it| it.contains("too_many_lines") && it.contains("reason"))
}

impl<'ast> Visit<'ast> for FunctionCollector<'_> {
    fn visit_item_fn(&mut self, item: &'ast syn::ItemFn) {
        self.add(&item.sig.ident, item.span(), &item.attrs, &item.block);
        visit::visit_item_fn(self, item);
    }

    fn visit_impl_item_fn(&mut self, item: &'ast syn::ImplItemFn) {
        self.add(&item.sig.ident, item.span(), &item.attrs, &item.block);
        visit::visit_impl_item_fn(self, item);
    }

    fn visit_trait_item_fn(&mut self, item: &'ast syn::TraitItemFn) {
        if let Some(body) = &item.default {
            self.add(&item.sig.ident, item.span(), &item.attrs, body);
        }
        visit::visit_trait_item_fn(self, item);
    }
}
