//! The test scenarios that run in Firefox and WebKit. Each one starts its own browser and, if it
//! needs a server, its own `raft-workshop serve`.

use test_support::programs::{TempDir, serve};

use super::launch::{Engine, eventually};
use super::window::{PHONE, PROJECTOR, Rect, Window};
use crate::catalog::{pattern, t};
use crate::driver::required_env;
use crate::host::RoomHost;

/// WebDriver's codes for keys that have no character.
const PAGE_DOWN: char = '\u{e00f}';
const ESCAPE: char = '\u{e00c}';

const LEADER: &str = "find('[data-server][data-role=leader][data-alive=up]')";
const APP: &str = "find('.app').dataset";

fn open(engine: Engine, query: &str) -> (Window, RoomHost) {
    let (host, window) = (RoomHost::start(), Window::start(engine));
    window.open(&format!("{}?lang=en&{query}", host.url));
    (window, host)
}

fn pause(window: &Window) {
    if window.data("playing") == "true" {
        window.click_action("play");
    }
    window.until(&format!("{APP}.playing === 'false'"));
}

/// Waits until the five server cards are legible, on screen and not overlapping. This has to poll,
/// because the cards keep moving briefly after the layout changes.
fn assert_cards_fit(window: &Window, viewport: (u32, u32)) {
    eventually("the cards fit", || {
        let cards = window.rects("[data-server]");
        // The test harness shows this only on failure.
        println!("{cards:?}");
        let is_placed = |(index, card): (usize, &Rect)| {
            let is_apart = !cards[..index].iter().any(|other| other.overlaps(*card));
            is_apart && card.fits(viewport) && card.width.min(card.height) >= 30.0
        };
        (cards.len() == 5 && cards.iter().enumerate().all(is_placed)).then_some(())
    });
    let app = window.rects(".app")[0];
    assert!(app.fits(viewport), "{app:?}");
}

pub fn main_buttons_and_stepping(engine: Engine) {
    let (window, _host) = open(engine, "seed=42&speed=5");
    window.until(LEADER);
    assert_cards_fit(&window, PROJECTOR);
    for action in ["play", "step", "request", "crash-leader", "split", "split-vote"] {
        let button = window.rects(&format!("[data-action={action}]"))[0];
        assert!(button.fits(PROJECTOR) && (24.0..80.0).contains(&button.height), "{button:?}");
    }
    let leader =
        |name: &str| -> String { window.script(&format!("return {LEADER}.dataset.{name};")) };
    let log = leader("log");
    window.click_action("request");
    window.until(&format!("{LEADER}.dataset.log !== {log:?} && {LEADER}.dataset.commit > 0"));
    window.checkpoint("stage");

    // The split vote wastes one term, so the next leader is at least two terms ahead.
    let term = leader("term");
    window.click_action("split-vote");
    window.until(&format!("{LEADER}.dataset.term > {term} + 1"));

    let term = leader("term");
    window.click_action("crash-leader");
    window.until(&format!("{LEADER}.dataset.term > {term}"));
    window.until("find('[data-server]:not([data-alive=up])')");

    let term = leader("term");
    window.click_action("split");
    window.click("button", t!("split-leader-alone"));
    window.until(&format!(
        "[...document.querySelectorAll('[data-server][data-role=leader]')].some(it => it.dataset.term > {term})"
    ));
    pause(&window);
    window.checkpoint("partition");

    let events = window.data("events");
    window.click_action("step");
    window.until(&format!("{APP}.events > {events}"));
    window.click_action("back");
    window.until(&format!("{APP}.events <= {events}"));
    window.click_action("step");
    window.until(&format!("{APP}.events > {events}"));
}

/// Disables one of Raft's rules, and waits for the model checker to find a safety violation.
fn search(window: &Window) {
    window.press('x');
    window.click("[role=switch]", t!("rule-current-term"));
    window.click("[role=tab]", t!("search-title"));
    window.click("[role=tabpanel] button.main", t!("search-start"));
    eventually("a counterexample is found", || {
        let report: String = window.script("return find('.search-report')?.textContent ?? '';");
        pattern!("search-found").is_in(&report).then_some(())
    });
}

