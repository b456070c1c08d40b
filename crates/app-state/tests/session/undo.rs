//! A slip costs one key: whatever changes the run, its futures or their names is taken back and
//! done again.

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

/// The reader's work, as text: the branches with their names and bookmarks, the script, the lesson,
/// and the choices and preparations.
fn made(page: &Page) -> String {
    let session = &page.0;
    let branches = session.history().branches().into_iter();
    let branches: Vec<_> = branches
        .map(|it| (it.id(), it.name().map(str::to_owned), it.bookmarks().to_vec(), it.len()))
        .collect();
    let reading = session.reading().map(|it| {
        (it.lesson().slug.clone(), it.page(), it.steps(), it.is_shut(), session.lesson_has_next())
    });
    let program = session.program().map(|program| program.place());
    let chosen = (
        session.choices().view,
        session.choices().seats,
        &session.choices().sides,
        session.target(),
    );
    let typed = (&session.choices().typed_value, session.next_letter());
    format!("{branches:?} {reading:?} {program:?} {chosen:?} {typed:?}")
}

/// Like `made`, plus the cluster and the place, but without the branches: undo keeps those.
fn table(page: &Page) -> (String, u64) {
    let made = made(page);
    let after_branches = made.rsplit_once("] ").map_or(made.as_str(), |(_, rest)| rest);
    (format!("{after_branches} {:?}", page.cluster()), page.0.place())
}

/// It is taken back and done again, twice, by one key each; what was made by then is all there.
#[track_caller]
fn costs_one_key(page: &mut Page, action: impl Into<Action>) {
    let action = action.into();
    let before = (made(page), table(page));
    page.does(action.clone());
    let after = (made(page), table(page));
    assert_ne!(after, before, "{action:?} changes something");
    for _ in 0..2 {
        page.does(TravelAction::Undo);
        assert_eq!(table(page), before.1, "{action:?} is taken back");
        page.does(TravelAction::Redo);
        assert_eq!(table(page), after.1, "{action:?} is done again");
        assert_eq!(made(page), after.0, "{action:?} is done again");
    }
}

/// Names are taken back without anything else: the run has gone on, and stays as it is.
#[track_caller]
fn costs_one_key_later(page: &mut Page, action: impl Into<Action>) {
    let action = action.into();
    costs_one_key(page, action.clone());
    page.does(TravelAction::Undo);
    let before = made(page);
    page.does(TravelAction::Redo);
    if !page.0.is_playing() {
        page.does(ClockAction::PlayPause);
    }
    page.waits(100_000);
    let (cluster, place) = (page.cluster().clone(), page.0.place());
    page.does(TravelAction::Undo);
    assert_eq!((page.cluster(), page.0.place()), (&cluster, place), "the table stays");
    assert!(page.0.is_playing(), "and the clock runs on");
    let names = |made: &str| made.matches("name: \"").count();
    assert_eq!(names(&made(page)), names(&before), "{action:?}");
}

fn lesson(slug: &str) -> Rc<Lesson> {
    let text = TEXT.replace("title: T\n", "title: Terms\n");
    Rc::new(lesson::read(slug, &text).expect("it is in order"))
}

#[test]
fn what_is_done_to_the_cluster_costs_one_key() {
    let (mut page, leader) = Page::with_leader(5);
    for action in [
        Action::Cluster(ClusterAction::Request(None)),
        Action::Cluster(ClusterAction::SplitPreset(Preset::Halves)),
        Action::Cluster(ClusterAction::Do(Command::Heal)),
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Cluster(ClusterAction::Do(Command::Restart(leader))),
        Action::Cluster(ClusterAction::ToggleRule(BreakableRule::VoteOnce)),
        Action::Cluster(ClusterAction::MendAll),
        Action::Clock(ClockAction::ToggleHold),
    ] {
        costs_one_key(&mut page, action);
    }
}

#[test]
fn a_bookmark_costs_one_key() {
    let (mut page, _) = Page::with_leader(5);
    let place = page.0.place();
    costs_one_key_later(&mut page, Action::Branch(BranchAction::Bookmark("a leader".to_owned())));
    page.does(TravelAction::Redo);
    page.does(BranchAction::RenameBookmark(place, "first leader".to_owned()));
    page.does(TravelAction::Undo);
    assert_eq!(&*page.0.history().branch().bookmarks()[0].name, "a leader");
    page.does(TravelAction::Redo);
    assert_eq!(&*page.0.history().branch().bookmarks()[0].name, "first leader");
    costs_one_key_later(&mut page, Action::Branch(BranchAction::RemoveBookmark(place)));
}

