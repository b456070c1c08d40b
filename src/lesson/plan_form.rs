//! The editor for a teacher's own lesson plan, which is an ordered list of lessons.

use std::rc::Rc;

use app_state::LessonAction;
use lesson::{DroppedSlugs, Lesson, MAX_PLAN, Plan};
use text::{Key, Texts, key, truncate};
use yew::prelude::*;

use super::duration::duration_summary;
use super::handout::HandoutButton;
use super::planning::Planning;
use crate::ui::button::Button;
use crate::ui::clipboard::{copy, use_copy_status};
use crate::ui::icon::Icon;
use crate::ui::link_address::{self, use_link_address};
use crate::ui::shared::use_shared;

/// The maximum number of characters of an unknown lesson ID to show in an error message.
const MAX_NAME_CHARS: usize = 40;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PlanFormProps {
    pub(super) lessons: Vec<Rc<Lesson>>,
    pub(super) planning: Planning,
}

/// Renders the plan editor: the lessons in order, their total duration and a button that copies a
/// link to the plan.
#[component]
pub(super) fn PlanForm(props: &PlanFormProps) -> Html {
    let shared = use_shared();
    let status = use_copy_status(props.planning.plan.clone());
    let address = use_link_address();
    let Planning { plan, omitted, change, follow, .. } = &props.planning;
    let open_lesson = |lesson: &Rc<Lesson>| {
        let (shared, follow, lesson) = (shared.clone(), follow.clone(), lesson.clone());
        Callback::from(move |_: MouseEvent| {
            follow.emit(true);
            shared.dispatch(LessonAction::Open(lesson.clone(), 0));
        })
    };
    let last = props.lessons.len().saturating_sub(1);
    let entry = |(nth, lesson): (usize, &Rc<Lesson>)| {
        let title = [("title", lesson.title.clone().into())];
        let name = |key: Key| AttrValue::from(shared.texts.with(key, &title));
        let change_to = |plan: Plan| change.reform(move |_: MouseEvent| plan.clone());
        let moved = |earlier| change_to(Plan::clone(plan).moved(&lesson.slug, earlier));
        let end_reason = |is_end: bool| is_end.then(|| shared.text(key!("plan-end")));
        let minutes = [("minutes", u64::from(lesson.minutes).into())];
        html! {
            <li key={lesson.slug.clone()}>
                <button type="button" class="lesson-link" onclick={open_lesson(lesson)}>
                    { &lesson.title }
                </button>
                <small>{ shared.texts.with(key!("lessons-minutes"), &minutes) }</small>
                <Button name={name(key!("plan-earlier"))} icon={Icon::Up} compact=true
                    reason={end_reason(nth == 0)} onclick={moved(true)} />
                <Button name={name(key!("plan-later"))} icon={Icon::Down} compact=true
                    reason={end_reason(nth == last)} onclick={moved(false)} />
                <Button name={name(key!("plan-remove"))} icon={Icon::Cross} compact=true
                    onclick={change_to(Plan::clone(plan).toggled(&lesson.slug))} />
            </li>
        }
    };
    html! {
        <section class="plan" aria-labelledby="plan-title">
            <div class="panel-top">
                <h3 id="plan-title">{ shared.text(key!("plan-title")) }</h3>
                if !plan.is_empty() {
                    <span class="lessons-sum">
                        { duration_summary(&shared.texts, &props.lessons) }
                    </span>
                    if let Some(first) = props.lessons.first() {
                        <Button class="main" name={shared.text(key!("plan-start"))}
                            onclick={open_lesson(first)} />
                    }
                    <Button name={shared.text(key!("plan-copy"))} onclick={copy_link(&status, &address, plan)} />
                    <HandoutButton track={None} lessons={props.lessons.clone()} />
                    <Button name={shared.text(key!("plan-clear"))}
                        onclick={change.reform(|_: MouseEvent| Plan::default())} />
                }
            </div>
            if plan.is_empty() {
                <p>{ shared.text(key!("plan-help")) }</p>
            }
            if status.is_some() { { link_address::warning(&shared, &address) } }
            <p role="status">
                { omitted_text(&shared.texts, omitted) }{ status.map(|key| shared.text(key)) }
            </p>
            <ol>{ for props.lessons.iter().enumerate().map(entry) }</ol>
        </section>
    }
}

/// Explains why some of the lessons listed in a shared link were left out of the plan. Either their
/// IDs are unknown, or the link lists more lessons than a plan can hold.
pub(super) fn omitted_text(texts: &Texts, omitted: &DroppedSlugs) -> String {
    let mut sentences = Vec::new();
    if !omitted.unknown.is_empty() {
        let names = omitted.unknown.iter().map(|name| truncate(name, MAX_NAME_CHARS));
        let names = names.collect::<Vec<_>>().join(", ");
        sentences.push(texts.with(key!("plan-unknown"), &[("names", names.into())]));
    }
    if omitted.too_many > 0 {
        let args = [("most", MAX_PLAN.into()), ("count", omitted.too_many.into())];
        sentences.push(texts.with(key!("plan-too-many"), &args));
    }
    sentences.join(" ")
}

/// Returns a callback that copies a link to the plan and sets `status` to say whether that worked.
fn copy_link(
    status: &UseStateHandle<Option<Key>>,
    address: &str,
    plan: &Plan,
) -> Callback<MouseEvent> {
    let (status, link) = (status.setter(), format!("{address}?plan={}", plan.to_text()));
    Callback::from(move |_| copy(status.clone(), link.clone(), key!("plan-not-copied")))
}
