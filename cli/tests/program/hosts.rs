//! Tests two hosts that share their rooms through one NATS server.

use std::thread;

use room::{Client, FromHost, RoomAction, RoomEntry};
use test_support::programs::Nats;

use super::host::{Host, Page, ask, enter, fetch_room, open, token};

/// The number of actions submitted through each host.
const ACTIONS: u64 = 40;

/// A participant, and every entry that they have received.
struct Participant {
    page: Page,
    client: Client,
    entries: Vec<RoomEntry>,
}

impl Participant {
    fn join(host: &Host, code: &str, number: u8) -> Self {
        let client = Client::newcomer(token(number), code, "");
        let mut participant = Self { page: host.connect(), client, entries: Vec::new() };
        participant.page.send(&participant.client.greeting());
        participant
    }

    /// Reads until the room reaches this entry, reconnecting to `host` if the connection breaks.
    fn read_until(&mut self, host: &Host, number: u64) {
        while self.client.room().number < number {
            let Some(message) = self.page.receive() else {
                self.client.mark_disconnected();
                self.page = host.connect();
                self.page.send(&self.client.greeting());
                continue;
            };
            if let FromHost::Entries(entries) = &message {
                self.entries.extend_from_slice(entries);
            }
            self.client.handle(message);
        }
    }
}

/// Submits a series of renames.
fn rename(mut page: Page) -> Page {
    for id in 1..=ACTIONS {
        page.submit(id, RoomAction::Rename { name: id.to_string() });
    }
    page
}

#[test]
#[ignore = "needs the NATS server"]
fn two_hosts_share_a_room_and_survive_the_loss_of_one() {
    let nats = Nats::start("hosts");
    let (mut first, second) = (Host::on_nats(&nats.url), Host::on_nats(&nats.url));
    let mut presenter = first.connect();
    presenter.send(&open());
    let code = presenter.code();
    let (mut anna, mut boris) =
        (Participant::join(&first, &code, 2), Participant::join(&second, &code, 3));
    // The second host must admit Boris even though the room has only just been opened on the first.
    anna.read_until(&first, 1);
    boris.read_until(&second, 1);
    let mut carl = second.connect();
    carl.send(&enter(&code, 4));
    carl.code();

    // Both hosts accept actions concurrently. The first is killed with an action in flight.
    let carl = thread::spawn(move || rename(carl));
    let mut last_question = 0;
    for id in 1..=ACTIONS {
        if id == ACTIONS / 2 {
            anna.read_until(&first, last_question);
            presenter.send(&room::ToHost::Do { id, action: ask(id) });
            first.kill();
            presenter = second.connect();
            presenter.send(&enter(&code, 1));
        }
        last_question = presenter.submit(id, ask(id));
    }
    carl.join().expect("every action is accepted");

    // A participant does not get the others' entries, so end with one that everyone gets.
    let last = presenter.submit(ACTIONS + 1, RoomAction::Lock(true));
    assert_eq!(last, 3 + 2 * ACTIONS + 1, "three joins plus the actions");
    let everything = fetch_room(&second, &code, 1);
    for participant in [&mut anna, &mut boris] {
        participant.read_until(&second, last);
        let you = participant.client.participant_id().expect("it has joined");
        assert_eq!(participant.client.room().seen_by(you), everything.seen_by(you));
        let questions = participant
            .entries
            .iter()
            .filter(|entry| matches!(entry.action, RoomAction::StartPoll(_)));
        assert_eq!(questions.count() as u64, ACTIONS, "each action is applied once");
    }
}

/// Reconnects the presenter as soon as the host has reloaded its rooms.
fn reconnect(host: &Host, code: &str) -> Page {
    loop {
        let mut page = host.connect();
        page.send(&enter(code, 1));
        if let Some(FromHost::Welcome { .. }) = page.receive() {
            return page;
        }
    }
}

#[test]
#[ignore = "needs the NATS server"]
fn hosts_recover_after_nats_restarts() {
    let mut nats = Nats::start("outage");
    let (first, second) = (Host::on_nats(&nats.url), Host::on_nats(&nats.url));
    let mut presenter = first.connect();
    presenter.send(&open());
    let code = presenter.code();
    let mut anna = Participant::join(&second, &code, 2);
    anna.read_until(&second, 1);
    assert_eq!(presenter.submit(1, ask(1)), 2);
    nats.restart();
    let mut presenter = reconnect(&first, &code);
    assert_eq!(presenter.submit(1, ask(1)), 2, "the retry gets the stored outcome");
    assert_eq!(presenter.submit(2, ask(2)), 3);
    anna.read_until(&second, 3);
}
