//! How much of what a task limits the reader has done.

use script::{ActCounts, ActLimits};

use super::{AppState, Checkpoint, Reading};

impl Reading {
    /// What is limited on the way to the goal of this page, until it is reached.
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
    /// What has been done since the task of the page was set. It follows the run: what is taken back has
    /// not been done.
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
