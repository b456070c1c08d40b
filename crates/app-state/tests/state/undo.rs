//! Tests that every change to the simulation, its history branches or their names can be undone and
//! redone with one key press.

use std::rc::Rc;

use app_state::{
    Action, BranchAction, ClockAction, ClusterAction, LessonAction, Notice, Preset, RunAction,
    TravelAction, UiAction, UndoLabel,
};
use cluster::{Command, Settings};
use lesson::Lesson;
use raft::BreakableRule;
use share::View;
use test_support::{s, servers};

use super::lesson::TEXT;
use super::page::Page;

/// Describes the user's work: the branches with their names and bookmarks, the script, the lesson
/// and the inputs.
fn user_work(page: &Page) -> String {
    let state = &page.0;
    let branches = state.history().branches().into_iter();
    let branches: Vec<_> = branches
        .map(|it| (it.id(), it.name().map(str::to_owned), it.bookmarks().to_vec(), it.len()))
        .collect();
    let reading = state.lessons().reading().map(|it| {
        (it.lesson().slug.clone(), it.page(), it.steps(), it.is_closed(), state.lesson_has_next())
    });
    let program = state.timeline().program().map(|program| program.progress());
    let chosen = (
        state.ui().view(),
        state.seats().taken(),
        state.ui().sides(),
        state.ui().proposed_members(state.cluster()),
    );
    let typed = (state.ui().typed_value(), state.ui().next_letter());
    format!("{branches:?} {reading:?} {program:?} {chosen:?} {typed:?}")
}

/// Like `user_work`, but adds the cluster and the position. It omits the branches, because undo
/// keeps the branches that an action created.
fn run_state(page: &Page) -> (String, u64) {
    let user_work = user_work(page);
    let after_branches = user_work.rsplit_once("] ").map_or(user_work.as_str(), |(_, rest)| rest);
    (format!("{after_branches} {:?}", page.cluster()), page.0.position())
}

/// Asserts that one undo reverts the action and one redo repeats it, twice over.
#[track_caller]
fn assert_undoable(page: &mut Page, action: impl Into<Action>) {
    let action = action.into();
    let before = (user_work(page), run_state(page));
    page.apply(action.clone());
    let after = (user_work(page), run_state(page));
    assert_ne!(after, before, "{action:?} changes something");
    for _ in 0..2 {
        page.apply(TravelAction::Undo);
        assert_eq!(run_state(page), before.1, "{action:?} is undone");
        page.apply(TravelAction::Redo);
        assert_eq!(run_state(page), after.1, "{action:?} is redone");
        assert_eq!(user_work(page), after.0, "{action:?} is redone");
    }
}

/// Like `assert_undoable`, for an action that changes a name. Also lets the run continue and
/// asserts that undoing the action afterwards leaves the run where it is.
#[track_caller]
fn assert_undoable_later(page: &mut Page, action: impl Into<Action>) {
    let action = action.into();
    assert_undoable(page, action.clone());
    page.apply(TravelAction::Undo);
    let before = user_work(page);
    page.apply(TravelAction::Redo);
    if !page.0.is_playing() {
        page.apply(ClockAction::PlayPause);
    }
    page.advance_clock(100_000);
    let (cluster, position) = (page.cluster().clone(), page.0.position());
    page.apply(TravelAction::Undo);
    assert_eq!(
        (page.cluster(), page.0.position()),
        (&cluster, position),
        "the cluster is unchanged"
    );
    assert!(page.0.is_playing(), "the clock keeps running");
    let names = |user_work: &str| user_work.matches("name: \"").count();
    assert_eq!(names(&user_work(page)), names(&before), "{action:?}");
}

fn lesson(slug: &str) -> Rc<Lesson> {
    let text = TEXT.replace("title: T\n", "title: Terms\n");
    Rc::new(lesson::read(slug, &text).expect("the lesson is valid"))
}

#[test]
fn cluster_commands_can_be_undone() {
    let (mut page, leader) = Page::with_leader(5);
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
        assert_undoable(&mut page, action);
    }
}

