//! The actions that make up a room's log.

use std::collections::BTreeSet;

use lesson::FROM_A_FILE;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::run_text::RunEdit;
use super::token::RoomToken;

/// The id of a participant or an additional presenter page, assigned in order of arrival.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ParticipantId(pub u32);

/// A seat, which identifies the cluster and the server that a participant controls.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoomSeat {
    /// The index of the cluster, from 0.
    #[serde(rename = "table")]
    pub group: u8,
    /// The server's number, such as 3 for S3.
    pub server: u8,
}

/// An entry of the room's log: an accepted action and its position.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoomEntry {
    /// The position in the log. Entries are numbered consecutively, starting at 1. A participant
    /// gets only some of them.
    pub number: u64,
    /// Milliseconds since the room was opened.
    pub at_ms: u64,
    /// The action's author, or `None` for the page that opened the room.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<ParticipantId>,
    /// The accepted action.
    #[serde(rename = "act")]
    pub action: RoomAction,
}

/// An action in a room.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
// With `remote`, the derives generate inherent functions, which the trait impls below wrap.
#[serde(remote = "Self", rename_all = "kebab-case", deny_unknown_fields)]
pub enum RoomAction {
    /// A participant joined. Only the host can create this action.
    #[serde(rename = "come")]
    Join {
        /// The display name, which may be empty.
        name: String,
    },
    /// Another presenter page joined. Only the host can create this action.
    #[serde(rename = "come-to-lead")]
    JoinAsPresenter,
    /// Changes the participant's name.
    Rename {
        /// The new name, which may be empty.
        name: String,
    },
    /// Leaves the room and frees the participant's seat.
    Leave,
    /// Takes a free seat.
    Sit(RoomSeat),
    /// Reports that the participant's simulation has diverged: its checksum differs from the
    /// conductor's.
    #[serde(rename = "differ")]
    ReportDivergence,
    /// Answers the pending question about what the participant's server should do.
    Answer {
        /// The position in the run at which the question was asked.
        #[serde(rename = "place")]
        position: u64,
        /// The answers, in a format that only pages interpret.
        answers: String,
    },
    /// Delivers a message that the participant's server has sent.
    #[serde(rename = "hand")]
    Deliver {
        /// The message's id.
        #[serde(rename = "note")]
        message: u64,
    },
    /// Votes in the current poll, replacing any earlier vote.
    Vote {
        /// The question being answered.
        question: RoomQuestion,
        /// The indexes of the selected choices: exactly one, unless [`Poll::several`] is set.
        chosen: BTreeSet<u8>,
    },

    /// Makes the sender, which must be a presenter page, the conductor.
    Conduct,
    /// Sets or revokes the single-use secret that lets another presenter page join. The host strips
    /// the secret before it sends the entry, and revokes it when the sender's connection ends.
    Invite(Option<RoomToken>),
    /// Publishes the current position in a cluster's run, along with any changes to that run.
    Show(GroupView),
    /// Selects which cluster the presenter's screen shows. The value is the cluster's index.
    Stage(u8),
    /// Locks or unlocks the room. Nobody can join a locked room or change their name in it.
    Lock(bool),
    /// Removes a member. They can rejoin with a new token unless the room is locked.
    Remove(ParticipantId),
    /// Assigns seats; `None` unseats a participant. Participants not listed keep their seats.
    Seat(Vec<(ParticipantId, Option<RoomSeat>)>),
    /// Sets the rules for how seated participants answer.
    Answering(Answering),
    /// Records whether each listed participant answered correctly on behalf of their server.
    Score(Vec<(ParticipantId, bool)>),
    /// Starts a poll.
    #[serde(rename = "ask")]
    StartPoll(Poll),
    /// Closes the poll and shows its results.
    Reveal {
        /// The indexes of the correct choices, or `None` if the poll is not scored.
        #[serde(rename = "right")]
        correct: Option<BTreeSet<u8>>,
    },
    /// Dismisses the poll.
    #[serde(rename = "put-away")]
    DismissPoll,
    /// Ends the room.
    End,

    /// Appends a text to the room's [`Journal`](crate::Journal). Any member may post.
    ///
    /// A post is serialized as an [`Answer`](Self::Answer) at a position that no run reaches, so a
    /// client that knows nothing about journals can parse the entry and ignore it.
    #[serde(skip)]
    Post(String),
}

/// The position that marks a serialized [`RoomAction::Answer`] as a [`RoomAction::Post`].
const POST_POSITION: u64 = u32::MAX as u64;

impl Serialize for RoomAction {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let action = match self {
            Self::Post(text) => &Self::Answer { position: POST_POSITION, answers: text.clone() },
            action => action,
        };
        Self::serialize(action, serializer)
    }
}

impl<'de> Deserialize<'de> for RoomAction {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(match Self::deserialize(deserializer)? {
            Self::Answer { position: POST_POSITION, answers } => Self::Post(answers),
            action => action,
        })
    }
}

impl RoomAction {
    /// Returns whether only the conductor may perform this action.
    pub(crate) fn requires_conductor(&self) -> bool {
        matches!(
            self,
            Self::Show(_)
                | Self::Stage(_)
                | Self::Score(_)
                | Self::StartPoll(_)
                | Self::Reveal { .. }
                | Self::DismissPoll
        )
    }
}

