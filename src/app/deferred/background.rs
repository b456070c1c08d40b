//! Background tasks: autosave, opening links and files, loading lessons, and the connections to the
//! presenter's window and to a shared room. The code for these tasks is deferred: it is downloaded
//! after the first paint.

use app_state::AppState;
use web_sys::FileList;
use yew::prelude::*;

use crate::app::slides::use_slide;
use crate::app::start::is_joining_room;
use crate::lesson::course::open_course;
use crate::lesson::library::use_library;
use crate::lesson::planning::use_plan;
use crate::lesson::url::use_lesson_url;
use crate::lesson::{Library, Planning};
use crate::presenter::use_stage;
use crate::room::{RoomBadge, RoomState, joining_screen, room_status, use_room, use_room_plan};
use crate::storage::autosave::use_autosave;
use crate::storage::files;
use crate::storage::links::use_links;
use crate::trace_viewer::open::PARAM;
use crate::ui::browser::query_param;
use crate::ui::double_click::use_double_click_guard;
use crate::ui::focus::use_focus_fallback;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;
use crate::ui::style::include_styles;

/// The state and callbacks that [`Background`] provides to the rest of the page.
#[derive(Clone, PartialEq, Default)]
pub struct Provided {
    /// The lessons.
    pub library: Library,
    /// The lesson plan.
    pub planning: Planning,
    /// The state of the projector view and of its connection to the presenter's window.
    pub presenter: PresenterState,
    /// The connection to a room.
    pub room: RoomState,
    /// The callback that opens a file.
    pub open_file: Callback<FileList>,
}

/// Properties of [`Background`].
#[derive(Clone, PartialEq, Properties)]
pub struct BackgroundProps {
    /// The app state.
    pub state: AppState,
    /// The callback that returns the state after every dispatched action, even between two renders.
    pub current: Callback<(), AppState>,
    /// The number of the user's actions that are worth saving over an earlier session.
    pub work_count: u64,
    /// Whether the page is embedded in another page.
    pub embedded: bool,
    /// The callback that receives the [`Provided`] values whenever they change.
    pub onprovide: Callback<Provided>,
}

/// The styles for everything that the deferred code renders.
const STYLE: &str = include_styles!(
    "diagram.css",
    "panels.css",
    "server.css",
    "share.css",
    "lesson.css",
    "exam.css",
    "experiment.css",
    "seat.css",
    "props.css",
    "presenter.css",
    "room.css",
    "projector.css",
    "talk.css",
    "player.css",
    "story.css",
    "accessibility.css"
);

/// Runs the background tasks. It renders only the deferred styles and the room's status.
#[component]
pub fn Background(props: &BackgroundProps) -> Html {
    let shared = use_shared();
    let (state, embedded) = (&props.state, props.embedded);
    use_autosave(state, &shared, props.work_count, embedded);
    use_links(&shared, state, embedded);
    use_focus_fallback();
    use_double_click_guard();
    use_slide(&shared, state, embedded);
    let room = use_room(&shared, &props.current, embedded);
    let library = use_library(&shared, state, room.needs_lessons());
    use_lesson_url(&shared, state, &library, embedded);
    let planning = use_plan(&shared, state, &library, embedded);
    use_room_plan(&room, &planning);
    let presenter =
        use_stage(&shared, state, &props.current, &library, embedded, room_status(&shared, &room));
    let open_file = {
        let shared = shared.clone();
        use_callback((), move |dropped: FileList, ()| files::open(&shared, &dropped))
    };
    {
        let shared = shared.clone();
        use_effect_with((), move |()| {
            if let Some(name) = query_param(PARAM) {
                open_course(&shared, name);
            }
        });
    }
    let provided = Provided { library, planning, presenter, room, open_file };
    let onprovide = props.onprovide.clone();
    use_effect_with(provided, move |provided| onprovide.emit(provided.clone()));
    // The rest of the page learns of the room a few renders later, and must not show until then.
    let is_starting = use_context::<RoomState>().is_some_and(|room| room.is_starting());
    let is_joining = cfg!(target_arch = "wasm32") && is_starting && is_joining_room();
    html! {
        <>
            <style>{ STYLE }</style>
            if is_joining { { joining_screen(&shared, false) } }
            <RoomBadge state={state.clone()} />
        </>
    }
}
