//! Saves and restores the loaded scripts and the lesson, which travel with a run as [`Attachments`].
//!
//! A custom lesson arrives as Markdown, which only the page can parse. A lesson of the course has
//! an empty source, and its progress names it. Progress and source wait in
//! [`Lessons`](crate::Lessons) until the page resumes the lesson, just as they do after a reload.

use std::iter;
use std::rc::Rc;

use cluster::Settings;
use cluster::history::BranchId;
use lesson::{Answers, FROM_A_FILE, MAX_PAGES, PageAnswer, without_speaker_notes};
use share::store::{StoredCheckpoint, StoredLesson};
use share::{AttachedLesson, AttachedScript, Attachments, Opened, Saved};

use crate::action::{ClockAction, UiAction};
use crate::history::Cursor;
use crate::lesson::MISSING_LINE;
use crate::notice::Notice;
use crate::state::AppState;
use crate::update::replace_talk;

impl AppState {
    /// Returns the contents of a link to this moment: those of a file, without the speaker notes.
    #[must_use]
    pub fn linkable(&self) -> Saved {
        let mut saved = self.run_with_attachments().with_talk(&self.talk().without_notes());
        if let Some(lesson) = &mut saved.attachments.lesson {
            lesson.source = without_speaker_notes(&lesson.source).into();
        }
        saved
    }

    /// Returns the contents of a link that gives the open lesson to a class. It has no run, no position, no
    /// answers and no speaker notes.
    #[must_use]
    pub fn lesson_for_class(&self) -> Option<Saved> {
        let lesson = self.lessons.open_reading()?.lesson();
        let source = match &lesson.source {
            Some(source) => without_speaker_notes(source).into(),
            None if lesson.is_custom() => return None,
            None => Rc::default(),
        };
        let progress = Some(StoredLesson {
            slug: lesson.slug.as_str().into(),
            is_closed: false,
            checkpoints: Vec::new(),
            answers: Answers::default(),
        });
        let lesson = Some(AttachedLesson { progress, ..AttachedLesson::new(source) });
        let blank = Self::new(Settings::default()).ok()?.saved();
        Some(Saved { attachments: Attachments { scripts: Vec::new(), lesson }, ..blank })
    }

    /// Returns the contents of a file: the current branch, its scripts, the open lesson and the talk.
    #[must_use]
    pub fn shareable(&self) -> Saved {
        self.run_with_attachments().with_talk(self.talk())
    }

    fn run_with_attachments(&self) -> Saved {
        let of_course = || {
            let progress = self.lessons.stored().filter(|it| *it.slug != *FROM_A_FILE)?;
            Some((Rc::from(""), progress))
        };
        let open =
            self.custom_lesson().or_else(of_course).filter(|(_, progress)| !progress.is_closed);
        let resumed_at = self.cursor_after_reload().filter(|_| open.is_some());
        let (branch, cursor) = match resumed_at {
            Some(cursor) => (cursor.branch, cursor.clone()),
            None => (self.timeline.branch_id(), self.timeline.cursor()),
        };
        let scripts = self.timeline.attached_scripts(&[(branch, Attachments::SAVED_RUN)]);
        let lesson =
            open.map(|(source, progress)| self.attached_lesson(source, progress, branch, &cursor));
        Saved { attachments: Attachments { scripts, lesson }, ..self.saved_at(branch, &cursor) }
    }

    /// Returns the attachments for browser storage: the scripts of all
    /// branches, and the source of the current lesson if it is a custom one.
    pub(crate) fn stored_attachments(&self) -> Attachments {
        let current = self.timeline.branch_id();
        let newest_first = self.history().branches().into_iter().rev().map(|branch| branch.id());
        let ids = iter::once(current).chain(newest_first.filter(|id| *id != current));
        let scripts = self.timeline.attached_scripts(&ids.map(|id| (id, id)).collect::<Vec<_>>());
        let lesson = self.custom_lesson().map(|(source, _)| AttachedLesson::new(source));
        Attachments { scripts, lesson }
    }

    /// Adds the attachments from browser storage to the session that has just been replayed.
    /// Returns the notice to show if a script no longer parses.
    pub(crate) fn attach_to_restored(&mut self, attachments: &Attachments) -> Result<(), Notice> {
        self.lessons.set_source_to_resume(attachments.lesson.as_ref().map(|it| it.source.clone()));
        self.attach_scripts(attachments, &Some)
    }

    /// Finishes opening a state: shows the notice, if there is one.
    pub(crate) fn notified(self, outcome: Result<(), Notice>) -> Self {
        match outcome {
            // Any action computes the aftermath, and this one does nothing else.
            Ok(()) if self.timeline.overwritten_entry().is_some() => {
                self.after(ClockAction::Tick(0))
            }
            Ok(()) => self,
            Err(notice) => self.after(UiAction::Notify(notice)),
        }
    }

    /// Returns the source and the progress of the current lesson, if it is a custom one.
    fn custom_lesson(&self) -> Option<(Rc<str>, StoredLesson)> {
        let source = match self.lessons.reading() {
            Some(reading) => reading.lesson().source.clone(),
            None => self.lessons.source_to_resume().cloned(),
        };
        Some((source?, self.lessons.stored()?))
    }

