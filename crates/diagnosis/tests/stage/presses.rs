//! The law of a press: one message, one sentence. It compares the frames before and after each press
//! of Step with what the simulator did.

use std::rc::Rc;

use app_state::{AppState, ClockAction, ClusterAction, Preset, TravelAction, UiAction};
use cluster::history::RecordedStep;
use cluster::{Cluster, Command, Envelope, EventKind, NetworkEvent, Settings};
use diagnosis::message_of;
use layout::{CardDetail, Flight, Form, LabeledMessage, Layout, Scene, ServerView, Space, Traffic};
use raft::{ServerId, ServerSet};
use text::Texts;

use super::navigation::{branches, explore};

/// The stage on a 1920×1080 screen.
const PROJECTOR: Space = Space { width: 1286.0, height: 814.0, rem: 20.0, is_touch: false };

thread_local!(static TEXTS: Texts = Texts::english());

/// Returns a paused page that skips routine messages.
pub fn skipping(state: &AppState) -> AppState {
    let state = state.clone().after(UiAction::Close).after(ClockAction::SkipRoutine(true));
    state.after(ClockAction::SetPlaying(false))
}

/// Returns the narration line.
pub fn caption(state: &AppState) -> String {
    let line = TEXTS.with(|texts| match state.report() {
        Some(report) => explain::narrate_step(texts, &report),
        None => explain::narrate_state(texts, state.cluster()),
    });
    format!("{} {}", line.headline, line.reason)
}

/// Returns the messages as the paused stage draws them.
pub fn drawn(state: &AppState) -> Vec<Flight> {
    let cluster = state.cluster();
    let layout = &Layout::new(PROJECTOR, cluster.nodes().len(), &layout::sides(cluster));
    let measure = &|message: &Envelope| {
        TEXTS.with(|texts| LabeledMessage::new(texts, &Rc::new(message.clone())).sizes(layout))
    };
    let scene = Scene {
        cluster,
        undisclosed: ServerSet::default(),
        layout,
        is_readable: true,
        highlighted: [state.next_message(), None],
        subjects: &state.narrated_messages(),
        measure,
    };
    let mut traffic = Traffic::default().updated(&scene);
    traffic.rest(&scene, &|_, _| None);
    traffic.flights().to_vec()
}

/// Returns the votes in the tallies on a server's card.
pub fn shown_votes(cluster: &Cluster, id: ServerId) -> Option<Vec<usize>> {
    match CardDetail::of(cluster, cluster.node(id)?, false) {
        CardDetail::Votes(tallies) => Some(tallies.iter().map(|tally| tally.count.have).collect()),
        _ => None,
    }
}

/// Returns what the cards and the log table show, apart from the timers, the denials and the
/// votes for a candidate whose rival has won.
pub fn cards(cluster: &Cluster) -> Vec<impl PartialEq + use<>> {
    let card = |view: ServerView| {
        let is_won = cluster.leaders().any(|leader| leader.current_term() == view.term);
        let votes = shown_votes(cluster, view.id).filter(|_| !is_won);
        (view.role, view.term, view.voted_for, votes, view.commit, view.log.last())
    };
    cluster.nodes().iter().map(|node| card(ServerView::new(cluster, node))).collect()
}

/// Returns the reply that a step sent, if it voted, denied a vote, appended or rejected entries.
fn decision(step: &RecordedStep) -> Option<&Envelope> {
    let request = message_of(step)?;
    let reply = step.events.iter().find_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::Sent(reply)) => Some(&**reply),
        _ => None,
    })?;
    let is_decision = match &reply.message {
        raft::Message::RequestVoteReply(_) => true,
        raft::Message::AppendEntriesReply(answer) => !answer.accepted,
        _ => false,
    };
    (is_decision && reply.to == request.from && reply.fate == cluster::Fate::Arrives)
        .then_some(reply)
}

/// Presses Step at the end of a run, and checks the two frames. Returns the new state.
fn press(before: &AppState, is_usual: bool, context: &str) -> AppState {
    let after = before.clone().after(ClockAction::Step);
    let steps = after.history().branch().steps(before.position()..after.position());
    let Some((last, passed)) = steps.split_last() else { return after };
    // After an Undo, a press can lead back into recorded commands, which are replayed as they were.
    if (last.position..=after.position())
        .any(|position| after.history().branch().is_command(position))
    {
        return after;
    }
    let context = format!("{context}, position {}: {}", after.position(), caption(&after));
    assert!(cards(&last.before) == cards(before.cluster()), "{context}: news was skipped");
    let frame = drawn(before);
    for message in passed.iter().filter_map(|step| message_of(step)) {
        let flight = frame.iter().find(|flight| flight.envelope.id == message.id);
        let is_subject = before.narrated_messages().contains(&message.id);
        assert!(
            flight.is_none_or(|flight| flight.recedes() || (is_subject && !is_usual)),
            "{context}: {message:?} is not gray"
        );
    }
    let delivered = message_of(last);
    // A message that is sent during the press cannot be marked before it.
    let in_flight = delivered.and_then(|message| before.cluster().network().envelope(message.id));
    assert_eq!(before.next_message(), in_flight.map(|message| message.id), "{context}");
    let Some(message) = delivered.filter(|_| !before.timeline().is_holding()) else { return after };
    let report = after.report().expect("a delivery is narrated");
    assert_eq!(report.steps.iter().map(|step| step.position).collect::<Vec<_>>(), [last.position]);
    if is_usual {
        let is_card = |frame: &[Flight], message: &Envelope| {
            frame.iter().any(|flight| flight.envelope.id == message.id && flight.form == Form::Card)
        };
        assert!(is_card(&frame, message), "{context}: the next message is no card");
        assert!(caption(&after).contains(&message.to.to_string()), "{context}: {message:?}");
        let reply = decision(last).filter(|reply| after.cluster().nodes()[reply.to.slot()].is_up());
        let frame = drawn(&after);
        if let Some(reply) = reply.filter(|reply| !is_card(&frame, reply)) {
            // Seven servers may leave no room for a card on the reply's arrow.
            let is_prominent = |flight: &Flight| {
                flight.envelope.id == reply.id && flight.may_be_card && !flight.is_hidden()
            };
            let is_large = after.cluster().nodes().len() > 5;
            assert!(is_large && frame.iter().any(is_prominent), "{context}: the reply is no card");
        }
    }
    after
}

