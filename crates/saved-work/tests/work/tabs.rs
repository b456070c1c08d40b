//! Random work in several tabs, with reloads and a store that fills up.

use std::collections::BTreeSet;

use app_state::{LessonAction, Records};
use proptest::collection::vec;
use proptest::prelude::*;
use saved_work::runs::{self, BACKUP_KEY, PREVIOUS_KEY, SESSION_KEY, SessionWriter};
use saved_work::{ExamAttempt, Homework, StorageArea};
use test_support::cases::cases;

use super::browser::{Area, Tab, next_visit, plan, quiz, tick};

const SLUGS: [&str; 2] = ["one", "two"];

#[derive(Clone, Copy, Debug)]
enum Step {
    Answer(usize, Option<u8>),
    Finish,
    Practice(u64, bool),
    OpenLesson(usize, usize),
    Study(usize, usize),
    Back,
    Refresh,
    Reload,
    Reopen,
    SaveRun(usize),
    LeaveRoom(usize),
}

fn step(may_fill: bool) -> impl Strategy<Value = Step> {
    let room = prop_oneof![0..60_usize, Just(100_000)];
    prop_oneof![
        4 => (0..3_usize, proptest::option::of(0..3_u8)).prop_map(|(nth, choice)| Step::Answer(nth, choice)),
        1 => Just(Step::Finish),
        1 => (0..4_u64, any::<bool>()).prop_map(|(number, verdict)| Step::Practice(number, verdict)),
        3 => (0..2_usize, prop_oneof![3 => Just(0), 1 => 0..5_usize]).prop_map(|(nth, page)| Step::OpenLesson(nth, page)),
        5 => (1..10_usize, 0..2_usize).prop_map(|(presses, choice)| Step::Study(presses, choice)),
        3 => prop_oneof![Just(Step::Back), Just(Step::Refresh), Just(Step::Reload), Just(Step::Reopen)],
        1 => (1..200_usize).prop_map(Step::SaveRun),
        2 => room.prop_map(move |bytes| if may_fill { Step::LeaveRoom(bytes) } else { Step::Refresh }),
    ]
}

fn perform(step: Step, tab: &mut Tab, shared: &Area) {
    match step {
        Step::Answer(nth, choice) => {
            let choices = choice.into_iter().collect();
            tab.work.update_exam(&plan(), &tab.exam, |record| record.answer(nth, choices, tick()));
        }
        Step::Finish => tab.work.update_exam(&plan(), &tab.exam, |record| record.finish(tick())),
        Step::Practice(number, verdict) => tab.work.save_practice(number, Some(verdict)),
        Step::OpenLesson(nth, page) => tab.act(LessonAction::Open(quiz(SLUGS[nth]), page)),
        Step::Study(presses, choice) => tab.study(presses, choice),
        Step::Back => tab.act(LessonAction::Backward),
        Step::Refresh => {}
        Step::Reload => tab.reload(),
        Step::Reopen => {
            runs::retire_session(shared, &Area::default());
            *tab = Tab::open(shared);
        }
        Step::SaveRun(bytes) => {
            let mut writer = SessionWriter::default();
            writer.record_work();
            writer.save(shared, &"r".repeat(bytes));
        }
        Step::LeaveRoom(bytes) => shared.leave_room(bytes),
    }
    tab.refresh();
    tab.work.retry();
}

/// Everything that a learner can see of their work.
#[derive(PartialEq, Debug)]
struct Seen {
    finished_exams: Vec<ExamAttempt>,
    /// The unfinished attempts, in an order that all devices share.
    open_exams: Vec<ExamAttempt>,
    practiced: u64,
    lessons: Records,
}

impl Seen {
    fn in_tab(work: &Homework<Area>) -> Self {
        let mut open_exams = work.exam(&plan()).unfinished();
        open_exams.sort_by_key(|attempt| attempt.id);
        Self {
            finished_exams: work.exam(&plan()).finished(),
            open_exams,
            practiced: work.practice().answered,
            lessons: work.lessons(),
        }
    }

