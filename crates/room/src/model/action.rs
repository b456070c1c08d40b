//! The actions that make up a room's log.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::custom_lesson::{PagePart, TextPart};
use super::member::ParticipantId;
use super::moves::Move;
use super::question::{LessonPage, Poll, RoomQuestion};
use super::run_text::RunEdit;
use super::token::RoomToken;

/// A seat, which identifies the group and the server that a participant controls.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoomSeat {
    /// The index of the group, from 0.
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
    /// The room time, which never decreases.
    pub at_ms: u64,
    /// The action's author, or `None` for the page that opened the room.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<ParticipantId>,
    /// The accepted action.
    #[serde(rename = "act")]
    pub action: RoomAction,
    /// In a participant's copy, the names of the players whom the action introduces.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<(ParticipantId, String)>,
}

/// An action in a room.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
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
    /// Votes on a question that has been asked, even if its poll is over.
    Vote {
        /// The question being answered.
        question: RoomQuestion,
        /// The indexes of the selected choices: exactly one, unless [`Poll::several`] is set.
        chosen: BTreeSet<u8>,
        /// The room time of the tap. It defaults to the time of the entry.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        tapped_ms: Option<u64>,
    },

    /// Makes the sender, which must be a presenter page, the conductor.
    Conduct,
    /// Sets or revokes the single-use secret that lets another presenter page join. The host strips
    /// the secret before it sends the entry, and revokes it when the sender's connection ends.
    Invite(Option<RoomToken>),
    /// Publishes the current position in a group's run, along with any changes to that run.
    Show(GroupView),
    /// Selects which group the presenter's screen shows. The value is the group's index.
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
    /// Records that the presenter's screen has begun to show the answer to a question.
    Reveal {
        /// The question.
        question: RoomQuestion,
        /// The indexes of the correct choices, or `None` if the question is not scored.
        #[serde(rename = "right")]
        correct: Option<BTreeSet<u8>>,
        /// The room time of the tap. It defaults to the time of the entry.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        tapped_ms: Option<u64>,
        /// The room time at which the answer left the screen, if it has by the time this is sent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        concealed_ms: Option<u64>,
    },
    /// Records that the presenter's screen no longer shows the answer to a question.
    Conceal {
        /// The question.
        question: RoomQuestion,
        /// The room time of the tap. It defaults to the time of the entry.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        tapped_ms: Option<u64>,
    },
    /// Dismisses the poll.
    #[serde(rename = "put-away")]
    DismissPoll,
    /// Ends the room.
    End,

    /// Makes a move in a role-play game.
    Move(Move),
    /// Selects the screen that is shown until the next game starts.
    Screen {
        /// The screen.
        screen: Screen,
        /// The number of games that have been started so far.
        rounds: usize,
    },
    /// Selects the order of the lessons, written as a URL query such as `track=workshop`.
    Order(String),
    /// Records where the presenter left the plan, because a room publishes only an open lesson.
    Left(LessonPage),
    /// Gives each participant their rank.
    Ranks(Ranks),
    /// Carries a part of the custom lesson's source to the other presenter pages.
    Lesson(TextPart),
    /// Carries a part of a custom lesson's page, as far as the presenter has shown it.
    Page(PagePart),
}

impl From<Move> for RoomAction {
    fn from(game_move: Move) -> Self {
        Self::Move(game_move)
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
                | Self::DismissPoll
                | Self::Lesson(_)
                | Self::Page(_)
        )
    }

    /// Returns whether the action counts as of its tap, and must therefore reach the host however late.
    pub(crate) fn is_timed(&self) -> bool {
        matches!(self, Self::Vote { .. } | Self::Reveal { .. } | Self::Conceal { .. })
    }

    /// Returns whether the action changes the answer on screen as of its arrival. If it were sent again
    /// after a lost connection, it would do so when nobody expects it.
    pub(crate) fn expires_with_connection(&self) -> bool {
        matches!(self, Self::Reveal { tapped_ms: None, .. } | Self::Conceal { tapped_ms: None, .. })
    }

    /// Returns the participants whom the action gives a server, if `by` performs it. Their names are public.
    pub(crate) fn players(&self, by: Option<ParticipantId>) -> Vec<ParticipantId> {
        match self {
            Self::Seat(seats) => {
                seats.iter().filter_map(|(id, seat)| seat.and(Some(*id))).collect()
            }
            Self::Move(Move::Start { players, .. }) => players.clone(),
            Self::Sit(_) | Self::Move(Move::Join) => by.into_iter().collect(),
            _ => Vec::new(),
        }
    }
}

/// The state of a group's run as the presenter shows it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GroupView {
    /// The index of the group, from 0.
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
    /// The page's ID.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<LessonPage>,
    /// Whether the page asks the presenter to act on the stage.
    #[serde(default)]
    pub has_task: bool,
    /// Whether the page's explanation is shown.
    #[serde(default)]
    pub is_explained: bool,
    /// Whether the lesson is a story, which has no captions.
    #[serde(default)]
    pub is_story: bool,
    /// Whether nothing has happened on the page since its setup, which has no captions.
    #[serde(default)]
    pub is_at_setup: bool,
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

/// What a room shows when it has neither a game nor a poll.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Screen {
    /// The presenter's cluster.
    #[default]
    Stage,
    /// The discussion of the latest game.
    Discussion,
    /// The results.
    Summary,
}

/// The ranking. The presenter publishes it, because a participant lacks the others' scores.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Ranks {
    /// The number of ranked participants.
    #[serde(rename = "of")]
    pub count: usize,
    /// Each participant's rank, from 1.
    #[serde(rename = "places")]
    pub ranks: Vec<(ParticipantId, usize)>,
}