    /// Renumbers the branches in a lesson's progress for a link or a file that holds `saved_branch`
    /// at `cursor`, and collects the other runs, latest first.
    fn attached_lesson(
        &self,
        source: Rc<str>,
        mut progress: StoredLesson,
        saved_branch: BranchId,
        cursor: &Cursor,
    ) -> AttachedLesson {
        let mut lesson = AttachedLesson::new(source);
        let mut others = Vec::new();
        let saved_len = self.history().get(saved_branch).map_or(0, |branch| branch.len());
        progress.checkpoints.retain(|checkpoint| self.history().get(checkpoint.branch).is_some());
        for checkpoint in progress.checkpoints.iter_mut().rev() {
            // The cursor of a fork without steps of its own refers to the parent.
            let is_inherited =
                checkpoint.branch == cursor.branch && checkpoint.position <= saved_len;
            if checkpoint.branch == saved_branch || is_inherited {
                checkpoint.branch = Attachments::SAVED_RUN;
                continue;
            }
            if !others.contains(&checkpoint.branch) {
                others.push(checkpoint.branch);
                lesson.other_runs.extend(self.history().get(checkpoint.branch).map(|it| it.run()));
            }
            checkpoint.branch = BranchId(
                1 + others.iter().take_while(|id| **id != checkpoint.branch).count() as u32,
            );
        }
        lesson.progress = Some(progress);
        lesson
    }

    /// Adds the attachments to the run that has just been opened. Returns the notice to show.
    pub(crate) fn attach_to_opened(&mut self, opened: &Opened) -> Result<(), Notice> {
        let attachments = &opened.saved.attachments;
        let replaced = self.attach_talk(&opened.saved);
        let other_runs = attachments.lesson.iter().flat_map(|lesson| &lesson.other_runs);
        let ids = self.timeline.add_runs(&other_runs.map(|run| (run, None)).collect::<Vec<_>>());
        let branch_of = |saved: BranchId| ids.get(saved.0 as usize).copied();
        if let Some(lesson) = &attachments.lesson {
            let saved = lesson.progress.as_ref();
            let mut progress = resumable(saved, &branch_of, &self.timeline.cursor());
            let of_course = saved.filter(|_| lesson.source.is_empty());
            if let Some(saved) = of_course {
                progress.slug = saved.slug.clone();
            }
            self.lessons.set_reading(None);
            self.lessons.set_progress_to_resume(Some(progress));
            self.lessons.set_source_to_resume(of_course.is_none().then(|| lesson.source.clone()));
        }
        self.attach_scripts(attachments, &branch_of)?;
        let warning = opened.notice();
        warning.map_or(replaced, |warning| Err(Notice::Replay { warning, skipped_branches: 0 }))
    }

    /// Replaces the talk if the run that has just been opened has one.
    fn attach_talk(&mut self, saved: &Saved) -> Result<(), Notice> {
        // The scenes have the other runs, but not the names that release 0.2 saved with them.
        let named = saved.other_branches.iter().filter(|branch| branch.name.is_some());
        self.timeline
            .add_runs(&named.map(|branch| (&branch.run, branch.name.clone())).collect::<Vec<_>>());
        let talk = saved.talk();
        if talk.scenes.is_empty() { Ok(()) } else { replace_talk(self, talk) }
    }

    fn attach_scripts(
        &mut self,
        attachments: &Attachments,
        branch_of: &dyn Fn(BranchId) -> Option<BranchId>,
    ) -> Result<(), Notice> {
        let mut outcome = Ok(());
        for AttachedScript { source, steps } in &attachments.scripts {
            // Release 0.1 saved a pasted script with its byte order mark.
            let source = source.trim_start_matches('\u{feff}').into();
            let script = AttachedScript { source, steps: steps.clone() };
            outcome = outcome.and(self.timeline.attach_script(&script, branch_of));
        }
        outcome.map_err(Notice::Script)
    }
}

/// Translates the branches in the progress of a link or a file. Checkpoints whose run is missing
/// are dropped. If that is the case for the last one, the lesson restarts at the same page. Whatever
/// happened on the pages so far was someone else's doing.
fn resumable(
    saved: Option<&StoredLesson>,
    branch_of: &dyn Fn(BranchId) -> Option<BranchId>,
    &Cursor { branch, position, at, mode }: &Cursor,
) -> StoredLesson {
    let saved_checkpoints = saved.map_or_default(|it| &it.checkpoints[..]);
    let translate =
        |it: &StoredCheckpoint| Some(StoredCheckpoint { branch: branch_of(it.branch)?, ..*it });
    let checkpoints = match saved_checkpoints.last() {
        Some(last @ &StoredCheckpoint { page, .. }) if translate(last).is_none() => {
            vec![StoredCheckpoint { page, line: MISSING_LINE, branch, position, at, mode }]
        }
        _ => saved_checkpoints.iter().filter_map(translate).collect(),
    };
    let visited = saved_checkpoints.iter().filter(|checkpoint| checkpoint.page < MAX_PAGES);
    let skipped =
        visited.map(|checkpoint| PageAnswer { page: checkpoint.page, ..PageAnswer::default() });
    let mut answers = Answers::default();
    for answer in skipped.chain(saved.iter().flat_map(|saved| saved.answers.iter().copied())) {
        answers.insert(PageAnswer { is_by_others: true, ..answer });
    }
    StoredLesson { slug: FROM_A_FILE.into(), is_closed: false, checkpoints, answers }
}
