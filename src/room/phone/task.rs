//! The view of a player's turn in a role-play game. It shows the next input to the player's server,
//! the questions about that input, and the correction after a wrong answer. An input and its
//! questions together form a *task*.

use std::rc::Rc;

use cluster::{Cluster, Event};
use raft::{MessageKind, ServerId};
use role_play::{Choice, Decision, Feedback, Game, Input, Move, Question, Task, Topic};
use text::{Key, key};
use yew::prelude::*;

use super::server::server_state;
use crate::room::controller::RoomState;
use crate::room::game_labels::{choice_text, question_and_rule};
use crate::seat::{cells, message_card};
use crate::ui::button::Button;
use crate::ui::prose::prose;
use crate::ui::shared::{Shared, use_shared};

/// Returns the instruction for the top of the screen.
pub(super) fn instruction(shared: &Shared, input: &Input) -> String {
    let texts = &shared.texts;
    match input {
        Input::Message(envelope) => {
            texts.with(key!("game-do-message"), &[("from", envelope.from.into())])
        }
        Input::Timeout => texts.get(key!("game-do-timeout")),
        Input::Request(value) => {
            texts.with(key!("game-do-request"), &[("value", value.as_str().into())])
        }
        Input::Heartbeat => texts.get(key!("game-do-heartbeat")),
        Input::ChangeMembers(_) => texts.get(key!("game-do-change")),
    }
}

/// Returns the label of the button that completes a task.
fn action(shared: &Shared, input: &Input) -> String {
    let send =
        |kind: MessageKind| shared.texts.with(key!("game-send"), &[("kind", kind.name().into())]);
    match input {
        Input::Message(envelope) if envelope.message.kind().is_reply() => {
            shared.texts.get(key!("game-update"))
        }
        Input::Message(_) => shared.texts.get(key!("game-send-reply")),
        Input::Timeout => send(MessageKind::RequestVote),
        Input::Request(_) | Input::Heartbeat | Input::ChangeMembers(_) => {
            send(MessageKind::AppendEntries)
        }
    }
}

/// Renders the task's message, if it has one, and any help text for the task.
fn input_card(shared: &Shared, task: &Task) -> Html {
    let help = match &task.input {
        Input::Heartbeat => Some(shared.texts.get(key!("game-heartbeat-help"))),
        Input::ChangeMembers(target) => {
            let servers = explain::servers(&shared.texts, *target);
            Some(shared.texts.with(key!("game-change-help"), &[("servers", servers.into())]))
        }
        _ => task.questions.is_empty().then(|| shared.texts.get(key!("game-routine"))),
    };
    html! {
        <>
            if let Input::Message(envelope) = &task.input { { message_card(shared, envelope) } }
            if let Some(help) = help { <p>{ prose(help) }</p> }
        </>
    }
}

/// Properties of [`TaskForm`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct TaskFormProps {
    /// The round's index.
    pub(super) round: usize,
    pub(super) task: Rc<Task>,
    /// Whether the server is using a joint configuration.
    pub(super) is_joint: bool,
    /// The content between the question and the button.
    pub(super) children: Html,
}

/// Renders a task's questions one at a time, and submits the answers. Use the task's ID as this
/// component's `key`, so that its state resets for each new task.
#[component]
pub(super) fn TaskForm(props: &TaskFormProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let TaskFormProps { round, task, is_joint, children } = props;
    // The answers to the earlier questions, and the choice selected for the current one.
    let form = use_state_eq(|| (Vec::<u8>::new(), None::<u8>));
    let (earlier, selected) = &*form;
    let question = task.questions.get(earlier.len());
    let answers: Vec<u8> = earlier.iter().chain(selected).copied().collect();
    let (name, onclick) = if earlier.len() + 1 < task.questions.len() {
        let form = form.setter();
        (
            shared.texts.get(key!("game-next")),
            Callback::from(move |_| form.set((answers.clone(), None))),
        )
    } else {
        (
            action(&shared, &task.input),
            room.submit(Move::Play { round: *round, task: task.id, answers }),
        )
    };
    let is_sending = room.client().is_some_and(|client| !client.is_idle());
    let reason = match question {
        Some(_) if selected.is_none() => Some(shared.text(key!("game-choose"))),
        _ => is_sending.then(|| shared.text(key!("game-sending"))),
    };
    let onselect = {
        let (form, earlier) = (form.setter(), earlier.clone());
        Callback::from(move |nth| form.set((earlier.clone(), Some(nth))))
    };
    html! {
        <>
            { input_card(&shared, task) }
            { for question.map(|question| choices(&shared, task, question, *is_joint, *selected, &onselect)) }
            { children.clone() }
            <Button class="main phone-main" {name} {reason} {onclick} />
        </>
    }
}

