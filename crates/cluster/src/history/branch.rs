//! One future: a run, with keyframes that make every moment of it reachable.

use std::ops::Range;
use std::rc::Rc;

use raft::{Micros, ServerId, ServerSet, Term};

use super::mark::{Mark, concerned, highest_term, is_heartbeat, marks};
use super::run::{
    Act, Beginning, MAX_ACTS, MAX_MOMENTS, Player, Run, RunError, acts_before, mode_act,
};
use crate::{Cluster, Command, Event, Mode};

/// The most keyframes that a branch keeps. Where there would be more, every second one goes.
pub const MAX_KEYFRAMES: usize = 512;

/// How many moments lie between two keyframes at first.
const FIRST_SPACING: u64 = 128;

/// The number of a branch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BranchId(pub u32);

/// Something that happened at one moment, and the cluster just before.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Moment {
    /// How many moments came before it.
    pub place: u64,
    /// The cluster just before.
    pub before: Rc<Cluster>,
    /// The events.
    pub events: Rc<[Event]>,
}

/// A place that was given a name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bookmark {
    /// How many moments came before it.
    pub place: u64,
    /// The virtual time.
    pub at: Micros,
    /// The name that a person gave it.
    pub name: Rc<str>,
}

/// Where a branch left another one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Fork {
    /// The other one.
    pub branch: BranchId,
    /// How many moments they share.
    pub place: u64,
    /// The virtual time.
    pub at: Micros,
}

/// The moments from one keyframe to the next.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Chapter {
    /// The place of its first moment.
    first: u64,
    /// The cluster there.
    cluster: Rc<Cluster>,
    marks: Vec<Mark>,
    /// The servers that its events concern.
    concerned: ServerSet,
    /// How many heartbeats were due before it.
    heartbeats: u64,
}

/// A run from its beginning to its end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    pub(super) id: BranchId,
    len: u64,
    pub(super) name: Option<Rc<str>>,
    pub(super) fork: Option<Fork>,
    /// In the order of their places.
    pub(super) bookmarks: Vec<Bookmark>,
    /// Whether somebody has named it, or a place of it.
    pub(super) is_kept: bool,
    beginning: Beginning,
    acts: Rc<Vec<Act>>,
    chapters: Vec<Rc<Chapter>>,
    spacing: u64,
    /// The highest term so far.
    term: Term,
    /// How many heartbeats were due.
    heartbeats: u64,
    /// The cluster just after the last moment.
    tip: Rc<Cluster>,
}

impl Branch {
    /// A run in which nothing has happened: its servers start from these states, each given by a
    /// [`Command::Boot`].
    pub(super) fn new(
        id: BranchId,
        beginning: Beginning,
        boots: &[Command],
    ) -> Result<Self, RunError> {
        let boot = |command: &Command| Act { after: 0, at: 0, command: command.clone() };
        let boots: Vec<Act> = boots.iter().map(boot).collect();
        let start = Rc::new(Player::new(beginning.clone(), &boots, &mut Vec::new())?.cluster);
        let first = Chapter {
            first: 0,
            cluster: start.clone(),
            marks: Vec::new(),
            concerned: ServerSet::default(),
            heartbeats: 0,
        };
        Ok(Self {
            id,
            name: None,
            fork: None,
            bookmarks: Vec::new(),
            is_kept: false,
            beginning,
            acts: Rc::new(boots),
            chapters: vec![Rc::new(first)],
            spacing: FIRST_SPACING,
            len: 0,
            term: highest_term(&start),
            heartbeats: 0,
            tip: start,
        })
    }

    /// Carries a run out.
    ///
    /// # Errors
    /// The first act or moment that can't be carried out.
    pub(super) fn of_run(id: BranchId, run: &Run) -> Result<Self, RunError> {
        run.check_limits()?;
        let boots: Vec<Command> = run.boots().cloned().collect();
        let mut branch = Self::new(id, run.beginning(), &boots)?;
        branch.go_on_as(run)?;
        Ok(branch)
    }

    /// This branch turned into `run`: the moments that both share are not carried out again.
    ///
    /// # Errors
    /// If a part of the run can't be carried out.
    pub(super) fn turned_into(&self, run: &Run, shared: u64) -> Result<Self, RunError> {
        run.check_limits()?;
        if shared == 0 {
            return Self::of_run(self.id, run);
        }
        if shared == self.len && shared == run.moments {
            return Ok(self.clone());
        }
        let mut branch = self.until(self.id, shared, self.seek(shared));
        branch.fork = self.fork;
        branch.go_on_as(run)?;
        Ok(branch)
    }