    /// Checks that nothing in `before` has been lost.
    fn assert_follows(&self, before: &Self, has_one_history: bool) {
        for old in &before.finished_exams {
            let new =
                self.finished_exams.iter().find(|new| new.id == old.id).expect("an exam stays");
            assert!(!has_one_history || new == old);
        }
        assert!(self.practiced >= before.practiced);
        for lesson in SLUGS.map(quiz) {
            let results = self.lessons.results(&lesson);
            for old in before.lessons.results(&lesson).iter().filter(|old| old.is_finished) {
                let new = results.iter().find(|new| new.id == old.id).expect("an attempt stays");
                assert!(
                    new.is_finished && (!has_one_history || new.correct == old.correct),
                    "{old:?} → {new:?}"
                );
            }
        }
    }
}

/// Checks that work is unsaved only if it would not fit even without our runs.
fn assert_runs_gave_way(tab: &Tab, shared: &Area) {
    let without_runs = shared.detached();
    [SESSION_KEY, PREVIOUS_KEY, BACKUP_KEY].iter().for_each(|key| without_runs.remove(key));
    let mut work = Homework::new(without_runs, tab.area.detached(), tick());
    work.retry();
    assert_eq!(work.has_unsaved(), tab.work.has_unsaved());
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn no_tab_overwrites_the_work_of_another(steps in vec((0..3_usize, step(false)), 0..60)) {
        let shared = Area::default();
        let mut tabs = [(); 3].map(|()| Tab::open(&shared));
        let (mut finished_count, mut answers) = (0, <[BTreeSet<u8>; 3]>::default());
        for (nth, step) in steps {
            let (tab, before) = (&mut tabs[nth], Seen::in_tab(&next_visit(&shared)));
            match step {
                _ if tab.exam.finished().len() < finished_count => {}
                Step::Answer(question, choice) => answers[question] = choice.into_iter().collect(),
                Step::Finish => (finished_count, answers) = (finished_count + 1, Default::default()),
                _ => {}
            }
            perform(step, tab, &shared);
            let stored = Seen::in_tab(&next_visit(&shared));
            stored.assert_follows(&before, true);
            assert_eq!(stored.finished_exams.len(), finished_count);
            let open = next_visit(&shared).exam(&plan()).open().answers;
            assert_eq!([0, 1, 2].map(|nth| open.answer(nth).cloned().unwrap_or_default()), answers);
            assert!(!tab.work.has_unsaved());
            assert_eq!(**tab.state.lessons().records(), stored.lessons);
        }
    }

    #[test]
    fn work_is_stored_or_reported_as_unsaved(steps in vec((0..3_usize, step(true)), 0..60)) {
        let shared = Area::default();
        let mut tabs = [(); 3].map(|()| Tab::open(&shared));
        for (nth, step) in steps {
            let tab = &mut tabs[nth];
            let (shown, stored) = (Seen::in_tab(&tab.work), Seen::in_tab(&next_visit(&shared)));
            let is_current = tab.exam.finished().len() == shown.finished_exams.len();
            perform(step, tab, &shared);
            let (now_shown, now_stored) = (Seen::in_tab(&tab.work), Seen::in_tab(&next_visit(&shared)));
            // While nothing can be stored, two tabs can each finish the same attempt.
            now_stored.assert_follows(&stored, false);
            match step {
                Step::Reopen => {}
                Step::Answer(question, choice) if is_current => {
                    assert_eq!(tab.exam.open().answers.answer(question).and_then(BTreeSet::first), choice.as_ref());
                }
                Step::Reload => assert_eq!((&now_shown.finished_exams, &now_shown.open_exams), (&shown.finished_exams, &shown.open_exams)),
                _ => now_shown.assert_follows(&shown, false),
            }
            assert!(tab.work.has_unsaved() || now_shown == now_stored);
            assert_runs_gave_way(tab, &shared);

            let mut other_device = next_visit(&Area::default());
            other_device.open_file(&tab.work.to_file()).expect("the file opens");
            assert_eq!(Seen::in_tab(&other_device), now_shown);
        }
    }
}
