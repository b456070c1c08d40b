//! Random schedules: pages that come and go, lines that break, messages that get lost, hosts that die
//! between any two of their steps, and keep something at the same time.

use std::collections::{BTreeMap, VecDeque};

use proptest::prelude::*;
use room::{Client, FromHost, PageId, Reception, RoomAct, RoomRefusal, ToHost};
use test_support::cases::cases;

use crate::answers::act;
use crate::line::{Hall, token};

const SCHEDULES: u32 = 10_000;

/// The first two are pages of the presenter: the one that opened the room, and one that it has invited.
const PEOPLE: usize = 5;
const PRESENTERS: usize = 2;

/// The invitation secret that admits the second one.
const SECRET: u128 = 100;

/// A random step of a schedule.
#[derive(Clone, Debug)]
enum Chance {
    /// Somebody comes, or comes back.
    Come(usize),
    /// A line breaks: what is under way on it is lost.
    Break(usize),
    /// Somebody wants something done.
    Want(usize),
    /// Somebody's message arrives at the host.
    Arrive(usize),
    /// Somebody takes so many messages.
    Take(usize, u8),
    /// The host keeps what it has heard.
    Keep,
    /// It keeps and tells.
    Tell,
    /// It dies.
    Kill,
}

fn chances() -> impl Strategy<Value = Vec<Chance>> {
    let who = || 0..PEOPLE;
    let one = prop_oneof![
        3 => who().prop_map(Chance::Come),
        1 => who().prop_map(Chance::Break),
        4 => who().prop_map(Chance::Want),
        8 => who().prop_map(Chance::Arrive),
        6 => (who(), 1..4_u8).prop_map(|(who, count)| Chance::Take(who, count)),
        2 => Just(Chance::Keep),
        6 => Just(Chance::Tell),
        1 => Just(Chance::Kill),
    ];
    prop::collection::vec(one, 1..80)
}

/// Somebody's page.
struct Page {
    client: Client,
    line: Option<PageId>,
    /// Said, and not at the host yet.
    on_the_way: VecDeque<ToHost>,
    /// The acts that have no reply yet.
    wanted: VecDeque<RoomAct>,
    /// The numbers of the acts that were acknowledged.
    acknowledged: Vec<(u64, RoomAct)>,
    /// The acts refused because the presenter's other page was conducting.
    refused: Vec<RoomAct>,
}

impl Page {
    fn new(who: usize, code: &str) -> Self {
        let token = token(who as u128);
        let client = match who {
            0 => Client::returning(token, code, None, true),
            1 => Client::invited(token, code, crate::line::token(SECRET)),
            _ => Client::newcomer(token, code, &who.to_string()),
        };
        let (on_the_way, wanted) = (VecDeque::new(), VecDeque::new());
        let (acknowledged, refused) = (Vec::new(), Vec::new());
        Self { client, line: None, on_the_way, wanted, acknowledged, refused }
    }

    fn hear(&mut self, message: FromHost) {
        if let FromHost::Accepted { number, .. } = message {
            let act = self.wanted.pop_front().expect("something was wanted");
            assert!(self.client.room().number >= number, "the news come before the answer");
            self.acknowledged.push((number, act));
        }
        match self.client.hear(message) {
            Reception::News => {}
            Reception::Refused(act, RoomRefusal::NotConducting) => {
                assert_eq!(self.wanted.pop_front().as_ref(), Some(&act));
                self.refused.push(act);
            }
            other => panic!("{other:?}"),
        }
        self.send();
    }

    fn send(&mut self) {
        self.on_the_way.extend(self.client.next_message());
    }
}

/// Everybody, and all entries that were ever told to anybody.
struct World {
    hall: Hall,
    pages: [Page; PEOPLE],
    log: BTreeMap<u64, RoomAct>,
    wants: u64,
}

impl World {
    fn new(hosts: usize) -> Self {
        let mut hall = Hall::with_hosts(hosts);
        let presenter = hall.open(0);
        let invite = RoomAct::Invite(Some(token(SECRET)));
        act(&mut hall, &presenter, 1, invite).expect("the presenter can");
        hall.hang_up(&presenter);
        let pages = std::array::from_fn(|who| Page::new(who, &hall.code));
        Self { hall, pages, log: BTreeMap::new(), wants: 0 }
    }

