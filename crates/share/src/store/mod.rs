//! Encodes the user's session as one string, for browser storage.
//!
//! A session has one or more *branches*. Each branch is a complete run (a recorded simulation). A
//! new branch forks off when the user rewinds and does something different. The length of a run is
//! counted in simulation steps. A session also includes the open talk, lesson progress and the
//! *seats*. A seat is a server whose decisions the learner makes.
//!
//! The page saves often, so the encoding is compact and saving never replays a run.

mod seats;
mod talk;

#[cfg(feature = "english")]
use std::fmt;
use std::rc::Rc;

use cluster::history::{BranchId, Fork, History, MAX_BRANCHES, Run};
use cluster::{Cluster, Mode};
use script::Sentence;
use text::key;

pub use self::seats::StoredSeats;
pub use self::talk::StoredTalk;
use crate::attachments::Attachments;
use crate::codec::bookmark::{BookmarkParts, read_bookmarks, write_bookmarks};
use crate::codec::bytes::{ByteReader, ByteWriter, FrameError, decode_frame, encode_frame};
use crate::codec::run::{self as codec, StartSupport};
pub use crate::progress::{StoredCheckpoint, StoredLesson};
use crate::replay::{self, ReplayWarning, Stamp, Waypoint};
use crate::saved::{SavedBookmark, Shown};
use crate::talk::Talk;

/// The letter that identifies a stored session.
const KIND: char = 's';

/// The current format version.
const VERSION: u64 = 8;

/// The last version whose talk consists of the bookmarks on its branches. A session is written in an
/// earlier version unless it has a talk, or a view with the role diagram or without the side column.
const LAST_VERSION_WITH_BOOKMARKS: u64 = 7;

/// The last version whose bookmarks have only a position and a name.
const LAST_VERSION_WITH_PLAIN_BOOKMARKS: u64 = 6;

/// The last version without attachments. A session that has none is still written in this version.
const LAST_VERSION_WITHOUT_ATTACHMENTS: u64 = 5;

/// The last version without rules versions and outcome checksums.
const LAST_VERSION_WITHOUT_STAMP: u64 = 4;

/// The last version without the answers to lesson questions.
const LAST_VERSION_WITHOUT_ANSWERS: u64 = 3;

/// The last version that cannot hold starting states. Sessions in this version or an earlier one
/// were recorded under rules version 1.
const LAST_VERSION_WITHOUT_START: u64 = 2;

/// The last version without seats and lesson progress.
const LAST_VERSION_WITHOUT_SEATS: u64 = 1;

/// The maximum size of the encoded session. It is less than half of the storage quota that browsers
/// usually give a site.
pub const MAX_STORE_BYTES: usize = 2_000_000;

/// The space available for the whole session, after allowing for base64 overhead and the frame.
const MAX_BODY_BYTES: usize = MAX_STORE_BYTES / 4 * 3 - 32;

/// The space available for branches, after allowing for base64 overhead and the other fields.
const MAX_BRANCHES_BYTES: usize = MAX_STORE_BYTES / 4 * 3 - 80_000;

/// The maximum number of steps that [`open`] replays across all branches other than the current
/// one. The page applies the same limit when it restores those branches.
const MAX_OTHER_BRANCH_STEPS: u64 = 500_000;

/// How much work [`open`] may spend on replaying a branch, per step. Work is measured in events,
/// and this is several times as much as a typical step needs.
const WORK_PER_STEP: u64 = 20;

/// How much work [`open`] may spend on the current branch, regardless of the branch's length.
const MAX_CURRENT_BRANCH_WORK: usize = 20_000_000;

/// A fixed amount of work that [`open`] may spend on each of the other branches, in addition to
/// [`WORK_PER_STEP`] for each step.
const BASE_WORK: u64 = 20_000;

/// A saved session.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stored {
    /// The branches.
    pub branches: Vec<StoredBranch>,
    /// The current branch.
    pub current_branch: BranchId,
    /// The position in the current branch that was on screen, and the view that showed it.
    pub shown: Shown,
    /// The servers that the learner was controlling.
    pub seats: StoredSeats,
    /// The learner's progress through the lesson that was open.
    pub lesson: Option<StoredLesson>,
    /// The scripts of all branches, and the source of the lesson if it is a custom one.
    pub attachments: Attachments,
    /// The open talk.
    pub talk: StoredTalk,
}

/// What a decoded session says about the origin of a branch.
struct Provenance {
    stamp: Stamp,
    /// The bookmarks that an earlier release stored on the branch.
    bookmarks: Vec<SavedBookmark>,
}

