//! Tests input that arrives while a busy page is still rendering.

use exam::ExamPlan;
use serde_json::json;

use crate::catalog::t;
use crate::page::Page;

/// A script that imitates a very slow machine: Yew pauses wherever it can, and continues only in `work`.
const SLOW_DOWN: &str = "
    const [now, wait] = [Date.now, setTimeout];
    let skew = 0;
    Date.now = () => now() + (skew += 16);
    const [paused, cancel] = [new Map(), clearTimeout];
    window.setTimeout = (run, ms) => {
        const timer = wait(ms === 0 ? () => {} : run, ms || 1);
        if (ms === 0) paused.set(timer, run);
        return timer;
    };
    window.clearTimeout = (timer) => (paused.delete(timer), cancel(timer));
    window.work = () => paused.values().next().value?.();
";

/// Lets the page work only until it has an element.
fn work_until(page: &Page, selector: &str) {
    let script =
        "for (let nth = 0; nth < 100 && !document.querySelector(arguments[0]); nth++) await work();
        return !!document.querySelector(arguments[0]);";
    page.until(selector, |page| page.script(script, &[json!(selector)]));
}

#[test]
fn every_click_on_a_choice_of_an_exam_counts() {
    let plan = |seed: u64| ExamPlan::parse(["elections", "1", &seed.to_string()]).ok();
    let selects_servers = |plan: &ExamPlan| plan.questions()[0].1.is_multiple_choice();
    let plan = (0..).filter_map(plan).find(selects_servers).expect("some exam asks for servers");
    let page = Page::open(&format!("exam&{plan}"));
    page.button("S2");
    page.script::<()>(SLOW_DOWN, &[]);
    ["S1", "S2", "S3"].iter().for_each(|server| page.click(server));
    work_until(&page, ".exam-answers [aria-pressed]:nth-child(3)[aria-pressed=true]");
    assert_eq!(page.texts(".exam-answers [aria-pressed=true]"), ["S1", "S2", "S3"]);
}

#[test]
fn a_link_that_is_copied_at_once_has_its_address() {
    let page = Page::open("seed=42");
    page.grant_clipboard();
    page.until("the tools have loaded", |page| page.count("[data-deferred=here]") == 1);
    page.script::<()>(SLOW_DOWN, &[]);
    page.click(t!("button-share"));
    work_until(&page, ".share-link");
    page.click(t!("share-copy"));
    work_until(&page, ".share-status:not(:empty)");
    let link: String = page.script("return navigator.clipboard.readText();", &[]);
    assert!(link.starts_with("http://") && link.contains("/#r"), "{link}");
}

#[test]
fn the_browser_prints_no_blank_props_while_their_preview_fills() {
    let page = Page::open("seed=42&servers=3");
    page.until("the tools have loaded", |page| page.count("[data-deferred=here]") == 1);
    page.script::<()>(SLOW_DOWN, &[]);
    page.press(&["p"]);
    let blank = "article:not(:has(.props-piece))";
    work_until(&page, &format!(".props-preview:has(article:nth-child(2) .props-piece) {blank}"));
    let count = "addEventListener('afterprint', () => (window.blank = document.querySelectorAll(arguments[0]).length));";
    page.script::<()>(count, &[json!(format!(".props {blank}"))]);
    assert_eq!(page.print().len(), 22);
    assert_eq!(page.script::<Option<u32>>("return window.blank ?? null;", &[]), Some(0));
}