#[test]
fn bookmarks_can_be_undone() {
    let (mut page, _) = Page::with_leader(5);
    let position = page.0.position();
    assert_undoable_later(&mut page, Action::Branch(BranchAction::Bookmark("a leader".to_owned())));
    page.apply(TravelAction::Redo);
    page.apply(BranchAction::RenameBookmark(position, "first leader".to_owned()));
    page.apply(TravelAction::Undo);
    assert_eq!(&*page.0.history().branch().bookmarks()[0].name, "a leader");
    page.apply(TravelAction::Redo);
    assert_eq!(&*page.0.history().branch().bookmarks()[0].name, "first leader");
    assert_undoable_later(&mut page, Action::Branch(BranchAction::RemoveBookmark(position)));
}

/// Giving a branch or a bookmark the name that it already has adds no undo entry.
#[test]
fn an_unchanged_name_adds_no_undo_entry() {
    let (mut page, _) = Page::with_leader(5);
    let current = page.0.history().branch().id();
    page.apply(BranchAction::Bookmark("a leader".to_owned()));
    page.apply(BranchAction::Rename(current, "mine".to_owned()));
    page.apply(BranchAction::Bookmark(" a leader ".to_owned()));
    page.apply(BranchAction::Rename(current, "mine".to_owned()));
    page.apply(BranchAction::RemoveBookmark(0));
    page.apply(TravelAction::Undo);
    page.apply(TravelAction::Undo);
    assert_eq!((page.0.history().branch().name(), page.0.can_undo_redo()), (None, (false, true)));
}

#[test]
fn renaming_a_branch_can_be_undone() {
    let (mut page, _) = Page::with_leader(5);
    let current = page.0.history().branch().id();
    assert_undoable(&mut page, Action::Branch(BranchAction::Rename(current, "mine".to_owned())));
    assert_undoable(&mut page, Action::Branch(BranchAction::Rename(current, "yours".to_owned())));
    assert_undoable(&mut page, Action::Branch(BranchAction::Rename(current, String::new())));
}

#[test]
fn a_deleted_branch_is_restored_with_its_name_and_bookmarks() {
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClusterAction::CrashLeader);
    let old = page.0.history().branch().id();
    page.apply(BranchAction::Bookmark("the crash".to_owned()));
    page.apply(BranchAction::Rename(old, "crash".to_owned()));
    page.apply(RunAction::NewCluster(Settings::default()));
    let before = user_work(&page);
    assert_undoable(&mut page, Action::Branch(BranchAction::Delete(old)));
    page.apply(TravelAction::Undo);
    assert_eq!(user_work(&page), before);
    page.apply(BranchAction::SwitchTo(old));
    assert_eq!(page.0.history().branch().name(), Some("crash"));
    assert_eq!(&*page.0.history().branch().bookmarks()[0].name, "the crash");
}

/// Undo also restores the inputs that were prepared for the old cluster.
#[test]
fn a_new_cluster_can_be_undone() {
    let (mut page, _) = Page::with_leader(5);
    for action in [
        Action::Cluster(ClusterAction::Request(None)),
        Action::Ui(UiAction::NextSide(s(2))),
        Action::Ui(UiAction::ToggleMember(s(4))),
        Action::Ui(UiAction::SetRequestValue("typed".to_owned())),
    ] {
        page.apply(action);
    }
    assert_undoable(
        &mut page,
        Action::Run(RunAction::NewCluster(Settings { servers: 3, ..Settings::default() })),
    );
}

#[test]
fn opening_a_run_or_script_can_be_undone() {
    let (mut other, _) = Page::with_leader(3);
    other.apply(UiAction::ToggleView(View::Diagram));
    other.apply(BranchAction::Bookmark("there".to_owned()));
    let (mut page, _) = Page::with_leader(5);
    page.apply(UiAction::SetRequestValue("typed".to_owned()));
    assert_undoable(&mut page, Action::Run(RunAction::Open(Rc::new(other.0.saved()))));
    page.apply(TravelAction::Undo);
    let script = "cluster 3\nseed 1\nhold\ntimeout S1\n";
    assert_undoable(&mut page, Action::play_script(script));
    page.apply(ClockAction::Step);
    assert_undoable(&mut page, Action::Run(RunAction::LeaveScript));
    assert_undoable(&mut page, Action::Run(RunAction::Open(Rc::new(other.0.saved()))));
}

