//! The web worker that reads a trace. It reads the files in slices, checks them, and sends the
//! results to the page in chunks. The page terminates the worker after the last one.

use std::io::{self, BufReader, Read};

use gloo_events::EventListener;
use js_sys::{Array, Date, Uint8Array};
use trace_check::{ReadRequest, TraceFile, TraceReading};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, DedicatedWorkerGlobalScope, DomException, File, FileReaderSync, MessageEvent};

/// The total size of the read buffers for all files, in bytes.
const SLICE_BYTES: usize = 4 << 20;

/// The delay before the first chunk is sent, in milliseconds.
const FIRST_CHUNK_MS: f64 = 20.0;

/// The interval between later chunks, in milliseconds.
const CHUNK_MS: f64 = 250.0;

/// Runs the worker. It posts `null` to signal that it is ready, and waits for the page to send the
/// files and a [`ReadRequest`]. It then posts the serialized chunks, or `false` if it fails.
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
    let files = Array::from(&request.get(0));
    let reader = ReadRequest::unpack(&Uint8Array::new(&request.get(1)).to_vec())?.reader()?;
    let slice_bytes = SLICE_BYTES / files.length().max(1) as usize;
    let open = |file: JsValue| {
        let name = file.dyn_ref().map_or_default(File::name);
        let slices = FileSlices {
            file: file.unchecked_into(),
            at: 0.0,
            reader: FileReaderSync::new().ok()?,
        };
        Some(TraceFile::new(name, BufReader::with_capacity(slice_bytes, slices)))
    };
    let mut reading = TraceReading::new(reader, files.iter().map(open).collect::<Option<_>>()?);
    let mut due = Date::now() + FIRST_CHUNK_MS;
    while let Some(chunk) = reading.next_chunk(&|| Date::now() >= due) {
        page.post_message(&Uint8Array::from(&chunk.pack()[..])).ok()?;
        due = Date::now() + CHUNK_MS;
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
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let slice = self.file.slice_with_f64_and_f64(self.at, self.at + buffer.len() as f64);
        let read = slice.and_then(|slice| self.reader.read_as_array_buffer(&slice));
        let read = read.map_err(|error| io::Error::other(DomException::from(error).name()))?;
        let bytes = Uint8Array::new(&read);
        let count = bytes.length() as usize;
        bytes.copy_to(&mut buffer[..count]);
        self.at += count as f64;
        Ok(count)
    }
}
