//! The contents of the Why column: reasons stay, whatever comes after them; heartbeats fold into
//! one line.
//!
//! The latest moments are told whole. Of what came long before, the marks of the run tell where to
//! look: so the reason of the last election is there after an hour as well.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use cluster::Cluster;
use cluster::history::{Branch, BranchId, Fork, Mark, MarkKind, Moment};
use raft::Rule;
use text::Texts;

use super::explanation::Explanation;
use super::step::tell_step_after;

/// How many sentences are shown of what was last.
const MAX_LATEST: usize = 40;

/// How many sentences of each topic stay, however much has come since.
const KEPT: usize = 6;

/// How many marks are looked through for them.
const MAX_MARKS: usize = 20_000;

/// In the past: how many of the moments that followed are told.
const LATER_MOMENTS: u64 = 60;

/// The topic of a sentence, by which the column can be filtered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReasonTopic {
    /// Campaigns, votes, wins, and stepping down.
    Election,
    /// Refusals and their reasons.
    Refusal,
    /// Commits.
    Commit,
}

impl ReasonTopic {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Election, Self::Refusal, Self::Commit];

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
            Rule::RefuseVote
            | Rule::RefusePreVote
            | Rule::StaleTerm
            | Rule::ConsistencyCheck
            | Rule::StickToLeader => Some(Self::Refusal),
            Rule::AdvanceCommitIndex
            | Rule::CurrentTermOnly
            | Rule::FollowCommitIndex
            | Rule::Apply => Some(Self::Commit),
            _ => None,
        }
    }

    fn of_mark(mark: &Mark) -> Option<Self> {
        match mark.kind {
            MarkKind::Stood(..) | MarkKind::Elected(..) => Some(Self::Election),
            MarkKind::Refused(_) => Some(Self::Refusal),
            MarkKind::Committed(..) => Some(Self::Commit),
            _ => None,
        }
    }
}

/// When something happened, seen from the moment that is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tense {
    /// It was the latest.
    Now,
    /// Before.
    Earlier,
    /// The run has gone on with it.
    Later,
}

/// A sentence of the column.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GivenReason {
    /// The place just after its moment.
    pub place: u64,
    /// Which of the moment's sentences it is.
    pub nth: usize,
    /// When it happened.
    pub tense: Tense,
    /// The event and its reason, in words.
    pub explanation: Explanation,
}

/// A line of the column.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReasonLine {
    /// An explained event.
    Said(Box<GivenReason>),
    /// A summary of the moments between the two lines around it.
    Folded {
        /// How many heartbeats were due.
        heartbeats: u64,
        /// How many entries were committed.
        committed: u64,
        /// Whether there was nothing else, and nothing new.
        is_quiet: bool,
    },
}

/// The input of the column: the run, the place in it, and the display options.
#[derive(Clone, Copy, Debug)]
pub struct ReasonsOf<'a> {
    /// The run.
    pub branch: &'a Branch,
    /// How many moments have been.
    pub place: u64,
    /// The last of them.
    pub past: &'a VecDeque<Rc<Moment>>,
    /// The only topic to show; `None` for all.
    pub topic: Option<ReasonTopic>,
    /// Whether there is time to read of every step.
    pub readable: bool,
    /// Whether later moments are told as well: a reader who came here by a line of the column may
    /// go on by another one. A reader who steps back to think again must not see the answer.
    pub with_later: bool,
}

/// A cache of a run's explanations, so that none is made twice. It is for one language.
#[derive(Default, Debug)]
pub struct Reasons {
    /// The cached branch and its fork: up to where it left another one, a run never changes.
    run: Option<(BranchId, Option<Fork>)>,
    /// The run's initial cluster, which tells runs apart: a restored session reuses the same numbers.
    start: Option<Rc<Cluster>>,
    /// By place.
    explained: BTreeMap<u64, Rc<[Explanation]>>,
    heartbeats: BTreeMap<u64, u64>,
}

