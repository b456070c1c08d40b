//! Opens the debugging course, a set of exercises in which the user looks for bugs in the traces of
//! a faulty Raft implementation. The course runs in the trace viewer.

use app_state::{Notice, UiAction};
use share::file::FileError;
use wasm_bindgen_futures::spawn_local;

use crate::trace_viewer::open as trace;
use crate::ui::shared::Shared;

/// Opens the debugging course at the trace called `name`, or at the list of exercises if `name` is
/// empty.
pub(crate) fn open_course(shared: &Shared, name: String) {
    let shared = shared.clone();
    spawn_local(async move {
        if let Err(sentence) = trace::show(&shared, &name.as_str().into()).await {
            shared.dispatch(UiAction::Notify(Notice::File(FileError {
                path: name,
                message: sentence,
            })));
        }
    });
}
