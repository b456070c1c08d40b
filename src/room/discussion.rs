//! The discussion that follows a game: how the groups did, and the rules that players got wrong.

use std::cmp::Reverse;

use role_play::results::Tally;
use role_play::{Decision, Outcome, Round, Topic};
use text::key;
use yew::prelude::*;

use super::controller::RoomState;
use super::game_labels::{question_and_rule, tally_text};
use super::games::watch;
use super::labels::group_name;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::Shared;

/// The maximum number of questions to discuss.
const MAX_TOPICS: usize = 3;

/// Returns every decision that was made in a round.
pub(super) fn decisions(round: &Round) -> impl Iterator<Item = &Decision> + Clone {
    round.groups.iter().flat_map(|group| group.decisions())
}

/// Renders the questions that were most often answered wrongly in `decisions`, each with its rule.
pub(super) fn missed_rules<'a>(
    shared: &Shared,
    decisions: impl Iterator<Item = &'a Decision> + Clone,
) -> Html {
    let mut missed: Vec<(Topic, Tally)> = Vec::new();
    for topic in decisions.clone().filter(|it| !it.is_right()).map(|it| it.question.topic) {
        if missed.iter().all(|(listed, _)| *listed != topic) {
            missed.push((
                topic,
                Tally::of(decisions.clone().filter(|it| it.question.topic == topic)),
            ));
        }
    }
    missed.sort_by_key(|(_, tally)| Reverse(tally.wrong()));
    let item = |(topic, tally): &(Topic, Tally)| {
        let (question, rule) = question_and_rule(*topic);
        let counts = [("wrong", tally.wrong().into()), ("answered", tally.answered.into())];
        html! {
            <li>
                <b>{ shared.text(question) }</b>{ " " }
                <small>{ shared.texts.with(key!("room-missed-count"), &counts) }</small>
                <p>{ shared.text(rule) }</p>
            </li>
        }
    };
    html! {
        if missed.is_empty() {
            <p>{ shared.text(key!("room-no-wrong-answers")) }</p>
        } else {
            <ol class="room-missed-rules">{ for missed.iter().take(MAX_TOPICS).map(item) }</ol>
        }
    }
}

/// Renders the discussion of a round for the projector.
pub(super) fn discussion(shared: &Shared, room: &RoomState, round: &Round) -> Html {
    let done = round.groups.iter().filter(|it| it.outcome() == Some(Outcome::Reached)).count();
    let counts = [("done", done.into()), ("groups", round.groups.len().into())];
    let replay = |nth| {
        html! {
            <Button name={group_name(shared, nth)} icon={Icon::Play} onclick={watch(shared, room, round, nth)} />
        }
    };
    html! {
        <div class="room-discussion">
            <p>
                { shared.texts.with(key!("game-groups-done"), &counts) }{ " · " }
                { tally_text(shared, Tally::of(decisions(round))) }
            </p>
            <h3>{ shared.text(key!("room-missed")) }</h3>
            { missed_rules(shared, decisions(round)) }
            <h3>{ shared.text(key!("game-replay")) }</h3>
            <div class="panel-row">{ for (0..round.groups.len()).map(replay) }</div>
        </div>
    }
}
