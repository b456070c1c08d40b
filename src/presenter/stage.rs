//! The stage's end of the presenter protocol. The *stage* is the window that the audience sees. It
//! sends reports to the presenter's window and executes the commands that it receives.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::keys::ScreenEffect;
use app_state::{AppState, ClockAction, LessonAction, Notice, Panel, UiAction};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use presenter_protocol::follow::{Audience, HEARTBEAT_MS, RoomScreen};
use presenter_protocol::message::{PlayOutcome, PresenterCommand, PresenterMessage, StageReport};
use presenter_protocol::timer::Timers;
use text::key;
use web_sys::Window;
use yew::prelude::*;

use super::channel::Channel;
use super::memory::{self, Remembered};
use super::report::{add_details, report};
use crate::lesson::custom;
use crate::lesson::library::{FROM_A_FILE, Library};
use crate::status::notice::notice_text;
use crate::ui::device::use_wake_lock;
use crate::ui::field::hand_back_keys;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::Shared;
use crate::ui::{browser, focus, key_effect};

/// How long we wait for a message from the presenter's window before treating it as disconnected,
/// in milliseconds. This must be longer than a minute, because browsers throttle a hidden window's
/// timers to once a minute.
const PRESENTER_TIMEOUT_MS: u32 = 75_000;

/// The interval for checking whether the presenter's window has been closed.
const POLL_MS: u32 = 2 * HEARTBEAT_MS;

/// The latest page state, which the stage needs in order to respond to a presenter's commands.
#[derive(Clone)]
struct Latest {
    shared: Shared,
    open: Callback<(String, usize)>,
    report: StageReport,
    /// The callback that returns the state after every dispatched action.
    current: Callback<(), AppState>,
    presenter: PresenterState,
}

/// The stage's end of the channel.
struct StageLink {
    name: String,
    channel: Option<Channel>,
    timers: Timers,
    audience: Audience,
    audience_setter: UseStateSetter<Audience>,
    /// Whether the user has switched to the projector view.
    is_projected: bool,
    projected_setter: UseStateSetter<bool>,
    screen: RoomScreen,
    screen_setter: UseStateSetter<RoomScreen>,
    /// The serialized lesson file that was last sent to the presenter. We keep it to avoid sending
    /// the same file again.
    last_sent: Option<String>,
    /// The timer that detects when the presenter's window has closed or stopped sending messages.
    presenter_timeout: Option<Timeout>,
    /// The presenter's window that this page opened most recently.
    window: Option<Window>,
    latest: Option<Latest>,
}

/// Connects the page to the presenter's windows, unless the page is embedded. `room` is the
/// status of the room that the page hosts, which also counts as presenting.
#[hook]
pub fn use_stage(
    shared: &Shared,
    state: &AppState,
    current: &Callback<(), AppState>,
    library: &Library,
    embedded: bool,
    room: Option<String>,
) -> PresenterState {
    let audience = use_state_eq(Audience::default);
    let is_projected = use_state_eq(|| false);
    let screen = use_state_eq(RoomScreen::default);
    let link = use_memo((), |()| {
        RefCell::new(StageLink::new(audience.setter(), is_projected.setter(), screen.setter()))
    });
    let callbacks = use_memo((), |()| callbacks(&link));
    let is_presented = room.is_some() || *is_projected || *audience != Audience::Alone;
    let mut report = StageReport { room, ..report(state, shared) };
    report.times_talk &= is_presented;
    if *audience != Audience::Alone && !report.is_replaced {
        add_details(&mut report, state, &shared.texts);
    }
    let presenter = PresenterState {
        is_projected: audience.hides_controls() || *is_projected || screen.is_blank,
        has_window: audience.hides_controls(),
        is_blank: screen.is_blank,
        is_revealed: report.position.as_ref().is_some_and(|position| screen.reveals(position)),
        ..PresenterState::clone(&callbacks)
    };
    {
        let link = link.clone();
        let latest = Latest {
            shared: shared.clone(),
            open: library.open.clone(),
            report: report.clone(),
            current: current.clone(),
            presenter: presenter.clone(),
        };
        use_effect(move || link.borrow_mut().latest = Some(latest));
    }
    let effect_link = link.clone();
    use_effect_with((), move |()| {
        let listeners = (!embedded).then(|| set_up(&effect_link));
        move || drop(listeners)
    });
    {
        let link = link.clone();
        use_effect_with((report, *audience, (*screen).clone()), move |(report, audience, _)| {
            let mut link = link.borrow_mut();
            let open_lesson = report.position.as_ref().filter(|position| !position.is_closed);
            let slug = open_lesson.map(|position| position.slug.as_str());
            let timed = if report.times_talk { Some(Timers::TALK) } else { slug };
            link.update_timers(|timers, now_ms| timers.switch_to(timed, now_ms));
            if *audience != Audience::Alone {
                link.send_report();
            }
        });
    }
    use_presented(shared, is_presented);
    use_wake_lock(presenter.is_projected);
    use_clear_stage(shared, presenter.is_projected, state.scene_openings());
    use_pause_while(shared, presenter.is_blank, state.is_playing(), current);
    use_effect_with(presenter.is_blank, |&is_blank| {
        // A key would otherwise be typed unseen.
        if is_blank {
            hand_back_keys();
        }
    });
    presenter
}

