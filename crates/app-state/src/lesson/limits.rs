//! How much of what a task limits the reader has done.

use script::{ActCounts, ActLimits};

use super::{AppState, Checkpoint, Reading};

impl Reading {
    /// The limits on the reader's acts, which apply until this page's goal is reached.
    #[must_use]
    pub fn limits(&self) -> Option<&ActLimits> {
        self.goal()?;
        self.lesson.pages[self.at.page].limits()
    }

    /// Where the task was set.
    fn task_start(&self) -> Option<&Checkpoint> {
        let (nth, _) = self.lesson.pages[self.at.page].goal()?;
        let mut turns = self.trail.iter().chain([&self.at]);
        turns.find(|it| it.page == self.at.page && it.progress.next() > nth)
    }
}

impl AppState {
    /// Counts the acts since the page's task was set. It follows the run: undone acts don't count.
    #[must_use]
    pub fn done_for_task(&self) -> ActCounts {
        let mut done = ActCounts::default();
        let Some(start) = self.reading().and_then(Reading::task_start) else {
            return done;
        };
        let since = |place: u64| (start.position.place..self.place).contains(&place);
        let acts = self.history.branch().acts().iter().filter(|act| since(act.after));
        acts.for_each(|act| done.count(&act.command));
        done.count_arrivals(start.runner.cluster(), &self.cluster);
        done
    }
}
