//! Tests the light and dark themes.

use crate::catalog::t;
use crate::page::{PROJECTOR, Page};

/// Returns the background's brightness, from 0 to 255.
fn brightness(page: &Page) -> f64 {
    page.script(
        "const color = getComputedStyle(document.body).backgroundColor;
         const parts = color.match(/\\d+/g).map(Number);
         return (parts[0] + parts[1] + parts[2]) / 3;",
        &[],
    )
}

fn is_dark(page: &Page) -> bool {
    page.state();
    brightness(page) < 128.0
}

#[test]
fn follows_the_system_theme() {
    let page = Page::open("seed=42");
    assert!(!is_dark(&page));
    page.emulate_media(&[("prefers-color-scheme", "dark")]);
    assert!(is_dark(&page), "the page should follow the system theme");
}

#[test]
fn the_toggle_overrides_a_dark_system_theme() {
    let page = Page::open_with(PROJECTOR, &[("prefers-color-scheme", "dark")], "seed=42");
    assert!(is_dark(&page));
    page.click(t!("button-menu"));
    page.click(t!("button-theme"));
    assert!(!is_dark(&page));
}

#[test]
fn the_choice_survives_a_reload() {
    let page = Page::open("seed=42");
    for dark in [true, false] {
        page.click(t!("button-menu"));
        page.click(t!("button-theme"));
        assert_eq!(is_dark(&page), dark);
        page.reload();
        assert_eq!(is_dark(&page), dark, "after a reload");
    }
}
