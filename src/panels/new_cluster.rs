//! The New cluster panel, which starts a new simulation either from scratch, with settings that the
//! user chooses, or from the current state.

use app_state::RunAction;
use cluster::{Refusal, Settings, SettingsError};
use raft::{Config, ConfigError, MAX_SERVERS, Micros};
use text::{Key, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

/// The smallest cluster that the form offers, because a smaller one cannot tolerate a failure.
const MIN_SERVERS: usize = 3;

/// Properties of [`NewCluster`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct NewClusterProps {
    /// The current settings, which are used to prefill the form.
    pub(super) settings: Settings,
    /// The reason why a new run cannot start from the current state, if there is one.
    pub(super) stop_reason: Option<Refusal>,
}

/// Renders the options to start from scratch or from the current state.
#[component]
pub(super) fn NewCluster(props: &NewClusterProps) -> Html {
    html! {
        <>
            <NewForm settings={props.settings} />
            <FromHere reason={props.stop_reason} />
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
    TimeoutMin,
    TimeoutMax,
    Heartbeat,
    LatencyMin,
    LatencyMax,
    Loss,
}

impl NewClusterField {
    const ALL: [Self; 8] = [
        Self::Servers,
        Self::Seed,
        Self::TimeoutMin,
        Self::TimeoutMax,
        Self::Heartbeat,
        Self::LatencyMin,
        Self::LatencyMax,
        Self::Loss,
    ];

    fn key(self) -> Key {
        match self {
            Self::Servers => key!("new-servers"),
            Self::Seed => key!("new-seed"),
            Self::TimeoutMin => key!("new-timeout-min"),
            Self::TimeoutMax => key!("new-timeout-max"),
            Self::Heartbeat => key!("new-heartbeat"),
            Self::LatencyMin => key!("new-latency-min"),
            Self::LatencyMax => key!("new-latency-max"),
            Self::Loss => key!("new-loss"),
        }
    }

    fn range(self) -> (u64, u64) {
        match self {
            Self::Servers => (MIN_SERVERS as u64, MAX_SERVERS as u64),
            Self::Seed => (0, 999_999),
            Self::TimeoutMin | Self::TimeoutMax | Self::Heartbeat => (1, 60_000),
            Self::LatencyMin | Self::LatencyMax => (0, 10_000),
            Self::Loss => (0, 100),
        }
    }

    fn value(self, settings: &Settings) -> u64 {
        let ms = |time: Micros| time / 1_000;
        match self {
            Self::Servers => settings.servers as u64,
            Self::Seed => browser::fresh_seed(),
            Self::TimeoutMin => ms(settings.raft.election_timeout_min_us),
            Self::TimeoutMax => ms(settings.raft.election_timeout_max_us),
            Self::Heartbeat => ms(settings.raft.heartbeat_us),
            Self::LatencyMin => ms(settings.latency_min_us),
            Self::LatencyMax => ms(settings.latency_max_us),
            Self::Loss => u64::from(settings.loss_percent),
        }
    }
}

/// Renders the form. Every field but the seed defaults to the current setting.
#[component]
fn NewForm(props: &NewFormProps) -> Html {
    let shared = use_shared();
    let fields: Vec<NodeRef> =
        use_memo((), |()| NewClusterField::ALL.map(|_| NodeRef::default()).to_vec())
            .iter()
            .cloned()
            .collect();
    // The values that the user last submitted. They stay in the fields while an error is shown.
    let submitted = use_state(|| {
        NewClusterField::ALL.map(|field| field.value(&props.settings).to_string()).to_vec()
    });
    let error = use_state(|| None::<FieldError>);
    let onsubmit = {
        let (shared, fields) = (shared.clone(), fields.clone());
        let (submitted, error) = (submitted.setter(), error.setter());
        let current = props.settings;
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let text = |node: &NodeRef| node.cast::<HtmlInputElement>().map(|it| it.value());
            let texts: Vec<String> =
                fields.iter().map(|node| text(node).unwrap_or_default()).collect();
            match parse_settings(&texts, current) {
                Ok(settings) => shared.dispatch(RunAction::NewCluster(settings)),
                Err(invalid) => {
                    submitted.set(texts);
                    error.set(Some(invalid));
                }
            }
        })
    };
    let field = |((field, node), value): ((NewClusterField, &NodeRef), &String)| {
        let (min, max) = field.range();
        let invalid = error.filter(|invalid| invalid.field() == field);
        html! {
            <>
                <label class="field">
                    <span>{ shared.text(field.key()) }</span>
                    <input ref={node.clone()} type="number" value={value.clone()}
                        min={min.to_string()} max={max.to_string()} required=true
                        aria-invalid={invalid.map(|_| "true")} />
                </label>
                if let Some(invalid) = invalid {
                    <p class="mistake" role="alert">{ invalid.message(&shared) }</p>
                }
            </>
        }
    };
    html! {
        <form class="new-form" novalidate=true {onsubmit}>
            { for NewClusterField::ALL.into_iter().zip(&fields).zip(submitted.iter()).map(field) }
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
        match self {
            Self::Number(field) => field,
            Self::Settings(SettingsError::Raft(ConfigError::HeartbeatRange)) => {
                NewClusterField::Heartbeat
            }
            Self::Settings(SettingsError::Raft(_)) => NewClusterField::TimeoutMax,
            Self::Settings(SettingsError::LatencyReversed | SettingsError::LatencyRange) => {
                NewClusterField::LatencyMax
            }
            Self::Settings(_) => NewClusterField::Loss,
        }
    }

    fn message(self, shared: &Shared) -> String {
        match self {
            Self::Number(field) => {
                let (min, max) = field.range();
                let name = shared.texts.get(field.key());
                let args = [("field", name.into()), ("min", min.into()), ("max", max.into())];
                shared.texts.with(key!("new-error"), &args)
            }
            Self::Settings(error) => explain::settings_error(&shared.texts, error),
        }
    }
}

