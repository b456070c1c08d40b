//! Goes through the walkthrough of every rule as a presenter with a clicker would.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Notice, RunAction, SeatAction,
    TravelAction, UiAction,
};
use cluster::{Property, Violation};
use raft::{BreakableRule, BrokenRules, Config, EntryId, ServerId};
use raft_workshop::narration::narration;
use raft_workshop::search::protocol::SearchRequest;
use raft_workshop::search::rules::protected_property;
use raft_workshop::search::walkthrough::{compose, prepared, walkthrough};
use raft_workshop::status::banner::broken_assumptions;
use search::{Outcome, Search};
use test_support::cases::{has_fresh_seeds, seeds};
use yew::prelude::*;

use super::render::{self, Rendered, en};
use super::states::{apply, fresh, with_leader};

/// The most presses that a walkthrough may take to reach its failure.
const MAX_STEPS: usize = 22;

/// Returns the script that **Show what breaks** opens.
pub(super) fn script_without(rule: BreakableRule) -> String {
    script_without_all(BrokenRules::default().with(rule))
}

fn script_without_all(rules: BrokenRules) -> String {
    if let Some(script) = prepared(rules) {
        return script.to_owned();
    }
    searched(&SearchRequest::without(rules))
}

/// Returns the walkthrough of what the search form finds.
fn searched(request: &SearchRequest) -> String {
    let mut search = Search::new(request.model()).expect("the model is valid");
    let Some(Outcome::Found(found)) = search.advance(u64::MAX) else {
        panic!("{request:?} has a violation")
    };
    compose(&found.script, None)
}

/// Returns the state before the first press and after each one.
pub(super) fn frames(start: AppState) -> Vec<AppState> {
    let next = |state: &AppState| {
        state.timeline().program()?.next_line()?;
        assert_eq!(state.timeline().check_step(), Ok(()), "the Step button is enabled");
        Some(apply(state.clone(), [LessonAction::Forward]))
    };
    std::iter::successors(Some(start), next).collect()
}

fn render(state: &AppState) -> Rendered {
    render::fragment(state, html! { <>{ walkthrough(state) }{ narration(state) }</> })
}

/// Returns the sentences on the screen.
fn sentences(state: &AppState) -> String {
    let rendered = render(state);
    let parts =
        [".walkthrough-heading h2", ".walkthrough-place", ".narration", ".walkthrough-note"];
    parts.map(|part| rendered.plain_text(part)).join("\n  ").trim_end().to_owned()
}

/// Checks the frames without the rule and those with it.
fn assert_shows_the_rule(rule: BreakableRule, without: &[AppState], with: &[AppState]) {
    let (failure, ending) = (&without[without.len() - 1], &with[with.len() - 1]);
    assert_eq!(
        failure.cluster().violation().map(|violation| violation.property()),
        protected_property(rule)
    );
    assert_eq!(ending.cluster().violation(), None);
    let texts = text::Texts::english();
    let reason = en!("assumption-rules", rules = explain::rule_name(&texts, rule), count = 1_usize);
    assert_eq!(
        broken_assumptions(&texts, failure, &Config::default()).as_deref(),
        protected_property(rule).map(|_| reason)
    );
    assert!(!render(failure).has(".assumptions"), "the heading already names the rule");
    if protected_property(rule) == Some(Property::Linearizability) {
        assert!(ending.cluster().clients().last_read().is_some_and(|text| !text.is_empty()));
    }
    if protected_property(rule).is_none() {
        assert!(failure.cluster().leader().is_none() && ending.cluster().leader().is_some());
    }
    assert!(without.len() <= MAX_STEPS + 1, "{} frames", without.len());
    assert!(
        render(failure).has(".failed .walkthrough-note b")
            && render(ending).has(".saved .walkthrough-note b")
    );
    for (step, frame) in without.iter().enumerate() {
        assert_eq!(
            render(frame).plain_text(".walkthrough-place"),
            en!("walkthrough-place", at = step, count = without.len() - 1)
        );
    }
    let is_forbidden = |frame: &AppState| {
        let step = frame.timeline().latest().expect("a step has been taken");
        let lines = explain::explain_step_with_state(&texts, &step.before, &step.events);
        lines.iter().any(|line| line.violated_rules.contains(rule))
    };
    let marked: Vec<usize> =
        (0..without.len()).filter(|step| render(&without[*step]).has(".difference")).collect();
    let [marked] = marked[..] else { panic!("the marked steps are {marked:?}") };
    let first_forbidden = (1..without.len()).find(|step| is_forbidden(&without[*step]));
    assert!(first_forbidden == Some(marked) || protected_property(rule).is_none(), "{rule:?}");
    assert!(render(&with[0]).has(".difference"));
    assert!(render(&with[0]).plain_text(".walkthrough-place").contains(&marked.to_string()));
    assert_ne!(
        render(&with[0]).plain_text(".narration"),
        render(&without[marked]).plain_text(".narration")
    );
}

