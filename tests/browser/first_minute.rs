//! Tests a user's first visit: the cluster runs right away, and a prompt (the *offer*) suggests a
//! three-minute introduction.

use crate::accessibility;
use crate::catalog::{lesson, lesson_catalog, t};
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, REDUCED_MOTION};

/// Returns the current lesson page, counting from 1, or 0 outside a lesson.
fn page_number(page: &Page) -> u32 {
    page.script("return Number(document.querySelector('[data-lesson]')?.dataset.page ?? 0);", &[])
}

/// Returns whether a button is visible.
fn is_visible(page: &Page, button: &str) -> bool {
    let shown = "return [...document.querySelectorAll('button')].some((it) =>
        it.innerText.startsWith(arguments[0])
            && it.checkVisibility({ visibilityProperty: true }));";
    page.script(shown, &[button.into()])
}

#[test]
fn the_cluster_is_usable_at_once_and_a_command_hides_the_offer() {
    let page = Page::open("");
    page.find("region", t!("story-offer"));
    assert!(page.state().playing);
    let leader = page.wait_for_leader();
    page.click("Crash leader");
    page.wait_until("the leader has crashed", |state| {
        state.server(&leader.name).alive == "crashed"
    });
    page.until("the offer is hidden", |page| page.count(".story-offer") == 0);
}

#[test]
fn the_offer_stays_until_it_is_answered() {
    let page = Page::open("");
    page.find("region", t!("story-offer"));
    accessibility::check_now(&page, "with the offer");
    page.reload();
    page.find("region", t!("story-offer"));
    page.go_to("?lang=ru&utm_source=x");
    page.click(t!("ru" => "story-reject"));
    assert_eq!(page.count(".story-offer"), 0);
    page.go_to("");
    page.wait_for_leader();
    assert_eq!(page.count(".story-offer"), 0);
}

#[test]
fn a_url_that_describes_a_run_shows_no_offer() {
    for query in ["seed=7", "embed"] {
        let page = Page::open(query);
        page.wait_for_leader();
        assert!(!page.has("region", t!("story-offer")), "{query}");
    }
}

#[test]
fn the_intro_advances_by_itself_and_reveals_controls_as_it_goes() {
    let page = Page::open("");
    page.click(t!("story-show"));
    page.until("the intro has started", |page| page_number(page) == 1);
    assert!(!is_visible(&page, "Crash leader") && !is_visible(&page, "Client request"));
    page.until("the intro advances by itself", |page| page_number(page) == 2);
    page.click("Pause");
    page.find("button", "Play");
    page.press_until("PageDown", "the intro reaches client requests", |page| {
        page_number(page) == 13
    });
    assert!(is_visible(&page, "Client request") && !is_visible(&page, "Crash leader"));
    accessibility::check_now(&page, "in the intro");
    page.click(t!("story-skip"));
    page.wait_until("playback is running", |state| state.playing && state.servers.len() == 5);
    assert_eq!(page_number(&page), 0);
    assert!(is_visible(&page, "Crash leader"));
}

#[test]
fn the_intro_ends_with_crashing_the_leader_and_free_play() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "");
    page.button(t!("story-show")).focus();
    page.press(&["Enter"]);
    page.until("the intro's text has the focus", |page| page.count(".lesson-text:focus") == 1);
    page.repeat_until(
        || page.click(t!("story-next")),
        "the task is shown",
        |page| is_visible(page, "Crash leader"),
    );
    page.click("Crash leader");
    page.wait_until("S1 has crashed", |state| state.server("S1").alive == "crashed");
    page.press_until("PageDown", "the last step is done", |page| {
        page.has("button", t!("story-track"))
    });
    let end = page.state();
    assert!(end.servers.iter().all(|server| server.log == "a@1"));
    page.click(t!("story-free"));
    page.wait_until("the simulation continues", |state| state.playing && state.events > end.events);

    page.click(t!("button-lessons"));
    let lessons = lesson_catalog("en");
    let next = lessons.after("first-minute").expect("another lesson follows");
    let resume = t!("lessons-go-on", title = next.title);
    page.find("button", resume);
    page.until("the lesson is marked as done", |page| {
        page.body().contains(t!("track-completed", count = 1))
    });
    page.go_to("");
    page.click(t!("button-lessons"));
    page.find("button", resume).click();
    page.until("the next lesson starts", |page| page_number(page) == 1);
}

#[test]
fn nothing_appears_before_the_page_that_introduces_it() {
    let parts = [
        ("[data-alive=up] .card-role", 5),
        (".card-timer svg", 6),
        (".card-vote", 8),
        ("[data-note]", 9),
        (".card-term", 11),
        ("[data-kind=AppendEntries]", 12),
        ("[data-client]", 13),
        (".entry.committed", 15),
    ];
    let shown = "return arguments[0].map((part) =>
        [...document.querySelectorAll(part)].some((it) => it.checkVisibility()));";
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=first-minute");
    page.until("the intro has started", |page| page_number(page) == 1);
    let mut first_pages = parts.map(|_| None);
    let look_and_press = || {
        let visible: Vec<bool> = page.script(shown, &[parts.map(|it| it.0).to_vec().into()]);
        for (first, _) in first_pages.iter_mut().zip(visible).filter(|(_, is_shown)| *is_shown) {
            first.get_or_insert_with(|| page_number(&page));
        }
        page.press(&["PageDown"]);
    };
    page.repeat_until(look_and_press, "the intro is over", |page| {
        page.has("button", t!("story-track"))
    });
    assert_eq!(first_pages, parts.map(|it| Some(it.1)));
    page.click(t!("story-track"));
    page.until("the track continues", |page| {
        page.count(".lesson-plan") == 1 && page_number(page) == 1
    });
}

#[test]
fn the_lesson_list_offers_a_track_and_then_the_lesson_in_progress() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=7");
    page.click(t!("button-lessons"));
    page.click(t!("track-action", action = t!("track-start"), track = t!("track-core")));
    page.until("the intro has started", |page| page_number(page) == 1);
    page.repeat_until(
        || page.click(t!("story-next")),
        "the second page is open",
        |page| page_number(page) == 2,
    );
    page.go_to("?lesson=terms&page=3");
    page.until("the other lesson is open", |page| page_number(page) == 3);
    page.press(&["e"]);
    let title = format!("{}, {}", lesson("terms").title, t!("lessons-page", page = 3));
    page.find("button", t!("lessons-go-on", title = title));
}

#[test]
fn searching_for_a_term_and_pressing_enter_opens_its_lesson() {
    for (lang, word, slug) in [
        ("en", "linearizable", "reads"),
        ("ru", "кворума", "quorums"),
        ("zh", "拜占庭", "byzantine"),
    ] {
        let page = Page::open_with(PHONE, REDUCED_MOTION, &format!("lang={lang}"));
        page.press(&["e"]);
        page.find("searchbox", "").type_text(word);
        page.press(&["Enter"]);
        let opened = "return document.querySelector('[data-lesson]')?.dataset.lesson ?? '';";
        page.until("the matching lesson is open", |page| {
            page.script::<String>(opened, &[]) == slug
        });
        assert!(!page.has("searchbox", ""));
    }
}
