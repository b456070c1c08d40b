//! Parses scripts and lines.

use text::key;

use crate::language::condition::Conditions;
use crate::language::instruction::{Instruction, NoteAct};
use crate::limits::{MAX_LINE_BYTES, MAX_LINES, MAX_SCRIPT_BYTES};
use crate::runner::statement::{Error, Script, Statement};
use crate::sentence::Sentence;
use crate::syntax::arguments::conditions;
use crate::syntax::cursor::{THEN, Words};
use crate::syntax::instructions::command;

/// Parses a whole script.
///
/// # Errors
/// Returns the error of the first line that does not parse.
pub fn parse(text: &str) -> Result<Script, Error> {
    lines(text).collect::<Result<_, _>>().map(|lines| Script { lines })
}

/// Checks the syntax of a script. Unlike [`parse`], it does not link in the runner.
///
/// # Errors
/// Returns the error of the first line that does not parse.
pub fn check(text: &str) -> Result<(), Error> {
    instructions(text).try_for_each(|line| line.map(|_| ()))
}

/// Parses a script lazily, so that each line can run before the next one is parsed. Blank lines and
/// comments are skipped.
pub fn lines(text: &str) -> impl Iterator<Item = Result<Statement, Error>> {
    instructions(text).map(|line| line.map(|(number, command)| Statement::new(number, command)))
}

/// Returns the instructions of a script with their line numbers.
fn instructions(text: &str) -> impl Iterator<Item = Result<(usize, Instruction), Error>> {
    let is_too_long = text.len() > MAX_SCRIPT_BYTES;
    let too_long = is_too_long.then(|| {
        let most = [("most", MAX_SCRIPT_BYTES.into())];
        Err(Error { line: 1, sentence: Sentence::with(key!("error-script-too-long"), most) })
    });
    let text = if is_too_long { "" } else { text.strip_prefix('\u{feff}').unwrap_or(text) };
    let lines = (1..).zip(text.lines()).filter_map(|(number, line)| {
        let command = if number > MAX_LINES {
            Err(Sentence::with(key!("error-too-many-lines"), [("most", MAX_LINES.into())]))
        } else {
            parse_line(line)
        };
        command
            .map(|command| command.map(|command| (number, command)))
            .map_err(|sentence| Error { line: number, sentence })
            .transpose()
    });
    lines.chain(too_long)
}

/// Parses one line. Returns `None` if it is blank or only a comment.
///
/// # Errors
/// Returns the syntax error.
pub fn parse_line(line: &str) -> Result<Option<Instruction>, Sentence> {
    if line.len() > MAX_LINE_BYTES {
        return Err(Sentence::with(key!("error-line-too-long"), [("most", MAX_LINE_BYTES.into())]));
    }
    let mut words = Words::new(without_comment(line));
    if words.is_done() {
        return Ok(None);
    }
    let command = command(&mut words)?;
    words.end()?;
    Ok(Some(command))
}

/// Parses a sequence of conditions in `expect` syntax, separated by `then`.
///
/// # Errors
/// Returns the syntax error.
pub fn parse_course(text: &str) -> Result<Vec<Conditions>, Sentence> {
    if text.len() > MAX_LINE_BYTES {
        return Err(Sentence::with(key!("error-line-too-long"), [("most", MAX_LINE_BYTES.into())]));
    }
    let mut words = Words::new(text);
    let mut course = vec![conditions(&mut words)?];
    while words.eat_word(THEN) {
        course.push(conditions(&mut words)?);
    }
    words.end()?;
    Ok(course)
}

/// Strips the comment from a line. A `#` inside a string or in `deliver #12` does not start a
/// comment.
fn without_comment(line: &str) -> &str {
    let mut in_text = false;
    for (at, c) in line.char_indices() {
        match c {
            '"' => in_text = !in_text,
            '#' if !in_text && !is_note_number(&line[..at], &line[at + 1..]) => return &line[..at],
            _ => {}
        }
    }
    line
}

/// Returns whether the `#` between `before` and `after` starts a message number.
fn is_note_number(before: &str, after: &str) -> bool {
    let mut words = before.split_whitespace();
    let verb = words.next().filter(|&verb| verb != "you").or_else(|| words.next());
    let takes_notes = verb.is_some_and(|verb| NoteAct::ALL.iter().any(|act| act.word() == verb));
    let number = after.split_whitespace().next().unwrap_or_default();
    takes_notes
        && words.all(|word| word.starts_with('#'))
        && after.starts_with(number)
        && !number.is_empty()
        && number.bytes().all(|byte| byte.is_ascii_digit())
}
