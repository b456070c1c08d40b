//! Tests *rooms*: sessions that a presenter shares with other browsers through a server, the
//! *host*.
//!
//! A participant with a *seat* plays one Raft server and answers questions on its behalf. A
//! participant without a seat only watches, and has the room role `follower`, which is unrelated to
//! Raft's follower role.

use std::fs;

use serde_json::json;
use test_support::programs::TempDir;

use crate::catalog::t;
use crate::host::{Relay, RoomHost};
use crate::layout::fit;
use crate::page::{Element, Message, PHONE, PROJECTOR, Page, Screen};

/// The presenter's second device.
const TABLET: Screen = Screen { width: 820, height: 1180, touch: true };

/// A phone in landscape orientation.
const LANDSCAPE: Screen = Screen { width: 844, height: 390, touch: true };

/// A script that delays every WebSocket event by half a second, like a slow network.
const DELAY_EVENTS: &str = "
    const listen = WebSocket.prototype.addEventListener;
    WebSocket.prototype.addEventListener = function (kind, hear, options) {
        listen.call(this, kind, (event) => setTimeout(() => hear(event), 500), options);
    };
";

/// Returns a page's role in the room, its event count and its cluster's checksum.
pub fn room_status(page: &Page) -> (String, u64, String) {
    page.script(
        "const it = document.querySelector('.app').dataset;
         return [it.roomRole ?? '', +it.events, it.checksum ?? ''];",
        &[],
    )
}

/// Returns whether the page has requested the code that a participant does not need.
fn has_tools(page: &Page) -> bool {
    let script = "return performance.getEntriesByType('resource').some((it) => it.name.endsWith('_tools.wasm'));";
    page.script(script, &[])
}

fn lesson_text(page: &Page) -> String {
    page.script("return document.querySelector('.lesson-text')?.innerText ?? '';", &[])
}

/// Opens a room in hold mode, where messages wait to be delivered by hand. Returns the presenter's
/// page and the room's code.
pub fn open_room(host: &RoomHost, query: &str) -> (Page, String) {
    let page = Page::visit(&host.url, PROJECTOR, &format!("lang=en&{query}"));
    if query.contains("lesson=") {
        page.until("the lesson is open", |page| !lesson_text(page).is_empty());
    }
    if page.state().mode == "flow" {
        page.click(t!("button-hold"));
    }
    page.click_in_menu(t!("button-room"));
    page.click(t!("room-open"));
    page.until("the room is open", |page| room_status(page).0 == "presenter");
    let code = page.script("return document.querySelector('.app').dataset.room;", &[]);
    (page, code)
}

/// Joins a room by its link, under this name.
pub fn join(host: &RoomHost, code: &str, name: &str) -> Page {
    enter_room(Page::visit(&host.url, PHONE, &format!("lang=en&room={code}")), name)
}

pub fn enter_room(page: Page, name: &str) -> Page {
    page.find("textbox", t!("room-name")).type_text(name);
    page.click(t!("room-join"));
    page.until("the page has joined", |page| !room_status(page).0.is_empty());
    page
}

/// Opens a room with two phones and switches the presenter's page back to the cluster view.
fn open_room_for_two(host: &RoomHost, query: &str) -> (Page, [Page; 2]) {
    let (presenter, code) = open_room(host, query);
    let phones = ["Ann", "Bob"].map(|name| join(host, &code, name));
    wait_for_participants(&presenter, 2);
    presenter.click(t!("room-back-to-stage"));
    (presenter, phones)
}

pub fn wait_for_participants(presenter: &Page, people: usize) {
    let label = t!("room-people", count = people);
    presenter.until("the participants are listed", |page| page.body().contains(label));
}

/// Waits until the presenter's page has the seat assignments. No player gets a question before
/// that.
pub fn wait_for_seats(presenter: &Page) {
    presenter.until("the seats are taken", |page| {
        page.script("return !!document.querySelector('[data-seat=taken]');", &[])
    });
}

/// Waits until all pages show the same event count and the same cluster checksum.
pub fn wait_until_in_sync(pages: &[&Page]) {
    let now = |page: &Page| {
        let (_, events, checksum) = room_status(page);
        (events, checksum)
    };
    pages[0].until("all pages agree", |first| {
        let first = now(first);
        pages[1..].iter().all(|page| now(page) == first)
    });
}

/// Asserts that the only console errors are about the lost connection.
pub fn expect_only_connection_errors(pages: &[&Page]) {
    for error in pages.iter().flat_map(|page| page.browser_errors()) {
        let is_expected =
            ["WebSocket", "/room", "net::ERR_CONNECTION"].iter().any(|it| error.contains(it));
        assert!(is_expected, "{error}");
    }
}

