//! A scanner for the plain JSON that nearly every trace line uses: strings without escapes, short
//! non-negative integers and lists of such integers.
//!
//! A line may list hundreds of log entries. The page is compiled for size, which makes `serde_json`
//! take several function calls per byte, so this scanner is tried first. Each method returns `None`
//! for anything that is not plain, and the caller then parses the line with `serde_json`.

use serde_json::Value;

/// The number of decimal digits that always fit in a `u64`.
const MAX_DIGITS: usize = 19;

/// A position in a JSON text.
pub(super) struct PlainJson<'a> {
    text: &'a str,
    pub(super) offset: usize,
}

impl<'a> PlainJson<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, offset: 0 }
    }

    /// Skips spaces and returns the next byte.
    pub(super) fn peek(&mut self) -> Option<u8> {
        let bytes = self.text.as_bytes();
        while self.offset < bytes.len() && bytes[self.offset] == b' ' {
            self.offset += 1;
        }
        bytes.get(self.offset).copied()
    }

    /// Consumes the next byte if it is `byte`.
    pub(super) fn eat(&mut self, byte: u8) -> Option<()> {
        (self.peek()? == byte).then(|| self.offset += 1)
    }

    pub(super) fn string(&mut self) -> Option<&'a str> {
        self.eat(b'"')?;
        let (bytes, start) = (self.text.as_bytes(), self.offset);
        let mut end = start;
        while end < bytes.len() && !matches!(bytes[end], b'"' | b'\\' | ..b' ') {
            end += 1;
        }
        self.offset = end + 1;
        (bytes.get(end) == Some(&b'"')).then(|| &self.text[start..end])
    }

    /// Reads the digits at the current offset. A fraction or an exponent is left unread, so the
    /// caller fails when it expects a comma.
    #[inline(always)]
    fn integer(&mut self) -> Option<u64> {
        let (bytes, start) = (self.text.as_bytes(), self.offset);
        let (mut end, mut number) = (start, 0_u64);
        while end < bytes.len() && bytes[end].is_ascii_digit() {
            number = number.wrapping_mul(10).wrapping_add(u64::from(bytes[end] - b'0'));
            end += 1;
        }
        self.offset = end;
        match end - start {
            1 => Some(number),
            2..=MAX_DIGITS if bytes[start] != b'0' => Some(number),
            _ => None,
        }
    }

    pub(super) fn integers(&mut self) -> Option<Vec<u64>> {
        self.eat(b'[')?;
        if self.eat(b']').is_some() {
            return Some(Vec::new());
        }
        let bytes = self.text.as_bytes();
        let end = self.offset + memchr::memchr(b']', &bytes[self.offset..])?;
        // Every integer but the last takes at least two bytes.
        let mut list = vec![0; (end - self.offset).div_ceil(2)];
        let (slots, mut count) = (&mut list[..], 0);
        loop {
            let number = self.integer()?;
            slots[count] = number;
            count += 1;
            match bytes[self.offset] {
                b',' => self.offset += 1 + usize::from(bytes[self.offset + 1] == b' '),
                _ => break,
            }
        }
        list.truncate(count);
        self.eat(b']').map(|()| list)
    }

    /// Reads any plain value other than an object.
    pub(super) fn value(&mut self) -> Option<Value> {
        let (word, value) = match self.peek()? {
            b'"' => return self.string().map(Value::from),
            b'[' => return self.integers().map(Value::from),
            b't' => ("true", Value::Bool(true)),
            b'f' => ("false", Value::Bool(false)),
            b'n' => ("null", Value::Null),
            b'-' => ("-1", Value::from(-1)),
            _ => return self.integer().map(Value::from),
        };
        self.text[self.offset..].starts_with(word).then_some(())?;
        self.offset += word.len();
        Some(value)
    }
}
