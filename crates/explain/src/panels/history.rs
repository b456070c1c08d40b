//! The contents of the History tab, which lists the explanations of past steps. Important
//! explanations stay visible no matter how much happens later, and the heartbeats between them
//! collapse into one line.
//!
//! We explain every recent step. For older steps, we use the branch's *marks*, which record where
//! its notable events happened. That is how the tab can still show the reason for the last election
//! an hour later.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use cluster::Cluster;
use cluster::history::{Branch, BranchId, Fork, Mark, MarkKind, RecordedStep};
use raft::Rule;
use text::Texts;

use crate::explanation::Explanation;
use crate::protocol::step::explain_step_with_state;

/// The maximum number of recent explanations shown.
const MAX_RECENT: usize = 40;

/// The number of explanations kept for each topic, however old they are.
const MIN_PER_TOPIC: usize = 6;

/// The maximum number of marks scanned to find older explanations.
const MAX_MARKS: usize = 20_000;

/// The number of steps after the current position that we explain when the user has jumped back in
/// time.
const LOOKAHEAD_STEPS: u64 = 60;

/// The topic of an explanation, used to filter the list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HistoryTopic {
    /// Candidacies, votes, election wins and stepping down.
    Election,
    /// Rejections and their reasons.
    Rejection,
    /// Commits.
    Commit,
}

impl HistoryTopic {
    /// All topics.
    pub const ALL: [Self; 3] = [Self::Election, Self::Rejection, Self::Commit];

    fn of(line: &Explanation) -> Option<Self> {
        match line.rule? {
            Rule::ElectionTimeout
            | Rule::GrantVote
            | Rule::CountVotes
            | Rule::BecomeLeader
            | Rule::NewerTerm
            | Rule::RecognizeLeader
            | Rule::PreVote
            | Rule::GrantPreVote
            | Rule::CountPreVotes
            | Rule::CheckQuorum
            | Rule::TimeoutNow => Some(Self::Election),
            Rule::DenyVote
            | Rule::DenyPreVote
            | Rule::StaleTerm
            | Rule::ConsistencyCheck
            | Rule::StickToLeader => Some(Self::Rejection),
            Rule::AdvanceCommitIndex
            | Rule::CurrentTermOnly
            | Rule::FollowCommitIndex
            | Rule::Apply => Some(Self::Commit),
            _ => None,
        }
    }

    fn from_mark(mark: &Mark) -> Option<Self> {
        match mark.kind {
            MarkKind::Campaigned(..) | MarkKind::Elected(..) => Some(Self::Election),
            MarkKind::Rejected(_) => Some(Self::Rejection),
            MarkKind::Committed(..) => Some(Self::Commit),
            _ => None,
        }
    }
}

/// When an event happened, relative to the moment being shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tense {
    /// The most recent event.
    Now,
    /// An earlier event.
    Earlier,
    /// An event that comes later in the run.
    Later,
}

/// An explanation in the History tab.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HistoryEntry {
    /// The position in the run just after the step that this entry explains.
    pub position: u64,
    /// The index of this explanation among that step's explanations.
    pub nth: usize,
    /// When the event happened, relative to the moment being shown.
    pub tense: Tense,
    /// The explanation.
    pub explanation: Explanation,
}

/// A line of the History tab.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HistoryItem {
    /// An explained event.
    Entry(Box<HistoryEntry>),
    /// A summary of the steps between the line above and the line below.
    Folded {
        /// The number of times that a heartbeat timer fired.
        heartbeats: u64,
        /// The number of entries committed.
        committed: u64,
        /// Whether nothing but routine heartbeats happened.
        is_quiet: bool,
    },
}

/// The input for the History tab: the branch, the current position and the display options.
#[derive(Clone, Copy, Debug)]
pub struct HistoryQuery<'a> {
    /// The branch being shown.
    pub branch: &'a Branch,
    /// The current position, counted in steps from the start of the run.
    pub position: u64,
    /// The most recent steps before the current position.
    pub past: &'a VecDeque<Rc<RecordedStep>>,
    /// The topic to filter by, or `None` to show all topics.
    pub topic: Option<HistoryTopic>,
    /// Whether playback is slow enough for the user to read about every step. If so, the current
    /// step is listed even if it is routine.
    pub readable: bool,
    /// Whether to also list the steps after the current position. This is set when the user jumps
    /// back by clicking a line, so that they can click a later line to return. It is not set when
    /// they step back, because the list would then give away what happens next.
    pub with_later: bool,
}

/// A cache of a run's explanations in one language.
#[derive(Default, Debug)]
pub struct HistoryCache {
    /// The ID of the cached branch and the point where it forked from its parent. The cache is
    /// cleared when either changes.
    run: Option<(BranchId, Option<Fork>)>,
    /// The run's initial cluster, which we use to notice when the run has been replaced. The branch
    /// ID is not enough, because a restored session reuses branch IDs.
    start: Option<Rc<Cluster>>,
    /// The explanations of each step, by position.
    explained: BTreeMap<u64, Rc<[Explanation]>>,
    /// The number of heartbeats before each position.
    heartbeats: BTreeMap<u64, u64>,
}