/// Moves the page's clock past the time for which a new screen ignores the forward key.
pub fn pause_before_key(presenter: &Page) {
    presenter.script::<()>("const now = Date.now; Date.now = () => now() + 1000;", &[]);
}

pub fn pause_before_reveal(presenter: &Page) {
    presenter.until("the vote is open", |page| page.count(".room-answers") == 1);
    pause_before_key(presenter);
}

/// Exports the results and returns the file's content.
pub fn export(presenter: &Page, code: &str) -> String {
    let dir = TempDir::new("results");
    let file = dir.0.join(format!("raft-room-{code}.csv"));
    presenter.set_download_dir(&dir.0);
    presenter.click(t!("room-export"));
    presenter.until("the file is saved", |_| fs::metadata(&file).is_ok_and(|file| file.len() > 0));
    fs::read_to_string(file).expect("the file is UTF-8")
}

pub fn has_question(page: &Page) -> bool {
    page.script("return !!document.querySelector('.seat-question');", &[])
}

/// Answers a seat's questions, picking the first enabled choice wherever none is selected.
fn answer(page: &Page) {
    let _: () = page.script(
        "for (const question of document.querySelectorAll('.seat-question')) {
             const open = [...question.querySelectorAll('button')].find((it) => !it.disabled);
             if (!question.querySelector('[aria-pressed=true]')) open?.click();
         }",
        &[],
    );
    page.click(t!("seat-answer"));
    page.until("the answer is graded", |page| !has_question(page));
}

#[test]
fn phones_play_servers_across_reloads_and_a_host_restart() {
    let mut host = RoomHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7&speed=1000");
    let phones: Vec<Page> = ["Ann", "<b>Bob</b>", ""].map(|name| join(&host, &code, name)).into();
    let spectator = join(&host, &code, "Eve");
    wait_for_participants(&presenter, 4);
    assert!(presenter.body().contains("<b>Bob</b>"), "a name is not treated as markup");
    presenter.click(t!("room-remove", name = "Eve"));
    presenter.click(t!("room-remove-confirm"));
    spectator.until("Eve is removed", |page| page.body().contains(t!("room-sent-out")));

    presenter.click(t!("room-assign-servers"));
    for phone in &phones {
        phone.until("the phone has a seat", |page| room_status(page).0 == "seat");
    }
    presenter.click(t!("room-back-to-stage"));
    let all: Vec<&Page> = phones.iter().chain([&presenter]).collect();
    wait_for_seats(&presenter);
    presenter.click("Step");
    for round in 0..4 {
        presenter.until("a seat has a question", |_| phones.iter().any(has_question));
        let asked = phones.iter().find(|phone| has_question(phone)).expect("a phone matches");
        match round {
            1 => {
                asked.add_init_script(DELAY_EVENTS);
                asked.reload();
            }
            2 => host.kill_and_restart(),
            3 => presenter.reload(),
            _ => {}
        }
        asked.until("the question is still open", has_question);
        let before = room_status(&presenter).1;
        answer(asked);
        presenter.until("the answer is executed", |page| room_status(page).1 > before);
        wait_until_in_sync(&all);
        // A message is delivered when the sender's player presses its button.
        let has_message = |phone: &Page| {
            phone.script::<bool>(
                "return !!document.querySelector('.room-messages button:not(:disabled)');",
                &[],
            )
        };
        presenter.until("a message can be delivered", |_| phones.iter().any(has_message));
        let sender = phones.iter().find(|phone| has_message(phone)).expect("a phone has a message");
        let deliver = "document.querySelector('.room-messages button:not(:disabled)')?.click();";
        sender.script::<()>(deliver, &[]);
    }
    wait_until_in_sync(&all);
    expect_only_connection_errors(&all);
    expect_only_connection_errors(&[&spectator]);
}

fn is_reconnecting(page: &Page) -> bool {
    page.body().contains(t!("room-lost"))
}

/// Opens a room with one phone, which reaches the host through a relay.
fn open_room_with_relay(host: &RoomHost) -> (Page, Page, Relay) {
    let (presenter, code) = open_room(host, "servers=3&seed=7");
    let relay = Relay::start(&host.address);
    let phone = enter_room(Page::visit(&relay.url, PHONE, &format!("lang=en&room={code}")), "Ann");
    presenter.click(t!("room-back-to-stage"));
    wait_until_in_sync(&[&presenter, &phone]);
    (presenter, phone, relay)
}

