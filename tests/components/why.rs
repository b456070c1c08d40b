//! The column that says why.

use app_state::{Action, AppState, ClockAction, ClusterAction, TravelAction};
use cluster::Command;
use cluster::history::MarkKind;
use raft_workshop::shell::evidence::Evidence;
use raft_workshop::shell::why::Why;
use test_support::s;
use text::Texts;
use yew::prelude::*;

use super::draw::{self, Drawn, name, words};
use super::sessions::{does, fresh, with_leader};

fn draw(session: &AppState) -> Drawn {
    draw_still(session, None)
}

fn draw_still(session: &AppState, still: Option<AttrValue>) -> Drawn {
    let (branch, past) = (session.history().branch().clone(), session.past().clone());
    let (place, readable) = (session.place(), session.is_readable());
    draw::part(session, html! { <Why {branch} {place} {past} {readable} {still} /> })
}

#[test]
fn it_is_a_log_that_is_read_out() {
    let drawn = draw(&fresh(3));
    let log = drawn.one("[role=log]");
    assert_eq!(log.attr("aria-live"), Some("polite"));
    assert_eq!(log.attr("tabindex"), Some("0"), "the keyboard can scroll it");
    assert_eq!(log.attr("aria-labelledby"), Some("why-title"));
    assert_eq!(drawn.words("h2#why-title"), "Why");
}

#[test]
fn before_anything_has_happened_it_says_so() {
    let drawn = draw(&fresh(3));
    assert!(!drawn.has("li"));
    assert!(drawn.words(".why-empty").starts_with("Nothing has happened yet."));
    let session = does(fresh(3), [ClockAction::Step]);
    assert!(!draw(&session).has(".why-empty"));
}

#[test]
fn the_latest_stands_at_the_top_with_its_time_and_section() {
    let session = does(fresh(5), [ClockAction::Step, ClockAction::Step]);
    let drawn = draw(&session);
    let now = session.cluster().now();
    let time = format!("{}.{:03} s", now / 1_000_000, now / 1_000 % 1_000);
    let lines = drawn.all("li");
    assert!(words(lines[0]).starts_with(&time), "{}", words(lines[0]));
    assert!(words(lines[0]).contains("votes for") && words(lines[0]).contains("§5."));
    assert!(words(lines[lines.len() - 1]).contains("becomes a candidate"));
    assert_eq!(lines[0].attr("class"), Some("why-line now"));
    assert_eq!(drawn.all(".why-line.now").len(), 1);
}

/// With the state before the event at hand, the text can say how long a server waited.
#[test]
fn it_knows_what_was_before() {
    let drawn = draw(&does(fresh(5), [ClockAction::Step]));
    assert!(drawn.words("li span").contains(" heard no leader for 1"), "{}", drawn.words("li"));
}

#[test]
fn heartbeats_stand_there_only_while_they_are_the_latest() {
    let (session, _) = with_leader(3);
    let elected = draw(&session).all("li").len();
    let session = does(session, [ClockAction::PlayPause, ClockAction::Tick(1_000_000)]);
    let drawn = draw(&session);
    let lines = drawn.all("li").len();
    assert!(lines <= elected + 2, "{lines} after {elected}: a quiet time brings no news");
    assert!(session.past().len() > 30);
}

#[test]
fn heartbeats_that_nobody_could_read_of_do_not_flicker_there() {
    let (session, _) = with_leader(3);
    let run = does(session, [ClockAction::PlayPause]).at_slowness(1);
    let elected = draw(&run).all_words("li");
    for ms in [700, 710, 730] {
        let later = does(run.clone(), [ClockAction::Tick(ms * 1_000)]);
        assert_eq!(draw(&later).all_words("li"), elected, "after {ms} ms");
    }
}

#[test]
fn it_holds_no_more_than_forty_sentences() {
    let mut session = fresh(5);
    for _ in 0..40 {
        session = does(
            session,
            [ClusterAction::Do(Command::Crash(s(1))), ClusterAction::Do(Command::Restart(s(1)))],
        );
    }
    assert_eq!(draw(&session).all("li").len(), 40);
}

#[test]
fn what_was_taken_back_is_not_told_any_more() {
    let once = does(fresh(5), [ClockAction::Step]);
    let session =
        does(once.clone(), [Action::Clock(ClockAction::Step), Action::Travel(TravelAction::Back)]);
    assert_eq!(draw(&session).all_words("li"), draw(&once).all_words("li"));
}

#[test]
fn while_the_clock_stands_it_says_what_can_be_done() {
    let drawn = draw_still(&fresh(3), Some(AttrValue::from("The clock stands.")));
    assert_eq!(drawn.words(".why-still"), "The clock stands.");
    assert_eq!(name(drawn.one("h2")), "Why");
}

#[test]
fn each_sentence_is_a_button_and_one_of_them_is_reached_with_tab() {
    let (session, _) = with_leader(5);
    let drawn = draw(&session);
    let sentences = drawn.all("li.why-line > button.why-go");
    assert_eq!(sentences.len(), drawn.all("li.why-line").len());
    let tabs: Vec<_> = sentences.iter().filter_map(|it| it.attr("tabindex")).collect();
    assert_eq!((tabs[0], tabs[1..].iter().all(|tab| *tab == "-1")), ("0", true));
    assert!(sentences.iter().all(|it| it.attr("aria-expanded") == Some("false")));
}

#[test]
fn one_topic_can_be_chosen() {
    let drawn = draw(&fresh(3));
    assert_eq!(name(drawn.one("select.why-topic")), "What to tell of");
    let topics = drawn.all_words("select.why-topic option");
    assert_eq!(topics, ["Everything", "Elections", "Refusals", "Commits"]);
}

/// S3 has voted for S1 and refuses S2: what decided that, and what if it had not?
#[test]
fn what_decided_a_refusal_stands_out_with_its_condition_and_the_other_future() {
    let mut session = does(fresh(3), [ClockAction::ToggleHold]);
    for server in [1, 2] {
        session = does(session, [ClusterAction::Do(Command::Timeout(s(server)))]);
    }
    session = does(session, vec![ClockAction::Step; 4]);
    let branch = session.history().branch().clone();
    let place = branch.marks().find(|mark| mark.kind == MarkKind::Refused(s(3)));
    let place = place.expect("it votes once").place;
    let moment = &branch.moments(place - 1..place)[0];
    let lines = explain::tell_step_after(&Texts::english(), &moment.before, &moment.events);
    let explanation = lines[0].clone();
    let drawn = draw::part(&session, html! { <Evidence {branch} {place} {explanation} /> });
    assert!(drawn.words("style").contains("[data-server=\"S3\"] .sheet-vote"), "{}", drawn.html());
    assert_eq!(drawn.words(".why-condition"), "Figure 2votedFor = S1, not S2: refuse");
    drawn.button("What if it had?");
    assert_eq!(drawn.words(".why-what-if small"), "Another future, without “One vote a term”");
}
