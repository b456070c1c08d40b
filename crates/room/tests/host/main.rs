//! Tests room hosts and their pages over simulated connections and a simulated disk.

mod journal;
mod limits;
mod migration;
mod network;
mod presenters;
mod privacy;
mod replies;
mod schedules;
mod simulation;
mod untrusted;
mod votes;
mod watchdog;

use replies::{accepted, host_error, received};
use room::{
    Client, FromHost, HostError, PROTOCOL, ParticipantId, Poll, RoomAction, RoomQuestion,
    RoomRejection, ToHost,
};
use simulation::Simulation;

/// Returns the action that asks the exam question with this number.
fn ask(number: u64) -> RoomAction {
    RoomAction::StartPoll(Poll { question: RoomQuestion::Exam(number), choices: 2, several: false })
}

/// Returns the move that starts a round with these players.
fn start(players: impl IntoIterator<Item = u32>) -> room::Move {
    let players = players.into_iter().map(ParticipantId).collect();
    room::Move::Start {
        game: "election".to_owned(),
        seed: 1,
        players,
        uncorrected: false,
        rules: None,
    }
}

fn rename(name: &str) -> RoomAction {
    RoomAction::Rename { name: name.to_owned() }
}

#[test]
fn accepted_actions_are_broadcast() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let (anna, boris) = (sim.enter(2, "Anna"), sim.enter(3, "Борис"));
    sim.take_messages(&presenter);
    sim.send(&anna, ToHost::Do { id: 1, action: rename("Ann") });
    let entries_in = |message: &FromHost| match message {
        FromHost::Entries(entries) => entries.iter().map(|entry| entry.number).max(),
        _ => None,
    };
    assert_eq!(received(&mut sim, &presenter, entries_in), 3);
    // The sender receives the entry before the acknowledgment.
    let to_anna = sim.take_messages(&anna);
    assert!(matches!(
        to_anna[..],
        [.., FromHost::Entries(_), FromHost::Accepted { id: 1, number: 3 }]
    ));
    sim.take_messages(&boris);
    assert_eq!(sim.room().participants[&ParticipantId(1)].name, "Ann");
}

#[test]
fn a_retried_action_is_applied_once_and_gets_the_same_reply() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    for _ in 0..2 {
        sim.send(&presenter, ToHost::Do { id: 1, action: ask(7) });
        assert_eq!(received(&mut sim, &presenter, accepted), 1);
    }
    // The outcome survives a crash.
    sim.kill();
    let presenter = sim.open(1);
    sim.send(&presenter, ToHost::Do { id: 1, action: ask(7) });
    assert_eq!(received(&mut sim, &presenter, accepted), 1);
    assert_eq!(sim.room().number, 1);
}

#[test]
fn a_second_connection_with_the_same_token_replaces_the_first() {
    let mut sim = Simulation::default();
    sim.open(1);
    let phone = sim.enter(2, "Anna");
    let laptop = sim.enter(2, "Anna");
    assert_eq!(received(&mut sim, &phone, host_error), HostError::Replaced);
    assert!(sim.is_closed(&phone) && !sim.is_closed(&laptop));
    assert_eq!(sim.room().participants.len(), 1);
}

#[test]
fn a_removed_participant_is_notified_and_cannot_rejoin() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let anna = sim.enter(2, "Anna");
    sim.send(&presenter, ToHost::Do { id: 1, action: RoomAction::Remove(ParticipantId(1)) });
    assert_eq!(received(&mut sim, &anna, host_error), HostError::Rejected(RoomRejection::Removed));
    let again = sim.enter(2, "Anna");
    assert_eq!(received(&mut sim, &again, host_error), HostError::Rejected(RoomRejection::Removed));
}

#[test]
fn only_the_presenter_receives_the_list_of_connected_pages() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let (anna, boris) = (sim.enter(2, ""), sim.enter(3, ""));
    let presence = |message: &FromHost| match message {
        FromHost::Presence(presence) => Some(presence.iter().flatten().count()),
        _ => None,
    };
    sim.wait(1_000);
    assert_eq!(received(&mut sim, &presenter, presence), 2);
    sim.disconnect(&boris);
    sim.wait(1_000);
    assert_eq!(received(&mut sim, &presenter, presence), 1);
    assert!(sim.take_messages(&anna).iter().all(|message| presence(message).is_none()));
}