#[test]
fn a_phone_notices_a_relay_that_stops_forwarding_and_then_catches_up() {
    let host = RoomHost::start();
    let (presenter, phone, relay) = open_room_with_relay(&host);
    let before = room_status(&phone).1;
    relay.stall();
    presenter.click("Step");
    presenter.until("the run advances", |page| room_status(page).1 > before);
    phone.until("the phone is reconnecting", is_reconnecting);
    assert_eq!(room_status(&phone).1, before);
    // The relay drops the first retry too, so the connection timeout has to expire.
    phone.until("the phone has retried", |_| relay.stalled_sockets() > 0);
    relay.resume();
    wait_until_in_sync(&[&presenter, &phone]);
    phone.until("the notice is gone", |page| !is_reconnecting(page));
    expect_only_connection_errors(&[&phone]);
}

#[cfg(target_os = "linux")]
#[test]
fn the_presenter_sees_a_full_disk_until_it_is_freed() {
    let (host, set_full) = RoomHost::with_fillable_disk();
    let (presenter, [phone, other]) = open_room_for_two(&host, "servers=3&seed=7");
    wait_until_in_sync(&[&presenter, &phone]);
    let before = room_status(&phone).1;
    let shows_cause = |page: &Page| page.body().contains(t!("room-storage-full"));
    set_full(true);
    presenter.click("Step");
    presenter.until("the presenter sees the cause", shows_cause);
    phone.until("the phone is reconnecting", is_reconnecting);
    set_full(false);
    phone.until("the step arrives", |page| room_status(page).1 > before);
    presenter.until("the alert is gone", |page| !shows_cause(page));
    expect_only_connection_errors(&[&presenter, &phone, &other]);
}

/// A script that simulates a phone waking up after a minute of sleep.
pub const WAKE_UP: &str = "
    const now = Date.now;
    Date.now = () => now() + 60000;
    Object.defineProperty(document, 'hidden', { value: false });
    document.dispatchEvent(new Event('visibilitychange'));
";

#[test]
fn a_phone_reconnects_when_it_wakes_up() {
    let host = RoomHost::start();
    let (presenter, phone, relay) = open_room_with_relay(&host);
    let sockets = relay.sockets();
    phone.script::<()>(WAKE_UP, &[]);
    phone.until("the phone opens a new socket", |_| relay.sockets() > sockets);
    let before = room_status(&phone).1;
    presenter.click("Step");
    phone.until("the phone follows the run", |page| room_status(page).1 > before);
    expect_only_connection_errors(&[&phone]);
}

/// Joins as the presenter's second device, using the invitation link.
fn add_device(host: &RoomHost, laptop: &Page) -> Page {
    laptop.click(t!("room-add-device"));
    let link: String =
        laptop.script("return document.querySelector('.room-device .share-link').value;", &[]);
    let (_, rest) = link.split_once('?').expect("the link has a query");
    let tablet = Page::visit(&host.url, TABLET, rest);
    tablet.until("the tablet is a presenter page", |page| room_status(page).0 == "presenter");
    let address: String = tablet.script("return location.href;", &[]);
    assert!(!address.contains('#') && !address.contains("room"), "{address}");
    laptop.until("the used link disappears", |page| {
        page.script("return !document.querySelector('.room-device');", &[])
    });
    laptop.click(t!("room-back-to-stage"));
    tablet
}

#[test]
fn ending_the_room_on_a_second_device_shows_the_results_on_the_first() {
    let host = RoomHost::start();
    let (laptop, code) = open_room(&host, "servers=3&seed=7");
    let tablet = add_device(&host, &laptop);
    if !tablet.has("button", t!("room-end")) {
        tablet.click(t!("room-badge", code = code));
    }
    tablet.click(t!("room-end"));
    tablet.click(t!("room-end-confirm"));
    laptop.find("heading", t!("room-results"));
}

#[test]
fn a_presenter_uses_two_devices_and_continues_with_one() {
    let host = RoomHost::start();
    let (laptop, code) = open_room(&host, "servers=3&seed=7");
    let phone = join(&host, &code, "Ann");
    let tablet = add_device(&host, &laptop);
    let step = |page: &Page| {
        let before = room_status(&phone).1;
        page.click("Step");
        phone.until("the phone sees the step", |phone| room_status(phone).1 > before);
    };
    for page in [&laptop, &tablet] {
        step(page);
        wait_until_in_sync(&[&laptop, &tablet, &phone]);
    }
    laptop.add_init_script(DELAY_EVENTS);
    laptop.reload();
    laptop.until("the laptop is a presenter page again", |page| room_status(page).0 == "presenter");
    step(&laptop);
    wait_until_in_sync(&[&laptop, &tablet, &phone]);
    drop(laptop);
    step(&tablet);
    wait_until_in_sync(&[&tablet, &phone]);
}

