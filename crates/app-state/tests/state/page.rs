//! A test wrapper around the app state.

use app_state::{Action, AppState, ClockAction, Notice};
use cluster::{Cluster, Command, EnvelopeId, Mode, Settings};
use raft::{Micros, ServerId};

/// The app, without a browser.
pub struct TestApp(pub AppState);

impl TestApp {
    /// Creates a new cluster with the default settings. Its steps end at once, without frames.
    pub fn new(servers: usize) -> Self {
        Self::with_settings(Settings { servers, ..Settings::default() })
    }

    pub fn with_settings(settings: Settings) -> Self {
        let state = AppState::new(settings).expect("the settings are valid");
        Self(state.after(ClockAction::Animate(false)))
    }

    /// Makes each press of Step or Back move by one event.
    pub fn without_skipping(self) -> Self {
        Self(self.0.after(ClockAction::SkipRoutine(false)))
    }

    /// Like `new`, with animated steps.
    pub fn animated(servers: usize) -> Self {
        let mut app = Self::new(servers);
        app.apply(ClockAction::Animate(true));
        app
    }

    /// Creates five servers with held messages, just after the first election has started.
    pub fn held_election() -> Self {
        let mut app = Self::new(5);
        app.apply(ClockAction::ToggleHold);
        app.apply(ClockAction::Step);
        app
    }

    /// Creates a paused cluster that has a leader.
    pub fn with_leader(servers: usize) -> (Self, ServerId) {
        let mut app = Self::new(servers);
        let has_elected_leader = |app: &Self| {
            let mut up = app.cluster().nodes().iter().filter_map(|node| node.up());
            app.cluster().leader().is_some() && up.all(|server| server.current_term() > 0)
        };
        app.step_until(has_elected_leader);
        let leader = app.cluster().leader().expect("there is a leader");
        (app, leader)
    }

    /// Applies an action that must succeed.
    #[track_caller]
    pub fn apply(&mut self, action: impl Into<Action>) {
        let action = action.into();
        self.try_apply(action.clone());
        let is_informational = matches!(
            self.0.ui().notice(),
            Some(Notice::Undone(_) | Notice::Redone(_) | Notice::NewBranch { .. })
        );
        assert!(
            self.0.ui().notice().is_none() || is_informational,
            "{action:?}: {:?}",
            self.0.ui().notice()
        );
    }

    /// Applies an action that may fail.
    pub fn try_apply(&mut self, action: impl Into<Action>) {
        self.0 = self.0.clone().after(action);
    }

    /// Applies an action that must fail with this notice and leave the cluster unchanged.
    #[track_caller]
    pub fn assert_rejected(&mut self, action: impl Into<Action>, notice: Notice) {
        let before = self.cluster().clone();
        let step_count = self.step_count();
        self.try_apply(action);
        assert_eq!(self.0.ui().notice(), Some(&notice));
        assert_eq!(
            (self.cluster(), self.step_count()),
            (&before, step_count),
            "a rejected action changes nothing"
        );
    }

    /// Steps until a condition holds.
    #[track_caller]
    pub fn step_until(&mut self, condition: impl Fn(&Self) -> bool) {
        for _ in 0..10_000 {
            if condition(self) {
                return;
            }
            self.apply(ClockAction::Step);
        }
        panic!("the condition never held");
    }

    /// Advances the clock by `span_us`.
    pub fn advance_clock(&mut self, span_us: Micros) {
        self.try_apply(ClockAction::Tick(self.cluster().now() + span_us));
    }

    pub fn cluster(&self) -> &Cluster {
        self.0.cluster()
    }

    /// Returns the number of steps so far.
    pub fn step_count(&self) -> usize {
        usize::try_from(self.0.position()).expect("the position fits in usize")
    }

    /// Returns the messages in flight, oldest first.
    pub fn in_flight(&self) -> Vec<EnvelopeId> {
        self.cluster().network().envelopes().iter().map(|envelope| envelope.id).collect()
    }
}

/// Returns a copy of the cluster in this mode.
pub fn in_mode(cluster: &Cluster, mode: Mode) -> Cluster {
    let mut cluster = cluster.clone();
    let command = if mode == Mode::Hold { Command::Hold } else { Command::Flow };
    cluster.apply(&command, &mut Vec::new()).expect("the mode can always change");
    cluster
}
