//! The goals that the model checker can search for, and the bounds that each goal needs.
//!
//! A goal is a sequence of *stages*, written `A then B`. Each stage is a set of conditions that
//! must hold at the same time. Conditions use the same syntax as a script's `expect` line. For
//! example, `S1 log a@1` means that S1's log has one entry, with value `a` and term 1.

pub(crate) mod arrange;
pub(crate) mod preset;

use std::fmt;

use cluster::{NodeState, Property, Rejection};
use raft::{
    BreakableRule, BrokenRules, Configuration, Entry, EntryId, Index, MessageKind, RoleKind,
    ServerId, ServerSet, Term, Value,
};
use script::{Comparison, Condition, Conditions, Fact, Field, Sentence, parse_stages};

use crate::goal::arrange::{MAX_ARRANGED_MESSAGES, needs_messages, server_to_pause};
use crate::goal::preset::GoalPreset;
use crate::model::extras::{Extras, entries_in, fields_in, kind_in, members_in};
use crate::model::{Bounds, LeaseClocks, MAX_BOUND, Model};

/// The goal of a search. The default is a violation of any safety property.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SearchGoal {
    /// The conditions that must hold, one stage after another. Empty if the goal is any violation.
    stages: Vec<Conditions>,
}

impl SearchGoal {
    /// Parses a goal for a cluster of `servers` servers. The text is either conditions in `expect`
    /// syntax or the name of a [`GoalPreset`]. Conditions separated by `then` must hold in that
    /// order, as in `S1 log a@1 then S1 log b@2`.
    ///
    /// # Errors
    /// Fails if the conditions do not parse, or if they name a server that is not in the cluster.
    pub fn parse(text: &str, servers: usize) -> Result<Self, Sentence> {
        let preset = GoalPreset::ALL.into_iter().find(|preset| preset.name() == text.trim());
        let conditions = preset.map(|preset| preset.conditions(servers));
        let goal = Self { stages: parse_stages(conditions.as_deref().unwrap_or(text))? };
        let present = ServerSet::first(servers);
        match goal.servers().iter().find(|&server| !present.contains(server)) {
            Some(missing) => Err(Rejection::NoSuchServer(missing).into()),
            None => Ok(goal),
        }
    }

    /// Returns the goal of violating this property.
    pub(crate) fn violation_of(property: Property) -> Self {
        let violated = Condition { negated: false, fact: Fact::Violated(property) };
        Self { stages: vec![violated.into()] }
    }

    /// Returns whether the goal is a violation of any safety property.
    #[must_use]
    pub fn is_any_violation(&self) -> bool {
        self.stages.is_empty()
    }

    /// Returns the conditions that must hold, one stage after another.
    pub(crate) fn stages(&self) -> &[Conditions] {
        &self.stages
    }

    fn conditions(&self) -> impl Iterator<Item = &Condition> {
        self.stages.iter().flat_map(|conditions| &conditions.0)
    }

    /// Returns the facts that must hold. Negated facts are skipped, except that `not … <= n` is
    /// treated as requiring `n + 1`.
    fn facts(&self) -> impl Iterator<Item = Fact> {
        self.conditions().filter_map(|Condition { negated, fact }| {
            if *negated { negate_upper_bound(fact.clone()) } else { Some(fact.clone()) }
        })
    }

    /// Returns whether each search state must hold a complete simulated cluster, because the goal
    /// refers to more than the servers' own state (for example, to messages, timers or disks).
    pub(crate) fn needs_simulation(&self) -> bool {
        self.conditions().any(|it| server_to_pause(it).is_some() || needs_simulation(&it.fact))
    }

    /// Returns the maximum number of messages that the search will put in flight to satisfy the
    /// goal, or `None` if the goal does not require a number of messages.
    #[must_use]
    pub fn max_messages(&self) -> Option<usize> {
        let counts_messages =
            |it: &Condition| matches!(it.fact, Fact::MessageCount(..)) && needs_messages(it);
        self.conditions().any(counts_messages).then_some(MAX_ARRANGED_MESSAGES)
    }

    /// Returns the number of requests that the goal may need: one per required entry, plus one per
    /// negated condition on entries. For example, `not S1 log a@1` can be satisfied by appending
    /// another entry.
    fn requests_needed(&self) -> usize {
        use Fact::{Applied, Committed, Log, LogText, Read, Terms};
        let mentions_entries = |fact: &Fact| {
            matches!(fact, Log(..) | LogText(..) | Terms(..) | Applied(..) | Committed(_) | Read(_))
        };
        self.entries().len()
            + self.conditions().filter(|it| it.negated && mentions_entries(&it.fact)).count()
    }

