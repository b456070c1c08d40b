//! The *stamp* that is saved with a run: the version of the simulator's rules and a checksum of the
//! final state. A later release uses the stamp to detect whether the run now replays differently.

use cluster::history::Run;
use cluster::{Cluster, Command};

use super::outcome::outcome_checksum;
use super::warning::{Cause, Fidelity, ReplayWarning};
use crate::codec::bytes::{ByteReader, ByteWriter};

/// The version of the simulator's rules, which determine how a run plays out.
///
/// Increment it when a correction changes the events of any run. `docs/compatibility.md` says which
/// changes are allowed.
pub const RULES_VERSION: u64 = 7;

/// The rules version and the outcome checksum of a saved run.
#[derive(Clone, Copy)]
pub(crate) struct Stamp {
    /// The rules version, or `None` if it could be either 1 or 2.
    pub(crate) rules: Option<u64>,
    /// The outcome checksum. Runs saved before rules version 3 have none.
    pub(crate) checksum: Option<u32>,
}

impl Stamp {
    pub(crate) const UNKNOWN: Self = Self { rules: None, checksum: None };
    pub(crate) const RULES_1: Self = Self { rules: Some(1), checksum: None };
    pub(crate) const RULES_2: Self = Self { rules: Some(2), checksum: None };

    /// Writes the current rules version and, if `end` is given, the checksum of that final state.
    pub(crate) fn write(out: &mut ByteWriter, end: Option<&Cluster>) {
        out.number(RULES_VERSION);
        out.optional(end, |out, end| out.number(outcome_checksum(end).into()));
    }

    pub(crate) fn read(bytes: &mut ByteReader<'_>) -> Option<Self> {
        let rules = Some(bytes.number()?);
        let checksum = bytes.optional(|bytes| bytes.number()?.try_into().ok())?;
        Some(Self { rules, checksum })
    }

    /// Raises version 6 to 7 if the run cannot remove a server, because nothing else differs.
    pub(crate) fn upgraded_for(self, run: &Run) -> Self {
        use Command::{Boot, ChangeLearner, ChangeMembers, Forge};
        let may_remove = run.start.is_some()
            || run.commands.iter().any(|timed| {
                matches!(timed.command, ChangeMembers(_) | ChangeLearner(..) | Boot(..) | Forge(..))
            });
        if self.rules == Some(6) && !may_remove { Self { rules: Some(7), ..self } } else { self }
    }

    /// Returns whether the run was saved before we started recording rules versions and checksums.
    pub(super) fn is_legacy(self) -> bool {
        self.checksum.is_none() && self.rules <= Self::RULES_2.rules
    }

    /// Returns the warning for a run that could not be checked, or `None` if the run was recorded
    /// under the current rules.
    pub(crate) fn unverified(self) -> Option<ReplayWarning> {
        (self.rules != Some(RULES_VERSION)).then(|| self.warning(Fidelity::MayDiffer))
    }

    pub(super) fn warning(self, fidelity: Fidelity) -> ReplayWarning {
        let cause = match self.rules {
            Some(RULES_VERSION) => Cause::Modified,
            Some(RULES_VERSION..) => Cause::LaterRules,
            _ => Cause::EarlierRules,
        };
        ReplayWarning { cause, fidelity, stickiness_off: false, skipped: Vec::new() }
    }
}
