//! A troublemaker: faults at random, each of them an ordinary command, so that a run with trouble is a
//! run like any other.
//!
//! Its next command depends only on the seed, the rate, the time and the cluster; it keeps no
//! state, so the same run has the same trouble. It makes trouble for a while and then repairs:
//! servers that are down come back, partitions heal, and there is peace long enough to elect a
//! leader.

use raft::{MAX_SERVERS, Micros, ServerId, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use super::{Cluster, Command, Node};

/// How much trouble there is where nobody says how much, in percent.
pub const USUAL_TROUBLE: u8 = 20;

/// How far apart the times are at which there may be trouble.
const BEAT_US: Micros = 100_000;

/// For how many of them there may be.
const BEATS_OF_TROUBLE: u64 = 30;

/// From which stream faults are drawn: no other chance of the cluster's.
const STREAM: u64 = MAX_SERVERS as u64 + 3;

/// The next time after this one at which there may be trouble.
#[must_use]
pub fn next_trouble_at(now: Micros) -> Micros {
    (now / BEAT_US + 1) * BEAT_US
}

impl Cluster {
    /// The next act of a troublemaker who makes a fault in `percent` of a hundred cases.
    #[must_use]
    pub fn trouble(&self, percent: u8) -> Option<Command> {
        let beat = self.now() / BEAT_US;
        if self.violation().is_some() || percent == 0 {
            return None;
        }
        if beat % (BEATS_OF_TROUBLE + self.beats_of_peace()) >= BEATS_OF_TROUBLE {
            return self.mending();
        }
        let seed = self.settings().seed ^ beat.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let mut dice = TroubleDice(Pcg32::new(seed, STREAM));
        (dice.below(100) < usize::from(percent)).then(|| self.fault(&mut dice)).flatten()
    }

    /// One for everything there may be to mend, and then several election timeouts.
    fn beats_of_peace(&self) -> u64 {
        let elections = 5 * self.settings().raft.election_timeout_max_us;
        self.servers().len() as u64 + 1 + elections.div_ceil(BEAT_US)
    }

    /// The next thing to mend: walls go, and who is down comes back.
    #[must_use]
    pub fn mending(&self) -> Option<Command> {
        let walls = (!self.network().is_whole()).then_some(Command::Heal);
        let back = |node: &Node| match node {
            Node::Up(_) => None,
            Node::Paused(_) => Some(Command::Resume(node.id())),
            Node::Crashed { .. } => Some(Command::Restart(node.id())),
        };
        walls.or_else(|| self.nodes().iter().find_map(back))
    }

    /// One of the faults that are possible, or an end of one.
    fn fault(&self, dice: &mut TroubleDice) -> Option<Command> {
        let (up, down): (Vec<&Node>, Vec<&Node>) = self.nodes().iter().partition(|it| it.is_up());
        let mut faults = Vec::new();
        if let Some(node) = dice.one_of(&up) {
            faults.extend([Command::Crash(node.id()), Command::Pause(node.id())]);
        }
        if let Some(node) = dice.one_of(&down) {
            let is_paused = node.is_paused();
            let back = if is_paused { Command::Resume } else { Command::Restart };
            faults.extend([back(node.id()), back(node.id())]);
        }
        let all: Vec<ServerId> = self.servers().iter().collect();
        if let (Some(&from), Some(&to)) = (dice.one_of(&all), dice.one_of(&all))
            && from != to
        {
            let side: ServerSet = all.iter().copied().filter(|_| dice.below(2) == 0).collect();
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
        dice.one_of(&faults).cloned()
    }
}

struct TroubleDice(Pcg32);

impl TroubleDice {
    fn below(&mut self, end: usize) -> usize {
        (self.0.next_u64() % end as u64) as usize
    }

    fn one_of<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        if items.is_empty() { None } else { items.get(self.below(items.len())) }
    }
}
