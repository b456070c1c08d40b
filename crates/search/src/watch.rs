//! Whether a state is one that is looked for.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Node, Safety, Settings, Violation};
use raft::{MAX_SERVERS, Micros, ServerId, ServerSet, Term, Value};
use script::{Condition, Conditions, Fact};

use super::arrange::{arrangement, counts, sleeper, time_to, wants_notes};
use super::fingerprint::mix;
use super::goal::SearchGoal;
use super::happening::Happening;
use super::model::Model;
use super::stage::ScheduleStage;
use super::state::SearchState;

/// The conditions of a goal, ready to be held against states.
///
/// A condition on one server is evaluated once for each state that the server is ever in, and kept
/// as a bit of that state; only conditions on the whole cluster have to look at all servers.
#[derive(Debug)]
pub(super) struct Watch {
    course: Vec<Watched>,
    /// The conditions on single servers, by bit.
    of_one: Vec<(ServerId, Conditions)>,
    /// Servers that the goal names.
    named: ServerSet,
    /// By server: the first of which the goal says the same, if it names it. Only those can stand for each
    /// other.
    alike: [Option<ServerId>; MAX_SERVERS],
    values: Vec<(Value, Option<Term>)>,
    settings: Settings,
    fresh: Vec<Node>,
}

/// The conditions that are to hold at the same time.
#[derive(Debug)]
struct Watched {
    /// By server: the bits that it must have.
    bits: [u32; MAX_SERVERS],
    /// The conditions on all servers together.
    of_all: Conditions,
    /// All of it, for a whole table.
    whole: Conditions,
}

impl Watch {
    pub(super) fn new(goal: &SearchGoal, model: &Model) -> Self {
        let settings = model.broken_settings();
        let cluster = Cluster::new(settings).expect("a valid model has valid settings");
        let mut watch = Self {
            course: Vec::new(),
            of_one: Vec::new(),
            named: goal.servers(),
            alike: [None; MAX_SERVERS],
            values: values(goal, model),
            settings,
            fresh: cluster.nodes().to_vec(),
        };
        for server in watch.named.iter() {
            let is_alike = |other: &ServerId| goal.says_the_same_of(server, *other);
            watch.alike[server.slot()] = watch.named.iter().find(is_alike);
        }
        for conditions in goal.course() {
            let watched = watch.watched(conditions);
            watch.course.push(watched);
        }
        watch
    }

    fn watched(&mut self, conditions: &Conditions) -> Watched {
        let mut watched = Watched {
            bits: [0; MAX_SERVERS],
            of_all: Conditions(Vec::new()),
            whole: conditions.clone(),
        };
        for condition in &conditions.0 {
            match only_server(condition) {
                Some(server) if self.of_one.len() < u32::BITS as usize => {
                    watched.bits[server.slot()] |= 1 << self.of_one.len();
                    self.of_one.push((server, condition.clone().into()));
                }
                _ => watched.of_all.0.push(condition.clone()),
            }
        }
        watched
    }

    /// A number that servers have in common who can stand for each other.
    pub(super) fn kind(&self, server: ServerId) -> u64 {
        self.alike[server.slot()].map_or(0, |first| first.number() as u64)
    }

    /// Which of the things that are said of this server are so.
    pub(super) fn bits(&self, node: &Node) -> u32 {
        if !self.named.contains(node.id()) {
            return 0;
        }
        let mut nodes = self.fresh.clone();
        nodes[node.id().slot()] = node.clone();
        let picture = Cluster::picture(self.settings, nodes, Safety::default(), None);
        let is_so = |(server, conditions): &(ServerId, Conditions)| {
            *server == node.id() && conditions.hold(&picture)
        };
        self.of_one.iter().rev().fold(0, |bits, said| bits << 1 | u32::from(is_so(said)))
    }

    /// Marks what has come to hold; tells whether all of it has.
    pub(super) fn look(&self, state: &mut SearchState, fallen: Option<Violation>) -> bool {
        while let Some(next) = self.course.get(usize::from(state.used.reached)) {
            if !self.holds(next, state, fallen) {
                return false;
            }
            state.used.reached += 1;
        }
        true
    }

    fn holds(&self, watched: &Watched, state: &SearchState, fallen: Option<Violation>) -> bool {
        let of_one =
            state.servers.iter().zip(watched.bits).all(|(it, bits)| it.is_so & bits == bits);
        of_one && (watched.of_all.0.is_empty() || watched.of_all.hold(&self.picture(state, fallen)))
    }

    fn picture(&self, state: &SearchState, fallen: Option<Violation>) -> Cluster {
        let nodes = state.servers.iter().map(|it| it.node.clone()).collect();
        Cluster::picture(self.settings, nodes, state.history.safety.clone(), fallen)
    }

