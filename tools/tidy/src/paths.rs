//! Finds the Rust paths, such as `super::log::Log`, that a source file mentions.
//!
//! We scan tokens rather than a syntax tree, so that we also find the paths inside macros such as
//! `html!`.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::Peekable;
use std::vec::IntoIter;

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// A path as segments: `super::log::Log` is `["super", "log", "Log"]`.
pub type Segments = Vec<String>;

/// The paths and identifiers that one module mentions.
#[derive(Default, Debug)]
pub struct Mentions {
    /// The paths that the module imports with `use` or writes out in its code.
    pub used: BTreeSet<Segments>,
    /// Its `pub use` re-exports, by exported name.
    pub reexports: BTreeMap<String, Segments>,
    /// All identifiers in its code, except those in `use` declarations.
    pub identifiers: BTreeSet<String>,
    /// Its inline modules, by name.
    pub inline_modules: BTreeMap<String, Mentions>,
}

type Tokens = Peekable<IntoIter<TokenTree>>;

impl Mentions {
    /// Collects the paths and identifiers from a module's tokens.
    pub fn in_tokens(tokens: TokenStream) -> Self {
        let mut mentions = Self::default();
        mentions.read(tokens);
        mentions
    }

    fn read(&mut self, tokens: TokenStream) {
        let mut tokens: Tokens = tokens.into_iter().collect::<Vec<_>>().into_iter().peekable();
        let mut is_public = false;
        while let Some(token) = tokens.next() {
            match token {
                TokenTree::Ident(ident) if ident == "use" => self.read_use(&mut tokens, is_public),
                TokenTree::Ident(ident) if ident == "mod" => self.read_module(&mut tokens),
                // Also skip a visibility restriction such as the `(crate)` in `pub(crate)`.
                TokenTree::Ident(ident) if ident == "pub" => {
                    tokens.next_if(|next| is_group(next, Delimiter::Parenthesis));
                    is_public = true;
                    continue;
                }
                TokenTree::Ident(ident) => {
                    self.identifiers.insert(ident.to_string());
                    let path = read_path(ident.to_string(), &mut tokens);
                    if path.len() > 1 {
                        self.used.insert(path);
                    }
                }
                TokenTree::Group(group) => self.read(group.stream()),
                TokenTree::Punct(_) | TokenTree::Literal(_) => {}
            }
            is_public = false;
        }
    }

    /// Reads the module that follows a `mod` keyword, if its body is inline. A module in its own
    /// file is read separately. A module named `tests` is skipped, because tests may depend on
    /// anything.
    fn read_module(&mut self, tokens: &mut Tokens) {
        let Some(TokenTree::Ident(name)) = tokens.next() else { return };
        if let Some(TokenTree::Group(body)) =
            tokens.next_if(|next| is_group(next, Delimiter::Brace))
            && name != "tests"
        {
            self.inline_modules.insert(name.to_string(), Self::in_tokens(body.stream()));
        }
    }

    fn read_use(&mut self, tokens: &mut Tokens, is_public: bool) {
        let mut tree = Vec::new();
        for token in tokens.by_ref() {
            if matches!(&token, TokenTree::Punct(punct) if punct.as_char() == ';') {
                break;
            }
            tree.push(token);
        }
        for (path, name) in flatten_use_tree(&[], tree) {
            if is_public {
                self.reexports.insert(name, path);
            } else {
                self.used.insert(path);
            }
        }
    }
}

/// Returns each path in a `use` tree, with the name that it is imported as.
fn flatten_use_tree(prefix: &[String], tree: Vec<TokenTree>) -> Vec<(Segments, String)> {
    let mut found = Vec::new();
    let mut path = prefix.to_vec();
    let mut name = None;
    let mut tokens = tree.into_iter();
    while let Some(token) = tokens.next() {
        match token {
            TokenTree::Ident(ident) if ident == "as" => {
                name = tokens.next().map(|token| token.to_string());
            }
            TokenTree::Ident(ident) if ident == "self" && !path.is_empty() => {}
            TokenTree::Ident(ident) => path.push(ident.to_string()),
            TokenTree::Group(group) => {
                let branches = group.stream().into_iter().collect::<Vec<_>>();
                let is_comma = |token: &TokenTree| token.to_string() == ",";
                let branches = branches.split(is_comma).filter(|branch| !branch.is_empty());
                found.extend(branches.flat_map(|branch| flatten_use_tree(&path, branch.to_vec())));
                return found;
            }
            TokenTree::Punct(punct) if punct.as_char() == '*' => path.push("*".to_owned()),
            TokenTree::Punct(_) | TokenTree::Literal(_) => {}
        }
    }
    if let [.., last] = &path[..] {
        let name = name.unwrap_or_else(|| last.clone());
        found.push((path, name));
    }
    found
}

/// Reads the path that starts with this identifier.
fn read_path(first: String, tokens: &mut Tokens) -> Segments {
    let mut path = vec![first];
    let is_colon =
        |token: &TokenTree| matches!(token, TokenTree::Punct(punct) if punct.as_char() == ':');
    while tokens.next_if(is_colon).is_some() {
        // A single colon, as in `name: Type`, is not a path separator, so the path ends here.
        if tokens.next_if(is_colon).is_none() {
            break;
        }
        match tokens.next_if(|token| matches!(token, TokenTree::Ident(_))) {
            Some(ident) => path.push(ident.to_string()),
            None => break,
        }
    }
    path
}

fn is_group(token: &TokenTree, delimiter: Delimiter) -> bool {
    matches!(token, TokenTree::Group(group) if group.delimiter() == delimiter)
}
