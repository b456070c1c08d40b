//! Several runs that belong together, as a text for the browser's memory.
//!
//! It is written often, so it is small and quickly made, and what is read is not carried out: who
//! opens a run is told whether it can be.

#[cfg(feature = "english")]
use std::fmt;
use std::rc::Rc;

use cluster::Mode;
use cluster::history::{Bookmark, BranchId, Fork, MAX_BRANCHES, Run};
use script::Sentence;
use text::key;

use super::bytes::{ByteReader, ByteWriter, Damage, seal, unseal};
use super::compact::{self, Starts};
pub use super::reading::{StoredReading, StoredTurn};
use super::saved::Shown;
pub use super::seats::StoredSeats;

/// The letter and the version of the form.
const KIND: char = 's';
const VERSION: u64 = 4;

/// The last version that kept no answers to the questions of lessons.
const WITHOUT_ANSWERS: u64 = 3;

/// The last version in which every run began with a fresh cluster.
const FRESH_ONLY: u64 = 2;

/// The last version that kept runs only, and nothing of their reader.
const RUNS_ONLY: u64 = 1;

/// The most bytes of the text: less than half of what a browser gives a site.
pub const MAX_STORE_BYTES: usize = 2_000_000;

/// The bytes left for the branches, given that base64 takes four thirds and the rest needs room.
const MAX_BRANCHES_BYTES: usize = MAX_STORE_BYTES / 4 * 3 - 80_000;

/// All runs, and what was to be seen.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stored {
    /// The runs.
    pub branches: Vec<StoredBranch>,
    /// The number of the run that was shown.
    pub here: BranchId,
    /// The moment and the view in which it was shown.
    pub shown: Shown,
    /// The seats that the reader had taken.
    pub seats: StoredSeats,
    /// The lesson that was read.
    pub reading: Option<StoredReading>,
}

/// A branch of the history, as it is kept.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredBranch {
    /// The number of the branch.
    pub id: BranchId,
    /// The name that the reader gave the branch.
    pub name: Option<Rc<str>>,
    /// Where it left another one, which may be gone.
    pub fork: Option<Fork>,
    /// The run from its beginning.
    pub run: Run,
    /// The places with a name, in their order.
    pub bookmarks: Vec<Bookmark>,
}

/// A text to be kept.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoreText {
    /// The text.
    pub text: String,
    /// The branches that are not in it, because there was no room.
    pub left_out: Vec<BranchId>,
}

impl StoreText {
    /// A warning if the run that was shown, or others, were left out and will not come back.
    #[must_use]
    pub fn trouble(&self, here: BranchId) -> Option<Sentence> {
        let others = self.left_out.iter().filter(|id| **id != here).count();
        if self.left_out.contains(&here) {
            let parts = [("most", MAX_STORE_BYTES.into()), ("others", others.into())];
            return Some(Sentence::with(key!("store-shown-left-out"), parts));
        }
        let left_out = || Sentence::with(key!("store-left-out"), [("others", others.into())]);
        (others > 0).then(left_out)
    }
}

/// Why nothing can be kept, or why what was kept can't be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoreError {
    /// It has a version that is not known here.
    FromTheFuture(u64),
    /// Its checksum is wrong, or it breaks off.
    Damaged,
    /// It takes more than [`MAX_STORE_BYTES`].
    TooLarge,
    /// An act of this branch, counted from 1, that there is no way to tell.
    Unsayable(BranchId, usize),
}

