//! Tests finding, reading and leaving lessons.
//!
//! In *free play*, the user has left the lesson's script and controls the cluster directly.

mod tasks;

use lesson::Redirects;
use serde_json::json;

use crate::catalog::{lesson, pattern, t};
use crate::page::{LAPTOP, PHONE, Page, REDUCED_MOTION, Screen};
use crate::reload::FULL_STORAGE;

fn wait_for(page: &Page, lesson: &str, number: usize) {
    let wanted = Some((lesson.to_owned(), number));
    page.wait_until("the lesson page is open", |_| page.lesson_position() == wanted);
}

/// Returns whether the page's explanation is shown in full, without any scrolling.
fn is_explained(page: &Page) -> bool {
    let script = "const box = document.querySelector('[data-explanation]')?.getBoundingClientRect();
        const shows = (y) => !!document.elementFromPoint(box.x + box.width / 2, y)?.closest('[data-explanation]');
        return !!box && shows(box.top + 3) && shows(box.bottom - 3);";
    page.script(script, &[])
}

/// Picks every correct choice, or every wrong one, of the question on a one-based page.
fn choose(page: &Page, slug: &str, number: usize, is_correct: bool) {
    let lesson = lesson(slug);
    let choices = lesson.pages[number - 1].choices();
    for (key, nth) in (1..).zip(lesson.choice_order(number - 1)) {
        if choices[nth].is_correct == is_correct {
            page.press(&[&format!("{key}")]);
        }
    }
}

/// Returns whether the lesson's text fits without scrolling.
fn text_fits(page: &Page) -> bool {
    let script = "const text = document.querySelector('.lesson-text');
        return text.scrollHeight <= text.clientHeight + 1;";
    page.script(script, &[])
}

#[test]
fn wrong_answers_keep_the_question_in_view_and_the_next_lesson_on_offer() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=leader-completeness&page=6");
    wait_for(&page, "leader-completeness", 6);
    choose(&page, "leader-completeness", 6, false);
    page.until("both are marked", |page| page.count(".choices .wrong") == 2);
    assert!(text_fits(&page) && page.count(".choices p") == 1);
    choose(&page, "leader-completeness", 6, true);
    page.press_until("PageDown", "the lesson is over", |page| {
        page.has("button", t!("lesson-open-next"))
    });
    page.click(t!("lesson-repeat"));
    page.find("button", t!("presenter-reveal"));
    page.click(t!("lesson-open-next"));
    wait_for(&page, "state-machine-safety", 1);
}

#[test]
fn a_task_opens_its_panel_below_the_question_and_shows_its_rule() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=leader-completeness&page=4");
    wait_for(&page, "leader-completeness", 4);
    choose(&page, "leader-completeness", 4, true);
    page.until("the task appears", |page| page.count(".lesson-task button") == 1);
    page.click(
        &page.script::<String>(
            "return document.querySelector('.lesson-task button').innerText;",
            &[],
        ),
    );
    let is_in_view = "const rule = document.querySelector('[data-rule=up-to-date-check]');
        const box = rule?.getBoundingClientRect();
        return !!box && rule.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));";
    page.until("the rule is in view", |page| page.script(is_in_view, &[]));
    assert!(text_fits(&page));
}

#[test]
fn finishing_the_task_plays_the_rest_of_the_page_and_shows_the_explanation() {
    for (screen, lang) in [(LAPTOP, "en"), (PHONE, "ru")] {
        let page = Page::open_with(screen, REDUCED_MOTION, &format!("lang={lang}&lesson=old-term"));
        wait_for(&page, "old-term", 1);
        // On a phone, this remark gives its room to the choices.
        assert!(screen.touch || page.body().contains(t!(lang => "lesson-predict")));
        choose(&page, "old-term", 1, true);
        page.until("the task appears", |page| page.count(".lesson-task") == 1);
        assert!(!is_explained(&page));
        page.server_menu("S1");
        page.server_action("S1", t!(lang => "server-timeout")).click();
        page.wait_until("S1 is leader", |state| state.server("S1").role == "leader");
        page.until("the explanation is in view", is_explained);
        page.find("button", t!(lang => "lesson-turn"));
    }
}

