//! Share links: a run (a recorded simulation) encoded in the fragment of the page's URL.
//!
//! A fragment consists of `#r`, the format version, a dot, and data in unpadded base64url. The data
//! has three parts: the length of the body, the body itself, and a CRC-32. The CRC covers
//! everything before it, starting with the `r`. It detects accidental damage to a link, but does
//! not protect against tampering.
//!
//! The body holds the run, its display state, its bookmarks and its name. Version 2 added an
//! optional cluster state to start from. Version 3 added the *stamp*, which consists of the version
//! of the simulator's rules and a checksum of the final state. A later release uses the stamp to
//! detect whether the run now replays differently.
//!
//! Version 4 appends the [`Attachments`], compressed with DEFLATE. A run without attachments is
//! still written as version 3.
//!
//! Version 5 gives each bookmark a mode, a view and an order. It also appends the bodies of the other
//! branches that have bookmarks, compressed together. Version 6 gives each bookmark the rest of a
//! scene, and lets a view have the role diagram or lack the side column. It is written only if the run
//! needs it.

#[cfg(feature = "english")]
use std::fmt;

use cluster::Cluster;
use cluster::history::{Run, RunError};
use lesson::notes_as_explanations;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use script::Sentence;
use text::key;

use crate::attachments::Attachments;
use crate::codec::bookmark::{BookmarkParts, read_bookmarks, write_bookmarks};
use crate::codec::bytes::{ByteReader, ByteWriter, FrameError, decode_frame, encode_frame};
use crate::codec::run::{self as codec, StartSupport};
use crate::replay::{self, Opened, ReplayError, Stamp};
use crate::saved::Saved;
use crate::talk::MAX_SCENES;

/// The letter that identifies a link.
const KIND: char = 'r';

/// The current format version.
const VERSION: u64 = 6;

/// The last format version whose bookmarks are only points.
const LAST_VERSION_WITHOUT_SCENES: u64 = 5;

/// The last format version that holds only one branch.
const LAST_VERSION_WITHOUT_BRANCHES: u64 = 4;

/// The last format version that has no attachments.
const LAST_VERSION_WITHOUT_ATTACHMENTS: u64 = 3;

/// The maximum size of the attachments, and of the other branches, after decompression. It has room
/// for a script and a lesson of the maximum size.
const MAX_SECTION_BYTES: usize = 3 << 19;

/// The DEFLATE level that gives the shortest links.
const COMPRESSION_LEVEL: u8 = 9;

/// The last format version that has no stamp.
const LAST_VERSION_WITHOUT_STAMP: u64 = 2;

/// The last format version that cannot hold a starting state.
const LAST_VERSION_WITHOUT_START: u64 = 1;

/// The maximum length of a fragment.
pub const MAX_LINK_CHARS: usize = 32_000;

/// The maximum number of simulation steps in a linked run. The page replays them all
/// before it shows anything.
pub const MAX_LINK_STEPS: u64 = 200_000;

/// The maximum cost of replaying a link's run. Most events cost 1, but an event that uses a lot of
/// memory costs more.
pub(crate) const MAX_LINK_WORK: usize = 2_000_000;

/// The reason why a link cannot be created or opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkError {
    /// The fragment is not a link to a run.
    NotALink,
    /// The format version is newer than this release supports.
    UnsupportedVersion(u64),
    /// The end of the link is missing.
    Truncated,
    /// The checksum is wrong, or the link contains invalid values.
    Altered,
    /// The link is longer than [`MAX_LINK_CHARS`].
    TooLong,
    /// The run has more than [`MAX_LINK_STEPS`] simulation steps.
    TooManySteps,
    /// Replaying the run costs more than [`MAX_LINK_WORK`].
    TooMuchWork,
    /// The run cannot be replayed.
    Run(RunError),
    /// The command with this number, counting from 1, cannot be encoded.
    Unencodable(usize),
}

