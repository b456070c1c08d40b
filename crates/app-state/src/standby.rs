//! A page of a presenter while another one conducts the room: it shows the same, and what is wanted here waits until
//! this one conducts.

use std::rc::Rc;

use super::{Action, AppState, LessonAction};

/// The most acts that wait. Whoever is cut off and goes on clicking does not come back with a flood.
const MAX_WANTED: usize = 50;

/// The extra state of a page on standby.
#[derive(Clone, Debug, Default)]
pub(super) struct Standby {
    /// The actions queued until this page conducts, in order.
    wanted: Vec<Action>,
    /// Whether the table is not as the lesson left it.
    pub(super) has_left_lesson: bool,
}

/// Comparing the queues' lengths is enough: a queue only grows until it is emptied.
impl PartialEq for Standby {
    fn eq(&self, other: &Self) -> bool {
        let kept = |it: &Self| (it.wanted.len(), it.has_left_lesson);
        kept(self) == kept(other)
    }
}

impl Eq for Standby {}

impl AppState {
    /// Whether something is wanted here that waits until this page conducts the room.
    #[must_use]
    pub fn wants_to_conduct(&self) -> bool {
        self.standby.as_ref().is_some_and(|standby| !standby.wanted.is_empty())
    }

    /// Whether another page of the presenter conducts the room.
    #[must_use]
    pub fn stands_by(&self) -> bool {
        self.standby.is_some()
    }

    /// A page that comes into a room and has not heard yet what goes on there: nobody leads or answers what was before.
    #[must_use]
    pub fn before_the_room(mut self, is_presenter: bool) -> Self {
        if is_presenter {
            self.standby.get_or_insert_default();
        } else {
            self.leave_question();
        }
        self
    }

    /// This table with the open panel, view and lessons of `page`, which belong to no table.
    #[must_use]
    pub fn on_page_of(mut self, page: &Self) -> Self {
        self.panel = page.panel;
        self.scrub(page.is_scrubbing);
        self.choices_mut().view = page.choices.view;
        self.curriculum.clone_from(&page.curriculum);
        (self.act_reader, self.is_presented) = (page.act_reader, page.is_presented);
        self
    }

    /// Nothing is wanted any more.
    #[must_use]
    pub fn without_wants(mut self) -> Self {
        if let Some(standby) = &mut self.standby {
            Rc::make_mut(standby).wanted.clear();
        }
        self
    }

    /// Whether this has to wait until this page conducts the room.
    pub(super) fn waits_to_conduct(&mut self, action: &Action) -> bool {
        let Some(standby) = self.standby.as_mut().filter(|_| action.is_of_conductor()) else {
            return false;
        };
        // Whoever sees nothing come of the key that leads on presses it again.
        let is_again =
            *action == LessonAction::Forward.into() && standby.wanted.last() == Some(action);
        if !is_again && standby.wanted.len() < MAX_WANTED {
            Rc::make_mut(standby).wanted.push(action.clone());
        }
        true
    }

    /// Ends the standby: this page leads from now on and carries out the queued actions. The acts
    /// of others can't be undone here.
    #[must_use]
    pub fn leading(mut self) -> Self {
        let standby = self.standby.take().unwrap_or_default();
        let page = Self { shown_until: None, undone: Rc::default(), ..self };
        standby.wanted.iter().cloned().fold(page, Self::after)
    }
}
