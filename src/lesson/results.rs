//! The end of a track: the learner's score, the missed questions and what to do next.

use std::rc::Rc;

use app_state::{LessonAction, Panel, UiAction};
use lesson::{Catalog, Lesson, Track};
use text::key;
use yew::prelude::*;

use super::planning::Planning;
use super::track_text::track_topic;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`Results`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ResultsProps {
    pub(super) track: Track,
    pub(super) catalog: Rc<Catalog>,
}

/// Renders a track's score, a button for each lesson with missed questions, and the next step.
#[component]
pub(super) fn Results(props: &ResultsProps) -> Html {
    let shared = use_shared();
    let records = use_context::<Planning>().unwrap_or_default().records;
    let scores =
        use_memo((props.clone(), records), |(ResultsProps { track, catalog }, records)| {
            let lessons = track.plan(catalog).lessons(catalog).into_iter();
            lessons.filter_map(|it| Some((records.first_tries(&it)?, it))).collect::<Vec<_>>()
        });
    let (correct, count) = scores.iter().fold((0, 0), |sum, (it, _)| (sum.0 + it.0, sum.1 + it.1));
    let total = [("right", correct.into()), ("count", count.into())];
    let retry = |((correct, count), lesson): &((usize, usize), Rc<Lesson>)| {
        let args = [("title", lesson.title.clone().into()), ("count", (count - correct).into())];
        html! {
            if correct < count {
                <Button name={shared.texts.with(key!("track-missed"), &args)}
                    onclick={shared.callback(LessonAction::Review(lesson.clone()))} />
            }
        }
    };
    html! {
        <div class="track-results">
            if count > 0 { <p role="status">{ shared.texts.with(key!("lesson-first-tries"), &total) }</p> }
            if correct < count {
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
    let Planning { records, follow_track, .. } = use_context().unwrap_or_default();
    let ResultsProps { track, catalog } = props;
    let offer = |next: Track| {
        let lessons = next.plan(catalog).lessons(catalog);
        let is_new = |it: &Rc<Lesson>| !track.slugs().contains(&it.slug.as_str()) && !it.is_story;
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
    let next = [Track::Core, Track::Lecture].into_iter().find_map(offer);
    html! {
        <div>
            { next.clone() }
            <Button class={classes!(next.is_none().then_some("main"))} name={shared.text(key!("track-exam"))}
                onclick={shared.callback(UiAction::Open(Panel::Exam))} />
        </div>
    }
}
