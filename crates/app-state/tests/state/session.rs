//! Tests of a tab's session in a room: its reactions to the connection, and what it stores there.

use app_state::sync::{Activity, Effect, RoomError, Session, SessionEvent};
use app_state::{LessonAction, RoomStep};
use lesson::{FROM_A_FILE, Lesson, MAX_LESSON_BYTES, Track};
use role_play::{Game, Move};
use room::{Client, HostError, RoomAction, RoomRejection, RoomToken};
use serde_json::json;

use super::class::{Class, custom_lesson};

const WELCOME: &str = r#"{"welcome":{"room":"KFRM4T","last_id":0,"number":0,"kept_hours":24}}"#;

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
    class.with_session(0, |session| session.store_lesson_order("track=workshop"));
    assert_eq!(class.tabs[1].session.lesson_order().map(|it| &**it), Some("track=workshop"));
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
fn a_participant_cannot_post_a_cue() {
    let mut class = Class::new(Track::Workshop, 1);
    class.tabs[0].session.request(RoomStep::Play(Game::Election));
    class.settle();
    class.ask(1, RoomAction::Post(json!({ "cue": { "order": "track=15" } }).to_string()));
    assert_eq!(
        (class.tabs[1].session.rejection(), class.tabs[0].session.lesson_order()),
        (None, None)
    );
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

/// Opens a custom lesson with one question in the presenter's tab.
fn open_custom(class: &mut Class, title: &str, padding: &str) {
    let header = format!("---\ntitle: {title}\nsummary: S\nminutes: 1\norder: 1\n---\n");
    let source = format!(
        "{header}\nWho leads?\n\n- [x] Nobody\n  Yes.\n- [ ] S1\n  No.\n\n---\n\n{padding}.\n"
    );
    class.apply(0, LessonAction::Open(custom_lesson(&source), 0));
}

fn title_on_phone(class: &Class) -> Option<&str> {
    class.tabs[1].session.custom_lesson().map(|lesson| lesson.title.as_str())
}

#[test]
fn a_custom_lesson_reaches_the_phones_and_the_other_devices() {
    let mut class = Class::new(Track::Workshop, 1);
    open_custom(&mut class, "First", &"\"я\u{1}\\".repeat(MAX_LESSON_BYTES / 10));
    let last_page = |lesson: &Lesson| lesson.pages[1].body.clone();
    let open = class.tabs[0].state.lessons().reading().map(|reading| last_page(reading.lesson()));
    let on_phone = class.tabs[1].session.custom_lesson().map(|lesson| last_page(lesson));
    assert_eq!((class.activity(), on_phone), (Activity::Vote, open));
    class.vote(1);
    open_custom(&mut class, "Second", "");
    assert_eq!((class.activity(), title_on_phone(&class)), (Activity::Vote, Some("Second")));
    assert!(class.tabs[0].session.client().room().votes.is_empty());

    class.vote(1);
    class.restart_host();
    let tablet = class.add_device();
    class.resume(0);
    class.resume(1);
    assert_eq!((class.activity(), title_on_phone(&class)), (Activity::Vote, Some("Second")));
    assert_eq!(class.tabs[0].session.client().room().votes.len(), 1);
    class.apply(tablet, LessonAction::Forward);
    class.apply(tablet, LessonAction::Forward);
    assert_eq!(class.tabs[0].lesson_page(), Some((FROM_A_FILE.to_owned(), 1)));
}

#[test]
fn a_lesson_that_no_longer_fits_is_reported_and_leaves_space_for_games() {
    let mut class = Class::new(Track::Workshop, 1);
    let padding = "x".repeat(MAX_LESSON_BYTES - 200);
    let is_unsent = (0..50).any(|version| {
        open_custom(&mut class, &format!("Version {version}"), &padding);
        class.tabs[0].session.is_lesson_unsent()
    });
    assert_eq!((is_unsent, title_on_phone(&class)), (true, None));
    class.tabs[0].session.request(RoomStep::Play(Game::Election));
    class.settle();
    assert!(class.play_turn() && class.tabs[1].session.rejection().is_none());
}

#[test]
fn a_malformed_or_oversized_lesson_is_ignored() {
    let mut class = Class::new(Track::Workshop, 1);
    let parts =
        [(0, MAX_LESSON_BYTES + 1, "a"), (0, 1, "ab"), (0, 2, "a"), (2, 2, "b"), (1, 2, "b")];
    for (offset, total, text) in parts {
        let part = json!({ "offset": offset, "total": total, "text": text });
        class.ask(0, RoomAction::Post(json!({ "cue": { "lesson": part } }).to_string()));
        assert!(class.tabs.iter().all(|tab| !tab.has_parsed_lesson));
    }
}
