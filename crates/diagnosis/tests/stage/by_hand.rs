//! Delivery by hand takes no time, which must neither change who can win an election nor be quoted
//! as a duration.

use app_state::{Action, AppState, ClockAction, ClusterAction, TravelAction};
use cluster::{Cluster, Command, EventKind, NetworkEvent, Settings};
use raft::Message;
use test_support::cases::seeds;
use text::Texts;

use super::presenter::Presenter;
use super::sequences::Audience;

/// Returns whether the first request for a vote that is in flight would be answered on its schedule.
fn is_answered_on_schedule(cluster: &Cluster) -> bool {
    let (mut cluster, mut events) = (cluster.clone(), Vec::new());
    loop {
        events.clear();
        cluster.apply(&Command::Step, &mut events).expect("there is a next event");
        let mut messages = events.iter().filter_map(|event| match &event.kind {
            EventKind::Network(
                NetworkEvent::Delivered(envelope) | NetworkEvent::Sent(envelope),
            ) => Some(envelope),
            _ => None,
        });
        let first = messages.next();
        if first.is_some_and(|first| {
            first.arrives_at == cluster.now() && matches!(first.message, Message::RequestVote(_))
        }) {
            return messages.next().is_some();
        }
    }
}

#[test]
fn followers_of_a_crashed_leader_answer_a_candidate_or_say_why_they_do_not() {
    let (texts, mut ignored, mut waited) = (Texts::english(), Vec::new(), 0);
    // Fixed seeds: the rate describes the usual talk.
    for seed in 0..1_000 {
        let state = AppState::new(Settings { seed, ..Settings::default() })
            .expect("the settings are valid");
        let mut state = state
            .after(ClockAction::Animate(false))
            .after(ClockAction::PlayPause)
            .after(ClockAction::Step);
        while state.cluster().leader().is_none() {
            let is_quiet = state.cluster().network().envelopes().is_empty();
            state = state.after(if is_quiet {
                Action::from(ClockAction::Step)
            } else {
                ClusterAction::DeliverAll.into()
            });
        }
        state = state.after(ClusterAction::CrashLeader);
        while !state.cluster().nodes().iter().any(cluster::Node::is_candidate) {
            state = state.after(ClockAction::Step);
        }
        let before = state.cluster().clone();
        assert!(is_answered_on_schedule(&before), "seed {seed}");
        let state = state.after(ClusterAction::DeliverAll);
        waited += usize::from(state.cluster().now() > before.now());
        assert_eq!(state.clone().after(TravelAction::Undo).cluster(), &before, "seed {seed}");
        let term = before.nodes().iter().map(|node| node.persistent().current_term).max();
        let mut running = state.cluster().nodes().iter().filter(|node| node.is_up());
        if running.any(|node| Some(node.persistent().current_term) < term) {
            let step = |step: &std::rc::Rc<cluster::history::RecordedStep>| {
                explain::explain_step_with_state(&texts, &step.before, &step.events)
            };
            let lines: Vec<_> = state.past().iter().flat_map(step).map(|line| line.text).collect();
            assert!(
                lines.iter().any(|line| line.contains("delivered by hand")),
                "seed {seed}: {lines:?}"
            );
            assert!(
                !lines.iter().any(|line| line.contains("recently heard")),
                "seed {seed}: {lines:?}"
            );
            ignored.push(seed);
        }
    }
    println!(
        "the clock ran in {waited} runs, and a request was ignored with the seeds {ignored:?}"
    );
    assert!(waited > 10 && ignored.len() <= 3, "{waited} {ignored:?}");
}

#[test]
fn no_duration_includes_an_early_delivery() {
    let (texts, mut durations) = (Texts::english(), 0);
    for seed in seeds(0..40) {
        let mut presenter = Presenter::new(seed);
        let mut audience = Audience::new(&texts, presenter.open());
        for _ in 0..60 {
            let mut actions = presenter.presses(&audience.state);
            if seed % 2 == 0 && audience.state.position().is_multiple_of(3) {
                actions.push(ClusterAction::DeliverAll.into());
            }
            let until = audience.state.cluster().now() + 40_000;
            actions.push(ClockAction::Tick(until).into());
            audience.state = actions.into_iter().fold(audience.state.clone(), AppState::after);
        }
        let state = &audience.state;
        let steps = state.history().branch().steps(0..state.position());
        let events: Vec<_> = steps.iter().flat_map(|step| step.events.iter()).collect();
        let is_early = |event: &&cluster::Event| matches!(&event.kind, EventKind::Network(NetworkEvent::Delivered(envelope)) if event.at < envelope.arrives_at);
        for request in
            state.cluster().clients().requests().filter(|request| request.duration_us.is_some())
        {
            let is_own = |event: &&cluster::Event| matches!(&event.kind, EventKind::Client(own) if own.request() == request.id);
            let (first, last) = (events.iter().position(is_own), events.iter().rposition(is_own));
            let span = &events[first.expect("it was sent")..=last.expect("it was answered")];
            assert!(!span.iter().any(is_early), "seed {seed}: {request:?}");
            durations += 1;
        }
    }
    assert!(durations > 10, "{durations}");
}

#[test]
fn an_election_by_hand_does_not_say_how_long_there_was_no_leader() {
    let texts = Texts::english();
    for by_hand in 0..=2 {
        let state = AppState::new(Settings { seed: 3, ..Settings::default() })
            .expect("the settings are valid");
        let state = state.after(ClockAction::Animate(false)).after(ClockAction::Tick(400_000));
        let mut state = state.after(ClockAction::PlayPause).after(ClusterAction::CrashLeader);
        while !state.cluster().nodes().iter().any(cluster::Node::is_candidate) {
            state = state.after(ClockAction::Step);
        }
        state = (0..by_hand).fold(state, |state, _| state.after(ClusterAction::DeliverAll));
        while state.cluster().leader().is_none() {
            state = state.after(ClockAction::Step);
        }
        let line = Audience::new(&texts, state).line();
        assert_eq!(line.contains("no leader for"), by_hand == 0, "{line}");
    }
}
