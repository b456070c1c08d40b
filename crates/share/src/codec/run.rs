//! The binary encoding of a *run*: the settings and timed commands that define a simulation. This
//! module also encodes the run's display state, bookmarks and name.

use std::rc::Rc;

use cluster::MAX_TIME_US;
use cluster::history::{MAX_COMMANDS, MAX_STEPS, Run};
use raft::Micros;
use script::{MAX_NAME_BYTES, View};

use super::action::ActionCodec;
use super::bytes::{ByteReader, ByteWriter};
use super::settings::{read_settings, write_settings};
use super::start::{read_start, write_start};
use super::values::{MODES, read_mode, write_mode};
use crate::saved::{MAX_BOOKMARKS, SavedBookmark, Shown, sort_bookmarks, truncate_name};

/// Whether a format version can hold a starting state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StartSupport {
    /// Every run starts with a fresh cluster.
    FreshOnly,
    /// Each run has an optional starting state.
    Optional,
}

/// Encodes a run.
///
/// # Errors
/// Returns the 1-based index of the first command that cannot be encoded.
pub(crate) fn write_run(
    out: &mut ByteWriter,
    run: &Run,
    start_support: StartSupport,
) -> Result<(), usize> {
    write_settings(out, &run.settings);
    if start_support == StartSupport::Optional {
        out.optional(run.start.as_deref(), write_start);
    }
    out.number(run.steps);
    out.number(run.commands.len() as u64);
    let mut codec = ActionCodec::new(run.settings);
    for (number, action) in (1_usize..).zip(&run.commands) {
        codec.write(out, action).ok_or(number)?;
    }
    Ok(())
}

pub(crate) fn read_run(bytes: &mut ByteReader<'_>, start_support: StartSupport) -> Option<Run> {
    let settings = read_settings(bytes)?;
    let start = match start_support {
        StartSupport::FreshOnly => None,
        StartSupport::Optional => {
            bytes.optional(|bytes| read_start(bytes, &settings).map(Rc::new))?
        }
    };
    let steps = bytes.number_up_to(MAX_STEPS)?;
    let count = bytes.count(MAX_COMMANDS)?;
    let mut codec = ActionCodec::new(settings);
    let actions = (0..count).map(|_| codec.read(bytes)).collect::<Option<_>>()?;
    Some(Run { settings, start, commands: actions, steps })
}

pub(crate) fn write_display_state(out: &mut ByteWriter, shown: &Shown) {
    write_position(out, shown.position, shown.at);
    let mode = MODES.iter().position(|mode| *mode == shown.mode).unwrap_or(0);
    out.byte((view_index(shown.view) * MODES.len() + mode) as u8);
}

fn view_index(view: View) -> usize {
    View::ALL.iter().position(|known| *known == view).unwrap_or(0)
}

/// Reads a run's display state: the position, time, clock mode and view in which it was shown.
/// `steps` is the length of the run.
pub(crate) fn read_display_state(bytes: &mut ByteReader<'_>, steps: u64) -> Option<Shown> {
    let (position, at) = read_position(bytes, steps)?;
    let view_and_mode = usize::from(bytes.byte()?);
    let (view, mode) =
        (*View::ALL.get(view_and_mode / MODES.len())?, MODES[view_and_mode % MODES.len()]);
    Some(Shown { position, at, mode, view })
}

pub(crate) fn write_position(out: &mut ByteWriter, position: u64, at: Micros) {
    out.number(position);
    out.number(at);
}

pub(crate) fn read_position(bytes: &mut ByteReader<'_>, steps: u64) -> Option<(u64, Micros)> {
    Some((bytes.number_up_to(steps)?, bytes.number_up_to(MAX_TIME_US)?))
}

/// Writes bookmarks with their details. An empty list is the same in every format version.
pub(crate) fn write_bookmarks(out: &mut ByteWriter, bookmarks: &[SavedBookmark]) {
    let bookmarks = &bookmarks[..bookmarks.len().min(MAX_BOOKMARKS)];
    out.number(bookmarks.len() as u64);
    for bookmark in bookmarks {
        write_position(out, bookmark.position, bookmark.at);
        write_name(out, Some(&bookmark.name));
        out.optional(bookmark.mode.as_ref(), |out, mode| write_mode(out, *mode));
        out.number(view_index(bookmark.view.main) as u64);
        out.byte(bookmark.view.shows_roles.into());
        out.number(bookmark.order.into());
        out.byte(bookmark.is_current.into());
    }
}

/// Reads the bookmarks of a run with this many steps. Unless the format version `has_details`, each
/// has only a position and a name.
pub(crate) fn read_bookmarks(
    bytes: &mut ByteReader<'_>,
    steps: u64,
    has_details: bool,
) -> Option<Vec<SavedBookmark>> {
    let count = bytes.count(MAX_BOOKMARKS)?;
    let bookmark = |_| {
        let (position, at) = read_position(bytes, steps)?;
        let name = read_name(bytes)??.into();
        let mut bookmark = SavedBookmark { name, position, at, ..SavedBookmark::default() };
        if has_details {
            bookmark.mode = bytes.optional(read_mode)?;
            bookmark.view.main = View::ALL[bytes.count(View::ALL.len() - 1)?];
            bookmark.view.shows_roles = bytes.flag()?;
            bookmark.order = bytes.number()?.try_into().ok()?;
            bookmark.is_current = bytes.flag()?;
        }
        Some(bookmark)
    };
    (0..count).map(bookmark).collect::<Option<_>>().map(sort_bookmarks)
}

/// Writes a name. A missing name is written as an empty one.
pub(crate) fn write_name(out: &mut ByteWriter, name: Option<&str>) {
    out.bytes(truncate_name(name.unwrap_or_default()).as_bytes());
}

pub(crate) fn read_name<'a>(bytes: &mut ByteReader<'a>) -> Option<Option<&'a str>> {
    bytes.text(MAX_NAME_BYTES).map(|name| Some(name).filter(|name| !name.is_empty()))
}
