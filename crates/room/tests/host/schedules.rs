//! Tests the room protocol with random schedules in which pages reconnect, messages
//! are lost, hosts write concurrently and a host can crash between any two steps.

use std::collections::{BTreeMap, VecDeque};

use proptest::prelude::*;
use room::{Client, FromHost, PageId, Reception, RoomAction, RoomRejection, ToHost};
use test_support::cases::cases;

use crate::replies::submit;
use crate::simulation::{Simulation, token};

const SCHEDULES: u32 = 10_000;

/// The number of pages. The first opened the room and the second is an invited presenter page.
const PAGES: usize = 5;
const PRESENTERS: usize = 2;

/// The invitation secret for the second page.
const SECRET: u128 = 100;

/// A random step of a schedule.
#[derive(Clone, Debug)]
enum Step {
    /// A page connects or reconnects.
    Connect(usize),
    /// A connection breaks and loses its messages in flight.
    Break(usize),
    /// A page queues an action.
    Submit(usize),
    /// A page's next message reaches its host.
    Arrive(usize),
    /// A page reads this many messages.
    Read(usize, u8),
    /// The hosts persist their changes.
    Persist,
    /// The hosts persist and broadcast their changes.
    Broadcast,
    /// A host crashes.
    Kill,
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let index = || 0..PAGES;
    let step = prop_oneof![
        3 => index().prop_map(Step::Connect),
        1 => index().prop_map(Step::Break),
        4 => index().prop_map(Step::Submit),
        8 => index().prop_map(Step::Arrive),
        6 => (index(), 1..4_u8).prop_map(|(index, count)| Step::Read(index, count)),
        2 => Just(Step::Persist),
        6 => Just(Step::Broadcast),
        1 => Just(Step::Kill),
    ];
    prop::collection::vec(step, 1..80)
}

/// A simulated page.
struct Page {
    client: Client,
    connection: Option<PageId>,
    /// The messages that have not reached the host yet.
    in_flight: VecDeque<ToHost>,
    /// The actions that have no reply yet.
    pending: VecDeque<RoomAction>,
    /// The acknowledged actions and their entry numbers.
    acknowledged: Vec<(u64, RoomAction)>,
    /// The actions rejected because the other presenter page was the conductor.
    rejected: Vec<RoomAction>,
}

impl Page {
    fn new(index: usize, code: &str) -> Self {
        let token = token(index as u128);
        let client = match index {
            0 => Client::returning(token, code, None, true),
            1 => Client::invited(token, code, crate::simulation::token(SECRET)),
            _ => Client::newcomer(token, code, &index.to_string()),
        };
        let (in_flight, pending) = (VecDeque::new(), VecDeque::new());
        let (acknowledged, rejected) = (Vec::new(), Vec::new());
        Self { client, connection: None, in_flight, pending, acknowledged, rejected }
    }

    fn receive(&mut self, message: FromHost) {
        if let FromHost::Accepted { number, .. } = message {
            let action = self.pending.pop_front().expect("an action is pending");
            assert!(self.client.room().number >= number, "the entry precedes the acknowledgment");
            self.acknowledged.push((number, action));
        }
        match self.client.handle(message) {
            Reception::Updated => {}
            Reception::Rejected(action, RoomRejection::NotConducting) => {
                assert_eq!(self.pending.pop_front().as_ref(), Some(&action));
                self.rejected.push(action);
            }
            other => panic!("{other:?}"),
        }
        self.send();
    }

    fn send(&mut self) {
        self.in_flight.extend(self.client.next_message());
    }
}

/// The hosts, the pages and every entry that any page has received.
struct World {
    sim: Simulation,
    pages: [Page; PAGES],
    log: BTreeMap<u64, RoomAction>,
    submitted: u64,
}

impl World {
    fn new(hosts: usize) -> Self {
        let mut sim = Simulation::with_hosts(hosts);
        let presenter = sim.open(0);
        let invite = RoomAction::Invite(Some(token(SECRET)));
        submit(&mut sim, &presenter, 1, invite).expect("the invitation is accepted");
        let tablet = sim.enter_as_presenter(1, SECRET);
        sim.disconnect(&tablet);
        sim.disconnect(&presenter);
        let pages = std::array::from_fn(|index| Page::new(index, &sim.code));
        Self { sim, pages, log: BTreeMap::new(), submitted: 0 }
    }

    fn execute(&mut self, step: &Step) {
        match *step {
            Step::Connect(index) => self.connect(index),
            Step::Break(index) => self.disconnect(index),
            Step::Submit(index) => self.submit(index),
            Step::Arrive(index) => self.arrive(index),
            Step::Read(index, count) => (0..count).for_each(|_| {
                self.read_message(index);
            }),
            Step::Persist => self.sim.persist(),
            Step::Broadcast => {
                self.sim.persist();
                self.sim.broadcast();
            }
            Step::Kill => self.sim.kill(),
        }
    }

