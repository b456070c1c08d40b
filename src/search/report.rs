//! The messages between the page and its search worker.

use cluster::history::Run;
use cluster::{Cluster, Property};
use js_sys::{Array, Reflect};
use raft::{BreakableRule, BrokenRules};
use script::Sentence;
use search::{LeaseClocks, Limit, Model, Outcome, Search, SearchGoal, SearchProgress};
use share::{Saved, Shown, View, link};
use wasm_bindgen::{JsCast, JsValue};

/// A search request: the goal, the broken rules and the number of servers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SearchOrder {
    /// The rules that are broken.
    pub broken: BrokenRules,
    /// The clocks by which leaders read, if they do.
    pub leases: Option<LeaseClocks>,
    /// How many servers there are.
    pub servers: usize,
    /// Conditions as [`SearchGoal::read`] takes them; none where any property may fall.
    pub until: String,
    /// The table from which to look on, as a link has it; an empty one for a fresh cluster. What it
    /// holds goes before all else.
    pub table: String,
}

impl SearchOrder {
    /// Whether it is about any property that falls.
    #[must_use]
    pub fn seeks_any_fall(&self) -> bool {
        self.until.trim().is_empty()
    }

    /// The goal of the search.
    ///
    /// # Errors
    /// A sentence that says why the conditions are invalid.
    pub fn goal(&self) -> Result<SearchGoal, Sentence> {
        if self.seeks_any_fall() {
            Ok(SearchGoal::default())
        } else {
            SearchGoal::read(&self.until, self.servers)
        }
    }

    /// The model that is searched.
    #[must_use]
    pub fn model(&self) -> Model {
        let goal = self.goal().unwrap_or_default();
        match self.leases.filter(|_| goal.depends_on_leases(self.broken)) {
            Some(clocks) => Model::for_leases(&goal, self.broken, self.servers, clocks),
            None => Model::for_goal(&goal, self.broken, self.servers),
        }
    }

    /// Any fall that can come of this table; `None` if it can't be searched.
    #[must_use]
    pub fn from_table(cluster: &Cluster) -> Option<Self> {
        let (settings, start) = search::written_out(cluster).0.starting_state().ok()?;
        let shown = Shown { place: 0, at: start.now, mode: start.mode, view: View::default() };
        let run = Run { settings, start: Some(start.into()), acts: Vec::new(), moments: 0 };
        let saved = Saved { run, shown, bookmarks: Vec::new(), name: None };
        Some(Self { table: link::to_fragment(&saved).ok()?, ..Self::default() })
    }

    /// The searches to run in turn until one finds something; `None` if the order can't be searched.
    pub(super) fn searches(&self) -> Option<Vec<Search>> {
        if self.table.is_empty() {
            return Search::until(self.goal().ok()?, self.model()).ok().map(|search| vec![search]);
        }
        let run = link::from_fragment(&self.table).ok()?.run;
        Search::from_table(&run.play(|_, _| {}).ok()?)
    }

    pub(super) fn to_js(&self) -> JsValue {
        let rules = self.broken.iter().map(|rule| JsValue::from(rule.name()));
        let first = [self.servers.into(), JsValue::from(&self.until), JsValue::from(&self.table)];
        let clocks = [self.leases.map(|it| it.first), self.leases.map(|it| it.others)];
        first.into_iter().chain(clocks.map(JsValue::from)).chain(rules).collect::<Array>().into()
    }

    pub(super) fn from_js(value: &JsValue) -> Option<Self> {
        let words = value.dyn_ref::<Array>()?;
        let rule = |name: JsValue| {
            let name = name.as_string()?;
            BreakableRule::ALL.into_iter().find(|rule| rule.name() == name)
        };
        let servers = words.get(0).as_f64()? as usize;
        let until = words.get(1).as_string()?;
        let table = words.get(2).as_string()?;
        let clock = |nth| words.get(nth).as_f64().map(|percent| percent as i8);
        let leases = clock(3).zip(clock(4)).map(|(first, others)| LeaseClocks { first, others });
        let broken = words.iter().skip(5).map(rule).collect::<Option<BrokenRules>>()?;
        Some(Self { broken, leases, servers, until, table })
    }
}

