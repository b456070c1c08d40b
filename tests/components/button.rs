//! Tests the shared `Button` component.

use raft_workshop::ui::button::Button;
use raft_workshop::ui::icon::Icon;
use yew::prelude::*;

use super::render::{self, Rendered, name, plain_text, reason};
use super::states::fresh;

fn render(button: Html) -> Rendered {
    render::fragment(&fresh(3), button)
}

fn noop() -> Callback<MouseEvent> {
    Callback::noop()
}

#[test]
fn a_button_shows_its_name_and_shortcut() {
    let rendered = render(html! { <Button name="Step" key_name="→" onclick={noop()} /> });
    let button = rendered.button("Step");
    assert_eq!(button.attr("type"), Some("button"), "the button must not submit a form");
    assert_eq!(plain_text(button), "Step→");
    assert_eq!(
        rendered.attr("kbd", "aria-hidden"),
        Some("true"),
        "the key is not part of the name"
    );
    assert_eq!(button.attr("aria-keyshortcuts"), Some("→"));
    assert_eq!((button.attr("aria-pressed"), reason(button)), (None, None));
}

#[test]
fn a_compact_button_shows_an_icon_and_keeps_its_name() {
    let rendered =
        render(html! { <Button name="Drop" icon={Icon::Cross} compact=true onclick={noop()} /> });
    let button = rendered.one("button");
    assert_eq!((plain_text(button).as_str(), name(button).as_str()), ("", "Drop"));
    assert_eq!(button.attr("title"), Some("Drop"), "the name is shown as a tooltip");
    assert_eq!(rendered.attr("svg", "aria-hidden"), Some("true"));
}

#[test]
fn a_disabled_button_says_why() {
    let reason = "There is nothing to heal.";
    for compact in [false, true] {
        let rendered = render(html! { <Button name="Heal" {reason} {compact} onclick={noop()} /> });
        assert_eq!(rendered.reason("Heal"), Some(reason));
    }
}

#[test]
fn a_switch_says_whether_it_is_on() {
    for (pressed, attribute) in [(true, "true"), (false, "false")] {
        let rendered = render(html! { <Button name="Hold" {pressed} onclick={noop()} /> });
        assert_eq!(rendered.button("Hold").attr("aria-pressed"), Some(attribute));
    }
}

#[test]
fn every_icon_has_a_path() {
    for icon in [
        Icon::Back,
        Icon::Play,
        Icon::Pause,
        Icon::Step,
        Icon::Crash,
        Icon::Restart,
        Icon::Timeout,
        Icon::Request,
        Icon::Deliver,
        Icon::Cross,
        Icon::Copy,
        Icon::Minus,
        Icon::Plus,
        Icon::Theme,
        Icon::Keys,
    ] {
        let rendered = render(icon.draw());
        let strokes = rendered.all("svg path");
        assert!(strokes.iter().all(|path| path.attr("d").is_some_and(|d| d.starts_with('M'))));
        assert!(!strokes.is_empty(), "{icon:?}");
    }
}
