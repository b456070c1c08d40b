//! Tests of the role-play. A *seat* is a server that the user plays. Each input to it waits while a
//! *prompt* asks the user what the server does, and a *verdict* then grades the answers. The
//! answers do not change the run unless the user makes the server *deviate* from Raft.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Panel, RunAction, SeatAction, TravelAction,
    UiAction,
};
use cluster::{Command, Deviation, Mode};
use lesson::seat::{Answer, SeatInput, SeatResponse, Topic};
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{MessageKind, ServerSet, Value};
use share::store::Stored;
use test_support::cases::cases;
use test_support::{s, servers};

use super::page::TestApp;

/// Returns three servers with held messages. S1 has started an election and the user plays S3.
fn seated() -> TestApp {
    let mut app = TestApp::new(3);
    app.apply(SeatAction::Take(s(3)));
    app.apply(ClockAction::ToggleHold);
    app.apply(ClusterAction::Execute(Command::Timeout(s(1))));
    app
}

fn message_to(app: &TestApp, server: usize) -> Action {
    let in_flight = app.cluster().network().envelopes();
    Action::Cluster(ClusterAction::Deliver(
        in_flight
            .iter()
            .find(|envelope| envelope.to == s(server))
            .expect("the message is in flight")
            .id,
    ))
}

fn is_prompting(app: &TestApp) -> bool {
    app.0.playback().prompt().is_some()
}

/// Answers all questions correctly or incorrectly.
fn choose(app: &mut TestApp, is_correct: bool) {
    let prompt = app.0.playback().prompt().expect("a prompt is open").clone();
    for (nth, question) in prompt.turn.questions().iter().enumerate() {
        let wrong = match (
            &question.correct,
            question.choices.iter().find(|it| **it != question.correct),
        ) {
            (_, Some(other)) => other.clone(),
            (Answer::Number(number), None) => Answer::Number(number + 7),
            (other, None) => panic!("{other:?} is the only choice"),
        };
        app.apply(SeatAction::Choose(
            nth,
            if is_correct { question.correct.clone() } else { wrong },
        ));
    }
}

fn points(app: &TestApp, server: usize) -> (usize, usize) {
    let points = app.0.seats().score().of(s(server));
    (points.correct, points.asked)
}

#[test]
fn a_message_to_a_seat_prompts_before_it_is_delivered() {
    let mut app = seated();
    let (before, step_count) = (app.cluster().clone(), app.step_count());
    app.apply(message_to(&app, 3));
    let prompt = app.0.playback().prompt().expect("a prompt is open").clone();
    assert_eq!((app.cluster(), app.step_count()), (&before, step_count));
    assert_eq!(prompt.turn.server(), s(3));
    assert_eq!(app.0.ui().selected_message(), prompt.turn.message().map(|envelope| envelope.id));
    assert!(app.0.ui().selected_message().is_some());
    let present: Vec<bool> = prompt.answers.iter().map(Option::is_some).collect();
    assert_eq!(present, [false, true, true], "the current state is filled in");
    app.apply(SeatAction::Answer);
    assert!(is_prompting(&app), "one question has no answer yet");
    app.apply(message_to(&app, 2));
    assert!(!is_prompting(&app) && app.step_count() == step_count + 1, "S2's seat is not taken");
}

#[test]
fn the_server_follows_raft_whatever_the_answer() {
    for is_correct in [true, false] {
        let (mut app, mut unseated) = (seated(), seated());
        unseated.apply(SeatAction::TakeOnly(ServerSet::default()));
        let deliver = message_to(&app, 3);
        app.apply(deliver.clone());
        choose(&mut app, is_correct);
        app.apply(SeatAction::Answer);
        unseated.apply(deliver);
        assert_eq!(app.cluster(), unseated.cluster());
        assert_eq!(app.0.history(), unseated.0.history());
        let verdict = app.0.seats().verdict().expect("there is a verdict").clone();
        let grades: Vec<bool> = verdict
            .answers
            .as_ref()
            .expect("the prompt was answered")
            .iter()
            .map(|(_, is_correct)| *is_correct)
            .collect();
        assert_eq!(grades, [is_correct; 3]);
        assert_eq!(points(&app, 3), (if is_correct { 3 } else { 0 }, 3));
        app.apply(SeatAction::Continue);
        assert_eq!(app.0.prompted_server(), None);
    }
}

