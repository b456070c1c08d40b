//! The screens for taking a fixed-length exam. The learner can change their answers until they
//! finish the exam, and only then are the answers graded.

use std::rc::Rc;

use exam::{Attempt, ExamPlan, Task};
use text::key;
use yew::prelude::*;

use super::answers::Answers;
use super::question::ExamPage;
use super::review::Review;
use super::storage::{load_attempt, save_attempt};
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FixedExamProps {
    /// The exam's topics, length and seed. These must not change while the component is mounted.
    pub(super) plan: ExamPlan,
    /// The buttons next to the title.
    pub(super) buttons: Html,
}

/// Renders the current question, the confirmation page, or the review.
#[component]
pub(super) fn FixedExam(props: &FixedExamProps) -> Html {
    let shared = use_shared();
    let FixedExamProps { plan, buttons } = props.clone();
    let tasks = use_memo((), |()| -> Vec<Rc<Task>> {
        plan.questions().into_iter().map(|(_, task)| Rc::new(task)).collect()
    });
    let total = tasks.len();
    // When the position is one past the last question, we ask the learner to confirm that they want
    // to finish the exam.
    let state = use_state_eq(|| {
        let attempt = load_attempt(&plan, total);
        let position = (0..total).find(|it| attempt.answer(*it).is_none()).unwrap_or(total);
        (attempt, position)
    });
    use_plan_in_url(&plan);
    let (attempt, position) = (*state).clone();
    let update = {
        let plan = plan.clone();
        Callback::from(move |(attempt, position): (Attempt, usize)| {
            save_attempt(&plan, &attempt);
            state.set((attempt, position));
        })
    };
    let go_to =
        |attempt: Attempt, to: usize| update.reform(move |_: MouseEvent| (attempt.clone(), to));
    if attempt.is_finished() {
        return html! { <Review {plan} {tasks} {attempt} {buttons} onretake={go_to(Attempt::new(total), 0)} /> };
    }
    let previous = position.checked_sub(1).map(|to| {
        html! { <Button name={shared.text(key!("exam-previous"))} onclick={go_to(attempt.clone(), to)} /> }
    });
    let Some(task) = tasks.get(position).cloned() else {
        let args = [("answered", attempt.answered().into()), ("total", total.into())];
        return html! {
            <ExamPage progress="" task={None::<Rc<Task>>} {buttons}>
                <div class="exam-form">
                    <p>{ shared.texts.with(key!("exam-answered"), &args) }</p>
                    <div class="exam-answers">
                        { previous }
                        <Button class="main" name={shared.text(key!("exam-finish"))} onclick={go_to(attempt.finish(), total)} />
                    </div>
                </div>
            </ExamPage>
        };
    };
    let chosen = attempt.answer(position).cloned();
    let forward = if chosen.is_some() { key!("exam-forward") } else { key!("exam-skip") };
    let onforward = go_to(attempt.clone(), position + 1);
    let onanswer =
        update.reform(move |it| (attempt.clone().with_answer(position, it), position + 1));
    let args = [("number", (position + 1).into()), ("total", total.into())];
    html! {
        <ExamPage progress={shared.texts.with(key!("exam-position"), &args)} task={task.clone()} {buttons}>
            <Answers key={position} {task} {chosen} {onanswer} />
            <div class="exam-answers exam-paging">
                { previous }
                <Button name={shared.text(forward)} onclick={onforward} />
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
