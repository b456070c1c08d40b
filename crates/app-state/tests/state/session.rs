//! Tests of a tab's session in a room: its reactions to the connection.

use app_state::RoomStep;
use app_state::sync::{Activity, Effect, RoomError, Session, SessionEvent};
use lesson::Track;
use role_play::{Game, Move};
use room::{Answering, Client, HostError, RoomAction, RoomRejection, RoomToken};

use super::class::Class;

const WELCOME: &str =
    r#"{"welcome":{"room":"KFRM4T","last_id":0,"number":0,"at_ms":0,"kept_hours":24}}"#;

fn opening() -> Session {
    Session::new(Client::presenter(RoomToken::new([1; 16])), Some(0))
}

#[test]
fn a_closed_connection_is_retried_unless_there_never_was_a_host() {
    let closed = |is_outage| SessionEvent::Closed { is_outage };
    assert_eq!(opening().receive(closed(false), 0), [Effect::Leave(RoomError::NoHost)]);
    assert_eq!(opening().receive(closed(true), 0), [Effect::RetryLater, Effect::Render]);
    let mut session = opening();
    assert_eq!(
        session.receive(SessionEvent::Message(WELCOME), 0),
        [Effect::Admitted, Effect::Render]
    );
    assert_eq!(session.receive(closed(false), 0), [Effect::RetryLater, Effect::Render]);
}

#[test]
fn a_missing_entry_reconnects_and_an_unknown_message_leaves() {
    let mut session = opening();
    session.receive(SessionEvent::Message(WELCOME), 0);
    let gap = r#"{"news":[{"number":2,"at_ms":0,"act":"put-away"}]}"#;
    assert_eq!(
        session.receive(SessionEvent::Message(gap), 0),
        [Effect::RetryLater, Effect::Render]
    );
    let version = Effect::Leave(RoomError::Host(HostError::Version));
    assert_eq!(session.receive(SessionEvent::Message("{}"), 0), [version]);
}

#[test]
fn an_ended_room_is_saved_once_and_shows_the_summary() {
    let mut session = opening();
    session.receive(SessionEvent::Message(WELCOME), 0);
    let end = SessionEvent::Message(r#"{"news":[{"number":1,"at_ms":0,"act":"end"}]}"#);
    assert_eq!(session.receive(end, 0), [Effect::Ended, Effect::Render]);
    assert_eq!(session.receive(SessionEvent::Closed { is_outage: false }, 0), []);
    assert_eq!(session.activity(), Activity::Summary);
}

#[test]
fn the_host_accepts_moves_only_while_a_game_is_on() {
    let mut class = Class::new(Track::Workshop, 1);
    let mut join_after = |steps: &[RoomStep]| {
        for step in steps {
            class.tabs[0].session.request(*step);
            class.settle();
        }
        class.ask(1, Move::Join);
        class.tabs[1].session.rejection()
    };
    assert_eq!(join_after(&[]), Some(RoomRejection::TooLate));
    assert_eq!(join_after(&[RoomStep::Play(Game::Election)]), None);
    assert_eq!(join_after(&[RoomStep::Discuss, RoomStep::Confirm]), Some(RoomRejection::TooLate));
}

#[test]
fn two_quick_changes_of_the_rules_for_answering_both_apply() {
    let mut class = Class::new(Track::Workshop, 0);
    let current = |class: &Class| class.tabs[0].session.client().answering().clone();
    class.send(0, RoomAction::Answering(Answering { hides_scores: true, ..current(&class) }));
    class.ask(0, RoomAction::Answering(Answering { limit_s: 30, ..current(&class) }));
    let accepted = &class.tabs[0].session.client().room().answering;
    assert_eq!((accepted.hides_scores, accepted.limit_s), (true, 30));
}

#[test]
fn the_presenter_removes_everyone_who_is_offline() {
    let mut class = Class::new(Track::Workshop, 20);
    (2..=20).for_each(|nth| class.disconnect(nth));
    class.settle();
    class.tabs[0].session.remove_offline();
    class.settle();
    assert_eq!(class.tabs[0].session.client().room().participants.len(), 1);
}