/// Closes the list of scenes on a projector, because it would show the scenes to come, and closes
/// popovers whenever a scene opens.
#[hook]
fn use_clear_stage(shared: &Shared, is_projected: bool, scene_openings: u32) {
    let shared = shared.clone();
    use_effect_with(is_projected, move |&is_projected| {
        if is_projected {
            shared.dispatch(UiAction::ClosePanel(Panel::Talk));
        }
    });
    use_effect_with(scene_openings, |&openings| {
        if openings > 0 {
            focus::close_popover();
        }
    });
}

/// Returns a default state whose callbacks act on `link`.
fn callbacks(link: &Rc<RefCell<StageLink>>) -> PresenterState {
    let onclick = |method: fn(&mut StageLink)| {
        let link = link.clone();
        Callback::from(move |_| method(&mut link.borrow_mut()))
    };
    let link = link.clone();
    PresenterState {
        open: onclick(StageLink::open_window),
        project: Some(onclick(StageLink::project)),
        start_talk: onclick(|link| {
            link.update_timers(Timers::start_talk);
            link.project();
        }),
        unblank: onclick(StageLink::toggle_blank),
        show_controls: onclick(StageLink::show_controls),
        onscreen: Callback::from(move |effect| link.borrow_mut().change_screen(effect)),
        ..PresenterState::default()
    }
}

/// Pauses a running clock for as long as the screen is blank. It stays paused if the presenter has
/// moved on in the meantime, for example to another scene.
#[hook]
fn use_pause_while(
    shared: &Shared,
    is_blank: bool,
    is_playing: bool,
    current: &Callback<(), AppState>,
) {
    let paused_at = use_mut_ref(|| None);
    let (shared, current) = (shared.clone(), current.clone());
    use_effect_with((is_blank, is_playing), move |_| {
        let place = || {
            let state = current.emit(());
            Some((state.history().branch().id(), state.position()))
        };
        if is_blank && is_playing {
            shared.dispatch(ClockAction::SetPlaying(false));
            paused_at.replace(place());
        } else if !is_blank && paused_at.take() == place() {
            shared.dispatch(ClockAction::SetPlaying(true));
        }
    });
}

/// Marks the lessons as presented for as long as `is_on` holds.
#[hook]
fn use_presented(shared: &Shared, is_on: bool) {
    let shared = shared.clone();
    use_effect_with(is_on, move |&is_on| {
        let set = move |value: bool| {
            if is_on {
                shared.dispatch(LessonAction::SetPresented(value));
            }
        };
        set(true);
        move || set(false)
    });
}

/// Restores the stage and opens the channel. Returns the listeners for leaving and returning.
fn set_up(link: &Rc<RefCell<StageLink>>) -> Option<[EventListener; 2]> {
    {
        let (listener_link, watched_link) = (link.clone(), link.clone());
        let mut link = link.borrow_mut();
        let Remembered { name, timers, is_projected, audience, screen } = memory::recall();
        (link.name, link.timers) = (name, timers);
        link.set_projected(is_projected);
        link.set_audience(audience);
        link.set_screen(screen);
        if audience != Audience::Alone {
            link.presenter_timeout = Some(watch_presenter(watched_link, PRESENTER_TIMEOUT_MS));
        }
        link.channel = Channel::open(move |message| {
            if let PresenterMessage::Command(stage, command) = message {
                receive(&listener_link, stage.as_deref(), &command);
            }
        });
        // Send a report right away. If this page was just reloaded, the report lets the presenter's
        // window reconnect.
        link.send_report();
    }
    let (link, window) = (link.clone(), web_sys::window()?);
    Some([
        EventListener::new(&window, "pagehide", move |_| link.borrow().leave()),
        EventListener::new(&window, "pageshow", |_| memory::save_is_open(true)),
    ])
}

