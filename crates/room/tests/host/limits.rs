//! Tests that exceeding a room limit returns the matching error and changes nothing.

use room::limits::{
    MAX_ACTIONS_PER_PARTICIPANT, MAX_ACTIONS_PER_ROOM, MAX_ACTIONS_PER_SECOND, MAX_ANSWER_BYTES,
    MAX_CHOICES, MAX_EXTRA_PRESENTERS, MAX_GROUPS, MAX_ID_BYTES, MAX_MESSAGE_BYTES, MAX_NAME_CHARS,
    MAX_PARTICIPANTS, MAX_ROOMS, MAX_RUN_BYTES, MAX_SEAT_REQUESTS_PER_PARTICIPANT,
    WRONG_CODE_BURST, WRONG_CODE_INTERVAL_MS,
};
use room::{
    GroupView, HostError, ParticipantId, Poll, RoomAction, RoomQuestion, RoomRejection, RoomSeat,
    RunEdit, ToHost,
};

use crate::replies::{host_error, received, submit};
use crate::simulation::{Simulation, token};

fn rename(name: &str) -> RoomAction {
    RoomAction::Rename { name: name.to_owned() }
}

/// Returns an action that keeps a cluster's first `keep` commands and appends `commands`.
fn show(cluster: usize, keep: usize, commands: &[String]) -> RoomAction {
    let edit = RunEdit { header: None, keep, commands: commands.to_vec(), steps: 0 };
    let cluster = cluster.try_into().expect("the index fits in a u8");
    RoomAction::Show(GroupView { group: cluster, edit: Some(edit), ..GroupView::default() })
}

#[test]
fn guessing_codes_is_rate_limited() {
    let mut sim = Simulation::default();
    sim.open(1);
    sim.wait(3_600_000);
    for n in 0..WRONG_CODE_BURST {
        let guesser = sim.enter_room("222222", n.into(), "");
        // Entering with a correct code does not earn extra guesses.
        sim.enter(1_000 + u128::from(n), "");
        assert_eq!(received(&mut sim, &guesser, host_error), HostError::NoSuchRoom);
    }
    let guesser = sim.enter_room("222222", 0, "");
    assert_eq!(received(&mut sim, &guesser, host_error), HostError::TooManyTries);
    sim.wait(WRONG_CODE_INTERVAL_MS);
    let guesser = sim.enter_room("222222", 0, "");
    assert_eq!(received(&mut sim, &guesser, host_error), HostError::NoSuchRoom);
}

/// Sends wrong codes from the current address until the host rate-limits it.
fn exhaust_attempts(sim: &mut Simulation) {
    for _ in 0..WRONG_CODE_BURST {
        sim.enter_room("222222", 0, "");
    }
    let page = sim.enter_room("222222", 0, "");
    assert_eq!(received(sim, &page, host_error), HostError::TooManyTries);
}

#[test]
fn typos_do_not_lock_out_a_class_that_shares_an_address() {
    let mut sim = Simulation::default();
    sim.open(1);
    sim.address = [192, 0, 2, 2].into();
    sim.enter(2, "Anna");
    exhaust_attempts(&mut sim);
    for number in 0..300 {
        sim.enter(10 + number, "");
    }
    assert_eq!(sim.room().participants.len(), 301);
    sim.open(3);
    assert_eq!(sim.rooms(), 2, "wrong codes do not prevent opening a room");
}

#[test]
fn a_rate_limited_address_cannot_discover_rooms_on_other_networks() {
    let mut sim = Simulation::default();
    sim.open(1);
    sim.address = [192, 0, 2, 2].into();
    exhaust_attempts(&mut sim);
    let page = sim.enter(2, "");
    assert_eq!(received(&mut sim, &page, host_error), HostError::TooManyTries);
    sim.wait(WRONG_CODE_INTERVAL_MS);
    sim.enter(2, "");
    assert_eq!(sim.room().participants.len(), 1);
}

/// A hundred people who share an address and try a locked room can join once it is unlocked.
#[test]
fn a_correct_code_does_not_count_toward_the_rate_limit() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    submit(&mut sim, &presenter, 1, RoomAction::Lock(true)).expect("the action is accepted");
    for n in 0..=WRONG_CODE_BURST {
        let early = sim.enter(10 + u128::from(n), "");
        assert_eq!(
            received(&mut sim, &early, host_error),
            HostError::Rejected(RoomRejection::Locked)
        );
    }
    submit(&mut sim, &presenter, 2, RoomAction::Lock(false)).expect("the action is accepted");
    sim.enter(5, "Anna");
    assert_eq!(sim.room().participants.len(), 1);
}

