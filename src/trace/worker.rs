//! The code of the trace worker: it reads a file in slices, checks it, and sends the page what its
//! lines tell. It is terminated from outside.

use std::io::{self, BufReader, Read};

use gloo_events::EventListener;
use js_sys::{Array, Date, Uint8Array};
use observed::{TraceDescription, TraceOptions, TraceReader, TraceReading};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, DedicatedWorkerGlobalScope, DomException, FileReaderSync, MessageEvent};

/// So much of a file is in memory at once.
const SLICE_BYTES: usize = 4 << 20;

/// After how many milliseconds the page gets the first piece, and each further one.
const FIRST_PIECE_MS: f64 = 20.0;
const PIECE_MS: f64 = 250.0;

/// Waits for a file, and the patterns and options for it, if any. It says `null` when it listens, then packed pieces,
/// and `false` if it gives up.
pub(super) fn run(scope: &DedicatedWorkerGlobalScope) {
    let page = scope.clone();
    let listener = EventListener::new(scope, "message", move |event| {
        let order = Array::from(&event.unchecked_ref::<MessageEvent>().data());
        if read(&page, &order).is_none() {
            // Plain values can always be sent.
            let _ = page.post_message(&JsValue::FALSE);
        }
    });
    // It listens for as long as there is a worker.
    listener.forget();
    let _ = scope.post_message(&JsValue::NULL);
}

fn read(page: &DedicatedWorkerGlobalScope, order: &Array) -> Option<()> {
    let file: Blob = order.get(0).unchecked_into();
    let [words, options] = [1, 2].map(|nth| order.get(nth).as_string());
    let options = options.as_deref().map(TraceOptions::of).transpose().ok()?;
    let description = words.as_deref().map(TraceDescription::of).transpose().ok()?;
    let reader = description.map(TraceReader::described).unwrap_or_default().with_options(options);
    let slices = FileSlices { file, at: 0.0, reader: FileReaderSync::new().ok()? };
    let mut trace = BufReader::with_capacity(SLICE_BYTES, slices);
    let mut reading = TraceReading::new(reader, &mut trace);
    let mut due = Date::now() + FIRST_PIECE_MS;
    while let Some(piece) = reading.next_piece(&|| Date::now() >= due) {
        page.post_message(&Uint8Array::from(&piece.pack()[..])).ok()?;
        due = Date::now() + PIECE_MS;
    }
    Some(())
}

/// A file from its beginning to its end.
struct FileSlices {
    file: Blob,
    at: f64,
    reader: FileReaderSync,
}

impl Read for FileSlices {
    fn read(&mut self, room: &mut [u8]) -> io::Result<usize> {
        let slice = self.file.slice_with_f64_and_f64(self.at, self.at + room.len() as f64);
        let read = slice.and_then(|slice| self.reader.read_as_array_buffer(&slice));
        let read = read.map_err(|error| io::Error::other(DomException::from(error).name()))?;
        let bytes = Uint8Array::new(&read);
        let count = bytes.length() as usize;
        bytes.copy_to(&mut room[..count]);
        self.at += count as f64;
        Ok(count)
    }
}
