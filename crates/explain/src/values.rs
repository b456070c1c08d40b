//! The one way to write several values: in a caption, on a label, as a read's result and as a
//! server's state.

use std::fmt;

use cluster::history::RecordedStep;
use cluster::{Cluster, EventKind, Node, ServerEvent};
use raft::{Effect, EntryId, Payload, ServerId, StateMachine, Value};
use text::{Arg, Texts, key};

use crate::format::{list, payload};

/// The maximum number of commands in the summary of a state machine. Older commands are left out.
const MAX_SUMMARIZED: usize = 100;

/// The maximum number of characters that a list of entry values can take up in a sentence.
const MAX_VALUE_CHARS: usize = 40;

/// The maximum number of characters of a read's result.
const MAX_RESULT_CHARS: usize = 24;

/// Several values, oldest first.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Values {
    labels: Vec<String>,
    /// What goes between labels that cannot be mistaken for one value, such as letters or
    /// assignments. Without it, each label is set apart by a comma and its own quotation marks.
    separator: Option<&'static str>,
    /// Whether the labels are assignments, which are written in the order of their variables.
    are_assignments: bool,
    /// Whether earlier values were left out.
    has_earlier: bool,
    /// The number of later values that were left out.
    later: usize,
}

impl fmt::Debug for Values {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.plain().fmt(formatter)
    }
}

impl Values {
    /// Lists the first entries, as many as fit in `max_chars` but at least one.
    pub(crate) fn of_entries<'a>(
        payloads: impl IntoIterator<Item = &'a Payload>,
        max_chars: usize,
    ) -> Self {
        let payloads: Vec<&Payload> = payloads.into_iter().collect();
        let are_letters = payloads.iter().filter_map(|entry| entry.value()).all(is_letter);
        let mut labels: Vec<String> = payloads.into_iter().map(payload).collect();
        let length = |count: usize| {
            let listed: usize = labels[..count].iter().map(|label| label.chars().count() + 1).sum();
            let later = labels.len() - count;
            // Each word takes quotation marks and a comma. Two are exempt, so that a pair stays whole.
            let marks = if are_letters { 0 } else { 3 * count.saturating_sub(2) };
            listed + marks - 1 + if later > 0 { format!(" +{later}").len() } else { 0 }
        };
        let fitting = (1..=labels.len()).rev().find(|&count| length(count) <= max_chars);
        let later = labels.len().saturating_sub(fitting.unwrap_or(1));
        labels.truncate(labels.len() - later);
        Self { labels, separator: are_letters.then_some(" "), later, ..Self::default() }
    }

    /// Summarizes a state machine. If all commands are assignments such as `x=3`, the summary has
    /// each variable's latest value. Otherwise it lists the commands in order.
    #[must_use]
    pub fn of_state(state: &StateMachine) -> Self {
        Self::summary(state.values())
    }

    fn summary<'a>(commands: impl ExactSizeIterator<Item = &'a Value>) -> Self {
        let skipped = commands.len().saturating_sub(MAX_SUMMARIZED);
        let commands: Vec<&Value> = commands.skip(skipped).collect();
        let are_assignments = commands.iter().all(|command| variable(command.as_str()).is_some());
        let are_letters = commands.iter().copied().all(is_letter);
        let mut labels: Vec<String> = Vec::new();
        for command in commands {
            if are_assignments {
                labels.retain(|earlier| variable(earlier) != variable(command.as_str()));
            }
            labels.push(command.to_string());
        }
        let separator = if are_assignments { Some(" ") } else { are_letters.then_some("") };
        Self { labels, separator, are_assignments, has_earlier: skipped > 0, later: 0 }
    }

    /// Returns the state that `server` returned as `text` to a read in this step.
    #[must_use]
    pub fn of_read(step: &RecordedStep, server: ServerId, text: &str) -> Self {
        let applied = step.events.iter().filter_map(|event| match &event.kind {
            EventKind::Server(ServerEvent::Effect(actor, effect)) if *actor == server => {
                match &effect.effect {
                    Effect::Applied { payload, .. } => Some(payload),
                    _ => None,
                }
            }
            _ => None,
        });
        Self::of_result(Some(&step.before), server, applied.collect(), text)
    }

    /// Divides a read's result into its values. The event has only their concatenation `text`, so
    /// this looks them up in the cluster `before` the step and in what the server has `applied` since.
    pub(crate) fn of_result(
        before: Option<&Cluster>,
        server: ServerId,
        applied: Vec<&Payload>,
        text: &str,
    ) -> Self {
        let nodes = before.map_or(&[][..], Cluster::nodes);
        let own = state_of(nodes.get(server.slot()));
        let own = own.chain(applied.into_iter().filter_map(Payload::value)).collect();
        // A server that has just installed a snapshot has the state of another one.
        let others = nodes.iter().map(|node| state_of(Some(node)).collect());
        let found = [own].into_iter().chain(others).find_map(|state| prefix_spelling(state, text));
        let result = match found {
            Some(commands) => Self::summary(commands.into_iter()),
            None => {
                let labels = text.chars().map(String::from).collect();
                Self { labels, separator: Some(""), ..Self::default() }
            }
        };
        result.shortened_as_result()
    }

    /// Keeps as many of the last values as fit in the result of a read.
    pub(crate) fn shortened_as_result(self) -> Self {
        self.ending(|text| text.trim_start_matches('…').chars().count() <= MAX_RESULT_CHARS)
    }

    /// Leaves out the earliest values until the [plain text](Self::plain) `fits`. The last value
    /// stays, because half a value would read as another one.
    #[must_use]
    pub fn ending(mut self, fits: impl Fn(&str) -> bool) -> Self {
        let all = std::mem::take(&mut self.labels);
        let last = |count: usize| Self {
            labels: all[all.len() - count..].to_vec(),
            has_earlier: self.has_earlier || count < all.len(),
            ..self.clone()
        };
        let whole = last(all.len());
        if all.len() < 2 || fits(&whole.plain()) {
            return whole;
        }
        let fitting = (2..all.len()).map(last).take_while(|ending| fits(&ending.plain()));
        fitting.last().unwrap_or_else(|| last(1))
    }

    /// Returns whether there are no values.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.labels.is_empty()
    }

    /// Returns the values without quotation marks, such as `a b +5` or `…10, 20`.
    #[must_use]
    pub fn plain(&self) -> String {
        let earlier = if self.has_earlier { "…" } else { "" };
        let mut labels: Vec<&str> = self.labels.iter().map(String::as_str).collect();
        if self.are_assignments {
            cluster::sort_by_key(&mut labels, |label| variable(label));
        }
        let labels = labels.join(self.separator.unwrap_or(", "));
        match self.later {
            0 => format!("{earlier}{labels}"),
            later => format!("{earlier}{labels} +{later}"),
        }
    }

    /// Returns the values for a sentence, such as `“a b”` or `“hello” and “world”`.
    #[must_use]
    pub fn quoted(&self, texts: &Texts) -> String {
        let quote = |text: String| texts.with(key!("values-quoted"), &[("value", text.into())]);
        if self.separator.is_some() {
            return quote(self.plain());
        }
        let earlier = if self.has_earlier { "…" } else { "" };
        let later = (self.later > 0)
            .then(|| texts.with(key!("values-later"), &[("count", self.later.into())]));
        format!("{earlier}{}", list(texts, self.labels.iter().cloned().map(quote).chain(later)))
    }

    /// Returns the `values` argument of a text.
    pub(crate) fn arg(&self, texts: &Texts) -> (&'static str, Arg) {
        ("values", self.quoted(texts).into())
    }

    /// Returns the `quotes` argument of a text, which selects the grammatical number.
    pub(crate) fn number_arg(&self) -> (&'static str, Arg) {
        let is_plural = self.separator.is_none() && self.labels.len() + self.later > 1;
        ("quotes", if is_plural { "several" } else { "single" }.into())
    }
}

