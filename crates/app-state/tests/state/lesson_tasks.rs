//! On every page of every lesson, tries the command that the page asks for and every other
//! available command. After each command, the lesson must either continue or offer to undo it.
//! Also walks every track as different learners, and checks their scores.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClusterAction, Forward, LessonAction, LinkDirections, Reading, SeatAction,
    TravelAction,
};
use cluster::{Cluster, Command};
use lesson::{Catalog, Curriculum, Lesson, Target, Track};
use script::{AppliedChange, Instruction, Runner};

use super::lesson::{has_next_step, lesson_state, lessons};

/// Returns the commands that perform an instruction, or `None` if it cannot be performed now.
fn commands_for(command: &Instruction, cluster: &Cluster) -> Option<Vec<Command>> {
    let mut runner = Runner::new();
    runner.adopt(cluster.clone());
    runner.record();
    runner.run(command, &mut Vec::new()).ok()?;
    let played = runner.take_record().into_iter().map(|played| match played {
        AppliedChange::Command(command) => Some(command),
        AppliedChange::Fresh(..) => None,
    });
    played.collect()
}

/// Issues the commands as a user would, revealing the answer at every prompt.
fn issue(state: AppState, commands: &[Command]) -> AppState {
    commands.iter().fold(state, |state, input| {
        let mut state = match input {
            Command::Deliver(envelope) => state.after(ClusterAction::Deliver(*envelope)),
            input => state.after(ClusterAction::Execute(input.clone())),
        };
        while state.playback().prompt().is_some() {
            state = state.after(SeatAction::Reveal).after(SeatAction::Continue);
        }
        state
    })
}

fn progress(state: &AppState) -> (usize, (usize, usize)) {
    let reading = state.lessons().reading().expect("a lesson is open");
    (reading.page(), reading.steps())
}

/// Returns the state at the start of each page.
fn pages(lesson: &Rc<Lesson>) -> Vec<AppState> {
    let mut state = lesson_state().after(LessonAction::Open(lesson.clone(), 0));
    let mut pages = vec![state.clone()];
    while has_next_step(&state) {
        let page = progress(&state).0;
        state = state.after(LessonAction::Forward);
        if progress(&state).0 > page {
            pages.push(state.clone());
        }
    }
    assert_eq!(pages.len(), lesson.pages.len(), "{}", lesson.slug);
    pages
}

/// Returns the reason why the lesson cannot be finished from here, if there is one.
fn first_failure(mut state: AppState) -> Option<String> {
    while state.ui().notice().is_none() && has_next_step(&state) {
        state = state.after(LessonAction::Forward);
    }
    let is_over = state.lessons().reading().is_some_and(|reading| reading.is_over());
    (state.ui().notice().is_some() || !is_over)
        .then(|| format!("at {:?}: {:?}", progress(&state), state.ui().notice()))
}

/// Performs an instruction by typing it as a script line.
fn run_as_script(state: AppState, input: &Instruction) -> AppState {
    state.after(Action::play_lines(&input.to_string()))
}

/// Performs a command through its alternative control, if it has one. A partition is created by
/// cutting links one at a time, a request is sent from the leader's card, and the leader is crashed
/// with the Crash leader button.
fn issue_via_other_control(state: AppState, input: &Command) -> AppState {
    let leader = state.cluster().leader();
    match input {
        Command::Split(sides) => {
            let is_separated =
                |from, to| sides.iter().any(|side| side.contains(from) != side.contains(to));
            let servers = state.cluster().servers();
            let links = servers.iter().flat_map(|from| servers.iter().map(move |to| (from, to)));
            let links = links.filter(|(from, to)| from < to && is_separated(*from, *to));
            links.fold(state, |state, (from, to)| {
                state.after(ClusterAction::ToggleLink(from, to, LinkDirections::Both))
            })
        }
        Command::Request(None, _) => state.after(ClusterAction::Request(leader)),
        Command::Crash(server) if leader == Some(*server) => {
            state.after(ClusterAction::CrashLeader)
        }
        input => issue(state, std::slice::from_ref(input)),
    }
}