/// A saved branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredBranch {
    /// The branch's id.
    pub id: BranchId,
    /// The name given by the user.
    pub name: Option<Rc<str>>,
    /// The point where the branch forked from its parent. The parent may no longer exist.
    pub fork: Option<Fork>,
    /// The complete run, including the part shared with the parent.
    pub run: Run,
}

/// An encoded session.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoreText {
    /// The text to store.
    pub text: String,
    /// The branches that were left out for lack of space.
    pub left_out: Vec<BranchId>,
    /// Whether the talk, a script or the lesson was left out for lack of space.
    pub lacks_attachments: bool,
}

impl StoreText {
    /// Returns a warning if anything was left out. The warning is different if the current
    /// branch, `current_id`, is among them.
    #[must_use]
    pub fn warning(&self, current_id: BranchId) -> Option<Sentence> {
        let others = self.left_out.iter().filter(|id| **id != current_id).count();
        if self.left_out.contains(&current_id) {
            let parts = [("most", MAX_STORE_BYTES.into()), ("others", others.into())];
            return Some(Sentence::with(key!("store-shown-left-out"), parts));
        }
        if others > 0 {
            return Some(Sentence::with(key!("store-left-out"), [("others", others.into())]));
        }
        self.lacks_attachments.then(|| Sentence::of(key!("share-not-stored")))
    }
}

/// The reason why a session cannot be saved or restored.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoreError {
    /// The format version is newer than this release supports.
    UnsupportedVersion(u64),
    /// The text is truncated, or its checksum or content is invalid.
    Damaged,
    /// The text would be larger than [`MAX_STORE_BYTES`].
    TooLarge,
    /// A command cannot be encoded. The fields are the branch and the command's number in that
    /// branch, counting from 1.
    Unencodable(BranchId, usize),
}

impl StoreError {
    /// Returns the error as a translatable sentence.
    #[must_use]
    pub fn sentence(self) -> Sentence {
        match self {
            Self::UnsupportedVersion(version) => {
                let versions = [("version", version.into()), ("known", VERSION.into())];
                Sentence::with(key!("store-newer-version"), versions)
            }
            Self::Damaged => Sentence::of(key!("store-damaged")),
            Self::TooLarge => {
                Sentence::with(key!("store-too-large"), [("most", MAX_STORE_BYTES.into())])
            }
            Self::Unencodable(branch, action) => {
                let parts = [("run", u64::from(branch.0).into()), ("act", action.into())];
                Sentence::with(key!("store-unencodable"), parts)
            }
        }
    }
}

#[cfg(feature = "english")]
impl fmt::Display for StoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for StoreError {}

impl From<FrameError> for StoreError {
    fn from(error: FrameError) -> Self {
        match error {
            FrameError::Version(version) => Self::UnsupportedVersion(version),
            FrameError::WrongKind | FrameError::Truncated | FrameError::Corrupt => Self::Damaged,
        }
    }
}

/// A session that is ready to be restored.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OpenedStore {
    /// The session, with its runs adapted to the current rules where necessary.
    pub stored: Stored,
    /// The branches whose replay may differ from the recording. If the current branch is among
    /// them, it comes first.
    pub warnings: Vec<(BranchId, ReplayWarning)>,
}

impl OpenedStore {
    /// Returns the notice to show to the user, if any. It describes the first warning in full and
    /// summarizes the others.
    #[must_use]
    pub fn notice(&self) -> Option<Sentence> {
        let ((id, first), others) = self.warnings.split_first()?;
        let mut notice = first.sentence();
        if *id != self.stored.current_branch {
            let parts = [("branch", u64::from(id.0).into()), ("warning", notice.into())];
            notice = Sentence::with(key!("replay-in-branch"), parts);
        }
        if others.is_empty() {
            return Some(notice);
        }
        let skipped: usize = others.iter().map(|(_, warning)| warning.skipped.len()).sum();
        let parts = [
            ("warning", notice.into()),
            ("count", others.len().into()),
            ("skipped", skipped.into()),
        ];
        Some(Sentence::with(key!("replay-other-branches"), parts))
    }
}

