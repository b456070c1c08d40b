//! Tests of a prepared talk: bookmarks that survive improvising, a reload, a file, a link and a script.

use app_state::keys::{Effect, KeyPress, Screen};
use app_state::{
    Action, AppState, BookmarkAction, BranchAction, ClockAction, ClusterAction, Notice, Panel,
    RunAction, TravelAction, UiAction,
};
use cluster::history::MAX_BRANCHES;
use cluster::{Cluster, Command, Settings};
use proptest::collection::vec;
use proptest::prelude::*;
use share::{MAX_BOOKMARKS, View, file, link, outcome_checksum, store};
use test_support::cases::cases;
use test_support::s;

use super::page::TestApp;
use super::random::{Choice, action, choices};

const EXAMPLE: &str = include_str!("../../../../examples/talk.raft");

fn names(state: &AppState) -> Vec<String> {
    state.timeline().bookmarks().list().iter().map(|bookmark| bookmark.name.to_string()).collect()
}

fn current(app: &TestApp) -> Option<usize> {
    app.0.timeline().bookmarks().current()
}

fn add(app: &mut TestApp, name: &str) {
    app.apply(BookmarkAction::Add(name.to_owned()));
}

/// Returns what the audience sees.
fn screen(state: &AppState) -> (Cluster, View, bool) {
    (Cluster::clone(state.cluster()), state.ui().view(), state.ui().shows_roles())
}

/// Returns every scene of the talk.
fn scenes(state: &AppState) -> Vec<(Cluster, View, bool)> {
    let scene = |index| screen(&state.clone().after(TravelAction::Bookmark(index)));
    (0..names(state).len()).map(scene).collect()
}

/// Applies random actions, except for those that edit the talk.
fn improvise(app: &mut TestApp, choices: &[Choice]) {
    for choice in choices {
        match action(&app.0, *choice) {
            Action::Bookmark(_) | Action::Travel(TravelAction::Undo | TravelAction::Redo) => {}
            action => app.try_apply(action),
        }
    }
}

/// Prepares a scene after each list of random actions, and then reorders the scenes.
fn prepare(rehearsal: &[Vec<Choice>], swaps: &[usize]) -> (TestApp, Vec<(Cluster, View, bool)>) {
    let (mut app, _) = TestApp::with_leader(5);
    let mut rehearsed = Vec::new();
    for (number, choices) in rehearsal.iter().enumerate() {
        improvise(&mut app, choices);
        app.try_apply(UiAction::ToggleView(View::ALL[choices.len() % 3]));
        if choices.len() % 2 == 1 {
            app.try_apply(UiAction::ToggleRoles);
        }
        app.try_apply(ClockAction::SetPlaying(false));
        if app.0.bookmark_on_screen().is_none() && app.0.playback().animation().is_none() {
            app.try_apply(BookmarkAction::Add(format!("scene \"{number}\"")));
            rehearsed.push(screen(&app.0));
        }
    }
    for index in swaps.iter().filter(|index| **index + 1 < rehearsed.len()).collect::<Vec<_>>() {
        app.try_apply(BookmarkAction::MoveDown(*index));
        rehearsed.swap(*index, index + 1);
    }
    (app, rehearsed)
}

fn reloaded(state: &AppState) -> AppState {
    let text = state.stored().to_text(Some(state.history())).expect("the session fits").text;
    let opened = store::open(&text).expect("the session is intact");
    AppState::restored(&opened.stored).expect("the session replays").0
}

fn saved_file(state: &AppState) -> share::Opened {
    let json = file::to_json(&state.shareable()).expect("the talk fits in a file");
    file::open(json.as_bytes()).expect("the file opens")
}

