//! Tests taking a *seat*, which means playing one of the servers. The user decides how that server
//! handles each message, and then sees what Raft would do.

use crate::catalog::{pattern, t};
use crate::layout::fit;
use crate::page::{LAPTOP, Message, PHONE, PROJECTOR, Page, REDUCED_MOTION};
use crate::share::drop_file;

/// Enters hold mode, in which messages wait to be delivered by hand. This uses the keyboard
/// shortcut, because a phone hides the Hold button at first.
fn hold(page: &Page) {
    page.press(&["h"]);
    page.wait_until("the messages are held", |state| state.mode == "hold");
}

/// Takes S3's seat, holds the messages and lets S1 start an election. Returns the RequestVote for
/// S3.
fn take_seat(page: &Page) -> Message {
    hold(page);
    page.server_action("S3", t!("seat-take", server = "S3")).click();
    page.server_action("S1", t!("server-timeout")).click();
    let state = page.wait_until("the RequestVote messages", |state| state.messages.len() == 4);
    state.messages.into_iter().find(|message| message.to == "S3").expect("S3 has a RequestVote")
}

fn deliver(page: &Page, message: &Message) {
    page.message_action(message.id, "Deliver").click();
    page.find("region", t!("seat-title", server = "S3"));
}

fn answer(page: &Page, names: &[&str]) {
    let seat = page.find("region", t!("seat-title", server = "S3")).inside();
    for name in names {
        seat.button(name).click();
    }
    seat.button(t!("seat-answer")).click();
}

/// Returns the label of the answer that increments the term.
fn next_term() -> &'static str {
    t!("seat-more", question = t!("seat-ask-term"))
}

fn grant() -> &'static str {
    t!("seat-yes", kind = "RequestVote")
}

fn deny() -> &'static str {
    t!("seat-no", kind = "RequestVote")
}

fn score(correct: u32, asked: u32) -> &'static str {
    t!("seat-result", server = "S3", right = correct, asked = asked)
}

#[test]
fn the_seat_and_its_question_survive_a_reload() {
    let page = Page::open("seed=42&lang=en&speed=1000");
    let message = take_seat(&page);
    deliver(&page, &message);
    answer(&page, &[deny(), next_term(), "S1"]);
    page.reload();
    assert!(page.find("region", t!("seat-bar")).text().contains(score(2, 3)));
    assert!(page.server_action("S3", t!("seat-take", server = "S3")).is_pressed());
    page.click("Back");
    deliver(&page, &message);
    let asked = page.state();
    page.reload();
    assert_eq!(page.state(), asked);
    answer(&page, &[grant(), next_term(), "S1"]);
    page.find("region", score(3, 3)).inside().button(t!("seat-go-on")).click();
    assert!(page.find("region", t!("seat-bar")).text().contains(score(2, 3)));
    page.click(t!("seat-leave", server = "S3"));
    assert!(!page.has("region", t!("seat-bar")));
}

#[test]
fn timeout_and_request_questions_are_in_view_and_can_be_answered() {
    for screen in [LAPTOP, PHONE] {
        let page = Page::open_on(screen, "seed=42&lang=en&speed=1000");
        hold(&page);
        page.server_action("S3", t!("seat-take", server = "S3")).click();
        let before = page.state();
        page.server_action("S3", t!("server-timeout")).click();
        let seat = page.find("region", t!("seat-title", server = "S3")).inside();
        assert!(seat.text().contains(t!("seat-timeout")));
        assert_eq!(page.script::<Vec<String>>(HIDDEN, &[]), [""; 0], "{screen:?}");
        for name in [t!("role-candidate"), next_term(), "S3", "RequestVote"] {
            seat.button(name).click();
        }
        seat.button(t!("seat-answer")).click();
        let verdict = page.find("region", score(4, 4)).inside();
        assert_eq!(page.state().events, before.events + 1);
        verdict.button(t!("seat-go-on")).click();
        page.server_action("S3", t!("server-request")).click();
        let seat = page.find("region", t!("seat-title", server = "S3")).inside();
        assert!(seat.text().contains(t!("seat-request")));
        // This form is the longest, and scrolls on a phone.
        assert!(screen.touch || page.script::<Vec<String>>(HIDDEN, &[]).is_empty());
        for name in [t!("seat-client-no-leader"), t!("seat-answer")] {
            seat.button(name).click();
        }
        page.find("region", score(4, 4)).inside().button(t!("seat-go-on")).click();
    }
}

/// A script that returns the answer choices that are covered by the buttons below them.
const HIDDEN: &str = "
    const below = document.querySelector('.seat-buttons').getBoundingClientRect().top;
    const choices = [...document.querySelectorAll('.seat-question button')];
    return choices.filter((it) => it.getBoundingClientRect().bottom > below).map((it) => it.textContent);";

#[test]
fn all_questions_of_a_lesson_are_visible_at_once() {
    for screen in [LAPTOP, PHONE] {
        for lang in ["en", "ru", "zh"] {
            let page = Page::open_with(
                screen,
                REDUCED_MOTION,
                &format!("lang={lang}&lesson=game-2&page=3"),
            );
            page.until("the lesson is open", |page| {
                page.script::<bool>("return !!document.querySelector('[data-page=\"3\"]')", &[])
            });
            page.press(&["PageDown"]);
            page.until("the question is shown", |page| {
                page.script::<bool>("return !!document.querySelector('.seat-buttons')", &[])
            });
            assert_eq!(page.script::<Vec<String>>(HIDDEN, &[]), [""; 0], "{lang} at {screen:?}");
        }
    }
}