/// Executes a presenter's command. If the command is not addressed to a specific stage, we do not
/// execute it and only send a report.
fn receive(link: &Rc<RefCell<StageLink>>, stage: Option<&str>, command: &PresenterCommand) {
    let mut stage_link = link.borrow_mut();
    if stage.is_some_and(|stage| stage != stage_link.name) {
        return;
    }
    match (stage, command) {
        (None, _) => stage_link.last_sent = None,
        (_, PresenterCommand::Hello) => {
            stage_link.last_sent = None;
            let audience = stage_link.audience.after_hello();
            stage_link.set_audience(audience);
        }
        (_, PresenterCommand::Heartbeat) => {
            let audience = stage_link.audience.after_heartbeat();
            stage_link.set_audience(audience);
        }
        (_, PresenterCommand::Bye) => return stage_link.set_audience(Audience::Alone),
        (_, PresenterCommand::PauseTimer) => stage_link.update_timers(Timers::pause_or_resume),
        (_, PresenterCommand::ResetTimer) => stage_link.update_timers(Timers::reset),
        (_, command) => {
            if *command == PresenterCommand::StartTalk {
                stage_link.update_timers(Timers::start_talk);
            }
            let latest = stage_link.latest.clone();
            // Release the borrow first: dispatching can re-render synchronously, and rendering
            // borrows the link again.
            drop(stage_link);
            let Some(latest) = latest else { return };
            let is_executed = execute(&latest, command);
            if let PresenterCommand::Play(lines) = command {
                let outcome =
                    PlayOutcome { lines: lines.clone(), refusal: refusal(&latest, is_executed) };
                let link = link.borrow();
                link.send(&PresenterMessage::Played(link.name.clone(), outcome));
            }
            return;
        }
    }
    if stage.is_some() && stage_link.audience != Audience::Alone {
        stage_link.presenter_timeout = Some(watch_presenter(link.clone(), PRESENTER_TIMEOUT_MS));
    }
    stage_link.send_report();
}

/// Waits up to `remaining_ms` before treating the presenter as disconnected. Meanwhile, checks
/// periodically whether the presenter's window has been closed, because a busy browser may drop the
/// window's `Bye` message.
fn watch_presenter(link: Rc<RefCell<StageLink>>, remaining_ms: u32) -> Timeout {
    Timeout::new(POLL_MS.min(remaining_ms), move || {
        let remaining_ms = remaining_ms.saturating_sub(POLL_MS);
        let mut stage_link = link.borrow_mut();
        let is_closed =
            stage_link.window.as_ref().is_some_and(|window| window.closed() != Ok(false));
        if is_closed || remaining_ms == 0 {
            return stage_link.set_audience(Audience::Alone);
        }
        stage_link.presenter_timeout = Some(watch_presenter(link.clone(), remaining_ms));
    })
}

/// Executes a command, and returns whether it applies to what the stage shows.
fn execute(latest: &Latest, command: &PresenterCommand) -> bool {
    let Latest { shared, open, current, presenter, .. } = latest;
    if let PresenterCommand::Open(slug, page) = command {
        shared.dispatch(UiAction::Close);
        open.emit((slug.clone(), *page));
    } else if let Some(effect) = command.effect(&current.emit(()), presenter.screen()) {
        key_effect::perform(effect, shared, &presenter.onscreen);
    } else {
        return false;
    }
    true
}

/// Returns the reason why the stage has rejected the script lines that it has just received.
fn refusal(latest: &Latest, is_executed: bool) -> Option<String> {
    let (state, texts) = (latest.current.emit(()), &latest.shared.texts);
    if !is_executed {
        return Some(texts.get(key!("presenter-no-cluster")));
    }
    let notice = state.ui().notice().filter(|notice| !matches!(notice, Notice::NewBranch { .. }));
    notice.map(|notice| notice_text(texts, notice))
}

