//! The questions of an exercise: first the line, then the rule. The checker has the answers.

use std::cmp::Ordering;

use observed::{ObservedRun, RaftRule};
use text::{Key, Texts, key};
use yew::prelude::*;

use super::walk::Walk;
use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// How many rules there are to choose from.
const CHOICES: usize = 4;

/// After so many wrong lines the right one can be shown.
const TRIES: u32 = 2;

/// The data and callbacks that make a trace an exercise.
#[derive(Clone, PartialEq)]
pub struct TraceExercise {
    /// The bug in the code behind the trace, revealed at the end.
    pub mistake: Option<Key>,
    /// Line and rule have been found.
    pub onfound: Callback<()>,
    /// The reader wants the next one.
    pub onnext: Callback<()>,
}

/// How far a reader has come.
#[derive(Clone, PartialEq)]
pub(super) enum QuizStage {
    /// The line is looked for. Which one was chosen last, and how it lies to the right one.
    Line { wrong: u32, last: Option<(usize, Ordering)> },
    /// The rule is looked for; these are not it.
    Rule { wrong: Vec<&'static str> },
    /// Everything is told.
    Over,
}

impl QuizStage {
    /// Where the reader begins; of what is no exercise everything is told.
    pub(super) fn of(exercise: Option<&TraceExercise>) -> Self {
        if exercise.is_some() { Self::Line { wrong: 0, last: None } } else { Self::Over }
    }
}

/// The context for rendering the current question and its choices.
pub(super) struct Quiz<'a> {
    pub(super) texts: &'a Texts,
    pub(super) run: &'a ObservedRun,
    pub(super) walk: &'a Walk,
    pub(super) exercise: &'a TraceExercise,
    pub(super) stage: &'a UseStateHandle<QuizStage>,
}

impl Quiz<'_> {
    fn right_place(&self) -> Option<usize> {
        self.run.breaches().first().map(|(place, _)| *place)
    }

    /// Takes the line that is shown for the wrong one.
    pub(super) fn guess(&self) -> Callback<()> {
        let QuizStage::Line { wrong, .. } = **self.stage else {
            return Callback::noop();
        };
        let (at, stage) = (self.walk.at, self.stage.setter());
        let Some(order) = self.right_place().map(|right| at.cmp(&right)) else {
            return Callback::noop();
        };
        let next = match order {
            Ordering::Equal => QuizStage::Rule { wrong: Vec::new() },
            _ => QuizStage::Line { wrong: wrong + 1, last: Some((at, order)) },
        };
        Callback::from(move |()| stage.set(next.clone()))
    }

    pub(super) fn draw(&self) -> Html {
        let asked = match &**self.stage {
            QuizStage::Line { wrong, last } => self.ask_line(*wrong, *last),
            QuizStage::Rule { wrong } => self.ask_rule(wrong),
            QuizStage::Over => html! {
                <>
                    <p>{ self.exercise.mistake.map(|mistake| self.texts.get(mistake)) }</p>
                    <Button class="main" name={self.texts.get(key!("trace-go-on"))} sign={Icon::Next}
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
            let (go, stage) = (self.walk.go.clone(), self.stage.setter());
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
