//! The root component, which owns the state, provides the contexts and lays out the page.

use std::rc::Rc;

use app_state::sync::Activity;
use app_state::{AppState, Panel as OpenPanel, UiAction};
use raft::Config;
use share::View;
use text::{Locale, Texts, key};
use web_sys::Element;
use yew::prelude::*;

use crate::app::controls::{RevealToggle, action_bar, embedded_action_bar};
use crate::app::deferred::{
    BackgroundProps, Deferred, DeferredState, LoadError, Part, Provided, ProvidedTools, Scope,
    Source, ToolsProps, use_deferred,
};
use crate::app::header::{Header, HeaderProps};
use crate::app::script_bar::ScriptBarProps;
use crate::app::shortcuts;
use crate::diagram::DiagramProps;
use crate::in_flight::in_flight;
use crate::inspector::history::HistoryProps;
use crate::inspector::inspector;
use crate::lesson::{LessonListProps, Library, Planning};
use crate::logs::{Logs, LogsProps};
use crate::narration::narration;
use crate::print::PrintViewProps;
use crate::room::{LobbyProps, ParticipantViewProps, RoomRole, RoomState};
use crate::search::rules::RuleGroupProps;
use crate::stage::paint::Painter;
use crate::stage::use_painter;
use crate::stage::view::{StageOptions, stage};
use crate::status::banner::{Banner, assumptions_banner, broken_assumptions};
use crate::status::safety::RuleRenderer;
use crate::timeline::timeline;
use crate::ui::browser;
use crate::ui::draft::Draft;
use crate::ui::field::{prevent_focus_on_click, return_to_rejected_text};
use crate::ui::file_drop;
use crate::ui::fit::use_fit;
use crate::ui::language;
use crate::ui::latest::use_frozen_unless;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::{Shared, Store, use_shared};

/// Properties of [`App`].
#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    /// The initial state.
    pub state: AppState,
    /// Whether the page is embedded in another page, in which case it shows only the stage.
    #[prop_or_default]
    pub embedded: bool,
    /// The localized strings for the initial language.
    pub texts: Rc<Texts>,
    /// The language to switch to once its texts have loaded.
    #[prop_or_default]
    pub pending_language: Option<Locale>,
    /// The source of the deferred code.
    pub deferred: Source,
}

