//! Holds the election experiment's state ([`Lab`]) and the web worker that runs its trials. Both
//! outlive the view, so that the results are still there after the user has looked at a trial or at
//! the next page of a lesson.

use std::cell::RefCell;

use experiment::Setup;
use yew::prelude::*;

use super::lab::Lab;
use crate::search::client::RunningJob;
use crate::search::protocol::{Job, TrialReport};

#[derive(Default)]
struct Session {
    lab: Lab,
    /// The worker and the setup that it is running.
    worker: Option<(Setup, RunningJob)>,
    /// The handle for re-rendering the view, or `None` while the view is closed.
    view: Option<UseForceUpdateHandle>,
}

thread_local! {
    static SESSION: RefCell<Session> = RefCell::default();
}

/// Returns the current state, and re-renders the component when it changes.
#[hook]
pub(super) fn use_lab() -> Lab {
    let view = use_force_update();
    use_effect_with((), move |()| {
        SESSION.with_borrow_mut(|session| session.view = Some(view));
        || SESSION.with_borrow_mut(|session| session.view = None)
    });
    SESSION.with_borrow(|session| session.lab.clone())
}

/// Changes the state, then starts or stops the worker so that it runs the first pending series, if
/// there is one.
pub(super) fn update(change: impl FnOnce(&mut Lab)) {
    let view = SESSION.with_borrow_mut(|session| {
        change(&mut session.lab);
        session.sync_worker();
        session.view.clone()
    });
    // Rendering borrows the session, so re-render only after the mutable borrow has ended.
    view.inspect(|view| view.force_update());
}

/// Returns a callback that changes the state.
pub(super) fn callback<E>(change: impl Fn(&mut Lab) + 'static) -> Callback<E> {
    Callback::from(move |_| update(&change))
}

impl Session {
    fn sync_worker(&mut self) {
        let wanted = self.lab.running().map(|series| series.setup);
        self.worker.take_if(|(setup, _)| Some(*setup) != wanted);
        let Some(setup) = wanted.filter(|_| self.worker.is_none()) else { return };
        let on_report = Callback::from(|report: Option<TrialReport>| {
            update(|lab| lab.receive(report.unwrap_or(TrialReport::Failed)));
        });
        match RunningJob::start(Job::Experiment(setup.to_string()), on_report) {
            Some(job) => self.worker = Some((setup, job)),
            None => self.lab.receive(TrialReport::Failed),
        }
    }
}
