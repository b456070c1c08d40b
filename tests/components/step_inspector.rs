//! Tests the inspector, whose tabs explain the last step and list the event history and the client
//! requests. Also tests the narration line, which describes the current step in a sentence.

use app_state::{Action, AppState, ClockAction, ClusterAction, TravelAction, UiAction};
use cluster::Command;
use cluster::history::MarkKind;
use raft_workshop::inspector::clients::Clients;
use raft_workshop::inspector::evidence::Evidence;
use raft_workshop::inspector::history::{HistoryProps, HistorySection};
use raft_workshop::inspector::inspector;
use raft_workshop::narration::narration;
use test_support::s;
use text::Texts;
use yew::prelude::*;

use super::render::{self, Rendered, en, name, plain_text};
use super::states::{apply, fresh, with_leader};

fn render(state: &AppState) -> Rendered {
    let (branch, past) = (state.history().branch().clone(), state.past().clone());
    let (position, readable) = (state.position(), state.is_readable());
    render::fragment(state, html! { <HistorySection {branch} {position} {past} {readable} /> })
}

#[test]
fn the_history_is_an_aria_log_that_screen_readers_do_not_announce() {
    let rendered = render(&fresh(3));
    let log = rendered.one("[role=log]");
    assert_eq!(log.attr("aria-live"), Some("off"));
    assert_eq!(log.attr("tabindex"), Some("0"), "the keyboard can scroll it");
    assert_eq!(log.attr("aria-label"), Some(en!("explanation-title")));
    assert_eq!(rendered.plain_text("h2#why-title"), en!("explanation-title"));
}

#[test]
fn an_empty_run_shows_a_placeholder() {
    let rendered = render(&fresh(3));
    assert!(!rendered.has("li"));
    assert_eq!(rendered.plain_text(".why-empty"), en!("explanation-empty"));
    let state = apply(fresh(3), [ClockAction::Step]);
    assert!(!render(&state).has(".why-empty"));
}

#[test]
fn the_newest_line_is_first_with_its_time_and_section() {
    let state = apply(fresh(5), [ClockAction::Step, ClockAction::Step]);
    let rendered = render(&state);
    let now = state.cluster().now();
    let time = format!("{}.{:03} s", now / 1_000_000, now / 1_000 % 1_000);
    let lines = rendered.all("li");
    assert!(plain_text(lines[0]).starts_with(&time), "{}", plain_text(lines[0]));
    let vote = en!("event-votes", server = s(2), candidate = s(4), term = 1_u64);
    assert_eq!(plain_text(lines[0]), format!("0.197 s · §5.2, §5.4.1{vote}"));
    let timeout = en!("event-campaigns", server = s(4), term = 1_u64);
    assert_eq!(plain_text(lines[lines.len() - 1]), format!("0.187 s · §5.2{timeout}"));
    assert_eq!(lines[0].attr("class"), Some("why-line now"));
    assert_eq!(rendered.all(".why-line.now").len(), 1);
}

/// The explanation uses the state before the event to say that the server waited for a leader.
#[test]
fn explanations_use_the_state_before_the_event() {
    let rendered = render(&apply(fresh(5), [ClockAction::Step]));
    let timeout = en!("event-campaigns", server = s(4), term = 1_u64);
    assert_eq!(rendered.plain_text("li span"), timeout);
}

#[test]
fn heartbeats_are_listed_only_while_they_are_newest() {
    let (state, _) = with_leader(3);
    let elected = render(&state).all("li").len();
    let state = apply(state, [ClockAction::PlayPause, ClockAction::Tick(1_000_000)]);
    let rendered = render(&state);
    let lines = rendered.all("li").len();
    assert!(lines <= elected + 2, "heartbeats grew the list from {elected} to {lines} lines");
    assert!(state.past().len() > 30);
}

#[test]
fn heartbeats_do_not_flicker_at_high_speed() {
    let (state, _) = with_leader(3);
    let run = apply(state, [ClockAction::PlayPause]).with_slowdown(1);
    let elected = render(&run).all_texts("li");
    for ms in [700, 710, 730] {
        let later = apply(run.clone(), [ClockAction::Tick(ms * 1_000)]);
        assert_eq!(render(&later).all_texts("li"), elected, "after {ms} ms");
    }
}