impl StoreError {
    /// The error as a translatable sentence.
    #[must_use]
    pub fn sentence(self) -> Sentence {
        match self {
            Self::FromTheFuture(version) => {
                let versions = [("version", version.into()), ("known", VERSION.into())];
                Sentence::with(key!("store-from-the-future"), versions)
            }
            Self::Damaged => Sentence::of(key!("store-damaged")),
            Self::TooLarge => {
                Sentence::with(key!("store-too-large"), [("most", MAX_STORE_BYTES.into())])
            }
            Self::Unsayable(branch, act) => {
                let parts = [("run", u64::from(branch.0).into()), ("act", act.into())];
                Sentence::with(key!("store-unsayable"), parts)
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

impl From<Damage> for StoreError {
    fn from(damage: Damage) -> Self {
        match damage {
            Damage::Version(version) => Self::FromTheFuture(version),
            Damage::Foreign | Damage::Cut | Damage::Altered => Self::Damaged,
        }
    }
}

impl Stored {
    /// The text. Where there is not enough room, first the oldest branches without a name are left
    /// out, then the oldest ones with one. A branch that alone has no room is left out at once, even
    /// the one that is looked at: what is shown then is where it left another one.
    ///
    /// # Errors
    /// If there is room for no branch, or no way to tell a run.
    pub fn to_text(&self) -> Result<StoreText, StoreError> {
        let (mut branches, mut left_out) = (Vec::new(), Vec::new());
        for branch in &self.branches {
            match branch.to_bytes()? {
                bytes if bytes.len() > MAX_BRANCHES_BYTES => left_out.push(branch.id),
                bytes => branches.push((branch, bytes)),
            }
        }
        while branches.iter().map(|(_, bytes)| bytes.len()).sum::<usize>() > MAX_BRANCHES_BYTES
            || branches.len() > MAX_BRANCHES
        {
            let worth = |at: &usize| self.worth(branches[*at].0);
            let worst = (0..branches.len()).min_by_key(worth).ok_or(StoreError::TooLarge)?;
            let (worst, _) = branches.remove(worst);
            left_out.push(worst.id);
        }
        let kept: Vec<&StoredBranch> = branches.iter().map(|(branch, _)| *branch).collect();
        let (here, shown, seats) = self.what_is_shown(&kept).ok_or(StoreError::TooLarge)?;
        let mut out = ByteWriter::default();
        out.number(here.0.into());
        compact::write_shown(&mut out, &shown);
        out.number(branches.len() as u64);
        branches.iter().for_each(|(_, bytes)| out.bytes(bytes));
        seats.write(&mut out);
        StoredReading::write(self.reading.as_ref(), &mut out);
        Ok(StoreText { text: seal(KIND, VERSION, &out.into_bytes()), left_out })
    }

    /// Chooses the branch and place to show among those kept: the branch that was shown, else the
    /// place where it forked from another, else the end of the latest one. An open question is
    /// dropped with the run it belongs to. `None` if there are no branches.
    fn what_is_shown(&self, kept: &[&StoredBranch]) -> Option<(BranchId, Shown, StoredSeats)> {
        let branch_of = |id: BranchId| kept.iter().find(|branch| branch.id == id);
        if branch_of(self.here).is_some() {
            return Some((self.here, self.shown, self.seats.clone()));
        }
        let seats = StoredSeats { asked: None, ..self.seats.clone() };
        let fork = self.branches.iter().find(|branch| branch.id == self.here)?.fork;
        if let Some(fork) = fork.filter(|fork| branch_of(fork.branch).is_some()) {
            let shown = Shown { place: fork.place, at: fork.at, mode: Mode::Flow, ..self.shown };
            return Some((fork.branch, shown, seats));
        }
        let latest = kept.iter().max_by_key(|branch| branch.id)?;
        // Nothing comes at the end of a run while time goes up to there.
        let shown = Shown { place: latest.run.moments, at: 0, mode: Mode::Flow, ..self.shown };
        Some((latest.id, shown, seats))
    }

    /// The order in which branches are kept where there is no room for all.
    fn worth(&self, branch: &StoredBranch) -> impl Ord + use<> {
        (branch.id == self.here, branch.name.is_some(), branch.id)
    }

    /// Reads the stored state from its text.
    ///
    /// # Errors
    /// Why the text can't be read.
    pub fn from_text(text: &str) -> Result<Self, StoreError> {
        if text.len() > MAX_STORE_BYTES {
            return Err(StoreError::TooLarge);
        }
        let (version, body) = unseal(KIND, VERSION, text)?;
        Self::read(version, &mut ByteReader::new(&body)).ok_or(StoreError::Damaged)
    }

    fn read(version: u64, bytes: &mut ByteReader<'_>) -> Option<Self> {
        let here = read_id(bytes)?;
        let shown = compact::read_shown(bytes, u64::MAX)?;
        let count = bytes.count(MAX_BRANCHES)?;
        let starts = if version <= FRESH_ONLY { Starts::Fresh } else { Starts::Stated };
        let branch =
            |_| StoredBranch::read(&mut ByteReader::new(bytes.bytes(MAX_STORE_BYTES)?), starts);
        let branches: Vec<StoredBranch> = (0..count).map(branch).collect::<Option<_>>()?;
        let (seats, reading) = match version {
            ..=RUNS_ONLY => (StoredSeats::default(), None),
            _ => {
                let seats = StoredSeats::read(bytes)?;
                (seats, StoredReading::read(bytes, version > WITHOUT_ANSWERS)?)
            }
        };
        bytes.end()?;
        let mut ids = branches.iter().map(|branch| branch.id).enumerate();
        let is_first = |(at, id)| branches.iter().position(|branch| branch.id == id) == Some(at);
        let looked_at = branches.iter().find(|branch| branch.id == here)?;
        let makes_sense = ids.all(is_first) && shown.place <= looked_at.run.moments;
        makes_sense.then_some(Self { branches, here, shown, seats, reading })
    }
}

impl StoredBranch {
    fn to_bytes(&self) -> Result<Vec<u8>, StoreError> {
        let mut out = ByteWriter::default();
        out.number(self.id.0.into());
        compact::write_name(&mut out, self.name.as_deref());
        out.byte(self.fork.is_some().into());
        if let Some(fork) = self.fork {
            out.number(fork.branch.0.into());
            compact::write_place(&mut out, fork.place, fork.at);
        }
        let unsayable = |act| StoreError::Unsayable(self.id, act);
        compact::write_run(&mut out, &self.run, Starts::Stated).map_err(unsayable)?;
        compact::write_bookmarks(&mut out, &self.bookmarks);
        Ok(out.into_bytes())
    }

    fn read(bytes: &mut ByteReader<'_>, starts: Starts) -> Option<Self> {
        let id = read_id(bytes)?;
        let name = compact::read_name(bytes)?.map(Into::into);
        let fork = match bytes.byte()? {
            0 => None,
            1 => Some(read_fork(bytes)?),
            _ => return None,
        };
        let run = compact::read_run(bytes, starts)?;
        if fork.is_some_and(|fork| fork.place > run.moments) {
            return None;
        }
        let bookmarks = compact::read_bookmarks(bytes, run.moments)?;
        Some(Self { id, name, fork, run, bookmarks })
    }
}

fn read_id(bytes: &mut ByteReader<'_>) -> Option<BranchId> {
    bytes.number().and_then(|id| u32::try_from(id).ok()).map(BranchId)
}

fn read_fork(bytes: &mut ByteReader<'_>) -> Option<Fork> {
    let branch = read_id(bytes)?;
    let (place, at) = compact::read_place(bytes, u64::MAX)?;
    Some(Fork { branch, place, at })
}
