//! Tests that what a speaker prepares reaches the audience: scripts, custom lessons and images.

use crate::catalog::{pattern, t};
use crate::diagram::CAPTURE_DOWNLOADS;
use crate::engines::{Engine, speaker};
use crate::page::Page;
use crate::share::{drop_file, link_fragment, share};

const SCRIPT: &str = "cluster 5\ntimer S1 100ms\nuntil leader S1\nrequest \"a\"\n";

fn wait_for_next_line(page: &Page, line: &str) {
    page.until("the script is at its line", |page| page.texts(".script-line") == [line]);
}

#[test]
fn a_lesson_goes_from_a_file_to_a_link_a_deck_and_a_room_and_outlasts_the_host() {
    speaker::a_whole_talk(Engine::Chromium);
}

#[test]
fn copied_embed_code_plays_a_script() {
    speaker::copied_embed_code_plays_a_script(Engine::Chromium);
}

#[test]
fn a_script_survives_a_reload_and_a_link_and_plays_to_its_end() {
    let page = Page::open("seed=42&speed=5");
    drop_file(&page, SCRIPT);
    wait_for_next_line(&page, "timer S1 100ms");
    page.click("Step");
    wait_for_next_line(&page, "until leader S1");
    page.reload();
    wait_for_next_line(&page, "until leader S1");
    let (_, fragment) = share(&page);
    assert!(page.body().contains(t!("share-with-script")));
    assert_eq!(page.find("textbox", t!("share-script")).property("value"), SCRIPT);
    page.go_to(&format!("?speed=5{fragment}"));
    wait_for_next_line(&page, "until leader S1");
    page.click("Play");
    page.until("the script has ended", |page| page.body().contains(t!("script-end")));
    let state = page.wait_until("playback stops", |state| !state.playing);
    assert!(state.server("S1").is_leader() && state.server("S1").log == "a@1", "{state:?}");
}

#[test]
fn a_link_opens_a_course_lesson_and_leaves_the_address_bar_when_it_is_outdated() {
    let page = Page::open("lesson=old-term&page=2");
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    let position = page.lesson_position();
    page.press(&["u"]);
    page.find("switch", t!("share-moment")).click();
    let fragment = link_fragment(&page);
    page.go_to(&format!("?speed=5{fragment}"));
    page.until("the lesson is at its page", |page| page.lesson_position() == position);
    let hash = |page: &Page| page.script::<String>("return location.hash;", &[]);
    assert_eq!(hash(&page), fragment);
    drop_file(&page, SCRIPT);
    page.until("the link is gone", |page| hash(page).is_empty());
    assert_eq!(page.lesson_position(), None);
}

#[test]
fn a_lesson_that_is_too_long_for_a_link_is_saved_as_a_file() {
    let noise = (0..4_000_u64).map(|n| format!("{:x} ", n.wrapping_mul(0x9e37_79b9_7f4a_7c15)));
    let text: String = noise.collect();
    let page = Page::open("seed=42");
    drop_file(
        &page,
        &format!(
            "---\ntitle: Long\nsummary: S\nminutes: 1\norder: 1\n---\n\nOne.\n\n---\n\n{text}\n"
        ),
    );
    page.find("heading", "Long");
    page.script::<()>(CAPTURE_DOWNLOADS, &[]);
    page.press(&["u"]);
    page.until("the file is offered", |page| pattern!("share-no-link").is_in(&page.body()));
    page.click(t!("share-save"));
    page.until("the file is saved", |page| page.script("return !!saved[0]?.text;", &[]));
    let json: String = page.script("return saved[0].text;", &[]);

    let other = Page::open("seed=42");
    other.go_to("?lesson=from-a-file");
    other.until("the address is explained", |it| it.status().contains(t!("lesson-custom-missing")));
    drop_file(&other, &json);
    other.find("heading", "Long");
}

#[test]
fn the_cluster_and_its_logs_export_as_svg_and_png() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    share(&page);
    page.script::<()>(CAPTURE_DOWNLOADS, &[]);
    page.click(t!("diagram-save"));
    crate::accessibility::check_now(&page, "with the image options");
    page.click(t!("diagram-save-svg"));
    page.click(t!("diagram-save-png"));
    page.until("both are saved", |page| {
        page.script("return !!(saved[0]?.text && saved[1]?.name);", &[])
    });
    let [svg, kind]: [String; 2] = page.script("return [saved[0].text, saved[1].type];", &[]);
    assert_eq!((svg.matches(">S5</text>").count(), kind.as_str()), (2, "image/png"));
    assert!(page.script::<u64>("return saved[1].size;", &[]) > 10_000);
}
