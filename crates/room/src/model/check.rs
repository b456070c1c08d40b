//! Who may perform each action, and within which limits.

use std::collections::BTreeSet;

use super::action::{GroupView, RoomAction, RoomSeat};
use super::custom_lesson::{PagePart, SharedPage, SharedText, TextPart};
use super::member::{ParticipantId, check_name};
use super::participant::Participant;
use super::question::{LessonPage, RoomQuestion};
use super::rejection::RoomRejection;
use super::run_text::RunText;
use super::state::{Room, RoomGroup};
use crate::limits::{
    MAX_ACTIONS_PER_PARTICIPANT, MAX_ACTIONS_PER_ROOM, MAX_ANSWER_BYTES, MAX_CHOICES,
    MAX_EXTRA_PRESENTERS, MAX_GROUPS, MAX_ID_BYTES, MAX_PAGES_BYTES, MAX_PARTICIPANTS,
    MAX_QUESTIONS, MAX_SEAT_REQUESTS, MAX_SEAT_REQUESTS_PER_PARTICIPANT, MAX_SOURCE_BYTES,
    MAX_STORED_ANSWERS, RESERVED_ACTIONS_PER_PARTICIPANT,
};

impl Room {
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
            RoomAction::StartPoll(poll) => self.check_question(&poll.question, None),
            RoomAction::Reveal { question, correct, .. } => {
                self.check_question(question, correct.as_ref())
            }
            RoomAction::Conceal { question, .. } => self.check_question(question, None),
            RoomAction::Move(next) => self.journal.check_move(true, next),
            RoomAction::Order(text) | RoomAction::Left(LessonPage { lesson: text, .. })
                if text.len() > MAX_ID_BYTES =>
            {
                Err(RoomRejection::TooLong)
            }
            RoomAction::Lesson(part) => check_part(&self.lesson, part, MAX_SOURCE_BYTES),
            RoomAction::Page(part) => self.check_page(part),
            RoomAction::Screen { .. }
            | RoomAction::Order(_)
            | RoomAction::Left(_)
            | RoomAction::Ranks(_)
            | RoomAction::Conduct
            | RoomAction::Invite(_)
            | RoomAction::Stage(_)
            | RoomAction::Lock(_)
            | RoomAction::Score(_)
            | RoomAction::Answering(_)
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

    /// Checks that the journal has space for a question, and that the question has these correct choices.
    fn check_question(
        &self,
        question: &RoomQuestion,
        correct: Option<&BTreeSet<u8>>,
    ) -> Result<(), RoomRejection> {
        let asked = self.journal.asked(question);
        let poll = asked.map(|asked| &asked.poll).filter(|poll| poll.choices > 0);
        let exists = |correct: &BTreeSet<u8>| {
            poll.map_or(correct.last() < Some(&MAX_CHOICES), |poll| poll.may_reveal(correct))
        };
        if question.is_too_long() {
            Err(RoomRejection::TooLong)
        } else if asked.map_or(self.journal.questions.len(), |asked| asked.shown.len())
            >= MAX_QUESTIONS
        {
            Err(RoomRejection::Full)
        } else {
            correct.is_none_or(exists).ok_or(RoomRejection::NoSuchChoice)
        }
    }

    fn check_page(&self, part: &PagePart) -> Result<(), RoomRejection> {
        let others = self.pages.iter().filter(|page| !page.is_replaced_by(part));
        let size =
            |page: &SharedPage| page.content.total + page.id.lesson.len() + size_of::<SharedPage>();
        let used = others.map(size).sum::<usize>() + part.id.lesson.len();
        let text = self.page(&part.id).map_or_default(|page| page.content.clone());
        check_part(
            &text,
            &part.content,
            MAX_PAGES_BYTES.checked_sub(used).ok_or(RoomRejection::Full)?,
        )
    }

    fn check_show(&self, shown: &GroupView) -> Result<(), RoomRejection> {
        let index = usize::from(shown.group);
        if index > self.groups.len() || index >= MAX_GROUPS {
            return Err(RoomRejection::Full);
        }
        let lesson = shown.lesson.as_ref().map(|lesson| &lesson.name);
        let mut texts = [&shown.pending_question, &shown.checksum].into_iter().chain(lesson);
        let id = shown.lesson.as_ref().and_then(|lesson| lesson.id.as_ref());
        if texts.any(|text| text.len() > MAX_ANSWER_BYTES)
            || id.is_some_and(|id| id.lesson.len() > MAX_ID_BYTES)
        {
            return Err(RoomRejection::TooLong);
        }
        let Some(edit) = &shown.edit else {
            return Ok(());
        };
        let fits = match self.groups.get(index) {
            Some(cluster) => cluster.run.has_space_for(edit),
            None => RunText::default().has_space_for(edit),
        };
        fits.ok_or(RoomRejection::TooLong)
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
            return has_space.ok_or(RoomRejection::Full);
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
            RoomAction::Move(next) => self.journal.check_move(false, next),
            RoomAction::Sit(_) | RoomAction::ReportDivergence => Ok(()),
            RoomAction::Answer { answers, .. } if answers.len() > MAX_ANSWER_BYTES => {
                Err(RoomRejection::TooLong)
            }
            RoomAction::Answer { position, .. } => {
                let cluster = cluster()?;
                let is_pending = cluster.shown.position == *position
                    && !cluster.shown.pending_question.is_empty();
                is_pending.ok_or(RoomRejection::TooLate)
            }
            RoomAction::Deliver { .. } => cluster()?.check_request_limit(id),
            RoomAction::Vote { .. } if self.journal.answer_count >= MAX_STORED_ANSWERS => {
                Err(RoomRejection::Full)
            }
            RoomAction::Vote { question, chosen, .. } => match self.journal.asked(question) {
                Some(asked) if asked.poll.accepts(chosen) => Ok(()),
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
}

impl RoomGroup {
    fn check_request_limit(&self, by: ParticipantId) -> Result<(), RoomRejection> {
        let by_participant = self.requests.iter().filter(|request| request.by == by).count();
        let has_space = self.requests.len() < MAX_SEAT_REQUESTS
            && by_participant < MAX_SEAT_REQUESTS_PER_PARTICIPANT;
        has_space.ok_or(RoomRejection::Full)
    }
}

/// Checks that a part continues a text of at most `space` bytes.
fn check_part(text: &SharedText, part: &TextPart, space: usize) -> Result<(), RoomRejection> {
    match part.total <= space {
        true if text.accepts(part) => Ok(()),
        true => Err(RoomRejection::TooLate),
        false => Err(RoomRejection::Full),
    }
}
