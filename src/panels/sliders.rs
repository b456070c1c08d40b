//! The sliders that change the timing and the network during a run.

use app_state::ClusterAction;
use cluster::{Command, Settings};
use text::key;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::parameter::Parameter;
use super::scales::{Scale, Scales};
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct SlidersProps {
    pub(super) settings: Settings,
}

fn position(event: &Event) -> Option<u64> {
    event.target_unchecked_into::<HtmlInputElement>().value().parse().ok()
}

/// Renders the sliders. The numbers follow a drag, and its end issues one command.
#[component]
pub(super) fn Sliders(&SlidersProps { settings }: &SlidersProps) -> Html {
    let shared = use_shared();
    // The slider that is being dragged, and its position.
    let drag = use_state(|| None::<(Parameter, u64)>);
    let shown = drag.map_or(settings, |(parameter, value)| parameter.slide(settings, value));
    let scales = use_mut_ref(Scales::default);
    scales.borrow_mut().include(&settings);
    let set = |changed| ClusterAction::Execute(Command::set(changed));
    let slider = |parameter: Parameter| {
        let (current, value) = (parameter.value(&settings), parameter.value(&shown));
        let (oninput, onblur) = (drag.setter(), drag.setter());
        let oninput = move |event: InputEvent| {
            // A drag that returns to its start ends without a `change` event.
            let moved = position(&event).filter(|value| *value != current);
            oninput.set(moved.map(|value| (parameter, value)));
        };
        let onchange = {
            let (shared, drag) = (shared.clone(), drag.setter());
            move |event: Event| {
                let changed = position(&event).map(|value| parameter.slide(settings, value));
                if let Some(changed) = changed.filter(|changed| *changed != settings) {
                    shared.dispatch(set(changed));
                }
                drag.set(None);
            }
        };
        // Moving the thumb during a drag would keep the browser from reporting its end.
        let thumb = drag.filter(|(dragged, _)| *dragged == parameter).map_or(value, |drag| drag.1);
        let Scale { start, end, step } = scales.borrow().of(parameter);
        html! {
            <label class="slider">
                <span>{ shared.text(parameter.key()) }</span>
                <input type="range" min={start.to_string()} max={end.to_string()}
                    step={step.to_string()} value={thumb.to_string()} aria-valuetext={value.to_string()}
                    {oninput} {onchange} onblur={move |_| onblur.set(None)} />
                <b aria-hidden="true">{ value }</b>
            </label>
        }
    };
    let reset = |settings, parameter: Parameter| {
        parameter.set(settings, parameter.value(&Settings::default()))
    };
    let defaults = Parameter::ALL.into_iter().fold(settings, reset);
    let reason = (defaults == settings).then(|| shared.text(key!("settings-at-defaults")));
    html! {
        <div class="sliders">
            <div class="sliders-top">
                <h3>{ shared.text(key!("settings-timing")) }</h3>
                <Button name={shared.text(key!("settings-reset"))} {reason} onclick={shared.callback(set(defaults))} />
            </div>
            { for Parameter::ALL.map(slider) }
        </div>
    }
}
