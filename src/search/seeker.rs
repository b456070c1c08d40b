//! The page's end of a search.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::prelude::*;

use super::report::{SearchExtent, SearchOrder, SearchReport};
use crate::ui::entry::SEARCH_WORKER;

/// A component's handle on its search.
pub(super) struct SearchHandle {
    /// How far it is, or what came of it; none before it begins.
    pub(super) report: Option<SearchReport>,
    pub(super) start: Callback<()>,
    pub(super) cancel: Callback<MouseEvent>,
}

/// A search for this order. With another order it is canceled, and its report gone.
#[hook]
pub(super) fn use_search(order: &SearchOrder) -> SearchHandle {
    let report = use_state_eq(|| None::<SearchReport>);
    let seeker = use_mut_ref(|| None::<Seeker>);
    let cancel = {
        let (report, seeker) = (report.setter(), seeker.clone());
        move || {
            seeker.take();
            report.set(None);
        }
    };
    {
        let cancel = cancel.clone();
        use_effect_with(order.clone(), move |_| cancel());
    }
    let start = {
        let (order, report) = (order.clone(), report.setter());
        Callback::from(move |()| {
            let on_report = {
                let report = report.clone();
                Callback::from(move |news| report.set(Some(news)))
            };
            let started = Seeker::start(order.clone(), on_report);
            report.set(Some(match started {
                Some(_) => SearchReport::Searching(SearchExtent::default()),
                None => SearchReport::Failed,
            }));
            *seeker.borrow_mut() = started;
        })
    };
    SearchHandle { report: (*report).clone(), start, cancel: Callback::from(move |_| cancel()) }
}

/// A search that is under way. Whoever lets go of it cancels it.
#[derive(Debug)]
struct Seeker {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Seeker {
    /// Starts a search; `on_report` hears how far it is, and in the end what came of it. `None` if
    /// the browser has no workers.
    fn start(order: SearchOrder, on_report: Callback<SearchReport>) -> Option<Self> {
        let worker = start_worker()?;
        let on_message = {
            let (worker, on_report) = (worker.clone(), on_report.clone());
            EventListener::new(&worker.clone(), "message", move |event| {
                let event: &MessageEvent = event.unchecked_ref();
                match event.data() {
                    // It is there, and listens.
                    data if data.is_null() => drop(worker.post_message(&order.to_js())),
                    data => {
                        on_report.emit(SearchReport::from_js(&data).unwrap_or(SearchReport::Failed))
                    }
                }
            })
        };
        let on_error =
            EventListener::new(&worker, "error", move |_| on_report.emit(SearchReport::Failed));
        Some(Self { worker, _listeners: [on_message, on_error] })
    }
}

impl Drop for Seeker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

fn start_worker() -> Option<Worker> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    Worker::new_with_options(SEARCH_WORKER, &options).ok()
}