/// Giving a branch or a bookmark the name it already has is not an act.
#[test]
fn what_changes_no_name_is_no_act() {
    let (mut page, _) = Page::with_leader(5);
    let here = page.0.history().branch().id();
    page.does(BranchAction::Bookmark("a leader".to_owned()));
    page.does(BranchAction::Rename(here, "mine".to_owned()));
    page.does(BranchAction::Bookmark(" a leader ".to_owned()));
    page.does(BranchAction::Rename(here, "mine".to_owned()));
    page.does(BranchAction::RemoveBookmark(0));
    page.does(TravelAction::Undo);
    page.does(TravelAction::Undo);
    assert_eq!((page.0.history().branch().name(), page.0.can_undo_redo()), (None, (false, true)));
}

#[test]
fn the_name_of_a_future_costs_one_key() {
    let (mut page, _) = Page::with_leader(5);
    let here = page.0.history().branch().id();
    costs_one_key(&mut page, Action::Branch(BranchAction::Rename(here, "mine".to_owned())));
    costs_one_key(&mut page, Action::Branch(BranchAction::Rename(here, "yours".to_owned())));
    costs_one_key(&mut page, Action::Branch(BranchAction::Rename(here, String::new())));
}

#[test]
fn a_deleted_future_comes_back_with_its_name_and_its_bookmarks() {
    let (mut page, _) = Page::with_leader(5);
    page.does(ClusterAction::CrashLeader);
    let old = page.0.history().branch().id();
    page.does(BranchAction::Bookmark("the crash".to_owned()));
    page.does(BranchAction::Rename(old, "crash".to_owned()));
    page.does(RunAction::NewCluster(Settings::default()));
    let before = made(&page);
    costs_one_key(&mut page, Action::Branch(BranchAction::Delete(old)));
    page.does(TravelAction::Undo);
    assert_eq!(made(&page), before);
    page.does(BranchAction::LookAt(old));
    assert_eq!(page.0.history().branch().name(), Some("crash"));
    assert_eq!(&*page.0.history().branch().bookmarks()[0].name, "the crash");
}

/// With all that was prepared for the cluster that was there.
#[test]
fn a_new_cluster_costs_one_key() {
    let (mut page, _) = Page::with_leader(5);
    for action in [
        Action::Cluster(ClusterAction::Request(None)),
        Action::Ui(UiAction::NextSide(s(2))),
        Action::Ui(UiAction::ToggleMember(s(4))),
        Action::Ui(UiAction::Type("typed".to_owned())),
    ] {
        page.does(action);
    }
    costs_one_key(
        &mut page,
        Action::Run(RunAction::NewCluster(Settings { servers: 3, ..Settings::default() })),
    );
}

#[test]
fn what_is_opened_costs_one_key() {
    let (mut other, _) = Page::with_leader(3);
    other.does(UiAction::Look(View::Diagram));
    other.does(BranchAction::Bookmark("there".to_owned()));
    let (mut page, _) = Page::with_leader(5);
    page.does(UiAction::Type("typed".to_owned()));
    costs_one_key(&mut page, Action::Run(RunAction::Open(Rc::new(other.0.saved()))));
    page.does(TravelAction::Undo);
    let script = "cluster 3\nseed 1\nhold\ntimeout S1\n";
    costs_one_key(&mut page, Action::play_script(script));
    page.does(ClockAction::Step);
    costs_one_key(&mut page, Action::Run(RunAction::LeaveScript));
    costs_one_key(&mut page, Action::Run(RunAction::Open(Rc::new(other.0.saved()))));
}

/// The last session is another one altogether.
#[test]
fn a_session_that_is_brought_back_costs_one_key() {
    let (mut other, _) = Page::with_leader(3);
    other.does(BranchAction::Rename(other.0.history().branch().id(), "last week".to_owned()));
    let (mut page, _) = Page::with_leader(5);
    page.does(ClusterAction::CrashLeader);
    let crashed = table(&page);
    page.does(BranchAction::Bookmark("the crash".to_owned()));
    costs_one_key(&mut page, Action::Run(RunAction::Restore(Rc::new(other.0))));
    page.does(TravelAction::Undo);
    page.does(TravelAction::Undo);
    assert_eq!(table(&page), crashed, "and what was done before it can still be taken back");
    page.does(TravelAction::Redo);
    page.does(TravelAction::Redo);
    assert_eq!(page.0.history().branch().name(), Some("last week"));
}

