//! The quiz in a trace debugging exercise. The user first picks the line that violates a rule of
//! Raft, and then the rule that it violates. The correct answers come from the trace checker.

use std::cmp::Ordering;

use text::{Key, Texts, key};
use trace_check::{ObservedRun, RaftRule};
use yew::prelude::*;

use crate::trace_viewer::playback::Playback;
use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// The number of rules to choose from.
const CHOICES: usize = 4;

/// After this many wrong guesses, the user can ask to see the correct line.
const GUESSES_BEFORE_REVEAL: u32 = 2;

/// The data and callbacks that make a trace an exercise.
#[derive(Clone, PartialEq)]
pub struct TraceExercise {
    /// The explanation of the bug, revealed at the end.
    pub explanation: Option<Key>,
    /// The callback that runs when the user has found both the line and the rule.
    pub onsolved: Callback<()>,
    /// The callback that opens the next exercise.
    pub onnext: Callback<()>,
}

/// The user's progress in an exercise.
#[derive(Clone, PartialEq)]
pub(crate) enum QuizStep {
    /// The user is looking for the line that violates a rule. `wrong` counts the failed guesses.
    /// `last` holds the previous guess and whether it came before or after the correct line.
    Line { wrong: u32, last: Option<(usize, Ordering)> },
    /// The user is choosing the rule that the line violates. `wrong` holds the failed guesses.
    Rule { wrong: Vec<&'static str> },
    /// The quiz is over, and all results are visible.
    Finished,
}

impl QuizStep {
    /// Returns the initial step. If the trace is not an exercise, there is no quiz and the results
    /// are shown immediately.
    pub(crate) fn of(exercise: Option<&TraceExercise>) -> Self {
        if exercise.is_some() { Self::Line { wrong: 0, last: None } } else { Self::Finished }
    }
}

/// The context for rendering the current question and its choices.
pub(crate) struct Quiz<'a> {
    pub(crate) texts: &'a Texts,
    pub(crate) run: &'a ObservedRun,
    pub(crate) playback: &'a Playback,
    pub(crate) exercise: &'a TraceExercise,
    pub(crate) step: &'a UseStateHandle<QuizStep>,
}

impl Quiz<'_> {
    fn correct_position(&self) -> Option<usize> {
        self.run.first_fault().map(|(position, _)| position)
    }

    /// Returns a callback that submits the current line as the answer.
    pub(crate) fn guess(&self) -> Callback<()> {
        let QuizStep::Line { wrong, .. } = **self.step else {
            return Callback::noop();
        };
        let (at, step) = (self.playback.at, self.step.setter());
        let Some(order) = self.correct_position().map(|correct| at.cmp(&correct)) else {
            return Callback::noop();
        };
        let next = match order {
            Ordering::Equal => QuizStep::Rule { wrong: Vec::new() },
            _ => QuizStep::Line { wrong: wrong + 1, last: Some((at, order)) },
        };
        Callback::from(move |()| step.set(next.clone()))
    }

    pub(crate) fn render(&self) -> Html {
        let content = match &**self.step {
            QuizStep::Line { wrong, last } => self.ask_line(*wrong, *last),
            QuizStep::Rule { wrong } => self.ask_rule(wrong),
            QuizStep::Finished => html! {
                <>
                    <p>
                        { self.exercise.explanation.map(|explanation| self.texts.get(explanation)) }
                    </p>
                    <Button class="main" name={self.texts.get(key!("trace-next-exercise"))} icon={Icon::Next}
                        onclick={self.exercise.onnext.reform(|_| ())} />
                </>
            },
        };
        html! { <section class="trace-quiz">{ content }</section> }
    }

    fn ask_line(&self, wrong: u32, last: Option<(usize, Ordering)>) -> Html {
        let texts = self.texts;
        let feedback = last.map(|(position, order)| {
            let line = self.run.number(position).unwrap_or_default();
            let key = if order == Ordering::Greater {
                key!("trace-earlier")
            } else {
                key!("trace-later")
            };
            texts.with(key, &[("line", line.into())])
        });
        let reveal =
            self.correct_position().filter(|_| wrong >= GUESSES_BEFORE_REVEAL).map(|correct| {
                let (seek, step) = (self.playback.seek.clone(), self.step.setter());
                Callback::from(move |_: MouseEvent| {
                    seek.emit(correct);
                    step.set(QuizStep::Rule { wrong: Vec::new() });
                })
            });
        html! {
            <>
                <h2>{ texts.get(key!("trace-ask")) }</h2>
                <p role="status">{ feedback }</p>
                <Button class="main" name={texts.get(key!("trace-this"))} key_name="⏎"
                    onclick={self.guess().reform(|_| ())} />
                if let Some(onclick) = reveal { <Button name={texts.get(key!("trace-show"))} {onclick} /> }
            </>
        }
    }

    fn ask_rule(&self, wrong: &[&'static str]) -> Html {
        let correct = self.run.first_fault().map(|(_, rule)| rule.name);
        let choice = |rule: &'static RaftRule| {
            let (step, onsolved) = (self.step.setter(), self.exercise.onsolved.clone());
            let (is_correct, is_wrong) = (Some(rule.name) == correct, wrong.contains(&rule.name));
            let wrong = [wrong, &[rule.name]].concat();
            let onclick = Callback::from(move |_: MouseEvent| {
                if is_correct {
                    onsolved.emit(());
                    step.set(QuizStep::Finished);
                } else {
                    step.set(QuizStep::Rule { wrong: wrong.clone() });
                }
            });
            html! {
                <li><button type="button" class="button" disabled={is_wrong} {onclick}>
                    if is_wrong { { "✗ " } }{ self.texts.get(rule.description_key) }
                </button></li>
            }
        };
        html! {
            <>
                <h2>{ self.texts.get(key!("trace-which")) }</h2>
                <ul>{ for self.run.rules_to_choose_from(CHOICES).into_iter().map(choice) }</ul>
            </>
        }
    }
}