impl HistoryCache {
    /// Returns the lines of the History tab, newest first.
    pub fn lines(&mut self, texts: &Texts, query: &HistoryQuery<'_>) -> Vec<HistoryItem> {
        let run = Some((query.branch.id(), query.branch.fork()));
        let start = query.branch.start();
        if self.run != run || !self.start.as_ref().is_some_and(|cached| Rc::ptr_eq(cached, start)) {
            *self = Self { run, start: Some(start.clone()), ..Self::default() };
        }
        let mut selection = Selection::new(query);
        for position in later_marked_positions(query) {
            let lines = self.explanations_at(texts, query.branch, position);
            selection.add(position, Tense::Later, &lines);
        }
        for (step, tense) in nearby_steps(query) {
            let lines =
                self.explained.entry(step.position).or_insert_with(|| explain_step(texts, &step));
            selection.add(step.position, tense, lines);
        }
        for position in selection.marks_before(query, nearby_start(query)) {
            let lines = self.explanations_at(texts, query.branch, position);
            selection.add(position, Tense::Earlier, &lines);
        }
        let mut entries = selection.entries;
        if !query.readable {
            mark_latest(&mut entries);
        }
        self.evict_unused(&entries, nearby_start(query));
        if query.topic.is_some() {
            return entries.into_iter().map(|it| HistoryItem::Entry(Box::new(it))).collect();
        }
        self.with_summaries(query.branch, entries, &selection.omitted)
    }

    /// Returns the explanations of the step at `position`. On a cache miss, this replays the step.
    fn explanations_at(
        &mut self,
        texts: &Texts,
        branch: &Branch,
        position: u64,
    ) -> Rc<[Explanation]> {
        let replay = || match &branch.steps(position..position + 1)[..] {
            [step] => explain_step(texts, step),
            _ => Rc::default(),
        };
        self.explained.entry(position).or_insert_with(replay).clone()
    }

    /// Drops the cache entries that are no longer shown.
    fn evict_unused(&mut self, entries: &[HistoryEntry], nearby_start: u64) {
        let listed_positions: BTreeSet<u64> = entries.iter().map(|entry| entry.position).collect();
        self.explained.retain(|&position, _| {
            position >= nearby_start || listed_positions.contains(&(position + 1))
        });
        self.heartbeats.retain(|&position, _| {
            listed_positions.contains(&position) || listed_positions.contains(&(position + 1))
        });
    }

    /// Inserts a summary line between explanations that are not adjacent in the run.
    fn with_summaries(
        &mut self,
        branch: &Branch,
        entries: Vec<HistoryEntry>,
        omitted: &[u64],
    ) -> Vec<HistoryItem> {
        let mut lines = Vec::new();
        let mut newer = None::<u64>;
        for entry in entries {
            let position = entry.position;
            if let Some(newer) = newer.filter(|&newer| newer > position + 1) {
                lines.extend(self.summarize(branch, position, newer - 1, omitted));
            }
            newer = Some(position);
            lines.push(HistoryItem::Entry(Box::new(entry)));
        }
        lines
    }

    /// Summarizes the steps between two positions. Returns `None` if no heartbeat timer fired in
    /// that range.
    fn summarize(
        &mut self,
        branch: &Branch,
        from: u64,
        to: u64,
        omitted: &[u64],
    ) -> Option<HistoryItem> {
        let mut heartbeats_before = |position: u64| {
            *self.heartbeats.entry(position).or_insert_with(|| branch.heartbeats_before(position))
        };
        let heartbeats = heartbeats_before(to) - heartbeats_before(from);
        let committed = committed_between(branch, from, to);
        let has_mark = branch.marks_before(to + 1).next_back().is_some_and(|it| it.position > from);
        let is_quiet =
            !has_mark && !omitted.iter().any(|position| (from + 1..=to).contains(position));
        (heartbeats > 0).then_some(HistoryItem::Folded { heartbeats, committed, is_quiet })
    }
}

/// Marks the latest explanation as the current one. This is needed when playback is too fast to
/// list the current step.
fn mark_latest(entries: &mut [HistoryEntry]) {
    let latest = entries.iter().find(|entry| entry.tense != Tense::Later);
    if let Some(position) = latest.map(|entry| entry.position) {
        let latest_entries = entries.iter_mut().filter(|entry| entry.position == position);
        latest_entries.for_each(|entry| entry.tense = Tense::Now);
    }
}

fn explain_step(texts: &Texts, step: &RecordedStep) -> Rc<[Explanation]> {
    explain_step_with_state(texts, &step.before, &step.events).into()
}

