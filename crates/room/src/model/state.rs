//! The room state machine, which the host and every page compute from the log.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::action::{
    Answering, GroupView, ParticipantId, Poll, RoomAction, RoomEntry, RoomQuestion, RoomSeat,
};
use super::name::check_name;
use super::rejection::RoomRejection;
use super::run_text::RunText;
use crate::limits::{
    MAX_ACTIONS_PER_PARTICIPANT, MAX_ACTIONS_PER_ROOM, MAX_ANSWER_BYTES, MAX_CHOICES,
    MAX_EXTRA_PRESENTERS, MAX_GROUPS, MAX_PARTICIPANTS, MAX_POST_BYTES, MAX_PRESENTER_POST_BYTES,
    MAX_SEAT_REQUESTS, MAX_SEAT_REQUESTS_PER_PARTICIPANT, MAX_SEATS,
    RESERVED_ACTIONS_PER_PARTICIPANT,
};

/// The state of a room after applying its log up to some entry.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Room {
    /// The number of the last entry.
    pub number: u64,
    /// The number of entries that count toward [`MAX_ACTIONS_PER_ROOM`].
    #[serde(rename = "acts")]
    pub action_count: u64,
    /// Whether new participants are rejected.
    pub locked: bool,
    /// Whether the room has ended.
    #[serde(rename = "over")]
    pub has_ended: bool,
    /// The current participants.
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
    /// The index of the cluster that the presenter's screen shows.
    #[serde(default)]
    pub stage: u8,
    /// The rules for how seated participants answer.
    pub answering: Answering,
    /// The room's clusters.
    #[serde(rename = "tables")]
    pub groups: Vec<RoomGroup>,
    /// The current poll, if any.
    pub poll: Option<Poll>,
    /// Each participant's choices in the poll.
    pub votes: BTreeMap<ParticipantId, BTreeSet<u8>>,
    /// Whether the poll's results are shown.
    pub revealed: bool,
    /// The correct choices, once revealed.
    #[serde(rename = "right")]
    pub correct: Option<BTreeSet<u8>>,
}

/// A participant in a room.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Participant {
    /// The display name, which may be empty.
    pub name: String,
    /// The participant's seat, if any.
    pub seat: Option<RoomSeat>,
    /// The number of correct answers, whether given in a poll or on behalf of a server.
    #[serde(rename = "right")]
    pub correct: u32,
    /// The number of scored answers.
    pub answered: u32,
    /// The number of actions by this participant, including joining.
    #[serde(rename = "acts", default)]
    pub action_count: u64,
    /// Whether this participant's simulation has ever diverged from the conductor's.
    #[serde(rename = "has_differed", default)]
    pub has_diverged: bool,
}

