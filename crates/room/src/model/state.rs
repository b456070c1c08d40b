//! The room state machine, which the host and every page compute from the log.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::action::{Answering, GroupView, Ranks, RoomAction, RoomEntry, RoomSeat, Screen};
use super::custom_lesson::{PagePart, SharedPage, SharedText};
use super::journal::Journal;
use super::member::ParticipantId;
use super::participant::Participant;
use super::question::{LessonPage, Poll};
use super::run_text::RunText;
use super::votes::{Moment, Vote};
use crate::limits::{MAX_SEATS, MAX_STORED_ANSWERS};

/// The state of a room after applying its log up to some entry.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Room {
    /// The number of the last entry.
    pub number: u64,
    /// The number of entries that count toward the room's limit.
    #[serde(rename = "acts")]
    pub action_count: u64,
    /// Whether new participants are rejected.
    pub locked: bool,
    /// Whether the room has ended.
    #[serde(rename = "over")]
    pub has_ended: bool,
    /// The current participants. A participant's copy has only them and the [players](Participant::is_player).
    pub participants: BTreeMap<ParticipantId, Participant>,
    /// The number of members who have ever joined.
    #[serde(rename = "came")]
    pub joined_count: u32,
    /// The presenter pages besides the one that opened the room.
    #[serde(rename = "leading", default)]
    pub presenters: BTreeSet<ParticipantId>,
    /// The presenter page that publishes the runs. `None` stands for the page that opened the room.
    #[serde(default)]
    pub conductor: Option<ParticipantId>,
    /// The index of the group that the presenter's screen shows.
    #[serde(default)]
    pub stage: u8,
    /// The rules for how seated participants answer.
    pub answering: Answering,
    /// The room's groups.
    #[serde(rename = "tables")]
    pub groups: Vec<RoomGroup>,
    /// The current poll, if any.
    pub poll: Option<Poll>,
    /// The moves and answers.
    #[serde(default)]
    pub journal: Journal,
    /// The latest [`RoomAction::Screen`].
    #[serde(default)]
    pub screen: (Screen, usize),
    /// The latest [`RoomAction::Order`].
    #[serde(default)]
    pub order: Option<Arc<str>>,
    /// The latest [`RoomAction::Left`].
    #[serde(default)]
    pub left: Option<LessonPage>,
    /// The latest ranking.
    #[serde(default)]
    pub ranks: Ranks,
    /// The source of the custom lesson.
    #[serde(default)]
    pub lesson: SharedText,
    /// The pages of custom lessons that have been shown, ending with the latest.
    #[serde(default)]
    pub pages: Vec<SharedPage>,
}

/// The participants of a room who share one cluster.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoomGroup {
    /// The group's run.
    pub run: RunText,
    /// The state that the conductor last published. Its `edit` is always `None`, because edits are
    /// applied to `run`.
    pub shown: GroupView,
    /// The number of the last log entry that updated this group.
    pub number: u64,
    /// The requests from seated participants that the conductor has not processed yet.
    #[serde(rename = "wishes")]
    pub requests: Vec<SeatRequest>,
}

/// A request from a seated participant, for the conductor to execute.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeatRequest {
    /// The number of the log entry that contains the request.
    pub number: u64,
    /// The participant who made it.
    pub by: ParticipantId,
    /// The participant's seat at that time.
    pub seat: RoomSeat,
    /// [`RoomAction::Answer`] or [`RoomAction::Deliver`].
    #[serde(rename = "act")]
    pub action: RoomAction,
}

impl Room {
    /// Returns a participant's seat.
    #[must_use]
    pub fn seat_of(&self, participant: ParticipantId) -> Option<RoomSeat> {
        self.participants.get(&participant)?.seat
    }

    /// Returns the seat of every participant in a group. A shared seat appears once per player.
    pub fn seats_at(&self, group: u8) -> impl Iterator<Item = RoomSeat> {
        let seats = self.participants.values().filter_map(|participant| participant.seat);
        seats.filter(move |seat| seat.group == group)
    }

