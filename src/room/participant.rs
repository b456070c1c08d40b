//! A participant's view of a room. It shows the presenter's cluster. If the participant has a seat,
//! it also shows the questions for that server and the messages that the participant can deliver.

use std::rc::Rc;

use app_state::AppState;
use cluster::{Cluster, Envelope};
use raft::{Config, ServerId};
use room::{RoomAction, RoomSeat};
use text::{Locale, key};
use yew::prelude::*;

use super::controller::{RoomRole, RoomState};
use super::exam::ParticipantExam;
use super::labels::{group_waiting_text, retention_notice};
use super::phone::{Identity, full_screen, lesson_seat, notice};
use super::question::SharedPage;
use crate::inspector::history::HistorySection;
use crate::stage::paint::Painter;
use crate::status::banner::assumptions_banner;
use crate::status::safety::indicators;
use crate::timeline::timeline;
use crate::ui::button::Button;
use crate::ui::device::{use_vibration, use_wake_lock};
use crate::ui::language_picker::Languages;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::view_picker::Views;

/// Properties of [`ParticipantView`].
#[derive(Clone, PartialEq, Properties)]
pub struct ParticipantViewProps {
    /// The app state.
    pub state: AppState,
    /// The painter that moves the timeline's cursor.
    pub painter: Painter,
    /// The callback that switches the language.
    pub onlanguage: Callback<Locale>,
    /// The open side panel. A direct call would add the panels to every participant's download.
    pub panel: Html,
    /// The questions for the participant's server, which are downloaded with the games.
    pub seat_panel: Html,
    /// The [`GameScreens`](super::GameScreens), which are downloaded after joining.
    pub games: Html,
}

/// Renders a full-screen phone view when one is needed, for example during a game or a poll.
/// Otherwise, renders the header, side panel and timeline that surround the mirrored cluster.
#[component]
pub fn ParticipantView(props: &ParticipantViewProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let ParticipantViewProps { state, painter, onlanguage, panel, seat_panel, games } = props;
    let role = room.role();
    use_wake_lock(role.is_some() && !room.is_over());
    let is_prompted =
        matches!(role, Some(RoomRole::Seat(_))) && state.playback().prompt().is_some();
    use_vibration(is_prompted.then(|| state.position()));
    if room.activity().is_some() && room.session().is_some_and(|session| session.is_joining()) {
        return joining_screen(&shared, room.is_disconnected());
    }
    if let Some(screen) = full_screen(&room, state, is_prompted, onlanguage, games) {
        return screen;
    }
    let cluster = state.cluster();
    let shown = Config { broken: cluster.settings().raft.broken, ..Config::default() };
    let exam = room.client().and_then(|client| client.room().exam_number());
    html! {
        <>
            <header class="header">
                <h1>{ shared.text(key!("app-title")) }</h1>
                <div class="room-place"><Identity seat={lesson_seat(&room)} /></div>
                <Views view={state.ui().scene_view()} />
                <div class="header-buttons"><Languages onchoose={onlanguage} /></div>
            </header>
            <aside class="side">
                <p class="room-notice" role="status">{ notice(&shared, &room) }</p>
                { assumptions_banner(&shared.texts, state, &shown) }
                { disabled_rules(&shared, cluster) }
                if let Some(RoomRole::Seat(seat)) = role {
                    <p class="room-turn" role="status">{ turn(&shared, &room, seat, is_prompted) }</p>
                }
                if let Some(client) = room.client().filter(|_| role == Some(RoomRole::Follower) && !room.has_active_lesson()) {
                    <p class="room-turn">{ shared.text(key!("room-watch-help")) }</p>
                    <small class="room-kept">{ retention_notice(&shared, &client) }</small>
                }
                if state.room().presenter_time().is_none() { <FollowButton /> }
                if state.ui().panel().is_some_and(app_state::Panel::is_read_only) { { panel.clone() } }
                { seat_panel.clone() }
                if let Some(RoomRole::Seat(seat)) = role {
                    <Outbox cluster={cluster.clone()} {seat} />
                }
                { free_seats(&shared, &room, cluster) }
                <SharedPage />
                if !room.has_active_lesson() || cluster.violation().is_some() { { indicators(cluster) } }
                <HistorySection branch={state.history().branch().clone()} position={state.position()}
                    past={state.past().clone()} readable={state.is_readable()} />
            </aside>
            if let Some(number) = exam {
                <ParticipantExam key={number} {number} notice={notice(&shared, &room)} />
            }
            { timeline(state, painter) }
        </>
    }
}

/// Renders the screen that replaces the page until the participant's view is ready.
fn joining_screen(shared: &Shared, is_disconnected: bool) -> Html {
    let status = if is_disconnected { key!("room-lost") } else { key!("room-joining") };
    html! { <div class="phone"><p class="phone-center" role="status">{ shared.text(status) }</p></div> }
}

