//! A small badge on the presenter's screen. It shows the room's code, so that latecomers can join,
//! and lists the players who have yet to answer.

use app_state::sync::Activity;
use app_state::{AppState, Panel, UiAction};
use room::Client;
use text::key;
use yew::prelude::*;

use super::controller::{RoomRole, RoomState};
use super::game_labels::{group_status, title};
use super::labels::{group_name, group_waiting_text};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// The maximum number of groups that the badge reports on.
const MAX_LINES: usize = 2;

/// Properties of [`RoomBadge`].
#[derive(Clone, PartialEq, Properties)]
pub struct RoomBadgeProps {
    /// The app state.
    pub state: AppState,
}

/// Renders the badge if this browser tab is presenting a room. Otherwise, if the user has closed a
/// tab that was presenting a room, renders an offer to resume that room.
#[component]
pub fn RoomBadge(props: &RoomBadgeProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    if props.state.ui().panel() == Some(Panel::Room) || room.is_guest() {
        return html! {};
    }
    let Some(client) = room.client().filter(|_| room.role() == Some(RoomRole::Presenter)) else {
        return html! { if room.resumable().is_some() { <div class="room-badge"><Resume /></div> } };
    };
    let name = match room.is_over() {
        true => shared.texts.get(key!("room-results")),
        false => shared.texts.with(key!("room-badge"), &[("code", client.code().into())]),
    };
    html! {
        <div class="room-badge">
            <Button {name} onclick={shared.callback(UiAction::Open(Panel::Room))} />
            if !room.is_over() {
                { for lines(&shared, &room, &client).into_iter().map(|line| html! { <p>{ line }</p> }) }
            }
        </div>
    }
}

/// Returns the badge's status lines. If the presenter is watching a group's role-play game, they
/// describe that group. Otherwise they name the activity if the stage does not show it, or the
/// groups that are waiting for an answer in a lesson. If any participants are disconnected, an extra line says how many.
fn lines(shared: &Shared, room: &RoomState, client: &Client) -> Vec<String> {
    let line = |nth: usize, status: String| format!("{} · {status}", group_name(shared, nth));
    let mut lines: Vec<String> = match room.watched() {
        Some((round, nth)) => {
            vec![line(nth, group_status(shared, client, &round, &round.groups[nth]))]
        }
        None => (0..client.room().tables.len())
            .filter_map(|nth| Some(line(nth, group_waiting_text(shared, client, nth as u8)?)))
            .take(MAX_LINES)
            .collect(),
    };
    let play = room.play();
    let on_phones = match (room.activity(), play.rounds().last()) {
        (Some(Activity::Game(_)), Some(round)) => Some(title(shared, round.game)),
        (Some(Activity::Discussion(_)), Some(round)) => {
            let game = [("game", title(shared, round.game).into())];
            Some(shared.texts.with(key!("room-discussion"), &game))
        }
        (Some(Activity::Summary), _) => Some(shared.texts.get(key!("room-results"))),
        _ => None,
    };
    if let Some(activity) = on_phones.filter(|_| room.watched().is_none()) {
        lines = vec![shared.texts.with(key!("room-on-phones"), &[("activity", activity.into())])];
    }
    let offline =
        client.room().participants.keys().filter(|id| !client.connected().contains(id)).count();
    if offline > 0 {
        lines.push(shared.texts.with(key!("room-offline-count"), &[("count", offline.into())]));
    }
    lines
}

/// Renders an offer to resume a room, if the user has closed the browser tab that was presenting
/// it.
#[component]
pub(super) fn Resume() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let Some(code) = room.resumable() else {
        return html! {};
    };
    let onresume = {
        let (shared, room) = (shared.clone(), room.clone());
        Callback::from(move |_: MouseEvent| {
            shared.dispatch(UiAction::Close);
            room.resume();
        })
    };
    let onforget = Callback::from(move |_: MouseEvent| room.forget_resumable());
    html! {
        <div class="panel-row">
            <Button class="main" name={shared.texts.with(key!("room-resume"), &[("code", code.into())])}
                onclick={onresume} />
            <Button name={shared.text(key!("room-resume-dismiss"))} icon={Icon::Cross} compact=true
                onclick={onforget} />
        </div>
    }
}