/// The restored state replaces the current one entirely.
#[test]
fn restoring_a_saved_state_can_be_undone() {
    let (mut other, _) = Page::with_leader(3);
    other.apply(BranchAction::Rename(other.0.history().branch().id(), "last week".to_owned()));
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClusterAction::CrashLeader);
    let crashed = run_state(&page);
    page.apply(BranchAction::Bookmark("the crash".to_owned()));
    assert_undoable(&mut page, Action::Run(RunAction::Restore(Rc::new(other.0))));
    page.apply(TravelAction::Undo);
    page.apply(TravelAction::Undo);
    assert_eq!(run_state(&page), crashed, "earlier changes can still be undone");
    page.apply(TravelAction::Redo);
    page.apply(TravelAction::Redo);
    assert_eq!(page.0.history().branch().name(), Some("last week"));
}

/// Opening a lesson at any page is a single undo entry, and undoing it restores the previous
/// lesson.
#[test]
fn opening_a_lesson_can_be_undone() {
    let (mut page, _) = Page::with_leader(5);
    assert_undoable(&mut page, Action::Lesson(LessonAction::Open(lesson("terms"), 1)));
    page.apply(LessonAction::Forward);
    assert_undoable(&mut page, Action::Lesson(LessonAction::Open(lesson("votes"), 2)));
    page.apply(LessonAction::Forward);
    assert_undoable(&mut page, Action::Lesson(LessonAction::Open(lesson("votes"), 0)));
}

#[test]
fn lesson_steps_can_be_undone_and_redone() {
    let mut page = Page(Page::new(5).0.after(LessonAction::Open(lesson("terms"), 0)));
    let mut seen = vec![run_state(&page)];
    while page.0.lesson_has_next() {
        page.apply(LessonAction::Forward);
        seen.push(run_state(&page));
    }
    assert!(seen.len() > 4);
    for back in [
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Back),
        Action::Lesson(LessonAction::Backward),
    ] {
        for state in seen.iter().rev().skip(1) {
            page.apply(back.clone());
            assert_eq!(&run_state(&page), state);
        }
        for state in &seen[1..] {
            page.apply(TravelAction::Redo);
            assert_eq!(&run_state(&page), state);
        }
        page.assert_rejected(TravelAction::Redo, Notice::NothingToRedo);
    }
}