#[test]
fn a_press_passes_only_gray_messages_and_narrates_the_marked_one() {
    let mut leaps = 0;
    explore(|state, context| {
        let mut state = skipping(state).after(TravelAction::Seek(u64::MAX));
        let mut single = state.clone().after(ClockAction::SkipRoutine(false));
        for _ in 0..4 {
            let after = press(&state, false, context);
            leaps += usize::from(after.position() > state.position() + 1);
            state = after;
        }
        while single.position() < state.position() {
            single = single.after(ClockAction::Step);
        }
        let is_same = single.cluster() == state.cluster() && branches(&single) == branches(&state);
        assert!(is_same, "{context}: skipping changed the run");
    });
    assert!(leaps > 1_000, "{leaps}");
}

#[test]
fn each_press_of_the_usual_talk_shows_its_message_and_its_reply_as_cards() {
    let controls = [
        ClusterAction::Request(None),
        ClusterAction::CrashLeader,
        ClusterAction::SplitPreset(Preset::LeaderInMinority),
        ClusterAction::Request(None),
        ClusterAction::Execute(Command::Heal),
        ClusterAction::Execute(Command::SplitVote),
    ];
    // Fixed seeds: a typical run has room for the cards.
    for (seed, servers) in (1..=12).zip([3, 5, 7].into_iter().cycle()) {
        let settings = Settings { servers, seed, ..Settings::default() };
        let state = AppState::new(settings).expect("the settings are valid");
        let mut state = skipping(&state.after(ClockAction::Animate(false)));
        for control in controls.iter().map(Some).chain([None]) {
            for _ in 0..3 * servers + seed as usize % 12 {
                state = press(&state, true, &format!("seed {seed}, {servers} servers"));
            }
            state = control.into_iter().cloned().fold(state, AppState::after);
        }
    }
}

#[test]
fn a_write_takes_the_cards_from_heartbeats_and_late_votes() {
    // Fixed seeds: the counts are those of a typical run.
    for (seed, servers) in (1..=30).zip([3, 5, 7].into_iter().cycle()) {
        let settings = Settings { servers, seed, ..Settings::default() };
        let state = AppState::new(settings).expect("the settings are valid");
        let mut state = skipping(&state.after(ClockAction::Animate(false)));
        while state.cluster().leader().is_none() {
            state = state.after(ClockAction::Step);
        }
        let state = state.after(ClusterAction::Request(None));
        let (writes, others): (Vec<_>, Vec<_>) = drawn(&state).into_iter().partition(|flight| {
            matches!(&flight.envelope.message, raft::Message::AppendEntries(request) if !request.entries.is_empty())
        });
        // Seven servers may leave no room for a card on the shortest lanes, and the next message
        // chooses its place before the write that shares its lane.
        let next_lane = others.iter().find(|flight| flight.is_highlighted).map(|next| next.lane);
        let has_card = |write: &&Flight| write.form == Form::Card || Some(write.lane) == next_lane;
        let cards = writes.iter().filter(has_card).count();
        assert!(cards >= (servers - 1).min(4), "seed {seed}: {cards} cards");
        assert!(writes.iter().all(|flight| flight.may_be_card), "seed {seed}");
        for flight in others {
            // A vote or a heartbeat that is still going to change a server stays in the foreground.
            match flight.envelope.message {
                raft::Message::RequestVoteReply(_) => assert!(flight.recedes(), "{flight:?}"),
                raft::Message::AppendEntries(_) => assert!(
                    !flight.may_be_card || state.next_message() == Some(flight.envelope.id),
                    "{flight:?}"
                ),
                _ => {}
            }
        }
    }
}

#[test]
fn the_caption_changes_once_in_an_animated_press() {
    explore(|state, context| {
        let before = skipping(state).after(TravelAction::Seek(u64::MAX));
        let expected = caption(&before.clone().after(ClockAction::Step));
        let mut state = before.clone().after(ClockAction::Animate(true)).after(ClockAction::Step);
        while let Some(animation) = state.playback().animation().cloned() {
            state = state.after(ClockAction::Tick(animation.until));
            assert_eq!(state.report(), before.report(), "{context}");
            state = state.after(ClockAction::FinishStep(animation.number));
        }
        assert_eq!(caption(&state), expected, "{context}");
    });
}
