//! How much of everything there can be: whoever meets a limit is told which, and nothing has changed.

use room::limits::{
    MAX_ACTS_A_SECOND, MAX_ACTS_EACH, MAX_ACTS_IN_ROOM, MAX_ANSWER_BYTES, MAX_CHOICES,
    MAX_LEADING_PAGES, MAX_MESSAGE_BYTES, MAX_NAME_CHARS, MAX_PARTICIPANTS, MAX_ROOMS,
    MAX_RUN_BYTES, MAX_TABLES, MAX_TRIES_AT_ONCE, MAX_WISHES_EACH, TRY_COST_MS,
};
use room::{
    HostTrouble, ParticipantId, Poll, RoomAct, RoomQuestion, RoomRefusal, RoomSeat, RunEdit,
    ShownTable, ToHost,
};

use crate::answers::{act, received, trouble};
use crate::line::{Hall, token};

fn rename(name: &str) -> RoomAct {
    RoomAct::Rename { name: name.to_owned() }
}

/// A table on which this has been done behind the first acts.
fn show(table: usize, keep: usize, done: &[String]) -> RoomAct {
    let edit = RunEdit { beginning: None, keep, acts: done.to_vec(), moments: 0 };
    let table = table.try_into().expect("there are few tables");
    RoomAct::Show(ShownTable { table, edit: Some(edit), ..ShownTable::default() })
}

#[test]
fn rooms_cannot_be_found_by_trying() {
    let mut hall = Hall::default();
    hall.open(1);
    hall.wait(3_600_000);
    for n in 0..MAX_TRIES_AT_ONCE {
        let tried = hall.enter_room("222222", n.into(), "");
        // Whoever knows a room gets no more tries by it.
        hall.enter(1_000 + u128::from(n), "");
        assert_eq!(received(&mut hall, &tried, trouble), HostTrouble::NoRoom);
    }
    let tried = hall.enter_room("222222", 0, "");
    assert_eq!(received(&mut hall, &tried, trouble), HostTrouble::TooManyTries);
    hall.wait(TRY_COST_MS);
    let tried = hall.enter_room("222222", 0, "");
    assert_eq!(received(&mut hall, &tried, trouble), HostTrouble::NoRoom);
}

/// A hundred people behind one address who come too early can come once the room is open.
#[test]
fn whoever_knows_a_room_can_try_again() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    act(&mut hall, &presenter, 1, RoomAct::Lock(true)).expect("a presenter can");
    for n in 0..=MAX_TRIES_AT_ONCE {
        let early = hall.enter(10 + u128::from(n), "");
        assert_eq!(received(&mut hall, &early, trouble), HostTrouble::Refused(RoomRefusal::Locked));
    }
    act(&mut hall, &presenter, 2, RoomAct::Lock(false)).expect("a presenter can");
    hall.enter(5, "Anna");
    assert_eq!(hall.room().participants.len(), 1);
}

#[test]
fn there_are_only_so_many_rooms() {
    let mut hall = Hall::default();
    for token in 0..MAX_ROOMS as u128 {
        hall.open(token);
        hall.wait(10 * TRY_COST_MS);
    }
    let one_more = hall.open(MAX_ROOMS as u128);
    assert_eq!(received(&mut hall, &one_more, trouble), HostTrouble::TooManyRooms);
}

#[test]
fn a_room_takes_only_so_many_people_until_one_goes() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    for number in 0..MAX_PARTICIPANTS as u128 {
        let page = hall.enter(10 + number, "");
        hall.hang_up(&page);
    }
    let one_more = hall.enter(2, "");
    assert_eq!(received(&mut hall, &one_more, trouble), HostTrouble::Refused(RoomRefusal::Full));
    assert_eq!(hall.room().participants.len(), MAX_PARTICIPANTS);
    act(&mut hall, &presenter, 1, RoomAct::Remove(ParticipantId(1))).expect("somebody goes");
    hall.enter(2, "");
    assert_eq!(hall.room().participants.len(), MAX_PARTICIPANTS);
}

#[test]
fn a_presenter_has_only_so_many_pages() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    for number in 0..MAX_LEADING_PAGES as u64 {
        let (id, secret) = (number + 1, u128::from(number) + 100);
        act(&mut hall, &presenter, id, RoomAct::Invite(Some(token(secret)))).expect("it can");
        hall.enter_to_lead(secret + 100, secret);
    }
    let id = MAX_LEADING_PAGES as u64 + 1;
    act(&mut hall, &presenter, id, RoomAct::Invite(Some(token(2)))).expect("it can");
    let one_more = hall.enter_to_lead(3, 2);
    assert_eq!(received(&mut hall, &one_more, trouble), HostTrouble::Refused(RoomRefusal::Full));
}

