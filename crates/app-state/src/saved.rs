//! Saves and restores the state, either as a link or file ([`Saved`]) or in browser storage
//! ([`Stored`]). We save the commands that were executed rather than the cluster itself.
//! [`Timeline::open`] and [`Timeline::restored`] rebuild the cluster by replaying those commands.

use std::rc::Rc;

use cluster::history::{BranchId, RunError};
use lesson::seat::Score;
use share::store::{Stored, StoredBranch, StoredSeats, StoredTalk};
use share::{Opened, Saved, Shown};

use crate::history::{Cursor, Timeline};
use crate::state::AppState;
use crate::update::{prompt_before, set_seats, show_saved_position};

impl AppState {
    /// Returns the current branch and the position on screen. Unlike [`shareable`](Self::shareable),
    /// it leaves out the scripts, the lesson and the talk.
    #[must_use]
    pub fn saved(&self) -> Saved {
        self.saved_at(self.timeline.branch_id(), &self.timeline.cursor())
    }

    pub(crate) fn saved_at(&self, branch: BranchId, cursor: &Cursor) -> Saved {
        let branch = self.history().get(branch).unwrap_or(self.history().branch());
        Saved {
            name: branch.name().map(Rc::from),
            ..Saved::new(branch.run(), self.shown_at(cursor))
        }
    }

    /// Creates a state that contains only a link or a file. Warnings are reported in a notice.
    ///
    /// # Errors
    /// Fails if the run cannot be replayed.
    pub fn opened(opened: &Opened) -> Result<Self, RunError> {
        let Saved { run, shown, name, attachments, .. } = opened.saved.clone();
        let id = BranchId(1);
        let branch = StoredBranch { id, name, fork: None, run };
        let seats = StoredSeats::default();
        let stored = Stored {
            branches: vec![branch],
            current_branch: id,
            shown,
            seats,
            lesson: None,
            attachments,
            talk: StoredTalk::default(),
        };
        let (mut state, _) = Self::replayed(&stored)?;
        let outcome = state.attach_to_opened(opened);
        Ok(state.notified(outcome))
    }

    /// Returns everything that survives a reload: all branches, the position on screen, the servers
    /// that the user plays, the scripts, the lesson and the talk.
    #[must_use]
    pub fn stored(&self) -> Stored {
        let (current, shown) = match self.cursor_after_reload() {
            Some(cursor) => (cursor.branch, self.shown_at(cursor)),
            None => (self.timeline.branch_id(), self.shown_at(&self.timeline.cursor())),
        };
        // If the prompt interrupted a line of the lesson's script, we do not need to save it. The
        // prompt opens again when that line is rerun.
        let prompt = self.playback.prompt().filter(|_| !self.is_within_lesson_line());
        let seats = StoredSeats {
            taken: self.seats.taken(),
            score: Score::clone(self.seats.score()),
            pending: prompt.map(|prompt| prompt.turn.command().clone()),
        };
        let branches = self.timeline.stored_branches();
        let (lesson, attachments) = (self.lessons.stored_with_score(), self.stored_attachments());
        let talk = self.talk.stored(self.has_played());
        Stored { branches, current_branch: current, shown, seats, lesson, attachments, talk }
    }

    /// Restores a stored state. Also returns the number of branches that could not be restored.
    /// A script that no longer parses is reported in a notice.
    ///
    /// # Errors
    /// Fails if the current branch cannot be replayed.
    pub fn restored(stored: &Stored) -> Result<(Self, usize), RunError> {
        let (mut state, skipped) = Self::replayed(stored)?;
        let outcome = state.attach_to_restored(&stored.attachments);
        Ok((state.notified(outcome), skipped))
    }

    /// Returns the controls that a reload keeps although they are not part of the run: the next
    /// default value and the rate of fault injection, as in `c 20`.
    #[must_use]
    pub fn stored_controls(&self) -> String {
        let letter = self.ui.next_letter();
        match self.playback.fault_percent() {
            Some(percent) => format!("{letter} {percent}"),
            None => letter,
        }
    }

    /// Restores the [controls](Self::stored_controls), except for any that are invalid.
    #[must_use]
    pub fn with_controls(mut self, stored: &str) -> Self {
        let (letter, percent) = stored.split_once(' ').unwrap_or((stored, ""));
        if let [letter @ b'a'..=b'z'] = letter.as_bytes() {
            self.ui.set_next_letter(*letter);
        }
        self.playback.set_fault_percent(percent.parse().ok().filter(|percent| *percent <= 100));
        self
    }

    /// Restores everything except the attachments.
    fn replayed(stored: &Stored) -> Result<(Self, usize), RunError> {
        let is_current = |branch: &&StoredBranch| branch.id == stored.current_branch;
        let current = stored.branches.iter().find(is_current).ok_or(RunError::OutOfOrder(0))?;
        let mut state = Self::new(current.run.settings).map_err(RunError::Settings)?;
        let (timeline, skipped) = Timeline::restored(current, &stored.branches)?;
        state.timeline = timeline;
        let StoredTalk { talk, recording, has_played } = stored.talk.clone();
        state.scene.played_from = recording
            .as_ref()
            .filter(|_| has_played)
            .map(|recording| recording.origin.start.position);
        (state.talk.talk, state.talk.recording) = (talk, recording);
        show_saved_position(&mut state, &stored.shown);
        set_seats(&mut state, stored.seats.taken);
        state.seats.restore_score(stored.seats.score.clone());
        if let Some(command) = &stored.seats.pending {
            prompt_before(&mut state, command, false);
        }
        state.lessons.set_progress_to_resume(stored.lesson.clone());
        Ok((state, skipped))
    }

    fn shown_at(&self, &Cursor { position, at, mode, .. }: &Cursor) -> Shown {
        Shown { position, at, mode, view: self.ui.scene_view() }
    }

    /// Returns the cursor to resume from after a reload, or `None` to resume from the position on
    /// screen. If the user is partway through a line of the lesson's script, that line starts over.
    /// A step that is only being animated is skipped to its end.
    pub(crate) fn cursor_after_reload(&self) -> Option<&Cursor> {
        let reading = self.lessons.reading()?;
        let is_mid_line = reading.is_replaying() || self.is_within_lesson_line();
        let is_on_branch = reading.cursor().branch == self.timeline.branch_id();
        (is_mid_line && is_on_branch).then(|| reading.cursor())
    }
}
