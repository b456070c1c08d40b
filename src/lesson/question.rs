//! The answers to choose from on a page: each tells what is true of it once it has been chosen.

use app_state::{LessonAction, Reading};
use lesson::{Inline, PageAnswer, PageChoice};
use text::key;
use web_sys::Element;
use yew::prelude::*;

use super::words;
use crate::room::RoomAnswers;
use crate::ui::shared::use_shared;

/// Properties of [`PageQuestion`]: the choices and the reader's answer.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct PageQuestionProps {
    /// The answers to choose from.
    choices: Vec<PageChoice>,
    /// The reader's answer so far.
    answer: PageAnswer,
    /// Whether a choice is only marked until the answer is shown: a room talks about it first.
    is_for_a_room: bool,
}

/// The question of the page that is read.
pub(super) fn page_question(reading: &Reading, is_for_a_room: bool) -> Html {
    html! {
        <PageQuestion choices={reading.choices().to_vec()} answer={reading.answer()} {is_for_a_room} />
    }
}

/// The answers to choose from, with their numbers, which are also their keys.
#[component]
fn PageQuestion(props: &PageQuestionProps) -> Html {
    let shared = use_shared();
    let PageQuestionProps { choices, answer, is_for_a_room } = props;
    let is_settled = answer.is_settled(choices);
    let choice = |(nth, choice): (usize, &PageChoice)| {
        let is_revealed = answer.tells(nth) || (answer.is_shown && choice.is_right);
        let (verdict, class) = match choice.is_right {
            true => (key!("lesson-choice-right"), "right"),
            false => (key!("lesson-choice-wrong"), "wrong"),
        };
        let is_marked = answer.marked == Some(nth);
        html! {
            <li class={is_revealed.then_some(class)}>
                // What is disabled would lose the focus.
                <button type="button" class="choice" aria-keyshortcuts={(nth + 1).to_string()}
                    aria-disabled={(is_settled || is_revealed).then_some("true")}
                    aria-pressed={is_for_a_room.then(|| is_marked.to_string())}
                    onclick={shared.acting(LessonAction::Choose(nth))}>
                    <b aria-hidden="true">{ nth + 1 }</b>
                    <span>{ words::line(&choice.answer) }</span>
                </button>
                if is_revealed {
                    <ChoiceVerdict verdict={shared.text(verdict)} why={choice.why.clone()} />
                }
            </li>
        }
    };
    html! {
        <>
            <ol class={classes!("choices", is_settled.then_some("settled"))}>
                { for choices.iter().enumerate().map(choice) }
            </ol>
            if *is_for_a_room { <RoomAnswers /> }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ChoiceVerdictProps {
    verdict: AttrValue,
    why: Vec<Inline>,
}

/// The verdict on a choice, with its reason. It scrolls into view where space is short.
#[component]
fn ChoiceVerdict(props: &ChoiceVerdictProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| {
            if let Some(node) = node.cast::<Element>() {
                node.scroll_into_view_with_bool(false);
            }
        });
    }
    html! { <p ref={node}><b>{ &props.verdict }</b>{ " " }{ words::line(&props.why) }</p> }
}