#[test]
fn revealing_or_stepping_scores_nothing() {
    for action in [Action::Seat(SeatAction::Reveal), Action::Clock(ClockAction::Step)] {
        let mut app = seated();
        let step_count = app.step_count();
        app.apply(message_to(&app, 3));
        app.apply(action);
        assert_eq!((app.step_count(), points(&app, 3)), (step_count + 1, (0, 0)));
        assert_eq!(app.0.seats().verdict().expect("there is a verdict").answers, None);
    }
}

#[test]
fn manual_steps_prompt_even_for_routine_inputs() {
    let mut app = seated();
    app.step_until(is_prompting);
    assert_eq!(app.0.prompted_server(), Some(s(3)));
    let mut app = TestApp::new(3);
    app.apply(SeatAction::TakeOnly(ServerSet::first(3)));
    app.apply(ClockAction::PlayPause);
    for _ in 0..60 {
        app.apply(ClockAction::Step);
        if let Some(prompt) = app.0.playback().prompt() {
            assert_eq!(app.cluster().now() + 1, prompt.turn.events()[0].at);
        }
    }
    assert!(app.cluster().leader().is_some());
}

#[test]
fn the_clock_stops_just_before_a_prompt_and_resumes_after_a_correct_answer() {
    let mut app = TestApp::new(3);
    app.apply(SeatAction::Take(s(3)));
    app.apply(SeatAction::Take(s(2)));
    let mut stops = 0;
    while app.cluster().now() < 1_000_000 {
        app.advance_clock(5_000);
        let Some(prompt) = app.0.playback().prompt().cloned() else {
            assert!(app.0.is_playing());
            continue;
        };
        stops += 1;
        assert!(!app.0.is_playing());
        assert_eq!(app.cluster().now() + 1, prompt.turn.events()[0].at);
        let is_correct = stops % 2 == 0;
        choose(&mut app, is_correct);
        app.apply(SeatAction::Answer);
        assert_eq!(app.0.is_playing(), is_correct, "a wrong answer pauses the clock");
        app.apply(SeatAction::Continue);
        assert!(app.0.is_playing());
    }
    assert!((2..20).contains(&stops), "heartbeats do not prompt: {stops}");
}

#[test]
fn a_prompt_is_scored_once_and_replayed_steps_do_not_prompt() {
    let mut app = seated();
    let deliver = message_to(&app, 3);
    for _ in 0..2 {
        app.apply(deliver.clone());
        choose(&mut app, true);
        app.apply(SeatAction::Answer);
        assert_eq!(points(&app, 3), (3, 3));
        app.apply(TravelAction::Back);
        app.apply(TravelAction::Back);
        assert_eq!(app.0.prompted_server(), None);
    }
    app.step_until(is_prompting);
    app.apply(SeatAction::Reveal);
    let end = app.step_count() as u64;
    app.apply(TravelAction::Seek(0));
    while app.0.position() < end {
        app.apply(ClockAction::Step);
        assert!(!is_prompting(&app), "replayed steps do not prompt");
    }
}

#[test]
fn back_cancels_a_prompt_and_undo_reverts_the_delivery() {
    let mut app = seated();
    let (before, step_count) = (app.cluster().clone(), app.step_count());
    app.apply(message_to(&app, 3));
    app.apply(TravelAction::Back);
    assert_eq!((app.cluster(), app.step_count(), is_prompting(&app)), (&before, step_count, false));
    app.apply(message_to(&app, 3));
    choose(&mut app, false);
    app.apply(SeatAction::Answer);
    app.apply(TravelAction::Undo);
    assert_eq!((app.cluster(), app.step_count(), points(&app, 3)), (&before, step_count, (0, 3)));
    app.apply(TravelAction::Redo);
    assert_eq!(app.step_count(), step_count + 1);
    assert!(!is_prompting(&app));
}

/// Returns the app after a reload, by serializing and restoring its state.
fn reloaded(app: &TestApp) -> TestApp {
    let text = app.0.stored().to_text(None).expect("the state can be serialized").text;
    let stored = Stored::from_text(&text).expect("the stored state is valid");
    let (state, skipped) = AppState::restored(&stored).expect("the run can be replayed");
    assert_eq!(skipped, 0);
    TestApp(state.after(ClockAction::Animate(false)))
}