#[test]
fn the_room_badge_stays_off_the_stage() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    presenter.click(t!("room-back-to-stage"));
    presenter.button(t!("room-badge", code = code));
    for screen in [TABLET, PHONE, LANDSCAPE] {
        presenter.resize(screen);
        let gap: f64 = presenter.script(
            "const box = (name) => document.querySelector(name).getBoundingClientRect();
             return box('.stage').top - box('.room-badge').bottom;",
            &[],
        );
        assert!(gap >= 0.0, "{gap} at {screen:?}");
    }
}

#[test]
fn a_presenter_is_warned_when_another_device_overrides_a_command() {
    const HOLD_SENDS: &str = "
        const send = WebSocket.prototype.send;
        window.held = [];
        WebSocket.prototype.send = function (data) { held.push([this, data]); };
        window.release = () => {
            WebSocket.prototype.send = send;
            for (const [socket, data] of held) socket.send(data);
        };";
    let host = RoomHost::start();
    let (laptop, _) = open_room(&host, "servers=3&seed=7");
    let tablet = add_device(&host, &laptop);
    let before = room_status(&tablet).1;
    laptop.click("Step");
    tablet.until("the tablet sees the step", |page| room_status(page).1 > before);
    wait_until_in_sync(&[&laptop, &tablet]);
    laptop.script::<()>(HOLD_SENDS, &[]);
    laptop.click(t!("button-split-vote"));
    laptop.until("the update is held back", |page| {
        page.script("return held.some(([, data]) => data.includes('\"show\"'));", &[])
    });
    tablet.click("Step");
    wait_until_in_sync(&[&laptop, &tablet]);
    laptop.script::<()>("release();", &[]);
    laptop.until("the warning appears", |page| page.body().contains(t!("room-not-conducting")));
}

#[test]
fn both_presenter_devices_show_the_same_lesson_page() {
    let host = RoomHost::start();
    let (laptop, _) = open_room(&host, "seed=7&lesson=terms");
    let tablet = add_device(&host, &laptop);
    for page in [&tablet, &tablet, &laptop, &tablet] {
        tablet.until("both show the same text", |tablet| {
            let text = lesson_text(tablet);
            !text.is_empty() && text == lesson_text(&laptop)
        });
        let before = lesson_text(page);
        // A device that is not presenting takes over first, so its press has a delayed effect.
        let press = || {
            let seen = (room_status(page), lesson_text(page));
            page.press(&["PageDown"]);
            page.until("the key press has an effect", |page| {
                (room_status(page), lesson_text(page)) != seen
            });
        };
        page.repeat_until(press, "the text changes", |page| lesson_text(page) != before);
    }
}

/// A script that presses L, and stops Yew at its next pause until `resume` is called. Yew pauses
/// like that, for a moment, whenever it has been rendering for 16 ms.
const PRESS_AND_STALL: &str = r#"
    const [now, wait] = [Date.now, setTimeout];
    let skew = 0;
    Date.now = () => now() + (skew += 16);
    window.setTimeout = (run, ms, ...rest) => {
        if (ms !== 0) return wait(run, ms, ...rest);
        [Date.now, window.setTimeout, window.resume] = [now, wait, run];
    };
    const { get } = Object.getOwnPropertyDescriptor(MessageEvent.prototype, 'data');
    Object.defineProperty(MessageEvent.prototype, 'data', {
        get() {
            // Timers fire in order, so the page has synchronized when this one does.
            if (get.call(this).includes?.('"show"')) wait(() => (window.hasSynchronized = true), 400);
            return get.call(this);
        },
    });
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'l', bubbles: true }));
"#;

#[test]
fn an_update_from_the_room_does_not_undo_an_action_that_is_still_being_rendered() {
    let host = RoomHost::start();
    let (laptop, _) = open_room(&host, "servers=3&seed=7");
    let tablet = add_device(&host, &laptop);
    wait_until_in_sync(&[&laptop, &tablet]);
    let before = room_status(&tablet).1;
    tablet.script::<()>(PRESS_AND_STALL, &[]);
    tablet.until("the rendering has stalled", |page| page.script("return !!window.resume;", &[]));
    laptop.click("Step");
    tablet.until("the update has arrived", |page| {
        page.script("return !!window.hasSynchronized;", &[])
    });
    tablet.script::<()>("resume();", &[]);
    tablet.until("the tablet shows the step", |page| room_status(page).1 > before);
    assert_eq!(tablet.count(".logs.large"), 1);
}

