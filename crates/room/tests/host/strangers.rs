//! Untrusted input: arbitrary text, and corrupted messages of pages. It gets an error and has no
//! other effect; input that still parses does no more than a page may do.

use proptest::prelude::*;
use proptest::sample::Index;
use room::{
    Answering, Client, FromHost, HostTrouble, PROTOCOL, ParticipantId, Poll, RoomAct, RoomQuestion,
    RoomSeat, RunEdit, ShownTable, ToHost,
};
use test_support::cases::cases;

use crate::line::{Hall, Seated, token};

fn question() -> RoomQuestion {
    RoomQuestion::Page { lesson: "terms".into(), page: 2 }
}

/// Something of everything that a page can want.
fn acts() -> Vec<RoomAct> {
    let anna = ParticipantId(1);
    let edit = RunEdit { beginning: Some("b".into()), keep: 0, acts: vec!["a".into()], moments: 1 };
    let shown = ShownTable { edit: Some(edit), waits: "S1 step".into(), ..Default::default() };
    vec![
        RoomAct::Rename { name: "Ann".into() },
        RoomAct::Leave,
        RoomAct::Answer { place: 0, answers: "yes".into() },
        RoomAct::Hand { note: 3 },
        RoomAct::Vote { question: question(), chosen: [1].into() },
        RoomAct::Vote { question: RoomQuestion::Exam(4), chosen: [0, 2].into() },
        RoomAct::Show(shown),
        RoomAct::Lock(false),
        RoomAct::Remove(anna),
        RoomAct::Seat(vec![(anna, Some(RoomSeat { table: 0, server: 1 }))]),
        RoomAct::Answering(Answering { limit_s: 30, ..Answering::default() }),
        RoomAct::Score(vec![(anna, true)]),
        RoomAct::Ask(Poll { question: question(), choices: 3, several: false }),
        RoomAct::Ask(Poll { question: RoomQuestion::Exam(4), choices: 5, several: true }),
        RoomAct::Reveal { right: Some([1].into()) },
        RoomAct::PutAway,
        RoomAct::End,
    ]
}

/// Where a text goes wrong, over how many letters, and what stands there instead.
type Slip = (Index, usize, String);

fn slips(count: impl Into<prop::collection::SizeRange>) -> impl Strategy<Value = Vec<Slip>> {
    let instead = "[0-9a-z\"{}\\[\\]:,\\\\-]{0,5}|-1|1e999|18446744073709551615|null|\\PC{0,3}";
    prop::collection::vec((any::<Index>(), 0..8_usize, instead), count)
}

fn spoil(message: &ToHost, slips: &[Slip]) -> String {
    let text = serde_json::to_string(message).expect("it is JSON");
    let mut letters: Vec<char> = text.chars().collect();
    for (at, length, instead) in slips {
        let at = at.index(letters.len() + 1);
        let end = letters.len().min(at + length);
        letters.splice(at..end, instead.chars());
    }
    letters.into_iter().collect()
}

fn spoiled() -> impl Strategy<Value = String> {
    let (version, token) = (PROTOCOL, token(9));
    let (room, name) = ("222222".to_owned(), "Eve".to_owned());
    let greetings = [
        ToHost::Open { version, token },
        ToHost::Enter { version, room, token, name, seen: 0, invitation: None },
    ];
    let acts = acts().into_iter().map(|act| ToHost::Do { id: 1, act });
    let messages: Vec<ToHost> = greetings.into_iter().chain(acts).collect();
    (prop::sample::select(messages), slips(1..4))
        .prop_map(|(message, slips)| spoil(&message, &slips))
}

/// A page says this, and is told that.
fn say(hall: &mut Hall, page: &Seated, text: &str) -> Vec<FromHost> {
    hall.take_messages(page);
    hall.hear(page.0, ToHost::read(text));
    hall.keep();
    hall.tell();
    hall.take_messages(page)
}

proptest! {
    #![proptest_config(cases(5_000))]

    #[test]
    fn what_cannot_be_read_gets_an_error_and_nothing_else_happens(
        text in prop_oneof![any::<String>(), spoiled()]
    ) {
        let mut hall = Hall::default();
        hall.open(1);
        hall.enter(2, "Anna");
        let before = (hall.room(), hall.rooms());
        let stranger = hall.connect();
        let replies = say(&mut hall, &stranger, &text);
        let trouble = match ToHost::read(&text) {
            Err(trouble) => trouble,
            // Whoever is in no room can do nothing there.
            Ok(ToHost::Do { .. }) => HostTrouble::Unreadable,
            Ok(_) => return Ok(()),
        };
        prop_assert_eq!(replies, [FromHost::Trouble(trouble)]);
        prop_assert!(hall.is_closed(&stranger));
        prop_assert_eq!((hall.room(), hall.rooms()), before);
    }

    #[test]
    fn whatever_people_in_a_room_send_it_stays_one_room(
        said in prop::collection::vec((any::<bool>(), prop::sample::select(acts()), slips(0..3)), 1..20)
    ) {
        let mut hall = Hall::default();
        let (mut presenter, mut anna) = (hall.open(1), hall.enter(2, "Anna"));
        let follower = hall.enter(3, "Boris");
        let mut client = Client::newcomer(token(3), &hall.code, "Boris");
        for (id, (leads, act, slips)) in (1..).zip(said) {
            let text = spoil(&ToHost::Do { id, act }, &slips);
            let before = hall.room();
            let replies = say(&mut hall, if leads { &presenter } else { &anna }, &text);
            let is_accepted = |it: &FromHost| matches!(it, FromHost::Accepted { .. });
            prop_assert!(replies.iter().any(is_accepted) || hall.room() == before, "{text}: {replies:?}");
            hall.take_messages(&follower).into_iter().for_each(|message| drop(client.hear(message)));
            // Whoever has said something that can't be read comes again.
            if hall.is_closed(&presenter) {
                presenter = hall.enter(1, "");
            }
            if hall.is_closed(&anna) {
                anna = hall.enter(2, "");
            }
        }
        let room = hall.room();
        prop_assert!(hall.is_closed(&follower) || *client.room() == room);
        hall.kill();
        prop_assert_eq!(hall.room(), room, "what was kept is what everybody knows");
    }
}
