//! The full-screen views that a participant sees on their phone. They cover joining a room, playing
//! a game, voting and viewing the final result.

mod frame;
mod game;
mod reply;
mod server;
mod task;

use app_state::AppState;
use app_state::sync::Activity;
use role_play::results::{Tally, ranking};
use text::{Locale, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use self::frame::{Frame, LanguageChoice};
pub(super) use self::frame::{Identity, lesson_seat, notice};
use self::game::GameScreen;
use self::reply::reply_screen;
use super::badge::Resume;
use super::controller::RoomState;
use super::discussion::{decisions, missed_rules};
use super::game_labels::{tally_text, title};
use super::question::{SharedPage, own_vote};
use crate::ui::button::Button;
use crate::ui::device::use_vibration;
use crate::ui::shared::use_shared;

/// Returns the full-screen view that replaces the cluster view, if one applies. `is_prompted` is
/// `true` if a lesson is waiting for this participant to answer for their server.
pub(super) fn full_screen(
    room: &RoomState,
    state: &AppState,
    is_prompted: bool,
    onlanguage: &Callback<Locale>,
) -> Option<Html> {
    let screen = match room.activity() {
        None => html! { <JoinScreen /> },
        Some(Activity::Summary) => html! { <ResultScreen /> },
        Some(Activity::Game(round)) => html! { <GameScreen key={round} /> },
        Some(Activity::Discussion(_)) => html! { <DiscussionScreen /> },
        Some(Activity::Vote) if !is_prompted => html! { <VoteScreen state={state.clone()} /> },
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

/// Renders the form for joining a room. Entering a name is optional.
#[component]
fn JoinScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let field = use_node_ref();
    let code = room.invited().unwrap_or_default();
    let status = shared.texts.with(key!("room-join-title"), &[("code", code.clone().into())]);
    let is_own = room.resumable().is_some_and(|it| it.eq_ignore_ascii_case(&code));
    let onsubmit = {
        let (room, field) = (room.clone(), field.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let name = field.cast::<HtmlInputElement>().map(|field| field.value());
            room.join(&code, &name.unwrap_or_default());
        })
    };
    let onclick = Callback::from(move |_: MouseEvent| room.leave());
    html! {
        <Frame screen="join" {status}>
            if is_own { <Resume /> }
            <form class="room-join" {onsubmit}>
                <label>{ shared.text(key!("room-name")) }
                    <input ref={field} name="name" autocomplete="nickname" maxlength="40" dir="auto" autofocus=true />
                </label>
                <button type="submit" class="button main">{ shared.text(key!("room-join")) }</button>
                <Button name={shared.text(key!("room-without"))} {onclick} />
            </form>
        </Frame>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct VoteScreenProps {
    state: AppState,
}

/// Renders a lesson's poll and nothing else.
#[component]
fn VoteScreen(props: &VoteScreenProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let is_turn = room.client().is_some_and(|it| own_vote(&it).is_none() && !it.room().revealed);
    use_vibration(is_turn.then_some(0));
    let is_correct = room
        .client()
        .filter(|client| client.room().revealed)
        .and_then(|client| Some(own_vote(&client)? == client.room().right.as_ref()?));
    let status = match is_correct {
        Some(true) => key!("seat-right"),
        Some(false) => key!("game-mistake"),
        None if is_turn => key!("room-vote-now"),
        None => key!("room-waiting-for-presenter"),
    };
    html! {
        <Frame screen="vote" seat={lesson_seat(&room)} status={shared.text(status)} {is_turn}>
            { reply_screen(&shared, &room, &props.state) }
            <SharedPage />
        </Frame>
    }
}

/// Renders the participant's own mistakes in the game that the class is discussing.
#[component]
fn DiscussionScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let (you, play) = (room.client().and_then(|client| client.participant_id()), room.play());
    let Some(round) = play.rounds().last() else {
        return html! {};
    };
    let own = decisions(round).filter(|it| Some(it.player) == you);
    let tally = Tally::of(own.clone());
    html! {
        <Frame screen="discussion" status={shared.text(key!("room-follow-discussion"))}>
            <div class="phone-center">
                <h2>{ title(&shared, round.game) }</h2>
                if tally.answered == 0 {
                    <p>{ shared.text(key!("room-own-empty")) }</p>
                } else {
                    <p>{ tally_text(&shared, tally) }</p>
                    { missed_rules(&shared, own) }
                }
            </div>
        </Frame>
    }
}

/// Renders the participant's own result, in the summary and after the room has ended.
#[component]
fn ResultScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let (Some(client), play) = (room.client(), room.play()) else {
        return html! {};
    };
    let standings = ranking(client.room(), &play);
    let standing = standings.iter().find(|it| Some(it.player) == client.participant_id());
    let games = play.rounds().iter().filter_map(|round| {
        let decisions = round.groups.iter().flat_map(|group| group.decisions());
        let tally = Tally::of(decisions.filter(|it| Some(it.player) == client.participant_id()));
        (tally.answered > 0).then(|| html! {
            <li><b>{ title(&shared, round.game) }</b><span>{ tally_text(&shared, tally) }</span></li>
        })
    });
    let onclick = {
        let room = room.clone();
        Callback::from(move |_: MouseEvent| room.leave())
    };
    let status = if room.is_over() { key!("room-over") } else { key!("room-results") };
    html! {
        <Frame screen="result" status={shared.text(status)}>
            <div class="phone-center">
                if let Some(standing) = standing {
                    <p class="phone-big">{ format!("{}%", standing.tally.percent()) }</p>
                    <p>{ tally_text(&shared, standing.tally) }</p>
                    if !client.room().answering.hides_scores {
                        <h2>{ shared.texts.with(key!("room-own-rank"), &[
                            ("rank", standing.rank.into()),
                            ("people", standings.len().into()),
                        ]) }</h2>
                    }
                } else {
                    <p>{ shared.text(key!("room-own-empty")) }</p>
                }
            </div>
            <ul class="phone-games">{ for games }</ul>
            if room.is_over() {
                <Button class="phone-main" name={shared.text(key!("room-leave"))} {onclick} />
            }
        </Frame>
    }
}
