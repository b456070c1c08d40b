//! The presenter's summary of a room: the games, the questions most often missed, and the ranking.

use app_state::sync::review;
use role_play::Round;
use role_play::results::{Standing, Subject, Tally, decisions, ranking};
use room::{Client, Room};
use text::key;
use yew::prelude::*;

use super::controller::RoomState;
use super::export::ExportButton;
use super::game_labels::{groups_done, tally_text, title};
use super::labels::name_by_id;
use super::mistakes::Mistake;
use super::poll_labels::LessonTexts;
use crate::lesson::Library;
use crate::ui::shared::{Shared, use_shared};

/// The maximum length of the list of most-missed questions. More would not fit a projector.
const MAX_MISSED: usize = 3;

/// Properties of [`Results`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ResultsProps {
    /// The button that closes the results view.
    pub(super) children: Html,
}

/// Renders the results and a button that exports them as CSV.
#[component]
pub(super) fn Results(props: &ResultsProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let library = use_context::<Library>().unwrap_or_default();
    let Some(session) = room.session() else {
        return html! {};
    };
    let (client, play) = (session.client(), session.play());
    let (standings, missed) =
        (ranking(client.room(), play), review::mistakes(client.room(), play, None));
    let mistake = |(subject, tally): &(Subject, Tally)| {
        Mistake::new(&shared, LessonTexts::new(&library, &session), subject)
            .with_tally(&shared, *tally)
    };
    let minimum = standings.iter().find_map(|it| it.missed_minimum);
    html! {
        <>
            <div class="panel-row">
                { export_button(&room) }
                { props.children.clone() }
            </div>
            { remark(&shared, client, standings.is_empty()) }
            <div class="room-results">
                if !play.rounds().is_empty() {
                    <section>
                        <h3>{ shared.text(key!("game-games")) }</h3>
                        <ul>{ for play.rounds().iter().map(|round| game(&shared, client.room(), round)) }</ul>
                    </section>
                }
                if !missed.is_empty() {
                    <section class="room-most-missed">
                        <h3>{ shared.text(key!("room-missed")) }</h3>
                        <ol>{ for missed.iter().take(MAX_MISSED).map(mistake) }</ol>
                    </section>
                }
                if !standings.is_empty() && !client.room().answering.hides_scores {
                    <section>
                        <h3>{ shared.text(key!("room-ranking")) }</h3>
                        <table>{ for standings.iter().map(|standing| ranking_row(&shared, client.room(), standing)) }</table>
                        if let Some(count) = minimum {
                            <p class="room-few-answers">{ shared.texts.with(key!("room-ranking-minimum"), &[("count", count.into())]) }</p>
                        }
                    </section>
                }
            </div>
        </>
    }
}

/// Renders the button that exports the results in this tab.
pub(super) fn export_button(room: &RoomState) -> Html {
    let room = room.clone();
    html! { <ExportButton class="main" client={Callback::from(move |()| room.client().as_deref().cloned())} /> }
}

/// Renders the number of votes that only the CSV has, or else says that there are no answers.
fn remark(shared: &Shared, client: &Client, has_no_scores: bool) -> Html {
    let answers =
        review::answered_questions(client.room()).into_iter().flat_map(|asked| asked.answers);
    let unscored = answers.filter(|(_, answer)| answer.is_correct.is_none()).count();
    html! {
        if unscored > 0 {
            <p>{ shared.texts.with(key!("room-results-unscored"), &[("count", unscored.into())]) }</p>
        } else if has_no_scores {
            <p>{ shared.text(key!("room-results-empty")) }</p>
        }
    }
}

/// Renders a participant's row in the ranking.
fn ranking_row(shared: &Shared, room: &Room, standing: &Standing) -> Html {
    html! {
        <tr class={standing.missed_minimum.map(|_| "room-few-answers")}>
            <th scope="row">{ standing.rank }</th>
            <td><bdi>{ name_by_id(shared, room, standing.player) }</bdi></td>
            <td><b>{ format!("{}%", standing.tally.percent()) }</b></td>
            <td>{ tally_text(shared, standing.tally) }</td>
        </tr>
    }
}

/// Renders a round's result.
fn game(shared: &Shared, room: &Room, round: &Round) -> Html {
    html! {
        <li>
            <b>{ title(shared, round.game) }</b>
            <p>{ groups_done(shared, round) }</p>
            <p>{ tally_text(shared, Tally::of(decisions(room, round))) }</p>
        </li>
    }
}
