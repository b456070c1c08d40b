//! The presenter's panel for managing a room. It shows the room's code in large type, the role-play
//! games and the participants. It also shows each participant's *seat*, which is the server that
//! they play in lessons.

use std::collections::BTreeMap;
use std::rc::Rc;

use app_state::sync::{Activity, RoomError, Session};
use app_state::{Forward, RoomStep, UiAction};
use cluster::Cluster;
use layout::qr::Code;
use raft::{ServerId, ServerSet};
use role_play::results::{Tally, ranking};
use room::limits::MAX_GROUPS;
use room::{
    Answering, Client, Participant, ParticipantId, Room, RoomAction, RoomSeat, SharedSeatRule,
};
use text::key;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::badge::Resume;
use super::confirm::Confirm;
use super::controller::{RoomRole, RoomState};
use super::devices::Devices;
use super::discussion::discussion;
use super::game_labels::title;
use super::games::Games;
use super::groups::Groups;
use super::labels::{error_text, name_by_id, rejection_text, retention_notice};
use super::results::Results;
use crate::lesson::ForwardButton;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::link_address;
use crate::ui::qr::qr_code;
use crate::ui::shared::{Shared, use_shared};

/// The selectable time limits for an answer, in seconds. 0 means no limit.
const LIMITS_S: [u16; 4] = [0, 30, 60, 120];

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
    Room,
    /// The prompt to confirm ending the room. If the room has already ended, the prompt is to
    /// confirm discarding its results.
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
    let (heading, content) = match (room.client().filter(|_| is_open), room.activity()) {
        (None, _) => (shared.text(key!("room-title")), no_room(&shared, &room)),
        (_, activity) if activity == Some(Activity::Summary) || *screen == Screen::Results => {
            (shared.text(key!("room-results")), results(&shared, &room, &screen))
        }
        (_, Some(Activity::Discussion(nth))) => {
            let round = room.play().rounds()[nth].clone();
            let game = [("game", title(&shared, round.game).into())];
            (
                shared.texts.with(key!("room-discussion"), &game).into(),
                discussion(&shared, &room, &round),
            )
        }
        (Some(client), _) => {
            let content = open_room(&shared, &room, &client, &props.cluster, &screen);
            (shared.text(key!("room-title-open")), content)
        }
    };
    let has_step = matches!(props.forward, Some(Forward::Room(step)) if step != RoomStep::Confirm);
    // Closing the panel would leave the phones on a discussion that the projector no longer shows.
    let onclose = match room.activity() {
        Some(Activity::Discussion(_) | Activity::Summary)
            if room.is_presented() && !room.is_disconnected() =>
        {
            room.step(RoomStep::Stage)
        }
        _ => shared.callback(UiAction::Close),
    };
    html! {
        <section class="lobby" aria-labelledby="lobby-title">
            <div class="panel-top">
                <h2 id="lobby-title">{ heading }</h2>
                if has_step { <ForwardButton forward={props.forward.clone()} /> }
                <Button name={shared.text(if is_open { key!("room-back-to-stage") } else { key!("button-close") })}
                    icon={Icon::Cross} onclick={onclose} />
            </div>
            { content }
            <p class="mistake" role="status">
                { room.rejection().map(|reason| shared.texts.get(rejection_text(reason)))
                    .or_else(|| room.error().map(|it| shared.texts.get(error_text(it)))) }
            </p>
        </section>
    }
}

/// Renders the results and a button. The button goes back to the room's controls if the presenter
/// came from there. In the summary it ends the room, and after that it leaves the room.
fn results(shared: &Shared, room: &RoomState, screen: &UseStateHandle<Screen>) -> Html {
    let (name, next) = match room.activity() {
        _ if room.is_over() => (key!("room-results-close"), Screen::Confirming),
        Some(Activity::Summary) => (key!("room-end"), Screen::Confirming),
        _ => (key!("room-results-back"), Screen::Room),
    };
    let setter = screen.setter();
    html! {
        <Results>
            if **screen == Screen::Confirming {
                { end_confirmation(shared, room, screen) }
            } else {
                <Button name={shared.text(name)} onclick={move |_| setter.set(next)} />
            }
        </Results>
    }
}

/// Renders the question whether to end the room or, once it has ended, to discard its results.
fn end_confirmation(shared: &Shared, room: &RoomState, screen: &UseStateHandle<Screen>) -> Html {
    let (question, action) = match room.is_over() {
        true => (key!("room-results-close"), key!("room-leave")),
        false => (key!("room-end-question"), key!("room-end-confirm")),
    };
    let (room, screen) = (room.clone(), screen.setter());
    let onanswer = Callback::from(move |is_confirmed| {
        screen.set(Screen::Room);
        match is_confirmed {
            true if room.is_over() => room.leave(),
            true => room.ask(RoomAction::End),
            false => {}
        }
    });
    html! { <Confirm question={shared.text(question)} action={shared.text(action)} {onanswer} /> }
}

