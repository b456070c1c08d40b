//! Generates recorded simulations (*runs*) for tests: random ones, and ones that resemble a
//! presentation.

use std::rc::Rc;

use cluster::history::{History, Run};
use cluster::{Cluster, Command, Event, Mode, Settings};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use raft::{BreakableRule, Config, Micros, Persistent};
use share::{BuiltIn, Moment, Saved, SavedBookmark, ScenePace, SceneView, Shown, View};
use test_support::messages::MessageFields;
use test_support::schedule::{self, RandomAction};
use test_support::{s, servers, value};

/// Returns all events of a run.
pub fn events_of(run: &Run) -> Vec<Event> {
    let mut all = run.setup_events().expect("the initial state is valid");
    let played = run.play(|_, events| all.extend_from_slice(events));
    played.expect("a recorded run replays");
    all
}

/// A cluster that records its history.
pub struct Recorder {
    pub cluster: Rc<Cluster>,
    history: History,
}

impl Recorder {
    pub fn new(settings: Settings) -> Self {
        let history = History::new(settings).expect("the settings are valid");
        Self { cluster: history.branch().tip().clone(), history }
    }

    /// Applies and records a command. Returns `false` if the cluster rejects it.
    pub fn apply(&mut self, command: &Command) -> bool {
        let before = self.cluster.clone();
        let mut after = Cluster::clone(&before);
        let mut events = Vec::new();
        if after.apply(command, &mut events).is_err() {
            return false;
        }
        self.cluster = Rc::new(after);
        // These are not steps. The history infers them when it records the next step.
        if matches!(command, Command::Hold | Command::Flow | Command::Run(_)) {
            assert!(events.is_empty(), "nothing happens between two moments");
        } else {
            let position = self.history.branch().len();
            let recorded = self.history.record(position, &before, command, &self.cluster, &events);
            recorded.expect("the run is within its limits");
        }
        true
    }

    /// Runs the clock for `span_us`, recording each step.
    pub fn run_for(&mut self, span_us: Micros) {
        let until = self.cluster.now() + span_us;
        while self.cluster.next().is_some_and(|(at, _)| at <= until) && self.apply(&Command::Step) {
        }
        if until > self.cluster.now() {
            self.apply(&Command::Run(until));
        }
    }

    /// Starts a new run from the current state. Returns `false` if a property has been violated.
    pub fn restart_from_here(&mut self) -> bool {
        let Ok((settings, start)) = self.cluster.starting_state() else {
            return false;
        };
        self.history.continue_from(settings, start).expect("a captured state is valid");
        self.cluster = self.history.branch().tip().clone();
        true
    }

    pub fn run(&self) -> Run {
        self.history.branch().run()
    }
}

/// One step of a random run.
#[derive(Clone, Debug)]
enum RunStep {
    Action(RandomAction),
    Command(Command),
    /// Starts a new run from the current state.
    RestartFromHere,
    /// Changes several settings at once.
    Set(u8, bool, Option<Micros>),
}

/// Generates runs that use every kind of command.
pub fn runs(lengths: std::ops::Range<usize>) -> impl Strategy<Value = Run> {
    recorded(lengths, Vec::new())
}

/// Generates runs that start from a state captured in another run.
pub fn continued_runs(lengths: std::ops::Range<usize>) -> impl Strategy<Value = Run> {
    let runs = recorded(lengths, vec![RunStep::RestartFromHere]);
    runs.prop_filter("a property was violated", |run| run.start.is_some())
}

/// Generates runs with the steps in `extra` inserted at random positions.
fn recorded(lengths: std::ops::Range<usize>, extra: Vec<RunStep>) -> impl Strategy<Value = Run> {
    let actions = schedule::schedules(lengths);
    let others = vec((any::<proptest::sample::Index>(), extra_step()), 0..12);
    let positions = vec(any::<proptest::sample::Index>(), extra.len());
    let broken = vec(rule(), 0..2).prop_map(|rules| rules.into_iter().collect());
    (actions, others, broken, option::of(persistent()), 0..3_u8, positions).prop_map(
        move |(schedule, others, broken, persistent, first, positions)| {
            let raft = Config { broken, ..schedule.settings.raft };
            let mut recorder = Recorder::new(Settings { raft, ..schedule.settings });
            let mut steps: Vec<RunStep> =
                schedule.actions.into_iter().map(RunStep::Action).collect();
            for (at, step) in others.into_iter().chain(positions.into_iter().zip(extra.clone())) {
                steps.insert(at.index(steps.len() + 1), step);
            }
            if let Some(persistent) = persistent {
                steps.insert(0, RunStep::Command(Command::Boot(s(1), persistent)));
            }
            // As on the page, the first command sometimes comes after a delay.
            if first == 0 {
                recorder.run_for(10_000);
            }
            steps.iter().for_each(|step| step.execute(&mut recorder));
            recorder.run()
        },
    )
}