    /// Returns the servers that the goal names.
    pub(crate) fn servers(&self) -> ServerSet {
        let named = self.stages.iter().map(Conditions::servers);
        let members = self.conditions().flat_map(|it| members_in(&it.fact)).map(|it| it.everyone());
        named.chain(members).fold(ServerSet::default(), ServerSet::union)
    }

    /// Returns whether swapping these two servers leaves the goal unchanged.
    pub(crate) fn is_symmetric_in(&self, one: ServerId, other: ServerId) -> bool {
        let (one, other) = (one.to_string(), other.to_string());
        let renamed = |word: &str| match word {
            word if word == one => other.clone(),
            word if word == other => one.clone(),
            // If either server is named inside a word such as `S1->S2`, treat the goal as
            // asymmetric.
            word if one != other && (word.contains(&one) || word.contains(&other)) => String::new(),
            word => word.to_owned(),
        };
        self.stages.iter().all(|conditions| {
            let texts = conditions.0.iter().map(|it| it.to_string());
            let tokenized: Vec<Vec<String>> =
                texts.map(|it| it.split(' ').map(str::to_owned).collect()).collect();
            let has_counterpart = |words: &Vec<String>| {
                tokenized.contains(&words.iter().map(|word| renamed(word)).collect())
            };
            tokenized.iter().all(has_counterpart)
        })
    }

    /// Returns whether the goal depends on which server each follower believes to be the leader.
    pub(crate) fn depends_on_known_leaders(&self) -> bool {
        self.conditions().any(|condition| condition.fact == Fact::Agreed)
    }

    /// Returns whether lease reads (dissertation §6.4.1) are worth modeling for this goal. That is
    /// true in two cases. In the first, the goal is a stale read. In the second, the goal is any
    /// violation and no safety rule is disabled, so a stale read is the only possible violation.
    #[must_use]
    pub fn depends_on_leases(&self, broken: BrokenRules) -> bool {
        let has_all_safety_rules = broken.without(BreakableRule::RandomTimeouts).is_empty();
        (self.is_any_violation() && has_all_safety_rules)
            || self.facts().any(|fact| fact == Fact::Violated(Property::Linearizability))
    }

    /// Returns whether the goal depends only on the logs. Such a goal may also have conditions on
    /// matchIndex, as well as conditions on the time and on paused servers, which are independent
    /// of the logs.
    pub(crate) fn depends_only_on_logs(&self) -> bool {
        use Fact::{Log, LogText, Match, State, Terms, Time};
        let is_log_fact = |fact: &Fact| matches!(fact, Log(..) | LogText(..) | Terms(..));
        !self.is_any_violation()
            && self.conditions().all(|Condition { negated, fact }| {
                is_log_fact(fact)
                    || (!negated
                        && matches!(fact, Match(..) | Time(_) | State(_, NodeState::Paused)))
            })
    }

    /// Returns whether any condition, negated or not, mentions this value.
    pub(crate) fn mentions_value(&self, value: Value) -> bool {
        let mut entries = self.conditions().flat_map(|condition| entries_of(&condition.fact));
        entries.any(|entry| entry.value == Some(value))
    }

    /// Returns the required logs, each with the index of the stage that requires it.
    pub(crate) fn logs(&self) -> impl Iterator<Item = (usize, Vec<RequiredEntry>)> {
        let is_log_condition =
            |it: &&Condition| !it.negated && matches!(it.fact, Fact::Log(..) | Fact::Terms(..));
        self.stages.iter().enumerate().flat_map(move |(nth, Conditions(conditions))| {
            conditions.iter().filter(is_log_condition).map(move |it| (nth, entries_of(&it.fact)))
        })
    }

    /// Returns the required entries, without duplicates.
    pub(crate) fn entries(&self) -> Vec<RequiredEntry> {
        let mut all: Vec<RequiredEntry> = self.facts().flat_map(|fact| entries_of(&fact)).collect();
        // Sort the most specific entries first, so that they subsume the less specific ones.
        all.sort_by_key(|entry| (entry.term.is_none(), entry.value.is_none()));
        let mut required: Vec<RequiredEntry> = Vec::new();
        for entry in all {
            if !required.iter().any(|other| other.subsumes(&entry)) {
                required.push(entry);
            }
        }
        required
    }
}

impl fmt::Display for SearchGoal {
    /// Formats the goal in the syntax that [`SearchGoal::parse`] accepts.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.stages.iter().enumerate().try_for_each(|(nth, conditions)| {
            write!(f, "{}{conditions}", if nth == 0 { "" } else { " then " })
        })
    }
}

