//! A cursor over the tokens of a script line, and the syntax errors that it reports.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::str::FromStr;

use cluster::CLOCK_PERCENT;
use raft::{Entry, EntryId, Micros, Payload, ServerId, Value};
use text::{Key, key, to_lowercase};

use crate::language::notation::{Comparison, Number, Span};
use crate::language::spelling::is_same_keyword;
use crate::sentence::Sentence;

/// The maximum number of characters of user input that an error quotes.
const MAX_QUOTED_CHARS: usize = 40;

/// The quotation marks that people type instead of `"`.
const OTHER_QUOTES: [char; 7] = ['\'', '‘', '’', '“', '”', '«', '»'];

/// The keyword between conditions that must hold at the same time.
pub(crate) const AND: &str = "and";

/// The keyword between conditions that must hold one after another.
pub(crate) const THEN: &str = "then";

/// The word that can replace a server's name in a command.
const LEADER: &str = "leader";

/// The part of a line that has not been parsed yet. It never starts with whitespace.
#[derive(Clone, Copy)]
pub(crate) struct Cursor<'a> {
    rest: &'a str,
    /// The server that the word `leader` names, or `None` where it does not name one.
    pub(crate) leader: Option<ServerId>,
    /// Whether that word has been parsed as a server.
    pub(crate) has_named_leader: bool,
}

impl<'a> Cursor<'a> {
    pub(crate) fn new(line: &'a str) -> Self {
        Self { rest: line.trim(), leader: None, has_named_leader: false }
    }

