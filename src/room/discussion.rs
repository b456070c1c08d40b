//! The discussion that follows a game: how the groups did, and the rules that players got wrong.

use role_play::results::{Tally, decisions};
use role_play::{Decision, Outcome, Round};
use text::key;
use yew::prelude::*;

use super::cluster_table::cluster_table;
use super::controller::RoomState;
use super::game_labels::{groups_done, tally_text};
use super::games::{resume_button, watch};
use super::labels::group_name;
use super::mistakes::missed_rules;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::Shared;

/// The maximum number of questions to discuss.
const MAX_TOPICS: usize = 3;

/// Renders the servers of one group as the game left them. A group that reached the goal is preferred.
fn final_logs(shared: &Shared, round: &Round) -> Html {
    let reached = round.groups.iter().position(|it| it.outcome() == Some(Outcome::Reached));
    let nth = reached.unwrap_or(0);
    html! {
        <>
            <h3>{ shared.texts.with(key!("game-final-logs"), &[("number", (nth + 1).into())]) }</h3>
            { cluster_table(shared, round.groups[nth].cluster()) }
        </>
    }
}

/// Renders the discussion of a round for the projector.
pub(super) fn discussion(shared: &Shared, room: &RoomState, round: &Round) -> Html {
    let Some(client) = room.client() else { return html! {} };
    let replay = |nth| {
        html! {
            <Button name={group_name(shared, nth)} icon={Icon::Play} onclick={watch(shared, room, round, nth)} />
        }
    };
    html! {
        <div class="room-discussion">
            <p>
                { groups_done(shared, round) }{ " · " }
                { tally_text(shared, Tally::of(decisions(client.room(), round))) }
            </p>
            if let Some(button) = resume_button(shared, room) { <div class="panel-row">{ button }</div> }
            if decisions(client.room(), round).all(Decision::is_correct) {
                { final_logs(shared, round) }
            } else {
                <h3>{ shared.text(key!("room-missed")) }</h3>
                <ol class="room-missed-rules">{ for missed_rules(shared, decisions(client.room(), round)).into_iter().take(MAX_TOPICS) }</ol>
            }
            <h3>{ shared.text(key!("game-replay")) }</h3>
            <div class="panel-row">{ for (0..round.groups.len()).map(replay) }</div>
        </div>
    }
}