#[test]
fn the_focus_is_visible_on_a_highlighted_control() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lang=en&lesson=leader-fails");
    wait_for(&page, "leader-fails", 1);
    let outline = || -> String {
        let script =
            "return getComputedStyle(document.querySelector('[data-action=request]')).outline;";
        page.script(script, &[])
    };
    page.until("the button is highlighted", |_| outline().contains("solid"));
    let unfocused = outline();
    page.until("Tab reaches the button", |page| {
        page.press(&["Tab"]);
        page.count("[data-action=request]:focus-visible") == 1
    });
    assert_ne!(outline(), unfocused);
}

#[test]
fn the_end_of_a_lesson_is_free_play() {
    let last = lesson("game-1").pages.len();
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, &format!("lesson=game-1&page={last}"));
    wait_for(&page, "game-1", last);
    page.press_until("PageDown", "the lesson is over", |page| {
        page.has("button", t!("lesson-open-next"))
    });
    page.click("Crash leader");
    page.wait_until("S1 has crashed", |state| state.server("S1").alive == "crashed");
    assert!(is_explained(&page) && !page.body().contains(t!("lesson-unfit")));
    page.click(t!("lesson-open-next"));
    wait_for(&page, "two-notes", 1);
}

#[test]
fn finished_lessons_stay_marked_when_storage_is_full() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=game-1");
    page.script::<()>(FULL_STORAGE, &[]);
    let finish = || {
        page.press_until("PageDown", "the lesson is over", |page| {
            page.has("button", t!("lesson-open-next"))
        });
    };
    wait_for(&page, "game-1", 1);
    finish();
    page.click(t!("lesson-open-next"));
    wait_for(&page, "two-notes", 1);
    finish();
    page.click(t!("button-lessons"));
    page.find("searchbox", t!("lessons-search")).type_text("AppendEntries");
    page.until("both are marked", |page| page.count(".lesson-entry .lesson-done") == 2);
}

#[test]
fn a_glossary_link_opens_its_definition_in_the_page() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=terms");
    wait_for(&page, "terms", 1);
    let shown = |page: &Page| -> Option<String> {
        page.script("return document.querySelector('.lesson .definition')?.dataset.termId;", &[])
    };
    let link: String = page.script("return document.querySelector('.term-link').innerText;", &[]);
    page.click(&link);
    page.until("the definition is open", |page| shown(page).as_deref() == Some("term"));
    crate::accessibility::check_now(&page, "with a definition");
    page.click(&link);
    page.until("the definition is closed", |page| shown(page).is_none());
    assert_eq!(page.lesson_position(), Some(("terms".to_owned(), 1)));
}

#[test]
fn the_search_finds_a_definition_by_a_synonym() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42");
    page.click(t!("button-lessons"));
    page.find("searchbox", t!("lessons-search")).type_text("node");
    let first = "return document.querySelector('.glossary > div')?.dataset.termId ?? '';";
    page.until("the definition is listed", |page| page.script::<String>(first, &[]) == "server");
}

#[test]
fn a_retired_id_opens_the_lesson_that_replaced_it() {
    let redirects = Redirects::read(include_str!("../../../static/lessons/redirects.txt"));
    let redirects = redirects.expect("the redirects are valid");
    let redirect = redirects.iter().next().expect("a lesson has been retired");
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, &format!("lesson={}&page=2", redirect.from));
    wait_for(&page, &redirect.to, redirect.page + 1);
    assert_eq!(page.status(), "");
}

