//! Serializes a [`Reading`], the user's progress through a lesson. The result is saved in browser
//! storage, and in a shared room it is also sent to the presenter's other browser tabs.

use std::rc::Rc;

use cluster::history::BranchId;
use cluster::{Command, Mode};
use lesson::{Answers, Lesson, MAX_PAGES, PageAnswer};
use room::ShownLesson;
use script::{Instruction, Runner};
use share::store::{StoredCheckpoint, StoredLesson};

use super::reading::{Checkpoint, Reading, strip_you_prefix};
use crate::history::Cursor;
use crate::script_line::{PageProgress, is_step};

/// The number that is added to the page of a stored checkpoint if that page is being repeated. The
/// format has no field for this. No lesson has such a page, so if the progress no longer fits, the
/// lesson opens at its end.
const REPEATED: usize = MAX_PAGES;

impl Reading {
    /// Returns whether the user has done a step of this page out of order or after other commands.
    /// Saved progress then resumes before that step.
    #[must_use]
    pub fn is_out_of_order(&self) -> bool {
        self.current.progress.line_if_in_order().is_none()
    }

    /// Returns the progress to save. Steps done out of order are omitted, so the lesson resumes just
    /// before them.
    pub(crate) fn to_stored(&self) -> StoredLesson {
        let saved = |checkpoint: &Checkpoint| {
            let Cursor { branch, position, at, mode } = checkpoint.cursor;
            let page = checkpoint.page + if checkpoint.is_repeated { REPEATED } else { 0 };
            let line = checkpoint.progress.line_if_in_order()?;
            Some(StoredCheckpoint { page, line, branch, position, at, mode })
        };
        let checkpoints = self.checkpoints().filter_map(saved).collect();
        let (slug, answers) =
            (self.lesson.slug.as_str().into(), Answers::clone(&self.current.answers));
        StoredLesson { slug, is_closed: self.is_closed, checkpoints, answers }
    }

    /// Restores saved progress. Returns `None` if the progress no longer fits the lesson's pages.
    pub(crate) fn from_stored(lesson: &Rc<Lesson>, stored: &StoredLesson) -> Option<Self> {
        let mut reading = rebuild(lesson, &stored.checkpoints, &stored.answers)?;
        reading.current.answers = Rc::new(stored.answers.clone());
        reading.is_closed = stored.is_closed;
        Some(reading)
    }

    /// Returns the progress in the form that is sent to the other clients in a room.
    pub(crate) fn to_remote(&self, has_diverged: bool) -> ShownLesson {
        let cursor = &self.current.cursor;
        ShownLesson {
            name: self.lesson.slug.clone(),
            page: self.current.page,
            line: self.current.progress.next(),
            position: cursor.position,
            at_us: cursor.at,
            holds: cursor.mode == Mode::Hold,
            is_answered: self.answer().is_settled(self.choices()),
            has_diverged,
            id: None,
            has_task: self.lesson.pages[self.current.page].has_task(),
            is_explained: self.is_explained(),
            is_story: self.lesson.is_story,
            is_at_setup: self.is_at_setup(),
        }
    }

    /// Returns whether nothing has happened on the page since its setup.
    fn is_at_setup(&self) -> bool {
        let page = &self.lesson.pages[self.current.page];
        // Holding or releasing the messages is a step without an event.
        let switches_mode = |nth: usize| {
            let instruction = strip_you_prefix(&page.lines[nth].command);
            matches!(instruction, Instruction::Apply { commands, .. } if matches!(commands[..], [Command::Hold | Command::Flow]))
        };
        let done = page.setup_len()..self.current.progress.next().min(page.lines.len());
        self.current.cursor.position == 0
            || done.filter(|nth| is_step(&page.lines, *nth)).all(switches_mode)
    }

