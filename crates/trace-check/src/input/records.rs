//! Splits text into records. A record is normally a line. In a JSON array or pretty-printed JSON,
//! each top-level object is a record.

use std::io::{self, BufRead};
use std::mem;
use std::ops::Range;

use memchr::{memchr, memchr2};

/// The maximum length of a line, in bytes.
pub const MAX_LINE_BYTES: usize = 1 << 20;

/// The memory limit for a file that is read in reverse, in bytes.
pub(crate) const MAX_REVERSED_BYTES: usize = 512 << 20;

/// A record's text, line number and byte range, and whether the file ends in the middle of it.
type StoredRecord = (Vec<u8>, usize, Range<u64>, bool);

/// A streaming splitter. Lines may end in `\n`, `\r\n` or `\r`.
pub(crate) struct Records<R> {
    source: R,
    /// Whether the records are JSON objects rather than lines.
    is_json_document: bool,
    /// Whether a lone `\r` ends a line. We assume that it does if the start of the file has more
    /// than twice as many `\r` characters as `\n` characters.
    splits_at_cr: bool,
    /// The current record. Reading stops once it is longer than [`MAX_LINE_BYTES`].
    pub(crate) record: Vec<u8>,
    /// The number of the line on which the current record starts.
    pub(crate) line_number: usize,
    pub(crate) bytes: Range<u64>,
    /// Whether the file ends in the middle of the current record.
    pub(crate) is_unterminated: bool,
    line_breaks: usize,
    /// The remaining records, if the file is read in reverse.
    stack: Option<Vec<StoredRecord>>,
    /// The result of reading the next record, if it has been read ahead.
    peeked: Option<io::Result<Option<StoredRecord>>>,
}

impl<R: BufRead> Records<R> {
    /// Creates a splitter for a file whose first bytes are `beginning`.
    pub(crate) fn new(source: R, beginning: &str) -> Self {
        Self {
            source,
            is_json_document: is_json_document(beginning),
            splits_at_cr: beginning.matches('\r').count() > 2 * beginning.matches('\n').count(),
            record: Vec::new(),
            line_number: 0,
            bytes: 0..0,
            is_unterminated: false,
            line_breaks: 0,
            stack: None,
            peeked: None,
        }
    }

    /// Reads the whole file into memory, so that [`Self::advance`] returns the last record first.
    /// Fails with [`io::ErrorKind::OutOfMemory`] if that takes more than [`MAX_REVERSED_BYTES`].
    pub(crate) fn reverse(&mut self) -> io::Result<()> {
        let (mut stack, mut size) = (Vec::new(), 0);
        while self.advance()? {
            size += size_of::<StoredRecord>() + self.record.len();
            if size > MAX_REVERSED_BYTES {
                return Err(io::ErrorKind::OutOfMemory.into());
            }
            stack.push(self.take());
        }
        self.stack = Some(stack);
        Ok(())
    }

    /// Reads the next record. Returns false at the end of the file.
    pub(crate) fn advance(&mut self) -> io::Result<bool> {
        let stored = self.peeked.take().or_else(|| Some(Ok(self.stack.as_mut()?.pop())));
        if let Some(stored) = stored {
            return Ok(stored?.map(|record| self.restore(record)).is_some());
        }
        self.record.clear();
        self.line_number = self.line_breaks + 1;
        self.bytes.start = self.bytes.end;
        self.is_unterminated = true;
        let mut scanner = ObjectScanner::default();
        while self.is_unterminated && self.record.len() <= MAX_LINE_BYTES {
            let chunk = match self.source.fill_buf() {
                Ok([]) => break,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                other => other?,
            };
            let is_break = |byte: &&u8| **byte == b'\n' || self.splits_at_cr && **byte == b'\r';
            let skipped = match self.is_json_document && self.record.is_empty() {
                true => chunk.iter().take_while(|byte| b" \t\r\n[],".contains(byte)).count(),
                false => 0,
            };
            let end = match (self.is_json_document, self.splits_at_cr) {
                _ if skipped > 0 => None,
                (true, _) => chunk.iter().position(|byte| scanner.ends_at(*byte)),
                (false, true) => memchr2(b'\n', b'\r', chunk),
                (false, false) => memchr(b'\n', chunk),
            };
            let count = if skipped > 0 { skipped } else { end.map_or(chunk.len(), |end| end + 1) };
            self.line_breaks += match self.is_json_document {
                true => chunk[..count].iter().filter(is_break).count(),
                false => usize::from(end.is_some()),
            };
            self.bytes.end += count as u64;
            if skipped > 0 {
                (self.line_number, self.bytes.start) = (self.line_breaks + 1, self.bytes.end);
            } else {
                self.record.extend_from_slice(&chunk[..count]);
            }
            self.is_unterminated = end.is_none();
            self.source.consume(count);
        }
        Ok(!self.record.is_empty())
    }

    /// Returns the record that [`Self::advance`] will read next, or nothing if there is none.
    pub(crate) fn peek(&mut self) -> &[u8] {
        let current = self.take();
        let next = self.advance().map(|exists| exists.then(|| self.take()));
        self.restore(current);
        match self.peeked.insert(next) {
            Ok(Some((record, ..))) => record,
            _ => &[],
        }
    }

    fn take(&mut self) -> StoredRecord {
        (mem::take(&mut self.record), self.line_number, self.bytes.clone(), self.is_unterminated)
    }

    fn restore(&mut self, stored: StoredRecord) {
        (self.record, self.line_number, self.bytes, self.is_unterminated) = stored;
    }
}

/// Returns whether the text starts with an array of objects or with a pretty-printed object.
fn is_json_document(beginning: &str) -> bool {
    let text = beginning.trim_start();
    let is_pretty = ["{\n", "{\r"].iter().any(|start| text.starts_with(start));
    is_pretty || text.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'))
}

/// Finds the end of a top-level JSON object, or of a line of other text between two objects.
#[derive(Default)]
struct ObjectScanner {
    depth: usize,
    in_string: bool,
    is_escaped: bool,
}

impl ObjectScanner {
    fn ends_at(&mut self, byte: u8) -> bool {
        match byte {
            // A line break outside an object ends the record. JSON strings cannot contain line
            // breaks, so a line break inside a string means that the record is malformed, and we
            // end it there too.
            b'\n' if self.depth == 0 || self.in_string => return true,
            _ if self.is_escaped => self.is_escaped = false,
            b'\\' if self.in_string => self.is_escaped = true,
            b'"' => self.in_string = !self.in_string,
            b'{' if !self.in_string => self.depth += 1,
            b'}' if !self.in_string && self.depth > 0 => {
                self.depth -= 1;
                return self.depth == 0;
            }
            _ => {}
        }
        false
    }
}
