//! A run as a link: `#r1.` and letters, to stand behind the page's address.
//!
//! `r1` is the form and its version; a run that goes on from a moment of another one has `r2`, and says
//! behind its settings how it begins. The letters are base64url without padding: the number of
//! bytes that follow, the run, what was to be seen, the bookmarks and the name as in `compact`, and a
//! CRC-32 over everything from the `r` on. It finds what a messenger does to a link; it is no
//! protection against somebody who writes one.

#[cfg(feature = "english")]
use std::fmt;

use cluster::history::RunError;
use script::Sentence;
use text::key;

use super::bytes::{ByteReader, ByteWriter, Damage, seal, unseal};
use super::compact::{self, Starts};
use super::saved::Saved;
use super::try_out::{Rejection, try_out};

/// The letter and the version of the form.
const KIND: char = 'r';
const VERSION: u64 = 2;

/// The last version that had no runs but those with a fresh cluster. They still have it, so that who
/// gets a link can open it with an older page.
const FRESH_ONLY: u64 = 1;

/// The most characters of a link's fragment.
pub const MAX_LINK_CHARS: usize = 32_000;

/// The most moments of a run in a link: who clicks on it waits until they are carried out.
pub const MAX_LINK_MOMENTS: u64 = 200_000;

/// The most work, counted in events, that the run in a link can make. An event counts for more
/// where it keeps much in memory.
pub const MAX_LINK_WORK: usize = 2_000_000;

/// Why there is no link, or why one can't be opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkError {
    /// The address has a fragment that is no run.
    NotALink,
    /// It has a version that is not known here.
    FromTheFuture(u64),
    /// The end of the link is missing.
    Cut,
    /// Its checksum is wrong, or it has values that are impossible.
    Altered,
    /// It has more than [`MAX_LINK_CHARS`].
    TooLong,
    /// The run has more than [`MAX_LINK_MOMENTS`].
    TooManyMoments,
    /// The run makes more than [`MAX_LINK_WORK`].
    TooMuchWork,
    /// An act or a setting of the run is refused.
    Run(RunError),
    /// An act, counted from 1, that there is no way to tell.
    Unsayable(usize),
}

impl LinkError {
    /// The error as a translatable sentence.
    #[must_use]
    pub fn sentence(self) -> Sentence {
        match self {
            Self::NotALink => Sentence::of(key!("link-not-a-link")),
            Self::FromTheFuture(version) => {
                let versions = [("version", version.into()), ("known", VERSION.into())];
                Sentence::with(key!("link-from-the-future"), versions)
            }
            Self::Cut => Sentence::of(key!("link-cut")),
            Self::Altered => Sentence::of(key!("link-altered")),
            Self::TooLong => {
                Sentence::with(key!("link-too-long"), [("most", MAX_LINK_CHARS.into())])
            }
            Self::TooManyMoments => {
                Sentence::with(key!("link-too-many-moments"), [("most", MAX_LINK_MOMENTS.into())])
            }
            Self::TooMuchWork => Sentence::of(key!("link-too-much-work")),
            Self::Run(error) => {
                Sentence::with(key!("link-run"), [("why", Sentence::from(error).into())])
            }
            Self::Unsayable(number) => {
                Sentence::with(key!("link-unsayable"), [("number", number.into())])
            }
        }
    }
}

#[cfg(feature = "english")]
impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for LinkError {}

impl From<Rejection> for LinkError {
    fn from(unfit: Rejection) -> Self {
        match unfit {
            Rejection::Run(error) => Self::Run(error),
            Rejection::TooMuchWork => Self::TooMuchWork,
        }
    }
}

impl From<Damage> for LinkError {
    fn from(damage: Damage) -> Self {
        match damage {
            Damage::Foreign => Self::NotALink,
            Damage::Version(version) => Self::FromTheFuture(version),
            Damage::Cut => Self::Cut,
            Damage::Altered => Self::Altered,
        }
    }
}

/// The fragment of a link, `#` included.
///
/// # Errors
/// The limit that the run is over, or the act for which links have no form.
pub fn to_fragment(saved: &Saved) -> Result<String, LinkError> {
    check(saved)?;
    let version = if saved.run.start.is_some() { VERSION } else { FRESH_ONLY };
    let mut out = ByteWriter::default();
    compact::write_run(&mut out, &saved.run, starts(version)).map_err(LinkError::Unsayable)?;
    compact::write_shown(&mut out, &saved.shown);
    compact::write_bookmarks(&mut out, &saved.bookmarks);
    compact::write_name(&mut out, saved.name.as_deref());
    let fragment = format!("#{}", seal(KIND, version, &out.into_bytes()));
    if fragment.len() > MAX_LINK_CHARS { Err(LinkError::TooLong) } else { Ok(fragment) }
}

/// Reads the saved run in a URL fragment, with or without the leading `#`.
///
/// # Errors
/// If the link is damaged or unreadable, exceeds a limit, or holds a run that can't be carried out.
pub fn from_fragment(fragment: &str) -> Result<Saved, LinkError> {
    let fragment = fragment.trim();
    if fragment.len() > MAX_LINK_CHARS {
        return Err(LinkError::TooLong);
    }
    let (version, body) = unseal(KIND, VERSION, fragment.strip_prefix('#').unwrap_or(fragment))?;
    let saved = read(version, &mut ByteReader::new(&body)).ok_or(LinkError::Altered)?;
    check(&saved)?;
    Ok(saved)
}

fn starts(version: u64) -> Starts {
    if version <= FRESH_ONLY { Starts::Fresh } else { Starts::Stated }
}

fn read(version: u64, bytes: &mut ByteReader<'_>) -> Option<Saved> {
    let run = compact::read_run(bytes, starts(version))?;
    let shown = compact::read_shown(bytes, run.moments)?;
    let bookmarks = compact::read_bookmarks(bytes, run.moments)?;
    let name = compact::read_name(bytes)?.map(Into::into);
    bytes.end()?;
    Some(Saved { run, shown, bookmarks, name })
}

fn check(saved: &Saved) -> Result<(), LinkError> {
    if saved.run.moments > MAX_LINK_MOMENTS {
        return Err(LinkError::TooManyMoments);
    }
    Ok(try_out(&saved.run, MAX_LINK_WORK)?)
}
