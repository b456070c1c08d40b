//! The part of the side column for stepping by hand: the selected message's buttons, the list of
//! messages in flight, and the recorded command that comes next.

mod actions;
pub(crate) mod items;
mod list;
mod pointing;
mod rows;

use app_state::AppState;
use presenter_protocol::message::MessageRow;
use text::{Texts, key};
use yew::prelude::*;

use self::actions::MessageActions;
use self::list::MessageList;
use self::rows::ListState;
use crate::status::undo_label::undo_label;

/// Renders nothing while the clock runs, unless a message is selected.
pub fn in_flight(state: &AppState, texts: &Texts) -> Html {
    let selected = state.ui().selected_message();
    if state.is_playing() && selected.is_none() {
        return html! {};
    }
    let cluster = state.cluster();
    html! {
        <>
            if let Some(message) = selected {
                <MessageActions cluster={cluster.clone()} {message} />
            }
            <MessageList state={ListState::of(state)} skips_routine={state.playback().skips_routine()} />
            if let Some(text) = upcoming_text(state, texts).filter(|_| !state.hides_next_command()) {
                <p class="upcoming" role="status" data-upcoming="">{ text }</p>
            }
        </>
    }
}

/// Returns the rows of the list of messages.
pub(crate) fn message_rows(state: &AppState, texts: &Texts) -> Vec<MessageRow> {
    ListState::of(state).rows(texts)
}

/// Announces the recorded command that Step and Play will replay next.
pub(crate) fn upcoming_text(state: &AppState, texts: &Texts) -> Option<String> {
    let (steps, label) = state.upcoming_command()?;
    let key = if steps == 0 { key!("replay-next") } else { key!("replay-later") };
    Some(texts.with(key, &[("count", steps.into()), ("label", undo_label(texts, &label).into())]))
}
