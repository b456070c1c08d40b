//! Handles [`UiAction`].

use share::{SceneView, View};

use super::base::Outcome;
use super::step::finish_animation;
use crate::action::UiAction;
use crate::state::AppState;
use crate::ui::Panel;

pub(super) fn handle(state: &mut AppState, action: UiAction) -> Outcome {
    let view = state.ui.scene_view();
    match action {
        UiAction::Notify(notice) => return Err(notice),
        UiAction::Open(panel) if state.ui.is_open(panel) => state.ui.request_focus(),
        UiAction::TogglePanel(panel) | UiAction::Open(panel) => toggle_panel(state, panel),
        UiAction::ClosePanel(panel) => state.ui.close_panel_if(|open| open == panel),
        UiAction::Close => {
            if let Some(reply) = state.shown_deviation() {
                state.seats.close_deviation(&reply);
            }
            state.ui.close_all();
        }
        UiAction::ShowWhatBreaks(rules) => state.ui.search_without(rules),
        UiAction::ToggleView(main) if main == view.main => {
            state.ui.set_view(SceneView { main: View::Cluster, ..view });
        }
        UiAction::ToggleView(main) => state.ui.set_view(SceneView { main, ..view }),
        UiAction::ToggleRoles => {
            state.ui.set_view(SceneView { shows_roles: !view.shows_roles, ..view })
        }
        UiAction::ToggleSideColumn => {
            state.ui.set_view(SceneView { is_wide: !view.is_wide, ..view })
        }
        UiAction::SelectServer(server) => state.ui.select_server(server),
        UiAction::SelectMessage(message) => state.ui.select_message(message),
        UiAction::SelectEntry(entry) => {
            state.ui.select_entry(entry.filter(|_| state.explains_entries()))
        }
        UiAction::CycleMessage(is_forward) => cycle_message(state, is_forward),
        UiAction::SetRequestValue(value) => state.ui.set_typed_value(value),
        UiAction::ToggleMember(server) => state.ui.toggle_member(server, state.timeline.cluster()),
        UiAction::NextSide(server) => state.ui.move_to_next_side(server),
        UiAction::ResetSides => state.ui.reset_sides(state.timeline.cluster()),
        UiAction::CutOneWay(is_one_way) => state.ui.set_cuts_one_way(is_one_way),
        UiAction::Scrub(is_scrubbing) => state.timeline.set_scrubbing(is_scrubbing),
        UiAction::SetRoomKeys(keys) => state.room.keys = keys,
    }
    Ok(())
}

/// Selects the next or previous message in flight, wrapping around. If no message is selected,
/// starts from the one that Step would deliver.
fn cycle_message(state: &mut AppState, is_forward: bool) {
    let envelopes = state.in_flight();
    let highlighted = state.ui.selected_message().or_else(|| state.next_message());
    let count = envelopes.len().max(1);
    let position = envelopes.iter().position(|envelope| Some(envelope.id) == highlighted);
    let nth = match is_forward {
        true => position.map_or(0, |nth| (nth + 1) % count),
        false => (position.unwrap_or(0) + count - 1) % count,
    };
    let message = envelopes.get(nth).map(|envelope| envelope.id);
    state.ui.select_message(message);
}

fn toggle_panel(state: &mut AppState, panel: Panel) {
    state.ui.set_panel((!state.ui.is_open(panel)).then_some(panel));
    end_sharing(state);
    match state.ui.panel() {
        Some(Panel::Talk) => state.ui.request_focus(),
        Some(Panel::Split) => state.ui.reset_sides(state.timeline.cluster()),
        Some(Panel::Share) if state.is_playing() => {
            // Finish the animated step first, so that the shared link includes it.
            if state.playback.animation().is_some() {
                finish_animation(state);
            }
            state.playback.pause_for_sharing();
        }
        // These panels are unrelated to the run, so pause the run while the user is busy with them.
        Some(Panel::Props | Panel::Exam | Panel::Experiment) if state.is_playing() => {
            state.playback.pause();
        }
        _ => {}
    }
}

/// Restarts the clock after the Share panel closes, if opening the panel had paused it.
pub(super) fn end_sharing(state: &mut AppState) {
    if !state.ui.is_open(Panel::Share) {
        state.playback.end_sharing(state.timeline.cluster());
    }
}