#[test]
fn a_slow_page_blocks_no_one_and_catches_up_in_one_message() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let slow = sim.enter(2, "slow");
    for id in 1..=40 {
        sim.send(&presenter, ToHost::Do { id, action: ask(id) });
        assert_eq!(received(&mut sim, &presenter, accepted), id + 1);
    }
    sim.take_messages(&slow);
    sim.wait(1_000);
    let entries_in = |message: &FromHost| match message {
        FromHost::Entries(entries) => Some(entries.len()),
        _ => None,
    };
    assert!(received(&mut sim, &slow, entries_in) > 10, "the missed entries arrive in one message");
    assert_eq!(sim.seen(&slow), 41);
}

#[test]
fn pages_on_other_hosts_count_as_connected() {
    let mut sim = Simulation::with_hosts(2);
    let presenter = sim.open(1);
    let remote_page = sim.enter(2, "Anna");
    let presence = |message: &FromHost| match message {
        FromHost::Presence(presence) => Some(presence.clone()),
        _ => None,
    };
    sim.wait(1_000);
    sim.take_messages(&presenter);
    sim.wait(1_000);
    assert_eq!(received(&mut sim, &presenter, presence), [None, Some(ParticipantId(1))]);
    // The room does not expire while a page is connected to any host.
    sim.disconnect(&presenter);
    (0..48 * 60).for_each(|_| sim.wait(60_000));
    assert_eq!(sim.rooms(), 1);
    // Reconnecting to another host replaces the first connection.
    let again = sim.enter(2, "Anna");
    sim.wait(1_000);
    assert_eq!(received(&mut sim, &remote_page, host_error), HostError::Replaced);
    assert!(!sim.is_closed(&again));
}

#[test]
fn an_empty_room_expires_after_a_day() {
    let mut sim = Simulation::default();
    let presenter = sim.open(1);
    let mut client = Client::presenter(simulation::token(1));
    sim.take_messages(&presenter).into_iter().for_each(|message| drop(client.handle(message)));
    assert_eq!(client.retention_hours(), 24, "the welcome includes the retention time");
    sim.send(&presenter, ToHost::Do { id: 1, action: RoomAction::Lock(true) });
    sim.wait(48 * 3_600_000);
    assert_eq!(sim.rooms(), 1, "a page is still connected");
    sim.disconnect(&presenter);
    sim.wait(23 * 3_600_000);
    sim.kill();
    assert_eq!(sim.rooms(), 1, "the room has not expired yet");
    sim.wait(3_600_001);
    assert_eq!(sim.rooms(), 0);
    sim.kill();
    assert_eq!(sim.rooms(), 0, "the room was deleted from the disk");
}

#[test]
fn an_action_queued_before_the_welcome_is_applied() {
    let mut sim = Simulation::default();
    let before = sim.open(1);
    sim.send(&before, ToHost::Do { id: 1, action: RoomAction::Lock(true) });
    // The page is reloaded.
    let mut client = Client::returning(simulation::token(1), &sim.code, None, true);
    client.submit(RoomAction::Lock(false));
    let page = sim.connect();
    sim.send(&page, client.greeting());
    sim.take_messages(&page).into_iter().for_each(|message| drop(client.handle(message)));
    sim.send(&page, client.next_message().expect("the action is still queued"));
    assert!(!sim.room().locked);
}

#[test]
fn a_retry_keeps_its_id_when_the_host_has_forgotten_a_rejection() {
    let mut sim = Simulation::default();
    sim.open(1);
    let mut client = Client::newcomer(simulation::token(2), &sim.code, "");
    let reconnect = |sim: &mut Simulation, client: &mut Client| {
        let page = sim.connect();
        sim.send(&page, client.greeting());
        sim.take_messages(&page).into_iter().for_each(|message| drop(client.handle(message)));
        page
    };
    let page = reconnect(&mut sim, &mut client);
    client.submit(RoomAction::End);
    client.submit(rename("Ann"));
    sim.send(&page, client.next_message().expect("the forbidden action is queued"));
    sim.take_messages(&page).into_iter().for_each(|message| drop(client.handle(message)));
    let in_flight = client.next_message().expect("the rename is queued");
    sim.kill();
    client.mark_disconnected();
    reconnect(&mut sim, &mut client);
    assert_eq!(client.next_message(), Some(in_flight));
}

#[test]
fn another_protocol_version_is_rejected() {
    let open = |version| format!("{{\"open\":{{\"version\":{version},\"color\":\"red\"}}}}");
    assert_eq!(ToHost::read(&open(1)), Err(HostError::Version));
    assert_eq!(ToHost::read(&open(PROTOCOL + 1)), Err(HostError::Version));
    assert_eq!(ToHost::read(&open(PROTOCOL)), Err(HostError::Unreadable));
}
