//! Forces a WebAssembly trap during a talk. The page must then save and send nothing, and Reload must
//! return to the run.

use super::launch::{Engine, eventually};
use super::window::{PROJECTOR, Window};
use crate::catalog::{loader_text, t};
use crate::host::RoomHost;

const APP: &str = "find('.app').dataset";

/// The arguments of `trapOn` for a trap in the handler of a key.
const IN_KEY_HANDLER: &str = "KeyboardEvent, 'isComposing', 'keydown'";

/// The arguments for a trap in a handler that runs in the middle of a render, which moves the focus.
const IN_NESTED_HANDLER: &str = "Document, 'activeElement', 'focusin'";

/// Presses a key that leads to a trap, and waits for the dialog.
fn trap(window: &Window, place: &str, key: char) {
    let script = include_str!("../scripts/trap.js");
    window.script::<bool>(&format!("{script} trapOn({place}); return true;"));
    window.press(key);
    window.until("/RuntimeError: unreachable/i.test(find('dialog').textContent)");
}

/// Checks that the page has been silent since the trap, and clicks Reload.
fn reload(window: &Window) {
    // A page that is hidden or closed would save its state.
    window.script::<bool>(
        "document.dispatchEvent(new Event('visibilitychange'));
         dispatchEvent(new Event('pagehide'));
         setTimeout(() => window.isPrevious = true);
         return true;",
    );
    window.until("window.isPrevious");
    assert_eq!(window.script::<Vec<String>>("return afterTrap;"), [""; 0]);
    window.click("dialog button", loader_text("en", "reload"));
    window.until("!window.isPrevious");
    window.wait_for_app();
}

pub fn a_crash_in_the_projector_view(engine: Engine) {
    let (host, window) = (RoomHost::start(), Window::start(engine));
    window.open(&format!("{}?lang=en&seed=42&speed=5", host.url));
    let leader = "find('[data-server][data-role=leader][data-alive=up]')";
    window.until(leader);
    // A click by script leaves the window at its size, because it cannot enter full screen.
    window.script::<bool>(&format!(
        "find('button', {:?}).click(); return true;",
        t!("button-present")
    ));
    window.until("find('.presented')");
    window.click_action("request");
    window.until(&format!("{leader}.dataset.commit > 0"));
    window.click_action("crash-leader");
    let crashed = "find('[data-alive=crashed]').dataset.log.startsWith('a@')";
    window.until(crashed);
    trap(&window, IN_KEY_HANDLER, 'r');
    let hidden_height: u32 = window.script(
        "const report = find('dialog .opening-box');
         return report.scrollHeight - report.clientHeight;",
    );
    assert!(hidden_height <= 1, "{hidden_height} px of the report are cut off");
    assert!(window.rects("dialog .opening-box")[0].fits(PROJECTOR));
    window.checkpoint("crash");
    reload(&window);
    window.until(&format!("find('.presented') && {crashed}"));

    // The panel takes the focus before the state is saved.
    trap(&window, IN_NESTED_HANDLER, 's');
    reload(&window);
    window.until(&format!("find('.presented') && {crashed}"));
}

pub fn a_crash_in_a_rooms_lesson(engine: Engine) {
    let (host, presenter) = (RoomHost::start(), Window::start(engine));
    presenter.open(&format!("{}?lang=en&lesson=game-1&page=2", host.url));
    presenter.until(&format!("{APP}.page === '2'"));
    presenter.press('j');
    presenter.click("button", t!("room-open"));
    presenter.until(&format!("{APP}.roomRole === 'presenter'"));
    let phone = Window::start(engine);
    phone.open(&format!("{}?lang=en&room={}", host.url, presenter.data("room")));
    phone.type_into(".room-join input", "Ann");
    phone.click(".room-join button", t!("room-join"));
    presenter.click("button", t!("room-back-to-stage"));
    let choice = "[...document.querySelectorAll('button')].find(button => button.textContent.includes('It appends it'))";
    phone.until(choice);
    phone.script::<bool>(&format!("{choice}.click(); return true;"));
    let has_voted = format!("{choice}.ariaPressed === 'true'");
    phone.until(&has_voted);
    trap(&phone, IN_KEY_HANDLER, 'r');

    // The stopped phone still receives this command.
    presenter.press('r');
    let has_entry = "document.querySelector('[data-server=S1]').dataset.log === 'R@1'";
    presenter.until(has_entry);
    trap(&presenter, IN_KEY_HANDLER, 'c');
    reload(&phone);
    reload(&presenter);
    presenter
        .until(&format!("{APP}.roomRole === 'presenter' && {APP}.page === '2' && {has_entry}"));
    phone.until(&has_voted);
    eventually("the phone shows the presenter's run", || {
        (phone.data("checksum") == presenter.data("checksum")).then_some(())
    });
}
