//! The page's end of reading: it takes in what the worker sends, and fetches single lines from the file.

use std::cell::{Ref, RefCell};
use std::ops::Range;
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use observed::{ObservedRun, TraceOptions, TracePiece};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::prelude::*;

use crate::ui::entry::TRACE_WORKER;

/// So much of a line is shown, in bytes.
const MOST_SHOWN_BYTES: u64 = 1 << 14;

/// A trace that is read on and on.
#[derive(Clone)]
pub struct SharedRun {
    run: Rc<RefCell<ObservedRun>>,
    file: Option<Blob>,
    /// The patterns by which it is read, if any.
    pub(super) words: Option<Rc<str>>,
    /// The options that its reader has chosen instead of its own.
    options: Option<TraceOptions>,
}

impl SharedRun {
    /// A file of which nothing has been read.
    pub(super) fn of_file(file: Blob, words: Option<Rc<str>>) -> Self {
        Self { run: Rc::default(), file: Some(file), words, options: None }
    }

    /// A short trace of our own, which is read at once.
    pub(super) fn of_text(text: &str) -> Self {
        let file = Blob::new_with_str_sequence(&Array::of1(&text.into())).ok();
        Self { run: Rc::new(ObservedRun::of(text).into()), file, words: None, options: None }
    }

    /// A fresh run of the same file, to be read anew with these options.
    pub(super) fn with_options(&self, options: TraceOptions) -> Self {
        Self { run: Rc::default(), options: Some(options), ..self.clone() }
    }

    /// The options with which it is judged.
    pub(super) fn options(&self) -> TraceOptions {
        self.options.unwrap_or(self.borrow().progress().summary.options)
    }

    /// The run as far as it has been read.
    pub(super) fn borrow(&self) -> Ref<'_, ObservedRun> {
        self.run.borrow()
    }

    /// Which part of the file that is, from 0 to 1.
    pub(super) fn share(&self) -> f64 {
        self.borrow().progress().bytes as f64 / self.file.as_ref().map_or(0.0, Blob::size).max(1.0)
    }

    /// An id that distinguishes it from the other open traces.
    pub(super) fn id(&self) -> usize {
        Rc::as_ptr(&self.run).addr()
    }
}

impl PartialEq for SharedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
    }
}

/// A part of a file.
pub(super) async fn text_in(file: &Blob, bytes: Range<u64>) -> Option<String> {
    let part = file.slice_with_f64_and_f64(bytes.start as f64, bytes.end as f64).ok()?;
    JsFuture::from(part.text()).await.ok()?.as_string()
}

/// How it stands with the reading of a trace.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadingStage {
    UnderWay,
    /// It has come to the end, or to a line that can't be read.
    Over,
    Canceled,
    /// There is no worker, or it has died.
    Failed,
}

/// Has a trace read, and draws anew with each piece. The callback cancels; what has been read stays.
#[hook]
pub(super) fn use_reading(run: &SharedRun) -> (ReadingStage, Callback<MouseEvent>) {
    let known = use_state(|| (run.clone(), stage_of(&run.borrow())));
    let (known_run, known_stage) = &*known;
    // With other options it is another run, of which the stage of the last one says nothing.
    let stage = if known_run == run { *known_stage } else { stage_of(&run.borrow()) };
    let on_stage = {
        let (run, known) = (run.clone(), known.setter());
        Callback::from(move |stage: ReadingStage| known.set((run.clone(), stage)))
    };
    let cancel = on_stage.reform(|_: MouseEvent| ReadingStage::Canceled);
    use_effect_with((run.clone(), stage), move |(run, stage)| {
        let worker = (*stage == ReadingStage::UnderWay).then(|| TraceWorker::start(run, &on_stage));
        if matches!(worker, Some(None)) {
            on_stage.emit(ReadingStage::Failed);
        }
        move || drop(worker)
    });
    (stage, cancel)
}

fn stage_of(run: &ObservedRun) -> ReadingStage {
    if run.progress().is_over { ReadingStage::Over } else { ReadingStage::UnderWay }
}

/// A worker that reads. Whoever lets go of it ends it, and frees its memory.
struct TraceWorker {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl TraceWorker {
    fn start(run: &SharedRun, stage: &Callback<ReadingStage>) -> Option<Self> {
        let chosen = run.options.map(|options| options.to_string());
        let order = Array::of3(run.file.as_ref()?, &run.words.as_deref().into(), &chosen.into());
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(TRACE_WORKER, &options).ok()?;
        let on_message = {
            let (asked, run, stage) = (worker.clone(), run.run.clone(), stage.clone());
            EventListener::new(&worker, "message", move |event| {
                let data = event.unchecked_ref::<MessageEvent>().data();
                if data.is_null() && asked.post_message(&order).is_ok() {
                    return;
                }
                let piece =
                    data.dyn_ref().and_then(|it| TracePiece::unpack(&Uint8Array::to_vec(it)));
                stage.emit(piece.map_or(ReadingStage::Failed, |piece| {
                    run.borrow_mut().add(piece);
                    stage_of(&run.borrow())
                }));
            })
        };
        let stage = stage.clone();
        let on_error =
            EventListener::new(&worker, "error", move |_| stage.emit(ReadingStage::Failed));
        Some(Self { worker, _listeners: [on_message, on_error] })
    }
}

impl Drop for TraceWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// A trace, and where a line stands in its file.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct RawLineProps {
    pub(super) run: SharedRun,
    pub(super) bytes: Range<u64>,
}

/// A line as it stands in the file; a question mark if that has changed or gone since.
#[component]
pub(super) fn RawLine(props: &RawLineProps) -> Html {
    let line = use_state_eq(String::new);
    let setter = Rc::new(line.setter());
    use_effect_with(props.clone(), move |RawLineProps { run, bytes }| {
        let (file, wanted) = (run.file.clone(), Rc::downgrade(&setter));
        let shown = bytes.start..bytes.end.min(bytes.start + MOST_SHOWN_BYTES);
        let rest = if shown == *bytes { "" } else { "…" };
        spawn_local(async move {
            let Some(file) = file else { return };
            let text = text_in(&file, shown).await;
            // Another line may be shown by now.
            if let Some(line) = wanted.upgrade() {
                line.set(text.as_deref().map_or("?", str::trim).to_owned() + rest);
            }
        });
        move || drop(setter)
    });
    html! { <code>{ line.as_str() }</code> }
}