impl Reasons {
    /// The lines of the column, the latest first.
    pub fn lines(&mut self, texts: &Texts, of: &ReasonsOf<'_>) -> Vec<ReasonLine> {
        let run = Some((of.branch.id(), of.branch.fork()));
        let start = of.branch.start();
        if self.run != run || !self.start.as_ref().is_some_and(|known| Rc::ptr_eq(known, start)) {
            *self = Self { run, start: Some(start.clone()), ..Self::default() };
        }
        let mut choice = Choice::new(of);
        for place in marked_later(of) {
            let lines = self.explanations_at(texts, of.branch, place);
            choice.add(place, Tense::Later, &lines);
        }
        for (moment, tense) in near(of) {
            let lines = self.explained.entry(moment.place).or_insert_with(|| tell(texts, &moment));
            choice.add(moment.place, tense, lines);
        }
        for place in choice.marks_before(of, first_explained(of)) {
            let lines = self.explanations_at(texts, of.branch, place);
            choice.add(place, Tense::Earlier, &lines);
        }
        let mut reasons = choice.reasons;
        if !of.readable {
            mark_latest(&mut reasons);
        }
        self.forget_unseen(&reasons, first_explained(of));
        if of.topic.is_some() {
            return reasons.into_iter().map(|it| ReasonLine::Said(Box::new(it))).collect();
        }
        self.folded(of.branch, reasons, &choice.left_out)
    }

    /// The explanations of the moment at a place. The moment is replayed once, then they are cached.
    fn explanations_at(&mut self, texts: &Texts, branch: &Branch, place: u64) -> Rc<[Explanation]> {
        let tell_again = || match &branch.moments(place..place + 1)[..] {
            [moment] => tell(texts, moment),
            _ => Rc::default(),
        };
        self.explained.entry(place).or_insert_with(tell_again).clone()
    }

    /// Drops the cache entries that are no longer shown.
    fn forget_unseen(&mut self, reasons: &[GivenReason], first_explained: u64) {
        let shown: BTreeSet<u64> = reasons.iter().map(|reason| reason.place).collect();
        self.explained.retain(|&place, _| place >= first_explained || shown.contains(&(place + 1)));
        self.heartbeats.retain(|&place, _| shown.contains(&place) || shown.contains(&(place + 1)));
    }

    /// The reasons with what came between them.
    fn folded(
        &mut self,
        branch: &Branch,
        reasons: Vec<GivenReason>,
        left_out: &[u64],
    ) -> Vec<ReasonLine> {
        let mut lines = Vec::new();
        let mut newer = None::<u64>;
        for reason in reasons {
            let place = reason.place;
            if let Some(newer) = newer.filter(|&newer| newer > place + 1) {
                lines.extend(self.fold(branch, place, newer - 1, left_out));
            }
            newer = Some(place);
            lines.push(ReasonLine::Said(Box::new(reason)));
        }
        lines
    }

    /// The summary line for the moments from one place to a later one; `None` if no heartbeat was due.
    fn fold(
        &mut self,
        branch: &Branch,
        from: u64,
        to: u64,
        left_out: &[u64],
    ) -> Option<ReasonLine> {
        let mut until = |place: u64| {
            *self.heartbeats.entry(place).or_insert_with(|| branch.heartbeats_before(place))
        };
        let heartbeats = until(to) - until(from);
        let committed = committed_between(branch, from, to);
        let has_mark = branch.marks_before(to + 1).next_back().is_some_and(|it| it.place > from);
        let is_quiet = !has_mark && !left_out.iter().any(|place| (from + 1..=to).contains(place));
        (heartbeats > 0).then_some(ReasonLine::Folded { heartbeats, committed, is_quiet })
    }
}

/// Where steps that only repeat are left out, the latest reason stands for the present.
fn mark_latest(reasons: &mut [GivenReason]) {
    let latest = reasons.iter().find(|reason| reason.tense != Tense::Later);
    if let Some(place) = latest.map(|reason| reason.place) {
        let of_latest = reasons.iter_mut().filter(|reason| reason.place == place);
        of_latest.for_each(|reason| reason.tense = Tense::Now);
    }
}

fn tell(texts: &Texts, moment: &Moment) -> Rc<[Explanation]> {
    tell_step_after(texts, &moment.before, &moment.events).into()
}

/// The moments that are told whole, the latest first.
fn near(of: &ReasonsOf<'_>) -> Vec<(Rc<Moment>, Tense)> {
    let later = if of.with_later {
        of.branch.moments(of.place..of.place + LATER_MOMENTS)
    } else {
        Vec::new()
    };
    let later = later.into_iter().rev().map(|moment| (moment, Tense::Later));
    let tenses = [Tense::Now].into_iter().chain(std::iter::repeat(Tense::Earlier));
    later.chain(of.past.iter().rev().cloned().zip(tenses)).collect()
}

