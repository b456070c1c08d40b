//! Decides what a participant may see. Presenter pages see everything, and every entry and snapshot
//! for a participant passes through this file.
//!
//! A participant gets their own votes, answers, score and rank, and nobody else's. They get the names of
//! players only, so that joining costs the same in a class of any size. They never get a lesson's source, or
//! a page or an answer that was shown only before they joined.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::model::action::{Ranks, RoomAction, RoomEntry};
use crate::model::journal::Journal;
use crate::model::member::ParticipantId;
use crate::model::participant::Participant;
use crate::model::state::Room;
use crate::model::votes::AskedQuestion;

/// The participants who get an entry.
#[derive(Clone, Debug)]
pub enum Audience {
    Everyone,
    Only(BTreeSet<ParticipantId>),
}

impl Audience {
    /// Returns the audience of the entry that follows the state `room`.
    pub(crate) fn of(entry: &RoomEntry, room: &Room) -> Self {
        let knowing = |id: Option<ParticipantId>| match id.and_then(|id| room.participants.get(&id))
        {
            Some(participant) if !participant.is_player => Self::Only(id.into_iter().collect()),
            _ => Self::Everyone,
        };
        match &entry.action {
            RoomAction::Join { .. }
            | RoomAction::ReportDivergence
            | RoomAction::Vote { .. }
            | RoomAction::Answer { .. } => Self::Only(entry.by.into_iter().collect()),
            RoomAction::Score(points) => Self::Only(points.iter().map(|(id, _)| *id).collect()),
            RoomAction::Rename { .. } | RoomAction::Leave => knowing(entry.by),
            RoomAction::Remove(id) => knowing(Some(*id)),
            RoomAction::Order(_) | RoomAction::Left(_) | RoomAction::Lesson(_) => {
                Self::Only(BTreeSet::new())
            }
            RoomAction::JoinAsPresenter
            | RoomAction::Sit(_)
            | RoomAction::Deliver { .. }
            | RoomAction::Conduct
            | RoomAction::Invite(_)
            | RoomAction::Show(_)
            | RoomAction::Stage(_)
            | RoomAction::Lock(_)
            | RoomAction::Seat(_)
            | RoomAction::Answering(_)
            | RoomAction::StartPoll(_)
            | RoomAction::Reveal { .. }
            | RoomAction::Conceal { .. }
            | RoomAction::DismissPoll
            | RoomAction::End
            | RoomAction::Move(_)
            | RoomAction::Screen { .. }
            | RoomAction::Ranks(_)
            | RoomAction::Page(_) => Self::Everyone,
        }
    }

    pub(crate) fn includes(&self, participant: ParticipantId) -> bool {
        match self {
            Self::Everyone => true,
            Self::Only(participants) => participants.contains(&participant),
        }
    }
}

/// Returns whether the participants who get an entry get it in different forms.
pub fn is_personal(entry: &RoomEntry) -> bool {
    matches!(
        entry.action,
        RoomAction::Score(_)
            | RoomAction::Ranks(_)
            | RoomAction::Reveal { concealed_ms: Some(_), .. }
    )
}

/// Returns the items of a list that concern one participant.
fn own<T: Copy>(items: &[(ParticipantId, T)], viewer: ParticipantId) -> Vec<(ParticipantId, T)> {
    items.iter().filter(|(id, _)| *id == viewer).copied().collect()
}

fn own_rank(ranks: &Ranks, viewer: ParticipantId) -> Ranks {
    Ranks { count: ranks.count, ranks: own(&ranks.ranks, viewer) }
}

impl Room {
    /// Returns an entry as a participant in its [`Audience`] may see it.
    pub(crate) fn entry_seen_by(&self, entry: &RoomEntry, viewer: ParticipantId) -> RoomEntry {
        let action = match &entry.action {
            RoomAction::Score(points) => RoomAction::Score(own(points, viewer)),
            RoomAction::Ranks(ranks) => RoomAction::Ranks(own_rank(ranks, viewer)),
            &RoomAction::Reveal {
                ref question,
                tapped_ms,
                concealed_ms: concealed_ms @ Some(_),
                ..
            } if !self
                .journal
                .asked(question)
                .is_some_and(|asked| self.has_seen_answer(asked, viewer)) =>
            {
                RoomAction::Reveal {
                    question: question.clone(),
                    correct: None,
                    tapped_ms,
                    concealed_ms,
                }
            }
            action => action.clone(),
        };
        let name = |id| Some((id, self.participants.get(&id)?.name.clone()));
        let names = action.players(entry.by).into_iter().filter_map(name).collect();
        RoomEntry { action, names, ..*entry }
    }

    /// Returns the room as a participant may see it.
    #[must_use]
    pub fn seen_by(&self, viewer: ParticipantId) -> Self {
        let participant = |(id, all): (&ParticipantId, &Participant)| {
            let public = || Participant {
                name: all.name.clone(),
                seat: all.seat,
                is_player: true,
                ..Participant::default()
            };
            Some((*id, if *id == viewer { all.clone() } else { all.is_player.then(public)? }))
        };
        let mut groups = self.groups.clone();
        for group in &mut groups {
            group.requests.retain(|request| {
                request.by == viewer || matches!(request.action, RoomAction::Deliver { .. })
            });
        }
        let joined_ms =
            self.participants.get(&viewer).map_or(u64::MAX, |participant| participant.joined_ms);
        let pages =
            self.pages.iter().filter(|page| page.hidden_ms.is_none_or(|ms| ms >= joined_ms));
        Self {
            // The count of actions would show how many have voted.
            action_count: 0,
            joined_count: 0,
            participants: self.participants.iter().filter_map(participant).collect(),
            presenters: self.presenters.clone(),
            answering: self.answering.clone(),
            groups,
            poll: self.poll.clone(),
            journal: self.journal_seen_by(viewer),
            order: None,
            left: None,
            ranks: own_rank(&self.ranks, viewer),
            lesson: Default::default(),
            pages: pages.cloned().collect(),
            ..*self
        }
    }

    fn journal_seen_by(&self, viewer: ParticipantId) -> Journal {
        let question = |asked: &Arc<AskedQuestion>| {
            let votes = asked.votes.get(&viewer).map(|votes| (viewer, votes.clone()));
            let correct = asked.correct.clone().filter(|_| self.has_seen_answer(asked, viewer));
            let (poll, shown) = (asked.poll.clone(), asked.shown.clone());
            Arc::new(AskedQuestion { poll, correct, shown, votes: votes.into_iter().collect() })
        };
        let answers = self.journal.seat_answers.iter().map(|answers| own(answers, viewer));
        Journal {
            moves: self.journal.moves.clone(),
            questions: self.journal.questions.iter().map(question).collect(),
            seat_answers: Arc::new(answers.filter(|answers| !answers.is_empty()).collect()),
            answer_count: 0,
        }
    }
}
