//! The election experiment's form: the settings, the presets and the progress bar.

use experiment::{Error, Logs, Parameter, VARYING_RANDOMNESS, VARYING_TIMEOUT};
use text::key;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::lab::{Failure, Lab};
use super::{labels, session};
use crate::ui::button::Button;
use crate::ui::field::finish_text;
use crate::ui::focus;
use crate::ui::repository::with_program_link;
use crate::ui::select::use_select_value;
use crate::ui::shared::{Shared, use_shared};

/// The text fields that are hidden at first.
const MORE_FIELDS: [Parameter; 3] = [Parameter::Disk, Parameter::Trials, Parameter::Seed];

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FormProps {
    pub(super) lab: Lab,
}

/// Renders the form.
#[component]
pub(super) fn Form(props: &FormProps) -> Html {
    let shared = use_shared();
    let lab = &props.lab;
    let shows_all = use_state_eq(|| false);
    let is_equal = lab.field(Parameter::Logs) == Logs::Equal.name();
    let logs = use_select_value(if is_equal { Logs::Equal } else { Logs::Unequal }.name());
    let onsubmit = {
        let texts = shared.texts.clone();
        let hidden: &[Parameter] = if *shows_all { &[] } else { &MORE_FIELDS };
        move |event: SubmitEvent| {
            event.prevent_default();
            let mut failure = None;
            session::update(|lab| {
                lab.run_form(&texts, hidden);
                failure = lab.failure().cloned();
            });
            match failure {
                Some(Failure::Setup(Error::Invalid(parameter))) => {
                    focus::first(&format!(".experiment-form [name={}]", parameter.name()));
                }
                _ => finish_text(),
            }
        }
    };
    let toggle = {
        let shows_all = shows_all.clone();
        move |_: MouseEvent| shows_all.set(!*shows_all)
    };
    let field = |parameter| field(&shared, lab, parameter);
    html! {
        <form class="experiment-form" {onsubmit}>
            <div class="experiment-row">
                { for [Parameter::Timeout, Parameter::Latency, Parameter::Servers].map(field) }
                <button type="submit" class="button main">{ shared.text(key!("experiment-run")) }</button>
                <Button name={shared.text(key!("experiment-more"))} pressed={*shows_all} onclick={toggle} />
                <div class="experiment-presets" role="group" aria-labelledby="experiment-presets">
                    <span id="experiment-presets">{ shared.text(key!("experiment-presets")) }</span>
                    <Button name={shared.text(key!("experiment-preset-randomness"))}
                        onclick={session::callback(|lab| lab.run_preset(VARYING_RANDOMNESS))} />
                    <Button name={shared.text(key!("experiment-preset-timeout"))}
                        onclick={session::callback(|lab| lab.run_preset(VARYING_TIMEOUT))} />
                </div>
            </div>
            <div class="experiment-row" hidden={!*shows_all}>
                { for MORE_FIELDS.map(field) }
                { logs_field(&shared, logs) }
            </div>
            { status(&shared, lab) }
        </form>
    }
}

fn field(shared: &Shared, lab: &Lab, parameter: Parameter) -> Html {
    let oninput = move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        session::update(|lab| lab.set_field(parameter, text));
    };
    let is_invalid = lab.failure() == Some(&Failure::Setup(Error::Invalid(parameter)));
    // On a phone, ask for the numeric keypad only if the field takes a single number. A range needs
    // a dash, which the keypad lacks.
    let is_count = matches!(parameter, Parameter::Servers | Parameter::Trials | Parameter::Seed);
    html! {
        <label>
            <span>{ shared.text(labels::field(parameter)) }</span>
            <input name={parameter.name()} value={lab.field(parameter).to_owned()} autocomplete="off"
                inputmode={is_count.then_some("numeric")} aria-invalid={is_invalid.then_some("true")}
                data-keeps-focus="" {oninput} />
        </label>
    }
}

fn logs_field(shared: &Shared, node: NodeRef) -> Html {
    let onchange = |event: Event| {
        let text = event.target_unchecked_into::<HtmlSelectElement>().value();
        session::update(|lab| lab.set_field(Parameter::Logs, text));
    };
    let option = |logs: Logs| {
        html! { <option value={logs.name()}>{ shared.text(labels::logs(logs)) }</option> }
    };
    html! {
        <label>
            <span>{ shared.text(labels::field(Parameter::Logs)) }</span>
            <select ref={node} {onchange}>{ for [Logs::Unequal, Logs::Equal].map(option) }</select>
        </label>
    }
}

/// Renders the status area, which shows the progress and any error. It also has a summary for
/// screen readers, which appears once all trials have run.
fn status(shared: &Shared, lab: &Lab) -> Html {
    let texts = &shared.texts;
    let progress = lab.running().map(|series| {
        let (done, total) = (series.results.trials().len(), u64::from(series.setup.trials));
        let name = labels::name(texts, &series.setup);
        let args = [("timeout", name.into()), ("done", done.into()), ("total", total.into())];
        html! {
            <>
                <Button name={shared.text(key!("experiment-cancel"))} onclick={session::callback(Lab::cancel)} />
                <progress value={done.to_string()} max={total.to_string()} aria-labelledby="experiment-progress" />
                <span id="experiment-progress">{ texts.with(key!("experiment-progress"), &args) }</span>
            </>
        }
    });
    let result = lab.selected().filter(|_| progress.is_none());
    html! {
        <div class="experiment-status">
            { progress }
            <p class="experiment-error" role="alert">{ lab.failure().map(|failure| with_program_link(&labels::failure(texts, failure))) }</p>
            <p class="visually-hidden" role="status">{ result.map(|series| labels::summary(texts, series)) }</p>
        </div>
    }
}