    /// Returns whether a participant may take a seat. The seat must be free, and a participant who
    /// already has a seat may move only if someone else stays in the old seat. The group must
    /// also have at least one player already. Only the presenter may seat the first player, because
    /// a group with players pauses to wait for their answers.
    #[must_use]
    pub fn can_take(&self, member: ParticipantId, seat: RoomSeat) -> bool {
        let player_count =
            |seat: RoomSeat| self.seats_at(seat.group).filter(|taken| *taken == seat).count();
        let exists =
            (1..=MAX_SEATS).contains(&seat.server) && self.seats_at(seat.group).next().is_some();
        exists
            && player_count(seat) == 0
            && self.seat_of(member).is_none_or(|current| player_count(current) > 1)
    }

    /// Returns a page of a custom lesson, if it has been shown.
    #[must_use]
    pub fn page(&self, id: &LessonPage) -> Option<&SharedPage> {
        self.pages.iter().rfind(|page| page.id == *id)
    }

    /// Returns a page of a custom lesson with its answer, or else as far as it has been shown.
    #[must_use]
    pub fn page_for_review(&self, id: &LessonPage) -> Option<&SharedPage> {
        self.pages.iter().find(|page| page.id == *id)
    }

    /// Returns the part of the room that its results need. It has no runs and no lesson's source, and of the
    /// questions and pages only those that someone has voted on.
    pub fn results(&self) -> Self {
        let mut journal = self.journal.clone();
        journal.questions.retain(|asked| !asked.votes.is_empty());
        let is_voted_on = |page: &&SharedPage| {
            journal.questions.iter().any(|asked| asked.poll.question.page() == Some(&page.id))
        };
        Self {
            has_ended: self.has_ended,
            participants: self.participants.clone(),
            joined_count: self.joined_count,
            answering: self.answering.clone(),
            screen: self.screen,
            ranks: self.ranks.clone(),
            pages: self.pages.iter().filter(is_voted_on).cloned().collect(),
            journal,
            ..Self::default()
        }
    }

    /// Returns whether the room has every move, answer and correct choice that another copy of it has, apart from the
    /// answers of those who have been removed. A later copy always does, unless the host has lost part of the log.
    pub fn has_answers_of(&self, other: &Self) -> bool {
        let is_removed =
            |id: &ParticipantId| id.0 <= self.joined_count && !self.participants.contains_key(id);
        let (ours, theirs) = (&self.journal, &other.journal);
        let has_votes = theirs.questions.iter().all(|asked| {
            let own = ours.asked(&asked.poll.question);
            let own = own.filter(|own| own.correct.is_some() || asked.correct.is_none());
            asked.votes.iter().all(|(id, votes)| {
                let own_votes = own.and_then(|own| own.votes.get(id));
                is_removed(id) || own_votes.is_some_and(|own| own.starts_with(votes))
            })
        });
        let has_seat_answers = theirs.seat_answers.iter().enumerate().all(|(nth, answers)| {
            let own = ours.seat_answers.get(nth);
            answers
                .iter()
                .all(|answer| is_removed(&answer.0) || own.is_some_and(|own| own.contains(answer)))
        });
        has_votes && has_seat_answers && ours.moves.starts_with(&theirs.moves)
    }

    /// Returns whether `member` is a presenter page.
    pub(crate) fn is_presenter(&self, member: Option<ParticipantId>) -> bool {
        member.is_none_or(|id| self.presenters.contains(&id))
    }

    /// Returns whether this member is still in the room.
    pub(crate) fn has_member(&self, member: Option<ParticipantId>) -> bool {
        self.is_presenter(member) || member.is_some_and(|id| self.participants.contains_key(&id))
    }