proptest! {
    #![proptest_config(cases(40))]

    #[test]
    fn one_key_leads_from_any_improvisation_to_the_next_scene(
        rehearsal in vec(choices(25), 1..7),
        swaps in vec(0..6_usize, 0..4),
        detours in vec(choices(25), 7),
    ) {
        let (mut app, rehearsed) = prepare(&rehearsal, &swaps);
        app.try_apply(TravelAction::Bookmark(0));
        for detour in &detours {
            let scene = current(&app).unwrap_or_default();
            improvise(&mut app, detour);
            // Only a replay of the rehearsed run can move the talk on.
            let Some(next) = app.0.timeline().bookmarks().next() else { break };
            prop_assert!(next > scene);
            let improvised = app.0.history().branch().clone();
            let is_empty = app.0.history().is_detached();
            app.apply(TravelAction::NextBookmark);
            prop_assert_eq!(&screen(&app.0), &rehearsed[next]);
            prop_assert!(!app.0.is_playing() && app.0.playback().prompt().is_none());
            prop_assert!(is_empty || app.0.history().get(improvised.id()).is_some());
        }
        prop_assert_eq!(scenes(&app.0), rehearsed);
    }

    #[test]
    fn a_reload_a_file_and_a_link_keep_the_whole_talk(
        rehearsal in vec(choices(25), 1..7),
        swaps in vec(0..6_usize, 0..4),
        detour in choices(25),
    ) {
        let (mut app, rehearsed) = prepare(&rehearsal, &swaps);
        app.try_apply(TravelAction::Bookmark(0));
        improvise(&mut app, &detour);
        let fragment = link::to_fragment(&app.0.linkable()).expect("the talk fits in a link");
        let linked = link::open(&fragment).expect("the link opens");
        prop_assert_eq!(&linked.warning, &None);
        let copies = [
            reloaded(&app.0),
            AppState::opened(&linked).expect("the link replays"),
            TestApp::new(3).0.after(Action::open(saved_file(&app.0))),
            // The talk is listed once if it is opened in the tab that it came from.
            app.0.clone().after(Action::open(saved_file(&app.0))),
        ];
        prop_assert_eq!(copies[0].timeline().bookmarks().current(), current(&app));
        for copy in copies {
            prop_assert_eq!(names(&copy), names(&app.0));
            prop_assert_eq!(&scenes(&copy), &rehearsed);
        }
    }

    #[test]
    fn a_copied_script_has_every_scene(
        rehearsal in vec(choices(25), 1..7),
        swaps in vec(0..6_usize, 0..4),
    ) {
        let (app, rehearsed) = prepare(&rehearsal, &swaps);
        let script = share::to_script_with_bookmarks(&app.0.shareable()).expect("it has a script");
        let pasted = TestApp::new(3).0.after(Action::play_script(&script));
        let expected: Vec<_> = names(&app.0).iter().map(|name| name.replace('"', "'")).collect();
        prop_assert_eq!(names(&pasted), expected, "{}", script);
        // A script has no line for idle time that passed before the clock was stopped.
        let picture = |(cluster, view, shows_roles): &(Cluster, View, bool)| {
            (cluster.nodes().to_vec(), cluster.network().envelopes().to_vec(), *view, *shows_roles)
        };
        let pictures = |scenes: &[_]| scenes.iter().map(picture).collect::<Vec<_>>();
        prop_assert_eq!(pictures(&scenes(&pasted)), pictures(&rehearsed), "{}", script);
    }
}

fn example() -> TestApp {
    let mut app = TestApp::new(3);
    app.apply(Action::play_script(EXAMPLE));
    app
}

/// Plays until the clock stops by itself, in frames of this virtual length.
fn play(app: &mut TestApp, frame_us: u64) {
    app.apply(ClockAction::PlayPause);
    for _ in 0..10_000 {
        if !app.0.is_playing() {
            return;
        }
        match app.0.playback().animation().map(|animation| animation.number) {
            Some(number) => app.apply(ClockAction::FinishStep(number)),
            None => app.advance_clock(frame_us),
        }
    }
    panic!("the clock does not stop");
}

#[test]
fn a_dropped_talk_lists_its_scenes_and_shows_the_first() {
    let mut app = example();
    assert_eq!(
        names(&app.0).len(),
        EXAMPLE.lines().filter(|line| line.starts_with("bookmark")).count()
    );
    assert_eq!((current(&app), app.0.position()), (Some(0), 0));
    assert_eq!(app.0.ui().panel(), Some(Panel::Bookmarks));
    assert!(app.0.timeline().program().is_none(), "the projector shows no line in advance");

    let edited = EXAMPLE.replace("run 40ms", "run 41ms");
    let before = (names(&app.0), scenes(&app.0));
    app.apply(Action::play_script(&edited));
    assert_eq!(names(&app.0), before.0);
    assert_ne!(scenes(&app.0), before.1);
    app.apply(TravelAction::Undo);
    assert_eq!(scenes(&app.0), before.1);
}

