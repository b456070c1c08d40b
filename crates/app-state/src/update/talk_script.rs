//! Runs script lines all at once: those of a script with bookmarks, which describes a talk, or those that
//! the user types for the current cluster.

use std::rc::Rc;

use cluster::{Cluster, Settings};
use script::{Instruction, Runner, Script, Sentence, Statement, TalkLine};
use share::{MAX_NOTE_CHARS, MAX_SCENES, Scene, SceneContent, Take, Talk};
use text::key;

use super::base::{Outcome, execute_all};
use super::talk;
use crate::action::{Action, ClusterAction, Deferred, UiAction};
use crate::history::{Program, Timeline};
use crate::notice::Notice;
use crate::state::AppState;
use crate::undo_label::{TalkEdit, UndoLabel};

impl Action {
    /// Returns the action that runs script lines on the current cluster, or an action that reports
    /// their syntax error.
    #[must_use]
    pub fn play_lines(text: &str) -> Self {
        match script::parse(text) {
            Ok(script) => {
                ClusterAction::PlayLines(Deferred { action: script.into(), handler: run_lines })
                    .into()
            }
            Err(error) => UiAction::Notify(Notice::Script(error)).into(),
        }
    }
}

/// Opens the talk that a script describes. The script runs off screen, so an error changes nothing.
pub(super) fn load(state: &mut AppState, program: &Program) -> Outcome {
    let mut off_screen = AppState::new(Settings::default()).expect("the defaults are valid");
    // A script's clock starts at 0.
    off_screen.timeline.show_initial_state();
    let mut reader = SceneReader::new(Runner::new(), MAX_SCENES);
    program.lines().iter().try_for_each(|line| reader.run(&mut off_screen, line))?;
    reader.end_take(&off_screen.timeline);
    talk::open(state, Talk { scenes: Rc::new(reader.scenes), current: None })
}

/// Runs script lines on the current cluster, and stops at the first one that fails. Their scenes go after
/// the current one.
fn run_lines(state: &mut AppState, script: Rc<Script>) -> Outcome {
    let (cursor, cluster) = (state.timeline.cursor(), state.cluster().clone());
    let mut runner = Runner::new();
    runner.adopt(Cluster::clone(&cluster));
    let room = MAX_SCENES.saturating_sub(state.talk().scenes.len());
    let mut reader = SceneReader::new(runner, room);
    let outcome = script.lines.iter().try_for_each(|line| reader.run(state, line));
    if !state.timeline.is_showing(&cluster) {
        state.undo.record_move(cursor, UndoLabel::Line);
    }
    reader.end_take(&state.timeline);
    for scene in reader.scenes {
        talk::edit(state, TalkEdit::Record, scene.name.clone(), |talk| talk.insert(scene));
    }
    outcome
}

/// An interpreter that collects the scenes of the lines that it runs.
struct SceneReader {
    runner: Runner,
    scenes: Vec<Scene>,
    max_scenes: usize,
    /// Whether the lines that run belong to the last scene's take.
    is_in_take: bool,
    /// Whether the last scene has a `note` line.
    has_note: bool,
}

impl SceneReader {
    fn new(runner: Runner, max_scenes: usize) -> Self {
        Self { runner, scenes: Vec::new(), max_scenes, is_in_take: false, has_note: false }
    }

    fn run(&mut self, state: &mut AppState, line: &Statement) -> Outcome {
        match &line.command {
            Instruction::Talk(talk_line) => {
                line.check_reachable(&self.runner).map_err(Notice::Script)?;
                let outcome = self.describe(&state.timeline, talk_line.clone());
                let error = |message| script::Error { line: line.number, message };
                return outcome.map_err(|message| Notice::Script(error(message)));
            }
            Instruction::Cluster(_) => self.end_take(&state.timeline),
            _ => {}
        }
        self.runner.record();
        let result = self.runner.run_line(line, &mut Vec::new());
        execute_all(state, &self.runner.take_record())?;
        result.map_err(Notice::Script)
    }

    fn describe(&mut self, timeline: &Timeline, line: TalkLine) -> Result<(), Sentence> {
        match line {
            TalkLine::End => self.end_take(timeline),
            TalkLine::Note(text) => return self.add_note(&text),
            TalkLine::Bookmark { .. } if self.scenes.len() >= self.max_scenes => {
                return Err(Sentence::with(
                    key!("error-many-scenes"),
                    [("most", MAX_SCENES.into())],
                ));
            }
            TalkLine::Bookmark { name, view, pace, built_in } => {
                self.end_take(timeline);
                (self.is_in_take, self.has_note) = (built_in.is_none(), false);
                let take = || SceneContent::Take(Take { pace, ..timeline.empty_take() });
                let content = built_in.map_or_else(take, SceneContent::BuiltIn);
                self.scenes.push(Scene { name: name.into(), note: Rc::default(), view, content });
            }
        }
        Ok(())
    }

    fn add_note(&mut self, text: &str) -> Result<(), Sentence> {
        let scene = self.scenes.last_mut().ok_or(Sentence::of(key!("error-note-without-scene")))?;
        let separator = if std::mem::replace(&mut self.has_note, true) { "\n" } else { "" };
        let note = format!("{}{separator}{text}", scene.note);
        if note.chars().count() > MAX_NOTE_CHARS {
            return Err(Sentence::with(key!("error-long-note"), [("most", MAX_NOTE_CHARS.into())]));
        }
        scene.note = note.into();
        Ok(())
    }

    /// Ends the last scene's take at the moment on screen, unless it has ended.
    fn end_take(&mut self, timeline: &Timeline) {
        let scene = self.scenes.last_mut().filter(|_| std::mem::take(&mut self.is_in_take));
        let Some(Scene { content: SceneContent::Take(take), .. }) = scene else { return };
        let longer = timeline.take_since(take, take.pace);
        // A setup line recreates the cluster. If nothing then runs on it, it is for the next scene.
        if longer.run.steps > 0 || longer.run == take.run {
            *take = longer;
        }
    }
}
