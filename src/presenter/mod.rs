//! The presenter's window, which shows the notes and controls that the audience should not see.
//!
//! The window that the audience sees is called the *stage*, and it owns all state. The presenter's
//! window only displays the stage's reports and sends commands back, so the presenter's window can
//! be closed or reloaded at any time.

mod channel;
mod command_line;
mod dashboard;
mod memory;
mod messages;
mod outline;
mod report;
mod stage;
mod talk;
mod thumbnail;

use std::rc::Rc;

use app_state::keys::{Screen, Window};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Interval;
use js_sys::Date;
use lesson::{Catalog, Lesson};
use presenter_protocol::follow::{HEARTBEAT_MS, StageFollower};
use presenter_protocol::message::{PresenterCommand, PresenterMessage};
use text::Texts;
use text::{Locale, key};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use self::channel::Channel;
pub use self::dashboard::{Dashboard, DashboardProps};
pub use self::report::add_details;
use self::stage::now_ms;
pub use self::stage::use_stage;
use crate::lesson::Library;
use crate::lesson::library::{self, FROM_A_FILE};
use crate::ui::browser;
use crate::ui::double_click::use_double_click_guard;
use crate::ui::field::watch_fields;
use crate::ui::keyboard;
use crate::ui::language;
use crate::ui::latest::use_latest;
use crate::ui::loading_screen::report_panics;
use crate::ui::style::include_styles;

/// The styles that this window needs in addition to the shared ones.
const STYLE: &str = include_styles!("lesson.css", "presenter.css");

/// The query parameter that opens this window. Its value, if any, is the name of the stage.
const STAGE_PARAM: &str = "presenter";

/// Loads the translations and then renders the presenter's window.
pub fn run() {
    report_panics();
    keyboard::filter_key_events();
    watch_fields();
    spawn_local(async {
        // Wait for the translations, so that the window never appears briefly in the wrong
        // language.
        let Some(initial) = language::load_all_texts().await else {
            return;
        };
        let props = PresenterProps { texts: initial.texts.into(), stage: stage_in_url() };
        yew::Renderer::<Presenter>::with_props(props).render();
    });
}

/// Properties of [`Presenter`].
#[derive(Clone, PartialEq, Properties)]
pub struct PresenterProps {
    /// The localized strings for the initial language.
    pub texts: Rc<Texts>,
    /// The name of the stage to connect to, as given in the URL.
    pub stage: Option<String>,
}

/// An update to this window's copy of the stage's state.
enum FollowerAction {
    /// A heartbeat was sent.
    HeartbeatSent,
    /// A message arrived.
    Received(PresenterMessage),
    /// The presenter has chosen the stage with this name.
    Switch(String),
}

/// This window's copy of the stage's state, wrapped for Yew's reducer.
#[derive(PartialEq)]
struct FollowerStore(StageFollower);

impl Reducible for FollowerStore {
    type Action = FollowerAction;

    fn reduce(self: Rc<Self>, action: FollowerAction) -> Rc<Self> {
        let follower = self.0.clone();
        Rc::new(Self(match action {
            FollowerAction::HeartbeatSent => follower.after_heartbeat(),
            FollowerAction::Received(message) => follower.after_message(&message),
            FollowerAction::Switch(stage) => follower.switched_to(stage),
        }))
    }
}

/// Renders the presenter's window.
#[component]
pub fn Presenter(props: &PresenterProps) -> Html {
    use_double_click_guard();
    let store = use_reducer_eq(|| FollowerStore(StageFollower::new(props.stage.clone())));
    let follower = &store.0;
    let send = use_commands(&store);
    use_keys(&send);
    let onswitch = use_callback(store.dispatcher(), |stage, store| {
        store.dispatch(FollowerAction::Switch(stage))
    });
    // After a reload, this window must wait for the same stage.
    use_effect_with(follower.stage().cloned(), |stage| {
        browser::set_query_param(STAGE_PARAM, Some(stage.clone().unwrap_or_default()));
    });
    let lang = follower.report().map(|report| report.lang.clone());
    let texts = use_texts(&props.texts, lang.as_deref());
    language::use_document_language(&texts);
    use_title(&texts);
    let catalog = use_catalog(Locale::of(&texts));
    let now = use_now();
    let open = send.reform(|(slug, page)| PresenterCommand::Open(slug, page));
    let lessons = catalog.clone().and_then(Result::ok);
    let lesson = use_memo((follower.report().cloned(), lessons.clone()), |(report, catalog)| {
        let report = report.as_ref()?;
        lesson_of(&report.position.as_ref()?.slug, report.text.as_deref(), catalog.as_deref())
    });
    html! {
        <ContextProvider<Library> context={Library { catalog: lessons.clone(), open, ..Library::default() }}>
            <style>{ STYLE }</style>
            <Dashboard {texts} follower={follower.clone()} lesson={(*lesson).clone()}
                catalog={lessons} lessons_failed={catalog == Some(Err(()))}
                now_ms={now} time_of_day={time_of_day(now)} oncommand={send} {onswitch} />
        </ContextProvider<Library>>
    }
}