impl StageLink {
    fn new(
        audience_setter: UseStateSetter<Audience>,
        projected_setter: UseStateSetter<bool>,
        screen_setter: UseStateSetter<RoomScreen>,
    ) -> Self {
        Self {
            name: String::new(),
            channel: None,
            timers: Timers::default(),
            audience: Audience::default(),
            audience_setter,
            is_projected: false,
            projected_setter,
            screen: RoomScreen::default(),
            screen_setter,
            last_sent: None,
            presenter_timeout: None,
            window: None,
            latest: None,
        }
    }

    /// Records whether a presenter is connected. If the controls become visible, also hides the
    /// speaker notes. A blank screen stays, because the presenter's window may only be reloading.
    fn set_audience(&mut self, audience: Audience) {
        let previous = std::mem::replace(&mut self.audience, audience);
        self.audience_setter.set(audience);
        let screen = self.screen.clone();
        let hides_notes =
            !audience.hides_controls() && (audience != previous || !self.is_projected);
        self.set_screen(if hides_notes { screen.with_notes_hidden() } else { screen });
    }

    /// Sets the state of the audience's screen.
    fn set_screen(&mut self, screen: RoomScreen) {
        memory::save_screen(self.audience, &screen);
        self.screen = screen.clone();
        self.screen_setter.set(screen);
    }

    fn toggle_blank(&mut self) {
        // Only the projector view can be blank, and a presenter's window may ask from outside it.
        if !self.is_projected && !self.screen.is_blank {
            self.set_audience(self.audience.after_hello());
        }
        self.set_screen(self.screen.clone().with_blank_toggled());
    }

    /// Switches the projector view on or off.
    fn set_projected(&mut self, is_projected: bool) {
        memory::save_is_projected(is_projected);
        self.is_projected = is_projected;
        self.projected_setter.set(is_projected);
    }

    /// Switches to the projector view, in full screen if the browser allows it.
    fn project(&mut self) {
        browser::set_full_screen(true);
        self.set_projected(true);
    }

    fn show_controls(&mut self) {
        self.set_audience(self.audience.after_controls_requested());
        self.set_screen(RoomScreen::default());
        self.set_projected(false);
        browser::set_full_screen(false);
    }

    fn change_screen(&mut self, effect: ScreenEffect) {
        match effect {
            ScreenEffect::ToggleBlank => self.toggle_blank(),
            ScreenEffect::FullScreen => browser::set_full_screen(true),
            ScreenEffect::Exit => self.show_controls(),
            ScreenEffect::Reveal => {
                if let Some(position) =
                    self.latest.as_ref().and_then(|it| it.report.position.clone())
                {
                    self.set_screen(self.screen.clone().with_notes_toggled(&position));
                }
            }
        }
    }

    /// Sends a report to the presenters.
    fn send_report(&mut self) {
        let (Some(latest), Some(channel)) = (&self.latest, &self.channel) else {
            return;
        };
        let mut report = latest.report.clone();
        report.timer = self.timers.current();
        report.hides_controls = self.audience.hides_controls();
        report.is_blank = self.screen.is_blank;
        report.is_revealed = report.position.as_ref().is_some_and(|it| self.screen.reveals(it));
        if report.position.as_ref().is_some_and(|position| position.slug == FROM_A_FILE) {
            let text = custom::latest_packed();
            if self.last_sent != text {
                report.text.clone_from(&text);
                self.last_sent = text;
            }
        }
        channel.send(&PresenterMessage::Report(self.name.clone(), report.into()));
    }

    fn send(&self, message: &PresenterMessage) {
        if let Some(channel) = &self.channel {
            channel.send(message);
        }
    }

    /// Announces that the page is unloading.
    fn leave(&self) {
        self.send(&PresenterMessage::Left(self.name.clone()));
        memory::save_is_open(false);
    }

    fn update_timers(&mut self, update: impl FnOnce(&mut Timers, u64)) {
        let before = self.timers.clone();
        update(&mut self.timers, now_ms());
        if self.timers != before {
            memory::save_timers(&self.timers);
        }
    }

    fn open_window(&mut self) {
        let address = browser::presenter_address(&self.name);
        self.window = browser::open_window(&address, &format!("presenter-{}", self.name));
        if self.window.is_none()
            && let Some(latest) = &self.latest
        {
            latest.shared.dispatch(UiAction::Notify(Notice::PopupBlocked(address)));
        }
    }
}

pub(super) fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}
