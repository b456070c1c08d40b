//! Tests everything that a host sends to the phones in a random session: live, after a reconnection
//! and in snapshots.

use room::{
    Client, GroupView, HEARTBEAT, ParticipantId, Poll, Ranks, Reception, RoomAction, RoomQuestion,
    RoomSeat, TextPart,
};
use serde_json::Value;
use test_support::cases::seeds;
use tungstenite::Message;

use super::nats_servers::Server;
use crate::program::host::{Host, Page, read_message, token};

const PHONES: u32 = 3;

const QUESTIONS: usize = 4;

/// A tab, and the messages that it has received since they were last checked.
struct Tab {
    client: Client,
    page: Page,
    received: Vec<String>,
}

impl Tab {
    fn connect(host: &Host, mut client: Client) -> Self {
        client.mark_disconnected();
        let mut page = Page::connect(&host.address);
        page.send(&client.greeting());
        let mut tab = Self { client, page, received: Vec::new() };
        tab.read_until(Client::is_caught_up);
        tab
    }

    fn read_until(&mut self, is_done: impl Fn(&Client) -> bool) {
        while !is_done(&self.client) {
            let message = read_message(&mut self.page.socket).expect("the connection is open");
            let Message::Text(text) = message else { continue };
            if text == HEARTBEAT {
                continue;
            }
            let reception = self.client.receive(&text, 0);
            assert!(matches!(reception, Reception::Updated | Reception::Rejected(..)), "{text}");
            self.received.push(text.to_string());
        }
    }

    fn submit(&mut self, action: RoomAction) {
        self.client.submit(action);
        self.page.send(&self.client.next_message().expect("no other action is in flight"));
        self.read_until(Client::is_idle);
    }
}

/// A room in which phone `n` is participant `n + 1`.
struct Session<'a> {
    host: &'a mut Host,
    presenter: Tab,
    phones: Vec<Tab>,
}

impl Session<'_> {
    fn act(&mut self, random: usize) {
        let (phone, choice) = (random / 16 % self.phones.len(), random / 64 % QUESTIONS);
        let room = self.presenter.client.room().clone();
        let everyone = || (1..=PHONES).map(ParticipantId);
        match (random % 16, room.poll.clone()) {
            (0, _) => self.presenter.submit(RoomAction::Lesson(TextPart {
                offset: 0,
                total: 6,
                text: "Secret".to_owned(),
            })),
            (1, _) => {
                self.presenter.submit(RoomAction::Score(everyone().map(|id| (id, true)).collect()))
            }
            (2, _) => {
                let ranks = everyone().zip(1..).collect();
                self.presenter.submit(RoomAction::Ranks(Ranks { count: PHONES as usize, ranks }));
            }
            (3, _) => {
                self.phones[phone].submit(RoomAction::Answer { position: 0, answers: "yes".into() })
            }
            (4, _) => self.reconnect(phone, choice < 2),
            (5, _) if choice == 0 => self.restart_host(),
            (6 | 7, Some(Poll { question, .. })) => {
                self.presenter.submit(match room.is_revealed() {
                    true => RoomAction::Conceal { question, tapped_ms: None },
                    false => RoomAction::Reveal {
                        question,
                        correct: Some([0].into()),
                        tapped_ms: None,
                        concealed_ms: None,
                    },
                })
            }
            (9.., Some(Poll { question, .. })) => {
                self.phones[phone].submit(RoomAction::Vote {
                    question,
                    chosen: [choice as u8 % 2].into(),
                    tapped_ms: None,
                });
            }
            _ => {
                let question = RoomQuestion::Exam(choice as u64);
                self.presenter.submit(RoomAction::StartPoll(Poll {
                    question,
                    choices: 2,
                    several: false,
                }));
            }
        }
    }

    /// Connects a phone again. After a reload it has nothing, and otherwise the entries it has read.
    fn reconnect(&mut self, phone: usize, is_reload: bool) {
        let old = &self.phones[phone].client;
        let reloaded = Client::returning(old.token(), old.code(), old.participant_id(), false);
        let client = if is_reload { reloaded } else { old.clone() };
        self.phones[phone] = Tab::connect(self.host, client);
    }

    fn restart_host(&mut self) {
        self.host.restart();
        self.presenter = Tab::connect(self.host, self.presenter.client.clone());
        (0..self.phones.len()).for_each(|phone| self.reconnect(phone, false));
    }

    /// Checks that no phone has received too much.
    fn check_messages(&mut self) {
        for (you, phone) in (1..).zip(&mut self.phones) {
            for text in phone.received.drain(..) {
                assert!(!text.contains("Secret") && !text.contains("page_key"), "{text}");
                let message = serde_json::from_str(&text).expect("the message is JSON");
                assert!(owners(&message).iter().all(|owner| *owner == you), "{you} got {text}");
            }
        }
    }

    /// Checks that every phone has all that is its own.
    fn check_states(&mut self) {
        self.presenter.submit(RoomAction::Lock(false));
        let room = self.presenter.client.room();
        for (you, phone) in (1..).map(ParticipantId).zip(&mut self.phones) {
            phone.read_until(|client| client.room().number == room.number);
            assert_eq!(phone.client.room().seen_by(you), room.seen_by(you));
        }
    }
}