/// One message of every kind, to the leader S1 or the follower S2.
const EVERY_MESSAGE: [&str; 12] = [
    "S2->S1 AppendEntriesReply term 1 accepted match 3",
    "S2->S1 InstallSnapshotReply term 1 last 3@1 received 2 done",
    "S2->S1 AppendEntriesReply term 1 rejected at 3 conflict 2@1",
    "S2->S1 ReadIndexReply term 1 round 1",
    "S2->S1 RequestVoteReply term 1 granted",
    "S2->S1 PreVoteReply term 1 granted",
    "S3->S2 PreVote term 2 last 3@1",
    "S3->S2 RequestVote term 1 last 3@1",
    "S1->S2 ReadIndex term 1 round 1",
    "S1->S2 AppendEntries term 1 entries withdraw@1 你好_世界@1 balance=10000000@1",
    "S1->S2 InstallSnapshot term 1 last 2@1 members S1,S2,S3 values \"withdraw\" \"你好_世界\" done",
    "S1->S2 TimeoutNow term 1",
];

/// A script that returns the texts that reach beyond their card, and the cards that leave the panel.
const SPILLED: &str = "
    const spills = (inner, outer) => inner.getBoundingClientRect().right > outer.getBoundingClientRect().right + 1;
    const parts = [...document.querySelectorAll('.seat-pair *')];
    const spilled = parts.filter((part) => spills(part, part.parentNode.closest('.seat-paper, .seat-pair')));
    return spilled.map((part) => part.textContent);";

#[test]
fn no_card_of_a_seat_covers_the_other_on_a_projector() {
    let mut script =
        "cluster 3\nhold\ntimeout S1\nsettle\nrequest \"withdraw\"\nrequest \"你好_世界\"\n\
        request \"balance=10000000\"\nsettle\n"
            .to_owned();
    script
        .extend(EVERY_MESSAGE.map(|line| format!("forge {line}\ndeliver newest {}\n", &line[..6])));
    for (lang, screen) in [("en", PROJECTOR), ("ru", fit::window(1024, 768)), ("zh", LAPTOP)] {
        let page = Page::open_with(screen, REDUCED_MOTION, &format!("seed=1&lang={lang}"));
        page.state();
        drop_file(&page, &script);
        page.until("the script is open", |page| page.count(".script-bar") == 1);
        let step_until = |what: &str, is_reached: &dyn Fn() -> bool| {
            page.press(&["ArrowRight"]);
            page.press_until("ArrowRight", what, |_| is_reached());
        };
        step_until("the values are committed", &|| page.state().server("S1").commit == 3);
        for server in ["S1", "S2"] {
            page.server_action(server, t!(lang => "seat-take", server = server)).click();
        }
        page.click(t!(lang => "button-present"));
        page.button(t!(lang => "present-exit"));
        for message in EVERY_MESSAGE {
            let kind = message.split(' ').nth(1);
            step_until(message, &|| {
                page.texts(".seat-paper h3").first().map(String::as_str) == kind
            });
            assert_eq!(page.script::<Vec<String>>(SPILLED, &[]), [""; 0], "{lang}: {message}");
        }
    }
}

/// Plays S3 against two candidates. It votes for S1, and then answers S2's RequestVote with
/// `second`. That answer is applied even if it breaks Raft's rules.
fn answer_two_candidates(page: &Page, second: &str) {
    take_seat(page);
    page.server_action("S2", t!("server-timeout")).click();
    page.wait_until("the RequestVote messages", |state| state.messages.len() == 8);
    for (from, choice) in [("S1", grant()), ("S2", second)] {
        let state = page.state();
        let message =
            state.messages.iter().find(|message| message.from == from && message.to == "S3");
        deliver(page, message.expect("S3 has a RequestVote"));
        answer(page, &[choice]);
        if from == "S1" {
            page.button(t!("seat-go-on")).click();
        }
    }
    page.click(t!("seat-deviate"));
}

fn search_result(page: &Page) -> String {
    page.script("return document.querySelector('.outlook-answer')?.textContent ?? '';", &[])
}

#[test]
fn a_harmful_answer_comes_with_a_counterexample() {
    let page = Page::open("seed=42&lang=en&speed=1000");
    answer_two_candidates(&page, grant());
    let harm = pattern!("lookahead-harm", property = t!("property-label-election-safety"));
    page.until("the search finds a violation", |page| harm.is_in(&search_result(page)));
    fit::assert_fits(&page, "after a wrong reply", ".outlook-answer, .outlook .button");
    page.click(t!("lookahead-show"));
    for _ in 0..20 {
        let is_violated = page.state().properties.iter().any(|(_, holds)| !holds);
        if is_violated {
            return;
        }
        let events = page.state().events;
        page.press(&["ArrowRight"]);
        page.wait_until("a line is played", |state| state.events > events);
    }
    panic!("no property was violated");
}

#[test]
fn a_harmless_answer_reports_the_search_bounds() {
    let page = Page::open("seed=42&lang=en&speed=1000");
    take_seat(&page);
    let state = page.state();
    deliver(
        &page,
        state.messages.iter().find(|message| message.to == "S3").expect("S3 has a RequestVote"),
    );
    answer(&page, &[deny()]);
    page.click(t!("seat-deviate"));
    // The search shares the processor with other tests, so progress restarts the time limit.
    loop {
        let shown = search_result(&page);
        if pattern!("lookahead-nothing").is_in(&shown) {
            return fit::assert_fits(&page, "after a harmless reply", ".outlook-answer");
        }
        page.until("the search makes progress", |page| search_result(page) != shown);
    }
}
