//! Which reasons the column keeps, and what folds between them.

use app_state::{
    Action, AppState, BranchAction, ClockAction, ClusterAction, RunAction, TravelAction,
};
use cluster::history::{BranchId, Mark, MarkKind};
use cluster::{Command, EventKind, ServerEvent, Settings};
use explain::{ReasonLine, ReasonTopic, Reasons, ReasonsOf, Tense};
use raft::{Micros, Timer};
use test_support::s;
use text::Texts;

fn fresh(servers: usize) -> AppState {
    let settings = Settings { servers, ..Settings::default() };
    let session = AppState::new(settings).expect("a test's settings are right");
    session.after(ClockAction::Animate(false)).at_slowness(1)
}

/// The clock runs, frame by frame.
fn run(mut session: AppState, span: Micros, mut each_frame: impl FnMut(&mut AppState)) -> AppState {
    let until = session.cluster().now() + span;
    if !session.is_playing() {
        session = session.after(ClockAction::PlayPause);
    }
    while session.cluster().now() < until {
        session = session.clone().after(ClockAction::Tick(session.cluster().now() + 16_667));
        each_frame(&mut session);
    }
    session
}

thread_local! {
    static TEXTS: Texts = Texts::english();
}

fn lines(reasons: &mut Reasons, session: &AppState, topic: Option<ReasonTopic>) -> Vec<ReasonLine> {
    lines_with(reasons, session, topic, false)
}

fn lines_with(
    reasons: &mut Reasons,
    session: &AppState,
    topic: Option<ReasonTopic>,
    with_later: bool,
) -> Vec<ReasonLine> {
    let of = ReasonsOf {
        branch: session.history().branch(),
        place: session.place(),
        past: session.past(),
        topic,
        readable: session.is_readable(),
        with_later,
    };
    TEXTS.with(|texts| reasons.lines(texts, &of))
}

fn said(lines: &[ReasonLine]) -> Vec<&str> {
    let said = lines.iter().filter_map(|line| match line {
        ReasonLine::Said(reason) => Some(reason.explanation.text.as_str()),
        ReasonLine::Folded { .. } => None,
    });
    said.collect()
}

#[test]
fn at_1_to_1_the_reasons_of_the_last_election_are_there_after_a_minute() {
    let mut reasons = Reasons::default();
    let quiet = run(fresh(5), 60_000_000, |session| {
        lines(&mut reasons, session, None);
    });
    let mut frames = 0;
    let busy = run(fresh(5), 60_000_000, |session| {
        frames += 1;
        if frames % 6 == 0 {
            *session = session.clone().after(ClusterAction::Request(None));
        }
    });
    for session in [quiet, busy] {
        assert!(session.cluster().leader().is_some() && session.place() > 5_000);
        let lines = lines(&mut reasons, &session, None);
        let said = said(&lines);
        assert!(said.iter().any(|line| line.contains("vote is the third of five")), "{said:#?}");
        assert!(said.iter().any(|line| line.contains("becomes a candidate")), "{said:#?}");
        assert!(said.len() <= 60, "{}", said.len());
    }
}

#[test]
fn heartbeats_between_two_reasons_are_one_line_with_their_number() {
    let session = run(fresh(5), 2_000_000, |_| {});
    let session = session.after(ClusterAction::Do(Command::Crash(s(5))));
    let lines = lines(&mut Reasons::default(), &session, None);
    let folded = lines.iter().position(|line| matches!(line, ReasonLine::Folded { .. }));
    let at = folded.expect("there were heartbeats");
    let (ReasonLine::Said(above), ReasonLine::Said(below)) = (&lines[at - 1], &lines[at + 1])
    else {
        panic!("{lines:#?}");
    };
    let between = session.history().branch().moments(below.place..above.place - 1);
    let is_heartbeat = |event: &&cluster::Event| {
        matches!(event.kind, EventKind::Server(ServerEvent::TimedOut(_, Timer::Heartbeat)))
    };
    let due = between.iter().flat_map(|moment| moment.events.iter()).filter(is_heartbeat).count();
    assert!(due > 20, "{due}");
    let expected = ReasonLine::Folded { heartbeats: due as u64, committed: 0, is_quiet: true };
    assert_eq!(lines[at], expected);
}

