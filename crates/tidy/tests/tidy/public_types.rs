//! Checks that the public constants, fields, aliases and functions of the library crates keep the
//! types that they had in the last release. `cargo xtask semver` finds removed items, but does not
//! compare types.
//!
//! `public_types.txt` has one `crate item: type` line per item. After a release, run this test with
//! `PIN_RELEASE=1` to add the new items. Edit a line by hand only if every program that compiled
//! with the old type also compiles with the new one.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use quote::ToTokens;
use regex_lite::{Captures, Regex};
use syn::{Fields, FnArg, ImplItem, Item, Signature, Visibility};

/// The types of a crate's items. Items in different modules can have the same name.
type Types = BTreeMap<String, BTreeSet<String>>;

/// The public items of one crate.
#[derive(Default)]
struct Api {
    items: Vec<(String, String)>,
    /// The values of constants, because they can be the lengths of arrays.
    constants: BTreeMap<String, String>,
}

fn text(tokens: &impl ToTokens) -> String {
    tokens.to_token_stream().to_string()
}

fn is_public(visibility: &Visibility, attributes: &[syn::Attribute]) -> bool {
    let is_hidden = attributes.iter().any(|it| text(&it.meta) == "doc (hidden)");
    matches!(visibility, Visibility::Public(_)) && !is_hidden
}

fn receiver_type(receiver: &syn::Receiver) -> String {
    match &receiver.kind {
        syn::ReceiverKind::Value => "Self".to_owned(),
        syn::ReceiverKind::Typed(_, written) => text(written),
        _ => text(receiver).replace("self", "Self"),
    }
}

fn function_type(signature: &Signature) -> String {
    let input = |input: &FnArg| match input {
        FnArg::Receiver(receiver) => receiver_type(receiver),
        FnArg::Typed(parameter) => text(&parameter.ty),
    };
    let inputs: Vec<String> = signature.inputs.iter().map(input).collect();
    format!("fn({}) {}", inputs.join(", "), text(&signature.output))
}

impl Api {
    fn add_dir(&mut self, dir: &Path) {
        for entry in fs::read_dir(dir).expect("the sources can be listed") {
            let path = entry.expect("the sources can be listed").path();
            if path.is_dir() {
                self.add_dir(&path);
            } else if path.extension().is_some_and(|it| it == "rs") {
                self.add_code(&fs::read_to_string(path).expect("the source is readable"));
            }
        }
    }

    fn add_code(&mut self, code: &str) {
        syn::parse_file(code).expect("the code is valid").items.iter().for_each(|it| self.add(it));
    }

    fn add(&mut self, item: &Item) {
        if let Item::Const(it) = item {
            self.constants.insert(it.ident.to_string(), text(&it.expr));
        }
        match item {
            Item::Const(it) if is_public(&it.vis, &it.attrs) => self.pin(&it.ident, text(&it.ty)),
            Item::Static(it) if is_public(&it.vis, &it.attrs) => self.pin(&it.ident, text(&it.ty)),
            Item::Type(it) if is_public(&it.vis, &it.attrs) => self.pin(&it.ident, text(&it.ty)),
            Item::Fn(it) if is_public(&it.vis, &it.attrs) => {
                self.pin(&it.sig.ident, function_type(&it.sig));
            }
            Item::Struct(it) if is_public(&it.vis, &it.attrs) => {
                self.add_fields(&it.ident.to_string(), &it.fields, false);
            }
            Item::Enum(it) if is_public(&it.vis, &it.attrs) => {
                for variant in &it.variants {
                    let name = format!("{}::{}", it.ident, variant.ident);
                    self.add_fields(&name, &variant.fields, true);
                }
            }
            Item::Impl(it) => self.add_members(it),
            _ => {}
        }
    }

    fn add_fields(&mut self, owner: &str, fields: &Fields, are_all_public: bool) {
        for (field, name) in fields.iter().zip(fields.members()) {
            if are_all_public || is_public(&field.vis, &field.attrs) {
                self.pin(format!("{owner}.{}", text(&name)), text(&field.ty));
            }
        }
    }

