//! Tests the election experiment, which crashes the leader in many trials and charts the downtime.
//! Covers running and canceling it, opening one trial, exporting the results, and its lesson.

use experiment::{CSV_HEADER, Results, Setup};

use crate::accessibility::check_now;
use crate::catalog::{self, pattern, t};
use crate::homework::download;
use crate::page::{Page, State};

/// The settings of an experiment with a narrow range of election timeouts.
const NARROW: &str = "timeout=150-155&trials=40&seed=3";

/// Runs an experiment natively, to get the results that the page should show.
fn expected(query: &str) -> (Setup, Results) {
    let setup: Setup = query.parse().expect("the setup is valid");
    (setup, (1..=setup.trials).filter_map(|number| setup.trial(number).ok()).collect())
}

fn wait_for_series(page: &Page, states: &[&str]) {
    let script =
        "return [...document.querySelectorAll('[data-series]')].map(it => it.dataset.series);";
    page.until(&format!("{states:?}"), |page| page.script::<Vec<String>>(script, &[]) == states);
}

fn enter(page: &Page, label: &str, text: &str) {
    let field = page.find("textbox", label);
    field.clear();
    field.type_text(text);
}

/// Waits until the page shows the trial at this percentile, paused at the leader's crash.
fn wait_for_crash(page: &Page, results: &Results, percent: usize) {
    let crash_us = results.percentile(percent).expect("there are trials").crash_us;
    let is_crash = |it: &State| it.time_us == crash_us && it.server("S1").alive != "up";
    let state = page.wait_until("the moment of the crash", is_crash);
    assert!(!state.playing && state.leader().is_none());
}

fn reopen(page: &Page) {
    page.open_menu();
    page.click(t!("button-experiment"));
}

#[test]
fn a_link_runs_the_same_trials_as_the_command_line_and_they_can_be_exported() {
    let (setup, results) = expected(NARROW);
    let page = Page::open(&format!("experiment&{NARROW}"));
    wait_for_series(&page, &["finished"]);
    check_now(&page, "the experiment");
    let csv = download(&page, t!("experiment-save-csv"), "raft-experiment.csv");
    assert_eq!(csv, CSV_HEADER.to_owned() + &results.csv_rows(&setup));
    let svg = download(&page, t!("experiment-save-svg"), "raft-experiment.svg");
    let curves = "return new DOMParser().parseFromString(arguments[0], 'image/svg+xml')
        .querySelectorAll(':root:not(:has(parsererror)) .curve').length;";
    assert_eq!(page.script::<usize>(curves, &[svg.into()]), 1);

    page.grant_clipboard();
    page.click(t!("share-copy"));
    page.until("the link is copied", |page| page.body().contains(t!("share-copied")));
    let link: String = page.script("return navigator.clipboard.readText();", &[]);
    assert!(link.ends_with(&format!("?experiment&{NARROW}")), "{link}");
}

#[test]
fn the_buttons_the_keyboard_and_a_click_open_a_trial_at_the_crash() {
    let (_, results) = expected(NARROW);
    let page = Page::open(&format!("experiment&{NARROW}"));
    wait_for_series(&page, &["finished"]);
    page.click(t!("experiment-show-typical"));
    wait_for_crash(&page, &results, 50);

    reopen(&page);
    page.find("slider", t!("experiment-chart", timeout = t!("experiment-ms", value = "150–155")))
        .focus();
    page.press(&["Home"]);
    page.press(&["Enter"]);
    wait_for_crash(&page, &results, 0);

    reopen(&page);
    wait_for_series(&page, &["finished"]);
    let end = "const box = document.querySelector('.experiment .curve').getBoundingClientRect();
        return [box.right, box.top];";
    let (x, y): (f64, f64) = page.script(end, &[]);
    page.click_at(x, y);
    wait_for_crash(&page, &results, 100);
}

#[test]
fn errors_cancellation_and_unfinished_trials_are_reported_and_earlier_results_stay() {
    let page = Page::open("experiment&timeout=150&trials=3");
    wait_for_series(&page, &["finished"]);
    let limit = t!("experiment-seconds", value = 15);
    assert!(page.body().contains(t!(
        "experiment-unfinished",
        unfinished = 3,
        trials = 3,
        limit = limit
    )));

    enter(&page, t!("experiment-timeout"), "300-150");
    page.click(t!("experiment-run"));
    let error = pattern!("experiment-error-range", field = t!("experiment-timeout"));
    page.until("the error", |page| error.is_in(&page.body()));

    enter(&page, t!("experiment-timeout"), "150");
    page.click(t!("experiment-more"));
    enter(&page, t!("experiment-trials"), "100000");
    page.click(t!("experiment-run"));
    let progress = "return (document.querySelector('.experiment progress')?.value ?? 0) > 0;";
    page.until("the first trials", |page| page.script(progress, &[]));
    page.click(t!("experiment-cancel"));
    wait_for_series(&page, &["finished", "cancelled"]);
}

#[test]
fn the_lesson_runs_the_experiment_and_closing_it_returns_to_the_page() {
    let page = Page::open("lesson=election-timing&page=3");
    let position = Some(("election-timing".to_owned(), 3));
    page.until("the lesson", |page| page.lesson_position() == position);
    let link = "return document.querySelector('.lesson .lesson-link').textContent;";
    let link: String = page.script(link, &[]);
    page.click(&link);
    wait_for_series(&page, &["finished"]);
    assert!(page.body().contains("150–300") && page.body().contains("(171)"), "the paper's median");
    page.press(&["Escape"]);
    wait_for_series(&page, &[]);
    assert!(page.has("button", &link) && page.lesson_position() == position);
}

#[test]
fn the_lesson_links_to_the_same_valid_setups_in_every_language() {
    let setups = |lang| -> Vec<Setup> {
        let catalog = catalog::lesson_catalog(lang);
        let lesson = catalog.get("election-timing").expect("the lesson exists");
        let links = lesson.pages.iter().flat_map(|page| &page.body).flat_map(|block| block.links());
        let settings = links.filter_map(|link| match link {
            lesson::Link::Experiment(settings) => Some(settings),
            _ => None,
        });
        settings.map(|it| it.parse().expect("the settings are valid")).collect()
    };
    assert_eq!(setups("en").len(), 6);
    assert!(setups("ru") == setups("en") && setups("zh") == setups("en"));
}
