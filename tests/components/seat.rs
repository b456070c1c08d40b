//! Tests the panel for a *seat*, a server that the user plays. The *prompt* asks how the server
//! should react to an event, and the *verdict* compares the answers with what Raft does.

use app_state::{Action, AppState, ClockAction, ClusterAction, SeatAction};
use cluster::Command;
use expect_test::expect;
use lesson::seat::{Answer, SeatResponse};
use raft_workshop::seat::{seat_bar, seat_panel};
use test_support::s;
use yew::prelude::*;

use super::render::{self, Rendered, en, name};
use super::states::{apply, fresh};

fn render(state: &AppState) -> Rendered {
    render::fragment(state, html! { <>{ seat_bar(state) }{ seat_panel(state) }</> })
}

/// Returns a cluster in which the user plays S3 and S1 requests its vote.
fn with_prompt() -> AppState {
    let actions = [
        Action::Seat(SeatAction::Take(s(3))),
        Action::Clock(ClockAction::ToggleHold),
        Action::Cluster(ClusterAction::Execute(Command::Timeout(s(1)))),
    ];
    let state = apply(fresh(3), actions);
    let message = state.cluster().network().envelopes().iter().find(|message| message.to == s(3));
    let deliver = Action::Cluster(ClusterAction::Deliver(
        message.expect("a RequestVote is in flight to S3").id,
    ));
    apply(state, [deliver])
}

#[test]
fn without_a_seat_nothing_is_rendered() {
    assert_eq!(render(&fresh(3)).html(), "");
}

#[test]
fn a_prompt_shows_the_message_the_server_and_the_questions() {
    let rendered = render(&with_prompt());
    assert_eq!(rendered.plain_text("#seat-title"), en!("seat-title", server = s(3)));
    let cards = rendered.all_texts(".seat-paper");
    let route = en!("seat-route", from = s(1), to = s(3));
    assert_eq!(cards[0], format!("RequestVote{route}term1lastLogIndex0lastLogTerm0"));
    assert!(cards[1].contains("currentTerm0votedFornonelog[]empty"), "{}", cards[1]);
    assert_eq!(
        rendered.all_texts(".seat-question > p"),
        [en!("seat-ask-response"), en!("seat-ask-term"), en!("seat-ask-vote"),]
    );
    let names: Vec<String> = rendered.all(".seat-question button").into_iter().map(name).collect();
    let (grant, deny) =
        (en!("seat-yes", kind = "RequestVote"), en!("seat-no", kind = "RequestVote"));
    let term = en!("seat-ask-term");
    assert_eq!(names[..3], [grant, deny, en!("seat-silence")]);
    assert_eq!(names[3..5], [en!("seat-less", question = term), en!("seat-more", question = term)]);
    assert_eq!(names[5..], [en!("seat-nobody"), "S1", "S3"]);
    assert_eq!(rendered.reason(en!("seat-answer")), Some(en!("seat-incomplete")));
    assert_eq!(rendered.reason(en!("seat-show")), None);
}

#[test]
fn text_that_is_no_number_leaves_the_question_unanswered() {
    let answers = [SeatAction::Choose(0, Answer::Response(SeatResponse::No)), SeatAction::Clear(1)];
    let rendered = render(&apply(with_prompt(), answers));
    assert_eq!(rendered.reason(en!("seat-answer")), Some(en!("seat-incomplete")));
    assert!(rendered.has(".seat-stepper input"));
}

#[test]
fn the_verdict_shows_what_raft_does_and_why() {
    let choose = |nth, answer| Action::Seat(SeatAction::Choose(nth, answer));
    let state = apply(
        with_prompt(),
        [
            choose(0, Answer::Response(SeatResponse::No)),
            choose(1, Answer::Number(1)),
            choose(2, Answer::Server(Some(s(1)))),
            Action::Seat(SeatAction::Answer),
        ],
    );
    let rendered = render(&state);
    assert_eq!(
        rendered.plain_text("#seat-title"),
        en!("seat-result", server = s(3), right = 2_u64, asked = 3_u64)
    );
    let answers = rendered.all_texts(".seat-answers > li");
    let (wrong, question) = (en!("seat-wrong"), en!("seat-ask-response"));
    let given = en!("seat-your-answer", answer = en!("seat-no", kind = "RequestVote"));
    let correct = en!("seat-does", answer = en!("seat-yes", kind = "RequestVote"));
    assert_eq!(answers[0], format!("✗{wrong} · {question}{given}{correct} · §5.2, §5.4.1"));
    assert!(answers[1].starts_with(&format!("✓{}", en!("seat-right"))), "{}", answers[1]);
    let sentence = en!("event-votes", server = s(3), candidate = s(1), term = 1_u64);
    assert_eq!(rendered.plain_text(".changed-why"), format!("§5.2, §5.4.1{sentence}"));
    let score = en!("seat-score", server = s(3), right = 2_u64, asked = 3_u64);
    assert_eq!(
        rendered.plain_text(".seat-bar"),
        [score, en!("seat-leave", server = s(3))].concat()
    );
    assert_eq!(rendered.reason(en!("seat-go-on")), None);
}

