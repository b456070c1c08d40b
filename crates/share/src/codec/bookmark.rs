//! The binary encoding of bookmarks, which are the saved form of scenes.

use script::{BuiltIn, MAX_NAME_BYTES, ScenePace};

use super::bytes::{ByteReader, ByteWriter};
use super::run::{read_name, read_position, view_at, view_index, write_name, write_position};
use super::settings::{read_rules, write_rules};
use super::values::{read_mode, write_mode};
use crate::saved::{Moment, SavedBookmark, sort_bookmarks};
use crate::talk::{MAX_NOTE_CHARS, MAX_SCENES};

/// The parts of a bookmark that a format version holds. Each level includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BookmarkParts {
    /// A position and a name.
    Name,
    /// A mode, a view and a place in the talk.
    View,
    /// Everything that a scene has.
    Scene,
}

/// Writes bookmarks with all their parts. An empty list is the same in every format version.
pub(crate) fn write_bookmarks(out: &mut ByteWriter, bookmarks: &[SavedBookmark]) {
    out.number(bookmarks.len() as u64);
    for bookmark in bookmarks {
        write_position(out, bookmark.position, bookmark.at);
        write_name(out, Some(&bookmark.name));
        out.optional(bookmark.mode.as_ref(), |out, mode| write_mode(out, *mode));
        out.number(view_index(bookmark.view) as u64);
        out.number(bookmark.order.into());
        out.byte(bookmark.is_current.into());
        out.bytes(bookmark.note.as_bytes());
        out.optional(bookmark.end.as_ref(), write_moment);
        out.byte((bookmark.pace == ScenePace::Step).into());
        out.optional(bookmark.built_in.as_ref(), write_built_in);
    }
}

/// Reads the bookmarks of a run with this many steps.
pub(crate) fn read_bookmarks(
    bytes: &mut ByteReader<'_>,
    steps: u64,
    parts: BookmarkParts,
) -> Option<Vec<SavedBookmark>> {
    let count = bytes.count(MAX_SCENES)?;
    let bookmarks = (0..count).map(|_| read_bookmark(bytes, steps, parts));
    bookmarks.collect::<Option<_>>().map(sort_bookmarks)
}

fn read_bookmark(
    bytes: &mut ByteReader<'_>,
    steps: u64,
    parts: BookmarkParts,
) -> Option<SavedBookmark> {
    let (position, at) = read_position(bytes, steps)?;
    let name = read_name(bytes)?.unwrap_or_default().into();
    let mut bookmark = SavedBookmark { name, position, at, ..SavedBookmark::default() };
    if parts >= BookmarkParts::View {
        bookmark.mode = bytes.optional(read_mode)?;
        bookmark.view = view_at(bytes.count(usize::MAX)?)?;
        if parts == BookmarkParts::View {
            bookmark.view.shows_roles = bytes.flag()?;
        }
        bookmark.order = bytes.number()?.try_into().ok()?;
        bookmark.is_current = bytes.flag()?;
    }
    if parts == BookmarkParts::Scene {
        let note = bytes.text(usize::MAX).filter(|note| note.chars().count() <= MAX_NOTE_CHARS);
        bookmark.note = note?.into();
        bookmark.end = bytes.optional(|bytes| read_moment(bytes, steps))?;
        bookmark.pace = if bytes.flag()? { ScenePace::Step } else { ScenePace::Play };
        bookmark.built_in = bytes.optional(read_built_in)?;
    }
    Some(bookmark)
}

fn write_moment(out: &mut ByteWriter, moment: &Moment) {
    write_position(out, moment.position, moment.at);
    write_mode(out, moment.mode);
}

fn read_moment(bytes: &mut ByteReader<'_>, steps: u64) -> Option<Moment> {
    let (position, at) = read_position(bytes, steps)?;
    Some(Moment { position, at, mode: read_mode(bytes)? })
}

fn write_built_in(out: &mut ByteWriter, built_in: &BuiltIn) {
    out.byte(matches!(built_in, BuiltIn::Lesson(_)).into());
    match built_in {
        BuiltIn::Lesson(id) => out.bytes(id.as_bytes()),
        BuiltIn::Walkthrough(rules) => write_rules(out, *rules),
    }
}

fn read_built_in(bytes: &mut ByteReader<'_>) -> Option<BuiltIn> {
    if bytes.flag()? {
        return BuiltIn::lesson(bytes.text(MAX_NAME_BYTES)?);
    }
    read_rules(bytes).filter(|rules| !rules.is_empty()).map(BuiltIn::Walkthrough)
}
