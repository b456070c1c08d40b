//! Goes through the walkthrough of every rule as a presenter with a clicker would.

use app_state::{Action, AppState, ClockAction, ClusterAction, LessonAction, RunAction, UiAction};
use raft::{BreakableRule, BrokenRules};
use raft_workshop::narration::narration;
use raft_workshop::search::protocol::SearchRequest;
use raft_workshop::search::rules::protected_property;
use raft_workshop::search::walkthrough::{compose, endless_elections, walkthrough};
use search::{Outcome, Search};
use yew::prelude::*;

use super::render::{self, Rendered, en};
use super::states::{apply, fresh, with_leader};

/// The most presses that a walkthrough may take to reach its failure.
const MAX_STEPS: usize = 22;

/// Returns the script that **Show what breaks** opens.
fn script_without(rule: BreakableRule) -> String {
    let model = SearchRequest::without(BrokenRules::default().with(rule)).model();
    if model.is_about_liveness_only() {
        return endless_elections();
    }
    let mut search = Search::new(model).expect("the model is valid");
    let Some(Outcome::Found(found)) = search.advance(u64::MAX) else {
        panic!("{rule:?} is needed")
    };
    compose(&found.script, None)
}

/// Returns the state before the first press and after each one.
fn frames(start: AppState) -> Vec<AppState> {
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
    let marked: Vec<usize> =
        (0..without.len()).filter(|step| render(&without[*step]).has(".difference")).collect();
    let [marked] = marked[..] else { panic!("the marked steps are {marked:?}") };
    let step = without[marked].timeline().latest().expect("a step has been taken");
    let lines =
        explain::explain_step_with_state(&text::Texts::english(), &step.before, &step.events);
    let is_forbidden = lines.iter().any(|line| line.violated_rules.contains(rule));
    assert!(is_forbidden || protected_property(rule).is_none(), "{rule:?} allows step {marked}");
    assert!(render(&with[0]).has(".difference"));
    assert!(render(&with[0]).plain_text(".walkthrough-place").contains(&marked.to_string()));
    assert_ne!(
        render(&with[0]).plain_text(".narration"),
        render(&without[marked]).plain_text(".narration")
    );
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
        for pair in frames.windows(2) {
            let [before, after] = pair else { unreachable!("a window has two frames") };
            let is_cleanup = |event: &cluster::Event| {
                matches!(event.kind, cluster::EventKind::Network(cluster::NetworkEvent::Lost(..)))
            };
            assert!(
                !after
                    .timeline()
                    .latest()
                    .is_some_and(|moment| moment.events.iter().all(is_cleanup))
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

fn voting_twice() -> Vec<AppState> {
    frames(apply(with_leader(5).0, [Action::play_script(&script_without(BreakableRule::VoteOnce))]))
}

#[test]
fn a_walkthrough_survives_a_reload_and_still_leads_back() {
    let frames = voting_twice();
    for (nth, frame) in frames.iter().enumerate() {
        let (restored, _) = AppState::restored(&frame.stored()).expect("the session is valid");
        let restored = restored
            .with_stored_attachments(&frame.stored_attachments(&|_| None))
            .after(ClockAction::Animate(false));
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

#[test]
fn the_bar_claims_nothing_once_the_user_interferes() {
    let crashed = apply(
        voting_twice()[2].clone(),
        [ClusterAction::Execute(cluster::Command::Crash(test_support::s(1)))],
    );
    let page = render::page(&crashed);
    assert_eq!(page.plain_text(".walkthrough-note"), en!("walkthrough-left"));
    assert!(
        page.has(".banner-rules") && !page.has(".walkthrough-heading") && !page.has(".script-bar")
    );
}

#[test]
fn messages_that_the_goal_depends_on_are_not_dropped() {
    let script = compose("cluster 3\nhold\ntimeout S1\ntimeout S2\nexpect notes 4\n", None);
    let frames = frames(apply(fresh(5), [Action::play_script(&script)]));
    assert_eq!(frames.len(), 3);
    assert_eq!(frames[2].cluster().network().envelopes().len(), 4);
    assert_eq!(render(&frames[2]).plain_text(".walkthrough-note"), en!("walkthrough-reached"));
}