pub fn menus_and_search(engine: Engine) {
    let (window, _host) = open(engine, "seed=42&speed=100");
    pause(&window);
    let menus: Vec<String> =
        window.script("return [...document.querySelectorAll('.menu[popover]')].map(it => it.id);");
    assert!(!menus.is_empty());
    for id in menus {
        window.click(&format!("[popovertarget={id}]"), "");
        let (menu, items) =
            (window.rects(&format!("#{id}"))[0], window.rects(&format!("#{id} button")));
        assert!(menu.fits(PROJECTOR) && menu.width < 640.0, "{id}: {menu:?}");
        assert!(items.iter().all(|item| item.height < 60.0), "{id} is stretched: {items:?}");
        window.checkpoint(id.as_str());
        window.press(ESCAPE);
        window.until("!find(':popover-open')");
    }
    search(&window);
    window.checkpoint("search");
}

pub fn a_lesson(engine: Engine) {
    let (window, _host) = open(engine, "lesson=terms");
    window.until(&format!("{APP}.lesson === 'terms' && {APP}.page === '1'"));
    let text = window.rects(".lesson-text")[0];
    assert!(text.width > 250.0 && text.height > 30.0 && text.top < 600.0, "{text:?}");
    window.checkpoint("lesson");
    eventually("the lesson leaves its first page", || {
        window.press(PAGE_DOWN);
        (window.data("page") != "1").then_some(())
    });
}

/// Shares a run and opens the link. Also checks that the link uses the server's `--address`, and
/// that copying works without the Clipboard API, which browsers withhold over plain HTTP.
pub fn a_shared_link(engine: Engine) {
    const PUBLIC: &str = "https://raft.example.org/";
    const SERVERS: &str = "return [...document.querySelectorAll('[data-server]')]
        .map(({ dataset: it }) => [it.server, it.role, it.term, it.log].join());";
    let dir = TempDir::new("link");
    let rooms = dir.0.join("rooms").display().to_string();
    let arguments =
        ["--dir", &required_env("RAFT_WORKSHOP_DIST"), "--rooms", &rooms, "--address", PUBLIC];
    let (_host, address) =
        serve(&required_env("RAFT_WORKSHOP_HOST"), "0", &arguments.map(String::from));
    let window = Window::start(engine);
    window.open(&format!("http://{address}/?lang=en&seed=42&speed=5"));
    window.click_action("request");
    window.press('u');
    window.until(&format!("find('.share-link').value.startsWith('{PUBLIC}#')"));
    assert!(window.script::<bool>("return !find('.share-warning');"));
    let link: String = window.script("return find('.share-link').value;");
    let shared = (window.data("events"), window.script::<Vec<String>>(SERVERS));

    window.script::<bool>(
        "Object.defineProperty(navigator, 'clipboard', { value: undefined });
         addEventListener('copy', ({ target: it }) => {
             window.copied = it.value.slice(it.selectionStart, it.selectionEnd);
         });
         return true;",
    );
    window.click("button", t!("share-copy"));
    window.until(&format!(
        "window.copied === {link:?} && find('[role=status]', {:?})",
        t!("share-copied")
    ));
    window.checkpoint("share");
    window.click("button", t!("share-qr"));
    let code = window.rects(".qr > svg")[0];
    assert!(code.fits(PROJECTOR) && code.width.min(code.height) > 500.0, "{code:?}");

    // Open the link on another origin. That origin has no saved session, so the run can only come
    // from the link.
    window.open(
        &link.replace(PUBLIC, &format!("http://{}/", address.replace("127.0.0.1", "localhost"))),
    );
    assert_eq!((window.data("events"), window.script(SERVERS)), shared);
}

