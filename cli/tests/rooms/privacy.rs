//! Tests everything that a host sends to the phones in a random session: live, after a reconnection
//! and in snapshots.

use std::collections::BTreeSet;

use room::{
    Client, GroupView, JOURNAL_QUERY, ParticipantId, Poll, Reception, RoomAction, RoomQuestion,
    RoomSeat,
};
use serde_json::{Value, json};
use test_support::cases::seeds;
use test_support::lessons::lesson_file;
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
        let mut page = Page::connect(&host.address, &format!("?{JOURNAL_QUERY}"));
        page.send(&client.greeting());
        let mut tab = Self { client, page, received: Vec::new() };
        tab.read_until(Client::is_caught_up);
        tab
    }

    fn read_until(&mut self, is_done: impl Fn(&Client) -> bool) {
        while !is_done(&self.client) {
            let message = read_message(&mut self.page.socket).expect("the connection is open");
            let Message::Text(text) = message else { continue };
            let reception = self.client.receive(&text);
            assert!(matches!(reception, Reception::Updated | Reception::Rejected(..)), "{text}");
            self.received.push(text.to_string());
        }
    }

    fn submit(&mut self, action: RoomAction) {
        self.client.submit(action);
        self.page.send(&self.client.next_message().expect("no other action is in flight"));
        self.read_until(Client::is_idle);
    }

    fn cue(&mut self, cue: &Value) {
        self.submit(RoomAction::Post(json!({ "cue": cue }).to_string()));
    }
}

/// A room in which phone `n` is participant `n + 1`.
struct Session<'a> {
    host: &'a mut Host,
    presenter: Tab,
    phones: Vec<Tab>,
    version: usize,
    /// The versions and pages of the lesson whose answers have been revealed.
    revealed: BTreeSet<(usize, usize)>,
}

/// Returns the word that only the answer on one page of one version of the lesson contains.
fn answer_word(version: usize, page: usize) -> String {
    format!("Answer{version}x{page}x")
}

impl Session<'_> {
    fn send_lesson(&mut self) {
        self.version += 1;
        let pages: [String; QUESTIONS] = std::array::from_fn(|page| {
            let word = answer_word(self.version, page);
            format!(
                "Who leads?\n\n- [x] Nobody\n  {word}\n- [ ] S1\n  {word}\n\n```raft\nhold # Secret\n```\n\n\
                 > [!EXPLANATION]\n> {word}\n\n???\n\nSecret\n"
            )
        });
        let source = lesson_file(&pages.each_ref().map(String::as_str));
        self.presenter.submit(RoomAction::DismissPoll);
        for (offset, text) in [(0, &source[..300]), (300, &source[300..])] {
            self.presenter
                .cue(&json!({"lesson": {"offset": offset, "total": source.len(), "text": text}}));
        }
    }

    fn act(&mut self, random: usize) {
        let (phone, choice) = (random / 16 % self.phones.len(), random / 64 % QUESTIONS);
        let room = self.presenter.client.room().clone();
        let everyone = || (1..=PHONES).map(ParticipantId);
        match (random % 16, room.poll) {
            (0, _) => self.send_lesson(),
            (1, _) => {
                self.presenter.submit(RoomAction::Score(everyone().map(|id| (id, true)).collect()))
            }
            (2, _) => {
                let places: Vec<_> = everyone().zip(1..).collect();
                self.presenter.cue(&json!({"ranks": {"of": PHONES, "places": places}}));
            }
            (3, _) => {
                self.phones[phone].submit(RoomAction::Answer { position: 0, answers: "yes".into() })
            }
            (4, _) => self.reconnect(phone, choice < 2),
            (5, _) if choice == 0 => self.restart_host(),
            (6 | 7, Some(Poll { question: RoomQuestion::Page { page, .. }, .. }))
                if !room.revealed =>
            {
                self.revealed.insert((self.version, page));
                self.presenter.submit(RoomAction::Reveal { correct: Some([0].into()) });
            }
            (9.., Some(Poll { question, .. })) if !room.revealed => {
                self.phones[phone]
                    .submit(RoomAction::Vote { question, chosen: [choice as u8 % 2].into() });
            }
            _ => {
                let question = RoomQuestion::Page { lesson: "from-a-file".into(), page: choice };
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
        let pages =
            (1..=self.version).flat_map(|version| (0..QUESTIONS).map(move |page| (version, page)));
        let hidden = pages.filter(|page| !self.revealed.contains(page));
        let mut secrets: Vec<_> =
            hidden.map(|(version, page)| answer_word(version, page)).collect();
        secrets.push("Secret".to_owned());
        for (you, phone) in (1..).zip(&mut self.phones) {
            for text in phone.received.drain(..) {
                assert!(secrets.iter().all(|secret| !text.contains(secret)), "{text}");
                let message = serde_json::from_str(&text).expect("the message is JSON");
                assert!(owners(&message).iter().all(|owner| *owner == you), "{you} got {text}");
                let wrong_choices = text.matches("[ ]").count();
                let explanations = text.matches("[!EXPLANATION]").count();
                assert_eq!(
                    wrong_choices, explanations,
                    "only a revealed page marks a choice: {text}"
                );
            }
        }
    }

    /// Checks that every phone has all that is its own.
    fn check_states(&mut self) {
        self.presenter.submit(RoomAction::Lock(false));
        let (room, journal) = (self.presenter.client.room(), self.presenter.client.journal());
        for (you, phone) in (1..).map(ParticipantId).zip(&mut self.phones) {
            phone.read_until(|client| client.room().number == room.number);
            assert_eq!(phone.client.room().seen_by(you), room.seen_by(you));
            let own = phone.client.journal();
            for page in 0..QUESTIONS {
                let question = RoomQuestion::Page { lesson: "from-a-file".into(), page };
                let latest = own.latest_votes(phone.client.room(), &question);
                assert_eq!(latest.get(&you), journal.latest_votes(room, &question).get(&you));
                assert_eq!(
                    own.scored_votes(&question).get(&you),
                    journal.scored_votes(&question).get(&you)
                );
            }
            let has_word = |word: String| own.posts().iter().any(|post| post.text.contains(&word));
            assert!(
                self.revealed.iter().all(|(version, page)| has_word(answer_word(*version, *page)))
            );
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
    for list in ["score", "answers", "places"] {
        found.extend(value[list].as_array().into_iter().flatten().map(|row| row[0].as_u64()));
    }
    found.extend(value["votes"].as_object().into_iter().flatten().map(|(id, _)| id.parse().ok()));
    for (id, participant) in value["participants"].as_object().into_iter().flatten() {
        if ["right", "answered", "acts"].iter().any(|count| participant[count] != 0) {
            found.push(id.parse().ok());
        }
    }
    let nested: Vec<u64> = match value {
        Value::Object(fields) => fields.values().flat_map(owners).collect(),
        Value::Array(items) => items.iter().flat_map(owners).collect(),
        Value::String(post) => serde_json::from_str(post).map_or(Vec::new(), |cue| owners(&cue)),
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
        presenter.cue(&json!("keep-votes"));
        presenter
            .submit(RoomAction::Seat((1..=PHONES).map(|id| (ParticipantId(id), seat)).collect()));
        presenter.submit(RoomAction::Show(GroupView {
            pending_question: "S1 step".into(),
            ..GroupView::default()
        }));
        let mut session =
            Session { host: &mut host, presenter, phones, version: 0, revealed: BTreeSet::new() };
        session.send_lesson();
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
