//! A persistent list with constant-time clones.
//!
//! The simulator keeps many versions of a cluster, and the logs in those versions differ only at
//! the end. With [`List`], the logs share their common prefix.
//!
//! ```
//! let original: list::List<u32> = (1..=3).collect();
//! let mut clone = original.clone();
//! clone.truncate(1);
//! clone.push(9);
//! assert!(original.iter().eq(&[1, 2, 3]));
//! assert!(clone.iter().eq(&[1, 9]));
//! ```

use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::mem;
use std::sync::Arc;

/// The maximum number of items in a chunk. Smaller chunks mean less copying but more pointers.
const CHUNK_LEN: usize = 64;

/// The minimum extra capacity that a chunk gets when it is copied or grown.
const SPARE_CAPACITY: usize = 8;

/// A copy-on-write list that grows and shrinks at its end.
///
/// Items are stored in shared chunks. Cloning copies no items. The first change to a clone copies
/// its last chunk. When the clone starts a new chunk, it also copies the pointers to the earlier
/// chunks.
#[derive(Clone, PartialEq, Eq)]
pub struct List<T> {
    /// The number of items before the last chunk.
    full_len: usize,
    /// The chunks before the last one, each with exactly [`CHUNK_LEN`] items, or `None` if there
    /// are none. Equal lists are always split into chunks in the same way, so an equality check can
    /// compare them chunk by chunk and skip any chunk that they share.
    full_chunks: Option<Arc<Vec<Chunk<T>>>>,
    /// The last chunk. It is empty only if the whole list is empty.
    last: Chunk<T>,
}

type Chunk<T> = Arc<Vec<T>>;

impl<T> List<T> {
    /// Returns the number of items.
    #[must_use]
    pub fn len(&self) -> usize {
        self.full_len + self.last.len()
    }

    /// Returns whether the list has no items.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the item at a zero-based index.
    #[must_use]
    pub fn get(&self, index: usize) -> Option<&T> {
        match index.checked_sub(self.full_len) {
            Some(index) => self.last.get(index),
            None => self.full_chunks()[index / CHUNK_LEN].get(index % CHUNK_LEN),
        }
    }

    /// Returns the last item.
    #[must_use]
    pub fn last(&self) -> Option<&T> {
        self.last.last()
    }

    /// Iterates over all items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        self.iter_from(0)
    }

    /// Iterates over the items, starting at a zero-based index.
    pub fn iter_from(
        &self,
        index: usize,
    ) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        (index..self.len()).map(|index| self.get(index).expect("the index is in range"))
    }

    /// Returns the index of the first item for which `predicate` is false, like
    /// [`slice::partition_point`]. All items for which it is true must come first.
    pub fn partition_point(&self, predicate: impl Fn(&T) -> bool) -> usize {
        let full_chunks = self.full_chunks();
        let skipped = full_chunks.partition_point(|chunk| chunk.last().is_some_and(&predicate));
        let chunk = full_chunks.get(skipped).unwrap_or(&self.last);
        skipped * CHUNK_LEN + chunk.partition_point(predicate)
    }

    fn full_chunks(&self) -> &[Chunk<T>] {
        self.full_chunks.as_ref().map_or(&[], |chunks| chunks)
    }
}

impl<T: Clone> List<T> {
    /// Appends an item.
    pub fn push(&mut self, item: T) {
        if self.last.len() == CHUNK_LEN {
            self.begin_chunk();
        }
        let len = self.last.len();
        let last = make_unique(&mut self.last, len);
        if len == last.capacity() {
            last.reserve_exact(len.max(SPARE_CAPACITY).min(CHUNK_LEN - len));
        }
        last.push(item);
    }

    fn begin_chunk(&mut self) {
        let chunk = mem::replace(&mut self.last, Arc::new(Vec::with_capacity(CHUNK_LEN)));
        Arc::make_mut(self.full_chunks.get_or_insert_default()).push(chunk);
        self.full_len += CHUNK_LEN;
    }

    /// Keeps the first `len` items and removes the rest.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len() {
            return;
        }
        let chunks = len.saturating_sub(1) / CHUNK_LEN;
        if let Some(chunk) = self.full_chunks().get(chunks).cloned() {
            self.full_chunks =
                (chunks > 0).then(|| Arc::new(self.full_chunks()[..chunks].to_vec()));
            self.full_len = chunks * CHUNK_LEN;
            self.last = chunk;
        }
        let len = len - self.full_len;
        make_unique(&mut self.last, len).truncate(len);
    }
}

