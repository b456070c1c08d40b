//! Two hosts whose rooms NATS keeps.

use std::thread;

use room::{Client, FromHost, RoomAct, RoomEntry};
use test_support::programs::Nats;

use super::host::{Host, Page, ask, enter, open, room_of, token};

/// How much is done at each host.
const ACTS: u64 = 40;

/// Somebody who follows, and all entries that they were told.
struct Follower {
    page: Page,
    client: Client,
    entries: Vec<RoomEntry>,
}

impl Follower {
    fn come(host: &Host, code: &str, number: u8) -> Self {
        let client = Client::newcomer(token(number), code, "");
        let mut follower = Self { page: host.connect(), client, entries: Vec::new() };
        follower.page.say(&follower.client.greeting());
        follower
    }

    /// Follows until the room has come so far. Where the line breaks, the page comes to this host.
    fn follow(&mut self, host: &Host, number: u64) {
        while self.client.room().number < number {
            let Some(message) = self.page.hear() else {
                self.client.lose_line();
                self.page = host.connect();
                self.page.say(&self.client.greeting());
                continue;
            };
            if let FromHost::News(entries) = &message {
                self.entries.extend_from_slice(entries);
            }
            self.client.hear(message);
        }
    }
}

/// Renames somebody over and over, while others do other things.
fn rename(mut page: Page) -> Page {
    for id in 1..=ACTS {
        page.act(id, RoomAct::Rename { name: id.to_string() });
    }
    page
}

#[test]
fn two_hosts_have_the_same_rooms_and_one_can_die() {
    let nats = Nats::start("hosts");
    let (mut first, second) = (Host::beside(&nats, "first"), Host::beside(&nats, "second"));
    let mut presenter = first.connect();
    presenter.say(&open());
    let code = presenter.code();
    let (mut anna, mut boris) =
        (Follower::come(&first, &code, 2), Follower::come(&second, &code, 3));
    // Nobody has to come again, though the other host has hardly heard of the room.
    anna.follow(&first, 2);
    boris.follow(&second, 2);
    let mut carl = second.connect();
    carl.say(&enter(&code, 4));
    carl.code();

    // Both hosts accept acts at the same time, until one dies before it has answered.
    let carl = thread::spawn(move || rename(carl));
    for id in 1..=ACTS {
        if id == ACTS / 2 {
            anna.follow(&first, id);
            presenter.say(&room::ToHost::Do { id, act: ask(id) });
            first.kill();
            presenter = second.connect();
            presenter.say(&enter(&code, 1));
        }
        presenter.act(id, ask(id));
    }
    carl.join().expect("everything was accepted");

    let room = room_of(&second, &code, 5);
    assert_eq!(room.number, 4 + 2 * ACTS, "four people, and what was done");
    for follower in [&mut anna, &mut boris] {
        follower.follow(&second, room.number);
        assert_eq!(*follower.client.room(), room);
        let questions =
            follower.entries.iter().filter(|entry| matches!(entry.act, RoomAct::Ask(_)));
        assert_eq!(questions.count() as u64, ACTS, "each counts once");
    }
}

/// The presenter's page comes back as soon as the host has its rooms again.
fn come_back(host: &Host, code: &str) -> Page {
    loop {
        let mut page = host.connect();
        page.say(&enter(code, 1));
        if let Some(FromHost::Welcome { .. }) = page.hear() {
            return page;
        }
    }
}

#[test]
fn hosts_go_on_where_nats_was_killed() {
    let mut nats = Nats::start("outage");
    let (first, second) = (Host::beside(&nats, "before"), Host::beside(&nats, "after"));
    let mut presenter = first.connect();
    presenter.say(&open());
    let code = presenter.code();
    let mut anna = Follower::come(&second, &code, 2);
    anna.follow(&second, 1);
    assert_eq!(presenter.act(1, ask(1)), 2);
    nats.restart();
    let mut presenter = come_back(&first, &code);
    assert_eq!(presenter.act(1, ask(1)), 2, "it is kept, and counts once");
    assert_eq!(presenter.act(2, ask(2)), 3);
    anna.follow(&second, 3);
}
