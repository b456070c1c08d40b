//! Tests the model checker's search form, and the script that a successful search produces.

use app_state::Program;
use app_state::{Action, AppState, ClockAction};
use raft::{BrokenRules, EntryId, ServerId};
use raft_workshop::app::script_bar::ScriptBar;
use raft_workshop::search::goal::GoalField;
use raft_workshop::search::log_editor::conditions_after_click;
use raft_workshop::search::panel::SearchPanel;
use raft_workshop::search::protocol::{SearchReport, SearchRequest, SearchStats};
use search::{GoalPreset, Model, Outcome, Search, SearchGoal};
use yew::prelude::*;

use super::render::{self, en, name};
use super::states::{apply, fresh};

#[test]
fn the_default_search_is_any_violation_with_three_servers() {
    let content = html! { <SearchPanel disabled={BrokenRules::default()} /> };
    let rendered = render::fragment(&fresh(5), content);
    let sizes = [3_u64, 4, 5].map(|count| en!("search-servers", count = count));
    assert_eq!(rendered.all_texts(".search-run button[aria-pressed]"), sizes);
    assert_eq!(
        rendered.all_texts("button[aria-pressed=true]"),
        [en!("search-any-violation"), sizes[0]]
    );
    assert_eq!(rendered.reason(en!("search-start")), None);
    assert_eq!(rendered.plain_text(".search-report"), "");
}

#[test]
fn a_preset_shows_its_conditions() {
    let until = GoalPreset::OverwrittenEntry.conditions(3);
    let onchange = Callback::noop();
    let rendered =
        render::fragment(&fresh(3), html! { <GoalField servers=3 {until} {onchange} /> });
    assert_eq!(rendered.all_texts("button[aria-pressed=true]"), [en!("search-overwritten-entry")]);
    assert_eq!(rendered.plain_text("textarea"), "S1 log a@1 then S1 log b@2");
    assert_eq!(rendered.attr("textarea", "aria-invalid"), None);
}

#[test]
fn an_error_is_shown_next_to_the_conditions() {
    let error = Some("there is no server S7".to_owned());
    let onchange = Callback::noop();
    let field = html! { <GoalField servers=3 until="S7 <b>leader</b>" {error} {onchange} /> };
    let rendered = render::fragment(&fresh(3), field);
    assert_eq!(rendered.attr("textarea", "aria-invalid"), Some("true"));
    assert_eq!(rendered.plain_text(".mistake"), "there is no server S7");
    assert_eq!(rendered.plain_text("textarea"), "S7 <b>leader</b>");
    assert!(!rendered.has("button[aria-pressed=true]"));
}

/// Clicks these cells of the log editor, and returns the resulting search conditions. Each cell is
/// a server number and a 0-based position in that server's log.
fn conditions_after(clicks: &[(usize, usize)]) -> String {
    let click = |until: String, &(server, nth): &(usize, usize)| {
        conditions_after_click(&until, ServerId::new(server).expect("the server id is valid"), nth)
    };
    clicks.iter().fold(String::new(), click)
}

#[test]
fn edited_logs_become_conditions() {
    assert_eq!(conditions_after(&[(1, 0), (1, 1), (1, 1), (2, 0)]), "S1 terms 1 2 and S2 terms 1");
    // Raising an entry's term also raises the terms of later entries, because terms never decrease
    // along a log.
    assert_eq!(conditions_after(&[(1, 0), (1, 1), (1, 0)]), "S1 terms 2 2");
    // Clicking an entry that already has the highest term removes it and all later entries. An
    // empty log produces no condition.
    assert_eq!(conditions_after(&[(1, 0), (1, 1), (1, 1), (1, 1), (1, 1), (1, 1)]), "S1 terms 1");
    assert_eq!(conditions_after(&[(1, 0); 5]), "");
    assert_eq!(conditions_after(&[(3, 2)]), "S3 terms 1 1 1");
    let s2 = ServerId::new(2).expect("the server id is valid");
    assert_eq!(
        conditions_after_click("S1 leader and S2 terms 1", s2, 1),
        "S1 leader and S2 terms 1 1"
    );
}

