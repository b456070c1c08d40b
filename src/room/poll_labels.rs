//! The localized text of a poll. A room stores only the question's ID and the indexes of the
//! choices, so the text comes from the lesson or the exam.

use std::collections::BTreeSet;

use app_state::sync::ReplyVote;
use lesson::seat::{Answer, SeatResponse};
use lesson::{Block, Inline, Page};
use room::{LessonPage, RoomQuestion};
use text::{Texts, key};

use super::controller::RoomState;
use crate::exam::{name, question_text};
use crate::lesson::Library;
use crate::ui::shared::Shared;

/// The lessons that a poll's text can come from.
#[derive(Clone, Copy)]
pub(super) struct LessonTexts<'a> {
    pub(super) library: &'a Library,
    pub(super) room: &'a RoomState,
}

/// The description of a poll.
#[derive(Default)]
pub(super) struct PollLabels {
    /// The lesson's title, or the name of the exam.
    pub(super) activity: String,
    /// The number of the page or question, followed by the question if this browser has it.
    pub(super) question: String,
    /// The question, or its number if this browser does not have it.
    pub(super) wording: String,
    /// The reason for the correct answer.
    pub(super) reason: Option<String>,
    choices: Vec<String>,
}

impl PollLabels {
    /// Describes a question.
    pub(super) fn new(shared: &Shared, lessons: LessonTexts<'_>, question: &RoomQuestion) -> Self {
        let texts = &shared.texts;
        let found = question.page().and_then(|id| {
            let custom = lessons.room.session()?.custom_page_for_review(id);
            custom.map(|page| (page, 0)).or_else(|| lessons.room.lesson_with(lessons.library, id))
        });
        let locate = |id: &LessonPage| {
            let title = found.as_ref().map_or(&id.lesson, |(lesson, _)| &lesson.title).clone();
            let custom =
                lessons.room.client().and_then(|client| Some(client.room().page(id)?.index as u64));
            let number = custom.unwrap_or(id.page).saturating_add(1);
            (title, texts.with(key!("room-page-number"), &[("number", number.into())]))
        };
        let ((activity, location), wording, reason) = match question {
            &RoomQuestion::Exam(number) => {
                let wording = exam::task(number).map(|task| {
                    let choices = task.choices().into_iter().map(|it| name(shared, it));
                    (question_text(shared, &task), choices.collect())
                });
                let number = [("number", number.saturating_add(1).into())];
                let location = texts.with(key!("room-question-number"), &number);
                ((texts.get(key!("room-exam")), location), wording, None)
            }
            RoomQuestion::Reply(reply) => (
                locate(&reply.page),
                ReplyVote::of(question).map(|vote| reply_wording(texts, &vote)),
                None,
            ),
            RoomQuestion::Page(id) => {
                let page = found.as_ref().map(|(lesson, index)| &lesson.pages[*index]);
                let correct =
                    page.and_then(|page| page.choices().iter().find(|choice| choice.is_correct));
                (
                    locate(id),
                    page.and_then(page_wording),
                    correct.map(|choice| plain_text(&choice.feedback)),
                )
            }
        };
        let (question, wording, choices) = match wording {
            Some((text, choices)) => (format!("{location}: {text}"), text, choices),
            None => (location.clone(), location, Vec::new()),
        };
        Self { activity, question, wording, reason, choices }
    }

    /// Describes a question that the player of a server answered during a lesson. The room does not
    /// store its wording.
    pub(super) fn at_seat(shared: &Shared, number: usize) -> Self {
        let question =
            shared.texts.with(key!("room-question-number"), &[("number", number.into())]);
        Self { activity: shared.texts.get(key!("room-lessons")), question, ..Self::default() }
    }

    /// Returns the text of these choices. An unknown choice is shown as a number, such as `#2`.
    pub(super) fn answer(&self, chosen: &BTreeSet<u8>) -> String {
        let text = |nth: usize| self.choices.get(nth).cloned().unwrap_or(format!("#{}", nth + 1));
        chosen.iter().map(|nth| text((*nth).into())).collect::<Vec<_>>().join(", ")
    }
}

/// Returns the question of a vote on a server's reply, and the text of each choice.
pub(super) fn reply_wording(texts: &Texts, vote: &ReplyVote) -> (String, Vec<String>) {
    let args = [("server", vote.server.into()), ("kind", vote.kind.name().into())];
    let choice = |answer| match answer {
        Answer::Role(role) => texts.get(explain::role_key(role)),
        Answer::Response(SeatResponse::Yes) => texts.with(key!("seat-yes"), &args[1..]),
        Answer::Response(SeatResponse::No) => texts.with(key!("seat-no"), &args[1..]),
        _ => texts.get(key!("seat-silence")),
    };
    let question =
        if vote.is_about_role() { key!("room-role-question") } else { key!("room-reply-question") };
    (texts.with(question, &args), vote.choices().map(choice).into())
}

/// Returns the question on a lesson page, which is the last paragraph or heading before the choices, and the
/// text of each choice.
fn page_wording(page: &Page) -> Option<(String, Vec<String>)> {
    let intro = page.body.iter().take_while(|block| !matches!(block, Block::Choices(_)));
    let lines = intro.filter_map(|block| match block {
        Block::Paragraph(line) | Block::Heading(line) => Some(line),
        _ => None,
    });
    let choices = page.choices().iter().map(|choice| plain_text(&choice.answer)).collect();
    Some((plain_text(lines.last()?), choices))
}

fn plain_text(line: &[Inline]) -> String {
    let text = |part: &Inline| match part {
        Inline::Text(text) | Inline::Code(text) => text.clone(),
        Inline::Strong(inner) | Inline::Emphasis(inner) | Inline::Link(_, inner) => {
            plain_text(inner)
        }
        Inline::Break => " ".to_owned(),
    };
    line.iter().map(text).collect()
}
