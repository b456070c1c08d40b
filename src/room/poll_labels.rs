//! The localized text of a poll. A room stores only the question's ID and the indexes of the
//! choices, so the text comes from the lesson or the exam.

use std::collections::BTreeSet;
use std::rc::Rc;

use app_state::sync::{ReplyVote, Session};
use lesson::seat::{Answer, SeatResponse};
use lesson::{Catalog, Lesson, Page, plain_line};
use room::{LessonPage, RoomQuestion};
use text::{Texts, key};

use crate::exam::{name, question_text};
use crate::lesson::Library;
use crate::ui::shared::Shared;

/// The lessons that a poll's text can come from.
#[derive(Clone, Copy)]
pub(super) struct LessonTexts<'a> {
    pub(super) catalog: Option<&'a Catalog>,
    pub(super) session: &'a Session,
}

impl<'a> LessonTexts<'a> {
    pub(super) fn new(library: &'a Library, session: &'a Session) -> Self {
        Self { catalog: library.catalog.as_deref(), session }
    }

    /// Returns the course's lesson that has a page, and the page's index in it.
    pub(super) fn in_course(self, id: &LessonPage) -> Option<(Rc<Lesson>, usize)> {
        let (lesson, index) = (self.catalog?.get(&id.lesson)?, usize::try_from(id.page).ok()?);
        (index < lesson.pages.len()).then(|| (lesson.clone(), index))
    }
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
            let custom = lessons.session.custom_page_for_review(id);
            custom.map(|page| (page, 0)).or_else(|| lessons.in_course(id))
        });
        let locate = |id: &LessonPage| {
            let title = found.as_ref().map_or(&id.lesson, |(lesson, _)| &lesson.title).clone();
            let custom = lessons.session.client().room().page(id).map(|page| page.index as u64);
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
                    page.map(page_wording),
                    correct.map(|choice| plain_line(&choice.feedback)),
                )
            }
        };
        let (text, choices) = wording.unwrap_or_default();
        let (question, wording) = if text.is_empty() {
            (location.clone(), location)
        } else {
            (format!("{location}: {text}"), text)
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

/// Returns the question on a lesson page, and the text of each choice.
fn page_wording(page: &Page) -> (String, Vec<String>) {
    (page.question(), page.choices().iter().map(|choice| plain_line(&choice.answer)).collect())
}
