//! Text that is being typed and is not in the page's state yet, so that a key press re-renders only
//! the field.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

/// A text that is being typed. The next action takes it along, as it takes the time that the screen
/// shows.
#[derive(Clone, Default)]
pub struct Draft(Rc<RefCell<Typing>>);

#[derive(Default)]
struct Typing {
    text: Option<String>,
    /// Draws the field anew.
    field: Option<UseForceUpdateHandle>,
}

impl PartialEq for Draft {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Draft {
    /// This stands in the field now.
    pub fn set(&self, text: String) {
        self.0.borrow_mut().text = Some(text);
        self.redraw();
    }

    /// The text, if any was typed since the last action. The field shows what the state says again.
    pub(crate) fn take(&self) -> Option<String> {
        let text = self.0.borrow_mut().text.take();
        if text.is_some() {
            self.redraw();
        }
        text
    }

    fn redraw(&self) {
        let field = self.0.borrow().field.clone();
        if let Some(field) = field {
            field.force_update();
        }
    }
}

/// Returns the field's text: the draft, or else `said`, the value in the state.
#[hook]
pub fn use_draft(draft: &Draft, said: &str) -> String {
    let field = use_force_update();
    {
        let draft = draft.clone();
        use_effect_with((), move |()| {
            draft.0.borrow_mut().field = Some(field);
            move || draft.0.borrow_mut().field = None
        });
    }
    {
        let draft = draft.clone();
        // Somebody else has put a text in: a lesson, or a step back.
        use_effect_with(said.to_owned(), move |_| {
            draft.take();
        });
    }
    draft.0.borrow().text.clone().unwrap_or_else(|| said.to_owned())
}
