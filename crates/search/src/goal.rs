//! What a search looks for: a property that falls, or conditions that come to hold.

use std::fmt;

use cluster::{NodeState, Property, Refusal};
use raft::{BreakableRule, BrokenRules, Entry, Index, RoleKind, ServerId, ServerSet, Term, Value};
use script::{Condition, Conditions, Fact, Sentence, parse_course};
use text::key;

use super::model::{Bounds, LeaseClocks, MAX_BOUND, Model};
use super::preset::GoalPreset;

/// What a search looks for. By default it is a schedule that breaks a property.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SearchGoal {
    /// What is to hold, one after the other; nothing if any property may fall.
    course: Vec<Conditions>,
}

impl SearchGoal {
    /// Reads conditions as they stand behind `expect`, for a cluster of so many servers, or the name
    /// of a [`GoalPreset`]. With `then` between them they are to hold one after the other:
    /// `S1 log a@1 then S1 log b@2`.
    ///
    /// # Errors
    /// What is wrong with them, or what of them no search can see.
    pub fn read(text: &str, servers: usize) -> Result<Self, Sentence> {
        let preset = GoalPreset::ALL.into_iter().find(|preset| preset.name() == text.trim());
        let conditions = preset.map(|preset| preset.conditions(servers));
        let goal = Self { course: parse_course(conditions.as_deref().unwrap_or(text))? };
        if let Some(unseen) = goal.conditions().find(|condition| !is_seen(&condition.fact)) {
            let parts = [("condition", unseen.to_string().into())];
            return Err(Sentence::with(key!("error-not-searched"), parts));
        }
        let present = ServerSet::first(servers);
        match goal.servers().iter().find(|&server| !present.contains(server)) {
            Some(missing) => Err(Refusal::NoSuchServer(missing).into()),
            None => Ok(goal),
        }
    }

    /// That this property falls.
    pub(super) fn fall_of(property: Property) -> Self {
        let falls = Condition { negated: false, fact: Fact::Violated(property) };
        Self { course: vec![falls.into()] }
    }

    /// Whether any property that falls will do.
    #[must_use]
    pub fn is_any_fall(&self) -> bool {
        self.course.is_empty()
    }

    /// What is to hold, one after the other.
    pub(super) fn course(&self) -> &[Conditions] {
        &self.course
    }

    fn conditions(&self) -> impl Iterator<Item = &Condition> {
        self.course.iter().flat_map(|conditions| &conditions.0)
    }

    /// What is to hold, without what must not.
    fn facts(&self) -> impl Iterator<Item = &Fact> {
        self.conditions().filter(|condition| !condition.negated).map(|condition| &condition.fact)
    }

    /// The servers that it names.
    pub(super) fn servers(&self) -> ServerSet {
        let named = self.course.iter().map(Conditions::servers);
        named.fold(ServerSet::default(), ServerSet::union)
    }

    /// Whether it stays the same when these two change names.
    pub(super) fn says_the_same_of(&self, one: ServerId, other: ServerId) -> bool {
        let (one, other) = (one.to_string(), other.to_string());
        let renamed = |word: &str| match word {
            word if word == one => other.clone(),
            word if word == other => one.clone(),
            word => word.to_owned(),
        };
        self.course.iter().all(|conditions| {
            let words = conditions.0.iter().map(|it| it.to_string());
            let said: Vec<Vec<String>> =
                words.map(|it| it.split(' ').map(str::to_owned).collect()).collect();
            let is_said = |words: &Vec<String>| {
                said.contains(&words.iter().map(|word| renamed(word)).collect())
            };
            said.iter().all(is_said)
        })
    }

    /// Whether it depends on whom followers take for their leader.
    pub(super) fn minds_known_leaders(&self) -> bool {
        self.conditions().any(|condition| condition.fact == Fact::Agreed)
    }

    /// Whether leases are worth the time that they cost a search: it asks for a read from the past, or for
    /// any fall where nothing else can fall (dissertation §6.4.1).
    #[must_use]
    pub fn depends_on_leases(&self, broken: BrokenRules) -> bool {
        let is_sound = broken.without(BreakableRule::RandomTimeouts).is_empty();
        (self.is_any_fall() && is_sound)
            || self.facts().any(|fact| *fact == Fact::Violated(Property::Linearizability))
    }

