//! Prepares talks at random, and gives each with the forward key after every step. The expected talk is
//! a list of what was on the stage during each recording, and never comes from the product's own talk.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Notice, RunAction, TalkAction,
    TravelAction, UiAction,
};
use cluster::{Cluster, Command, Event, Settings};
use proptest::collection::vec;
use proptest::prelude::*;
use share::{BuiltIn, ScenePace, SceneView, Talk, View};
use test_support::cases::cases;
use test_support::s;

use super::{LESSONS, linked, reloaded, saved_file, with_course};
use crate::state::page::TestApp;
use crate::state::random::{Choice, action, choices};

const TEXTS: [&str; 5] = ["a \"b\" # c", "\"", "back\\slash\\", "场景", "x"];

/// A scene as the speaker remembers it.
#[derive(Clone, Debug)]
struct Remembered {
    name: String,
    note: String,
    view: SceneView,
    /// The take, or `None` for a lesson.
    take: Option<Performance>,
}

#[derive(Clone, PartialEq, Debug)]
struct Performance {
    /// The position of the first frame.
    from: usize,
    events: Vec<Rc<[Event]>>,
    last_frame: Cluster,
    has_played: bool,
}

/// The events of each step on the way to the stage, and whether the running clock showed them.
#[derive(Clone, Default)]
struct Path(Vec<(Rc<[Event]>, bool)>);

impl Path {
    fn follow(&mut self, state: &AppState, is_played: bool) {
        let known = self.0.len() as u64;
        self.0.resize(state.position() as usize, (Rc::default(), false));
        for step in state.past().iter().filter(|step| step.position >= known) {
            self.0[step.position as usize] = (step.events.clone(), is_played);
        }
    }

    fn events_from(&self, position: usize) -> Vec<Rc<[Event]>> {
        self.0[position..].iter().map(|(events, _)| events.clone()).collect()
    }
}

/// What the speaker does next: its kind, a number that selects its arguments, and its moves on the stage.
type Deed = (u8, u8, Vec<Choice>);

struct Speaker {
    app: TestApp,
    scenes: Vec<Remembered>,
    current: Option<usize>,
}

impl Speaker {
    fn act(&mut self, (kind, number, moves): &Deed) {
        let index = usize::from(*number) % self.scenes.len().max(1);
        let text = TEXTS[usize::from(*number) % TEXTS.len()].to_owned();
        match kind {
            0..=2 => self.record(TalkAction::Record(text.clone()), text, None, moves),
            3 => self.record(TalkAction::RecordNext(text.clone()), text, None, moves),
            4 | 5 => self.improvise(moves),
            6 => self.add_lesson(text, *number),
            _ if self.scenes.is_empty() => {}
            7 | 8 if self.scenes[index].take.is_some() => {
                self.current = Some(index);
                self.record(TalkAction::RecordAgain(index), text, Some(index), moves);
            }
            7..=9 => {
                self.app.apply(TravelAction::Scene(index));
                self.current = Some(index);
            }
            10..=14 => self.edit(*kind, index, text, moves.len() % 3),
            _ => self.transfer(*kind),
        }
    }

    fn insert(&mut self, scene: Remembered) {
        let index = self.current.map_or(0, |current| current + 1);
        self.scenes.insert(index, scene);
        self.current = Some(index);
    }

    fn add_lesson(&mut self, name: String, number: u8) {
        let id = LESSONS[usize::from(number) % LESSONS.len()].to_owned();
        self.app.apply(TalkAction::Add(name.clone(), BuiltIn::Lesson(id)));
        self.insert(Remembered {
            name,
            note: String::new(),
            view: SceneView::default(),
            take: None,
        });
    }

    fn improvise(&mut self, moves: &[Choice]) {
        for choice in moves {
            match action(&self.app.0, *choice) {
                Action::Talk(_) | Action::Travel(TravelAction::Undo | TravelAction::Redo) => {}
                // In a lesson, Back is the back key, which may open the previous scene.
                Action::Travel(TravelAction::Back) if self.app.0.lessons().is_open() => {}
                action => self.app.try_apply(action),
            }
        }
        self.app.try_apply(app_state::SeatAction::TakeOnly(Default::default()));
        self.app.try_apply(ClockAction::Animate(false));
    }

