//! The laws of motion: what a step delivers flies, and a cause is seen before its effect.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, FrameClock, StepDelivery, TravelAction,
};
use cluster::history::RecordedStep;
use cluster::{Command, EnvelopeId, EventKind, Loss, NetworkEvent, Settings};
use layout::ClientTraffic;
use raft::Message;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::seeds;

/// The seeds and loss rates of talks in which one replayed step delivers a request and its reply.
const RARE_RUNS: [(u64, u8); 2] = [(387_276_975, 0), (387_276_975, 30)];

/// Calls `perform` with each action of some random talks, which returns the state after it.
fn for_random_actions(mut perform: impl FnMut(&AppState, Action, &str) -> AppState) {
    for (seed, loss_percent) in seeds(1..=16).zip([0, 30].into_iter().cycle()).chain(RARE_RUNS) {
        let settings = Settings { seed, loss_percent, ..Settings::default() };
        let state = AppState::new(settings).expect("the settings are valid");
        let mut state = state.after(ClockAction::PlayPause).after(ClockAction::Animate(true));
        let mut random = Pcg32::new(seed, 0);
        for nth in 0..100 {
            let action =
                match (random.next_u32() % 40, state.cluster().network().envelopes().last()) {
                    (0, _) => ClusterAction::Execute(Command::SplitVote).into(),
                    (1, _) => ClockAction::ToggleHold.into(),
                    (2, _) => ClusterAction::DeliverAll.into(),
                    (3..=5, _) => ClusterAction::Request(None).into(),
                    (6..=7, Some(newest)) => ClusterAction::Deliver(newest.id).into(),
                    (8..=17, _) => TravelAction::Back.into(),
                    _ => ClockAction::Step.into(),
                };
            state = perform(&state, action, &format!("seed {seed}, action {nth}"));
        }
    }
}

/// Lets the animations end. Also returns the messages that flew in them.
fn watch(mut state: AppState) -> (AppState, Vec<StepDelivery>) {
    let mut flown = Vec::new();
    while let Some(number) = state.playback().animation().map(|animation| animation.number) {
        flown.extend(FrameClock::default().frame(&state, 0.0, 0.0).deliveries);
        state = state.after(ClockAction::FinishStep(number));
    }
    (state, flown)
}

fn delivery_in(step: &RecordedStep) -> Option<StepDelivery> {
    let message = diagnosis::message_of(step)?.id;
    let is_lost =
        matches!(step.events[0].kind, EventKind::Network(NetworkEvent::Lost(_, Loss::Random)));
    Some(StepDelivery { message, is_lost })
}

#[test]
fn exactly_the_messages_that_a_new_or_replayed_step_delivers_or_loses_are_seen_to_do_so() {
    let (mut replayed_losses, mut instant_deliveries) = (0, 0);
    for_random_actions(|before, action, context| {
        let is_step = action == ClockAction::Step.into();
        let started = before.clone().after(action);
        // If no message is marked as next, Step runs the clock, and the routine ones move with that.
        // Those that are overdue take no time at all.
        let passes_overdue =
            is_step && before.next_message().is_none() && started.position() > before.position();
        let runs_clock = started.is_leaping() || passes_overdue;
        let (after, mut flown) = watch(started);
        let steps = after
            .history()
            .branch()
            .steps(before.position().min(after.position())..after.position());
        let first = if runs_clock { steps.len() - 1 } else { 0 };
        let mut delivered: Vec<_> =
            steps[first..].iter().filter_map(|step| delivery_in(step)).collect();
        for deliveries in [&mut flown, &mut delivered] {
            deliveries.sort_by_key(|delivery| delivery.message);
        }
        assert_eq!(flown, delivered, "{context}");
        if is_step && let Some(delivery) = flown.last() {
            let is_instant = after.cluster().now() == before.cluster().now();
            replayed_losses += usize::from(delivery.is_lost && !before.timeline().is_at_end());
            instant_deliveries += usize::from(is_instant && !before.timeline().is_holding());
        }
        after
    });
    assert!(
        replayed_losses > 0 && instant_deliveries > 0,
        "{replayed_losses}, {instant_deliveries}"
    );
}

#[test]
fn a_write_is_not_seen_before_its_request_arrives_and_does_not_disappear_afterward() {
    let (mut shown, mut writes) = (ClientTraffic::default(), 0);
    for_random_actions(|before, action, context| {
        let is_write = action == ClusterAction::Request(None).into();
        let earlier = shown.updated(before.past(), before.cluster(), true);
        let (after, _) = watch(before.clone().after(action));
        let cluster = after.cluster();
        shown = earlier.updated(after.past(), cluster, true);
        let is_moving =
            shown.latest.as_ref().is_some_and(|label| label.is_new && !label.message.is_reply());
        assert_eq!(is_moving, shown.delayed.is_some(), "{context}");
        if is_write && let Some(leader) = before.cluster().leader() {
            let effects = shown.delayed.as_ref().expect("the request is on its way");
            let last = cluster.nodes()[leader.slot()].persistent().log.last().index;
            assert_eq!((effects.server, effects.appended), (leader, Some(last)), "{context}");
            for envelope in cluster.network().envelopes().iter().filter(|sent| sent.from == leader)
            {
                let has_entry = matches!(&envelope.message, Message::AppendEntries(request)
                    if request.prev.index + request.entries.len() as u64 == last);
                assert!(!has_entry || effects.sent.contains(&envelope.id), "{context}");
            }
            writes += 1;
        }
        if let Some(effects) = &shown.delayed {
            let is_in_flight = |id: &EnvelopeId| cluster.network().envelope(*id).is_some();
            assert!(effects.sent.iter().all(is_in_flight), "{context}: a message arrived first");
            let is_new = shown.latest != earlier.latest;
            assert!(!is_new || after.position() > before.position(), "{context}: Back hid a write");
        }
        after
    });
    assert!(writes > 10, "{writes}");
}

#[test]
fn a_playing_write_leaves_the_leader_when_its_request_has_arrived() {
    let styles = include_str!("../../../../static/style/stage.css");
    assert!(styles.contains("--client--trip: 0.5s;"));
    for seed in seeds(1..=8) {
        let settings = Settings { seed, ..Settings::default() };
        let mut state = AppState::new(settings).expect("the settings are valid");
        while state.cluster().leader().is_none() {
            let later = state.cluster().now() + 90_000;
            state = state.after(ClockAction::Tick(later));
        }
        let state = state.after(ClockAction::Animate(true)).after(ClusterAction::Request(None));
        let (mut frames, sent_at) = (FrameClock::default(), state.cluster().now() as f64);
        let moves = |at_ms: &u32| frames.frame(&state, sent_at, f64::from(*at_ms)).time > sent_at;
        assert_eq!((0..1_000).step_by(20).find(moves), Some(500), "seed {seed}");
    }
}
