//! Checks that a saved run still replays as it was recorded, and adapts the run if the simulator's
//! rules have changed since it was saved.
//!
//! A run is stored as settings and timed commands, so a change to the rules can change its outcome.
//! A run saved by a recent release includes a checksum of its final state, so we can check the
//! replay against that.
//!
//! A *legacy* run is one that was saved before we recorded checksums. All we can check is that its
//! commands and *waypoints* (bookmarks and other saved positions) still fall at the recorded event
//! counts and times. We may also replay it with settings that imitate the earlier rules, to see
//! whether they fit better.
//!
//! If a run cannot be replayed exactly, [`retime`](mod@retime) adjusts the timing of its commands
//! and keeps as many of them as it can.
//!
//! Opening a run replays it at most four times, each time within the caller's work limit.

mod outcome;
mod retime;
mod stamp;
mod trial;
mod warning;

use cluster::history::{Run, RunError};
use cluster::{Command, Rejection};
use raft::Micros;
use script::Sentence;
use text::key;

pub use outcome::outcome_checksum;
use retime::retime;
pub use stamp::RULES_VERSION;
pub(crate) use stamp::Stamp;
use trial::Trial;
pub(crate) use trial::{ReplayError, Waypoint, is_idle_until, play};
pub use warning::{Cause, Fidelity, ReplayWarning, SkippedCommand};

use crate::saved::Saved;

/// A run that has been loaded from a file or a link and is ready to be shown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Opened {
    /// The run, adapted to the current rules if necessary. It replays without errors.
    pub saved: Saved,
    /// A warning if the replay may differ from the run that was saved.
    pub warning: Option<ReplayWarning>,
}

impl Opened {
    /// Returns the notice to show to the user, if any.
    #[must_use]
    pub fn notice(&self) -> Option<Sentence> {
        self.warning.as_ref().map(ReplayWarning::sentence)
    }

    /// Replays the other branches, which share `max_work`. `stamps` has one item for each.
    ///
    /// # Errors
    /// Returns the index of the first branch that cannot be replayed, and the reason.
    pub(crate) fn open_other_branches(
        &mut self,
        stamps: Vec<Stamp>,
        max_work: usize,
    ) -> Result<(), (usize, ReplayError)> {
        let mut replayed = Vec::new();
        for (nth, (branch, stamp)) in self.saved.other_branches.iter().zip(stamps).enumerate() {
            let work = self.saved.share_of_work(branch, max_work);
            let opened = open(branch.clone(), stamp, work).map_err(|error| (nth, error))?;
            self.warning = self.warning.take().or(opened.warning);
            replayed.push(opened.saved);
        }
        self.saved.other_branches = replayed;
        Ok(())
    }

    /// Returns the run if no command was skipped. Otherwise, returns an error for the first skipped
    /// command.
    pub(crate) fn into_complete(self) -> Result<Saved, RunError> {
        match self.warning.as_ref().and_then(|warning| warning.skipped.first()) {
            Some(skipped) => Err(RunError::Command(skipped.number, skipped.rejection)),
            None => Ok(self.saved),
        }
    }
}

/// Runs [`reconcile`] on the content of a file or a link.
pub(crate) fn open(mut saved: Saved, stamp: Stamp, max_work: usize) -> Result<Opened, ReplayError> {
    let Saved { run, shown, bookmarks, .. } = &mut saved;
    let mut waypoints = Waypoint::all_of(bookmarks);
    Waypoint::from(shown).insert_into(&mut waypoints);
    let warning = reconcile(run, &mut waypoints, stamp.upgraded_for(run), max_work)?;
    Ok(Opened { saved, warning })
}

