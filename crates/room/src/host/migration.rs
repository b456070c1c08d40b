//! Opens the rooms that were stored under protocol 1, in formats 1 and 2.
//!
//! That protocol kept only the votes of the open poll in the room, scored them at each reveal, and carried
//! moves and cues as JSON inside *posts*. This module replays those parts by their old rules and converts the
//! result. The scores become settled facts. All other entries have their old meaning.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Serialize};
use serde_json::{Error, Value};

use super::record::{FORMAT, StoredEntry};
use super::stored_room::{StoredRoom, to_json};
use crate::model::action::RoomAction;
use crate::model::custom_lesson::{SharedPage, SharedText, TextPart};
use crate::model::member::{ParticipantId, distinct_name};
use crate::model::moves::Move;
use crate::model::question::{LessonPage, Poll, ReplyQuestion, RoomQuestion};
use crate::model::state::Room;
use crate::model::token::RoomToken;
use crate::model::votes::{Moment, Vote};

/// A function that reads a page of a custom lesson, given the lesson's source, the page's index and whether
/// its answer has been shown. It returns the lesson's ID, the page's ID and the page's content.
pub type PageReader = fn(&str, usize, bool) -> Option<(String, u64, String)>;

type AnyPageReader<'a> = &'a dyn Fn(&str, usize, bool) -> Option<(String, u64, String)>;

/// The questions that a participant got wrong, each with its correct choices.
type MissedVotes = Vec<(RoomQuestion, BTreeSet<u8>)>;

type Votes = BTreeMap<ParticipantId, BTreeSet<u8>>;

/// The ID that all custom lessons shared.
const CUSTOM: &str = "from-a-file";

/// The position that marked an answer as a post.
const POST_POSITION: u64 = u32::MAX as u64;

// The old records have no times. Everyone is taken to have seen each revealed answer before any unscored vote.
const REVEALED: (Moment, bool) = ((0, 1), true);
const CONCEALED: (Moment, bool) = ((0, 2), false);
const UNSCORED: Moment = (0, 3);

/// The journal of protocol 1, and the state of the open poll.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Earlier {
    posts: Vec<Post>,
    scored: Vec<Scored>,
    unscored: Vec<Unscored>,
    votes: Votes,
    revealed: bool,
    /// The source of each custom lesson, by the index of the post that began it.
    #[serde(skip)]
    sources: BTreeMap<usize, SharedText>,
    /// The number of posts that have been converted.
    #[serde(skip)]
    converted: usize,
    lesson_version: Option<usize>,
}

#[derive(Deserialize)]
struct Post {
    by: Option<ParticipantId>,
    text: String,
}

#[derive(Deserialize)]
struct Scored {
    /// The question, or `None` for the prompt of a seat.
    question: Option<RoomQuestion>,
    lesson_version: Option<usize>,
    right: BTreeSet<u8>,
    answers: Vec<(ParticipantId, BTreeSet<u8>, bool)>,
}

#[derive(Deserialize)]
struct Unscored {
    question: RoomQuestion,
    lesson_version: Option<usize>,
    votes: Votes,
}

/// Returns whether a stored snapshot or entry is from an earlier release.
#[must_use]
pub fn is_outdated(record: &str) -> bool {
    #[derive(Deserialize)]
    struct Header {
        format: Option<u8>,
    }
    serde_json::from_str(record).is_ok_and(|header: Header| header.format.is_none())
}

/// Converts between JSON values and types. Going through text reuses the parsers that a page has anyway.
fn convert<T: DeserializeOwned>(value: &impl Serialize) -> Result<T, Error> {
    serde_json::from_str(&to_json(value))
}

fn take(object: &mut Value, key: &str) -> Value {
    object.as_object_mut().and_then(|object| object.remove(key)).unwrap_or_default()
}

fn set(object: &mut Value, key: &str, value: impl Into<Value>) {
    if let Some(object) = object.as_object_mut() {
        object.insert(key.to_owned(), value.into());
    }
}

