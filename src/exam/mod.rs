//! The exam, a quiz about Raft logs: which states can occur, who can win an election, and which
//! entries are safe. The answers are computed by running the Raft implementation.
//!
//! A user working alone either takes an exam of fixed length or practices with an endless series of
//! questions. A whole audience can also answer together in a shared room, which reuses the
//! components that show a single question.

mod answers;
mod attempt;
mod explanation;
mod logs;
mod paper;
mod practice;
mod question;
mod review;
mod setup;
mod storage;

use std::cell::RefCell;

use exam::{ExamPlan, ExamScore};
use text::key;
use yew::prelude::*;

pub(crate) use self::answers::{Answers, name};
use self::attempt::FixedExam;
pub use self::paper::{ExamPaper, ExamPaperProps};
pub use self::practice::{Practice, PracticeProps};
pub use self::question::replay_actions;
pub(crate) use self::question::{ExamPage, NextButtons, Verdict, question, question_text};
use self::setup::ExamSetup;
use self::storage::PARAM;
pub(crate) use self::storage::use_score;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

#[derive(Clone, PartialEq)]
enum Screen {
    /// The form for a new exam, with the values of an invalid link if one has opened it.
    Setup(Option<[String; 3]>),
    Exam(ExamPlan),
    Practice,
}

thread_local! {
    /// The screen to return to when the exam is opened again, for example after the user has
    /// replayed a question's scenario.
    static LAST_SCREEN: RefCell<Option<Screen>> = const { RefCell::new(None) };
}

impl Screen {
    /// Returns the screen that the URL requests, if any. An invalid link opens the form, which
    /// shows the error.
    fn take_from_url() -> Option<Self> {
        let params = ExamPlan::PARAMETERS.map(browser::query_param);
        // The `seed` parameter also sets the cluster's seed, so it is not enough on its own to
        // request an exam.
        if params[..2].iter().all(Option::is_none) {
            return storage::question_in_url().map(|_| Self::Practice);
        }
        ExamPlan::PARAMETERS.iter().for_each(|name| browser::set_query_param(name, None));
        let defaults = ExamPlan::default().values();
        let values = [0, 1, 2].map(|nth| params[nth].as_ref().unwrap_or(&defaults[nth]).clone());
        let plan = ExamPlan::parse(values.each_ref().map(String::as_str));
        Some(plan.map_or(Self::Setup(Some(values)), Self::Exam))
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SoloExamProps {
    /// The current practice question and the score so far.
    pub(crate) score: ExamScore,
    pub(crate) onscore: Callback<ExamScore>,
}

/// Renders the exam for a single user.
#[component]
pub(crate) fn SoloExam(props: &SoloExamProps) -> Html {
    let shared = use_shared();
    let screen = use_state_eq(|| None::<Screen>);
    let SoloExamProps { score, onscore } = props.clone();
    let show = {
        let screen = screen.setter();
        Callback::from(move |next: Screen| {
            // The form remembers its own values.
            LAST_SCREEN.set(Some(next.clone()).filter(|next| !matches!(next, Screen::Setup(_))));
            screen.set(Some(next));
        })
    };
    {
        let show = show.clone();
        use_effect_with((), move |()| {
            let screen = Screen::take_from_url().or_else(|| LAST_SCREEN.take());
            show.emit(screen.unwrap_or(Screen::Setup(None)));
        });
    }
    let practice_number =
        screen.as_ref().map(|it| (*it == Screen::Practice).then_some(score.number));
    use_effect_with(practice_number, |practice_number| {
        if let Some(number) = practice_number {
            let number = number.map(|number| number.saturating_add(1).to_string());
            browser::set_query_param(PARAM, Some(number.unwrap_or_default()));
        }
    });
    let buttons = html! {
        <Button name={shared.text(key!("exam-new"))} onclick={show.reform(|_| Screen::Setup(None))} />
    };
    match (*screen).clone() {
        None => html! {},
        Some(Screen::Setup(linked)) => html! {
            <ExamSetup {linked} onstart={show.reform(Screen::Exam)} onpractice={show.reform(|_| Screen::Practice)} />
        },
        Some(Screen::Exam(plan)) => html! { <FixedExam {plan} {buttons} /> },
        Some(Screen::Practice) => html! { <Practice {score} {onscore} {buttons} /> },
    }
}