/// Makes `run` replayable under the current rules, and returns a warning if the replay may differ
/// from the recording. `waypoints` must be sorted by position.
///
/// # Errors
/// Fails if the replay exceeds `max_work`, or if the run has an error that cannot be due to a
/// change in the rules.
pub(crate) fn reconcile(
    run: &mut Run,
    waypoints: &mut [Waypoint<'_>],
    stamp: Stamp,
    max_work: usize,
) -> Result<Option<ReplayWarning>, ReplayError> {
    // A legacy run has no checksum, so we check the replay against its waypoints instead.
    let evidence = if stamp.is_legacy() { &*waypoints } else { &[] };
    let trial = Trial::run(run, evidence, max_work);
    if let Err(error) = trial.end
        && !is_recoverable(error, &trial, stamp)
    {
        return Err(error);
    }
    let may_differ = stamp.checksum.is_none() && may_depend_on_old_rules(&trial, stamp);
    let mut best = Attempt { run: run.clone(), trial, stickiness_off: false, may_differ };
    if may_predate_stickiness(&best.trial, stamp) {
        best = best.or_without_stickiness(evidence, stamp, max_work);
    }
    let Some(fidelity) = best.fidelity(stamp) else { return Ok(None) };
    let (adapted, skipped) = match fidelity {
        Fidelity::Retimed => retime(&best.run, waypoints, max_work)?,
        _ => (best.run, Vec::new()),
    };
    *run = adapted;
    let stickiness_off = best.stickiness_off;
    Ok(Some(ReplayWarning { stickiness_off, skipped, ..stamp.warning(fidelity) }))
}

/// One way to replay a saved run, and its result.
struct Attempt {
    run: Run,
    trial: Trial,
    /// Whether the run was adapted by turning leader stickiness off.
    stickiness_off: bool,
    /// Whether the replay may differ from the recording, even if nothing shows that it does.
    may_differ: bool,
}

impl Attempt {
    /// Replays the run with leader stickiness off too, and returns the attempt that matches the
    /// recording for longer. Under rules version 1, a server granted votes even while it had a leader.
    fn or_without_stickiness(
        self,
        evidence: &[Waypoint<'_>],
        stamp: Stamp,
        max_work: usize,
    ) -> Self {
        let run = without_stickiness(&self.run);
        let trial = Trial::run(&run, evidence, max_work);
        let is_tie = trial.matches_until == self.trial.matches_until;
        let is_ambiguous = is_tie && checksum(&trial) != checksum(&self.trial);
        let is_version_1 = stamp.rules == Stamp::RULES_1.rules;
        let wins_tie = is_version_1 && (is_ambiguous || !self.trial.matches_recording());
        if trial.matches_until > self.trial.matches_until || (is_tie && wins_tie) {
            Self { run, trial, stickiness_off: true, may_differ: true }
        } else {
            Self { may_differ: self.may_differ || is_ambiguous, ..self }
        }
    }

    /// Returns how the replay departs from the recording, or `None` if it is the same.
    fn fidelity(&self, stamp: Stamp) -> Option<Fidelity> {
        let has_other_outcome = stamp.checksum.is_some() && stamp.checksum != checksum(&self.trial);
        if self.trial.end.is_err() {
            Some(Fidelity::Retimed)
        } else if !self.trial.matches_recording() || has_other_outcome {
            Some(Fidelity::Differs)
        } else {
            self.may_differ.then_some(Fidelity::MayDiffer)
        }
    }
}

/// Returns whether a rule that has changed since the run was saved may affect its replay.
fn may_depend_on_old_rules(trial: &Trial, stamp: Stamp) -> bool {
    match stamp.rules {
        None | Some(2) => trial.hit_corrected_rule,
        Some(rules) => rules != RULES_VERSION,
    }
}

/// Returns whether the run may have been recorded before servers had leader stickiness.
fn may_predate_stickiness(trial: &Trial, stamp: Stamp) -> bool {
    let is_confirmed_version_2 = stamp.rules == Stamp::RULES_2.rules && trial.matches_recording();
    stamp.is_legacy() && !is_confirmed_version_2
}

/// Returns the best-effort replay of a room's run, and its warning. Moves the shown `position` and
/// its time into the new run. A room does not record its rules version, so the cause is a guess.
pub fn retime_room_run(
    run: &Run,
    (position, at): (&mut u64, &mut Micros),
    max_work: usize,
) -> Option<(Run, Sentence)> {
    let (run, skipped) = retime(run, &mut [Waypoint { position, at }], max_work).ok()?;
    let warning = ReplayWarning { skipped, ..Stamp::UNKNOWN.warning(Fidelity::Retimed) };
    Some((run, warning.sentence_with_cause(key!("room-earlier-rules"))))
}

fn checksum(trial: &Trial) -> Option<u32> {
    trial.end.as_ref().ok().map(outcome_checksum)
}

/// Returns whether a run that failed to replay may have been valid when it was saved. If not, the
/// failure is due to a mistake in a hand-written file and should be reported.
fn is_recoverable(error: ReplayError, trial: &Trial, stamp: Stamp) -> bool {
    let ReplayError::Run(RunError::Command(_, rejection) | RunError::Step(_, rejection)) = error
    else {
        return false;
    };
    if stamp.checksum.is_some() {
        return true;
    }
    // These rejections depend only on the earlier commands, so a change in the rules cannot explain
    // them. (A server that crashed because of a failed disk write is the one exception.)
    let is_user_error = matches!(
        rejection,
        Rejection::Settings(_)
            | Rejection::NoSuchServer(_)
            | Rejection::IsCrashed(_)
            | Rejection::IsNotCrashed(_)
            | Rejection::IsPaused(_)
            | Rejection::IsNotPaused(_)
            | Rejection::NothingToHeal
            | Rejection::IsBroken(_)
            | Rejection::IsNotBroken(_)
    );
    let depends_on_rules = trial.hit_corrected_rule || (trial.has_deliveries && !is_user_error);
    stamp.rules != Some(RULES_VERSION) && depends_on_rules
}

fn without_stickiness(run: &Run) -> Run {
    let mut run = run.clone();
    run.settings.raft.leader_stickiness = false;
    for action in &mut run.commands {
        if let Command::Set(settings) = &mut action.command {
            settings.raft.leader_stickiness = false;
        }
    }
    run
}
