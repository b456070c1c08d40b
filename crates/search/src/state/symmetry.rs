//! Symmetry reduction: search states that differ only in server names get the same fingerprint (a
//! 64-bit digest), so the model checker explores only one of them.
//!
//! Each server gets a *color*, a digest that does not depend on server names. We then sort the
//! servers by color and hash the state in that order.

use raft::MAX_SERVERS;

use crate::state::fingerprint::{ServerDigests, hash_of, mix};
use crate::state::{SearchState, ServerState};

/// The maximum number of orderings to try when several servers have the same color. If there are
/// more orderings than this, we use just one, so symmetric states may be counted separately.
const MAX_ORDERINGS: usize = 120;

impl SearchState {
    /// Returns the state's fingerprint. States that differ only in server names get the same
    /// fingerprint, unless they have more than `MAX_ORDERINGS` orderings to try. Other states
    /// share a fingerprint only if their hashes collide.
    pub(crate) fn fingerprint(&self) -> u64 {
        let count = self.servers.len();
        let colors = self.colors();
        let mut order: [usize; MAX_SERVERS] = std::array::from_fn(|slot| slot);
        let order = &mut order[..count];
        order.sort_unstable_by_key(|&slot| colors[slot]);
        let common =
            mix(self.history.local, hash_of(&(self.used, self.now, self.simulation_digest)));
        if count_orderings(order, &colors) > MAX_ORDERINGS {
            return self.digest_in_order(order, common);
        }
        self.smallest_digest(order, 0, &colors, common)
    }

    /// Returns each server's color: a digest of its state, computed without regard to server names.
    fn colors(&self) -> ServerDigests {
        let mut colors = [0; MAX_SERVERS];
        for (slot, server_state) in self.servers.iter().enumerate() {
            colors[slot] =
                mix(mix(server_state.local, self.history.about[slot]), server_state.about[slot]);
        }
        // Two rounds of color refinement take neighbors and their neighbors into account.
        for _ in 0..2 {
            colors = self.refine_colors(&colors);
        }
        colors
    }

    /// Runs one round of color refinement. A server's new color combines its old color with the
    /// other servers' colors, what it records about them, what they record about it, and the
    /// messages in flight to and from it.
    fn refine_colors(&self, colors: &ServerDigests) -> ServerDigests {
        let mut refined = *colors;
        for (one, server_state) in self.servers.iter().enumerate() {
            for (other, _) in self.servers.iter().enumerate().filter(|&(other, _)| other != one) {
                let records = mix(colors[other], server_state.about[other]);
                let both_ways = mix(records, self.servers[other].about[one]);
                refined[one] = refined[one].wrapping_add(mix(both_ways, 1));
            }
        }
        for envelope in &self.envelopes {
            let (from, to) = (envelope.from.slot(), envelope.to.slot());
            let outgoing = mix(mix(colors[to], envelope.content), 2);
            let incoming = mix(mix(colors[from], envelope.content), 3);
            refined[from] = refined[from].wrapping_add(outgoing);
            refined[to] = refined[to].wrapping_add(incoming);
        }
        refined
    }

    /// Tries every ordering of the servers that keeps them sorted by color, and returns the
    /// smallest digest.
    fn smallest_digest(
        &self,
        order: &mut [usize],
        from: usize,
        colors: &ServerDigests,
        common: u64,
    ) -> u64 {
        if from == order.len() {
            return self.digest_in_order(order, common);
        }
        let mut smallest = u64::MAX;
        for other in from..order.len() {
            if colors[order[other]] != colors[order[from]] {
                break;
            }
            order.swap(from, other);
            smallest = smallest.min(self.smallest_digest(order, from + 1, colors, common));
            order.swap(from, other);
        }
        smallest
    }

    /// Returns the digest of the whole state, with each server named by its position in `order`.
    fn digest_in_order(&self, order: &[usize], common: u64) -> u64 {
        let mut digest = common;
        let mut names = [0; MAX_SERVERS];
        for (name, &slot) in (1..).zip(order) {
            names[slot] = name;
            let server_state: &ServerState = &self.servers[slot];
            digest = mix(digest, mix(server_state.local, self.history.about[slot]));
            digest =
                order.iter().fold(digest, |digest, &other| mix(digest, server_state.about[other]));
        }
        let mut envelopes: u64 = 0;
        for envelope in &self.envelopes {
            let link = names[envelope.from.slot()] * 16 + names[envelope.to.slot()];
            let mut message_digest = mix(envelope.content, link);
            if let Some(about) = &envelope.about {
                message_digest =
                    order.iter().fold(message_digest, |digest, &slot| mix(digest, about[slot]));
            }
            envelopes = envelopes.wrapping_add(mix(message_digest, 4));
        }
        mix(digest, envelopes)
    }
}

/// Returns the number of ways to order the servers while keeping them sorted by color.
fn count_orderings(order: &[usize], colors: &ServerDigests) -> usize {
    let factorial = |count: usize| (1..=count).product::<usize>();
    order
        .chunk_by(|&one, &other| colors[one] == colors[other])
        .map(<[usize]>::len)
        .map(factorial)
        .product()
}
