//! A small badge on the presenter's screen. It shows the room's code, so that latecomers can join,
//! and lists the players who have yet to answer.

use app_state::sync::Activity;
use app_state::{AppState, Forward, Panel, UiAction};
use room::Client;
use saved_work::rooms;
use text::key;
use yew::prelude::*;

use super::controller::{RoomRole, RoomState};
use super::game_labels::{group_status, groups_done, title};
use super::labels::{group_name, group_waiting_text};
use super::question::poll_status;
use crate::lesson::ForwardButton;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::storage::Area;

/// The maximum number of groups that the badge reports on.
const MAX_LINES: usize = 2;

/// Properties of [`RoomBadge`].
#[derive(Clone, PartialEq, Properties)]
pub struct RoomBadgeProps {
    /// The app state.
    pub state: AppState,
}

/// Renders the badge if this browser tab is presenting a room. Otherwise, if the browser's latest
/// room has not ended, renders an offer to resume it.
#[component]
pub fn RoomBadge(props: &RoomBadgeProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    if props.state.ui().panel() == Some(Panel::Room) || room.is_guest() {
        return html! {};
    }
    let Some(client) = room.client().filter(|_| room.role() == Some(RoomRole::Presenter)) else {
        return offer(&shared, &room).unwrap_or_default();
    };
    let name = match room.is_over() {
        true => shared.texts.get(key!("room-results")),
        false => shared.texts.with(key!("room-badge"), &[("code", client.code().into())]),
    };
    let is_replay = room.watched().is_some() && !props.state.lessons().is_open();
    let after_replay =
        props.state.forward().filter(|it| is_replay && matches!(it, Forward::Room(_)));
    html! {
        <div class="room-badge">
            <Button {name} onclick={shared.callback(UiAction::Open(Panel::Room))} />
            if let Some(forward) = after_replay { <ForwardButton {forward} /> }
            if let Some(alert) = room.alert() { <p role="alert">{ shared.text(alert) }</p> }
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
        None => (0..client.room().groups.len())
            .filter_map(|nth| Some(line(nth, group_waiting_text(shared, client, nth as u8)?)))
            .take(MAX_LINES)
            .collect(),
    };
    if let Some(activity) = activity_name(shared, room).filter(|_| room.watched().is_none()) {
        lines = vec![shared.texts.with(key!("room-on-phones"), &[("activity", activity.into())])];
    }
    let offline = client.offline().count();
    if offline > 0 && client.is_connected() {
        lines.push(shared.texts.with(key!("room-offline-count"), &[("count", offline.into())]));
    }
    lines
}

/// Returns the name of the activity, unless it takes place on the stage.
fn activity_name(shared: &Shared, room: &RoomState) -> Option<String> {
    let play = room.play();
    match (room.activity(), play.rounds().last()) {
        (Some(Activity::Game(_)), Some(round)) => Some(title(shared, round.game)),
        (Some(Activity::Discussion(_)), Some(round)) => {
            let game = [("game", title(shared, round.game).into())];
            Some(shared.texts.with(key!("room-discussion"), &game))
        }
        (Some(Activity::Summary), _) => Some(shared.texts.get(key!("room-results"))),
        (Some(Activity::Exam(_)), _) => Some(shared.texts.get(key!("room-exam"))),
        _ => None,
    }
}

/// Describes the room in one line for the presenter's window, or returns `None` if this tab presents
/// no room.
pub fn room_status(shared: &Shared, room: &RoomState) -> Option<String> {
    let session =
        room.session().filter(|it| it.client().is_presenter() && it.client().is_member())?;
    let (texts, client) = (&shared.texts, session.client());
    let progress = match session.play().current().filter(|_| !room.is_over()) {
        Some(round) if session.is_confirming() => {
            texts.with(key!("game-unfinished"), &[("count", round.unfinished().count().into())])
        }
        Some(round) => groups_done(shared, round),
        None if client.room().poll.is_some() => poll_status(shared, client.room()),
        None => {
            texts.with(key!("room-people"), &[("count", client.room().participants.len().into())])
        }
    };
    let code = texts.with(key!("room-badge"), &[("code", client.code().into())]);
    let warning = room.warning().or(room.alert()).map(|key| texts.get(key));
    let parts = [Some(code), activity_name(shared, room), Some(progress), warning];
    Some(parts.into_iter().flatten().collect::<Vec<_>>().join(" · "))
}

fn offer(shared: &Shared, room: &RoomState) -> Option<Html> {
    let presented = room.presented();
    let latest =
        presented.first().filter(|saved| !saved.is_dismissed && saved.presenter().is_some())?;
    let dismiss = {
        let (room, code) = (room.clone(), latest.code.clone());
        Callback::from(move |_: MouseEvent| {
            rooms::dismiss(&Area::Shared, &code);
            room.list_presented();
        })
    };
    Some(html! {
        <div class="room-badge">
            { resume_button(shared, room, &latest.code) }
            <Button name={shared.text(key!("room-resume-dismiss"))} icon={Icon::Cross} compact=true onclick={dismiss} />
        </div>
    })
}

/// Renders the button that resumes a saved room.
pub(super) fn resume_button(shared: &Shared, room: &RoomState, code: &str) -> Html {
    let name = shared.texts.with(key!("room-resume"), &[("code", code.into())]);
    let (shared, room, code) = (shared.clone(), room.clone(), code.to_owned());
    let onclick = Callback::from(move |_: MouseEvent| {
        shared.dispatch(UiAction::Close);
        room.resume(&code);
    });
    html! { <Button class="main" {name} {onclick} /> }
}
