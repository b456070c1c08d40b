//! The full-screen views that a participant sees on their phone. They cover joining a room, playing
//! a game, voting and viewing the final result.

mod frame;
mod game;
mod join;
mod reply;
mod server;
mod task;

use app_state::AppState;
use app_state::sync::{Activity, review};
use role_play::results::{Tally, decisions, ranking};
use text::{Locale, key};
use yew::prelude::*;

use self::frame::{Frame, LanguageChoice};
pub(super) use self::frame::{Identity, lesson_seat, notice};
use self::game::GameScreen;
use self::join::JoinScreen;
use self::reply::reply_screen;
use super::cluster_table::cluster_table;
use super::confirm::ConfirmedButton;
use super::controller::RoomState;
use super::game_labels::{tally_text, title};
use super::mistakes::{Mistake, missed_rules};
use super::poll_labels::LessonTexts;
use super::question::{SharedPage, own_vote};
use crate::lesson::Library;
use crate::ui::device::use_vibration;
use crate::ui::shared::{Shared, use_shared};

/// Returns the full-screen view that replaces the cluster view, if one applies. `is_prompted` is
/// `true` if a lesson is waiting for this participant to answer for their server.
pub(super) fn full_screen(
    room: &RoomState,
    state: &AppState,
    is_prompted: bool,
    onlanguage: &Callback<Locale>,
    games: &Html,
) -> Option<Html> {
    let screen = match room.activity() {
        None => html! { <JoinScreen /> },
        Some(Activity::Summary | Activity::Game(_) | Activity::Discussion(_)) => games.clone(),
        Some(Activity::Vote) if !is_prompted => html! { <VoteScreen state={state.clone()} /> },
        Some(Activity::Stage | Activity::Vote | Activity::Challenge) if room.has_replay_error() => {
            html! { <WaitingScreen /> }
        }
        Some(Activity::Stage | Activity::Vote | Activity::Challenge | Activity::Exam(_)) => {
            return None;
        }
    };
    Some(html! {
        <ContextProvider<LanguageChoice> context={LanguageChoice(onlanguage.clone())}>
            { screen }
        </ContextProvider<LanguageChoice>>
    })
}

/// Renders a participant's view of a game, of its discussion or of the results.
#[component]
pub fn GameScreens() -> Html {
    match use_context::<RoomState>().and_then(|room| room.activity()) {
        Some(Activity::Summary) => html! { <ResultScreen /> },
        Some(Activity::Game(round)) => html! { <GameScreen key={round} /> },
        Some(Activity::Discussion(_)) => html! { <DiscussionScreen /> },
        _ => html! {},
    }
}

/// Renders the lesson page alone, because this tab's cluster is not the room's.
#[component]
fn WaitingScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let status = shared.text(key!("room-waiting-for-presenter"));
    html! { <Frame screen="waiting" seat={lesson_seat(&room)} {status}><SharedPage /></Frame> }
}

#[derive(Clone, PartialEq, Properties)]
struct VoteScreenProps {
    state: AppState,
}

/// Renders a lesson's poll, with the state that it asks about.
#[component]
fn VoteScreen(props: &VoteScreenProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let is_turn =
        room.client().is_some_and(|it| own_vote(&it).is_none() && !it.room().is_revealed());
    use_vibration(is_turn.then_some(0));
    let is_correct = room.client().and_then(|client| {
        let scored = client.room().scored_votes().remove(&client.participant_id()?)?;
        client.room().is_correct(scored).filter(|_| own_vote(&client) == Some(scored))
    });
    let is_sending = room.client().is_some_and(|client| client.pending_vote().is_some());
    let status = match is_correct {
        Some(true) => key!("seat-right"),
        Some(false) => key!("game-mistake"),
        None if is_turn => key!("room-vote-now"),
        None if is_sending => key!("room-vote-sending"),
        None => key!("room-waiting-for-presenter"),
    };
    let mirrored = (!room.has_replay_error()).then_some(&props.state);
    html! {
        <Frame screen="vote" seat={lesson_seat(&room)} status={shared.text(status)} {is_turn}>
            if let Some(reply) = reply_screen(&shared, &room, mirrored) {
                { reply }
            } else {
                <SharedPage />
                { mirrored.map(|state| cluster_table(&shared, state.cluster())) }
            }
        </Frame>
    }
}

