//! One person works on two devices with two tabs each. The test notes what that person does, and compares it
//! with the progress file of every tab: no answer is lost, and none is invented.

use std::collections::BTreeSet;
use std::rc::Rc;

use app_state::{Forward, LessonAction, TravelAction};
use lesson::{Catalog, Curriculum, Lesson, Plan};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::subsequence;
use serde_json::Value;
use test_support::cases::cases;

use super::browser::{Area, Tab, plan, quiz, tick};
use super::custom::{custom, open_link, teacher_in};

/// The questions of the custom lessons, and the IDs that every release must store them under.
const QUESTIONS: [(&str, &str); 5] = [
    ("A?", "4443683629955083621"),
    ("B?", "6408389794883570009"),
    ("C?", "17535575127989888743"),
    ("D?", "10568309201291797684"),
    ("E?", "7476263631345175700"),
];

/// Generates the title and the pages of a custom lesson. Most have one title and share some questions, like
/// the versions of an edited lesson.
fn custom_lesson() -> impl Strategy<Value = (&'static str, Vec<&'static str>)> {
    let pages = ["Start.", "Strat.", "End."].into_iter().chain(QUESTIONS.map(|(text, _)| text));
    let title = prop_oneof![4 => Just("Mine"), 1 => Just("Yours")];
    (title, subsequence(pages.collect::<Vec<_>>(), 2..6).prop_shuffle())
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Open(usize, usize),
    ClassLink(usize),
    /// Opens a teacher's link to the moment after this many presses, with this choice on every question.
    MomentLink(usize, usize, usize),
    FollowPlan,
    /// Presses the forward key this many times, after making this choice on each open question.
    Study(usize, Option<usize>),
    Back,
    Undo,
    Present(bool),
    Answer(usize, u8),
    Finish,
    Reload,
    Reopen,
    LeaveRoom(usize),
    /// Saves a file on the other device, and opens it twice.
    Import,
}

fn step() -> impl Strategy<Value = Step> {
    let lesson = || 0..6_usize;
    prop_oneof![
        2 => (lesson(), prop_oneof![3 => Just(0), 1 => 0..4_usize]).prop_map(|(nth, page)| Step::Open(nth, page)),
        3 => lesson().prop_map(Step::ClassLink),
        2 => (lesson(), 0..6_usize, 0..2_usize).prop_map(|(nth, presses, choice)| Step::MomentLink(nth, presses, choice)),
        9 => (1..6_usize, proptest::option::weighted(0.9, 0..2_usize)).prop_map(|(presses, choice)| Step::Study(presses, choice)),
        3 => prop_oneof![Just(Step::FollowPlan), Just(Step::Back), Just(Step::Undo), Just(Step::Finish)],
        1 => proptest::bool::weighted(0.3).prop_map(Step::Present),
        2 => (0..3_usize, 0..3_u8).prop_map(|(nth, choice)| Step::Answer(nth, choice)),
        5 => prop_oneof![Just(Step::Reload), Just(Step::Reopen), Just(Step::Import)],
        1 => prop_oneof![0..60_usize, Just(100_000)].prop_map(Step::LeaveRoom),
    ]
}

/// A lesson, a question, and whether an answer to it was correct.
type Answer = (String, String, bool);

/// What the person has done on a device, or has brought to it in a file.
#[derive(Clone, Default)]
struct Done {
    /// The answers that the screen took as first tries.
    first_tries: BTreeSet<Answer>,
    /// All answers, including the skipped questions.
    answers: BTreeSet<Answer>,
    /// Each finished lesson with a question, and the number of correct answers on the screen.
    scores: Vec<(Rc<Lesson>, usize)>,
    /// The time and the answers of each finished exam.
    exams: BTreeSet<(u64, Vec<Option<u8>>)>,
}

fn question(lesson: &Lesson, page: usize) -> (String, String) {
    match lesson.is_custom() {
        true => (format!("custom: {}", lesson.title), lesson.pages[page].title()),
        false => (lesson.slug.clone(), page.to_string()),
    }
}

