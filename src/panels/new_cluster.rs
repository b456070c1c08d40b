//! The New cluster panel, which starts a new simulation either from scratch, with settings that the
//! user chooses, or from the current state.

use std::rc::Rc;

use app_state::RunAction;
use cluster::{Rejection, Settings, SettingsError};
use raft::{ConfigError, MAX_SERVERS};
use text::{Key, Texts, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::parameter::Parameter;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::field::keep_keys;
use crate::ui::number::{NumberUnit, read_whole};
use crate::ui::number_keys::step_on_arrows;
use crate::ui::shared::use_shared;

/// Properties of [`NewCluster`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct NewClusterProps {
    /// The current settings, which are used to prefill the form.
    pub(super) settings: Settings,
    /// The reason why a new run cannot start from the current state, if there is one.
    pub(super) stop_reason: Option<Rejection>,
}

/// Renders the options to start from scratch or from the current state.
#[component]
pub(super) fn NewCluster(props: &NewClusterProps) -> Html {
    let shared = use_shared();
    html! {
        <>
            <NewForm settings={props.settings} />
            <div class="from-here">
                <FromHere reason={props.stop_reason} />
                <p class="panel-reason">{ shared.text(key!("new-from-here-help")) }</p>
            </div>
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct NewFormProps {
    settings: Settings,
}

/// The form's fields, in display order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NewClusterField {
    Servers,
    Seed,
    Parameter(Parameter),
}

impl NewClusterField {
    fn all() -> impl Iterator<Item = Self> {
        [Self::Servers, Self::Seed].into_iter().chain(Parameter::ALL.map(Self::Parameter))
    }

    fn key(self) -> Key {
        match self {
            Self::Servers => key!("new-servers"),
            Self::Seed => key!("new-seed"),
            Self::Parameter(parameter) => parameter.key(),
        }
    }

    fn unit(self) -> NumberUnit {
        match self {
            Self::Servers | Self::Seed => NumberUnit::Count,
            Self::Parameter(parameter) => parameter.unit(),
        }
    }

    fn range(self) -> (u64, u64) {
        match self {
            Self::Servers => (1, MAX_SERVERS as u64),
            Self::Seed => (0, 999_999),
            Self::Parameter(parameter) => parameter.range(),
        }
    }

    fn value(self, settings: &Settings) -> u64 {
        match self {
            Self::Servers => settings.servers as u64,
            Self::Seed => browser::fresh_seed(),
            Self::Parameter(parameter) => parameter.value(settings),
        }
    }

    fn set(self, settings: Settings, value: u64) -> Settings {
        match self {
            Self::Servers => Settings { servers: value as usize, ..settings },
            Self::Seed => Settings { seed: value, ..settings },
            Self::Parameter(parameter) => parameter.set(settings, value),
        }
    }
}

/// Renders the form. Every field but the seed defaults to the current setting.
#[component]
fn NewForm(props: &NewFormProps) -> Html {
    let shared = use_shared();
    let fields: Rc<Vec<NodeRef>> =
        use_memo((), |()| NewClusterField::all().map(|_| NodeRef::default()).collect());
    // The values that the user last submitted. They stay in the fields while an error is shown.
    let submitted = use_state(|| {
        NewClusterField::all()
            .map(|field| field.value(&props.settings).to_string())
            .collect::<Vec<_>>()
    });
    let error = use_state(|| None::<FieldError>);
    let onsubmit = {
        let (shared, fields) = (shared.clone(), fields.clone());
        let (submitted, error) = (submitted.setter(), error.setter());
        let current = props.settings;
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let text = |node: &NodeRef| node.cast::<HtmlInputElement>().map(|it| it.value());
            let typed: Vec<String> =
                fields.iter().map(|node| text(node).unwrap_or_default()).collect();
            match parse_settings(&shared.texts, &typed, current) {
                Ok(settings) => shared.dispatch(RunAction::NewCluster(settings)),
                Err(invalid) => {
                    submitted.set(typed);
                    error.set(Some(invalid));
                    let nth = NewClusterField::all().position(|field| field == invalid.field());
                    keep_keys(&fields[nth.unwrap_or_default()]);
                }
            }
        })
    };
    let field = |((field, node), value): ((NewClusterField, &NodeRef), &String)| {
        let invalid = error.filter(|invalid| invalid.field() == field);
        html! {
            <>
                <label class="field" onkeydown={step_on_arrows(&shared.texts, field.unit(), field.range())}>
                    <span>{ shared.text(field.key()) }</span>
                    <input ref={node.clone()} type="text" inputmode="numeric" autocomplete="off"
                        value={value.clone()} required=true
                        aria-invalid={invalid.map(|_| "true")} />
                </label>
                if let Some(invalid) = invalid {
                    <p class="mistake" role="alert">{ invalid.message(&shared.texts) }</p>
                }
            </>
        }
    };
    html! {
        <form class="new-form" novalidate=true {onsubmit}>
            { for NewClusterField::all().zip(fields.iter()).zip(submitted.iter()).map(field) }
            <button type="submit" class="button main">{ shared.text(key!("new-start")) }</button>
        </form>
    }
}

/// An error found while validating the form.
#[derive(Clone, Copy)]
enum FieldError {
    Number(NewClusterField),
    Settings(SettingsError),
}

