//! Tests the role-play games in a *room*, a session that a presenter shares with phones. The
//! players are split into groups, each phone plays one server, and all phones act at the same time.

use crate::catalog::t;
use crate::host::RoomHost;
use crate::layout::fit;
use crate::page::Page;
use crate::room::{
    expect_only_connection_errors, join, open_room, room_status, wait_for_participants,
};

/// A script that plays on a phone by picking whichever choice comes first, which is often
/// wrong. The game corrects wrong answers. The script records the screens that it sees, and does
/// nothing else while `isAsleep` is set. It does not wait to dismiss a correction.
pub const PLAY: &str = "
    window.screens = new Set();
    const wait = setTimeout;
    window.setTimeout = (run, ms, ...rest) => wait(run, ms === 900 ? 0 : ms, ...rest);
    setInterval(() => {
        screens.add(document.querySelector('.phone')?.dataset.screen);
        if (document.querySelector('.phone-task .phone-right')) screens.add('turn with result');
        if (window.isAsleep) return;
        const main = document.querySelector('.phone-main.main');
        (main?.disabled ? document.querySelector('.phone-choices button') : main)?.click();
    }, 50);
";

fn screen(phone: &Page) -> String {
    phone.script("return document.querySelector('.phone')?.dataset.screen ?? '';", &[])
}

pub fn wait_for_screen(phone: &Page, name: &str) {
    phone.until(&format!("the phone shows the {name} screen"), |page| screen(page) == name);
}

pub fn titles() -> [&'static str; 5] {
    [
        t!("game-title", number = 1, name = t!("game-replication")),
        t!("game-title", number = 2, name = t!("game-election")),
        t!("game-title", number = 3, name = t!("game-split-vote")),
        t!("game-title", number = 4, name = t!("game-rollback")),
        t!("game-title", number = 5, name = t!("game-membership")),
    ]
}

/// Starts a game from the presenter's page.
pub fn start(presenter: &Page, title: &str) {
    presenter.click(title);
    presenter.until("the game has started", |page| page.texts("#lobby-title") == [title]);
}

/// Returns the outcome and the displayed text of each group. The outcome is empty while the group
/// is still playing.
pub fn groups(presenter: &Page) -> Vec<(String, String)> {
    presenter.script(
        "return [...document.querySelectorAll('[data-group]')].map((it) => [it.dataset.outcome ?? '', it.textContent]);",
        &[],
    )
}

/// Waits until this many groups have reached the goal. The time limit restarts whenever a group
/// makes progress.
pub fn wait_for_goals(presenter: &Page, count: usize) {
    loop {
        let before = groups(presenter);
        if before.iter().filter(|(outcome, _)| outcome == "reached").count() == count {
            return;
        }
        presenter.until("a group makes progress", |page| groups(page) != before);
    }
}

#[test]
fn the_presenter_controls_a_game_and_is_warned_before_leaving_it_unfinished() {
    let mut host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    let ann = join(&host, &code, "Ann");
    wait_for_participants(&presenter, 1);
    fit::assert_fits(&presenter, "in the lobby", "");
    start(&presenter, titles()[0]);
    let simulated = t!("game-simulated", servers = "S2 and S3");
    ann.until("the start screen names the empty seats", |page| page.body().contains(simulated));
    ann.click(t!("game-begin"));
    wait_for_screen(&ann, "turn");
    fit::assert_fits(&ann, "on a turn", ".phone-status");
    fit::assert_fits(&presenter, "during a game", ".game-group-status");
    presenter.click(t!("game-pause"));
    ann.until("the game is paused", |page| page.body().contains(t!("game-paused")));
    presenter.click(t!("game-resume"));
    presenter.click(t!("room-settings"));
    presenter.click(titles()[1]);
    let warning = t!("game-unfinished", count = 1);
    presenter.until("the presenter is warned", |page| page.body().contains(warning));
    presenter.click(t!("room-cancel"));
    presenter.click(t!("room-settings"));

    let bob = join(&host, &code, "");
    bob.click(t!("room-guest", number = 2));
    bob.find("textbox", t!("room-name")).type_text("Bob");
    bob.click(t!("room-save-name"));
    bob.click(t!("game-join"));
    bob.click(t!("game-begin"));
    presenter.click(t!("game-crash", server = "S2"));
    bob.until("Bob's server has crashed", |page| page.body().contains(t!("game-crashed")));
    presenter.click(t!("game-restart", server = "S2"));
    presenter.click(t!("game-watch"));
    presenter.until("the stage names the players", |page| page.server("S2").text().contains("Bob"));
    [&ann, &bob].iter().for_each(|phone| phone.script(PLAY, &[]));
    presenter.wait_until("the stage shows the word on every server", |state| {
        state.servers.iter().all(|server| server.commit == 4)
    });

    // The badge moves whenever the status beside it changes, which could make the click miss.
    presenter.until("the game is over", |page| page.body().contains(t!("game-reached")));
    presenter.click(t!("room-badge", code = code));
    wait_for_goals(&presenter, 1);
    presenter.click(t!("game-replay"));
    let start =
        presenter.wait_until("the replay is at the start", |state| state.server("S1").commit == 0);
    presenter.click("Step");
    presenter.wait_until("the replay advances", |state| {
        state.events == start.events + 1 && state.server("S2").alive == "crashed"
    });

    // Both phones miss the end of the room. Ann's wakes up, and Bob's has to load the page again.
    bob.script::<()>("WebSocket = class { constructor() { throw new Error(); } };", &[]);
    host.switch_store();
    bob.reload();
    for phone in [&ann, &bob] {
        phone.until("the phone shows its score", |page| page.count(".phone-big") == 1);
        assert!(phone.body().contains(t!("room-not-on-host")));
    }
    expect_only_connection_errors(&[&presenter, &ann, &bob]);
}

#[test]
fn a_presenter_can_resume_the_room_after_a_crash_or_closing_the_tab() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    // Both lose the session storage, but a crashed tab cannot copy anything from it first.
    let crash = "sessionStorage.clear(); Storage.prototype.setItem = () => {};";
    let close = "addEventListener('pagehide', () => sessionStorage.clear());";
    for failure in [crash, close] {
        presenter.script::<()>(failure, &[]);
        presenter.reload();
        presenter.click(t!("room-resume", code = code));
        presenter.until("the page presents again", |page| room_status(page).0 == "presenter");
    }
    join(&host, &code, "Ann");
    presenter.click(t!("room-badge", code = code));
    wait_for_participants(&presenter, 1);
}