/// A script that disconnects the presenter's page and submits an action in its name.
const ACT_AS_PRESENTER: &str = "
    const key = Object.keys(localStorage).find((key) => key.includes('results-presenter'));
    const { token } = JSON.parse(localStorage.getItem(key));
    const socket = new WebSocket(`ws://${location.host}/room`);
    const send = (message) => socket.send(JSON.stringify(message));
    socket.onopen = () => send({ open: { version: 2, token } });
    socket.onmessage = (event) => {
        const { welcome } = JSON.parse(event.data);
        if (welcome) send({ do: { id: welcome.last_id + 1, act: arguments[0] } });
    };
";

#[test]
fn a_phone_shows_no_cluster_while_it_cannot_replay_the_run() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let early = join(&host, &code, "Ann");
    wait_until_in_sync(&[&presenter, &early]);
    let shows_cluster = |page: &Page| page.body().contains("S1");
    assert!(shows_cluster(&early));

    let edit = json!({"beginning": "#r1.nonsense", "keep": 0, "acts": [], "moments": 0});
    let stage = json!({"show": {"table": 0, "edit": edit, "place": 0, "at_us": 0}});
    presenter.script::<()>(ACT_AS_PRESENTER, &[stage]);
    let is_waiting = |page: &Page| page.body().contains(t!("room-replay-waiting"));
    early.until("the phone is waiting", is_waiting);
    let late = join(&host, &code, "Bob");
    late.until("the phone is waiting", is_waiting);
    for phone in [&early, &late] {
        assert!(!shows_cluster(phone) && !phone.has("button", t!("room-live")), "{}", phone.body());
    }

    let question = json!({"page": {"lesson": "terms", "page": 1}});
    let poll = json!({"ask": {"question": question, "choices": 3, "several": false}});
    presenter.script::<()>(ACT_AS_PRESENTER, &[poll]);
    late.until("the poll is open", |page| page.body().contains(t!("room-vote-now")));
    assert_eq!(late.count(".room-cluster"), 0);

    presenter.go_to("?lang=en");
    presenter.click(t!("room-resume", code = code));
    for phone in [&early, &late] {
        phone.until("the phone shows the cluster", |page| {
            !is_waiting(page) && page.count(".phone") == 0 && shows_cluster(page)
        });
    }
    wait_until_in_sync(&[&presenter, &early, &late]);
}

#[test]
fn reopening_the_link_restores_the_participant() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let phone = join(&host, &code, "Ann");
    // Make the reload act like closing and reopening the tab, which clears the session storage.
    phone.script::<()>("addEventListener('pagehide', () => sessionStorage.clear());", &[]);
    phone.reload();
    phone.until("the page has joined", |page| {
        !room_status(page).0.is_empty() && page.body().contains("Ann")
    });
    wait_for_participants(&presenter, 1);
}

#[test]
fn a_latecomer_takes_a_free_seat_until_everyone_is_unseated() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let ann = join(&host, &code, "Ann");
    wait_for_participants(&presenter, 1);
    presenter.click(t!("room-assign-servers"));
    let bob = join(&host, &code, "Bob");
    let free = bob.find("region", t!("room-free"));
    bob.until("two seats are free", |_| free.buttons().len() == 2);
    free.inside().find("group", "S3").inside().button(t!("room-sit")).click();
    bob.until("Bob has the seat", |page| page.body().contains(t!("room-you-are", server = "S3")));
    presenter.click(t!("room-unseat"));
    for phone in [&ann, &bob] {
        phone.until("the phone is a follower", |page| room_status(page).0 == "follower");
    }
}

/// A script that corrupts every checksum that the page receives.
const CORRUPT_CHECKSUMS: &str = r#"
    const { get } = Object.getOwnPropertyDescriptor(MessageEvent.prototype, 'data');
    Object.defineProperty(MessageEvent.prototype, 'data', {
        get() { return get.call(this)?.replaceAll?.('"checksum":"', '"checksum":"0'); },
    });
"#;

#[test]
fn a_diverged_page_warns_its_user_and_the_presenter() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let phone = join(&host, &code, "Ann");
    phone.add_init_script(CORRUPT_CHECKSUMS);
    phone.reload();
    phone.until("the phone shows a warning", |page| page.body().contains(t!("room-differs")));
    presenter.until("the presenter sees a warning", |page| {
        page.body().contains(t!("room-has-differed"))
    });
}

fn send_to_s2_button(phone: &Page) -> Element<'_> {
    phone.find("button", t!("room-deliver", message = "AppendEntries → S2"))
}