#[test]
fn seats_score_and_prompt_survive_a_reload() {
    let mut app = seated();
    let deliver = message_to(&app, 3);
    app.apply(deliver.clone());
    choose(&mut app, false);
    app.apply(SeatAction::Answer);
    app.apply(SeatAction::Continue);
    app.apply(SeatAction::Take(s(1)));
    let mut app = reloaded(&app);
    assert_eq!((app.0.seats().taken(), points(&app, 3)), (servers(&[1, 3]), (0, 3)));
    assert!(!is_prompting(&app));
    app.apply(TravelAction::Back);
    app.apply(deliver);
    choose(&mut app, true);
    app.apply(SeatAction::Answer);
    assert_eq!(points(&app, 3), (0, 3), "the prompt was scored before the reload");
    app.apply(SeatAction::Continue);
    app.apply(message_to(&app, 1));
    let prompt = app.0.playback().prompt().expect("a prompt is open").clone();
    let mut app = reloaded(&app);
    let again = app.0.playback().prompt().expect("the prompt is restored");
    assert_eq!((&again.turn, &again.answers), (&prompt.turn, &prompt.answers));
    choose(&mut app, true);
    app.apply(SeatAction::Answer);
    assert!(points(&app, 1).0 > 0);
}

#[test]
fn a_prompt_from_the_running_clock_survives_a_reload() {
    let mut app = TestApp::new(3);
    app.apply(SeatAction::TakeOnly(ServerSet::first(3)));
    while !is_prompting(&app) {
        app.advance_clock(5_000);
    }
    let mut again = reloaded(&app);
    assert_eq!(
        again.0.playback().prompt().map(|it| &it.turn),
        app.0.playback().prompt().map(|it| &it.turn)
    );
    finish(&mut again, true);
    finish(&mut app, true);
    assert_eq!(again.step_count(), app.step_count());
}

#[test]
fn back_leads_from_the_verdict_to_the_prompt_and_then_before_it() {
    let mut app = seated();
    app.apply(message_to(&app, 3));
    let prompt = app.0.playback().prompt().expect("a prompt is open").clone();
    for action in [Action::Seat(SeatAction::Answer), Action::Seat(SeatAction::Reveal)] {
        let (before, step_count) = (app.cluster().clone(), app.step_count());
        choose(&mut app, false);
        app.apply(action);
        assert_eq!(app.step_count(), step_count + 1);
        app.apply(TravelAction::Back);
        assert_eq!(app.0.playback().prompt(), Some(&prompt), "nothing is answered");
        assert_eq!((app.cluster(), app.step_count()), (&before, step_count));
    }
    // Answering again leads to the same cluster on the same branch.
    choose(&mut app, true);
    app.apply(SeatAction::Answer);
    assert_eq!(app.0.history().branches().len(), 1);
    app.apply(SeatAction::Continue);
    app.apply(TravelAction::Back);
    assert!(!is_prompting(&app), "after continuing, Back skips the prompt");
    app.apply(message_to(&app, 3));
    assert!(is_prompting(&app));
    app.apply(TravelAction::Back);
    assert!(!is_prompting(&app));
}

#[test]
fn back_returns_to_a_prompt_from_the_running_clock() {
    let mut app = TestApp::new(3);
    app.apply(SeatAction::TakeOnly(ServerSet::first(3)));
    while !is_prompting(&app) {
        app.advance_clock(5_000);
    }
    let (prompt, cluster) = (app.0.playback().prompt().cloned(), app.cluster().clone());
    app.apply(SeatAction::Reveal);
    app.apply(TravelAction::Back);
    assert_eq!(
        (app.0.playback().prompt().map(|it| &it.turn), app.cluster()),
        (prompt.as_ref().map(|it| &it.turn), &cluster)
    );
    finish(&mut app, true);
    assert!(app.0.history().branches().len() == 1);
}

/// Returns three servers with held messages. S1 leads, and the user plays S1 and S2.
fn seated_leader() -> TestApp {
    let mut app = seated();
    app.apply(SeatAction::TakeOnly(ServerSet::default()));
    app.step_until(|app| app.cluster().leader() == Some(s(1)));
    while let Some(&envelope) = app.in_flight().first() {
        app.apply(ClusterAction::Deliver(envelope));
    }
    app.apply(SeatAction::TakeOnly(servers(&[1, 2])));
    app
}