/// Decodes a session and checks that its branches still replay as they were recorded. The caller
/// should show [`OpenedStore::notice`] to the user.
///
/// If a branch is invalid or too expensive to check, it is returned unchanged. Such a branch gets a
/// warning only if it was recorded under a different rules version. An invalid branch causes an
/// error later, when it is restored.
///
/// # Errors
/// Fails if the text is too large, damaged or from a newer release.
pub fn open(text: &str) -> Result<OpenedStore, StoreError> {
    let (mut stored, mut provenances, talk_stamp) = Stored::decode(text)?;
    let (mut warnings, mut steps_left) = (Vec::new(), MAX_OTHER_BRANCH_STEPS);
    // Newest first, which is the order in which the page restores them.
    for (branch, provenance) in stored.branches.iter_mut().zip(&mut provenances).rev() {
        let (StoredBranch { id, fork, run, .. }, Provenance { stamp, bookmarks }) =
            (branch, provenance);
        let is_current = *id == stored.current_branch;
        let mut waypoints = Waypoint::all_of(bookmarks);
        if let Some(Fork { position, at, .. }) = fork {
            Waypoint { position, at }.insert_into(&mut waypoints);
        }
        let max_work = if is_current {
            Waypoint::from(&mut stored.shown).insert_into(&mut waypoints);
            MAX_CURRENT_BRANCH_WORK
        } else if let Some(remaining) = steps_left.checked_sub(run.steps) {
            steps_left = remaining;
            (BASE_WORK + WORK_PER_STEP * run.steps) as usize
        } else {
            0
        };
        let stamp = stamp.upgraded_for(run);
        let checked = replay::reconcile(run, &mut waypoints, stamp, max_work);
        if let Some(warning) = checked.unwrap_or_else(|_| stamp.unverified()) {
            warnings.insert(if is_current { 0 } else { warnings.len() }, (*id, warning));
        }
    }
    match talk_stamp {
        // The talk's runs are replayed only when their scenes open.
        Some(stamp) => {
            warnings.extend(stamp.unverified().map(|warning| (stored.current_branch, warning)))
        }
        None => stored.talk.talk = talk_of_bookmarks(&stored.branches, &provenances),
    }
    Ok(OpenedStore { stored, warnings })
}

/// Returns the talk of a session whose branches have bookmarks.
fn talk_of_bookmarks(branches: &[StoredBranch], provenances: &[Provenance]) -> Talk {
    let mut lists: Vec<Vec<SavedBookmark>> = Vec::new();
    for (branch, Provenance { bookmarks, .. }) in branches.iter().zip(provenances) {
        // Release 0.1 copied a branch's bookmarks into each of its forks.
        let is_copy = |bookmark: &SavedBookmark| {
            branch.fork.is_some_and(|fork| bookmark.position <= fork.position)
                && lists.iter().any(|earlier| earlier.contains(bookmark))
        };
        let own = bookmarks.iter().filter(|bookmark| !is_copy(bookmark)).cloned().collect();
        lists.push(own);
    }
    Talk::from_bookmarks(branches.iter().zip(&lists).map(|(branch, list)| (&branch.run, &list[..])))
}