/// If a player delivers a message earlier than the lesson's script does, the delivery is held back
/// until the script reaches it.
#[test]
fn an_early_delivery_does_not_derail_a_game() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7&lesson=game-1&page=2");
    let phones: Vec<Page> = ["Ann", "Bob", "Eve"].map(|name| join(&host, &code, name)).into();
    wait_for_participants(&presenter, 3);
    presenter.click(t!("room-assign-servers"));
    presenter.click(t!("room-back-to-stage"));
    let is_s1 = |phone: &&Page| phone.body().contains(t!("room-you-are", server = "S1"));
    presenter.until("a phone plays S1", |_| phones.iter().any(|phone| is_s1(&phone)));
    let leader = phones.iter().find(is_s1).expect("a phone matches");
    wait_for_seats(&presenter);
    pause_before_reveal(&presenter);
    presenter.until("the leader has sent its messages", |page| {
        page.press(&["PageDown"]);
        // Advancing before the phones have caught up would skip the leader's turn.
        wait_until_in_sync(&[page, leader]);
        if page.script("return !!document.querySelector('.app.asking');", &[]) {
            leader.until("the phone shows the question", has_question);
            let before = room_status(page).1;
            answer(leader);
            page.until("the answer is executed", |page| room_status(page).1 > before);
            wait_until_in_sync(&[page, leader]);
        }
        leader.script("return document.querySelectorAll('.room-messages button').length == 2;", &[])
    });
    let before = room_status(&presenter).1;
    send_to_s2_button(leader).click();
    leader.until("the delivery is pending", |page| !send_to_s2_button(page).is_enabled());
    assert_eq!(send_to_s2_button(leader).description(), t!("room-delivery-requested"));
    assert_eq!(room_status(&presenter).1, before, "the game has not reached this delivery");
    presenter.press(&["PageDown"]);
    presenter.until("S2 is asked", |_| phones.iter().any(has_question));
    assert!(!presenter.body().contains(t!("lesson-take-back")));
}

#[test]
fn the_room_votes_on_a_lesson_question() {
    let host = RoomHost::start();
    let (presenter, phones) = open_room_for_two(&host, "seed=7&lesson=terms");
    presenter.press_until("PageDown", "the question is asked", |page| {
        page.body().contains(t!("presenter-reveal"))
    });
    presenter.until("the poll is open", |page| {
        page.script("return !!document.querySelector('.room-answers');", &[])
    });
    for (phone, nth) in phones.iter().zip(0..) {
        phone.until("the phone shows the question", |page| {
            page.script("return !!document.querySelector('.choice');", &[])
        });
        phone.script::<()>(
            "document.querySelectorAll('.choice')[arguments[0]].click();",
            &[json!(nth)],
        );
    }
    presenter.until("both have answered", |page| {
        page.body().contains(t!("room-answered", answered = 2, people = 2))
    });
    assert!(!lesson_text(&presenter).contains("1\n1"), "the votes are hidden");
    pause_before_reveal(&presenter);
    presenter.click(t!("presenter-reveal"));
    for phone in &phones {
        phone.until("the phone shows the answer", |page| {
            page.script("return !!document.querySelector('.phone .choices .right p');", &[])
        });
        phone.resize(Screen { height: 640, ..PHONE });
        let is_above = "const title = document.querySelector('.lesson h2');
            return title.offsetTop + title.scrollHeight <= title.nextElementSibling.offsetTop;";
        phone.until("the title does not overlap the text", |page| page.script(is_above, &[]));
    }
}

#[test]
fn a_custom_lesson_reaches_the_phones_as_text() {
    const DROP_FILE: &str = "
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([arguments[0]], 'mine.md'));
        const event = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
        document.querySelector('.app').dispatchEvent(event);";
    let source = "---\ntitle: Mine\nsummary: S\nminutes: 1\norder: 1\n---\n\n\
        > Is `<img src=x>` in [the paper](https://example.org/a)?\n\nThink first.\n\n\
        - [x] Certainly not\n  It is markup.\n- [ ] Of course\n  Look again.\n";
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    presenter.click(t!("room-back-to-stage"));
    presenter.script::<()>(DROP_FILE, &[json!(source)]);
    let phone = join(&host, &code, "Ann");
    for text in ["<img src=x>", "(example.org)", "Of course", t!("lesson-custom")] {
        phone.until(text, |page| page.body().contains(text));
    }
    assert_eq!(phone.count(".phone img"), 0);
    phone.click("Certainly not");
    presenter.until("the vote arrives", |page| {
        page.body().contains(t!("room-answered", answered = 1, people = 1))
    });
    pause_before_reveal(&presenter);
    presenter.press(&["PageDown"]);
    phone.until("the phone shows the reason", |page| page.body().contains("It is markup."));

    presenter.press(&["PageUp"]);
    let scored = t!("room-vote-scored", answer = "Certainly not");
    phone.until("the phone names the scored vote", |page| page.body().contains(scored));
    phone.click("Of course");
    phone.until("the vote is received", |page| !page.body().contains(t!("room-vote-pending")));
    presenter.click(t!("room-badge", code = code));
    presenter.click(t!("room-end"));
    presenter.click(t!("room-end-confirm"));
    let rank = t!("room-own-rank", rank = 1, people = 1);
    phone.until("the phone shows its rank", |page| page.body().contains(rank));
    presenter.click(t!("room-saved"));
    presenter.button(t!("room-open"));
    let csv = export(&presenter, &code);
    let unscored = format!("\"Of course\",\"Certainly not\",\"{}\",\"\"", t!("room-csv-unscored"));
    for ending in ["\"Certainly not\",\"1\",\"\"", &unscored] {
        assert!(
            csv.lines().any(|row| row.contains("<img src=x>") && row.ends_with(ending)),
            "{csv}"
        );
    }
    presenter.click(t!("room-open"));
    presenter.until("another room is open", |page| page.body().contains(t!("room-title-open")));
}

