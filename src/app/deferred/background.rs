//! Background tasks: autosave, opening links and files, loading lessons, and the connections to the
//! presenter's window and to a shared room. The code for these tasks is deferred: it is downloaded
//! after the first paint.

use app_state::AppState;
use web_sys::FileList;
use yew::prelude::*;

use crate::app::slides::use_slide;
use crate::lesson::course::open_course;
use crate::lesson::library::use_library;
use crate::lesson::planning::use_plan;
use crate::lesson::url::use_lesson_url;
use crate::lesson::{Library, Planning};
use crate::presenter::use_stage;
use crate::room::{RoomBadge, RoomState, room_status, use_room, use_room_plan};
use crate::storage::autosave::use_autosave;
use crate::storage::files;
use crate::storage::links::use_links;
use crate::trace_viewer::open::PARAM;
use crate::ui::browser::query_param;
use crate::ui::double_click::use_double_click_guard;
use crate::ui::focus::use_focus_fallback;
use crate::ui::loading_screen;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;
use crate::ui::style::include_styles;

/// The state and callbacks that [`Background`] provides to the rest of the page.
#[derive(Clone, PartialEq, Default)]
pub struct Provided {
    /// The lessons.
    pub library: Library,
    /// The connection to a room.
    pub room: RoomState,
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

/// Runs the background tasks that every tab needs. It renders only the deferred styles and the room's
/// status.
#[component]
pub fn Background(props: &BackgroundProps) -> Html {
    let shared = use_shared();
    let (state, embedded) = (&props.state, props.embedded);
    use_autosave(state, &shared, props.work_count, embedded);
    use_focus_fallback();
    use_double_click_guard();
    let room = use_room(&shared, &props.current, embedded);
    let library = use_library(&shared, state, room.needs_lessons());
    use_lesson_url(&shared, state, &library, embedded);
    // The rest of the page learns of the room a few renders later, and must not show until then.
    let known_room = use_context::<RoomState>().unwrap_or_default();
    use_effect_with(known_room.is_starting(), move |&is_starting| {
        if !is_starting {
            loading_screen::hand_over(move |code, name| known_room.join(&code, &name));
        }
    });
    let onprovide = props.onprovide.clone();
    use_effect_with(Provided { library, room }, move |provided| onprovide.emit(provided.clone()));
    html! {
        <>
            <style>{ STYLE }</style>
            <RoomBadge state={state.clone()} />
        </>
    }
}

/// The state and callbacks that [`Tools`] provides to the rest of the page.
#[derive(Clone, PartialEq, Default)]
pub struct ProvidedTools {
    /// The lesson plan.
    pub planning: Planning,
    /// The state of the projector view and of its connection to the presenter's window.
    pub presenter: PresenterState,
    /// The callback that opens a file.
    pub open_file: Callback<FileList>,
}

/// Properties of [`Tools`].
#[derive(Clone, PartialEq, Properties)]
pub struct ToolsProps {
    /// The properties of [`Background`].
    pub background: BackgroundProps,
    /// The callback that receives the [`ProvidedTools`] whenever they change.
    pub onprovide: Callback<ProvidedTools>,
}

/// Runs the background tasks that a participant in a room does not need.
#[component]
pub fn Tools(props: &ToolsProps) -> Html {
    let shared = use_shared();
    let BackgroundProps { ref state, ref current, embedded, .. } = props.background;
    let room = use_context::<RoomState>().unwrap_or_default();
    let library = use_context::<Library>().unwrap_or_default();
    use_links(&shared, state, embedded);
    use_slide(&shared, state, embedded);
    let planning = use_plan(&shared, state, &library, embedded);
    use_room_plan(&room, &planning);
    let presenter =
        use_stage(&shared, state, current, &library, embedded, room_status(&shared, &room));
    let open_file = {
        let shared = shared.clone();
        use_callback((), move |dropped: FileList, ()| files::open(&shared, &dropped))
    };
    use_effect_with((), move |()| {
        if let Some(name) = query_param(PARAM) {
            open_course(&shared, name);
        }
    });
    let onprovide = props.onprovide.clone();
    use_effect_with(ProvidedTools { planning, presenter, open_file }, move |provided| {
        onprovide.emit(provided.clone())
    });
    html! {}
}
