//! Which acts a task allows, and how often.

use std::fmt;

use cluster::{Cluster, Command};
use text::key;

use super::sentence::Sentence;
use super::words::Words;

/// A kind of act that a task can limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ActKind {
    /// An election timer runs out.
    Timeout,
    /// A leader sends a heartbeat at once.
    Heartbeat,
    /// A client asks.
    Request,
    /// A note arrives, by hand or by itself.
    Deliver,
    /// A note is lost by hand.
    Drop,
    /// A note is copied.
    Duplicate,
    /// A note is written that no server wrote.
    Forge,
    /// A server crashes.
    Crash,
    /// A server falls asleep.
    Pause,
    /// A disk is emptied.
    Wipe,
    /// The network is split, or a link cut.
    Cut,
    /// Other members are asked for.
    Members,
    /// Anything else but what mends or lets things go on.
    Other,
}

/// The words for them.
const KINDS: [(&str, ActKind); 13] = [
    ("timeout", ActKind::Timeout),
    ("heartbeat", ActKind::Heartbeat),
    ("request", ActKind::Request),
    ("deliver", ActKind::Deliver),
    ("drop", ActKind::Drop),
    ("duplicate", ActKind::Duplicate),
    ("forge", ActKind::Forge),
    ("crash", ActKind::Crash),
    ("pause", ActKind::Pause),
    ("wipe", ActKind::Wipe),
    ("cut", ActKind::Cut),
    ("members", ActKind::Members),
    ("others", ActKind::Other),
];

/// In front of the acts that are allowed where no others are.
const ONLY: &str = "only";

/// How often each kind of act may be done on the way to a goal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ActLimits {
    /// Whether nothing is allowed that is not named.
    pub is_only: bool,
    /// The kinds of act that are named, each with its maximum count if it has one.
    pub named: Vec<(ActKind, Option<u64>)>,
}

impl ActLimits {
    /// `crash 2 forge 0`, or `only timeout 1 deliver`.
    pub(super) fn read(words: &mut Words<'_>) -> Result<Self, Sentence> {
        let is_only = words.eat_word(ONLY);
        let mut named = Vec::new();
        while named.is_empty() || !words.is_done() {
            let kind = words.one_of(key!("error-what-act"), &KINDS)?;
            // Of two numbers it would not be clear which counts.
            if named.iter().any(|(other, _)| *other == kind) {
                let act = KINDS[kind as usize].0;
                return Err(Sentence::with(key!("error-limited-twice"), [("act", act.into())]));
            }
            let has_number = words.peek().starts_with(|sign: char| sign.is_ascii_digit());
            let most = if has_number || !is_only { Some(words.whole_number()?) } else { None };
            named.push((kind, most));
        }
        Ok(Self { is_only, named })
    }

    /// How often this may be done; `None` if as often as one likes.
    fn most(&self, kind: ActKind) -> Option<u64> {
        let named = self.named.iter().find(|(it, _)| *it == kind);
        named.map_or(self.is_only.then_some(0), |(_, most)| *most)
    }

    /// The first kind of act of which there was too much.
    #[must_use]
    pub fn exceeded_by(&self, done: &ActCounts) -> Option<ActKind> {
        let is_over = |kind: &ActKind| self.most(*kind).is_some_and(|most| done.of(*kind) > most);
        KINDS.into_iter().map(|(_, kind)| kind).find(is_over)
    }
}

impl fmt::Display for ActLimits {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.is_only { ONLY } else { "" })?;
        for (nth, (kind, most)) in self.named.iter().enumerate() {
            f.write_str(if nth > 0 || self.is_only { " " } else { "" })?;
            f.write_str(KINDS[*kind as usize].0)?;
            most.map_or(Ok(()), |most| write!(f, " {most}"))?;
        }
        Ok(())
    }
}

/// How often each kind of act was done.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ActCounts([u64; KINDS.len()]);

impl ActCounts {
    /// How often this was done.
    #[must_use]
    pub fn of(&self, kind: ActKind) -> u64 {
        self.0[kind as usize]
    }

    /// Counts a command that was carried out. Notes are counted where they arrive.
    pub fn count(&mut self, command: &Command) {
        let kind = match command {
            Command::Timeout(_) => ActKind::Timeout,
            Command::Heartbeat(_) => ActKind::Heartbeat,
            Command::Request(..) => ActKind::Request,
            Command::Drop(_) => ActKind::Drop,
            Command::Duplicate(_) => ActKind::Duplicate,
            Command::Forge(..) => ActKind::Forge,
            Command::Crash(_) => ActKind::Crash,
            Command::Pause(_) => ActKind::Pause,
            Command::Wipe(_) => ActKind::Wipe,
            Command::Split(_) | Command::Cut(..) => ActKind::Cut,
            Command::ChangeMembers(_) | Command::ChangeLearner(..) => ActKind::Members,
            Command::Deliver(_)
            | Command::Hold
            | Command::Flow
            | Command::Run(_)
            | Command::Step
            | Command::Restart(_)
            | Command::Resume(_)
            | Command::Heal
            | Command::HealLink(..)
            | Command::FinishWrite(_) => return,
            _ => ActKind::Other,
        };
        self.0[kind as usize] += 1;
    }

    /// Counts the notes that have arrived between two moments of a run.
    pub fn count_arrivals(&mut self, before: &Cluster, after: &Cluster) {
        self.0[ActKind::Deliver as usize] += after.deliveries().saturating_sub(before.deliveries());
    }
}
