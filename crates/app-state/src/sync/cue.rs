//! Cues: the parts of a workshop's state that a room stores as posts in its journal.
//!
//! Only a presenter can post a cue. Older clients ignore cues, because they are not game moves.

use std::rc::Rc;

use lesson::Catalog;
use room::{Journal, LessonPart, Ranks, RoomAction};
use serde::{Deserialize, Serialize};

use super::lesson_source::LessonSource;
use crate::lesson::Reading;
use crate::room::LeftPage;

/// A change to the workshop's state.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Cue {
    /// Selects the screen that is shown until the next game starts. `rounds` is the number of games
    /// that have been started so far.
    Show { screen: Screen, rounds: usize },
    /// Selects the order of the lessons, written as a URL query such as `track=workshop`.
    Order(String),
    /// Carries a part of a custom lesson.
    Lesson(LessonPart),
    /// Makes the host return a question's votes whenever the question is asked again.
    KeepVotes,
    /// Records where the presenter left the plan, because a room publishes only an open lesson.
    Left { lesson: String, page: usize },
    /// Gives each participant their rank.
    Ranks(Ranks),
}

/// What a room shows when it has neither a game nor a poll.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Screen {
    #[default]
    Stage,
    Discussion,
    Summary,
}

#[derive(Serialize, Deserialize)]
struct CuePost {
    cue: Cue,
}

impl From<Cue> for RoomAction {
    fn from(cue: Cue) -> Self {
        // Serialization fails only for maps with non-string keys, and a cue has none.
        Self::Post(serde_json::to_string(&CuePost { cue }).unwrap_or_default())
    }
}

/// The state that results from a room's cues.
#[derive(Default)]
pub(super) struct Cues {
    /// The number of posts read so far.
    applied: usize,
    screen: (Screen, usize),
    pub(super) order: Option<Rc<str>>,
    pub(super) lesson: LessonSource,
    pub(super) keeps_votes: bool,
    pub(super) ranks: Ranks,
    /// The lesson's ID and the page of the latest [`Cue::Left`].
    left: Option<(String, usize)>,
}

impl Cues {
    /// Applies the journal's new cues.
    pub(super) fn catch_up(&mut self, journal: &Journal) {
        let new = journal.posts().iter().enumerate().skip(self.applied);
        for (nth, post) in new.filter(|(_, post)| post.by.is_none()) {
            let Ok(CuePost { cue }) = serde_json::from_str(&post.text) else { continue };
            match cue {
                Cue::Show { screen, rounds } => self.screen = (screen, rounds),
                Cue::Order(order) => self.order = Some(order.into()),
                Cue::Lesson(part) => self.lesson.append(nth, &part),
                Cue::Ranks(ranks) => self.ranks = ranks,
                Cue::KeepVotes => self.keeps_votes = true,
                Cue::Left { lesson, page } => self.left = Some((lesson, page)),
            }
        }
        self.applied = journal.posts().len();
    }

    /// Returns the cue that records the page of a closed lesson, unless the room has it already.
    pub(super) fn cue_for_leaving(&self, reading: &Reading) -> Option<Cue> {
        let (lesson, page) = (&reading.lesson().slug, reading.page());
        let is_known = self.left.as_ref().is_some_and(|left| (&left.0, left.1) == (lesson, page));
        (reading.is_closed() && !is_known).then(|| Cue::Left { lesson: lesson.clone(), page })
    }

    /// Returns the page at which the presenter last left the plan, if the catalog has its lesson.
    pub(super) fn left_page(&self, catalog: &Catalog) -> Option<LeftPage> {
        let (slug, page) = self.left.as_ref()?;
        let lesson = catalog.lessons().iter().position(|lesson| lesson.slug == *slug)?;
        Some(LeftPage { lesson, page: *page })
    }

    /// Returns whether the presenter has chosen an order of lessons, or has left one to return to.
    pub(super) fn has_plan(&self) -> bool {
        self.left.is_some() || self.order.as_ref().is_some_and(|order| !order.is_empty())
    }

    /// Returns the screen of a room in which this many games have been started.
    pub(super) fn screen(&self, rounds: usize) -> Screen {
        if self.screen.1 == rounds { self.screen.0 } else { Screen::Stage }
    }
}
