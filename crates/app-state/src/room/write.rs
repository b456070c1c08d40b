//! Sending a table from the presenter's page to its room: the run, line by line, and how much of it
//! is shown.

use cluster::history::{Act, Branch, Run};
use cluster::{Cluster, Command};
use raft::Micros;
use room::{RoomTable, RunEdit, RunText, ShownTable};
use share::lines::{ActLines, write_beginning};

use crate::AppState;

/// The most bytes of acts in one message; the rest comes with the next.
const MAX_EDIT_BYTES: usize = 40_000;

/// The word for a `Command::Step` that waits at a seat: the next event, which comes by itself.
pub(super) const BY_ITSELF: &str = "step";

/// Writes down what a presenter's page shows, for the others in the room: what they know already is not
/// written again.
#[derive(Clone, Debug, Default)]
pub struct RunWriter {
    /// The run that has been written down, in which nothing has been done, and as text.
    beginning: Option<(Run, String)>,
    acts: Vec<Act>,
    /// The acts as text.
    lines: Vec<String>,
}

/// Why a room can't be shown a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UnwritableRun {
    /// Its beginning is too long.
    Beginning,
    /// There are no words for this act, counted from 0.
    Act(usize),
}

/// The checksum of a cluster's state, as the pages of a room compare it.
#[must_use]
pub fn checksum(cluster: &Cluster) -> String {
    format!("{:016x}", cluster.checksum())
}

impl RunWriter {
    /// The update that the room needs about a table that this page shows at a virtual time; `None`
    /// if the room is up to date.
    ///
    /// # Errors
    /// Why it can't be told.
    pub fn tell(
        &mut self,
        session: &AppState,
        now: Micros,
        (number, known): (u8, &RoomTable),
        dealt_with: u64,
    ) -> Result<Option<ShownTable>, UnwritableRun> {
        let branch = session.history().branch();
        self.write_down(branch)?;
        let edit = self.edit_of(&known.run, branch.len());
        let moments = edit.as_ref().map_or(known.run.moments, |edit| edit.moments);
        // Something that is due has not happened yet.
        let last = session.due().map_or(now, |due| now.min(due.saturating_sub(1)));
        let slowness = if session.is_playing() { session.slowness() } else { 0 };
        let shown = ShownTable {
            table: number,
            place: session.place().min(moments),
            at_us: last.max(session.cluster().now()),
            slowness,
            holds: session.is_holding(),
            resumes: session.activity.resumes(),
            lesson: session.shown_lesson().map(Box::new),
            waits: self.waits(session, branch),
            checksum: if session.place() <= moments {
                checksum(session.cluster())
            } else {
                String::new()
            },
            dealt_with,
            edit: None,
        };
        let is_known = edit.is_none() && shown == known.shown;
        Ok((!is_known).then_some(ShownTable { edit, ..shown }))
    }

    /// Brings the text up to date: what is as before is not written again.
    fn write_down(&mut self, branch: &Branch) -> Result<(), UnwritableRun> {
        let unplayed = branch.unplayed();
        if self.beginning.as_ref().is_none_or(|(run, _)| *run != unplayed) {
            let text = write_beginning(&unplayed).map_err(|_| UnwritableRun::Beginning)?;
            (self.acts, self.lines) = (Vec::new(), Vec::new());
            self.beginning = Some((unplayed, text));
        }
        let acts = branch.acts();
        let same = self.acts.iter().zip(acts).take_while(|(ours, theirs)| ours == theirs).count();
        self.acts.truncate(same);
        self.lines.truncate(same);
        let mut words = ActLines::behind(branch.unplayed().settings, &self.acts);
        for (nth, act) in acts.iter().enumerate().skip(same) {
            self.lines.push(words.write(act).ok_or(UnwritableRun::Act(nth))?);
            self.acts.push(act.clone());
        }
        Ok(())
    }

    /// How the run differs from what the room knows.
    fn edit_of(&self, known: &RunText, moments: u64) -> Option<RunEdit> {
        let beginning = self.beginning.as_ref().map(|(_, text)| text);
        let beginning = beginning.filter(|text| **text != known.beginning).cloned();
        let same =
            || self.lines.iter().zip(&known.acts).take_while(|(ours, theirs)| ours == theirs);
        let keep = if beginning.is_some() { 0 } else { same().count() };
        let end = self.end_of_message(keep, beginning.as_ref().map_or(0, String::len));
        let moments = self.acts.get(end).map_or(moments, |next| next.after);
        let edit = RunEdit { beginning, keep, acts: self.lines[keep..end].to_vec(), moments };
        let is_known = edit.beginning.is_none() && edit.acts.is_empty();
        let is_known = is_known && (keep, moments) == (known.acts.len(), known.moments);
        (!is_known).then_some(edit)
    }

    /// Up to which act one message goes that has so many bytes already: acts that make one moment stay
    /// together.
    fn end_of_message(&self, keep: usize, mut bytes: usize) -> usize {
        let mut end = keep;
        for moment in self.acts[keep..].chunk_by(|one, next| one.after == next.after) {
            let lines = &self.lines[end..end + moment.len()];
            bytes += lines.iter().map(|line| line.len() + 3).sum::<usize>();
            if end > keep && bytes > MAX_EDIT_BYTES {
                break;
            }
            end += moment.len();
        }
        end
    }

    /// The server whose seat is asked, and what has come to it.
    fn waits(&self, session: &AppState, branch: &Branch) -> String {
        let Some(asked) = session.asked() else {
            return String::new();
        };
        let words = ActLines::behind(branch.unplayed().settings, &self.acts);
        let call = match asked.turn.command() {
            Command::Step => Some(BY_ITSELF.to_owned()),
            command => words.write_command(command),
        };
        call.map(|call| format!("{} {call}", asked.turn.server())).unwrap_or_default()
    }
}