/// A command that a lesson asks for is also a lesson step, and one undo reverts both.
#[test]
fn a_lesson_task_can_be_undone() {
    let mut page = Page(Page::new(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    page.apply(LessonAction::Forward);
    assert_undoable(&mut page, Action::Cluster(ClusterAction::Execute(Command::Crash(s(1)))));
    for _ in 0..3 {
        page.apply(TravelAction::Undo);
    }
    assert_eq!(page.0.lessons().reading(), None, "then the lesson itself is undone");
}

#[test]
fn leaving_a_lesson_can_be_undone() {
    let mut page = Page(Page::new(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    assert_undoable(&mut page, Action::Lesson(LessonAction::Leave));
    page.apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert_undoable(&mut page, Action::Lesson(LessonAction::Return));
}

/// Undo does not switch the lesson back to an earlier language.
#[test]
fn undo_keeps_the_current_language() {
    let mut page = Page(Page::new(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    page.apply(LessonAction::Forward);
    let translated = Lesson { title: "Термы".to_owned(), ..Lesson::clone(&lesson("terms")) };
    page.apply(LessonAction::Translate(Rc::new(translated)));
    page.apply(TravelAction::Undo);
    assert_eq!(page.0.lessons().reading().map(|it| it.lesson().title.as_str()), Some("Термы"));
    page.apply(TravelAction::Redo);
    assert_eq!(page.0.lessons().reading().map(|it| it.lesson().title.as_str()), Some("Термы"));
}

#[test]
fn switching_branches_can_be_undone() {
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClusterAction::CrashLeader);
    let old = page.0.history().branch().id();
    page.apply(TravelAction::Back);
    page.apply(ClusterAction::Request(None));
    assert_undoable(&mut page, Action::Branch(BranchAction::SwitchTo(old)));
}

/// Undoing a command in the past restores the branch with all its later moments.
#[test]
fn undoing_a_command_in_the_past_restores_its_branch() {
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClusterAction::CrashLeader);
    let (current, end) = (page.0.history().branch().id(), page.0.position());
    for action in [
        Action::Run(RunAction::NewCluster(Settings::default())),
        Action::Cluster(ClusterAction::Execute(Command::Pause(s(1)))),
        Action::Clock(ClockAction::ToggleHold),
    ] {
        page.apply(TravelAction::Seek(end - 3));
        assert_undoable(&mut page, action);
        page.apply(TravelAction::Undo);
        let branch = page.0.history().branch();
        assert_eq!((branch.id(), branch.len(), page.0.position()), (current, end, end - 3));
    }
}

/// The clock does not replay an undone command, even if earlier ones are redone.
#[test]
fn an_undone_command_is_not_replayed() {
    let (mut page, leader) = Page::with_leader(5);
    page.apply(ClusterAction::Request(None));
    page.apply(ClusterAction::CrashLeader);
    for action in [
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Redo),
        Action::Clock(ClockAction::PlayPause),
    ] {
        page.apply(action);
    }
    page.advance_clock(100_000);
    assert!(page.cluster().node(leader).is_some_and(|node| node.is_up()));
}

/// Switching away from a branch with no steps of its own discards it, unless it has a name or a
/// bookmark.
#[test]
fn a_named_branch_is_kept_when_it_is_left() {
    let names = |page: &Page| {
        let branches = page.0.history().branches().into_iter();
        let names = branches.map(|it| {
            let bookmarks = it.bookmarks().iter().map(|it| it.name.to_string());
            (it.name().map(str::to_owned), bookmarks.collect::<Vec<_>>())
        });
        names.collect::<Vec<_>>()
    };
    let on_a_new_branch = || {
        let (mut page, _) = Page::with_leader(5);
        let first = page.0.history().branch().id();
        page.apply(ClusterAction::CrashLeader);
        page.apply(TravelAction::Undo);
        (page, first)
    };
    let (mut page, first) = on_a_new_branch();
    page.apply(BranchAction::SwitchTo(first));
    assert_eq!(names(&page).len(), 1);

    let (mut page, first) = on_a_new_branch();
    page.apply(BranchAction::Bookmark("before".to_owned()));
    page.apply(BranchAction::SwitchTo(first));
    assert_eq!(names(&page), [(None, vec![]), (None, vec!["before".to_owned()])]);
    page.apply(TravelAction::Undo);
    assert_eq!(page.0.history().branch().bookmarks().len(), 1);

    let (mut page, first) = on_a_new_branch();
    page.apply(BranchAction::Rename(page.0.history().branch().id(), "calm".to_owned()));
    page.apply(TravelAction::Back);
    page.apply(BranchAction::SwitchTo(first));
    assert_eq!(names(&page), [(None, vec![]), (Some("calm".to_owned()), vec![])]);
}

/// Switching away discards a branch with no steps of its own. Undo must still return to the earlier
/// position that the user was viewing on it.
#[test]
fn undo_returns_to_the_past_of_an_empty_branch() {
    let (mut page, _) = Page::with_leader(5);
    let first = page.0.history().branch().id();
    page.apply(ClusterAction::CrashLeader);
    page.apply(TravelAction::Undo);
    page.apply(TravelAction::Seek(page.0.position() - 3));
    assert_undoable(&mut page, Action::Branch(BranchAction::SwitchTo(first)));
}

/// A delivery that is still being animated has not happened yet, but undo still reports it as
/// undone.
#[test]
fn undo_cancels_an_animated_delivery() {
    let mut page = Page::held_election();
    page.apply(ClockAction::Animate(true));
    let (envelope, before) = (page.in_flight()[0], page.cluster().clone());
    page.apply(ClusterAction::Deliver(envelope));
    page.apply(TravelAction::Undo);
    let delivery = UndoLabel::Command(Command::Deliver(envelope).into());
    assert_eq!(page.0.ui().notice(), Some(&Notice::Undone(delivery)));
    assert_eq!((page.0.playback().animation(), page.cluster()), (None, &before));
}

/// Undo reverts only the inputs that the undone action changed.
#[test]
fn undo_keeps_later_inputs() {
    let (mut page, _) = Page::with_leader(3);
    page.apply(UiAction::SetRequestValue("x".to_owned()));
    page.apply(ClusterAction::Request(None));
    page.apply(UiAction::ToggleView(View::Logs));
    page.apply(UiAction::ToggleMember(s(3)));
    let chosen = (View::Logs, servers(&[1, 2]));
    for (action, typed) in [(TravelAction::Undo, "x"), (TravelAction::Redo, "")] {
        page.apply(action);
        let ui = page.0.ui();
        assert_eq!(ui.typed_value(), typed);
        assert_eq!((ui.view(), ui.proposed_members(page.cluster())), chosen);
    }
}
