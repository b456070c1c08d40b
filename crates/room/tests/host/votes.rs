//! Polls: everybody counts once, with their last choice before the answer was shown.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;
use room::{ParticipantId, Poll, Room, RoomAct, RoomEntry, RoomQuestion, RoomRefusal};
use test_support::cases::cases;

const CHOICES: u8 = 4;

const QUESTION: RoomQuestion = RoomQuestion::Exam(17);

fn poll(several: bool) -> Poll {
    Poll { question: QUESTION, choices: CHOICES, several }
}

fn vote(chosen: &[u8]) -> RoomAct {
    RoomAct::Vote { question: QUESTION, chosen: chosen.iter().copied().collect() }
}

/// Does what may be done.
fn act(room: &mut Room, by: Option<u32>, act: RoomAct) -> Result<(), RoomRefusal> {
    let by = by.map(ParticipantId);
    room.check(by, &act)?;
    room.apply(&RoomEntry { number: room.number + 1, at_ms: 0, by, act });
    Ok(())
}

/// A room of so many people that is asked something.
fn asked(people: u32, several: bool) -> Room {
    let mut room = Room::default();
    for id in 1..=people {
        act(&mut room, Some(id), RoomAct::Come { name: String::new() }).expect("they can come");
    }
    act(&mut room, None, RoomAct::Ask(poll(several))).expect("it can be asked");
    room
}

#[test]
fn an_answer_is_one_choice_unless_several_are_asked_for() {
    let mut room = asked(1, false);
    for wrong in [&[][..], &[0, 1], &[CHOICES]] {
        assert_eq!(act(&mut room, Some(1), vote(wrong)), Err(RoomRefusal::NoSuchChoice));
    }
    assert_eq!(act(&mut room, Some(1), vote(&[3])), Ok(()));
    let mut room = asked(1, true);
    assert_eq!(act(&mut room, Some(1), vote(&[0, CHOICES])), Err(RoomRefusal::NoSuchChoice));
    assert_eq!(act(&mut room, Some(1), vote(&[])), Ok(()), "nobody can be the answer");
    assert_eq!(act(&mut room, Some(1), vote(&[0, 3])), Ok(()));
    let right = Some([0, CHOICES].into());
    assert_eq!(act(&mut room, None, RoomAct::Reveal { right }), Err(RoomRefusal::NoSuchChoice));
}

#[test]
fn an_answer_to_the_last_question_does_not_count_for_the_next() {
    let mut room = asked(1, false);
    let next = Poll { question: RoomQuestion::Exam(18), ..poll(false) };
    act(&mut room, None, RoomAct::Ask(next)).expect("it can be asked");
    assert_eq!(act(&mut room, Some(1), vote(&[0])), Err(RoomRefusal::TooLate));
}

/// A voter and their choices; `None` for the presenter, who reveals them as the right answer.
type Said = (Option<u32>, BTreeSet<u8>);

fn said(people: u32) -> impl Strategy<Value = Vec<Said>> {
    let who = prop_oneof![12 => (1..=people).prop_map(Some), 1 => Just(None)];
    prop::collection::vec((who, prop::collection::btree_set(0..=CHOICES, 0..4)), 1..40)
}

proptest! {
    #![proptest_config(cases(2_000))]

    #[test]
    fn everybody_counts_once_with_what_they_chose_last_before_the_answer_was_shown(
        several in any::<bool>(), said in said(5)
    ) {
        let mut room = asked(5, several);
        let mut chosen = BTreeMap::new();
        let mut right = None;
        for (by, choices) in said {
            let is_answer = choices.iter().all(|it| *it < CHOICES) && (several || choices.len() == 1);
            let (question, shown) = (QUESTION, Some(choices.clone()));
            let outcome = act(&mut room, by, match by {
                Some(_) => RoomAct::Vote { question, chosen: choices.clone() },
                None => RoomAct::Reveal { right: shown },
            });
            let expected = match (&right, is_answer) {
                (Some(_), _) => Err(RoomRefusal::Revealed),
                (None, false) => Err(RoomRefusal::NoSuchChoice),
                (None, true) => Ok(()),
            };
            prop_assert_eq!(outcome, expected);
            match by {
                _ if outcome.is_err() => {}
                Some(id) => drop(chosen.insert(id, choices)),
                None => right = Some(choices),
            }
        }
        for (id, participant) in &room.participants {
            let is_right = chosen.get(&id.0).zip(right.as_ref()).map(|(chosen, right)| chosen == right);
            let score = (is_right.map_or(0, u32::from), is_right.map_or(0, |_| 1));
            prop_assert_eq!((participant.right, participant.answered), score);
        }
        let count = right.map(|right| chosen.values().filter(|it| **it == right).count());
        prop_assert_eq!(room.right_votes(), count);
    }
}