#[test]
fn one_topic_can_be_read_of() {
    let mut session = run(fresh(5), 1_000_000, |_| {});
    for _ in 0..30 {
        session = session.after(ClusterAction::Request(None));
        session = run(session, 100_000, |_| {});
    }
    for topic in ReasonTopic::ALL {
        let lines = lines(&mut Reasons::default(), &session, Some(topic));
        let word = match topic {
            ReasonTopic::Election => "term 1",
            ReasonTopic::Refusal => "refuses",
            ReasonTopic::Commit => "commit",
        };
        assert!(said(&lines).iter().all(|line| line.contains(word)), "{lines:#?}");
        assert_eq!(lines.is_empty(), topic == ReasonTopic::Refusal, "{topic:?}");
        assert!(lines.iter().all(|line| matches!(line, ReasonLine::Said(_))));
    }
}

/// A reader who goes back to a reason still finds the later ones.
#[test]
fn in_the_past_what_came_later_is_still_there() {
    let session = run(fresh(5), 3_000_000, |_| {}).after(ClusterAction::Request(None));
    let session = run(session, 400_000, |_| {}).after(ClockAction::PlayPause);
    let is_won = |mark: &&Mark| matches!(mark.kind, MarkKind::Elected(..));
    let won = session.history().branch().marks().rfind(is_won);
    let place = won.expect("somebody leads").place;
    let stood = session.after(TravelAction::Seek(place - 2));
    let lines = lines_with(&mut Reasons::default(), &stood, None, true);
    let tense_of = |words: &str| {
        lines.iter().find_map(|line| match line {
            ReasonLine::Said(it) if it.explanation.text.contains(words) => Some(it.tense),
            _ => None,
        })
    };
    assert_eq!(tense_of("leads term 1"), Some(Tense::Later));
    let thinking = lines_with(&mut Reasons::default(), &stood, None, false);
    assert!(!said(&thinking).iter().any(|line| line.contains("leads term 1")));
    assert_eq!(tense_of("becomes a candidate"), Some(Tense::Earlier));
    assert_eq!(tense_of("commits it"), Some(Tense::Later), "seconds later");
}

/// The cached explanations of one run are never shown for another.
#[test]
fn what_was_told_before_changes_nothing() {
    let mut remembered = Reasons::default();
    let mut session = run(fresh(3), 700_000, |_| {}).after(ClockAction::PlayPause);
    let actions: [Action; 13] = [
        TravelAction::Seek(20).into(),
        ClusterAction::Do(Command::Crash(s(1))).into(),
        ClockAction::Step.into(),
        TravelAction::Back.into(),
        TravelAction::Back.into(),
        ClusterAction::Do(Command::Crash(s(2))).into(),
        TravelAction::Seek(5).into(),
        ClusterAction::Do(Command::Timeout(s(3))).into(),
        TravelAction::Undo.into(),
        BranchAction::LookAt(BranchId(1)).into(),
        TravelAction::Seek(60).into(),
        TravelAction::Seek(u64::MAX).into(),
        RunAction::Restore(run(fresh(5), 700_000, |_| {}).after(ClockAction::PlayPause).into())
            .into(),
    ];
    for action in actions {
        session = session.after(action.clone());
        for topic in [None, Some(ReasonTopic::Election)] {
            for with_later in [false, true] {
                let anew = lines_with(&mut Reasons::default(), &session, topic, with_later);
                let again = lines_with(&mut remembered, &session, topic, with_later);
                assert_eq!(again, anew, "after {action:?}");
            }
        }
    }
}
