//! Tests the form with which a participant joins a room while the app is still loading.

use crate::accessibility;
use crate::catalog::t;
use crate::host::RoomHost;
use crate::page::{PHONE, Page};
use crate::role_play::{start, titles};
use crate::room::{enter_room, join, open_room, room_status, wait_for_participants};

/// A script that keeps the app from starting until `startApp` is called.
const HOLD_APP: &str = "
    const instantiate = WebAssembly.instantiateStreaming;
    const started = new Promise((start) => window.startApp = start);
    WebAssembly.instantiateStreaming = (...how) => started.then(() => instantiate(...how));
";

fn open_slowly(host: &RoomHost, query: &str) -> Page {
    let phone = Page::visit_without_waiting(&host.url, PHONE, "?lang=en&room=");
    phone.add_init_script(HOLD_APP);
    phone.navigate(query);
    phone.until("the form is shown", |page| page.count("#opening-form:not([hidden])") == 1);
    phone
}

fn start_app(phone: &Page) {
    phone.script::<()>("startApp();", &[]);
    phone.until("the app has started", |page| page.count("[data-deferred=here]") == 1);
}

fn field(phone: &Page, name: &str) -> String {
    phone.script(&format!("return document.querySelector('[name={name}]').value;"), &[])
}

#[test]
fn a_name_that_is_typed_across_the_start_of_the_app_arrives_whole() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    let phone = open_slowly(&host, &format!("?lang=en&room={code}"));
    accessibility::check_now(&phone, "the form on the loading screen");
    phone.press(&["C", "a"]);
    start_app(&phone);
    phone.press(&["r", "l", "Enter"]);
    wait_for_participants(&presenter, 1);
    assert!(presenter.body().contains("Carl"), "{}", presenter.body());
    phone.until("the phone follows", |page| room_status(page).0 == "follower");
    assert_eq!(phone.count("#opening"), 0);
}

#[test]
fn a_form_that_is_submitted_early_joins_once_the_app_has_started() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    let phone = open_slowly(&host, &format!("?lang=en&room={code}"));
    phone.press(&["A", "n", "n", "Enter", "Enter"]);
    start_app(&phone);
    wait_for_participants(&presenter, 1);
    assert!(presenter.body().contains("Ann"), "{}", presenter.body());
    phone.until("the games are fetched in the background", |page| {
        page.script("return performance.getEntriesByType('resource').some(({ name }) => name.endsWith('_games.wasm'));", &[])
    });
}

#[test]
fn a_wrong_code_keeps_what_was_typed_on_the_loading_screen() {
    let host = RoomHost::start();
    let phone = open_slowly(&host, "?lang=en&room=AAAAAA");
    phone.press(&["A", "n", "n", "Enter"]);
    start_app(&phone);
    phone.until("the error is shown", |page| page.texts(".room-notice").concat() != "");
    assert_eq!([field(&phone, "name"), field(&phone, "code")], ["Ann", "AAAAAA"]);
    phone.navigate("?lang=en&room=AAAAAA");
    assert_eq!(field(&phone, "name"), "Ann");
}

#[test]
fn the_form_has_the_labels_of_the_app_in_every_language() {
    let host = RoomHost::start();
    for language in ["en", "ru", "zh"] {
        let phone = open_slowly(&host, &format!("?lang={language}&room="));
        let labels = [
            t!(language => "room-join-title"),
            t!(language => "room-name"),
            t!(language => "room-code"),
            t!(language => "room-join"),
        ];
        assert_eq!(phone.texts("#opening-form :is(h1, span, button)"), labels);
        start_app(&phone);
    }
}

#[test]
fn a_reload_keeps_the_name_and_an_untouched_form_passes_on_the_focus() {
    let host = RoomHost::start();
    let phone = open_slowly(&host, "?lang=en&room=AAAAAA");
    start_app(&phone);
    phone.press(&["B", "o"]);
    assert_eq!((phone.count("#opening"), field(&phone, "name")), (0, "Bo".to_owned()));
    phone.navigate("?lang=en&room=BBBBBB");
    assert_eq!(field(&phone, "name"), "Bo");
    phone.press(&["End", "b"]);
    phone.navigate("?lang=en&room=CCCCCC");
    assert_eq!([field(&phone, "name"), field(&phone, "code")], ["Bob", "CCCCCC"]);
}

#[test]
fn a_failed_download_of_the_games_is_silent_and_is_retried() {
    let host = RoomHost::start();
    let (_presenter, code) = open_room(&host, "seed=7");
    let phone = Page::visit(&host.url, PHONE, &format!("lang=en&room={code}"));
    phone.script::<()>(
        "const ask = fetch;
         window.failures = 0;
         window.fetch = (what, how) => String(what).endsWith('_games.wasm') && ++failures < 3
             ? Promise.resolve(new Response('', { status: 503 })) : ask(what, how);",
        &[],
    );
    let phone = enter_room(phone, "Ann");
    phone.until("the games have arrived", |page| {
        assert_eq!(page.count(".deferred"), 0);
        page.script("return failures >= 3;", &[])
    });
    phone.browser_errors();
}

/// Joins a room, and holds back the download of the games until `releaseGames` is called.
fn join_without_games(host: &RoomHost, code: &str) -> Page {
    let phone = Page::visit(&host.url, PHONE, &format!("lang=en&room={code}"));
    phone.script::<()>(
        "const ask = fetch;
         const released = new Promise((release) => window.releaseGames = release);
         window.fetch = (what, how) => String(what).endsWith('_games.wasm')
             ? released.then(() => ask(what, how)) : ask(what, how);",
        &[],
    );
    enter_room(phone, "Bob")
}

#[test]
fn a_latecomer_sees_no_cluster_while_the_games_are_on_their_way() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    let _first = join(&host, &code, "Ann");
    wait_for_participants(&presenter, 1);
    start(&presenter, titles()[1]);
    let phone = join_without_games(&host, &code);
    phone.until("the phone waits", |page| page.body().contains(t!("deferred-loading")));
    assert!(
        !phone.script::<bool>("return document.querySelector('.stage').checkVisibility();", &[])
    );
    phone.script::<()>("releaseGames();", &[]);
    phone.until("the game is shown", |page| page.count(".phone[data-screen]") == 1);
}

#[test]
fn a_challenge_says_that_it_is_loading_until_the_games_arrive() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7&lesson=challenges");
    let phone = join_without_games(&host, &code);
    wait_for_participants(&presenter, 1);
    presenter.click(t!("room-back-to-stage"));
    phone.click(t!("room-try"));
    phone.until("the phone waits", |page| page.body().contains(t!("deferred-loading")));
    phone.script::<()>("releaseGames();", &[]);
    phone.until("the challenge is shown", |page| page.count(".deferred") == 0);
}
