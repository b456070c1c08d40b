//! Random schedules for the differential test. Each is applied to a cluster of our servers and to a
//! cluster of raft-rs servers.

use proptest::collection::vec;
use proptest::prelude::*;

/// The maximum number of servers in a schedule.
pub const MAX_SERVERS: usize = 7;

/// One action in a schedule. An index selects a server or message, modulo the number that exist
/// when the action runs.
#[derive(Clone, Debug)]
pub enum Action {
    /// Fires these servers' election timers.
    Elect {
        candidates: Vec<usize>,
        delivery: Delivery,
    },
    /// Sends requests to a leader, after a round of heartbeats.
    Request {
        target: usize,
        count: usize,
        delivery: Delivery,
    },
    /// Delivers a delayed vote request or vote, or a duplicate of one.
    Late {
        which: usize,
        copy: bool,
        order: Order,
    },
    /// Redelivers old messages and then sends heartbeats.
    Settle {
        order: Order,
    },
    Crash {
        target: usize,
    },
    CrashLeader {
        target: usize,
    },
    Restart {
        target: usize,
    },
    /// Partitions the network, assigning each server to a side.
    Split {
        sides: [u8; MAX_SERVERS],
    },
    Heal,
}

/// The network's behavior during an exchange of messages.
#[derive(Clone, Debug)]
pub struct Delivery {
    pub losses: Losses,
    pub rounds: Rounds,
    pub order: Order,
    /// The number of replication messages that are duplicated, unless the exchange is cut short.
    pub copies: usize,
    /// Whether messages between two servers are reordered. This applies only to an exchange without
    /// losses that runs to completion. Heartbeats are sent afterward.
    pub overtaking: bool,
}

/// The number of rounds of messages to deliver.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rounds {
    All,
    First(usize),
}

/// A bitmask of the one-way links that lose messages.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Losses(u64);

/// The delivery order within a round, as a rank for each sender and receiver.
#[derive(Clone, Debug)]
pub struct Order([u8; MAX_SERVERS]);

/// The clusters' settings and the actions to run on them.
#[derive(Clone, Debug)]
pub struct Schedule {
    pub servers: usize,
    /// Whether a message carries at most one entry.
    pub one_by_one: bool,
    pub actions: Vec<Action>,
}

impl Delivery {
    /// Returns a delivery in which every message arrives exactly once.
    pub fn reliable(order: Order) -> Self {
        Self { losses: Losses::none(), rounds: Rounds::All, order, copies: 0, overtaking: false }
    }

    /// Returns whether the exchange runs to completion without losses.
    pub fn is_complete(&self) -> bool {
        self.rounds == Rounds::All && self.losses == Losses::none()
    }

    /// Returns whether messages are reordered.
    pub fn has_overtaking(&self) -> bool {
        self.overtaking && self.is_complete()
    }
}

impl Losses {
    pub fn none() -> Self {
        Self(0)
    }

    pub fn hit(&self, from: usize, to: usize) -> bool {
        self.0 >> ((from - 1) * MAX_SERVERS + to - 1) & 1 == 1
    }
}

impl Order {
    /// Returns the order that sorts messages by server number.
    pub fn by_number() -> Self {
        Self([0; MAX_SERVERS])
    }

    pub fn key(&self, from: usize, to: usize) -> (u8, usize, u8, usize) {
        (self.0[from - 1], from, self.0[to - 1], to)
    }
}

impl Action {
    /// Returns an election by this server in which no message is lost.
    pub fn elect(number: usize) -> Self {
        Self::Elect { candidates: vec![number], delivery: Delivery::reliable(Order::by_number()) }
    }

    /// Returns the delivery order of the heartbeats that end this action, if it has any.
    pub fn settled_in(&self) -> Option<&Order> {
        match self {
            Self::Settle { order } => Some(order),
            Self::Elect { delivery, .. } | Self::Request { delivery, .. } => {
                delivery.has_overtaking().then_some(&delivery.order)
            }
            _ => None,
        }
    }

    /// Adapts the action to messages that carry one entry each. Every entry then takes its own
    /// round, so an exchange that is lossy or cut short is limited to one client request.
    fn fit_one_by_one(&mut self) {
        if let Self::Request { count, delivery, .. } = self
            && !delivery.is_complete()
        {
            *count = 1;
        }
    }
}

/// Generates schedules whose number of actions is in the given range.
pub fn schedules(actions: std::ops::Range<usize>) -> impl Strategy<Value = Schedule> {
    let servers = prop_oneof![
        6 => Just(3), 6 => Just(5), 1 => Just(1), 1 => Just(2), 2 => Just(4), 2 => Just(7),
    ];
    (servers, any::<bool>(), vec(action(), actions)).prop_map(
        |(servers, one_by_one, mut actions)| {
            if one_by_one {
                actions.iter_mut().for_each(Action::fit_one_by_one);
            }
            Schedule { servers, one_by_one, actions }
        },
    )
}

fn action() -> impl Strategy<Value = Action> {
    let number = || 0..1_000_usize;
    let sides = prop::array::uniform7(0..2_u8);
    prop_oneof![
        10 => election(),
        10 => request(),
        3 => (number(), any::<bool>(), order())
            .prop_map(|(which, copy, order)| Action::Late { which, copy, order }),
        3 => order().prop_map(|order| Action::Settle { order }),
        1 => number().prop_map(|target| Action::Crash { target }),
        2 => number().prop_map(|target| Action::CrashLeader { target }),
        5 => number().prop_map(|target| Action::Restart { target }),
        3 => sides.prop_map(|sides| Action::Split { sides }),
        2 => Just(Action::Heal),
    ]
}

/// Generates an election, which may be cut short.
fn election() -> impl Strategy<Value = Action> {
    let rounds = prop_oneof![1 => Just(Rounds::All), 2 => (1..=8_usize).prop_map(Rounds::First)];
    let action = |(candidates, delivery)| Action::Elect { candidates, delivery };
    (vec(0..1_000_usize, 1..=2), delivery(rounds)).prop_map(action)
}

/// Generates client requests, whose replication may be cut short.
fn request() -> impl Strategy<Value = Action> {
    let rounds = prop_oneof![1 => Just(Rounds::All), 2 => (0..=2_usize).prop_map(Rounds::First)];
    let action = |(target, count, delivery)| Action::Request { target, count, delivery };
    (0..1_000_usize, 1..=3_usize, delivery(rounds)).prop_map(action)
}

fn delivery(rounds: impl Strategy<Value = Rounds>) -> impl Strategy<Value = Delivery> {
    let copies = prop_oneof![2 => Just(0), 1 => 1..=8_usize];
    (losses(), rounds, order(), copies, any::<bool>()).prop_map(
        |(losses, rounds, order, copies, overtaking)| Delivery {
            losses,
            rounds,
            order,
            copies,
            overtaking,
        },
    )
}

/// Generates the lossy links: none in half of the cases, and otherwise about a quarter or half of
/// all links.
fn losses() -> impl Strategy<Value = Losses> {
    prop_oneof![
        3 => Just(Losses::none()),
        2 => (any::<u64>(), any::<u64>()).prop_map(|(a, b)| Losses(a & b)),
        1 => any::<u64>().prop_map(Losses),
    ]
}

fn order() -> impl Strategy<Value = Order> {
    prop::array::uniform7(any::<u8>()).prop_map(Order)
}
