//! Runs script lines all at once: a *talk*, which is a script with bookmarks, or lines that the user
//! types for the current cluster.

use std::rc::Rc;
use std::slice;

use cluster::Cluster;
use script::{AppliedChange, Instruction, Runner, Script};
use share::{MAX_BOOKMARKS, SceneView};

use super::base::{Outcome, execute_all};
use super::{bookmarks, scenes};
use crate::action::{Action, ClusterAction, Deferred, UiAction};
use crate::history::Program;
use crate::notice::Notice;
use crate::state::AppState;
use crate::ui::Panel;
use crate::undo_label::UndoLabel;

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

/// Something that a talk's script does.
enum Effect {
    Change(AppliedChange),
    Bookmark(Rc<str>, SceneView),
}

/// Records a talk's runs and adds its bookmarks. The script is not kept, so that Step moves by
/// messages instead of lines, and an improvised command does not disturb it.
pub(super) fn load(state: &mut AppState, program: &Program) -> Outcome {
    let effects = effects_of(program).map_err(Notice::Script)?;
    let is_bookmark = |effect: &Effect| matches!(effect, Effect::Bookmark(..));
    if effects.iter().filter(|effect| is_bookmark(effect)).count() > MAX_BOOKMARKS {
        return Err(Notice::TooManyBookmarks);
    }
    state.undo.record_move(state.timeline.cursor(), UndoLabel::Script);
    let starts_run = |effect: &Effect| matches!(effect, Effect::Change(AppliedChange::Fresh(..)));
    let mut runs = effects.chunk_by(|_, next| !starts_run(next)).peekable();
    let mut talk = Vec::new();
    while let Some(run) = runs.next() {
        // Each setup line recreates the cluster.
        if runs.peek().is_some() && !run.iter().any(is_bookmark) {
            continue;
        }
        for effect in run {
            match effect {
                Effect::Change(change) => execute_all(state, slice::from_ref(change))?,
                Effect::Bookmark(name, view) => talk.push(state.new_bookmark(name.clone(), *view)),
            }
        }
    }
    state.timeline.add_talk(talk, None);
    scenes::go_to_next(state)?;
    state.undo.relabel(UndoLabel::Script);
    state.ui.set_panel((!state.lessons.is_presented()).then_some(Panel::Bookmarks));
    Ok(())
}

fn effects_of(program: &Program) -> Result<Vec<Effect>, script::Error> {
    let mut effects = vec![Effect::Change(AppliedChange::Fresh(Box::default(), Vec::new()))];
    let mut runner = Runner::new();
    for line in program.lines() {
        runner.record();
        runner.run_line(line, &mut Vec::new())?;
        effects.extend(runner.take_record().into_iter().map(Effect::Change));
        if let Instruction::Bookmark(name, view) = &line.command {
            line.check_reachable(&runner)?;
            effects.push(Effect::Bookmark(name.as_str().into(), *view));
        }
    }
    Ok(effects)
}

/// Runs script lines on the current cluster, and stops at the first one that fails.
fn run_lines(state: &mut AppState, script: Rc<Script>) -> Outcome {
    let cursor = state.timeline.cursor();
    let mut runner = Runner::new();
    runner.adopt(Cluster::clone(state.cluster()));
    for line in &script.lines {
        runner.record();
        let result = runner.run_line(line, &mut Vec::new());
        let played = runner.take_record();
        if !played.is_empty() {
            execute_all(state, &played)?;
            state.undo.record_move(cursor.clone(), UndoLabel::Line);
        }
        result.map_err(Notice::Script)?;
        if let Instruction::Bookmark(name, view) = &line.command {
            bookmarks::add(state, name.as_str().into(), *view)?;
        }
    }
    Ok(())
}
