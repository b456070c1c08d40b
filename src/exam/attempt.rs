//! The screens for taking a fixed-length exam. The learner can change their answers until they
//! finish the exam, and only then are the answers graded.

use std::collections::BTreeSet;
use std::rc::Rc;

use exam::{ExamPlan, Task};
use saved_work::{ExamAttempt, ExamRecord};
use text::{Key, key};
use yew::prelude::*;

use super::answers::Answers;
use super::question::ExamPage;
use super::review::Review;
use super::storage::use_record;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;
use crate::ui::storage::homework;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FixedExamProps {
    /// The exam's topics, length and seed. These must not change while the component is mounted.
    pub(super) plan: ExamPlan,
    /// The buttons next to the title.
    pub(super) buttons: Html,
}

/// Renders the review of an earlier attempt, or the attempt in progress. The screen always
/// shows the stored answers.
#[component]
pub(super) fn FixedExam(props: &FixedExamProps) -> Html {
    let shared = use_shared();
    let FixedExamProps { plan, buttons } = props.clone();
    let tasks = use_memo((), |()| -> Vec<Rc<Task>> {
        plan.questions().into_iter().map(|(_, task)| Rc::new(task)).collect()
    });
    let record = use_record(&plan);
    let (attempt, finished) = (record.open().answers, record.finished());
    let (finished_count, reviewed) = (finished.len(), use_state_eq(|| None));
    let first_open = (0..tasks.len()).find(|nth| attempt.answer(*nth).is_none());
    let first_open = first_open.unwrap_or(tasks.len());
    // The question on the screen, or `None` for the review. It applies until any tab finishes the
    // attempt, and so comes with the number of finished attempts.
    let place = use_state_eq(|| (finished_count, (attempt.answered() > 0).then_some(first_open)));
    use_plan_in_url(&plan);
    let position = place.1.filter(|_| place.0 == finished_count);
    let go_to = Callback::from(move |position| place.set((finished_count, position)));
    let button = |name: Key, position: Option<usize>| {
        html! { <Button name={shared.text(name)} onclick={go_to.reform(move |_| position)} /> }
    };
    // The choice of an attempt to review lasts until another one is finished.
    let mut listed = [finished, record.unfinished()].concat();
    listed.retain(|listed| listed.id != record.open().id);
    let chosen = reviewed.filter(|(count, _)| *count == finished_count).map(|(_, id)| id);
    let shown = listed.iter().position(|attempt| Some(attempt.id) == chosen).unwrap_or(0);
    if position.is_none() && finished_count > 0 {
        let name = if attempt.answered() > 0 { key!("exam-continue") } else { key!("exam-retake") };
        let retake = button(name, Some(first_open));
        let entry = |(nth, ExamAttempt { id, answers }): (usize, &ExamAttempt)| {
            let key = if nth < finished_count {
                key!("attempt-finished")
            } else {
                key!("attempt-unfinished")
            };
            let args = [
                ("right", answers.score(tasks.iter().map(Rc::as_ref)).into()),
                ("count", tasks.len().into()),
            ];
            let (reviewed, choice) = (reviewed.setter(), Some((finished_count, *id)));
            html! { <Button name={format!("#{} · {}", nth + 1, shared.texts.with(key, &args))} pressed={nth == shown} onclick={move |_| reviewed.set(choice)} /> }
        };
        let attempts = html! {
            if listed.len() > 1 {
                <div class="exam-answers exam-attempts">
                    <p>{ shared.text(key!("exam-attempts")) }</p>
                    { for listed.iter().enumerate().map(entry) }
                </div>
            }
        };
        let attempt = listed[shown].answers.clone();
        return html! { <Review {plan} {tasks} {attempt} {buttons} {retake} {attempts} /> };
    }
    let buttons = html! {
        <>
            if finished_count > 0 { { button(key!("exam-last-review"), None) } }
            { buttons }
        </>
    };
    let (position, go_to) = (position.unwrap_or(0), go_to.reform(Some));
    html! { <Questions {plan} {tasks} {record} {position} {buttons} {go_to} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct QuestionsProps {
    plan: ExamPlan,
    tasks: Rc<Vec<Rc<Task>>>,
    record: ExamRecord,
    /// The index of the question. After the last one, the learner confirms that they want to finish.
    position: usize,
    buttons: Html,
    go_to: Callback<usize>,
}

impl QuestionsProps {
    /// Returns a callback that changes the stored attempt. `change` also receives the time.
    fn update<T: 'static>(
        &self,
        change: impl Fn(&mut ExamRecord, T, u64) + 'static,
    ) -> Callback<T> {
        let (plan, shown) = (self.plan.clone(), self.record.clone());
        Callback::from(move |input| {
            let now_ms = homework::device().now_ms;
            homework::change(|work| {
                work.update_exam(&plan, &shown, |record| change(record, input, now_ms))
            });
        })
    }
}

/// Renders a question of the attempt in progress, or the confirmation page.
#[component]
fn Questions(props: &QuestionsProps) -> Html {
    let shared = use_shared();
    let (position, total, buttons) = (props.position, props.tasks.len(), props.buttons.clone());
    let attempt = props.record.open().answers;
    let turn = |name: Key, to: usize| {
        html! { <Button name={shared.text(name)} onclick={props.go_to.reform(move |_| to)} /> }
    };
    let previous = position.checked_sub(1).map(|to| turn(key!("exam-previous"), to));
    let Some(task) = props.tasks.get(position).cloned() else {
        let args = [("answered", attempt.answered().into()), ("total", total.into())];
        let onfinish = props.update(|record, _: MouseEvent, now_ms| record.finish(now_ms));
        return html! {
            <ExamPage progress="" task={None::<Rc<Task>>} {buttons}>
                <div class="exam-form">
                    <p>{ shared.texts.with(key!("exam-answered"), &args) }</p>
                    <div class="exam-answers">
                        { previous }
                        <Button class="main" name={shared.text(key!("exam-finish"))} onclick={onfinish} />
                    </div>
                </div>
            </ExamPage>
        };
    };
    let chosen = attempt.answer(position).cloned();
    let forward = if chosen.is_some() { key!("exam-forward") } else { key!("exam-skip") };
    let onselect =
        props.update(move |record, choices, now_ms| record.answer(position, choices, now_ms));
    let onanswer = {
        let onselect = onselect.clone();
        props.go_to.reform(move |choices: BTreeSet<u8>| {
            onselect.emit(choices);
            position + 1
        })
    };
    let args = [("number", (position + 1).into()), ("total", total.into())];
    html! {
        <ExamPage progress={shared.texts.with(key!("exam-position"), &args)} task={task.clone()} {buttons}>
            <Answers key={position} {task} {chosen} stores_selection=true {onselect} {onanswer} />
            <div class="exam-answers exam-paging">
                { previous }
                { turn(forward, position + 1) }
            </div>
        </ExamPage>
    }
}

/// Keeps the exam's link in the address bar while the component is mounted.
#[hook]
fn use_plan_in_url(plan: &ExamPlan) {
    use_effect_with(plan.values(), |values| {
        for (name, value) in ExamPlan::PARAMETERS.iter().zip(values) {
            browser::set_query_param(name, Some(value.clone()));
        }
        || ExamPlan::PARAMETERS.iter().for_each(|name| browser::set_query_param(name, None))
    });
}