    /// Whether nothing but logs matters to it, with what leaders know of them.
    pub(super) fn is_about_logs(&self) -> bool {
        use Fact::{Log, LogText, Match, Terms};
        let is_of_log = |fact: &Fact| matches!(fact, Log(..) | LogText(..) | Terms(..));
        !self.is_any_fall()
            && self.conditions().all(|Condition { negated, fact }| {
                is_of_log(fact) || (!negated && matches!(fact, Match(..)))
            })
    }

    /// Whether it says this value of anybody, with `not` or without.
    pub(super) fn names(&self, value: Value) -> bool {
        let mut entries = self.conditions().flat_map(|condition| entries_of(&condition.fact));
        entries.any(|entry| entry.value == Some(value))
    }

    /// The logs that there must be, entry by entry, each with its place among what is to hold one after
    /// the other.
    pub(super) fn logs(&self) -> impl Iterator<Item = (usize, Vec<SoughtEntry>)> {
        let of_log =
            |it: &&Condition| !it.negated && matches!(it.fact, Fact::Log(..) | Fact::Terms(..));
        self.course.iter().enumerate().flat_map(move |(nth, Conditions(conditions))| {
            conditions.iter().filter(of_log).map(move |it| (nth, entries_of(&it.fact)))
        })
    }

    /// The entries that there must be, each once.
    pub(super) fn entries(&self) -> Vec<SoughtEntry> {
        let mut all: Vec<SoughtEntry> = self.facts().flat_map(entries_of).collect();
        // What says more comes first: it stands for what says less.
        all.sort_by_key(|entry| (entry.term.is_none(), entry.value.is_none()));
        let mut sought: Vec<SoughtEntry> = Vec::new();
        for entry in all {
            if !sought.iter().any(|other| other.is_also(&entry)) {
                sought.push(entry);
            }
        }
        sought
    }
}

impl fmt::Display for SearchGoal {
    /// As [`SearchGoal::read`] reads it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.course.iter().enumerate().try_for_each(|(nth, conditions)| {
            write!(f, "{}{conditions}", if nth == 0 { "" } else { " then " })
        })
    }
}

/// An entry that somebody is to have, as far as it is told.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct SoughtEntry {
    pub(super) index: Index,
    pub(super) term: Option<Term>,
    pub(super) value: Option<Value>,
}

impl SoughtEntry {
    /// Whether that is the entry.
    pub(super) fn is(&self, entry: &Entry) -> bool {
        self.term.is_none_or(|term| term == entry.term)
            && self.value.is_none_or(|value| entry.payload.value() == Some(&value))
    }

    /// Whether an entry that is as this one says may be the other one too.
    fn is_also(&self, other: &Self) -> bool {
        self.index == other.index
            && (other.term.is_none() || self.term == other.term)
            && (other.value.is_none() || self.value == other.value)
    }
}

fn entries_of(fact: &Fact) -> Vec<SoughtEntry> {
    let sought = |told: Vec<(Option<Term>, Option<Value>)>| {
        let entry = |(index, (term, value))| SoughtEntry { index, term, value };
        (1..).zip(told).map(entry).collect()
    };
    match fact {
        Fact::Log(_, entries) => {
            sought(entries.iter().map(|it| (Some(it.term), it.payload.value().copied())).collect())
        }
        Fact::Terms(_, terms) => sought(terms.iter().map(|&term| (Some(term), None)).collect()),
        Fact::LogText(_, text) | Fact::Applied(_, text) | Fact::Committed(text) => {
            let value = |letter: char| Value::new(letter.encode_utf8(&mut [0; 4])).ok();
            sought(text.chars().map(|letter| (None, value(letter))).collect())
        }
        Fact::Commit(_, number) | Fact::Match(_, _, number) => {
            sought(vec![(None, None); number.value.min(MAX_BOUND.into()) as usize])
        }
        _ => Vec::new(),
    }
}

