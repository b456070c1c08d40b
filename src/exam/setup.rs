//! The form for setting up an exam. The form's buttons let the user start the exam, print it or
//! copy a link to it.

use std::rc::Rc;

use exam::{ExamPlan, PlanError, Task, Topic};
use text::{Key, Texts, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::paper::{ExamPaper, use_printing};
use super::question::ExamPage;
use super::storage::{link, load_form, save_form};
use crate::ui::browser::fresh_seed;
use crate::ui::button::Button;
use crate::ui::clipboard::{copy, select_all, use_copy_status};
use crate::ui::field::on_enter;
use crate::ui::link_address::{self, use_link_address};
use crate::ui::number::{NumberUnit, read_whole};
use crate::ui::shared::{Shared, use_shared};

/// The values of [`ExamPlan::PARAMETERS`].
type Values = [String; 3];

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ExamSetupProps {
    /// The values of an invalid link, which the form shows instead of its own.
    pub(super) linked: Option<Values>,
    pub(super) onstart: Callback<ExamPlan>,
    pub(super) onpractice: Callback<MouseEvent>,
}

/// Renders the form. It keeps its values, because a printed exam does not show the seed that its
/// answer key needs.
#[component]
pub(super) fn ExamSetup(props: &ExamSetupProps) -> Html {
    let shared = use_shared();
    let values =
        use_state_eq(|| props.linked.clone().or_else(load_form).unwrap_or_else(fresh_values));
    let status = use_copy_status((*values).clone());
    let address = use_link_address();
    let (paper, print) = use_printing((*values).clone());
    let plan = read_plan(&shared.texts, &values);
    let error = plan.as_ref().err().map(|error| AttrValue::from(describe(&shared, *error)));
    let button = |key: Key, class: Option<&'static str>, action: Callback<ExamPlan>| {
        let (plan, action) = (plan.clone().ok(), saving(&values, action));
        let onclick = move |_: MouseEvent| plan.iter().for_each(|it| action.emit(it.clone()));
        html! { <Button name={shared.text(key)} class={classes!(class)} reason={error.clone()} {onclick} /> }
    };
    let oncopy = {
        let (status, address) = (status.setter(), address.clone());
        Callback::from(move |plan| {
            copy(status.clone(), link(&address, &plan), key!("share-not-copied"))
        })
    };
    let onkeydown = start_on_enter(plan.clone().ok(), saving(&values, props.onstart.clone()));
    let onprint = |with_key: bool| {
        print.reform(move |plan: ExamPlan| html! { <ExamPaper {plan} {with_key} /> })
    };
    let onreseed = {
        let values = values.clone();
        move |_: MouseEvent| set(&values, 2, fresh_seed().to_string())
    };
    html! {
        <ExamPage progress="" task={None::<Rc<Task>>}>
            <div class="exam-form">
                <p>{ shared.text(key!("exam-intro")) }</p>
                <fieldset>
                    <legend>{ shared.text(key!("exam-topics")) }</legend>
                    { for Topic::ALL.iter().map(|topic| checkbox(&shared, &values, *topic)) }
                </fieldset>
                <div class="exam-fields" {onkeydown}>
                    { field(&shared, &values, 1, key!("exam-questions"), matches!(plan, Err(PlanError::Questions(_)))) }
                    { field(&shared, &values, 2, key!("exam-seed"), matches!(plan, Err(PlanError::Seed))) }
                    <Button name={shared.text(key!("exam-new-seed"))} onclick={onreseed} />
                </div>
                <p class="exam-wrong" role="alert">{ error.clone() }</p>
                <div class="exam-answers">
                    { button(key!("exam-start"), Some("main"), props.onstart.clone()) }
                    { button(key!("share-copy"), None, oncopy) }
                    { button(key!("exam-print"), None, onprint(false)) }
                    { button(key!("exam-print-key"), None, onprint(true)) }
                </div>
                <p role="status">{ status.map(|key| shared.text(key)) }</p>
                if status.is_some() { { link_address::warning(&shared, &address) } }
                if let Some(plan) = plan.as_ref().ok().filter(|_| *status == Some(key!("share-not-copied"))) {
                    <input readonly=true value={link(&address, plan)} aria-label={shared.text(key!("exam-link"))} onfocus={select_all} />
                }
                <div class="exam-answers exam-practice">
                    <p>{ shared.text(key!("exam-practice-intro")) }</p>
                    <Button name={shared.text(key!("exam-practice"))} onclick={props.onpractice.clone()} />
                </div>
            </div>
            { paper }
        </ExamPage>
    }
}

