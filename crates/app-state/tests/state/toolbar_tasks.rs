//! Tests custom lessons whose tasks use the toolbar's buttons and the word `leader`.

use std::rc::Rc;

use app_state::sync::checksum;
use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, ProgressAction, Reading,
};
use cluster::{Command, Settings};
use lesson::{Control, Lesson, Target, Track};
use raft::{ServerId, ServerSet};
use script::Runner;
use test_support::cases::seeds;
use test_support::lessons::lesson_file;

use super::class::{Class, custom_lesson};
use super::lesson::{has_next_step, lesson_state};

/// Returns a lesson that elects a leader, and then has a page with these lines.
fn lesson_with(seed: u64, lines: &str) -> Rc<Lesson> {
    let first = format!("One.\n\n```raft\nseed {seed}\nuntil agreed\n```\n");
    custom_lesson(&lesson_file(&[&first, &format!("Two.\n\n```raft\n{lines}\n```\n")]))
}

fn reading(state: &AppState) -> &Reading {
    state.lessons().reading().expect("a lesson is open")
}

fn finished(mut state: AppState) -> AppState {
    while has_next_step(&state) {
        state = state.after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None);
    }
    state
}

fn leader(state: &AppState) -> ServerId {
    state.cluster().leader().expect("there is a leader")
}

#[test]
fn each_button_of_the_toolbar_can_be_a_task() {
    let execute = |command| Action::from(ClusterAction::Execute(command));
    let tasks = [
        ("you run 100ms", Control::Play, ClockAction::PlayPause.into()),
        ("crash leader\nyou until leader", Control::Play, ClockAction::PlayPause.into()),
        ("you step", Control::Step, ClockAction::Step.into()),
        ("you hold", Control::Hold, ClockAction::ToggleHold.into()),
        (
            "you crash leader\nexpect not leader",
            Control::CrashLeader,
            ClusterAction::CrashLeader.into(),
        ),
        ("partition leader\nyou heal", Control::Heal, execute(Command::Heal)),
        ("you split-vote\nexpect leaderless >= 2", Control::SplitVote, execute(Command::SplitVote)),
        ("you read", Control::Read, ClusterAction::Read(None).into()),
        ("you request \"x\"", Control::Request, ClusterAction::Request(None).into()),
    ];
    for (lines, control, click) in tasks {
        let lesson = lesson_with(1, lines);
        let state = lesson_state().after(LessonAction::Open(lesson.clone(), 1));
        let task = reading(&state).requested_action().expect("the page has a task");
        assert_eq!(Target::of_command(task), [Target::Button(control)], "{lines}");
        let done = state.after(click);
        assert!(!done.has_diverged() && reading(&done).requested_action().is_none(), "{lines}");
        let mut runner = Runner::new();
        for line in lesson.lines() {
            runner.run_line(line, &mut Vec::new()).expect("the line runs");
        }
        assert_eq!(finished(done).cluster().checksum(), runner.cluster().checksum(), "{lines}");
    }
}

const FAILOVER: &str = "you pause leader\nuntil leader\nyou crash leader\nuntil leader";

#[test]
fn a_task_names_the_current_leader_also_after_a_reload() {
    for seed in seeds(0..20) {
        let lesson = lesson_with(seed, FAILOVER);
        let mut state = lesson_state().after(LessonAction::Open(lesson.clone(), 1));
        let first = leader(&state);
        let task = |state: &AppState| reading(state).requested_action().map(ToString::to_string);
        assert_eq!(task(&state), Some(format!("pause {first}")));
        state = state.after(ClusterAction::Execute(Command::Pause(first)));
        state = state.after(LessonAction::Forward);

        let (restored, _) = AppState::restored(&state.stored()).expect("the run replays");
        let restored =
            restored.after(ClockAction::Animate(false)).after(ProgressAction::Resume(Some(lesson)));
        assert_eq!(task(&restored).as_deref(), Some("crash leader"), "seed {seed}");
        let second = leader(&restored);
        let end = finished(restored.after(ClusterAction::CrashLeader));
        assert!(reading(&end).is_over(), "seed {seed}");
        let recorded = end.saved().run.commands.into_iter().map(|timed| timed.command);
        let recorded: Vec<Command> =
            recorded.filter(|command| command.server().is_some()).collect();
        assert_eq!(recorded, [Command::Pause(first), Command::Crash(second)], "seed {seed}");
    }
}

#[test]
fn the_phones_follow_a_lesson_that_names_the_leader() {
    let mut class = Class::new(Track::Workshop, 1);
    class.apply(0, LessonAction::Open(lesson_with(3, FAILOVER), 1));
    for _ in 0..4 {
        class.apply(0, LessonAction::Forward);
    }
    let [presenter, phone] = [0, 1].map(|tab| &class.tabs[tab].state);
    assert!(reading(presenter).is_over());
    assert_eq!(
        checksum(phone.history().branch().tip()),
        checksum(presenter.history().branch().tip())
    );
}

#[test]
fn the_leaders_seat_and_latency_belong_to_the_lesson() {
    let lesson = lesson_with(3, "set latency leader 80ms..100ms\nask leader\nyou request \"x\"");
    let state = lesson_state().after(LessonAction::Open(lesson, 1));
    assert_eq!(state.seats().taken(), ServerSet::from_iter([leader(&state)]));
    let latencies = |settings: Settings| settings.server_latencies;
    assert_eq!(latencies(*state.cluster().settings()).of(leader(&state)), Some((80_000, 100_000)));
    assert!(latencies(state.inherited_settings()).is_empty());
}

#[test]
fn a_reload_keeps_a_distant_server() {
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let state = state.after(ClockAction::Animate(false));
    let state =
        state.after(Action::play_lines("until leader\nset latency leader 80ms..100ms\nstep 30"));
    let text = state.stored().to_text(None).expect("the run can be stored").text;
    let stored = share::store::Stored::from_text(&text).expect("the text is valid");
    let (restored, _) = AppState::restored(&stored).expect("the run replays");
    assert!(!restored.cluster().settings().server_latencies.is_empty());
    assert_eq!(restored.cluster(), state.cluster());
}
