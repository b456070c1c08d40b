//! Tests that every change to the simulation, its history branches or their names can be undone and
//! redone with one key press.

use std::rc::Rc;

use app_state::{
    Action, BranchAction, ClockAction, ClusterAction, LessonAction, Notice, Preset, RunAction,
    TalkAction, TravelAction, UiAction, UndoLabel,
};
use cluster::{Command, Settings};
use lesson::Lesson;
use raft::BreakableRule;
use share::View;
use test_support::{s, servers};

use super::lesson::{TEXT, has_next_step};
use super::page::TestApp;

/// Describes the user's work: the branches with their names, the talk, the script, the lesson and the
/// inputs.
fn user_work(app: &TestApp) -> String {
    let state = &app.0;
    let branches = state.history().branches().into_iter();
    let branches: Vec<_> = branches
        .map(|branch| (branch.id(), branch.name().map(str::to_owned), branch.len()))
        .collect();
    let talk = state.talk();
    let reading = state.lessons().reading().map(|it| {
        (it.lesson().slug.clone(), it.page(), it.steps(), it.is_closed(), has_next_step(state))
    });
    let program = state.timeline().program().map(|program| program.progress());
    let chosen = (
        state.ui().view(),
        state.seats().taken(),
        state.ui().sides(),
        state.ui().proposed_members(state.cluster()),
    );
    let typed = (state.ui().typed_value(), state.ui().next_letter());
    format!("{talk:?} {branches:?} {reading:?} {program:?} {chosen:?} {typed:?}")
}

/// Like `user_work`, but adds the cluster and the position. It omits the branches, because undo
/// keeps the branches that an action created.
fn run_state(app: &TestApp) -> (String, u64) {
    let user_work = user_work(app);
    let after_branches = user_work.rsplit_once("] ").map_or(user_work.as_str(), |(_, rest)| rest);
    (format!("{after_branches} {:?}", app.cluster()), app.0.position())
}

/// Asserts that one undo reverts the action and one redo repeats it, twice over.
#[track_caller]
fn assert_undoable(app: &mut TestApp, action: impl Into<Action>) {
    let action = action.into();
    let before = (user_work(app), run_state(app));
    app.apply(action.clone());
    let after = (user_work(app), run_state(app));
    assert_ne!(after, before, "{action:?} changes something");
    for _ in 0..2 {
        app.apply(TravelAction::Undo);
        assert_eq!(run_state(app), before.1, "{action:?} is undone");
        app.apply(TravelAction::Redo);
        assert_eq!(run_state(app), after.1, "{action:?} is redone");
        assert_eq!(user_work(app), after.0, "{action:?} is redone");
    }
}

/// Like `assert_undoable`, for an action that changes a name. Also lets the run continue and
/// asserts that undoing the action afterwards leaves the run where it is.
#[track_caller]
fn assert_undoable_later(app: &mut TestApp, action: impl Into<Action>) {
    let action = action.into();
    assert_undoable(app, action.clone());
    app.apply(TravelAction::Undo);
    let before = user_work(app);
    app.apply(TravelAction::Redo);
    if !app.0.is_playing() {
        app.apply(ClockAction::PlayPause);
    }
    app.advance_clock(100_000);
    let (cluster, position) = (app.cluster().clone(), app.0.position());
    app.apply(TravelAction::Undo);
    assert_eq!((app.cluster(), app.0.position()), (&cluster, position), "the cluster is unchanged");
    assert!(app.0.is_playing(), "the clock keeps running");
    let names = |user_work: &str| user_work.matches("name: \"").count();
    assert_eq!(names(&user_work(app)), names(&before), "{action:?}");
}

fn lesson(slug: &str) -> Rc<Lesson> {
    let text = TEXT.replace("title: T\n", "title: Terms\n");
    Rc::new(lesson::read(slug, &text).expect("the lesson is valid"))
}