/// Renders the page.
#[component]
pub fn App(props: &AppProps) -> Html {
    // Long: this function creates all the contexts and nests their providers in one `html!` tree.
    let state = use_reducer_eq(|| Store::new(props.state.clone()));
    let clock = state.clock();
    let texts = use_state(|| props.texts.clone());
    let draft = use_memo((), |()| {
        let state = state.clone();
        // A handle retains every state that is read through it, so read through a copy.
        Draft::new(Box::new(move || state.clone().ui().typed_value().to_owned()))
    });
    let (dispatcher, draft) = (state.dispatcher(), Draft::clone(&draft));
    let shared = Shared::new((*texts).clone(), dispatcher, clock.clone(), draft);
    let onlanguage = language::use_language_switch(&shared, texts.setter(), props.pending_language);
    language::use_document_language(&texts);
    let printing = state.ui().panel() == Some(OpenPanel::Props);
    let close_props = shared.callback(UiAction::Close);
    let provided = use_state_eq(Provided::default);
    let onprovide = {
        let provided = provided.setter();
        use_callback((), move |it, ()| provided.set(it))
    };
    let current = {
        let store = state.clone();
        // A handle dereferences to the latest state and keeps that alive, so use a temporary one.
        use_callback((), move |(), ()| AppState::clone(&store.clone()))
    };
    let background = BackgroundProps {
        state: AppState::clone(&state),
        current,
        work_count: state.work_count(),
        embedded: props.embedded,
        onprovide,
    };
    let provided_tools = use_state_eq(ProvidedTools::default);
    let tools = ToolsProps {
        background: background.clone(),
        onprovide: use_callback(provided_tools.setter(), |tools, setter| setter.set(tools)),
    };
    let Provided { library, room } = Provided::clone(&provided);
    let ProvidedTools { planning, presenter, open_file } = ProvidedTools::clone(&provided_tools);
    shortcuts::use_keys(&shared, &state, &presenter, props.embedded);
    let (room_code, room_role) = (room.code(), room.role());
    let is_guest = room.is_guest() && !room.is_attempting_challenge(&state);
    let needed = needed_code(&state, &room, is_guest);
    // On a slow network, the games would delay the lessons.
    let can_vote = room.is_caught_up() && (library.catalog.is_some() || !room.needs_lessons());
    let (deferred, fetch) = use_deferred(props.deferred, needed, can_vote, &props.texts);
    let (players, warning) = (Rc::new(room.players(&shared)), room.warning());
    let drop_handlers = file_drop::use_drop_handlers(&open_file);
    let painter = use_painter(&state, &shared, &clock);
    let frozen = use_frozen_unless(!state.timeline().is_scrubbing(), || state.calm().clone());
    let options = StageOptions { is_read_only: is_guest, players };
    html! {
        <ContextProvider<Shared> context={shared.clone()}>
        <ContextProvider<Library> context={library}>
        <ContextProvider<Planning> context={planning}>
        <ContextProvider<Option<PresenterState>> context={(!props.embedded).then(|| presenter.clone())}>
        <ContextProvider<RoomState> context={room}>
        <ContextProvider<DeferredState> context={deferred}>
            <div class={classes!("app", classes(&state), props.embedded.then_some("embedded"),
                    presenter.is_projected.then_some("presented"), is_guest.then_some("guest"))}
                style={format!("--servers: {}", state.cluster().nodes().len())} inert={printing}
                data-mode={if state.timeline().is_holding() { "hold" } else { "flow" }}
                data-playing={state.is_playing().to_string()}
                data-events={state.cluster().steps().to_string()}
                data-run="own"
                data-lesson={state.lessons().open_reading().map(|it| it.lesson().slug.clone())}
                data-page={state.lessons().open_reading().map(|it| (it.page() + 1).to_string())}
                data-deferred={deferred.name()}
                data-checksum={room_code.as_ref().map(|_| app_state::sync::checksum(state.cluster()))}
                data-room={room_code.unwrap_or_default()}
                data-room-role={room_role.map(RoomRole::name)}
                ondragover={drop_handlers.ondragover} ondragleave={drop_handlers.ondragleave}
                ondrop={drop_handlers.ondrop} onpointerover={hold_list_still}
                onmousedown={prevent_focus_on_click} onpointerup={return_to_rejected_text}>
                if drop_handlers.is_dragging_over {
                    <p class="drop-here">{ shared.text(key!("share-drop")) }</p>
                }
                if props.embedded || is_guest { <LoadError fetch={fetch.clone()} /> }
                if let Some(warning) = warning {
                    <p class="deferred" role="alert">{ shared.text(warning) }</p>
                }
                { part(Part::Background(background)) }
                if *provided != Provided::default() { { part(Part::Tools(tools)) } }
                if !props.embedded && !is_guest { { top_section(state.calm(), &texts, presenter.is_projected, onlanguage.clone(), fetch) } }
                { main_section(&state, &frozen, options, &painter) }
                if props.embedded {
                    { embedded(&state, &texts) }
                } else if is_guest {
                    { log_table(&state) }
                    { part(Part::Participant(Box::new(ParticipantViewProps {
                        state: AppState::clone(&state),
                        painter: painter.clone(),
                        onlanguage,
                        panel: part(Part::Panel(AppState::clone(&state))),
                        seat_panel: part(Part::ParticipantSeat(AppState::clone(&state))),
                        games: part(Part::GameScreens),
                    }))) }
                } else {
                    { side_and_timeline(&state, &frozen, &painter, &texts) }
                    if !presenter.has_window { { action_bar(&frozen) } }
                }
            </div>
            if printing {
                { part(Part::PrintView(PrintViewProps {
                    texts: (*texts).clone(),
                    players: state.cluster().nodes().len(),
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

/// Returns how much of the deferred code the page needs to show this state.
fn needed_code(state: &AppState, room: &RoomState, is_guest: bool) -> Scope {
    let uses_tool = state.ui().panel().is_some() || state.ui().view() == View::Diagram;
    let may_be_guest = is_guest || room.is_starting();
    let plays = matches!(room.role(), Some(RoomRole::Seat(_)));
    let shows_games = matches!(
        room.activity(),
        Some(Activity::Game(_) | Activity::Discussion(_) | Activity::Summary)
    );
    match (may_be_guest && !uses_tool, plays || shows_games) {
        (false, _) => Scope::Everything,
        (true, false) => Scope::Participant,
        (true, true) => Scope::Games,
    }
}

/// Returns the CSS classes that determine the page's layout.
fn classes(state: &AppState) -> Classes {
    let is_unobstructed = state.ui().panel().is_none() && state.prompted_server().is_none();
    classes!(
        state.ui().panel().map(|panel| if panel.covers_stage() {
            "has-cover"
        } else {
            "has-panel"
        }),
        state.shown_deviation().map(|_| "has-panel"),
        state.ui().notice().map(|_| "has-notice"),
        state.ui().scene_view().is_wide.then_some("no-side"),
        state.is_stage_replaced().then_some("has-activity"),
        state.lessons().is_open().then_some("has-lesson"),
        state.lessons().is_guided().then_some("guided"),
        (state.lessons().is_telling_story() && is_unobstructed).then_some("has-story"),
        state.prompted_server().map(|_| "asking"),
        state.timeline().is_read_only().then_some("read-only"),
    )
}

/// Renders the controls, lesson and prompt of an embedded page.
fn embedded(state: &Store, texts: &Texts) -> Html {
    html! {
        <>
            { embedded_action_bar(state) }
            { column(state, html! { <>
                { part(Part::Walkthrough(AppState::clone(state))) }
                if !state.timeline().follows_walkthrough() { { assumptions_banner(texts, state, &Config::default()) } }
                { part(Part::Lesson(AppState::clone(state))) }
                { part(Part::SeatPanel(AppState::clone(state))) }
                { part(Part::Panel(AppState::clone(state))) }
                { in_flight(state, texts) }
            </> }) }
        </>
    }
}

thread_local! {
    /// Renders the rules that protect a property. A new callback would re-render the header.
    static RULES: RuleRenderer = Callback::from(|(property, is_listed)| part(Part::Rules(RuleGroupProps { property, is_listed })));
    /// Renders the History tab. A new callback would re-render the inspector.
    static HISTORY: Callback<HistoryProps, Html> = Callback::from(|props| part(Part::History(props)));
}

/// Renders the content above the stage: the header, the warning banner and the
/// state diagram of the server roles.
fn top_section(
    state: &AppState,
    texts: &Texts,
    is_projected: bool,
    onlanguage: Callback<Locale>,
    fetch: Callback<MouseEvent>,
) -> Html {
    let header = HeaderProps::of(state, onlanguage, Some(RULES.with(Clone::clone)));
    html! {
        <>
            if is_projected {
                { part(Part::Projector(header)) }
            } else {
                <Header ..header />
            }
            <div class="above">
                <LoadError {fetch} />
                { part(Part::UnsavedWarning) }
                { part(Part::Talk(state.clone())) }
                if !state.is_stage_replaced() {
                    { part(Part::Walkthrough(AppState::clone(state))) }
                    if !state.timeline().follows_walkthrough() {
                        <Banner cluster={state.cluster().clone()} in_lesson={state.lessons().is_open()}
                            assumptions={broken_assumptions(texts, state, &state.cluster().settings().raft)} />
                    }
                    if state.lessons().is_open() || state.ui().scene_view().shows_roles { { part(Part::Roles(state.clone())) } }
                }
            </div>
        </>
    }
}

/// Renders the side column and the timeline. `frozen` is a copy of the state that is frozen while
/// the user drags along the timeline, so the inspector does not re-render during the drag.
fn side_and_timeline(state: &Store, frozen: &AppState, painter: &Painter, texts: &Texts) -> Html {
    html! {
        <>
            { column(state, html! { <>
                { part(Part::Lesson(state.calm().clone())) }
                { part(Part::SeatBar(state.calm().clone())) }
                { part(Part::SeatPanel(state.calm().clone())) }
                { part(Part::Panel(AppState::clone(state))) }
                { inspector(frozen, HISTORY.with(Callback::clone)) }
                { in_flight(frozen, texts) }
            </> }) }
            if let Some(program) = state.timeline().program().filter(|program| !program.is_walkthrough()) {
                { part(Part::ScriptBar(Box::new(ScriptBarProps { program: program.clone() }))) }
            }
            { timeline(state.calm(), painter) }
        </>
    }
}

/// Renders the log table above `content`. They share the height of the side column.
fn column(state: &Store, content: Html) -> Html {
    html! { <div class="column">{ log_table(state) }<aside class="side">{ content }</aside></div> }
}

fn log_table(state: &Store) -> Html {
    html! { if state.ui().view() != View::Logs { <Logs ..LogsProps::of(state.calm(), false) /> } }
}

/// Fixes the height of the list of messages while the pointer is on it, so that a step does not move
/// its buttons.
fn hold_list_still(event: PointerEvent) {
    let target: Element = event.target_unchecked_into();
    let list = target.owner_document().and_then(|it| it.query_selector(".side > .flight").ok()?);
    let Some(list) = list else { return };
    // The attribute's name is valid, so neither call can fail.
    let _ = if matches!(target.closest(".flight, .message-actions"), Ok(Some(_))) {
        let height = list.get_bounding_client_rect().height() / browser::rem();
        list.set_attribute("style", &format!("height: {height}rem"))
    } else {
        list.remove_attribute("style")
    };
}

/// Renders the strip below the stage, in which a long sentence gets smaller letters.
#[component]
fn NarrationStrip(props: &html::ChildrenProps) -> Html {
    // A change of language changes the sentence too.
    let _shared = use_shared();
    let strip = use_fit();
    html! {
        <div class="narration-strip" ref={strip}>
            { props.children.clone() }
            <RevealToggle label={key!("button-inspector")} name="show-inspector" />
        </div>
    }
}

/// Renders the selected view and the narration. If a panel covers the view, this renders the panel
/// too.
fn main_section(
    state: &Store,
    frozen: &AppState,
    options: StageOptions,
    painter: &Painter,
) -> Html {
    let (cluster, view) = (state.cluster(), state.ui().view());
    html! {
        <>
            { match view {
                View::Cluster => stage(state, options, painter),
                View::Diagram => part(Part::Diagram(DiagramProps {
                    history: state.shown_history(),
                    position: state.position(),
                    cluster: cluster.clone(),
                })),
                View::Logs => html! { <Logs ..LogsProps::of(state, true) /> },
            } }
            <NarrationStrip>
                if !frozen.withholds_caption() { { narration(frozen) } }
            </NarrationStrip>
            if state.ui().panel() == Some(OpenPanel::Plan) {
                { part(Part::PlanOverview(AppState::clone(state))) }
            }
            if state.ui().panel() == Some(OpenPanel::Exam) { { part(Part::Exam) } }
            if state.ui().panel() == Some(OpenPanel::Experiment) { { part(Part::Experiment) } }
            if state.ui().panel() == Some(OpenPanel::Room) {
                { part(Part::Lobby(LobbyProps { cluster: cluster.clone(), forward: state.forward() })) }
            }
            if state.ui().panel() == Some(OpenPanel::Lessons) {
                { part(Part::LessonList(LessonListProps {
                    current: state.lessons().shared_reading().cloned(),
                })) }
            }
        </>
    }
}

/// Renders a part whose code is deferred.
fn part(part: Part) -> Html {
    html! { <Deferred {part} /> }
}
