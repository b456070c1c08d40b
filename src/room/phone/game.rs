//! The phone screens of a participant who plays a Raft server in a role-play game. A *task* is the
//! server's next input, together with the questions about it.

use std::rc::Rc;

use app_state::sync::Session;
use cluster::Node;
use gloo_timers::callback::Timeout;
use raft::{RoleKind, ServerSet};
use role_play::results::Tally;
use role_play::{Decision, Feedback, Game, Group, Move, Round, Seat, Task};
use room::{Client, ParticipantId};
use text::key;
use yew::prelude::*;

use super::frame::Frame;
use super::server::{outbox, server_state, variables};
use super::task::{TaskForm, correction, instruction, is_joint, last_turn};
use crate::room::controller::RoomState;
use crate::room::game_labels::{goal, group_status, group_violation, tally_text, title};
use crate::room::labels::{group_name, name_by_id};
use crate::ui::button::Button;
use crate::ui::device::use_vibration;
use crate::ui::prose::prose;
use crate::ui::shared::{Shared, use_shared};

/// How long another player's task must be pending before we offer to continue without them, in
/// milliseconds. The session does so by itself a little later.
const PATIENCE_MS: u32 = 30_000;

/// How long a correction cannot be dismissed, in milliseconds. Its button appears under the finger
/// that sent the answer.
const CORRECTION_HOLD_MS: u32 = 900;

/// A player, together with their group and server in the current round.
struct Player<'a> {
    shared: &'a Shared,
    client: &'a Client,
    round: &'a Round,
    you: ParticipantId,
    /// The group's index.
    group_index: usize,
    group: &'a Group,
    seat: &'a Seat,
}

/// Returns whether a task's delay has passed. `task` holds the task's ID and its delay in
/// milliseconds. The delay restarts whenever the task changes.
#[hook]
fn use_is_due(task: Option<(u32, u32)>) -> bool {
    let expired = use_state_eq(|| None);
    let setter = expired.setter();
    use_effect_with(task, move |task| {
        let waiting = task.filter(|(_, delay_ms)| *delay_ms > 0);
        let timer =
            waiting.map(|(id, delay_ms)| Timeout::new(delay_ms, move || setter.set(Some(id))));
        move || drop(timer)
    });
    task.is_some_and(|(id, delay_ms)| delay_ms == 0 || *expired == Some(id))
}

/// Runs the election timer of the player's task, if it has one. Returns whether to ask the task's
/// questions, which the room allows only for the first timer that it hears of.
#[hook]
fn use_turn(room: &RoomState, round: Option<&Round>, task: Option<&Rc<Task>>) -> bool {
    let is_due = use_is_due(task.map(|task| (task.id, task.delay_ms)));
    let expired = round
        .zip(task)
        .filter(|(round, task)| is_due && task.delay_ms > 0 && round.reports_timeouts());
    let report = expired.map(|(round, task)| Move::Expire { round: round.index, task: task.id });
    let room = room.clone();
    use_effect_with(report, move |report| report.iter().for_each(|it| room.ask(it.clone().into())));
    is_due && expired.is_none()
}

/// Renders the current round for this participant. Use the round's index as this component's `key`,
/// so that its state resets for each new round.
#[component]
pub(super) fn GameScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let (you, play) = (room.client().and_then(|client| client.participant_id()), room.play());
    match you.zip(play.current()) {
        Some((you, round)) if round.needs_seat(you) => spectator(&shared, &room, round, you),
        _ => html! { <PlayerScreen /> },
    }
}

