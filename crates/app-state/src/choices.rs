//! The choices on the page that come back with an act that is taken back.

use std::rc::Rc;

use ::share::View;
use raft::ServerSet;

use crate::{AppState, Reading};

/// The choices on the page, as far as an act may change them: shared, so that it costs nothing to
/// keep what was chosen before each act.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Choices {
    /// From where the cluster is looked at.
    pub view: View,
    /// The servers that the reader plays.
    pub seats: ServerSet,
    /// By server: the side it is to stand on, while a split is prepared.
    pub sides: Vec<usize>,
    /// The members that a change would ask for; `None` for the present ones.
    pub target: Option<ServerSet>,
    /// The value of the next client request; empty for the next letter.
    pub typed_value: String,
    /// How many requests have asked for the next letter.
    pub(crate) requests: usize,
    /// The lesson that is read, or laid aside.
    pub lesson: Option<Rc<Reading>>,
}

impl Choices {
    /// Takes back a change from `before` to `after`. What it did not touch stays as it was chosen
    /// since.
    pub(crate) fn take_back(&mut self, before: &Self, after: &Self) {
        fn take_back<T: Clone + PartialEq>(now: &mut T, before: &T, after: &T) {
            if before != after {
                now.clone_from(before);
            }
        }
        let Self { view, seats, sides, target, typed_value, requests, lesson } = self;
        take_back(view, &before.view, &after.view);
        take_back(seats, &before.seats, &after.seats);
        take_back(sides, &before.sides, &after.sides);
        take_back(target, &before.target, &after.target);
        take_back(typed_value, &before.typed_value, &after.typed_value);
        take_back(requests, &before.requests, &after.requests);
        take_back(lesson, &before.lesson, &after.lesson);
    }
}

impl AppState {
    /// The choices on the page, as far as an act may change them.
    #[must_use]
    pub fn choices(&self) -> &Rc<Choices> {
        &self.choices
    }

    pub(crate) fn choices_mut(&mut self) -> &mut Choices {
        Rc::make_mut(&mut self.choices)
    }
}
