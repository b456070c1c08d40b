//! Reads a trace in a web worker and collects the results, which arrive in chunks.
//! A chunk normally omits the raw text of its lines, so we read a line from the file again when we
//! need to display it.

pub(crate) mod worker;

use std::cell::{Ref, RefCell};
use std::ops::Range;
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use text::{Texts, key};
use trace_check::{
    ObservedRun, ObservedStep, ReadRequest, SNIFF_BYTES, TraceChunk, TraceOption, TraceOptions,
    decode_prefix, is_known,
};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, File, MessageEvent, Worker};
use yew::prelude::*;

use crate::ui::entry::{TRACE_WORKER, start_worker};

/// The maximum number of bytes displayed for a raw line.
const MAX_SHOWN_BYTES: u64 = 1 << 14;

/// A trace that grows as the worker reads it.
#[derive(Clone)]
pub struct SharedRun {
    run: Rc<RefCell<ObservedRun>>,
    files: Rc<[Blob]>,
    /// The user's patterns for parsing the trace, if it is a plain-text log.
    pub(crate) patterns: Option<Rc<str>>,
    /// The options that the user has chosen. They override those in the trace.
    options: Option<TraceOptions>,
    /// Whether the user has selected `etcd`, as opposed to leaving it selected.
    expects_etcd: bool,
}

impl SharedRun {
    /// Creates an empty trace for these files. [`use_reading`] fills it.
    pub(crate) fn of_files(files: &[File], patterns: Option<Rc<str>>) -> Self {
        Self {
            run: Rc::default(),
            files: files.iter().cloned().map(Blob::from).collect(),
            patterns,
            options: None,
            expects_etcd: false,
        }
    }

    /// Reads a short built-in trace synchronously.
    pub(crate) fn of_text(text: &str) -> Self {
        let file = Blob::new_with_str_sequence(&Array::of1(&text.into())).ok();
        Self {
            run: Rc::new(ObservedRun::of(text).into()),
            files: file.into_iter().collect(),
            patterns: None,
            options: None,
            expects_etcd: false,
        }
    }

    /// Returns an empty trace for the same files, so that they can be read again with these
    /// options.
    pub(crate) fn with_options(&self, options: TraceOptions) -> Self {
        let expects_etcd = self.expects_etcd || !self.options().has(TraceOption::Etcd);
        Self { run: Rc::default(), options: Some(options), expects_etcd, ..self.clone() }
    }

    /// Returns the options in effect.
    pub(crate) fn options(&self) -> TraceOptions {
        self.options.unwrap_or(self.borrow().progress().summary.options)
    }

    /// Borrows the part of the trace that has been read so far.
    pub(crate) fn borrow(&self) -> Ref<'_, ObservedRun> {
        self.run.borrow()
    }

    /// Returns the fraction of the file that has been read.
    pub(crate) fn fraction_read(&self) -> f64 {
        self.borrow().progress().bytes as f64
            / self.files.iter().map(Blob::size).sum::<f64>().max(1.0)
    }

    /// Returns a file's name if the trace has several files.
    pub(crate) fn file_name(&self, file: usize) -> Option<String> {
        Some(self.files.get(file).filter(|_| self.files.len() > 1)?.dyn_ref::<File>()?.name())
    }

    /// Returns a label with a line's number. A trace can have several files. It can also have
    /// several *runs*, one for each test or Raft group. In those cases, the label also says which
    /// file or run the line belongs to.
    pub(crate) fn line_label(
        &self,
        texts: &Texts,
        file: usize,
        line: usize,
        run: Option<usize>,
    ) -> String {
        let trace = self.borrow();
        let runs = &trace.report().runs;
        let run = run.filter(|_| runs.len() > 1).and_then(|run| runs.get(run)?.name(texts));
        let line = texts.with(key!("trace-line"), &[("line", line.into())]);
        [run, self.file_name(file), Some(line)]
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join(" · ")
    }

    /// Returns an ID that is unique among the open traces.
    pub(crate) fn id(&self) -> usize {
        Rc::as_ptr(&self.run).addr()
    }
}

impl PartialEq for SharedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
    }
}

/// Reads a byte range of a UTF-8 file.
async fn read_text(file: &Blob, bytes: Range<u64>) -> Option<String> {
    let part = file.slice_with_f64_and_f64(bytes.start as f64, bytes.end as f64).ok()?;
    JsFuture::from(part.text()).await.ok()?.as_string()
}

/// Returns the beginning of the first file that is in a known format, decoded as text. If there is
/// no such file, returns the beginning of the first file.
pub(crate) async fn read_prefix(files: &[File]) -> Option<String> {
    let mut first = None;
    for file in files {
        let part = file.slice_with_f64_and_f64(0.0, SNIFF_BYTES.into()).ok()?;
        let bytes = JsFuture::from(part.array_buffer()).await.ok()?;
        let text = decode_prefix(&Uint8Array::new(&bytes).to_vec());
        if files.len() == 1 || is_known(&text) {
            return Some(text);
        }
        first.get_or_insert(text);
    }
    first
}

