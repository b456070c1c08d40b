//! Runs and what belongs to them in as few bytes as can be.

use std::rc::Rc;

use cluster::MAX_TIME_US;
use cluster::history::{Bookmark, MAX_ACTS, MAX_BOOKMARKS, MAX_MOMENTS, Run};
use raft::Micros;

use super::act::Trail;
use super::bytes::{ByteReader, ByteWriter};
use super::parts::MODES;
use super::saved::{MAX_NAME_BYTES, Shown, View, in_order, short};
use super::settings::{read_settings, write_settings};
use super::start::{read_start, write_start};

/// Whether a form can tell how a run begins that goes on from another one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Starts {
    /// It was made before there were such runs.
    Fresh,
    /// It says for each run how it begins.
    Stated,
}

/// # Errors
/// The number of the act, counted from 1, that there is no way to tell.
pub(super) fn write_run(out: &mut ByteWriter, run: &Run, starts: Starts) -> Result<(), usize> {
    write_settings(out, &run.settings);
    if starts == Starts::Stated {
        out.maybe(run.start.as_deref(), write_start);
    }
    out.number(run.moments);
    out.number(run.acts.len() as u64);
    let mut trail = Trail::new(run.settings);
    for (number, act) in (1_usize..).zip(&run.acts) {
        trail.write(out, act).ok_or(number)?;
    }
    Ok(())
}

pub(super) fn read_run(bytes: &mut ByteReader<'_>, starts: Starts) -> Option<Run> {
    let settings = read_settings(bytes)?;
    let start = match starts {
        Starts::Fresh => None,
        Starts::Stated => bytes.maybe(|bytes| read_start(bytes, &settings).map(Rc::new))?,
    };
    let moments = bytes.number_up_to(MAX_MOMENTS)?;
    let count = bytes.count(MAX_ACTS)?;
    let mut trail = Trail::new(settings);
    let acts = (0..count).map(|_| trail.read(bytes)).collect::<Option<_>>()?;
    Some(Run { settings, start, acts, moments })
}

pub(super) fn write_shown(out: &mut ByteWriter, shown: &Shown) {
    write_place(out, shown.place, shown.at);
    let view = View::ALL.iter().position(|view| *view == shown.view).unwrap_or(0);
    let mode = MODES.iter().position(|mode| *mode == shown.mode).unwrap_or(0);
    out.byte((view * MODES.len() + mode) as u8);
}

/// Reads the display state of a run with so many moments.
pub(super) fn read_shown(bytes: &mut ByteReader<'_>, moments: u64) -> Option<Shown> {
    let (place, at) = read_place(bytes, moments)?;
    let how = usize::from(bytes.byte()?);
    let (view, mode) = (*View::ALL.get(how / MODES.len())?, MODES[how % MODES.len()]);
    Some(Shown { place, at, mode, view })
}

pub(super) fn write_place(out: &mut ByteWriter, place: u64, at: Micros) {
    out.number(place);
    out.number(at);
}

pub(super) fn read_place(bytes: &mut ByteReader<'_>, moments: u64) -> Option<(u64, Micros)> {
    Some((bytes.number_up_to(moments)?, bytes.number_up_to(MAX_TIME_US)?))
}

pub(super) fn write_bookmarks(out: &mut ByteWriter, bookmarks: &[Bookmark]) {
    let bookmarks = &bookmarks[..bookmarks.len().min(MAX_BOOKMARKS)];
    out.number(bookmarks.len() as u64);
    for bookmark in bookmarks {
        write_place(out, bookmark.place, bookmark.at);
        write_name(out, Some(&bookmark.name));
    }
}

pub(super) fn read_bookmarks(bytes: &mut ByteReader<'_>, moments: u64) -> Option<Vec<Bookmark>> {
    let count = bytes.count(MAX_BOOKMARKS)?;
    let bookmark = |_| {
        let (place, at) = read_place(bytes, moments)?;
        Some(Bookmark { place, at, name: read_name(bytes)??.into() })
    };
    (0..count).map(bookmark).collect::<Option<_>>().map(in_order)
}

/// Writes a name; having none is written as an empty one.
pub(super) fn write_name(out: &mut ByteWriter, name: Option<&str>) {
    out.bytes(short(name.unwrap_or_default()).as_bytes());
}

pub(super) fn read_name<'a>(bytes: &mut ByteReader<'a>) -> Option<Option<&'a str>> {
    bytes.text(MAX_NAME_BYTES).map(|name| Some(name).filter(|name| !name.is_empty()))
}
