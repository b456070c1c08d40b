//! Examples of opening a talk from a script, a file and a link.

use app_state::{Action, AppState, LessonAction, Notice, Panel, RunAction, TravelAction};
use cluster::Settings;
use cluster::history::MAX_BRANCHES;
use share::{MAX_NOTE_CHARS, MAX_SCENES, Saved, SavedBookmark, file, talk_to_script};

use super::{EXAMPLE, linked, names, opened_script, press, reloaded, saved_file};
use crate::state::page::TestApp;

#[test]
fn a_script_replaces_the_talk_and_opens_at_its_first_scene() {
    let mut app = opened_script(EXAMPLE);
    assert_eq!((app.0.talk().current, app.0.position()), (Some(0), 0));
    assert!(app.0.timeline().program().is_none(), "the projector shows no line in advance");
    app.apply(TravelAction::Scene(3));
    let (before, number) = (app.0.talk().clone(), app.0.talk_number());
    app.apply(Action::play_script("bookmark \"Elect a leader\"\nbookmark \"New\""));
    assert_eq!(
        (names(&app.0), app.0.ui().panel()),
        (vec!["Elect a leader", "New"], Some(Panel::Talk))
    );
    assert_ne!(app.0.talk_number(), number, "it is no edit of the old talk");
    app.apply(TravelAction::Undo);
    assert_eq!((app.0.talk(), app.0.talk_number()), (&before, number));
}

#[test]
fn a_script_with_an_error_changes_nothing() {
    let before = opened_script(EXAMPLE).0;
    let too_many = "bookmark \"x\"\n".repeat(MAX_SCENES + 1);
    let long_note = format!("bookmark \"x\"\nnote \"{}\"", "长".repeat(MAX_NOTE_CHARS + 1));
    let failing = "bookmark \"x\"\ncrash S1\ncrash S1";
    for (script, line) in
        [(failing, 3), (&too_many, 101), (&long_note, 2), ("note \"a\"\nbookmark \"b\"", 1)]
    {
        let after = before.clone().after(Action::play_script(script));
        assert!(matches!(after.ui().notice(), Some(Notice::Script(error)) if error.line == line));
        assert_eq!((after.timeline(), after.talk()), (before.timeline(), before.talk()));
    }
}

#[test]
fn a_copied_script_says_everything_about_each_scene() {
    let script = r#"cluster 3
seed 1

bookmark "Say ""hi"" to C:\" logs roles wide step
note "One # two"
note ""
note """Three"""
step 4

bookmark "Terms" lesson terms
step 2

bookmark "Continued"
crash S1
bookmark end
cluster 5
seed 1

bookmark "Another cluster"

bookmark "Why" diagram without vote-once
"#;
    let app = opened_script(script);
    let first = &app.0.talk().scenes[0];
    assert_eq!((&*first.name, &*first.note), (r#"Say "hi" to C:\"#, "One # two\n\n\"Three\""));
    assert_eq!(talk_to_script(app.0.talk()).as_deref(), Ok(script));
}

#[test]
fn setup_lines_after_a_bookmark_belong_to_its_take_unless_they_start_a_cluster() {
    let app = opened_script(
        "bookmark \"a\"\nseed 7\nstep 3\nbookmark \"b\"\ncluster 3\nstep 2\nbookmark \"c\"",
    );
    let takes = app.0.talk().scenes.iter().filter_map(|scene| scene.take());
    let takes: Vec<_> = takes
        .map(|take| (take.run.settings.servers, take.start.position, take.end.position))
        .collect();
    assert_eq!(takes, [(5, 0, 3), (5, 3, 3), (3, 2, 2)]);
}

#[test]
fn a_file_and_a_link_open_at_their_moment_with_the_list_of_scenes() {
    let mut app = opened_script(EXAMPLE);
    app.apply(TravelAction::Scene(7));
    press(&mut app, LessonAction::Forward);
    let from_file = opened_script("bookmark \"other\"").0.after(Action::open(saved_file(&app.0)));
    assert_eq!(from_file.talk(), app.0.talk());
    for copy in [from_file, linked(&app.0)] {
        assert_eq!((copy.cluster(), copy.forward()), (app.0.cluster(), app.0.forward()));
        assert_eq!((names(&copy), copy.ui().panel()), (names(&app.0), Some(Panel::Talk)));
    }
}

#[test]
fn no_other_run_displaces_a_scene() {
    let mut app = opened_script(EXAMPLE);
    let talk = app.0.talk().clone();
    app.apply(Action::open(saved_file(&TestApp::with_leader(3).0.0)));
    app.apply(Action::play_script("cluster 3\nuntil leader"));
    for _ in 0..2 * MAX_BRANCHES {
        app.apply(RunAction::NewCluster(Settings::default()));
    }
    assert_eq!(reloaded(&app.0).talk(), &talk);
    app.apply(TravelAction::Scene(2));
    assert_eq!(app.cluster().leader().map(|leader| leader.number()), Some(1));
}

/// Release 0.2 added the bookmarks of each file to those that were open.
#[test]
fn a_talk_that_was_merged_beyond_the_limit_opens_whole_and_can_be_saved() {
    let run = TestApp::with_leader(3).0.0.saved();
    let bookmarks = vec![SavedBookmark { name: "x".into(), ..SavedBookmark::default() }; 70];
    let branch = Saved { bookmarks, ..run };
    let json = file::to_json(&Saved { other_branches: vec![branch.clone()], ..branch });
    let opened = file::open(json.expect("it fits").as_bytes()).expect("the file opens");
    let state = AppState::opened(&opened).expect("the run replays");
    assert_eq!(state.talk().scenes.len(), 140);
    for copy in [reloaded(&state), linked(&state)] {
        assert_eq!(copy.talk(), state.talk());
    }
}

#[test]
fn bookmarks_with_impossible_times_do_not_hold_up_the_keys() {
    let json = r#"{"format": "raft-workshop-run", "version": 1, "settings": {}, "acts": [], "events": 30,
        "bookmarks": [{"event": 5, "at_us": 0, "name": "a"}, {"event": 9, "at_us": 9000000, "name": "b"}]}"#;
    let opened = file::open(json.as_bytes()).expect("the file opens");
    let mut app = TestApp(AppState::opened(&opened).expect("the run replays"));
    app.apply(TravelAction::NextScene);
    for (key, frames) in [
        (LessonAction::Forward, [(0, 9), (1, 9), (1, 30)]),
        (LessonAction::Backward, [(1, 9), (0, 9), (0, 5)]),
    ] {
        for (scene, position) in frames {
            press(&mut app, key.clone());
            assert_eq!((app.0.talk().current, app.0.position()), (Some(scene), position));
        }
    }
}
