//! The shared sort agrees with the standard one.

use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::seeds;

#[test]
fn the_shared_sort_is_a_stable_sort() {
    for (seed, count) in seeds(1..=80).zip(0..) {
        let mut random = Pcg32::new(seed, 0);
        let mut items: Vec<_> = (0..count).map(|nth| (random.next_u32() % 9, nth)).collect();
        let mut expected = items.clone();
        expected.sort_by_key(|(key, _)| *key);
        cluster::sort_by_key(&mut items, |(key, _)| *key);
        assert_eq!(items, expected, "seed {seed}");
    }
}
