//! The binary encoding of the progress through a lesson.

use cluster::history::BranchId;
use lesson::{Answers, MAX_PAGES, PageAnswer};

use super::bytes::{ByteReader, ByteWriter};
use super::run::{read_position, write_position};
use super::values::{read_mode, write_mode};
use crate::progress::{StoredCheckpoint, StoredLesson};

/// The maximum number of lesson steps that can be saved. No realistic lesson has this many.
const MAX_STEPS: usize = 2_000;

/// The maximum number of answers. Each page can ask its question twice.
const MAX_ANSWERS: usize = 2 * MAX_PAGES;

/// The maximum length of a lesson id, in bytes.
const MAX_SLUG_BYTES: usize = 200;

impl StoredLesson {
    /// Returns whether the progress is within the format's limits.
    fn is_within_limits(&self) -> bool {
        self.checkpoints.len() <= MAX_STEPS && self.slug.len() <= MAX_SLUG_BYTES
    }

    /// Writes the progress. If it exceeds the format's limits, records that there is no progress
    /// instead.
    pub(crate) fn write(progress: Option<&Self>, out: &mut ByteWriter) {
        let progress = progress.filter(|progress| progress.is_within_limits());
        out.byte(progress.is_some().into());
        if let Some(Self { slug, is_closed, checkpoints, answers }) = progress {
            out.bytes(slug.as_bytes());
            out.byte((*is_closed).into());
            out.number(checkpoints.len() as u64);
            checkpoints.iter().for_each(|checkpoint| checkpoint.write(out));
            out.number(answers.iter().count() as u64);
            answers.iter().for_each(|answer| write_answer(answer, out));
        }
    }

    /// Reads the progress. `has_answers` is false for storage versions before 4, which did not save
    /// answers.
    pub(crate) fn read(bytes: &mut ByteReader<'_>, has_answers: bool) -> Option<Option<Self>> {
        if bytes.byte()? == 0 {
            return Some(None);
        }
        let slug = bytes.text(MAX_SLUG_BYTES)?.into();
        let is_closed = bytes.byte()? == 1;
        let count = bytes.count(MAX_STEPS)?;
        let checkpoints =
            (0..count).map(|_| StoredCheckpoint::read(bytes)).collect::<Option<_>>()?;
        let count = if has_answers { bytes.count(MAX_ANSWERS)? } else { 0 };
        let answers = (0..count).map(|_| read_answer(bytes)).collect::<Option<_>>()?;
        Some(Some(Self { slug, is_closed, checkpoints, answers: Answers::from_stored(answers) }))
    }
}

/// Writes an answer. A choice that was selected but not submitted is not saved.
fn write_answer(answer: &PageAnswer, out: &mut ByteWriter) {
    out.number(answer.page as u64);
    out.byte(
        u8::from(answer.is_repeated)
            | u8::from(answer.is_shown) << 1
            | u8::from(answer.is_by_others) << 2,
    );
    out.byte(answer.graded);
}

fn read_answer(bytes: &mut ByteReader<'_>) -> Option<PageAnswer> {
    let (page, flags, graded) = (bytes.count(usize::MAX)?, bytes.byte()?, bytes.byte()?);
    let (is_repeated, is_shown, is_by_others) = (flags & 1 != 0, flags & 2 != 0, flags & 4 != 0);
    Some(PageAnswer { page, is_repeated, graded, marked: None, is_shown, is_by_others })
}

impl StoredCheckpoint {
    fn write(&self, out: &mut ByteWriter) {
        out.number(self.page as u64);
        out.number(self.line as u64);
        out.number(self.branch.0.into());
        write_position(out, self.position, self.at);
        write_mode(out, self.mode);
    }

    fn read(bytes: &mut ByteReader<'_>) -> Option<Self> {
        let page = bytes.count(usize::MAX)?;
        let line = bytes.count(usize::MAX)?;
        let branch = BranchId(bytes.number()?.try_into().ok()?);
        let (position, at) = read_position(bytes, u64::MAX)?;
        Some(Self { page, line, branch, position, at, mode: read_mode(bytes)? })
    }
}