    /// Applies the next entry of the log.
    pub fn apply(&mut self, entry: &RoomEntry) {
        self.number = entry.number;
        self.action_count += u64::from(counts_toward_limit(&entry.action));
        for (id, name) in &entry.names {
            self.participants.entry(*id).or_default().name.clone_from(name);
        }
        for id in entry.action.players(entry.by) {
            self.participants.entry(id).and_modify(|player| player.is_player = true);
        }
        let participant = entry.by.filter(|_| !self.is_presenter(entry.by));
        if let RoomAction::Move(next) = &entry.action {
            Arc::make_mut(&mut self.journal.moves).push((participant, next.clone()));
        }
        match participant {
            Some(id) => self.apply_participant(id, entry),
            None => self.apply_presenter(entry),
        }
    }

    fn apply_presenter(&mut self, entry: &RoomEntry) {
        match &entry.action {
            RoomAction::Conduct => self.conductor = entry.by,
            RoomAction::Show(shown) => self.apply_show(entry, shown),
            RoomAction::Stage(group) => self.stage = *group,
            RoomAction::Lock(locked) => self.locked = *locked,
            RoomAction::Remove(id) => self.remove_member(*id),
            RoomAction::Seat(seats) => {
                for (id, seat) in seats {
                    if let Some(participant) = self.participants.get_mut(id) {
                        participant.seat = *seat;
                    }
                }
            }
            RoomAction::Answering(answering) => self.answering = answering.clone(),
            RoomAction::Score(points) => self.score_seats(points),
            RoomAction::StartPoll(poll) => {
                self.rescore(&poll.question, None, |asked| asked.poll = poll.clone());
                self.poll = Some(poll.clone());
            }
            RoomAction::Reveal { question, correct, tapped_ms, concealed_ms } => {
                self.rescore(question, None, |asked| {
                    asked.correct = asked.correct.take().or_else(|| correct.clone());
                    asked.set_shown(moment_of(*tapped_ms, entry), true);
                    if concealed_ms.is_some() {
                        asked.set_shown(moment_of(*concealed_ms.max(tapped_ms), entry), false);
                    }
                })
            }
            RoomAction::Conceal { question, tapped_ms } => {
                self.rescore(question, None, |asked| {
                    asked.set_shown(moment_of(*tapped_ms, entry), false)
                });
            }
            RoomAction::DismissPoll => self.poll = None,
            RoomAction::Screen { screen, rounds } => self.screen = (*screen, *rounds),
            RoomAction::Order(order) => self.order = Some(order.as_str().into()),
            RoomAction::Left(page) => self.left = Some(page.clone()),
            RoomAction::Ranks(ranks) => self.ranks = ranks.clone(),
            RoomAction::Lesson(part) => self.lesson.append(part),
            RoomAction::Page(part) => self.apply_page(part, entry.at_ms),
            RoomAction::End => self.has_ended = true,
            _ => {}
        }
    }

    fn apply_participant(&mut self, id: ParticipantId, entry: &RoomEntry) {
        let RoomEntry { number, at_ms, ref action, .. } = *entry;
        if let Some(participant) = self.participants.get_mut(&id) {
            participant.apply(action);
        }
        match action {
            RoomAction::Join { name } => {
                self.joined_count = id.0;
                self.participants.insert(
                    id,
                    Participant {
                        name: name.clone(),
                        action_count: 1,
                        joined_ms: at_ms,
                        joined_entry: number,
                        ..Default::default()
                    },
                );
            }
            RoomAction::JoinAsPresenter => {
                self.joined_count = id.0;
                self.presenters.insert(id);
            }
            RoomAction::Leave => self.remove_member(id),
            RoomAction::Answer { .. } | RoomAction::Deliver { .. } => {
                let seat = self.participants.get(&id).and_then(|participant| participant.seat);
                if let Some(seat) = seat
                    && let Some(group) = self.groups.get_mut(usize::from(seat.group))
                {
                    // A new answer replaces the participant's previous one.
                    let is_answer =
                        |action: &RoomAction| matches!(action, RoomAction::Answer { .. });
                    group.requests.retain(|request| {
                        request.by != id || !is_answer(&request.action) || !is_answer(action)
                    });
                    group.requests.push(SeatRequest {
                        number,
                        by: id,
                        seat,
                        action: action.clone(),
                    });
                }
            }
            RoomAction::Vote { question, chosen, tapped_ms } => {
                let joined_ms = self.participants.get(&id).map_or(0, |voter| voter.joined_ms);
                let tapped = moment_of(tapped_ms.map(|ms| ms.max(joined_ms)), entry);
                let vote =
                    Vote { chosen: chosen.clone(), tapped, received_ms: at_ms, settled: None };
                let mut is_new = false;
                self.rescore(question, Some(id), |asked| is_new = asked.add(id, vote));
                self.journal.answer_count += usize::from(is_new);
            }
            _ => {}
        }
    }

