//! Handles [`SeatAction`]. A *seat* is a server whose role the user takes on. When an input, such
//! as a message, reaches that server, a *prompt* asks the user how the server responds. A *verdict*
//! then shows the graded answers. A prompt can appear in the middle of a line of a script or
//! lesson. The line is then suspended, and it resumes after the verdict.

use std::rc::Rc;

use cluster::{Command, Deviation};
use lesson::seat::{Answer, Turn};

use super::base::{Outcome, abandon_line, execute, open_prompt, resume_if, take_prompt};
use super::line::{self, set_seats};
use super::step::finish_animation;
use crate::action::SeatAction;
use crate::notice::Notice;
use crate::script_line::LineReplay;
use crate::seat::{Prompt, Verdict};
use crate::state::AppState;
use crate::undo_label::UndoLabel;

pub(super) fn handle(state: &mut AppState, action: SeatAction) -> Outcome {
    let taken = state.seats.taken();
    match action {
        SeatAction::Take(server) => set_seats(state, taken.with(server)),
        SeatAction::Leave(server) => set_seats(state, taken.without(server)),
        SeatAction::TakeOnly(servers) => set_seats(state, servers),
        SeatAction::Choose(question, answer) => {
            state.playback.choose_answer(question, Some(answer))
        }
        SeatAction::Clear(question) => state.playback.choose_answer(question, None),
        SeatAction::Answer => return answer(state),
        SeatAction::AnswerUncorrected => return answer_uncorrected(state),
        SeatAction::Reveal => return reveal(state),
        SeatAction::Deviate => return deviate(state),
        SeatAction::Continue => return dismiss_verdict(state),
    }
    Ok(())
}

/// Grades the answers and delivers the input. Does nothing if any question is unanswered.
fn answer(state: &mut AppState) -> Outcome {
    let Some(answers) = state.playback.prompt().and_then(|prompt| prompt.complete()) else {
        return Ok(());
    };
    let Some((prompt, resumes)) = take_prompt(state) else {
        return Ok(());
    };
    let graded = state.seats.grade(&prompt.turn, answers);
    let is_correct = graded.iter().all(|(_, is_correct)| *is_correct);
    state.lessons.record_exercise(prompt.turn.server(), Some(is_correct));
    deliver(state, &prompt, resumes, Some(graded))?;
    if resumes && is_correct {
        resume_if(state, true);
    }
    Ok(())
}

/// Submits the user's answers if they are complete, and otherwise reveals the correct ones.
pub(super) fn finish_prompt(state: &mut AppState) -> Outcome {
    let is_answered = state.playback.prompt().is_some_and(|prompt| prompt.is_answered());
    if is_answered { answer(state) } else { reveal(state) }
}

fn reveal(state: &mut AppState) -> Outcome {
    let Some((prompt, resumes)) = take_prompt(state) else {
        state.lessons.reveal_answer();
        return Ok(());
    };
    state.lessons.record_exercise(prompt.turn.server(), None);
    deliver(state, &prompt, resumes, None)
}

/// Delivers the prompt's input to the server and shows the verdict.
fn deliver(
    state: &mut AppState,
    prompt: &Prompt,
    resumes: bool,
    answers: Option<Vec<(Answer, bool)>>,
) -> Outcome {
    let (command, mut line) = (prompt.turn.command(), prompt.line().cloned());
    let belongs_to_lesson = line.as_ref().is_some_and(LineReplay::belongs_to_lesson);
    let cursor = state.timeline.cursor();
    execute(state, command)?;
    if *command != Command::Step && !belongs_to_lesson {
        state.undo.record_move(cursor.clone(), UndoLabel::Command(command.clone().into()));
    }
    if let Some(line) = &mut line {
        line.advance_past_prompt(cursor);
        if line.is_over() {
            line::play(state, line.clone())?;
        }
    }
    let ends_lesson_step = belongs_to_lesson && line.as_ref().is_some_and(LineReplay::is_over);
    let verdict =
        Rc::new(Verdict::new(prompt.turn.clone(), answers, line, resumes, &state.timeline));
    if ends_lesson_step && let Some(reading) = state.lessons.reading_mut() {
        reading.save_verdict(verdict.clone());
    }
    state.seats.show_verdict(verdict);
    Ok(())
}

