//! The README's "Five things to try", in order and in one run.

use app_state::{Action, AppState, ClockAction, ClusterAction, Preset};
use cluster::{Cluster, Command, Node, Property, Settings};
use diagnosis::Milestone;
use raft::BreakableRule;

/// A counterexample for the rule of one vote per term. The search starts from a new cluster, so its
/// result does not depend on the run, and the `search` crate tests that it finds one.
const COUNTEREXAMPLE: &str = "cluster 3\nbreak vote-once\nhold\ntimeout S1 S2
    deliver S1->S3\ndeliver S2->S3\ndeliver S3->S1\ndeliver S3->S2";

struct Tour {
    seed: u64,
    state: AppState,
}

impl Tour {
    #[track_caller]
    fn press(&mut self, action: impl Into<Action>) {
        self.state = self.state.clone().after(action);
        assert_eq!(self.state.ui().notice(), None, "seed {}", self.seed);
    }

    /// Lets the clock run, or presses Step while it is paused, until `is_done`.
    #[track_caller]
    fn until(&mut self, is_done: impl Fn(&AppState) -> bool) {
        for _ in 0..1_000 {
            if is_done(&self.state) {
                return;
            }
            self.press(match self.state.is_playing() {
                true => ClockAction::Tick(self.state.cluster().now() + 10_000),
                false => ClockAction::Step,
            });
        }
        panic!("seed {}: the promised outcome never came", self.seed);
    }

    fn replicate_an_entry(&mut self) {
        self.until(|it| it.cluster().leader().is_some());
        self.press(ClusterAction::Request(None));
        self.until(|it| servers_with(it.cluster(), "a") == 5);
    }

    fn crash_the_leader(&mut self) {
        self.press(ClusterAction::CrashLeader);
        assert_eq!(self.state.cluster().leader(), None, "seed {}", self.seed);
        self.until(|it| it.cluster().leader().is_some());
    }

    fn create_two_leaders(&mut self) {
        self.press(ClusterAction::SplitPreset(Preset::LeaderInMinority));
        self.press(ClusterAction::Request(None));
        self.until(|it| it.cluster().leaders().count() == 2);
        self.press(ClusterAction::Request(None));
        self.until(|it| servers_with(it.cluster(), "ac") == 3);
        assert_eq!(self.state.cluster().clients().waiting(), 1, "seed {}", self.seed);
        self.press(ClusterAction::Execute(Command::Heal));
        self.until(|it| milestone(it) == Some(Milestone::Overwritten));
        self.until(|it| servers_with(it.cluster(), "ac") == 4);
        assert_eq!(self.state.cluster().leaders().count(), 1, "seed {}", self.seed);
    }

    fn step_through_a_split_vote(&mut self) {
        self.press(ClockAction::PlayPause);
        self.press(ClusterAction::Execute(Command::SplitVote));
        self.until(|it| milestone(it) == Some(Milestone::SplitVote));
    }

    fn replay_a_counterexample(&mut self) {
        self.press(ClusterAction::ToggleRule(BreakableRule::VoteOnce));
        self.press(Action::play_script(COUNTEREXAMPLE));
        self.until(|it| {
            it.cluster().violation().is_some_and(|it| it.property() == Property::ElectionSafety)
        });
    }
}

fn milestone(state: &AppState) -> Option<Milestone> {
    state.report()?.milestone()
}

/// Counts the running servers that have applied exactly these values.
fn servers_with(cluster: &Cluster, values: &str) -> usize {
    let running = cluster.nodes().iter().filter_map(Node::up);
    running.filter(|it| it.volatile().state_machine.text() == values).count()
}

#[test]
fn the_five_things_work_in_order() {
    // Fixed seeds: the story is that of a typical run.
    for seed in 1..=100 {
        let state = AppState::new(Settings { seed, ..Settings::default() });
        let mut tour = Tour { seed, state: state.expect("the settings are valid") };
        tour.press(ClockAction::Animate(false));
        tour.replicate_an_entry();
        tour.crash_the_leader();
        tour.create_two_leaders();
        tour.step_through_a_split_vote();
        tour.replay_a_counterexample();
    }
}