#[test]
fn client_requests_and_timeouts_also_prompt() {
    let actions: [(Action, SeatInput); 4] = [
        (
            Action::Cluster(ClusterAction::Request(None)),
            SeatInput::Request(Value::new("a").expect("the value is valid")),
        ),
        (Action::Cluster(ClusterAction::Read(None)), SeatInput::Read),
        (Action::Cluster(ClusterAction::Read(Some(s(2)))), SeatInput::Read),
        (Action::Cluster(ClusterAction::Execute(Command::Timeout(s(2)))), SeatInput::Timeout),
    ];
    for (action, call) in actions {
        for is_correct in [true, false] {
            let (mut app, mut unseated) = (seated_leader(), seated_leader());
            unseated.apply(SeatAction::TakeOnly(ServerSet::default()));
            unseated.apply(action.clone());
            let (before, step_count) = (app.cluster().clone(), app.step_count());
            app.apply(action.clone());
            let prompt = app.0.playback().prompt().expect("a prompt is open").clone();
            assert_eq!((prompt.turn.input(), app.0.ui().selected_message()), (&call, None));
            assert_eq!((app.cluster(), app.step_count()), (&before, step_count));
            choose(&mut app, is_correct);
            app.apply(SeatAction::Answer);
            assert_eq!(
                (app.cluster(), app.0.history()),
                (unseated.cluster(), unseated.0.history())
            );
            app.apply(TravelAction::Undo);
            assert_eq!((app.cluster(), app.step_count()), (&before, step_count));
        }
    }
}

#[test]
fn an_election_timeout_prompts_just_before_it_fires() {
    let mut app = TestApp::new(3);
    app.apply(SeatAction::TakeOnly(ServerSet::first(3)));
    while !is_prompting(&app) {
        app.advance_clock(5_000);
    }
    let prompt = app.0.playback().prompt().expect("a prompt is open");
    assert_eq!(prompt.turn.input(), &SeatInput::Timeout);
    assert_eq!(app.cluster().now() + 1, prompt.turn.events()[0].at);
    assert!(app.cluster().nodes().iter().all(|node| node.persistent().current_term == 0));
}

#[test]
fn another_action_cancels_the_prompt() {
    let others = |app: &TestApp| {
        let prompt = app.0.playback().prompt().expect("a prompt is open");
        let envelope = prompt.turn.message().expect("the input is a message").id;
        [
            Action::Cluster(ClusterAction::Execute(Command::Drop(envelope))),
            Action::Cluster(ClusterAction::Execute(Command::Duplicate(envelope))),
            Action::Cluster(ClusterAction::Execute(Command::Crash(s(3)))),
            Action::Seat(SeatAction::Leave(s(3))),
            Action::Seat(SeatAction::TakeOnly(servers(&[2]))),
            Action::Clock(ClockAction::ToggleHold),
            Action::from(RunAction::NewCluster(*app.cluster().settings())),
        ]
    };
    let mut app = seated();
    app.apply(message_to(&app, 3));
    for action in others(&app) {
        let mut app = TestApp(app.0.clone());
        app.apply(action.clone());
        assert!(!is_prompting(&app), "{action:?}");
    }
    app.apply(message_to(&app, 3));
    assert!(is_prompting(&app), "delivering the message again keeps the prompt");
}

#[test]
fn a_seat_requires_an_existing_server() {
    let mut app = TestApp::new(3);
    app.apply(SeatAction::TakeOnly(servers(&[2, 7])));
    assert_eq!(app.0.seats().taken(), servers(&[2]));
    app.apply(SeatAction::Leave(s(2)));
    assert!(app.0.seats().taken().is_empty());
}

