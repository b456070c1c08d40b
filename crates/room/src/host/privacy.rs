//! Decides what a participant may see. Presenter pages see everything, and every entry and snapshot
//! for a participant passes through this file.
//!
//! A participant gets their own votes, answers, score and rank, and nobody else's. They get a
//! custom lesson only as a [`Handout`]. Everything else is shared, including the moves of a game,
//! which every phone replays.
//!
//! A post is replaced rather than left out, so that it has the same index in every journal.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lesson::FROM_A_FILE;

use super::handout::Handout;
use crate::model::action::{ParticipantId, RoomAction, RoomEntry, RoomQuestion};
use crate::model::cue::{Cue, LessonPart, Ranks};
use crate::model::journal::{Journal, ScoredQuestion, UnscoredQuestion};
use crate::model::post::Post;
use crate::model::state::Room;

/// The participants who get an entry.
pub enum Audience {
    Everyone,
    Only(BTreeSet<ParticipantId>),
}

impl Audience {
    pub(crate) fn of(entry: &RoomEntry) -> Self {
        match &entry.action {
            RoomAction::Vote { .. } | RoomAction::Answer { .. } => {
                Self::Only(entry.by.into_iter().collect())
            }
            RoomAction::Score(points) => Self::Only(points.iter().map(|(id, _)| *id).collect()),
            RoomAction::Join { .. }
            | RoomAction::JoinAsPresenter
            | RoomAction::Rename { .. }
            | RoomAction::Leave
            | RoomAction::Sit(_)
            | RoomAction::ReportDivergence
            | RoomAction::Deliver { .. }
            | RoomAction::Conduct
            | RoomAction::Invite(_)
            | RoomAction::Show(_)
            | RoomAction::Stage(_)
            | RoomAction::Lock(_)
            | RoomAction::Remove(_)
            | RoomAction::Seat(_)
            | RoomAction::Answering(_)
            | RoomAction::StartPoll(_)
            | RoomAction::Reveal { .. }
            | RoomAction::DismissPoll
            | RoomAction::End
            | RoomAction::Post(_) => Self::Everyone,
        }
    }

    pub(crate) fn includes(&self, participant: ParticipantId) -> bool {
        match self {
            Self::Everyone => true,
            Self::Only(participants) => participants.contains(&participant),
        }
    }
}

impl Room {
    /// Returns the room as a participant may see it.
    #[must_use]
    pub fn seen_by(&self, viewer: ParticipantId) -> Self {
        let mut room = self.clone();
        room.votes.retain(|id, _| *id == viewer);
        // The counts of actions would show who has voted.
        room.action_count = 0;
        for (_, other) in room.participants.iter_mut().filter(|(id, _)| **id != viewer) {
            (other.correct, other.answered, other.action_count) = (0, 0, 0);
        }
        for group in &mut room.groups {
            group.requests.retain(|request| {
                request.by == viewer || matches!(request.action, RoomAction::Deliver { .. })
            });
        }
        room
    }
}

/// The posts that participants do not get as they are. It is computed from the journal.
#[derive(Clone, Debug, Default)]
pub struct Privacy {
    /// The versions of the custom lesson, oldest first.
    lessons: Vec<LessonVersion>,
    /// The keys are the posts' indexes in the journal.
    posts: BTreeMap<usize, PrivatePost>,
}

#[derive(Clone, Debug)]
enum PrivatePost {
    /// A part of the lesson with this index in `lessons`, or the disclosure of one of its pages.
    Lesson(usize),
    Ranks {
        count: usize,
        ranks: BTreeMap<ParticipantId, usize>,
    },
}

#[derive(Clone, Debug, Default)]
struct LessonVersion {
    version: usize,
    /// The parts that have arrived.
    source: String,
    /// The participants' copy, if the lesson is complete and valid.
    handout: Option<Handout>,
    disclosed: BTreeSet<usize>,
    /// The index of the latest post about this version. Only that one carries the handout.
    last_post: usize,
}

impl Privacy {
    /// Reads a stored journal.
    pub(crate) fn new(journal: &Journal) -> Self {
        let mut privacy = Self::default();
        journal.cues().for_each(|(post, cue)| privacy.record(post, cue));
        // An earlier release did not record disclosures.
        for scored in journal.scored() {
            let mut lessons = privacy.lessons.iter_mut();
            let lesson = lessons.find(|lesson| Some(lesson.version) == scored.lesson_version);
            if let Some(lesson) = lesson {
                lesson.disclosed.extend(scored.question.as_ref().and_then(custom_page));
            }
        }
        privacy
    }

    /// Records the cue in the post with this index.
    pub(crate) fn record(&mut self, post: usize, cue: Cue) {
        let private = match cue {
            Cue::KeepVotes => return,
            Cue::Ranks(Ranks { count, ranks }) => {
                PrivatePost::Ranks { count, ranks: ranks.into_iter().collect() }
            }
            Cue::Lesson(part) => {
                if let Some(version) = part.begun_version(post) {
                    self.lessons.push(LessonVersion { version, ..LessonVersion::default() });
                }
                self.update_lesson(post, |lesson| lesson.append(&part))
            }
            Cue::Disclose(page) => self.update_lesson(post, |lesson| {
                lesson.disclosed.insert(page);
            }),
        };
        self.posts.insert(post, private);
    }

