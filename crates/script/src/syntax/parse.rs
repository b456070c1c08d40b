//! Parses scripts and lines.

use std::ops::Range;

use text::{Key, key};

use crate::language::condition::Conditions;
use crate::language::instruction::{Instruction, MessageOp};
use crate::limits::{MAX_LINE_BYTES, MAX_LINES, MAX_SCRIPT_BYTES};
use crate::runner::statement::{Error, Script, Statement};
use crate::sentence::Sentence;
use crate::syntax::arguments::conditions;
use crate::syntax::cursor::{Cursor, THEN};
use crate::syntax::instructions::command;
use crate::syntax::talk::NOTE;

/// Parses a whole script.
///
/// # Errors
/// Returns the error for the first line that does not parse.
pub fn parse(text: &str) -> Result<Script, Error> {
    lines(text).collect::<Result<_, _>>().map(|lines| Script { lines })
}

/// Checks the syntax of a script.
///
/// # Errors
/// Returns the error for the first line that does not parse.
pub fn check(text: &str) -> Result<(), Error> {
    lines(text).try_for_each(|line| line.map(|_| ()))
}

/// Parses a script lazily, so that each line can run before the next one is parsed. Blank lines and
/// comments are skipped.
pub fn lines(text: &str) -> impl Iterator<Item = Result<Statement, Error>> {
    let is_too_long = text.len() > MAX_SCRIPT_BYTES;
    let too_long = is_too_long.then(|| {
        let limit = [("most", MAX_SCRIPT_BYTES.into())];
        Err(Error { line: 1, message: Sentence::with(key!("error-script-too-long"), limit) })
    });
    let text = if is_too_long { "" } else { text };
    let lines = (1..).zip(text.lines()).filter_map(|(number, line)| {
        let command = if number > MAX_LINES {
            Err(Sentence::with(key!("error-too-many-lines"), [("most", MAX_LINES.into())]))
        } else {
            parse_line(line)
        };
        command
            .map(|command| command.map(|it| Statement::new(number, it)))
            .map_err(|sentence| Error { line: number, message: sentence })
            .transpose()
    });
    lines.chain(too_long)
}

/// Parses one line. Returns `None` if it is blank or only a comment.
///
/// # Errors
/// Returns the syntax error.
pub fn parse_line(line: &str) -> Result<Option<Instruction>, Sentence> {
    // A note has a limit of its own, which the page checks.
    if line.len() > MAX_LINE_BYTES && Cursor::new(line).peek() != NOTE {
        return Err(Sentence::with(key!("error-line-too-long"), [("most", MAX_LINE_BYTES.into())]));
    }
    let mut cursor = Cursor::new(without_comment(line));
    if cursor.is_done() {
        return Ok(None);
    }
    let command = command(&mut cursor)?;
    cursor.end()?;
    Ok(Some(command))
}

/// Parses a sequence of stages separated by `then`. Each stage is written like the conditions in an
/// `expect` line.
///
/// # Errors
/// Returns the syntax error.
pub fn parse_stages(text: &str) -> Result<Vec<Conditions>, Sentence> {
    if text.len() > MAX_LINE_BYTES {
        return Err(Sentence::with(key!("error-line-too-long"), [("most", MAX_LINE_BYTES.into())]));
    }
    let mut cursor = Cursor::new(text);
    let mut stages = vec![conditions(&mut cursor)?];
    while cursor.eat_word(THEN) {
        stages.push(conditions(&mut cursor)?);
    }
    cursor.end()?;
    Ok(stages)
}

/// The errors that are reported while the cursor is still at the offending token.
const TOKEN_ERRORS: [Key; 7] = [
    key!("error-expected"),
    key!("error-expected-at-end"),
    key!("error-unknown"),
    key!("error-surplus"),
    key!("error-no-server-name"),
    key!("error-out-of-range"),
    key!("error-open-text"),
];

impl Error {
    /// Returns the byte range to highlight for this error. `line` is the text of the line on which
    /// the error occurred.
    ///
    /// If a particular token caused the error, the range covers that token. If a token is missing
    /// at the end of the line, the range is empty. For any other error, it covers the whole
    /// instruction.
    #[must_use]
    pub fn span(&self, line: &str) -> Range<usize> {
        let code = without_comment(line).trim_end();
        let mut cursor = Cursor::new(code);
        let start = code.len() - cursor.rest().len();
        let Err(error) = command(&mut cursor).and_then(|_| cursor.end()) else {
            return start..code.len();
        };
        let is_at_token = matches!(&error, Sentence::Text(key, _) if TOKEN_ERRORS.contains(key));
        if error != self.message {
            // Parsing the line gives a different error, so the line is not script code (it may be a
            // lesson's prose). Highlight all of it.
            let end = line.trim_end().len();
            return end - line.trim().len()..end;
        }
        if !is_at_token {
            return start..code.len();
        }
        let token = if cursor.peek().is_empty() { cursor.peek_item() } else { cursor.peek() };
        let at = code.len() - cursor.rest().len();
        at..at + token.len()
    }
}

/// Strips the comment from a line. A `#` inside a string or in `deliver #12` does not start a
/// comment.
fn without_comment(line: &str) -> &str {
    let mut in_string = false;
    for (at, c) in line.char_indices() {
        match c {
            '"' => in_string = !in_string,
            '#' if !in_string && !is_message_number(&line[..at], &line[at + 1..]) => {
                return &line[..at];
            }
            _ => {}
        }
    }
    line
}

/// Returns whether the `#` between `before` and `after` starts a message number.
fn is_message_number(before: &str, after: &str) -> bool {
    let mut words = before.split_whitespace();
    let verb = words.next().filter(|&verb| verb != "you").or_else(|| words.next());
    let takes_messages =
        verb.is_some_and(|verb| MessageOp::ALL.iter().any(|action| action.word() == verb));
    let number = after.split_whitespace().next().unwrap_or_default();
    takes_messages
        && words.all(|word| word.starts_with('#'))
        && after.starts_with(number)
        && !number.is_empty()
        && number.bytes().all(|byte| byte.is_ascii_digit())
}
