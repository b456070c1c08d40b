//! Chooses the one event that the narration, the inspector and the highlight on the stage describe.
//!
//! While the clock is stopped, that depends only on the position. While it runs, steps follow each other
//! faster than anyone can read, so a step keeps the *spotlight* until it has been read, a more
//! important step follows, or it no longer matches the screen. At the Auto speed, the clock slows
//! down until each caption has been read: see [`crate::AppState::frame_span_us`].

use std::rc::Rc;

use cluster::Cluster;
use diagnosis::{Explained, Outlook, Report, is_routine_step, is_uneventful, message_of};

use crate::history::Timeline;

/// The identity of a caption. One that gains another server or sentence stays the same caption.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Caption {
    /// The report on the step at this position.
    Step(u64),
    /// The summary of the cluster.
    Summary(Outlook),
}

/// The step in the spotlight, and how long it has been there.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Spotlight {
    /// The step, or `None` if the narration summarizes the cluster.
    report: Option<Rc<Report>>,
    /// A report on later steps of the same kind, such as a second server's timeout. It waits until the
    /// report has been read, so that the words do not change while they are being read.
    extended: Option<Rc<Report>>,
    /// The summary that is shown instead of a report. It is followed only at the Auto speed.
    summary: Option<Outlook>,
    /// Whether the caption has been shown for its reading time.
    is_read: bool,
    /// Whether the step is the user's own action, other than delivering or dropping a message.
    is_action: bool,
    /// The latest step or batch, unless the running clock led to it. The narration describes an
    /// earlier step instead if this one is routine.
    step: Option<Rc<Report>>,
    /// The rejections that the running clock has stopped for since the last command.
    explained: Explained,
    /// The latest step that has been considered.
    seen: Option<Rc<cluster::history::RecordedStep>>,
}

impl Spotlight {
    pub(crate) fn report(&self) -> Option<&Rc<Report>> {
        self.report.as_ref()
    }

    /// Returns the step that the inspector shows.
    pub(crate) fn inspected(&self) -> Option<&Rc<Report>> {
        self.step.as_ref().or(self.report.as_ref())
    }

    pub(crate) fn is_read(&self) -> bool {
        self.is_read
    }

    /// Returns the caption if it has not been read yet.
    pub(crate) fn unread(&self) -> Option<Caption> {
        match &self.report {
            _ if self.is_read => None,
            Some(report) => Some(Caption::Step(report.step.position)),
            None => self.summary.clone().map(Caption::Summary),
        }
    }

    /// Returns whether the clock may fast-forward. Unless the caption reports a turning point or a
    /// rejection, the wait for what follows is its reading time.
    pub(crate) fn may_fast_forward(&self) -> bool {
        match &self.report {
            _ if self.is_read => true,
            Some(report) => !report.needs_reading(),
            // A new cluster starts just before its first event.
            None => self.seen.is_some(),
        }
    }

    /// Records that another period of reading time has passed. The fate of a write stays on screen
    /// while the summary would only describe heartbeats.
    pub(crate) fn age(&mut self, cluster: &Rc<Cluster>) {
        if let Some(extended) = self.extended.take().filter(|report| report.lasts_from(cluster)) {
            self.report = Some(extended);
        } else if std::mem::replace(&mut self.is_read, true) {
            self.report
                .take_if(|report| !(report.settles_write() && Outlook::of(cluster).is_healthy()));
        }
    }

    /// Starts the reading time of the summary, if it is on screen and has changed. `is_known` means that
    /// the speaker has just talked about this state, so that it needs none.
    pub(crate) fn follow_summary(&mut self, cluster: &Cluster, is_known: bool) {
        let summary = self.report.is_none().then(|| Outlook::of(cluster));
        if summary.is_some() && summary != self.summary && !is_known {
            self.is_read = false;
        }
        self.summary = summary;
    }

