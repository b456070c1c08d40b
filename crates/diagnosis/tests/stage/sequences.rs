//! Runs the random sequences. `RAFT_WORKSHOP_SEQUENCES` sets how many.

use std::collections::BTreeSet;
use std::rc::Rc;

use app_state::{Action, AppState, ClockAction};
use diagnosis::{Outlook, Report, Side};
use layout::ClientRpc;
use raft::ServerSet;
use test_support::cases::{has_fresh_seeds, seeds};
use text::{Locale, Texts};

use super::claims::{self, Checked};
use super::presenter::{FIRST_EXPERT, Presenter};
use super::{promises, stuck};

const SEQUENCES: u64 = 400;

/// Sequences that reach rare states, such as a message in flight that elects a leader, or a leader that
/// commits and steps down in one step.
const RARE_SEEDS: &[u64] = &[
    716, 1_465, 2_123, 2_164, 2_236, 2_923, 5_949, 6_248, 12_306, 12_791, 20_421, 25_068, 27_056,
    27_602, 36_404, 38_518, 39_973, 54_118, 57_800, 60_180, 63_077, 63_134, 67_403, 75_745, 83_628,
    85_024, 95_848, 167_278, 1_000_192, 1_000_314, 1_000_506, 1_001_987, 1_043_181, 1_157_498,
    1_158_702, 1_159_904, 1_161_064, 1_167_579, 1_167_924, 1_681_522, 1_705_810, 1_788_473,
    1_906_923,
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
            return Err(format!("{action:?} skipped time"));
        }
        if let Action::Cluster(action) = &action {
            promises::kept(&before, action, &self.state)?;
        }
        if !matches!(action, Action::Clock(_) | Action::Ui(_)) {
            self.checked = Claims::default();
        }
        self.check()
    }

    /// Runs one frame of the Auto speed.
    fn watch(&mut self, span_us: u64, finishes_reading: bool) -> Checked {
        if finishes_reading {
            self.press(ClockAction::FinishReading)?;
        }
        self.press(ClockAction::Tick(
            self.state.readable_until(self.state.cluster().now() + span_us),
        ))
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
        if let Some(report) = &shown.report {
            claims::report(cluster, report)?;
        }
        if shown.outlook != self.checked.outlook {
            shown.outlook.iter().try_for_each(|claim| claims::outlook(cluster, claim))?;
            claims::timeline(self.texts, state)?;
            let points = shown.report.iter().flat_map(|it| &it.turning_points);
            let names = points
                .map(|it| format!("{it:?}"))
                .chain(shown.outlook.iter().map(|it| format!("{it:?}")));
            self.seen.extend(
                names.map(|name| name.split(|c: char| !c.is_alphabetic()).take(1).collect()),
            );
        }
        if shown.sides != self.checked.sides {
            shown
                .sides
                .iter()
                .try_for_each(|(servers, claim)| claims::side(cluster, *servers, claim))?;
        }
        if shown.client != self.checked.client {
            shown.client.iter().try_for_each(|claim| claims::client(state, claim))?;
        }
        self.checked = shown;
        Ok(())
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

fn run(
    audience: &mut Audience<'_>,
    presenter: &mut Presenter,
    pressed: &mut Vec<Action>,
) -> Checked {
    for nth in 0..CONTROLS_PER_SEQUENCE {
        // Most presenters wait for the first election.
        let (frames, span_us) = if nth == 0 { (5, 100_000) } else { presenter.watches() };
        for _ in 0..if audience.state.is_playing() { frames } else { 0 } {
            audience.watch(span_us, presenter.finishes_reading())?;
        }
        for action in presenter.presses(&audience.state) {
            pressed.push(action.clone());
            audience.press(action)?;
        }
        if nth % 4 == 1 {
            stuck::is_explained_and_freed(
                audience.texts,
                audience.state.cluster(),
                &mut audience.seen,
            )?;
        }
        let line = audience.line();
        claims::quotations(&audience.state, &line)?;
        if line.contains(['{', '}']) || !line.ends_with(['.', '。', ')', '）']) {
            return Err("the narration is not a sentence".to_owned());
        }
    }
    Ok(())
}

#[test]
fn the_stage_says_nothing_false_whichever_controls_are_pressed() {
    let count = std::env::var("RAFT_WORKSHOP_SEQUENCES").map_or(Ok(SEQUENCES), |it| it.parse());
    let languages: Vec<Texts> = Locale::all()
        .map(|it| Texts::from_ftl(it.code(), it.catalog()).expect("the catalog is valid"))
        .collect();
    let (mut failures, mut seen) = (Vec::new(), BTreeSet::new());
    let count = count.expect("RAFT_WORKSHOP_SEQUENCES is a number");
    let usual = seeds(0..count).map(|nth| nth / 2 % FIRST_EXPERT + nth % 2 * FIRST_EXPERT);
    for seed in usual.chain(RARE_SEEDS.iter().copied()) {
        let (mut presenter, mut pressed) = (Presenter::new(seed), Vec::new());
        let mut audience =
            Audience::new(&languages[seed as usize % languages.len()], presenter.open());
        if let Err(error) = run(&mut audience, &mut presenter, &mut pressed) {
            pressed.dedup();
            println!("seed {seed}: {error}");
            let servers: Vec<String> = (audience.state.cluster().nodes().iter())
                .map(|it| {
                    format!(
                        "{:?} {:?} {} [{}]",
                        it.state(),
                        it.server().map(|it| it.role().kind()),
                        it.persistent().current_term,
                        it.configuration()
                    )
                })
                .collect();
            failures.push(format!(
                "seed {seed}: {error}\n  {}\n  {servers:?}\n  {pressed:?}",
                audience.line()
            ));
        }
        seen.append(&mut audience.seen);
    }
    let first = &failures[..failures.len().min(12)];
    assert!(failures.is_empty(), "{} sequences failed:\n{}", failures.len(), first.join("\n"));
    let expected = "Blocked Committed CutOff Elected Election Leads NoLeader Outdated Overwritten \
                    Paused SplitVote SteppedDown TimedOut \
                    Abandoned AtOldLeader AtPaused EarlierTerm Leftover Read";
    let missing: Vec<&str> = expected.split(' ').filter(|it| !seen.contains(*it)).collect();
    assert!(missing.is_empty() || has_fresh_seeds(), "the sequences never reached {missing:?}");
}