/// Opens the snapshot of a room that has ended, as a page of an earlier release stored it. `missed` has the
/// votes that a participant's page stored separately, because its journal could lack them.
///
/// # Errors
/// Fails if the snapshot is malformed.
pub fn upgrade_room(
    mut snapshot: Value,
    missed: Option<(ParticipantId, MissedVotes)>,
    read_page: AnyPageReader<'_>,
) -> Result<Room, Error> {
    let mut short = take(&mut snapshot, "short");
    let mut earlier = Earlier::take_from(take(&mut snapshot, "journal"), &mut short)?;
    let mut room = convert(&short)?;
    earlier.convert_posts(&mut room);
    if let Some((id, votes)) = missed {
        for (question, right) in votes {
            let is_known = |scored: &Scored| {
                scored.question.as_ref() == Some(&question) && !scored.answers.is_empty()
            };
            if !earlier.scored.iter().any(is_known) {
                let answers = vec![(id, BTreeSet::new(), false)];
                earlier.scored.push(Scored {
                    question: Some(question),
                    lesson_version: None,
                    right,
                    answers,
                });
            }
        }
    }
    earlier.finish(&mut room, RoomToken::new([0; 16]), read_page);
    Ok(room)
}

/// Opens a host's snapshot and the entries that follow it.
pub(super) fn upgrade_stored<'a>(
    snapshot: &str,
    entries: impl Iterator<Item = &'a str>,
    read_page: AnyPageReader<'_>,
) -> Result<StoredRoom, Error> {
    // A rejection that no longer exists may be the outcome of a member's last action.
    let mut snapshot: Value =
        serde_json::from_str(&snapshot.replace(r#"{"Err":"revealed"}"#, r#"{"Err":"too-late"}"#))?;
    let (journal, kept_votes) = (take(&mut snapshot, "journal"), take(&mut snapshot, "kept_votes"));
    let mut earlier = Earlier::take_from(
        journal,
        snapshot.get_mut("room").ok_or_else(|| Error::missing_field("room"))?,
    )?;
    set(&mut snapshot, "format", FORMAT);
    let mut stored: StoredRoom = convert(&snapshot)?;
    let has_versions = earlier.lesson_version.is_some();
    earlier.convert_posts(stored.room_mut());
    if !has_versions {
        earlier.add_versions(kept_votes["scored_before_lesson"].as_u64().unwrap_or(0) as usize);
    }
    for (question, votes) in convert::<Option<Vec<_>>>(&kept_votes["unscored"])?.unwrap_or_default()
    {
        earlier.unscored.push(Unscored { question, lesson_version: earlier.lesson_version, votes });
    }
    for text in entries {
        earlier.replay(&mut stored, serde_json::from_str(text)?)?;
    }
    let key = stored.page_key();
    earlier.finish(stored.room_mut(), key, read_page);
    // The recent entries are not the room's real history, so every page gets a snapshot.
    let mut upgraded = StoredRoom::parse(&to_json(&stored))?;
    upgraded.request_snapshot();
    Ok(upgraded)
}

impl Earlier {
    /// Reads a journal, and removes the state of the open poll from `room`.
    fn take_from(journal: Value, room: &mut Value) -> Result<Self, Error> {
        let mut earlier = convert::<Option<Self>>(&journal)?.unwrap_or_default();
        earlier.votes = convert(&take(room, "votes"))?;
        earlier.revealed = take(room, "revealed") == true;
        // Format 1 has the correct choices only here.
        if let Some(right) = convert(&take(room, "right"))? {
            let question = convert(&room["poll"]["question"])?;
            earlier.scored.push(Scored {
                question,
                lesson_version: earlier.lesson_version,
                right,
                answers: Vec::new(),
            });
        }
        Ok(earlier)
    }

    /// Assigns the current custom lesson to all scored questions but the first `outdated`.
    fn add_versions(&mut self, outdated: usize) {
        self.scored
            .iter_mut()
            .skip(outdated)
            .for_each(|scored| scored.lesson_version = self.lesson_version);
    }

    /// Applies a stored entry.
    fn replay(&mut self, stored: &mut StoredRoom, mut record: Value) -> Result<(), Error> {
        set(&mut record, "format", FORMAT);
        if let Some(reveal) = record.pointer_mut("/entry/act/reveal") {
            // A reveal did not name its question, but the parser needs one.
            set(reveal, "question", convert::<Value>(&RoomQuestion::Exam(0))?);
        }
        let mut record: StoredEntry = convert(&record)?;
        let (room, by) = (stored.room_mut(), record.entry.by);
        if record.entry.number != room.number + 1 {
            return Err(Error::custom("a log entry is missing"));
        }
        // What is handled here reaches the room as an action that only counts toward its limits.
        let mut is_handled = true;
        match &record.entry.action {
            RoomAction::Vote { chosen, .. } => self.votes.extend(by.map(|id| (id, chosen.clone()))),
            RoomAction::StartPoll(poll) => self.replace_poll(room, Some(poll.clone())),
            RoomAction::DismissPoll => self.replace_poll(room, None),
            RoomAction::Reveal { correct, .. } => self.reveal(room, correct.as_ref()),
            RoomAction::Answer { position: POST_POSITION, answers } => {
                self.posts.push(Post {
                    by: by.filter(|_| !room.is_presenter(by)),
                    text: answers.clone(),
                });
                self.convert_posts(room);
            }
            _ => is_handled = false,
        }
        if is_handled {
            record.entry.action = RoomAction::Lock(room.locked);
        }
        stored.restore(record, 0);
        Ok(())
    }

    /// Keeps the votes of the open poll, and opens another.
    fn replace_poll(&mut self, room: &mut Room, poll: Option<Poll>) {
        let (votes, lesson_version) = (std::mem::take(&mut self.votes), self.lesson_version);
        let closed = std::mem::replace(&mut room.poll, poll);
        self.unscored.extend(closed.map(|Poll { question, .. }| Unscored {
            question,
            lesson_version,
            votes,
        }));
        self.revealed = false;
    }

    fn reveal(&mut self, room: &mut Room, right: Option<&BTreeSet<u8>>) {
        self.revealed = true;
        let (Some(poll), Some(right)) = (&room.poll, right) else { return };
        let mut answers = Vec::new();
        for (id, chosen) in &self.votes {
            let is_correct = poll.is_correct(chosen, right);
            room.participants.entry(*id).and_modify(|participant| participant.count(is_correct, 1));
            answers.push((*id, chosen.clone(), is_correct));
        }
        let question = Some(poll.question.clone());
        self.scored.push(Scored {
            question,
            lesson_version: self.lesson_version,
            right: right.clone(),
            answers,
        });
    }

    /// Applies the new posts. As before, one that is malformed has no effect.
    fn convert_posts(&mut self, room: &mut Room) {
        for nth in std::mem::replace(&mut self.converted, self.posts.len())..self.posts.len() {
            let Post { by, text } = &self.posts[nth];
            if let Ok(next) = serde_json::from_str(text) {
                Arc::make_mut(&mut room.journal.moves).push((*by, next));
            } else if by.is_none()
                && let Ok(mut post) = serde_json::from_str(text)
            {
                self.convert_cue(room, nth, take(&mut post, "cue"));
            }
        }
    }

    fn convert_cue(&mut self, room: &mut Room, post: usize, mut cue: Value) {
        let (show, mut lesson) = (take(&mut cue, "show"), take(&mut cue, "lesson"));
        room.screen = convert(&[&show["screen"], &show["rounds"]]).unwrap_or(room.screen);
        // Only a participant's copy of a lesson states its version.
        let version =
            take(&mut lesson, "version").as_u64().map_or(post, |version| version as usize);
        if let Ok(part) = convert::<TextPart>(&lesson) {
            let version = *self
                .lesson_version
                .insert(self.lesson_version.filter(|_| part.offset > 0).unwrap_or(version));
            let source = self.sources.entry(version).or_default();
            if source.accepts(&part) {
                source.append(&part);
            }
            room.lesson = source.clone();
        }
        match convert(&cue) {
            Ok(RoomAction::Order(order)) => room.order = Some(order.into()),
            Ok(RoomAction::Left(page)) => room.left = Some(page),
            Ok(RoomAction::Ranks(ranks)) => room.ranks = ranks,
            _ => {}
        }
    }

    /// Gives the room its questions, votes and pages.
    fn finish(mut self, room: &mut Room, key: RoomToken, read_page: AnyPageReader<'_>) {
        let (open, is_revealed) = (room.poll.clone(), self.revealed);
        self.replace_poll(room, None);
        let mut ids = Ids { sources: &self.sources, key, read_page, pages: Vec::new() };
        let mut seat_answers = Vec::new();
        for Scored { question, lesson_version, right, mut answers } in self.scored {
            answers.retain(|(id, ..)| room.participants.contains_key(id));
            let Some(question) = question else {
                seat_answers
                    .push(answers.iter().map(|(id, _, is_correct)| (*id, *is_correct)).collect());
                continue;
            };
            let asked = room.journal.asked_mut(&ids.question(question, lesson_version, true));
            (asked.correct, asked.shown) = (Some(right), vec![REVEALED, CONCEALED]);
            for (id, chosen, is_correct) in answers {
                asked.votes.entry(id).or_default().push(Vote {
                    chosen,
                    settled: Some(is_correct),
                    ..Vote::default()
                });
            }
        }
        Arc::make_mut(&mut room.journal.seat_answers).splice(..0, seat_answers);
        for Unscored { question, lesson_version, votes } in self.unscored {
            let asked = room.journal.asked_mut(&ids.question(question, lesson_version, false));
            for (id, chosen) in
                votes.into_iter().filter(|(id, _)| room.participants.contains_key(id))
            {
                asked.add(id, Vote { chosen, tapped: UNSCORED, ..Vote::default() });
            }
        }
        if let Some(poll) = open {
            let poll =
                Poll { question: ids.question(poll.question, self.lesson_version, false), ..poll };
            let asked = room.journal.asked_mut(&poll.question);
            if is_revealed {
                asked.shown = vec![REVEALED];
            }
            (asked.poll, room.poll) = (poll.clone(), Some(poll));
        }
        for shown in room.groups.iter_mut().filter_map(|group| group.shown.lesson.as_mut()) {
            let page = LessonPage { lesson: shown.name.clone(), page: shown.page as u64 };
            shown.id = Some(ids.page(page, self.lesson_version, false));
        }
        room.pages = ids.pages;
        let on_stage = room
            .groups
            .get(usize::from(room.stage))
            .and_then(|group| group.shown.lesson.as_ref()?.id.as_ref());
        let latest = room.pages.extract_if(.., |page| Some(&page.id) == on_stage).next();
        room.pages.extend(latest.map(|page| SharedPage { hidden_ms: None, ..page }));
        let votes = room.journal.questions.iter().flat_map(|asked| asked.votes.values());
        room.journal.answer_count += votes.map(Vec::len).sum::<usize>();
        introduce_participants(room);
    }
}

/// Makes the names distinct, and marks the participants whose names the others need. Like the votes, they date
/// from room time 0.
fn introduce_participants(room: &mut Room) {
    let players = |(by, next): &(_, Move)| RoomAction::Move(next.clone()).players(*by);
    let players: BTreeSet<_> = room.journal.moves.iter().flat_map(players).collect();
    let mut taken = BTreeSet::new();
    for (id, participant) in &mut room.participants {
        (participant.joined_ms, participant.joined_entry) = (0, 0);
        participant.is_player |= participant.seat.is_some() || players.contains(id);
        participant.name = distinct_name(&participant.name, &taken);
        taken.insert(participant.name.as_str());
    }
}

/// Converts the IDs of questions, and collects the pages of custom lessons that they name.
struct Ids<'a> {
    sources: &'a BTreeMap<usize, SharedText>,
    key: RoomToken,
    read_page: AnyPageReader<'a>,
    pages: Vec<SharedPage>,
}

impl Ids<'_> {
    fn question(
        &mut self,
        question: RoomQuestion,
        version: Option<usize>,
        is_answered: bool,
    ) -> RoomQuestion {
        let RoomQuestion::Page(page) = question else { return question };
        match reply_in(&page) {
            Some(reply) => RoomQuestion::Reply(ReplyQuestion {
                page: self.page(reply.page, version, false),
                ..reply
            }),
            None => RoomQuestion::Page(self.page(page, version, is_answered)),
        }
    }

    /// Returns a page's ID. The first call for a custom page decides whether its content has the answer.
    fn page(&mut self, page: LessonPage, version: Option<usize>, is_answered: bool) -> LessonPage {
        // A vote without a version belongs to the room's only lesson, if it has only one.
        let only = self.sources.values().next().filter(|_| self.sources.len() == 1);
        let source = version.map_or(only, |version| self.sources.get(&version));
        let (source, index) = (
            source.and_then(SharedText::get).filter(|_| page.lesson == CUSTOM),
            page.page as usize,
        );
        let Some((lesson, id, text)) =
            source.and_then(|source| (self.read_page)(source, index, is_answered))
        else {
            return page;
        };
        let id = LessonPage { lesson, page: self.key.disguise(id) };
        if self.pages.iter().all(|known| known.id != id) {
            self.pages.push(SharedPage {
                id: id.clone(),
                index,
                is_answered,
                hidden_ms: Some(0),
                content: text.as_str().into(),
            });
        }
        id
    }
}

/// Reads the question of a reply, which was appended to the lesson's ID: `game-1#2/AppendEntries/9/12`.
fn reply_in(page: &LessonPage) -> Option<ReplyQuestion> {
    let (lesson, fields) = page.lesson.split_once('#')?;
    let [server, kind, message, position] = fields.split('/').collect::<Vec<_>>()[..] else {
        return None;
    };
    Some(ReplyQuestion {
        page: LessonPage { lesson: lesson.to_owned(), page: page.page },
        server: server.parse().ok()?,
        kind: kind.to_owned(),
        message: message.parse().ok()?,
        position: position.parse().ok()?,
        id: None,
    })
}