#[test]
fn a_locked_room_rejects_new_names() {
    let mut sim = Simulation::default();
    let (presenter, anna) = (sim.open(1), sim.enter(2, "Anna"));
    submit(&mut sim, &presenter, 1, RoomAction::Lock(true)).expect("the action is accepted");
    assert_eq!(submit(&mut sim, &anna, 1, rename("Ann")), Err(RoomRejection::Locked));
    assert_eq!(sim.room().participants[&ParticipantId(1)].name, "Anna");
    submit(&mut sim, &presenter, 2, RoomAction::Lock(false)).expect("the action is accepted");
    submit(&mut sim, &anna, 2, rename("Ann")).expect("the action is accepted");
    assert_eq!(sim.room().participants[&ParticipantId(1)].name, "Ann");
}

#[test]
fn the_number_of_rooms_is_limited() {
    let mut sim = Simulation::default();
    for token in 0..MAX_ROOMS as u128 {
        sim.open(token);
        sim.wait(10 * WRONG_CODE_INTERVAL_MS);
    }
    let one_more = sim.open(MAX_ROOMS as u128);
    assert_eq!(received(&mut sim, &one_more, host_error), HostError::TooManyRooms);
}

#[test]
fn a_full_room_admits_a_participant_after_one_is_removed() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    for number in 0..MAX_PARTICIPANTS as u128 {
        let page = sim.enter(10 + number, "");
        sim.disconnect(&page);
    }
    let one_more = sim.enter(2, "");
    assert_eq!(received(&mut sim, &one_more, host_error), HostError::Rejected(RoomRejection::Full));
    assert_eq!(sim.room().participants.len(), MAX_PARTICIPANTS);
    submit(&mut sim, &presenter, 1, RoomAction::Remove(ParticipantId(1)))
        .expect("the removal is accepted");
    sim.enter(2, "");
    assert_eq!(sim.room().participants.len(), MAX_PARTICIPANTS);
}

#[test]
fn the_number_of_presenter_pages_is_limited() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    for number in 0..MAX_EXTRA_PRESENTERS as u64 {
        let (id, secret) = (number + 1, u128::from(number) + 100);
        submit(&mut sim, &presenter, id, RoomAction::Invite(Some(token(secret))))
            .expect("the action is accepted");
        sim.enter_as_presenter(secret + 100, secret);
    }
    let id = MAX_EXTRA_PRESENTERS as u64 + 1;
    submit(&mut sim, &presenter, id, RoomAction::Invite(Some(token(2))))
        .expect("the action is accepted");
    let one_more = sim.enter_as_presenter(3, 2);
    assert_eq!(received(&mut sim, &one_more, host_error), HostError::Rejected(RoomRejection::Full));
}

#[test]
fn the_presenter_can_end_a_room_at_its_action_limit() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let anna = sim.enter(2, "Anna");
    // Joining counts as an action.
    for id in 1..MAX_ACTIONS_PER_ROOM {
        sim.wait(10);
        submit(&mut sim, &presenter, id, RoomAction::Lock(false))
            .expect("the limit is not reached yet");
    }
    // Anna has a reserve that nobody else can use up, and she can always leave.
    let rejection = (1..MAX_ACTIONS_PER_PARTICIPANT).find_map(|id| {
        sim.wait(50);
        Some((id, submit(&mut sim, &anna, id, rename("Ann")).err()?))
    });
    assert_eq!(rejection, Some((500, RoomRejection::Full)));
    submit(&mut sim, &anna, 501, RoomAction::Leave).expect("leaving is accepted");
    submit(&mut sim, &presenter, MAX_ACTIONS_PER_ROOM, RoomAction::End)
        .expect("the presenter can end the room");
}

#[test]
fn one_participant_cannot_fill_a_room() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let eve = sim.enter(2, "Eve");
    // Joining counts as an action.
    for id in 1..MAX_ACTIONS_PER_PARTICIPANT {
        sim.wait(50);
        submit(&mut sim, &eve, id, rename("E")).expect("the limit is not reached yet");
    }
    assert_eq!(
        submit(&mut sim, &eve, MAX_ACTIONS_PER_PARTICIPANT, rename("E")),
        Err(RoomRejection::QuotaExceeded)
    );
    submit(&mut sim, &presenter, 1, RoomAction::Remove(ParticipantId(1)))
        .expect("the removal is accepted");
    assert_eq!(sim.room().action_count, 1, "only the removal still counts");
}