    /// How many moments come of the same acts, from the same beginning.
    pub(super) fn shared_with(&self, run: &Run) -> u64 {
        if self.beginning != run.beginning() {
            return 0;
        }
        let same =
            self.acts.iter().zip(&run.acts).take_while(|(ours, theirs)| ours == theirs).count();
        let other =
            [self.acts.get(same), run.acts.get(same)].into_iter().flatten().map(|act| act.after);
        other.chain([self.len, run.moments]).min().unwrap_or(0)
    }

    /// Whether this run goes on from here, and has all that is here.
    pub(super) fn is_beginning_of(&self, run: &Run) -> bool {
        self.beginning == run.beginning() && self.shared_with(run) == self.len
    }

    /// Carries out what this run has behind the moments that are there.
    fn go_on_as(&mut self, run: &Run) -> Result<(), RunError> {
        self.acts = Rc::new(run.acts.clone());
        let mut player = Player::at(Cluster::clone(&self.tip), self.len, &run.acts);
        let mut events = Vec::new();
        while player.place < run.moments {
            player.play(&run.acts, &mut events)?;
            self.index(&player.cluster, &events);
            if self.is_chapter_full() {
                self.begin_chapter(Rc::new(player.cluster.clone()));
            }
            events.clear();
        }
        self.tip = Rc::new(player.cluster);
        match run.acts.len() {
            acts if acts > player.acts_done => Err(RunError::OutOfOrder(player.acts_done + 1)),
            _ => Ok(()),
        }
    }

    /// A copy of this branch up to `place`, to continue differently. `at` is the cluster there.
    pub(super) fn until(&self, id: BranchId, place: u64, at: Rc<Cluster>) -> Self {
        let place = place.min(self.len);
        let mut branch = Self { heartbeats: self.heartbeats_before(place), ..self.clone() };
        let mut acts = Vec::clone(&self.acts);
        acts.truncate(acts_before(&self.acts, place));
        branch.acts = Rc::new(acts);
        branch.chapters.truncate(self.chapter_of(place) + 1);
        if let Some(last) = branch.chapters.last_mut() {
            let marks = last.marks.partition_point(|mark| mark.place <= place);
            Rc::make_mut(last).marks.truncate(marks);
        }
        branch.bookmarks.retain(|bookmark| bookmark.place <= place);
        let fork = Fork { branch: self.id, place, at: at.now() };
        let term = highest_term(&at);
        let (name, is_kept) = (None, false);
        Self { id, name, is_kept, fork: Some(fork), len: place, term, tip: at, ..branch }
    }

    /// This branch with another id and another fork point.
    pub(super) fn known_as(self, id: BranchId, fork: Option<Fork>) -> Self {
        Self { id, fork, ..self }
    }

    /// This branch with this name and these bookmarks.
    pub(super) fn called(self, name: Option<Rc<str>>, bookmarks: Vec<Bookmark>) -> Self {
        let is_kept = name.is_some() || !bookmarks.is_empty();
        Self { name, bookmarks, is_kept, ..self }
    }

    /// Adds a moment at the end.
    pub(super) fn record(
        &mut self,
        before: &Rc<Cluster>,
        command: &Command,
        after: Rc<Cluster>,
        events: &[Event],
    ) {
        debug_assert!(!matches!(command, Command::Run(_)), "a run is told moment by moment");
        if self.len == 0 && matches!(command, Command::Boot(..)) {
            return self.set_the_stage(command, after);
        }
        let act = (*command != Command::Step).then(|| Act {
            after: self.len,
            at: before.now(),
            command: command.clone(),
        });
        let mode = mode_act(self.len, &self.tip, before);
        if act.is_some() || mode.is_some() {
            Rc::make_mut(&mut self.acts).extend(mode.into_iter().chain(act));
        }
        self.index(&after, events);
        self.tip = after;
        if self.is_chapter_full() {
            self.begin_chapter(self.tip.clone());
        }
    }

    /// A server starts from a given state, before the first moment.
    fn set_the_stage(&mut self, boot: &Command, after: Rc<Cluster>) {
        Rc::make_mut(&mut self.acts).push(Act { after: 0, at: 0, command: boot.clone() });
        if let Some(first) = self.chapters.first_mut() {
            Rc::make_mut(first).cluster = after.clone();
        }
        self.term = highest_term(&after);
        self.tip = after;
    }