#[test]
fn cluster_commands_can_be_undone() {
    let (mut app, leader) = TestApp::with_leader(5);
    for action in [
        Action::Cluster(ClusterAction::Request(None)),
        Action::Cluster(ClusterAction::SplitPreset(Preset::Halves)),
        Action::Cluster(ClusterAction::Execute(Command::Heal)),
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Cluster(ClusterAction::Execute(Command::Restart(leader))),
        Action::Cluster(ClusterAction::ToggleRule(BreakableRule::VoteOnce)),
        Action::Cluster(ClusterAction::RestoreAllRules),
        Action::Clock(ClockAction::ToggleHold),
    ] {
        assert_undoable(&mut app, action);
    }
}

#[test]
fn an_edit_of_the_talk_can_be_undone() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(Action::play_lines("bookmark \"a\"\nbookmark \"b\""));
    assert_undoable_later(&mut app, TalkAction::Rename(0, "first".to_owned()));
    assert_undoable_later(&mut app, TalkAction::MoveDown(0));
    assert_undoable_later(&mut app, TalkAction::Delete(0));
}

/// Giving a branch or a scene the name that it already has adds no undo entry.
#[test]
fn an_unchanged_name_adds_no_undo_entry() {
    let (mut app, _) = TestApp::with_leader(5);
    let current = app.0.history().branch().id();
    app.apply(Action::play_lines("bookmark \"a leader\""));
    app.apply(BranchAction::Rename(current, "mine".to_owned()));
    app.apply(TalkAction::Rename(0, " a leader ".to_owned()));
    app.apply(BranchAction::Rename(current, "mine".to_owned()));
    app.apply(TalkAction::Delete(1));
    app.apply(TravelAction::Undo);
    app.apply(TravelAction::Undo);
    assert_eq!((app.0.history().branch().name(), app.0.can_undo_redo()), (None, (false, true)));
}

#[test]
fn renaming_a_branch_can_be_undone() {
    let (mut app, _) = TestApp::with_leader(5);
    let current = app.0.history().branch().id();
    assert_undoable(&mut app, Action::Branch(BranchAction::Rename(current, "mine".to_owned())));
    assert_undoable(&mut app, Action::Branch(BranchAction::Rename(current, "yours".to_owned())));
    assert_undoable(&mut app, Action::Branch(BranchAction::Rename(current, String::new())));
}

#[test]
fn a_deleted_branch_is_restored_with_its_name() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    let old = app.0.history().branch().id();
    app.apply(BranchAction::Rename(old, "crash".to_owned()));
    app.apply(RunAction::NewCluster(Settings::default()));
    let before = user_work(&app);
    assert_undoable(&mut app, Action::Branch(BranchAction::Delete(old)));
    app.apply(TravelAction::Undo);
    assert_eq!(user_work(&app), before);
    app.apply(BranchAction::SwitchTo(old));
    assert_eq!(app.0.history().branch().name(), Some("crash"));
}

/// Undo also restores the inputs that were prepared for the old cluster.
#[test]
fn a_new_cluster_can_be_undone() {
    let (mut app, _) = TestApp::with_leader(5);
    for action in [
        Action::Cluster(ClusterAction::Request(None)),
        Action::Ui(UiAction::NextSide(s(2))),
        Action::Ui(UiAction::ToggleMember(s(4))),
        Action::Ui(UiAction::SetRequestValue("typed".to_owned())),
    ] {
        app.apply(action);
    }
    assert_undoable(
        &mut app,
        Action::from(RunAction::NewCluster(Settings { servers: 3, ..Settings::default() })),
    );
}

#[test]
fn opening_a_run_or_script_can_be_undone() {
    let (mut other, _) = TestApp::with_leader(3);
    other.apply(UiAction::ToggleView(View::Diagram));
    other.apply(Action::play_lines("bookmark \"there\""));
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(UiAction::SetRequestValue("typed".to_owned()));
    assert_undoable(&mut app, Action::from(RunAction::Open(Rc::new(other.0.saved()))));
    app.apply(TravelAction::Undo);
    let script = "cluster 3\nseed 1\nhold\ntimeout S1\n";
    assert_undoable(&mut app, Action::play_script(script));
    app.apply(ClockAction::Step);
    assert_undoable(&mut app, Action::from(RunAction::LeaveScript));
    assert_undoable(&mut app, Action::from(RunAction::Open(Rc::new(other.0.saved()))));
}