/// Returns a mutable reference to the chunk. A shared chunk is first replaced with a copy of its
/// first `len` items. The copy has spare capacity, so that the next push does not reallocate.
fn make_unique<T: Clone>(chunk: &mut Chunk<T>, len: usize) -> &mut Vec<T> {
    // Reading the count is much cheaper than the atomic exchange in `Arc::get_mut`.
    if Arc::strong_count(chunk) > 1 {
        let mut copy = Vec::with_capacity(CHUNK_LEN.min(len + SPARE_CAPACITY));
        copy.extend_from_slice(&chunk[..len]);
        *chunk = Arc::new(copy);
    }
    Arc::get_mut(chunk).expect("a fresh copy is not shared")
}

impl<T> Default for List<T> {
    fn default() -> Self {
        Self { full_len: 0, full_chunks: None, last: Arc::default() }
    }
}

impl<T: Clone> Extend<T> for List<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        items.into_iter().for_each(|item| self.push(item));
    }
}

impl<T: Clone> FromIterator<T> for List<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut list = Self::default();
        list.extend(items);
        list
    }
}

impl<T: Ord> Ord for List<T> {
    fn cmp(&self, other: &Self) -> Ordering {
        self.iter().cmp(other.iter())
    }
}

impl<T: Ord> PartialOrd for List<T> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<T: Hash> Hash for List<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len().hash(state);
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<T: fmt::Debug> fmt::Debug for List<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

    use super::*;

    /// Lengths at and around the chunk boundaries.
    const LENGTHS: [usize; 11] = [
        0,
        1,
        2,
        CHUNK_LEN - 1,
        CHUNK_LEN,
        CHUNK_LEN + 1,
        2 * CHUNK_LEN - 1,
        2 * CHUNK_LEN,
        2 * CHUNK_LEN + 1,
        5 * CHUNK_LEN,
        5 * CHUNK_LEN + 7,
    ];

    fn list(len: usize) -> List<usize> {
        (0..len).collect()
    }

    /// Asserts that the list contains exactly `items`, and that it equals a list built directly
    /// from them.
    fn assert_items(list: &List<usize>, items: &[usize]) {
        assert!(list.iter().eq(items));
        assert!(list.iter().rev().eq(items.iter().rev()));
        assert_eq!(*list, items.iter().copied().collect());
        assert_eq!(list.len(), items.len());
        assert_eq!(list.last(), items.last());
        for index in 0..items.len() + 2 * CHUNK_LEN {
            assert_eq!(list.get(index), items.get(index));
        }
    }

    #[test]
    fn behaves_like_a_vector() {
        for len in LENGTHS {
            let items: Vec<usize> = (0..len).collect();
            assert_items(&list(len), &items);
            assert_eq!(format!("{:?}", list(len)), format!("{items:?}"));
            let hasher = BuildHasherDefault::<DefaultHasher>::new();
            assert_eq!(hasher.hash_one(list(len)), hasher.hash_one(&items));
        }
    }

    #[test]
    fn lists_are_ordered_by_their_items() {
        for one in LENGTHS {
            for other in LENGTHS {
                assert_eq!(list(one).cmp(&list(other)), one.cmp(&other));
                assert_eq!(list(one) == list(other), one == other);
            }
        }
        let greater: List<usize> = (1..3).collect();
        assert!(greater > list(5 * CHUNK_LEN));
    }

    #[test]
    fn partition_point_finds_the_boundary() {
        for len in LENGTHS {
            for index in LENGTHS {
                assert_eq!(list(len).partition_point(|&item| item < index), len.min(index));
            }
        }
    }

    #[test]
    fn changing_a_clone_leaves_the_original_intact() {
        for len in LENGTHS {
            for new_len in LENGTHS {
                let original = list(len);
                let mut copy = original.clone();
                copy.truncate(new_len);
                let mut items: Vec<usize> = (0..len.min(new_len)).collect();
                assert_items(&copy, &items);
                copy.extend(0..CHUNK_LEN);
                items.extend(0..CHUNK_LEN);
                assert_items(&copy, &items);
                assert_items(&original, &(0..len).collect::<Vec<_>>());
            }
        }
    }

    #[test]
    fn clones_share_all_but_the_last_chunk() {
        let original = list(5 * CHUNK_LEN + 7);
        let mut copy = original.clone();
        copy.push(0);
        for (index, item) in original.iter().enumerate() {
            let is_shared = copy.get(index).is_some_and(|copied| std::ptr::eq(copied, item));
            assert_eq!(is_shared, index < 5 * CHUNK_LEN);
        }
    }
}
