//! Tests the card that represents a server: its attributes, role, vote and timer.

use std::collections::BTreeSet;
use std::rc::Rc;

use cluster::{Command, Settings};
use layout::{CardDetail, Point, Rect, ServerView};
use raft_workshop::stage::card::{ServerCard, symbol};
use raft_workshop::ui::names::term_class;
use test_support::harness::TestCluster;
use test_support::{persistent_state, request, s};
use yew::prelude::*;

use super::render::{self, Rendered, en, name};
use super::states::fresh;

const RECT: Rect = Rect { center: Point { x: 400.0, y: 300.0 }, width: 200.0, height: 80.0 };

fn view(sim: &TestCluster, number: usize) -> Rc<ServerView> {
    Rc::new(ServerView::new(&sim.cluster, sim.node(number)))
}

fn card(sim: &TestCluster, number: usize) -> Rendered {
    let detail = CardDetail::of(&sim.cluster, sim.node(number), false);
    render::fragment(
        &fresh(3),
        html! { <ServerCard server={view(sim, number)} {detail} rect={RECT} is_open={false} /> },
    )
}

/// Returns a cluster of three with the clock stopped. S1 is the leader and has committed `x`, which
/// S3 has not received yet.
fn with_leader_s1() -> TestCluster {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.deliver(1, 2);
    sim.deliver(2, 1);
    sim
}

#[test]
fn a_follower_shows_its_timer_and_keeps_its_vote_for_a_highlight() {
    let rendered = card(&with_leader_s1(), 3);
    rendered.assert_snapshot("card-follower");
    assert_eq!(rendered.plain_text(".card-vote.past"), en!("card-voted", server = s(1)));
    assert!(rendered.has(".timer-left"));
    assert_eq!(card(&TestCluster::new(3), 1).plain_text(".card-vote"), en!("card-voted-nobody"));
}

#[test]
fn a_leader_shows_its_copies_and_no_timer() {
    let rendered = card(&with_leader_s1(), 1);
    rendered.assert_snapshot("card-leader");
    assert_eq!(rendered.all_texts("[data-copies=committed] i"), ["✓", "✓", ""]);
    assert_eq!(rendered.plain_text(".card-remark"), en!("card-copies-committed"));
    assert!(!rendered.has(".timer-left, .card-vote"));
}

#[test]
fn a_candidate_shows_one_circle_per_voter_and_marks_the_majority() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Timeout(s(5)));
    sim.settle_among(&[1, 2, 5]);
    let rendered = card(&sim, 1);
    rendered.assert_snapshot("card-candidate");
    assert_eq!(rendered.all_texts(".pips i"), ["✓", "✓", "", "", "✕"]);
    assert!(rendered.has(".pips i:nth-child(3).majority") && rendered.has(".timer-left"));
    assert_eq!(
        name(rendered.one(".pips")),
        en!("card-tally", count = 2_u64, all = 5_u64, needed = 3_u64)
    );
}

#[test]
fn a_crashed_server_keeps_only_its_persistent_state() {
    let mut sim = with_leader_s1();
    sim.crash(&[1]);
    let rendered = card(&sim, 1);
    rendered.assert_snapshot("card-crashed");
    assert_eq!(rendered.plain_text(".card-role"), en!("state-crashed"));
    assert!(!rendered.has(".timer-left"));
}

#[test]
fn a_paused_server_keeps_its_state() {
    let mut sim = with_leader_s1();
    sim.apply(Command::Pause(s(2)));
    let rendered = card(&sim, 2);
    rendered.assert_snapshot("card-paused");
    assert_eq!(rendered.plain_text(".card-role"), en!("state-paused"));
}

#[test]
fn the_card_has_its_stable_attributes() {
    let attributes = |sim: &TestCluster, number: usize| {
        let rendered = card(sim, number);
        ["server", "role", "alive", "term", "voted-for", "commit", "log", "member"].map(|name| {
            rendered
                .attr("section", &format!("data-{name}"))
                .expect("the attribute exists")
                .to_owned()
        })
    };
    let mut sim = with_leader_s1();
    assert_eq!(attributes(&sim, 1), ["S1", "leader", "up", "1", "S1", "1", "x@1", "voter"]);
    assert_eq!(attributes(&sim, 3), ["S3", "follower", "up", "1", "S1", "0", "", "voter"]);
    sim.crash(&[1]);
    assert_eq!(attributes(&sim, 1), ["S1", "follower", "crashed", "1", "S1", "0", "x@1", "voter"]);
    let sim =
        TestCluster::booted(&[persistent_state(4, None, &[1, 3]), persistent_state(0, None, &[])]);
    assert_eq!(attributes(&sim, 1), ["S1", "follower", "up", "4", "", "0", "1.1@1 2.3@3", "voter"]);
}

#[test]
fn a_term_that_is_not_on_disk_yet_is_marked() {
    let mut sim =
        TestCluster::with(Settings { disk_us: Some((5_000, 5_000)), ..Settings::default() });
    sim.apply(Command::Timeout(s(1)));
    assert!(card(&sim, 1).has(".card-term.unwritten"));
    sim.apply(Command::FinishWrite(s(1)));
    assert!(!card(&sim, 1).has(".unwritten"));
}

#[test]
fn a_read_only_card_has_no_button_and_shows_a_players_name_as_text() {
    let tags = vec![AttrValue::from("<u>Ada</u>")];
    let rendered = render::fragment(
        &fresh(3),
        html! { <ServerCard server={view(&with_leader_s1(), 1)} rect={RECT} {tags} /> },
    );
    assert_eq!(rendered.plain_text(".card-tags"), "<u>Ada</u>");
    assert!(!rendered.has("button, u"));
}

#[test]
fn the_card_is_positioned_by_its_corner() {
    assert_eq!(
        card(&with_leader_s1(), 1).attr("section", "style"),
        Some("transform: translate(300px, 260px)")
    );
}

#[test]
fn term_colors_repeat_after_eight() {
    assert_eq!(
        [0, 1, 8, 9, 16, 27].map(term_class),
        ["term-0", "term-1", "term-8", "term-1", "term-8", "term-3"]
    );
    let rendered = card(&TestCluster::booted(&[persistent_state(27, None, &[])]), 1);
    assert!(rendered.has("section.term-3"));
    assert_eq!(rendered.plain_text(".card-term"), format!("{} 27", en!("card-term")));
}

/// Users must be able to tell the states apart without relying on color.
#[test]
fn every_state_has_its_own_word_and_symbol() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    sim.apply(Command::Timeout(s(2)));
    sim.crash(&[3]);
    sim.apply(Command::Pause(s(4)));
    let symbols: BTreeSet<_> = (1..=5).map(|number| symbol(&view(&sim, number))).collect();
    let labels: BTreeSet<_> = (1..=5).map(|it| card(&sim, it).plain_text(".card-role")).collect();
    assert_eq!((symbols.len(), labels.len()), (5, 5), "{symbols:?} {labels:?}");
}
