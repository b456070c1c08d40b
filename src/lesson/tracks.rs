//! The cards at the top of the lesson list, one for each track (built-in lesson plan).

use std::rc::Rc;

use app_state::{LessonAction, Reading, Records, UiAction};
use lesson::{Catalog, Lesson, Track};
use text::key;
use yew::prelude::*;

use super::Library;
use super::duration::duration_summary;
use super::handout::HandoutButton;
use super::planning::Planning;
use super::records::is_done;
use super::track_text::{objectives, track_name, track_topic};
use crate::ui::shared::use_shared;

/// Properties of [`TrackCard`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct TrackCardProps {
    /// The track.
    pub(super) track: Track,
    /// The lessons.
    pub(super) catalog: Rc<Catalog>,
    /// The current lesson, even if it is closed.
    pub(super) reading: Option<Rc<Reading>>,
}

/// Renders a track's name, duration and objectives, with one button that starts the track and one
/// that opens its handout.
#[component]
pub(super) fn TrackCard(props: &TrackCardProps) -> Html {
    let shared = use_shared();
    let planning = use_context::<Planning>().unwrap_or_default();
    let done = use_context::<Library>().unwrap_or_default().done;
    let track = props.track;
    let lessons = track.plan(&props.catalog).lessons(&props.catalog);
    let reading = props.reading.as_deref().filter(|_| planning.track == Some(track));
    let Some((action, has_begun)) = next_step(&lessons, &planning.records, reading) else {
        return html! {};
    };
    let name = shared.text(track_name(track));
    let verb = shared.text(if has_begun { key!("track-continue") } else { key!("track-start") });
    let label = [("action", verb.to_string().into()), ("track", name.to_string().into())];
    let onclick = {
        let (shared, follow) = (shared.clone(), planning.follow_track.clone());
        move |_: MouseEvent| {
            follow.emit(track);
            shared.dispatch(action.clone());
            shared.dispatch(UiAction::Close);
        }
    };
    let completed = lessons.iter().filter(|lesson| done.contains(&lesson.slug)).count();
    html! {
        <li class="track" aria-current={(planning.track == Some(track)).then_some("true")}>
            <h3>{ name }</h3>
            <p class="track-topic">{ shared.text(track_topic(track)) }</p>
            { objectives(&shared.texts, track) }
            <p class="lessons-sum">
                { duration_summary(&shared.texts, &lessons) }
                if completed > 0 {
                    { " · " }
                    <span class="lesson-done">
                        { shared.texts.with(key!("track-completed"), &[("count", completed.into())]) }
                    </span>
                }
            </p>
            <div class="track-actions">
                <button type="button" class="button main" {onclick}
                    aria-label={shared.texts.with(key!("track-action"), &label)}>{ verb }</button>
                <HandoutButton track={Some(track)} {lessons} />
            </div>
        </li>
    }
}

/// Returns the action that continues a track, and whether the user has already begun the track. The
/// action resumes the lesson in progress, if there is one. Otherwise it opens the page where
/// the user stopped, or starts over if all lessons are finished.
fn next_step(
    lessons: &[Rc<Lesson>],
    records: &Records,
    reading: Option<&Reading>,
) -> Option<(LessonAction, bool)> {
    let is_on_track = |it: &Reading| lessons.iter().any(|lesson| lesson.slug == it.lesson().slug);
    if reading.is_some_and(|it| is_on_track(it) && !is_done(it)) {
        return Some((LessonAction::Return, true));
    }
    let first = lessons.first()?;
    let (lesson, page) = records.next_in(lessons).unwrap_or_else(|| (first.clone(), 0));
    let has_begun = page > 0 || lesson != *first;
    Some((LessonAction::Open(lesson, page), has_begun))
}