#[test]
fn a_talk_with_an_error_changes_nothing() {
    let before = example().0;
    let too_many = "bookmark \"x\"\n".repeat(MAX_BOOKMARKS + 1);
    for script in ["bookmark \"x\"\ncrash S1\ncrash S1", &too_many] {
        let after = before.clone().after(Action::play_script(script));
        assert!(after.ui().notice().is_some());
        assert_eq!(after.timeline(), before.timeline());
    }
}

#[test]
fn play_pauses_at_each_bookmark_however_long_a_frame_is() {
    for frame_us in [700, 16_000, 3_000_000] {
        let mut app = example();
        for (index, scene) in scenes(&app.0).into_iter().enumerate().skip(1) {
            play(&mut app, frame_us);
            assert_eq!((current(&app), screen(&app.0)), (Some(index), scene), "{frame_us}");
        }
    }
}

#[test]
fn a_command_in_any_scene_leaves_the_prepared_run_as_it_was() {
    let mut app = example();
    app.apply(TravelAction::Seek(u64::MAX));
    add(&mut app, "The end");
    let (talk, count) = (app.0.history().branch().clone(), names(&app.0).len());
    app.apply(TravelAction::Bookmark(0));
    for index in 1..=count {
        app.apply(ClusterAction::Execute(Command::Cut(s(1), s(2))));
        (0..30).for_each(|_| app.try_apply(ClockAction::Step));
        app.try_apply(TravelAction::Rewind);
        app.try_apply(TravelAction::Back);
        assert_eq!(current(&app), Some(index - 1));
        app.try_apply(TravelAction::NextBookmark);
    }
    assert_eq!(app.0.ui().notice(), Some(&Notice::NoLaterBookmark));
    let prepared = app.0.history().get(talk.id()).expect("the branch exists");
    assert_eq!(prepared.commands(), talk.commands());
    assert_eq!(app.0.history().branches().len(), 2 + count);
}

#[test]
fn stepping_across_a_bookmark_and_back_changes_the_scene_both_ways() {
    let mut app = example();
    app.apply(TravelAction::Bookmark(1));
    app.step_until(|app| current(app) == Some(2));
    app.apply(TravelAction::Back);
    app.apply(TravelAction::Back);
    assert_eq!(current(&app), Some(1));
}

#[test]
fn the_previous_key_first_returns_to_the_start_of_the_scene() {
    let mut app = example();
    let all = scenes(&app.0);
    app.apply(TravelAction::Bookmark(1));
    app.apply(RunAction::NewCluster(Settings::default()));
    assert_eq!(app.0.timeline().shown_bookmark(), None, "the projector names no scene");
    for index in [1, 0] {
        app.apply(TravelAction::PreviousBookmark);
        assert_eq!(screen(&app.0), all[index]);
    }
    app.assert_rejected(TravelAction::PreviousBookmark, Notice::NoEarlierBookmark);
}

#[test]
fn a_scene_continues_with_the_rehearsed_letter_and_without_random_faults() {
    let mut app = example();
    app.apply(TravelAction::Bookmark(2));
    app.apply(ClusterAction::Request(None));
    app.apply(ClockAction::InjectFaults(Some(100)));
    app.apply(TravelAction::PreviousBookmark);
    assert_eq!((app.0.ui().next_letter().as_str(), app.0.playback().fault_percent()), ("b", None));
}

#[test]
fn a_scene_that_is_added_later_follows_the_last_one() {
    let (mut app, _) = TestApp::with_leader(5);
    add(&mut app, "first");
    app.apply(TravelAction::Bookmark(0));
    app.apply(ClusterAction::CrashLeader);
    app.step_until(|app| app.cluster().leader().is_some());
    add(&mut app, "second");
    let second = outcome_checksum(app.cluster());
    app.apply(TravelAction::Bookmark(0));
    play(&mut app, 16_000);
    assert_eq!((current(&app), outcome_checksum(app.cluster())), (Some(1), second));
}

#[test]
fn a_file_that_was_saved_at_the_last_scene_starts_over() {
    let mut app = example();
    for (saved_at, next) in [(2, 3), (names(&app.0).len() - 1, 0)] {
        app.apply(TravelAction::Bookmark(saved_at));
        let opened = AppState::opened(&saved_file(&app.0)).expect("the file replays");
        assert_eq!(opened.timeline().bookmarks().next(), Some(next));
    }
}

