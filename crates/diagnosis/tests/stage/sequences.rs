//! Runs the random sequences. `RAFT_WORKSHOP_SEQUENCES` sets how many.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, ClusterAction};
use cluster::{Command, Node};
use diagnosis::{Outlook, Report, Side};
use layout::ClientRpc;
use raft::ServerSet;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::{has_fresh_seeds, seeds};
use test_support::s;
use text::{Locale, Texts};

use super::presenter::{FIRST_EXPERT, Presenter};
use super::verdict::{self, Checked, Wrong, worst};
use super::{claims, promises, stuck};

const SEQUENCES: u64 = 400;

/// Sequences that reach rare states, such as a message in flight that elects a leader, or a leader that
/// commits and steps down in one step.
const RARE_SEEDS: &[u64] = &[
    716, 1_465, 2_123, 2_164, 2_236, 2_923, 5_949, 6_248, 12_306, 12_791, 20_421, 23_287, 25_068,
    27_056, 27_602, 36_404, 38_518, 39_973, 54_118, 57_800, 60_180, 63_077, 63_134, 67_403, 75_745,
    83_628, 85_024, 95_848, 167_278, 802_660, 828_646, 1_000_192, 1_000_314, 1_000_431, 1_000_506,
    1_001_987, 1_023_913, 1_043_181, 1_157_498, 1_158_702, 1_159_904, 1_161_064, 1_167_579,
    1_167_924, 1_681_522, 1_705_810, 1_737_680, 1_748_207, 1_760_994, 1_768_440, 1_769_216,
    1_784_240, 1_788_473, 1_802_710, 1_805_511, 1_812_371, 1_816_756, 1_830_488, 1_906_923,
];

const CONTROLS_PER_SEQUENCE: usize = 14;

/// Everything that the stage claims in one frame.
#[derive(PartialEq, Default)]
struct Claims {
    report: Option<Rc<Report>>,
    outlook: Option<Outlook>,
    sides: Vec<(ServerSet, Side)>,
    client: Option<ClientRpc>,
}

/// A page, with the claims that have been checked since the last control was pressed.
pub struct Audience<'a> {
    pub state: AppState,
    texts: &'a Texts,
    checked: Claims,
    /// The names of the outlooks, stalls and turning points that have been shown.
    seen: BTreeSet<String>,
}

impl<'a> Audience<'a> {
    pub fn new(texts: &'a Texts, state: AppState) -> Self {
        Self { state, texts, checked: Claims::default(), seen: BTreeSet::new() }
    }

    /// Presses a control, and checks that it did what it says.
    pub fn press(&mut self, action: impl Into<Action>) -> Checked {
        let (action, before) = (action.into(), self.state.cluster().clone());
        self.state = self.state.clone().after(action.clone());
        let cluster = self.state.cluster();
        if matches!(action, Action::Cluster(_)) && cluster.now() != before.now() {
            return Err(Wrong::Fact(format!("{action:?} skipped time")));
        }
        let promise = match &action {
            Action::Cluster(action) => promises::kept(&before, action, &self.state),
            _ => Ok(()),
        };
        if !matches!(action, Action::Clock(_) | Action::Ui(_)) {
            self.checked = Claims::default();
        }
        worst([promise, self.check()])
    }

    /// Runs one frame of the Auto speed.
    fn watch(&mut self, span_us: u64, finishes_reading: bool) -> Checked {
        let read = if finishes_reading { self.press(ClockAction::FinishReading) } else { Ok(()) };
        let until = self.state.readable_until(self.state.cluster().now() + span_us);
        worst([read, self.press(ClockAction::Tick(until))])
    }