/// Parses the fields into settings and validates the result.
fn parse_settings(texts: &[String], current: Settings) -> Result<Settings, FieldError> {
    let mut numbers = [0; NewClusterField::ALL.len()];
    for ((field, text), number) in NewClusterField::ALL.into_iter().zip(texts).zip(&mut numbers) {
        let (min, max) = field.range();
        let parsed = text.trim().parse().ok().filter(|number| (min..=max).contains(number));
        *number = parsed.ok_or(FieldError::Number(field))?;
    }
    let [servers, seed, timeout_min, timeout_max, heartbeat, latency_min, latency_max, loss] =
        numbers;
    let us = |ms: u64| ms * 1_000;
    let settings = Settings {
        servers: servers as usize,
        seed,
        raft: Config {
            election_timeout_min_us: us(timeout_min),
            election_timeout_max_us: us(timeout_max),
            heartbeat_us: us(heartbeat),
            ..current.raft
        },
        latency_min_us: us(latency_min),
        latency_max_us: us(latency_max),
        loss_percent: loss as u8,
        ..current
    };
    settings.validate().map_err(FieldError::Settings)?;
    Ok(settings)
}

#[derive(Clone, PartialEq, Properties)]
struct FromHereProps {
    reason: Option<Refusal>,
}

/// Renders the button that starts a new run from the current state.
#[component]
fn FromHere(props: &FromHereProps) -> Html {
    let shared = use_shared();
    let reason = props.reason.as_ref();
    let reason =
        reason.map(|rejection| AttrValue::from(explain::rejection(&shared.texts, rejection)));
    html! {
        <div class="from-here">
            <Button name={shared.text(key!("new-from-here"))} {reason}
                onclick={shared.callback(RunAction::FromHere)} />
            <p class="panel-reason">{ shared.text(key!("new-from-here-help")) }</p>
        </div>
    }
}