impl Stored {
    /// Encodes the session. `history` must be the history that the session was taken from. The
    /// history supplies the final state of each branch, from which the outcome checksum is
    /// computed. Without it, only the rules version is recorded.
    ///
    /// If space runs out, the oldest unnamed branches are left out first, then the oldest named
    /// ones. A branch that is too large to fit even on its own is always left out. If this happens
    /// to the current branch, the session reopens at the point where that branch forked. The
    /// talk and then the attachments get the space that the branches leave, and the last script is left
    /// out first.
    ///
    /// # Errors
    /// Fails if no branch fits, or if a command cannot be encoded.
    pub fn to_text(&self, history: Option<&History>) -> Result<StoreText, StoreError> {
        let (mut branches, mut left_out) = (Vec::new(), Vec::new());
        for branch in &self.branches {
            let live =
                history.and_then(|history| history.get(branch.id)).filter(|it| it.is_replayed());
            match branch.to_bytes(live.map(|live| &**live.tip()))? {
                bytes if bytes.len() > MAX_BRANCHES_BYTES => left_out.push(branch.id),
                bytes => branches.push((branch, bytes)),
            }
        }
        while branches.iter().map(|(_, bytes)| bytes.len()).sum::<usize>() > MAX_BRANCHES_BYTES
            || branches.len() > MAX_BRANCHES
        {
            let priority = |at: &usize| self.priority(branches[*at].0);
            let evicted = (0..branches.len()).min_by_key(priority).ok_or(StoreError::TooLarge)?;
            let (evicted, _) = branches.remove(evicted);
            left_out.push(evicted.id);
        }
        let retained: Vec<&StoredBranch> = branches.iter().map(|(branch, _)| *branch).collect();
        let (current_id, shown, seats) =
            self.choose_reopen_position(&retained).ok_or(StoreError::TooLarge)?;
        let mut out = ByteWriter::default();
        out.number(current_id.0.into());
        codec::write_display_state(&mut out, &shown);
        out.number(branches.len() as u64);
        branches.iter().for_each(|(_, bytes)| out.bytes(bytes));
        seats.write(&mut out);
        StoredLesson::write(self.lesson.as_ref(), &mut out);
        let (mut body, mut version) = (out.into_bytes(), LAST_VERSION_WITHOUT_ATTACHMENTS);
        let (mut attachments, mut lacks_attachments) = (self.attachments.clone(), false);
        if self.talk != StoredTalk::default() || shown.view != shown.view.main.into() {
            let talk = self.talk.to_bytes().filter(|talk| body.len() + talk.len() < MAX_BODY_BYTES);
            lacks_attachments = talk.is_none();
            body.extend(talk.or_else(|| StoredTalk::default().to_bytes()).unwrap_or_default());
            version = VERSION;
        }
        while !attachments.is_empty() {
            let attached = attachments.to_bytes();
            if body.len() + attached.len() <= MAX_BODY_BYTES {
                body.extend(attached);
                version = version.max(LAST_VERSION_WITH_PLAIN_BOOKMARKS);
                break;
            }
            lacks_attachments = true;
            if attachments.scripts.pop().is_none() {
                attachments.lesson = None;
            }
        }
        Ok(StoreText { text: encode_frame(KIND, version, &body), left_out, lacks_attachments })
    }

    /// Chooses the branch and position at which the session will reopen, given the branches that
    /// fit. We prefer the current branch. If it did not fit, we use the point where it forked from
    /// its parent, or failing that, the end of the newest branch. In both of those cases, we also
    /// drop any question that a seat was waiting for the learner to answer. Returns `None` if
    /// `retained` is empty.
    fn choose_reopen_position(
        &self,
        retained: &[&StoredBranch],
    ) -> Option<(BranchId, Shown, StoredSeats)> {
        let find_branch = |id: BranchId| retained.iter().find(|branch| branch.id == id);
        if find_branch(self.current_branch).is_some() {
            return Some((self.current_branch, self.shown, self.seats.clone()));
        }
        let seats = StoredSeats { pending: None, ..self.seats.clone() };
        let fork = self.branches.iter().find(|branch| branch.id == self.current_branch)?.fork;
        if let Some(fork) = fork.filter(|fork| find_branch(fork.branch).is_some()) {
            let shown =
                Shown { position: fork.position, at: fork.at, mode: Mode::Flow, ..self.shown };
            return Some((fork.branch, shown, seats));
        }
        let latest = retained.iter().max_by_key(|branch| branch.id)?;
        // The time at the end of the branch is unknown here. A time of 0 makes the page show the
        // state just after the last step.
        let shown = Shown { position: latest.run.steps, at: 0, mode: Mode::Flow, ..self.shown };
        Some((latest.id, shown, seats))
    }

    /// Returns a branch's priority. When space runs out, the branch with the lowest priority is
    /// dropped first.
    fn priority(&self, branch: &StoredBranch) -> impl Ord + use<> {
        (branch.id == self.current_branch, branch.name.is_some(), branch.id)
    }

    /// Decodes a session without replaying or checking its runs, and ignores any bookmarks. Use
    /// [`open`] to restore a session that another release may have saved.
    ///
    /// # Errors
    /// Fails if the text is too large, damaged or from a newer release.
    pub fn from_text(text: &str) -> Result<Self, StoreError> {
        Self::decode(text).map(|(stored, ..)| stored)
    }

    /// Decodes the session. Also returns each branch's provenance and, if the version has a talk of its
    /// own, the stamp of that talk.
    fn decode(text: &str) -> Result<(Self, Vec<Provenance>, Option<Stamp>), StoreError> {
        if text.len() > MAX_STORE_BYTES {
            return Err(StoreError::TooLarge);
        }
        let (version, body) = decode_frame(KIND, VERSION, text)?;
        Self::read(version, &body).ok_or(StoreError::Damaged)
    }

