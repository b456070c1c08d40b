//! Custom lessons: those that come from a file, a link or a room rather than from the course.
//!
//! The page keeps the Markdown source of each one, so that it can pass the lesson on. Every custom
//! lesson is untrusted, whatever its origin. Its size is limited, its text never becomes markup, and
//! its web links show where they lead. Unless it is from the user's own file, it is labeled as not
//! being part of the course.

use std::cell::Cell;
use std::rc::Rc;

use app_state::{LessonAction, Notice, ProgressAction, Reading, UiAction};
use lesson::{Block, FROM_A_FILE, Inline, Lesson, LessonError, LessonErrorKind, Link};
use saved_work::custom_lessons;
use text::{Texts, key};
use wasm_bindgen_futures::spawn_local;
use web_sys::Url;
use yew::prelude::*;

use super::reader;
use crate::ui::browser::is_embedded;
use crate::ui::kept_text::KeptText;
use crate::ui::shared::Shared;
use crate::ui::storage::Area;

/// The tab's latest custom lesson, in packed (serialized) form.
const PACKED: KeptText = KeptText("raft-workshop-packed-lesson");

/// The source of that lesson.
const SOURCE: KeptText = KeptText("raft-workshop-lesson-source");

/// The source of the latest lesson that the user has opened from a file.
const OWN_SOURCE: KeptText = KeptText("raft-workshop-own-lesson");

/// The address of the Raft paper, to which references such as "§5.2" link.
const PAPER: &str = "https://raft.github.io/raft.pdf";

/// Parses an untrusted lesson without running or opening it. Its ID is [`FROM_A_FILE`].
///
/// # Errors
/// Fails if the lesson is invalid or too large, or if the Markdown parser fails to load.
pub async fn read(source: Rc<str>) -> Result<Rc<Lesson>, LessonError> {
    // A program that writes a run file may embed a lesson file with its byte order mark. From there,
    // the source reaches links, browser storage and rooms.
    let text = source.trim_start_matches('\u{feff}');
    let lesson = with_link_hosts(reader::read(FROM_A_FILE, text).await?);
    Ok(Rc::new(Lesson { source: Some(source), ..lesson }))
}

/// Makes each web link of an untrusted lesson show where it leads.
pub(crate) fn with_link_hosts(mut lesson: Lesson) -> Lesson {
    let host_of = |address: &str| Url::new(address).ok().map(|url| url.host());
    for page in &mut lesson.pages {
        label_blocks(&mut page.body, &host_of);
        label_blocks(&mut page.notes, &host_of);
    }
    lesson
}

/// Opens an untrusted lesson at the page with this zero-based index, or shows why it is invalid.
pub fn open(shared: &Shared, source: Rc<str>, page: usize) {
    let shared = shared.clone();
    spawn_local(async move {
        match read(source).await {
            Ok(lesson) => shared.dispatch(LessonAction::Open(lesson, page)),
            Err(error) => shared.dispatch(UiAction::Notify(Notice::Lesson(error))),
        }
    });
}

/// Resumes the custom lesson that came with a link, a file or a stored session, once `source` has
/// been parsed.
#[hook]
pub(super) fn use_resume(shared: &Shared, source: Option<Rc<str>>) {
    let shared = shared.clone();
    use_effect_with(source, move |source| {
        let is_stale = Rc::new(Cell::new(false));
        if let Some(source) = source.clone() {
            let is_stale = is_stale.clone();
            spawn_local(async move {
                match read(source).await {
                    _ if is_stale.get() => {}
                    Ok(lesson) => shared.dispatch(ProgressAction::Resume(Some(lesson))),
                    Err(error) => {
                        // If only the download failed, keep the lesson for the next reload.
                        if error.kind != LessonErrorKind::NoReader {
                            shared.dispatch(ProgressAction::Resume(None));
                        }
                        shared.dispatch(UiAction::Notify(Notice::Lesson(error)));
                    }
                }
            });
        }
        move || is_stale.set(true)
    });
}

/// Renders the label that sets a custom lesson apart from the course. Renders nothing for any other
/// lesson.
pub fn label(texts: &Texts, slug: &str) -> Html {
    html! {
        if slug == FROM_A_FILE {
            <p class="lesson-custom">{ texts.get(key!("lesson-custom")) }</p>
        }
    }
}

/// Records that the user has opened a file with this lesson, so they know where it comes from.
pub(crate) fn remember_as_own(source: &str) {
    OWN_SOURCE.set(source);
}

/// Returns whether the user has opened this lesson from a file, rather than from a link or a room.
#[hook]
pub(super) fn use_is_own(reading: &Reading) -> bool {
    let is_in_own_file = use_memo(reading.lesson().source.clone(), |source| {
        source.is_some() && OWN_SOURCE.get().as_deref() == source.as_deref()
    });
    reading.is_draft() || *is_in_own_file
}

