//! A lesson page's multiple-choice question. A choice shows its feedback once it is selected. Only
//! one feedback is shown at a time, so that the question stays in view.

use app_state::{LessonAction, Reading};
use lesson::{Inline, MAX_CHOICES, PageAnswer, PageChoice};
use text::key;
use web_sys::Element;
use yew::prelude::*;

use super::glossary::scroll_into_view;
use super::markdown;
use crate::ui::prose::prose;
use crate::ui::shared::use_shared;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PageQuestionProps {
    choices: Vec<PageChoice>,
    /// The indices of the choices in display order.
    order: Vec<usize>,
    /// The user's answer so far.
    answer: PageAnswer,
    /// Whether there is an audience. If so, a selected choice is not graded until the answer is
    /// revealed, so that the audience can discuss it first.
    has_audience: bool,
    results: Html,
}

/// Renders the current page's question. If there is an audience, the poll `results` are shown below
/// the choices.
pub(super) fn page_question(reading: &Reading, has_audience: bool, results: Html) -> Html {
    html! {
        <PageQuestion choices={reading.choices().to_vec()} order={reading.lesson().choice_order(reading.page())}
            answer={reading.answer()} {has_audience} {results} />
    }
}

/// Renders the choices. Their numbers are also their keyboard shortcuts.
#[component]
fn PageQuestion(props: &PageQuestionProps) -> Html {
    let shared = use_shared();
    let PageQuestionProps { choices, order, answer, has_audience, results } = props;
    let is_settled = answer.is_settled(choices);
    let last_graded = use_last_graded(*answer);
    let choice = |(number, &nth): (usize, &usize)| {
        let choice = &choices[nth];
        let is_revealed = answer.is_graded(nth) || (answer.is_shown && choice.is_correct);
        let (verdict, class) = match choice.is_correct {
            true if answer.is_graded(nth) || choice.feedback.is_empty() => {
                (key!("lesson-choice-right"), "right")
            }
            true => (key!("lesson-choice-shown"), "right"),
            false => (key!("lesson-choice-wrong"), "wrong"),
        };
        let is_selected = answer.marked == Some(nth);
        let has_feedback = if is_settled { choice.is_correct } else { last_graded == Some(nth) };
        html! {
            <li class={is_revealed.then_some(class)}>
                // Use `aria-disabled`, because a disabled button would lose the focus.
                <button type="button" class="choice" aria-keyshortcuts={number.to_string()}
                    aria-disabled={(is_settled || is_revealed).then_some("true")}
                    aria-pressed={has_audience.then(|| is_selected.to_string())}
                    onclick={shared.callback(LessonAction::Choose(nth))}>
                    <b aria-hidden="true">{ number }</b>
                    <span>{ markdown::line(&choice.answer) }</span>
                </button>
                if is_revealed && has_feedback {
                    <ChoiceVerdict verdict={shared.text(verdict)} feedback={choice.feedback.clone()} />
                }
            </li>
        }
    };
    html! {
        <>
            <ol class={classes!("choices", if is_settled { "settled" } else { "unsettled" })}>
                { for (1..).zip(order).map(choice) }
            </ol>
            if *has_audience { { results.clone() } }
        </>
    }
}

/// Returns the choice that was graded most recently. After a reload or an undo, returns any graded
/// choice.
#[hook]
fn use_last_graded(answer: PageAnswer) -> Option<usize> {
    let previous = use_mut_ref(PageAnswer::default);
    *use_memo(answer, |&answer| {
        let previous = previous.replace(answer);
        let graded = (0..MAX_CHOICES).filter(|&nth| answer.is_graded(nth));
        graded.min_by_key(|&nth| previous.is_graded(nth))
    })
}

#[derive(Clone, PartialEq, Properties)]
struct ChoiceVerdictProps {
    verdict: AttrValue,
    feedback: Vec<Inline>,
}

/// Renders the verdict on a choice with its feedback, and scrolls it into view.
#[component]
fn ChoiceVerdict(props: &ChoiceVerdictProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| node.cast::<Element>().iter().for_each(scroll_into_view));
    }
    markdown::with_definitions(
        html! { <p ref={node}><b>{ prose(format!("{} ", props.verdict)) }</b>{ markdown::line(&props.feedback) }</p> },
    )
}