/// The restored state replaces the current one entirely.
#[test]
fn restoring_a_saved_state_can_be_undone() {
    let (mut other, _) = TestApp::with_leader(3);
    other.apply(BranchAction::Rename(other.0.history().branch().id(), "last week".to_owned()));
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    let crashed = run_state(&app);
    app.apply(Action::play_lines("bookmark \"the crash\""));
    assert_undoable(&mut app, Action::from(RunAction::Restore(Rc::new(other.0))));
    app.apply(TravelAction::Undo);
    app.apply(TravelAction::Undo);
    assert_eq!(run_state(&app), crashed, "earlier changes can still be undone");
    app.apply(TravelAction::Redo);
    app.apply(TravelAction::Redo);
    assert_eq!(app.0.history().branch().name(), Some("last week"));
}

/// Opening a lesson at any page is a single undo entry, and undoing it restores the previous
/// lesson.
#[test]
fn opening_a_lesson_can_be_undone() {
    let (mut app, _) = TestApp::with_leader(5);
    assert_undoable(&mut app, Action::Lesson(LessonAction::Open(lesson("terms"), 1)));
    app.apply(LessonAction::Forward);
    assert_undoable(&mut app, Action::Lesson(LessonAction::Open(lesson("votes"), 2)));
    app.apply(LessonAction::Forward);
    assert_undoable(&mut app, Action::Lesson(LessonAction::Open(lesson("votes"), 0)));
}

#[test]
fn lesson_steps_can_be_undone_and_redone() {
    let mut app = TestApp(TestApp::new(5).0.after(LessonAction::Open(lesson("terms"), 0)));
    let mut seen = vec![run_state(&app)];
    while has_next_step(&app.0) {
        app.apply(LessonAction::Forward);
        seen.push(run_state(&app));
    }
    assert!(seen.len() > 4);
    for back in [
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Back),
        Action::Lesson(LessonAction::Backward),
    ] {
        for state in seen.iter().rev().skip(1) {
            app.apply(back.clone());
            assert_eq!(&run_state(&app), state);
        }
        for state in &seen[1..] {
            app.apply(TravelAction::Redo);
            assert_eq!(&run_state(&app), state);
        }
        app.assert_rejected(TravelAction::Redo, Notice::NothingToRedo);
    }
}