/// Returns the followers that still have an entry which their leader lacks.
fn followers_with(entry: EntryId, state: &AppState) -> Vec<ServerId> {
    let cluster = state.cluster();
    let has_entry = |server: &ServerId| {
        let log = &cluster.node(*server).expect("the server exists").persistent().log;
        log.term_at(entry.index) == Some(entry.term)
    };
    let newest_term = cluster.nodes().iter().map(|node| node.persistent().current_term).max();
    let leader = cluster.leaders().find(|leader| Some(leader.current_term()) == newest_term);
    let leader = leader.filter(|leader| !has_entry(&leader.id()));
    leader.iter().flat_map(|leader| leader.receivers().iter()).filter(has_entry).collect()
}

/// Checks that no part of a walkthrough ends before the entry that it loses is gone, and that this
/// takes one press which the page describes. Returns the number of such presses.
fn assert_shows_the_loss(frames: &[AppState]) -> usize {
    let violation = frames.iter().find_map(|frame| frame.cluster().violation());
    let Some(&Violation::LeaderLacks { id, .. }) = violation else { return 0 };
    let is_same_part = |one: &AppState, next: &AppState| {
        one.history().branch().id() == next.history().branch().id()
    };
    let mut presses = 0;
    for part in frames.chunk_by(is_same_part) {
        let last = &part[part.len() - 1];
        assert_eq!(followers_with(id, last), [], "{}", sentences(last));
        let [.., before, _] = part else { continue };
        if followers_with(id, before).is_empty() {
            continue;
        }
        presses += 1;
        assert!(render(last).has("[data-narration=overwritten]"), "{}", sentences(last));
        assert!(render::page(last).has(".logs .removed"), "{}", sentences(last));
        assert_eq!(last.cluster().violation(), before.cluster().violation());
        assert!(last.committed_index() < Some(id.index));
        if last.cluster().violation().is_some() {
            assert_eq!(last.saved(), before.saved(), "the run ends at the violation");
            let note = render(last).plain_text(".walkthrough-note");
            for node in last.cluster().nodes() {
                let has_copy = node.persistent().log.term_at(id.index) == Some(id.term);
                let is_explained = note.contains(&node.id().to_string()) && !note.contains("lost");
                assert!(!has_copy || is_explained, "{} has the entry: {note}", node.id());
            }
        }
    }
    presses
}

/// With `--nocapture`, this prints the sentences of every frame.
#[test]
fn every_rule_has_a_walkthrough_of_its_failure_and_of_the_rule_at_work() {
    let own = apply(
        with_leader(5).0,
        [Action::from(ClusterAction::Request(None)), ClockAction::PlayPause.into()],
    );
    let list = render::page(&own);
    for rule in BreakableRule::ALL {
        list.button(en!(
            "rule-show-breaks",
            rule = explain::rule_name(&text::Texts::english(), rule)
        ));
        let searching =
            apply(own.clone(), [UiAction::ShowWhatBreaks(BrokenRules::default().with(rule))]);
        let frames = frames(apply(searching, [Action::play_script(&script_without(rule))]));
        for frame in &frames {
            println!("{}", sentences(frame));
        }
        let lacks_rule = |frame: &&AppState| frame.cluster().settings().raft.broken.contains(rule);
        let (without, with) = frames.split_at(frames.iter().take_while(lacks_rule).count());
        assert_shows_the_rule(rule, without, with);
        let overwrites = assert_shows_the_loss(&frames);
        assert!(rule != BreakableRule::CurrentTermCommit || overwrites == 2, "Figure 8");
        for pair in frames.windows(2) {
            let [before, after] = pair else { unreachable!("a window has two frames") };
            let is_cleanup = |event: &cluster::Event| {
                matches!(event.kind, cluster::EventKind::Network(cluster::NetworkEvent::Lost(..)))
            };
            assert!(
                !after.timeline().latest().is_some_and(|step| step.events.iter().all(is_cleanup))
            );
            let back = apply(after.clone(), [LessonAction::Backward]);
            assert_eq!(sentences(&back), sentences(before), "{rule:?}");
            assert_eq!(
                sentences(&apply(back, [LessonAction::Forward])),
                sentences(after),
                "{rule:?}"
            );
            let returned = apply(after.clone(), [RunAction::LeaveScript]);
            assert!(returned.cluster() == own.cluster() && returned.is_playing(), "{rule:?}");
            assert_eq!(returned.ui().next_letter(), own.ui().next_letter());
        }
    }
}

