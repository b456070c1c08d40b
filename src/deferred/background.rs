//! Background work: saving the run, opening links and files, loading lessons, and listening to a
//! presenter.

use app_state::AppState;
use web_sys::File;
use yew::prelude::*;

use crate::lesson::library::use_library;
use crate::lesson::planning::use_plan;
use crate::lesson::visits::use_visits;
use crate::lesson::{Library, Planning};
use crate::presenter::{PresenterState, use_stage};
use crate::room::{RoomState, use_room};
use crate::shell::files;
use crate::shell::keep::{use_keeper, use_story_offer};
use crate::shell::links::use_links;
use crate::trace::open::PARAM;
use crate::ui::browser::query_param;
use crate::ui::shared::use_shared;

/// The state and callbacks that [`Background`] provides to the rest of the page.
#[derive(Clone, PartialEq, Default)]
pub struct Provided {
    /// The lessons.
    pub library: Library,
    /// The lesson plan.
    pub planning: Planning,
    /// How the page stands to its presenters.
    pub presenter: PresenterState,
    /// How the page stands to a room.
    pub room: RoomState,
    /// Opens a file.
    pub open_file: Callback<File>,
}

/// Properties of [`Background`].
#[derive(Clone, PartialEq, Properties)]
pub struct BackgroundProps {
    /// The session.
    pub session: AppState,
    /// Whether the page is a part of another one.
    pub embedded: bool,
    /// Takes what is provided.
    pub onprovide: Callback<Provided>,
}

/// How all looks that the deferred part of the program draws.
const STYLE: &str = concat!(
    include_str!("../../static/style/diagram.css"),
    include_str!("../../static/style/logs.css"),
    include_str!("../../static/style/inspector.css"),
    include_str!("../../static/style/lesson.css"),
    include_str!("../../static/style/seat.css"),
    include_str!("../../static/style/props.css"),
    include_str!("../../static/style/presenter.css"),
    include_str!("../../static/style/room.css"),
);

/// Works, and draws nothing; it brings the styles along.
#[component]
pub fn Background(props: &BackgroundProps) -> Html {
    let shared = use_shared();
    let (session, embedded) = (&props.session, props.embedded);
    use_story_offer(&shared, embedded);
    use_keeper(session, &shared, embedded);
    use_links(&shared);
    let room = use_room(&shared, session, embedded);
    let library = use_library(&shared, session, room.is_read_to());
    use_visits(&shared, session, &library, embedded);
    let planning = use_plan(&shared, session, &library, embedded);
    let presenter = use_stage(&shared, session, &library, embedded, room.is_presented());
    let open_file = {
        let shared = shared.clone();
        use_callback((), move |file, ()| files::open(&shared, file))
    };
    {
        let shared = shared.clone();
        use_effect_with((), move |()| {
            if let Some(name) = query_param(PARAM) {
                files::open_course(&shared, name);
            }
        });
    }
    let provided = Provided { library, planning, presenter, room, open_file };
    let onprovide = props.onprovide.clone();
    use_effect_with(provided, move |provided| onprovide.emit(provided.clone()));
    html! { <style>{ STYLE }</style> }
}