    /// Builds a [`Reading`] from the progress that another client sent. `checkpoints` supplies the
    /// earlier checkpoints, so that the user can go back. Returns `None` if `current` already
    /// matches `remote`, or if `remote` does not fit the lesson.
    pub(crate) fn from_remote(
        current: Option<&Self>,
        lesson: &Rc<Lesson>,
        mut checkpoints: Vec<StoredCheckpoint>,
        remote: &ShownLesson,
        branch: BranchId,
    ) -> Option<Self> {
        let ShownLesson {
            page,
            line,
            position,
            at_us: at,
            holds: is_holding,
            is_answered,
            has_diverged,
            ..
        } = *remote;
        let is_at_same_line = current.is_some_and(|it| {
            let is_settled = it.answer().is_settled(it.choices());
            let ours = (it.current.page, it.current.progress.next(), is_settled);
            !it.is_closed && ours == (page, line, is_answered)
        });
        let mode = if is_holding { Mode::Hold } else { Mode::Flow };
        let saved = StoredCheckpoint { page, line, branch, position, at, mode };
        if is_at_same_line && (has_diverged || checkpoints.last() == Some(&saved)) {
            return None;
        }
        let mut answers = current.map_or_default(|it| it.current.answers.up_to(page));
        answers.insert(PageAnswer {
            is_shown: is_answered,
            is_by_others: true,
            ..answers.get(page, false)
        });
        checkpoints.retain(|saved| (saved.page, saved.line) < (page, line));
        checkpoints.push(saved);
        rebuild(lesson, &checkpoints, &answers)
    }
}

/// Rebuilds a [`Reading`] from saved checkpoints by running the lesson's script. Returns `None` if
/// there are no checkpoints or they do not fit the lesson.
fn rebuild(
    lesson: &Rc<Lesson>,
    checkpoints: &[StoredCheckpoint],
    answers: &Answers,
) -> Option<Reading> {
    let mut trail: Vec<Checkpoint> = Vec::new();
    for (index, saved) in checkpoints.iter().enumerate() {
        let StoredCheckpoint { page, line, branch, position, at, mode } = *saved;
        let cursor = Cursor { branch, position, at, mode };
        let mut next = match page.checked_sub(REPEATED) {
            Some(page) => repeated(lesson, &trail, (page, line), answers)?,
            None => {
                let previous = trail.last().cloned().unwrap_or(Checkpoint::first(cursor.clone()));
                let next = advanced(lesson, previous, (page, line))?;
                Checkpoint { answers: Rc::new(answers.up_to(page)), ..next }
            }
        };
        // Revealing an answer is a step that runs no line. On a repeated page, it moves the cursor.
        let is_reveal = |later: &StoredCheckpoint| {
            later == saved || (next.is_repeated && (later.page, later.line) == (page, line))
        };
        if checkpoints.get(index + 1).is_some_and(is_reveal) {
            let answer = next.answers.get(next.page, next.is_repeated);
            Rc::make_mut(&mut next.answers).insert(PageAnswer { is_shown: false, ..answer });
        }
        let choices = lesson.pages[next.page].choices();
        let is_settled =
            !choices.is_empty() && next.answers.get(next.page, true).is_settled(choices);
        if next.is_repeated && is_settled {
            next.skip_to_end_of_page(&trail);
        }
        trail.push(Checkpoint { cursor, ..next });
    }
    let current = trail.pop()?;
    Some(Reading::from_checkpoints(lesson.clone(), current, trail))
}

/// Runs the lesson's script from a checkpoint up to a page and line. Returns `None` if the script
/// fails or does not pass that line.
fn advanced(lesson: &Lesson, from: Checkpoint, target: (usize, usize)) -> Option<Checkpoint> {
    let (mut runner, mut seats) = (Runner::clone(&from.runner), from.seats);
    let (mut page, mut line) = (from.page, from.progress.next());
    while (page, line) < target {
        match lesson.pages.get(page)?.lines.get(line) {
            Some(next) => {
                runner.run_line(next, &mut Vec::new()).ok()?;
                if let Instruction::Ask(servers) = next.command {
                    seats = servers;
                }
                line += 1;
            }
            None => (page, line) = (page + 1, 0),
        }
    }
    let (progress, runner) = (PageProgress::up_to(line), Rc::new(runner));
    let is_reached = (page, line) == target && page < lesson.pages.len();
    is_reached.then(|| Checkpoint { page, progress, runner, seats, ..from })
}

/// Rebuilds the checkpoint that follows `trail` at a line of a repeated page.
fn repeated(
    lesson: &Lesson,
    trail: &[Checkpoint],
    (page, line): (usize, usize),
    all_answers: &Answers,
) -> Option<Checkpoint> {
    let first = trail.iter().find(|checkpoint| checkpoint.page == page)?;
    let mut answers = Answers::clone(&trail.last()?.answers);
    answers.insert(all_answers.get(page, true));
    advanced(lesson, first.repeated(lesson, answers.into()), (page, line))
}
