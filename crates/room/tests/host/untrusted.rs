//! Tests the room host with untrusted input: arbitrary text and corrupted messages. Malformed input
//! gets an error and has no other effect. Input that still parses is subject to the same permission
//! checks as any other message.

use proptest::prelude::*;
use proptest::sample::Index;
use room::{
    Answering, Client, FromHost, GroupView, HostError, PROTOCOL, ParticipantId, Poll, Room,
    RoomAction, RoomQuestion, RoomSeat, RunEdit, ToHost,
};
use test_support::cases::cases;

use crate::simulation::{Connection, Simulation, token};

fn question() -> RoomQuestion {
    RoomQuestion::Page(room::LessonPage { lesson: "terms".into(), page: 2 })
}

/// Returns a sample of the actions that a page can submit.
fn actions() -> Vec<RoomAction> {
    let anna = ParticipantId(1);
    let edit = RunEdit { header: Some("b".into()), keep: 0, commands: vec!["a".into()], steps: 1 };
    let shown =
        GroupView { edit: Some(edit), pending_question: "S1 step".into(), ..Default::default() };
    vec![
        RoomAction::Rename { name: "Ann".into() },
        RoomAction::Leave,
        RoomAction::Answer { position: 0, answers: "yes".into() },
        RoomAction::Deliver { message: 3 },
        RoomAction::Vote { question: question(), chosen: [1].into(), tapped_ms: None },
        RoomAction::Vote {
            question: RoomQuestion::Exam(4),
            chosen: [0, 2].into(),
            tapped_ms: None,
        },
        RoomAction::Show(shown),
        RoomAction::Lock(false),
        RoomAction::Remove(anna),
        RoomAction::Seat(vec![(anna, Some(RoomSeat { group: 0, server: 1 }))]),
        RoomAction::Answering(Answering { limit_s: 30, ..Answering::default() }),
        RoomAction::Score(vec![(anna, true)]),
        RoomAction::StartPoll(Poll { question: question(), choices: 3, several: false }),
        RoomAction::StartPoll(Poll { question: RoomQuestion::Exam(4), choices: 5, several: true }),
        RoomAction::Reveal {
            question: question(),
            correct: Some([1].into()),
            tapped_ms: Some(1),
            concealed_ms: None,
        },
        RoomAction::Conceal { question: question(), tapped_ms: None },
        crate::start([1, 2]).into(),
        room::Move::Join.into(),
        RoomAction::Lesson(room::TextPart { offset: 0, total: 2, text: "a".into() }),
        RoomAction::Lesson(room::TextPart { offset: 1, total: 2, text: "b".into() }),
        RoomAction::DismissPoll,
        RoomAction::End,
    ]
}

/// A corruption: its position, the number of characters it replaces and the replacement.
type Corruption = (Index, usize, String);

fn corruptions(
    count: impl Into<prop::collection::SizeRange>,
) -> impl Strategy<Value = Vec<Corruption>> {
    let replacement = "[0-9a-z\"{}\\[\\]:,\\\\-]{0,5}|-1|1e999|18446744073709551615|null|\\PC{0,3}";
    prop::collection::vec((any::<Index>(), 0..8_usize, replacement), count)
}

fn corrupt(message: &ToHost, corruptions: &[Corruption]) -> String {
    let text = serde_json::to_string(message).expect("the message serializes");
    let mut chars: Vec<char> = text.chars().collect();
    for (at, length, replacement) in corruptions {
        let at = at.index(chars.len() + 1);
        let end = chars.len().min(at + length);
        chars.splice(at..end, replacement.chars());
    }
    chars.into_iter().collect()
}

fn corrupted() -> impl Strategy<Value = String> {
    let (version, token) = (PROTOCOL, token(9));
    let (room, name) = ("222222".to_owned(), "Eve".to_owned());
    let greetings = [
        ToHost::Open { version, token },
        ToHost::Enter { version, room, token, name, seen: 0, invitation: None },
    ];
    let actions = actions().into_iter().map(|action| ToHost::Do { id: 1, action });
    let messages: Vec<ToHost> = greetings.into_iter().chain(actions).collect();
    (prop::sample::select(messages), corruptions(1..4))
        .prop_map(|(message, corruptions)| corrupt(&message, &corruptions))
}

/// Sends raw text from a page and returns the replies.
fn send_text(sim: &mut Simulation, page: &Connection, text: &str) -> Vec<FromHost> {
    sim.take_messages(page);
    sim.deliver(page.0, ToHost::read(text));
    sim.persist();
    sim.broadcast();
    sim.take_messages(page)
}

proptest! {
    #![proptest_config(cases(5_000))]

    #[test]
    fn malformed_input_gets_an_error_and_has_no_effect(
        text in prop_oneof![any::<String>(), corrupted()]
    ) {
        let mut sim = Simulation::default();
        sim.open(1);
        sim.enter(2, "Anna");
        let before = (sim.room(), sim.rooms());
        let sender = sim.connect();
        let replies = send_text(&mut sim, &sender, &text);
        let error = match ToHost::read(&text) {
            Err(error) => error,
            // A page that has not entered a room cannot act.
            Ok(ToHost::Do { .. }) => HostError::Unreadable,
            Ok(_) => return Ok(()),
        };
        prop_assert_eq!(replies, [FromHost::Error(error)]);
        prop_assert!(sim.is_closed(&sender));
        prop_assert_eq!((sim.room(), sim.rooms()), before);
    }

    #[test]
    fn corrupted_actions_never_make_replicas_diverge(
        inputs in prop::collection::vec(
            (any::<bool>(), prop::sample::select(actions()), corruptions(0..3)),
            1..20,
        )
    ) {
        let mut sim = Simulation::default();
        let (mut presenter, mut anna) = (sim.open(1), sim.enter(2, "Anna"));
        let observer = sim.enter(3, "Boris");
        let mut client = Client::newcomer(token(3), &sim.code, "Boris");
        for (id, (is_presenter, action, corruptions)) in (1..).zip(inputs) {
            let text = corrupt(&ToHost::Do { id, action }, &corruptions);
            let before = sim.room();
            let replies = send_text(&mut sim, if is_presenter { &presenter } else { &anna }, &text);
            let is_accepted = |message: &FromHost| matches!(message, FromHost::Accepted { .. });
            prop_assert!(replies.iter().any(is_accepted) || sim.room() == before, "{text}: {replies:?}");
            sim.take_messages(&observer).into_iter().for_each(|message| drop(client.handle(message)));
            // A page that was disconnected for a malformed message reconnects.
            if sim.is_closed(&presenter) {
                presenter = sim.enter(1, "");
            }
            if sim.is_closed(&anna) {
                anna = sim.enter(2, "");
            }
        }
        let room = sim.room();
        // The last entries may be private.
        let view = |room: &Room| Room { number: 0, ..room.seen_by(ParticipantId(2)) };
        prop_assert!(sim.is_closed(&observer) || view(client.room()) == view(&room));
        sim.kill();
        prop_assert_eq!(sim.room(), room, "the stored room matches the broadcast one");
    }
}