#[test]
fn a_departed_participant_uses_no_quota_and_is_skipped_in_seating() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    sim.enter(2, "Anna");
    let eve = sim.enter(3, "Eve");
    submit(&mut sim, &eve, 1, RoomAction::Leave).expect("leaving is accepted");
    assert_eq!(sim.room().action_count, 1, "only Anna's arrival counts");
    let seat = Some(RoomSeat { group: 0, server: 1 });
    let seating = RoomAction::Seat(vec![(ParticipantId(1), seat), (ParticipantId(2), seat)]);
    submit(&mut sim, &presenter, 1, seating).expect("the seating is accepted");
    assert_eq!(sim.room().seats_at(0).count(), 1);
}

#[test]
fn only_a_free_seat_in_a_cluster_with_players_can_be_taken() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    sim.enter(2, "Anna");
    let boris = sim.enter(3, "Boris");
    let seat = |server| RoomSeat { group: 0, server };
    assert_eq!(
        submit(&mut sim, &boris, 1, RoomAction::Sit(seat(2))),
        Err(RoomRejection::SeatTaken)
    );
    let seating = RoomAction::Seat(vec![(ParticipantId(1), Some(seat(1)))]);
    submit(&mut sim, &presenter, 1, seating).expect("the seating is accepted");
    assert_eq!(
        submit(&mut sim, &boris, 2, RoomAction::Sit(seat(1))),
        Err(RoomRejection::SeatTaken)
    );
    assert_eq!(
        submit(&mut sim, &boris, 3, RoomAction::Sit(seat(0))),
        Err(RoomRejection::SeatTaken)
    );
    submit(&mut sim, &boris, 4, RoomAction::Sit(seat(2))).expect("the seat is free");
    assert_eq!(
        submit(&mut sim, &boris, 5, RoomAction::Sit(seat(3))),
        Err(RoomRejection::SeatTaken)
    );
    assert_eq!(sim.room().seat_of(ParticipantId(2)), Some(seat(2)));
}

#[test]
fn actions_are_rate_limited() {
    let mut sim = Simulation::default();
    sim.open(1);
    let anna = sim.enter(2, "Anna");
    let mut id = 0;
    let mut count_accepted = |sim: &mut Simulation, count| {
        let accepted = (0..count).filter(|_| {
            id += 1;
            let outcome = submit(sim, &anna, id, rename("A"));
            assert!(matches!(outcome, Ok(_) | Err(RoomRejection::TooFast)), "{outcome:?}");
            outcome.is_ok()
        });
        accepted.count()
    };
    // Use up the burst allowance.
    count_accepted(&mut sim, 100);
    sim.wait(1_000);
    assert_eq!(count_accepted(&mut sim, 100), MAX_ACTIONS_PER_SECOND as usize);
}

#[test]
fn long_names_and_invisible_characters_are_rejected() {
    let mut sim = Simulation::default();
    sim.open(1);
    for (token, name) in ["a\u{202E}b", "a\nb", &"a".repeat(MAX_NAME_CHARS + 1)].iter().enumerate()
    {
        let page = sim.enter(9 + token as u128, name);
        assert_eq!(received(&mut sim, &page, host_error), HostError::Rejected(RoomRejection::Name));
    }
    assert_eq!(sim.room().number, 0);
    let anna = sim.enter(2, &"я".repeat(MAX_NAME_CHARS));
    let long = "я".repeat(MAX_NAME_CHARS + 1);
    assert_eq!(submit(&mut sim, &anna, 1, rename(&long)), Err(RoomRejection::Name));
}

#[test]
fn the_number_of_clusters_is_limited() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    sim.enter(2, "Anna");
    for cluster in 0..MAX_GROUPS {
        submit(&mut sim, &presenter, 1 + cluster as u64, show(cluster, 0, &[]))
            .expect("the limit is not reached yet");
    }
    let outcome = submit(&mut sim, &presenter, 50, show(MAX_GROUPS, 0, &[]));
    assert_eq!(outcome, Err(RoomRejection::Full));
    let seat = RoomSeat { group: MAX_GROUPS as u8, server: 1 };
    let outcome =
        submit(&mut sim, &presenter, 51, RoomAction::Seat(vec![(ParticipantId(1), Some(seat))]));
    assert_eq!(outcome, Err(RoomRejection::Full));
    assert_eq!(sim.room().groups.len(), MAX_GROUPS);
}

