//! Renders a component to HTML and queries the result.

use std::cell::Cell;
use std::fmt::Write;
use std::path::Path;
use std::rc::Rc;

use app_state::AppState;
use raft_workshop::app::deferred::{DEFERRED, Source};
use raft_workshop::app::root::{App, AppProps};
use raft_workshop::ui::draft::Draft;
use raft_workshop::ui::shared::{Shared, Store};
use scraper::{ElementRef, Node, Selector};
use text::Texts;
use tokio::runtime::Builder;
use tokio::task::LocalSet;
use yew::html::BaseComponent;
use yew::prelude::*;

/// Returns the English text for a catalog key and optional arguments, as a `&'static str`.
macro_rules! en {
    ($key:literal $(, $name:tt = $value:expr)*) => {{
        let args = [$((stringify!($name), $value.into())),*];
        &*text::Texts::english().with(text::key!($key), &args).leak()
    }};
}
pub(super) use en;

/// The rendered HTML of a component.
pub struct Rendered {
    html: String,
    tree: scraper::Html,
}

/// Renders the whole page.
pub fn page(state: &AppState) -> Rendered {
    render::<App>(AppProps {
        state: state.clone(),
        embedded: false,
        texts: english(),
        pending_language: None,
        deferred: Source::Loaded(&DEFERRED),
    })
}

/// Renders the page in embedded mode.
pub fn embedded(state: &AppState) -> Rendered {
    render::<App>(AppProps {
        state: state.clone(),
        embedded: true,
        texts: english(),
        pending_language: None,
        deferred: Source::Loaded(&DEFERRED),
    })
}

fn english() -> Rc<Texts> {
    Rc::new(Texts::english())
}

/// Renders part of the page, inside the context that the app would provide for this state.
pub fn fragment(state: &AppState, content: Html) -> Rendered {
    render::<WithContext>(WithContextProps { state: state.clone(), content })
}

fn render<C: BaseComponent>(props: C::Properties) -> Rendered {
    let runtime = Builder::new_current_thread().build().expect("the runtime can be created");
    let renderer = yew::LocalServerRenderer::<C>::with_props(props).hydratable(false);
    let html = LocalSet::new().block_on(&runtime, renderer.render());
    let tree = scraper::Html::parse_fragment(&html);
    Rendered { html, tree }
}

#[derive(Clone, PartialEq, Properties)]
struct WithContextProps {
    state: AppState,
    content: Html,
}

/// Provides the context that every component of the page expects.
#[component]
fn WithContext(props: &WithContextProps) -> Html {
    let state = use_reducer(|| Store::new(props.state.clone()));
    let texts = use_memo((), |()| Texts::english());
    let clock = use_memo((), |()| Cell::new(0.0));
    let shared = Shared::new(texts, state.dispatcher(), clock, Draft::default());
    html! { <ContextProvider<Shared> context={shared}>{ props.content.clone() }</ContextProvider<Shared>> }
}

impl Rendered {
    /// Returns the raw HTML.
    pub fn html(&self) -> &str {
        &self.html
    }

