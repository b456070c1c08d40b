//! Connects the lesson plan with the room.

use std::rc::Rc;

use app_state::sync::leads_to_games;
use app_state::{AppState, Panel, UiAction};
use text::key;
use yew::prelude::*;

use super::controller::RoomState;
use crate::lesson::Planning;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Renders the offer to open a room, if the plan has games to play in one.
pub fn room_offer(state: &AppState) -> Html {
    html! { if leads_to_games(state) { <RoomOffer /> } }
}

#[component]
fn RoomOffer() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    if room.client().is_some() {
        return html! {};
    }
    let name = shared.text(key!("plan-open-room"));
    let onclick = Callback::from(move |_: MouseEvent| {
        shared.dispatch(UiAction::Open(Panel::Room));
        room.open();
    });
    html! { <Button {name} {onclick} /> }
}

/// Keeps the order of the lessons the same in all of the presenter's tabs. The latest change wins,
/// and a tab that enters the room without a plan of its own adopts the room's.
#[hook]
pub fn use_room_plan(room: &RoomState, planning: &Planning) {
    let previous = use_mut_ref(|| None::<Rc<str>>);
    let (room, adopt) = (room.clone(), planning.adopt.clone());
    use_effect_with((room.lesson_order(), planning.order.clone()), move |(stored, own)| {
        let Some(stored) = stored else {
            // Keep a change that is made while the connection is down for the next comparison.
            previous.borrow_mut().take_if(|_| !room.is_presented());
            return;
        };
        let has_changed_here = previous.replace(Some(own.clone())).unwrap_or_default() != *own;
        if stored != own {
            if has_changed_here { room.store_lesson_order(own) } else { adopt.emit(stored.clone()) }
        }
    });
}
