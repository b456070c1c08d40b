//! Holds the text that the user is typing. We keep it outside the app state, so that a key press
//! re-renders only the input field.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use super::browser::is_reload;
use super::kept_text::KeptText;

/// The text that the field shows, for after a reload.
const SHOWN: KeptText = KeptText("raft-workshop-typed-value");

/// Text that is being typed. It is copied into the app state just before the next action is
/// dispatched.
#[derive(Clone, Default)]
pub struct Draft(Rc<RefCell<Typing>>);

#[derive(Default)]
struct Typing {
    text: Option<String>,
    has_been_shown: bool,
    /// The handle that re-renders the field.
    field: Option<UseForceUpdateHandle>,
    read_committed: Option<Box<dyn Fn() -> String>>,
}

impl PartialEq for Draft {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Draft {
    /// Creates an empty draft. `read_committed` returns the field's text in the latest app state.
    pub(crate) fn new(read_committed: Box<dyn Fn() -> String>) -> Self {
        let typing = Typing { read_committed: Some(read_committed), ..Typing::default() };
        Self(Rc::new(RefCell::new(typing)))
    }

    /// Returns the field's text in the latest app state, which may not have been rendered yet.
    pub(crate) fn committed(&self) -> Option<String> {
        self.0.borrow().read_committed.as_ref().map(|read| read())
    }

    /// Sets the field's text.
    pub(crate) fn set(&self, text: String) {
        self.0.borrow_mut().text = Some(text);
        self.redraw();
    }

    /// Removes and returns the text typed since the last action. The field then shows the value
    /// from the app state again.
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

/// Returns the text to show in the field: the draft if there is one, and otherwise `committed`, the
/// value in the app state.
#[hook]
pub fn use_draft(draft: &Draft, committed: &str) -> String {
    let field = use_force_update();
    {
        let draft = draft.clone();
        use_effect_with((), move |()| {
            draft.0.borrow_mut().field = Some(field);
            move || draft.0.borrow_mut().field = None
        });
    }
    let shown = draft.0.borrow().text.clone().unwrap_or_else(|| committed.to_owned());
    let draft = draft.clone();
    use_effect_with(shown.clone(), move |shown| {
        let is_first = !std::mem::replace(&mut draft.0.borrow_mut().has_been_shown, true);
        match is_first.then(|| SHOWN.get()).flatten().filter(|_| is_reload()) {
            Some(text) => draft.set(text),
            None => SHOWN.set(shown),
        }
    });
    shown
}
