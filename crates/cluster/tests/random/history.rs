//! Every step of a recorded history can be reached by seeking, and matches a fresh replay.

use std::rc::Rc;

use cluster::history::{History, Run};
use cluster::{Cluster, Command, Event};
use proptest::prelude::*;
use test_support::schedule::{RandomAction, Schedule, schedules};

use super::cases;

/// Records a history along with the expected state at each of its steps.
struct Recorder {
    history: History,
    cluster: Rc<Cluster>,
    /// For each position, the cluster and the events that led to it.
    states: Vec<(Rc<Cluster>, Vec<Event>)>,
}

impl Recorder {
    fn new(schedule: &Schedule) -> Self {
        let cluster = Rc::new(schedule.cluster());
        let history = History::new(*cluster.settings()).expect("the settings are valid");
        let states = vec![(cluster.clone(), Vec::new())];
        Self { history, cluster, states }
    }

    fn run_action(&mut self, action: &RandomAction) {
        for command in action.commands(&self.cluster) {
            self.apply(&command);
        }
    }

    fn apply(&mut self, command: &Command) {
        let mut after = Cluster::clone(&self.cluster);
        let mut events = Vec::new();
        if after.apply(command, &mut events).is_err() {
            return;
        }
        let after = Rc::new(after);
        if !events.is_empty() {
            let position = self.states.len() as u64 - 1;
            let recorded = self.history.record(position, &self.cluster, command, &after, &events);
            assert_eq!(recorded, Ok(position + 1));
            self.states.push((after.clone(), events));
        }
        self.cluster = after;
    }

    fn run_schedule(mut self, schedule: &Schedule) -> Self {
        schedule.actions.iter().for_each(|action| self.run_action(action));
        self
    }

    /// Rewinds to an earlier position.
    fn rewind(&mut self, position: usize) {
        self.states.truncate(position + 1);
        self.cluster = self.states[position].0.clone();
    }
}

fn assert_every_step_is_reachable(recorder: &Recorder) {
    let branch = recorder.history.branch();
    assert_eq!(branch.len() as usize, recorder.states.len() - 1);
    for (position, (cluster, _)) in recorder.states.iter().enumerate() {
        assert_eq!(branch.seek(position as u64), *cluster, "at position {position}");
    }
    let steps = branch.steps(0..branch.len());
    assert_eq!(steps.len() as u64, branch.len());
    for (step, (_, events)) in steps.iter().zip(&recorder.states[1..]) {
        assert_eq!(*step.events, events[..]);
    }
}

fn assert_replay_matches(run: &Run, recorder: &Recorder) {
    let mut states = recorder.states[1..].iter();
    let end = run.play(|cluster, events| {
        let expected = states.next().expect("the run has no more moments");
        assert_eq!((cluster, events), (&*expected.0, &expected.1[..]));
    });
    assert_eq!(end.as_ref(), Ok(&*recorder.states[recorder.states.len() - 1].0));
    assert!(states.next().is_none());
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn every_step_is_reachable_and_matches_a_replay(schedule in schedules(1..60)) {
        let recorder = Recorder::new(&schedule).run_schedule(&schedule);
        assert_every_step_is_reachable(&recorder);
        assert_replay_matches(&recorder.history.branch().run(), &recorder);
    }

    #[test]
    fn a_command_in_the_past_starts_a_branch_and_keeps_the_old_one(
        schedule in schedules(1..40),
        other in schedules(1..40),
        fraction in 0.0..1.0,
    ) {
        let mut recorder = Recorder::new(&schedule).run_schedule(&schedule);
        let (old, len) = (recorder.history.branch().id(), recorder.states.len());
        let old_states = recorder.states.clone();
        recorder.rewind((len as f64 * fraction) as usize);
        let position = recorder.states.len() as u64 - 1;
        let mut recorder = recorder.run_schedule(&other);
        let new = recorder.history.branch().clone();
        if new.id() == old {
            // The new commands repeated the old ones, so no branch was needed.
            prop_assert!(new.len() as usize >= len - 1);
        } else {
            assert_every_step_is_reachable(&recorder);
            let fork = new.fork().expect("the new branch has a fork");
            prop_assert_eq!(fork.branch, old);
            prop_assert!(fork.position >= position);
            prop_assert!(recorder.history.switch_to(old));
            recorder.states = old_states;
            assert_every_step_is_reachable(&recorder);
        }
    }

    #[test]
    fn seeking_by_time_finds_the_last_step_at_or_before_it(schedule in schedules(1..40)) {
        let recorder = Recorder::new(&schedule).run_schedule(&schedule);
        let branch = recorder.history.branch();
        let times: Vec<u64> = recorder.states.iter().map(|(cluster, _)| cluster.now()).collect();
        let queries = times.iter().flat_map(|&time| [time.saturating_sub(1), time, time + 1]);
        for time in queries {
            let last = times.partition_point(|&at| at <= time).saturating_sub(1);
            prop_assert_eq!(branch.position_at(time), last as u64, "at {}", time);
        }
    }

    #[test]
    fn marks_are_in_order_and_belong_to_steps(schedule in schedules(1..40)) {
        let recorder = Recorder::new(&schedule).run_schedule(&schedule);
        let branch = recorder.history.branch();
        prop_assert!(branch.marks().is_sorted_by_key(|mark| mark.position));
        for mark in branch.marks() {
            let (_, events) = &recorder.states[mark.position as usize];
            prop_assert!(events.iter().any(|event| event.at == mark.at), "{:?}", mark);
        }
    }
}