/// An entry that the goal requires. Its term and value may be unspecified.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct RequiredEntry {
    pub(crate) index: Index,
    pub(crate) term: Option<Term>,
    pub(crate) value: Option<Value>,
}

impl RequiredEntry {
    /// Returns whether `entry` has the required term and value.
    pub(crate) fn matches(&self, entry: &Entry) -> bool {
        self.term.is_none_or(|term| term == entry.term)
            && self.value.is_none_or(|value| entry.payload.value() == Some(&value))
    }

    /// Returns whether an entry that matches `self` also matches `other`.
    fn subsumes(&self, other: &Self) -> bool {
        self.index == other.index
            && (other.term.is_none() || self.term == other.term)
            && (other.value.is_none() || self.value == other.value)
    }
}

fn entries_of(fact: &Fact) -> Vec<RequiredEntry> {
    let required = |wanted: Vec<(Option<Term>, Option<Value>)>| {
        let entry = |(index, (term, value))| RequiredEntry { index, term, value };
        (1..).zip(wanted).map(entry).collect()
    };
    match fact {
        Fact::Log(_, entries) => required(
            entries.iter().map(|it| (Some(it.term), it.payload.value().copied())).collect(),
        ),
        Fact::Terms(_, terms) => required(terms.iter().map(|&term| (Some(term), None)).collect()),
        Fact::LogText(_, text)
        | Fact::Applied(_, text)
        | Fact::Committed(text)
        | Fact::Read(text) => {
            let value = |letter: char| Value::new(letter.encode_utf8(&mut [0; 4])).ok();
            required(text.chars().map(|letter| (None, value(letter))).collect())
        }
        Fact::Commit(_, number) | Fact::Match(_, _, number) | Fact::Written(_, number) => {
            required(wildcard_entries(number.value))
        }
        Fact::Next(_, _, number) => required(wildcard_entries(number.value.saturating_sub(1))),
        Fact::Message(_, fields) => {
            let before = fields.iter().find_map(|field| match field {
                Field::Prev(prev) => Some(prev.index),
                Field::Offset(offset) => Some(offset.value),
                _ => None,
            });
            let mut wanted = wildcard_entries(before.unwrap_or(0));
            wanted.extend(entries_in(fact).map(|it| (Some(it.term), it.payload.value().copied())));
            for field in fields {
                if let Field::Values(values) = field {
                    wanted.extend(values.iter().map(|&value| (None, Some(value))));
                }
            }
            let last = fields.iter().map(|field| min_entry_id(field).index).max().unwrap_or(0);
            wanted.extend(wildcard_entries(last.saturating_sub(wanted.len() as Index)));
            required(wanted)
        }
        _ => Vec::new(),
    }
}

fn wildcard_entries(count: Index) -> Vec<(Option<Term>, Option<Value>)> {
    vec![(None, None); count.min(MAX_BOUND.into()) as usize]
}

/// Returns the index and term that some server must reach before a message can have this field
/// value.
fn min_entry_id(field: &Field) -> EntryId {
    match *field {
        Field::Last(id) | Field::Prev(id) => id,
        // A conflict implies that the leader's log has a different entry at that index, or is
        // longer.
        Field::Conflict(id) => {
            EntryId { index: id.index.saturating_add(1), term: id.term.saturating_add(1) }
        }
        Field::End(end) => EntryId { index: end.value.saturating_add(1), term: 0 },
        Field::Commit(it) | Field::Match(it) | Field::At(it) | Field::Received(it) => {
            EntryId { index: it.value, term: 0 }
        }
        Field::Term(term) => EntryId { index: 0, term: term.value },
        _ => EntryId { index: 0, term: 0 },
    }
}

/// Takes the fact from a condition of the form `not … <= n`, and replaces `n` with `n + 1`. That is
/// the smallest value that satisfies the condition. Returns `None` for any other comparison.
fn negate_upper_bound(mut fact: Fact) -> Option<Fact> {
    let (Fact::Term(_, number)
    | Fact::Commit(_, number)
    | Fact::Match(_, _, number)
    | Fact::Next(_, _, number)
    | Fact::Snapshot(_, number)
    | Fact::Written(_, number)
    | Fact::Leaders(number)) = &mut fact
    else {
        return None;
    };
    number.value = number.value.saturating_add(1);
    (number.comparison == Comparison::AtMost).then_some(fact)
}

fn needs_simulation(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::Role(_, RoleKind::PreCandidate)
            | Fact::Written(..)
            | Fact::MessageCount(..)
            | Fact::Message(..)
            | Fact::Time(_)
            | Fact::Timer(..)
            | Fact::Snapshot(..)
            | Fact::Read(_)
    )
}

