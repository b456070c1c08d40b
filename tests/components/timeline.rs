//! The timeline: its slider, markers, jump buttons and bookmarks.

use app_state::{
    Action, AppState, BranchAction, ClockAction, ClusterAction, Panel, TravelAction, UiAction,
};
use cluster::Command;
use test_support::s;

use super::draw::{Drawn, name, page};
use super::states::{does, fresh, many, violated, with_leader};

fn slider<'a>(drawn: &'a Drawn, attribute: &str) -> &'a str {
    drawn.attr("[role=slider]", attribute).unwrap_or_else(|| panic!("no {attribute}"))
}

/// Returns a run in which a leader crashes and another is elected.
fn eventful() -> AppState {
    let (state, leader) = with_leader(5);
    let state =
        does(state, [ClusterAction::Request(None), ClusterAction::Do(Command::Crash(leader))]);
    let mut state = does(state, [ClockAction::Step]);
    while state.cluster().leader().is_none() {
        state = does(state, [ClockAction::Step]);
    }
    state
}

#[test]
fn the_slider_reports_time_term_leader_and_event() {
    let drawn = page(&fresh(5));
    assert_eq!(slider(&drawn, "aria-label"), "Time");
    let value_text = slider(&drawn, "aria-valuetext");
    assert!(value_text.ends_with("term 0, no leader, event 0 of 0"), "{value_text}");

    let (state, leader) = with_leader(5);
    let events = state.place();
    let state = does(state, [TravelAction::Seek(events - 1)]);
    let drawn = page(&state);
    let now = state.cluster().now();
    let value_text = slider(&drawn, "aria-valuetext");
    let expected = format!(
        "{}.{:03} s, term 1, leader {leader}, event {} of {events}",
        now / 1_000_000,
        now / 1_000 % 1_000,
        events - 1,
    );
    assert_eq!(value_text, expected);
    assert_eq!(slider(&drawn, "aria-valuemin"), "0");
    assert_eq!(slider(&drawn, "aria-valuenow"), (now / 1_000).to_string());
    assert_eq!(slider(&drawn, "tabindex"), "0");
}

#[test]
fn markers_are_labelled_buttons_with_one_tab_stop() {
    let drawn = page(&eventful());
    let marks = drawn.all("[role=toolbar] button");
    assert!(marks.len() >= 3, "{}", drawn.html());
    let reached = marks.iter().filter(|mark| mark.attr("tabindex") == Some("0")).count();
    assert_eq!(reached, 1);
    let names: Vec<String> = marks.into_iter().map(name).collect();
    assert!(names.iter().any(|name| name.contains(" was elected in term 1, 0.")), "{names:?}");
    assert!(names.iter().any(|name| name.contains(" crashed, 0.")), "{names:?}");
}

#[test]
fn bands_name_term_and_leader() {
    let state = eventful();
    let state = does(state, [ClockAction::PlayPause, ClockAction::Tick(5_000_000)]);
    let words = page(&state).all_words(".tape-words");
    let leader = state.cluster().leader().expect("there is a leader");
    assert!(words[0].starts_with("term 1"), "{words:?}");
    assert!(words.last().is_some_and(|last| last.contains(&leader.to_string())), "{words:?}");
}

#[test]
fn the_future_is_dimmed() {
    let state = eventful();
    assert!(!page(&state).has(".later"));
    let drawn = page(&does(state, [TravelAction::Seek(1)]));
    assert!(drawn.has(".later"));
    assert_eq!(drawn.reason("Live"), None);
}

#[test]
fn live_is_shown_only_in_the_past() {
    let leads_there = |state: &AppState| {
        page(state).all_words("button:not(.tape-at-end)").contains(&"Live".to_owned())
    };
    let state = eventful();
    assert!(!leads_there(&state));
    assert!(leads_there(&does(state, [TravelAction::Seek(0)])));
}

#[test]
fn messages_are_hidden_during_fast_scrubbing() {
    let racing = does(does(eventful(), [UiAction::Scrub(true)]), [TravelAction::Seek(1)]);
    assert!(!page(&racing).has("[data-note]"));
    assert!(page(&does(racing, [UiAction::Scrub(false)])).has("[data-note]"));
}

#[test]
fn a_jump_without_a_target_is_disabled() {
    let drawn = page(&fresh(3));
    assert_eq!(drawn.reason("Previous election"), Some("No election before this."));
    assert_eq!(drawn.reason("Next election"), Some("No election after this."));
    let state = eventful();
    let drawn = page(&state);
    assert_eq!(drawn.reason("Previous election"), None);
    assert_eq!(drawn.reason("Next election"), Some("No election after this."));
    let drawn = page(&does(state, [TravelAction::Seek(0)]));
    assert_eq!(drawn.reason("Next election"), None);
}

#[test]
fn the_jump_target_can_be_chosen() {
    let drawn = page(&does(fresh(3), [UiAction::SelectServer(s(2))]));
    assert_eq!(name(drawn.one("select.tape-goal")), "What to jump to");
    let options = drawn.all_words("select.tape-goal option");
    assert_eq!(options, ["event of S2", "election", "commit", "violation"]);
}

#[test]
fn the_whole_run_is_shown_at_first() {
    let drawn = page(&fresh(3));
    assert_eq!(drawn.reason("Zoom out"), Some("This is the whole run."));
    assert_eq!(drawn.reason("Whole run"), Some("This is the whole run."));
    assert_eq!(drawn.reason("Zoom in"), None);
    assert_eq!(drawn.reason("Last second"), None);
}

#[test]
fn a_violation_has_a_marker() {
    let drawn = page(&violated());
    let names: Vec<String> = drawn.all(".tape-sign").into_iter().map(name).collect();
    assert!(names.iter().any(|name| name.contains("“one leader a term” fell")), "{names:?}");
}

#[test]
fn bookmarks_are_listed_with_their_names() {
    let open = Action::Ui(UiAction::TogglePanel(Panel::Bookmarks));
    let drawn = page(&does(fresh(3), [open.clone()]));
    assert_eq!(drawn.attr("input[placeholder='1']", "aria-label"), Some("Name of this place"));
    assert!(drawn.words(".panel").contains("No place has a name yet."));

    let (state, _) = with_leader(3);
    let state = does(
        state,
        [
            Action::Branch(BranchAction::Bookmark("leader <b>".to_owned())),
            Action::Travel(TravelAction::Seek(2)),
        ],
    );
    let drawn = page(&does(state, [Action::Branch(BranchAction::Bookmark("1".to_owned())), open]));
    let names: Vec<&str> =
        drawn.all(".bookmark input").iter().filter_map(|it| it.attr("value")).collect();
    assert_eq!(names, ["1", "leader <b>"]);
    drawn.button("Go to “leader <b>”");
    drawn.button("Remove “1”");
    assert!(drawn.has("input[placeholder='1']"), "this place is called so already");
    let flags: Vec<String> = drawn.all(".tape-flag").into_iter().map(name).collect();
    assert!(flags[0].starts_with("Bookmark “1”, 0."), "{flags:?}");
}

#[test]
fn no_two_markers_share_a_position() {
    for state in many() {
        let drawn = page(&state);
        let places: Vec<&str> =
            drawn.all(".tape-sign").iter().filter_map(|it| it.attr("style")).collect();
        let mut unique = places.clone();
        unique.dedup();
        assert_eq!(places, unique);
        assert_eq!(slider(&drawn, "role"), "slider");
    }
}