/// Returns the steps around the current position, newest first. All of them are explained, whether
/// or not they have a mark.
fn nearby_steps(query: &HistoryQuery<'_>) -> Vec<(Rc<RecordedStep>, Tense)> {
    let later = if query.with_later {
        query.branch.steps(query.position..query.position + LOOKAHEAD_STEPS)
    } else {
        Vec::new()
    };
    let later = later.into_iter().rev().map(|step| (step, Tense::Later));
    let tenses = [Tense::Now].into_iter().chain(std::iter::repeat(Tense::Earlier));
    later.chain(query.past.iter().rev().cloned().zip(tenses)).collect()
}

/// Looks past the end of the range that [`nearby_steps`] covers, and returns the positions of the
/// next few steps that have a mark. The newest comes first.
fn later_marked_positions(query: &HistoryQuery<'_>) -> Vec<u64> {
    if !query.with_later {
        return Vec::new();
    }
    let marks = query.branch.marks_after(query.position + LOOKAHEAD_STEPS).take(MAX_MARKS);
    let topic = |mark: &&Mark| match (query.topic, HistoryTopic::from_mark(mark)) {
        (wanted, Some(topic)) => wanted.is_none_or(|wanted| wanted == topic),
        (_, None) => false,
    };
    let mut positions: Vec<u64> =
        marks.filter(topic).map(|mark| mark.position - 1).take(MIN_PER_TOPIC).collect();
    positions.dedup();
    positions.reverse();
    positions
}

/// Returns the position at which the range covered by [`nearby_steps`] starts.
fn nearby_start(query: &HistoryQuery<'_>) -> u64 {
    query.past.front().map_or(query.position, |step| step.position)
}

/// Returns the number of entries committed between two positions.
fn committed_between(branch: &Branch, from: u64, to: u64) -> u64 {
    let index = |mark: &Mark| match mark.kind {
        MarkKind::Committed(_, index) => Some(index),
        _ => None,
    };
    let before = |position: u64| branch.marks_before(position + 1).rev().take(MAX_MARKS);
    let latest = before(to).take_while(|mark| mark.position > from).find_map(index);
    latest.map_or(0, |latest| latest.saturating_sub(before(from).find_map(index).unwrap_or(0)))
}

/// Returns how many explanations to keep per topic, given the topic filter.
fn topic_quota(wanted: Option<HistoryTopic>) -> usize {
    if wanted.is_some() { MAX_RECENT } else { MIN_PER_TOPIC }
}

/// The explanations selected for display, newest first.
struct Selection {
    topic: Option<HistoryTopic>,
    readable: bool,
    entries: Vec<HistoryEntry>,
    /// The number of selected explanations per topic.
    counts: [usize; HistoryTopic::ALL.len()],
    /// The positions of notable explanations that are not shown.
    omitted: Vec<u64>,
}

impl Selection {
    fn new(query: &HistoryQuery<'_>) -> Self {
        let (topic, readable) = (query.topic, query.readable);
        Self {
            topic,
            readable,
            entries: Vec::new(),
            counts: Default::default(),
            omitted: Vec::new(),
        }
    }

    /// Selects which of a step's explanations to show. Steps must be added newest first.
    fn add(&mut self, position: u64, tense: Tense, lines: &[Explanation]) {
        let position = position + 1;
        let is_now = tense == Tense::Now && self.readable && self.topic.is_none();
        for (nth, line) in lines.iter().enumerate().rev() {
            let topic = HistoryTopic::of(line);
            if !(line.is_notable || is_now) || (self.topic.is_some() && topic != self.topic) {
                continue;
            }
            let count = topic.map(|topic| &mut self.counts[topic as usize]);
            let quota = topic_quota(self.topic);
            if self.entries.len() >= MAX_RECENT
                && count.as_ref().is_none_or(|count| **count >= quota)
            {
                self.omitted.push(position);
                continue;
            }
            count.into_iter().for_each(|count| *count += 1);
            self.entries.push(HistoryEntry { position, nth, tense, explanation: line.clone() });
        }
    }

    /// Returns the positions of marked steps before `position`, newest first. For each topic, we
    /// take only as many steps as are needed to fill its quota.
    fn marks_before(&self, query: &HistoryQuery<'_>, position: u64) -> Vec<u64> {
        let mut missing = self.counts.map(|count| topic_quota(self.topic).saturating_sub(count));
        let mut positions = Vec::new();
        for mark in query.branch.marks_before(position + 1).rev().take(MAX_MARKS) {
            let Some(topic) = HistoryTopic::from_mark(mark) else { continue };
            if self.topic.is_some_and(|wanted| wanted != topic) || missing[topic as usize] == 0 {
                continue;
            }
            missing[topic as usize] -= 1;
            // A step can have several marks.
            if positions.last() != Some(&(mark.position - 1)) {
                positions.push(mark.position - 1);
            }
            if missing == [0; HistoryTopic::ALL.len()] {
                break;
            }
        }
        positions
    }
}