    fn record(&mut self, begin: TalkAction, name: String, retake: Option<usize>, moves: &[Choice]) {
        let earlier = self.scenes.iter().take(self.current.map_or(0, |current| current + 1));
        let continued = earlier.filter_map(|scene| scene.take.as_ref()).next_back();
        let continued = continued.filter(|_| matches!(begin, TalkAction::RecordNext(_)));
        self.app.apply(begin);
        assert!(!self.app.0.lessons().is_open());
        assert!(continued.is_none_or(|take| take.last_frame.nodes() == self.app.cluster().nodes()));
        let (mut from, mut path) = (self.app.step_count(), Path::default());
        path.follow(&self.app.0, false);
        for choice in moves {
            self.perform(*choice, &mut from, &mut path);
        }
        if moves.len() % 7 == 6 {
            return self.app.apply(TalkAction::Cancel);
        }
        let take = Some(Performance {
            from,
            events: path.events_from(from),
            last_frame: self.app.cluster().clone(),
            has_played: path.0[from..].iter().any(|(_, is_played)| *is_played),
        });
        let view = self.app.0.ui().scene_view();
        self.app.apply(TalkAction::Finish);
        match retake {
            Some(index) => (self.scenes[index].take, self.scenes[index].view) = (take, view),
            None => self.insert(Remembered { name, note: String::new(), view, take }),
        }
    }

    /// Makes one move of a take that starts at the position `from`.
    fn perform(&mut self, (kind, a, b): Choice, from: &mut usize, path: &mut Path) {
        let (before, path_before) = (self.app.0.clone(), path.clone());
        let server = s(usize::from(a) % self.app.cluster().nodes().len() + 1);
        let commands = [
            ClusterAction::Request(None),
            ClusterAction::CrashLeader,
            ClusterAction::Execute(Command::Restart(server)),
            ClusterAction::Execute(Command::Timeout(server)),
            ClusterAction::DeliverAll,
        ];
        let command = Action::from(commands[usize::from(b) % commands.len()].clone());
        let mut apply = |app: &mut TestApp, action: Action| {
            let is_played =
                matches!(action, Action::Clock(ClockAction::Tick(_) | ClockAction::FinishStep(_)));
            app.try_apply(action);
            path.follow(&app.0, is_played);
        };
        let app = &mut self.app;
        match kind % 18 {
            0..=3 => apply(app, ClockAction::Step.into()),
            4..=6 => apply(app, command),
            7..=9 => {
                apply(app, ClockAction::SetPlaying(true).into());
                let tick = next_move(&app.0, u64::from(a) * u64::from(b) * 3);
                apply(app, tick.into());
                apply(app, ClockAction::SetPlaying(false).into());
            }
            10 | 11 => {
                apply(app, command);
                if app.0.position() > before.position() {
                    apply(app, TravelAction::Undo.into());
                }
            }
            12 if a % 3 == 0 => {
                let leaves = b % 2 == 0 && !self.scenes.is_empty();
                app.try_apply(if leaves {
                    TravelAction::Scene(0)
                } else {
                    TravelAction::PreviousScene
                });
                // A command at the start replaces the take so far, until it is undone too.
                let before_command = app.0.position();
                if !leaves {
                    app.try_apply(command);
                }
                if app.0.position() > before_command {
                    app.apply(TravelAction::Undo);
                }
                app.apply(TravelAction::Undo);
            }
            12 => apply(app, TravelAction::Back.into()),
            13 => apply(app, TravelAction::Rewind.into()),
            14 => apply(app, ClockAction::ToggleHold.into()),
            15 => {
                let view = UiAction::ToggleView(View::ALL[usize::from(b) % 3]);
                app.apply(
                    [view, UiAction::ToggleRoles, UiAction::ToggleSideColumn][usize::from(a) % 3]
                        .clone(),
                );
            }
            16 if a % 2 == 0 => {
                let seed = u64::from(b % 2);
                let settings = Settings { servers: 3, seed, ..Settings::default() };
                apply(app, RunAction::NewCluster(settings).into());
                *from = 0;
            }
            // A reload does not keep the step from which the clock ran, only that it did.
            _ if path_before.0[*from..].iter().any(|(_, is_played)| *is_played) => {}
            _ => app.0 = reloaded(&app.0),
        }
        app.try_apply(ClockAction::SetPlaying(false));
        path.follow(&app.0, false);
        assert!(app.step_count() >= *from, "the stage has left the recording");
    }

