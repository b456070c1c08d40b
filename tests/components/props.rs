//! Tests the print view of the *props*: the cards and forms with which a group acts out Raft on
//! paper.

use std::rc::Rc;

use app_state::{Panel, UiAction};
use raft_workshop::print::PrintView;
use text::Texts;
use yew::prelude::*;

use super::render::{Rendered, en, fragment, name, page, plain_text};
use super::states::{apply, fresh};

fn props(players: usize) -> Rendered {
    let texts = Rc::new(Texts::english());
    fragment(&fresh(players), html! { <PrintView {texts} {players} all_at_once=true /> })
}

#[test]
fn the_print_view_covers_the_page_and_pauses_it() {
    let closed = page(&fresh(5));
    assert!(!closed.has(".props") && closed.attr(".app", "inert").is_none());
    assert_eq!(closed.button(en!("props-button")).attr("aria-pressed"), Some("false"));
    let state = apply(fresh(5), [UiAction::TogglePanel(Panel::Props)]);
    let open = page(&state);
    assert_eq!(name(open.one(".props h2")), en!("props-title"));
    assert!(open.attr(".app", "inert").is_some());
    assert!(!state.is_playing());
    let closed = apply(state.clone(), [UiAction::Close]);
    assert_eq!(closed.cluster(), state.cluster());
    assert!(!page(&closed).has(".props"));
}

#[test]
fn more_players_get_more_pages() {
    assert_eq!([3, 5, 9].map(|players| props(players).all("article").len()), [22, 34, 57]);
}

#[test]
fn every_control_has_a_name() {
    let rendered = props(5);
    let fields: Vec<String> = rendered.all_texts(".props-controls label > span");
    let kinds = [
        en!("props-rules"),
        en!("props-lots"),
        en!("props-signs"),
        en!("props-state-sheets"),
        en!("props-help"),
        en!("props-request-vote"),
        en!("props-request-vote-reply"),
        en!("props-append-entries"),
        en!("props-append-entries-reply"),
    ];
    assert_eq!(fields[..2], [en!("props-players"), en!("props-paper")]);
    assert_eq!(fields[2..], kinds);
    assert_eq!(rendered.all("input[type=checkbox][checked]").len(), kinds.len());
    for button in rendered.all("button") {
        assert!(!name(button).is_empty());
    }
    assert!(rendered.reason(en!("props-print")).is_none());
    assert!(rendered.reason(en!("props-more", what = en!("props-request-vote"))).is_none());
}

#[test]
fn the_minimum_is_one_page() {
    let reason = en!("props-fewest");
    assert_eq!(props(3).reason(en!("props-fewer", what = en!("props-signs"))), Some(reason));
}

#[test]
fn every_page_says_what_it_is() {
    let rendered = props(3);
    let labels: Vec<&str> =
        rendered.all("article").into_iter().filter_map(|page| page.attr("aria-label")).collect();
    let label = |page: u64, kind: &str| en!("props-page", page = page, pages = 22_u64, what = kind);
    assert_eq!(labels[0], label(1, en!("props-rules")));
    assert_eq!(labels[6], label(7, en!("props-lots")));
    assert_eq!(rendered.plain_text(".props output"), en!("props-sheets-of-paper", pages = 22_u64));
    assert_eq!(labels.len(), 22);
}

#[test]
fn the_paper_size_is_passed_to_the_printer() {
    assert_eq!(props(5).plain_text(".props style"), "@page { size: A4; margin: 0 }");
}

#[test]
fn every_player_gets_an_id_card() {
    let rendered = props(4);
    let lots = rendered.all_texts(".props-lot b");
    assert_eq!(
        lots,
        ["S1", "S1", "S2", "S2", "S3", "S3", "S4", "S4"],
        "a folded card has two sides"
    );
}

#[test]
fn message_forms_have_the_arguments_from_figure_2() {
    let rendered = props(3);
    let names = |selector: &str| {
        let note = rendered.all(selector).into_iter().next();
        let selector = scraper::Selector::parse("code").ok();
        let codes = note.zip(selector.as_ref()).map(|(note, code)| note.select(code));
        codes.into_iter().flatten().map(plain_text).collect::<Vec<_>>()
    };
    let request_vote = ["candidateId", "term", "lastLogIndex", "lastLogTerm"];
    assert_eq!(names(".props-note.candidate:not(.reply)"), request_vote);
    assert_eq!(names(".props-note.candidate.reply"), ["term", "voteGranted"]);
    let append_entries =
        ["leaderId", "term", "prevLogIndex", "prevLogTerm", "leaderCommit", "entries[]"];
    assert_eq!(names(".props-note.leader:not(.reply)"), append_entries);
    assert_eq!(names(".props-note.leader.reply"), ["term", "success", "matchIndex"]);
}

#[test]
fn the_rules_use_the_number_of_players() {
    for (players, votes) in [(3, "2"), (4, "3"), (9, "5")] {
        let rendered = props(players);
        let steps = rendered.all_texts(".props-steps");
        assert_eq!(steps.len(), 6);
        let numbers: Vec<&str> =
            steps[2].split(|c: char| !c.is_ascii_digit()).filter(|it| !it.is_empty()).collect();
        assert!(
            numbers.windows(2).any(|pair| pair == [votes, &players.to_string()]),
            "{}",
            steps[2]
        );
        let rules = rendered.all_texts(".props-rules").concat()
            + &rendered.all_texts(".props-help").concat();
        assert!(!rules.contains(['{', '}']) && !rules.contains("props-"), "{rules}");
    }
}
