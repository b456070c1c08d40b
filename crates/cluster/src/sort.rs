//! The sort of the main view. Each direct use of the standard sort adds another copy of its code to
//! the first download, whereas all uses of this one share it.

use std::cmp::Ordering;

/// Sorts `items` by a key, and keeps the order of equal ones.
pub fn sort_by_key<T, K: PartialOrd>(items: &mut [T], key: impl Fn(&T) -> K) {
    if items.len() < 2 {
        return;
    }
    let compare = |one: usize, other: usize| key(&items[one]).partial_cmp(&key(&items[other]));
    let mut positions = sorted_positions(items.len(), &compare);
    for nth in 0..items.len() {
        while positions[nth] != nth {
            let position = positions[nth];
            items.swap(nth, position);
            positions.swap(nth, position);
        }
    }
}

/// Returns the position that each of `count` items has once they are sorted.
fn sorted_positions(
    count: usize,
    compare: &dyn Fn(usize, usize) -> Option<Ordering>,
) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_unstable_by(|&one, &other| {
        compare(one, other).unwrap_or(Ordering::Equal).then(one.cmp(&other))
    });
    let mut positions = vec![0; count];
    for (position, nth) in order.into_iter().enumerate() {
        positions[nth] = position;
    }
    positions
}