#[test]
fn a_lesson_can_be_found_and_read_to_the_end() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42");
    page.click(t!("button-lessons"));
    let lesson = lesson("leader-fails");
    page.find("searchbox", t!("lessons-search")).type_text(&lesson.title);
    let listed = page.find("region", t!("lessons-title")).buttons();
    let entry = listed.into_iter().find(|it| it.label().starts_with(&lesson.title));
    entry.expect("the lesson is listed").click();
    wait_for(&page, "leader-fails", 1);
    for number in 1..=lesson.pages.len() {
        wait_for(&page, "leader-fails", number);
        let steps = [t!("lesson-step"), t!("presenter-reveal"), t!("seat-show"), t!("seat-go-on")];
        page.press_until("PageDown", "the page has no more steps", |page| {
            !steps.iter().any(|name| page.has("button", name))
        });
        assert!(is_explained(&page), "page {number}");
        if number < lesson.pages.len() {
            page.click(t!("lesson-turn"));
        }
    }
    assert_eq!(page.browser_errors(), [""; 0]);
}

#[test]
fn free_play_can_return_to_the_lesson() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=leader-fails");
    wait_for(&page, "leader-fails", 1);
    page.press(&["PageDown"]);
    let before = page.state();
    for buttons in [&[t!("lesson-take-back")][..], &[t!("story-free"), t!("lesson-return")]] {
        page.server_action("S1", t!("server-crash")).click();
        page.wait_until("S1 has crashed", |state| state.server("S1").alive == "crashed");
        for button in buttons {
            page.click(button);
        }
        let after =
            page.wait_until("the crash is undone", |state| state.server("S1").alive == "up");
        assert_eq!(after.events, before.events);
    }
    page.click(t!("lesson-leave"));
    page.wait_until("the lesson is closed", |_| page.lesson_position().is_none());
}

#[test]
fn the_lesson_position_survives_a_crash_and_a_session_restore() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=game-1");
    wait_for(&page, "game-1", 1);
    page.press(&["PageDown"; 6]);
    let (before, position) = (page.state(), page.lesson_position());
    // Simulate a tab crash by suppressing `pagehide`, which a crashing tab does not fire.
    let suppress_pagehide =
        "addEventListener('pagehide', (event) => event.stopImmediatePropagation(), true);";
    page.script::<()>(suppress_pagehide, &[]);
    page.reload();
    page.wait_until("the lesson is restored", |_| page.lesson_position() == position);
    assert_eq!(page.state(), before);

    page.go_to("?seed=7");
    assert_eq!(page.lesson_position(), None);
    page.press(&["f"]);
    page.click(t!("branches-last"));
    page.wait_until("the lesson is restored", |_| page.lesson_position() == position);
    assert_eq!(page.state(), before);
}

fn drop_file(page: &Page, name: &str, text: &str) {
    let drop = "const [name, text] = arguments;
        const files = new DataTransfer();
        files.items.add(new File([text], name));
        const event = new DragEvent('drop', { dataTransfer: files, bubbles: true, cancelable: true });
        document.querySelector('.app').dispatchEvent(event);";
    page.script::<()>(drop, &[json!(name), json!(text)]);
}

#[test]
fn an_edited_lesson_keeps_its_page_and_lists_its_warnings() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42");
    let text = "---\ntitle: Mine\nsummary: S\nminutes: 2\norder: 1\n---\n\nOne.\n\n---\n\n[Two](termz.md).\n";
    drop_file(&page, "mine.md", text);
    wait_for(&page, "from-a-file", 1);
    let warning = pattern!("lesson-warning", line = 12);
    page.until("the link is reported", |page| {
        warning.is_in(&page.body()) && page.body().contains("termz")
    });
    crate::accessibility::check_now(&page, "with warnings");
    page.click(t!("lesson-turn"));
    wait_for(&page, "from-a-file", 2);
    drop_file(&page, "mine.md", &text.replace("termz", "terms").replace("Mine", "Edited"));
    page.find("heading", "Edited");
    wait_for(&page, "from-a-file", 2);
    assert_eq!(page.count(".lesson-warnings"), 0);
    drop_file(&page, "other.md", text);
    wait_for(&page, "from-a-file", 1);
}

