//! Tests a presenter with two pages: a laptop at the projector and a tablet.

use room::{
    Client, FromHost, HostError, ParticipantId, Room, RoomAction, RoomEntry, RoomRejection, ToHost,
};

use crate::ask;
use crate::replies::{host_error, received, submit};
use crate::simulation::{Connection, Simulation, token};

const SECRET: u128 = 100;

/// Opens a room on a laptop and joins it from a tablet by invitation.
fn laptop_and_tablet(hosts: usize) -> (Simulation, Connection, Connection) {
    let mut sim = Simulation::with_hosts(hosts);
    let laptop = sim.open(1);
    submit(&mut sim, &laptop, 1, RoomAction::Invite(Some(token(SECRET))))
        .expect("the invitation is accepted");
    let tablet = sim.enter_as_presenter(2, SECRET);
    (sim, laptop, tablet)
}

#[test]
fn presenter_pages_have_separate_action_ids_and_one_conductor() {
    let (mut sim, laptop, tablet) = laptop_and_tablet(1);
    assert!(sim.room().participants.is_empty(), "a presenter page is not a participant");
    // A page that is not the conductor can still manage the room.
    assert_eq!(submit(&mut sim, &tablet, 1, RoomAction::Lock(true)), Ok(3));
    assert_eq!(submit(&mut sim, &tablet, 2, ask(1)), Err(RoomRejection::NotConducting));
    assert_eq!(submit(&mut sim, &laptop, 2, ask(1)), Ok(4));

    assert_eq!(submit(&mut sim, &tablet, 3, RoomAction::Conduct), Ok(5));
    assert_eq!(submit(&mut sim, &laptop, 3, ask(2)), Err(RoomRejection::NotConducting));
    assert_eq!(submit(&mut sim, &tablet, 4, ask(3)), Ok(6));
    assert_eq!(sim.room().exam_number(), Some(3));
}

#[test]
fn an_invitation_works_once_and_can_be_revoked() {
    let (mut sim, laptop, tablet) = laptop_and_tablet(1);
    let rejected = HostError::Rejected(RoomRejection::NotInvited);
    let uninvited = sim.enter_as_presenter(3, SECRET);
    assert_eq!(
        received(&mut sim, &uninvited, host_error),
        rejected,
        "the invitation was already used"
    );
    submit(&mut sim, &laptop, 2, RoomAction::Invite(Some(token(101))))
        .expect("the action is accepted");
    submit(&mut sim, &laptop, 3, RoomAction::Invite(None)).expect("the action is accepted");
    let uninvited = sim.enter_as_presenter(3, 101);
    assert_eq!(received(&mut sim, &uninvited, host_error), rejected, "the invitation was revoked");
    // An admitted page can reconnect, even after the host has crashed.
    sim.kill();
    let tablet_again = sim.enter(2, "");
    assert!(!sim.is_closed(&tablet_again) && sim.is_closed(&tablet));
    assert_eq!(submit(&mut sim, &tablet_again, 1, RoomAction::Conduct), Ok(5));
}

#[test]
fn an_invitation_lasts_only_as_long_as_the_connection_that_sent_it() {
    let endings: [fn(&mut Simulation, &Connection); 5] = [
        |_, _| {},
        |sim, laptop| sim.disconnect(laptop),
        // The host does not always notice that a page has been reloaded before it returns.
        |sim, _| _ = sim.open(1),
        |sim, _| (0..2).for_each(|_| sim.kill()),
        |sim, _| {
            (0..2).for_each(|_| sim.kill());
            sim.open(1);
        },
    ];
    for hosts in 1..=2 {
        for (nth, end) in endings.into_iter().enumerate() {
            let mut sim = Simulation::with_hosts(hosts);
            let laptop = sim.open(1);
            submit(&mut sim, &laptop, 1, RoomAction::Invite(Some(token(SECRET))))
                .expect("the invitation is accepted");
            end(&mut sim, &laptop);
            sim.persist();
            sim.enter_as_presenter(2, SECRET);
            assert_eq!(
                sim.room().presenters.len(),
                usize::from(nth == 0),
                "{nth} on {hosts} hosts"
            );
        }
    }
}