    /// Checks the claims in the current frame. An experiment is repeated only if its claim has
    /// changed or the user has intervened, since it already covered the steps in between.
    fn check(&mut self) -> Checked {
        let (state, cluster) = (&self.state, self.state.cluster());
        let sides = cluster.network().sides().iter();
        let shown = Claims {
            report: state.report(),
            outlook: Some(Outlook::of(cluster)),
            sides: sides.map(|side| (*side, Side::new(cluster, *side))).collect(),
            client: layout::latest_client_activity(state.past(), cluster).map(|it| it.message),
        };
        let mut results: Vec<Checked> =
            shown.report.iter().map(|report| claims::report(cluster, report)).collect();
        if shown.outlook != self.checked.outlook {
            results.extend(shown.outlook.iter().map(|claim| claims::outlook(cluster, claim)));
            results.push(claims::timeline(self.texts, state));
            let points = shown.report.iter().flat_map(|it| &it.turning_points);
            let names = points
                .map(|it| format!("{it:?}"))
                .chain(shown.outlook.iter().map(|it| format!("{it:?}")));
            self.seen.extend(
                names.map(|name| name.split(|c: char| !c.is_alphabetic()).take(1).collect()),
            );
        }
        if shown.sides != self.checked.sides {
            let sides = shown.sides.iter();
            results.extend(sides.map(|(servers, claim)| claims::side(cluster, *servers, claim)));
        }
        if shown.client != self.checked.client {
            results.extend(shown.client.iter().map(|claim| claims::client(state, claim)));
        }
        self.checked = shown;
        worst(results)
    }

    /// Returns the narration line.
    pub fn line(&self) -> String {
        let line = match self.state.report() {
            Some(report) => explain::narrate_step(self.texts, &report),
            None => explain::narrate_state(self.texts, self.state.cluster()),
        };
        format!("{} {}", line.headline, line.reason).trim_end().to_owned()
    }
}

/// One random sequence of controls.
struct Sequence<'a> {
    presenter: Presenter,
    audience: Audience<'a>,
    pressed: Vec<Action>,
    /// The first wrong forecast. The sequence goes on after it, because a false fact may follow.
    forecast: Checked,
}

impl<'a> Sequence<'a> {
    fn new(texts: &'a Texts, seed: u64) -> Self {
        let mut presenter = Presenter::new(seed);
        let audience = Audience::new(texts, presenter.open());
        Self { presenter, audience, pressed: Vec::new(), forecast: Ok(()) }
    }

    fn run(&mut self) -> Checked {
        for nth in 0..CONTROLS_PER_SEQUENCE {
            // Most presenters wait for the first election.
            let (frames, span_us) = if nth == 0 { (5, 100_000) } else { self.presenter.watches() };
            for _ in 0..if self.audience.state.is_playing() { frames } else { 0 } {
                let result = self.audience.watch(span_us, self.presenter.finishes_reading());
                self.record(result)?;
            }
            for action in self.presenter.presses(&self.audience.state) {
                self.pressed.push(action.clone());
                let result = self.audience.press(action);
                self.record(result)?;
            }
            if nth % 4 == 1 {
                let Audience { texts, state, seen, .. } = &mut self.audience;
                let result = stuck::is_explained_and_freed(texts, state.cluster(), seen);
                self.record(result)?;
            }
            self.record(check_wording(&self.audience))?;
        }
        self.forecast.clone()
    }

    /// Returns a false fact, and keeps the first wrong forecast. Either gets a description of the frame.
    fn record(&mut self, result: Checked) -> Checked {
        match result {
            Err(Wrong::Fact(reason)) => return Err(Wrong::Fact(self.in_context(&reason))),
            Err(Wrong::Forecast(reason)) if self.forecast.is_ok() => {
                self.forecast = Err(Wrong::Forecast(self.in_context(&reason)));
            }
            _ => {}
        }
        Ok(())
    }

    fn in_context(&self, reason: &str) -> String {
        let describe = |node: &Node| {
            let role = node.server().map(|server| server.role().kind());
            let term = node.persistent().current_term;
            format!("{:?} {role:?} {term} [{}]", node.state(), node.configuration())
        };
        let servers: Vec<String> =
            self.audience.state.cluster().nodes().iter().map(describe).collect();
        let mut pressed = self.pressed.clone();
        pressed.dedup();
        format!("{reason}\n  {}\n  {servers:?}\n  {pressed:?}", self.audience.line())
    }
}

