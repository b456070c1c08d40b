//! The context available to every component: the texts and the action dispatcher.

use std::cell::Cell;
use std::ops::Deref;
use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, UiAction};
use cluster::Command;
use raft::Micros;
use text::{Key, Texts};
use yew::prelude::*;

use super::draft::Draft;

/// The page's state, which Yew changes by [`Action`]s.
#[derive(Clone, PartialEq)]
pub struct Store(AppState);

impl Store {
    /// A page that begins with this state.
    #[must_use]
    pub fn new(session: AppState) -> Self {
        Self(session)
    }
}

impl Deref for Store {
    type Target = AppState;

    fn deref(&self) -> &AppState {
        &self.0
    }
}

impl Reducible for Store {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let after = self.0.clone().after(action);
        if after == self.0 { self } else { Rc::new(Self(after)) }
    }
}

/// The context available to every component: the texts and the action dispatcher.
#[derive(Clone, PartialEq)]
pub struct Shared {
    /// The page's texts.
    pub texts: Rc<Texts>,
    dispatcher: UseReducerDispatcher<Store>,
    clock: Rc<Cell<f64>>,
    draft: Draft,
}

impl Shared {
    /// For the parts of a page that is changed by `dispatcher`, whose screen shows the virtual time
    /// `clock`, and in which `draft` is being typed.
    #[must_use]
    pub fn new(
        texts: Rc<Texts>,
        dispatcher: UseReducerDispatcher<Store>,
        clock: Rc<Cell<f64>>,
        draft: Draft,
    ) -> Self {
        Self { texts, dispatcher, clock, draft }
    }

    /// Does something, at the time that the screen shows and with what has been typed.
    pub fn act(&self, action: impl Into<Action>) {
        self.dispatcher.dispatch(Action::Clock(ClockAction::Tick(self.clock.get() as Micros)));
        if let Some(text) = self.draft.take() {
            self.dispatcher.dispatch(Action::Ui(UiAction::Type(text)));
        }
        self.dispatcher.dispatch(action.into());
    }

    /// The text being typed for the next request.
    #[must_use]
    pub fn draft(&self) -> &Draft {
        &self.draft
    }

    /// The virtual time that the screen shows.
    #[must_use]
    pub fn now(&self) -> Micros {
        self.clock.get() as Micros
    }

    /// The clock has come to a time at which something is due.
    pub fn tick(&self, now: Micros) {
        self.dispatcher.dispatch(Action::Clock(ClockAction::Tick(now)));
    }

    /// A step has been shown to its end.
    pub fn finish_step(&self, number: u64) {
        self.dispatcher.dispatch(Action::Clock(ClockAction::FinishStep(number)));
    }

    /// A callback that does something.
    #[must_use]
    pub fn acting<E: 'static>(&self, action: impl Into<Action>) -> Callback<E> {
        let (shared, action) = (self.clone(), action.into());
        Callback::from(move |_| shared.act(action.clone()))
    }

    /// A text that names nothing.
    #[must_use]
    pub fn text(&self, key: Key) -> AttrValue {
        self.texts.get(key).into()
    }

    /// The words on the button for a command; none if it has no button.
    #[must_use]
    pub fn button_for(&self, command: &Command) -> AttrValue {
        let words = script::commands::button_words(command);
        words.map(|words| explain::sentence(&self.texts, &words)).unwrap_or_default().into()
    }
}

/// Returns the [`Shared`] context, from within a component.
#[hook]
pub fn use_shared() -> Shared {
    #[cfg(all(test, target_arch = "wasm32"))]
    renders::count();
    use_context::<Shared>().expect("the page provides what its parts share")
}

/// How often components are drawn: nearly all of them need what is shared.
#[cfg(all(test, target_arch = "wasm32"))]
pub(crate) mod renders {
    use std::cell::Cell;

    thread_local! {
        static RENDERS: Cell<u32> = const { Cell::new(0) };
        static OF_STAGE: Cell<u32> = const { Cell::new(0) };
    }

    pub(super) fn count() {
        RENDERS.set(RENDERS.get() + 1);
    }

    /// The stage is drawn.
    pub(crate) fn count_stage() {
        OF_STAGE.set(OF_STAGE.get() + 1);
    }

    /// How often components have been drawn so far.
    pub(crate) fn so_far() -> u32 {
        RENDERS.get()
    }

    /// How often the stage has been.
    pub(crate) fn of_stage() -> u32 {
        OF_STAGE.get()
    }
}
