//! Tests what the phones in a room get of a custom lesson.

use std::rc::Rc;

use app_state::sync::{Activity, checksum};
use app_state::{AppState, ClockAction, LessonAction};
use cluster::Settings;
use lesson::{FROM_A_FILE, Lesson, MAX_LESSON_BYTES, Track};
use room::{LessonPage, RoomAction, SharedPage, SharedText};
use test_support::lessons::lesson_file;

use super::class::{Class, custom_lesson};

const QUESTION: &str = "Who leads?\n\n- [x] Nobody\n  Feedback.\n- [ ] S1\n  No.\n";

fn open(class: &mut Class, pages: &[&str]) {
    class.apply(0, LessonAction::Open(custom_lesson(&lesson_file(pages)), 0));
}

fn page_on_phone(class: &Class, phone: usize) -> Option<Rc<Lesson>> {
    let session = &class.tabs[phone].session;
    session.custom_page(session.client().room().groups[0].shown.lesson.as_ref()?.id.as_ref()?)
}

#[test]
fn a_large_lesson_reaches_the_other_devices_and_its_page_reaches_the_phones() {
    let mut class = Class::new(Track::Workshop, 1);
    open(&mut class, &[QUESTION, &"\"я\u{1}\\".repeat(MAX_LESSON_BYTES / 10)]);
    class.vote(1);
    class.restart_host();
    let tablet = class.add_device();
    class.resume(0);
    class.resume(1);
    assert_eq!(
        (class.activity(), class.tabs[0].session.client().room().votes().len()),
        (Activity::Vote, 1)
    );
    class.apply(tablet, LessonAction::Forward);
    class.apply(tablet, LessonAction::Forward);
    assert_eq!(class.tabs[0].lesson_page(), Some((FROM_A_FILE.to_owned(), 1)));
    let on_screen = class.tabs[0]
        .state
        .lessons()
        .reading()
        .map(|reading| reading.lesson().pages[1].body.clone());
    assert_eq!(page_on_phone(&class, 1).map(|copy| copy.pages[0].body.clone()), on_screen);
}

#[test]
fn the_traffic_of_a_phone_grows_linearly_with_the_lesson() {
    let [small, large] = [10, 100].map(|count| {
        let mut class = Class::new(Track::Workshop, 1);
        let pages: Vec<_> =
            (0..count).map(|nth| format!("{nth}. {QUESTION}").replacen(". ", ": ", 1)).collect();
        open(&mut class, &pages.iter().map(String::as_str).collect::<Vec<_>>());
        for _ in 0..count {
            class.vote(1);
            (0..2).for_each(|_| class.apply(0, LessonAction::Forward));
        }
        assert_eq!(
            class.tabs[1]
                .session
                .client()
                .room()
                .participants
                .values()
                .map(|you| you.correct)
                .sum::<u32>(),
            count
        );
        class.tabs[1].received.len()
    });
    assert!(large < 11 * small, "{small} and {large} bytes");
}

