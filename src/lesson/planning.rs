//! The lesson plan, which comes from the URL or from browser storage. A plan in the URL is active
//! and determines the order of the lessons.

use std::rc::Rc;

use app_state::{ACT_READER, AppState, LessonAction, Panel, UiAction};
use lesson::{Curriculum, LeftOut, Lesson, MAX_PLAN, Plan};
use text::{Key, Texts, key, shortened};
use yew::prelude::*;

use super::Library;
use super::minutes::sum;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::copying::copy;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// The query parameter that holds the plan.
const PARAM: &str = "plan";

/// The storage key of the plan.
const STORAGE_KEY: &str = "raft-workshop-plan";

/// The maximum number of characters of an unknown lesson id that a message quotes.
const MAX_NAME_LETTERS: usize = 40;

/// The context that gives access to the plan.
#[derive(Clone, PartialEq, Default)]
pub struct Planning {
    /// The plan, which is empty until the lessons have loaded.
    pub plan: Rc<Plan>,
    /// The requested lessons that were left out of the plan.
    pub left_out: Rc<LeftOut>,
    /// Whether the plan is active.
    pub is_followed: bool,
    /// The callback that replaces the plan.
    pub change: Callback<Plan>,
    /// The callback that activates or deactivates the plan.
    pub follow: Callback<bool>,
}

/// Returns the plan. If the URL has one and no lesson is in progress, opens its overview.
#[hook]
pub fn use_plan(shared: &Shared, state: &AppState, library: &Library, embedded: bool) -> Planning {
    let text = use_state_eq(|| Rc::<str>::from(""));
    let is_followed = use_state_eq(|| false);
    {
        let (text, is_followed, shared) = (text.setter(), is_followed.setter(), shared.clone());
        let is_reading =
            state.lessons().reading().is_some() || state.lessons().lesson_to_resume().is_some();
        use_effect_with((), move |()| {
            let linked = browser::query_param(PARAM).filter(|_| !embedded);
            if linked.is_some() && !is_reading && browser::query_param("lesson").is_none() {
                shared.act(UiAction::TogglePanel(Panel::Plan));
            }
            is_followed.set(linked.is_some());
            text.set(linked.or_else(saved_plan).unwrap_or_default().into());
        });
    }
    let change = {
        let (text, followed) = (text.setter(), is_followed.setter());
        use_callback(*is_followed, move |plan: Plan, is_followed| {
            let is_followed = *is_followed && !plan.is_empty();
            save_plan(&plan.to_text());
            browser::set_query_param(PARAM, is_followed.then(|| plan.to_text()));
            text.set(plan.to_text().into());
            followed.set(is_followed);
        })
    };
    let follow = {
        let followed = is_followed.setter();
        use_callback((*text).clone(), move |is_followed: bool, text| {
            browser::set_query_param(PARAM, is_followed.then(|| text.to_string()));
            followed.set(is_followed);
        })
    };
    let read = use_memo(((*text).clone(), library.catalog.clone()), |(text, catalog)| {
        let read = catalog.as_ref().map(|catalog| Plan::read(text, catalog));
        let (plan, left_out) = read.unwrap_or_default();
        (Rc::new(plan), Rc::new(left_out))
    });
    let (plan, left_out) = (*read).clone();
    {
        let shared = shared.clone();
        let plan = if *is_followed { Plan::clone(&plan) } else { Plan::default() };
        use_effect_with((library.catalog.clone(), plan), move |(catalog, plan)| {
            if let Some(catalog) = catalog.clone() {
                let curriculum = Curriculum { catalog, plan: plan.clone() };
                shared.act(LessonAction::Follow(curriculum.into(), &ACT_READER));
            }
        });
    }
    Planning { plan, left_out, is_followed: *is_followed, change, follow }
}

fn saved_plan() -> Option<String> {
    browser::local_storage()?.get_item(STORAGE_KEY).ok()?
}

