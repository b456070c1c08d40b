//! The overview of the active lesson plan, which is either a built-in track or a teacher's own
//! plan. It is shown at the start and at the end of a workshop.

use std::rc::Rc;

use app_state::sync::duration::minutes;
use app_state::{AppState, Forward, LessonAction, Panel, UiAction};
use lesson::{Curriculum, Lesson, PlanProgress};
use text::key;
use yew::prelude::*;

use super::duration::{plan_summary, progress_text};
use super::handout::HandoutButton;
use super::library::Library;
use super::navigation::ForwardButton;
use super::plan_form::omitted_text;
use super::planning::Planning;
use super::progress_file::ProgressFile;
use super::results::Results;
use super::track_text::{objectives, track_name};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`PlanOverview`].
#[derive(Clone, PartialEq, Properties)]
pub struct PlanOverviewProps {
    /// The lessons and their order.
    pub curriculum: Rc<Curriculum>,
    /// The progress through the plan.
    pub progress: Option<PlanProgress>,
    /// The action that the forward button performs.
    pub forward: Option<Forward>,
    /// The offer to open a room.
    pub room_offer: Html,
    /// Whether the durations include the games on the phones.
    pub plays_games: bool,
    /// Whether a learner follows the track or plan without a presenter.
    pub is_homework: bool,
}

/// Renders [`PlanOverview`] with properties taken from the app state.
pub fn plan_overview(state: &AppState, room_offer: Html) -> Html {
    html! {
        <PlanOverview curriculum={state.lessons().curriculum().clone()} progress={state.plan_progress()}
            forward={state.forward()} {room_offer} plays_games={state.plays_games()}
            is_homework={state.lessons().is_homework()} />
    }
}

/// Renders the plan's lessons as links, along with the user's progress and the forward button.
#[component]
pub fn PlanOverview(props: &PlanOverviewProps) -> Html {
    let shared = use_shared();
    let PlanOverviewProps { curriculum, progress, forward, room_offer, plays_games, .. } = props;
    let planning = use_context::<Planning>().unwrap_or_default();
    let track = planning.track;
    let lessons = curriculum.plan.lessons(&curriculum.catalog);
    let is_over = *forward == Some(Forward::End) && !lessons.is_empty();
    let has_finished = !lessons.is_empty() && planning.records.has_finished(&lessons);
    let has_results = props.is_homework && (is_over || has_finished);
    let current = progress.filter(|_| !is_over).map_or(0, |progress| progress.lesson);
    let done = use_context::<Library>().unwrap_or_default().done;
    let entry = |(nth, lesson): (usize, &Rc<Lesson>)| {
        let minutes = [("minutes", minutes(std::slice::from_ref(lesson), *plays_games).into())];
        let page = if props.is_homework { planning.records.page_in(lesson) } else { 0 };
        let resumes = matches!(forward, Some(Forward::ResumePlan(next, _)) if next == lesson);
        let is_done = done.contains(&lesson.slug);
        html! {
            <li key={lesson.slug.clone()} class={classes!(is_done.then_some("done"))}>
                <button type="button" class="lesson-entry"
                    aria-current={(nth + 1 == current || resumes).then_some("step")}
                    onclick={shared.callback(LessonAction::Open(lesson.clone(), page))}>
                    <b>{ &lesson.title }</b>
                    <small>
                        if page > 0 { { shared.texts.with(key!("lessons-page"), &[("page", (page + 1).into())]) }{ " · " } }
                        { shared.texts.with(key!("lessons-minutes"), &minutes) }
                    </small>
                    if is_done { <span class="visually-hidden">{ shared.text(key!("plan-done")) }</span> }
                </button>
            </li>
        }
    };
    html! {
        <section class="lessons plan-sheet" aria-labelledby="plan-sheet-title">
            <div class="panel-top">
                <h2 id="plan-sheet-title">{ shared.text(track.map_or(key!("plan-title"), track_name)) }</h2>
                if curriculum.catalog.lessons().is_empty() {
                    <p role="status">{ shared.text(key!("lessons-loading")) }</p>
                } else {
                    <span class="lessons-sum">{ plan_summary(&shared.texts, &lessons, *plays_games) }</span>
                }
                <Button name={shared.text(key!("button-close"))} icon={Icon::Cross} compact=true
                    onclick={shared.callback(UiAction::Close)} />
            </div>
            if has_results {
                <Results curriculum={curriculum.clone()} />
            } else if let Some(track) = track {
                { objectives(&shared.texts, track) }
            } else {
                <p role="status">{ omitted_text(&shared.texts, &planning.omitted) }</p>
            }
            <div class="plan-way">
                if !lessons.is_empty() {
                    <ForwardButton forward={forward.clone()} />
                }
                { room_offer.clone() }
                if let Some(progress) = progress.filter(|_| !is_over) {
                    <span>{ progress_text(&shared.texts, progress) }</span>
                }
                <HandoutButton {track} lessons={lessons.clone()} />
                { exit_buttons(&shared, &planning) }
            </div>
            <ol>{ for lessons.iter().enumerate().map(entry) }</ol>
            if props.is_homework { <ProgressFile /> }
        </section>
    }
}

/// Renders two buttons: one opens the lesson list, and the other leaves the track or plan.
fn exit_buttons(shared: &Shared, planning: &Planning) -> Html {
    let (list_name, leave_name) = match planning.track {
        Some(_) => (key!("track-all-lessons"), key!("track-leave")),
        None => (key!("plan-change"), key!("plan-leave")),
    };
    let leave = {
        let (shared, follow) = (shared.clone(), planning.follow.clone());
        Callback::from(move |_| {
            follow.emit(false);
            shared.dispatch(UiAction::Close);
        })
    };
    html! {
        <>
            <Button name={shared.text(list_name)} onclick={shared.callback(UiAction::TogglePanel(Panel::Lessons))} />
            <Button name={shared.text(leave_name)} onclick={leave} />
        </>
    }
}
