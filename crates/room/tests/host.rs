//! A host and pages, with lines between them that break, and a disk that outlives the host.

#[path = "host/answers.rs"]
mod answers;
#[path = "host/limits.rs"]
mod limits;
#[path = "host/line.rs"]
mod line;
#[path = "host/presenters.rs"]
mod presenters;
#[path = "host/schedules.rs"]
mod schedules;
#[path = "host/strangers.rs"]
mod strangers;
#[path = "host/votes.rs"]
mod votes;

use answers::{accepted, received, trouble};
use line::Hall;
use room::{
    Client, FromHost, HostTrouble, PROTOCOL, ParticipantId, Poll, RoomAct, RoomQuestion,
    RoomRefusal, ToHost,
};

/// Puts the question of the exam with this number to the room.
fn ask(number: u64) -> RoomAct {
    RoomAct::Ask(Poll { question: RoomQuestion::Exam(number), choices: 2, several: false })
}

fn rename(name: &str) -> RoomAct {
    RoomAct::Rename { name: name.to_owned() }
}

#[test]
fn a_room_is_opened_and_entered_and_everybody_hears_what_is_done() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let (anna, boris) = (hall.enter(2, "Anna"), hall.enter(3, "Борис"));
    hall.take_messages(&presenter);
    hall.say(&anna, ToHost::Do { id: 1, act: rename("Ann") });
    let news = |message: &FromHost| match message {
        FromHost::News(entries) => entries.iter().map(|entry| entry.number).max(),
        _ => None,
    };
    assert_eq!(received(&mut hall, &presenter, news), 3);
    // Whoever did it has heard of it when it is accepted.
    let to_anna = hall.take_messages(&anna);
    assert!(matches!(
        to_anna[..],
        [.., FromHost::News(_), FromHost::Accepted { id: 1, number: 3 }]
    ));
    hall.take_messages(&boris);
    assert_eq!(hall.room().participants[&ParticipantId(1)].name, "Ann");
}

#[test]
fn an_act_that_is_sent_twice_counts_once_and_has_the_same_answer() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    for _ in 0..2 {
        hall.say(&presenter, ToHost::Do { id: 1, act: ask(7) });
        assert_eq!(received(&mut hall, &presenter, accepted), 1);
    }
    // The host dies, and still knows.
    hall.kill();
    let presenter = hall.open(1);
    hall.say(&presenter, ToHost::Do { id: 1, act: ask(7) });
    assert_eq!(received(&mut hall, &presenter, accepted), 1);
    assert_eq!(hall.room().number, 1);
}

#[test]
fn who_comes_again_is_the_same_person_and_the_older_page_is_told() {
    let mut hall = Hall::default();
    hall.open(1);
    let phone = hall.enter(2, "Anna");
    let laptop = hall.enter(2, "Anna");
    assert_eq!(received(&mut hall, &phone, trouble), HostTrouble::Elsewhere);
    assert!(hall.is_closed(&phone) && !hall.is_closed(&laptop));
    assert_eq!(hall.room().participants.len(), 1);
}

#[test]
fn who_is_sent_out_is_told_and_does_not_come_back() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let anna = hall.enter(2, "Anna");
    hall.say(&presenter, ToHost::Do { id: 1, act: RoomAct::Remove(ParticipantId(1)) });
    assert_eq!(received(&mut hall, &anna, trouble), HostTrouble::Refused(RoomRefusal::SentOut));
    let again = hall.enter(2, "Anna");
    assert_eq!(received(&mut hall, &again, trouble), HostTrouble::Refused(RoomRefusal::SentOut));
}

#[test]
fn only_the_presenter_is_told_who_is_here() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let (anna, boris) = (hall.enter(2, ""), hall.enter(3, ""));
    let here = |message: &FromHost| match message {
        FromHost::Here(here) => Some(here.iter().flatten().count()),
        _ => None,
    };
    hall.wait(1_000);
    assert_eq!(received(&mut hall, &presenter, here), 2);
    hall.hang_up(&boris);
    hall.wait(1_000);
    assert_eq!(received(&mut hall, &presenter, here), 1);
    assert!(hall.take_messages(&anna).iter().all(|message| here(message).is_none()));
}

