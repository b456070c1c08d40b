//! Tests the space-time diagram: rendering, screen reader labels, navigation, export and
//! comparison.

use crate::catalog::{pattern, t};
use crate::page::{PROJECTOR, Page, REDUCED_MOTION};

/// Opens the diagram of a paused cluster that has a leader and a committed entry.
fn open() -> Page {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=7&speed=5");
    page.wait_for_leader();
    page.click("Client request");
    // Wait until the followers have committed too. The leader's commit is then in the past, so a
    // test can jump back to it.
    page.wait_until("the entry is committed", |state| state.servers.iter().all(|it| it.commit > 0));
    page.click("Pause");
    page.select_view(t!("view-diagram"));
    page
}

/// A script that captures downloads in `window.saved` instead of saving them.
pub const CAPTURE_DOWNLOADS: &str = "
    window.saved = [];
    const make = URL.createObjectURL;
    URL.createObjectURL = blob => {
        const file = { type: blob.type, text: null, size: blob.size };
        saved.push(file);
        blob.text().then(text => file.text = text);
        return make.call(URL, blob);
    };
    HTMLAnchorElement.prototype.click = function () { saved.at(-1).name = this.download; };
    return null;
";

/// Returns the number of events so far.
fn events(page: &Page) -> u64 {
    page.script("return +document.querySelector('[data-events]').dataset.events", &[])
}

/// Waits until a JavaScript expression is truthy.
fn wait(page: &Page, what: &str) {
    page.until(what, |page| page.script(&format!("return Boolean({what})"), &[]));
}

#[test]
fn shows_the_run_and_describes_each_event() {
    let page = open();
    // Jump back to the commit, because the simulation may have run well past it.
    page.click(t!("timeline-more"));
    page.find("combobox", t!("jump-what")).choose(t!("jump-commit"));
    page.click(t!("jump-previous", what = t!("jump-commit")));
    page.find("main", t!("diagram-title"));
    page.find("listbox", t!("diagram-rows"));
    wait(&page, "document.querySelector('.strip [data-arrow] polygon')");
    let labels: Vec<String> = page.script(
        "return [...document.querySelectorAll('[role=option]')].map(it => it.ariaLabel)",
        &[],
    );
    let commit = pattern!("event-commits", count = 1);
    assert!(labels.iter().any(|row| commit.is_in(row)), "{labels:#?}");

    // The focused row is described in a card beside it and in its accessible name.
    page.script::<()>("document.querySelector('[role=listbox]').focus()", &[]);
    page.press(&["\u{E013}"]);
    wait(&page, "document.querySelector('.diagram-card p').textContent.length > 10");
    let active: String = page.script(
        "const id = document.querySelector('[role=listbox]').getAttribute('aria-activedescendant');
         return document.getElementById(id).ariaLabel",
        &[],
    );
    let card: String =
        page.script("return document.querySelector('.diagram-card p').textContent", &[]);
    let description = card.split(" §").next().unwrap_or_default();
    assert!(active.contains(description.trim()), "{active} / {card}");
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}

#[test]
fn enter_and_click_seek_to_the_event() {
    let page = open();
    let end = events(&page);
    page.script::<()>("document.querySelector('[role=listbox]').focus()", &[]);
    page.press(&["\u{E013}", "\u{E013}", "\u{E013}", "\u{E007}"]);
    wait(&page, &format!("document.querySelector('[data-events]').dataset.events == {}", end - 3));
    page.press(&["\u{E010}", "\u{E007}"]);
    wait(&page, &format!("document.querySelector('[data-events]').dataset.events == {end}"));
    // Clicking the first row works too.
    page.press(&["\u{E011}"]);
    wait(&page, "document.getElementById('moment-0')");
    page.script::<()>(
        "const at = document.getElementById('moment-0').getBoundingClientRect();
         document.querySelector('.diagram-content').dispatchEvent(new MouseEvent('click', {
             bubbles: true, clientX: at.x + 200, clientY: at.y + 5,
         }))",
        &[],
    );
    wait(&page, "document.querySelector('[data-events]').dataset.events == 1");
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}

#[test]
fn follows_the_run_until_the_user_scrolls_away() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=7&speed=2");
    page.select_view(t!("view-diagram"));
    page.wait_until("the diagram is taller than the screen", |state| state.events > 60);
    let pressed = |page: &Page| page.button(t!("diagram-follow")).property("ariaPressed") == "true";
    assert!(pressed(&page));
    let is_in_view = "(() => {
        const now = document.querySelector('.diagram-now').getBoundingClientRect();
        const view = document.querySelector('.diagram-scroll').getBoundingClientRect();
        return now.top > view.top && now.top < view.bottom;
    })()";
    wait(&page, is_in_view);
    page.script::<()>("document.querySelector('.diagram-scroll').scrollTop = 0", &[]);
    wait(&page, "document.querySelector('.diagram-tools [aria-pressed=false]')");
    let events = page.state().events;
    page.wait_until("the simulation continues", |state| state.events > events + 20);
    assert_eq!(
        page.script::<f64>("return document.querySelector('.diagram-scroll').scrollTop", &[]),
        0.0
    );
    page.click(t!("diagram-follow"));
    wait(&page, is_in_view);
}