#[test]
fn the_history_holds_at_most_forty_lines() {
    let mut state = fresh(5);
    for _ in 0..40 {
        state = apply(
            state,
            [
                ClusterAction::Execute(Command::Crash(s(1))),
                ClusterAction::Execute(Command::Restart(s(1))),
            ],
        );
    }
    assert_eq!(render(&state).all("li").len(), 40);
}

#[test]
fn an_undone_step_disappears() {
    let once = apply(fresh(5), [ClockAction::Step]);
    let state =
        apply(once.clone(), [Action::Clock(ClockAction::Step), Action::Travel(TravelAction::Back)]);
    assert_eq!(render(&state).all_texts("li"), render(&once).all_texts("li"));
}

#[test]
fn the_history_has_a_heading() {
    let rendered = render(&fresh(3));
    assert_eq!(name(rendered.one("h2")), en!("explanation-title"));
}

#[test]
fn each_line_is_a_button_with_one_tab_stop() {
    let (state, _) = with_leader(5);
    let rendered = render(&state);
    let sentences = rendered.all("li.why-line > button.why-go");
    assert_eq!(sentences.len(), rendered.all("li.why-line").len());
    let tabs: Vec<_> = sentences.iter().filter_map(|it| it.attr("tabindex")).collect();
    assert_eq!((tabs[0], tabs[1..].iter().all(|tab| *tab == "-1")), ("0", true));
    assert!(sentences.iter().all(|it| it.attr("aria-expanded") == Some("false")));
}

#[test]
fn the_history_can_be_filtered_by_topic() {
    let rendered = render(&fresh(3));
    assert_eq!(name(rendered.one("select.why-topic")), en!("explanation-topic"));
    let topics = rendered.all_texts("select.why-topic option");
    assert_eq!(
        topics,
        [
            en!("explanation-topic-all"),
            en!("explanation-topic-elections"),
            en!("explanation-topic-rejections"),
            en!("explanation-topic-commits")
        ]
    );
}

/// S3 has voted for S1 and denies S2. The `Evidence` component shows why, and offers a branch in
/// which S3 grants the vote instead.
#[test]
fn the_evidence_shows_the_deciding_values_the_condition_and_the_alternative() {
    let mut state = apply(fresh(3), [ClockAction::ToggleHold]);
    for server in [1, 2] {
        state = apply(state, [ClusterAction::Execute(Command::Timeout(s(server)))]);
    }
    state = apply(state, vec![ClockAction::Step; 4]);
    let branch = state.history().branch().clone();
    let position = branch.marks().find(|mark| mark.kind == MarkKind::Rejected(s(3)));
    let position = position.expect("S3 denies a vote").position;
    let step = &branch.steps(position - 1..position)[0];
    let lines = explain::explain_step_with_state(&Texts::english(), &step.before, &step.events);
    let explanation = lines[0].clone();
    let rendered =
        render::fragment(&state, html! { <Evidence {branch} {position} {explanation} /> });
    assert!(
        rendered.plain_text("style").contains("[data-server=\"S3\"] .card-vote"),
        "{}",
        rendered.html()
    );
    let condition = en!("figure-voted", other = s(1), from = s(2));
    assert_eq!(
        rendered.plain_text(".why-condition"),
        [en!("explanation-figure"), condition].concat()
    );
    rendered.button(en!("what-if-had"));
    assert_eq!(
        rendered.plain_text(".why-what-if small"),
        en!("what-if-without", rule = en!("rule-vote-once"))
    );
}

/// Returns a cluster with the clock stopped, in which S1 has just asked for votes.
fn with_vote_requests() -> AppState {
    let held = apply(fresh(3), [ClockAction::ToggleHold]);
    apply(held, [ClusterAction::Execute(Command::Timeout(s(1)))])
}

#[test]
fn the_inspector_opens_on_the_last_step_and_marks_the_deciding_check() {
    let state = apply(with_vote_requests(), [ClockAction::Step]);
    let rendered = render::fragment(&state, inspector(&state, no_history()));
    assert_eq!(rendered.attr("section.why", "data-inspector"), Some("step"));
    assert_eq!(rendered.plain_text("[role=tab][aria-selected=true]"), en!("step-tab"));
    assert_eq!(
        rendered.all_texts(".step-fields:not(.step-changes) dt"),
        ["term", "lastLogIndex", "lastLogTerm"]
    );
    assert_eq!(rendered.all(".step-check.passed").len(), 3);
    assert!(rendered.plain_text(".deciding").contains(en!("step-check-up-to-date")));
}