#[test]
fn a_room_takes_only_so_many_acts_and_the_presenter_can_still_end_it() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let anna = hall.enter(2, "Anna");
    // That she has come is one, too.
    for id in 1..MAX_ACTS_IN_ROOM {
        hall.wait(10);
        act(&mut hall, &presenter, id, RoomAct::Lock(true)).expect("there is space");
    }
    assert_eq!(act(&mut hall, &anna, 1, rename("Ann")), Err(RoomRefusal::Full));
    act(&mut hall, &presenter, MAX_ACTS_IN_ROOM, RoomAct::End).expect("it can be ended");
}

#[test]
fn nobody_fills_a_room_alone_and_what_they_did_goes_with_them() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let eve = hall.enter(2, "Eve");
    // That she has come is one, too.
    for id in 1..MAX_ACTS_EACH {
        hall.wait(50);
        act(&mut hall, &eve, id, rename("E")).expect("there is space");
    }
    assert_eq!(act(&mut hall, &eve, MAX_ACTS_EACH, rename("E")), Err(RoomRefusal::TooMuch));
    act(&mut hall, &presenter, 1, RoomAct::Remove(ParticipantId(1))).expect("she is sent out");
    assert_eq!(hall.room().acts, 1, "she was sent out");
}

#[test]
fn whoever_comes_and_goes_takes_no_space_and_spoils_no_lots() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    hall.enter(2, "Anna");
    let eve = hall.enter(3, "Eve");
    act(&mut hall, &eve, 1, RoomAct::Leave).expect("she can go");
    assert_eq!(hall.room().acts, 1, "Anna has come");
    let seat = Some(RoomSeat { table: 0, server: 1 });
    let lots = RoomAct::Seat(vec![(ParticipantId(1), seat), (ParticipantId(2), seat)]);
    act(&mut hall, &presenter, 1, lots).expect("Anna is there");
    assert_eq!(hall.room().seats_at(0).count(), 1);
}

#[test]
fn only_a_free_seat_at_a_table_that_plays_can_be_taken() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    hall.enter(2, "Anna");
    let boris = hall.enter(3, "Boris");
    let seat = |server| RoomSeat { table: 0, server };
    assert_eq!(act(&mut hall, &boris, 1, RoomAct::Sit(seat(2))), Err(RoomRefusal::SeatTaken));
    let lots = RoomAct::Seat(vec![(ParticipantId(1), Some(seat(1)))]);
    act(&mut hall, &presenter, 1, lots).expect("she sits down");
    assert_eq!(act(&mut hall, &boris, 2, RoomAct::Sit(seat(1))), Err(RoomRefusal::SeatTaken));
    assert_eq!(act(&mut hall, &boris, 3, RoomAct::Sit(seat(0))), Err(RoomRefusal::SeatTaken));
    act(&mut hall, &boris, 4, RoomAct::Sit(seat(2))).expect("it is free");
    assert_eq!(act(&mut hall, &boris, 5, RoomAct::Sit(seat(3))), Err(RoomRefusal::SeatTaken));
    assert_eq!(hall.room().seat_of(ParticipantId(2)), Some(seat(2)));
}

#[test]
fn who_does_too_much_in_a_second_is_told() {
    let mut hall = Hall::default();
    hall.open(1);
    let anna = hall.enter(2, "Anna");
    let mut id = 0;
    let mut accepted_of = |hall: &mut Hall, count| {
        let tries = (0..count).filter(|_| {
            id += 1;
            let outcome = act(hall, &anna, id, rename("A"));
            assert!(matches!(outcome, Ok(_) | Err(RoomRefusal::TooFast)), "{outcome:?}");
            outcome.is_ok()
        });
        tries.count()
    };
    // What was saved in the seconds before.
    accepted_of(&mut hall, 100);
    hall.wait(1_000);
    assert_eq!(accepted_of(&mut hall, 100), MAX_ACTS_A_SECOND as usize);
}

#[test]
fn a_name_is_short_and_has_no_letters_that_nobody_sees() {
    let mut hall = Hall::default();
    hall.open(1);
    for (token, name) in ["a\u{202E}b", "a\nb", &"a".repeat(MAX_NAME_CHARS + 1)].iter().enumerate()
    {
        let page = hall.enter(9 + token as u128, name);
        assert_eq!(received(&mut hall, &page, trouble), HostTrouble::Refused(RoomRefusal::Name));
    }
    assert_eq!(hall.room().number, 0);
    let anna = hall.enter(2, &"я".repeat(MAX_NAME_CHARS));
    let long = "я".repeat(MAX_NAME_CHARS + 1);
    assert_eq!(act(&mut hall, &anna, 1, rename(&long)), Err(RoomRefusal::Name));
}