/// Returns the participants whose votes, answers, scores or ranks are anywhere in a message.
fn owners(value: &Value) -> Vec<u64> {
    let mut found: Vec<Option<u64>> = Vec::new();
    let is_answer = value["act"]["answer"]["place"] == 0;
    if is_answer || value["act"].get("vote").is_some() {
        found.push(value["by"].as_u64());
    }
    for list in ["score", "places"] {
        found.extend(value[list].as_array().into_iter().flatten().map(|row| row[0].as_u64()));
    }
    let seat_answers =
        value["seat_answers"].as_array().into_iter().flatten().filter_map(Value::as_array);
    found.extend(seat_answers.flatten().map(|row| row[0].as_u64()));
    found.extend(value["votes"].as_object().into_iter().flatten().map(|(id, _)| id.parse().ok()));
    for (id, participant) in value["participants"].as_object().into_iter().flatten() {
        if ["right", "answered", "acts"].iter().any(|count| participant[count] != 0) {
            found.push(id.parse().ok());
        }
    }
    let nested: Vec<u64> = match value {
        Value::Object(fields) => fields.values().flat_map(owners).collect(),
        Value::Array(items) => items.iter().flat_map(owners).collect(),
        _ => Vec::new(),
    };
    found.into_iter().map(|id| id.expect("each has an owner")).chain(nested).collect()
}

fn check_sessions(mut host: Host) {
    for seed in seeds(0..4_u64) {
        let mut presenter = Tab::connect(&host, Client::presenter(token(100 + seed as u8 % 4)));
        let code = presenter.client.code().to_owned();
        let join = |nth| Tab::connect(&host, Client::newcomer(token(nth as u8), &code, ""));
        let phones = (1..=PHONES).map(join).collect();
        let seat = Some(RoomSeat { group: 0, server: 1 });
        presenter
            .submit(RoomAction::Seat((1..=PHONES).map(|id| (ParticipantId(id), seat)).collect()));
        presenter.submit(RoomAction::Show(GroupView {
            pending_question: "S1 step".into(),
            ..GroupView::default()
        }));
        let mut session = Session { host: &mut host, presenter, phones };
        let mut random = seed;
        for step in 1..=80 {
            random = random
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            session.act((random >> 40) as usize);
            if step % 4 == 0 {
                session.check_states();
            }
            session.check_messages();
        }
    }
}

#[test]
fn a_phone_gets_what_is_its_own_and_nothing_else() {
    check_sessions(Host::start("privacy", &[]));
}

#[test]
#[ignore = "needs the NATS server"]
fn with_nats_a_phone_gets_what_is_its_own_and_nothing_else() {
    let server = Server::start("");
    check_sessions(Host::on_nats(&server.url()));
}