    fn connect(&mut self, index: usize) {
        if self.pages[index].connection.is_some_and(|connection| self.sim.is_alive(connection)) {
            return;
        }
        self.disconnect(index);
        let connection = self.sim.connect();
        let page = &mut self.pages[index];
        page.connection = Some(connection.0);
        page.in_flight.push_back(page.client.greeting());
    }

    fn disconnect(&mut self, index: usize) {
        let page = &mut self.pages[index];
        page.client.mark_disconnected();
        page.in_flight.clear();
        // The host notices only some of the broken connections.
        if let Some(connection) = page.connection.take().filter(|_| index.is_multiple_of(2)) {
            self.sim.disconnect(&crate::simulation::Connection(connection));
        }
    }

    fn submit(&mut self, index: usize) {
        self.submitted += 1;
        let text = format!("Name {}", self.submitted);
        let page = &mut self.pages[index];
        let action = match index {
            // Sometimes submit a conductor's action without being the conductor.
            0..PRESENTERS if page.client.is_conductor() || self.submitted.is_multiple_of(3) => {
                crate::ask(self.submitted)
            }
            0..PRESENTERS => RoomAction::Conduct,
            _ => RoomAction::Rename { name: text },
        };
        assert!(page.client.submit(action.clone()));
        page.pending.push_back(action);
        page.send();
    }

    fn arrive(&mut self, index: usize) {
        let page = &mut self.pages[index];
        if let (Some(connection), Some(message)) = (page.connection, page.in_flight.pop_front()) {
            self.sim.deliver(connection, Ok(message));
        }
    }

    /// Reads one message. Returns `false` if there was none.
    fn read_message(&mut self, index: usize) -> bool {
        let Some(message) =
            self.pages[index].connection.and_then(|connection| self.sim.next(connection))
        else {
            return false;
        };
        if let FromHost::Entries(entries) = &message {
            for entry in entries {
                let before = self.log.insert(entry.number, entry.action.clone());
                assert!(before.is_none_or(|before| before == entry.action), "the log has changed");
            }
        }
        self.pages[index].receive(message);
        true
    }

    /// Runs without faults until no messages are left.
    fn settle(&mut self) {
        let mut quiet = 0;
        while quiet < 3 {
            let mut is_quiet = true;
            for index in 0..PAGES {
                self.connect(index);
                while !self.pages[index].in_flight.is_empty() {
                    self.arrive(index);
                    is_quiet = false;
                }
            }
            self.sim.wait(1_000);
            for index in 0..PAGES {
                while self.read_message(index) {
                    is_quiet = false;
                }
            }
            quiet = if is_quiet { quiet + 1 } else { 0 };
        }
    }

    fn check(&mut self) {
        let room = self.sim.room();
        for (index, page) in self.pages.iter().enumerate() {
            match page.client.participant_id().filter(|_| index >= PRESENTERS) {
                Some(you) => {
                    // The last entries may be private.
                    let view = |room: &room::Room| room::Room { number: 0, ..room.seen_by(you) };
                    assert_eq!(view(page.client.room()), view(&room));
                }
                None => assert_eq!(*page.client.room(), room, "page {index}"),
            }
            assert!(page.client.is_idle() && page.pending.is_empty(), "page {index}");
            for (number, action) in &page.acknowledged {
                let entry = self.log.get(number);
                assert!(
                    entry.is_none_or(|entry| entry == action),
                    "page {index}: {number} was lost"
                );
                let count = self.log.values().filter(|entry| *entry == action).count();
                let may_repeat = *action == RoomAction::Conduct;
                assert!(
                    may_repeat || count <= 1,
                    "page {index}: entry {number} was applied {count} times"
                );
            }
            let was_applied = |action| self.log.values().any(|entry| entry == action);
            assert!(
                !page.rejected.iter().any(was_applied),
                "page {index}: a rejected action was applied"
            );
        }
        // Every page joined exactly once, every action was applied or rejected, and the only other
        // entry is the invitation.
        assert_eq!((room.participants.len(), room.presenters.len()), (PAGES - PRESENTERS, 1));
        let rejected: usize = self.pages.iter().map(|page| page.rejected.len()).sum();
        assert_eq!(room.number + rejected as u64, self.submitted + PAGES as u64);
    }
}

proptest! {
    #![proptest_config(cases(SCHEDULES))]

    #[test]
    fn no_action_is_lost_or_duplicated_and_all_pages_converge(
        hosts in 1..4_usize, steps in steps()
    ) {
        let mut world = World::new(hosts);
        steps.iter().for_each(|step| world.execute(step));
        world.settle();
        world.check();
    }
}