/// Reads the answers in a progress file. Bit 1 is the wrong choice, and bit 7 is any other miss.
fn answers_in(file: &str) -> BTreeSet<Answer> {
    let file: Value = serde_json::from_str(file).expect("the file is JSON");
    let mut answers = BTreeSet::new();
    for line in
        file["items"]["raft-workshop-lesson-attempts"].as_str().expect("it has lessons").lines()
    {
        let [.., tries, lesson] = line.splitn(7, ' ').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        for parts in tries
            .split(';')
            .filter(|word| *word != "-")
            .map(|word| word.split(':').collect::<Vec<_>>())
        {
            let page =
                QUESTIONS.iter().find(|(_, id)| *id == parts[0]).map_or(parts[0], |(text, _)| text);
            let graded: u8 = parts[1].parse().expect("it is a number");
            answers.extend(
                (graded != 0)
                    .then(|| (lesson.to_owned(), page.to_owned(), graded & 0b1000_0010 == 0)),
            );
        }
    }
    answers
}

/// Takes an action in the open lesson, and notes what the screen makes of it.
fn act_in_lesson(tab: &mut Tab, done: &mut Done, choice: Option<usize>) {
    let lessons = tab.state.lessons().clone();
    let Some(reading) = lessons.open_reading().filter(|_| !lessons.has_audience()) else {
        return tab.act(choice.map_or(LessonAction::Forward, LessonAction::Choose));
    };
    if reading.has_open_question() && !reading.is_repeated() {
        let (lesson, page) = question(reading.lesson(), reading.page());
        done.first_tries.extend(
            lessons.is_first_try().then(|| (lesson.clone(), page.clone(), choice == Some(0))),
        );
        done.answers.insert((lesson, page, choice == Some(0)));
    }
    tab.act(choice.map_or(LessonAction::Forward, LessonAction::Choose));
    let now = tab.state.lessons();
    if now.is_completed()
        && !lessons.is_completed()
        && reading.lesson().pages.iter().any(|page| !page.choices().is_empty())
        && now.reading().is_some_and(|now| now.lesson() == reading.lesson())
    {
        done.scores.push((reading.lesson().clone(), now.first_tries().0));
    }
}

fn exam_answers(attempt: &exam::Attempt) -> Vec<Option<u8>> {
    (0..3).map(|nth| attempt.answer(nth).and_then(BTreeSet::first).copied()).collect()
}

struct Device {
    shared: Area,
    tabs: [Tab; 2],
    done: Done,
    has_exported: bool,
}

impl Device {
    fn new() -> Self {
        let shared = Area::default();
        Self {
            tabs: [(); 2].map(|()| Tab::open(&shared)),
            shared,
            done: Done::default(),
            has_exported: false,
        }
    }

    fn perform(&mut self, nth: usize, step: Step, other: &mut Self, lessons: &[Rc<Lesson>]) {
        let (tab, done) = (&mut self.tabs[nth], &mut self.done);
        let built_in = |nth: usize| Some(lessons[nth].clone());
        match step {
            Step::Open(nth, page) => tab.act(LessonAction::Open(lessons[nth].clone(), page)),
            Step::ClassLink(nth) => {
                let saved = teacher_in(&lessons[nth]).lesson_for_class().expect("a lesson is open");
                open_link(tab, &saved, built_in(nth));
                assert!(
                    !format!("{:?}", tab.state.lessons().reading().map(|reading| reading.lesson()))
                        .contains("SECRET")
                );
            }
            Step::MomentLink(nth, presses, choice) => {
                let press = |teacher: app_state::AppState, _| {
                    teacher.after(LessonAction::Forward).after(LessonAction::Choose(choice))
                };
                let teacher = (0..presses).fold(teacher_in(&lessons[nth]), press);
                open_link(tab, &teacher.linkable(), built_in(nth));
                assert!(
                    !format!("{:?}", tab.state.lessons().reading().map(|reading| reading.lesson()))
                        .contains("SECRET")
                );
            }
            Step::FollowPlan => {
                let catalog =
                    Rc::new(Catalog::new(lessons[..2].iter().map(|lesson| Lesson::clone(lesson))));
                let plan = Plan::read("two,one", &catalog).0;
                tab.act(LessonAction::InstallCurriculum(Curriculum { catalog, plan }.into()));
            }
            Step::Study(presses, choice) => {
                for _ in 0..presses {
                    if choice.is_some() && tab.state.ui().panel().is_none() {
                        act_in_lesson(tab, done, choice);
                    }
                    if !matches!(tab.state.forward(), None | Some(Forward::End | Forward::EndPlan))
                        && tab.state.ui().panel().is_none()
                    {
                        act_in_lesson(tab, done, None);
                    }
                }
            }
            Step::Back => tab.act(LessonAction::Backward),
            Step::Undo => tab.act(TravelAction::Undo),
            Step::Present(is_on) => tab.act(LessonAction::SetPresented(is_on)),
            Step::Answer(question, choice) => {
                let mut expected = exam_answers(&tab.exam.open().answers);
                expected[question] = Some(choice);
                tab.work.update_exam(&plan(), &tab.exam, |record| {
                    record.answer(question, [choice].into(), tick())
                });
                assert_eq!(exam_answers(&tab.work.exam(&plan()).open().answers), expected);
            }
            Step::Finish => {
                done.exams.insert((tick(), exam_answers(&tab.exam.open().answers)));
                tab.work.update_exam(&plan(), &tab.exam, |record| record.finish(tick()));
            }
            Step::Reload if tab.state.lessons().lesson_to_resume().is_none() => tab.reload(),
            Step::Reload | Step::Reopen => *tab = Tab::open(&self.shared),
            Step::LeaveRoom(bytes) => self.shared.leave_room(bytes),
            Step::Import => self.import(nth, other),
        }
        // Opening a lesson at its end passes its questions, and going back shows their solutions.
        let reading = self.tabs[nth].state.lessons().open_reading();
        if let Some(reading) = reading.filter(|reading| reading.answer().is_shown)
            && matches!(step, Step::Open(..) | Step::Back | Step::Undo)
        {
            let (lesson, page) = question(reading.lesson(), reading.page());
            self.done.answers.insert((lesson, page, false));
        }
    }