/// Saves the plan for the next visit.
fn save_plan(text: &str) {
    if let Some(storage) = browser::local_storage() {
        // If storage is full, the plan lasts for this visit only.
        let _ = storage.set_item(STORAGE_KEY, text);
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PlanFormProps {
    pub(super) lessons: Vec<Rc<Lesson>>,
    pub(super) planning: Planning,
}

/// Renders the plan editor: the lessons in order, their duration and the link.
#[component]
pub(super) fn PlanForm(props: &PlanFormProps) -> Html {
    let shared = use_shared();
    let status = use_state_eq(|| None::<Key>);
    let Planning { plan, left_out, change, follow, .. } = &props.planning;
    let reading = |lesson: &Rc<Lesson>| {
        let (shared, follow, lesson) = (shared.clone(), follow.clone(), lesson.clone());
        Callback::from(move |_: MouseEvent| {
            follow.emit(true);
            shared.act(LessonAction::Open(lesson.clone(), 0));
        })
    };
    let last = props.lessons.len().saturating_sub(1);
    let entry = |(nth, lesson): (usize, &Rc<Lesson>)| {
        let title = [("title", lesson.title.clone().into())];
        let name = |key: Key| AttrValue::from(shared.texts.with(key, &title));
        let changing = |plan: Plan| change.reform(move |_: MouseEvent| plan.clone());
        let moved = |earlier| changing(Plan::clone(plan).moved(&lesson.slug, earlier));
        let end = |is_end: bool| is_end.then(|| shared.text(key!("plan-end")));
        let minutes = [("minutes", u64::from(lesson.minutes).into())];
        html! {
            <li key={lesson.slug.clone()}>
                <button type="button" class="lesson-link" onclick={reading(lesson)}>
                    { &lesson.title }
                </button>
                <small>{ shared.texts.with(key!("lessons-minutes"), &minutes) }</small>
                <Button name={name(key!("plan-earlier"))} sign={Icon::Up} compact=true
                    reason={end(nth == 0)} onclick={moved(true)} />
                <Button name={name(key!("plan-later"))} sign={Icon::Down} compact=true
                    reason={end(nth == last)} onclick={moved(false)} />
                <Button name={name(key!("plan-remove"))} sign={Icon::Cross} compact=true
                    onclick={changing(Plan::clone(plan).toggled(&lesson.slug))} />
            </li>
        }
    };
    html! {
        <section class="plan" aria-labelledby="plan-title">
            <div class="panel-top">
                <h3 id="plan-title">{ shared.text(key!("plan-title")) }</h3>
                if !plan.is_empty() {
                    <span class="lessons-sum">{ sum(&shared.texts, &props.lessons) }</span>
                    if let Some(first) = props.lessons.first() {
                        <Button class="main" name={shared.text(key!("plan-start"))}
                            onclick={reading(first)} />
                    }
                    <Button name={shared.text(key!("plan-copy"))} onclick={copy_link(&status, plan)} />
                    <Button name={shared.text(key!("plan-clear"))}
                        onclick={change.reform(|_: MouseEvent| Plan::default())} />
                }
            </div>
            if plan.is_empty() {
                <p>{ shared.text(key!("plan-help")) }</p>
            }
            <p role="status">
                { left_out_text(&shared.texts, left_out) }{ status.map(|key| shared.text(key)) }
            </p>
            <ol>{ for props.lessons.iter().enumerate().map(entry) }</ol>
        </section>
    }
}

/// Explains why lessons in a link were left out of the plan: they are unknown, or there are too
/// many.
pub(super) fn left_out_text(texts: &Texts, left_out: &LeftOut) -> String {
    let mut sentences = Vec::new();
    if !left_out.unknown.is_empty() {
        let names = left_out.unknown.iter().map(|name| shortened(name, MAX_NAME_LETTERS));
        let names = names.collect::<Vec<_>>().join(", ");
        sentences.push(texts.with(key!("plan-unknown"), &[("names", names.into())]));
    }
    if left_out.too_many > 0 {
        let args = [("most", MAX_PLAN.into()), ("count", left_out.too_many.into())];
        sentences.push(texts.with(key!("plan-too-many"), &args));
    }
    sentences.join(" ")
}

/// Returns a callback that copies the plan's link and reports the result.
fn copy_link(status: &UseStateHandle<Option<Key>>, plan: &Plan) -> Callback<MouseEvent> {
    let (status, plan) = (status.setter(), plan.to_text());
    Callback::from(move |_| {
        let link = format!("{}?plan={plan}", browser::address());
        copy(status.clone(), link, key!("plan-not-copied"));
    })
}
