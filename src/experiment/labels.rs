//! Localized text for the election experiment's settings, durations and results.

use experiment::{Error, Interval, Logs, Millis, Parameter, Setup, Trial};
use raft::Micros;
use text::{Key, Texts, key};

use super::lab::{Failure, Series};

/// Returns the label of a parameter's field.
pub(super) fn field(parameter: Parameter) -> Key {
    match parameter {
        Parameter::Timeout => key!("experiment-timeout"),
        Parameter::Latency => key!("experiment-latency"),
        Parameter::Servers => key!("experiment-servers"),
        Parameter::Disk => key!("experiment-disk"),
        Parameter::Logs => key!("experiment-logs"),
        Parameter::Trials => key!("experiment-trials"),
        Parameter::Seed => key!("experiment-seed"),
    }
}

pub(super) fn logs(logs: Logs) -> Key {
    match logs {
        Logs::Equal => key!("experiment-logs-equal"),
        Logs::Unequal => key!("experiment-logs-unequal"),
    }
}

/// Replaces the decimal point with the language's separator.
fn decimal(texts: &Texts, number: &str) -> String {
    number.replace('.', &texts.get(key!("experiment-decimal-separator")))
}

/// Returns a duration in milliseconds, without the unit. Durations under 10 ms have one decimal
/// place.
pub(super) fn millis(texts: &Texts, us: Micros) -> String {
    let step = if us < 10_000 { 100 } else { 1_000 };
    decimal(texts, &Millis((us + step / 2) / step * step).to_string())
}

/// Returns a duration with its unit. A whole number of seconds is shown in seconds, and anything
/// else in milliseconds.
pub(super) fn duration(texts: &Texts, us: Micros) -> String {
    if us.is_multiple_of(1_000_000) {
        return texts.with(key!("experiment-seconds"), &[("value", (us / 1_000_000).into())]);
    }
    texts.with(key!("experiment-ms"), &[("value", millis(texts, us).into())])
}

fn range(texts: &Texts, range: Interval) -> String {
    texts.with(key!("experiment-ms"), &[("value", decimal(texts, &range.in_ms("–")).into())])
}

/// Returns the name of a series, which is its election timeout.
pub(super) fn name(texts: &Texts, setup: &Setup) -> String {
    range(texts, setup.timeout)
}

/// Lists the settings that differ from those in the paper, other than the election timeout.
pub(super) fn differences(texts: &Texts, setup: &Setup) -> String {
    describe(texts, setup, setup.differences(Setup::FIGURE_16))
}

/// Describes the value that `setup` has for each of the given parameters.
pub(super) fn describe(
    texts: &Texts,
    setup: &Setup,
    parameters: impl Iterator<Item = Parameter>,
) -> String {
    let describe = |parameter| {
        let with = |key, value: String| texts.with(key, &[("value", value.into())]);
        match parameter {
            Parameter::Timeout => name(texts, setup),
            Parameter::Latency => {
                with(key!("experiment-with-latency"), range(texts, setup.latency))
            }
            Parameter::Disk => with(key!("experiment-with-disk"), range(texts, setup.disk)),
            Parameter::Servers => with(key!("experiment-with-servers"), setup.get(parameter)),
            Parameter::Logs => with(key!("experiment-with-logs"), texts.get(logs(setup.logs))),
            Parameter::Trials => with(key!("experiment-with-trials"), setup.get(parameter)),
            Parameter::Seed => with(key!("experiment-with-seed"), setup.get(parameter)),
        }
    };
    parameters.map(describe).collect::<Vec<_>>().join(" · ")
}

/// Returns the given percentile of a series' downtime, in milliseconds. If the trial at that
/// percentile hit the time limit, its downtime is unknown, so we return `>` followed by the limit.
pub(super) fn percentile(texts: &Texts, series: &Series, percent: usize) -> String {
    match series.results.percentile(percent).map(|trial| trial.downtime_us) {
        Some(Some(us)) => millis(texts, us),
        Some(None) => format!(">{}", millis(texts, series.setup.limit_us())),
        None => "…".to_owned(),
    }
}