/// Whether a search can tell: its timers run out at will, and its notes are lost, not left on the table.
fn is_seen(fact: &Fact) -> bool {
    !matches!(
        fact,
        Fact::Role(_, RoleKind::PreCandidate)
            | Fact::State(_, NodeState::Paused)
            | Fact::Notes(..)
            | Fact::Note(..)
            | Fact::Time(_)
            | Fact::Timer(..)
            | Fact::Snapshot(..)
            | Fact::Read(_)
    )
}

impl Model {
    /// The model in which a goal is reached soon, if it can be, with these rules broken and so many
    /// servers.
    #[must_use]
    pub fn for_goal(goal: &SearchGoal, broken: BrokenRules, servers: usize) -> Self {
        let model = Self::for_rules(broken, servers);
        let is_about_falls =
            |fact: &Fact| matches!(fact, Fact::Violated(_) | Fact::Safe | Fact::Broken(_));
        if goal.is_any_fall() {
            return model;
        }
        let bounds = bounds_for(goal, servers);
        let minds_rules = !broken.is_empty()
            || goal.conditions().any(|condition| is_about_falls(&condition.fact));
        Self { bounds: if minds_rules { bounds.max(model.bounds) } else { bounds }, ..model }
    }

    /// The same where leaders read by these clocks.
    #[must_use]
    pub fn for_leases(
        goal: &SearchGoal,
        broken: BrokenRules,
        servers: usize,
        clocks: LeaseClocks,
    ) -> Self {
        let mut model = Self::for_goal(goal, broken, servers);
        let is_enough =
            goal.is_any_fall() || *goal == SearchGoal::fall_of(Property::Linearizability);
        if is_enough && broken.is_empty() && clocks.first != clocks.others {
            // A read from the past takes two leaders, with a commit each.
            model.bounds = Bounds { terms: 2, requests: 2, ..Bounds::default() };
        }
        model.with_leases(clocks)
    }
}

/// What it takes to get there, and a little more.
fn bounds_for(goal: &SearchGoal, servers: usize) -> Bounds {
    let count = |is_it: fn(&Fact) -> bool| goal.facts().filter(|fact| is_it(fact)).count();
    let entries = goal.entries();
    let terms_said = goal.facts().filter_map(|fact| match fact {
        Fact::Term(_, number) | Fact::Leaderless(number) => Some(number.value),
        _ => None,
    });
    let newest = entries.iter().filter_map(|entry| entry.term).chain(terms_said).max();
    // Who stood and did not win: each once.
    let stood = goal.facts().filter_map(|fact| match fact {
        Fact::Role(server, RoleKind::Candidate) | Fact::Term(server, _) => Some(*server),
        Fact::Voted(_, candidate) => *candidate,
        _ => None,
    });
    let stood =
        stood.collect::<ServerSet>().len() + count(|fact| matches!(fact, Fact::Leaderless(_)));
    let longest = entries.iter().map(|entry| entry.index).max().unwrap_or(0);
    // Whoever knows of less than there is has missed an answer.
    let missed = goal.facts().filter(|fact| match fact {
        Fact::Commit(_, number) | Fact::Match(_, _, number) => number.value < longest,
        Fact::Applied(_, text) | Fact::Committed(text) => (text.chars().count() as u64) < longest,
        Fact::Next(..) => true,
        _ => false,
    });
    let crashes = count(|fact| matches!(fact, Fact::State(_, NodeState::Crashed)));
    let changes = count(|fact| matches!(fact, Fact::Members(_) | Fact::MembersOf(..)));
    let bound = |count: usize| count.min(MAX_BOUND.into()) as u8;
    // Entries can be handed on in a later term, and what held be undone in one later still.
    let later = goal.course.len() as Term;
    let terms = newest.unwrap_or(0).saturating_add(later).clamp(3, MAX_BOUND.into()) as u8;
    // A leader can stand again once it has crashed, if nobody else has stood.
    let returns = if goal.is_about_logs() { terms.into() } else { usize::from(newest > Some(1)) };
    Bounds {
        terms,
        requests: bound(entries.len().max(1)),
        crashes: bound(crashes.max(returns)),
        changes: bound(changes.min(1)),
        lost_elections: bound(stood.min(servers)),
        unanswered: bound(missed.count().min(2)),
        ..Bounds::default()
    }
}
