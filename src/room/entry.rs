//! The Room panel before a room is open: what a room offers, and the ways to enter one.

use app_state::UiAction;
use app_state::sync::RoomError;
use text::{Key, key};
use yew::prelude::*;

use super::controller::RoomState;
use super::saved::saved_rooms;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`EntryScreen`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct EntryScreenProps {
    /// The reason why the last attempt has failed.
    pub(super) children: Html,
}

/// Renders the options to open or join a room. With them come the saved rooms or, if there are none, what the
/// audience can do.
#[component]
pub(super) fn EntryScreen(props: &EntryScreenProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    {
        let room = room.clone();
        use_effect_with((), move |()| room.list_presented());
    }
    let on_room = |change: fn(&RoomState)| {
        let room = room.clone();
        Callback::from(move |_: MouseEvent| change(&room))
    };
    let is_first = room.presented().is_empty();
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
            if is_first {
                <ul class="lobby-uses">
                    { card(&shared, key!("room-use-follow"), key!("room-use-follow-help"), FOLLOW) }
                    { card(&shared, key!("room-use-vote"), key!("room-use-vote-help"), VOTE) }
                    { card(&shared, key!("room-use-play"), key!("room-use-play-help"), PLAY) }
                </ul>
            }
            <div class="panel-row">
                <Button class={classes!(room.code().is_none().then_some("main"))} name={shared.text(key!("room-open"))} onclick={on_room(RoomState::open)} />
                if room.code().is_some() {
                    <Button name={shared.text(key!("room-leave"))} onclick={on_room(RoomState::close)} />
                } else {
                    <Button name={shared.text(key!("room-join-title"))} onclick={join} />
                }
            </div>
            if room.error() == Some(RoomError::NoHost) { <pre>{ "raft-workshop serve --lan" }</pre> }
            { props.children.clone() }
            if !is_first { { saved_rooms(&shared, &room) } }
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