/// Saves the open lesson as the tab's latest custom lesson, wherever it came from, for the presenter
/// window. Also keeps it for its [address](address_id). An embedded page saves nothing, because it shares its
/// storage with other frames.
#[hook]
pub(super) fn use_remembered(reading: Option<&Reading>) {
    let lesson =
        reading.map(|reading| reading.lesson().clone()).filter(|lesson| lesson.is_custom());
    use_effect_with(lesson, |lesson| {
        let Some(lesson) = lesson.as_ref().filter(|_| !is_embedded()) else { return };
        PACKED.set(&lesson::pack([&**lesson]));
        // A challenge from a room has no source.
        SOURCE.set(lesson.source.as_deref().unwrap_or_default());
        lesson.source.iter().for_each(|source| custom_lessons::remember(&Area::Shared, source));
    });
}

/// Returns the ID of a lesson in the page's address. That of a custom lesson names its source, which only this
/// browser has.
pub(super) fn address_id(lesson: &Lesson) -> String {
    match &lesson.source {
        Some(source) => format!("{FROM_A_FILE}-{}", custom_lessons::name_of(source)),
        None => lesson.slug.clone(),
    }
}

/// Returns the source of the custom lesson that has this [`address_id`].
pub(super) fn source_at(id: &str) -> Option<Rc<str>> {
    let name = id.strip_prefix(FROM_A_FILE)?.strip_prefix('-')?;
    let in_tab = SOURCE.get().filter(|source| custom_lessons::name_of(source) == name);
    in_tab.or_else(|| custom_lessons::find(&Area::Shared, name)).map(Rc::from)
}

/// Returns the tab's latest custom lesson. It has no source if an earlier release saved it.
pub(super) fn latest() -> Option<Rc<Lesson>> {
    let mut lesson = lesson::unpack(&latest_packed()?).ok()?.into_iter().next()?;
    lesson.source = SOURCE.get().filter(|source| !source.is_empty()).map(Rc::from);
    Some(Rc::new(lesson))
}

/// Returns the packed form of the tab's latest custom lesson.
pub(crate) fn latest_packed() -> Option<String> {
    PACKED.get()
}

/// A function that returns the host of a URL, or `None` if the URL is invalid.
type HostOf<'a> = &'a dyn Fn(&str) -> Option<String>;

fn label_blocks(blocks: &mut [Block], host_of: HostOf<'_>) {
    for block in blocks {
        match block {
            Block::Heading(text) | Block::Paragraph(text) => label_links(text, host_of),
            Block::List(_, items) => items.iter_mut().for_each(|it| label_blocks(it, host_of)),
            Block::Quote(inner) => label_blocks(inner, host_of),
            Block::Choices(choices) => choices.iter_mut().for_each(|choice| {
                label_links(&mut choice.answer, host_of);
                label_links(&mut choice.feedback, host_of);
            }),
            Block::Code(_) => {}
        }
    }
}

/// Appends the host to the text of each web link, except for links to the Raft paper.
fn label_links(text: &mut [Inline], host_of: HostOf<'_>) {
    for inline in text {
        match inline {
            Inline::Link(link, inner) => {
                label_links(inner, host_of);
                if let Link::Web(to) = link
                    && to.split('#').next() != Some(PAPER)
                {
                    let host = host_of(to).unwrap_or_else(|| "?".to_owned());
                    // The isolate keeps a direction override in the text from reversing the host.
                    let label = Inline::Text(format!(" \u{2066}({host})\u{2069}"));
                    // A page from a room has its labels already, unless its sender is dishonest.
                    inner.extend((inner.last() != Some(&label)).then_some(label));
                }
            }
            Inline::Strong(inner) | Inline::Emphasis(inner) => label_links(inner, host_of),
            Inline::Text(_) | Inline::Code(_) | Inline::Break => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson(text: &str) -> Lesson {
        let source = format!("---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---\n\n{text}\n");
        lesson::read(FROM_A_FILE, &source).expect("the lesson is valid")
    }

    #[test]
    fn every_web_link_but_the_paper_gets_its_host() {
        let link = "[a](https://example.org/a)";
        let text = format!(
            "# {link}\n\n**{link}** §5.2\n\n> 1. {link}\n\n- [x] {link}\n  c\n- [ ] b\n  d\n"
        );
        let mut body = lesson(&text).pages.remove(0).body;
        label_blocks(&mut body, &|_| Some("HOST".to_owned()));
        assert_eq!(format!("{body:?}").matches("(HOST)").count(), 4, "{body:?}");
    }
}