#[test]
fn the_invitation_secret_is_not_broadcast() {
    let mut sim = Simulation::default();
    let laptop = sim.open(1);
    let guest = sim.enter(3, "Anna");
    sim.take_messages(&guest);
    sim.send(&laptop, ToHost::Do { id: 1, action: RoomAction::Invite(Some(token(SECRET))) });
    let entries = received(&mut sim, &guest, |message| match message {
        FromHost::Entries(entries) => Some(entries.clone()),
        _ => None,
    });
    assert_eq!(entries[0].action, RoomAction::Invite(None));
}

#[test]
fn a_participant_cannot_perform_presenter_actions() {
    let mut sim = Simulation::default();
    sim.open(1);
    let guest = sim.enter(3, "Anna");
    for (id, action) in
        (1..).zip([RoomAction::Conduct, RoomAction::Invite(None), RoomAction::Stage(1)])
    {
        assert_eq!(submit(&mut sim, &guest, id, action), Err(RoomRejection::OnlyPresenter));
    }
}

#[test]
fn removing_the_conductor_makes_the_first_page_the_conductor() {
    let (mut sim, laptop, tablet) = laptop_and_tablet(1);
    submit(&mut sim, &tablet, 1, RoomAction::Conduct).expect("the action is accepted");
    submit(&mut sim, &laptop, 2, RoomAction::Remove(ParticipantId(1)))
        .expect("the action is accepted");
    assert_eq!(
        received(&mut sim, &tablet, host_error),
        HostError::Rejected(RoomRejection::Removed)
    );
    assert_eq!(submit(&mut sim, &laptop, 3, ask(1)), Ok(5));
}

#[test]
fn another_page_takes_over_from_an_absent_conductor() {
    let mut tablet = Client::invited(token(2), "222222", token(SECRET));
    let you = Some(ParticipantId(1));
    tablet.handle(FromHost::Welcome {
        room: "222222".into(),
        you,
        last_id: 0,
        number: 2,
        at_ms: 0,
        page_key: None,
        address: String::new(),
        retention_hours: 24,
    });
    let leading = [ParticipantId(1)].into();
    tablet.handle(FromHost::Snapshot(Box::new(Room {
        number: 2,
        presenters: leading,
        ..Room::default()
    })));
    tablet.handle(FromHost::Presence(vec![None, you]));
    assert!(!tablet.is_conductor() && !tablet.is_conductor_gone(0));
    tablet.handle(FromHost::Presence(vec![you]));
    assert!(!tablet.is_conductor_gone(1_000) && !tablet.is_conductor_gone(10_999));
    // The conductor was only reloading.
    tablet.handle(FromHost::Presence(vec![None, you]));
    assert!(!tablet.is_conductor_gone(11_000));
    tablet.handle(FromHost::Presence(vec![you]));
    assert!(!tablet.is_conductor_gone(12_000) && tablet.is_conductor_gone(22_000));
}

#[test]
fn a_newcomer_counts_as_connected_before_the_next_report() {
    let mut tablet = Client::invited(token(2), "222222", token(SECRET));
    tablet.handle(FromHost::Welcome {
        room: "222222".into(),
        you: None,
        last_id: 0,
        number: 1,
        at_ms: 0,
        page_key: None,
        address: String::new(),
        retention_hours: 24,
    });
    let join = |id: u8| RoomEntry {
        number: id.into(),
        at_ms: 0,
        by: Some(ParticipantId(id.into())),
        action: RoomAction::Join { name: String::new() },
        names: Vec::new(),
    };
    // The first participant joined before this page did, and may have left long ago.
    tablet.handle(FromHost::Entries(vec![join(1), join(2)]));
    assert_eq!(tablet.connected(), [ParticipantId(2)]);
    tablet.handle(FromHost::Presence(vec![None]));
    assert_eq!(tablet.connected(), []);
}