/// How far a search is, or what came of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchReport {
    /// It goes on.
    Searching(SearchExtent),
    /// There is a schedule.
    Found {
        /// The property that falls, if one does.
        property: Option<Property>,
        /// The schedule, to be played.
        script: String,
        /// How many events it has.
        events: usize,
        /// How far the search was.
        extent: SearchExtent,
    },
    /// All schedules were looked through, and none gets there.
    Nothing(SearchExtent),
    /// There were more states than are kept, or they took more memory than they may.
    GaveUp(Ceiling, SearchExtent),
    /// The browser could not run the search.
    Failed,
}

/// How much was looked through.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct SearchExtent {
    /// Different states.
    pub states: usize,
    /// The longest schedule, in acts.
    pub depth: usize,
    /// Memory, in megabytes and about.
    pub megabytes: usize,
}

/// The limit that ended a search early.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ceiling {
    /// The most states that are kept.
    States(usize),
    /// The most memory, in megabytes.
    Megabytes(usize),
}

impl From<SearchProgress> for SearchExtent {
    fn from(progress: SearchProgress) -> Self {
        Self {
            states: progress.states,
            depth: progress.depth as usize,
            megabytes: progress.bytes >> 20,
        }
    }
}

impl From<Limit> for Ceiling {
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
                extent: SearchExtent { depth: found.acts.len(), ..found.progress.into() },
            },
            Outcome::Nothing(progress) => Self::Nothing((*progress).into()),
            Outcome::GaveUp(limit, progress) => Self::GaveUp((*limit).into(), (*progress).into()),
        }
    }
}

/// The names that the parts of a report have on their way.
const KIND: &str = "kind";
const STATES: &str = "states";
const DEPTH: &str = "depth";
const MEGABYTES: &str = "megabytes";
const PROPERTY: &str = "property";
const SCRIPT: &str = "script";
const EVENTS: &str = "events";
const MOST: &str = "most";

impl SearchReport {
    pub(super) fn to_js(&self) -> JsValue {
        let kind = |kind: &str, extent: &SearchExtent| {
            vec![
                (KIND, JsValue::from(kind)),
                (STATES, number(extent.states)),
                (DEPTH, number(extent.depth)),
                (MEGABYTES, number(extent.megabytes)),
            ]
        };
        let parts = match self {
            Self::Searching(extent) => kind("searching", extent),
            Self::Nothing(extent) => kind("nothing", extent),
            Self::Failed => kind("failed", &SearchExtent::default()),
            Self::GaveUp(Ceiling::States(most), extent) => {
                [kind("too many states", extent), vec![(MOST, number(*most))]].concat()
            }
            Self::GaveUp(Ceiling::Megabytes(most), extent) => {
                [kind("too much memory", extent), vec![(MOST, number(*most))]].concat()
            }
            Self::Found { property, script, events, extent } => [
                kind("found", extent),
                vec![
                    (PROPERTY, property.map(Property::name).into()),
                    (SCRIPT, script.into()),
                    (EVENTS, number(*events)),
                ],
            ]
            .concat(),
        };
        let object = js_sys::Object::new();
        for (name, value) in parts {
            // A plain object takes whatever is put into it.
            let _ = Reflect::set(&object, &name.into(), &value);
        }
        object.into()
    }

    /// `None` if that is no report.
    pub(super) fn from_js(value: &JsValue) -> Option<Self> {
        let part = |name: &str| Reflect::get(value, &name.into()).ok();
        let count = |name: &str| part(name)?.as_f64().map(|number| number as usize);
        let text = |name: &str| part(name)?.as_string();
        let extent = SearchExtent {
            states: count(STATES)?,
            depth: count(DEPTH)?,
            megabytes: count(MEGABYTES)?,
        };
        Some(match text(KIND)?.as_str() {
            "searching" => Self::Searching(extent),
            "nothing" => Self::Nothing(extent),
            "too many states" => Self::GaveUp(Ceiling::States(count(MOST)?), extent),
            "too much memory" => Self::GaveUp(Ceiling::Megabytes(count(MOST)?), extent),
            "found" => {
                let name = text(PROPERTY);
                let is_named = |it: &Property| name.as_deref() == Some(it.name());
                let property = Property::ALL.into_iter().find(is_named);
                Self::Found { property, script: text(SCRIPT)?, events: count(EVENTS)?, extent }
            }
            _ => Self::Failed,
        })
    }
}

fn number(number: usize) -> JsValue {
    JsValue::from(number as f64)
}
