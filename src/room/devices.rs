//! The presenter's additional devices, such as a tablet that controls the laptop at the projector.

use layout::qr::Code;
use room::{ParticipantId, RoomAction, RoomToken};
use text::key;
use yew::prelude::*;

use super::controller::RoomState;
use super::membership::presenter_link;
use super::tab::random_token;
use crate::ui::button::Button;
use crate::ui::clipboard::{copy, select_all, use_copy_status};
use crate::ui::icon::Icon;
use crate::ui::qr::qr_code;
use crate::ui::shared::use_shared;

/// Renders the list of the presenter's other devices, and the button that adds one.
#[component]
pub(super) fn Devices() -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let secret = use_state_eq(|| None::<RoomToken>);
    let Some(client) = state.client() else {
        return html! {};
    };
    let others = client.room().presenters.iter().filter(|id| Some(**id) != client.participant_id());
    let device = |(nth, id): (usize, &ParticipantId)| {
        let (state, id) = (state.clone(), *id);
        let name = shared.texts.with(key!("room-device"), &[("number", (nth + 2).into())]);
        let remove = shared.texts.with(key!("room-remove"), &[("name", name.clone().into())]);
        let is_connected = client.connected().contains(&id);
        let onclick = Callback::from(move |_: MouseEvent| state.ask(RoomAction::Remove(id)));
        html! {
            <li key={id.0} class={(!is_connected).then_some("away")}>
                <span>{ name }</span>
                <Button name={remove} icon={Icon::Cross} compact=true {onclick} />
            </li>
        }
    };
    let toggle = {
        let secret = secret.clone();
        Callback::from(move |_: MouseEvent| {
            secret.set(if secret.is_some() { None } else { Some(random_token()) });
        })
    };
    let close = {
        let secret = secret.setter();
        Callback::from(move |()| secret.set(None))
    };
    html! {
        <div class="room-devices">
            <Button name={shared.text(key!("room-add-device"))} pressed={secret.is_some()} onclick={toggle} />
            <ul class="room-people">{ for others.enumerate().map(device) }</ul>
            if let Some(secret) = *secret {
                <PresenterLink {secret} link={presenter_link(&client, secret)} devices={client.room().presenters.len()}
                    onclose={close} />
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PresenterLinkProps {
    secret: RoomToken,
    link: String,
    /// The number of other devices.
    devices: usize,
    onclose: Callback<()>,
}

/// Renders the link that lets another device join as a presenter. The audience might see the link
/// on the projector, so we keep it small. It also works only once, and expires as soon as the
/// presenter hides it.
#[component]
fn PresenterLink(props: &PresenterLinkProps) -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let status = use_copy_status(props.link.clone());
    let code = use_memo(props.link.clone(), |link| Code::new(link));
    let initial = *use_state(|| props.devices);
    // The host revokes the secret whenever this tab's connection ends.
    let is_connected = state.client().is_some_and(|client| client.is_caught_up());
    let offered = (is_connected && props.devices == initial).then_some(props.secret);
    use_effect_with(offered, move |&offered| {
        let is_offered = offered.is_some();
        if is_offered {
            state.ask(RoomAction::Invite(offered));
        }
        move || {
            if is_offered {
                state.ask(RoomAction::Invite(None));
            }
        }
    });
    {
        let onclose = props.onclose.clone();
        use_effect_with(props.devices, move |&devices| {
            if devices != initial {
                onclose.emit(());
            }
        });
    }
    let (set_status, link) = (status.setter(), props.link.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        copy(set_status.clone(), link.clone(), key!("share-not-copied"));
    });
    html! {
        <div class="room-device">
            if let Some(code) = code.as_ref() {
                { qr_code(code, shared.text(key!("room-device-qr"))) }
            }
            <div>
                <p>{ shared.text(key!("room-device-help")) }</p>
                <div class="panel-row">
                    <Button name={shared.text(key!("share-copy"))} {onclick} />
                    <input class="share-link" type="text" readonly=true value={props.link.clone()}
                        aria-label={shared.text(key!("room-device-link"))} onfocus={select_all} />
                </div>
                <p role="status">{ status.map(|key| shared.text(key)) }</p>
            </div>
        </div>
    }
}
