//! The whole page: the session, what everybody shares, and how the parts lie beside each other.

use std::cell::Cell;
use std::rc::Rc;

use app_state::{AppState, Panel as OpenPanel, UiAction};
use layout::Lettering;
use share::View;
use text::{Language, Texts, key};
use yew::prelude::*;

use crate::deferred::{
    BackgroundProps, Deferred, DeferredState, MissingPart, Part, Provided, Source, use_deferred,
};
use crate::diagram::DiagramProps;
use crate::lesson::{LessonListProps, Library, Planning};
use crate::logs::LogsProps;
use crate::presenter::PresenterState;
use crate::props::PrintViewProps;
use crate::room::{LobbyProps, ParticipantViewProps, RoomRole, RoomState};
use crate::shell::actions::{actions, embedded_actions};
use crate::shell::banner::Banner;
use crate::shell::dropping;
use crate::shell::header::Header;
use crate::shell::keys;
use crate::shell::lamps::lamps;
use crate::shell::language;
use crate::shell::script_bar::ScriptBarProps;
use crate::shell::why::WhyProps;
use crate::table::legend::Legend;
use crate::table::paint::{self, Painter};
use crate::table::stage::{Players, stage};
use crate::ui::browser;
use crate::ui::draft::Draft;
use crate::ui::latest::use_followed;
use crate::ui::shared::{Shared, Store};

/// How the page starts.
#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    /// All that it knows at first.
    pub session: AppState,
    /// Whether it is a part of another page, and shows the stage only.
    #[prop_or_default]
    pub embedded: bool,
    /// The texts that it begins with.
    pub texts: Rc<Texts>,
    /// The language that it speaks as soon as its texts come.
    #[prop_or_default]
    pub late: Option<Language>,
    /// Where it has from what the first picture does without.
    pub deferred: Source,
}

/// The page.
#[component]
pub fn App(props: &AppProps) -> Html {
    // Long: what the whole page shares is made here, and the outermost elements are one tree.
    let session = use_reducer(|| Store::new(props.session.clone()));
    let clock = use_memo((), |()| Cell::new(session.cluster().now() as f64));
    let texts = use_state(|| props.texts.clone());
    let draft = use_memo((), |()| Draft::default());
    let (dispatcher, draft) = (session.dispatcher(), Draft::clone(&draft));
    let shared = Shared::new((*texts).clone(), dispatcher, clock.clone(), draft);
    let onlanguage = language::use_choice(&shared, texts.setter(), props.late);
    language::use_announcement(&texts);
    let printing = session.panel == Some(OpenPanel::Props);
    let close_props = shared.acting(UiAction::Close);
    let cover = session.panel.filter(|panel| panel.hides_the_table());
    keys::use_keys(&shared, props.embedded, cover);
    let (deferred, fetch) = use_deferred(props.deferred, &props.texts);
    let provided = use_state_eq(Provided::default);
    let onprovide = {
        let provided = provided.setter();
        use_callback((), move |it, ()| provided.set(it))
    };
    let background =
        BackgroundProps { session: AppState::clone(&session), embedded: props.embedded, onprovide };
    let Provided { library, planning, presenter, room, open_file } = Provided::clone(&provided);
    let (room_code, room_role) = (room.code(), room.role());
    let is_guest = room.is_guest() && !room.is_tried(&session);
    let (players, alarm) = (Rc::new(room.players(&shared)), room.alarm());
    let dropping = dropping::use_dropping(&open_file);
    let painter = paint::use_painter(&session, &shared, &clock);
    let read = use_followed(!session.is_scrubbing, || AppState::clone(&session));
    let lettering = if presenter.is_bare { Lettering::Largest } else { Lettering::Usual };
    let is_whole = !props.embedded && !presenter.is_bare && !is_guest;
    html! {
        <ContextProvider<Shared> context={shared.clone()}>
        <ContextProvider<Library> context={library}>
        <ContextProvider<Planning> context={planning}>
        <ContextProvider<Option<PresenterState>> context={(!props.embedded).then(|| presenter.clone())}>
        <ContextProvider<RoomState> context={room}>
        <ContextProvider<DeferredState> context={deferred}>
            <div class={classes!("app", classes(&session), props.embedded.then_some("embedded"),
                    presenter.is_bare.then_some("presented"), is_guest.then_some("guest"))}
                inert={printing}
                data-mode={if session.is_holding() { "hold" } else { "flow" }}
                data-playing={session.is_playing().to_string()}
                data-events={session.cluster().steps().to_string()}
                data-run="own"
                data-lesson={session.open_reading().map(|it| it.lesson().slug.clone())}
                data-page={session.open_reading().map(|it| (it.page() + 1).to_string())}
                data-deferred={deferred.name()}
                data-checksum={room_code.as_ref().map(|_| app_state::room::checksum(session.cluster()))}
                data-room={room_code.unwrap_or_default()}
                data-room-role={room_role.map(RoomRole::name)}
                ondragover={dropping.ondragover} ondragleave={dropping.ondragleave}
                ondrop={dropping.ondrop}
                onmousedown={browser::leave_focus}>
                if dropping.is_near {
                    <p class="drop-here">{ shared.text(key!("share-drop")) }</p>
                }
                <MissingPart {fetch} />
                if let Some(alarm) = alarm {
                    <p class="deferred" role="alert">{ shared.text(alarm) }</p>
                }
                { part(Part::Background(background)) }
                { if is_whole { above(&session, onlanguage.clone()) } else { html! {} } }
                { middle(&session, lettering, players, &painter) }
                { match (props.embedded, presenter.is_bare) {
                    (true, _) => embedded(&session),
                    _ if is_guest => part(Part::Participant(Box::new(ParticipantViewProps {
                        session: AppState::clone(&session),
                        painter: painter.clone(),
                        onlanguage,
                    }))),
                    (false, true) => part(Part::Audience(AppState::clone(&session), painter.clone())),
                    (false, false) => whole(&session, &read, &shared, &painter),
                } }
            </div>
            if printing {
                { part(Part::PrintView(PrintViewProps {
                    texts: (*texts).clone(),
                    players: session.cluster().nodes().len(),
                    onclose: close_props,
                    all_at_once: false,
                })) }
            }
        </ContextProvider<DeferredState>>
        </ContextProvider<RoomState>>
        </ContextProvider<Option<PresenterState>>>
        </ContextProvider<Planning>>
        </ContextProvider<Library>>
        </ContextProvider<Shared>>
    }
}