/// Returns a cluster of three with the clock stopped. S1 is the leader, and the user plays S1 and
/// S2.
fn with_leader_s1() -> AppState {
    let start = [
        Action::Clock(ClockAction::ToggleHold),
        Action::Cluster(ClusterAction::Execute(Command::Timeout(s(1)))),
    ];
    let mut state = apply(fresh(3), start);
    while let Some(message) = state.cluster().network().envelopes().first() {
        let deliver = Action::Cluster(ClusterAction::Deliver(message.id));
        state = apply(state, [deliver]);
    }
    apply(state, [SeatAction::Take(s(1)), SeatAction::Take(s(2))])
}

/// Returns the text of a question whose answer was revealed rather than given by the user.
fn revealed(question: &str, answer: &str, section: &str) -> String {
    format!("·{question}{} · {section}", en!("seat-does", answer = answer))
}

fn choice_names(rendered: &Rendered) -> Vec<String> {
    rendered.all(".seat-question button").into_iter().map(name).collect()
}

#[test]
fn a_client_request_is_shown_with_its_choices() {
    let rendered = render(&apply(with_leader_s1(), [ClusterAction::Request(None)]));
    let cards = rendered.all_texts(".seat-paper");
    let route = en!("seat-client-route", server = s(1));
    assert_eq!(cards[0], [en!("seat-request"), route, en!("seat-field-value"), "a"].concat());
    expect!["State of S1roleleadercurrentTerm1votedForS1log[]emptycommitIndex0known leaderS1"]
        .assert_eq(&cards[1]);
    assert_eq!(
        rendered.all_texts(".seat-question > p"),
        [
            en!("seat-ask-client"),
            en!("seat-ask-log"),
            en!("seat-ask-commit"),
            en!("seat-ask-message"),
        ]
    );
    let names = choice_names(&rendered);
    let services = [
        en!("seat-client-append"),
        en!("seat-client-at-once"),
        en!("seat-client-send-on", leader = s(2)),
        en!("seat-client-no-leader"),
    ];
    assert_eq!(names[..4], services);
    assert_eq!(names[4..7], [en!("seat-log-empty"), "a₁", "a₂"]);
    assert_eq!(names[9..], [en!("seat-message-none"), "RequestVote", "AppendEntries"]);
    let done = render(&apply(
        with_leader_s1(),
        [Action::Cluster(ClusterAction::Request(None)), Action::Seat(SeatAction::Reveal)],
    ));
    let answers = done.all_texts(".seat-answers > li");
    assert_eq!(answers[0], revealed(en!("seat-ask-client"), en!("seat-client-append"), "§5.3"));
    assert_eq!(answers[3], revealed(en!("seat-ask-message"), "AppendEntries", "§5.3"));
    let sentence = en!("event-takes", server = s(1), values = "a", index = 1_u64);
    assert_eq!(done.plain_text(".changed-why"), format!("§5.3{sentence}"));
}

#[test]
fn a_read_and_an_election_timeout_are_labelled() {
    let read = render(&apply(with_leader_s1(), [ClusterAction::Read(Some(s(2)))]));
    let route = en!("seat-client-route", server = s(2));
    assert_eq!(read.all_texts(".seat-paper")[0], [en!("seat-read"), route].concat());
    assert_eq!(choice_names(&read)[0], en!("seat-client-make-sure"));
    let timeout =
        render(&apply(with_leader_s1(), [ClusterAction::Execute(Command::Timeout(s(2)))]));
    let card = &timeout.all_texts(".seat-paper")[0];
    assert_eq!(*card, [en!("seat-timeout"), en!("seat-timeout-why", server = s(2))].concat());
    let roles = [en!("role-follower"), en!("role-candidate"), en!("role-leader")];
    assert_eq!(choice_names(&timeout)[..3], roles);
    let done = render(&apply(
        with_leader_s1(),
        [
            Action::Cluster(ClusterAction::Execute(Command::Timeout(s(2)))),
            Action::Seat(SeatAction::Reveal),
        ],
    ));
    let answers = done.all_texts(".seat-answers > li");
    assert_eq!(answers[0], revealed(en!("seat-ask-role"), en!("role-candidate"), "§5.2"));
    assert_eq!(answers[3], revealed(en!("seat-ask-message"), "RequestVote", "§5.2"));
}
