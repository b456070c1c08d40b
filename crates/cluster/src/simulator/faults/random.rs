//! Random fault injection. Every fault is an ordinary command, so a run with random faults can be
//! replayed like any other.
//!
//! The injector is stateless: its next command depends only on the seed, the fault rate, the time
//! and the cluster's state. The injector alternates between a fault phase and a recovery phase.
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

impl Cluster {
    /// Returns the fault injector's command for the current tick, if any. During the fault phase,
    /// `percent` is the probability that the injector acts on any given tick.
    #[must_use]
    pub fn next_fault(&self, percent: u8) -> Option<Command> {
        let tick = self.now() / TICK_US;
        if self.violation().is_some() || percent == 0 {
            return None;
        }
        if tick % (FAULT_TICKS + self.recovery_ticks()) >= FAULT_TICKS {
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