#[test]
fn a_script_line_prompts_for_each_message_and_remains_one_line() {
    let script = "cluster 3\nhold\ntimeout S1\nsettle\nexpect leader S1\ncrash S2";
    let mut app = TestApp::new(3);
    app.apply(Action::play_script(script));
    app.apply(SeatAction::TakeOnly(servers(&[1, 3])));
    app.apply(ClockAction::Step);
    assert_eq!(
        app.0.playback().prompt().map(|prompt| prompt.turn.input()),
        Some(&SeatInput::Timeout)
    );
    app.apply(SeatAction::Reveal);
    let start = app.0.position();
    let mut prompts = 0;
    app.apply(ClockAction::Step);
    let kind = |app: &TestApp| Some(app.0.playback().prompt()?.turn.message()?.message.kind());
    while let Some(kind) = kind(&app) {
        assert_eq!(
            app.0.timeline().program().and_then(|program| program.next_line()).map(|it| it.number),
            Some(4)
        );
        if prompts == 0 {
            assert_eq!(kind, MessageKind::RequestVote);
        }
        prompts += 1;
        choose(&mut app, prompts % 2 == 0);
        app.apply(SeatAction::Answer);
        app.apply(SeatAction::Continue);
    }
    assert!(prompts > 3, "the votes and the first heartbeats prompt: {prompts}");
    let next =
        app.0.timeline().program().and_then(|program| program.next_line()).expect("a line is left");
    assert_eq!((next.number, app.cluster().leader()), (6, Some(s(1))));
    app.apply(TravelAction::Back);
    assert_eq!(app.0.position(), start, "Back returns to the start of the line");
}

#[test]
fn an_abandoned_line_leaves_the_messages_held() {
    let script = "cluster 3\nhold\ntimeout S1\nuntil leader S1";
    let mut app = TestApp::new(3);
    app.apply(Action::play_script(script));
    app.apply(SeatAction::TakeOnly(servers(&[3])));
    app.apply(ClockAction::Step);
    app.apply(ClockAction::Step);
    assert!(is_prompting(&app));
    app.apply(TravelAction::Back);
    assert_eq!((app.cluster().mode(), app.0.prompted_server()), (Mode::Hold, None));
}

#[test]
fn a_delivery_is_animated_before_its_prompt() {
    let mut app = seated();
    app.apply(ClockAction::Animate(true));
    let deliver = message_to(&app, 3);
    app.apply(deliver);
    let animation = app.0.playback().animation().expect("the delivery is animated").number;
    app.apply(ClockAction::FinishStep(animation));
    assert!(is_prompting(&app));
    app.apply(TravelAction::Back);
    app.apply(message_to(&app, 3));
    app.apply(ClockAction::Step);
    assert!(is_prompting(&app), "skipping the animation still prompts");
}

fn finish(app: &mut TestApp, is_correct: bool) {
    while is_prompting(app) {
        choose(app, is_correct);
        app.apply(SeatAction::Answer);
        app.apply(SeatAction::Continue);
    }
}

fn random_action(state: &AppState, (kind, number): (u8, u8)) -> Action {
    let cluster = state.cluster();
    let in_flight = cluster.network().envelopes();
    let envelope =
        in_flight.get(usize::from(number) % in_flight.len().max(1)).map(|envelope| envelope.id);
    match (kind, envelope) {
        (0..=3, _) => Action::Clock(ClockAction::Step),
        (4..=6, Some(envelope)) => Action::Cluster(ClusterAction::Deliver(envelope)),
        (7, Some(envelope)) => Action::Cluster(ClusterAction::Execute(Command::Drop(envelope))),
        (8, _) => Action::Clock(ClockAction::ToggleHold),
        (9, _) => Action::Cluster(ClusterAction::Execute(Command::Timeout(s(usize::from(number)
            % 5
            + 1)))),
        (10, _) => {
            Action::Cluster(ClusterAction::Execute(Command::Crash(s(usize::from(number) % 5 + 1))))
        }
        (11, _) => Action::Cluster(ClusterAction::Execute(Command::Restart(s(usize::from(
            number,
        ) % 5
            + 1)))),
        (12, _) => Action::Clock(ClockAction::PlayPause),
        _ => Action::Cluster(ClusterAction::Request(None)),
    }
}