impl RunStep {
    fn execute(&self, recorder: &mut Recorder) {
        match self {
            Self::Action(RandomAction::Steps(count)) => {
                for _ in 0..*count {
                    recorder.apply(&Command::Step);
                }
            }
            Self::Action(RandomAction::Run(span_us)) => recorder.run_for(*span_us),
            Self::Action(action) => {
                if let Some(command) = action.command(&recorder.cluster) {
                    recorder.apply(&command);
                }
            }
            Self::Command(command) => {
                recorder.apply(command);
            }
            Self::RestartFromHere => {
                recorder.restart_from_here();
            }
            Self::Set(loss_percent, no_op, client_retry_us) => {
                let settings = *recorder.cluster.settings();
                let raft = Config { no_op: *no_op, ..settings.raft };
                let (loss_percent, client_retry_us) = (*loss_percent, *client_retry_us);
                let settings = Settings { loss_percent, client_retry_us, raft, ..settings };
                recorder.apply(&Command::set(settings));
            }
        }
    }
}

fn extra_step() -> impl Strategy<Value = RunStep> {
    let server = || (1..=9_usize).prop_map(s);
    prop_oneof![
        3 => (server(), server(), FIELDS.scriptable_message())
            .prop_map(|(from, to, message)| RunStep::Command(Command::Forge(from, to, message))),
        1 => rule().prop_map(|rule| RunStep::Command(Command::Break(rule))),
        1 => rule().prop_map(|rule| RunStep::Command(Command::Restore(rule))),
        1 => (0..30_u8, any::<bool>(), option::of(50_000..500_000_u64))
            .prop_map(|(loss, no_op, retry)| RunStep::Set(loss, no_op, retry)),
    ]
}

fn rule() -> impl Strategy<Value = BreakableRule> {
    select(BreakableRule::ALL.to_vec())
}

const FIELDS: MessageFields = MessageFields {
    term: || (0..6_u64).boxed(),
    number: || (0..9_u64).boxed(),
    group: || vec(1..=9_usize, 1..5).prop_map(|numbers| servers(&numbers)).boxed(),
    value: || select(vec!["a", "x=1", "S1", "->", "empty", "é"]).prop_map(value).boxed(),
};

/// Generates a persistent state that a server can boot from.
fn persistent() -> impl Strategy<Value = Persistent> {
    let entries = MessageFields { term: || (1..4_u64).boxed(), ..FIELDS }.entries();
    (option::of(1..=9_usize), entries).prop_map(|(voted_for, mut entries)| {
        entries.sort_by_key(|entry| entry.term);
        Persistent {
            current_term: 4,
            voted_for: voted_for.map(s),
            log: entries.into_iter().collect(),
            snapshot: None,
        }
    })
}

