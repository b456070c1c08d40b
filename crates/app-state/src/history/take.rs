//! Copies a scene's take out of a timeline, and shows one in it.

use std::rc::Rc;

use cluster::history::{Run, RunError};
use share::{Moment, ScenePace, Take};

use super::time::{at_time, in_mode};
use super::timeline::Timeline;

impl Timeline {
    /// Returns the moment on screen.
    pub(crate) fn moment(&self) -> Moment {
        Moment { position: self.position, at: self.cluster.now(), mode: self.cluster.mode() }
    }

    /// Returns whether the run can still go on to `moment`.
    pub(crate) fn is_before(&self, moment: Moment) -> bool {
        let can_idle = || at_time(&self.cluster, moment.at).now() > self.cluster.now();
        self.position < moment.position || (self.position == moment.position && can_idle())
    }

    /// Returns whether the run can go back to `moment`.
    pub(crate) fn is_after(&self, moment: Moment) -> bool {
        let earliest = || moment.at.max(self.history.branch().seek(self.position).now());
        self.position > moment.position
            || (self.position == moment.position && self.cluster.now() > earliest())
    }

    /// Returns the take that starts and ends with the moment on screen.
    pub(crate) fn empty_take(&self) -> Take {
        let run = Rc::new(self.history.branch().run().truncated(self.position));
        Take { run, start: self.moment(), end: self.moment(), pace: ScenePace::default() }
    }

    /// Returns the path from the empty take `origin` to the moment on screen. If the run on screen does
    /// not pass through `origin`, the path starts where the two part.
    pub(crate) fn take_since(&self, origin: &Take, pace: ScenePace) -> Take {
        let (branch, Take { run, end, .. }) = (self.history.branch(), self.empty_take());
        let shared = origin.run.shared_steps(&run);
        let position = shared.unwrap_or(0);
        let recorded = Some(origin.start).filter(|start| shared == Some(start.position));
        let start = if position == end.position {
            recorded.filter(|start| start.at < end.at).unwrap_or(end)
        } else {
            // The speaker may have gone back, and continued at another time or in another mode.
            let previous = branch.seek(position);
            let leads_on = |start: &Moment| {
                let cluster = in_mode(&at_time(&previous, start.at), start.mode);
                branch.follow(position, &cluster).is_some()
            };
            let after_step = Moment { position, at: previous.now(), mode: previous.mode() };
            recorded.filter(leads_on).unwrap_or(after_step)
        };
        Take { run, start, end, pace }
    }

    /// Switches to a branch that has no script and holds exactly `run`. The caller must then `seek`.
    pub(crate) fn switch_to_copy(&mut self, run: &Run) -> Result<(), RunError> {
        let has_no_script = |branch| self.programs.lines(branch).is_empty();
        Rc::make_mut(&mut self.history).show_copy(run, &has_no_script)
    }
}