proptest! {
    #![proptest_config(cases(64))]

    /// Whatever the user answers, the run is the same as when the user plays no server.
    #[test]
    fn answers_do_not_affect_the_run(
        actions in vec((0..14_u8, any::<u8>()), 0..120),
        is_correct: bool
    ) {
        let (mut app, mut unseated) = (TestApp::new(5).without_skipping(), TestApp::new(5).without_skipping());
        app.apply(SeatAction::TakeOnly(ServerSet::first(5)));
        for it in actions {
            let action = random_action(&unseated.0, it);
            unseated.try_apply(action.clone());
            app.try_apply(action);
            finish(&mut app, is_correct);
            prop_assert_eq!(app.0.ui().notice(), unseated.0.ui().notice());
            prop_assert_eq!(app.cluster(), unseated.cluster());
            let target = unseated.cluster().now() + 4_000;
            unseated.try_apply(ClockAction::Tick(target));
            for _ in 0..100 {
                app.try_apply(ClockAction::Tick(target));
                finish(&mut app, is_correct);
            }
            prop_assert_eq!(app.cluster(), unseated.cluster());
            prop_assert_eq!(app.0.is_playing(), unseated.0.is_playing());
        }
        let events = |app: &TestApp| -> Vec<_> {
            let steps = app.0.history().branch().steps(0..app.0.position());
            steps.iter().map(|step| step.events.clone()).collect()
        };
        prop_assert_eq!(events(&app), events(&unseated));
    }
}

#[test]
fn questions_start_with_the_current_values() {
    let mut app = seated();
    app.apply(message_to(&app, 3));
    let prompt = app.0.playback().prompt().expect("a prompt is open");
    let topics: Vec<Topic> =
        prompt.turn.questions().iter().map(|question| question.topic).collect();
    assert_eq!(topics, [Topic::Response, Topic::Term, Topic::Vote]);
    assert_eq!(prompt.answers[1..], [Some(Answer::Number(0)), Some(Answer::Server(None))]);
    assert_eq!(prompt.turn.questions()[0].correct, Answer::Response(SeatResponse::Yes));
}

#[test]
fn a_wrong_answer_can_be_executed_and_undone() {
    let mut app = seated();
    let before = app.cluster().clone();
    app.apply(message_to(&app, 3));
    choose(&mut app, false);
    app.apply(SeatAction::Answer);
    assert_eq!(
        app.cluster().node(s(3)).expect("the server exists").persistent().voted_for,
        Some(s(1))
    );
    app.apply(SeatAction::Deviate);
    assert!(app.cluster().deviators().contains(s(3)), "the server is marked as deviating");
    assert_eq!(app.cluster().node(s(3)).expect("the server exists").persistent().voted_for, None);
    app.apply(TravelAction::Undo);
    assert_eq!(app.cluster(), &before);
    app.apply(message_to(&app, 3));
    assert!(is_prompting(&app), "the prompt opens again");
}

#[test]
fn a_wrong_reply_is_offered_only_if_the_server_can_send_it() {
    let stale = "timeout S3\ntimeout S3\n";
    let cases = [
        ("timeout S3\nforge S1->S3 RequestVote term 1", SeatResponse::Yes, Some(Deviation::Yes)),
        (
            "timeout S3\nset disk S3 50ms..80ms\nforge S1->S3 RequestVote term 1",
            SeatResponse::Yes,
            Some(Deviation::Yes),
        ),
        ("forge S1->S3 RequestVote term 1", SeatResponse::No, Some(Deviation::No)),
        ("forge S1->S3 RequestVote term 1", SeatResponse::Silence, Some(Deviation::Silence)),
        (&format!("{stale}forge S1->S3 RequestVote term 1"), SeatResponse::Yes, None),
        (&format!("{stale}forge S1->S3 AppendEntries term 1"), SeatResponse::Yes, None),
    ];
    for (script, response, expected) in cases {
        let mut app = TestApp::new(3);
        app.apply(Action::play_script(&format!("cluster 3\nhold\n{script}\n")));
        script.lines().for_each(|_| app.apply(ClockAction::Step));
        app.apply(SeatAction::Take(s(3)));
        app.apply(message_to(&app, 3));
        choose(&mut app, true);
        app.apply(SeatAction::Choose(0, Answer::Response(response)));
        app.apply(SeatAction::Answer);
        let verdict = app.0.seats().verdict().expect("the answers are graded");
        assert_eq!(verdict.deviation(), expected, "{script}");
    }
}