/// Generates runs with a display state, bookmarks and a name.
pub fn saved(lengths: std::ops::Range<usize>) -> impl Strategy<Value = Saved> {
    let name = || option::of("[a-zäöü \"<>&\\\\]{1,20}");
    let bookmarks = vec((any::<proptest::sample::Index>(), 0..9_000_000_u64, name()), 0..4);
    let shown = (any::<proptest::sample::Index>(), 0..9_000_000_u64, any::<bool>());
    (runs(lengths), shown, select(View::ALL.to_vec()), bookmarks, name()).prop_map(
        |(run, (position, at, hold), view, bookmarks, name)| {
            let position_in = |index: proptest::sample::Index| index.index(run.steps as usize + 1);
            let mode = if hold { Mode::Hold } else { Mode::Flow };
            let view_for = |at: u64| SceneView {
                main: view,
                shows_roles: at.is_multiple_of(5),
                is_wide: at % 7 == 1,
            };
            let mut bookmarks: Vec<SavedBookmark> = bookmarks
                .into_iter()
                .filter_map(|(position, at, name)| {
                    Some(SavedBookmark {
                        position: position_in(position) as u64,
                        at,
                        name: name?.into(),
                        mode: (at % 2 == 0).then_some(mode),
                        view: view_for(at),
                        order: at as u32,
                        is_current: at % 3 == 0,
                        note: "\"注\"\n".repeat(at as usize % 3).into(),
                        end: (at % 7 > 2).then_some(Moment { position: run.steps, at, mode }),
                        pace: if at % 11 > 5 { ScenePace::Step } else { ScenePace::Play },
                        built_in: match at % 13 {
                            0 => BuiltIn::lesson("terms"),
                            1 => Some(BuiltIn::Walkthrough(
                                raft::BreakableRule::ALL.into_iter().step_by(4).collect(),
                            )),
                            _ => None,
                        },
                    })
                })
                .collect();
            bookmarks.sort_by_key(|bookmark| bookmark.position);
            let shown =
                Shown { position: position_in(position) as u64, at, mode, view: view_for(at) };
            Saved { bookmarks, name: name.map(Into::into), ..Saved::new(run, shown) }
        },
    )
}

/// Returns the display state at the end of a run.
pub fn shown_at_the_end(run: &Run) -> Shown {
    let end = run.play(|_, _| {}).expect("a recorded run replays");
    Shown { position: run.steps, at: end.now(), mode: end.mode(), view: View::Diagram.into() }
}

/// A small deterministic random number generator.
struct Lcg(u64);

impl Lcg {
    fn roll(&mut self, below: u64) -> u64 {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % below
    }
}

/// Returns a run of `actions` actions that resembles a presentation: the clock mostly runs, and is
/// sometimes paused while messages are delivered by hand.
pub fn presentation_run(actions: usize, seed: u64) -> Run {
    let mut random = Lcg(seed);
    let mut recorder =
        Recorder::new(Settings { seed: random.roll(1_000_000), ..Settings::default() });
    let mut letters = ('a'..='z').cycle();
    while recorder.run().commands.len() < actions {
        recorder.run_for(20_000 + random.roll(400_000));
        if random.roll(8) == 0 {
            deliver_messages_manually(&mut recorder, &mut random);
            continue;
        }
        let cluster = &recorder.cluster;
        let any = s(1 + random.roll(cluster.nodes().len() as u64) as usize);
        let target = cluster.leader().filter(|_| random.roll(2) == 0).unwrap_or(any);
        let letter = letters.next().expect("the cycle is endless").to_string();
        let command = match random.roll(36) {
            0..=11 => Command::Request(None, value(&letter)),
            12..=15 => Command::Crash(target),
            16..=21 => match cluster.nodes().iter().find(|node| node.is_crashed()) {
                Some(node) => Command::Restart(node.id()),
                None => Command::Resume(any),
            },
            22..=24 => Command::Split(vec![servers(&[1, 2]), servers(&[3, 4, 5])]),
            25..=27 => Command::Heal,
            28 => Command::Pause(target),
            29 => Command::Resume(any),
            30 => Command::Timeout(any),
            31 => Command::SplitVote,
            32 => Command::Read(None),
            33 => Command::TakeSnapshot(any),
            34 => Command::Transfer(target, any),
            _ => Command::set(Settings {
                loss_percent: random.roll(20) as u8,
                ..*cluster.settings()
            }),
        };
        recorder.apply(&command);
    }
    let mut run = recorder.run();
    run.commands.truncate(actions);
    run.steps = run.commands.last().map_or(0, |action| action.after + 1);
    run
}

fn deliver_messages_manually(recorder: &mut Recorder, random: &mut Lcg) {
    recorder.apply(&Command::Hold);
    for _ in 0..3 + random.roll(8) {
        let messages = recorder.cluster.network().envelopes();
        if messages.is_empty() {
            break;
        }
        let message = messages[random.roll(messages.len() as u64) as usize].id;
        let command = match random.roll(8) {
            0 => Command::Drop(message),
            1 => Command::Duplicate(message),
            2 => Command::Step,
            _ => Command::Deliver(message),
        };
        recorder.apply(&command);
    }
    recorder.apply(&Command::Flow);
}
