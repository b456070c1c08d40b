//! Tests a prepared talk from end to end. The rules for bookmarks are tested in `app-state`.

use crate::accessibility;
use crate::catalog::t;
use crate::host::RoomHost;
use crate::page::{PROJECTOR, Page};
use crate::room::{join, open_room, wait_for_participants, wait_until_in_sync};
use crate::share::drop_file;

const TALK: &str = include_str!("../../examples/talk.raft");

fn scene_names() -> Vec<&'static str> {
    let lines = TALK.lines().filter(|line| line.starts_with("bookmark "));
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
    page.button(t!("bookmark-go", name = names[0]));
    accessibility::check_now(&page, "with the bookmarks");
    page.click(t!("button-present"));
    wait_for_scene(&page, names[0]);
    page.until("the list is closed", |page| page.count(".bookmark") == 0);
    page.press(&["End"]);
    wait_for_scene(&page, names[1]);
    let shows_next_event = "return document.querySelector('.upcoming').checkVisibility();";
    assert!(!page.script::<bool>(shows_next_event, &[]));

    let rehearsed = page.state();
    page.press(&["c"]);
    page.wait_until("the leader has crashed", |state| state.leader().is_none());
    page.press(&["Home"]);
    page.wait_until("the scene starts over", |state| *state == rehearsed);

    open_presenter_window(&page);
    page.click(t!("bookmark-next", name = names[2]));
    page.button(t!("bookmark-next", name = names[3]));
    page.press(&["End"]);
    page.button(t!("bookmark-next", name = names[4]));
    assert_eq!(page.texts("[aria-current]"), [format!("4. {}", names[3])]);
    accessibility::check_now(&page, "in the presenter window");
    page.switch_to_window(&projector);
    wait_for_scene(&page, names[3]);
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
    for name in &scene_names()[1..3] {
        presenter.press(&["End"]);
        wait_for_scene(&presenter, name);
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