/// The first moments after those that are told whole which have something to read of, the latest first.
fn marked_later(of: &ReasonsOf<'_>) -> Vec<u64> {
    if !of.with_later {
        return Vec::new();
    }
    let marks = of.branch.marks_after(of.place + LATER_MOMENTS).take(MAX_MARKS);
    let topic = |mark: &&Mark| match (of.topic, ReasonTopic::of_mark(mark)) {
        (wanted, Some(topic)) => wanted.is_none_or(|wanted| wanted == topic),
        (_, None) => false,
    };
    let mut places: Vec<u64> = marks.filter(topic).map(|mark| mark.place - 1).take(KEPT).collect();
    places.dedup();
    places.reverse();
    places
}

/// How many moments came before the first one that is told whole.
fn first_explained(of: &ReasonsOf<'_>) -> u64 {
    of.past.front().map_or(of.place, |moment| moment.place)
}

/// How many entries were committed from one place to a later one.
fn committed_between(branch: &Branch, from: u64, to: u64) -> u64 {
    let index = |mark: &Mark| match mark.kind {
        MarkKind::Committed(_, index) => Some(index),
        _ => None,
    };
    let before = |place: u64| branch.marks_before(place + 1).rev().take(MAX_MARKS);
    let latest = before(to).take_while(|mark| mark.place > from).find_map(index);
    latest.map_or(0, |latest| latest.saturating_sub(before(from).find_map(index).unwrap_or(0)))
}

/// How many sentences of a topic stay; `wanted` is what alone is shown.
fn most_kept(wanted: Option<ReasonTopic>) -> usize {
    if wanted.is_some() { MAX_LATEST } else { KEPT }
}

/// Which sentences are shown, the latest first.
struct Choice {
    topic: Option<ReasonTopic>,
    readable: bool,
    reasons: Vec<GivenReason>,
    /// How many there are of each topic.
    kept: [usize; ReasonTopic::ALL.len()],
    /// The places of sentences that would be worth reading and are not shown.
    left_out: Vec<u64>,
}

impl Choice {
    fn new(of: &ReasonsOf<'_>) -> Self {
        let (topic, readable) = (of.topic, of.readable);
        Self {
            topic,
            readable,
            reasons: Vec::new(),
            kept: Default::default(),
            left_out: Vec::new(),
        }
    }

    /// Chooses among the sentences of a moment that came before those that were chosen.
    fn add(&mut self, place: u64, tense: Tense, lines: &[Explanation]) {
        let place = place + 1;
        let is_now = tense == Tense::Now && self.readable && self.topic.is_none();
        for (nth, line) in lines.iter().enumerate().rev() {
            let topic = ReasonTopic::of(line);
            if !(line.key_moment || is_now) || (self.topic.is_some() && topic != self.topic) {
                continue;
            }
            let kept = topic.map(|topic| &mut self.kept[topic as usize]);
            let most = most_kept(self.topic);
            if self.reasons.len() >= MAX_LATEST && kept.as_ref().is_none_or(|kept| **kept >= most) {
                self.left_out.push(place);
                continue;
            }
            kept.into_iter().for_each(|kept| *kept += 1);
            self.reasons.push(GivenReason { place, nth, tense, explanation: line.clone() });
        }
    }

    /// The moments before a place that have what is lacking, the latest first.
    fn marks_before(&self, of: &ReasonsOf<'_>, place: u64) -> Vec<u64> {
        let mut lacking = self.kept.map(|kept| most_kept(self.topic).saturating_sub(kept));
        let mut places = Vec::new();
        for mark in of.branch.marks_before(place + 1).rev().take(MAX_MARKS) {
            let Some(topic) = ReasonTopic::of_mark(mark) else { continue };
            if self.topic.is_some_and(|wanted| wanted != topic) || lacking[topic as usize] == 0 {
                continue;
            }
            lacking[topic as usize] -= 1;
            // A moment can have several marks.
            if places.last() != Some(&(mark.place - 1)) {
                places.push(mark.place - 1);
            }
            if lacking == [0; ReasonTopic::ALL.len()] {
                break;
            }
        }
        places
    }
}