#[test]
fn a_rehearsal_gives_nothing_away_to_those_who_join_later() {
    let mut class = Class::new(Track::Workshop, 1);
    let first = format!("{QUESTION}\n```raft\ncluster 3\ntimeout S1\nuntil leader S1\n```\n");
    open(&mut class, &[&first, "Later.\n\n```raft\nrequest \"Later\"\n```\n"]);
    (0..8).for_each(|_| class.apply(0, LessonAction::Forward));
    assert!(class.tabs[1].received.contains("Later"));
    while !class.tabs[0]
        .state
        .lessons()
        .reading()
        .is_some_and(|reading| reading.has_open_question())
    {
        class.apply(0, LessonAction::Backward);
    }
    class.add_phone();
    let received = &class.tabs[2].received;
    assert!(
        received.contains("Who leads?")
            && !["Later", "timeout", r#""right":["#].iter().any(|secret| received.contains(secret)),
        "{received}"
    );
    assert!(!received.contains("Feedback"), "{received}");
}

#[test]
fn the_id_of_a_question_does_not_tell_which_choice_is_correct() {
    let lesson = custom_lesson(&lesson_file(&[QUESTION]));
    let mut class = Class::new(Track::Workshop, 1);
    open(&mut class, &[QUESTION]);
    let poll = class.tabs[1].session.client().room().poll.clone().expect("the vote is open");
    let id = lesson.page_ids()[0];
    assert!(
        poll.question
            .page()
            .is_some_and(|page| ![id, id >> 11, id << 11 >> 11].contains(&page.page))
    );
    assert_eq!(class.tabs[1].session.client().page_key(), None);
}

#[test]
fn a_page_that_no_longer_fits_is_reported_and_its_vote_still_counts() {
    let mut class = Class::new(Track::Workshop, 1);
    let padding = "x".repeat(MAX_LESSON_BYTES - 400);
    let is_unsent = (0..50).any(|version| {
        open(&mut class, &[&format!("{version} {padding}\n\n{QUESTION}")]);
        class.tabs[0].session.is_lesson_unsent()
    });
    assert_eq!((is_unsent, page_on_phone(&class, 1)), (true, None));
    class.vote(1);
    class.apply(0, LessonAction::Forward);
    assert!(
        class.tabs[1].session.client().room().participants.values().all(|you| you.correct == 1)
    );
}

#[test]
fn a_phone_ignores_a_page_whose_link_is_not_a_web_address() {
    let mut class = Class::new(Track::Workshop, 1);
    let packed =
        custom_lesson(&lesson_file(&["[a](https://ab.example)"])).pack_page(0, false, false);
    for (page, scheme, is_valid) in [(0, "https://ab.", true), (1, "javascript:", false)] {
        let id = LessonPage { lesson: "custom: T".to_owned(), page };
        let content = SharedText::default()
            .next_part(&packed.replace("https://ab.", scheme))
            .expect("it is new");
        class.ask(
            0,
            RoomAction::Page(SharedPage {
                id: id.clone(),
                index: 0,
                is_answered: false,
                hidden_ms: None,
                content,
            }),
        );
        assert_eq!(class.tabs[1].session.custom_page(&id).is_some(), is_valid);
    }
}

#[test]
fn a_phone_solves_a_challenge_without_its_solution_even_when_it_is_offline() {
    let mut class = Class::new(Track::Workshop, 1);
    open(
        &mut class,
        &[
            "Elect S2.\n\n```raft\ncluster 3\nhold\ngoal leader S2\ntimeout S2\ndeliver all\ndeliver all\n```\n",
        ],
    );
    assert_eq!(class.activity(), Activity::Challenge);
    assert!(!class.tabs[1].received.contains("timeout"), "{}", class.tabs[1].received);
    let copy = page_on_phone(&class, 1).expect("the phone has the page");
    class.apply(1, LessonAction::Open(copy, 0));
    assert!(class.tabs[1].session.is_attempting_challenge(&class.tabs[1].state));
    class.apply(1, LessonAction::Forward);
    assert!(
        class.tabs[1].state.lessons().reading().is_some_and(|reading| reading.goal().is_some())
    );
    class.set_cut(1, true);
    class
        .apply(1, app_state::ClusterAction::Execute(cluster::Command::Timeout(test_support::s(2))));
    (0..6).for_each(|_| class.apply(1, ClockAction::Step));
    class.apply(0, LessonAction::Forward);
    class.set_cut(1, false);
    class.settle();
    assert!(
        class.tabs[0]
            .session
            .client()
            .room()
            .participants
            .values()
            .all(|solver| solver.correct == 1)
    );
}

#[test]
fn the_copy_of_every_challenge_of_the_course_starts_from_the_same_cluster() {
    let start = |lesson: Rc<Lesson>, page| {
        let state = AppState::new(Settings::default()).expect("the settings are valid");
        let state =
            state.after(ClockAction::Animate(false)).after(LessonAction::Open(lesson, page));
        let reading = state.lessons().open_reading().expect("the lesson is open");
        (
            checksum(state.cluster()),
            reading.goal().cloned(),
            reading.lesson().pages[reading.page()].limits().cloned(),
        )
    };
    let mut count = 0;
    for lesson in super::plan::catalog("en").lessons() {
        for page in (0..lesson.pages.len()).filter(|page| lesson.pages[*page].goal().is_some()) {
            let copy = lesson::unpack(&lesson.pack_page(page, false, false))
                .expect("it is valid")
                .remove(0);
            assert_eq!(
                start(copy.into(), 0),
                start(lesson.clone(), page),
                "{} {page}",
                lesson.slug
            );
            count += 1;
        }
    }
    assert!(count > 3, "{count}");
}

#[test]
fn a_second_device_follows_a_lesson_that_sets_up_no_cluster() {
    let mut class = Class::new(Track::Workshop, 1);
    class.apply(0, app_state::Action::play_script("cluster 4\nseed 77\nrun 1s"));
    open(&mut class, &[QUESTION, &format!("Again. {QUESTION}"), "The end."]);
    let tablet = class.add_device();
    for page in [0, 1, 1, 2] {
        class.apply(tablet, LessonAction::Forward);
        let screens = [0, tablet].map(|tab| {
            class.tabs[tab]
                .state
                .lessons()
                .reading()
                .map(|reading| (reading.page(), reading.has_open_question()))
        });
        assert_eq!((screens[0], screens[0].map(|screen| screen.0)), (screens[1], Some(page)));
    }
}

#[test]
fn a_vote_on_a_reply_is_scored_once_even_if_an_earlier_page_is_edited() {
    let mut class = Class::new(Track::Workshop, 1);
    for (choice, extra) in [(1, ""), (0, "crash S3\nrestart S3\n")] {
        let setup = format!("One.\n\n```raft\ncluster 3\nhold\ntimeout S1\n{extra}```\n");
        let lesson = custom_lesson(&lesson_file(&[
            &setup,
            "Two.\n\n```raft\nask S2\nyou deliver S1->S2\n```\n",
        ]));
        class.apply(0, LessonAction::Open(lesson, 1));
        class.apply(0, LessonAction::Forward);
        assert_eq!(class.activity(), Activity::Vote);
        class.cast(1, choice);
        class.apply(0, LessonAction::Forward);
        let room = class.tabs[1].session.client().room();
        let scores: Vec<_> =
            room.participants.values().map(|you| (you.correct, you.answered)).collect();
        assert_eq!((room.is_revealed(), scores), (true, vec![(0, 1)]));
    }
}
