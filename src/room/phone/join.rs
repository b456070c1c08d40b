//! The form through which every participant enters a room.

use saved_work::rooms::SavedRoom;
use text::key;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::frame::Frame;
use crate::room::badge::resume_button;
use crate::room::controller::RoomState;
use crate::room::membership::save_form;
use crate::ui::button::Button;
use crate::ui::field::keep_keys;
use crate::ui::shared::use_shared;

/// Renders the fields for a name, which is optional, and for the code, which a link fills in.
#[component]
pub(super) fn JoinScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let name = use_state_eq(String::new);
    let code = use_state_eq(|| room.invited().unwrap_or_default());
    // Show what was submitted on the loading screen, in case it needs a correction.
    let (set_name, set_code) = (name.setter(), code.setter());
    use_effect_with((room.typed_name(), room.invited()), move |(name, code)| {
        set_name.set(name.clone());
        set_code.set(code.clone().unwrap_or_default());
    });
    let typed = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
    let (set_name, current_code) = (name.setter(), code.clone());
    let edit_name = move |event| {
        let name = typed(event);
        save_form(&name, &current_code);
        set_name.set(name);
    };
    let (set_code, current_name) = (code.setter(), name.clone());
    let edit_code = move |event| {
        let code = typed(event);
        save_form(&current_name, &code);
        set_code.set(code);
    };
    let code_field = use_node_ref();
    use_effect_with((room.error(), code_field.clone()), |(error, field)| {
        if error.is_some() {
            keep_keys(field);
        }
    });
    // A second tap must not create a second participant.
    let is_joining = room.client().is_some() && !room.is_disconnected();
    let status = if is_joining { key!("room-joining") } else { key!("room-join-title") };
    let is_own =
        |saved: &&SavedRoom| saved.code.eq_ignore_ascii_case(&code) && saved.presenter().is_some();
    let resume =
        room.presented().iter().find(is_own).map(|own| resume_button(&shared, &room, &own.code));
    let onsubmit = {
        let (room, name, code) = (room.clone(), name.clone(), code.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            room.join(&code, &name);
        })
    };
    let onclick = Callback::from(move |_: MouseEvent| room.leave());
    html! {
        <Frame screen="join" status={shared.text(status)}>
            { resume }
            <form class="room-join" {onsubmit}>
                <label>{ shared.text(key!("room-name")) }
                    <input name="name" value={(*name).clone()} oninput={edit_name} autocomplete="nickname"
                        maxlength="40" dir="auto" autofocus=true />
                </label>
                <label>{ shared.text(key!("room-code")) }
                    <input name="code" ref={code_field} value={(*code).clone()} oninput={edit_code} autocomplete="off"
                        autocapitalize="characters" spellcheck="false" maxlength="12" required=true />
                </label>
                <button type="submit" class="button main" disabled={is_joining}>{ shared.text(key!("room-join")) }</button>
            </form>
            <Button class="room-without" name={shared.text(key!("room-without"))} {onclick} />
        </Frame>
    }
}