/// The status of the worker that reads a trace.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReadStatus {
    Running,
    /// The worker reached the end of the file or stopped at an invalid line.
    Finished,
    Canceled,
    /// The worker could not be started, or it crashed.
    Failed,
}

/// Reads a trace in a worker and re-renders after each chunk. The returned callback cancels reading
/// and keeps the lines read so far.
#[hook]
pub(crate) fn use_reading(run: &SharedRun) -> (ReadStatus, Callback<MouseEvent>) {
    let stored = use_state(|| (run.clone(), status_of(&run.borrow())));
    let (stored_run, stored_status) = &*stored;
    // Changing the options creates a new `SharedRun`. The stored status may still describe the old
    // one.
    let status = if stored_run == run { *stored_status } else { status_of(&run.borrow()) };
    let on_status = {
        let (run, stored) = (run.clone(), stored.setter());
        Callback::from(move |status: ReadStatus| stored.set((run.clone(), status)))
    };
    let cancel = on_status.reform(|_: MouseEvent| ReadStatus::Canceled);
    use_effect_with((run.clone(), status), move |(run, status)| {
        let worker = (*status == ReadStatus::Running).then(|| TraceWorker::start(run, &on_status));
        if matches!(worker, Some(None)) {
            on_status.emit(ReadStatus::Failed);
        }
        move || drop(worker)
    });
    (status, cancel)
}

fn status_of(run: &ObservedRun) -> ReadStatus {
    if run.progress().is_over { ReadStatus::Finished } else { ReadStatus::Running }
}

/// A running worker. Dropping it terminates the worker and frees its memory.
struct TraceWorker {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl TraceWorker {
    fn start(run: &SharedRun, status: &Callback<ReadStatus>) -> Option<Self> {
        let patterns = run.patterns.as_deref().map(str::to_owned);
        let request =
            ReadRequest { patterns, options: run.options, expects_etcd: run.expects_etcd };
        let files = run.files.iter().collect::<Array>();
        let request = Array::of2(&files, &Uint8Array::from(&request.pack()[..]));
        let worker = start_worker(TRACE_WORKER)?;
        let on_message = {
            let (receiver, run, status) = (worker.clone(), run.run.clone(), status.clone());
            EventListener::new(&worker, "message", move |event| {
                let data = event.unchecked_ref::<MessageEvent>().data();
                if data.is_null() && receiver.post_message(&request).is_ok() {
                    return;
                }
                let chunk =
                    data.dyn_ref().and_then(|it| TraceChunk::unpack(&Uint8Array::to_vec(it)));
                status.emit(chunk.map_or(ReadStatus::Failed, |chunk| {
                    run.borrow_mut().add(chunk);
                    status_of(&run.borrow())
                }));
            })
        };
        let status = status.clone();
        let on_error =
            EventListener::new(&worker, "error", move |_| status.emit(ReadStatus::Failed));
        Some(Self { worker, _listeners: [on_message, on_error] })
    }
}

impl Drop for TraceWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// The source of a line's text. This is usually a byte range in the line's file. If the line cannot
/// be read back directly, for example because the file is compressed, we store a copy instead.
#[derive(Clone, PartialEq)]
pub(crate) enum LineSource {
    File(usize, Range<u64>),
    Stored(String),
}

impl LineSource {
    pub(crate) fn of(step: &ObservedStep) -> Self {
        step.text.clone().map_or_else(|| Self::File(step.file, step.bytes.clone()), Self::Stored)
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RawLineProps {
    pub(crate) run: SharedRun,
    pub(crate) line: LineSource,
}

/// Shows a line as it appears in the file, or a question mark if the file has changed or
/// disappeared.
#[component]
pub(crate) fn RawLine(props: &RawLineProps) -> Html {
    let line = use_state_eq(String::new);
    let setter = Rc::new(line.setter());
    use_effect_with(props.clone(), move |RawLineProps { run, line }| {
        let (file, bytes) = match line {
            LineSource::File(file, bytes) => (run.files.get(*file).cloned(), bytes),
            LineSource::Stored(text) => {
                setter.set(text.clone());
                (None, &(0..0))
            }
        };
        let weak_setter = Rc::downgrade(&setter);
        let visible_bytes = bytes.start..bytes.end.min(bytes.start + MAX_SHOWN_BYTES);
        let rest = if visible_bytes == *bytes { "" } else { "…" };
        spawn_local(async move {
            let Some(file) = file else { return };
            let text = read_text(&file, visible_bytes).await;
            // The user may have moved to another line by now.
            if let Some(line) = weak_setter.upgrade() {
                line.set(text.as_deref().map_or("?", str::trim).to_owned() + rest);
            }
        });
        move || drop(setter)
    });
    html! { <code>{ line.as_str() }</code> }
}
