//! The questions for a user who plays a server, and the controls for answering them. A *prompt* is
//! the set of questions about one input to that server.

use std::rc::Rc;

use app_state::{Prompt, SeatAction};
use lesson::seat::{Answer, Question, Turn};
use text::{Key, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::cards::{render_input, state_card};
use super::cells::{cells, first_shown_index};
use super::labels::{answer_text, question_text};
use crate::ui::button::Button;
use crate::ui::field::on_enter;
use crate::ui::icon::Icon;
use crate::ui::number::{NumberUnit, read_whole};
use crate::ui::number_keys::step_on_arrows;
use crate::ui::prose::prose;
use crate::ui::shared::{Shared, use_shared};

/// Renders the input that the server must handle, the server's state and the questions.
pub(super) fn questions(shared: &Shared, prompt: &Prompt) -> Html {
    let turn = &prompt.turn;
    let incomplete = prompt.complete().is_none().then(|| shared.text(key!("seat-incomplete")));
    let questions = turn.questions().iter().zip(&prompt.answers).enumerate();
    let question = |(nth, (question, answer)): (usize, (&Question, &Option<Answer>))| {
        html! {
            <QuestionRow turn={turn.clone()} {nth} question={question.clone()} answer={answer.clone()} />
        }
    };
    html! {
        <>
            <div class="seat-pair">
                { render_input(shared, turn) }
                { state_card(shared, turn) }
            </div>
            { for questions.map(question) }
            <div class="panel-row seat-buttons">
                <Button class="main seat-main" key_name="A" name={shared.text(key!("seat-answer"))}
                    reason={incomplete} onclick={shared.callback(SeatAction::Answer)} />
                <Button name={shared.text(key!("seat-show"))} key_name={(!prompt.is_answered()).then_some("→")}
                    onclick={shared.callback(SeatAction::Reveal)} />
            </div>
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct QuestionRowProps {
    turn: Rc<Turn>,
    nth: usize,
    question: Question,
    answer: Option<Answer>,
}

/// Renders a question with its choices.
#[component]
fn QuestionRow(props: &QuestionRowProps) -> Html {
    let shared = use_shared();
    let QuestionRowProps { turn, nth, question, answer } = props;
    let label = question_text(&shared, question.topic);
    let id = format!("seat-question-{nth}");
    let choice = |choice: &Answer| {
        html! {
            <Choice turn={turn.clone()} choice={choice.clone()} question={question.clone()}
                chosen={answer.as_ref() == Some(choice)}
                onclick={shared.callback(SeatAction::Choose(*nth, choice.clone()))} />
        }
    };
    html! {
        <div class="seat-question" role="group" aria-labelledby={id.clone()}>
            <p {id}>{ prose(&label) }</p>
            <div class="panel-row">
                if question.choices.is_empty() {
                    <Stepper nth={*nth} number={number_of(answer)} present={number_of(&question.previous)} {label} />
                }
                { for question.choices.iter().map(choice) }
            </div>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ChoiceProps {
    turn: Rc<Turn>,
    question: Question,
    choice: Answer,
    chosen: bool,
    onclick: Callback<MouseEvent>,
}

/// Renders one choice.
#[component]
fn Choice(props: &ChoiceProps) -> Html {
    let shared = use_shared();
    let ChoiceProps { turn, question, choice, chosen, onclick } = props;
    let name = answer_text(&shared, turn, choice);
    match choice {
        Answer::Log(log) => {
            let from = first_shown_index(question);
            html! {
                <button type="button" class="button seat-log" aria-pressed={chosen.to_string()}
                    aria-label={name} onclick={onclick.clone()}>{ cells(&shared, log, from) }</button>
            }
        }
        _ => html! { <Button {name} pressed={*chosen} onclick={onclick.clone()} /> },
    }
}

fn number_of(answer: &Option<Answer>) -> Option<u64> {
    if let Some(Answer::Number(number)) = answer { Some(*number) } else { None }
}

#[derive(Clone, PartialEq, Properties)]
struct StepperProps {
    nth: usize,
    /// The answer, or `None` while the field's text is not a number.
    number: Option<u64>,
    /// The value before the input.
    present: Option<u64>,
    label: String,
}

/// Renders a number field with decrement and increment buttons.
#[component]
fn Stepper(props: &StepperProps) -> Html {
    let shared = use_shared();
    let StepperProps { nth, number, present, ref label } = *props;
    let choose = |number: u64| shared.callback(SeatAction::Choose(nth, Answer::Number(number)));
    let name = |key: Key| shared.texts.with(key, &[("question", label.clone().into())]);
    let current = number.or(present).unwrap_or_default();
    let at_start = (number == Some(0)).then(|| AttrValue::from("0"));
    let read = {
        let texts = shared.texts.clone();
        move |text: &str| read_whole(&texts, text, NumberUnit::Count)
    };
    let typed = use_state_eq(String::new);
    // The text stays as it was typed until a button changes the answer.
    let value = if read(&typed) == number { (*typed).clone() } else { current.to_string() };
    let is_invalid = number.is_none() && !value.is_empty();
    let oninput = {
        let (shared, read) = (shared.clone(), read.clone());
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let choose = |number| SeatAction::Choose(nth, Answer::Number(number));
            shared.dispatch(read(&text).map_or(SeatAction::Clear(nth), choose));
            typed.set(text);
        })
    };
    html! {
        <>
            <span class="seat-stepper" onkeydown={step_on_arrows(&shared.texts, NumberUnit::Count, (0, u64::MAX))}>
                <Button name={name(key!("seat-less"))} icon={Icon::Minus} compact=true reason={at_start}
                    onclick={choose(current.saturating_sub(1))} />
                <input type="text" inputmode="numeric" autocomplete="off" aria-label={label.clone()} {value}
                    aria-invalid={is_invalid.then_some("true")} {oninput}
                    onkeydown={on_enter(move |field| read(&field.value()).is_some())} />
                <Button name={name(key!("seat-more"))} icon={Icon::Plus} compact=true
                    onclick={choose(current.saturating_add(1))} />
            </span>
            if is_invalid { <span class="mistake" role="alert">{ shared.text(key!("seat-not-number")) }</span> }
        </>
    }
}
