//! The acts that are possible in a room, and who may do them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::run_text::RunEdit;
use crate::token::RoomToken;

/// The id of someone who has entered a room, numbered in order of arrival: a participant, or a page
/// of the presenter other than the one that opened the room.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ParticipantId(pub u32);

/// A server of a table that people play.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoomSeat {
    /// Which table, from 0.
    pub table: u8,
    /// Which server: 3 is S3.
    pub server: u8,
}

/// An entry of the room's log: an accepted act and its position.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RoomEntry {
    /// From 1, without gaps.
    pub number: u64,
    /// Milliseconds since the room was opened.
    pub at_ms: u64,
    /// The act's author; `None` for the page that opened the room.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<ParticipantId>,
    /// The accepted act.
    pub act: RoomAct,
}

/// Something that is done in a room.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum RoomAct {
    /// Somebody new has come. The host writes it.
    Come {
        /// How they want to be called; may be empty.
        name: String,
    },
    /// Another page of the presenter has come. The host writes it.
    ComeToLead,
    /// A participant wants to be called otherwise.
    Rename {
        /// May be empty.
        name: String,
    },
    /// A participant goes, and leaves the seat.
    Leave,
    /// A participant takes a seat that is free.
    Sit(RoomSeat),
    /// A participant's page has come to another checksum than the presenter's.
    Differ,
    /// At a seat: what this server answers to what has come.
    Answer {
        /// How many moments had been at the table.
        place: u64,
        /// The answers, as pages write them.
        answers: String,
    },
    /// At a seat: this note, which the server has written, is handed over.
    Hand {
        /// The note's number.
        note: u64,
    },
    /// An answer to what the room is asked. The last one counts.
    Vote {
        /// The question being answered.
        question: RoomQuestion,
        /// The selected choices, from 0: exactly one, unless [`Poll::several`].
        chosen: BTreeSet<u8>,
    },

    /// From now on this page of the presenter conducts, and no other one.
    Conduct,
    /// Another page of the presenter may come in, once, with this secret; without one, none may. The host keeps the
    /// secret to itself: there is none in the log.
    Invite(Option<RoomToken>),
    /// The presenter shows a table's run at a moment, and how it came to be.
    Show(ShownTable),
    /// This table is on the presenter's stage, from 0.
    Stage(u8),
    /// Whether somebody new can come in.
    Lock(bool),
    /// Somebody is sent out. Whoever has the code can come as somebody new, unless the room is locked.
    Remove(ParticipantId),
    /// New seat assignments; `None` for no seat. Participants not listed keep their seats.
    Seat(Vec<(ParticipantId, Option<RoomSeat>)>),
    /// How the room answers at seats.
    Answering(Answering),
    /// Points for what was right, or not, at a seat.
    Score(Vec<(ParticipantId, bool)>),
    /// The room is asked something.
    Ask(Poll),
    /// The answers are shown, and which is right, if one is.
    Reveal {
        /// As in [`RoomAct::Vote`].
        right: Option<BTreeSet<u8>>,
    },
    /// The question is put away.
    PutAway,
    /// The room is over.
    End,
}

impl RoomAct {
    /// Whether only the page that conducts does this: it tells what comes of the run.
    pub(crate) fn is_of_conductor(&self) -> bool {
        matches!(
            self,
            Self::Show(_)
                | Self::Stage(_)
                | Self::Score(_)
                | Self::Ask(_)
                | Self::Reveal { .. }
                | Self::PutAway
        )
    }
}

/// The state of a table as the presenter shows it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShownTable {
    /// Which table, from 0.
    pub table: u8,
    /// How the run has changed, if it has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edit: Option<RunEdit>,
    /// How many moments had been.
    pub place: u64,
    /// The virtual time in microseconds.
    pub at_us: u64,
    /// How many times slower than it is time goes by; 0 while it stands.
    #[serde(default)]
    pub slowness: u32,
    /// Whether the notes are held.
    #[serde(default)]
    pub holds: bool,
    /// Whether time goes on by itself once the seat that is asked has answered, or the notes are let go.
    #[serde(default)]
    pub resumes: bool,
    /// The lesson that is read; `None` for none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lesson: Option<Box<ShownLesson>>,
    /// The server whose seat must answer, a space, and the held command as a script line; or empty.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub waits: String,
    /// The checksum of the cluster's state at this moment; empty while a long run is told in parts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub checksum: String,
    /// The last entry whose wishes have been dealt with.
    #[serde(default)]
    pub dealt_with: u64,
}

/// A lesson that the presenter reads, and how it has left the table: another page of the presenter can go on with it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShownLesson {
    /// The lesson's name in URLs.
    pub name: String,
    /// The page, from 0.
    pub page: usize,
    /// How many lines of it have been carried out.
    pub line: usize,
    /// How many moments had been then.
    pub place: u64,
    /// The virtual time then, in microseconds.
    pub at_us: u64,
    /// Whether the notes were held.
    pub holds: bool,
    /// Whether the answer to the question of the page is shown.
    #[serde(default)]
    pub is_answered: bool,
    /// Whether something else has been done at the table since.
    #[serde(default)]
    pub is_left: bool,
}

impl ShownLesson {
    /// The question of the page.
    #[must_use]
    pub fn question(&self) -> RoomQuestion {
        RoomQuestion::Page { lesson: self.name.clone(), page: self.page }
    }
}

/// How the room answers at seats.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answering {
    /// Whether a wrong answer happens, instead of being told and scored.
    pub happens: bool,
    /// Which answer counts where several people share a seat.
    pub together: SeatedTogether,
    /// The seconds after which Raft answers; 0 for no limit.
    pub limit_s: u16,
    /// Whether the presenter does not show who was right how often.
    #[serde(default)]
    pub hides_scores: bool,
}

/// Which answer counts where several people share a seat.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SeatedTogether {
    /// The first.
    #[default]
    First,
    /// The most common answer, once all have answered.
    Majority,
}

/// Something to be asked. Every page knows it, and shows it in its own language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum RoomQuestion {
    /// The question of a lesson's page.
    Page {
        /// The lesson's name in URLs.
        lesson: String,
        /// The page, from 0.
        page: usize,
    },
    /// The question of the exam with this number.
    Exam(u64),
}

/// A question put to the room, with the form of its answers.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Poll {
    /// The question that is put to the room.
    pub question: RoomQuestion,
    /// How much there is to choose from.
    pub choices: u8,
    /// Whether any number of choices is an answer, and none is one, too.
    #[serde(default)]
    pub several: bool,
}

impl Poll {
    /// Whether a goal is to be reached instead of an answer found: the only choice says that it is.
    #[must_use]
    pub fn is_challenge(&self) -> bool {
        self.choices == 1
    }

    /// Whether this is an answer, be it right or wrong.
    pub(crate) fn takes(&self, chosen: &BTreeSet<u8>) -> bool {
        let exists = chosen.last().is_none_or(|last| *last < self.choices);
        exists && (self.several || chosen.len() == 1)
    }
}
