//! Walks through every page of the four tracks. No question or role form may be cut off, and the
//! forward button may not move. No explanation may be skipped, and no step dot may be squeezed.

use std::collections::BTreeSet;

use lesson::Track;
use serde_json::json;

use crate::catalog::t;
use crate::page::{LAPTOP, Page, REDUCED_MOTION, Screen};

/// A script that presses PageDown through one lesson and returns the problems. It calls `cutOff` for
/// each page and role form.
const WALK: &str = r#"
const [slug, essential] = arguments;
const one = (selector) => document.querySelector(selector);
const shown = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility());
const spot = () => {
  const { x, y, width, height } = shown(".side .main")[0]?.getBoundingClientRect() ?? {};
  return [x, y, width, height].map(Math.round).join();
};
const areDotsRoundOrHidden = () => {
  const area = one(".lesson-steps")?.getBoundingClientRect();
  const dots = shown(".lesson-steps i").map((dot) => dot.getBoundingClientRect());
  const isRound = (dot) => Math.abs(dot.width - dot.height) < 0.5 && dot.right < area.right + 0.5 && dot.bottom < area.bottom + 0.5;
  return dots.every(isRound) || dots.every((dot) => dot.top > area.bottom - 0.1);
};
history.pushState(null, "", `?lesson=${slug}`);
dispatchEvent(new PopStateEvent("popstate"));
while (one(".app").dataset.lesson !== slug) await nextFrame();
const [problems, checked, spots, explained] = [[], new Set(), new Map(), new Map()];
while (one(".app").dataset.lesson === slug) {
  const place = `${slug} ${one(".app").dataset.page} ${one(".seat h2")?.textContent ?? ""}`;
  if (!checked.has(place)) {
    checked.add(place);
    await drawn();
    await drawn();
    problems.push(...cutOff(essential).map((it) => `${place}: ${it}`));
    if (!areDotsRoundOrHidden()) problems.push(`${place}: the dots are squeezed`);
    const controls = shown("button, input, [role=slider]").filter((it) => !it.closest(".cards, .card-shortcuts, .lesson-text"));
    if (one(".choices.unsettled") && controls.length > 12) problems.push(`${place}: ${controls.length} controls`);
  }
  // Yew may be partway through a render.
  if (!spots.has(spot())) await drawn().then(drawn);
  spots.set(spot(), place);
  if (one(".explanation")) explained.set(one(".explanation").textContent, one(".explanation").checkVisibility());
  const view = () => one(".side").innerHTML + one(".app").dataset.events;
  const before = view();
  document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true, cancelable: true }));
  await null;
  while (view() === before) await new Promise((go) => setTimeout(go));
}
for (const [text, wasShown] of explained) if (!wasShown) problems.push(`${slug} skips: ${text}`);
if (spots.size > 1) problems.push(`the forward button moves: ${[...spots].join("; ")}`);
return problems;
"#;

const QUESTIONS: &str = ".lesson-text:not(.explained), .lesson-task, .lesson-way .button";
const FORMS: &str = ".seat-pair, .seat-question, .seat-answers";

fn walk(page: &Page) {
    let script = format!("function cutOff() {{ {} }} {WALK}", include_str!("scripts/cut_off.js"));
    let slugs: BTreeSet<_> = Track::ALL.iter().flat_map(|track| track.slugs()).collect();
    let problems = slugs.into_iter().flat_map(|slug| {
        page.script::<Vec<String>>(&script, &[json!(slug), json!(format!("{QUESTIONS}, {FORMS}"))])
    });
    assert_eq!(problems.collect::<Vec<_>>(), [""; 0]);
}

fn open(screen: Screen, lang: &str) -> Page {
    let page = Page::open_with(screen, REDUCED_MOTION, &format!("lesson=paxos&lang={lang}"));
    page.until("the lessons have loaded", |page| page.lesson_position().is_some());
    page
}

#[test]
fn on_a_projector() {
    let page = open(LAPTOP, "ru");
    page.click(t!("ru" => "button-present"));
    page.find("button", t!("ru" => "present-exit"));
    walk(&page);
}

#[test]
fn on_a_phone() {
    walk(&open(Screen { width: 393, height: 659, touch: true }, "en"));
}

/// Zooming in by a factor shrinks the viewport by that factor, and enlarges each CSS pixel.
#[test]
fn every_zoom_step_enlarges_the_text() {
    let size = "await drawn();
        return parseFloat(getComputedStyle(document.querySelector('.lesson-text')).fontSize);";
    for query in ["lesson=game-2&page=2", "lesson=game-5", "lesson=first-minute"] {
        let page = Page::open_with(LAPTOP, REDUCED_MOTION, query);
        page.until("the lesson is open", |page| page.lesson_position().is_some());
        for (width, height) in [(1920, 950), (1366, 650)] {
            let sizes = [100, 110, 125, 150, 175, 200, 300].map(|percent: u32| {
                let (width, height) = (width * 100 / percent, height * 100 / percent);
                page.resize(Screen { width, height, touch: false });
                page.script::<f64>(size, &[]) * f64::from(percent) / 100.0
            });
            assert!(sizes.is_sorted_by(|smaller, larger| smaller < larger), "{query}: {sizes:?}");
            assert!(sizes[5] > 1.6 * sizes[0], "{query}: {sizes:?}");
        }
    }
}
