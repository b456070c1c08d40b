//! The search form, and the script that a search produces.

use app_state::Program;
use app_state::{Action, AppState, ClockAction};
use expect_test::expect;
use raft::{BrokenRules, EntryId, ServerId};
use raft_workshop::app::script_bar::ScriptBar;
use raft_workshop::search::drawing::clicked;
use raft_workshop::search::goal::GoalField;
use raft_workshop::search::panel::SearchPanel;
use raft_workshop::search::protocol::{SearchExtent, SearchReport, SearchRequest};
use search::{GoalPreset, Model, Outcome, Search, SearchGoal};
use yew::prelude::*;

use super::draw::{self, en, name};
use super::states::{apply, fresh};

#[test]
fn the_default_search_is_any_violation_with_three_servers() {
    let content = html! { <SearchPanel broken={BrokenRules::default()} /> };
    let drawn = draw::part(&fresh(5), content);
    let names: Vec<String> = drawn.all("button").into_iter().map(name).collect();
    expect![[r#"
        [
            "3 servers",
            "4 servers",
            "5 servers",
            "A property falls",
        ]
    "#]]
    .assert_debug_eq(&&names[..4]);
    expect![[r#"
        [
            "3 servers",
            "A property falls",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts("button[aria-pressed=true]"));
    assert_eq!(drawn.reason(en!("search-start")), None);
    assert_eq!(drawn.plain_text(".search-report"), "");
}

#[test]
fn a_preset_shows_its_conditions() {
    let until = GoalPreset::OverwrittenEntry.conditions(3);
    let onuntil = Callback::noop();
    let drawn = draw::part(&fresh(3), html! { <GoalField servers=3 {until} {onuntil} /> });
    assert_eq!(drawn.all_texts("button[aria-pressed=true]"), [en!("search-overwritten-entry")]);
    assert_eq!(drawn.plain_text("textarea"), "S1 log a@1 then S1 log b@2");
    assert_eq!(drawn.attr("textarea", "aria-invalid"), None);
}

#[test]
fn an_error_is_shown_next_to_the_conditions() {
    let mistake = Some("there is no server S7".to_owned());
    let onuntil = Callback::noop();
    let field = html! { <GoalField servers=3 until="S7 <b>leader</b>" {mistake} {onuntil} /> };
    let drawn = draw::part(&fresh(3), field);
    assert_eq!(drawn.attr("textarea", "aria-invalid"), Some("true"));
    assert_eq!(drawn.plain_text(".mistake"), "there is no server S7");
    assert_eq!(drawn.plain_text("textarea"), "S7 <b>leader</b>");
    assert!(!drawn.has("button[aria-pressed=true]"));
}

/// Returns the conditions after clicks on these cells, each given as server and position.
fn drawn_by(clicks: &[(usize, usize)]) -> String {
    let click = |until: String, &(server, nth): &(usize, usize)| {
        clicked(&until, ServerId::new(server).expect("there is one"), nth)
    };
    clicks.iter().fold(String::new(), click)
}

#[test]
fn drawn_logs_become_conditions() {
    assert_eq!(drawn_by(&[(1, 0), (1, 1), (1, 1), (2, 0)]), "S1 terms 1 2 and S2 terms 1");
    // Raising an entry also raises the later ones, because terms never decrease along a log.
    assert_eq!(drawn_by(&[(1, 0), (1, 1), (1, 0)]), "S1 terms 2 2");
    // A click past the highest term removes the entry and all later ones. An empty log is
    // unconstrained.
    assert_eq!(drawn_by(&[(1, 0), (1, 1), (1, 1), (1, 1), (1, 1), (1, 1)]), "S1 terms 1");
    assert_eq!(drawn_by(&[(1, 0); 5]), "");
    assert_eq!(drawn_by(&[(3, 2)]), "S3 terms 1 1 1");
    let s2 = ServerId::new(2).expect("there is one");
    assert_eq!(clicked("S1 leader and S2 terms 1", s2, 1), "S1 leader and S2 terms 1 1");
}

#[test]
fn the_drawing_shows_what_the_conditions_say() {
    let until = "S1 terms 1 3 and S2 leader";
    let onuntil = Callback::noop();
    let drawn = draw::part(&fresh(3), html! { <GoalField servers=3 {until} {onuntil} /> });
    assert_eq!(drawn.all_texts(".drawing th"), ["S1", "S2", "S3"]);
    assert_eq!(drawn.all_texts(".drawing tr:first-child button"), ["1", "3", "", ""]);
    expect!["S1, entry 2: term 3"].assert_eq(&name(drawn.all(".drawing button")[1]));
    expect!["S2, entry 1: none"].assert_eq(&name(drawn.all(".drawing button")[4]));
}

/// A schedule that the search finds is an ordinary run.
#[test]
fn a_found_schedule_can_be_played_and_shared() {
    let goal = SearchGoal::read("overwritten-entry", 3).expect("it is a preset");
    let model = Model::for_goal(&goal, BrokenRules::default(), 3);
    let mut search = Search::until(goal, model).expect("the model is sound");
    let Some(Outcome::Found(found)) = search.advance(u64::MAX) else { panic!("it can happen") };
    let mut state = apply(fresh(5), [Action::play_script(&found.script)]);
    while state.timeline().program().is_some_and(|program| program.next_line().is_some()) {
        state = apply(state, [ClockAction::Step]);
    }
    let fragment = share::link::to_fragment(&state.saved()).expect("it is short");
    let opened = share::link::from_fragment(&fragment).expect("a link opens");
    let opened = AppState::opened(&opened).expect("it was played before");
    assert_eq!(opened.cluster(), state.cluster());
    let first = opened.cluster().nodes()[0].persistent();
    assert_eq!(first.log.last(), EntryId { index: 1, term: 2 });
}

#[test]
fn the_script_bar_shows_the_position_and_the_next_line() {
    let mut program = Program::new("cluster 3\nhold\ntimeout S1").expect("this is a script");
    program.run_setup().expect("it can be set");
    let drawn = draw::part(&fresh(5), html! { <ScriptBar {program} /> });
    expect!["Line 2 of 3"].assert_eq(&drawn.plain_text(".script-place"));
    expect!["next: timeout S1"].assert_eq(&drawn.plain_text(".script-next"));
    assert_eq!(drawn.reason(en!("script-leave")), None);
}

#[test]
fn untrusted_script_text_is_not_markup() {
    let program = Program::new("request \"<b>x</b>\"").expect("this is a script");
    let drawn = draw::part(&fresh(5), html! { <ScriptBar {program} /> });
    assert_eq!(drawn.all("b").len(), 0);
    assert_eq!(drawn.plain_text(".script-line"), "request \"<b>x</b>\"");
}

#[test]
fn worker_messages_round_trip() {
    fn round_trip<T: serde::Serialize + serde::de::DeserializeOwned>(message: &T) -> T {
        let bytes = postcard::to_extend(message, Vec::new()).expect("it can be serialized");
        postcard::from_bytes(&bytes).expect("it can be parsed")
    }
    for rule in raft::BreakableRule::ALL {
        let request = SearchRequest {
            broken: [rule].into_iter().collect(),
            leases: Some(search::LeaseClocks { first: -30, others: 30 }),
            servers: 5,
            until: "S1 leader".to_owned(),
            start: "#r1.x".to_owned(),
        };
        assert_eq!(round_trip(&request), request);
    }
    assert_eq!(round_trip(&SearchRequest::default()), SearchRequest::default());
    let extent = SearchExtent { states: 70_000, depth: 12, megabytes: 3 };
    for property in cluster::Property::ALL.map(Some).into_iter().chain([None]) {
        let report = SearchReport::Found { property, script: "step".to_owned(), events: 4, extent };
        assert_eq!(round_trip(&report), report);
    }
}