#[test]
fn any_search_result_that_loses_an_entry_shows_it_go() {
    let mut overwrites = 0;
    for seed in seeds(0..6_u64) {
        let random = BuildHasherDefault::<DefaultHasher>::default().hash_one(seed) as usize;
        let other = BreakableRule::ALL[random % BreakableRule::ALL.len()];
        let rules = [BreakableRule::UpToDateCheck, other].into_iter().collect();
        let mut request = SearchRequest::without(rules);
        request.servers = request.servers.max(3 + (random >> 8) % 2);
        let script = searched(&request);
        overwrites +=
            assert_shows_the_loss(&frames(apply(fresh(5), [Action::play_script(&script)])));
    }
    assert!(overwrites > 0 || has_fresh_seeds());
}

#[test]
fn the_loss_after_a_false_vote_is_shown_although_the_leader_is_cut_off() {
    let schedule = "cluster 5\nhold\ntimeout S1\nsettle\npartition S1 S2 S3 | S4 S5\nrequest \"a\"\nsettle\n\
        crash S1\npartition S2 | S3 S4 S5\ndeviate S3 granted\ntimeout S5\nsettle\n\
        expect violated leader-completeness\n";
    let frames = frames(apply(fresh(5), [Action::play_script(&compose(schedule, None))]));
    assert_eq!(assert_shows_the_loss(&frames), 1);
    let note = render(&frames[frames.len() - 1]).plain_text(".walkthrough-note");
    let sentences = [
        en!("walkthrough-returns", server = "S1"),
        en!("walkthrough-heals"),
        en!("walkthrough-writes", value = "b"),
        en!("walkthrough-erased-write", leader = "S5", value = "a"),
        en!("assumption-overridden", servers = "S3"),
    ];
    assert_eq!(note, sentences.join(" "));
}

#[test]
fn a_rejected_step_is_the_caption() {
    let script = script_without(BreakableRule::CommitBeforeChange);
    let mut frames = frames(apply(fresh(5), [Action::play_script(&script)]));
    frames.retain(|frame| frame.timeline().rejected_command().is_some());
    let [frame] = &frames[..] else { panic!("{} steps are refused", frames.len()) };
    let (_, rejection) = frame.timeline().rejected_command().expect("the step is refused");
    let reason = explain::rejection(&text::Texts::english(), &rejection);
    assert!(render(frame).plain_text(".narration").contains(&reason));
    assert!(!render(frame).plain_text(".walkthrough-note").contains(&reason));
}

#[test]
fn a_walkthrough_survives_a_reload_and_still_leads_back() {
    for rule in [BreakableRule::VoteOnce, BreakableRule::UpToDateCheck] {
        assert_survives_reloads(&frames(apply(
            with_leader(5).0,
            [Action::play_script(&script_without(rule))],
        )));
    }
}

fn assert_survives_reloads(frames: &[AppState]) {
    for (nth, frame) in frames.iter().enumerate() {
        let (restored, _) = AppState::restored(&frame.stored()).expect("the session is valid");
        let restored = restored.after(ClockAction::Animate(false));
        assert_eq!(sentences(&restored), sentences(frame));
        if let Some(next) = frames.get(nth + 1) {
            assert_eq!(sentences(&apply(restored.clone(), [ClockAction::Step])), sentences(next));
        }
        assert_eq!(
            apply(restored, [RunAction::LeaveScript]).cluster().nodes(),
            with_leader(5).0.cluster().nodes()
        );
    }
}