fn lesson_of(slug: &str, text: Option<&str>, catalog: Option<&Catalog>) -> Option<Rc<Lesson>> {
    if slug == FROM_A_FILE {
        return lesson::unpack(text?).ok()?.into_iter().next().map(Rc::new);
    }
    catalog?.get(slug).cloned()
}

/// Listens to the stage and sends it heartbeats. Returns the callback that sends a command.
#[hook]
fn use_commands(store: &UseReducerHandle<FollowerStore>) -> Callback<PresenterCommand> {
    let follower = &store.0;
    let channel = use_mut_ref(|| None::<Channel>);
    let stage = use_latest(&follower.stage().cloned());
    let is_stage_away = use_latest(&(follower.stage().is_some() && !follower.is_connected()));
    let send = {
        let channel = channel.clone();
        use_callback((), move |command: PresenterCommand, ()| {
            if let Some(channel) = &*channel.borrow() {
                if command == PresenterCommand::Heartbeat && *is_stage_away.borrow() {
                    // Find the stages that the presenter could switch to.
                    channel.send(&PresenterMessage::Command(None, command.clone()));
                }
                channel.send(&PresenterMessage::Command(stage.borrow().clone(), command));
            }
        })
    };
    {
        let (send, dispatcher) = (send.clone(), store.dispatcher());
        use_effect_with((), move |()| {
            let receiver = dispatcher.clone();
            *channel.borrow_mut() =
                Channel::open(move |message| receiver.dispatch(FollowerAction::Received(message)));
            let send_bye = send.clone();
            let on_pagehide = web_sys::window().map(|window| {
                EventListener::new(&window, "pagehide", move |_| {
                    send_bye.emit(PresenterCommand::Bye)
                })
            });
            let heartbeat = Interval::new(HEARTBEAT_MS, move || {
                dispatcher.dispatch(FollowerAction::HeartbeatSent);
                send.emit(PresenterCommand::Heartbeat);
            });
            move || drop((on_pagehide, heartbeat))
        });
    }
    {
        let send = send.clone();
        use_effect_with(
            (follower.is_connected(), follower.stage().cloned()),
            move |(is_connected, _)| {
                // A stage that the presenter has just chosen answers the heartbeat at once.
                send.emit(if *is_connected {
                    PresenterCommand::Hello
                } else {
                    PresenterCommand::Heartbeat
                });
            },
        );
    }
    send
}

/// Sends the shortcuts to the stage, which decides what they do.
#[hook]
fn use_keys(send: &Callback<PresenterCommand>) {
    let send = send.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = web_sys::window().map(|window| {
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                if let Some(press) =
                    keyboard::key_press(event, Window::Presenter, Screen::Projected)
                    && press.shortcut(Screen::Projected).is_some()
                {
                    keyboard::take_key(event, &press);
                    send.emit(PresenterCommand::Key(press));
                }
            })
        });
        move || drop(listener)
    });
}

/// Returns the localized strings in the stage's language.
#[hook]
fn use_texts(first: &Rc<Texts>, lang: Option<&str>) -> Rc<Texts> {
    let texts = use_state_eq(|| first.clone());
    let wanted = lang.and_then(Locale::from_tag).filter(|it| *it != Locale::of(&texts));
    let setter = texts.setter();
    use_effect_with(wanted, move |&wanted| {
        if let Some(language) = wanted {
            spawn_local(async move {
                // On failure, keep the previous language.
                if let Ok(texts) = language::texts(language).await {
                    setter.set(texts.into());
                }
            });
        }
    });
    (*texts).clone()
}

/// Returns the lessons or a load error, or `None` while they are still loading.
#[hook]
fn use_catalog(language: Locale) -> Option<Result<Rc<Catalog>, ()>> {
    let catalog = use_state_eq(|| None);
    let setter = catalog.setter();
    use_effect_with(language, move |&language| {
        spawn_local(async move { setter.set(Some(library::load(language).await)) });
    });
    (*catalog).clone()
}

#[hook]
fn use_title(texts: &Rc<Texts>) {
    use_effect_with(texts.clone(), |texts| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            document.set_title(&texts.get(key!("presenter-title")));
        }
    });
}

/// Returns the time in milliseconds, updated every second.
#[hook]
fn use_now() -> u64 {
    let now = use_state_eq(now_ms);
    let setter = now.setter();
    use_effect_with((), move |()| {
        let clock = Interval::new(1_000, move || setter.set(now_ms()));
        move || drop(clock)
    });
    *now
}

fn time_of_day(now_ms: u64) -> String {
    let now = Date::new(&(now_ms as f64).into());
    format!("{}:{:02}", now.get_hours(), now.get_minutes())
}

/// Returns the name of the stage from the `presenter` URL parameter.
fn stage_in_url() -> Option<String> {
    browser::query_param(STAGE_PARAM).filter(|stage| !stage.is_empty())
}