#[test]
fn who_lags_behind_holds_up_nobody_and_gets_all_at_once() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let slow = hall.enter(2, "slow");
    for id in 1..=40 {
        hall.say(&presenter, ToHost::Do { id, act: ask(id) });
        assert_eq!(received(&mut hall, &presenter, accepted), id + 1);
    }
    hall.take_messages(&slow);
    hall.wait(1_000);
    let news = |message: &FromHost| match message {
        FromHost::News(entries) => Some(entries.len()),
        _ => None,
    };
    assert!(received(&mut hall, &slow, news) > 10, "all that it has missed comes in one message");
    assert_eq!(hall.seen(&slow), 41);
}

#[test]
fn pages_at_other_hosts_count_as_pages_here() {
    let mut hall = Hall::with_hosts(2);
    let presenter = hall.open(1);
    let elsewhere = hall.enter(2, "Anna");
    let here = |message: &FromHost| match message {
        FromHost::Here(here) => Some(here.clone()),
        _ => None,
    };
    hall.wait(1_000);
    hall.take_messages(&presenter);
    hall.wait(1_000);
    assert_eq!(received(&mut hall, &presenter, here), [None, Some(ParticipantId(1))]);
    // The presenter goes, and the room waits for whoever is still there.
    hall.hang_up(&presenter);
    (0..48 * 60).for_each(|_| hall.wait(60_000));
    assert_eq!(hall.rooms(), 1);
    // Whoever comes to another host leaves the first one.
    let again = hall.enter(2, "Anna");
    hall.wait(1_000);
    assert_eq!(received(&mut hall, &elsewhere, trouble), HostTrouble::Elsewhere);
    assert!(!hall.is_closed(&again));
}

#[test]
fn a_room_ends_a_day_after_everybody_has_gone() {
    let mut hall = Hall::default();
    let presenter = hall.open(1);
    let mut client = Client::presenter(line::token(1));
    hall.take_messages(&presenter).into_iter().for_each(|message| drop(client.hear(message)));
    assert_eq!(client.kept_hours(), 24, "pages know it beforehand");
    hall.say(&presenter, ToHost::Do { id: 1, act: RoomAct::Lock(true) });
    hall.wait(48 * 3_600_000);
    assert_eq!(hall.rooms(), 1, "somebody is there");
    hall.hang_up(&presenter);
    hall.wait(23 * 3_600_000);
    hall.kill();
    assert_eq!(hall.rooms(), 1, "they may come back");
    hall.wait(3_600_001);
    assert_eq!(hall.rooms(), 0);
    hall.kill();
    assert_eq!(hall.rooms(), 0, "nothing is kept of it");
}

#[test]
fn what_is_wanted_before_the_host_answers_is_done() {
    let mut hall = Hall::default();
    let before = hall.open(1);
    hall.say(&before, ToHost::Do { id: 1, act: RoomAct::Lock(true) });
    // The page is loaded anew.
    let mut client = Client::returning(line::token(1), &hall.code, None, true);
    client.ask(RoomAct::Lock(false));
    let page = hall.connect();
    hall.say(&page, client.greeting());
    hall.take_messages(&page).into_iter().for_each(|message| drop(client.hear(message)));
    hall.say(&page, client.next_message().expect("it still wants that"));
    assert!(!hall.room().locked);
}

#[test]
fn a_page_of_another_version_is_told_to_load_itself_again() {
    let open = |version| format!("{{\"open\":{{\"version\":{version},\"color\":\"red\"}}}}");
    assert_eq!(ToHost::read(&open(PROTOCOL + 1)), Err(HostTrouble::Version));
    assert_eq!(ToHost::read(&open(PROTOCOL)), Err(HostTrouble::Unreadable));
}