impl LinkError {
    /// Returns the error as a translatable sentence.
    #[must_use]
    pub fn sentence(self) -> Sentence {
        match self {
            Self::NotALink => Sentence::of(key!("link-not-a-link")),
            Self::UnsupportedVersion(version) => {
                let versions = [("version", version.into()), ("known", VERSION.into())];
                Sentence::with(key!("link-newer-version"), versions)
            }
            Self::Truncated => Sentence::of(key!("link-cut")),
            Self::Altered => Sentence::of(key!("link-altered")),
            Self::TooLong => {
                Sentence::with(key!("link-too-long"), [("most", MAX_LINK_CHARS.into())])
            }
            Self::TooManySteps => {
                Sentence::with(key!("link-too-many-events"), [("most", MAX_LINK_STEPS.into())])
            }
            Self::TooMuchWork => Sentence::of(key!("link-too-much-work")),
            Self::Run(error) => {
                Sentence::with(key!("link-run"), [("why", Sentence::from(error).into())])
            }
            Self::Unencodable(number) => {
                Sentence::with(key!("link-unencodable"), [("number", number.into())])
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

impl From<ReplayError> for LinkError {
    fn from(error: ReplayError) -> Self {
        match error {
            ReplayError::Run(error) => Self::Run(error),
            ReplayError::TooMuchWork => Self::TooMuchWork,
        }
    }
}

impl From<FrameError> for LinkError {
    fn from(error: FrameError) -> Self {
        match error {
            FrameError::WrongKind => Self::NotALink,
            FrameError::Version(version) => Self::UnsupportedVersion(version),
            FrameError::Truncated => Self::Truncated,
            FrameError::Corrupt => Self::Altered,
        }
    }
}

/// Encodes a run as a URL fragment, including the `#`.
///
/// # Errors
/// Fails if the run exceeds a limit, cannot be replayed, or has a command that links cannot encode.
/// Attachments that do not fit are never left out.
pub fn to_fragment(saved: &Saved) -> Result<String, LinkError> {
    let mut sections = vec![saved.attachments.to_bytes()];
    let has_talk = !saved.bookmarks.is_empty() || !saved.other_branches.is_empty();
    let version = if has_talk || saved.shown.view != saved.shown.view.main.into() {
        sections.push(write_other_branches(saved)?);
        VERSION
    } else if saved.attachments.is_empty() {
        sections.clear();
        LAST_VERSION_WITHOUT_ATTACHMENTS
    } else {
        LAST_VERSION_WITHOUT_BRANCHES
    };
    if sections.iter().any(|section| section.len() > MAX_SECTION_BYTES) {
        return Err(LinkError::TooLong);
    }
    let mut out = body(saved, version, Some(&validate(&saved.run, MAX_LINK_WORK)?))?;
    sections.iter().for_each(|section| out.bytes(&compress_to_vec(section, COMPRESSION_LEVEL)));
    frame(version, out)
}

fn write_other_branches(saved: &Saved) -> Result<Vec<u8>, LinkError> {
    if !saved.has_valid_scene_count() {
        return Err(LinkError::TooLong);
    }
    let mut out = ByteWriter::default();
    out.number(saved.other_branches.len() as u64);
    for branch in &saved.other_branches {
        let end = validate(&branch.run, saved.share_of_work(branch, MAX_LINK_WORK))?;
        out.bytes(&body(branch, VERSION, Some(&end))?.into_bytes());
    }
    Ok(out.into_bytes())
}

fn read_other_branches(version: u64, section: &[u8]) -> Option<(Vec<Saved>, Vec<Stamp>)> {
    let mut bytes = ByteReader::new(section);
    let count = bytes.count(MAX_SCENES)?;
    let branch = |_| read(version, &mut ByteReader::new(bytes.bytes(MAX_SECTION_BYTES)?));
    let branches = (0..count).map(branch).collect::<Option<_>>()?;
    bytes.end().map(|()| branches)
}

/// Encodes a run in the oldest format version that can hold it, as version 1 of the room protocol
/// requires. The resulting fragment has no stamp.
pub(crate) fn to_unstamped_fragment(saved: &Saved) -> Result<String, LinkError> {
    validate(&saved.run, MAX_LINK_WORK)?;
    let version = if saved.run.start.is_some() {
        LAST_VERSION_WITHOUT_STAMP
    } else {
        LAST_VERSION_WITHOUT_START
    };
    frame(version, body(saved, version, None)?)
}

/// Encodes everything except the attachments.
fn body(saved: &Saved, version: u64, end: Option<&Cluster>) -> Result<ByteWriter, LinkError> {
    let mut out = ByteWriter::default();
    codec::write_run(&mut out, &saved.run, start_support(version))
        .map_err(LinkError::Unencodable)?;
    codec::write_display_state(&mut out, &saved.shown);
    write_bookmarks(&mut out, &saved.bookmarks);
    codec::write_name(&mut out, saved.name.as_deref());
    if version > LAST_VERSION_WITHOUT_STAMP {
        Stamp::write(&mut out, end);
    }
    Ok(out)
}

fn frame(version: u64, body: ByteWriter) -> Result<String, LinkError> {
    let fragment = format!("#{}", encode_frame(KIND, version, &body.into_bytes()));
    if fragment.len() > MAX_LINK_CHARS { Err(LinkError::TooLong) } else { Ok(fragment) }
}

/// Decodes the run in a URL fragment and checks that it still replays as it was recorded. The
/// leading `#` is optional. The caller should show [`Opened::warning`] to the user.
///
/// # Errors
/// Fails if the link is damaged, exceeds a limit, or holds a run that no release could have
/// recorded.
pub fn open(fragment: &str) -> Result<Opened, LinkError> {
    let (mut opened, version, sections) = replay_run(fragment)?;
    if let Some(section) = sections.first() {
        let attachments = Attachments::from_bytes(&decompress(section)?);
        opened.saved.attachments = attachments.ok_or(LinkError::Altered)?;
        // Only an earlier release puts speaker notes in a link.
        if let Some(attached) = &mut opened.saved.attachments.lesson
            && let Some(source) = notes_as_explanations(&attached.source)
        {
            attached.source = source.into();
        }
    }
    if let Some(section) = sections.get(1) {
        let (branches, stamps) =
            read_other_branches(version, &decompress(section)?).ok_or(LinkError::Altered)?;
        branches.iter().try_for_each(|branch| check_length(&branch.run))?;
        opened.saved.other_branches = branches;
        if !opened.saved.has_valid_scene_count() {
            return Err(LinkError::Altered);
        }
        opened.open_other_branches(stamps, MAX_LINK_WORK).map_err(|(_, error)| error)?;
    }
    Ok(opened)
}

/// Returns only the run of a link. A caller that needs no more stays smaller, because it does not
/// link the code that reads scripts and lessons.
///
/// # Errors
/// Fails like [`from_fragment`].
pub(crate) fn run_of(fragment: &str) -> Result<Run, LinkError> {
    let (opened, ..) = replay_run(fragment)?;
    Ok(opened.into_complete().map_err(LinkError::Run)?.run)
}

/// Replays a link's run, and returns it with the format version and the compressed sections that follow the body.
fn replay_run(fragment: &str) -> Result<(Opened, u64, Vec<Vec<u8>>), LinkError> {
    let fragment = fragment.trim();
    if fragment.len() > MAX_LINK_CHARS {
        return Err(LinkError::TooLong);
    }
    let frame = fragment.trim_prefix('#');
    let (version, body) = decode_frame(KIND, VERSION, without_punctuation(frame))?;
    let mut bytes = ByteReader::new(&body);
    let (saved, stamp) = read(version, &mut bytes).ok_or(LinkError::Altered)?;
    let mut sections = Vec::new();
    // Versions 4 and 5 have each added one section.
    for _ in LAST_VERSION_WITHOUT_ATTACHMENTS..version.min(LAST_VERSION_WITHOUT_SCENES) {
        sections.push(bytes.bytes(MAX_LINK_CHARS).ok_or(LinkError::Altered)?.to_vec());
    }
    bytes.end().ok_or(LinkError::Altered)?;
    check_length(&saved.run)?;
    Ok((replay::open(saved, stamp, MAX_LINK_WORK)?, version, sections))
}

fn decompress(section: &[u8]) -> Result<Vec<u8>, LinkError> {
    decompress_to_vec_with_limit(section, MAX_SECTION_BYTES).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => LinkError::TooLong,
        _ => LinkError::Altered,
    })
}

/// Removes the punctuation that follows a link in a sentence. A browser percent-encodes some of it.
fn without_punctuation(mut frame: &str) -> &str {
    let is_data = |it: char| it.is_ascii_alphanumeric() || matches!(it, '-' | '_');
    loop {
        let escape = frame.split_at_checked(frame.len().saturating_sub(3)).filter(|(_, end)| {
            let byte = end.strip_prefix('%').and_then(|it| u8::from_str_radix(it, 16).ok());
            byte.is_some_and(|it| !is_data(it.into()))
        });
        let shorter = escape.map(|it| it.0).or_else(|| frame.strip_suffix(|it| !is_data(it)));
        // The dot after the version is not punctuation.
        match shorter.filter(|it| it.contains('.')) {
            Some(shorter) => frame = shorter,
            None => return frame,
        }
    }
}

/// Works like [`open`], but discards the warning.
///
/// # Errors
/// Fails in the same cases as [`open`], and also if a command would have to be skipped.
pub fn from_fragment(fragment: &str) -> Result<Saved, LinkError> {
    open(fragment)?.into_complete().map_err(LinkError::Run)
}

fn start_support(version: u64) -> StartSupport {
    if version <= LAST_VERSION_WITHOUT_START {
        StartSupport::FreshOnly
    } else {
        StartSupport::Optional
    }
}

fn read(version: u64, bytes: &mut ByteReader<'_>) -> Option<(Saved, Stamp)> {
    let run = codec::read_run(bytes, start_support(version))?;
    let shown = codec::read_display_state(bytes, run.steps)?;
    let parts = match version {
        ..=LAST_VERSION_WITHOUT_BRANCHES => BookmarkParts::Name,
        LAST_VERSION_WITHOUT_SCENES => BookmarkParts::View,
        _ => BookmarkParts::Scene,
    };
    let bookmarks = read_bookmarks(bytes, run.steps, parts)?;
    let name = codec::read_name(bytes)?.map(Into::into);
    let stamp = match version {
        // A link in format version 1 may have been recorded under rules version 1 or 2.
        LAST_VERSION_WITHOUT_START => Stamp::UNKNOWN,
        LAST_VERSION_WITHOUT_STAMP => Stamp::RULES_2,
        _ => Stamp::read(bytes)?,
    };
    Some((Saved { bookmarks, name, ..Saved::new(run, shown) }, stamp))
}

fn check_length(run: &Run) -> Result<(), LinkError> {
    if run.steps > MAX_LINK_STEPS { Err(LinkError::TooManySteps) } else { Ok(()) }
}

/// Checks that a link to the run would open, and returns the cluster's final state.
fn validate(run: &Run, max_work: usize) -> Result<Cluster, LinkError> {
    check_length(run)?;
    Ok(replay::play(run, max_work)?)
}