#[test]
fn a_branch_with_bookmarks_is_neither_deleted_nor_evicted() {
    let mut app = example();
    let (talk, all) = (app.0.history().branch().id(), scenes(&app.0));
    for _ in 0..2 * MAX_BRANCHES {
        app.apply(RunAction::NewCluster(Settings::default()));
        app.apply(BranchAction::Rename(app.0.history().branch().id(), "named".to_owned()));
    }
    app.apply(BranchAction::Delete(talk));
    assert_eq!(scenes(&app.0), all);
}

#[test]
fn bookmarks_from_someone_else_are_added_to_ones_own() {
    let (mut other, _) = TestApp::with_leader(3);
    other.apply(RunAction::NewCluster(Settings { seed: 99, ..Settings::default() }));
    add(&mut other, "1");
    let (mut app, _) = TestApp::with_leader(5);
    add(&mut app, "1");
    app.apply(Action::open(saved_file(&other.0)));
    assert_eq!(names(&app.0), ["1", "1"]);
}

#[test]
fn the_copies_that_release_0_1_gave_to_forks_are_listed_once() {
    let (mut app, _) = TestApp::with_leader(5);
    add(&mut app, "leader");
    app.apply(ClusterAction::CrashLeader);
    app.apply(TravelAction::Back);
    app.apply(ClusterAction::Request(None));
    let mut stored = app.0.stored();
    stored.branches[1].bookmarks = stored.branches[0].bookmarks.clone();
    assert_eq!(names(&AppState::restored(&stored).expect("it replays").0), ["leader"]);
}

#[test]
fn a_typed_line_sets_a_bookmark() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(Action::play_lines("pause S1\nbookmark \"paused\" logs\nresume S1"));
    app.apply(TravelAction::PreviousBookmark);
    assert!(app.cluster().node(s(1)).is_some_and(|node| node.is_paused()));
    assert_eq!(app.0.ui().view(), View::Logs);
}

#[test]
fn the_end_key_reaches_the_next_scene_from_every_screen() {
    let end = KeyPress { key: "End".to_owned(), ..KeyPress::default() };
    let next = Action::from(TravelAction::NextBookmark);
    let state = example().0;
    assert_eq!(state.route_key(&end, Screen::Page), Some(Effect::Dispatch(next.clone())));
    assert_eq!(state.route_key(&end, Screen::Blank), Some(Effect::Unblank(next.clone())));
    let covered = state.after(UiAction::Open(Panel::Lessons));
    assert_eq!(covered.route_key(&end, Screen::Projected), Some(Effect::Uncover(next)));
    assert_eq!(TestApp::new(5).0.route_key(&end, Screen::Projected), None, "it scrolls instead");
}

#[test]
fn the_bookmark_key_leads_to_the_name_field_even_if_the_list_is_open() {
    let mut app = example();
    assert_eq!((app.0.ui().panel(), app.0.ui().name_requests()), (Some(Panel::Bookmarks), 0));
    let press = KeyPress { key: "b".to_owned(), ..KeyPress::default() };
    for requests in 1..3 {
        let Some(Effect::Dispatch(action)) = app.0.route_key(&press, Screen::Page) else {
            panic!("the key has no action");
        };
        app.apply(action);
        assert_eq!(app.0.ui().panel(), Some(Panel::Bookmarks));
        assert_eq!(app.0.ui().name_requests(), requests);
    }
}

#[test]
fn a_bookmark_out_of_turn_only_ends_the_scene() {
    let mut app = example();
    let logs = scenes(&app.0).iter().position(|(_, view, _)| *view == View::Logs);
    let logs = logs.expect("a scene shows the logs");
    app.apply(BookmarkAction::MoveDown(logs));
    app.apply(TravelAction::Bookmark(logs - 1));
    play(&mut app, 16_000);
    assert_eq!(**app.0.cluster(), scenes(&app.0)[logs + 1].0);
    assert_eq!((current(&app), app.0.ui().view()), (Some(logs - 1), View::Cluster));
}

#[test]
fn either_key_begins_a_talk_that_starts_over() {
    let mut app = example();
    app.apply(TravelAction::Bookmark(names(&app.0).len() - 1));
    let opened = AppState::opened(&saved_file(&app.0)).expect("the file replays");
    for key in [TravelAction::PreviousBookmark, TravelAction::NextBookmark] {
        assert_eq!(screen(&opened.clone().after(key)), scenes(&app.0)[0]);
    }
}
