//! How far a lesson has been read, as a browser keeps it.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::BranchId;
use lesson::{Answers, MAX_PAGES, PageAnswer};
use raft::Micros;

use super::bytes::{ByteReader, ByteWriter};
use super::compact::{read_place, write_place};
use super::parts::{read_mode, write_mode};

/// The most steps of a lesson that are kept: more than any lesson has that fits into its limits and
/// is read by a person.
const MAX_TURNS: usize = 2_000;

/// The most answers: each page can ask twice.
const MAX_ANSWERS: usize = 2 * MAX_PAGES;

/// The most bytes of a lesson's name.
const MAX_SLUG_BYTES: usize = 200;

/// The lesson that is read, and where it stood after each step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredReading {
    /// The lesson's name in a URL.
    pub slug: Rc<str>,
    /// Whether the reader has left the lesson to play freely.
    pub shut: bool,
    /// Where it stood, step by step; the last one is where it stands.
    pub turns: Vec<StoredTurn>,
    /// The answers given to its questions.
    pub answers: Answers,
}

/// Where a lesson stood, in numbers: page, line, and the place of the table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StoredTurn {
    /// The page, from 0.
    pub page: usize,
    /// How many lines of it had been carried out.
    pub line: usize,
    /// The number of the branch that was shown.
    pub branch: BranchId,
    /// How many moments had been.
    pub place: u64,
    /// The virtual time, in microseconds.
    pub at: Micros,
    /// Whether the notes were held.
    pub mode: Mode,
}

impl StoredReading {
    /// Whether it can be kept: its name is short and its steps are few.
    fn fits(&self) -> bool {
        self.turns.len() <= MAX_TURNS && self.slug.len() <= MAX_SLUG_BYTES
    }

    /// Writes the reading; one that does not fit the limits is left out.
    pub(super) fn write(reading: Option<&Self>, out: &mut ByteWriter) {
        let reading = reading.filter(|reading| reading.fits());
        out.byte(reading.is_some().into());
        if let Some(Self { slug, shut, turns, answers }) = reading {
            out.bytes(slug.as_bytes());
            out.byte((*shut).into());
            out.number(turns.len() as u64);
            turns.iter().for_each(|turn| turn.write(out));
            out.number(answers.iter().count() as u64);
            answers.iter().for_each(|answer| write_answer(answer, out));
        }
    }

    /// Reads a stored reading; older versions stored no answers.
    pub(super) fn read(bytes: &mut ByteReader<'_>, has_answers: bool) -> Option<Option<Self>> {
        if bytes.byte()? == 0 {
            return Some(None);
        }
        let slug = bytes.text(MAX_SLUG_BYTES)?.into();
        let shut = bytes.byte()? == 1;
        let count = bytes.count(MAX_TURNS)?;
        let turns = (0..count).map(|_| StoredTurn::read(bytes)).collect::<Option<_>>()?;
        let count = if has_answers { bytes.count(MAX_ANSWERS)? } else { 0 };
        let answers = (0..count).map(|_| read_answer(bytes)).collect::<Option<_>>()?;
        Some(Some(Self { slug, shut, turns, answers: Answers::of_kept(answers) }))
    }
}

/// Writes an answer. A choice that was only marked is not stored, so it is open again.
fn write_answer(answer: &PageAnswer, out: &mut ByteWriter) {
    out.number(answer.page as u64);
    out.byte(u8::from(answer.is_repeated) | u8::from(answer.is_shown) << 1);
    out.byte(answer.judged);
}

fn read_answer(bytes: &mut ByteReader<'_>) -> Option<PageAnswer> {
    let (page, signs, judged) = (bytes.count(usize::MAX)?, bytes.byte()?, bytes.byte()?);
    let (is_repeated, is_shown) = (signs & 1 != 0, signs & 2 != 0);
    Some(PageAnswer { page, is_repeated, judged, marked: None, is_shown })
}

impl StoredTurn {
    fn write(&self, out: &mut ByteWriter) {
        out.number(self.page as u64);
        out.number(self.line as u64);
        out.number(self.branch.0.into());
        write_place(out, self.place, self.at);
        write_mode(out, self.mode);
    }

    fn read(bytes: &mut ByteReader<'_>) -> Option<Self> {
        let page = bytes.count(usize::MAX)?;
        let line = bytes.count(usize::MAX)?;
        let branch = BranchId(bytes.number()?.try_into().ok()?);
        let (place, at) = read_place(bytes, u64::MAX)?;
        Some(Self { page, line, branch, place, at, mode: read_mode(bytes)? })
    }
}