#[test]
fn only_unaided_solutions_to_a_challenge_count() {
    let host = RoomHost::start();
    let (presenter, [ann, bob]) = open_room_for_two(&host, "seed=7&lesson=challenges");
    let wait_for_text =
        |page: &Page, text: &str| page.until(text, |page| page.body().contains(text));
    wait_for_text(&presenter, t!("room-reached", answered = 0, people = 2));
    let deliver = |page: &Page, from: &str, to: &str| {
        let is_match =
            |message: &&Message| (message.from.as_str(), message.to.as_str()) == (from, to);
        let what = format!("a message from {from} to {to}");
        let message =
            page.wait(&what, |state| state.messages.iter().find(is_match).map(|it| it.id));
        page.message_action(message, "Deliver").click();
    };
    // A solution that used a hint does not count.
    bob.resize(LANDSCAPE);
    bob.click(t!("room-try"));
    bob.resize(PHONE);
    bob.click(t!("lesson-step"));
    ann.click(t!("room-try"));
    ann.server_action("S3", t!("server-timeout")).click();
    for phone in [&bob, &ann] {
        deliver(phone, "S3", "S1");
        deliver(phone, "S1", "S3");
        phone.wait_until("S3 leads", |state| state.leader().is_some());
    }
    wait_for_text(&ann, t!("room-done"));
    wait_for_text(&presenter, t!("room-reached", answered = 1, people = 2));
    presenter.press(&["PageDown"]);
    wait_until_in_sync(&[&presenter, &ann, &bob]);
    assert!(presenter.body().contains(t!("room-reached", answered = 1, people = 2)));
    presenter.press(&["j"]);
    wait_for_text(&presenter, "1/1");
}

/// Returns the part of an exam question that follows its last number. The test does not know the
/// actual numbers, so the caller formats the question with 5 for each of them.
fn question_ending(question: &str) -> String {
    let ending = question.rsplit('5').next().unwrap_or_default().trim();
    assert!(ending.len() > 10, "the ending must identify the question: {question}");
    ending.to_owned()
}

/// Returns the text of the exam panel.
fn exam(page: &Page) -> String {
    page.script("return document.querySelector('.exam')?.innerText ?? '';", &[])
}