/// One cluster in a room.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoomGroup {
    /// The cluster's run.
    pub run: RunText,
    /// The state that the conductor last published. Its `edit` is always `None`, because edits are
    /// applied to `run`.
    pub shown: GroupView,
    /// The number of the last log entry that updated this cluster.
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

    /// Returns the seat of every participant in a cluster. A shared seat appears once per player.
    pub fn seats_at(&self, cluster: u8) -> impl Iterator<Item = RoomSeat> {
        let seats = self.participants.values().filter_map(|participant| participant.seat);
        seats.filter(move |seat| seat.group == cluster)
    }

    /// Returns whether a participant may take a seat. The seat must be free, and a participant who
    /// already has a seat may move only if someone else stays in the old seat. The cluster must
    /// also have at least one player already. Only the presenter may seat the first player, because
    /// a cluster with players pauses to wait for their answers.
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

    /// Returns the number of the current exam question, if the poll is about one.
    #[must_use]
    pub fn exam_number(&self) -> Option<u64> {
        match self.poll.as_ref()?.question {
            RoomQuestion::Exam(number) => Some(number),
            RoomQuestion::Page { .. } => None,
        }
    }

    /// Returns the number of correct votes, once the answer is revealed.
    #[must_use]
    pub fn correct_votes(&self) -> Option<usize> {
        self.correct.as_ref()?;
        Some(self.votes.values().filter(|chosen| self.is_correct(chosen) == Some(true)).count())
    }

    /// Returns whether a vote in the poll is correct, once the answer is revealed.
    #[must_use]
    pub fn is_correct(&self, chosen: &BTreeSet<u8>) -> Option<bool> {
        Some(self.poll.as_ref()?.is_correct(chosen, self.correct.as_ref()?))
    }

    /// Returns whether `member` is a presenter page.
    pub(crate) fn is_presenter(&self, member: Option<ParticipantId>) -> bool {
        member.is_none_or(|id| self.presenters.contains(&id))
    }

    /// Returns whether this member is still in the room.
    pub(crate) fn has_member(&self, member: Option<ParticipantId>) -> bool {
        self.is_presenter(member) || member.is_some_and(|id| self.participants.contains_key(&id))
    }

    /// Checks that a member may perform an action now. [`Room::apply`] assumes that this check has
    /// passed.
    ///
    /// # Errors
    /// Returns the reason for rejecting the action.
    pub fn check(
        &self,
        by: Option<ParticipantId>,
        action: &RoomAction,
    ) -> Result<(), RoomRejection> {
        if self.has_ended {
            return Err(RoomRejection::Ended);
        }
        // The action limit does not apply to the presenter, who must be able to run and end the
        // room.
        let is_presenter = self.is_presenter(by);
        let participant = by.and_then(|id| self.participants.get(&id));
        let is_reserved = participant.is_some_and(|participant| {
            participant.action_count < RESERVED_ACTIONS_PER_PARTICIPANT
                || *action == RoomAction::Leave
        });
        if !is_presenter && !is_reserved && self.action_count >= MAX_ACTIONS_PER_ROOM {
            return Err(RoomRejection::Full);
        }
        match by {
            Some(id) if !is_presenter => self.check_participant(id, action),
            _ if action.requires_conductor() && by != self.conductor => {
                Err(RoomRejection::NotConducting)
            }
            _ => self.check_presenter(action),
        }
    }

    fn check_presenter(&self, action: &RoomAction) -> Result<(), RoomRejection> {
        match action {
            RoomAction::Show(shown) => self.check_show(shown),
            RoomAction::Stage(cluster) if usize::from(*cluster) >= MAX_GROUPS => {
                Err(RoomRejection::Full)
            }
            RoomAction::Remove(id) if self.has_member(Some(*id)) => Ok(()),
            RoomAction::Remove(_) => Err(RoomRejection::NoSuchMember),
            // The list may include participants who have left. We accept it anyway, so that the
            // others still get their seats.
            RoomAction::Seat(seats) => seats.iter().try_for_each(|(_, seat)| {
                let exists = |seat: &RoomSeat| usize::from(seat.group) < MAX_GROUPS;
                if seat.as_ref().is_none_or(exists) { Ok(()) } else { Err(RoomRejection::Full) }
            }),
            RoomAction::StartPoll(poll) if poll.choices > MAX_CHOICES => Err(RoomRejection::Full),
            RoomAction::StartPoll(Poll { question: RoomQuestion::Page { lesson, .. }, .. })
                if lesson.len() > MAX_ANSWER_BYTES =>
            {
                Err(RoomRejection::TooLong)
            }
            RoomAction::Reveal { .. } if self.revealed => Err(RoomRejection::Revealed),
            RoomAction::Reveal { correct } => match &self.poll {
                Some(poll) if correct.as_ref().is_none_or(|correct| poll.may_reveal(correct)) => {
                    Ok(())
                }
                _ => Err(RoomRejection::NoSuchChoice),
            },
            RoomAction::Post(text) if text.len() > MAX_PRESENTER_POST_BYTES => {
                Err(RoomRejection::TooLong)
            }
            RoomAction::Post(_)
            | RoomAction::Conduct
            | RoomAction::Invite(_)
            | RoomAction::Stage(_)
            | RoomAction::Lock(_)
            | RoomAction::Score(_)
            | RoomAction::Answering(_)
            | RoomAction::StartPoll(_)
            | RoomAction::DismissPoll
            | RoomAction::End => Ok(()),
            RoomAction::Join { .. }
            | RoomAction::JoinAsPresenter
            | RoomAction::Rename { .. }
            | RoomAction::Leave
            | RoomAction::Sit(_)
            | RoomAction::ReportDivergence
            | RoomAction::Answer { .. }
            | RoomAction::Deliver { .. }
            | RoomAction::Vote { .. } => Err(RoomRejection::OnlyParticipant),
        }
    }

    fn check_show(&self, shown: &GroupView) -> Result<(), RoomRejection> {
        let index = usize::from(shown.group);
        if index > self.groups.len() || index >= MAX_GROUPS {
            return Err(RoomRejection::Full);
        }
        let lesson = shown.lesson.as_ref().map(|lesson| &lesson.name);
        let mut texts = [&shown.pending_question, &shown.checksum].into_iter().chain(lesson);
        if texts.any(|text| text.len() > MAX_ANSWER_BYTES) {
            return Err(RoomRejection::TooLong);
        }
        let Some(edit) = &shown.edit else {
            return Ok(());
        };
        let fits = match self.groups.get(index) {
            Some(cluster) => cluster.run.has_space_for(edit),
            None => RunText::default().has_space_for(edit),
        };
        if fits { Ok(()) } else { Err(RoomRejection::TooLong) }
    }

    fn check_participant(
        &self,
        id: ParticipantId,
        action: &RoomAction,
    ) -> Result<(), RoomRejection> {
        if let RoomAction::Join { name } = action {
            return self.check_newcomer(name);
        }
        if *action == RoomAction::JoinAsPresenter {
            let has_space = self.presenters.len() < MAX_EXTRA_PRESENTERS;
            return if has_space { Ok(()) } else { Err(RoomRejection::Full) };
        }
        let participant = self.participant(id)?;
        let cluster = || {
            let seat = participant.seat.ok_or(RoomRejection::NoSeat)?;
            self.groups.get(usize::from(seat.group)).ok_or(RoomRejection::TooLate)
        };
        match action {
            RoomAction::Leave => Ok(()),
            _ if participant.action_count >= MAX_ACTIONS_PER_PARTICIPANT => {
                Err(RoomRejection::QuotaExceeded)
            }
            RoomAction::Rename { .. } if self.locked => Err(RoomRejection::Locked),
            RoomAction::Rename { name } => check_name(name),
            RoomAction::Sit(seat) if !self.can_take(id, *seat) => Err(RoomRejection::SeatTaken),
            RoomAction::Post(text) if text.len() > MAX_POST_BYTES => Err(RoomRejection::TooLong),
            RoomAction::Sit(_) | RoomAction::ReportDivergence | RoomAction::Post(_) => Ok(()),
            RoomAction::Answer { answers, .. } if answers.len() > MAX_ANSWER_BYTES => {
                Err(RoomRejection::TooLong)
            }
            RoomAction::Answer { position, .. } => {
                let cluster = cluster()?;
                let is_pending = cluster.shown.position == *position
                    && !cluster.shown.pending_question.is_empty();
                if is_pending { Ok(()) } else { Err(RoomRejection::TooLate) }
            }
            RoomAction::Deliver { .. } => cluster()?.check_request_limit(id),
            RoomAction::Vote { .. } if self.revealed => Err(RoomRejection::Revealed),
            RoomAction::Vote { question, chosen } => match &self.poll {
                Some(poll) if poll.question != *question => Err(RoomRejection::TooLate),
                Some(poll) if poll.accepts(chosen) => Ok(()),
                Some(_) => Err(RoomRejection::NoSuchChoice),
                None => Err(RoomRejection::TooLate),
            },
            _ => Err(RoomRejection::OnlyPresenter),
        }
    }

    fn check_newcomer(&self, name: &str) -> Result<(), RoomRejection> {
        if self.locked {
            return Err(RoomRejection::Locked);
        }
        if self.participants.len() >= MAX_PARTICIPANTS {
            return Err(RoomRejection::Full);
        }
        check_name(name)
    }

    fn participant(&self, id: ParticipantId) -> Result<&Participant, RoomRejection> {
        self.participants.get(&id).ok_or(RoomRejection::NoSuchMember)
    }

    /// Applies the next entry of the log.
    pub fn apply(&mut self, entry: &RoomEntry) {
        self.number = entry.number;
        self.action_count += u64::from(counts_toward_limit(&entry.action));
        match entry.by {
            Some(id) if !self.is_presenter(entry.by) => {
                self.apply_participant(entry.number, id, &entry.action);
            }
            _ if entry.action == RoomAction::Conduct => self.conductor = entry.by,
            _ => self.apply_presenter(entry.number, &entry.action),
        }
    }

    fn apply_presenter(&mut self, number: u64, action: &RoomAction) {
        match action {
            RoomAction::Show(shown) => self.apply_show(number, shown),
            RoomAction::Stage(cluster) => self.stage = *cluster,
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
            RoomAction::Score(points) => {
                for (id, is_correct) in points {
                    self.score(*id, *is_correct);
                }
            }
            RoomAction::StartPoll(poll) => self.set_poll(Some(poll.clone())),
            RoomAction::Reveal { correct } => self.reveal(correct.as_ref()),
            RoomAction::DismissPoll => self.set_poll(None),
            RoomAction::End => self.has_ended = true,
            _ => {}
        }
    }

    fn apply_participant(&mut self, number: u64, id: ParticipantId, action: &RoomAction) {
        if let Some(participant) = self.participants.get_mut(&id) {
            participant.apply(action);
        }
        match action {
            RoomAction::Join { name } => {
                self.joined_count = id.0;
                self.participants.insert(
                    id,
                    Participant { name: name.clone(), action_count: 1, ..Default::default() },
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
                    && let Some(cluster) = self.groups.get_mut(usize::from(seat.group))
                {
                    // A new answer replaces the participant's previous one.
                    let is_answer =
                        |action: &RoomAction| matches!(action, RoomAction::Answer { .. });
                    cluster.requests.retain(|request| {
                        request.by != id || !is_answer(&request.action) || !is_answer(action)
                    });
                    cluster.requests.push(SeatRequest {
                        number,
                        by: id,
                        seat,
                        action: action.clone(),
                    });
                }
            }
            RoomAction::Vote { chosen, .. } => {
                self.votes.insert(id, chosen.clone());
            }
            _ => {}
        }
    }

    fn apply_show(&mut self, number: u64, shown: &GroupView) {
        let index = usize::from(shown.group);
        if index == self.groups.len() {
            self.groups.push(RoomGroup::default());
        }
        let Some(cluster) = self.groups.get_mut(index) else {
            return;
        };
        cluster.number = number;
        if let Some(edit) = &shown.edit {
            cluster.run.edit(edit);
        }
        cluster.shown = GroupView { edit: None, ..shown.clone() };
        cluster.requests.retain(|request| request.number > shown.processed_through);
    }

    fn remove_member(&mut self, id: ParticipantId) {
        let actions = self.participants.remove(&id).map_or(0, |removed| removed.action_count);
        self.action_count = self.action_count.saturating_sub(actions);
        self.votes.remove(&id);
        self.presenters.remove(&id);
        // If the conductor is removed, the page that opened the room takes over. The page that
        // opened the room can never be removed itself.
        self.conductor.take_if(|conductor| *conductor == id);
        for cluster in &mut self.groups {
            cluster.requests.retain(|request| request.by != id);
        }
    }

    fn set_poll(&mut self, poll: Option<Poll>) {
        self.poll = poll;
        self.votes.clear();
        (self.revealed, self.correct) = (false, None);
    }

    fn reveal(&mut self, correct: Option<&BTreeSet<u8>>) {
        (self.revealed, self.correct) = (true, correct.cloned());
        for (id, chosen) in self.votes.clone() {
            self.is_correct(&chosen).into_iter().for_each(|is_correct| self.score(id, is_correct));
        }
    }

    fn score(&mut self, id: ParticipantId, is_correct: bool) {
        if let Some(participant) = self.participants.get_mut(&id) {
            participant.answered += 1;
            participant.correct += u32::from(is_correct);
        }
    }
}

impl Participant {
    /// Applies one of the participant's own actions.
    fn apply(&mut self, action: &RoomAction) {
        self.action_count += 1;
        match action {
            RoomAction::Rename { name } => self.name.clone_from(name),
            RoomAction::Sit(seat) => self.seat = Some(*seat),
            RoomAction::ReportDivergence => self.has_diverged = true,
            _ => {}
        }
    }
}

impl RoomGroup {
    fn check_request_limit(&self, by: ParticipantId) -> Result<(), RoomRejection> {
        let by_participant = self.requests.iter().filter(|request| request.by == by).count();
        let has_space = self.requests.len() < MAX_SEAT_REQUESTS
            && by_participant < MAX_SEAT_REQUESTS_PER_PARTICIPANT;
        if has_space { Ok(()) } else { Err(RoomRejection::Full) }
    }
}

/// Returns whether an action counts toward [`MAX_ACTIONS_PER_ROOM`]. An action that only reports
/// playback progress does not count.
fn counts_toward_limit(action: &RoomAction) -> bool {
    match action {
        RoomAction::Show(shown) => {
            shown.edit.as_ref().is_some_and(|edit| !edit.commands.is_empty())
        }
        _ => true,
    }
}
