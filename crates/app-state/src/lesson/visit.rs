//! The way of the browser's keys: to another page of the lesson, or to the table before it.

use std::rc::Rc;

use raft::ServerSet;

use super::{AppState, Reading};
use crate::Notice;
use crate::travel::RunPosition;

impl AppState {
    /// Shows this page of the lesson as it was left; one that comes later, as it begins.
    pub(super) fn visit_page(&mut self, page: usize) -> Result<(), Notice> {
        self.settle_animation();
        (self.panel, self.selected_note) = (None, None);
        // Nobody is asked on the way.
        self.ask_seats(ServerSet::default());
        self.change_reading(|reading| {
            reading.shut = false;
            reading.leave_what_is_repeated();
            let left = reading.trail.iter().rposition(|turn| turn.page == page);
            if let Some(left) = left.filter(|_| page < reading.at.page) {
                let mut since = Rc::make_mut(&mut reading.trail).split_off(left);
                reading.at = since.swap_remove(0);
            }
        });
        if let Some(position) = self.reading().map(|reading| reading.at.position.clone()) {
            self.return_to(&position);
        }
        let animate = std::mem::replace(&mut self.animate, false);
        let done = self.go_on_to_page(page);
        self.animate = animate;
        if let Some(seats) = self.reading().map(|reading| reading.at.seats) {
            self.ask_seats(seats);
        }
        self.await_the_reader();
        self.show_verdict_again();
        done
    }

    /// Takes all steps before a page of the lesson, as the key does that leads on; up to its end, if it has
    /// fewer.
    pub(super) fn go_on_to_page(&mut self, page: usize) -> Result<(), Notice> {
        while self.reading().is_some_and(|it| it.at.page < page) {
            if self.reveals_first() {
                self.show_answer_on_page();
                continue;
            }
            if self.reading().is_some_and(Reading::is_over) {
                break;
            }
            self.choices_mut().seats = ServerSet::default();
            self.step_of_lesson()?;
        }
        Ok(())
    }

    /// Lays the lesson aside. Whoever has not gone on freely since finds the table as it was before.
    pub(super) fn visit_free_play(&mut self) {
        let before =
            self.reading().filter(|_| !self.is_off_the_path()).and_then(|it| it.before.clone());
        self.leave_lesson();
        self.panel = None;
        if let Some(before) = before {
            self.return_to(&before);
        }
    }

    /// Where the table was before the lesson, and before those from which it was opened.
    pub(super) fn before_lessons(&self) -> Option<RunPosition> {
        match self.reading().filter(|reading| !reading.shut) {
            Some(reading) => reading.before.clone(),
            None => Some(self.position()),
        }
    }
}

impl Reading {
    /// Back to the end of the pages, if one of them is there once more.
    fn leave_what_is_repeated(&mut self) {
        let first = self.trail.iter().chain([&self.at]).position(|turn| turn.is_repeated);
        if let Some(end) = first.and_then(|first| first.checked_sub(1)) {
            self.at = Rc::make_mut(&mut self.trail).split_off(end).swap_remove(0);
        }
    }
}
