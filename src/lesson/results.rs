//! The end of a track or a plan: the learner's score, the missed questions and what to do next.

use std::rc::Rc;

use app_state::{LessonAction, LessonResult, Panel, ProgressAction, UiAction};
use lesson::{Curriculum, Lesson, Track};
use text::{Texts, key};
use yew::prelude::*;

use super::planning::Planning;
use super::track_text::track_topic;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`Results`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ResultsProps {
    pub(super) curriculum: Rc<Curriculum>,
}

/// Renders the score, a button for each lesson with missed questions, and the next step.
#[component]
pub(super) fn Results(props: &ResultsProps) -> Html {
    let shared = use_shared();
    let records = use_context::<Planning>().unwrap_or_default().records;
    let scores = use_memo((props.curriculum.clone(), records), |(curriculum, records)| {
        let lessons = curriculum.plan.lessons(&curriculum.catalog).into_iter();
        lessons
            .filter_map(|lesson| Some((*records.results(&lesson).first()?, lesson)))
            .collect::<Vec<_>>()
    });
    let sum = |part: fn(&LessonResult) -> usize| {
        scores.iter().map(|(result, _)| part(result)).sum::<usize>()
    };
    let (count, to_retry) = (sum(|result| result.count), sum(|result| result.to_retry));
    let total = [("right", sum(|result| result.correct).into()), ("count", count.into())];
    let retry = |(result, lesson): &(LessonResult, Rc<Lesson>)| {
        let args = [("title", lesson.title.clone().into()), ("count", result.to_retry.into())];
        html! {
            if result.to_retry > 0 {
                <Button name={shared.texts.with(key!("track-missed"), &args)}
                    onclick={shared.callback(ProgressAction::Review(lesson.clone()))} />
            }
        }
    };
    html! {
        <div class="track-results">
            if count > 0 { <p role="status">{ shared.texts.with(key!("lesson-first-tries"), &total) }</p> }
            if to_retry > 0 {
                <h3>{ shared.text(key!("lesson-repeat")) }</h3>
                <div>{ for scores.iter().map(retry) }</div>
            }
            <h3>{ shared.text(key!("track-next")) }</h3>
            <NextSteps ..props.clone() />
        </div>
    }
}

/// Renders the offers of the next longer track that has lessons left, and of the exam.
#[component]
fn NextSteps(props: &ResultsProps) -> Html {
    let shared = use_shared();
    let Planning { records, follow_track, track, .. } = use_context().unwrap_or_default();
    let Curriculum { catalog, plan } = &*props.curriculum;
    let offer = |next: Track| {
        let lessons = next.plan(catalog).lessons(catalog);
        let is_new = |it: &Rc<Lesson>| !plan.contains(&it.slug) && !it.is_story;
        let (lesson, page) =
            records.next_in(&lessons.into_iter().filter(is_new).collect::<Vec<_>>())?;
        let title = [("title", shared.texts.get(track_topic(next)).into())];
        let name = shared.texts.with(key!("lessons-go-on"), &title);
        let (shared, follow) = (shared.clone(), follow_track.clone());
        let onclick = move |_| {
            follow.emit(next);
            shared.dispatch(LessonAction::Open(lesson.clone(), page));
        };
        Some(html! { <Button class="main" {name} {onclick} /> })
    };
    let next =
        [Track::Core, Track::Lecture].into_iter().find_map(offer).filter(|_| track.is_some());
    html! {
        <div>
            { next.clone() }
            <Button class={classes!(next.is_none().then_some("main"))} name={shared.text(key!("track-exam"))}
                onclick={shared.callback(UiAction::Open(Panel::Exam))} />
        </div>
    }
}

/// Returns the sentence that lists the results of other attempts at a lesson, if there are any.
pub(super) fn other_attempts(texts: &Texts, results: &[LessonResult]) -> Option<String> {
    let result = |result: &LessonResult| {
        let key =
            if result.is_finished { key!("attempt-finished") } else { key!("attempt-unfinished") };
        texts.with(key, &[("right", result.correct.into()), ("count", result.count.into())])
    };
    let list = results.iter().map(result).collect::<Vec<_>>().join(" · ");
    (!results.is_empty()).then(|| texts.with(key!("attempt-others"), &[("results", list.into())]))
}
