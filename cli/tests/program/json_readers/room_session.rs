//! A session in a room, driven by the messages that a protocol 2 client sends.

use std::net::Ipv4Addr;
use std::sync::Arc;

use room::{HEARTBEAT, HostConfig, PageId, PageMessage, PageQueues, RoomHost, ToHost};
use serde_json::{Value, json};

const PRESENTER: u64 = 0;
const ANNA: u64 = 1;
const BORIS: u64 = 2;
const TABLET: u64 = 3;
/// The presenter's page after a reload.
const RELOADED: u64 = 4;
const OUTSIDER: u64 = 5;

/// Everything that the host has sent to any page.
#[derive(Default)]
struct Sent(Vec<Value>);

impl PageQueues for Sent {
    fn space(&self, _: PageId) -> usize {
        usize::MAX
    }

    fn push(&mut self, _: PageId, text: Arc<str>) {
        self.0.push(serde_json::from_str(&text).expect("each message is JSON"));
    }

    fn close(&mut self, _: PageId) {}
}

struct Session {
    host: RoomHost,
    sent: Sent,
    now_ms: u64,
}

impl Session {
    fn send(&mut self, page: u64, message: &Value) {
        self.now_ms += 1_000;
        let (now_ms, page, from) = (self.now_ms, PageId(page), Ipv4Addr::LOCALHOST.into());
        let message = ToHost::read(&message.to_string());
        self.host.handle(PageMessage { now_ms, page, from, message, entropy: 1 });
        self.host.tick(now_ms);
        self.host.take_unsaved();
        self.host.flush(&mut self.sent);
    }

    fn enter(&mut self, page: u64, member: u64, invitation: Option<String>) {
        let room = &self.sent.0[0]["welcome"]["room"];
        let enter =
            json!({ "version": 2, "room": room, "token": token(member), "invitation": invitation });
        self.send(page, &json!({ "enter": enter }));
    }

    /// Submits an action, and returns whether the host accepted it.
    fn submit(&mut self, page: u64, action: &Value) -> bool {
        let id = self.now_ms;
        self.send(page, &json!({ "do": { "id": id, "act": action } }));
        self.sent.0.iter().any(|message| message["accepted"]["id"] == id)
    }

    fn perform(&mut self, actions: impl IntoIterator<Item = (u64, Value)>) {
        for (page, action) in actions {
            assert!(
                self.submit(page, &action),
                "{action} is no longer accepted: {:?}",
                self.sent.0.last()
            );
        }
    }
}

fn token(number: u64) -> String {
    format!("{:032x}", number + 1)
}

/// Returns actions that leave every part of the room's state in use.
fn workshop() -> Vec<(u64, Value)> {
    let lesson = json!({ "name": "terms", "page": 2, "line": 0, "place": 0, "at_us": 0, "holds": true, "id": { "lesson": "terms", "page": 2 } });
    let edit = json!({ "beginning": "r1", "keep": 0, "acts": ["0 0 hold"], "moments": 1 });
    let show = json!({
        "table": 0, "edit": edit, "place": 1, "at_us": 0, "lesson": lesson,
        "waits": "S1 timeout S1", "checksum": "0",
    });
    let start = json!({ "game": "election", "seed": 1, "players": [1, 2], "uncorrected": false, "rules": "v6" });
    let (page, part) =
        (json!({ "lesson": "terms", "page": 2 }), json!({ "offset": 0, "total": 1, "text": "a" }));
    let question = json!({ "page": { "lesson": "terms", "page": 2 } });
    vec![
        (PRESENTER, json!({ "move": { "start": start } })),
        (ANNA, json!({ "move": { "play": { "round": 0, "task": 1, "answers": [0] } } })),
        (PRESENTER, json!({ "move": "stop" })),
        (PRESENTER, json!({ "screen": { "screen": "discussion", "rounds": 1 } })),
        (PRESENTER, json!({ "order": "track=15" })),
        (PRESENTER, json!({ "left": page })),
        (PRESENTER, json!({ "lesson": part })),
        (
            PRESENTER,
            json!({ "page": { "id": page, "index": 0, "is_answered": false, "content": part } }),
        ),
        (PRESENTER, json!({ "ranks": { "of": 1, "places": [[1, 1]] } })),
        (ANNA, json!({ "rename": { "name": "Anna" } })),
        (PRESENTER, json!({ "show": show })),
        (PRESENTER, json!({ "stage": 0 })),
        (PRESENTER, json!({ "seat": [[1, { "table": 0, "server": 1 }]] })),
        (BORIS, json!({ "sit": { "table": 0, "server": 2 } })),
        (
            PRESENTER,
            json!({ "answering": { "happens": true, "together": "majority", "limit_s": 9 } }),
        ),
        (ANNA, json!({ "answer": { "place": 1, "answers": "yes" } })),
        (BORIS, json!({ "hand": { "note": 1 } })),
        (BORIS, json!("differ")),
        (PRESENTER, json!({ "score": [[1, true]] })),
        (PRESENTER, json!({ "ask": { "question": { "exam": 4 }, "choices": 5, "several": true } })),
        (PRESENTER, json!("put-away")),
        (PRESENTER, json!({ "ask": { "question": question, "choices": 3 } })),
        (ANNA, json!({ "vote": { "question": question, "chosen": [2], "tapped_ms": 1 } })),
        (
            PRESENTER,
            json!({ "reveal": { "question": question, "right": [2], "tapped_ms": 99_000, "concealed_ms": 99_000 } }),
        ),
        (PRESENTER, json!({ "conceal": { "question": question, "tapped_ms": 99_000 } })),
        (PRESENTER, json!({ "invite": token(9) })),
    ]
}

/// Returns every message that the host sends during a session with every kind of action.
pub fn host_messages() -> Vec<Value> {
    let host = RoomHost::new(HostConfig {
        address: "http://laptop/".into(),
        retention_hours: 24,
        read_page: None,
    });
    let mut session = Session { host, sent: Sent::default(), now_ms: 0 };
    session.send(PRESENTER, &json!({ "open": { "version": 2, "token": token(PRESENTER) } }));
    session.enter(ANNA, ANNA, None);
    session.enter(BORIS, BORIS, None);
    session.perform(workshop());
    assert!(!session.submit(ANNA, &json!("end")), "only the presenter may end the room");
    session.enter(TABLET, TABLET, Some(token(9)));
    session.perform([(TABLET, json!("conduct")), (TABLET, json!({ "lock": true }))]);
    session.enter(RELOADED, PRESENTER, None);
    session.enter(OUTSIDER, OUTSIDER, None);
    session.perform([
        (BORIS, json!("leave")),
        (TABLET, json!({ "remove": 1 })),
        (TABLET, json!("end")),
    ]);
    session.sent.0.push(serde_json::from_str(HEARTBEAT).expect("the heartbeat is JSON"));
    session.sent.0
}