fn check_wording(audience: &Audience<'_>) -> Checked {
    let line = audience.line();
    claims::quotations(&audience.state, &line)?;
    if line.contains(['{', '}']) || !line.ends_with(['.', '。', ')', '）']) {
        return Err(Wrong::Fact("the narration is not a sentence".to_owned()));
    }
    Ok(())
}

#[test]
fn the_stage_says_nothing_false_with_distant_servers() {
    let texts = Texts::english();
    let mut findings = Vec::new();
    for seed in seeds(0..150) {
        let mut sequence = Sequence::new(&texts, seed);
        let mut settings = *sequence.audience.state.cluster().settings();
        let mut random = Pcg32::new(seed, 1);
        let ranges = [(1_000, 2_000), (80_000, 100_000), (80_000, 100_000), (200_000, 250_000)];
        for _ in 0..=seed % 3 {
            let server = s(random.next_u32() as usize % settings.servers + 1);
            let range = ranges[random.next_u32() as usize % ranges.len()];
            settings.server_latencies = settings.server_latencies.with(server, Some(range));
        }
        let change = sequence.audience.press(ClusterAction::Execute(Command::set(settings)));
        // The forecasts assume that a vote can return in time, which Raft requires for progress (§5.6).
        let (_, max_latency) = settings.latency_bounds_us();
        let may_stall = 2 * max_latency > settings.raft.election_timeout_max_us;
        let is_finding = |wrong: &Wrong| !may_stall || matches!(wrong, Wrong::Fact(_));
        if let Some(wrong) = change.and_then(|()| sequence.run()).err().filter(is_finding) {
            writeln!(io::stderr(), "distant sequence {seed}: {wrong}")
                .expect("standard error is open");
            findings.push((has_fresh_seeds(), wrong));
        }
    }
    assert!(verdict::passes(&findings), "{} sequences have a wrong claim", findings.len());
}

#[test]
fn the_stage_says_nothing_false_whichever_controls_are_pressed() {
    let count = std::env::var("RAFT_WORKSHOP_SEQUENCES").map_or(Ok(SEQUENCES), |it| it.parse());
    let languages: Vec<Texts> = Locale::all()
        .map(|it| Texts::from_ftl(it.code(), it.catalog()).expect("the catalog is valid"))
        .collect();
    let (mut findings, mut seen) = (Vec::new(), BTreeSet::new());
    let count = count.expect("RAFT_WORKSHOP_SEQUENCES is a number");
    let drawn = seeds(0..count).map(|nth| nth / 2 % FIRST_EXPERT + nth % 2 * FIRST_EXPERT);
    let drawn = drawn.map(|seed| (seed, has_fresh_seeds()));
    for (seed, is_fresh) in drawn.chain(RARE_SEEDS.iter().map(|seed| (*seed, false))) {
        let mut sequence = Sequence::new(&languages[seed as usize % languages.len()], seed);
        if let Err(wrong) = sequence.run() {
            // Unlike `eprintln!`, this is shown even if the test passes.
            writeln!(io::stderr(), "sequence {seed}: {wrong}").expect("standard error is open");
            findings.push((is_fresh, wrong));
        }
        seen.append(&mut sequence.audience.seen);
    }
    assert!(verdict::passes(&findings), "{} sequences have a wrong claim", findings.len());
    let expected = "Blocked Committed CutOff Elected Election Leads NoLeader Outdated Overwritten \
                    Paused SplitVote SteppedDown TimedOut \
                    Abandoned AtOldLeader AtPaused EarlierTerm Leftover Read";
    let missing: Vec<&str> = expected.split(' ').filter(|it| !seen.contains(*it)).collect();
    assert!(missing.is_empty() || has_fresh_seeds(), "the sequences never reached {missing:?}");
}