    /// Considers the steps that have happened since the last call.
    pub(crate) fn follow(&mut self, timeline: &Timeline, is_running: bool, is_in_lesson: bool) {
        let past = timeline.past();
        let first_new = match std::mem::replace(&mut self.seen, past.back().cloned()) {
            Some(seen) => past.iter().rposition(|it| Rc::ptr_eq(it, &seen)).map(|nth| nth + 1),
            None => (timeline.position() <= past.len() as u64).then_some(0),
        };
        if is_running && self.step.take().is_some() {
            self.report.take_if(|report| !report.is_notable());
        }
        match first_new {
            Some(first) if first == past.len() => {}
            Some(_) if is_running && let Some(batch) = timeline.batch_report() => {
                self.show(batch, false);
            }
            Some(first) if is_running => {
                for (nth, step) in past.iter().enumerate().skip(first) {
                    let after = past.get(nth + 1).map_or(timeline.cluster(), |next| &next.before);
                    // An uneventful step changes nothing that a sentence mentions, but losing a vote
                    // can decide an election.
                    let has_candidate = || after.nodes().iter().any(|node| node.is_candidate());
                    let may_matter = !is_uneventful(&step.events) || has_candidate();
                    if may_matter && !is_routine_step(step, after) {
                        let is_command = timeline.history().branch().is_command(step.position);
                        self.offer(Report::new(step, after), is_command);
                    }
                }
            }
            // The user is stepping or has jumped, and has as much time to read as they want.
            _ => {
                let latest = || Some(Report::new(past.back()?, timeline.cluster()));
                self.step = timeline.batch_report().or_else(latest).map(Rc::new);
                self.report = self.step.as_ref().map(|step| timeline.narrated(step, is_in_lesson));
                (self.extended, self.summary) = (None, None);
                (self.is_read, self.explained) = (true, Explained::default());
            }
        }
    }

    /// Decides what becomes of the caption after a step of the running clock.
    fn offer(&mut self, new: Report, is_command: bool) {
        if is_command {
            self.explained = Explained::default();
        } else if self.explained.is_first_denial(&new) {
            self.explained.add(&new);
            return self.show(new, false);
        } else if self.extend(&new) {
            return;
        }
        let is_vacant = self.report.take_if(|report| !report.holds(&new.after)).is_some();
        let waiting =
            self.extended.take_if(|_| is_vacant).filter(|report| report.holds(&new.after));
        if let Some(waiting) = waiting.filter(|_| !is_command && !new.is_urgent()) {
            // A candidate that gives way to a rival leaves the caption to that rival.
            self.show(Rc::unwrap_or_clone(waiting), false);
        } else if self.admits(&new, is_command, is_vacant) {
            self.explained.add(&new);
            let is_action = is_command && message_of(&new.step).is_none();
            self.show(new, is_action);
        }
    }

    /// Returns whether a step gets a caption. The first rule that applies decides. `is_vacant` is set if
    /// the step has made the previous caption untrue.
    fn admits(&self, new: &Report, is_command: bool, is_vacant: bool) -> bool {
        // Heartbeats and repeated rejections are no news.
        if !new.is_notable() || self.explained.covers(new) {
            return false;
        }
        if is_command || new.is_urgent() {
            return true;
        }
        // A minor step does not interrupt the reader.
        if !is_vacant && self.unread().is_some() {
            return false;
        }
        // While something is stuck, the summary says why. Futile elections would distract from that.
        if new.is_distraction() {
            return false;
        }
        // A delivery can be seen on the stage, so it needs no caption that would hold up the clock.
        is_vacant || message_of(&new.step).is_none() || !new.is_fleeting()
    }

    /// Adds a step to the unread report if the two belong together. Returns whether it did.
    fn extend(&mut self, new: &Report) -> bool {
        let Some(shown) = self.report.as_ref().filter(|_| !self.is_read && !self.is_action) else {
            return false;
        };
        let merged = self.extended.as_ref().unwrap_or(shown).merged(new);
        let Some(merged) = merged.filter(|_| new.is_urgent() && shown.holds(&new.after)) else {
            let is_covered = shown.covers_timeout(new);
            if is_covered && (new.is_urgent() || (self.extended.is_none() && !new.is_distraction()))
            {
                self.extended = Some(Rc::new(new.clone()));
            }
            return is_covered;
        };
        self.explained.add(new);
        let is_simultaneous = shown.after.now() == new.after.now();
        if is_simultaneous || merged.sentences() > shown.sentences() {
            self.show(merged, false);
        } else {
            self.extended = Some(Rc::new(merged));
        }
        true
    }

    fn show(&mut self, report: Report, is_action: bool) {
        self.report = Some(Rc::new(report));
        self.extended = None;
        self.is_read = false;
        self.is_action = is_action;
    }
}