    pub(super) fn value(&self, nth: u8) -> Value {
        self.values[usize::from(nth)].0
    }

    /// The indexes of the values that clients may request in this term. Values that the goal can't
    /// tell apart count as one.
    pub(super) fn values_in(&self, term: Term) -> impl Iterator<Item = u8> {
        let fits = move |said: &Option<Term>| said.is_none_or(|said| said == term);
        let numbered = (0..=u8::MAX).zip(&self.values);
        numbered.filter(move |(_, (_, said))| fits(said)).map(|(nth, _)| nth)
    }
}

/// Where states have whole tables.
impl Watch {
    /// How much of the goal holds on this table, one after the other.
    pub(super) fn held_by(&self, table: &Cluster) -> u16 {
        self.course.iter().take_while(|next| next.whole.hold(table)).count() as u16
    }

    /// Counts what has come to hold or can be arranged, and arranges it; tells whether that is all. Notes that an
    /// act may still need are lost only for the last step of the goal.
    pub(super) fn look_at_table(
        &self,
        table: &mut Rc<ScheduleStage>,
        reached: &mut u16,
        is_within_act: bool,
        happened: &mut Vec<Happening>,
    ) -> bool {
        while let Some(Watched { whole, .. }) = self.course.get(usize::from(*reached)) {
            let is_wanted_later = |note: &Envelope| self.use_of(note, *reached + 1).is_some();
            let Some(mut happenings) = arrangement(whole, table.cluster(), is_wanted_later) else {
                return false;
            };
            let goes_on = is_within_act && usize::from(*reached) + 1 < self.course.len();
            if goes_on && happenings.iter().any(|it| matches!(it, Happening::Drop(..))) {
                return false;
            }
            let mut arranged = ScheduleStage::clone(table);
            happenings.retain(|happening| arranged.perform(happening));
            if !whole.hold(arranged.cluster()) {
                return false;
            }
            // Who is awake can do all that a sleeper can.
            let woken = whole.0.iter().filter_map(sleeper).map(Happening::Resume);
            happened.extend(happenings.into_iter().chain(woken.filter(|it| arranged.perform(it))));
            *table = Rc::new(arranged);
            *reached += 1;
        }
        true
    }

    /// How much time must pass before what is to hold next can; `None` if it is too late.
    pub(super) fn time_to_next(&self, state: &SearchState) -> Option<Micros> {
        time_to(&self.course.get(usize::from(state.used.reached))?.whole, state.now)
    }

    /// A number that notes have in common which are the same to the rest of the goal; `None` if that has
    /// no use for this one.
    pub(super) fn use_of(&self, note: &Envelope, reached: u16) -> Option<u64> {
        let rest = self.course.iter().skip(reached.into()).flat_map(|next| &next.whole.0);
        let counting = (0..).zip(rest).filter(|(_, condition)| counts(condition, note));
        let is_wanted = counting.clone().any(|(_, condition)| wants_notes(condition));
        is_wanted.then(|| counting.map(|(nth, _)| nth).fold(0, mix))
    }
}

/// The server that decides alone whether this is so.
fn only_server(condition: &Condition) -> Option<ServerId> {
    match condition.fact {
        Fact::Leader(server) => server,
        Fact::Role(server, _)
        | Fact::State(server, _)
        | Fact::Term(server, _)
        | Fact::Voted(server, _)
        | Fact::LogText(server, _)
        | Fact::Log(server, _)
        | Fact::Terms(server, _)
        | Fact::Commit(server, _)
        | Fact::Applied(server, _)
        | Fact::Match(server, ..)
        | Fact::Next(server, ..)
        | Fact::MembersOf(server, _) => Some(server),
        _ => None,
    }
}

/// The values that clients request, and in which term: those that the goal names and, if there are
/// requests left, another one.
fn values(goal: &SearchGoal, model: &Model) -> Vec<(Value, Option<Term>)> {
    let entries = goal.entries();
    let mut named: Vec<(Value, Option<Term>)> =
        entries.iter().filter_map(|entry| Some((entry.value?, entry.term))).collect();
    let has_others = usize::from(model.bounds.requests) > named.len();
    // Where a value may come in any term, it is not named for one term as well.
    let anywhere: Vec<Value> = named.iter().filter(|it| it.1.is_none()).map(|it| it.0).collect();
    named.retain(|(value, term)| term.is_none() || !anywhere.contains(value));
    named.sort_unstable();
    named.dedup();
    if has_others {
        let letters = ('a'..='z').chain('A'..='Z').chain('0'..='9');
        let value = |letter: char| Value::new(letter.encode_utf8(&mut [0; 4])).ok();
        let other = letters.filter_map(value).find(|&value| !goal.names(value));
        named.extend(other.map(|value| (value, None)));
    }
    named
}
