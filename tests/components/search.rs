//! The search before it begins, and the script that is played.

use app_state::program::Program;
use app_state::{Action, AppState, ClockAction};
use raft::{BrokenRules, EntryId, ServerId};
use raft_workshop::search::drawing::clicked;
use raft_workshop::search::goal::GoalField;
use raft_workshop::search::panel::SearchPanel;
use raft_workshop::shell::script_bar::ScriptBar;
use search::{GoalPreset, Model, Outcome, Search, SearchGoal};
use yew::prelude::*;

use super::draw::{self, name};
use super::sessions::{does, fresh};

#[test]
fn a_search_can_be_begun_at_once_for_any_property_among_three_servers() {
    let content = html! { <SearchPanel broken={BrokenRules::default()} /> };
    let drawn = draw::part(&fresh(5), content);
    let names: Vec<String> = drawn.all("button").into_iter().map(name).collect();
    assert_eq!(names[..4], ["3 servers", "4 servers", "5 servers", "A property falls"]);
    assert_eq!(drawn.all_words("button[aria-pressed=true]"), ["3 servers", "A property falls"]);
    assert_eq!(drawn.reason("Search"), None);
    assert_eq!(drawn.words(".search-report"), "");
}

#[test]
fn a_preset_shows_its_conditions() {
    let until = GoalPreset::OverwrittenEntry.conditions(3);
    let onuntil = Callback::noop();
    let drawn = draw::part(&fresh(3), html! { <GoalField servers=3 {until} {onuntil} /> });
    assert_eq!(drawn.all_words("button[aria-pressed=true]"), ["Overwritten entry"]);
    assert_eq!(drawn.words("textarea"), "S1 log a@1 then S1 log b@2");
    assert_eq!(drawn.attr("textarea", "aria-invalid"), None);
}

#[test]
fn what_is_wrong_with_conditions_stands_beside_them() {
    let mistake = Some("there is no server S7".to_owned());
    let onuntil = Callback::noop();
    let field = html! { <GoalField servers=3 until="S7 <b>leader</b>" {mistake} {onuntil} /> };
    let drawn = draw::part(&fresh(3), field);
    assert_eq!(drawn.attr("textarea", "aria-invalid"), Some("true"));
    assert_eq!(drawn.words(".mistake"), "there is no server S7");
    assert_eq!(drawn.words("textarea"), "S7 <b>leader</b>");
    assert!(!drawn.has("button[aria-pressed=true]"));
}

/// The field after clicks on entries, each by server and place.
fn drawn_by(clicks: &[(usize, usize)]) -> String {
    let click = |until: String, &(server, nth): &(usize, usize)| {
        clicked(&until, ServerId::new(server).expect("there is one"), nth)
    };
    clicks.iter().fold(String::new(), click)
}

#[test]
fn logs_that_are_drawn_are_conditions() {
    assert_eq!(drawn_by(&[(1, 0), (1, 1), (1, 1), (2, 0)]), "S1 terms 1 2 and S2 terms 1");
    // An entry that is raised takes those behind it along: terms never go down in a log.
    assert_eq!(drawn_by(&[(1, 0), (1, 1), (1, 0)]), "S1 terms 2 2");
    // After the highest term an entry is gone, with all behind it, and a log without any may be any.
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
    assert_eq!(drawn.all_words(".drawing th"), ["S1", "S2", "S3"]);
    assert_eq!(drawn.all_words(".drawing tr:first-child button"), ["1", "3", "", ""]);
    assert_eq!(name(drawn.all(".drawing button")[1]), "S1, entry 2: term 3");
    assert_eq!(name(drawn.all(".drawing button")[4]), "S2, entry 1: none");
}

/// A schedule that was found is a run like every other.
#[test]
fn what_is_found_is_played_on_the_page_and_has_a_link() {
    let goal = SearchGoal::read("overwritten-entry", 3).expect("it is a preset");
    let model = Model::for_goal(&goal, BrokenRules::default(), 3);
    let mut search = Search::until(goal, model).expect("the model is sound");
    let Some(Outcome::Found(found)) = search.advance(u64::MAX) else { panic!("it can happen") };
    let mut session = does(fresh(5), [Action::play_script(&found.script)]);
    while session.program().is_some_and(|program| program.next_line().is_some()) {
        session = does(session, [ClockAction::Step]);
    }
    let fragment = share::link::to_fragment(&session.saved()).expect("it is short");
    let opened = share::link::from_fragment(&fragment).expect("a link opens");
    let opened = AppState::opened(&opened).expect("it was played before");
    assert_eq!(opened.cluster(), session.cluster());
    let first = opened.cluster().nodes()[0].persistent();
    assert_eq!(first.log.last(), EntryId { index: 1, term: 2 });
}

#[test]
fn a_script_tells_its_place_and_its_next_line() {
    let mut program = Program::new("cluster 3\nhold\ntimeout S1").expect("this is a script");
    program.set_the_stage().expect("it can be set");
    let drawn = draw::part(&fresh(5), html! { <ScriptBar {program} /> });
    assert_eq!(drawn.words(".script-place"), "Line 2 of 3");
    assert_eq!(drawn.words(".script-next"), "next: timeout S1");
    assert_eq!(drawn.reason("Leave the script"), None);
}

#[test]
fn what_strangers_write_into_a_script_stays_text() {
    let program = Program::new("request \"<b>x</b>\"").expect("this is a script");
    let drawn = draw::part(&fresh(5), html! { <ScriptBar {program} /> });
    assert_eq!(drawn.all("b").len(), 0);
    assert_eq!(drawn.words(".script-line"), "request \"<b>x</b>\"");
}
