//! Basic types: server IDs, time, terms, log positions and client values.

use std::fmt;

use arrayvec::ArrayString;

/// A virtual time or duration, in microseconds.
pub type Micros = u64;

/// A term, Raft's logical clock (§5.1). It is 0 before the first election.
pub type Term = u64;

/// A log index. The first entry has index 1, and 0 means "before the first entry".
pub type Index = u64;

/// The maximum number of servers in a cluster.
pub const MAX_SERVERS: usize = 9;

/// The maximum size of a client's value, in bytes.
pub const MAX_VALUE_BYTES: usize = 16;

/// A server's ID, from `S1` to `S9`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServerId(u8);

impl ServerId {
    /// Returns the ID with this number, or `None` if the number is not between 1 and 9.
    #[must_use]
    pub fn new(number: usize) -> Option<Self> {
        (1..=MAX_SERVERS).contains(&number).then_some(Self(number as u8))
    }

    /// Returns the server's number: 3 for `S3`.
    #[must_use]
    pub fn number(self) -> usize {
        usize::from(self.0)
    }

    /// Returns the server's zero-based index in per-server arrays: 2 for `S3`.
    #[must_use]
    pub fn slot(self) -> usize {
        self.number() - 1
    }
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

impl fmt::Debug for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// A set of servers, iterated in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct ServerSet(u16);

impl ServerSet {
    /// Returns the first `count` servers: `S1` to `S{count}`.
    #[must_use]
    pub fn first(count: usize) -> Self {
        (1..=count).filter_map(ServerId::new).collect()
    }

    /// Adds a server to the set.
    pub fn insert(&mut self, server: ServerId) {
        self.0 |= 1 << server.slot();
    }

    /// Removes a server from the set, if present.
    pub fn remove(&mut self, server: ServerId) {
        self.0 &= !(1 << server.slot());
    }

    /// Returns whether the server is in the set.
    #[must_use]
    pub fn contains(self, server: ServerId) -> bool {
        self.0 & (1 << server.slot()) != 0
    }

    /// Returns the number of servers in the set.
    #[must_use]
    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns whether the set is empty.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns this set with `server` added.
    #[must_use]
    pub fn with(mut self, server: ServerId) -> Self {
        self.insert(server);
        self
    }

    /// Returns this set with `server` removed.
    #[must_use]
    pub fn without(mut self, server: ServerId) -> Self {
        self.remove(server);
        self
    }

    /// Returns the servers that are in either set.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the servers that are in both sets.
    #[must_use]
    pub fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// Returns the servers that are in this set but not in `other`.
    #[must_use]
    pub fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Iterates over the servers in ascending order.
    pub fn iter(self) -> impl DoubleEndedIterator<Item = ServerId> + Clone {
        (1..=MAX_SERVERS as u8).map(ServerId).filter(move |&server| self.contains(server))
    }

    /// Returns the size of a majority of this set. Any two majorities overlap (§5.2).
    #[must_use]
    pub fn majority(self) -> usize {
        self.len() / 2 + 1
    }
}

impl FromIterator<ServerId> for ServerSet {
    fn from_iter<I: IntoIterator<Item = ServerId>>(servers: I) -> Self {
        let mut set = Self::default();
        servers.into_iter().for_each(|server| set.insert(server));
        set
    }
}

impl fmt::Display for ServerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (nth, server) in self.iter().enumerate() {
            write!(f, "{}{server}", if nth == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

impl fmt::Debug for ServerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{{{self}}}")
    }
}

/// The index and term of an entry, displayed as `index@term`, such as `4@2`.
///
/// Two entries with the same ID have the same content (Log Matching, §5.3). `0@0` precedes the
/// first entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct EntryId {
    /// The position in the log, starting at 1.
    pub index: Index,
    /// The term of the leader that created the entry.
    pub term: Term,
}

impl fmt::Display for EntryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.index, self.term)
    }
}

/// A client's command for the state machine: 1 to [`MAX_VALUE_BYTES`] bytes of visible text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(ArrayString<MAX_VALUE_BYTES>);

/// The reason a string is not a valid [`Value`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueError {
    /// The string is empty.
    Empty,
    /// The string is longer than [`MAX_VALUE_BYTES`] bytes.
    TooLong,
    /// The string contains whitespace, a control character or a character reserved by the script
    /// language.
    Forbidden(char),
    /// The string would be mistaken for a no-op or a configuration entry.
    Reserved,
}

impl fmt::Display for ValueError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => write!(f, "a value cannot be empty"),
            Self::TooLong => write!(f, "a value cannot be longer than {MAX_VALUE_BYTES} bytes"),
            Self::Forbidden(c) => write!(
                f,
                "a value cannot contain {c:?}: use visible characters other than \", @ and #"
            ),
            Self::Reserved => {
                write!(f, "{NO_OP} and {MEMBERS}… are reserved for no-op and configuration entries")
            }
        }
    }
}

impl std::error::Error for ValueError {}

/// The text form of a no-op entry.
pub(crate) const NO_OP: &str = "no-op";

/// The prefix of a configuration entry's text form. The full text looks like `members:S1,S2`, or
/// like `members:S1,S2/S2,S3` for a joint configuration (C-old,new).
pub(crate) const MEMBERS: &str = "members:";

impl Value {
    /// Validates `text` as a value.
    ///
    /// # Errors
    /// Fails if the text is empty, too long or reserved, or contains a forbidden character.
    pub fn new(text: &str) -> Result<Self, ValueError> {
        if text.is_empty() {
            return Err(ValueError::Empty);
        }
        if text == NO_OP || text.starts_with(MEMBERS) {
            return Err(ValueError::Reserved);
        }
        let is_forbidden = |c: &char| c.is_whitespace() || c.is_control() || "\"@#".contains(*c);
        if let Some(c) = text.chars().find(is_forbidden) {
            return Err(ValueError::Forbidden(c));
        }
        ArrayString::from(text).map(Self).map_err(|_| ValueError::TooLong)
    }

    /// Returns the value as a string.
    #[must_use]
    pub fn as_str(&self) -> &str {
        self.0.as_str()
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.as_str())
    }
}
