//! The context available to every component: the localized strings and the action dispatcher.

use std::cell::Cell;
use std::ops::Deref;
use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, UiAction};
use cluster::Command;
use raft::Micros;
use text::{Key, Texts};
use yew::prelude::*;

use super::draft::Draft;

/// The longest real time for which [`Store::calm`] ignores routine events.
const MAX_CALM_US: Micros = 500_000;

/// The longest real time for which the page is not rendered, while only routine events race by.
const MAX_UNRENDERED_US: Micros = 100_000;

/// The Yew reducer around [`AppState`]. A store equals its predecessor if it needs no render.
#[derive(Clone)]
pub struct Store {
    state: AppState,
    calm: AppState,
    work_count: u64,
    /// The number of states that have needed a render.
    revision: u64,
    /// The virtual time of the last of them.
    rendered_at: Micros,
    clock: Rc<Cell<f64>>,
}

impl PartialEq for Store {
    fn eq(&self, other: &Self) -> bool {
        self.revision == other.revision
    }
}

impl Store {
    /// Creates a store with this initial state.
    #[must_use]
    pub fn new(state: AppState) -> Self {
        Self {
            calm: state.clone(),
            rendered_at: state.cluster().now(),
            clock: Rc::new(Cell::new(state.cluster().now() as f64)),
            state,
            work_count: 0,
            revision: 0,
        }
    }

    /// Returns the virtual time on the screen, which the frame loop advances between events.
    #[must_use]
    pub fn clock(&self) -> Rc<Cell<f64>> {
        self.clock.clone()
    }

    /// Returns how many actions since the page loaded were the user's [work](Action::is_work).
    pub(crate) fn work_count(&self) -> u64 {
        self.work_count
    }

    /// Returns the state for the parts of the page that do not show routine events, such as
    /// heartbeats. While those go by too fast to be read, it ignores them, which saves most of the
    /// rendering. Any other event or action brings it up to date.
    pub(crate) fn calm(&self) -> &AppState {
        &self.calm
    }

    /// Returns whether the components get this state. If not, only the painter shows it.
    pub(crate) fn is_rendered(&self) -> bool {
        self.rendered_at == self.cluster().now()
    }

    /// Returns whether the event after `next` comes soon enough to render both together.
    fn can_postpone_render(&self, next: &AppState) -> bool {
        let is_soon = |(at, _): (Micros, _)| {
            at.saturating_sub(self.rendered_at).saturating_mul(next.pace().slowdown.into())
                < MAX_UNRENDERED_US
        };
        // A participant's clock may stop before that event, to wait for the presenter's.
        next.room().presenter_time().is_none()
            && next.playback().animates()
            && next.is_clock_running()
            && next.cluster().next().is_some_and(is_soon)
    }

    /// Returns whether the clock races, and only routine events lead from this state to `next`.
    fn stays_calm_until(&self, next: &AppState) -> bool {
        let steps = next.cluster().steps().saturating_sub(self.cluster().steps()) as usize;
        let elapsed = next.cluster().now().saturating_sub(self.calm.cluster().now());
        let mut new_steps = next.past().iter().rev().take(steps);
        next.is_playing()
            && !next.is_readable()
            && elapsed.saturating_mul(next.pace().slowdown.into()) < MAX_CALM_US
            && new_steps.len() == steps
            && new_steps.all(|step| diagnosis::is_uneventful(&step.events))
    }
}

impl Deref for Store {
    type Target = AppState;

    fn deref(&self) -> &AppState {
        &self.state
    }
}

impl Reducible for Store {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let is_tick = matches!(action, Action::Clock(ClockAction::Tick(_)));
        let work_count = self.work_count + u64::from(action.is_work(&self.state));
        let state = self.state.clone().after(action);
        if state == self.state {
            return self;
        }
        // After a jump, the old time must not be published or run to before the next frame.
        if !is_tick && state.cluster().now() != self.cluster().now() {
            // A tab that follows a presenter keeps its progress toward the presenter's time.
            let latest = state.room().presenter_time().unwrap_or(state.cluster().now());
            self.clock.set(self.clock.get().min(latest as f64));
        }
        let stays_calm = is_tick && self.stays_calm_until(&state);
        let (revision, rendered_at) = if stays_calm && self.can_postpone_render(&state) {
            (self.revision, self.rendered_at)
        } else {
            (self.revision + 1, state.cluster().now())
        };
        let calm = if stays_calm { &self.calm } else { &state };
        let clock = self.clock();
        Rc::new(Self { calm: calm.clone(), state, work_count, revision, rendered_at, clock })
    }
}

/// The localized strings and the action dispatcher, which every component can access.
#[derive(Clone, PartialEq)]
pub struct Shared {
    /// The localized strings in the page's language.
    pub texts: Rc<Texts>,
    dispatcher: UseReducerDispatcher<Store>,
    clock: Rc<Cell<f64>>,
    draft: Draft,
}

impl Shared {
    /// Creates the context. `clock` holds the virtual time that the screen currently shows. `draft`
    /// holds the text that the user is typing.
    #[must_use]
    pub fn new(
        texts: Rc<Texts>,
        dispatcher: UseReducerDispatcher<Store>,
        clock: Rc<Cell<f64>>,
        draft: Draft,
    ) -> Self {
        Self { texts, dispatcher, clock, draft }
    }

    /// Dispatches an action. Between actions, the app state lags behind the screen, so we first
    /// update it with the current virtual time and any text that the user is typing.
    pub(crate) fn dispatch(&self, action: impl Into<Action>) {
        self.dispatcher.dispatch(Action::Clock(ClockAction::Tick(self.clock.get() as Micros)));
        if let Some(text) = self.draft.take() {
            self.dispatcher.dispatch(Action::Ui(UiAction::SetRequestValue(text)));
        }
        self.dispatcher.dispatch(action.into());
    }

    /// Returns the text that the user is typing for the next client request.
    pub(crate) fn draft(&self) -> &Draft {
        &self.draft
    }

    /// Returns the virtual time that the screen currently shows.
    pub(crate) fn now(&self) -> Micros {
        self.clock.get() as Micros
    }

    /// Dispatches an action of the frame loop, which keeps the virtual time itself.
    pub(crate) fn advance(&self, action: ClockAction) {
        self.dispatcher.dispatch(action.into());
    }

    /// Returns a callback that dispatches an action.
    pub(crate) fn callback<E: 'static>(&self, action: impl Into<Action>) -> Callback<E> {
        let (shared, action) = (self.clone(), action.into());
        Callback::from(move |_| shared.dispatch(action.clone()))
    }

    /// Returns the localized string for `key`. The string must not take any arguments.
    pub(crate) fn text(&self, key: Key) -> AttrValue {
        self.texts.get(key).into()
    }

    /// Returns the label for a command's button, or an empty string if the command has no button
    /// label.
    pub(crate) fn command_label(&self, command: &Command) -> AttrValue {
        let label = script::commands::button_label(command);
        label.map_or_default(|label| explain::sentence(&self.texts, &label)).into()
    }
}

/// Returns the [`Shared`] context. Call this from within a component.
#[hook]
pub fn use_shared() -> Shared {
    use_context::<Shared>().expect("the root component provides the shared context")
}