fn choices(
    shared: &Shared,
    task: &Task,
    question: &Question,
    is_joint: bool,
    selected: Option<u8>,
    onselect: &Callback<u8>,
) -> Html {
    let (prompt, rule) =
        (question_and_rule(question.topic).0, rule_text(shared, question.topic, is_joint));
    let button = |nth: u8| {
        let choice = &question.choices[usize::from(nth)];
        let name = choice_text(shared, question.topic, choice);
        html! {
            <button type="button" class="button" aria-label={name.clone()} onclick={onselect.reform(move |_| nth)}
                aria-pressed={(selected == Some(nth)).to_string()}>
                if let Choice::Log(log) = choice { { cells(shared, log, 1) } } else { { name } }
            </button>
        }
    };
    html! {
        <div class="phone-question" key={question.topic as usize} role="group" aria-labelledby="phone-question">
            <h2 id="phone-question">{ prose(shared.text(prompt)) }</h2>
            <div class="phone-choices">{ for task.display_order(question).into_iter().map(button) }</div>
            <details><summary>{ shared.text(key!("game-hint")) }</summary>{ prose(rule) }</details>
        </div>
    }
}

/// Returns the rule that answers a question about this topic.
fn rule_text(shared: &Shared, topic: Topic, is_joint: bool) -> String {
    let rule = shared.texts.get(question_and_rule(topic).1);
    match topic {
        Topic::AdvanceCommit | Topic::CountVotes if is_joint => {
            format!("{rule} {}", shared.texts.get(key!("game-rule-joint")))
        }
        _ => rule,
    }
}

/// Returns whether a server is using a joint configuration.
pub(super) fn is_joint(cluster: &Cluster, server: ServerId) -> bool {
    cluster.node(server).is_some_and(|node| node.configuration().is_joint())
}

/// Describes what the server did in one step, and why.
pub(super) fn explanation(
    shared: &Shared,
    before: &Cluster,
    events: &[Event],
    server: ServerId,
) -> Vec<Html> {
    let lines = explain::explain_step_with_state(&shared.texts, before, events);
    let server_lines = lines.into_iter().filter(|line| line.server == Some(server));
    server_lines.map(|line| html! { <p>{ prose(line.text) }</p> }).collect()
}

/// Describes what the server did in the player's latest task.
fn outcome(shared: &Shared, feedback: &Feedback, server: ServerId) -> Vec<Html> {
    match feedback.input {
        // The narration would call the timeout forced, because the timer ran on the phone.
        Input::Timeout => Vec::new(),
        _ => explanation(shared, &feedback.before, &feedback.events, server),
    }
}

/// Renders the result of the player's latest task. Renders nothing if the player made a mistake,
/// because [`correction`] handles that case.
pub(super) fn last_turn(shared: &Shared, feedback: &Feedback, server: ServerId) -> Html {
    let (lines, was_graded) = (outcome(shared, feedback, server), !feedback.decisions.is_empty());
    html! {
        if feedback.decisions.iter().all(Decision::is_correct) && (was_graded || !lines.is_empty()) {
            <div class="phone-right">
                <p class="phone-label">
                    { shared.text(key!("game-last-turn")) }
                    if was_graded { <b>{ " ✓ " }{ shared.text(key!("seat-right")) }</b> }
                </p>
                { for lines }
            </div>
        }
    }
}

/// Renders each wrong answer next to the correct answer and the rule behind it. Then shows the
/// server state and the message that the player saw when answering.
pub(super) fn correction(
    shared: &Shared,
    game: Game,
    feedback: &Feedback,
    server: ServerId,
) -> Html {
    let Feedback { input, before, .. } = feedback;
    let item = |decision: &Decision| {
        let topic = decision.question.topic;
        let line = |key: Key, choice| {
            shared.texts.with(key, &[("answer", choice_text(shared, topic, choice).into())])
        };
        html! {
            <section class="phone-correction">
                <h2>{ prose(shared.text(question_and_rule(topic).0)) }</h2>
                <p><del>{ line(key!("seat-your-answer"), &decision.given) }</del></p>
                <p><b>{ line(key!("seat-does"), &decision.question.correct) }</b></p>
                <p>{ prose(rule_text(shared, topic, is_joint(before, server))) }</p>
            </section>
        }
    };
    html! {
        <>
            { for feedback.decisions.iter().filter(|it| !it.is_correct()).map(item) }
            if feedback.took_effect {
                <p>{ shared.text(key!("game-took-effect")) }</p>
            } else {
                <p class="phone-label">{ shared.text(key!("game-corrected")) }</p>
                { for outcome(shared, feedback, server) }
            }
            <p class="phone-label">{ shared.text(key!("game-before")) }</p>
            { server_state(shared, Some(game), before, server, Some(input)) }
            if let Input::Message(envelope) = input { { message_card(shared, envelope) } }
        </>
    }
}
