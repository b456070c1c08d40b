//! The state behind the election experiment's view: the form's contents and the results so far.
//!
//! A *setup* is one combination of settings, and a *trial* is one simulated leader crash. A
//! *series* holds all the trials that share a setup.

use std::rc::Rc;

use experiment::{Error, Interval, Parameter, Published, Results, Setup};
use text::Texts;

use crate::search::protocol::TrialReport;
use crate::ui::number::{NumberUnit, read_durations, read_whole};

/// The maximum number of series. Adding one more removes the oldest.
const MAX_SERIES: usize = 12;

/// The trials that share a setup. A series is shown as one curve and one table row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Series {
    pub(super) setup: Setup,
    pub(super) results: Results,
    /// Whether more trials are coming.
    pub(super) is_pending: bool,
    /// The index that determines the series' letter and color. It does not change when other series
    /// are removed.
    pub(super) slot: usize,
}

impl Series {
    /// Returns the letter that identifies the series in the chart and the table.
    pub(super) fn letter(&self) -> char {
        char::from(b'A' + self.slot as u8)
    }

    /// Returns whether every trial has run.
    pub(super) fn is_complete(&self) -> bool {
        self.results.trials().len() == self.setup.trials as usize
    }

    /// Converts a number of trials to a height on the chart, from 0 to 1. While the series is
    /// running, we divide by the planned number of trials, so the curve grows as results arrive.
    pub(super) fn cumulative_fraction(&self, trials: usize) -> f64 {
        let done = self.results.trials().len().max(1);
        trials as f64 / if self.is_pending { f64::from(self.setup.trials) } else { done as f64 }
    }
}

/// The reason why the last run did not start or complete.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Failure {
    Setup(Error),
    Worker,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Lab {
    /// The text of the form's fields, in the order of [`Parameter::ALL`].
    fields: [String; Parameter::ALL.len()],
    series: Vec<Rc<Series>>,
    selected: Option<Setup>,
    failure: Option<Failure>,
}

impl Default for Lab {
    fn default() -> Self {
        let fields = Parameter::ALL.map(|parameter| Setup::FIGURE_16.get(parameter));
        Self { fields, series: Vec::new(), selected: None, failure: None }
    }
}

impl Lab {
    pub(super) fn field(&self, parameter: Parameter) -> &str {
        &self.fields[parameter as usize]
    }

    pub(super) fn series(&self) -> &[Rc<Series>] {
        &self.series
    }

    /// Returns the selected series, or else the newest one.
    pub(super) fn selected(&self) -> Option<&Rc<Series>> {
        self.series.iter().find(|it| Some(it.setup) == self.selected).or(self.series.last())
    }

    /// Returns the series that the worker should be running.
    pub(super) fn running(&self) -> Option<&Rc<Series>> {
        self.series.iter().find(|it| it.is_pending)
    }

    pub(super) fn failure(&self) -> Option<&Failure> {
        self.failure.as_ref()
    }

    pub(super) fn set_field(&mut self, parameter: Parameter, text: String) {
        self.fields[parameter as usize] = text;
    }

    /// Selects a series and copies its settings into the form.
    pub(super) fn select(&mut self, setup: Setup) {
        self.fields = Parameter::ALL.map(|parameter| setup.get(parameter));
        (self.selected, self.failure) = (Some(setup), None);
    }

    /// Runs the experiment with the settings in the form. A `hidden` field with invalid text gets
    /// its last valid value back.
    pub(super) fn run_form(&mut self, texts: &Texts, hidden: &[Parameter]) {
        let read_field = |setup: Setup, parameter| {
            let value = read(texts, parameter, self.field(parameter));
            let changed = value
                .ok_or(Error::Invalid(parameter))
                .and_then(|value| setup.with(parameter, &value));
            if hidden.contains(&parameter) { changed.or(Ok(setup)) } else { changed }
        };
        let previous = self.selected.unwrap_or(Setup::FIGURE_16);
        self.run(Parameter::ALL.into_iter().try_fold(previous, read_field));
    }

