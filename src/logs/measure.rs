//! Measures the entries of the log table. The sizes must match `logs.css`.
//!
//! A *word* is any value but a single letter. A column with a word has its own width, and all other
//! columns share one.

use cluster::{Cluster, Node};
use layout::{CellText, USUAL_LENGTH, value_width};
use raft::{Entry, Index, Payload, Term};

/// The maximum number of entry columns.
pub(super) const MAX_COLUMNS: Index = 40;

/// The space between two entries, in rem.
pub(super) const GAP_REM: f64 = 0.14;

/// The font size of a term, and of a value with several characters, in em.
pub(super) const SMALL_EM: f64 = 0.8;

/// The width of a digit, in em.
const DIGIT_EM: f64 = 0.53;

/// The width that a badge around a term or a configuration adds to an entry, in em.
const BADGE_EM: f64 = 0.35;

/// The font size of the state machine column if it has words, in rem.
const WORD_STATE_REM: f64 = 0.86;

/// The width of an entry's two borders, in em.
const BORDER_EM: f64 = 0.24;

/// The room that a value needs.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) struct ValueSize {
    /// The width of its entry, in em.
    pub(super) entry: f64,
    /// The width of a word in the state machine column, in rem. It is 0 for a letter.
    pub(super) state: f64,
}

impl ValueSize {
    fn new(payload: &Payload, term: Term, max_length: usize) -> Self {
        let cell = CellText::new(payload, max_length);
        let font = if cell.is_long() { SMALL_EM } else { 1.0 };
        let badge = if cell.has_term_badge || payload.members().is_some() { BADGE_EM } else { 0.0 };
        let content = value_width(&cell.text) * font + badge + digits(term) * DIGIT_EM * SMALL_EM;
        let state = cell.has_term_badge.then(|| state_width(&format!("…{}", cell.text), true));
        Self { entry: content + BORDER_EM, state: state.unwrap_or(0.0) }
    }

    pub(super) fn is_word(self) -> bool {
        self.state > 0.0
    }

    pub(super) fn max(self, other: Self) -> Self {
        Self { entry: self.entry.max(other.entry), state: self.state.max(other.state) }
    }
}

/// The room that a cluster's logs need.
#[derive(Clone, PartialEq, Debug)]
pub struct LogSize {
    /// The last index of the longest log.
    pub(super) longest: Index,
    /// The length to which values are cut.
    pub(super) max_length: usize,
    /// The widest entry that is not a word.
    letter: ValueSize,
    /// The indexes that have a word, each with its widest one.
    pub(super) words: Vec<(Index, ValueSize)>,
    /// The widest value that a state machine ends with.
    pub(super) last_applied: ValueSize,
}

impl LogSize {
    /// Measures the logs with which a lesson page opens.
    pub(super) fn at_opening(cluster: &Cluster) -> Self {
        Self::new(cluster, cluster, None, USUAL_LENGTH)
    }

    /// Measures the entries near the end of the logs, and near the index `first` that the user has
    /// scrolled to. The words that only the cluster `before` has are shown struck out, and count too.
    pub(super) fn new(
        cluster: &Cluster,
        before: &Cluster,
        first: Option<Index>,
        max_length: usize,
    ) -> Self {
        let longest = layout::Logs::longest(cluster);
        let last = layout::Logs::longest(before).clamp(longest, longest + MAX_COLUMNS);
        let scrolled = first.into_iter().flat_map(|first| first..=last.min(first + MAX_COLUMNS));
        let (mut letter, mut words) =
            (ValueSize { entry: 1.0 + BORDER_EM, state: 0.0 }, Vec::new());
        for index in scrolled.chain(longest.saturating_sub(MAX_COLUMNS)..=last) {
            let (mut word, mut previous) = (ValueSize::default(), None::<&Entry>);
            for (nth, node) in cluster.nodes().iter().chain(before.nodes()).enumerate() {
                let Some(entry) = node.persistent().log.get(index) else { continue };
                if previous.replace(entry) == Some(entry) {
                    continue;
                }
                let size = ValueSize::new(&entry.payload, entry.term, max_length);
                if size.is_word() {
                    word = word.max(size);
                } else if nth < cluster.nodes().len() {
                    letter = letter.max(size);
                }
            }
            words.extend(word.is_word().then_some((index, word)));
        }
        let last_value = |node: &Node| {
            let value = *node.server()?.volatile().state_machine.values().next_back()?;
            Some(ValueSize::new(&Payload::Value(value), 1, max_length))
        };
        let last_applied =
            cluster.nodes().iter().filter_map(last_value).fold(letter, ValueSize::max);
        Self { longest, max_length, letter, words, last_applied }
    }

    /// Returns the room that the values at an index need.
    pub(super) fn at(&self, index: Index) -> ValueSize {
        let word = self.words.iter().find(|(own, _)| *own == index);
        word.map_or(self.letter, |(_, word)| word.max(self.letter))
    }

    /// Returns the width of a column at this font size, in rem.
    pub(super) fn column_width(&self, value: ValueSize, font: f64) -> f64 {
        // An index may be followed by the sign for a conflict.
        (value.entry * font).max((digits(self.longest + 1) + 0.9) * DIGIT_EM) + GAP_REM
    }

    /// Returns the total width of these columns at this font size, in rem.
    pub(super) fn width(&self, values: &[ValueSize], font: f64) -> f64 {
        values.iter().map(|value| self.column_width(*value, font)).sum()
    }

    /// Returns the most columns that a table can have from the index `first` on.
    pub(super) fn starting_at(&self, first: Index) -> Vec<ValueSize> {
        (first..first + MAX_COLUMNS).map(|index| self.at(index)).collect()
    }

    /// Returns the most columns that a table can have up to the index `last`, in reverse order.
    pub(super) fn ending_at(&self, last: Index) -> Vec<ValueSize> {
        (0..last.min(MAX_COLUMNS)).map(|back| self.at(last - back)).collect()
    }
}

/// Returns the width that the state machine column needs for a summary, in rem.
pub(super) fn state_width(summary: &str, has_words: bool) -> f64 {
    let font = if has_words { WORD_STATE_REM } else { 1.0 };
    // The summary is not bold.
    value_width(summary) * 0.93 * font + 0.1
}

fn digits(number: u64) -> f64 {
    f64::from(number.max(1).ilog10() + 1)
}