/// Renders the options to open a room or join one.
fn no_room(shared: &Shared, room: &RoomState) -> Html {
    let open = {
        let room = room.clone();
        Callback::from(move |_: MouseEvent| room.open())
    };
    let has_no_host = room.error() == Some(RoomError::NoHost);
    html! {
        <>
            <p>{ shared.text(key!("room-intro")) }</p>
            <Resume />
            <div class="panel-row">
                <Button class="main" name={shared.text(key!("room-open"))} onclick={open} />
            </div>
            <CodeField />
            if has_no_host { <pre>{ "raft-workshop serve --lan" }</pre> }
        </>
    }
}

/// Renders the form for joining someone else's room by its code.
#[component]
fn CodeField() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let field = use_node_ref();
    let onsubmit = {
        let field = field.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let code = field.cast::<HtmlInputElement>().map(|field| field.value());
            if let Some(code) = code.filter(|code| !code.trim().is_empty()) {
                room.join(&code, "");
            }
        })
    };
    html! {
        <form class="panel-row" {onsubmit}>
            <label>{ shared.text(key!("room-code")) }{ " " }
                <input ref={field} class="room-code-field" autocomplete="off" spellcheck="false" maxlength="12" />
            </label>
            <button type="submit" class="button">{ shared.text(key!("room-join")) }</button>
        </form>
    }
}

/// Renders an open room's lobby. The invitation to join is on one side, and the games, the
/// participants and the room's controls are on the other.
fn open_room(
    shared: &Shared,
    state: &RoomState,
    client: &Client,
    cluster: &Rc<Cluster>,
    screen: &UseStateHandle<Screen>,
) -> Html {
    let (room, play) = (client.room(), state.play());
    let scores = !room.answering.hides_scores;
    let standings = if scores { ranking(room, &play) } else { Vec::new() };
    let tallies: BTreeMap<_, _> = standings.iter().map(|it| (it.player, it.tally)).collect();
    let people = room
        .participants
        .iter()
        .map(|(id, it)| person(shared, state, client, (*id, it), tallies.get(id)));
    let has_seats = room.participants.values().any(|it| it.seat.is_some());
    let is_playing = play.current().is_some();
    let unseat = RoomAction::Seat(room.participants.keys().map(|id| (*id, None)).collect());
    let count = [("count", room.participants.len().into())];
    html! {
        <div class={classes!("lobby-open", (has_seats || is_playing).then_some("has-lots"))}>
            <Invitation code={client.code().to_owned()} address={client.address().to_owned()} />
            <div class="lobby-people">
                <Games />
                <h3>{ shared.texts.with(key!("room-people"), &count) }</h3>
                <ul class="room-people">{ for people }</ul>
                if !is_playing {
                    <h3>{ shared.text(key!("room-lessons")) }</h3>
                    if has_seats { <Groups cluster={cluster.clone()} {scores} /> }
                    <div class="panel-row">
                        { assign_seats_button(shared, state, room, cluster.servers()) }
                        if has_seats {
                            <Button name={shared.text(key!("room-unseat"))} onclick={state.submit(unseat)} />
                        }
                        { answer_settings(shared, state, room) }
                    </div>
                }
                { room_controls(shared, state, room, screen) }
                <small>{ retention_notice(shared, client) }</small>
            </div>
        </div>
    }
}

/// Renders the room-wide settings, a button that shows the results, and a button that ends the
/// room.
fn room_controls(
    shared: &Shared,
    state: &RoomState,
    room: &Room,
    screen: &UseStateHandle<Screen>,
) -> Html {
    let current = &room.answering;
    let changed = |answering: Answering| state.submit(RoomAction::Answering(answering));
    let show = |next: Screen| {
        let screen = screen.setter();
        Callback::from(move |_: MouseEvent| screen.set(next))
    };
    let has_offline = state
        .client()
        .is_some_and(|it| room.participants.keys().any(|id| !it.connected().contains(id)));
    let remove_offline = {
        let state = state.clone();
        Callback::from(move |_: MouseEvent| state.change(Session::remove_offline))
    };
    html! {
        <div class="lobby-controls">
            <div class="panel-row">
                <Button name={shared.text(key!("room-happens"))} pressed={current.happens}
                    onclick={changed(Answering { happens: !current.happens, ..current.clone() })} />
                <Button name={shared.text(key!("room-scores"))} pressed={!current.hides_scores}
                    onclick={changed(Answering { hides_scores: !current.hides_scores, ..current.clone() })} />
                <Button name={shared.text(key!("room-lock"))} pressed={room.locked}
                    onclick={state.submit(RoomAction::Lock(!room.locked))} />
                if room.locked && has_offline {
                    <Button name={shared.text(key!("room-remove-offline"))} onclick={remove_offline} />
                }
                <Button name={shared.text(key!("room-results"))} onclick={show(Screen::Results)} />
                <Button class="danger" name={shared.text(key!("room-end"))} onclick={show(Screen::Confirming)} />
            </div>
            <Devices />
            if **screen == Screen::Confirming { { end_confirmation(shared, state, screen) } }
        </div>
    }
}

