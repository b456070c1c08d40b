//! The presenter's Room panel. It shows the current game, discussion or results, and otherwise the
//! invitation and the room's settings.

use std::rc::Rc;

use app_state::sync::{Activity, Session};
use app_state::{Forward, RoomStep, UiAction};
use cluster::Cluster;
use room::Client;
use text::{Key, key};
use yew::prelude::*;

use super::badge::resume_button;
use super::confirm::Confirm;
use super::controller::{RoomRole, RoomState};
use super::devices::Devices;
use super::discussion::discussion;
use super::entry::EntryScreen;
use super::game_labels::title;
use super::games::{GameBoard, game_controls, leave_confirmation};
use super::invitation::Invitation;
use super::labels::{error_text, rejection_text, retention_notice};
use super::results::{Results, export_button};
use super::settings;
use crate::lesson::ForwardButton;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::repository::with_program_link;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Lobby`].
#[derive(Clone, PartialEq, Properties)]
pub struct LobbyProps {
    /// The cluster that the presenter is currently showing.
    pub cluster: Rc<Cluster>,
    /// The effect of the forward key.
    pub forward: Option<Forward>,
}

/// The part of an open room's lobby that is shown, unless the activity has a screen of its own.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Screen {
    /// The groups during a game, and otherwise the settings.
    Room,
    /// The settings during a game.
    Settings,
    /// The prompt to confirm ending the room. If the room is gone, the prompt is to confirm
    /// leaving results that are not saved.
    Confirming,
    Results,
}

/// Renders the lobby on top of the cluster view.
#[component]
pub fn Lobby(props: &LobbyProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let screen = use_state_eq(|| Screen::Room);
    let is_open = room.role() == Some(RoomRole::Presenter);
    // The room's controls are needed again as soon as another activity starts.
    {
        let screen = screen.setter();
        use_effect_with(room.activity().filter(|it| it.panel().is_some()), move |_| {
            screen.set(Screen::Room)
        });
    }
    let error = error(&room);
    let status = html! {
        <p class="mistake" role="status">{ error.map(|key| with_program_link(&shared.text(key))) }</p>
    };
    // A tab that cannot get the room from the host shows the saved rooms, which have its results.
    let is_joining = room.session().is_some_and(|session| session.is_joining());
    let is_out_of_reach = room.is_missing() || (is_joining && room.is_disconnected());
    let client =
        room.client().filter(|_| is_open && (!is_out_of_reach || room.has_unsaved_results()));
    let shows_results =
        room.activity() == Some(Activity::Summary) || *screen == Screen::Results || is_out_of_reach;
    let is_in_room = client.is_some();
    let (heading, content) = match (client, room.activity()) {
        (None, _) => (
            shared.text(key!("room-title")),
            html! { <EntryScreen>{ status.clone() }</EntryScreen> },
        ),
        _ if shows_results => (shared.text(key!("room-results")), results(&shared, &room, &screen)),
        (_, Some(Activity::Discussion(nth))) => {
            let round = room.play().rounds()[nth].clone();
            let game = [("game", title(&shared, round.game).into())];
            (
                shared.texts.with(key!("room-discussion"), &game).into(),
                discussion(&shared, &room, &round),
            )
        }
        (_, Some(Activity::Game(nth))) if *screen == Screen::Room => (
            title(&shared, room.play().rounds()[nth].game).into(),
            html! { <GameBoard key={nth} /> },
        ),
        (Some(client), _) => {
            let content = open_room(&shared, &room, &client, &props.cluster, &screen);
            (shared.text(key!("room-title-open")), content)
        }
    };
    let has_step = matches!(props.forward, Some(Forward::Room(step)) if step != RoomStep::Confirm);
    html! {
        <section class={classes!("lobby", "scrolls", error.is_some().then_some("has-error"))} aria-labelledby="lobby-title">
            <div class="panel-top">
                <h2 id="lobby-title">{ heading }</h2>
                if let Some(round) = room.play().current().filter(|_| room.is_presented() && !is_out_of_reach) {
                    { game_controls(&shared, &room, round) }
                    <Button name={shared.text(key!("room-settings"))} pressed={*screen != Screen::Room}
                        onclick={show(&screen, if *screen == Screen::Room { Screen::Settings } else { Screen::Room })} />
                }
                if has_step { <ForwardButton forward={props.forward.clone()} /> }
                <Button name={shared.text(if is_open { key!("room-back-to-stage") } else { key!("button-close") })}
                    icon={Icon::Cross} onclick={on_close(&shared, &room)} />
            </div>
            { leave_confirmation(&shared, &room) }
            if room.has_unsaved_results() {
                <div class="panel-row">
                    <p class="mistake" role="alert">{ shared.text(key!("room-results-unsaved")) }</p>
                    if !shows_results { { export_button(&room) } }
                </div>
            }
            { content }
            if is_in_room { { status } }
        </section>
    }
}

/// Returns the handler of the button that closes the panel.
fn on_close(shared: &Shared, room: &RoomState) -> Callback<MouseEvent> {
    // Closing the panel would leave the phones on a discussion that the projector no longer shows.
    match room.activity() {
        Some(Activity::Discussion(_) | Activity::Summary)
            if room.is_presented() && !room.is_disconnected() =>
        {
            room.step(RoomStep::Stage)
        }
        _ => shared.callback(UiAction::Close),
    }
}

/// Returns the text of the panel's status line.
fn error(room: &RoomState) -> Option<Key> {
    if room.is_missing() {
        Some(key!("room-missing"))
    } else if room.is_disconnected() && room.session().is_some_and(|session| session.is_ending()) {
        Some(key!("room-end-pending"))
    } else {
        room.rejection().map(rejection_text).or_else(|| room.error().map(error_text))
    }
}

/// Renders the results and a button. The button goes back to the room's controls if the presenter
/// came from there. In the summary it ends the room, and after that it leads to the saved rooms.
fn results(shared: &Shared, room: &RoomState, screen: &UseStateHandle<Screen>) -> Html {
    let (name, onclick) = match room.activity() {
        _ if is_gone(room) && room.has_unsaved_results() => {
            (key!("room-results-close"), show(screen, Screen::Confirming))
        }
        _ if is_gone(room) => {
            let room = room.clone();
            (key!("room-saved"), Callback::from(move |_| room.close()))
        }
        Some(Activity::Summary) => (key!("room-end"), show(screen, Screen::Confirming)),
        _ => (key!("room-results-back"), show(screen, Screen::Room)),
    };
    let has_key = |code: &String| {
        room.presented().iter().any(|saved| saved.code == *code && saved.presenter().is_some())
    };
    html! {
        <Results>
            if let Some(code) = room.code().filter(|code| room.is_over() && has_key(code)) {
                { resume_button(shared, room, &code) }
            }
            if **screen == Screen::Confirming {
                { end_confirmation(shared, room, screen) }
            } else {
                <Button name={shared.text(name)} {onclick} />
            }
        </Results>
    }
}

fn is_gone(room: &RoomState) -> bool {
    room.is_over() || room.is_missing()
}

/// Renders the question whether to end the room or, once it is gone, to discard its results.
fn end_confirmation(shared: &Shared, room: &RoomState, screen: &UseStateHandle<Screen>) -> Html {
    let connected = room.client().filter(|client| client.is_connected());
    let (question, action) = match connected.map(|client| client.offline().count()) {
        _ if is_gone(room) => (shared.texts.get(key!("room-discard-question")), key!("room-leave")),
        Some(offline) => (
            shared.texts.with(key!("room-end-question"), &[("count", offline.into())]),
            key!("room-end-confirm"),
        ),
        None => (shared.texts.get(key!("room-end-question-offline")), key!("room-end-confirm")),
    };
    let (room, screen) = (room.clone(), screen.setter());
    let onanswer = Callback::from(move |is_confirmed| {
        screen.set(Screen::Room);
        match is_confirmed {
            true if is_gone(&room) => room.close(),
            true => room.change(Session::end_room),
            false => {}
        }
    });
    html! { <Confirm {question} action={shared.text(action)} {onanswer} /> }
}

fn show(screen: &UseStateHandle<Screen>, next: Screen) -> Callback<MouseEvent> {
    let screen = screen.setter();
    Callback::from(move |_| screen.set(next))
}

/// Renders an open room's lobby: the invitation on one side, and the settings on the other.
fn open_room(
    shared: &Shared,
    state: &RoomState,
    client: &Client,
    cluster: &Rc<Cluster>,
    screen: &UseStateHandle<Screen>,
) -> Html {
    html! {
        <div class="lobby-open">
            <Invitation />
            <div class="lobby-settings scrolls">
                { settings::participants(shared, state, client) }
                { settings::games(shared, state, client.room()) }
                if state.play().current().is_none() { { settings::seats(shared, state, client.room(), cluster) } }
                <section>
                    <div class="panel-row">
                        <Button name={shared.text(key!("room-results"))} onclick={show(screen, Screen::Results)} />
                        <Button class="danger" name={shared.text(key!("room-end"))} onclick={show(screen, Screen::Confirming)} />
                        <Devices />
                    </div>
                    if **screen == Screen::Confirming { { end_confirmation(shared, state, screen) } }
                    <p class="panel-reason">{ retention_notice(shared, client) }</p>
                </section>
            </div>
        </div>
    }
}
