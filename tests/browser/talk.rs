//! Tests a prepared talk from end to end. The rules for scenes are tested in `app-state`.

use crate::accessibility;
use crate::catalog::t;
use crate::host::RoomHost;
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, REDUCED_MOTION};
use crate::room::{join, open_room, wait_for_participants, wait_until_in_sync};
use crate::share::drop_file;

const TALK: &str = include_str!("../../examples/talk.raft");

fn scene_names() -> Vec<&'static str> {
    let lines = TALK.lines().filter(|line| line.starts_with("bookmark \""));
    lines.filter_map(|line| line.split('"').nth(1)).collect()
}

fn wait_for_scene(page: &Page, name: &str) {
    page.until("the projector names the scene", |page| page.texts("h1") == [name]);
}

fn open_presenter_window(page: &Page) {
    let earlier = page.windows();
    page.click(t!("presenter-open"));
    page.until("the window has opened", |page| page.windows().len() > earlier.len());
    let presenter = page.windows().into_iter().find(|window| !earlier.contains(window));
    page.switch_to_window(&presenter.expect("there is a new window"));
}

#[test]
fn the_single_file_follows_the_keys_and_the_presenter_window_through_a_talk() {
    let page = Page::open_file(PROJECTOR, "?seed=42");
    let (names, projector) = (scene_names(), page.window());
    drop_file(&page, TALK);
    page.button(t!("talk-go", name = names[0]));
    accessibility::check_now(&page, "with the scenes");
    page.click(t!("talk-go", name = names[4]));
    page.click(t!("talk-start"));
    wait_for_scene(&page, names[0]);
    page.until("the list is closed", |page| page.count(".scene-row") == 0);
    assert_eq!(page.count(".timeline-sign"), 0, "the timeline shows nothing ahead");
    page.open_menu();
    page.click(t!("talk-title"));
    page.button(t!("talk-go", name = names[0]));
    assert_eq!(page.count("textarea"), 0, "the audience sees no note");
    page.click(t!("button-close"));
    page.open_menu();
    page.press(&["End"]);
    wait_for_scene(&page, names[1]);
    page.until("the menu is closed", |page| page.count(":popover-open") == 0);
    assert!(!is_visible(&page, ".upcoming"));

    let rehearsed = page.state();
    page.press(&["c"]);
    page.wait_until("the leader has crashed", |state| state.leader().is_none());
    page.press(&["Home"]);
    page.wait_until("the scene starts over", |state| *state == rehearsed);

    open_presenter_window(&page);
    page.click(t!("talk-skip-scene"));
    page.find("heading", t!("talk-next-named", name = names[3]));
    assert!(page.body().contains("Ask first: how do the others find out?"));
    page.find("group", t!("talk-timer"));
    page.press(&["End"]);
    page.find("heading", t!("talk-next-named", name = names[4]));
    page.click(t!("view-side"));
    assert_eq!(page.texts("[aria-current]"), [format!("4. {}", names[3])]);
    accessibility::check_now(&page, "in the presenter window");
    page.switch_to_window(&projector);
    wait_for_scene(&page, names[3]);
    page.until("the side column is hidden", |page| !is_visible(page, ".column"));
    assert!(!page.body().contains("S1 restarts as a follower"), "the audience sees no note");
}

fn is_visible(page: &Page, selector: &str) -> bool {
    page.script(
        "return !!document.querySelector(arguments[0])?.checkVisibility();",
        &[selector.into()],
    )
}

/// Records a scene that consists of these keys.
fn record(page: &Page, name: &str, keys: &[&str]) {
    page.press(&["b"]);
    page.wait_for_focus(t!("talk-name")).type_text(name);
    page.press(&["Enter"]);
    page.button(t!("talk-finish"));
    page.press(keys);
    page.press(&["b"]);
    page.button(t!("talk-go", name = name));
}

#[test]
fn a_recorded_talk_is_corrected_offered_on_a_later_visit_and_given_with_a_clicker() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42&speed=5");
    page.wait_for_leader();
    record(&page, "Write", &["c"]);
    page.find("textbox", t!("talk-note")).type_text("Ask first.");
    page.click(t!("talk-record-again"));
    page.press(&["c"]);
    page.press_chord(&["Control", "z"]);
    page.press(&["r"]);
    page.click(t!("talk-finish"));
    record(&page, "Crash", &["c"]);
    page.click(t!("talk-delete", name = "Write"));
    page.press_chord(&["Control", "z"]);
    assert_eq!(
        page.status(),
        t!("notice-took-back", what = t!("undo-scene-deleted", name = "Write"))
    );

    for _ in 0..2 {
        page.script::<()>("addEventListener('pagehide', () => sessionStorage.clear());", &[]);
        page.go_to("?lang=en&seed=7&speed=5");
        page.wait_for_leader();
        page.press(&["c"]);
    }
    page.click(t!("talk-open-offered"));
    assert_eq!(page.find("textbox", t!("talk-note")).property("value"), "Ask first.");
    page.click(t!("talk-start"));
    wait_for_scene(&page, "Write");
    page.press(&["PageDown"]);
    page.wait_until("the leader has the entry", |state| {
        state.leader().is_some_and(|leader| !leader.log.is_empty())
    });
    page.press(&["PageDown"]);
    wait_for_scene(&page, "Crash");
    page.press(&["PageDown"]);
    page.wait_until("the leader has crashed", |state| state.leader().is_none());
}

