//! The feedback for a user who plays a server. It shows each of their answers next to what Raft
//! does.

use app_state::{SeatAction, Verdict};
use explain::Explanation;
use lesson::seat::{Answer, Points, Question, Turn};
use text::{Key, key};
use yew::prelude::*;

use super::labels::{answer_text, question_text, score_text};
use crate::ui::button::Button;
use crate::ui::prose::prose;
use crate::ui::shared::Shared;

/// Returns the verdict's heading, which gives the number of correct answers if the user answered.
pub(super) fn result(shared: &Shared, verdict: &Verdict) -> String {
    let server = verdict.turn.server();
    let Some(answers) = &verdict.answers else {
        return shared.texts.with(key!("seat-shown"), &[("server", server.into())]);
    };
    let correct = answers.iter().filter(|(_, is_correct)| *is_correct).count();
    score_text(shared, key!("seat-result"), Some(server), Points { correct, asked: answers.len() })
}

/// Renders each question with the user's answer and the correct answer. An explanation follows the
/// list.
pub(super) fn comparison(shared: &Shared, verdict: &Verdict) -> Html {
    let turn = &verdict.turn;
    let answers = verdict.answers.as_deref().unwrap_or_default();
    let item = |(nth, question): (usize, &Question)| {
        comparison_item(shared, turn, question, answers.get(nth))
    };
    let lines = explain::explain_step_with_state(&shared.texts, turn.before(), turn.events());
    let server_lines = lines.iter().filter(|line| line.server == Some(turn.server()));
    html! {
        <>
            <ul class="seat-answers">{ for turn.questions().iter().enumerate().map(item) }</ul>
            <h3>{ shared.text(key!("seat-why")) }</h3>
            { for server_lines.map(explanation) }
            if turn.confirms_read() {
                <p class="seat-remark">{ shared.text(key!("seat-read-index")) }</p>
            }
            <div class="panel-row seat-buttons">
                <Button class="main seat-main" key_name="A" name={shared.text(key!("seat-go-on"))}
                    onclick={shared.callback(SeatAction::Continue)} />
                if verdict.deviation().is_some() {
                    <Button name={shared.text(key!("seat-deviate"))}
                        onclick={shared.callback(SeatAction::Deviate)} />
                }
            </div>
        </>
    }
}

fn comparison_item(
    shared: &Shared,
    turn: &Turn,
    question: &Question,
    answer: Option<&(Answer, bool)>,
) -> Html {
    let labeled = |key: Key, answer: &Answer| {
        shared.texts.with(key, &[("answer", answer_text(shared, turn, answer).into())])
    };
    let (class, symbol, name) = match answer {
        Some((_, true)) => ("right", "✓", Some(key!("seat-right"))),
        Some((_, false)) => ("wrong", "✗", Some(key!("seat-wrong"))),
        None => ("shown", "·", None),
    };
    let section = question.rule.map(|rule| format!(" · {}", rule.section()));
    let wrong = answer.filter(|(_, is_correct)| !is_correct);
    // A question can have two correct answers. Show the one that the user gave.
    let correct =
        answer.filter(|(_, is_correct)| *is_correct).map_or(&question.correct, |(given, _)| given);
    html! {
        <li class={class}>
            <span class="seat-sign" aria-hidden="true">{ symbol }</span>
            <div>
                <p>
                    if let Some(name) = name {
                        <b class="seat-mark">{ shared.text(name) }</b>{ " · " }
                    }
                    { question_text(shared, question.topic) }
                </p>
                if let Some((answer, _)) = wrong {
                    <p><del>{ labeled(key!("seat-your-answer"), answer) }</del></p>
                }
                <p><b>{ labeled(key!("seat-does"), correct) }</b><small>{ section }</small></p>
            </div>
        </li>
    }
}

fn explanation(line: &Explanation) -> Html {
    html! {
        <p class="changed-why">
            if !line.section.is_empty() { <small>{ line.section }</small> }
            { prose(&line.text) }
        </p>
    }
}