    /// Makes an edit. With `undos` at 1 it is undone, and at 2 it is then redone.
    fn edit(&mut self, kind: u8, index: usize, text: String, undos: usize) {
        let (mut scenes, mut current) = (self.scenes.clone(), self.current);
        let action = match kind {
            10 if !scenes[index].name.starts_with('!') => {
                scenes[index].name = format!("!{text}");
                TalkAction::Rename(index, scenes[index].name.clone())
            }
            11 | 12 if scenes[index].note.is_empty() => {
                scenes[index].note = format!("\n {text}\n\n{text} ");
                TalkAction::SetNote(index, scenes[index].note.clone())
            }
            13 if index + 1 < scenes.len() && scenes[index].name != scenes[index + 1].name => {
                scenes.swap(index, index + 1);
                let other = |at| if at == index { index + 1 } else { index };
                current =
                    current.map(|at| if at == index || at == index + 1 { other(at) } else { at });
                TalkAction::MoveDown(index)
            }
            14 => {
                scenes.remove(index);
                // The stage goes from a deleted first scene to the next one.
                let opens_next = current == Some(0) && self.app.0.shown_scene().is_some();
                current = current.and_then(|at| at.checked_sub((index <= at).into()));
                current = current.or((opens_next && !scenes.is_empty()).then_some(0));
                TalkAction::Delete(index)
            }
            _ => return,
        };
        self.app.apply(action);
        let keys = [TravelAction::Undo, TravelAction::Redo];
        keys.into_iter().take(undos).for_each(|key| self.app.apply(key));
        if undos != 1 {
            (self.scenes, self.current) = (scenes, current);
        }
    }

    /// Carries the talk through a reload, a file, a link or a script.
    fn transfer(&mut self, kind: u8) {
        let state = &self.app.0;
        let view = state.ui().scene_view();
        self.app.0 = match kind {
            15 => reloaded(state),
            16 => with_course(state.clone().after(Action::open(saved_file(state)))),
            17 => {
                self.scenes.iter_mut().for_each(|scene| scene.note.clear());
                linked(state)
            }
            _ => {
                let script = share::talk_to_script(state.talk()).expect("the talk has a script");
                let pasted = state.clone().after(Action::play_script(&script));
                assert_eq!(pasted.talk().scenes, state.talk().scenes, "{script}");
                self.current = Some(0);
                return self.app.0 = pasted;
            }
        };
        assert_eq!(self.app.0.ui().scene_view(), view);
    }

    /// Gives the talk with the forward key alone, and goes through it again with the back key. `frame_us`
    /// is the virtual time between two frames, or `None` if each press is followed by one that skips.
    fn check(&self, frame_us: Option<u64>) {
        let talk = self.app.0.talk();
        assert_eq!((talk.scenes.len(), talk.current), (self.scenes.len(), self.current));
        if self.scenes.is_empty() {
            return;
        }
        let mut app = TestApp(self.app.0.clone().after(LessonAction::SetPresented(true)));
        app.apply(TravelAction::Scene(0));
        let mut frames = Vec::new();
        for (index, expected) in self.scenes.iter().enumerate() {
            let scene = app.0.shown_scene().expect("the projector names the scene");
            let seen = (app.0.talk().current, &*scene.name, &*scene.note, app.0.ui().scene_view());
            assert_eq!(seen, (Some(index), &*expected.name, &*expected.note, expected.view));
            assert_eq!(app.0.lessons().is_open(), expected.take.is_none());
            let pace = scene.take().map(|take| take.pace);
            let (from, path, last) = give_scene(&mut app, frame_us, &mut frames);
            let Some(take) = &expected.take else { continue };
            assert_eq!((from, path.events_from(from)), (take.from, take.events.clone()));
            assert_eq!(last.nodes(), take.last_frame.nodes());
            let is_stepped = !take.has_played && !take.events.is_empty();
            assert_eq!(pace, Some(if is_stepped { ScenePace::Step } else { ScenePace::Play }));
            if !is_stepped {
                assert_eq!(last, take.last_frame);
            }
        }
        assert_eq!(app.0.ui().notice(), Some(&Notice::NoLaterScene));
        for frame in frames.iter().rev().skip(1) {
            app.apply(LessonAction::Backward);
            assert_eq!(&frame_of(&app.0), frame, "the back key is the inverse");
        }
        app.assert_rejected(LessonAction::Backward, Notice::NoEarlierScene);
    }
}

