//! Tests what participants get of a vote and of a custom lesson. `cli/tests/rooms/privacy.rs` checks
//! random sessions over real sockets.

use std::fs;
use std::path::Path;

use lesson::{Block, FROM_A_FILE, Lesson};
use proptest::prelude::*;
use room::{Client, GroupView, LessonPart, RoomAction, RoomQuestion, ShownLesson};
use serde_json::{Value, json};
use test_support::cases::cases;
use test_support::lessons::lesson_file;

use crate::ask;
use crate::network::{Network, token};

/// Returns the bytes that the host sends, and the times that it looks at a queue, for one vote.
fn cost_of_a_vote(participants: u16) -> [usize; 2] {
    let mut network = Network::open();
    (1..=participants).for_each(|page| network.join(page));
    network.cost = [0; 2];
    network.submit(0, ask(1));
    for page in 1..=participants {
        network
            .submit(page, RoomAction::Vote { question: RoomQuestion::Exam(1), chosen: [1].into() });
    }
    network.submit(0, RoomAction::Reveal { correct: Some([1].into()) });
    assert_eq!(network.pages[&0].room().correct_votes(), Some(participants.into()));
    network.cost
}

#[test]
fn the_cost_of_a_vote_grows_linearly_with_the_class() {
    for (small, large) in cost_of_a_vote(30).into_iter().zip(cost_of_a_vote(300)) {
        assert!(large < 11 * small, "{small} and {large}");
    }
}

#[test]
fn a_client_that_drops_entries_with_a_gap_gets_a_snapshot() {
    let mut network = Network::open();
    (1..=2).for_each(|page| network.join(page));
    network.submit(0, ask(1));
    let stuck = network.pages[&2].clone();
    network.submit(1, RoomAction::Vote { question: RoomQuestion::Exam(1), chosen: [1].into() });
    network.submit(0, ask(2));
    for kind in [r#"{"news":"#, r#"{"short":"#] {
        network.connect(2, stuck.clone());
        assert!(network.last_message.starts_with(kind), "{}", network.last_message);
    }
}

/// Sends a lesson to a new room with one participant.
fn room_with_lesson(source: &str) -> Network {
    let mut network = Network::open();
    network.join(1);
    let mut offset = 0;
    while offset < source.len() {
        let end = source.floor_char_boundary(offset + 5_000);
        let part = json!({"offset": offset, "total": source.len(), "text": source[offset..end]});
        assert_eq!(network.post(0, &json!({"cue": {"lesson": part}}).to_string()), None);
        offset = end;
    }
    network
}

fn lesson_on_phone(network: &Network) -> Lesson {
    let post = network.pages[&1].journal().posts().last().expect("the lesson is posted");
    let mut post: Value = serde_json::from_str(&post.text).expect("the post is JSON");
    let part: LessonPart = serde_json::from_value(post["cue"]["lesson"].take()).expect("it parses");
    lesson::read(FROM_A_FILE, &part.text).unwrap_or_else(|error| panic!("{error:?}: {}", part.text))
}

/// Checks that a phone gets no notes, no answers before the projector shows them, and all the rest.
fn assert_handed_out(source: &str, original: &Lesson) {
    let mut network = room_with_lesson(source);
    for (copy, page) in lesson_on_phone(&network).pages.iter().zip(&original.pages) {
        let is_neutral =
            |choice: &lesson::PageChoice| choice.is_correct && choice.feedback.is_empty();
        assert!(copy.choices().iter().all(is_neutral));
        assert!(copy.notes.is_empty() || (page.choices().is_empty() && !page.has_task()));
        assert_eq!(
            (copy.choices().len(), copy.setup_len()),
            (page.choices().len(), page.setup_len())
        );
    }
    for (page, original) in original.pages.iter().enumerate() {
        let (name, line) = (FROM_A_FILE.to_owned(), original.lines.len());
        let shown = ShownLesson { name, page, line, is_answered: true, ..ShownLesson::default() };
        let view = GroupView { lesson: Some(shown.into()), ..GroupView::default() };
        network.submit(0, RoomAction::Show(view));
    }
    let live = lesson_on_phone(&network);
    network.restart();
    network.connect(1, Client::newcomer(token(1), &network.code(), ""));
    assert_eq!(lesson_on_phone(&network), live);
    assert_eq!((&live.title, live.pages.len()), (&original.title, original.pages.len()));
    for (copy, page) in live.pages.iter().zip(&original.pages) {
        assert_eq!((&copy.body, copy.explanation()), (&page.body, page.explanation()));
        assert_eq!(copy.speaker_notes(), [] as [Block; 0]);
        let commands = |page: &lesson::Page| -> Vec<_> {
            page.lines.iter().map(|line| line.command.clone()).collect()
        };
        assert_eq!(commands(copy), commands(page));
    }
}

#[test]
fn every_lesson_of_the_course_could_be_handed_out() {
    let mut count = 0;
    for language in ["en", "ru", "zh"] {
        let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/lessons").join(language);
        for file in fs::read_dir(dir).expect("the lessons can be listed").flatten() {
            let source = fs::read_to_string(file.path()).unwrap_or_default();
            if let Ok(lesson) = lesson::read(FROM_A_FILE, &source) {
                assert_handed_out(&source, &lesson);
                count += 1;
            }
        }
    }
    assert!(count > 30, "{count}");
}

/// Generates a line of text in which any punctuation is escaped.
fn escaped_text() -> impl Strategy<Value = String> {
    let escape = |character: char| match character.is_ascii_punctuation() {
        true => format!("\\{character}"),
        false => character.to_string(),
    };
    "[!-/:-@\\[-`{-~a1]{1,4}( ?[!-/:-@\\[-`{-~a1]){0,4}"
        .prop_map(move |text| text.chars().map(escape).collect())
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn punctuation_never_becomes_markup([first, second, third] in [(); 3].map(|()| escaped_text())) {
        let page = format!(
            "{first}\n\n- {second}\n\n1. `` ` `` {third}\n\n> {third}\n\n* [x] {first}\n* [ ] {second}\n  {third}\n\n\
             > [!EXPLANATION]\n> {first}\n\n???\n\n{second}\n"
        );
        let source = lesson_file(&[&page]);
        assert_handed_out(&source, &lesson::read(FROM_A_FILE, &source).expect("the lesson is valid"));
    }
}
