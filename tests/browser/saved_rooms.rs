//! Tests that the presenter's browser keeps the results of its rooms.

use serde_json::json;

use crate::catalog::t;
use crate::host::RoomHost;
use crate::layout::fit;
use crate::page::Page;
use crate::role_play::wait_for_screen;
use crate::room::{
    expect_only_connection_errors, export, join, open_room, pause_before_reveal, room_status,
};

/// A script that makes a reload lose what closing the tab would.
const CLOSE: &str = "addEventListener('pagehide', () => sessionStorage.clear());";

fn wait_for_text(page: &Page, text: &str) {
    page.until(text, |page| page.body().contains(text));
}

/// Opens a room with a vote on which Ann has voted. Returns the presenter's page, her phone and the code.
fn open_vote(host: &RoomHost) -> (Page, Page, String) {
    let (presenter, code) = open_room(host, "lesson=terms&page=2");
    let phone = join(host, &code, "Ann");
    presenter.click(t!("room-back-to-stage"));
    phone.until("the vote is open", |page| page.count(".choice") > 0);
    phone.script::<()>("document.querySelector('.choice').click();", &[]);
    wait_for_text(&presenter, t!("room-answered", answered = 1, people = 1));
    (presenter, phone, code)
}

fn reveal(presenter: &Page, phone: &Page) {
    pause_before_reveal(presenter);
    presenter.press(&["PageDown"]);
    phone.until("the phone shows the answer", |page| page.count(".choices .right") == 1);
    presenter.until("the votes are shown", |page| page.count(".room-answers ol") == 1);
}

#[test]
fn a_host_that_does_not_know_the_room_makes_nobody_forget_it() {
    let mut host = RoomHost::start();
    let (presenter, phone, code) = open_vote(&host);
    reveal(&presenter, &phone);
    host.switch_store();
    wait_for_text(&presenter, t!("room-badge-missing"));
    wait_for_text(&phone, t!("room-not-on-host"));
    presenter.script::<()>(CLOSE, &[]);
    presenter.go_to("?lang=en");
    presenter.click(t!("room-resume", code = code));
    wait_for_text(&presenter, t!("room-missing"));
    let csv = export(&presenter, &code);
    assert!(
        csv.contains("\"Ann\"") && !csv.contains('#') && !csv.contains(t!("room-csv-unscored")),
        "{csv}"
    );
    fit::assert_fits(&presenter, "with a saved room", "");

    presenter.click(t!("room-results"));
    host.switch_store();
    presenter.click(t!("room-resume", code = code));
    presenter.click(t!("room-badge", code = code));
    wait_for_screen(&phone, "vote");
    expect_only_connection_errors(&[&presenter, &phone]);
    drop(phone);
    wait_for_text(&presenter, t!("room-offline"));
    presenter.click(t!("room-end"));
    wait_for_text(&presenter, t!("room-end-question", count = 1));
    let token: String = presenter
        .script("return JSON.parse(sessionStorage.getItem('raft-workshop-room'))[1];", &[]);
    presenter.click(t!("room-end-confirm"));
    presenter.click(t!("room-saved"));
    assert_eq!(export(&presenter, &code), csv);
    let is_stored = |text: &str| -> bool {
        presenter.script(
            "return JSON.stringify([localStorage, sessionStorage]).includes(arguments[0]);",
            &[json!(text)],
        )
    };
    assert!(!is_stored(&token));
    presenter.click(t!("room-discard"));
    presenter.click(t!("room-discard-confirm"));
    presenter.until("the room is discarded", |_| !is_stored(&code));
}

#[test]
fn full_storage_is_reported_with_an_offer_of_the_csv() {
    let host = RoomHost::start();
    let (presenter, phone, code) = open_vote(&host);
    let fill = "const { setItem } = Storage.prototype;
        Storage.prototype.setItem = function (key, text) {
            if (this === localStorage) throw new DOMException('', 'QuotaExceededError');
            setItem.call(this, key, text);
        };
        window.free = () => (Storage.prototype.setItem = setItem);";
    presenter.script::<()>(fill, &[]);
    reveal(&presenter, &phone);
    wait_for_text(&presenter, t!("room-badge-unsaved"));
    presenter.click(t!("room-badge", code = code));
    wait_for_text(&presenter, t!("room-results-unsaved"));
    assert!(export(&presenter, &code).contains("\"Ann\""));
    presenter.script::<()>("free();", &[]);
    presenter
        .until("the results are saved", |page| !page.body().contains(t!("room-results-unsaved")));
}

#[test]
fn the_rooms_that_0_3_0_has_stored_are_listed() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    let store = "const [ended] = arguments;
        const membership = sessionStorage.getItem('raft-workshop-room');
        addEventListener('pagehide', () => {
            [localStorage, sessionStorage].forEach((area) => area.clear());
            localStorage.setItem('raft-workshop-room-presenter', membership);
            localStorage.setItem('raft-workshop-room-ended-presenter-' + JSON.parse(ended)[0][0], ended);
        });";
    let ended = include_str!("../../crates/share/tests/fixtures/rules-7-0.3.0/ended-room.json");
    presenter.script::<()>(store, &[json!(ended)]);
    presenter.go_to("?lang=en");
    presenter.click_in_menu(t!("button-room"));
    let ended: serde_json::Value = serde_json::from_str(ended).expect("the fixture is JSON");
    let csv = export(&presenter, ended[0][0].as_str().expect("it has a code"));
    let expected = include_str!("../../crates/share/tests/fixtures/rules-7-0.3.0/ended-room.csv");
    assert_eq!(csv.trim_start_matches('\u{feff}'), expected);
    presenter.click(t!("room-resume", code = code));
    presenter.until("the page presents again", |page| room_status(page).0 == "presenter");
}
