//! Tests what a class costs, and whose names a participant gets. `cli/tests/rooms/privacy.rs` checks
//! random sessions over real sockets.

use room::{Move, ParticipantId, RoomAction, RoomQuestion, RoomSeat};

use crate::network::Network;
use crate::{ask, rename, start};

/// Returns the bytes that the host sends, and the times that it looks at a queue, while a class joins
/// and votes.
fn cost_of_a_vote(participants: u16) -> [usize; 2] {
    let mut network = Network::open();
    (1..=participants).for_each(|page| network.join(page));
    network.submit(0, ask(1));
    for page in 1..=participants {
        network.submit(
            page,
            RoomAction::Vote {
                question: RoomQuestion::Exam(1),
                chosen: [1].into(),
                tapped_ms: None,
            },
        );
    }
    network.submit(
        0,
        RoomAction::Reveal {
            question: RoomQuestion::Exam(1),
            correct: Some([1].into()),
            tapped_ms: None,
            concealed_ms: None,
        },
    );
    assert_eq!(network.pages[&0].room().scored_votes().len(), usize::from(participants));
    network.cost
}

#[test]
fn the_cost_of_joining_and_voting_grows_linearly_with_the_class() {
    for (small, large) in cost_of_a_vote(30).into_iter().zip(cost_of_a_vote(300)) {
        assert!(large < 11 * small, "{small} and {large}");
    }
}

#[test]
fn a_phone_gets_the_names_of_players_only() {
    let mut network = Network::open();
    for page in 1..=6 {
        network.join(page);
        network.submit(page, rename(&format!("P{page}")));
    }
    let names = |network: &Network, page| -> Vec<String> {
        network.pages[&page].room().participants.values().map(|known| known.name.clone()).collect()
    };
    assert_eq!(names(&network, 1), ["P1"]);
    network.submit(
        0,
        RoomAction::Seat(vec![(ParticipantId(2), Some(RoomSeat { group: 0, server: 1 }))]),
    );
    network.submit(3, RoomAction::Sit(RoomSeat { group: 0, server: 2 }));
    network.submit(0, start([4]));
    network.submit(5, Move::Join);
    network.submit(5, rename("Five"));
    network.close(2);
    network.submit(0, RoomAction::Remove(ParticipantId(2)));
    assert_eq!(names(&network, 1), ["P1", "P3", "P4", "Five"]);
    network.join(7);
    assert_eq!(names(&network, 7), ["P3", "P4", "Five", ""]);
}
