//! Encodes the user's session as one string, for browser storage.
//!
//! A session has one or more *branches*. Each branch is a complete run (a recorded simulation). A
//! new branch forks off when the user rewinds and does something different. The length of a run is
//! counted in simulation steps. A session also includes lesson progress and the
//! *seats*. A seat is a server whose decisions the learner makes.
//!
//! The page saves often, so the encoding is compact and saving never replays a run.

mod seats;

#[cfg(feature = "english")]
use std::fmt;
use std::rc::Rc;

use cluster::history::{BranchId, Fork, History, MAX_BRANCHES, Run};
use cluster::{Cluster, Mode};
use script::Sentence;
use text::key;

pub use self::seats::StoredSeats;
use crate::attachments::Attachments;
use crate::codec::bytes::{ByteReader, ByteWriter, FrameError, decode_frame, encode_frame};
use crate::codec::run::{self as codec, StartSupport};
pub use crate::progress::{StoredCheckpoint, StoredLesson};
use crate::replay::{self, ReplayWarning, Stamp, Waypoint};
use crate::saved::{SavedBookmark, Shown};

/// The letter that identifies a stored session.
const KIND: char = 's';

/// The current format version.
const VERSION: u64 = 7;

/// The last version whose bookmarks have only a position and a name. A session that has no bookmarks
/// is still written in this version or an earlier one.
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
    /// The bookmarks, sorted by position.
    pub bookmarks: Vec<SavedBookmark>,
}

/// An encoded session.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoreText {
    /// The text to store.
    pub text: String,
    /// The branches that were left out for lack of space.
    pub left_out: Vec<BranchId>,
    /// Whether a script or the lesson was left out for lack of space.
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
    /// An action (a recorded command) cannot be encoded. The fields are the branch and the action's
    /// number in that branch, counting from 1.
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
    let (mut stored, stamps) = Stored::decode(text)?;
    let (mut warnings, mut steps_left) = (Vec::new(), MAX_OTHER_BRANCH_STEPS);
    // Newest first, which is the order in which the page restores them.
    for (branch, stamp) in stored.branches.iter_mut().zip(stamps).rev() {
        let StoredBranch { id, fork, run, bookmarks, .. } = branch;
        let is_current = *id == stored.current_branch;
        let mut waypoints: Vec<Waypoint<'_>> = bookmarks.iter_mut().map(Waypoint::from).collect();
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
    Ok(OpenedStore { stored, warnings })
}

impl Stored {
    /// Encodes the session. `history` must be the history that the session was taken from. The
    /// history supplies the final state of each branch, from which the outcome checksum is
    /// computed. Without it, only the rules version is recorded.
    ///
    /// If space runs out, the oldest unnamed branches are left out first, then the oldest named
    /// ones, and those with bookmarks last. A branch that is too large to fit even on its own is always left out. If this happens
    /// to the current branch, the session reopens at the point where that branch forked. The
    /// attachments get the space that the branches leave, and the last script is left out first.
    ///
    /// # Errors
    /// Fails if no branch fits, or if an action cannot be encoded.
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
        while !attachments.is_empty() {
            let attached = attachments.to_bytes();
            if body.len() + attached.len() <= MAX_BODY_BYTES {
                body.extend(attached);
                version = LAST_VERSION_WITH_PLAIN_BOOKMARKS;
                break;
            }
            lacks_attachments = true;
            if attachments.scripts.pop().is_none() {
                attachments.lesson = None;
            }
        }
        if retained.iter().any(|branch| !branch.bookmarks.is_empty()) {
            version = VERSION;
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
        let has_bookmarks = !branch.bookmarks.is_empty();
        (branch.id == self.current_branch, has_bookmarks, branch.name.is_some(), branch.id)
    }

    /// Decodes a session exactly as it was saved, without replaying or checking its runs. Use
    /// [`open`] to restore a session that another release may have saved.
    ///
    /// # Errors
    /// Fails if the text is too large, damaged or from a newer release.
    pub fn from_text(text: &str) -> Result<Self, StoreError> {
        Self::decode(text).map(|(stored, _)| stored)
    }

    /// Decodes the session. Also returns each branch's stamp, which holds its rules version and
    /// outcome checksum.
    fn decode(text: &str) -> Result<(Self, Vec<Stamp>), StoreError> {
        if text.len() > MAX_STORE_BYTES {
            return Err(StoreError::TooLarge);
        }
        let (version, body) = decode_frame(KIND, VERSION, text)?;
        Self::read(version, &body).ok_or(StoreError::Damaged)
    }

    fn read(version: u64, body: &[u8]) -> Option<(Self, Vec<Stamp>)> {
        let mut bytes = ByteReader::new(body);
        let current_id = read_id(&mut bytes)?;
        let shown = codec::read_display_state(&mut bytes, u64::MAX)?;
        let count = bytes.count(MAX_BRANCHES)?;
        let (mut branches, mut stamps) = (Vec::new(), Vec::new());
        for _ in 0..count {
            let mut bytes = ByteReader::new(bytes.bytes(MAX_STORE_BYTES)?);
            branches.push(StoredBranch::read(&mut bytes, version)?);
            stamps.push(if version <= LAST_VERSION_WITHOUT_START {
                Stamp::RULES_1
            } else if version <= LAST_VERSION_WITHOUT_STAMP {
                Stamp::RULES_2
            } else {
                Stamp::read(&mut bytes)?
            });
        }
        let (seats, lesson) = match version {
            ..=LAST_VERSION_WITHOUT_SEATS => (StoredSeats::default(), None),
            _ => {
                let seats = StoredSeats::read(&mut bytes)?;
                (seats, StoredLesson::read(&mut bytes, version > LAST_VERSION_WITHOUT_ANSWERS)?)
            }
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
            Self { branches, current_branch: current_id, shown, seats, lesson, attachments };
        is_valid.then_some((stored, stamps))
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
        codec::write_bookmarks(&mut out, &self.bookmarks);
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
        let bookmarks =
            codec::read_bookmarks(bytes, run.steps, version > LAST_VERSION_WITH_PLAIN_BOOKMARKS)?;
        Some(Self { id, name, fork, run, bookmarks })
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
