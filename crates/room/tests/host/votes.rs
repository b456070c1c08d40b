//! Tests that polls count each participant once, using their last vote before the reveal.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;
use room::{ParticipantId, Poll, Room, RoomAction, RoomEntry, RoomQuestion, RoomRejection};
use test_support::cases::cases;

const CHOICES: u8 = 4;

const QUESTION: RoomQuestion = RoomQuestion::Exam(17);

fn poll(multi_select: bool) -> Poll {
    Poll { question: QUESTION, choices: CHOICES, several: multi_select }
}

fn vote(chosen: &[u8]) -> RoomAction {
    RoomAction::Vote {
        question: QUESTION,
        chosen: chosen.iter().copied().collect(),
        tapped_ms: None,
    }
}

/// Checks an action and applies it if it is allowed.
fn submit(room: &mut Room, by: Option<u32>, action: RoomAction) -> Result<(), RoomRejection> {
    let by = by.map(ParticipantId);
    room.check(by, &action)?;
    room.apply(&RoomEntry { number: room.number + 1, at_ms: 0, by, action, names: Vec::new() });
    Ok(())
}

/// Returns a room with this many participants and an open poll.
fn room_with_poll(participants: u32, multi_select: bool) -> Room {
    let mut room = Room::default();
    for id in 1..=participants {
        submit(&mut room, Some(id), RoomAction::Join { name: String::new() })
            .expect("joining is accepted");
    }
    submit(&mut room, None, RoomAction::StartPoll(poll(multi_select)))
        .expect("the poll is accepted");
    room
}

#[test]
fn a_vote_has_one_choice_unless_the_poll_allows_several() {
    let mut room = room_with_poll(1, false);
    for wrong in [&[][..], &[0, 1], &[CHOICES]] {
        assert_eq!(submit(&mut room, Some(1), vote(wrong)), Err(RoomRejection::NoSuchChoice));
    }
    assert_eq!(submit(&mut room, Some(1), vote(&[3])), Ok(()));
    let mut room = room_with_poll(1, true);
    assert_eq!(submit(&mut room, Some(1), vote(&[0, CHOICES])), Err(RoomRejection::NoSuchChoice));
    assert_eq!(submit(&mut room, Some(1), vote(&[])), Ok(()), "an empty selection is valid");
    assert_eq!(submit(&mut room, Some(1), vote(&[0, 3])), Ok(()));
    let correct = Some([0, CHOICES].into());
    assert_eq!(
        submit(
            &mut room,
            None,
            RoomAction::Reveal { question: QUESTION, correct, tapped_ms: None, concealed_ms: None }
        ),
        Err(RoomRejection::NoSuchChoice)
    );
}

#[test]
fn a_vote_is_accepted_on_any_question_that_has_been_asked() {
    let mut room = room_with_poll(1, false);
    let early =
        RoomAction::Vote { question: RoomQuestion::Exam(18), chosen: [0].into(), tapped_ms: None };
    assert_eq!(submit(&mut room, Some(1), early), Err(RoomRejection::TooLate));
    submit(&mut room, None, RoomAction::DismissPoll).expect("the poll is dismissed");
    assert_eq!(submit(&mut room, Some(1), vote(&[0])), Ok(()));
}

/// A voter and their choices. If the voter is `None`, the presenter reveals these choices as the
/// correct answer instead.
type Ballot = (Option<u32>, BTreeSet<u8>);

fn ballots(participants: u32) -> impl Strategy<Value = Vec<Ballot>> {
    let voter = prop_oneof![12 => (1..=participants).prop_map(Some), 1 => Just(None)];
    prop::collection::vec((voter, prop::collection::btree_set(0..=CHOICES, 0..4)), 1..40)
}

proptest! {
    #![proptest_config(cases(2_000))]

    #[test]
    fn only_the_last_vote_before_the_reveal_counts(
        multi_select in any::<bool>(), ballots in ballots(5)
    ) {
        let mut room = room_with_poll(5, multi_select);
        let mut chosen = BTreeMap::new();
        let mut correct = None;
        for (by, choices) in ballots {
            let has_valid_count = choices.len() == 1 || (by.is_none() && !choices.is_empty());
            let is_valid = choices.iter().all(|choice| *choice < CHOICES) && (multi_select || has_valid_count);
            let (question, shown) = (QUESTION, Some(choices.clone()));
            let outcome = submit(&mut room, by, match by {
                Some(_) => RoomAction::Vote { question, chosen: choices.clone(), tapped_ms: None },
                None => RoomAction::Reveal { question, correct: shown, tapped_ms: None, concealed_ms: None },
            });
            prop_assert_eq!(outcome, is_valid.ok_or(RoomRejection::NoSuchChoice));
            match by {
                _ if outcome.is_err() || correct.is_some() => {}
                Some(id) => drop(chosen.insert(id, choices)),
                None => correct = Some(choices),
            }
        }
        let scores = |vote: &BTreeSet<u8>, correct: &BTreeSet<u8>| {
            if multi_select { vote == correct } else { vote.is_subset(correct) }
        };
        for (id, participant) in &room.participants {
            let is_correct =
                chosen.get(&id.0).zip(correct.as_ref()).map(|(chosen, correct)| scores(chosen, correct));
            let score = (is_correct.map_or(0, u32::from), is_correct.map_or(0, |_| 1));
            prop_assert_eq!((participant.correct, participant.answered), score);
        }
    }
}
