//! The trace worker: reads a file in slices, checks it and sends the results to the page, which
//! terminates the worker when it is done.

use std::io::{self, BufReader, Read};

use gloo_events::EventListener;
use js_sys::{Array, Date, Uint8Array};
use observed::{ReadRequest, TraceReading};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, DedicatedWorkerGlobalScope, DomException, FileReaderSync, MessageEvent};

/// The size of a slice in bytes.
const SLICE_BYTES: usize = 4 << 20;

/// The delay before the first piece and between later pieces, in milliseconds.
const FIRST_PIECE_MS: f64 = 20.0;
const PIECE_MS: f64 = 250.0;

/// Waits for a file and a [`ReadRequest`]. Posts `null` when ready, then serialized pieces, or
/// `false` on failure.
pub(crate) fn run(scope: &DedicatedWorkerGlobalScope) {
    let page = scope.clone();
    let listener = EventListener::new(scope, "message", move |event| {
        let request = Array::from(&event.unchecked_ref::<MessageEvent>().data());
        if read(&page, &request).is_none() {
            // Posting a primitive value cannot fail.
            let _ = page.post_message(&JsValue::FALSE);
        }
    });
    // The listener lives as long as the worker.
    listener.forget();
    let _ = scope.post_message(&JsValue::NULL);
}

fn read(page: &DedicatedWorkerGlobalScope, request: &Array) -> Option<()> {
    let file: Blob = request.get(0).unchecked_into();
    let reader = ReadRequest::unpack(&Uint8Array::new(&request.get(1)).to_vec())?.reader()?;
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

/// A sequential reader for a file.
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