#[test]
fn a_selected_message_replaces_the_step() {
    let state = with_vote_requests();
    let id = state.cluster().network().envelopes()[0].id;
    let state = apply(state, [UiAction::SelectMessage(Some(id))]);
    let rendered = render::fragment(&state, inspector(&state, no_history()));
    assert_eq!(rendered.plain_text(".step-in-flight"), en!("step-in-flight"));
    assert!(rendered.has(".step-fields") && !rendered.has(".step-checks"));
}

#[test]
fn heartbeats_reach_neither_the_inspector_nor_the_narration_while_the_clock_runs() {
    let (state, _) = with_leader(3);
    let mut state = apply(state, [ClockAction::PlayPause]);
    for second in 1..6 {
        state = apply(state, [ClockAction::Tick(second * 1_000_000)]);
        state = apply(state, [ClockAction::FinishReading, ClockAction::FinishReading]);
        state = apply(state, [ClockAction::Tick(second * 1_000_000 + 500_000)]);
        assert!(!render::fragment(&state, inspector(&state, no_history())).has(".step-title"));
        let line = render::fragment(&state, narration(&state));
        assert_eq!(line.attr(".narration", "data-narration"), Some("state"));
    }
    assert!(state.past().iter().all(|step| diagnosis::is_uneventful(&step.events)));
}

#[test]
fn the_paused_narration_describes_the_step_on_screen() {
    let kind = |state: &AppState| {
        let rendered = render::fragment(state, narration(state));
        assert_eq!(rendered.attr(".narration", "aria-live"), Some("polite"));
        rendered.attr(".narration", "data-narration").map_or_default(str::to_owned)
    };
    assert_eq!(kind(&fresh(3)), "state");
    let stepped = apply(with_vote_requests(), [ClockAction::Step]);
    assert_eq!(kind(&stepped), "step");
    assert_eq!(kind(&apply(stepped, [TravelAction::Back])), "timeout");
}

#[test]
fn a_request_is_listed_as_pending() {
    let (state, _) = with_leader(3);
    let state = apply(state, [ClusterAction::Execute(test_support::request("a"))]);
    let rendered = clients(&state);
    assert_eq!(rendered.all("li.pending").len(), 1);
    assert!(!rendered.has(".step-remark"));
}

fn clients(state: &AppState) -> Rendered {
    render::fragment(state, html! { <Clients cluster={state.cluster().clone()} /> })
}

/// Plays the run for this many seconds.
fn play(state: AppState, seconds: u64) -> AppState {
    (0..seconds).fold(apply(state, [ClockAction::SetPlaying(true)]), |state, _| {
        let until = state.cluster().now() + 1_000_000;
        apply(state, [ClockAction::Tick(until)])
    })
}

#[test]
fn every_request_is_still_listed_after_a_minute() {
    let (state, _) = with_leader(3);
    let requests = (0..40).map(|nth| test_support::request(&format!("v{nth}")));
    let state = play(apply(state, requests.map(ClusterAction::Execute)), 60);
    assert!(state.cluster().now() > 59_000_000);
    let rendered = clients(&state);
    assert_eq!(rendered.all("li.passed").len(), 40);
    assert!(rendered.plain_text("li:last-child").contains("#1 Write “v0”"));
}

#[test]
fn an_unanswered_write_shows_its_fate_apart_from_what_its_client_knows() {
    let (state, leader) = with_leader(3);
    let commands = [test_support::request("a"), Command::Crash(leader)];
    let state = play(apply(state, commands.map(ClusterAction::Execute)), 2);
    assert_eq!(clients(&state).plain_text(".step-fate"), en!("step-fate-undecided"));
    let later = play(apply(state.clone(), [ClusterAction::Execute(test_support::request("b"))]), 1);
    let rendered = clients(&later);
    assert!(rendered.plain_text("li.failed").contains(en!("step-client-unanswered")));
    assert_eq!(rendered.plain_text(".step-fate"), en!("step-fate-committed", index = 1_u64));
}

fn no_history() -> Callback<HistoryProps, Html> {
    Callback::from(|_| Html::default())
}