    /// Returns the unparsed text.
    pub(crate) fn rest(self) -> &'a str {
        self.rest
    }

    pub(crate) fn is_done(self) -> bool {
        self.rest.is_empty()
    }

    /// Returns whether the cursor is at the end of the line or at the end of a condition.
    pub(crate) fn is_at_end_of_clause(self) -> bool {
        self.is_done() || [AND, THEN].contains(&self.peek())
    }

    /// Returns the next word, which ends at whitespace or at a symbol such as `->`, `>=`, `|`, `/`
    /// or `"`. The word is empty if a symbol or the end of the line comes next.
    pub(crate) fn peek(self) -> &'a str {
        let ends = |(at, c): &(usize, char)| {
            c.is_whitespace() || "<>=|/#\"".contains(*c) || self.rest[*at..].starts_with("->")
        };
        self.up_to(self.rest.char_indices().find(ends))
    }

    /// Returns everything up to the next whitespace, including symbols.
    pub(crate) fn peek_item(self) -> &'a str {
        self.up_to(self.rest.char_indices().find(|(_, c)| c.is_whitespace()))
    }

    fn up_to(self, end: Option<(usize, char)>) -> &'a str {
        &self.rest[..end.map_or(self.rest.len(), |(at, _)| at)]
    }

    /// Consumes the text that [`Cursor::peek`] or [`Cursor::peek_item`] returned.
    pub(crate) fn skip(&mut self, token: &str) {
        self.rest = self.rest[token.len()..].trim_start();
    }

    /// Consumes this word if it comes next.
    pub(crate) fn eat_word(&mut self, word: &str) -> bool {
        let is_next = self.peek() == word;
        if is_next {
            self.skip(word);
        }
        is_next
    }

    /// Consumes this symbol if it comes next.
    pub(crate) fn eat_symbol(&mut self, symbol: &str) -> bool {
        let is_next = self.rest.starts_with(symbol);
        if is_next {
            self.skip(symbol);
        }
        is_next
    }

    /// Checks that the whole line has been consumed.
    pub(crate) fn end(self) -> Result<(), Sentence> {
        if self.is_done() {
            return Ok(());
        }
        Err(Sentence::with(key!("error-surplus"), [("found", self.found().into())]))
    }

    /// Returns the text up to the next whitespace, quoted for an error message.
    fn found(self) -> String {
        quote_input(self.peek_item())
    }

    /// Builds the error "expected …, found …". `what` describes the expected token.
    pub(crate) fn expected(self, what: Key) -> Sentence {
        self.expected_with(Sentence::of(what))
    }

    /// Builds the same error as [`Self::expected`], but takes a description that can have
    /// placeholders.
    pub(crate) fn expected_with(self, what: Sentence) -> Sentence {
        let what = ("what", what.into());
        if self.is_done() {
            Sentence::with(key!("error-expected-at-end"), [what])
        } else {
            Sentence::with(key!("error-expected"), [what, ("found", self.found().into())])
        }
    }

    /// Parses one of the `known` keywords. `what` names their category, such as "command" or
    /// "setting".
    pub(crate) fn one_of<T: Copy>(
        &mut self,
        what: Key,
        known: &[(&'static str, T)],
    ) -> Result<T, Sentence> {
        let word = self.peek();
        let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
        match known.iter().find(|(name, _)| is_same_keyword(name, word)) {
            Some((_, value)) => {
                self.skip(word);
                Ok(*value)
            }
            None if word.is_empty() => {
                let what = Sentence::of(what).into();
                let parts = [("what", what), ("known", names.join(", ").into())];
                Err(self.expected_with(Sentence::with(key!("error-what-known"), parts)))
            }
            None => Err(unknown(Sentence::of(what), word, &names)),
        }
    }

    pub(crate) fn server(&mut self) -> Result<ServerId, Sentence> {
        if let Some(leader) = self.leader
            && self.eat_word(LEADER)
        {
            self.has_named_leader = true;
            return Ok(leader);
        }
        let word = self.peek();
        let server =
            parse_server(word).ok_or_else(|| self.expected(key!("error-what-server")))??;
        self.skip(word);
        Ok(server)
    }

    /// Returns whether a server name comes next. A name counts even if its number is out of range.
    pub(crate) fn at_server(self) -> bool {
        parse_server(self.peek()).is_some() || (self.leader.is_some() && self.peek() == LEADER)
    }

    /// Parses one or more servers, up to the next symbol or the end of the condition.
    pub(crate) fn servers(&mut self) -> Result<Vec<ServerId>, Sentence> {
        let mut servers = vec![self.server()?];
        let has_more = |cursor: Self| !cursor.peek().is_empty() && !cursor.rest.starts_with('+');
        while has_more(*self) && !self.is_at_end_of_clause() {
            servers.push(self.server()?);
        }
        Ok(servers)
    }

    pub(crate) fn integer(&mut self) -> Result<u64, Sentence> {
        let word = self.peek();
        if !is_digits(word) {
            return Err(self.expected(key!("error-what-number")));
        }
        let number = word.parse().map_err(|_| out_of_range(word, 0, u64::MAX))?;
        self.skip(word);
        Ok(number)
    }

    pub(crate) fn time(&mut self) -> Result<Micros, Sentence> {
        let word = self.peek();
        let time = parse_time(word).ok_or_else(|| self.invalid_time(key!("error-what-time")))?;
        self.skip(word);
        Ok(time)
    }

    /// Builds the error for a duration that does not parse. `what` describes the expected syntax.
    fn invalid_time(self, what: Key) -> Sentence {
        let overflows = |time: &&str| {
            let number = ["us", "ms", "s"].iter().find_map(|unit| time.strip_suffix(unit));
            number.is_some_and(is_digits) && parse_time(time).is_none()
        };
        match self.peek().split("..").find(overflows) {
            Some(time) => out_of_range(time, Span(0), Span(Micros::MAX)),
            None => self.expected(what),
        }
    }

    /// Parses a range `min..max`, or a single duration that serves as both ends.
    pub(crate) fn time_range(&mut self) -> Result<(Micros, Micros), Sentence> {
        let word = self.peek();
        let (min, max) = word.split_once("..").unwrap_or((word, word));
        let times = parse_time(min).zip(parse_time(max));
        let times = times.ok_or_else(|| self.invalid_time(key!("error-what-times")))?;
        self.skip(word);
        Ok(times)
    }

    /// Parses a percentage from `0%` to `100%`.
    pub(crate) fn percent(&mut self) -> Result<u8, Sentence> {
        self.percent_in(0..=100)
    }

    /// Parses a clock drift such as `+10%`, `-10%` or `0%`.
    pub(crate) fn signed_percent(&mut self) -> Result<i8, Sentence> {
        self.percent_in(CLOCK_PERCENT)
    }

    fn percent_in<T>(&mut self, range: RangeInclusive<T>) -> Result<T, Sentence>
    where
        T: FromStr + PartialOrd + Display,
    {
        let word = self.peek();
        let is_integer = |number: &&str| is_digits(number.trim_prefix(['+', '-']));
        let number = word.strip_suffix('%').filter(is_integer);
        let number = number.ok_or_else(|| self.expected(key!("error-what-share")))?;
        let percent = number.parse().ok().filter(|percent| range.contains(percent));
        let percent = percent.ok_or_else(|| {
            out_of_range(word, format!("{}%", range.start()), format!("{}%", range.end()))
        })?;
        self.skip(word);
        Ok(percent)
    }

    /// Parses `=`, `>=` or `<=`. The default is `=`.
    fn comparison(&mut self) -> Comparison {
        let symbol = Comparison::OPERATORS.iter().find(|(symbol, _)| self.eat_symbol(symbol));
        symbol.map_or(Comparison::Equal, |(_, comparison)| *comparison)
    }

    pub(crate) fn number(&mut self) -> Result<Number, Sentence> {
        let comparison = self.comparison();
        Ok(Number { comparison, value: self.integer()? })
    }

    pub(crate) fn time_number(&mut self) -> Result<Number, Sentence> {
        let comparison = self.comparison();
        Ok(Number { comparison, value: self.time()? })
    }

    /// Returns whether a quoted string comes next.
    pub(crate) fn at_string(self) -> bool {
        self.rest.starts_with('"')
    }

    /// Parses a string in double quotes.
    pub(crate) fn string(&mut self) -> Result<&'a str, Sentence> {
        let Some(open) = self.rest.strip_prefix('"') else {
            // Use the unquoted word as the example, so that the error shows the correction.
            let word = self.peek_item().trim_matches(OTHER_QUOTES);
            let example = if Value::new(word).is_ok() { word } else { "x" };
            let what = Sentence::with(key!("error-what-text"), [("example", example.into())]);
            return Err(self.expected_with(what));
        };
        let Some((text, _)) = open.split_once('"') else {
            return Err(Sentence::of(key!("error-open-text")));
        };
        let len = text.len() + 2;
        self.skip(&self.rest[..len]);
        Ok(text)
    }

    /// Returns whether an entry or a log position comes next. No other token contains `@`.
    pub(crate) fn at_entry(self) -> bool {
        self.peek_item().contains('@')
    }

    /// Parses zero or more entries.
    pub(crate) fn entries(&mut self) -> Result<Vec<Entry>, Sentence> {
        let mut entries = Vec::new();
        while self.at_entry() {
            entries.push(self.entry()?);
        }
        Ok(entries)
    }

    fn entry(&mut self) -> Result<Entry, Sentence> {
        let item = self.peek_item();
        let (payload, term) =
            item.rsplit_once('@').ok_or_else(|| self.expected(ENTRY_DESCRIPTION))?;
        let payload = payload.parse::<Payload>()?;
        let term = parse_digits(term).ok_or_else(|| self.expected(ENTRY_DESCRIPTION))?;
        self.skip(item);
        Ok(Entry { term, payload })
    }

    /// Parses a log position, `index@term`.
    pub(crate) fn entry_id(&mut self) -> Result<EntryId, Sentence> {
        let item = self.peek_item();
        let id = item.split_once('@').and_then(|(index, term)| {
            Some(EntryId { index: parse_digits(index)?, term: parse_digits(term)? })
        });
        let id = id.ok_or_else(|| self.expected(key!("error-what-position")))?;
        self.skip(item);
        Ok(id)
    }
}