/// Renders the settings for answering a lesson's prompts.
fn answer_settings(shared: &Shared, state: &RoomState, room: &Room) -> Html {
    let current = &room.answering;
    let uses_majority = current.together == SharedSeatRule::Majority;
    let together = if uses_majority { SharedSeatRule::First } else { SharedSeatRule::Majority };
    let next_option =
        LIMITS_S.iter().position(|limit| *limit == current.limit_s).map_or(0, |nth| nth + 1);
    let limit_s = LIMITS_S[next_option % LIMITS_S.len()];
    let limit = match current.limit_s {
        0 => shared.texts.get(key!("room-no-limit")),
        limit => shared.texts.with(key!("room-limit"), &[("seconds", u64::from(limit).into())]),
    };
    let changed = |answering: Answering| state.submit(RoomAction::Answering(answering));
    html! {
        <div class="panel-row" role="group" aria-label={shared.text(key!("room-rules"))}>
            <Button name={shared.text(key!("room-most"))} pressed={uses_majority}
                onclick={changed(Answering { together, ..current.clone() })} />
            <Button name={limit} onclick={changed(Answering { limit_s, ..current.clone() })} />
        </div>
    }
}

/// Renders the button that assigns seats at random. We choose the number of groups that comes
/// closest to one person per server.
fn assign_seats_button(
    shared: &Shared,
    state: &RoomState,
    room: &Room,
    servers: ServerSet,
) -> Html {
    let people: Vec<ParticipantId> = room.participants.keys().copied().collect();
    let servers_each = servers.len().max(1);
    let groups = ((people.len() + servers_each / 2) / servers_each).clamp(1, MAX_GROUPS);
    let no_participants = people.is_empty().then(|| shared.text(key!("room-nobody")));
    let state = state.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        state.ask(RoomAction::Seat(random_seats(&people, servers, groups)));
    });
    html! { <Button name={shared.text(key!("room-lots"))} reason={no_participants} {onclick} /> }
}

/// Renders a participant with their seat and score.
fn person(
    shared: &Shared,
    state: &RoomState,
    client: &Client,
    (id, it): (ParticipantId, &Participant),
    tally: Option<&Tally>,
) -> Html {
    let is_connected = client.connected().contains(&id);
    let name = name_by_id(shared, client.room(), id);
    let remove = shared.texts.with(key!("room-remove"), &[("name", name.clone().into())]);
    let state = state.clone();
    let onclick = Callback::from(move |_: MouseEvent| state.ask(RoomAction::Remove(id)));
    html! {
        <li key={id.0} class={(!is_connected).then_some("away")}>
            if let Some(seat) = it.seat { <b>{ format!("S{}", seat.server) }</b> }
            <bdi>{ name }</bdi>
            if !is_connected { <small>{ shared.text(key!("room-offline")) }</small> }
            if let Some(tally) = tally { <small>{ format!("{}/{}", tally.right, tally.answered) }</small> }
            if it.has_differed { <small>{ shared.text(key!("room-has-differed")) }</small> }
            <Button name={remove} icon={Icon::Cross} compact=true {onclick} />
        </li>
    }
}

/// Assigns everyone a random seat, filling the groups evenly. If there are more people than seats,
/// some of them share a server.
fn random_seats(
    people: &[ParticipantId],
    servers: ServerSet,
    groups: usize,
) -> Vec<(ParticipantId, Option<RoomSeat>)> {
    let mut people: Vec<_> = people.iter().map(|id| (js_sys::Math::random(), *id)).collect();
    people.sort_by(|(one, _), (other, _)| one.total_cmp(other));
    let seats_for = |server: ServerId| {
        (0..groups).map(move |group| RoomSeat { table: group as u8, server: server.number() as u8 })
    };
    let seats = servers.iter().flat_map(seats_for).cycle();
    people.into_iter().zip(seats).map(|((_, id), seat)| (id, Some(seat))).collect()
}

#[derive(Clone, PartialEq, Properties)]
struct InvitationProps {
    code: String,
    /// The host's public URL. If it is empty, the link uses the URL that this page was loaded from.
    address: String,
}

/// Renders the QR code and the room's code. Participants can use either one to join.
#[component]
fn Invitation(props: &InvitationProps) -> Html {
    let shared = use_shared();
    let page_address = use_state_eq(String::new);
    {
        let page_address = page_address.setter();
        use_effect_with((), move |()| page_address.set(browser::address()));
    }
    let address = if props.address.is_empty() { &*page_address } else { &props.address };
    let link = format!("{address}?room={}", props.code);
    let code = use_memo(link.clone(), |link| Code::new(link));
    html! {
        <div class="lobby-invitation">
            if let Some(code) = code.as_ref() {
                { qr_code(code, shared.text(key!("room-qr"))) }
            }
            <p class="lobby-code">{ &props.code }</p>
            <p class="lobby-address">{ address.trim_start_matches("http://").trim_end_matches('/') }</p>
            { link_address::warning(&shared, address) }
        </div>
    }
}
