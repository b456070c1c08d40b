//! The list of the rooms that this browser has presented.

use js_sys::Date;
use saved_work::rooms::{self, SavedRoom};
use text::key;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::badge::resume_button;
use super::confirm::ConfirmedButton;
use super::controller::RoomState;
use super::export::ExportButton;
use crate::ui::button::Button;
use crate::ui::shared::Shared;
use crate::ui::storage::Area;

/// Renders the list, and where its data is.
pub(super) fn saved_rooms(shared: &Shared, room: &RoomState) -> Html {
    html! {
        <section class="saved-rooms">
            <h3>{ shared.text(key!("room-saved")) }</h3>
            <p class="panel-reason">{ shared.text(key!("room-saved-help")) }</p>
            <ul>{ for room.presented().iter().map(|saved| row(shared, room, saved)) }</ul>
        </section>
    }
}

fn row(shared: &Shared, room: &RoomState, saved: &SavedRoom) -> Html {
    let code = [("code", saved.code.as_str().into())];
    let name = shared.texts.with(key!("room-badge"), &code);
    let on_room = |change: fn(&RoomState, &str)| {
        let (room, code) = (room.clone(), saved.code.clone());
        Callback::from(move |()| change(&room, &code))
    };
    let client = {
        let code = saved.code.clone();
        Callback::from(move |()| rooms::find(&Area::Shared, &code, true)?.viewer())
    };
    let has_key = saved.presenter().is_some();
    let question =
        if has_key { key!("room-discard-open-question") } else { key!("room-discard-question") };
    html! {
        <li key={saved.code.clone()}>
            <div role="group" aria-label={name.clone()}>
                <p><b>{ name }</b><small>{ details(shared, saved) }</small></p>
                if has_key && room.code().as_ref() != Some(&saved.code) { { resume_button(shared, room, &saved.code) } }
                if saved.has_answers {
                    <Button name={shared.text(key!("room-results"))} onclick={on_room(RoomState::open_results).reform(drop)} />
                    <ExportButton {client} />
                }
                <ConfirmedButton name={shared.text(key!("room-discard"))} question={shared.text(question)}
                    action={shared.text(key!("room-discard-confirm"))} onconfirm={on_room(RoomState::discard)} />
            </div>
        </li>
    }
}

/// Returns the time of a room's last change and its number of participants, as far as they are known.
fn details(shared: &Shared, saved: &SavedRoom) -> String {
    let time = (saved.saved_at_ms > 0).then(|| {
        let saved_at = Date::new(&JsValue::from_f64(saved.saved_at_ms as f64));
        saved_at.to_locale_string(shared.texts.lang(), &JsValue::UNDEFINED).into()
    });
    let count = saved.participant_count;
    let people =
        (count > 0).then(|| shared.texts.with(key!("room-people"), &[("count", count.into())]));
    let set_aside = saved.is_set_aside().then(|| shared.texts.get(key!("room-saved-set-aside")));
    time.into_iter().chain(people).chain(set_aside).collect::<Vec<String>>().join(" · ")
}