/// Returns the default values with a new seed.
fn fresh_values() -> Values {
    let [topics, questions, _] = ExamPlan::default().values();
    [topics, questions, fresh_seed().to_string()]
}

/// Returns a callback that saves the form before `action` uses it, even if the user has not edited it.
fn saving(values: &Values, action: Callback<ExamPlan>) -> Callback<ExamPlan> {
    let values = values.clone();
    action.reform(move |plan| {
        save_form(&values);
        plan
    })
}

/// Returns the `onkeydown` callback of the fields. Enter in a field starts a valid exam.
fn start_on_enter(plan: Option<ExamPlan>, onstart: Callback<ExamPlan>) -> Callback<KeyboardEvent> {
    on_enter(move |field| {
        let plan = plan.clone().filter(|_| field.tag_name() == "INPUT");
        plan.map(|plan| onstart.emit(plan)).is_some()
    })
}

/// Returns the plan that the form describes.
fn read_plan(texts: &Texts, [topics, questions, seed]: &Values) -> Result<ExamPlan, PlanError> {
    let digits = |typed| {
        let number = read_whole(texts, typed, NumberUnit::Count);
        number.map_or_default(|number| number.to_string())
    };
    ExamPlan::parse([topics, &digits(questions), &digits(seed)])
}

fn set(values: &UseStateHandle<Values>, nth: usize, value: String) {
    let mut next = Values::clone(values);
    next[nth] = value;
    save_form(&next);
    values.set(next);
}

fn checkbox(shared: &Shared, values: &UseStateHandle<Values>, topic: Topic) -> Html {
    let label = match topic {
        Topic::Elections => key!("exam-topic-elections"),
        Topic::Logs => key!("exam-topic-logs"),
        Topic::Safety => key!("exam-topic-safety"),
        Topic::Clients => key!("exam-topic-clients"),
    };
    let has = |topic: Topic| values[0].split(',').any(|name| name == topic.name());
    let toggled = Topic::ALL.iter().filter(|it| has(**it) != (**it == topic)).map(|it| it.name());
    let toggled = toggled.collect::<Vec<_>>().join(",");
    let (checked, values) = (has(topic), values.clone());
    html! {
        <label>
            <input type="checkbox" {checked} onchange={move |_| set(&values, 0, toggled.clone())} />
            { shared.text(label) }
        </label>
    }
}

fn field(
    shared: &Shared,
    values: &UseStateHandle<Values>,
    nth: usize,
    label: Key,
    is_invalid: bool,
) -> Html {
    let (value, values) = (values[nth].clone(), values.clone());
    let oninput = move |event: InputEvent| {
        set(&values, nth, event.target_unchecked_into::<HtmlInputElement>().value());
    };
    html! {
        <label>
            { shared.text(label) }
            <input inputmode="numeric" autocomplete="off" aria-invalid={is_invalid.then_some("true")} {value} {oninput} />
        </label>
    }
}

fn describe(shared: &Shared, error: PlanError) -> String {
    let texts = &shared.texts;
    match error {
        PlanError::Topics => {
            let names: Vec<&str> = Topic::ALL.iter().map(|topic| topic.name()).collect();
            texts.with(key!("exam-error-topics"), &[("topics", names.join(", ").into())])
        }
        PlanError::Questions(max) => {
            texts.with(key!("exam-error-questions"), &[("max", max.into())])
        }
        PlanError::Seed => texts.with(key!("exam-error-seed"), &[("max", u64::MAX.into())]),
    }
}