/// Renders the screen of a participant who has a server.
#[component]
fn PlayerScreen() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    // The ID of the last task whose correction the player dismissed.
    let dismissed = use_state_eq(|| None);
    let (client, play) = (room.client(), room.play());
    let player = client.as_deref().zip(play.current()).and_then(|(client, round)| {
        let you = client.participant_id()?;
        let (group_index, seat) = round.find_seat(you)?;
        Some(Player {
            shared: &shared,
            client,
            round,
            you,
            group_index,
            group: &round.groups[group_index],
            seat,
        })
    });
    let feedback = player.as_ref().and_then(|it| it.group.feedback(it.you));
    let correction_due = feedback
        .filter(|it| *dismissed != Some(it.task) && !it.decisions.iter().all(Decision::is_correct));
    let shows_assignment = !room.session().is_some_and(|session| session.has_begun_game());
    let task = player
        .as_ref()
        .filter(|it| !it.round.is_paused && !shows_assignment && correction_due.is_none());
    let task = task.and_then(|it| it.seat.task.as_ref().filter(|task| task.player == it.you));
    let is_due = use_turn(&room, player.as_ref().map(|it| it.round), task);
    let may_dismiss = use_is_due(correction_due.map(|it| (it.task, CORRECTION_HOLD_MS)));
    let awaited = player.as_ref().filter(|_| !shows_assignment).and_then(Player::awaited);
    let is_overdue = use_is_due(awaited.map(|(task, patience_ms)| (task.id, patience_ms)));
    use_vibration(if shows_assignment {
        Some(0)
    } else {
        task.filter(|_| is_due).map(|task| task.id.into())
    });
    let Some(player) = &player else {
        return html! {};
    };
    if let Some(feedback) = correction_due {
        let id = feedback.task;
        return player.correction(
            feedback,
            may_dismiss,
            Callback::from(move |_| dismissed.set(Some(id))),
        );
    }
    match task {
        _ if player.group.outcome().is_some() => player.finished(),
        _ if player.seat.away.contains(&player.you) => player.away(room.submit(Move::Join)),
        _ if shows_assignment => {
            let room = room.clone();
            player.assignment(Callback::from(move |_| room.change(Session::begin_game)))
        }
        Some(task) if is_due => player.turn(task),
        Some(task) => player.timer(task),
        None => {
            player.waiting(awaited.filter(|_| is_overdue).map(|(task, _)| player.skip(&room, task)))
        }
    }
}

/// Renders the screen for a participant who does not play a server in this round.
fn spectator(shared: &Shared, room: &RoomState, round: &Round, you: ParticipantId) -> Html {
    let offer = round.latecomer_seat().map(|(nth, server)| {
        let args = [("server", server.into()), ("group", group_name(shared, nth).into())];
        shared.texts.with(key!("game-join-as"), &args)
    });
    let status = match offer {
        _ if round.find_seat(you).is_some() => key!("game-no-turn"),
        Some(_) => key!("game-in-progress"),
        None => key!("room-waiting-for-presenter"),
    };
    html! {
        <Frame screen="late" status={shared.text(status)}>
            <div class="phone-center"><h2>{ title(shared, round.game) }</h2><p>{ prose(goal(shared, round.game)) }</p></div>
            if let Some(offer) = offer {
                <p>{ offer }</p>
                <Button class="main phone-main" name={shared.text(key!("game-join"))} onclick={room.submit(Move::Join)} />
            }
        </Frame>
    }
}