    fn apply_show(&mut self, entry: &RoomEntry, shown: &GroupView) {
        let index = usize::from(shown.group);
        if shown.group == self.stage
            && shown.lesson.as_ref().and_then(|lesson| lesson.id.as_ref())
                != self.pages.last().map(|page| &page.id)
        {
            self.hide_page(entry.at_ms);
        }
        if index == self.groups.len() {
            self.groups.push(RoomGroup::default());
        }
        let Some(group) = self.groups.get_mut(index) else {
            return;
        };
        group.number = entry.number;
        if let Some(edit) = &shown.edit {
            group.run.edit(edit);
        }
        group.shown = GroupView { edit: None, ..shown.clone() };
        group.requests.retain(|request| request.number > shown.processed_through);
    }

    fn remove_member(&mut self, id: ParticipantId) {
        let actions = self.participants.remove(&id).map_or(0, |removed| removed.action_count);
        self.action_count = self.action_count.saturating_sub(actions);
        self.journal.forget(id);
        self.presenters.remove(&id);
        // If the conductor is removed, the page that opened the room takes over. The page that
        // opened the room can never be removed itself.
        self.conductor.take_if(|conductor| *conductor == id);
        for group in &mut self.groups {
            group.requests.retain(|request| request.by != id);
        }
    }

    fn apply_page(&mut self, part: &PagePart, at_ms: u64) {
        let PagePart { ref id, index, is_answered, .. } = *part;
        let mut content = self.page(id).map_or_default(|page| page.content.clone());
        self.pages.retain(|page| !page.is_replaced_by(part));
        self.hide_page(at_ms);
        content.append(&part.content);
        self.pages.push(SharedPage {
            id: id.clone(),
            index,
            is_answered,
            hidden_ms: None,
            content,
        });
    }

    /// Records that the latest page has left the screen.
    fn hide_page(&mut self, at_ms: u64) {
        if let Some(page) = self.pages.last_mut() {
            page.hidden_ms.get_or_insert(at_ms);
        }
    }

    fn score_seats(&mut self, points: &[(ParticipantId, bool)]) {
        let mut answers = Vec::new();
        for (id, is_correct) in points {
            if let Some(participant) = self.participants.get_mut(id) {
                participant.count(*is_correct, 1);
                answers.push((*id, *is_correct));
            }
        }
        if !answers.is_empty() && self.journal.answer_count < MAX_STORED_ANSWERS {
            self.journal.answer_count += answers.len();
            Arc::make_mut(&mut self.journal.seat_answers).push(answers);
        }
    }
}

/// Returns the moment of a tap, which cannot be later than its entry.
fn moment_of(tapped_ms: Option<u64>, entry: &RoomEntry) -> Moment {
    (tapped_ms.map_or(entry.at_ms, |ms| ms.min(entry.at_ms)), entry.number)
}

/// Returns whether an action counts toward the room's limit. An action that only reports
/// playback progress does not count.
fn counts_toward_limit(action: &RoomAction) -> bool {
    match action {
        RoomAction::Show(shown) => {
            shown.edit.as_ref().is_some_and(|edit| !edit.commands.is_empty())
        }
        _ => true,
    }
}
