//! Does one task of each kind by clicking whichever control is highlighted. The component tests do
//! so for all tasks, but cannot see whether the control, the task and the explanation are in view.

use std::collections::BTreeSet;

use script::Instruction;
use serde_json::json;

use crate::catalog::lesson_catalog;
use crate::page::{LAPTOP, PHONE, Page, REDUCED_MOTION, Screen};

/// A script that works through one page and returns the first problem. It never scrolls, and it uses
/// the forward key only where there is no task.
const DO_PAGE: &str = r#"
const [slug, number] = arguments;
const one = (selector) => document.querySelector(selector);
const isInView = (element, inset) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  const heights = inset ? [y + inset, y + height - inset] : [y + height / 2];
  return heights.every((at) => element.contains(document.elementFromPoint(x + width / 2, at)));
};
history.pushState(null, "", `?lesson=${slug}&page=${number}`);
dispatchEvent(new PopStateEvent("popstate"));
while (one(".app").dataset.lesson !== slug || one(".app").dataset.page !== `${number}`) await nextFrame();
for (let clicks = 0; clicks < 60; clicks++) {
  await drawn();
  const [task, explanation] = [one(".lesson-task"), one("[data-explanation]")];
  if (one(".lesson-away")) return "a click leaves the lesson";
  if (one(".app").dataset.page !== `${number}`) return "the page turns before its explanation";
  const proceed = one(".seat-answers ~ .seat-buttons .main");
  if (proceed?.checkVisibility()) {
    proceed.click();
    continue;
  }
  if (explanation) {
    const isLong = explanation.offsetHeight > explanation.parentElement.clientHeight;
    return one(".tool") ? "the panel stays open" : isInView(explanation, isLong ? 0 : 3) ? "" : "the explanation is covered";
  }
  if (!task || one(".seat")) {
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true, cancelable: true }));
    continue;
  }
  await drawn();
  if (!isInView(task, 3) && !one(":popover-open")) return `“${task.innerText}” is covered`;
  const offered = [...document.querySelectorAll(task.dataset.control)].filter((control) => isInView(control));
  const control = offered.find((control) => control.dataset.next) ?? offered.at(-1);
  if (!control) return `${task.dataset.control} is not in view`;
  control.click();
}
return "the page does not end";
"#;

/// Returns a task's kind: its script line without the servers, numbers and values.
fn kind(task: &Instruction) -> String {
    let line = task.to_string();
    let is_keyword = |word: &&str| word.chars().all(|c| c.is_ascii_lowercase() || c == '-');
    let is_general = ["break", "restore", "set"].iter().any(|word| line.starts_with(word));
    let words = line.split(' ').filter(is_keyword).take(if is_general { 1 } else { 2 });
    let targets = lesson::Target::of_command(task);
    let is_on_card = targets.iter().any(|target| target.card_server().is_some());
    format!("{} {is_on_card}", words.collect::<Vec<_>>().join(" "))
}

fn do_one_task_of_each_kind(screen: Screen) {
    let page = Page::open_with(screen, REDUCED_MOTION, "lesson=paxos");
    page.until("the lessons have loaded", |page| page.lesson_position().is_some());
    let (mut seen, mut problems) = (BTreeSet::new(), Vec::new());
    for lesson in lesson_catalog("en").lessons().iter().filter(|lesson| !lesson.is_story) {
        for (number, content) in (1..).zip(&lesson.pages) {
            let known = seen.len();
            seen.extend(content.lines.iter().filter_map(|line| match &line.command {
                Instruction::You(task) => Some(kind(task)),
                _ => None,
            }));
            if seen.len() > known {
                let problem: String = page.script(DO_PAGE, &[json!(lesson.slug), json!(number)]);
                problems.extend(
                    (!problem.is_empty()).then(|| format!("{} {number}: {problem}", lesson.slug)),
                );
            }
        }
    }
    assert_eq!(problems, [""; 0]);
}

#[test]
fn on_a_laptop() {
    do_one_task_of_each_kind(LAPTOP);
}

#[test]
fn on_a_phone() {
    do_one_task_of_each_kind(PHONE);
}