/// The description of an entry in error messages.
pub(crate) const ENTRY_DESCRIPTION: Key = key!("error-what-entry");

/// Builds the error for a value outside the range `min..=max`.
pub(crate) fn out_of_range(word: &str, min: impl Display, max: impl Display) -> Sentence {
    let parts = [
        ("found", quote_input(word).into()),
        ("min", min.to_string().into()),
        ("max", max.to_string().into()),
    ];
    Sentence::with(key!("error-out-of-range"), parts)
}

fn is_digits(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses `S` followed by digits. Returns `None` for any other word, and an error if the number is
/// out of range.
fn parse_server(word: &str) -> Option<Result<ServerId, Sentence>> {
    let number = word.strip_prefix('S').filter(|number| !number.is_empty())?;
    if !number.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let known = number.parse().ok().filter(|_| !number.starts_with('0')).and_then(ServerId::new);
    let unknown =
        || Sentence::with(key!("error-no-server-name"), [("word", quote_input(word).into())]);
    Some(known.ok_or_else(unknown))
}

fn parse_digits(word: &str) -> Option<u64> {
    // `parse` alone would accept a leading `+`.
    word.bytes().all(|byte| byte.is_ascii_digit()).then(|| word.parse().ok())?
}

fn parse_time(word: &str) -> Option<Micros> {
    let (number, mut unit) = ["us", "ms", "s"]
        .into_iter()
        .zip([1, 1_000, 1_000_000])
        .find_map(|(name, unit)| Some((word.strip_suffix(name)?, unit)))?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let mut time = parse_digits(whole)?.checked_mul(unit)?;
    parse_digits(fraction)?;
    for digit in fraction.trim_end_matches('0').bytes() {
        // The resolution is one microsecond.
        unit = (unit % 10 == 0).then_some(unit / 10)?;
        time = time.checked_add(u64::from(digit - b'0') * unit)?;
    }
    Some(time)
}

/// Quotes user input for an error message. Long input is truncated, and invisible characters are
/// escaped.
pub(crate) fn quote_input(text: &str) -> String {
    let start: String = text.chars().take(MAX_QUOTED_CHARS).flat_map(char::escape_debug).collect();
    let ellipsis = if text.chars().nth(MAX_QUOTED_CHARS).is_some() { "…" } else { "" };
    format!("`{start}{ellipsis}`")
}

/// Builds the error for an unknown keyword. The error suggests a valid keyword with the same
/// meaning or a similar spelling. If there is none, it lists them all.
pub(crate) fn unknown(what: Sentence, word: &str, known: &[&str]) -> Sentence {
    let hint = match synonym(word, known).or_else(|| closest_keyword(word, known)) {
        Some(near) => Sentence::with(key!("error-did-you-mean"), [("near", near.into())]),
        None => Sentence::with(key!("error-known"), [("known", known.join(", ").into())]),
    };
    let parts = [("what", what.into()), ("word", quote_input(word).into()), ("guess", hint.into())];
    Sentence::with(key!("error-unknown"), parts)
}

/// Words that other tools use, each with the keyword that has the same meaning here.
const SYNONYMS: [(&str, &str); 27] = [
    ("kill", "crash"),
    ("stop", "crash"),
    ("fail", "crash"),
    ("start", "restart"),
    ("reboot", "restart"),
    ("recover", "restart"),
    ("freeze", "pause"),
    ("unpause", "resume"),
    ("isolate", "partition"),
    ("disconnect", "cut"),
    ("connect", "heal"),
    ("reconnect", "heal"),
    ("campaign", "timeout"),
    ("elect", "timeout"),
    ("propose", "request"),
    ("put", "request"),
    ("get", "read"),
    ("lose", "drop"),
    ("wait", "run"),
    ("sleep", "run"),
    ("tick", "run"),
    ("assert", "expect"),
    ("disable", "break"),
    ("enable", "restore"),
    ("compact", "snapshot"),
    ("servers", "cluster"),
    ("nodes", "cluster"),
];

/// Returns the keyword among `known` that means the same as `word`.
fn synonym(word: &str, known: &[&str]) -> Option<&'static str> {
    let (_, keyword) = SYNONYMS.iter().find(|(other, _)| other.eq_ignore_ascii_case(word))?;
    known.contains(keyword).then_some(keyword)
}

/// Returns the keyword that is most similar to `word`, allowing about one typo per three letters.
fn closest_keyword<'a>(word: &str, known: &[&'a str]) -> Option<&'a str> {
    // A word this long cannot be a misspelled keyword, and comparing it would be slow.
    if word.chars().nth(MAX_QUOTED_CHARS).is_some() {
        return None;
    }
    let distance =
        |name: &str| strsim::damerau_levenshtein(&to_lowercase(word), &to_lowercase(name));
    let (near, typos) =
        known.iter().map(|name| (*name, distance(name))).min_by_key(|(_, typos)| *typos)?;
    (typos <= word.chars().count().div_ceil(3)).then_some(near)
}