    #[track_caller]
    pub fn all(&self, selector: &str) -> Vec<ElementRef<'_>> {
        let selector =
            Selector::parse(selector).unwrap_or_else(|_| panic!("invalid selector {selector}"));
        self.tree.select(&selector).collect()
    }

    /// Returns the only element that matches.
    #[track_caller]
    pub fn one(&self, selector: &str) -> ElementRef<'_> {
        let all = self.all(selector);
        assert_eq!(all.len(), 1, "{selector} in {}", self.html);
        all[0]
    }

    pub fn has(&self, selector: &str) -> bool {
        !self.all(selector).is_empty()
    }

    /// Returns the text of the only element that matches.
    #[track_caller]
    pub fn plain_text(&self, selector: &str) -> String {
        plain_text(self.one(selector))
    }

    /// Returns the text of each element that matches.
    #[track_caller]
    pub fn all_texts(&self, selector: &str) -> Vec<String> {
        self.all(selector).into_iter().map(plain_text).collect()
    }

    #[track_caller]
    pub fn attr(&self, selector: &str, name: &str) -> Option<&str> {
        self.one(selector).attr(name)
    }

    /// Returns the only button with this accessible name.
    #[track_caller]
    pub fn button(&self, wanted: &str) -> ElementRef<'_> {
        let mut named = self.all("button").into_iter().filter(|button| name(*button) == wanted);
        let button = named.next().unwrap_or_else(|| panic!("no button {wanted} in {}", self.html));
        assert!(named.next().is_none(), "more than one button {wanted}");
        button
    }

    /// Returns the reason why a button is disabled, or `None` if it is enabled.
    #[track_caller]
    pub fn reason(&self, wanted: &str) -> Option<&str> {
        reason(self.button(wanted))
    }

    /// Compares the HTML with `tests/components/NAME.txt`. `UPDATE_EXPECT=1` rewrites that file;
    /// review the diff before committing it.
    #[track_caller]
    pub fn assert_snapshot(&self, name: &str) {
        self.assert_snapshot_of("html > *", name);
    }

    /// Like `assert_snapshot`, for only the elements that match the selector.
    #[track_caller]
    pub fn assert_snapshot_of(&self, selector: &str, name: &str) {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/components").join(name);
        let path = path.with_extension("txt");
        let mut rendered = String::new();
        for child in self.all(selector) {
            write_element(&mut rendered, child, 0);
        }
        test_support::golden::check(&path, &rendered)
            .unwrap_or_else(|difference| panic!("{difference}"));
    }
}

/// Returns the reason why a button is disabled, or `None` if it is enabled. Also asserts that the
/// tooltip and the accessible description both give that reason.
#[track_caller]
pub fn reason(button: ElementRef<'_>) -> Option<&str> {
    let reason = button.attr("aria-description");
    assert_eq!(button.attr("disabled").is_some(), reason.is_some(), "{}", button.html());
    if reason.is_some() {
        assert_eq!(button.attr("title"), reason);
    }
    reason
}

/// Returns the element's accessible name.
pub fn name(element: ElementRef<'_>) -> String {
    element.attr("aria-label").map_or_else(|| accessible_text(element), str::to_owned)
}

/// Returns all text, including text that is hidden from screen readers.
pub fn plain_text(element: ElementRef<'_>) -> String {
    collapse(element.text().collect())
}

/// Returns the text that screen readers announce.
fn accessible_text(element: ElementRef<'_>) -> String {
    let mut text = String::new();
    for child in element.children() {
        match child.value() {
            Node::Text(content) => text += content,
            Node::Element(element) if element.attr("aria-hidden") == Some("true") => {}
            _ => text += &ElementRef::wrap(child).map_or_default(accessible_text),
        }
    }
    collapse(text)
}

fn collapse(text: String) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Writes one indented line per element with sorted attributes. Inline styles and SVG contents are
/// omitted.
fn write_element(out: &mut String, element: ElementRef<'_>, depth: usize) {
    let mut attributes: Vec<(&str, &str)> = element.value().attrs().collect();
    attributes.sort_unstable();
    let indent = "  ".repeat(depth);
    let _ = write!(out, "{indent}<{}", element.value().name());
    for (name, value) in attributes.into_iter().filter(|(name, _)| *name != "style") {
        let _ = write!(out, " {name}={value:?}");
    }
    out.push_str(">\n");
    let is_svg = element.value().name() == "svg";
    for child in element.children().filter(|_| !is_svg) {
        if let Some(child) = ElementRef::wrap(child) {
            write_element(out, child, depth + 1);
        } else if let Node::Text(text) = child.value()
            && !text.trim().is_empty()
        {
            let _ = writeln!(out, "{indent}  {}", text.trim());
        }
    }
}
