//! Opens the debugging course, a set of exercises in which the user looks for bugs in the traces of
//! a faulty Raft implementation. The course runs in the trace viewer.

use app_state::{Action, Notice, UiAction};
use share::file::FileError;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::trace_viewer::open as trace;
use crate::ui::shared::Shared;

/// Returns a callback that lets the trace viewer load a cluster state into the simulator. The
/// callback takes a script that sets up that state.
pub(crate) fn load_scenario(shared: &Shared) -> Callback<String> {
    let shared = shared.clone();
    Callback::from(move |script: String| shared.dispatch(Action::load_scenario(&script)))
}

/// Opens the debugging course at the trace called `name`, or at the list of exercises if `name` is
/// empty.
pub(crate) fn open_course(shared: &Shared, name: String) {
    let shared = shared.clone();
    spawn_local(async move {
        if let Err(sentence) = trace::open_course(&name, load_scenario(&shared)).await {
            shared.dispatch(UiAction::Notify(Notice::File(FileError {
                path: name,
                message: sentence,
            })));
        }
    });
}
