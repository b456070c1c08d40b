//! The messages that the main thread exchanges with its web worker. The worker runs the model
//! checker and the election experiment.

use cluster::history::Run;
use cluster::{Cluster, Property};
use experiment::Trial;
use js_sys::Uint8Array;
use raft::{BreakableRule, BrokenRules};
use script::Sentence;
use search::{LeaseClocks, Limit, Model, Outcome, Search, SearchGoal, SearchProgress};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use share::lines::{read_header, write_header};
use wasm_bindgen::{JsCast, JsValue};

/// A job for a worker. Each worker runs exactly one.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Job {
    /// Runs a search and replies with [`SearchReport`]s.
    Search(SearchRequest),
    /// Runs the election experiment and replies with [`TrialReport`]s. The string is the
    /// experiment's setup in text form.
    Experiment(String),
}

/// The progress of an experiment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum TrialReport {
    /// The trials that have ended since the last report.
    Trials(Vec<Trial>),
    /// A trial overloaded the simulated network, which ends the experiment.
    NetworkFull,
    /// The browser could not run the experiment.
    Failed,
}

/// A search request.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct SearchRequest {
    /// The disabled rules.
    #[serde(with = "rules")]
    pub broken: BrokenRules,
    /// The clock drift, if leaders serve reads from leases.
    #[serde(with = "leases")]
    pub leases: Option<LeaseClocks>,
    /// The number of servers.
    pub servers: usize,
    /// The goal's conditions, in the syntax that [`SearchGoal::parse`] parses. An empty string means
    /// that the goal is any safety violation.
    pub until: String,
    /// The initial state, encoded as a share link. An empty string means that the search starts
    /// from a new cluster. If this field is not empty, all other fields are ignored.
    pub start: String,
}

impl SearchRequest {
    /// Returns a request for the shortest violation without these rules, in the smallest cluster.
    #[must_use]
    pub fn without(broken: BrokenRules) -> Self {
        // Half of three servers is a single one, which would win without an election.
        let fewest = if broken.contains(BreakableRule::Majority) { 4 } else { 0 };
        Self { broken, servers: search::servers_for(broken).max(fewest), ..Self::default() }
    }

    /// Returns whether the goal is any safety violation.
    pub(crate) fn seeks_any_violation(&self) -> bool {
        self.until.trim().is_empty()
    }

    /// Parses the goal.
    ///
    /// # Errors
    /// Returns an explanation if the conditions are invalid.
    pub(crate) fn goal(&self) -> Result<SearchGoal, Sentence> {
        if self.seeks_any_violation() {
            Ok(SearchGoal::default())
        } else {
            SearchGoal::parse(&self.until, self.servers)
        }
    }

    /// Returns the model to search.
    #[must_use]
    pub fn model(&self) -> Model {
        let goal = self.goal().unwrap_or_default();
        match self.leases.filter(|_| goal.depends_on_leases(self.broken)) {
            Some(clocks) => Model::for_leases(&goal, self.broken, self.servers, clocks),
            None => Model::for_goal(&goal, self.broken, self.servers),
        }
    }

    /// Returns a request to search for any violation that is reachable from `cluster`. Returns
    /// `None` if the cluster's state cannot be encoded as a share link.
    #[must_use]
    pub(crate) fn from_cluster(cluster: &Cluster) -> Option<Self> {
        let (settings, start) = search::flush_disks(cluster).0.starting_state().ok()?;
        let run = Run { settings, start: Some(start.into()), commands: Vec::new(), steps: 0 };
        Some(Self { start: write_header(&run).ok()?, ..Self::default() })
    }

    /// Returns the searches for this request, or `None` if the request is invalid. The caller
    /// should run them in order and stop as soon as one finds a schedule.
    pub(super) fn searches(&self) -> Option<Vec<Search>> {
        if self.start.is_empty() {
            return Search::until(self.goal().ok()?, self.model()).ok().map(|search| vec![search]);
        }
        let run = read_header(&self.start).ok()?;
        Search::from_cluster(&run.play(|_, _| {}).ok()?)
    }
}

