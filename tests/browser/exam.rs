//! Tests the exam's practice mode: answering, scoring and replaying questions about logs.

use crate::catalog::{pattern, t};
use crate::page::Page;

fn score(page: &Page) -> String {
    page.script("return document.querySelector('.exam output')?.textContent ?? '';", &[])
}

fn verdict(page: &Page) -> String {
    page.script("return document.querySelector('.exam-verdict')?.textContent ?? '';", &[])
}

#[test]
fn answers_are_scored_and_replayed_and_the_score_survives_a_reload() {
    let page = Page::open("seed=42&servers=5&speed=100&exam=1");
    page.wait("the question", |_| {
        (score(&page) == t!("exam-score", number = 1, right = 0, answered = 0)).then_some(())
    });
    assert!(!page.button(t!("exam-answer")).is_enabled(), "an empty answer is not graded");
    page.click("S1");
    page.click("S2");
    page.click(t!("exam-answer"));
    page.wait("the verdict", |_| {
        (verdict(&page) == t!("exam-right", answer = "S1, S2")).then_some(())
    });
    assert_eq!(score(&page), t!("exam-score", number = 1, right = 1, answered = 1));
    page.click(t!("exam-play"));
    page.wait_until("the end of term 1, in hold mode", |state| {
        let has_entries = state.servers.iter().all(|it| it.term == 1 && !it.log.is_empty());
        state.servers.len() == 3 && state.mode == "hold" && has_entries
    });
    page.press(&["o"]);
    page.wait("the verdict after reopening", |_| (!verdict(&page).is_empty()).then_some(()));
    page.click(t!("exam-next"));
    page.click(t!("exam-yes"));
    page.wait("the second verdict", |_| {
        pattern!("exam-wrong").matches(&verdict(&page)).then_some(())
    });
    page.reload();
    page.wait("the score", |_| {
        (score(&page) == t!("exam-score", number = 2, right = 1, answered = 2)).then_some(())
    });
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}
