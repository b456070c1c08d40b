//! What a message shows as a card and as a dot, and how large that makes it. The sizes must match
//! `stage.css`.

use std::rc::Rc;

use cluster::{Envelope, Fate};
use explain::MessageLabel;
use raft::{Entry, Message};
use text::{Texts, key};

use super::ring::Layout;
use crate::cell::{CellText, USUAL_LENGTH, value_width};
use crate::geometry::Size;

/// The maximum number of log entries on a message's card.
pub const MAX_CARD_ENTRIES: usize = 3;

/// The symbol for a heartbeat. The variation selector prevents emoji rendering.
pub const HEARTBEAT: &str = "♥\u{fe0e}";

/// The number of characters that the values on a card share.
const CARD_LENGTH: usize = 16;

/// The smallest width and height of a dot with a symbol, in multiples of its font size.
const DOT: Size = (2.0, 1.55);

/// The smallest width and height of an entry's cell, in em.
const CELL_EM: Size = (1.6, 1.5);

/// A message and its localized labels, cached so that they are formatted only once.
#[derive(PartialEq, Debug)]
pub struct LabeledMessage {
    /// The message.
    pub envelope: Rc<Envelope>,
    /// Its labels.
    pub label: MessageLabel,
    /// The first line of its card.
    pub title: String,
    /// The text of its dot. If the dot shows an entry, this follows its cell.
    pub symbol: String,
}

impl LabeledMessage {
    /// Formats a message's labels.
    #[must_use]
    pub fn new(texts: &Texts, envelope: &Rc<Envelope>) -> Self {
        let label = explain::message_label(texts, envelope);
        let symbol = match &envelope.message {
            Message::AppendEntries(request) => match request.entries.len() {
                0 => HEARTBEAT.to_owned(),
                1 => String::new(),
                count => texts.with(key!("dot-entries"), &[("count", count.into())]),
            },
            Message::RequestVote(_) => texts.get(key!("dot-vote")),
            Message::PreVote(_) => texts.get(key!("dot-pre-vote")),
            Message::InstallSnapshot(_) => texts.get(key!("dot-snapshot")),
            // A bare cross could be taken for a lost message.
            _ if label.is_positive == Some(false) => texts.get(key!("dot-negative")),
            reply if reply.kind().is_reply() => {
                explain::short_name(reply.kind(), label.is_positive).to_owned()
            }
            _ => label.title.clone(),
        };
        // The arrow of a blocked message ends before the receiver, so the message names it.
        let addressed = |text: String| match envelope.fate {
            Fate::LostToPartition => format!("{text} →{}", envelope.to).trim_start().to_owned(),
            Fate::Arrives | Fate::LostAtRandom => text,
        };
        let title = addressed(label.title.clone());
        Self { envelope: envelope.clone(), label, title, symbol: addressed(symbol) }
    }

    /// Returns the log entries that the message carries.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        match &self.envelope.message {
            Message::AppendEntries(request) => &request.entries,
            _ => &[],
        }
    }

    /// Returns whether the message's `leaderCommit` covers the `nth` of its own entries, counting from 0.
    #[must_use]
    pub fn commits_entry(&self, nth: usize) -> bool {
        match &self.envelope.message {
            Message::AppendEntries(request) => {
                request.commit.saturating_sub(request.prev.index) > nth as u64
            }
            _ => false,
        }
    }

    /// Returns the entry that the dot shows, if the message carries exactly one.
    #[must_use]
    pub fn dot_entry(&self) -> Option<&Entry> {
        self.entries().first().filter(|_| self.entries().len() == 1)
    }

    /// Returns the text of a stack of `count` messages that has this one on top.
    #[must_use]
    pub fn stack_text(&self, count: usize, is_mixed: bool) -> String {
        if is_mixed { stack_symbol(count) } else { format!("{} ×{count}", self.symbol) }
    }

    /// Returns the size of the dot and of the card. They are drawn at exactly these sizes.
    #[must_use]
    pub fn sizes(&self, layout: &Layout) -> [Size; 2] {
        [self.dot_size(layout), self.card_size(layout)]
    }

    fn dot_size(&self, layout: &Layout) -> Size {
        let font = layout.small_font(0.8);
        let text = if self.symbol.is_empty() { 0.0 } else { text_width(&self.symbol) + 0.55 };
        match self.dot_entry() {
            Some(entry) => {
                (cell_width(entry, USUAL_LENGTH, layout) + text * font, CELL_EM.1 * layout.em)
            }
            None => (text.max(DOT.0) * font, DOT.1 * font),
        }
    }

    fn card_size(&self, layout: &Layout) -> Size {
        let em = layout.em;
        let small = layout.small_font(0.85);
        let MessageLabel { short, is_positive, .. } = &self.label;
        let (width, height) = match self.entries() {
            [] if short.is_empty() => (0.0, 0.0),
            [] => (text_width(short) * small * 0.95, 1.05 * small),
            entries => {
                let shown = entries.iter().take(MAX_CARD_ENTRIES);
                let length = card_cell_length(entries.len());
                let cells: f64 =
                    shown.map(|entry| cell_width(entry, length, layout) + 0.15 * em).sum();
                let count = if entries.len() > MAX_CARD_ENTRIES { 1.75 * em } else { 0.0 };
                (cells + count, 1.55 * em)
            }
        };
        let padding = if is_positive.is_some() { 1.2 } else { 0.7 };
        (width.max(text_width(&self.title) * em) + padding * em, height + 1.6 * em)
    }
}

/// Returns the text of a dot that represents several messages of different kinds.
#[must_use]
pub fn stack_symbol(count: usize) -> String {
    format!("✉\u{fe0e} ×{count}")
}

/// Returns the length to which each value is cut on a card with `count` entries.
#[must_use]
pub fn card_cell_length(count: usize) -> usize {
    CARD_LENGTH / count.clamp(1, MAX_CARD_ENTRIES)
}

/// Returns the width of an entry's cell on a message, where it grows with its text.
pub(crate) fn cell_width(entry: &Entry, max_length: usize, layout: &Layout) -> f64 {
    let cell = CellText::new(&entry.payload, max_length);
    let font = if cell.is_long() { layout.small_font(0.8) } else { layout.em };
    let value = value_width(&cell.text) * font;
    let digits = f64::from(entry.term.max(1).ilog10() + 1);
    (value + digits * 0.52 * layout.small_font(0.62) + 0.55 * layout.em).max(CELL_EM.0 * layout.em)
}

/// Estimates the width of a bold text in the page's font, in multiples of its font size.
#[must_use]
pub fn text_width(text: &str) -> f64 {
    let width = |letter| match letter {
        '\u{fe0e}' => 0.0,
        ' ' | ',' | ':' => 0.25,
        'm' | 'w' | 'M' | 'W' => 0.8,
        '!'..='~' => 0.52,
        'Ё'..='ё' => 0.58,
        _ => 1.0,
    };
    text.chars().map(width).sum()
}
