//! The questions of an exercise: first the line, then the rule. The checker has the answers.

use std::cmp::Ordering;

use observed::{ObservedRun, RaftRule};
use text::{Key, Texts, key};
use yew::prelude::*;

use crate::trace::playback::Playback;
use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// The number of rules to choose from.
const CHOICES: usize = 4;

/// The number of wrong guesses after which the answer can be revealed.
const TRIES: u32 = 2;

/// The data and callbacks that make a trace an exercise.
#[derive(Clone, PartialEq)]
pub struct TraceExercise {
    /// The explanation of the bug, revealed at the end.
    pub mistake: Option<Key>,
    /// Called when the line and the rule have been found.
    pub onfound: Callback<()>,
    /// Opens the next exercise.
    pub onnext: Callback<()>,
}

/// The user's progress in an exercise.
#[derive(Clone, PartialEq)]
pub(crate) enum QuizStage {
    /// Looking for the line. `last` is the previous guess and how it compares with the answer.
    Line { wrong: u32, last: Option<(usize, Ordering)> },
    /// Looking for the rule. `wrong` holds the failed guesses.
    Rule { wrong: Vec<&'static str> },
    /// Finished, with all results visible.
    Over,
}

impl QuizStage {
    /// Returns the initial stage. A trace that is not an exercise shows its results at once.
    pub(crate) fn of(exercise: Option<&TraceExercise>) -> Self {
        if exercise.is_some() { Self::Line { wrong: 0, last: None } } else { Self::Over }
    }
}

/// The context for rendering the current question and its choices.
pub(crate) struct Quiz<'a> {
    pub(crate) texts: &'a Texts,
    pub(crate) run: &'a ObservedRun,
    pub(crate) playback: &'a Playback,
    pub(crate) exercise: &'a TraceExercise,
    pub(crate) stage: &'a UseStateHandle<QuizStage>,
}

impl Quiz<'_> {
    fn right_place(&self) -> Option<usize> {
        self.run.breaches().first().map(|(place, _)| *place)
    }

    /// Returns a callback that submits the current line as the answer.
    pub(crate) fn guess(&self) -> Callback<()> {
        let QuizStage::Line { wrong, .. } = **self.stage else {
            return Callback::noop();
        };
        let (at, stage) = (self.playback.at, self.stage.setter());
        let Some(order) = self.right_place().map(|right| at.cmp(&right)) else {
            return Callback::noop();
        };
        let next = match order {
            Ordering::Equal => QuizStage::Rule { wrong: Vec::new() },
            _ => QuizStage::Line { wrong: wrong + 1, last: Some((at, order)) },
        };
        Callback::from(move |()| stage.set(next.clone()))
    }

    pub(crate) fn draw(&self) -> Html {
        let asked = match &**self.stage {
            QuizStage::Line { wrong, last } => self.ask_line(*wrong, *last),
            QuizStage::Rule { wrong } => self.ask_rule(wrong),
            QuizStage::Over => html! {
                <>
                    <p>{ self.exercise.mistake.map(|mistake| self.texts.get(mistake)) }</p>
                    <Button class="main" name={self.texts.get(key!("trace-next-exercise"))} sign={Icon::Next}
                        onclick={self.exercise.onnext.reform(|_| ())} />
                </>
            },
        };
        html! { <section class="trace-quiz">{ asked }</section> }
    }

    fn ask_line(&self, wrong: u32, last: Option<(usize, Ordering)>) -> Html {
        let texts = self.texts;
        let said = last.map(|(place, order)| {
            let line = self.run.number(place).unwrap_or_default();
            let key = if order == Ordering::Greater {
                key!("trace-earlier")
            } else {
                key!("trace-later")
            };
            texts.with(key, &[("line", line.into())])
        });
        let show = self.right_place().filter(|_| wrong >= TRIES).map(|right| {
            let (go, stage) = (self.playback.go.clone(), self.stage.setter());
            Callback::from(move |_: MouseEvent| {
                go.emit(right);
                stage.set(QuizStage::Rule { wrong: Vec::new() });
            })
        });
        html! {
            <>
                <h2>{ texts.get(key!("trace-ask")) }</h2>
                <p role="status">{ said }</p>
                <Button class="main" name={texts.get(key!("trace-this"))} key_name="⏎"
                    onclick={self.guess().reform(|_| ())} />
                if let Some(onclick) = show { <Button name={texts.get(key!("trace-show"))} {onclick} /> }
            </>
        }
    }

    fn ask_rule(&self, wrong: &[&'static str]) -> Html {
        let right = self.run.breaches().first().map(|(_, breach)| breach.rule.name);
        let choice = |rule: &'static RaftRule| {
            let (stage, onfound) = (self.stage.setter(), self.exercise.onfound.clone());
            let (is_right, is_wrong) = (Some(rule.name) == right, wrong.contains(&rule.name));
            let wrong = [wrong, &[rule.name]].concat();
            let onclick = Callback::from(move |_: MouseEvent| {
                if is_right {
                    onfound.emit(());
                    stage.set(QuizStage::Over);
                } else {
                    stage.set(QuizStage::Rule { wrong: wrong.clone() });
                }
            });
            html! {
                <li><button type="button" class="button" disabled={is_wrong} {onclick}>
                    if is_wrong { { "✗ " } }{ self.texts.get(rule.says) }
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