#[test]
fn there_are_only_so_many_tables() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    hall.enter(2, "Anna");
    for table in 0..MAX_TABLES {
        act(&mut hall, &presenter, 1 + table as u64, show(table, 0, &[])).expect("it has space");
    }
    let outcome = act(&mut hall, &presenter, 50, show(MAX_TABLES, 0, &[]));
    assert_eq!(outcome, Err(RoomRefusal::Full));
    let seat = RoomSeat { table: MAX_TABLES as u8, server: 1 };
    let outcome =
        act(&mut hall, &presenter, 51, RoomAct::Seat(vec![(ParticipantId(1), Some(seat))]));
    assert_eq!(outcome, Err(RoomRefusal::Full));
    assert_eq!(hall.room().tables.len(), MAX_TABLES);
}

#[test]
fn a_run_grows_only_so_long() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let piece = ["a".repeat(50_000)];
    let fit = MAX_RUN_BYTES / (piece[0].len() + size_of::<String>());
    for nth in 0..fit {
        act(&mut hall, &presenter, 1 + nth as u64, show(0, nth, &piece)).expect("it has space");
    }
    let outcome = act(&mut hall, &presenter, 50, show(0, fit, &piece));
    assert_eq!(outcome, Err(RoomRefusal::TooLong));
    assert_eq!(hall.room().tables[0].run.acts.len(), fit);
    // What is taken back makes way.
    act(&mut hall, &presenter, 51, show(0, 3, &piece)).expect("it has space again");
}

/// Acts without a letter take memory, too.
#[test]
fn a_run_has_only_so_many_acts() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let empty = vec![String::new(); 10_000];
    let fits = |nth: &usize| {
        act(&mut hall, &presenter, 1 + *nth as u64, show(0, nth * empty.len(), &empty)).is_ok()
    };
    let fit = (0..100).take_while(fits).count();
    assert_eq!(fit, MAX_RUN_BYTES / (empty.len() * size_of::<String>()));
}

#[test]
fn a_seat_wants_only_so_much_at_once() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let anna = hall.enter(2, "Anna");
    let seat = RoomSeat { table: 0, server: 1 };
    act(&mut hall, &presenter, 1, show(0, 0, &[])).expect("a table is laid");
    let seats = RoomAct::Seat(vec![(ParticipantId(1), Some(seat))]);
    act(&mut hall, &presenter, 2, seats).expect("she sits down");
    for id in 1..=MAX_WISHES_EACH as u64 {
        act(&mut hall, &anna, id, RoomAct::Hand { note: id }).expect("she can wish");
    }
    assert_eq!(act(&mut hall, &anna, 50, RoomAct::Hand { note: 0 }), Err(RoomRefusal::Full));
    let answers = "a".repeat(MAX_ANSWER_BYTES + 1);
    let outcome = act(&mut hall, &anna, 51, RoomAct::Answer { place: 0, answers });
    assert_eq!(outcome, Err(RoomRefusal::TooLong));
}

#[test]
fn a_question_is_short_and_has_few_answers() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let ask = |bytes, choices| {
        let question = RoomQuestion::Page { lesson: "a".repeat(bytes), page: 0 };
        RoomAct::Ask(Poll { question, choices, several: false })
    };
    let outcome = act(&mut hall, &presenter, 1, ask(1, MAX_CHOICES + 1));
    assert_eq!(outcome, Err(RoomRefusal::Full));
    let outcome = act(&mut hall, &presenter, 2, ask(MAX_ANSWER_BYTES + 1, 2));
    assert_eq!(outcome, Err(RoomRefusal::TooLong));
    act(&mut hall, &presenter, 3, ask(MAX_ANSWER_BYTES, MAX_CHOICES)).expect("this fits");
}

#[test]
fn a_message_has_only_so_many_bytes() {
    let message = |bytes: usize| {
        let text = serde_json::to_string(&ToHost::Do { id: 1, act: RoomAct::Leave });
        let text = text.expect("it is JSON");
        format!("{}{text}", " ".repeat(bytes - text.len()))
    };
    assert!(ToHost::read(&message(MAX_MESSAGE_BYTES)).is_ok());
    let outcome = ToHost::read(&message(MAX_MESSAGE_BYTES + 1));
    assert_eq!(outcome, Err(HostTrouble::Refused(RoomRefusal::TooLong)));
}