    /// Runs the experiment with the settings in a link's query string.
    pub(super) fn run_link(&mut self, query: &str) {
        self.run(query.parse());
    }

    /// Queues one series for each of the given curves from Figure 16 of the paper.
    pub(super) fn run_preset(&mut self, rows: &[Published]) {
        for row in rows {
            // If the election timeout is not randomized, every trial runs until the time limit, so
            // we run fewer trials. The paper's authors also ran fewer in this case.
            let is_fixed = row.timeout.min_us == row.timeout.max_us;
            let trials = if is_fixed { 100 } else { Setup::FIGURE_16.trials };
            self.run(Ok(Setup { timeout: row.timeout, trials, ..Setup::FIGURE_16 }));
        }
    }

    /// Queues a series. If there is already a series with the same setup, we restart that one, or
    /// leave it alone if it is still pending.
    fn run(&mut self, setup: Result<Setup, Error>) {
        let setup = match setup {
            Ok(setup) => setup,
            Err(error) => return self.failure = Some(Failure::Setup(error)),
        };
        self.select(setup);
        let existing = self.series.iter().find(|it| it.setup == setup).cloned();
        if existing.as_ref().is_some_and(|it| it.is_pending) {
            return;
        }
        self.remove(setup);
        if self.series.len() == MAX_SERIES {
            self.series.remove(0);
        }
        let free_slot = (0..MAX_SERIES).find(|slot| self.series.iter().all(|it| it.slot != *slot));
        let slot = existing.map(|it| it.slot).or(free_slot).unwrap_or_default();
        // The worker runs the first pending series, so add the new one at the end.
        self.series.push(Rc::new(Series {
            setup,
            results: Results::default(),
            is_pending: true,
            slot,
        }));
    }

    /// Records a report from the web worker about the series that it is running.
    pub(super) fn receive(&mut self, report: TrialReport) {
        let Some(series) = self.series.iter_mut().find(|it| it.is_pending) else { return };
        let (setup, series) = (series.setup, Rc::make_mut(series));
        match report {
            TrialReport::Trials(trials) => {
                series.results.extend(trials);
                series.is_pending = !series.is_complete();
            }
            TrialReport::NetworkFull => {
                // Discard the whole series. The results so far include only trials that did not
                // overload the network, which makes them a biased sample.
                self.remove(setup);
                self.failure = Some(Failure::Setup(Error::NetworkFull));
            }
            TrialReport::Failed => {
                self.cancel();
                self.failure = Some(Failure::Worker);
            }
        }
    }

    /// Stops all pending series and keeps the results so far.
    pub(super) fn cancel(&mut self) {
        self.series.retain(|it| !it.results.trials().is_empty());
        for series in self.series.iter_mut().filter(|it| it.is_pending) {
            Rc::make_mut(series).is_pending = false;
        }
    }

    pub(super) fn remove(&mut self, setup: Setup) {
        self.series.retain(|it| it.setup != setup);
    }

    pub(super) fn clear(&mut self) {
        self.series.clear();
    }
}

/// Converts the text of a field to the notation of [`Setup::with`].
fn read(texts: &Texts, parameter: Parameter, typed: &str) -> Option<String> {
    match parameter {
        Parameter::Logs => Some(typed.to_owned()),
        Parameter::Servers | Parameter::Trials | Parameter::Seed => {
            read_whole(texts, typed, NumberUnit::Count).map(|number| number.to_string())
        }
        Parameter::Timeout | Parameter::Latency | Parameter::Disk => {
            // What a link or the command line accepts means the same here.
            let range = Interval::parse(typed).or_else(|| {
                read_durations(texts, typed).map(|(min_us, max_us)| Interval { min_us, max_us })
            });
            range.map(|range| range.in_ms("-"))
        }
    }
}