impl Player<'_> {
    fn frame(&self, screen: &'static str, status: String, content: Html) -> Html {
        let is_turn = matches!(screen, "turn" | "lots");
        html! { <Frame {screen} seat={(self.group_index, self.seat.server)} {status} {is_turn}>{ content }</Frame> }
    }

    fn state(&self) -> Html {
        let Self { shared, round, group, seat, .. } = self;
        let input = seat.task.as_ref().map(|task| &task.input);
        let has_healed = round.game == Game::Rollback
            && group.cluster().network().is_whole()
            && group.outcome().is_none();
        html! {
            <>
                { server_state(shared, Some(round.game), group.cluster(), seat.server, input) }
                if has_healed { <p class="phone-healed">{ shared.text(key!("game-healed")) }</p> }
            </>
        }
    }

    fn last_turn(&self) -> Option<Html> {
        Some(last_turn(self.shared, self.group.feedback(self.you)?, self.seat.server))
    }

    /// Lists the group's servers and says which of them are simulated because they have no player.
    fn servers(&self) -> Html {
        let (texts, seats) = (&self.shared.texts, self.group.seats());
        let all: ServerSet = seats.iter().map(|seat| seat.server).collect();
        let simulated: ServerSet =
            seats.iter().filter(|seat| seat.players.is_empty()).map(|seat| seat.server).collect();
        let line =
            |key, servers| texts.with(key, &[("servers", explain::servers(texts, servers).into())]);
        html! {
            <p class="phone-label">
                { line(key!("game-servers"), all) }
                if !simulated.is_empty() { { " " }{ line(key!("game-simulated"), simulated) } }
            </p>
        }
    }

    /// Names the other players of this server, if it has any.
    fn partners(&self) -> Option<Html> {
        let partners = self.seat.present().filter(|id| *id != self.you);
        let names: Vec<String> =
            partners.map(|id| name_by_id(self.shared, self.client.room(), id)).collect();
        let args = [("names", names.join(", ").into())];
        (!names.is_empty())
            .then(|| html! { <p>{ self.shared.texts.with(key!("game-shared"), &args) }</p> })
    }

    fn mailboxes(&self) -> Html {
        let count = [("count", self.group.inbox(self.seat.server).len().into())];
        html! {
            <div class="phone-mail">
                <p class="phone-label">{ self.shared.texts.with(key!("game-inbox"), &count) }</p>
                { outbox(self.shared, self.group, self.seat.server) }
            </div>
        }
    }

    /// Renders the opening screen, which reveals the player's server, their group and the game's
    /// goal.
    fn assignment(&self, onclick: Callback<MouseEvent>) -> Html {
        let Self { shared, round, seat, .. } = self;
        self.frame("lots", shared.texts.get(key!("game-lots-status")), html! {
            <>
                <div class="phone-center">
                    <div class="phone-lot">
                        <p>{ shared.text(key!("game-lots")) }</p>
                        <p class="phone-big">{ seat.server.to_string() }</p>
                        <p>{ group_name(shared, self.group_index) }</p>
                    </div>
                    { self.partners() }
                    <h2>{ title(shared, round.game) }</h2>
                    <p>{ prose(goal(shared, round.game)) }</p>
                    <p class="phone-label">{ prose(shared.text(key!("game-how"))) }</p>
                    { self.servers() }
                </div>
                <Button class="main phone-main" name={shared.text(key!("game-begin"))} {onclick} />
            </>
        })
    }

    fn turn(&self, task: &Rc<Task>) -> Html {
        self.frame(
            "turn",
            instruction(self.shared, &task.input),
            html! {
                <>
                    { self.state() }
                    { self.mailboxes() }
                    <div class="phone-task">
                        <TaskForm key={task.id} round={self.round.index} task={task.clone()}
                            is_joint={is_joint(self.group.cluster(), self.seat.server)}>
                            { self.last_turn() }
                            { variables(self.shared) }
                        </TaskForm>
                    </div>
                </>
            },
        )
    }

    fn timer(&self, task: &Task) -> Html {
        let server = self.group.cluster().node(self.seat.server).and_then(Node::up);
        let help = match server.map(|server| server.role().kind()) {
            Some(RoleKind::Candidate) => key!("game-timer-again"),
            _ => key!("game-timer-help"),
        };
        self.frame("timer", self.shared.texts.get(key!("game-timer")), html! {
            <>
                { self.state() }
                <div class="phone-center">
                    <svg key={task.id} class="phone-timer" viewBox="0 0 36 36" aria-hidden="true"
                        style={format!("--delay: {}ms", task.delay_ms)}>
                        <circle cx="18" cy="18" r="15" /><circle cx="18" cy="18" r="15" pathLength="1" />
                    </svg>
                    <p key="help">{ self.shared.text(help) }</p>
                </div>
                { self.last_turn() }
            </>
        })
    }

    /// Returns the oldest task of another player in the group, and how long to wait for it in
    /// milliseconds. There is no point in waiting for a player who has left the room.
    fn awaited(&self) -> Option<(&Task, u32)> {
        let tasks = self.group.tasks().map(Rc::as_ref);
        let has_left = |task: &Task| !self.client.room().participants.contains_key(&task.player);
        let others = tasks.filter(|task| task.player != self.you && !self.round.is_paused);
        let timed = others.map(|task| (task, if has_left(task) { 0 } else { PATIENCE_MS }));
        timed.min_by_key(|(task, patience_ms)| (*patience_ms, task.id))
    }

    /// Renders the offer to continue without the player of a task.
    fn skip(&self, room: &RoomState, task: &Task) -> Html {
        let name = [("name", name_by_id(self.shared, self.client.room(), task.player).into())];
        let onclick = room.submit(Move::Skip { round: self.round.index, task: task.id });
        html! {
            <div class="phone-skip">
                <Button name={self.shared.texts.with(key!("game-skip"), &name)} {onclick} />
                <p class="phone-label">{ self.shared.text(key!("game-skip-help")) }</p>
            </div>
        }
    }

    fn waiting(&self, skip: Option<Html>) -> Html {
        let Self { shared, round, group, seat, .. } = self;
        let status = match group.cluster().node(seat.server).is_some_and(Node::is_crashed) {
            true => shared.texts.get(key!("game-crashed")),
            false => group_status(shared, self.client, round, group),
        };
        self.frame("waiting", status, html! {
            <>
                { self.partners() }
                { self.state() }
                { self.mailboxes() }
                if group.is_timer_held(seat.server) { <p>{ shared.text(key!("game-timer-held")) }</p> }
                { skip }
                { self.last_turn() }
                { variables(shared) }
                <div class="phone-goal"><h2>{ title(shared, round.game) }</h2><p>{ prose(goal(shared, round.game)) }</p></div>
            </>
        })
    }

    fn correction(
        &self,
        feedback: &Feedback,
        may_dismiss: bool,
        onclick: Callback<MouseEvent>,
    ) -> Html {
        let reason = (!may_dismiss).then(|| self.shared.text(key!("game-mistake")));
        self.frame("mistake", self.shared.texts.get(key!("game-mistake")), html! {
            <>
                { correction(self.shared, self.round.game, feedback, self.seat.server) }
                <Button class="main phone-main" name={self.shared.text(key!("seat-go-on"))} {reason} {onclick} />
            </>
        })
    }

    fn away(&self, onclick: Callback<MouseEvent>) -> Html {
        self.frame("away", self.shared.texts.get(key!("game-away")), html! {
            <>
                { self.state() }
                <p class="phone-center">{ self.shared.text(key!("game-away-help")) }</p>
                <Button class="main phone-main" name={self.shared.text(key!("game-return"))} {onclick} />
            </>
        })
    }

    fn finished(&self) -> Html {
        let Self { shared, round, group, .. } = self;
        let tally = Tally::of(group.decisions().iter().filter(|it| it.player == self.you));
        self.frame("finished", shared.texts.get(key!("room-waiting-for-presenter")), html! {
            <>
                { self.state() }
                <div class="phone-center">
                    <p class="phone-label">{ title(shared, round.game) }</p>
                    <h2 class="phone-outcome">{ group_status(shared, self.client, round, group) }</h2>
                    if let Some(text) = group_violation(shared, group) {
                        <p>{ text }</p>
                    }
                    <p>{ tally_text(shared, tally) }</p>
                    if self.seat.away.contains(&self.you) { <p class="phone-label">{ shared.text(key!("game-away-help")) }</p> }
                </div>
            </>
        })
    }
}
