//! The layout that all of a participant's phone screens share. Its header shows who the participant
//! is and what they should do now.

use app_state::sync::{Activity, Divergence};
use raft::ServerId;
use room::RoomAction;
use text::{Locale, key};
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::room::controller::{RoomRole, RoomState};
use crate::room::labels::{error_text, group_name, name_by_id, rejection_text};
use crate::ui::language_picker::Languages;
use crate::ui::shared::{Shared, use_shared};

/// The callback that switches the language. [`Frame`] receives it as a Yew context.
#[derive(Clone, PartialEq, Default)]
pub(super) struct LanguageChoice(pub(super) Callback<Locale>);

/// Returns the participant's group index and the server that they play during lessons, or `None` if
/// they do not play a server.
pub fn lesson_seat(room: &RoomState) -> Option<(usize, ServerId)> {
    let RoomRole::Seat(seat) = room.role()? else { return None };
    Some((seat.group.into(), ServerId::new(seat.server.into())?))
}

/// Returns the room's status message, if any, such as a lost connection or a rejected action.
pub fn notice(shared: &Shared, room: &RoomState) -> Option<String> {
    if room.is_disconnected() {
        return Some(shared.texts.get(key!("room-lost")));
    }
    if room.session().is_some_and(|session| session.is_vote_lost()) {
        let reason = room.rejection().map(|reason| shared.texts.get(rejection_text(reason)));
        let fate =
            if room.is_missing() { key!("room-vote-waiting") } else { key!("room-vote-lost") };
        let parts = [Some(shared.texts.get(fate)), reason];
        return Some(parts.into_iter().flatten().collect::<Vec<_>>().join(" "));
    }
    let reason = room.rejection().map(rejection_text).or_else(|| room.error().map(error_text));
    let error = room.has_replay_error().then(|| key!("room-replay-waiting"));
    let reason = match room.divergence() {
        Some(Divergence::Persistent) => Some(key!("room-differs")),
        Some(Divergence::Recovered) => reason.or(Some(key!("room-replayed"))),
        None => reason,
    };
    reason.or(error).map(|reason| shared.texts.get(reason))
}

/// Properties of [`Frame`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct FrameProps {
    /// The value of the `data-screen` attribute.
    pub(super) screen: AttrValue,
    /// The index of the participant's group, and the server that they play.
    #[prop_or_default]
    pub(super) seat: Option<(usize, ServerId)>,
    /// The status line, which says what the participant should do now or whom they are waiting for.
    pub(super) status: AttrValue,
    #[prop_or_default]
    pub(super) is_turn: bool,
    pub(super) children: Html,
}

/// Renders a phone screen: the participant's identity, the status line, and then the children.
#[component]
pub(super) fn Frame(props: &FrameProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let LanguageChoice(onchoose) = use_context().unwrap_or_default();
    html! {
        <main class="phone" data-screen={&props.screen}>
            <div class="phone-top">
                <Identity seat={props.seat} />
                <Languages {onchoose} />
            </div>
            <h1 class={classes!("phone-status", props.is_turn.then_some("turn"))} aria-live="polite">
                { &props.status }
            </h1>
            <p class="room-notice" role="status">{ notice(&shared, &room) }</p>
            <div class="phone-body scrolls">{ props.children.clone() }</div>
        </main>
    }
}

/// Properties of [`Identity`].
#[derive(Clone, PartialEq, Properties)]
pub struct IdentityProps {
    /// The index of the participant's group, and the server that they play.
    pub seat: Option<(usize, ServerId)>,
}

/// Renders the participant's server, group and name. They can tap the name to edit it.
#[component]
pub fn Identity(props: &IdentityProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let (is_editing, field) = (use_state_eq(|| false), use_node_ref());
    use_effect_with((*is_editing, field.clone()), |(_, field)| {
        // It is harmless if focusing fails.
        let _ = field.cast::<HtmlElement>().map(|field| field.focus());
    });
    let Some((you, client)) =
        room.client().and_then(|client| Some((client.participant_id()?, client)))
    else {
        return html! { <p class="room-identity"><b>{ shared.text(key!("app-title")) }</b></p> };
    };
    let name = name_by_id(&shared, client.room(), you);
    if *is_editing {
        let onsubmit = {
            let (room, field, is_editing) = (room.clone(), field.clone(), is_editing.setter());
            Callback::from(move |event: SubmitEvent| {
                event.prevent_default();
                let name = field.cast::<HtmlInputElement>().map(|it| it.value().trim().to_owned());
                if let Some(name) = name.filter(|name| !name.is_empty()) {
                    room.ask(RoomAction::Rename { name });
                }
                is_editing.set(false);
            })
        };
        return html! {
            <form class="room-rename" {onsubmit}>
                <input ref={field} aria-label={shared.text(key!("room-name"))} placeholder={name}
                    autocomplete="nickname" maxlength="40" dir="auto" />
                <button type="submit" class="button">{ shared.text(key!("room-save-name")) }</button>
            </form>
        };
    }
    let is_locked = client.room().locked;
    let title = if is_locked { key!("room-name-locked") } else { key!("room-rename") };
    let onclick = Callback::from(move |_: MouseEvent| is_editing.set(true));
    html! {
        <p class="room-identity">
            if let Some((group, server)) = props.seat {
                <b>{ shared.texts.with(key!("room-you-are"), &[("server", server.into())]) }</b>
                <span>{ group_name(&shared, group) }</span>
            } else if room.activity() == Some(Activity::Stage) {
                <b>{ shared.text(key!("room-you-follow")) }</b>
            }
            <button type="button" title={shared.text(title)} disabled={is_locked || room.is_over()} {onclick}>
                <bdi>{ name }</bdi>
            </button>
        </p>
    }
}