/// One key, not one for each page of it; and the lesson that was read before comes back.
#[test]
fn a_lesson_that_is_opened_costs_one_key() {
    let (mut page, _) = Page::with_leader(5);
    costs_one_key(&mut page, Action::Lesson(LessonAction::Open(lesson("terms"), 1)));
    page.does(LessonAction::Forward);
    costs_one_key(&mut page, Action::Lesson(LessonAction::Open(lesson("votes"), 2)));
    page.does(LessonAction::Forward);
    costs_one_key(&mut page, Action::Lesson(LessonAction::Open(lesson("votes"), 0)));
}

#[test]
fn steps_of_a_lesson_are_taken_back_and_done_again() {
    let mut page = Page(Page::of(5).0.after(LessonAction::Open(lesson("terms"), 0)));
    let mut seen = vec![table(&page)];
    while page.0.lesson_has_next() {
        page.does(LessonAction::Forward);
        seen.push(table(&page));
    }
    assert!(seen.len() > 4);
    for back in [
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Back),
        Action::Lesson(LessonAction::Backward),
    ] {
        for state in seen.iter().rev().skip(1) {
            page.does(back.clone());
            assert_eq!(&table(&page), state);
        }
        for state in &seen[1..] {
            page.does(TravelAction::Redo);
            assert_eq!(&table(&page), state);
        }
        page.refuses(TravelAction::Redo, Notice::NothingToRedo);
    }
}