pub(super) fn split_vote_rate(texts: &Texts, series: &Series) -> String {
    let permille = (series.results.split_vote_rate() * 1_000.0).round() as u64;
    match permille {
        _ if series.results.trials().is_empty() => "…".to_owned(),
        0 | 1_000 => format!("{}%", permille / 10),
        _ => decimal(texts, &format!("{}.{}%", permille / 10, permille % 10)),
    }
}

/// Summarizes a series in one sentence.
pub(super) fn summary(texts: &Texts, series: &Series) -> String {
    let args = [
        ("timeout", name(texts, &series.setup).into()),
        ("median", percentile(texts, series, 50).into()),
        ("tail", percentile(texts, series, 95).into()),
        ("split", split_vote_rate(texts, series).into()),
        ("unfinished", series.results.unfinished().into()),
        ("trials", series.results.trials().len().into()),
    ];
    texts.with(key!("experiment-summary"), &args)
}

/// Describes one trial.
pub(super) fn trial(texts: &Texts, setup: &Setup, trial: &Trial) -> String {
    let args = [
        ("number", u64::from(trial.number).into()),
        ("time", duration(texts, trial.downtime_us.unwrap_or(setup.limit_us())).into()),
        ("splits", u64::from(trial.split_votes).into()),
    ];
    let is_finished = trial.downtime_us.is_some();
    texts.with(
        if is_finished { key!("experiment-trial") } else { key!("experiment-trial-unfinished") },
        &args,
    )
}

pub(super) fn failure(texts: &Texts, failure: &Failure) -> String {
    let parameter = match failure {
        Failure::Worker => return texts.get(key!("experiment-error-worker")),
        Failure::Setup(Error::NetworkFull) => {
            let max = [("max", cluster::MAX_ENVELOPES.into())];
            return texts.with(key!("experiment-error-network"), &max);
        }
        Failure::Setup(Error::UnknownParameter(name)) => {
            return texts.with(key!("experiment-error-unknown"), &[("name", name.as_str().into())]);
        }
        Failure::Setup(Error::Invalid(parameter)) => *parameter,
    };
    let (key, unit) = match parameter {
        Parameter::Timeout | Parameter::Latency | Parameter::Disk => {
            (key!("experiment-error-range"), 1_000)
        }
        Parameter::Servers | Parameter::Trials | Parameter::Seed => {
            (key!("experiment-error-number"), 1)
        }
        Parameter::Logs => return texts.get(key!("experiment-error-logs")),
    };
    let (min, max) = parameter.limits().into_inner();
    let name = texts.get(field(parameter));
    texts.with(
        key,
        &[("field", name.into()), ("min", (min / unit).into()), ("max", (max / unit).into())],
    )
}

#[cfg(test)]
mod tests {
    use test_support::cases::seeds;

    use super::super::lab::Lab;
    use super::*;
    use crate::ui::number::tests::{in_both_widths, languages, random};

    fn submit(
        texts: &Texts,
        parameter: Parameter,
        typed: &str,
        hidden: &[Parameter],
    ) -> Option<Setup> {
        let mut lab = Lab::default();
        lab.set_field(parameter, typed.to_owned());
        lab.run_form(texts, hidden);
        lab.running().map(|series| series.setup)
    }

    #[test]
    fn the_form_accepts_every_range_that_is_printed_in_any_language() {
        let languages = languages();
        for seed in seeds(0..200_u64) {
            let min_us = random((seed, 0), 6);
            let latency = Interval { min_us, max_us: min_us + random((seed, 1), 6) };
            let labels = languages.iter().map(|writer| range(writer, latency));
            for printed in labels.chain([latency.in_ms("-"), latency.to_string()]) {
                for typed in in_both_widths(&printed) {
                    for reader in &languages {
                        let setup = submit(reader, Parameter::Latency, &typed, &[]);
                        assert_eq!(setup.map(|setup| setup.latency), Some(latency), "{typed}");
                    }
                }
            }
        }
    }

    #[test]
    fn only_a_visible_field_can_block_the_form() {
        let submit = |hidden| submit(&Texts::english(), Parameter::Trials, "many", hidden);
        assert_eq!(submit(&[]), None);
        assert_eq!(submit(&[Parameter::Trials]), Some(Setup::FIGURE_16));
    }
}