/// A command that a lesson asks for is also a lesson step, and one undo reverts both.
#[test]
fn a_lesson_task_can_be_undone() {
    let mut app = TestApp(TestApp::new(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    app.apply(LessonAction::Forward);
    assert_undoable(&mut app, Action::Cluster(ClusterAction::Execute(Command::Crash(s(1)))));
    for _ in 0..3 {
        app.apply(TravelAction::Undo);
    }
    assert_eq!(app.0.lessons().reading(), None, "then the lesson itself is undone");
}

#[test]
fn leaving_a_lesson_can_be_undone() {
    let mut app = TestApp(TestApp::new(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    assert_undoable(&mut app, Action::Lesson(LessonAction::Leave));
    app.apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert_undoable(&mut app, Action::Lesson(LessonAction::Return));
}

/// Undo does not switch the lesson back to an earlier language.
#[test]
fn undo_keeps_the_current_language() {
    let mut app = TestApp(TestApp::new(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    app.apply(LessonAction::Forward);
    let translated = Lesson { title: "Термы".to_owned(), ..Lesson::clone(&lesson("terms")) };
    app.apply(LessonAction::Translate(Rc::new(translated)));
    app.apply(TravelAction::Undo);
    assert_eq!(app.0.lessons().reading().map(|it| it.lesson().title.as_str()), Some("Термы"));
    app.apply(TravelAction::Redo);
    assert_eq!(app.0.lessons().reading().map(|it| it.lesson().title.as_str()), Some("Термы"));
}

#[test]
fn switching_branches_can_be_undone() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    let old = app.0.history().branch().id();
    app.apply(TravelAction::Back);
    app.apply(ClusterAction::Request(None));
    assert_undoable(&mut app, Action::Branch(BranchAction::SwitchTo(old)));
}

/// Undoing a command in the past restores the branch with all its later steps.
#[test]
fn undoing_a_command_in_the_past_restores_its_branch() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    let (current, end) = (app.0.history().branch().id(), app.0.position());
    for action in [
        Action::from(RunAction::NewCluster(Settings::default())),
        Action::Cluster(ClusterAction::Execute(Command::Pause(s(1)))),
        Action::Clock(ClockAction::ToggleHold),
    ] {
        app.apply(TravelAction::Seek(end - 3));
        assert_undoable(&mut app, action);
        app.apply(TravelAction::Undo);
        let branch = app.0.history().branch();
        assert_eq!((branch.id(), branch.len(), app.0.position()), (current, end, end - 3));
    }
}

/// The clock does not replay an undone command, even if earlier ones are redone.
#[test]
fn an_undone_command_is_not_replayed() {
    let (mut app, leader) = TestApp::with_leader(5);
    app.apply(ClusterAction::Request(None));
    app.apply(ClusterAction::CrashLeader);
    for action in [
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Redo),
        Action::Clock(ClockAction::PlayPause),
    ] {
        app.apply(action);
    }
    app.advance_clock(100_000);
    assert!(app.cluster().node(leader).is_some_and(|node| node.is_up()));
}

/// Switching away from a branch with no steps of its own discards it, unless it has a name.
#[test]
fn a_named_branch_is_kept_when_it_is_left() {
    let names = |app: &TestApp| {
        let branches = app.0.history().branches().into_iter();
        let names = branches.map(|branch| branch.name().map(str::to_owned));
        names.collect::<Vec<_>>()
    };
    let on_a_new_branch = || {
        let (mut app, _) = TestApp::with_leader(5);
        let first = app.0.history().branch().id();
        app.apply(ClusterAction::CrashLeader);
        app.apply(TravelAction::Undo);
        (app, first)
    };
    let (mut app, first) = on_a_new_branch();
    app.apply(BranchAction::SwitchTo(first));
    assert_eq!(names(&app).len(), 1);

    let (mut app, first) = on_a_new_branch();
    app.apply(BranchAction::Rename(app.0.history().branch().id(), "calm".to_owned()));
    app.apply(TravelAction::Back);
    app.apply(BranchAction::SwitchTo(first));
    assert_eq!(names(&app), [None, Some("calm".to_owned())]);
}

/// Switching away discards a branch with no steps of its own. Undo must still return to the earlier
/// position that the user was viewing on it.
#[test]
fn undo_returns_to_the_past_of_an_empty_branch() {
    let (mut app, _) = TestApp::with_leader(5);
    let first = app.0.history().branch().id();
    app.apply(ClusterAction::CrashLeader);
    app.apply(TravelAction::Undo);
    app.apply(TravelAction::Seek(app.0.position() - 3));
    assert_undoable(&mut app, Action::Branch(BranchAction::SwitchTo(first)));
}

/// A delivery that is still being animated has not happened yet, but undo still reports it as
/// undone.
#[test]
fn undo_cancels_an_animated_delivery() {
    let mut app = TestApp::held_election();
    app.apply(ClockAction::Animate(true));
    let (envelope, before) = (app.in_flight()[0], app.cluster().clone());
    app.apply(ClusterAction::Deliver(envelope));
    app.apply(TravelAction::Undo);
    let delivery = UndoLabel::Command(Command::Deliver(envelope).into());
    assert_eq!(app.0.ui().notice(), Some(&Notice::Undone(delivery)));
    assert_eq!((app.0.playback().animation(), app.cluster()), (None, &before));
}

/// Undo reverts only the inputs that the undone action changed.
#[test]
fn undo_keeps_later_inputs() {
    let (mut app, _) = TestApp::with_leader(3);
    app.apply(UiAction::SetRequestValue("x".to_owned()));
    app.apply(ClusterAction::Request(None));
    app.apply(UiAction::ToggleView(View::Logs));
    app.apply(UiAction::ToggleMember(s(3)));
    let chosen = (View::Logs, servers(&[1, 2]));
    for (action, typed) in [(TravelAction::Undo, "x"), (TravelAction::Redo, "")] {
        app.apply(action);
        let ui = app.0.ui();
        assert_eq!(ui.typed_value(), typed);
        assert_eq!((ui.view(), ui.proposed_members(app.cluster())), chosen);
    }
}