/// The state of a cluster as the presenter shows it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GroupView {
    /// The index of the cluster, from 0.
    #[serde(rename = "table")]
    pub group: u8,
    /// The changes to the run, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edit: Option<RunEdit>,
    /// The position in the run, counted in simulation steps.
    #[serde(rename = "place")]
    pub position: u64,
    /// The virtual time in microseconds.
    pub at_us: u64,
    /// The factor by which playback is slowed down, or 0 while paused.
    #[serde(rename = "slowness", default)]
    pub slowdown: u32,
    /// Whether messages are held for manual delivery.
    #[serde(default)]
    pub holds: bool,
    /// Whether playback resumes automatically once the pending question is answered or the held
    /// messages are released.
    #[serde(default)]
    pub resumes: bool,
    /// The open lesson, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lesson: Option<Box<ShownLesson>>,
    /// The question that must be answered before the run can continue, or an empty string if there
    /// is none. The string has two parts, separated by a space. The first names the server whose
    /// player must answer. The second is the pending command, written as a script line.
    #[serde(rename = "waits", default, skip_serializing_if = "String::is_empty")]
    pub pending_question: String,
    /// The checksum of the cluster's state. Empty while a long run is being sent in parts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub checksum: String,
    /// The number of an entry in the room's log. The conductor has processed all the participants'
    /// requests up to and including that entry.
    #[serde(rename = "dealt_with", default)]
    pub processed_through: u64,
}

/// The presenter's progress in a lesson, in enough detail for another presenter page to continue
/// it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShownLesson {
    /// The lesson's id, as used in URLs.
    pub name: String,
    /// The index of the lesson page, from 0.
    pub page: usize,
    /// The number of that page's script lines that have been executed.
    pub line: usize,
    /// The position in the run after those lines.
    #[serde(rename = "place")]
    pub position: u64,
    /// The virtual time after those lines, in microseconds.
    pub at_us: u64,
    /// Whether messages were being held for manual delivery after those lines.
    pub holds: bool,
    /// Whether the answer to the page's question has been revealed.
    #[serde(default)]
    pub is_answered: bool,
    /// Whether the run has diverged from the lesson's script since those lines were executed.
    #[serde(rename = "is_left", default)]
    pub has_diverged: bool,
}

impl ShownLesson {
    /// Returns the id of the current page's question.
    #[must_use]
    pub fn question(&self) -> RoomQuestion {
        RoomQuestion::Page { lesson: self.name.clone(), page: self.page }
    }
}

/// The rules for how participants answer on behalf of their servers.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answering {
    /// Whether the server does what the participant says even if the answer is wrong. Otherwise, a
    /// wrong answer is corrected and scored.
    #[serde(rename = "happens")]
    pub applies_wrong_answers: bool,
    /// The rule that picks the answer when several people share a seat.
    #[serde(rename = "together")]
    pub shared_seat_rule: SharedSeatRule,
    /// The time limit in seconds, or 0 for no limit. When it expires, the server does what Raft
    /// prescribes.
    pub limit_s: u16,
    /// Whether the presenter hides the scoreboard.
    #[serde(default)]
    pub hides_scores: bool,
}

/// The rule that picks the answer when several people share a seat.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SharedSeatRule {
    /// The first answer.
    #[default]
    First,
    /// The most common answer, once everyone has answered.
    Majority,
}

/// The id of a question. Every browser tab already has the question's text and shows it in the
/// user's language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum RoomQuestion {
    /// The question on a lesson page.
    Page {
        /// The lesson's id, as used in URLs.
        lesson: String,
        /// The index of the lesson page, from 0.
        page: usize,
    },
    /// The exam question with this number.
    Exam(u64),
}

impl RoomQuestion {
    /// Returns whether the question belongs to a custom lesson. All such lessons share one id.
    #[must_use]
    pub fn is_custom(&self) -> bool {
        matches!(self, Self::Page { lesson, .. } if lesson.starts_with(FROM_A_FILE))
    }
}

/// A multiple-choice question that the whole room votes on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Poll {
    /// The question being asked.
    pub question: RoomQuestion,
    /// The number of choices.
    pub choices: u8,
    /// Whether a vote may select any number of choices, including none.
    #[serde(default)]
    pub several: bool,
}

impl Poll {
    /// Returns whether this poll represents a challenge in a lesson. Such a poll has only one
    /// choice, and participants vote for it to report that they have solved the challenge.
    #[must_use]
    pub fn is_challenge(&self) -> bool {
        self.choices == 1
    }

    /// Returns whether a vote scores. It needs one of the `correct` choices, or exactly those if it may
    /// select several.
    #[must_use]
    pub fn is_correct(&self, chosen: &BTreeSet<u8>, correct: &BTreeSet<u8>) -> bool {
        if self.several { chosen == correct } else { !chosen.is_disjoint(correct) }
    }

    /// Returns whether a reveal may name these correct choices.
    pub(crate) fn may_reveal(&self, correct: &BTreeSet<u8>) -> bool {
        correct.last().map_or(self.several, |last| *last < self.choices)
    }

    /// Returns whether `chosen` is a well-formed vote, whether or not it is correct.
    pub(crate) fn accepts(&self, chosen: &BTreeSet<u8>) -> bool {
        let exists = chosen.last().is_none_or(|last| *last < self.choices);
        exists && (self.several || chosen.len() == 1)
    }
}