#[test]
fn every_task_can_be_done_at_once_with_any_control() {
    let mut failures = Vec::new();
    for lesson in lessons() {
        for mut state in pages(&lesson) {
            let page = progress(&state).0;
            while progress(&state).0 == page && has_next_step(&state) {
                let asked = state
                    .lessons()
                    .reading()
                    .and_then(|reading| reading.requested_action())
                    .cloned();
                let Some(asked) = asked.filter(|_| state.playback().prompt().is_none()) else {
                    state = state.after(LessonAction::Forward);
                    continue;
                };
                let commands = commands_for(&asked, state.cluster()).unwrap_or_default();
                let done = issue(state.clone(), &commands);
                let otherwise = commands.iter().fold(state.clone(), issue_via_other_control);
                let results = [&done, &otherwise, &run_as_script(state.clone(), &asked)];
                let counts =
                    results.map(|it| !it.has_diverged() && progress(it) != progress(&state));
                if counts != [true; 3] {
                    failures.push(format!("{} {}: {asked}: {counts:?}", lesson.slug, page + 1));
                    break;
                }
                state = done;
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Returns all available commands that need no further input.
fn available_commands(state: &AppState) -> Vec<Command> {
    let cluster = state.cluster();
    let in_flight = cluster.network().envelopes().iter().map(|envelope| envelope.id);
    let in_flight =
        in_flight.flat_map(|envelope| [Command::Deliver(envelope), Command::Drop(envelope)]);
    let to_server = [
        Command::Timeout,
        Command::Heartbeat,
        Command::Crash,
        Command::Restart,
        Command::Pause,
        Command::Resume,
    ];
    let servers = cluster.servers().iter().flat_map(|server| to_server.map(|input| input(server)));
    let is_allowed = |input: &Command| cluster.check(input).is_ok();
    in_flight
        .chain(servers)
        .chain([Command::Heal, Command::Read(None)])
        .filter(is_allowed)
        .collect()
}

#[test]
fn every_available_command_keeps_the_lesson_going_or_can_be_undone() {
    let (mut failures, mut counted) = (Vec::new(), 0);
    for lesson in lessons() {
        for state in pages(&lesson) {
            let page = progress(&state).0;
            let lines = lesson.pages[page].lines.iter();
            let asked = lines.filter_map(|line| match &line.command {
                Instruction::You(input) => commands_for(input, state.cluster()),
                _ => None,
            });
            for commands in
                asked.chain(available_commands(&state).into_iter().map(|input| vec![input]))
            {
                let done = issue(state.clone(), &commands);
                let failure = if !done.has_diverged() {
                    counted += 1;
                    first_failure(done)
                } else if state.lessons().reading().is_some_and(|it| it.goal().is_some()) {
                    // Any route to a goal is allowed, and Forward returns to the start of the task.
                    let back = done.after(LessonAction::Forward);
                    let is_back = back.cluster() == state.cluster() && !back.has_diverged();
                    (!is_back).then(|| "the task cannot be restarted".to_owned())
                } else if done.lessons().reading().is_some_and(|it| it.is_free_play()) {
                    let is_offered =
                        matches!(done.forward(), Some(Forward::Undo | Forward::Return));
                    is_offered.then(|| "free play is treated as a detour".to_owned())
                } else if done.forward() != Some(Forward::Undo) {
                    Some(format!("the forward action is {:?}", done.forward()))
                } else {
                    let free = done.clone().after(LessonAction::PlayFreely);
                    let back = done.after(LessonAction::Forward);
                    let is_back = back.cluster() == state.cluster() && !back.has_diverged();
                    let is_undoable = is_back && free.forward() == Some(Forward::Return);
                    (!is_undoable).then(|| "the command cannot be undone".to_owned())
                };
                let with_location =
                    |reason| format!("{} {}: {commands:?}: {reason}", lesson.slug, page + 1);
                failures.extend(failure.map(with_location));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(counted > 500, "{counted}");
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Learner {
    /// Answers each question correctly, and then does the task.
    Predicts,
    /// Does the task, and then answers correctly.
    ActsFirst,
    /// Only presses the forward key.
    Skips,
}

fn reading(state: &AppState) -> &Reading {
    state.lessons().reading().expect("a lesson is open")
}

/// Returns the first task on the current page, whether or not it is shown.
fn first_task(reading: &Reading) -> Option<&Instruction> {
    reading.lesson().pages[reading.page()].lines.iter().find_map(|line| match &line.command {
        Instruction::You(task) => Some(&**task),
        _ => None,
    })
}

/// Answers the open question or prompt correctly.
fn answer(state: AppState) -> AppState {
    let Some(prompt) = state.playback().prompt().cloned() else {
        let correct = reading(&state).choices().iter().position(|it| it.is_correct);
        return state.after(LessonAction::Choose(correct.expect("a choice is correct")));
    };
    let questions = prompt.turn.questions().iter().enumerate();
    let choose = questions.map(|(nth, it)| SeatAction::Choose(nth, it.correct.clone()));
    choose.fold(state, AppState::after).after(SeatAction::Answer)
}

/// Reads a lesson to its end. Also returns the number of pages that asked something, and the number
/// of those on which the learner acted first.
fn read(mut state: AppState, learner: Learner) -> (AppState, usize, usize) {
    let mut asked = Vec::new();
    let mut effect = 0;
    while !matches!(state.forward(), Some(Forward::NextLesson(_) | Forward::EndPlan)) {
        let page = reading(&state);
        let is_asked = page.has_open_question() || state.playback().prompt().is_some();
        asked.extend(is_asked.then_some(page.page()));
        if let Some(task) = first_task(page).filter(|_| page.has_open_question()) {
            let highlighted = page.text_targets();
            let is_control = |it: &Target| matches!(it, Target::Button(_) | Target::Server(..));
            assert!(
                !Target::of_command(task)
                    .iter()
                    .any(|it| is_control(it) && highlighted.contains(it))
            );
            assert_eq!((page.requested_action(), state.next_message()), (None, None));
            if learner == Learner::ActsFirst && page.steps().0 == 0 {
                let commands = commands_for(task, state.cluster()).expect("the task can be done");
                state = issue(state, &commands);
                effect += 1;
            }
        }
        let answers = is_asked && learner != Learner::Skips;
        state = if answers { answer(state) } else { state.after(LessonAction::Forward) };
        assert_ne!(state.forward(), Some(Forward::Repeat), "nobody answers incorrectly");
    }
    asked.dedup();
    (state, asked.len(), effect)
}

#[test]
fn a_repeated_question_ends_in_the_state_that_its_explanation_describes() {
    let mut repeated = 0;
    for lesson in lessons() {
        let open = |page| lesson_state().after(LessonAction::Open(lesson.clone(), page));
        let mut state = open(0);
        while !reading(&state).is_free_play() {
            state = state.after(LessonAction::Forward);
        }
        state = state.after(LessonAction::Repeat);
        while reading(&state).is_repeated() && !reading(&state).is_free_play() {
            if !reading(&state).has_open_question() {
                // An exercise runs its lines again.
                state = state.after(LessonAction::Forward);
                continue;
            }
            let page = reading(&state).page();
            let mut end = open(page);
            while !reading(&end).is_explained() {
                end = end.after(LessonAction::Forward);
            }
            for settled in [answer(state.clone()), state.clone().after(LessonAction::Forward)] {
                assert!(!settled.has_diverged(), "{} {page}", lesson.slug);
                assert!(
                    settled.cluster().nodes() == end.cluster().nodes(),
                    "{} {page}",
                    lesson.slug
                );
                assert!(settled.after(TravelAction::Undo).cluster() == state.cluster());
            }
            state = answer(state).after(LessonAction::Repeat);
            repeated += 1;
        }
    }
    assert!(repeated > 50, "{repeated}");
}

#[test]
fn three_learners_get_honest_scores_on_every_track() {
    let catalog = Rc::new(Catalog::new(lessons().iter().map(|it| Lesson::clone(it))));
    for (track, learner) in Track::ALL.iter().flat_map(|track| {
        [Learner::Predicts, Learner::ActsFirst, Learner::Skips].map(|learner| (track, learner))
    }) {
        let curriculum =
            Rc::new(Curriculum { catalog: catalog.clone(), plan: track.plan(&catalog) });
        let mut state = lesson_state().after(LessonAction::InstallTrack(curriculum.clone()));
        let mut scores = Vec::new();
        let mut predictions = 0;
        for lesson in curriculum.plan.lessons(&catalog) {
            let at = format!("{track:?} {learner:?} {}", lesson.slug);
            state = state.after(LessonAction::Open(lesson.clone(), 0));
            assert!(!state.lessons().is_completed(), "{at}");
            let (end, asked, effect) = read(state, learner);
            let correct = if learner == Learner::Skips { 0 } else { asked - effect };
            assert_eq!(end.lessons().first_tries(), (correct, asked), "{at}");
            assert!(end.lessons().is_completed(), "{at}");
            let can_repeat = correct < asked;
            assert_eq!(end.lessons().can_repeat(), can_repeat, "{at}");
            assert_eq!(reading(&end.clone().after(LessonAction::Repeat)).is_repeated(), can_repeat);
            scores.push((lesson, (correct, asked)));
            predictions += effect;
            state = end;
        }
        assert_eq!(predictions > 0, learner == Learner::ActsFirst);
        // The browser's Back button reopens an earlier lesson at its last page.
        for (lesson, score) in scores.into_iter().rev() {
            state = state.after(LessonAction::Open(lesson.clone(), lesson.pages.len() - 1));
            assert!(reading(&state).is_free_play(), "{}", lesson.slug);
            assert_eq!(state.lessons().first_tries(), score, "{}", lesson.slug);
        }
    }
}