    fn happen(&mut self, chance: &Chance) {
        match *chance {
            Chance::Come(who) => self.come(who),
            Chance::Break(who) => self.break_line(who),
            Chance::Want(who) => self.want(who),
            Chance::Arrive(who) => self.arrive(who),
            Chance::Take(who, count) => (0..count).for_each(|_| {
                self.take(who);
            }),
            Chance::Keep => self.hall.keep(),
            Chance::Tell => {
                self.hall.keep();
                self.hall.tell();
            }
            Chance::Kill => self.hall.kill(),
        }
    }

    fn come(&mut self, who: usize) {
        if self.pages[who].line.is_some_and(|line| self.hall.is_alive(line)) {
            return;
        }
        self.break_line(who);
        let line = self.hall.connect();
        let page = &mut self.pages[who];
        page.line = Some(line.0);
        page.on_the_way.push_back(page.client.greeting());
    }

    fn break_line(&mut self, who: usize) {
        let page = &mut self.pages[who];
        page.client.lose_line();
        page.on_the_way.clear();
        // Of some the host learns later that they are gone.
        if let Some(line) = page.line.take().filter(|_| who.is_multiple_of(2)) {
            self.hall.hang_up(&crate::line::Seated(line));
        }
    }

    fn want(&mut self, who: usize) {
        self.wants += 1;
        let text = format!("{}", self.wants);
        let page = &mut self.pages[who];
        let act = match who {
            // Now and then the other one has been faster.
            0..PRESENTERS if page.client.conducts() || self.wants.is_multiple_of(3) => {
                crate::ask(self.wants)
            }
            0..PRESENTERS => RoomAct::Conduct,
            _ => RoomAct::Rename { name: text },
        };
        assert!(page.client.ask(act.clone()));
        page.wanted.push_back(act);
        page.send();
    }

    fn arrive(&mut self, who: usize) {
        let page = &mut self.pages[who];
        if let (Some(line), Some(message)) = (page.line, page.on_the_way.pop_front()) {
            self.hall.hear(line, Ok(message));
        }
    }

    /// Whether there was something to take.
    fn take(&mut self, who: usize) -> bool {
        let Some(message) = self.pages[who].line.and_then(|line| self.hall.next(line)) else {
            return false;
        };
        if let FromHost::News(entries) = &message {
            for entry in entries {
                let before = self.log.insert(entry.number, entry.act.clone());
                assert!(before.is_none_or(|before| before == entry.act), "the log has changed");
            }
        }
        self.pages[who].hear(message);
        true
    }

    /// All lines hold, until nobody has anything more to say.
    fn settle(&mut self) {
        let mut quiet = 0;
        while quiet < 3 {
            let mut is_quiet = true;
            for who in 0..PEOPLE {
                self.come(who);
                while !self.pages[who].on_the_way.is_empty() {
                    self.arrive(who);
                    is_quiet = false;
                }
            }
            self.hall.wait(1_000);
            for who in 0..PEOPLE {
                while self.take(who) {
                    is_quiet = false;
                }
            }
            quiet = if is_quiet { quiet + 1 } else { 0 };
        }
    }

    fn check(&mut self) {
        let room = self.hall.room();
        for (who, page) in self.pages.iter().enumerate() {
            assert_eq!(*page.client.room(), room, "page {who}");
            assert!(page.client.is_idle() && page.wanted.is_empty(), "page {who}");
            for (number, act) in &page.acknowledged {
                let entry = self.log.get(number);
                assert!(entry.is_none_or(|entry| entry == act), "page {who}: {number} was lost");
                let count = self.log.values().filter(|entry| *entry == act).count();
                let is_one_of_many = *act == RoomAct::Conduct;
                assert!(is_one_of_many || count <= 1, "page {who}: {number} counts {count} times");
            }
            let happened = |act| self.log.values().any(|entry| entry == act);
            assert!(!page.refused.iter().any(happened), "page {who}: it was refused");
        }
        // Everybody who came is there once; all that was wanted was done or refused, and nothing else happened
        // but the invitation.
        assert_eq!((room.participants.len(), room.leading.len()), (PEOPLE - PRESENTERS, 1));
        let refused: usize = self.pages.iter().map(|page| page.refused.len()).sum();
        assert_eq!(room.number + refused as u64, self.wants + PEOPLE as u64);
    }
}

proptest! {
    #![proptest_config(cases(SCHEDULES))]

    #[test]
    fn nothing_acknowledged_is_lost_nothing_counts_twice_and_all_pages_are_equal(
        hosts in 1..4_usize, chances in chances()
    ) {
        let mut world = World::new(hosts);
        chances.iter().for_each(|chance| world.happen(chance));
        world.settle();
        world.check();
    }
}
