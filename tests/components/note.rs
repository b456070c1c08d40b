//! A message on the stage: its attributes, text and buttons.

use std::rc::Rc;

use cluster::{Command, Envelope, EventKind, NetworkEvent};
use expect_test::expect;
use layout::NoteView;
use raft::{Message, RequestVoteReply};
use raft_workshop::stage::note::Note;
use test_support::harness::TestCluster;
use test_support::{append_entries, at, persistent_state, request, s};
use text::Texts;
use yew::prelude::*;

use super::draw::{self, Drawn, en, name};
use super::states::fresh;

fn draw(note: &Rc<Envelope>) -> Drawn {
    with(note, true, false, None)
}

fn with(
    note: &Rc<Envelope>,
    buttons: bool,
    waits: bool,
    no_deliver: Option<&'static str>,
) -> Drawn {
    let view = Rc::new(NoteView::new(note, explain::message_label(&Texts::english(), note)));
    let no_deliver = no_deliver.map(AttrValue::from);
    draw::part(
        &fresh(3),
        html! { <Note {view} {buttons} {waits} readable=true selected={false} {no_deliver} /> },
    )
}

fn note(table: &TestCluster, from: usize, to: usize) -> Rc<Envelope> {
    let id = table.envelope(from, to);
    table.cluster.network().envelope(id).expect("the message is in flight").clone()
}

/// Returns three servers with held messages, in which S1 is requesting votes.
fn asking() -> TestCluster {
    let mut table = TestCluster::in_hold_mode(3);
    table.apply(Command::Timeout(s(1)));
    table
}

fn hooks(drawn: &Drawn) -> [&str; 5] {
    ["note", "kind", "from", "to", "term"]
        .map(|hook| drawn.attr("article", &format!("data-{hook}")).expect("it exists"))
}

#[test]
fn a_vote_request() {
    let drawn = draw(&note(&asking(), 1, 2));
    drawn.is_like("request-vote");
    assert_eq!(hooks(&drawn), ["1", "RequestVote", "S1", "S2", "1"]);
    assert_eq!(drawn.plain_text(".note-way"), "S1→S2");
    assert_eq!(
        (drawn.plain_text(".note-kind"), drawn.plain_text(".note-gist")),
        ("RequestVote".into(), en!("note-short-vote").into())
    );
    assert!(!drawn.has(".reply, .consent, .refusal, .copy, .waits"));
}

#[test]
fn a_granted_vote() {
    let mut table = asking();
    table.deliver(1, 2);
    let drawn = draw(&note(&table, 2, 1));
    drawn.is_like("vote");
    assert_eq!(hooks(&drawn), ["3", "RequestVoteReply", "S2", "S1", "1"]);
    assert!(drawn.has(".reply.consent"));
    assert!(drawn.plain_text(".note-kind").contains('✓') && drawn.plain_text(".note-gist") == "✓");
}

/// A denied vote differs from a granted one in symbol and text, not only in color.
#[test]
fn a_denied_vote() {
    let mut table = asking();
    table.apply(Command::Timeout(s(2)));
    table.deliver(1, 2);
    table.deliver(2, 1);
    let refusal = table.envelopes().iter().find(|note| {
        matches!(note.message, Message::RequestVoteReply(RequestVoteReply { granted: false, .. }))
    });
    let drawn = draw(refusal.expect("S2 is a candidate too"));
    drawn.is_like("refused-vote");
    assert!(drawn.has(".reply.refusal") && !drawn.has(".consent"));
    assert!(drawn.plain_text(".note-kind").contains('✗') && drawn.plain_text(".note-gist") == "✗");
    assert!(drawn.plain_text(".note-detail").contains("S2"), "whom it voted for");
}

#[test]
fn entries_and_their_acceptance() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.clear();
    table.apply(request("x"));
    let drawn = draw(&note(&table, 1, 2));
    drawn.is_like("append-entries");
    assert_eq!(hooks(&drawn)[1..], ["AppendEntries", "S1", "S2", "1"]);
    assert!(drawn.plain_text(".note-detail").contains('x'), "the value can be read");
    table.deliver(1, 2);
    let drawn = draw(&note(&table, 2, 1));
    assert_eq!(hooks(&drawn)[1..], ["AppendEntriesReply", "S2", "S1", "1"]);
    assert!(drawn.has(".reply.consent"));
}

#[test]
fn mismatched_entries_are_rejected() {
    let mut table =
        TestCluster::booted(&[persistent_state(2, None, &[1, 2]), persistent_state(1, None, &[])]);
    table.apply(Command::Forge(s(1), s(2), append_entries(2, at(1, 1), &[2], 0)));
    table.deliver(1, 2);
    let drawn = draw(&note(&table, 2, 1));
    assert_eq!(hooks(&drawn)[1..], ["AppendEntriesReply", "S2", "S1", "2"]);
    assert!(drawn.has(".reply.refusal") && drawn.plain_text(".note-gist") == "✗");
}

#[test]
fn a_duplicate_is_distinct_from_the_original() {
    let mut table = asking();
    let original = table.envelope(1, 2);
    let happened = table.apply(Command::Duplicate(original));
    let Some(EventKind::Network(NetworkEvent::Duplicated(_, copy))) = happened.first() else {
        panic!("{happened:?}")
    };
    let copy = table.cluster.network().envelope(*copy).expect("the message is in flight").clone();
    let drawn = draw(&copy);
    assert!(drawn.has(".copy"));
    assert!(name(drawn.one("article")).contains("#1"), "of which note it is a copy");
}

#[test]
fn the_accessible_name_has_the_whole_content() {
    let drawn = draw(&note(&asking(), 1, 3));
    let label = name(drawn.one("article"));
    expect!["RequestVote from S1 to S3, term 1, empty log, forced"].assert_eq(&label);
    assert_eq!(drawn.attr("article", "tabindex"), Some("0"), "the keyboard gets there");
}

#[test]
fn the_buttons_are_named_and_shown_only_when_usable() {
    let it = note(&asking(), 1, 2);
    let drawn = with(&it, true, false, None);
    let buttons: Vec<String> = drawn.all("button").into_iter().map(name).collect();
    assert_eq!(buttons, [en!("note-deliver"), en!("note-drop"), en!("note-duplicate")]);
    assert!(!with(&it, false, false, None).has("button"));
}

#[test]
fn a_blocked_message_says_why_it_cannot_be_delivered() {
    let it = note(&asking(), 1, 2);
    let drawn = with(&it, true, true, Some("S2 is paused."));
    assert!(drawn.has("article.waits"));
    assert_eq!(drawn.reason(en!("note-deliver")), Some("S2 is paused."));
    assert_eq!((drawn.reason(en!("note-drop")), drawn.reason(en!("note-duplicate"))), (None, None));
}

/// The card's width follows its content, up to a limit.
#[test]
fn the_width_follows_the_content() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    let widths = ["x", "counter=42", "0123456789abcdef"].map(|text| {
        table.clear();
        table.apply(request(text));
        let note = note(&table, 1, 2);
        NoteView::new(&note, explain::message_label(&Texts::english(), &note)).widths
    });
    for width in widths {
        assert!(width.short < width.card && width.card < 20.0, "{width:?}");
    }
    assert!(widths[0].short < widths[1].short);
}