#[test]
fn a_repeated_click_or_key_in_the_list_acts_on_no_other_scene() {
    let (page, names) = (Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42"), scene_names());
    let name_in_row =
        |number: usize| page.find("textbox", t!("talk-rename", number = number)).property("value");
    drop_file(&page, TALK);
    page.button(t!("talk-start"));
    page.press(&["PageDown"]);
    page.wait_for_leader();
    page.click(t!("talk-record-again"));
    page.button(t!("talk-finish")).double_click();
    page.button(t!("plan-later", title = names[0])).double_click();
    assert_eq!(name_in_row(2), names[0]);
    assert_eq!(page.texts(".scene-bar b"), [names[0]]);
    page.button(t!("plan-later", title = names[0])).focus();
    page.press(&["Enter", "Enter"]);
    assert_eq!(name_in_row(4), names[0]);
}

#[test]
fn a_replaced_talk_stays_listed_until_it_is_deleted() {
    let page = Page::open("seed=42");
    drop_file(&page, TALK);
    page.button(t!("talk-start"));
    drop_file(&page, "bookmark \"Other\"");
    page.click(t!("talk-open-named", name = scene_names()[0]));
    page.click(t!("talk-delete-saved", name = "Other"));
    // Another click in the same place would be part of a double click.
    for button in [t!("talk-restore", name = "Other"), t!("talk-delete-saved", name = "Other")] {
        page.button(button).focus();
        page.press(&["Enter"]);
    }
    page.reload();
    page.press(&["b"]);
    page.button(t!("talk-go", name = scene_names()[7]));
    assert_eq!(page.count(".saved-talk"), 0);
}

#[test]
fn a_lesson_and_a_walkthrough_lead_to_the_next_scene() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42");
    let talk = "bookmark \"Lesson\" lesson terms\nbookmark \"Why\" without random-timeouts\nbookmark \"Last\"";
    drop_file(&page, talk);
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    page.click(t!("talk-start"));
    page.press_until("PageDown", "the walkthrough opens", |page| page.texts("h1") == ["Why"]);
    page.button(t!("walkthrough-next"));
    page.press_until("PageDown", "the last scene opens", |page| page.texts("h1") == ["Last"]);
}

#[test]
fn a_touch_screen_has_the_scenes_name_and_the_way_to_the_next() {
    let page = Page::open_on(PHONE, "seed=42");
    drop_file(&page, TALK);
    page.button(t!("talk-start")).tap();
    page.button(t!("talk-next-scene")).tap();
    page.until("the bar names the scene", |page| page.texts(".scene-bar b") == [scene_names()[1]]);
    assert!(is_visible(&page, ".scene-bar b"));
    let fits = "return document.querySelector('.header').scrollWidth <= innerWidth;";
    assert!(page.script::<bool>(fits, &[]));
    drop_file(&page, "bookmark \"Lesson\" lesson terms\nbookmark \"Last\"");
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    assert!(is_visible(&page, ".scene-bar b"));
    page.button(t!("talk-next-scene")).tap();
    page.until("the bar names the scene", |page| page.texts(".scene-bar b") == ["Last"]);
}

#[test]
fn a_phone_follows_the_talk_from_an_improvisation_to_the_next_scene() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=42");
    let phone = join(&host, &code, "Ann");
    wait_for_participants(&presenter, 1);
    presenter.click(t!("room-back-to-stage"));
    presenter.click(t!("button-present"));
    drop_file(&presenter, TALK);
    wait_for_scene(&presenter, scene_names()[0]);
    wait_until_in_sync(&[&presenter, &phone]);
    assert_eq!(phone.count(".timeline-sign"), 0, "the timeline shows nothing ahead");
    for name in &scene_names()[1..3] {
        presenter.press(&["End"]);
        wait_for_scene(&presenter, name);
        wait_until_in_sync(&[&presenter, &phone]);
        presenter.press(&["PageDown", "PageDown"]);
        presenter.wait_until("the last frame is held", |state| !state.playing);
        wait_until_in_sync(&[&presenter, &phone]);
        presenter.press(&["c"]);
        presenter.wait_until("the leader has crashed", |state| state.leader().is_none());
        wait_until_in_sync(&[&presenter, &phone]);
    }
}

#[test]
fn a_resumed_room_gives_the_presenter_window_its_custom_lesson() {
    const LESSON: &str =
        "---\ntitle: Mine\nsummary: S\nminutes: 1\norder: 1\n---\n\nWelcome.\n\n???\n\nSmile.\n";
    let host = RoomHost::start();
    let (page, code) = open_room(&host, "seed=42");
    let phone = join(&host, &code, "Ann");
    page.click(t!("room-back-to-stage"));
    drop_file(&page, LESSON);
    phone.until("the room has the lesson", |phone| phone.body().contains("Welcome."));
    page.script::<()>("addEventListener('pagehide', () => sessionStorage.clear());", &[]);
    page.go_to("?lang=en&seed=3");
    page.click(t!("room-resume", code = code));
    page.find("heading", "Mine");
    open_presenter_window(&page);
    page.until("the notes are shown", |page| page.body().contains("Smile."));
}

#[test]
fn the_presenter_window_has_no_notes_of_a_lesson_that_another_scene_has_closed() {
    let page = Page::open("seed=42");
    drop_file(&page, "bookmark \"Lesson\" lesson terms\nbookmark \"Own\"\nrun 1s\n");
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    open_presenter_window(&page);
    page.until("the notes are shown", |page| page.count("#presenter-notes") == 1);
    page.click(t!("talk-skip-scene"));
    page.until("the notes are gone", |page| page.count("#presenter-notes") == 0);
}
