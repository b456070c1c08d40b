//! Tests membership changes, snapshots, leadership transfer, reads and settings in the page, and
//! what happens when the user disables one of Raft's rules.

use crate::catalog::{pattern, t};
use crate::layout::{OVERLAPS, fit};
use crate::page::{PROJECTOR, Page, REDUCED_MOTION, State};

/// Returns the text of the first matching element, or an empty string.
fn text_of(page: &Page, selector: &str) -> String {
    let script = "return document.querySelector(arguments[0])?.textContent ?? '';";
    page.script(script, &[selector.into()])
}

/// Returns the name of a server that is not the leader.
fn follower(state: &State) -> String {
    let mut others = state.servers.iter().filter(|server| !server.is_leader());
    others.next().expect("there is a follower").name.clone()
}

#[test]
fn signs_and_tags_do_not_cover_each_other_in_a_partition() {
    let page = Page::open("seed=3&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "n"]);
    page.click(t!("split-halves"));
    page.press(&["g"]);
    page.click("S5");
    page.click(t!("members-apply"));
    // The preview's sign has the same place as the sign for fast-forwarding.
    for (keys, sign) in [(&["Escape"][..], ".joint"), (&["n", "2"], ".preview")] {
        // A digit clicks a server's card, so the previous key must have been rendered.
        for key in keys {
            page.press(&[key]);
            page.state();
        }
        assert_eq!(page.count(sign), 1);
        let overlaps = || {
            page.state();
            page.script(OVERLAPS, &[])
        };
        assert_eq!(fit::on_each(&page, &fit::screens_for(sign), overlaps), [""; 0], "{sign}");
    }
}

#[test]
fn adding_a_server_goes_through_joint_consensus() {
    let page = Page::open("seed=42&servers=3&speed=20");
    page.wait_for_leader();
    page.click("Pause");
    page.press(&["g"]);
    page.click(t!("members-add", server = "S4"));
    // The joint configuration lasts only a few events, so step rather than play.
    page.press_until("ArrowRight", "both majorities are shown", |page| {
        page.count(".joint .pips") >= 2
    });
    assert_eq!(page.texts("[data-role=leader] .pips > b"), ["C-old", "C-new"]);
    assert_eq!(page.texts("[data-server=S4] .card-tags"), [t!("card-member-of", set = "C-new")]);
    let reason = page.button(t!("members-apply")).description();
    let reasons =
        [pattern!("rejection-change-catching-up"), pattern!("rejection-change-not-committed")];
    assert!(reasons.iter().any(|it| it.is_in(&reason)), "{reason}");
    page.click("Play");
    page.wait_until("S4 is a full member", |state| {
        state.servers.len() == 4 && page.count(".card-tags") == 0
    });
    assert_eq!(page.count("[data-member=none]"), 0);
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}

#[test]
fn a_removed_server_is_marked_as_a_non_member() {
    let page = Page::open("seed=42&servers=3&speed=5");
    page.wait_for_leader();
    let other = follower(&page.state());
    page.server_action(&other, t!("server-more")).click();
    page.click(t!("server-remove"));
    let card = format!("[data-server={other}][data-member=none]");
    page.wait_until("the server is removed", |_| page.count(&card) == 1);
    page.wait_until("two voters are counted", |_| page.count(".card-copies i") == 2);
}

#[test]
fn snapshots_are_taken_automatically_and_on_demand() {
    let page = Page::open("seed=42&servers=3&speed=5");
    page.wait_for_leader();
    page.press(&["s"]);
    page.find("switch", t!("setting-snapshot-at")).click();
    for _ in 0..4 {
        page.click("Client request");
    }
    page.wait_until("every server has a snapshot", |_| page.count("[data-snapshot]") == 3);
    page.click("Client request");
    let leader = page.wait_for_leader();
    page.wait_until("the entry is committed", |state| state.server(&leader.name).commit == 5);
    page.server_action(&leader.name, t!("server-more")).click();
    page.click(t!("server-snapshot"));
    let card = format!("[data-server={}][data-snapshot^='5@']", leader.name);
    page.wait_until("the snapshot includes entry 5", |_| page.count(&card) == 1);
}

#[test]
fn leadership_can_be_transferred() {
    let page = Page::open("seed=42&servers=3&speed=5");
    page.wait_for_leader();
    let other = follower(&page.state());
    page.server_action(&other, t!("server-more")).click();
    page.click(t!("server-transfer", server = other));
    page.wait_until("the follower is leader", |state| {
        state.leader().is_some_and(|leader| leader.name == other)
    });
}

#[test]
fn a_read_returns_the_committed_value() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=42&servers=3&speed=5");
    let leader = page.wait_for_leader().name;
    let step_until = |reply: &str| {
        page.press_until("ArrowRight", reply, |page| page.texts(".client-reply") == [reply]);
    };
    page.click("Pause");
    page.click("Client request");
    step_until(t!("client-answered", server = leader, value = "a"));
    page.click(t!("button-read"));
    step_until(t!("client-read-answered", server = leader, value = "“a”"));
}

#[test]
fn a_banner_shows_until_all_rules_are_restored() {
    let page = Page::open("seed=42&servers=3&speed=5");
    page.wait_for_leader();
    page.press(&["x"]);
    page.find("switch", t!("rule-vote-once")).click();
    page.press(&["Escape"]);
    let banner = text_of(&page, ".banner");
    assert!(
        pattern!("banner-disabled", count = 1).is_in(&banner)
            && banner.contains(t!("rule-vote-once")),
        "{banner}"
    );
    page.click(t!("banner-restore"));
    page.wait_until("the banner is gone", |_| page.count(".banner") == 0);
}

#[test]
fn voting_twice_violates_election_safety() {
    // Run slowly enough that no election starts before `h` stops the clock.
    let page = Page::open("seed=42&servers=3&speed=1000");
    page.press(&["h", "+", "+", "+", "x"]);
    page.find("switch", t!("rule-vote-once")).click();
    page.press(&["Escape"]);
    for server in ["S1", "S2"] {
        page.server_action(server, t!("server-timeout")).click();
    }
    page.click("Play");
    page.wait_until("the property is violated", |state| {
        state.properties.iter().any(|(name, holds)| name == "election-safety" && !holds)
    });
    let alert = text_of(&page, ".banner [role=alert]");
    assert!(pattern!("violation-two-leaders", term = 1).is_in(&alert), "{alert}");
    assert!(page.count(".card.violated") == 2);
    assert!(!page.state().playing, "playback stops at the violation");
}