    /// Counts a moment, and keeps what is worth a mark.
    fn index(&mut self, after: &Cluster, events: &[Event]) {
        self.len += 1;
        self.heartbeats += events.iter().filter(|event| is_heartbeat(event)).count() as u64;
        let Some(chapter) = self.chapters.last_mut() else {
            return;
        };
        let concerned = events.iter().map(concerned).fold(chapter.concerned, ServerSet::union);
        let marks = marks(self.len, &mut self.term, after, events);
        if !marks.is_empty() || concerned != chapter.concerned {
            let chapter = Rc::make_mut(chapter);
            chapter.marks.extend(marks);
            chapter.concerned = concerned;
        }
    }

    fn is_chapter_full(&self) -> bool {
        self.chapters.last().is_some_and(|last| self.len - last.first >= self.spacing)
    }

    fn begin_chapter(&mut self, cluster: Rc<Cluster>) {
        if self.chapters.len() == MAX_KEYFRAMES {
            self.chapters = self.chapters.chunks(2).map(merged).collect();
            self.spacing *= 2;
        }
        let (first, concerned, heartbeats) = (self.len, ServerSet::default(), self.heartbeats);
        let marks = Vec::new();
        self.chapters.push(Rc::new(Chapter { first, cluster, marks, concerned, heartbeats }));
    }

    /// Forgets the keyframes: to reach its moments takes longer then.
    pub(super) fn sleep(&mut self) {
        let chapters = std::mem::take(&mut self.chapters);
        let all = chapters.chunks(chapters.len().max(1)).map(merged);
        self.chapters = all.collect();
    }

    /// Whether it has more keyframes than its beginning.
    #[must_use]
    pub fn has_keyframes(&self) -> bool {
        self.chapters.len() > 1
    }

    /// Whether the keyframes are forgotten.
    pub(super) fn sleeps(&self) -> bool {
        !self.has_keyframes() && self.len > self.spacing
    }

    /// Makes the keyframes anew.
    pub(super) fn wake(&mut self) {
        // What has been carried out once can be carried out again.
        if let Ok(awake) = Self::of_run(self.id, &self.run()) {
            let Self { chapters, spacing, .. } = awake;
            *self = Self { chapters, spacing, ..self.clone() };
        }
    }

    /// The place among the chapters of that with this place.
    fn chapter_of(&self, place: u64) -> usize {
        self.chapters.partition_point(|chapter| chapter.first <= place).saturating_sub(1)
    }

    fn player_at(&self, place: u64) -> Player {
        let chapter = &self.chapters[self.chapter_of(place)];
        Player::at(Cluster::clone(&chapter.cluster), chapter.first, &self.acts)
    }

    /// So many moments have been played.
    fn player_after(&self, place: u64) -> Player {
        let mut player = self.player_at(place);
        let mut discarded = Vec::new();
        while player.place < place && player.play(&self.acts, &mut discarded).is_ok() {
            discarded.clear();
        }
        player
    }
}

/// Questions that change nothing.
impl Branch {
    /// Its number.
    #[must_use]
    pub fn id(&self) -> BranchId {
        self.id
    }

    /// The name that somebody gave it.
    #[must_use]
    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// Where it left another branch; `None` if it began with a fresh cluster.
    #[must_use]
    pub fn fork(&self) -> Option<Fork> {
        self.fork
    }

    /// The places with a name, in their order.
    #[must_use]
    pub fn bookmarks(&self) -> &[Bookmark] {
        &self.bookmarks
    }