#[test]
fn scrolling_during_an_event_is_not_undone() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=7&speed=2");
    page.select_view(t!("view-diagram"));
    page.wait_until("the diagram is taller than the screen", |state| state.events > 60);
    page.click("Pause");
    wait(&page, "document.querySelector('.diagram-scroll').scrollTop > 0");
    // Scroll to the top just as the page renders the next event. The browser does not fire the
    // scroll event until the next frame, so the diagram learns of the scroll late.
    page.script::<()>(
        "const set = Element.prototype.setAttribute;
         Element.prototype.setAttribute = function (name, value) {
             set.call(this, name, value);
             if (name !== 'data-events') return;
             document.querySelector('.diagram-scroll').scrollTop = 0;
             Element.prototype.setAttribute = set;
         }",
        &[],
    );
    page.click("Step");
    wait(&page, "document.querySelector('.diagram-tools [aria-pressed=false]')");
    let top: f64 = page.script("return document.querySelector('.diagram-scroll').scrollTop", &[]);
    assert_eq!(top, 0.0);
}

#[test]
fn exports_svg_and_png() {
    let page = open();
    page.script::<()>(CAPTURE_DOWNLOADS, &[]);
    page.click(t!("diagram-save"));
    page.click(t!("diagram-dark"));
    page.click(t!("diagram-whole"));
    page.click(t!("diagram-save-svg"));
    wait(&page, "saved[0]?.text");
    let svg: String = page.script("return saved[0].text", &[]);
    let name: String = page.script("return saved[0].name", &[]);
    assert!(name.starts_with("raft-0-") && name.ends_with(".svg"), "{name}");
    assert!(svg.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\""), "{svg}");
    assert!(
        svg.contains("#1d1b18") && !svg.contains("var("),
        "the SVG must use only the dark theme's colors"
    );
    let parsed: bool = page.script(
        "return !new DOMParser().parseFromString(saved[0].text, 'image/svg+xml').querySelector('parsererror')",
        &[],
    );
    assert!(parsed);
    page.click(t!("diagram-save-png"));
    wait(&page, "saved[1]?.name");
    assert_eq!(page.script::<String>("return saved[1].type", &[]), "image/png");
    assert!(page.script::<u64>("return saved[1].size", &[]) > 10_000);
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}

#[test]
fn the_visible_events_of_a_newly_opened_diagram_include_the_newest() {
    let page = open();
    page.script::<()>(CAPTURE_DOWNLOADS, &[]);
    page.click(t!("diagram-save"));
    page.click(t!("diagram-save-svg"));
    wait(&page, "saved[0]?.name");
    let name: String = page.script("return saved[0].name", &[]);
    assert!(name.ends_with(&format!("-{}.svg", events(&page))), "{name}");
}

#[test]
fn compares_two_runs_side_by_side() {
    let page = open();
    // Go back a few events and branch off.
    page.script::<()>("document.querySelector('[role=listbox]').focus()", &[]);
    page.press(&["\u{E013}", "\u{E013}", "\u{E013}", "\u{E013}", "\u{E007}"]);
    let branch_point = events(&page);
    page.click("Crash leader");
    let lanes = "[...document.querySelectorAll('.lane-name small')]";
    wait(&page, &format!("{lanes}.some(it => it.textContent == {:?})", t!("state-crashed")));
    page.script::<()>(
        "const choice = document.querySelector('.diagram-compare select');
         choice.value = choice.options[1].value;
         choice.dispatchEvent(new Event('change', { bubbles: true }))",
        &[],
    );
    wait(&page, "document.querySelectorAll('.diagram-run').length == 2");
    page.click(t!("diagram-go-to-difference"));
    let row: f64 = page.script(
        "const row = document.querySelector('.diagram-row').getBoundingClientRect().height;
         return parseFloat(document.querySelector('.diagram-difference').style.top) / row",
        &[],
    );
    assert_eq!(row, branch_point as f64, "the runs diverge at the crash");
    let label = t!("diagram-first-difference");
    wait(&page, &format!("document.querySelector('.diagram-difference').textContent == {label:?}"));
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}