/// The CSS classes that determine the page's layout.
fn classes(session: &AppState) -> Classes {
    classes!(
        session.panel.filter(|panel| !panel.hides_the_table()).map(|_| "has-panel"),
        session.has_open_lesson().then_some("has-lesson"),
        session.introduces_controls().then_some("has-story"),
        session.asked_server().map(|_| "asking"),
    )
}

/// Beside the stage of a page that is a part of another one: little more than what is asked there.
fn embedded(session: &AppState) -> Html {
    html! {
        <>
            { embedded_actions(session) }
            if session.has_open_lesson() {
                <aside class="side">{ part(Part::Lesson(session.clone())) }</aside>
            }
            { part(Part::SeatPanel(session.clone())) }
        </>
    }
}

/// The content above the stage: header, banner, legend and, in a lesson, the roles.
fn above(session: &AppState, onlanguage: Callback<Language>) -> Html {
    let cluster = session.cluster();
    html! {
        <>
            <Header panel={session.panel} view={session.choices().view} {onlanguage} />
            <div class="above">
                <Banner cluster={cluster.clone()} />
                <Legend cluster={cluster.clone()} />
                if session.has_open_lesson() { { part(Part::Roles(session.clone())) } }
            </div>
        </>
    }
}

/// Beside and below the stage of a page that has all its parts. The column that says why and the buttons go by
/// `read`: nobody reads or presses while a hand goes through time.
fn whole(session: &AppState, read: &AppState, shared: &Shared, painter: &Painter) -> Html {
    let still = match (read.is_playing(), read.is_holding()) {
        (true, _) => None,
        (false, true) => Some(shared.text(key!("still-hold"))),
        (false, false) => Some(shared.text(key!("still-paused"))),
    };
    html! {
        <>
            <aside class="side">
                if session.offers_story { { part(Part::StoryOffer) } }
                { part(Part::Lesson(session.clone())) }
                { lamps(session.cluster()) }
                { part(Part::SeatBar(session.clone())) }
                { part(Part::SeatPanel(session.clone())) }
                { part(Part::Panel(session.clone())) }
                { part(Part::Why(WhyProps {
                    branch: read.history().branch().clone(),
                    place: read.place(),
                    past: read.past().clone(),
                    readable: read.is_readable(),
                    still,
                })) }
            </aside>
            if let Some(program) = session.program() {
                { part(Part::ScriptBar(Box::new(ScriptBarProps { program: program.clone() }))) }
            }
            { part(Part::Tape(session.clone(), painter.clone())) }
            { actions(read) }
        </>
    }
}

/// The cluster from where it is looked at, or the lessons to choose from.
fn middle(session: &AppState, lettering: Lettering, players: Players, painter: &Painter) -> Html {
    let cluster = session.cluster();
    html! {
        <>
            { match session.choices().view {
                View::Table => stage(session, lettering, players, painter),
                View::Diagram => part(Part::Diagram(DiagramProps {
                    history: session.history().clone(),
                    place: session.place(),
                    cluster: cluster.clone(),
                })),
                View::Logs => part(Part::Logs(LogsProps {
                    cluster: cluster.clone(),
                    latest: session.latest().cloned(),
                })),
            } }
            if session.panel == Some(OpenPanel::Plan) {
                { part(Part::PlanSheet(session.clone())) }
            }
            if session.panel == Some(OpenPanel::Exam) { { part(Part::Exam) } }
            if session.panel == Some(OpenPanel::Room) {
                { part(Part::Lobby(LobbyProps { cluster: cluster.clone() })) }
            }
            if session.panel == Some(OpenPanel::Lessons) {
                { part(Part::LessonList(LessonListProps {
                    read: session.choices().lesson.clone(),
                })) }
            }
        </>
    }
}

/// A part of the page that the first picture does without.
fn part(part: Part) -> Html {
    html! { <Deferred {part} /> }
}