#[test]
fn the_size_of_a_run_is_limited() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let chunk = ["a".repeat(50_000)];
    let max_chunks = MAX_RUN_BYTES / (chunk[0].len() + size_of::<String>());
    for nth in 0..max_chunks {
        submit(&mut sim, &presenter, 1 + nth as u64, show(0, nth, &chunk))
            .expect("the limit is not reached yet");
    }
    let outcome = submit(&mut sim, &presenter, 50, show(0, max_chunks, &chunk));
    assert_eq!(outcome, Err(RoomRejection::TooLong));
    assert_eq!(sim.room().groups[0].run.commands.len(), max_chunks);
    // Undoing commands frees their space.
    submit(&mut sim, &presenter, 51, show(0, 3, &chunk)).expect("the shorter run fits");
}

/// Empty commands use memory too.
#[test]
fn empty_commands_count_toward_the_size_of_a_run() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let empty = vec![String::new(); 10_000];
    let fits = |nth: &usize| {
        submit(&mut sim, &presenter, 1 + *nth as u64, show(0, nth * empty.len(), &empty)).is_ok()
    };
    let max_chunks = (0..100).take_while(fits).count();
    assert_eq!(max_chunks, MAX_RUN_BYTES / (empty.len() * size_of::<String>()));
}

#[test]
fn seat_requests_are_limited() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let anna = sim.enter(2, "Anna");
    let seat = RoomSeat { group: 0, server: 1 };
    submit(&mut sim, &presenter, 1, show(0, 0, &[])).expect("the cluster is created");
    let seats = RoomAction::Seat(vec![(ParticipantId(1), Some(seat))]);
    submit(&mut sim, &presenter, 2, seats).expect("the seating is accepted");
    for id in 1..=MAX_SEAT_REQUESTS_PER_PARTICIPANT as u64 {
        submit(&mut sim, &anna, id, RoomAction::Deliver { message: id })
            .expect("the request is accepted");
    }
    assert_eq!(
        submit(&mut sim, &anna, 50, RoomAction::Deliver { message: 0 }),
        Err(RoomRejection::Full)
    );
    let answers = "a".repeat(MAX_ANSWER_BYTES + 1);
    let outcome = submit(&mut sim, &anna, 51, RoomAction::Answer { position: 0, answers });
    assert_eq!(outcome, Err(RoomRejection::TooLong));
    // Pending deliveries never keep out the answer that the whole group is waiting for.
    let waiting = GroupView { pending_question: "S1 step".to_owned(), ..GroupView::default() };
    submit(&mut sim, &presenter, 3, RoomAction::Show(waiting)).expect("the question is published");
    let answer = RoomAction::Answer { position: 0, answers: "yes".to_owned() };
    submit(&mut sim, &anna, 52, answer).expect("the answer is accepted");
}

#[test]
fn the_size_of_a_poll_is_limited() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let ask = |bytes, choices| {
        let question = RoomQuestion::Page(room::LessonPage { lesson: "a".repeat(bytes), page: 0 });
        RoomAction::StartPoll(Poll { question, choices, several: false })
    };
    let outcome = submit(&mut sim, &presenter, 1, ask(1, MAX_CHOICES + 1));
    assert_eq!(outcome, Err(RoomRejection::Full));
    let outcome = submit(&mut sim, &presenter, 2, ask(MAX_ID_BYTES + 1, 2));
    assert_eq!(outcome, Err(RoomRejection::TooLong));
    submit(&mut sim, &presenter, 3, ask(MAX_ID_BYTES, MAX_CHOICES))
        .expect("the poll is within the limits");
}

#[test]
fn the_size_of_a_message_is_limited() {
    let message = |bytes: usize| {
        let text = serde_json::to_string(&ToHost::Do { id: 1, action: RoomAction::Leave });
        let text = text.expect("the message serializes");
        format!("{}{text}", " ".repeat(bytes - text.len()))
    };
    assert!(ToHost::read(&message(MAX_MESSAGE_BYTES)).is_ok());
    let outcome = ToHost::read(&message(MAX_MESSAGE_BYTES + 1));
    assert_eq!(outcome, Err(HostError::Rejected(RoomRejection::TooLong)));
}
