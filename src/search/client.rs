//! The main thread's interface to the web worker that runs the model checker. It starts and cancels
//! jobs, and receives their reports.

use gloo_events::EventListener;
use serde::de::DeserializeOwned;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Worker};
use yew::prelude::*;

use super::protocol::{Job, SearchReport, SearchRequest, SearchStats, decode, encode};
use crate::ui::entry::{SEARCH_WORKER, start_worker};

/// The state and controls that [`use_search`] returns to a component.
pub(super) struct SearchHandle {
    /// The latest report, or `None` before the search starts.
    pub(super) report: Option<SearchReport>,
    pub(super) start: Callback<()>,
    pub(super) cancel: Callback<MouseEvent>,
}

/// Returns a handle for running the search that `request` describes. Changing the request cancels
/// the search and clears its report.
#[hook]
pub(super) fn use_search(request: &SearchRequest) -> SearchHandle {
    let report = use_state_eq(|| None::<SearchReport>);
    let running = use_mut_ref(|| None::<RunningJob>);
    let cancel = {
        let (report, running) = (report.setter(), running.clone());
        move || {
            running.take();
            report.set(None);
        }
    };
    {
        let cancel = cancel.clone();
        use_effect_with(request.clone(), move |_| cancel());
    }
    let start = {
        let (request, report) = (request.clone(), report.setter());
        Callback::from(move |()| {
            let on_report = {
                let report = report.clone();
                Callback::from(move |next: Option<SearchReport>| {
                    report.set(Some(next.unwrap_or(SearchReport::Failed)));
                })
            };
            let started = RunningJob::start(Job::Search(request.clone()), on_report);
            report.set(Some(match started {
                Some(_) => SearchReport::Searching(SearchStats::default()),
                None => SearchReport::Failed,
            }));
            *running.borrow_mut() = started;
        })
    };
    SearchHandle { report: (*report).clone(), start, cancel: Callback::from(move |_| cancel()) }
}

/// A job that is running in a worker. Dropping this value terminates the worker.
#[derive(Debug)]
pub(crate) struct RunningJob {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl RunningJob {
    /// Starts a job. `on_report` is called with each report, or with `None` if the worker fails.
    ///
    /// Returns `None` if the browser cannot start a worker.
    pub(crate) fn start<R: DeserializeOwned + 'static>(
        job: Job,
        on_report: Callback<Option<R>>,
    ) -> Option<Self> {
        let worker = start_worker(SEARCH_WORKER)?;
        let on_message = {
            let (worker, on_report) = (worker.clone(), on_report.clone());
            EventListener::new(&worker.clone(), "message", move |event| {
                let event: &MessageEvent = event.unchecked_ref();
                match event.data() {
                    // `null` is the worker's signal that it is ready for the job.
                    data if data.is_null() => drop(worker.post_message(&encode(&job))),
                    data => on_report.emit(decode(&data)),
                }
            })
        };
        let on_error = EventListener::new(&worker, "error", move |_| on_report.emit(None));
        Some(Self { worker, _listeners: [on_message, on_error] })
    }
}

impl Drop for RunningJob {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}
