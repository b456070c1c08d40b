//! The Settings panel: the timing and the Raft options that can be changed during a run.

use app_state::ClusterAction;
use cluster::Settings;
use script::switches::{Switch, Unit};
use text::{Key, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::faults::FaultSwitch;
use super::setting::Setting;
use super::sliders::Sliders;
use crate::ui::field::{on_enter, unsent_text};
use crate::ui::names::switch_action;
use crate::ui::number::{NumberUnit, read_whole};
use crate::ui::number_keys::step_on_arrows;
use crate::ui::shared::{Shared, use_shared};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingsProps {
    pub(super) settings: Settings,
    /// The probability of random faults as a percentage, or `None` if fault injection is off.
    pub(super) fault_percent: Option<u8>,
}

/// Renders the sliders, and a switch and a description for each option. Options that take a value
/// also get a number field.
#[component]
pub(super) fn SettingList(props: &SettingsProps) -> Html {
    let shared = use_shared();
    let error: InvalidInput = use_state(|| None);
    let row = |(nth, switch): (usize, Switch)| {
        let (name, description) = switch.keys();
        let id = AttrValue::from(format!("explains-setting-{nth}"));
        let value = switch.value(&props.settings);
        let (first, ..) = switch.range();
        let next = if value.is_some() { None } else { Some(first) };
        let number = value.filter(|_| switch.unit() != Unit::None);
        let invalid = error.as_ref().filter(|invalid| invalid.0 == switch && number.is_some());
        html! {
            <Setting {name} {description} {id} on={value.is_some()} action={switch_action(switch)}
                onclick={shared.callback(ClusterAction::Switch(switch, next))}>
                if let Some(number) = number {
                    <NumberField {switch} error={error.clone()}
                        value={invalid.map_or(number.to_string(), |invalid| invalid.1.clone())} />
                }
                <p class="mistake" role="alert">{ invalid.map(|_| range_error(&shared, switch)) }</p>
            </Setting>
        }
    };
    let group = |title: Key, extra: Html| {
        let switches = Switch::ALL.into_iter().enumerate().filter(|(_, it)| heading(*it) == title);
        html! { <div><h3>{ shared.text(title) }</h3>{ extra }{ for switches.map(row) }</div> }
    };
    html! {
        <div class="settings">
            <Sliders settings={props.settings} />
            { group(key!("settings-elections"), html! {}) }
            { group(key!("settings-log"), html! {}) }
            { group(key!("client-label"), html! {}) }
            { group(key!("settings-faults"), html! { <FaultSwitch percent={props.fault_percent} /> }) }
        </div>
    }
}

fn heading(switch: Switch) -> Key {
    match switch {
        Switch::PreVote | Switch::LeaderStickiness | Switch::CheckQuorum => {
            key!("settings-elections")
        }
        Switch::NoOp
        | Switch::SnapshotAt
        | Switch::BackUpByTerms
        | Switch::Pipeline
        | Switch::SingleServerChanges => key!("settings-log"),
        Switch::ClientRetry | Switch::Lease => key!("client-label"),
        Switch::Disk => key!("settings-faults"),
    }
}

/// An option and the invalid text that the user typed into its number field. The text stays in the
/// field until the user corrects it.
type InvalidInput = UseStateHandle<Option<(Switch, String)>>;

fn number_key(switch: Switch) -> Key {
    match switch.unit() {
        _ if switch == Switch::Disk => key!("setting-disk-ms"),
        Unit::Milliseconds => key!("setting-after-ms"),
        Unit::Messages => key!("setting-messages"),
        Unit::None | Unit::Entries => key!("setting-at-entries"),
    }
}

fn range_error(shared: &Shared, switch: Switch) -> String {
    let (_, min, max) = switch.range();
    let name = shared.texts.get(number_key(switch));
    let args = [("field", name.into()), ("min", min.into()), ("max", max.into())];
    shared.texts.with(key!("new-error"), &args)
}

fn number_unit(switch: Switch) -> NumberUnit {
    if switch.unit() == Unit::Milliseconds { NumberUnit::Milliseconds } else { NumberUnit::Count }
}

/// Returns the number in a switch's field, if it is valid.
fn typed_value(shared: &Shared, switch: Switch, field: &HtmlInputElement) -> Option<u64> {
    let (_, min, max) = switch.range();
    let number = read_whole(&shared.texts, &field.value(), number_unit(switch));
    number.filter(|number| (min..=max).contains(number))
}

#[derive(Clone, PartialEq, Properties)]
struct NumberFieldProps {
    switch: Switch,
    value: String,
    error: InvalidInput,
}

#[component]
fn NumberField(props: &NumberFieldProps) -> Html {
    let (shared, node) = (use_shared(), use_node_ref());
    let NumberFieldProps { switch, ref value, ref error } = *props;
    let (_, min, max) = switch.range();
    // On a busy page, one number can be rendered while the next is already being typed.
    let value = unsent_text(&node).unwrap_or_else(|| value.clone());
    let is_invalid = error.as_ref().is_some_and(|invalid| invalid.0 == switch);
    let onchange = {
        let (shared, error) = (shared.clone(), error.clone());
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            match typed_value(&shared, switch, &field) {
                Some(number) => {
                    error.set(None);
                    shared.dispatch(ClusterAction::Switch(switch, Some(number)));
                }
                None => error.set(Some((switch, field.value()))),
            }
        })
    };
    let onkeydown = {
        let shared = shared.clone();
        // Whether or not Enter leaves the field, `change` follows.
        on_enter(move |field| typed_value(&shared, switch, field).is_some())
    };
    html! {
        <label class="field" onkeydown={step_on_arrows(&shared.texts, number_unit(switch), (min, max))}>
            <span>{ shared.text(number_key(switch)) }</span>
            <input type="text" inputmode="numeric" autocomplete="off" {value} required=true ref={node} data-keeps-focus=""
                aria-invalid={is_invalid.then_some("true")} {onchange} {onkeydown} />
        </label>
    }
}
