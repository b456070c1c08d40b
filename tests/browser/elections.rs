//! Tests leader elections after crashes, partitions and timeouts.

use crate::catalog::t;
use crate::layout::CUT_OFF;
use crate::page::{PHONE, PROJECTOR, Page, State};
use crate::share::role_history;

fn has_two_leaders(state: &State) -> bool {
    state.leaders().len() == 2
}

#[test]
fn the_stage_takes_clicks_on_links_servers_and_the_client() {
    let page = Page::open("seed=42&speed=1000");
    page.click("Pause");
    page.click("Split network");
    let link = t!("split-link", from = "S1", to = "S3");
    let is_cut =
        |from: &str, to: &str| page.button(t!("split-cut-way", from = from, to = to)).is_pressed();
    let cuts = || (is_cut("S1", "S3"), is_cut("S3", "S1"));
    page.click(t!("split-cut"));
    page.click(link);
    assert_eq!(cuts(), (true, true));
    page.click(t!("split-cut-one"));
    page.click(t!("split-link-one-way", from = "S1", to = "S3"));
    assert_eq!(cuts(), (false, true));
    page.click(t!("split-cut-both"));
    page.button(link).focus();
    page.press(&["Enter"]);
    assert_eq!(cuts(), (false, false));

    page.click(t!("split-move", server = "S2"));
    page.press(&["4"]);
    assert_eq!((page.count(".server-menu"), page.count(".card.side-b")), (0, 2));
    crate::accessibility::check_now(&page, "in the preview of a partition");
    page.click(t!("split-apply"));
    assert_eq!(groups(&page), [&["S1", "S3", "S5"][..], &["S2", "S4"]]);

    let right_click = "return document.querySelector('.card-open')
        .dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true }));";
    assert!(!page.script::<bool>(right_click, &[]), "the browser's own menu opens");
    page.button(t!("server-crash"));
    page.press(&["Escape"]);
    page.click(t!("client-open"));
    page.find("region", t!("requests-title"));
}

#[test]
fn a_custom_partition_has_any_number_of_sides() {
    let page = Page::open("seed=42&speed=5");
    let leader = page.wait_for_leader();
    page.click("Split network");
    let split = page.button(t!("split-apply"));
    assert!(!split.is_enabled());
    assert_eq!(split.description(), t!("rejection-one-side-only"));

    for (server, side) in [("S3", "A"), ("S4", "A"), ("S5", "A"), ("S5", "B")] {
        page.click(t!("split-server", server = server, side = side));
    }
    page.click(t!("split-apply"));
    assert!(!page.has("button", t!("split-apply")), "the panel should have closed");
    assert_eq!(groups(&page), [&["S1", "S2"][..], &["S3", "S4"], &["S5"]]);

    // No side has a majority, so every election fails.
    let split_at = page.state().time_us;
    let state = page.wait_until("two elections have failed", |state| {
        state.servers.iter().any(|server| server.term >= leader.term + 2)
    });
    assert!(state.time_us > split_at);
    let new_leader =
        role_history(&page).into_iter().find(|s| s.role == "leader" && s.term > leader.term);
    assert_eq!(new_leader, None);

    page.click("Heal network");
    assert!(page.wait_for_leader().term > leader.term);
    assert_eq!(page.count(".group"), 0);
}

/// Returns the servers on each side of the partition, judging by which box their cards are drawn
/// in.
fn groups(page: &Page) -> Vec<Vec<String>> {
    page.state();
    page.script(
        "const contains = (...elements) => {
           const [group, card] = elements.map((it) => it.getBoundingClientRect());
           return card.left >= group.left - 1 && card.right <= group.right + 1
             && card.top >= group.top && card.bottom <= group.bottom + 1;
         };
         const cards = [...document.querySelectorAll('[data-server]')];
         return [...document.querySelectorAll('.group')].map((group) =>
           cards.filter((card) => contains(group, card)).map((card) => card.dataset.server));",
        &[],
    )
}

#[test]
fn a_partition_shows_its_groups_and_the_request_that_is_stuck() {
    let page = Page::open("seed=42&speed=5");
    let old = page.wait_for_leader().name;
    page.click("Split network");
    page.click(t!("split-leader-minority"));
    page.server_action(&old, t!("server-request")).click();
    page.wait_until("two leaders", has_two_leaders);
    page.click("Client request");
    page.wait_until("the majority commits", |state| state.servers.iter().any(|it| it.commit == 1));
    page.click("Pause");
    for screen in [PROJECTOR, PHONE] {
        page.resize(screen);
        let groups = groups(&page);
        assert_eq!(groups.concat().len(), 5, "{groups:?} at {screen:?}");
        for (group, label) in groups.iter().zip(page.texts(".group")) {
            let expected = match group.contains(&old) {
                true => t!("group-minority", count = 2, all = 5),
                false => t!("group-majority", count = 3, all = 5),
            };
            assert_eq!(label, expected, "{group:?}");
        }
        let pending = t!("client-pending", value = "a", server = old);
        assert_eq!(page.texts(".client-pending"), [pending]);
        assert_eq!(page.script::<Vec<String>>(CUT_OFF, &[]), [""; 0], "at {screen:?}");
    }
}

#[test]
fn messages_queue_up_for_a_paused_server() {
    let page = Page::open("seed=42&speed=5");
    let leader = page.wait_for_leader();
    let paused = page.state().servers.into_iter().find(|server| !server.is_leader());
    let paused = paused.expect("there is a follower").name;
    let waiting =
        |state: &State| state.messages.iter().filter(|message| message.to == paused).count();

    page.server_action(&paused, t!("server-pause")).click();
    page.click("Client request");
    let state = page.wait_until("three messages are queued", |state| waiting(state) >= 3);
    assert_eq!(state.server(&paused).alive, "paused");
    assert_eq!(state.server(&paused).log, "", "a paused server receives nothing");
    assert_eq!(state.leader().map(|leader| &leader.name), Some(&leader.name));

    page.click(t!("server-resume"));
    page.wait_until("the server has caught up", |state| {
        state.server(&paused).alive == "up" && state.server(&paused).commit == 1
    });
}