/// Renders the names of the disabled rules. Without them, a violation would look like a flaw in Raft.
fn disabled_rules(shared: &Shared, cluster: &Cluster) -> Html {
    let disabled = cluster.settings().raft.broken;
    if disabled.is_empty() {
        return html! {};
    }
    let names: Vec<String> =
        disabled.iter().map(|rule| explain::rule_name(&shared.texts, rule)).collect();
    let args = [("rules", names.join("; ").into()), ("count", names.len().into())];
    html! {
        <div class="banner">
            <div class="banner-rules" role="status">
                <p>{ shared.texts.with(key!("walkthrough-without"), &args) }</p>
            </div>
        </div>
    }
}

/// Returns the text that tells a participant whose turn it is in their group during a lesson.
fn turn(shared: &Shared, room: &RoomState, seat: RoomSeat, is_prompted: bool) -> String {
    if is_prompted {
        return shared.texts.get(key!("room-answer-now"));
    }
    let waiting = room.client().and_then(|client| group_waiting_text(shared, &client, seat.group));
    waiting.unwrap_or_else(|| shared.texts.get(key!("room-waiting-for-presenter")))
}

/// Renders the group's servers that have no player. A participant can take one of them if they
/// joined late or currently share a seat.
fn free_seats(shared: &Shared, state: &RoomState, cluster: &Cluster) -> Option<Html> {
    let client = state.client()?;
    let room = client.room();
    let you = client.participant_id()?;
    let group = room.seat_of(you).map_or(room.stage, |seat| seat.group);
    let row = |server: ServerId| {
        let (state, seat) = (state.clone(), RoomSeat { group, server: server.number() as u8 });
        let onclick = Callback::from(move |_: MouseEvent| state.ask(RoomAction::Sit(seat)));
        room.can_take(you, seat).then(|| html! {
            <div key={seat.server} role="group" aria-label={server.to_string()}>
                <b>{ server.to_string() }</b><Button name={shared.text(key!("room-sit"))} {onclick} />
            </div>
        })
    };
    let rows: Vec<Html> = cluster.servers().iter().filter_map(row).collect();
    (!rows.is_empty()).then(|| {
        html! {
            <section class="room-free" aria-labelledby="room-free-title">
                <h3 id="room-free-title">{ shared.text(key!("room-free")) }</h3>
                <div>{ for rows }</div>
            </section>
        }
    })
}

/// Renders the button that resumes following the presenter.
#[component]
fn FollowButton() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let onclick = Callback::from(move |_: MouseEvent| room.go_live());
    html! {
        <div class="room-away">
            <p>{ shared.text(key!("room-away")) }</p>
            <Button class="main" name={shared.text(key!("room-live"))} {onclick} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct OutboxProps {
    cluster: Rc<Cluster>,
    seat: RoomSeat,
}

/// Renders the undelivered messages from the participant's server. The participant delivers them by
/// hand, as in the pen-and-paper role-play.
#[component]
fn Outbox(props: &OutboxProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let seat = props.seat;
    let server = ServerId::new(seat.server.into());
    let is_from_seat = |envelope: &&Rc<Envelope>| Some(envelope.from) == server;
    let envelopes: Vec<_> =
        props.cluster.network().envelopes().iter().filter(is_from_seat).collect();
    if props.cluster.mode() != cluster::Mode::Hold || envelopes.is_empty() {
        return html! {};
    }
    let is_requested = |id: u64| {
        let client = room.client();
        let group = client.as_ref().and_then(|it| it.room().groups.get(usize::from(seat.group)));
        group.is_some_and(|group| {
            group.requests.iter().any(|it| it.action == RoomAction::Deliver { message: id })
        })
    };
    let row = |envelope: &Rc<Envelope>| {
        let (room, id) = (room.clone(), envelope.id.0);
        let onclick =
            Callback::from(move |_: MouseEvent| room.ask(RoomAction::Deliver { message: id }));
        let name = format!("{} → {}", envelope.message.kind().name(), envelope.to);
        let label = shared.texts.with(key!("room-deliver"), &[("message", name.clone().into())]);
        let reason = is_requested(id).then(|| shared.text(key!("room-delivery-requested")));
        html! { <li key={id}><Button class="main" name={label} {reason} {onclick} /></li> }
    };
    html! {
        <section class="room-messages" aria-labelledby="room-messages-title">
            <h3 id="room-messages-title">{ shared.text(key!("room-messages")) }</h3>
            <ul>{ for envelopes.into_iter().map(row) }</ul>
        </section>
    }
}