#[test]
fn a_dropped_lesson_opens_or_reports_its_error_line() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42");
    let text = "---\ntitle: Mine <b>\nsummary: S\nminutes: 2\norder: 1\n---\n\n<img src=x onerror=alert(1)> Crash S1.\n\n```raft\ncluster 3\nyou crash S1\n```\n";
    drop_file(&page, "mine.md", text);
    wait_for(&page, "from-a-file", 1);
    page.find("heading", "Mine <b>");
    let shown: String =
        page.script("return document.querySelector('.lesson-text').textContent", &[]);
    assert!(shown.contains("<img src=x onerror=alert(1)>"), "{shown}");
    let broken = text.replace("you crash S1", "you crsh S1");
    drop_file(&page, "mine.md", &broken);
    let error = pattern!("notice-lesson", line = 12);
    let as_statement = || page.status().replace('?', ".");
    page.wait_until("the syntax error is reported", |_| error.matches(&as_statement()));
    let failing = text.replace("you crash S1", "expect leader");
    drop_file(&page, "mine.md", &failing);
    let failure = pattern!("error-not-so", condition = "leader");
    page.wait_until("the failed expectation is reported", |_| failure.is_in(&page.status()));
    assert!(error.matches(&page.status()), "{}", page.status());
}

#[test]
fn the_list_header_fits_on_every_screen() {
    let cut_off = "return [...document.querySelectorAll('.lessons .panel-top > *')]
        .filter((it) => it.getBoundingClientRect().right > innerWidth || it.scrollWidth > it.clientWidth)
        .map((it) => it.outerHTML);";
    for lang in ["en", "ru", "zh"] {
        let page = Page::open_on(PHONE, &format!("lang={lang}"));
        page.press(&["e"]);
        page.find("searchbox", "");
        for screen in [PHONE, LAPTOP] {
            page.resize(screen);
            page.state();
            let cut_off: Vec<String> = page.script(cut_off, &[]);
            assert!(cut_off.is_empty(), "{lang} at {screen:?}: {cut_off:#?}");
        }
    }
}

#[test]
fn a_translated_task_can_be_done_on_a_phone() {
    for lang in ["ru", "zh"] {
        let button = t!(lang => "server-timeout");
        let page = Page::open_with(PHONE, REDUCED_MOTION, &format!("lang={lang}&lesson=game-2"));
        wait_for(&page, "game-2", 1);
        page.server_action("S1", button).click();
        page.wait_until("S1 is a candidate", |state| state.server("S1").role == "candidate");
    }
}

#[test]
fn a_challenge_leaves_room_for_a_card_on_a_small_phone() {
    let small = Screen { width: 360, height: 740, touch: true };
    for lang in ["en", "ru", "zh"] {
        let button = t!(lang => "server-timeout");
        let page =
            Page::open_with(small, REDUCED_MOTION, &format!("lang={lang}&lesson=challenges"));
        wait_for(&page, "challenges", 1);
        page.server_action("S3", button).click();
        page.wait_until("S3 is a candidate", |state| state.server("S3").role == "candidate");
        assert!(
            page.server_action("S3", button).is_enabled(),
            "the button stays enabled during the challenge"
        );
    }
}

/// The web font may load late or not at all, so the fallback font must fit too.
#[test]
fn a_card_fits_on_a_phone_with_the_fallback_font() {
    let page = Page::open_with(PHONE, REDUCED_MOTION, "seed=42");
    page.block_urls(&["*cyrillic*"]);
    page.go_to("?lang=ru&lesson=game-2");
    wait_for(&page, "game-2", 1);
    page.server_action("S1", t!("ru" => "server-timeout")).click();
    page.wait_until("S1 is a candidate", |state| state.server("S1").role == "candidate");
    page.browser_errors();
}
