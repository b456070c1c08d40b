//! Tests how a message in flight is drawn, either as a readable card or as a small dot, and its
//! attributes.

use std::rc::Rc;

use cluster::Command;
use layout::{Form, Layout};
use raft_workshop::stage::message::{LabeledMessage, MessageView};
use raft_workshop::ui::space::UNMEASURED;
use test_support::harness::TestCluster;
use test_support::{append_entries, at, persistent_state, request, s};
use text::Texts;
use yew::prelude::*;

use super::render::{self, Rendered, en, name};
use super::states::fresh;

/// Returns the message that was sent last.
fn newest(sim: &TestCluster) -> Rc<LabeledMessage> {
    let envelope = sim.envelopes().last().expect("a message is in flight");
    Rc::new(LabeledMessage::new(&Texts::english(), envelope))
}

fn render(sim: &TestCluster, form: Form) -> Rendered {
    render::fragment(&fresh(3), html! { <MessageView message={newest(sim)} {form} /> })
}

/// Returns a cluster of three with the clock stopped, in which S1 is requesting votes.
fn election() -> TestCluster {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    sim
}

fn with_leader_s1() -> TestCluster {
    let mut sim = election();
    sim.settle();
    sim
}

fn attributes(rendered: &Rendered) -> [&str; 5] {
    ["note", "kind", "from", "to", "term"].map(|name| {
        rendered.attr("article", &format!("data-{name}")).expect("the attribute exists")
    })
}

#[test]
fn a_request_shows_the_name_of_its_rpc() {
    let rendered = render(&election(), Form::Card);
    rendered.assert_snapshot("message-request-vote");
    assert_eq!(attributes(&rendered), ["2", "RequestVote", "S1", "S3", "1"]);
    assert_eq!(rendered.attr("article", "data-forced"), Some("true"));
    assert!(!rendered.has(".reply, [data-next]"));
}

#[test]
fn an_entry_looks_committed_only_on_a_message_that_commits_it() {
    let mut sim = with_leader_s1();
    sim.apply(request("x"));
    assert!(!render(&sim, Form::Card).has(".committed"));
    sim.deliver(1, 2);
    sim.deliver(2, 1);
    sim.apply(request("y"));
    let rendered = render(&sim, Form::Card);
    assert_eq!(rendered.all_texts(".entry b"), ["x", "y"]);
    assert_eq!(rendered.all_texts(".committed b"), ["x"]);
}

#[test]
fn a_granted_vote_is_a_positive_reply() {
    let mut sim = election();
    sim.deliver(1, 2);
    let rendered = render(&sim, Form::Card);
    rendered.assert_snapshot("message-vote-granted");
    assert_eq!(attributes(&rendered), ["3", "RequestVoteReply", "S2", "S1", "1"]);
    assert_eq!(rendered.plain_text(".reply.positive"), en!("message-vote-granted"));
    assert_eq!(render(&sim, Form::Dot).plain_text(".reply.positive"), "✓");
}

#[test]
fn a_denied_vote_shows_its_reason() {
    let mut sim = election();
    sim.apply(Command::Timeout(s(2)));
    sim.deliver(1, 2);
    let rendered = render(&sim, Form::Card);
    rendered.assert_snapshot("message-vote-denied");
    assert_eq!(rendered.plain_text(".negative small"), en!("message-why-voted", other = s(2)));
    assert_eq!(render(&sim, Form::Dot).plain_text(".reply.negative"), en!("dot-negative"));
}

#[test]
fn entries_use_the_notation_of_the_log_table() {
    let mut sim = with_leader_s1();
    sim.apply(request("x"));
    let rendered = render(&sim, Form::Card);
    rendered.assert_snapshot("message-append-entries");
    assert_eq!(rendered.all_texts(".entry > *"), ["x", "1"]);
    sim.deliver(1, 2);
    let reply = render(&sim, Form::Card);
    assert_eq!(reply.plain_text(".positive small"), en!("message-up-to", index = 1_u64));
}

#[test]
fn a_card_shows_three_entries_and_counts_the_rest() {
    let mut sim = with_leader_s1();
    let layout = Layout::new(UNMEASURED, 3, &[]);
    let sizes = [1, 3, 4, 60].map(|count| {
        sim.apply(Command::Forge(s(1), s(2), append_entries(1, at(0, 0), &vec![1; count], 0)));
        newest(&sim).sizes(&layout)[1].0 / layout.em
    });
    let rendered = render(&sim, Form::Card);
    assert_eq!(rendered.all(".entry").len(), 3);
    assert!(rendered.plain_text(".message-entries").ends_with("+57"));
    assert_eq!(render(&sim, Form::Dot).plain_text(".as-dot"), "60 entries");
    assert!(sizes.is_sorted() && sizes[3] < 10.0, "{sizes:?}");
}

#[test]
fn a_failed_consistency_check_is_a_negative_reply() {
    let mut sim =
        TestCluster::booted(&[persistent_state(2, None, &[1, 2]), persistent_state(1, None, &[])]);
    sim.apply(Command::Forge(s(1), s(2), append_entries(2, at(1, 1), &[2], 0)));
    sim.deliver(1, 2);
    let rendered = render(&sim, Form::Card);
    assert_eq!(attributes(&rendered)[1..], ["AppendEntriesReply", "S2", "S1", "2"]);
    assert_eq!(
        rendered.all_texts(".negative > *"),
        [en!("message-rejected"), en!("message-why-gap")]
    );
}

#[test]
fn a_dot_has_the_attributes_and_the_name_of_the_card() {
    let (mut heartbeat, mut entries) = (with_leader_s1(), with_leader_s1());
    heartbeat.apply(Command::Heartbeat(s(1)));
    entries.apply(request("x"));
    for (sim, symbol) in [(election(), "Vote?"), (heartbeat, "♥\u{fe0e}"), (entries, "x1")] {
        let (card, dot) = (render(&sim, Form::Card), render(&sim, Form::Dot));
        assert_eq!(dot.plain_text(".as-dot"), symbol);
        assert_eq!(attributes(&dot), attributes(&card));
        assert_eq!(name(dot.one("article")), name(card.one("article")));
    }
}

#[test]
fn the_name_of_a_duplicate_refers_to_the_original() {
    let mut sim = election();
    sim.apply(Command::Duplicate(sim.envelope(1, 2)));
    assert!(name(render(&sim, Form::Card).one("article")).contains("#1"));
}

#[test]
fn a_blocked_message_names_its_receiver() {
    let mut sim = election();
    sim.partition(&[1]);
    assert_eq!(render(&sim, Form::Dot).plain_text("article"), "Vote? →S3");
    assert_eq!(render(&sim, Form::Card).plain_text("article > b"), "RequestVote →S3");
}