#[test]
fn a_new_run_from_here_keeps_the_deviation() {
    let mut app = seated();
    app.apply(message_to(&app, 3));
    choose(&mut app, false);
    app.apply(SeatAction::Answer);
    app.apply(SeatAction::Deviate);
    app.apply(RunAction::FromHere);
    assert_eq!(app.0.position(), 0, "a new run has started");
    assert_eq!(app.cluster().deviators(), servers(&[3]));
    app.apply(ClusterAction::Execute(Command::Crash(s(3))));
    assert_eq!(app.cluster().deviators(), servers(&[3]), "the deviation survives a crash");
}

#[test]
fn the_consequences_of_each_deviation_stay_until_they_are_closed() {
    let mut app = TestApp::new(5);
    let shown = |app: &TestApp| app.0.shown_deviation().map(|reply| reply.server);
    app.apply(Action::play_lines("hold\ntimeout S1"));
    for server in [s(3), s(4)] {
        app.apply(Action::play_lines(&format!("deviate {server} refused\ndeliver S1->{server}")));
        assert_eq!(shown(&app), Some(server));
        app.apply(UiAction::Open(Panel::Split));
        assert_eq!(shown(&app), None, "another panel takes their place");
        app.apply(UiAction::Close);
        assert_eq!(shown(&app), Some(server), "only the visible panel closes");
        app.apply(UiAction::Close);
        app.apply(Action::play_lines(&format!("deliver {server}->S1")));
        assert_eq!(shown(&app), None);
        app.apply(TravelAction::Back);
        app.apply(ClusterAction::Execute(Command::Crash(server)));
        assert!(app.0.timeline().latest_deviation().is_some());
        assert_eq!(shown(&app), None, "a new branch does not reopen the panel");
    }
}

#[test]
fn repeating_a_wrong_reply_shows_its_consequences_again() {
    let mut app = seated();
    let start = app.0.position();
    for _ in 0..2 {
        app.apply(message_to(&app, 3));
        choose(&mut app, false);
        app.apply(SeatAction::Answer);
        app.apply(SeatAction::Deviate);
        assert!(app.0.shown_deviation().is_some());
        app.apply(UiAction::Close);
        app.apply(TravelAction::Seek(start));
    }
}

#[test]
fn a_script_can_continue_from_a_deviation() {
    let mut app = TestApp::new(5);
    assert!(app.0.timeline().latest_deviation().is_none());
    app.apply(Action::play_script(
        "cluster 5\nhold\ntimeout S1 S2\ndeliver S1->S3\ndeviate S3 granted\ndeliver S2->S3\ntimeout S5\n",
    ));
    (0..4).for_each(|_| app.apply(ClockAction::Step));
    let deviated = app.0.timeline().latest_deviation().expect("S3 has voted twice");
    let after = app.cluster().clone();
    assert_eq!(
        (deviated.server, deviated.position.1, &*deviated.after),
        (s(3), app.0.position(), &after)
    );
    app.apply(ClockAction::Step);
    assert_eq!(
        app.0.timeline().latest_deviation(),
        Some(deviated.clone()),
        "the deviation is still reported"
    );
    let later = app.cluster().clone();
    app.apply(Action::continue_with_script(deviated.position.1, "hold\ncrash S4\ncrash S5\n"));
    assert_eq!(app.cluster(), &after, "the script starts just after the deviation");
    app.apply(ClockAction::Step);
    assert!(app.cluster().node(s(4)).expect("the server exists").is_crashed());
    (0..2).for_each(|_| app.apply(TravelAction::Undo));
    assert_eq!(app.cluster(), &later, "the later moments are preserved");
}

#[test]
fn only_the_page_leaves_out_commit_index_while_every_log_is_empty() {
    let mut app = TestApp::new(3);
    app.apply(Action::play_lines("hold\ntimeout S1\ndeliver all\ndeliver all"));
    app.apply(SeatAction::Take(s(3)));
    app.apply(message_to(&app, 3));
    let asked = &app.0.playback().prompt().expect("a prompt is open").turn;
    let whole = lesson::seat::Turn::new(app.0.seats().taken(), asked.before(), asked.command());
    let whole = whole.expect("the message reaches the seat");
    let (last, others) = whole.questions().split_last().expect("there are questions");
    assert_eq!((last.topic, others), (Topic::Commit, asked.questions()));
}