    fn add_members(&mut self, block: &syn::ItemImpl) {
        let owner = text(&block.self_ty);
        let owner = owner.split(' ').next().unwrap_or_default();
        for member in &block.items {
            match member {
                ImplItem::Const(it) if is_public(&it.vis, &it.attrs) => {
                    self.pin(format!("{owner}::{}", it.ident), text(&it.ty));
                }
                ImplItem::Fn(it) if is_public(&it.vis, &it.attrs) => {
                    self.pin(format!("{owner}::{}", it.sig.ident), function_type(&it.sig));
                }
                _ => {}
            }
        }
    }

    fn pin(&mut self, name: impl ToString, written_type: String) {
        self.items.push((name.to_string(), written_type));
    }

    /// Returns the types without module paths and spaces, and with named array lengths expanded.
    fn types(&self) -> Types {
        let regex = |pattern| Regex::new(pattern).expect("the pattern is valid");
        let (module, length) = (regex(r"\b[a-z_]+ :: "), regex(r"; (\w+)\]"));
        let space = regex(r" ?(\W) ?");
        let expand = |found: &Captures<'_>| {
            format!(";{}]", self.constants.get(&found[1]).map_or(&found[1], String::as_str))
        };
        let mut types = Types::new();
        for (name, written) in &self.items {
            let written = module.replace_all(written, "");
            let written = length.replace_all(&written, expand);
            let normalized = space.replace_all(written.trim(), "$1").into_owned();
            types.entry(name.clone()).or_default().insert(normalized);
        }
        types
    }
}

/// Describes each pinned item that still exists but has another type.
fn changes(pinned: &Types, current: &Types) -> Vec<String> {
    let changed = pinned.iter().filter_map(|(name, old)| {
        let new = current.get(name).filter(|new| !old.is_subset(new))?;
        Some(format!("{name} changed from {old:?} to {new:?}"))
    });
    changed.collect()
}

#[test]
fn public_items_keep_their_types() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let path = root.join("tests/public_types.txt");
    let mut pinned: BTreeMap<String, Types> = BTreeMap::new();
    for line in fs::read_to_string(&path).expect("the pins are readable").lines() {
        let parts = line.split_once(' ').and_then(|(it, rest)| Some((it, rest.split_once(": ")?)));
        let (library, (name, written)) = parts.unwrap_or_else(|| panic!("invalid line: {line}"));
        let types = pinned.entry(library.into()).or_default();
        types.entry(name.into()).or_default().insert(written.into());
    }
    assert_eq!(pinned.len(), 13, "every library crate is pinned");
    let mut lines = String::new();
    for (library, pinned) in &pinned {
        let mut api = Api::default();
        api.add_dir(&root.join("..").join(library).join("src"));
        let current = api.types();
        assert_eq!(changes(pinned, &current), [""; 0], "in the crate `{library}`");
        for (name, types) in &current {
            lines.extend(types.iter().map(|it| format!("{library} {name}: {it}\n")));
        }
    }
    if std::env::var_os("PIN_RELEASE").is_some() {
        fs::write(path, lines).expect("the pins are writable");
    }
}

#[test]
fn only_a_changed_type_of_a_public_item_is_reported() {
    let count = |old: &str, new: &str| {
        let [old, new] = [old, new].map(|code| {
            let mut api = Api::default();
            api.add_code(code);
            api.types()
        });
        changes(&old, &new).len()
    };
    for (template, old, new, expected) in [
        ("pub const ALL: [u8; ?] = X;", "28", "32", 1),
        ("const N: usize = ?; pub static ALL: [u8; N] = X;", "28", "32", 1),
        ("pub struct A { pub a: ? }", "u32", "u64", 1),
        ("pub enum A { B(?) }", "u32", "u64", 1),
        ("impl A { pub fn b(&self) -> ? {} }", "u32", "Option<u32>", 1),
        ("pub struct A { a: ? }", "u32", "u64", 0),
        ("pub fn a(?) {}", "old: raft::Term", "new: Term", 0),
    ] {
        let found = count(&template.replace('?', old), &template.replace('?', new));
        assert_eq!(found, expected, "{template}");
    }
}
