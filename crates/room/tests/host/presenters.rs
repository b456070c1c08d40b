//! A presenter with more than one page: a laptop at the projector, and a tablet in the hand.

use room::{Client, FromHost, HostTrouble, ParticipantId, Room, RoomAct, RoomRefusal, ToHost};

use crate::answers::{act, received, trouble};
use crate::ask;
use crate::line::{Hall, Seated, token};

const SECRET: u128 = 100;

/// A room that was opened on a laptop, and a tablet that has come in by its link.
fn laptop_and_tablet(hosts: usize) -> (Hall, Seated, Seated) {
    let mut hall = Hall::with_hosts(hosts);
    let laptop = hall.open(1);
    act(&mut hall, &laptop, 1, RoomAct::Invite(Some(token(SECRET)))).expect("the presenter can");
    let tablet = hall.enter_to_lead(2, SECRET);
    (hall, laptop, tablet)
}

#[test]
fn each_page_of_the_presenter_counts_its_own_acts_and_one_conducts() {
    let (mut hall, laptop, tablet) = laptop_and_tablet(1);
    assert!(hall.room().participants.is_empty(), "the presenter is no participant");
    // Whoever does not conduct can do what does not come of the run.
    assert_eq!(act(&mut hall, &tablet, 1, RoomAct::Lock(true)), Ok(3));
    assert_eq!(act(&mut hall, &tablet, 2, ask(1)), Err(RoomRefusal::NotConducting));
    assert_eq!(act(&mut hall, &laptop, 2, ask(1)), Ok(4));

    assert_eq!(act(&mut hall, &tablet, 3, RoomAct::Conduct), Ok(5));
    assert_eq!(act(&mut hall, &laptop, 3, ask(2)), Err(RoomRefusal::NotConducting));
    assert_eq!(act(&mut hall, &tablet, 4, ask(3)), Ok(6));
    assert_eq!(hall.room().exam_number(), Some(3));
}

#[test]
fn the_link_lets_one_page_in_and_only_until_it_is_taken_back() {
    let (mut hall, laptop, tablet) = laptop_and_tablet(1);
    let refused = HostTrouble::Refused(RoomRefusal::NotInvited);
    let stranger = hall.enter_to_lead(3, SECRET);
    assert_eq!(received(&mut hall, &stranger, trouble), refused, "somebody else has used it");
    act(&mut hall, &laptop, 2, RoomAct::Invite(Some(token(101)))).expect("it can");
    act(&mut hall, &laptop, 3, RoomAct::Invite(None)).expect("it can");
    let stranger = hall.enter_to_lead(3, 101);
    assert_eq!(received(&mut hall, &stranger, trouble), refused, "it was taken back");
    // Whoever has come in comes back, also when the host has died.
    hall.kill();
    let tablet_again = hall.enter(2, "");
    assert!(!hall.is_closed(&tablet_again) && hall.is_closed(&tablet));
    assert_eq!(act(&mut hall, &tablet_again, 1, RoomAct::Conduct), Ok(5));
}

#[test]
fn a_link_that_is_shown_survives_the_host_and_leads_in_at_another_one() {
    let mut hall = Hall::with_hosts(2);
    let laptop = hall.open(1);
    act(&mut hall, &laptop, 1, RoomAct::Invite(Some(token(SECRET)))).expect("the presenter can");
    (0..2).for_each(|_| hall.kill());
    hall.enter_to_lead(2, SECRET);
    assert_eq!(hall.room().leading.len(), 1);
}

#[test]
fn nobody_is_told_the_secret() {
    let mut hall = Hall::default();
    let laptop = hall.open(1);
    let guest = hall.enter(3, "Anna");
    hall.take_messages(&guest);
    hall.say(&laptop, ToHost::Do { id: 1, act: RoomAct::Invite(Some(token(SECRET))) });
    let entries = received(&mut hall, &guest, |message| match message {
        FromHost::News(entries) => Some(entries.clone()),
        _ => None,
    });
    assert_eq!(entries[0].act, RoomAct::Invite(None));
}

#[test]
fn a_participant_can_not_lead() {
    let mut hall = Hall::default();
    hall.open(1);
    let guest = hall.enter(3, "Anna");
    for (id, wanted) in (1..).zip([RoomAct::Conduct, RoomAct::Invite(None), RoomAct::Stage(1)]) {
        assert_eq!(act(&mut hall, &guest, id, wanted), Err(RoomRefusal::OnlyPresenter));
    }
}

#[test]
fn a_page_of_the_presenter_that_is_sent_out_conducts_no_more() {
    let (mut hall, laptop, tablet) = laptop_and_tablet(1);
    act(&mut hall, &tablet, 1, RoomAct::Conduct).expect("it can");
    act(&mut hall, &laptop, 2, RoomAct::Remove(ParticipantId(1))).expect("it can");
    assert_eq!(received(&mut hall, &tablet, trouble), HostTrouble::Refused(RoomRefusal::SentOut));
    assert_eq!(act(&mut hall, &laptop, 3, ask(1)), Ok(5));
}

#[test]
fn another_page_goes_on_when_the_one_that_conducts_stays_away() {
    let mut tablet = Client::invited(token(2), "222222", token(SECRET));
    let you = Some(ParticipantId(1));
    tablet.hear(FromHost::Welcome {
        room: "222222".into(),
        you,
        last_id: 0,
        number: 2,
        address: String::new(),
        kept_hours: 24,
    });
    let leading = [ParticipantId(1)].into();
    tablet.hear(FromHost::Short(Box::new(Room { number: 2, leading, ..Room::default() })));
    tablet.hear(FromHost::Here(vec![None, you]));
    assert!(!tablet.conducts() && !tablet.misses_conductor(0));
    tablet.hear(FromHost::Here(vec![you]));
    assert!(!tablet.misses_conductor(1_000) && !tablet.misses_conductor(10_999));
    // It was only loaded again.
    tablet.hear(FromHost::Here(vec![None, you]));
    assert!(!tablet.misses_conductor(11_000));
    tablet.hear(FromHost::Here(vec![you]));
    assert!(!tablet.misses_conductor(12_000) && tablet.misses_conductor(22_000));
}
