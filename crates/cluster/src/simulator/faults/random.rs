//! Random fault injection. Every fault is an ordinary command, so a run with random faults can be
//! replayed like any other.
//!
//! The command for a tick depends only on the seed, the fault rate, the time at which it was set,
//! the current time and the cluster's state. The injector starts with a fault phase, which alternates
//! with a recovery phase.
//! During recovery, servers come back, partitions heal and the cluster has time to elect a leader.

use raft::{MAX_SERVERS, Micros, ServerId, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use crate::command::Command;
use crate::node::Node;
use crate::simulator::Cluster;

/// The default fault rate, in percent.
pub const DEFAULT_FAULT_PERCENT: u8 = 20;

/// The length of a tick. At most one fault is injected per tick.
const TICK_US: Micros = 100_000;

/// The length of the fault phase, in ticks.
const FAULT_TICKS: u64 = 30;

/// The random number stream for faults. No other part of the simulator uses this stream.
const STREAM: u64 = MAX_SERVERS as u64 + 3;

/// Returns the first time after `now` at which a fault may be injected.
#[must_use]
pub fn next_fault_at(now: Micros) -> Micros {
    (now / TICK_US + 1) * TICK_US
}

/// The next move of a running clock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClockMove {
    /// Process the next event.
    Step,
    /// Advance the clock to this tick, and execute [`FaultInjector::fault`]. No event is due by then.
    Tick(Micros),
    /// Advance the clock to the end. No event or tick is due by then.
    Finish,
}

/// The fault rate, and the order of events and ticks while the clock runs. Every tick that the
/// clock runs into is offered once, after the events at the same time. By default, injection is off.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct FaultInjector {
    percent: Option<u8>,
    /// The earliest time from which the clock has run at this rate.
    since: Option<Micros>,
    /// A tick that an event has taken the clock to, and that has not been offered yet.
    reached_tick: Option<Micros>,
}

impl FaultInjector {
    /// Returns the fault rate in percent, or `None` if injection is off.
    #[must_use]
    pub fn percent(&self) -> Option<u8> {
        self.percent
    }

    /// Sets the fault rate, which starts a fault phase, and returns the previous one.
    pub fn set_percent(&mut self, percent: Option<u8>) -> Option<u8> {
        self.since = None;
        self.reached_tick = percent.and(self.reached_tick);
        std::mem::replace(&mut self.percent, percent)
    }

    /// Returns the next tick to offer when the clock is at `now`, or `None` if injection is off.
    #[must_use]
    pub fn next_tick(&self, now: Micros) -> Option<Micros> {
        let is_reached = self.reached_tick == Some(now);
        self.percent.map(|_| if is_reached { now } else { next_fault_at(now) })
    }

    /// Returns the next move of a clock that runs from `now` to `end`, given the time of the next
    /// event. A tick counts as offered once it has been returned.
    pub fn next_move(&mut self, now: Micros, event_at: Option<Micros>, end: Micros) -> ClockMove {
        self.since = self.percent.map(|_| self.since.map_or(now, |since| since.min(now)));
        let tick = self.next_tick(now).filter(|tick| *tick <= end);
        let event_at = event_at.filter(|at| *at <= tick.unwrap_or(end));
        self.reached_tick = tick.filter(|tick| event_at == Some(*tick));
        match (event_at, tick) {
            (Some(_), _) => ClockMove::Step,
            (None, Some(tick)) => ClockMove::Tick(tick),
            (None, None) => ClockMove::Finish,
        }
    }

    /// Returns the command to execute on the tick that the cluster's clock has reached, if any.
    #[must_use]
    pub fn fault(&self, cluster: &Cluster) -> Option<Command> {
        cluster.next_fault(self.percent?, self.since?)
    }
}

impl Cluster {
    /// Returns the fault injector's command for the current tick, if any. During the fault phase,
    /// `percent` is the probability that the injector acts on any given tick. The first such phase
    /// began at `since`.
    #[must_use]
    pub fn next_fault(&self, percent: u8, since: Micros) -> Option<Command> {
        let tick = self.now() / TICK_US;
        if self.violation().is_some() || percent == 0 {
            return None;
        }
        if tick.saturating_sub(since / TICK_US) % (FAULT_TICKS + self.recovery_ticks())
            >= FAULT_TICKS
        {
            return self.next_repair();
        }
        let seed = self.settings().seed ^ tick.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let mut rng = FaultRng(Pcg32::new(seed, STREAM));
        (rng.below(100) < usize::from(percent)).then(|| self.choose_fault(&mut rng)).flatten()
    }

    /// Returns the length of the recovery phase, in ticks. We allow one tick to heal the network,
    /// one tick to bring back each server, and five election timeouts to elect a leader.
    fn recovery_ticks(&self) -> u64 {
        let elections = 5 * self.settings().raft.election_timeout_max_us;
        self.servers().len() as u64 + 1 + elections.div_ceil(TICK_US)
    }

    /// Returns the next command that undoes a fault, or `None` if the cluster is healthy. The
    /// network is healed first, and then each server is restarted or resumed.
    #[must_use]
    pub fn next_repair(&self) -> Option<Command> {
        let heal = (!self.network().is_whole()).then_some(Command::Heal);
        let recover = |node: &Node| match node {
            Node::Up(_) => None,
            Node::Paused(_) => Some(Command::Resume(node.id())),
            Node::Crashed { .. } => Some(Command::Restart(node.id())),
        };
        heal.or_else(|| self.nodes().iter().find_map(recover))
    }

    /// Picks a random fault or repair that the cluster would accept. Repairs are listed twice to
    /// make them more likely.
    fn choose_fault(&self, rng: &mut FaultRng) -> Option<Command> {
        let (up, down): (Vec<&Node>, Vec<&Node>) = self.nodes().iter().partition(|it| it.is_up());
        let mut faults = Vec::new();
        if let Some(node) = rng.choose(&up) {
            faults.extend([Command::Crash(node.id()), Command::Pause(node.id())]);
        }
        if let Some(node) = rng.choose(&down) {
            let is_paused = node.is_paused();
            let recover = if is_paused { Command::Resume } else { Command::Restart };
            faults.extend([recover(node.id()), recover(node.id())]);
        }
        let all: Vec<ServerId> = self.servers().iter().collect();
        if let (Some(&from), Some(&to)) = (rng.choose(&all), rng.choose(&all))
            && from != to
        {
            let side: ServerSet = all.iter().copied().filter(|_| rng.below(2) == 0).collect();
            let side = if side.is_empty() || side.len() == all.len() {
                ServerSet::from_iter([from])
            } else {
                side
            };
            let others = self.servers().difference(side);
            faults.extend([Command::Split(vec![side, others]), Command::Cut(from, to)]);
        }
        if !self.network().is_whole() {
            faults.extend([Command::Heal, Command::Heal]);
        }
        faults.retain(|fault| self.check(fault).is_ok());
        rng.choose(&faults).cloned()
    }
}

struct FaultRng(Pcg32);

impl FaultRng {
    fn below(&mut self, end: usize) -> usize {
        (self.0.next_u64() % end as u64) as usize
    }

    fn choose<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        if items.is_empty() { None } else { items.get(self.below(items.len())) }
    }
}