impl Model {
    /// Returns a small model in which the search is likely to reach the goal, if the goal is
    /// reachable at all. The model disables the rules in `broken`, and any rule that the goal names
    /// in a `broken` condition.
    #[must_use]
    pub fn for_goal(goal: &SearchGoal, broken: BrokenRules, servers: usize) -> Self {
        let broken = goal.facts().fold(broken, |broken, fact| match fact {
            Fact::Broken(rule) => broken.with(rule),
            _ => broken,
        });
        let model = Self::for_rules(broken, servers);
        let is_about_safety =
            |fact: &Fact| matches!(fact, Fact::Violated(_) | Fact::Safe | Fact::Broken(_));
        if goal.is_any_violation() {
            return model;
        }
        let bounds = raise_bounds_for_simulation(bounds_for(goal, servers), goal);
        let extras = Extras::for_facts(goal.conditions().map(|condition| &condition.fact));
        let involves_rules = !broken.is_empty()
            || goal.conditions().any(|condition| is_about_safety(&condition.fact));
        Self {
            bounds: if involves_rules { bounds.max(model.bounds) } else { bounds },
            extras,
            ..model
        }
    }

    /// Returns a model like the one from [`Self::for_goal`], except that leaders serve lease reads
    /// and the servers' clocks drift as specified by `clocks`.
    #[must_use]
    pub fn for_leases(
        goal: &SearchGoal,
        broken: BrokenRules,
        servers: usize,
        clocks: LeaseClocks,
    ) -> Self {
        let mut model = Self::for_goal(goal, broken, servers);
        let targets_stale_read =
            goal.is_any_violation() || *goal == SearchGoal::violation_of(Property::Linearizability);
        if targets_stale_read && broken.is_empty() && clocks.first != clocks.others {
            // A stale read needs two leaders that each commit an entry.
            model.bounds = Bounds { terms: 2, requests: 2, ..Bounds::default() };
        }
        model.with_leases(clocks)
    }
}

/// Returns the number of membership changes needed to reach this configuration. We count one if any
/// server has been removed, one for each learner, and one if a change is in progress. The result is
/// at least 1.
fn changes_to_reach(members: Configuration, servers: usize) -> usize {
    let removes = members.old().union(members.learners()).len() < servers;
    (usize::from(removes) + members.learners().len() + usize::from(members.is_joint())).max(1)
}

fn to_bound(count: usize) -> u8 {
    count.min(MAX_BOUND.into()) as u8
}

/// Raises the bounds to allow for the messages, reads, snapshots and stalled disks that the goal
/// refers to.
fn raise_bounds_for_simulation(bounds: Bounds, goal: &SearchGoal) -> Bounds {
    use MessageKind::{AppendEntriesReply, PreVote, PreVoteReply, ReadIndex, ReadIndexReply};
    use MessageKind::{InstallSnapshotReply, RequestVote, RequestVoteReply};
    let count_messages = |kinds: &[MessageKind]| {
        let wanted = goal.conditions().filter(|it| needs_messages(it));
        // If any kind of message will do, RequestVote is the quickest to produce.
        wanted.filter(|it| kinds.contains(&kind_in(&it.fact).unwrap_or(RequestVote))).count()
    };
    let capped = |number: u64| number.min(MAX_BOUND.into()) as usize;
    let (mut reads, mut stalled) =
        (count_messages(&[ReadIndex, ReadIndexReply]), ServerSet::default());
    for Condition { fact, .. } in goal.conditions() {
        reads += usize::from(matches!(fact, Fact::Read(_)));
        if let Fact::Written(server, _) = fact {
            stalled.insert(*server);
        }
        for field in fields_in(fact) {
            if let Field::Round(round) = field {
                reads = reads.max(capped(round.value));
            }
        }
    }
    // A log condition lists only the entries after the snapshot, so allow extra requests for the
    // entries in the snapshot.
    let compacted = goal.facts().filter_map(|fact| match fact {
        Fact::Snapshot(_, number) => Some(capped(number.value)),
        _ => None,
    });
    let involves_logs = goal
        .conditions()
        .any(|it| matches!(it.fact, Fact::Log(..) | Fact::LogText(..) | Fact::Terms(..)));
    bounds.max(Bounds {
        requests: to_bound(
            goal.requests_needed().max(involves_logs.into()) + compacted.max().unwrap_or(0),
        ),
        lost_elections: to_bound(count_messages(&[
            RequestVote,
            RequestVoteReply,
            PreVote,
            PreVoteReply,
        ])),
        lost_replies: to_bound(count_messages(&[AppendEntriesReply, InstallSnapshotReply])),
        reads: to_bound(reads),
        stalls: to_bound(stalled.len()),
        ..bounds
    })
}

