//! Tests a room's journal, its moves and answers, across snapshots and restarts.

use room::limits::{MAX_ROUND_MOVES, MAX_ROUNDS, MAX_SOURCE_BYTES};
use room::{Client, Move, ParticipantId, RoomAction, RoomQuestion, RoomRejection, TextPart};

use crate::network::{Network, token};
use crate::{ask, start};

fn play(answers: usize) -> Move {
    Move::Play { round: 0, task: 1, answers: vec![0; answers] }
}

#[test]
fn the_journal_survives_a_restart_and_reaches_latecomers() {
    let mut network = Network::open();
    network.join(1);
    let (question, anna) = (RoomQuestion::Exam(3), ParticipantId(1));
    network.submit(0, start([1]));
    network.submit(1, play(1));
    network.submit(0, ask(3));
    network.submit(
        1,
        RoomAction::Vote { question: question.clone(), chosen: [1].into(), tapped_ms: None },
    );
    network.submit(
        0,
        RoomAction::Reveal {
            question,
            correct: Some([0].into()),
            tapped_ms: None,
            concealed_ms: None,
        },
    );
    let room = network.pages[&0].room().clone();
    assert_eq!(*room.journal.moves, [(None, start([1])), (Some(anna), play(1))]);
    assert_eq!(room.scored_votes(), [(anna, &[1].into())].into());

    network.restart();
    network.join(2);
    assert_eq!(network.pages[&0].room().journal, room.journal);
    assert_eq!(network.pages[&2].room().journal.moves, room.journal.moves);
    assert!(network.pages[&2].room().votes().is_empty());
}

#[test]
fn participants_move_only_during_a_round() {
    let mut network = Network::open();
    network.join(1);
    assert_eq!(network.submit(1, play(1)), Some(RoomRejection::TooLate));
    network.submit(0, start([1]));
    assert_eq!(network.submit(1, Move::Stop), None);
    assert_eq!(network.submit(1, play(1)), None, "only the presenter ends a round");
    assert_eq!(network.submit(1, play(100)), Some(RoomRejection::TooLong));
    assert_eq!(network.submit(1, start([1])), Some(RoomRejection::OnlyPresenter));
    network.submit(0, Move::Stop);
    network.restart();
    network.connect(1, Client::returning(token(1), &network.code(), Some(ParticipantId(1)), false));
    assert_eq!(network.submit(1, play(1)), Some(RoomRejection::TooLate));
    network.submit(0, Move::Resume);
    assert_eq!(network.submit(1, play(1)), None);
}

#[test]
fn a_flood_is_reported_and_ends_with_its_round() {
    let mut network = Network::open();
    network.join(1);
    network.submit(0, start([1]));
    network.submit(1, play(1));
    assert!(!network.pages[&0].room().journal.is_round_flooded());
    let mut accepted = 1;
    for page in 10..14 {
        network.join(page);
        accepted += (0..4_500).take_while(|_| network.submit(page, play(16)).is_none()).count();
        network.close(page);
    }
    assert_eq!(accepted, MAX_ROUND_MOVES);
    assert!(network.pages[&0].room().journal.is_round_flooded());
    network.submit(0, start([1]));
    assert!(!network.pages[&0].room().journal.is_round_flooded());
    assert_eq!(network.submit(1, play(1)), None);
    assert_eq!(
        (0..MAX_ROUNDS).position(|_| network.submit(0, start([1])).is_some()),
        Some(MAX_ROUNDS - 2)
    );
}

#[test]
fn a_lesson_with_a_part_out_of_order_or_too_large_is_rejected() {
    let mut network = Network::open();
    let parts = [
        (0, MAX_SOURCE_BYTES + 1, "a", Some(RoomRejection::Full)),
        (0, 1, "ab", Some(RoomRejection::TooLate)),
        (0, 2, "a", None),
        (2, 2, "b", Some(RoomRejection::TooLate)),
        (1, 2, "b", None),
    ];
    for (offset, total, text, rejection) in parts {
        assert_eq!(network.pages[&0].room().lesson.get(), None);
        assert_eq!(
            network
                .submit(0, RoomAction::Lesson(TextPart { offset, total, text: text.to_owned() })),
            rejection
        );
    }
    assert_eq!(network.pages[&0].room().lesson.get().map(|text| &**text), Some("ab"));
}

#[test]
fn a_name_that_is_taken_gets_a_number() {
    let mut network = Network::open();
    for page in [1, 2, 3, 2] {
        network.join(page);
        network.submit(page, crate::rename("Anna"));
    }
    let names = [1, 2, 3].map(|page| {
        network.pages[&page].room().participants[&ParticipantId(page.into())].name.clone()
    });
    assert_eq!(names, ["Anna", "Anna (2)", "Anna (3)"]);
}

#[test]
fn names_may_contain_joiners_but_nothing_invisible() {
    let mut network = Network::open();
    network.join(1);
    let mut rename = |name: &str| network.submit(1, RoomAction::Rename { name: name.to_owned() });
    for name in ["👩\u{200D}💻", "علی\u{200C}رضا", "李雷", ""] {
        assert_eq!(rename(name), None, "{name:?}");
    }
    for name in ["\u{3164}", "\u{200D}", "a\u{200C}\u{200D}b", "a\u{200B}b"] {
        assert_eq!(rename(name), Some(RoomRejection::Name), "{name:?}");
    }
}