/// The progress or result of a search.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum SearchReport {
    /// The search is still running.
    Searching(SearchStats),
    /// A schedule was found.
    Found {
        /// The violated property, if any.
        #[serde(with = "property")]
        property: Option<Property>,
        /// The schedule as a script.
        script: String,
        /// The number of events in the schedule.
        events: usize,
        /// The search's statistics.
        stats: SearchStats,
    },
    /// No schedule within the bounds reaches the goal.
    Nothing(SearchStats),
    /// The search hit its limit on states or memory.
    GaveUp(SearchLimit, SearchStats),
    /// The browser could not run the search.
    Failed,
}

/// The statistics of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct SearchStats {
    /// The number of distinct states found so far.
    pub states: usize,
    /// The length of the longest schedule explored so far. If the search has reached its goal, this
    /// is the length of the schedule that reaches it.
    pub depth: usize,
    /// The approximate memory use, in megabytes.
    pub megabytes: usize,
}

/// The limit that ended a search early.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum SearchLimit {
    /// The maximum number of states.
    States(usize),
    /// The maximum memory use, in megabytes.
    Megabytes(usize),
}

impl From<SearchProgress> for SearchStats {
    fn from(progress: SearchProgress) -> Self {
        Self {
            states: progress.states,
            depth: progress.depth as usize,
            megabytes: progress.bytes >> 20,
        }
    }
}

impl From<Limit> for SearchLimit {
    fn from(limit: Limit) -> Self {
        match limit {
            Limit::States(states) => Self::States(states),
            Limit::Bytes(bytes) => Self::Megabytes(bytes >> 20),
        }
    }
}

impl From<&Outcome> for SearchReport {
    fn from(outcome: &Outcome) -> Self {
        match outcome {
            Outcome::Found(found) => Self::Found {
                property: found.violation.map(|violation| violation.property()),
                script: found.script.clone(),
                events: found.events.len(),
                stats: SearchStats { depth: found.actions.len(), ..found.progress.into() },
            },
            Outcome::Exhausted(progress) => Self::Nothing((*progress).into()),
            Outcome::GaveUp(limit, progress) => Self::GaveUp((*limit).into(), (*progress).into()),
        }
    }
}

/// Serializes a message for `postMessage`.
pub(super) fn encode(message: &impl Serialize) -> JsValue {
    let bytes = postcard::to_vec(message).expect("a Vec accepts any message");
    Uint8Array::from(&bytes[..]).into()
}

/// Parses the output of [`encode`].
pub(super) fn decode<T: DeserializeOwned>(data: &JsValue) -> Option<T> {
    postcard::from_bytes(&data.dyn_ref::<Uint8Array>()?.to_vec()).ok()
}

/// Defines a `#[serde(with)]` module that serializes a type from another crate as a simpler type.
macro_rules! serialize_as {
    ($module:ident: $type:ty as $wire:ty, $to_wire:expr, $from_wire:expr) => {
        mod $module {
            use serde::{Deserializer, Serializer};

            use super::*;

            pub(super) fn serialize<S: Serializer>(
                value: &$type,
                to: S,
            ) -> Result<S::Ok, S::Error> {
                <$wire>::serialize(&$to_wire(*value), to)
            }

            pub(super) fn deserialize<'a, D: Deserializer<'a>>(from: D) -> Result<$type, D::Error> {
                <$wire>::deserialize(from).map($from_wire)
            }
        }
    };
}

serialize_as!(
    rules: BrokenRules as Vec<bool>,
    |broken: BrokenRules| BreakableRule::ALL.map(|rule| broken.contains(rule)).to_vec(),
    |flags| BreakableRule::ALL.into_iter().zip(flags).filter(|it| it.1).map(|it| it.0).collect()
);
serialize_as!(
    leases: Option<LeaseClocks> as Option<(i8, i8)>,
    |clocks: Option<LeaseClocks>| clocks.map(|it| (it.first, it.others)),
    |clocks| clocks.map(|(first, others)| LeaseClocks { first, others })
);
serialize_as!(
    property: Option<Property> as Option<usize>,
    |property| Property::ALL.iter().position(|it| Some(*it) == property),
    |index| Property::ALL.get(index?).copied()
);