pub fn a_room_on_a_phone(engine: Engine) {
    let (presenter, host) = open(engine, "seed=42&speed=5");
    presenter.until(LEADER);
    pause(&presenter);
    presenter.press('j');
    presenter.click("button", t!("room-open"));
    presenter.until(&format!("{APP}.roomRole === 'presenter'"));
    let code = presenter.rects(".lobby-invitation svg")[0];
    assert!(code.fits(PROJECTOR) && code.width.min(code.height) > 280.0, "{code:?}");
    presenter.until(&format!("find('.share-warning', {:?})", t!("share-loopback")));
    presenter.checkpoint("room");

    let phone = Window::start(engine);
    phone.open_on_phone(&format!("{}?lang=en&room={}", host.url, presenter.data("room")));
    phone.type_into(".room-join input", "Ann");
    // iOS zooms in on a focused field if its font is smaller than 16 px.
    phone.until("parseFloat(getComputedStyle(find('.room-join input')).fontSize) >= 16");
    phone.click(".room-join button", t!("room-join"));
    phone.until(&format!("{APP}.roomRole"));
    eventually("the phone shows the presenter's run", || {
        let checksum = presenter.data("checksum");
        (!checksum.is_empty() && phone.data("checksum") == checksum).then_some(())
    });
    assert_cards_fit(&phone, PHONE);
    phone.enter_frame(None);
    phone.checkpoint("phone");
}

pub fn the_single_file(engine: Engine) {
    let window = Window::start(engine);
    let url = format!("file://{}/raft-workshop.html", required_env("RAFT_WORKSHOP_DIST"));
    window.open(&format!("{url}?lang=en&seed=42&speed=100"));
    pause(&window);
    search(&window);
    window.script::<bool>(&format!(
        "const dataTransfer = new DataTransfer();
         dataTransfer.items.add(new File([{:?}], 'run.jsonl'));
         return find('main').dispatchEvent(
             new DragEvent('drop', {{ dataTransfer, bubbles: true, cancelable: true }}));",
        crate::trace::TRACE
    ));
    // `data-verdict` holds the line number of the trace's first violation.
    window.until("find('[data-run=trace]').dataset.verdict === '3'");
    window.checkpoint("trace");
}

/// Runs the example deck in reveal.js, with the app on another origin.
pub fn slides(engine: Engine) {
    let (host, window) = (RoomHost::start(), Window::start(engine));
    let deck = include_str!("../../../examples/slides/index.html")
        .replace(
            "node_modules/reveal.js",
            &format!("file://{}", required_env("RAFT_WORKSHOP_REVEAL")),
        )
        .replace("http://127.0.0.1:8080/", &host.url);
    window.visit_markup(&deck);
    window.until("Reveal.isReady()");
    let in_frame = |expression: &str| {
        window.enter_frame(Some(0));
        window.wait_for_app();
        window.until(expression);
        let step = window.rects("[data-action=step]")[0];
        window.enter_frame(None);
        step
    };
    let go_forward_to = |slide: u32| {
        window.press(PAGE_DOWN);
        window.until(&format!("Reveal.getIndices().h === {slide}"));
    };
    in_frame(&format!("{APP}.playing === 'false' && {APP}.events === '0'"));
    go_forward_to(1);
    let step = in_frame(&format!("{APP}.playing === 'true' && {APP}.events > 0"));
    window.until("!document.getAnimations().some(it => it.playState === 'running')");
    window.checkpoint("slides");

    let frame = window.rects(".present iframe")[0];
    let scale: f64 = window.script("return Reveal.getScale();");
    let (x, y) = (step.left + step.width / 2.0, step.top + step.height / 2.0);
    if engine == Engine::Firefox {
        // Firefox's driver does not route a click on the top-level document into a cross-origin
        // frame.
        window.enter_frame(Some(0));
        window.click_action("step");
        window.enter_frame(None);
    } else {
        window.click_at(frame.left + x * scale, frame.top + y * scale);
    }
    // Check the focus first, because entering a frame focuses it in WebKit.
    window.until("document.activeElement.tagName !== 'IFRAME'");
    in_frame(&format!("{APP}.playing === 'false'"));

    // If a key from a presentation remote still reaches the frame during playback, the app forwards
    // it to the deck.
    window.enter_frame(Some(0));
    window.script::<bool>("find('[data-action=play]').click(); return true;");
    window.until(&format!("{APP}.playing === 'true'"));
    window.script::<bool>(
        "return document.body.dispatchEvent(
             new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));",
    );
    window.enter_frame(None);
    window.until("Reveal.getIndices().h === 2");
    in_frame(&format!("{APP}.playing === 'false' && {APP}.events > 0"));
    go_forward_to(3);
}