/// Lists as many of the entries' payloads as fit in a sentence.
pub(crate) fn entry_values<'a>(
    entries: impl IntoIterator<Item = &'a (EntryId, Payload)>,
) -> Values {
    Values::of_entries(entries.into_iter().map(|(_, payload)| payload), MAX_VALUE_CHARS)
}

/// Lists as many client values as fit in a sentence.
pub(crate) fn values(values: &[Value]) -> Values {
    let values: Vec<Payload> = values.iter().copied().map(Payload::Value).collect();
    Values::of_entries(&values, MAX_VALUE_CHARS)
}

/// Returns whether a value is one Latin or Cyrillic letter. Digits and Chinese characters would
/// combine into other values.
fn is_letter(value: &Value) -> bool {
    let mut characters = value.as_str().chars();
    let first = characters.next();
    characters.next().is_none() && matches!(first, Some('a'..='z' | 'A'..='Z' | 'Ё'..='ё'))
}

/// Returns the variable of an assignment such as `x=3`.
fn variable(command: &str) -> Option<&str> {
    command.split_once('=').map(|(name, _)| name)
}

fn state_of(node: Option<&Node>) -> impl Iterator<Item = &Value> {
    let server = node.and_then(Node::server);
    server.into_iter().flat_map(|server| server.volatile().state_machine.values())
}

/// Returns the first of the `values` if their concatenation is `text`.
fn prefix_spelling<'a>(mut values: Vec<&'a Value>, text: &str) -> Option<Vec<&'a Value>> {
    let (mut rest, mut count) = (text, 0);
    while !rest.is_empty() {
        rest = rest.strip_prefix(values.get(count)?.as_str())?;
        count += 1;
    }
    values.truncate(count);
    Some(values)
}