    fn import(&mut self, nth: usize, other: &mut Self) {
        let (tab, done) = (&mut self.tabs[nth], &mut self.done);
        let (file, begun) = (other.tabs[nth].work.to_file(), tab.exam.unfinished());
        tab.work.open_file(&file).expect("the file opens");
        let once = tab.work.to_file();
        tab.work.open_file(&file).expect("the file opens");
        assert_eq!(tab.work.to_file(), once);
        // The other device may have continued an attempt that it got from this one, or gave to it.
        let unfinished = tab.work.exam(&plan()).unfinished();
        assert!(
            self.has_exported
                || other.has_exported
                || begun.iter().all(|attempt| unfinished.contains(attempt))
        );
        other.has_exported = true;
        let Done { first_tries, answers, scores, exams } = other.done.clone();
        done.first_tries.extend(first_tries);
        done.answers.extend(answers);
        done.scores.extend(
            scores.into_iter().filter(|score| !done.scores.contains(score)).collect::<Vec<_>>(),
        );
        done.exams.extend(exams);
    }

    /// Delivers the browser's events: each tab gets the other's unsaved work, and loads the records.
    fn settle(&mut self, active: usize) {
        for (from, to) in [(active, 1 - active), (1 - active, active)] {
            for (key, text) in self.tabs[from].work.unsaved() {
                self.tabs[to].work.receive(&key, &text);
            }
            self.tabs[to].refresh();
            self.tabs[to].work.retry();
        }
    }

    fn check(&self) {
        for tab in &self.tabs {
            let stored = answers_in(&tab.work.to_file());
            assert!(
                stored.is_superset(&self.done.first_tries),
                "lost: {:?}",
                &self.done.first_tries - &stored
            );
            assert!(
                stored.is_subset(&self.done.answers),
                "invented: {:?}",
                &stored - &self.done.answers
            );
            for (lesson, correct) in &self.done.scores {
                let results = tab.work.lessons().results(lesson);
                assert!(
                    results.iter().any(|result| result.is_finished && result.correct == *correct),
                    "{correct} in {results:?}"
                );
            }
            let finished: Vec<_> =
                tab.exam.finished().iter().map(|attempt| exam_answers(&attempt.answers)).collect();
            let expected: Vec<_> =
                self.done.exams.iter().rev().map(|(_, answers)| answers.clone()).collect();
            assert_eq!(finished, expected);
        }
    }
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn no_answer_is_lost_and_none_is_invented(
        own in vec(custom_lesson(), 4),
        steps in vec((proptest::bool::weighted(0.3), prop_oneof![3 => Just(0), 1 => Just(1)], step()), 0..50),
    ) {
        let own = own.iter().map(|(title, pages)| custom(title, pages));
        let lessons: Vec<_> = [quiz("one"), quiz("two")].into_iter().chain(own).collect();
        let (mut home, mut school) = (Device::new(), Device::new());
        for (is_at_school, tab, step) in steps {
            let (device, other) = if is_at_school { (&mut school, &mut home) } else { (&mut home, &mut school) };
            device.perform(tab, step, other, &lessons);
            device.settle(tab);
            device.check();
        }
    }
}