#[test]
fn the_log_editor_reflects_the_conditions() {
    let until = "S1 terms 1 3 and S2 leader";
    let onchange = Callback::noop();
    let rendered =
        render::fragment(&fresh(3), html! { <GoalField servers=3 {until} {onchange} /> });
    assert_eq!(rendered.all_texts(".drawing th"), ["S1", "S2", "S3"]);
    assert_eq!(rendered.all_texts(".drawing tr:first-child button"), ["1", "3", "", ""]);
    assert_eq!(
        name(rendered.all(".drawing button")[1]),
        en!("search-drawn-entry", server = "S1", index = 2_u64, term = 3_u64)
    );
    assert_eq!(
        name(rendered.all(".drawing button")[4]),
        en!("search-drawn-entry", server = "S2", index = 1_u64, term = 0_u64)
    );
}

/// The search's result replays like any other simulation, so it can be shared as a link.
#[test]
fn a_found_schedule_can_be_played_and_shared() {
    let goal = SearchGoal::parse("overwritten-entry", 3).expect("the preset exists");
    let model = Model::for_goal(&goal, BrokenRules::default(), 3);
    let mut search = Search::until(goal, model).expect("the model is valid");
    let Some(Outcome::Found(found)) = search.advance(u64::MAX) else {
        panic!("the search found nothing")
    };
    let mut state = apply(fresh(5), [Action::play_script(&found.script)]);
    while state.timeline().program().is_some_and(|program| program.next_line().is_some()) {
        state = apply(state, [ClockAction::Step]);
    }
    let fragment = share::link::to_fragment(&state.saved()).expect("the run fits in a link");
    let opened = share::link::open(&fragment).expect("the link is valid");
    let opened = AppState::opened(&opened).expect("the run can be replayed");
    assert_eq!(opened.cluster(), state.cluster());
    let first = opened.cluster().nodes()[0].persistent();
    assert_eq!(first.log.last(), EntryId { index: 1, term: 2 });
}

#[test]
fn the_script_bar_shows_the_position_and_the_next_line() {
    let mut program = Program::new("# A\ncluster 3\n\nhold\n partition S1 | S2 S3\nheal")
        .expect("the script is valid");
    program.run_setup().expect("the setup lines succeed");
    let rendered = render::fragment(&fresh(5), html! { <ScriptBar {program} /> });
    assert_eq!(
        rendered.plain_text(".script-place"),
        en!("script-place", at = 5_u64, count = 6_u64)
    );
    assert_eq!(rendered.plain_text(".script-line"), "partition S1 | S2 S3");
    assert_eq!(rendered.reason(en!("script-leave")), None);
}

#[test]
fn untrusted_script_text_is_not_markup() {
    let program = Program::new("request \"<b>x</b>\"").expect("the script is valid");
    let rendered = render::fragment(&fresh(5), html! { <ScriptBar {program} /> });
    assert_eq!(rendered.all("b").len(), 0);
    assert_eq!(rendered.plain_text(".script-line"), "request \"<b>x</b>\"");
}

#[test]
fn worker_messages_round_trip() {
    fn round_trip<T: serde::Serialize + serde::de::DeserializeOwned>(message: &T) -> T {
        let bytes = postcard::to_vec(message).expect("the message can be serialized");
        postcard::from_bytes(&bytes).expect("the message can be parsed")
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
    let stats = SearchStats { states: 70_000, depth: 12, megabytes: 3 };
    for property in cluster::Property::ALL.map(Some).into_iter().chain([None]) {
        let report = SearchReport::Found { property, script: "step".to_owned(), events: 4, stats };
        assert_eq!(round_trip(&report), report);
    }
}