    /// How many moments it has.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.len
    }

    /// Whether nothing has happened.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The cluster before the first moment. Another run has another one, even under the same number.
    #[must_use]
    pub fn start(&self) -> &Rc<Cluster> {
        &self.chapters[0].cluster
    }

    /// The cluster just after the last moment.
    #[must_use]
    pub fn tip(&self) -> &Rc<Cluster> {
        &self.tip
    }

    /// Whether it goes on from a moment of another run, which it does not share.
    #[must_use]
    pub fn goes_on(&self) -> bool {
        self.beginning.start.is_some()
    }

    /// The acts, in order.
    #[must_use]
    pub fn acts(&self) -> &[Act] {
        &self.acts
    }

    /// Whether the clock ran or stood where this place was left.
    #[must_use]
    pub fn mode_at(&self, place: u64) -> Mode {
        let before = self.acts.partition_point(|act| act.after < place);
        let chosen = self.acts[..before].iter().rev().find_map(|act| match act.command {
            Command::Hold => Some(Mode::Hold),
            Command::Flow => Some(Mode::Flow),
            _ => None,
        });
        let at_first = || self.beginning.start.as_ref().map_or(Mode::default(), |it| it.mode);
        chosen.unwrap_or_else(at_first)
    }

    /// Whether somebody did the moment at this place: it did not come by itself.
    #[must_use]
    pub fn is_act(&self, place: u64) -> bool {
        let first = self.acts.partition_point(|act| act.after < place);
        let here = self.acts[first..].iter().take_while(|act| act.after == place);
        let mut moments = here.filter(|act| act.is_moment());
        moments.next().is_some()
    }

    /// All that makes it.
    #[must_use]
    pub fn run(&self) -> Run {
        let Beginning { settings, start } = self.beginning.clone();
        Run { settings, start, acts: Vec::clone(&self.acts), moments: self.len }
    }

    /// All that it began with: a run in which nothing has been done.
    #[must_use]
    pub fn unplayed(&self) -> Run {
        let Beginning { settings, start } = self.beginning.clone();
        Run { settings, start, acts: Vec::new(), moments: 0 }
    }

    /// The marks, in order.
    pub fn marks(&self) -> impl DoubleEndedIterator<Item = &Mark> {
        self.chapters.iter().flat_map(|chapter| &chapter.marks)
    }

    /// The marks of this span of time, in order; both ends belong to it.
    pub fn marks_between(
        &self,
        from: Micros,
        to: Micros,
    ) -> impl DoubleEndedIterator<Item = &Mark> {
        self.chapters.iter().flat_map(move |chapter| {
            let from = chapter.marks.partition_point(|mark| mark.at < from);
            let to = chapter.marks.partition_point(|mark| mark.at <= to).max(from);
            &chapter.marks[from..to]
        })
    }

    /// The marks before this place, in order.
    pub fn marks_before(&self, place: u64) -> impl DoubleEndedIterator<Item = &Mark> {
        self.chapters.iter().flat_map(move |chapter| {
            &chapter.marks[..chapter.marks.partition_point(|mark| mark.place < place)]
        })
    }

    /// The marks after this place, in order.
    pub fn marks_after(&self, place: u64) -> impl DoubleEndedIterator<Item = &Mark> {
        self.chapters.iter().flat_map(move |chapter| {
            &chapter.marks[chapter.marks.partition_point(|mark| mark.place <= place)..]
        })
    }

    /// How many heartbeats were due in so many moments.
    #[must_use]
    pub fn heartbeats_before(&self, place: u64) -> u64 {
        if place >= self.len {
            return self.heartbeats;
        }
        let mut player = self.player_at(place);
        let mut heartbeats = self.chapters[self.chapter_of(place)].heartbeats;
        let mut events = Vec::new();
        while player.place < place && player.play(&self.acts, &mut events).is_ok() {
            heartbeats += events.drain(..).filter(is_heartbeat).count() as u64;
        }
        heartbeats
    }

    /// The cluster just after so many moments; after the last one if there are fewer.
    #[must_use]
    pub fn seek(&self, place: u64) -> Rc<Cluster> {
        if place >= self.len {
            return self.tip.clone();
        }
        Rc::new(self.player_after(place).cluster)
    }

    /// The moments in this range of places.
    #[must_use]
    pub fn moments(&self, range: Range<u64>) -> Vec<Rc<Moment>> {
        self.replay(range, |_| None).0
    }

    /// The moments in this range of places, and the cluster just after them, all from one replay.
    /// A moment of this branch that `known` has is taken, where the clock stood the same before it:
    /// making one copies the cluster.
    #[must_use]
    pub fn replay(
        &self,
        range: Range<u64>,
        known: impl Fn(u64) -> Option<Rc<Moment>>,
    ) -> (Vec<Rc<Moment>>, Rc<Cluster>) {
        let end = range.end.min(self.len);
        let mut player = self.player_after(range.start.min(end));
        let mut moments = Vec::new();
        while player.place < end {
            let mut events = Vec::new();
            let Ok(command) = player.prepare(&self.acts) else {
                break;
            };
            let place = player.place;
            let clock = |cluster: &Cluster| (cluster.now(), cluster.mode());
            let is_same = |it: &Rc<Moment>| clock(&it.before) == clock(&player.cluster);
            let known = known(place).filter(is_same);
            let before = known.is_none().then(|| Rc::new(player.cluster.clone()));
            if player.carry_out(&command, &mut events).is_err() {
                break;
            }
            let made = before.map(|it| Moment { place, before: it, events: events.into() });
            moments.extend(known.or(made.map(Rc::new)));
        }
        let after = if end == self.len { self.tip.clone() } else { Rc::new(player.cluster) };
        (moments, after)
    }

    /// How many moments have been at a virtual time.
    #[must_use]
    pub fn place_at(&self, time: Micros) -> u64 {
        if self.tip.now() <= time {
            return self.len;
        }
        let begun = self.chapters.partition_point(|chapter| chapter.cluster.now() <= time);
        let Some(chapter) = begun.checked_sub(1).map(|at| &self.chapters[at]) else {
            return 0;
        };
        let mut player = self.player_at(chapter.first);
        let mut discarded = Vec::new();
        loop {
            let place = player.place;
            if player.play(&self.acts, &mut discarded).is_err() || player.cluster.now() > time {
                return place;
            }
            discarded.clear();
        }
    }

    /// The next moment at this place if nobody does anything else: the cluster, ready for it, and
    /// the command that makes it, a [`Command::Step`] where it comes by itself. `None` at the end, and where
    /// the cluster is neither as it was left here, or a while later, nor as it went on.
    #[must_use]
    pub fn follow(&self, place: u64, cluster: &Cluster) -> Option<(Cluster, Command)> {
        if place >= self.len {
            return None;
        }
        let flows = cluster.mode() == Mode::Flow;
        if flows && self.mode_at(place) == Mode::Flow {
            return self.next(place, cluster);
        }
        let left = self.seek(place);
        let (ready, command) = self.next(place, &left)?;
        let is_as =
            |known: &Cluster| (known.mode(), known.now()) == (cluster.mode(), cluster.now());
        (is_as(&left) || is_as(&ready)).then_some((ready, command))
    }

    fn next(&self, place: u64, cluster: &Cluster) -> Option<(Cluster, Command)> {
        if place >= self.len {
            return None;
        }
        let mut player = Player::at(cluster.clone(), place, &self.acts);
        let command = player.prepare(&self.acts).ok()?;
        Some((player.cluster, command))
    }

    /// Whether the moment at this place comes of this command, given to the cluster as it is.
    pub(super) fn does(&self, place: u64, before: &Cluster, command: &Command) -> bool {
        let next = self.next(place, &self.seek(place));
        next.is_some_and(|(ready, known)| {
            let same_time = ready.now() == before.now();
            let comes_in_time = known == Command::Step && ready.mode() == Mode::Flow;
            known == *command && ready.mode() == before.mode() && (same_time || comes_in_time)
        })
    }

    /// Whether this command, given to this cluster at this place, has room: a step by itself is no
    /// act, and where something else is done in the past, what came behind it does not count.
    ///
    /// # Errors
    /// The limit that is met.
    pub(super) fn check_limits(
        &self,
        place: u64,
        before: &Cluster,
        command: &Command,
    ) -> Result<(), RunError> {
        if place >= MAX_MOMENTS {
            return Err(RunError::TooLong);
        }
        let acts = acts_before(&self.acts, place);
        // An act can come with another one that says how. Mostly there is room for both.
        if acts + 2 <= MAX_ACTS {
            return Ok(());
        }
        let says_how = mode_act(place, &self.seek(place), before).is_some();
        let needed = usize::from(says_how) + usize::from(*command != Command::Step);
        if acts + needed > MAX_ACTS { Err(RunError::TooManyActs) } else { Ok(()) }
    }

    /// The nearest place after `place`, or before it, right behind a moment that is about this
    /// server.
    #[must_use]
    pub fn event_of(&self, server: ServerId, place: u64, forward: bool) -> Option<u64> {
        let is_about = |moment: &Rc<Moment>| {
            moment.events.iter().any(|event| concerned(event).contains(server))
        };
        let of_it = |chapter: &usize| self.chapters[*chapter].concerned.contains(server);
        let moments = |chapter: usize| {
            let end = self.chapters.get(chapter + 1).map_or(self.len, |next| next.first);
            self.moments(self.chapters[chapter].first..end)
        };
        if forward {
            let chapters = (self.chapter_of(place)..self.chapters.len()).filter(of_it);
            chapters
                .flat_map(moments)
                .filter(is_about)
                .map(|moment| moment.place + 1)
                .find(|&found| found > place)
        } else {
            let chapters = (0..=self.chapter_of(place)).rev().filter(of_it);
            chapters
                .flat_map(|chapter| moments(chapter).into_iter().rev())
                .filter(is_about)
                .map(|moment| moment.place + 1)
                .find(|&found| found < place)
        }
    }
}

fn merged(chapters: &[Rc<Chapter>]) -> Rc<Chapter> {
    let [first, others @ ..] = chapters else {
        unreachable!("chunks are never empty");
    };
    let mut merged = Chapter::clone(first);
    for other in others {
        merged.marks.extend_from_slice(&other.marks);
        merged.concerned = merged.concerned.union(other.concerned);
    }
    Rc::new(merged)
}