/// Asserts that the projector shows nothing ahead, even after the speaker has undone a slip or has taken
/// the scene out of the talk.
fn assert_nothing_is_ahead(state: &AppState) {
    let slips: [Action; 2] =
        [TravelAction::NextScene.into(), ClusterAction::Execute(Command::Timeout(s(1))).into()];
    let slipped = slips.map(|slip| state.clone().after(slip));
    let changed = slipped.into_iter().filter(|slipped| slipped.ui().notice().is_none());
    let undone = changed.map(|slipped| slipped.after(TravelAction::Undo));
    let removals =
        [TalkAction::Delete(state.talk().current.unwrap_or(0)), TalkAction::Open(Talk::default())];
    let removed = removals.map(|removal| state.clone().after(removal));
    let states = undone.chain(removed).chain([state.clone()]);
    for state in states.filter(|state| !state.lessons().is_open()) {
        assert!(state.upcoming_command().is_none() || state.hides_next_command());
        assert_eq!(state.shown_history().branch().len(), state.position(), "nothing is ahead");
    }
}

/// Returns the action with which the page's next frame moves on.
fn next_move(state: &AppState, frame_us: u64) -> ClockAction {
    let tick = ClockAction::Tick(state.cluster().now() + frame_us);
    state.playback().animation().map_or(tick, |animation| ClockAction::FinishStep(animation.number))
}

/// The scene, the position in its run, and the page of its lesson.
type Frame = (Option<usize>, u64, Option<usize>);

fn frame_of(state: &AppState) -> Frame {
    (
        state.talk().current,
        state.position(),
        state.lessons().open_reading().map(|reading| reading.page()),
    )
}

/// Presses the forward key until it leaves the scene. Returns the first position, the path and the
/// cluster that was held last.
fn give_scene(
    app: &mut TestApp,
    frame_us: Option<u64>,
    frames: &mut Vec<Frame>,
) -> (usize, Path, Cluster) {
    let (scene, from, mut path) = (app.0.talk().current, app.step_count(), Path::default());
    for _ in 0..1_000 {
        let held = app.cluster().clone();
        path.follow(&app.0, false);
        frames.push(frame_of(&app.0));
        if !app.0.lessons().is_open() {
            assert_nothing_is_ahead(&app.0);
        }
        app.try_apply(LessonAction::Forward);
        if app.0.talk().current != scene || app.0.ui().notice() == Some(&Notice::NoLaterScene) {
            return (from, path, held);
        }
        while app.0.is_moving() {
            match frame_us {
                Some(frame_us) => app.apply(next_move(&app.0, frame_us)),
                None => app.apply(LessonAction::Forward),
            }
            assert_eq!(app.0.talk().current, scene, "the clock opens no scene");
        }
    }
    panic!("the forward key does not leave the scene");
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn every_scene_replays_the_take_that_was_on_the_stage(
        seed in 0..1_000_u64,
        deeds in vec((0..20_u8, any::<u8>(), choices(14)), 1..16),
    ) {
        let app = TestApp(with_course(TestApp::with_settings(Settings { seed, ..Settings::default() }).0));
        let mut speaker = Speaker { app, scenes: Vec::new(), current: None };
        let frames = [Some(3_000), None, Some(5_000_000)].into_iter().cycle();
        for (deed, frame_us) in deeds.iter().zip(frames) {
            speaker.act(deed);
            speaker.check(frame_us);
        }
    }
}