impl FieldError {
    /// Returns the field to show the error under. If two fields conflict, such as a minimum and a
    /// maximum, returns the second.
    fn field(self) -> NewClusterField {
        let parameter = match self {
            Self::Number(field) => return field,
            Self::Settings(SettingsError::Raft(ConfigError::HeartbeatRange)) => {
                Parameter::Heartbeat
            }
            Self::Settings(SettingsError::Raft(_)) => Parameter::TimeoutMax,
            Self::Settings(SettingsError::LatencyReversed | SettingsError::LatencyRange) => {
                Parameter::LatencyMax
            }
            Self::Settings(_) => Parameter::Loss,
        };
        NewClusterField::Parameter(parameter)
    }

    fn message(self, texts: &Texts) -> String {
        match self {
            Self::Number(field) => {
                let (min, max) = field.range();
                let name = texts.get(field.key());
                let args = [("field", name.into()), ("min", min.into()), ("max", max.into())];
                texts.with(key!("new-error"), &args)
            }
            Self::Settings(error) => explain::settings_error(texts, error),
        }
    }
}

/// Parses the fields into settings and validates the result.
fn parse_settings(
    texts: &Texts,
    typed: &[String],
    current: Settings,
) -> Result<Settings, FieldError> {
    let mut settings = current;
    for (field, text) in NewClusterField::all().zip(typed) {
        let (min, max) = field.range();
        let parsed =
            read_whole(texts, text, field.unit()).filter(|number| (min..=max).contains(number));
        settings = field.set(settings, parsed.ok_or(FieldError::Number(field))?);
    }
    settings.validate().map_err(FieldError::Settings)?;
    Ok(settings)
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct FromHereProps {
    pub(crate) reason: Option<Rejection>,
}

/// Renders the button that starts a new run from the current state.
#[component]
pub(crate) fn FromHere(props: &FromHereProps) -> Html {
    let shared = use_shared();
    let reason = props.reason.as_ref();
    let reason =
        reason.map(|rejection| AttrValue::from(explain::rejection(&shared.texts, rejection)));
    html! {
        <Button name={shared.text(key!("new-from-here"))} {reason} onclick={shared.callback(RunAction::FromHere)} />
    }
}

#[cfg(test)]
mod tests {
    use app_state::{AppState, ClockAction};

    use super::*;

    /// Submits the form with the default settings, except for these fields.
    fn submit(changes: &[(NewClusterField, &str)]) -> Result<Settings, FieldError> {
        let text = |field: NewClusterField| match changes.iter().find(|(own, _)| *own == field) {
            Some((_, text)) => (*text).to_owned(),
            None if field == NewClusterField::Seed => "1".to_owned(),
            None => field.value(&Settings::default()).to_string(),
        };
        let typed: Vec<_> = NewClusterField::all().map(text).collect();
        parse_settings(&Texts::english(), &typed, Settings::default())
    }

    #[test]
    fn every_field_rejects_what_is_not_a_whole_number_in_its_range() {
        let texts = Texts::english();
        for field in NewClusterField::all() {
            let (min, max) = field.range();
            let outside =
                [i128::from(min) - 1, i128::from(max) + 1].map(|number| number.to_string());
            let malformed = ["", "abc", "3.5", "3,5", "99999999999999999999999"];
            for text in outside.iter().map(String::as_str).chain(malformed) {
                let error = submit(&[(field, text)]).expect_err(text);
                assert!(error.field() == field, "{text}");
                let name = texts.get(field.key());
                let args = [("field", name.into()), ("min", min.into()), ("max", max.into())];
                assert_eq!(error.message(&texts), texts.with(key!("new-error"), &args));
            }
        }
    }

    #[test]
    fn each_field_takes_its_own_unit() {
        let [timeout, loss] =
            [Parameter::TimeoutMax, Parameter::Loss].map(NewClusterField::Parameter);
        let typed = [(NewClusterField::Servers, "７"), (timeout, "1,5 с"), (loss, "10 %")];
        let settings = submit(&typed).ok().expect("the fields are valid");
        assert_eq!(
            (settings.servers, settings.raft.election_timeout_max_us, settings.loss_percent),
            (7, 1_500_000, 10)
        );
    }

    #[test]
    fn a_reversed_range_is_reported_under_its_maximum() {
        let texts = Texts::english();
        for (pair, message) in [
            (
                [Parameter::TimeoutMin, Parameter::TimeoutMax],
                key!("rejection-settings-election-timeout-reversed"),
            ),
            (
                [Parameter::LatencyMin, Parameter::LatencyMax],
                key!("rejection-settings-latency-reversed"),
            ),
        ] {
            let [min, max] = pair.map(NewClusterField::Parameter);
            let error = submit(&[(min, "15"), (max, "10")]).expect_err("the range is reversed");
            assert!(error.field() == max);
            assert_eq!(error.message(&texts), texts.get(message));
        }
    }

    #[test]
    fn every_accepted_combination_of_extremes_takes_a_step() {
        let fields: Vec<_> = NewClusterField::all().collect();
        let (texts, mut accepted) = (Texts::english(), 0);
        for maximums in 0..1_u32 << fields.len() {
            let extreme = |(nth, field): (usize, &NewClusterField)| {
                let (min, max) = field.range();
                if maximums >> nth & 1 == 1 { max } else { min }.to_string()
            };
            let values: Vec<String> = fields.iter().enumerate().map(extreme).collect();
            let Ok(settings) = parse_settings(&texts, &values, Settings::default()) else {
                continue;
            };
            let state = AppState::new(settings).expect("the form has validated the settings");
            let state = state.after(ClockAction::Animate(false)).after(ClockAction::Tick(20_000));
            let steps = state.cluster().steps();
            assert!(state.after(ClockAction::Step).cluster().steps() > steps, "{values:?}");
            accepted += 1;
        }
        assert!(accepted >= 100, "{accepted}");
    }
}