    fn update_lesson(
        &mut self,
        post: usize,
        change: impl FnOnce(&mut LessonVersion),
    ) -> PrivatePost {
        // Even a part that belongs to no lesson stays private.
        if self.lessons.is_empty() {
            self.lessons.push(LessonVersion::default());
        }
        let latest = self.lessons.len() - 1;
        change(&mut self.lessons[latest]);
        self.lessons[latest].last_post = post;
        PrivatePost::Lesson(latest)
    }

    /// Returns the post to log after an action that shows an answer in the custom lesson for the
    /// first time. `room` is the state before that action.
    pub(crate) fn disclosure(&self, room: &Room, action: &RoomAction) -> Option<RoomAction> {
        let lesson = self.lessons.last()?;
        let handout = lesson.handout.as_ref()?;
        let page = match action {
            RoomAction::Reveal { .. } => custom_page(&room.poll.as_ref()?.question)?,
            RoomAction::Show(view) if view.group == room.stage => {
                let shown = view.lesson.as_ref().filter(|shown| handout.is_answer_shown(shown))?;
                custom_page(&shown.question())?
            }
            _ => return None,
        };
        let is_new = handout.withholds(page) && !lesson.disclosed.contains(&page);
        is_new.then(|| RoomAction::Post(Cue::Disclose(page).into_post()))
    }

    /// Returns whether those who get an entry get it in different forms. `post` is the entry's
    /// index in the journal, if it is a post.
    pub(crate) fn is_personal(&self, entry: &RoomEntry, post: Option<usize>) -> bool {
        let private = post.and_then(|post| self.posts.get(&post));
        matches!(entry.action, RoomAction::Score(_))
            || matches!(private, Some(PrivatePost::Ranks { .. }))
    }

    /// Returns an entry as a participant in its [`Audience`] may see it.
    pub(crate) fn entry(
        &self,
        entry: &RoomEntry,
        post: Option<usize>,
        viewer: ParticipantId,
    ) -> RoomEntry {
        let action = match (&entry.action, post.and_then(|post| self.post(post, viewer))) {
            (_, Some(text)) => RoomAction::Post(text),
            (RoomAction::Score(points), _) => {
                RoomAction::Score(points.iter().filter(|(id, _)| *id == viewer).copied().collect())
            }
            (action, None) => action.clone(),
        };
        RoomEntry { action, ..*entry }
    }

    /// Returns the text that replaces a post for a participant, or `None` if the post is shared.
    fn post(&self, post: usize, viewer: ParticipantId) -> Option<String> {
        let cue = match self.posts.get(&post)? {
            PrivatePost::Lesson(nth) => {
                let lesson = &self.lessons[*nth];
                let handout = lesson.handout.as_ref().filter(|_| lesson.last_post == post);
                let text = handout.map(|handout| handout.text(&lesson.disclosed));
                let (text, version) = (text.unwrap_or_default(), Some(lesson.version));
                Cue::Lesson(LessonPart { offset: 0, total: text.len(), text, version })
            }
            PrivatePost::Ranks { count, ranks } => {
                let own = ranks.get(&viewer).map(|rank| (viewer, *rank));
                Cue::Ranks(Ranks { count: *count, ranks: own.into_iter().collect() })
            }
        };
        Some(cue.into_post())
    }

    /// Returns the journal as a participant may see it.
    pub(crate) fn journal(&self, journal: &Journal, viewer: ParticipantId) -> Journal {
        let posts = journal.posts().iter().enumerate().map(|(nth, post)| {
            self.post(nth, viewer).map_or_else(|| post.clone(), |text| Post { by: None, text })
        });
        let posts: Vec<Post> = posts.collect();
        let scored = journal.scored().iter().filter_map(|scored| {
            let own = scored.answers.iter().find(|(id, ..)| *id == viewer)?;
            let (question, correct) = (scored.question.clone(), scored.correct.clone());
            Some(ScoredQuestion { question, correct, answers: vec![own.clone()], ..*scored })
        });
        let unscored = journal.unscored.iter().filter_map(|unscored| {
            let votes = [(viewer, unscored.votes.get(&viewer)?.clone())].into();
            Some(UnscoredQuestion { question: unscored.question.clone(), votes, ..*unscored })
        });
        Journal {
            bytes: posts.iter().map(Post::bytes).sum(),
            posts: Arc::new(posts),
            scored: Arc::new(scored.collect()),
            unscored: Arc::new(unscored.collect()),
            lesson_version: journal.lesson_version,
            is_partial: true,
        }
    }
}

impl LessonVersion {
    /// Adds a part. A part that is out of order discards the lesson.
    fn append(&mut self, part: &LessonPart) {
        if part.offset == self.source.len() {
            self.source.push_str(&part.text);
        } else {
            self.source.clear();
        }
        let is_complete = self.source.len() == part.total;
        self.handout = is_complete.then(|| Handout::new(&self.source)).flatten();
    }
}

/// Returns the page of the custom lesson whose own question this is.
fn custom_page(question: &RoomQuestion) -> Option<usize> {
    match question {
        RoomQuestion::Page { lesson, page } if lesson == FROM_A_FILE => Some(*page),
        _ => None,
    }
}
