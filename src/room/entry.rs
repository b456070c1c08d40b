//! The Room panel before a room is open: what a room offers, and the ways to enter one.

use app_state::UiAction;
use app_state::sync::RoomError;
use text::{Key, key};
use yew::prelude::*;

use super::badge::{Resume, results_button};
use super::confirm::ConfirmedButton;
use super::controller::RoomState;
use crate::ui::button::Button;
use crate::ui::shared::Shared;

/// Renders what the audience can do, and the options to open a room, to join one or to return to one.
pub(super) fn entry_screen(shared: &Shared, room: &RoomState) -> Html {
    let open = {
        let room = room.clone();
        Callback::from(move |()| room.open())
    };
    let join = {
        let (shared, room) = (shared.clone(), room.clone());
        Callback::from(move |_: MouseEvent| {
            shared.dispatch(UiAction::Close);
            room.ask_for_code();
        })
    };
    html! {
        <div class="lobby-start">
            <p>{ shared.text(key!("room-intro")) }</p>
            <ul class="lobby-uses">
                { card(shared, key!("room-use-follow"), key!("room-use-follow-help"), FOLLOW) }
                { card(shared, key!("room-use-vote"), key!("room-use-vote-help"), VOTE) }
                { card(shared, key!("room-use-play"), key!("room-use-play-help"), PLAY) }
            </ul>
            <Resume />
            <div class="panel-row">
                if let Some(code) = room.resumable() {
                    <ConfirmedButton name={shared.text(key!("room-open"))}
                        question={shared.texts.with(key!("room-forget-question"), &[("code", code.into())])}
                        action={shared.text(key!("room-replace-confirm"))} onconfirm={open} />
                } else {
                    <Button class="main" name={shared.text(key!("room-open"))} onclick={open.reform(drop)} />
                }
                <Button name={shared.text(key!("room-join-title"))} onclick={join} />
                { for room.stored_results().iter().map(|code| results_button(shared, room, code)) }
            </div>
            if room.error() == Some(RoomError::NoHost) { <pre>{ "raft-workshop serve --lan" }</pre> }
        </div>
    }
}

/// The picture on a phone's screen, as SVG paths and the CSS variable that fills each. The paths are
/// stroked too, which rounds their corners.
type Picture = &'static [(&'static str, &'static str)];

/// A leader, four followers and two messages in flight.
const FOLLOW: Picture = &[
    ("M24 23h12v9H24z", "--term-1"),
    ("M11 45h10v8H11zM39 45h10v8H39zM15 68h10v8H15zM35 68h10v8H35z", "--line"),
    ("M21 38h1v1h-1zM38 38h1v1h-1zM26 54h1v1h-1zM33 54h1v1h-1z", "--term-1"),
];

/// A question and three choices, of which one is correct.
const VOTE: Picture = &[
    ("M12 23h36M12 30h22", "--soft"),
    ("M12 42h36v7H12zM12 72h36v7H12z", "--line"),
    ("M12 57h36v7H12z", "--ok"),
];

/// A player's turn: the status line, a log and two replies.
const PLAY: Picture = &[
    ("M12 21h36v6H12z", "--mark"),
    ("M12 38h7v7h-7zM24 38h7v7h-7z", "--term-1"),
    ("M36 38h7v7h-7z", "--term-2"),
    ("M12 58h36", "--soft"),
    ("M12 70h14v9H12zM34 70h14v9H34z", "--line"),
];

/// Renders one use of a room, with a picture of a participant's phone.
fn card(shared: &Shared, title: Key, help: Key, picture: Picture) -> Html {
    let path = |&(path, color): &(&'static str, &str)| {
        html! { <path d={path} style={format!("color: var({color})")} /> }
    };
    html! {
        <li>
            <svg viewBox="0 0 60 100" aria-hidden="true">
                <rect x="3" y="3" width="54" height="94" rx="9" />
                <path d="M25 10h10" />
                { for picture.iter().map(path) }
            </svg>
            <h3>{ shared.text(title) }</h3>
            <p>{ shared.text(help) }</p>
        </li>
    }
}