/// Renders the participant's own mistakes in the game that the class is discussing.
#[component]
fn DiscussionScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let play = room.play();
    let (Some(client), Some(round)) = (room.client(), play.rounds().last()) else {
        return html! {};
    };
    let own = decisions(client.room(), round)
        .filter(|decision| Some(decision.player) == client.participant_id());
    let tally = Tally::of(own.clone());
    html! {
        <Frame screen="discussion" status={shared.text(key!("room-follow-discussion"))}>
            <div class="phone-center">
                <h2>{ title(&shared, round.game) }</h2>
                if tally.answered == 0 {
                    <p>{ shared.text(key!("room-own-empty")) }</p>
                } else {
                    <p>{ tally_text(&shared, tally) }</p>
                    <ol class="room-missed-rules">{ for missed_rules(&shared, own) }</ol>
                }
            </div>
        </Frame>
    }
}

/// Renders a list item for each rule and each question that the participant got wrong.
fn own_mistakes(shared: &Shared, lessons: LessonTexts<'_>) -> Vec<Html> {
    let (client, play) = (lessons.session.client(), lessons.session.play());
    let item = |(subject, tally): (_, Tally)| {
        Mistake::new(shared, lessons, &subject).for_review(shared, tally.wrong())
    };
    review::mistakes(client.room(), play, client.participant_id()).into_iter().map(item).collect()
}

/// Renders the participant's own result, in the summary and after the room has ended.
#[component]
fn ResultScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let library = use_context::<Library>().unwrap_or_default();
    let Some(session) = room.session() else {
        return html! {};
    };
    let (client, play) = (session.client(), session.play());
    let standings = ranking(client.room(), play);
    let standing = standings.iter().find(|it| Some(it.player) == client.participant_id());
    let games = play.rounds().iter().map(|round| {
        let own =
            decisions(client.room(), round).filter(|it| Some(it.player) == client.participant_id());
        (title(&shared, round.game), Tally::of(own))
    });
    let others = standing.and_then(|it| client.room().participants.get(&it.player)).map(|it| {
        let tally = Tally { correct: it.correct as usize, answered: it.answered as usize };
        (shared.texts.get(key!("room-other-answers")), tally)
    });
    let scores =
        games.chain(others).filter(|(_, tally)| tally.answered > 0).map(|(name, tally)| {
            html! { <li><b>{ name }</b><span>{ tally_text(&shared, tally) }</span></li> }
        });
    let onconfirm = {
        let room = room.clone();
        Callback::from(move |()| room.leave())
    };
    let missed = own_mistakes(&shared, LessonTexts::new(&library, &session));
    let status = match (session.is_missing(), session.is_over()) {
        (true, _) => key!("room-not-on-host"),
        (false, true) => key!("room-over"),
        (false, false) => key!("room-results"),
    };
    html! {
        <Frame screen="result" status={shared.text(status)}>
            <div class="phone-center">
                if let Some(standing) = standing {
                    <p class="phone-big">{ format!("{}%", standing.tally.percent()) }</p>
                    <p>{ tally_text(&shared, standing.tally) }</p>
                    if let Some((rank, people)) = session.own_rank() {
                        <h2>{ shared.texts.with(key!("room-own-rank"), &[("rank", rank.into()), ("people", people.into())]) }</h2>
                    }
                } else {
                    <p>{ shared.text(key!("room-own-empty")) }</p>
                }
            </div>
            <ul class="phone-games">{ for scores }</ul>
            if !missed.is_empty() {
                <h2>{ shared.text(key!("room-review")) }</h2>
                <ol class="room-missed-rules">{ for missed }</ol>
            }
            if room.is_over() {
                <div class="room-discard">
                    <ConfirmedButton name={shared.text(key!("room-results-close"))} question={shared.text(key!("room-discard-question"))}
                        action={shared.text(key!("room-leave"))} {onconfirm} />
                </div>
            }
        </Frame>
    }
}
