//! The items that a file defines: its types, its functions, and the identifiers in it.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use proc_macro2::{Delimiter, Group, Span, TokenStream, TokenTree};
use syn::spanned::Spanned;
use syn::visit::{self, Visit};
use syn::{Attribute, Block, Ident};

use super::graph::sources;

/// The types and functions of some files.
#[derive(Default, Debug)]
pub struct Items {
    /// Structs, enums, unions, traits and aliases; no associated types. A Yew component is a
    /// function: it may be called after what it draws.
    pub types: Vec<Item>,
    /// Functions and methods.
    pub functions: Vec<Function>,
    /// Every identifier, where it first stands in a file, in macros too. The names of tests are left
    /// out: they are sentences.
    pub identifiers: Vec<Item>,
}

/// Something that has a name.
#[derive(Debug)]
pub struct Item {
    /// The identifier, as the code spells it.
    pub name: String,
    /// The file that it stands in.
    pub file: PathBuf,
    /// In which line of it, from 1.
    pub line: usize,
}

/// A function, or a method.
#[derive(Debug)]
pub struct Function {
    /// Its name and place.
    pub item: Item,
    /// How many lines its body has, without comments and empty lines.
    pub lines: usize,
    /// Whether it is said why it is long: by a comment that begins with `Long: `, or where clippy is
    /// told to expect it.
    pub says_why_long: bool,
}

impl Items {
    /// Collects the items of the Rust files in a folder and below.
    ///
    /// # Errors
    /// If a file can't be read or is not Rust.
    pub fn read(folder: &Path) -> io::Result<Self> {
        let mut items = Self::default();
        for path in sources(folder)? {
            items.add(&path, &fs::read_to_string(&path)?)?;
        }
        Ok(items)
    }

    /// Adds what a file with this code defines.
    ///
    /// # Errors
    /// If it is not Rust.
    pub fn add(&mut self, file: &Path, code: &str) -> io::Result<()> {
        let not_rust = |error| io::Error::other(format!("{}: {error}", file.display()));
        let tokens: TokenStream = code.parse().map_err(syn::Error::from).map_err(not_rust)?;
        let tree: syn::File = syn::parse2(tokens.clone()).map_err(not_rust)?;
        let lines = code.lines().map(str::trim_start).collect();
        let mut finder = Finder { items: self, file, lines };
        finder.visit_file(&tree);
        finder.add_identifiers(tokens, &mut BTreeSet::new());
        Ok(())
    }
}

struct Finder<'a> {
    items: &'a mut Items,
    file: &'a Path,
    lines: Vec<&'a str>,
}

impl Finder<'_> {
    fn item(&self, name: &Ident) -> Item {
        let line = name.span().start().line;
        Item { name: name.to_string(), file: self.file.to_owned(), line }
    }

    /// Goes by tokens, since the tree has nothing of what stands in `html!` or `proptest!`.
    fn add_identifiers(&mut self, tokens: TokenStream, seen: &mut BTreeSet<String>) {
        let mut is_test = false;
        let mut tokens = tokens.into_iter();
        while let Some(token) = tokens.next() {
            match token {
                TokenTree::Group(group) => {
                    is_test |= is_test_attribute(&group);
                    self.add_identifiers(group.stream(), seen);
                }
                TokenTree::Ident(word) if is_test && word == "fn" => {
                    tokens.next();
                    is_test = false;
                }
                TokenTree::Ident(name) if seen.insert(name.to_string()) => {
                    let item = self.item(&name);
                    self.items.identifiers.push(item);
                }
                _ => {}
            }
        }
    }

    fn add_type(&mut self, name: &Ident) {
        let item = self.item(name);
        self.items.types.push(item);
    }

    fn add_function(&mut self, name: &Ident, whole: Span, attributes: &[Attribute], body: &Block) {
        // The braces stand in lines of their own, or there is one line.
        let within = self.between(body.span().start().line, body.span().end().line - 1);
        let lines = within.iter().filter(|line| !line.is_empty() && !line.starts_with("//"));
        let above = self.lines[..whole.start().line - 1].iter().rev();
        let mut above = above.take_while(|line| line.starts_with("//"));
        let says_why = |line: &&str| line.starts_with("// Long: ");
        let is_expected = attributes.iter().any(|attribute| {
            let tokens = attribute.meta.require_list().map(|list| list.tokens.to_string());
            attribute.path().is_ident("expect")
                && tokens.is_ok_and(|it| it.contains("too_many_lines") && it.contains("reason"))
        });
        let function = Function {
            item: self.item(name),
            lines: lines.count(),
            says_why_long: is_expected || above.any(says_why) || within.iter().any(says_why),
        };
        self.items.functions.push(function);
    }

    /// The lines from one to another, without the last.
    fn between(&self, from: usize, to: usize) -> Vec<&str> {
        self.lines.get(from..to).unwrap_or_default().to_vec()
    }
}

/// Whether these are the brackets of `#[test]` or `#[tokio::test]`.
fn is_test_attribute(group: &Group) -> bool {
    group.delimiter() == Delimiter::Bracket
        && matches!(group.stream().into_iter().last(), Some(TokenTree::Ident(it)) if it == "test")
}

impl<'ast> Visit<'ast> for Finder<'_> {
    fn visit_item_struct(&mut self, item: &'ast syn::ItemStruct) {
        self.add_type(&item.ident);
    }

    fn visit_item_enum(&mut self, item: &'ast syn::ItemEnum) {
        self.add_type(&item.ident);
    }

    fn visit_item_union(&mut self, item: &'ast syn::ItemUnion) {
        self.add_type(&item.ident);
    }

    fn visit_item_type(&mut self, item: &'ast syn::ItemType) {
        self.add_type(&item.ident);
    }

    fn visit_item_trait(&mut self, item: &'ast syn::ItemTrait) {
        self.add_type(&item.ident);
        visit::visit_item_trait(self, item);
    }

    fn visit_item_fn(&mut self, item: &'ast syn::ItemFn) {
        self.add_function(&item.sig.ident, item.span(), &item.attrs, &item.block);
        visit::visit_item_fn(self, item);
    }

    fn visit_impl_item_fn(&mut self, item: &'ast syn::ImplItemFn) {
        self.add_function(&item.sig.ident, item.span(), &item.attrs, &item.block);
        visit::visit_impl_item_fn(self, item);
    }

    fn visit_trait_item_fn(&mut self, item: &'ast syn::TraitItemFn) {
        if let Some(body) = &item.default {
            self.add_function(&item.sig.ident, item.span(), &item.attrs, body);
        }
        visit::visit_trait_item_fn(self, item);
    }
}