#[test]
fn the_exam_runs_from_either_device_and_is_scored() {
    let host = RoomHost::start();
    let (laptop, code) = open_room(&host, "seed=7");
    let [ann, bob] = ["Ann", "Bob"].map(|name| join(&host, &code, name));
    wait_for_participants(&laptop, 2);
    let tablet = add_device(&host, &laptop);
    tablet.press(&["o"]);
    let question_end = &question_ending(t!("exam-can-win", servers = 5));
    let correct = t!("exam-right", answer = "S1, S2");
    let all = [&laptop, &tablet, &ann, &bob];
    for page in all {
        page.until("the poll is open", |page| exam(page).contains(question_end));
    }
    for (phone, servers) in [(&ann, &["S1", "S2"][..]), (&bob, &["S3"])] {
        servers.iter().for_each(|server| phone.click(server));
        phone.click(t!("exam-answer"));
        phone.until("the answer is submitted", |page| exam(page).contains(t!("room-voted")));
    }
    bob.click("S1");
    bob.until("the change is not shown as received", |page| {
        exam(page).contains(t!("room-vote-unsent")) && !exam(page).contains(t!("room-voted"))
    });
    ann.reload();
    ann.until("the answer is still submitted", |page| exam(page).contains(t!("room-voted")));
    let marked = "return [...document.querySelectorAll('.exam [aria-pressed=true]')].map((it) => it.innerText);";
    assert_eq!(ann.script::<Vec<String>>(marked, &[]), ["S1", "S2"]);
    let late = join(&host, &code, "Eve");
    late.until("Eve sees the question too", |page| exam(page).contains(question_end));
    // Opening and closing the lobby returns to the question.
    laptop.press(&["j"]);
    laptop.until("the lobby is open", |page| page.body().contains(t!("room-people", count = 3)));
    laptop.press(&["j"]);
    laptop.until("two have answered", |page| {
        exam(page).contains(t!("room-answered", answered = 2, people = 3))
    });
    let (verdict, _) = correct.split_once("S1").expect("the verdict lists the servers");
    assert!(!exam(&laptop).contains(verdict), "the answer is still hidden");

    pause_before_reveal(&laptop);
    laptop.click(t!("presenter-reveal"));
    tablet.until("the tablet shows the result", |page| {
        exam(page).contains(t!("room-right", right = 1, answered = 2))
    });
    ann.until("Ann is marked correct", |page| exam(page).contains(correct));
    bob.until("Bob is marked wrong", |page| {
        exam(page).contains(t!("exam-wrong", answer = "S1, S2"))
    });
    assert!(!bob.find("button", "S1").is_enabled());
    tablet.click(t!("exam-next"));
    for page in all {
        page.until("the next question is shown", |page| {
            exam(page).contains(&question_ending(t!("exam-can-arise", servers = 5, term = 5)))
        });
    }
    tablet.press(&["Escape"]);
    for page in all {
        page.until("the exam is closed", |page| exam(page).is_empty());
    }
    laptop.press(&["j"]);
    laptop.until("the scoreboard shows the point", |page| page.body().contains("1/1"));
    laptop.find("switch", t!("room-scores")).click();
    laptop.until("the scores are hidden", |page| !page.body().contains("1/1"));
}

#[test]
fn the_address_on_the_projector_leads_to_a_vote_despite_a_typo_and_a_failed_download() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "lesson=your-sheet");
    let address = presenter.texts(".lobby-address").concat();
    let phone = Page::visit(&format!("http://{address}"), PHONE, "");
    phone.block_urls(&["*/lessons/*"]);
    phone.find("textbox", t!("room-name")).type_text("Ann");
    for (typed, shown) in
        [("AAAAAA", t!("room-no-room")), (&code.to_lowercase(), t!("room-loading-question"))]
    {
        let field = phone.find("textbox", t!("room-code"));
        field.clear();
        field.type_text(typed);
        phone.click(t!("room-join"));
        phone.until(shown, |page| page.body().contains(shown));
    }
    phone.block_urls(&[]);
    phone.until("the question has its text", |page| !lesson_text(page).is_empty());
    assert_eq!(phone.count(".room-cluster .room-entry"), 6, "each server has two entries");
    fit::assert_fits(&phone, "during a vote", ".phone-status");
    assert!(!has_tools(&phone));
    assert!(presenter.body().contains("Ann"));
    phone.browser_errors();
}

#[test]
fn a_phone_downloads_the_tools_only_when_it_opens_one() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    let phone = join(&host, &code, "Ann");
    phone.reload();
    wait_until_in_sync(&[&presenter, &phone]);
    assert!(has_tools(&presenter) && !has_tools(&phone));
    phone.block_urls(&["*_tools.wasm"]);
    phone.select_view(t!("view-diagram"));
    phone.until("the download is announced", |page| page.body().contains(t!("deferred-loading")));
    phone.block_urls(&[]);
    phone.until("the diagram is shown", |page| page.count(".diagram") == 1);
    presenter.press(&["ArrowRight"]);
    wait_until_in_sync(&[&presenter, &phone]);
    phone.browser_errors();
}

#[test]
fn a_wrong_code_and_a_missing_host_are_reported() {
    let host = RoomHost::start();
    let page = Page::visit(&host.url, PHONE, "lang=en&room=AAAAAA");
    page.click(t!("room-join"));
    page.until("the error is shown", |page| page.body().contains(t!("room-no-room")));
    page.click(t!("room-without"));
    page.until("the normal page is shown", |page| page.body().contains("Crash leader"));
    let page = Page::open("lang=en");
    page.click_in_menu(t!("button-room"));
    page.click(t!("room-open"));
    page.until("the page shows the command to run", |page| {
        page.body().contains("raft-workshop serve --lan")
    });
    expect_only_connection_errors(&[&page]);
}