    fn read(version: u64, body: &[u8]) -> Option<(Self, Vec<Provenance>, Option<Stamp>)> {
        let mut bytes = ByteReader::new(body);
        let current_id = read_id(&mut bytes)?;
        let shown = codec::read_display_state(&mut bytes, u64::MAX)?;
        let count = bytes.count(MAX_BRANCHES)?;
        let (mut branches, mut provenances) = (Vec::new(), Vec::new());
        for _ in 0..count {
            let mut bytes = ByteReader::new(bytes.bytes(MAX_STORE_BYTES)?);
            let branch = StoredBranch::read(&mut bytes, version)?;
            provenances.push(Provenance::read(&mut bytes, version, branch.run.steps)?);
            branches.push(branch);
        }
        let (seats, lesson) = match version {
            ..=LAST_VERSION_WITHOUT_SEATS => (StoredSeats::default(), None),
            _ => {
                let seats = StoredSeats::read(&mut bytes)?;
                (seats, StoredLesson::read(&mut bytes, version > LAST_VERSION_WITHOUT_ANSWERS)?)
            }
        };
        let (talk, talk_stamp) = match version {
            ..=LAST_VERSION_WITH_BOOKMARKS => (StoredTalk::default(), None),
            _ => StoredTalk::read(&mut bytes).map(|(talk, stamp)| (talk, Some(stamp)))?,
        };
        let attachments = match bytes.rest() {
            [] => Attachments::default(),
            _ if version <= LAST_VERSION_WITHOUT_ATTACHMENTS => return None,
            rest => Attachments::from_bytes(rest)?,
        };
        let mut ids = branches.iter().map(|branch| branch.id).enumerate();
        let is_first = |(at, id)| branches.iter().position(|branch| branch.id == id) == Some(at);
        let current = branches.iter().find(|branch| branch.id == current_id)?;
        let is_valid = ids.all(is_first) && shown.position <= current.run.steps;
        let stored =
            Self { branches, current_branch: current_id, shown, seats, lesson, attachments, talk };
        is_valid.then_some((stored, provenances, talk_stamp))
    }
}

impl Provenance {
    /// Reads what follows a branch's run of this many steps.
    fn read(bytes: &mut ByteReader<'_>, version: u64, steps: u64) -> Option<Self> {
        let parts = match version {
            ..=LAST_VERSION_WITH_PLAIN_BOOKMARKS => BookmarkParts::Name,
            _ => BookmarkParts::View,
        };
        let bookmarks = read_bookmarks(bytes, steps, parts)?;
        let stamp = if version <= LAST_VERSION_WITHOUT_START {
            Stamp::RULES_1
        } else if version <= LAST_VERSION_WITHOUT_STAMP {
            Stamp::RULES_2
        } else {
            Stamp::read(bytes)?
        };
        Some(Self { stamp, bookmarks })
    }
}

impl StoredBranch {
    fn to_bytes(&self, end: Option<&Cluster>) -> Result<Vec<u8>, StoreError> {
        let mut out = ByteWriter::default();
        out.number(self.id.0.into());
        codec::write_name(&mut out, self.name.as_deref());
        out.byte(self.fork.is_some().into());
        if let Some(fork) = self.fork {
            out.number(fork.branch.0.into());
            codec::write_position(&mut out, fork.position, fork.at);
        }
        let unencodable = |action| StoreError::Unencodable(self.id, action);
        codec::write_run(&mut out, &self.run, StartSupport::Optional).map_err(unencodable)?;
        write_bookmarks(&mut out, &[]);
        Stamp::write(&mut out, end);
        Ok(out.into_bytes())
    }

    fn read(bytes: &mut ByteReader<'_>, version: u64) -> Option<Self> {
        let id = read_id(bytes)?;
        let name = codec::read_name(bytes)?.map(Into::into);
        let fork = match bytes.byte()? {
            0 => None,
            1 => Some(read_fork(bytes)?),
            _ => return None,
        };
        let start_support = match version {
            ..=LAST_VERSION_WITHOUT_START => StartSupport::FreshOnly,
            _ => StartSupport::Optional,
        };
        let run = codec::read_run(bytes, start_support)?;
        if fork.is_some_and(|fork| fork.position > run.steps) {
            return None;
        }
        Some(Self { id, name, fork, run })
    }
}

fn read_id(bytes: &mut ByteReader<'_>) -> Option<BranchId> {
    bytes.number().and_then(|id| u32::try_from(id).ok()).map(BranchId)
}

fn read_fork(bytes: &mut ByteReader<'_>) -> Option<Fork> {
    let branch = read_id(bytes)?;
    let (position, at) = codec::read_position(bytes, u64::MAX)?;
    Some(Fork { branch, position, at })
}