/// An act that a lesson asks for is also a step of it, and one key undoes both.
#[test]
fn what_a_lesson_asks_for_costs_one_key() {
    let mut page = Page(Page::of(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    page.does(LessonAction::Forward);
    costs_one_key(&mut page, Action::Cluster(ClusterAction::Do(Command::Crash(s(1)))));
    for _ in 0..3 {
        page.does(TravelAction::Undo);
    }
    assert_eq!(page.0.reading(), None, "then the lesson itself is taken back");
}

#[test]
fn a_lesson_that_is_left_costs_one_key() {
    let mut page = Page(Page::of(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    costs_one_key(&mut page, Action::Lesson(LessonAction::Leave));
    page.does(ClusterAction::Do(Command::Crash(s(2))));
    costs_one_key(&mut page, Action::Lesson(LessonAction::Return));
}

/// A lesson stays in the language that it is read in.
#[test]
fn a_step_is_taken_back_in_the_language_of_today() {
    let mut page = Page(Page::of(5).0.after(LessonAction::Open(lesson("terms"), 1)));
    page.does(LessonAction::Forward);
    let translated = Lesson { title: "Термы".to_owned(), ..Lesson::clone(&lesson("terms")) };
    page.does(LessonAction::Translate(Rc::new(translated)));
    page.does(TravelAction::Undo);
    assert_eq!(page.0.reading().map(|it| it.lesson().title.as_str()), Some("Термы"));
    page.does(TravelAction::Redo);
    assert_eq!(page.0.reading().map(|it| it.lesson().title.as_str()), Some("Термы"));
}

#[test]
fn another_future_costs_one_key() {
    let (mut page, _) = Page::with_leader(5);
    page.does(ClusterAction::CrashLeader);
    let old = page.0.history().branch().id();
    page.does(TravelAction::Back);
    page.does(ClusterAction::Request(None));
    costs_one_key(&mut page, Action::Branch(BranchAction::LookAt(old)));
}

/// Undoing a slip made in the past restores the branch with all its later moments.
#[test]
fn a_slip_in_the_past_leaves_its_future() {
    let (mut page, _) = Page::with_leader(5);
    page.does(ClusterAction::CrashLeader);
    let (here, end) = (page.0.history().branch().id(), page.0.place());
    for slip in [
        Action::Run(RunAction::NewCluster(Settings::default())),
        Action::Cluster(ClusterAction::Do(Command::Pause(s(1)))),
        Action::Clock(ClockAction::ToggleHold),
    ] {
        page.does(TravelAction::Seek(end - 3));
        costs_one_key(&mut page, slip);
        page.does(TravelAction::Undo);
        let branch = page.0.history().branch();
        assert_eq!((branch.id(), branch.len(), page.0.place()), (here, end, end - 3));
    }
}

/// An undone act is not replayed by the clock, even when only some of the acts are redone.
#[test]
fn what_stays_taken_back_does_not_come_by_itself() {
    let (mut page, leader) = Page::with_leader(5);
    page.does(ClusterAction::Request(None));
    page.does(ClusterAction::CrashLeader);
    for action in [
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Undo),
        Action::Travel(TravelAction::Redo),
        Action::Clock(ClockAction::PlayPause),
    ] {
        page.does(action);
    }
    page.waits(100_000);
    assert!(page.cluster().node(leader).is_some_and(|node| node.is_up()));
}

/// A future in which nothing has been done yet is forgotten when it is left, but not if somebody
/// has named it or a place of it.
#[test]
fn a_future_that_is_named_stays_when_it_is_left() {
    let names = |page: &Page| {
        let branches = page.0.history().branches().into_iter();
        let names = branches.map(|it| {
            let bookmarks = it.bookmarks().iter().map(|it| it.name.to_string());
            (it.name().map(str::to_owned), bookmarks.collect::<Vec<_>>())
        });
        names.collect::<Vec<_>>()
    };
    let on_a_new_future = || {
        let (mut page, _) = Page::with_leader(5);
        let first = page.0.history().branch().id();
        page.does(ClusterAction::CrashLeader);
        page.does(TravelAction::Undo);
        (page, first)
    };
    let (mut page, first) = on_a_new_future();
    page.does(BranchAction::LookAt(first));
    assert_eq!(names(&page).len(), 1);

    let (mut page, first) = on_a_new_future();
    page.does(BranchAction::Bookmark("before".to_owned()));
    page.does(BranchAction::LookAt(first));
    assert_eq!(names(&page), [(None, vec![]), (None, vec!["before".to_owned()])]);
    page.does(TravelAction::Undo);
    assert_eq!(page.0.history().branch().bookmarks().len(), 1);

    let (mut page, first) = on_a_new_future();
    page.does(BranchAction::Rename(page.0.history().branch().id(), "calm".to_owned()));
    page.does(TravelAction::Back);
    page.does(BranchAction::LookAt(first));
    assert_eq!(names(&page), [(None, vec![]), (Some("calm".to_owned()), vec![])]);
}

/// Undo leads back even to a place of a future in which nothing had been done yet.
#[test]
fn the_past_of_a_new_future_is_found_again() {
    let (mut page, _) = Page::with_leader(5);
    let first = page.0.history().branch().id();
    page.does(ClusterAction::CrashLeader);
    page.does(TravelAction::Undo);
    page.does(TravelAction::Seek(page.0.place() - 3));
    costs_one_key(&mut page, Action::Branch(BranchAction::LookAt(first)));
}

/// A delivery that is still being animated hasn't happened yet; undo reports it all the same.
#[test]
fn a_note_that_is_being_handed_over_stays() {
    let mut page = Page::held_election();
    page.does(ClockAction::Animate(true));
    let (note, before) = (page.notes()[0], page.cluster().clone());
    page.does(ClusterAction::Deliver(note));
    page.does(TravelAction::Undo);
    let handed_over = UndoLabel::Command(Command::Deliver(note).into());
    assert_eq!(page.0.notice, Some(Notice::TookBack(handed_over)));
    assert_eq!((page.0.animation(), page.cluster()), (None, &before));
}

/// An act that is taken back takes only its own choices with it.
#[test]
fn what_was_chosen_since_stays_as_it_is() {
    let (mut page, _) = Page::with_leader(3);
    page.does(UiAction::Type("x".to_owned()));
    page.does(ClusterAction::Request(None));
    page.does(UiAction::Look(View::Logs));
    page.does(UiAction::ToggleMember(s(3)));
    let chosen = (View::Logs, Some(servers(&[1, 2])));
    for (action, typed) in [(TravelAction::Undo, "x"), (TravelAction::Redo, "")] {
        page.does(action);
        let choices = page.0.choices();
        assert_eq!(choices.typed_value, typed);
        assert_eq!((choices.view, choices.target), chosen);
    }
}