/// Returns what a presenter can press in a state without leaving the walkthrough.
fn controls(state: &AppState) -> Vec<Action> {
    let message = state.in_flight().last().map(|envelope| envelope.id);
    let animation = state.playback().animation().map_or(0, |animation| animation.number);
    let mut controls: Vec<Action> = vec![
        ClusterAction::DeliverAll.into(),
        ClusterAction::DropAll.into(),
        ClusterAction::CrashLeader.into(),
        ClusterAction::RestoreAllRules.into(),
        ClockAction::ToggleHold.into(),
        ClockAction::InjectFaults(Some(100)).into(),
        ClockAction::PlayPause.into(),
        ClockAction::Tick(state.cluster().now() + 200_000).into(),
        ClockAction::SkipRoutine(!state.playback().skips_routine()).into(),
        ClockAction::Animate(!state.playback().animates()).into(),
        ClockAction::FinishStep(animation).into(),
        SeatAction::Take(test_support::s(2)).into(),
        TravelAction::Back.into(),
        TravelAction::Rewind.into(),
        TravelAction::Undo.into(),
        TravelAction::Redo.into(),
        TravelAction::Seek(state.position() * 2 / 3).into(),
        TravelAction::SeekTime(state.cluster().now() / 2).into(),
        TravelAction::WhatIf(state.position().saturating_sub(1), BreakableRule::Majority).into(),
        UiAction::SelectMessage(message).into(),
    ];
    controls.extend(message.map(|id| ClusterAction::Deliver(id).into()));
    controls.extend(vec![LessonAction::Forward.into(); 12]);
    controls
}

#[test]
fn no_control_derails_a_walkthrough() {
    use BreakableRule::{JointConsensus, RandomTimeouts, SessionDedup, UpToDateCheck, VoteOnce};
    for rule in [VoteOnce, JointConsensus, RandomTimeouts, SessionDedup, UpToDateCheck] {
        let frames = frames(apply(fresh(5), [Action::play_script(&script_without(rule))]));
        let ending = sentences(&frames[frames.len() - 1]);
        for seed in seeds(0..25_u64) {
            let (mut state, mut pressed) = (frames[0].clone(), Vec::new());
            for nth in 0..60 {
                let random = BuildHasherDefault::<DefaultHasher>::default().hash_one((seed, nth));
                let mut controls = controls(&state);
                let action = controls.swap_remove(random as usize % controls.len());
                let next = state.clone().after(action.clone());
                // Undo eventually leads back to the user's own run.
                if next.timeline().walkthrough().is_some() {
                    pressed.push(action);
                    state = next;
                }
                let has_error = matches!(state.ui().notice(), Some(Notice::Script(_)));
                let is_on_track = state.timeline().follows_walkthrough() && !has_error;
                assert!(is_on_track, "{rule:?}: {pressed:?}");
            }
            let end = (0..=frames.len()).fold(state, |state, _| state.after(LessonAction::Forward));
            assert_eq!(sentences(&end), ending, "{rule:?}: {pressed:?}");
            assert_eq!((end.ui().notice(), end.next_message()), (Some(&Notice::ReplayOver), None));
        }
    }
}

#[test]
fn one_long_frame_does_not_play_past_a_step_that_was_rewound() {
    let script = script_without(BreakableRule::RandomTimeouts);
    for frame in frames(apply(fresh(5), [Action::play_script(&script)])) {
        let playing = frame.after(TravelAction::Seek(0)).after(ClockAction::PlayPause);
        let state = playing.after(ClockAction::Tick(5_000_000));
        assert!(state.timeline().follows_walkthrough(), "at {}", state.position());
    }
}

#[test]
fn only_the_rule_that_acts_is_quoted() {
    let rules = [BreakableRule::VoteOnce, BreakableRule::UpToDateCheck];
    let script = script_without_all(rules.into_iter().collect());
    let frames = frames(apply(fresh(5), [Action::play_script(&script)]));
    let marked = frames.iter().map(render).filter(|frame| frame.has(".difference"));
    let notes: Vec<String> = marked.map(|frame| frame.plain_text(".walkthrough-rule")).collect();
    let statement = en!("rule-statement-vote-once");
    assert_eq!(
        notes,
        [
            en!("walkthrough-would-act", statement = statement),
            en!("walkthrough-acts", statement = statement)
        ]
    );
}

#[test]
fn messages_that_the_goal_depends_on_are_not_dropped() {
    let script = compose("cluster 3\nhold\ntimeout S1\ntimeout S2\nexpect notes 4\n", None);
    let frames = frames(apply(fresh(5), [Action::play_script(&script)]));
    assert_eq!(frames.len(), 3);
    assert_eq!(frames[2].cluster().network().envelopes().len(), 4);
    assert_eq!(render(&frames[2]).plain_text(".walkthrough-note"), en!("walkthrough-reached"));
    let continued = apply(frames[2].clone(), [ClusterAction::DeliverAll]);
    assert_eq!(render(&continued).plain_text(".walkthrough-note"), en!("walkthrough-left"));
}
