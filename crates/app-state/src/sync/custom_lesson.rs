//! A room's custom lesson. The conductor sends its source to the presenter's other tabs, and each page to
//! everyone once it is on screen. Both are untrusted.

use std::cell::RefCell;
use std::rc::Rc;

use lesson::{FROM_A_FILE, Lesson};
use room::{LessonPage, Room, RoomAction, RoomQuestion, RoomToken, SharedPage, SharedText};

use crate::Reading;

/// A presenter's copy of the room's custom lesson.
#[derive(Clone, PartialEq, Default)]
pub(super) enum CustomLesson {
    /// The room has no custom lesson, or it is invalid.
    #[default]
    None,
    /// The tab has yet to parse the lesson.
    Pending,
    Parsed(Rc<Lesson>),
}

impl CustomLesson {
    pub(super) fn get(&self) -> Option<&Rc<Lesson>> {
        match self {
            Self::Parsed(lesson) => Some(lesson),
            Self::None | Self::Pending => None,
        }
    }
}

/// The IDs of a lesson's pages under one key.
struct PageIds(Rc<Lesson>, RoomToken, Rc<[LessonPage]>);

thread_local! {
    /// The latest result of [`custom_page_ids`], which reads the whole lesson and is needed on every change.
    static PAGE_IDS: RefCell<Option<PageIds>> = const { RefCell::new(None) };
}

fn custom_page_ids(lesson: &Rc<Lesson>, key: RoomToken) -> Rc<[LessonPage]> {
    PAGE_IDS.with_borrow_mut(|known| {
        known.take_if(|PageIds(other, other_key, _)| {
            !Rc::ptr_eq(other, lesson) || *other_key != key
        });
        let id = |page| LessonPage { lesson: lesson.progress_id(), page: key.disguise(page) };
        let ids = || PageIds(lesson.clone(), key, lesson.page_ids().into_iter().map(id).collect());
        known.get_or_insert_with(ids).2.clone()
    })
}

/// Returns the room's ID for the page on screen. A custom lesson has none without the presenter's `key`.
pub(super) fn page_id(reading: &Reading, key: Option<RoomToken>) -> Option<LessonPage> {
    let (lesson, page) = (reading.lesson(), reading.page());
    Some(match lesson.is_custom() {
        true => custom_page_ids(lesson, key?)[page].clone(),
        false => LessonPage { lesson: lesson.slug.clone(), page: page as u64 },
    })
}

/// Returns the next part of the open lesson's source that the room lacks. A lesson without a source withdraws
/// the previous one.
pub(super) fn next_source_part(reading: &Reading, room: &Room) -> Option<RoomAction> {
    room.lesson
        .next_part(reading.lesson().source.as_deref().unwrap_or_default())
        .map(RoomAction::Lesson)
}

/// Returns the next part that the room lacks of a page whose answer was revealed during an outage, or else
/// of the page on screen.
pub(super) fn next_page_part(reading: &Reading, room: &Room, key: RoomToken) -> Option<RoomAction> {
    let (lesson, ids) = (reading.lesson(), custom_page_ids(reading.lesson(), key));
    let asked = |id: &LessonPage| room.journal.asked(&RoomQuestion::Page(id.clone()));
    let next_part = |index: usize, is_answered: bool, known: Option<&SharedPage>| {
        let text =
            lesson.pack_page(index, is_answered, index == reading.page() && reading.is_explained());
        let id = ids[index].clone();
        let known = known
            .filter(|page| (&page.id, page.index, page.is_answered) == (&id, index, is_answered));
        let content =
            known.map_or(&SharedText::default(), |page| &page.content).next_part(&text)?;
        Some(RoomAction::Page(SharedPage { id, index, is_answered, hidden_ms: None, content }))
    };
    // A page that has left the screen gets its answer for the review, if everyone has seen that.
    let newest = room.participants.keys().next_back();
    let was_seen = |id| {
        asked(id).zip(newest).is_some_and(|(asked, newest)| room.has_seen_answer(asked, *newest))
    };
    let owed = room
        .pages
        .iter()
        .filter(|page| !page.is_answered || page.content.get().is_none())
        .find_map(|page| {
            let index = ids
                .iter()
                .position(|id| *id == page.id)
                .filter(|index| *index != reading.page())?;
            was_seen(&page.id).then(|| next_part(index, true, Some(page)))?
        });
    let is_answered = asked(&ids[reading.page()]).is_some_and(|asked| asked.is_shown());
    owed.or_else(|| {
        next_part(
            reading.page(),
            is_answered,
            room.pages.last().filter(|page| page.hidden_ms.is_none()),
        )
    })
}

/// A page, and a lesson that has only this page.
type UnpackedPage = (SharedPage, Rc<Lesson>);

/// The pages of custom lessons that this tab has unpacked, ending with the latest.
#[derive(Default)]
pub(super) struct Pages(RefCell<Vec<UnpackedPage>>);

impl Pages {
    /// Returns a lesson that has only this page. While an update is incomplete, it is the previous version.
    pub(super) fn get(&self, page: &SharedPage) -> Option<Rc<Lesson>> {
        let Some(text) = page.content.get() else { return self.unpacked(&page.id) };
        let mut unpacked = self.0.borrow_mut();
        let is_same_form =
            |known: &SharedPage| (&known.id, known.is_answered) == (&page.id, page.is_answered);
        let known =
            unpacked.iter().find(|(known, _)| is_same_form(known) && known.content == page.content);
        if let Some((_, lesson)) = known {
            return Some(lesson.clone());
        }
        let lesson = lesson::unpack(text).ok()?.pop().filter(|lesson| lesson.pages.len() == 1)?;
        let lesson = Rc::new(Lesson { slug: FROM_A_FILE.to_owned(), ..lesson });
        unpacked.retain(|(known, _)| !is_same_form(known));
        unpacked.push((page.clone(), lesson.clone()));
        Some(lesson)
    }

    /// Returns the latest result of [`Self::get`]. The code of the first paint uses this, so that it needs no
    /// parser.
    pub(super) fn unpacked(&self, id: &LessonPage) -> Option<Rc<Lesson>> {
        self.0.borrow().iter().rfind(|(known, _)| known.id == *id).map(|(_, lesson)| lesson.clone())
    }
}