fn dismiss_verdict(state: &mut AppState) -> Outcome {
    let Some(verdict) = state.seats.take_verdict() else {
        return Ok(());
    };
    if verdict.resumes() && verdict.is_current(&state.timeline) {
        resume_if(state, true);
    }
    resume_line(state, &verdict).map(drop)
}

/// Resumes the script or lesson line that was suspended for this verdict's prompt. Returns whether
/// a line was resumed.
fn resume_line(state: &mut AppState, verdict: &Verdict) -> Result<bool, Notice> {
    match verdict.unfinished_line().filter(|it| line::can_resume(state, it)) {
        Some(rest) => line::play(state, rest.clone()).map(|()| true),
        None => Ok(false),
    }
}

/// Goes back and delivers the last message again. This time the server sends the wrong reply that
/// the user chose.
fn deviate(state: &mut AppState) -> Outcome {
    let verdict = state.seats.take_current_verdict(&state.timeline);
    let Some((deviation, verdict)) = verdict.and_then(|it| Some((it.deviation()?, it))) else {
        return Ok(());
    };
    rewind_before_input(state, &verdict.turn);
    deliver_deviating(state, &verdict.turn, deviation)
}

/// Submits the answers and makes the server send the user's reply even if it is wrong. A wrong
/// reply abandons the current script line.
fn answer_uncorrected(state: &mut AppState) -> Outcome {
    let Some(deviation) = state.playback.prompt().and_then(|prompt| prompt.deviation()) else {
        return answer(state);
    };
    let Some((prompt, resumes)) = take_prompt(state) else {
        return Ok(());
    };
    state.lessons.record_exercise(prompt.turn.server(), Some(false));
    deliver_deviating(state, &prompt.turn, deviation)?;
    abandon_line(state, prompt.line(), prompt.turn.before().mode());
    resume_if(state, resumes);
    Ok(())
}

fn deliver_deviating(state: &mut AppState, turn: &Turn, deviation: Deviation) -> Outcome {
    state.seats.reopen_deviation();
    let cursor = state.timeline.cursor();
    let command = Command::Deviate(turn.server(), deviation);
    execute(state, &command)?;
    execute(state, turn.command())?;
    state.undo.record_move(cursor, UndoLabel::Command(command.into()));
    Ok(())
}

/// Goes back to just before the input of `turn` was delivered.
fn rewind_before_input(state: &mut AppState, turn: &Turn) {
    state.timeline.step_back();
    state.timeline.show_cluster(turn.before().clone());
}

/// Handles the Step button while a prompt or verdict is shown. Returns `false` if the caller should
/// perform an ordinary step instead.
pub(super) fn step(state: &mut AppState) -> Result<bool, Notice> {
    if state.playback.prompt().is_some() {
        return finish_prompt(state).map(|()| true);
    }
    finish_animation(state);
    if state.playback.prompt().is_some() {
        return Ok(true);
    }
    state.seats.take_verdict().map_or(Ok(false), |verdict| resume_line(state, &verdict))
}

/// Handles the Back button while a prompt or verdict is shown. From a verdict, it reopens the
/// prompt. From a prompt, it goes to the previous prompt in the same script or lesson line, or to
/// the start of the line if there is no such prompt. A prompt that is not part of a line is simply
/// closed, and its input is not delivered. Returns `false` if the caller should go back one
/// ordinary step instead.
pub(super) fn back(state: &mut AppState) -> bool {
    if let Some((prompt, _)) = take_prompt(state) {
        if let Some(suspended) = prompt.line() {
            line::rewind(state, suspended.clone());
        }
        return true;
    }
    let Some(verdict) = state.seats.take_current_verdict(&state.timeline) else {
        return false;
    };
    match verdict.line() {
        Some(suspended) => line::rewind(state, suspended.clone()),
        None => prompt_again(state, &verdict.turn),
    }
    true
}

fn prompt_again(state: &mut AppState, turn: &Turn) {
    let was_on_path = !state.has_diverged();
    rewind_before_input(state, turn);
    if was_on_path {
        line::revert_completed_line(state);
    }
    if state.seats.taken().contains(turn.server()) {
        open_prompt(state, turn.clone(), None);
    }
}