/// Returns whether a crash, which resets a server's role and commit index, can make this condition
/// hold. A crash cannot help if the condition is false for a freshly started server. For example,
/// it cannot help with `not S1 commit 0`.
fn crash_can_satisfy(Condition { negated, fact }: &Condition) -> bool {
    match fact {
        Fact::Applied(_, text) => !negated || !text.is_empty(),
        Fact::Commit(_, number) | Fact::Match(_, _, number) | Fact::Leaders(number) if *negated => {
            !number.holds(0)
        }
        Fact::Commit(_, number) => number.comparison != Comparison::AtLeast,
        Fact::Leaders(number) => number.holds(0) || number.holds(1),
        Fact::Role(_, role) => *negated != (*role == RoleKind::Follower),
        Fact::Leader(_) | Fact::Agreed | Fact::State(..) => *negated,
        _ => false,
    }
}

/// Returns the number of crashes to allow. We allow one crash for each stage that a crash can help
/// to satisfy, not counting the first stage. The result is at least 1 if a crash can help in any
/// stage, including the first.
fn crashes_needed(goal: &SearchGoal) -> usize {
    let later = goal.stages.iter().skip(1).filter(|it| it.0.iter().any(crash_can_satisfy));
    later.count().max(goal.conditions().any(crash_can_satisfy).into())
}

/// Returns the bounds needed to reach the goal, with some slack.
fn bounds_for(goal: &SearchGoal, servers: usize) -> Bounds {
    let count = |predicate: fn(&Fact) -> bool| goal.facts().filter(predicate).count();
    let entries = goal.entries();
    let explicit_terms = goal.facts().filter_map(|fact| match fact {
        Fact::Term(_, number) | Fact::Leaderless(number) => Some(number.value),
        Fact::Leaders(number) => number.value.checked_sub(1).filter(|&older| older > 2),
        _ => fields_in(&fact).iter().map(|field| min_entry_id(field).term).max(),
    });
    let max_term = entries.iter().filter_map(|entry| entry.term).chain(explicit_terms).max();
    // Collect the servers that may have to lose an election, counting each of them once.
    let candidates = goal.facts().filter_map(|fact| match fact {
        Fact::Role(server, RoleKind::Candidate | RoleKind::PreCandidate)
        | Fact::Term(server, _) => Some(server),
        Fact::Voted(_, candidate) => candidate,
        _ => None,
    });
    let candidates =
        candidates.collect::<ServerSet>().len() + count(|fact| matches!(fact, Fact::Leaderless(_)));
    let longest = entries.iter().map(|entry| entry.index).max().unwrap_or(0);
    // The goal may require an index such as commitIndex or matchIndex to lag behind the logs. For
    // that, a reply has to be lost.
    let lagging = goal.facts().filter(|fact| match fact {
        Fact::Commit(_, number) | Fact::Match(_, _, number) => number.value < longest,
        Fact::Applied(_, text) | Fact::Committed(text) => (text.chars().count() as u64) < longest,
        Fact::Next(..) => true,
        _ => false,
    });
    let crashes = count(|fact| matches!(fact, Fact::State(_, NodeState::Crashed)));
    let changes_for = |conditions: &Conditions| {
        let configurations = conditions.0.iter().flat_map(|condition| members_in(&condition.fact));
        configurations.map(|members| changes_to_reach(members, servers)).max()
    };
    // Allow one extra term per stage. An entry may have to be replicated in a later term than the
    // one it was created in, and a stage may need a new leader to undo the previous stage.
    let extra_terms = goal.stages.len() as Term;
    let terms = max_term.unwrap_or(0).saturating_add(extra_terms).clamp(3, MAX_BOUND.into()) as u8;
    // To become a candidate again, a leader has to crash, unless another server starts an election.
    let reelection_crashes =
        if goal.depends_only_on_logs() { terms.into() } else { usize::from(max_term > Some(1)) };
    Bounds {
        terms,
        requests: to_bound(goal.requests_needed().max(1)),
        crashes: to_bound(crashes.max(reelection_crashes).max(crashes_needed(goal))),
        membership_changes: to_bound(goal.stages.iter().filter_map(changes_for).sum()),
        lost_elections: to_bound(candidates.min(servers)),
        lost_replies: to_bound(lagging.count().min(2)),
        ..Bounds::default()
    }
}
