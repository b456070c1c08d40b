//! The introductory story, a short lesson that plays automatically. This module offers the story to
//! the user and advances it on a timer.
//!
//! The story starts only when the user accepts the offer, so that a newly loaded page is usable
//! right away. This matters to returning users and to scripts that automate the browser. The offer
//! takes the place of a lesson until it is answered.

use app_state::LessonAction;
use gloo_timers::callback::Timeout;
use lesson::Track;
use text::key;
use yew::prelude::*;

use super::Library;
use super::planning::Planning;
use crate::ui::browser::{is_embedded, query};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;
use crate::ui::storage::Preference;

/// The lesson ID of the story.
pub(crate) const STORY: &str = "first-minute";

/// A flag that is set once the user has answered the offer.
const ANSWERED: Preference = Preference("raft-workshop-story-offered");

/// The URL parameters that ask for something in particular, in which case the story is not offered.
const DESTINATIONS: [&str; 15] = [
    "seed",
    "servers",
    "speed",
    "lesson",
    "plan",
    "track",
    "handout",
    "room",
    "exam",
    "experiment",
    "print",
    "props",
    "trace",
    "embed",
    "play",
];

/// Properties of [`StoryOffer`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct StoryOfferProps {
    /// Whether the user has opened the story or another lesson, which answers the offer.
    pub(super) has_opened_lesson: bool,
    /// Whether the user is giving commands or following a walkthrough, and should not be distracted.
    pub(super) is_busy: bool,
}

/// Renders the offer to play the story, on every visit until the user answers it.
#[component]
pub(super) fn StoryOffer(props: &StoryOfferProps) -> Html {
    let shared = use_shared();
    let library = use_context::<Library>().unwrap_or_default();
    let (is_due, is_declined) = (use_state_eq(|| false), use_state_eq(|| false));
    let is_answered = props.has_opened_lesson || *is_declined;
    let set_due = is_due.setter();
    use_effect_with(is_answered, move |&is_answered| {
        if is_answered && !is_embedded() {
            ANSWERED.set("1");
        }
        // Without storage, the offer could never be answered for good, so it is not made.
        set_due.set(Preference::is_available() && ANSWERED.get().is_none() && !has_destination());
    });
    if is_answered || props.is_busy || !*is_due {
        return html! {};
    }
    let show = library.open.reform(|_: MouseEvent| (STORY.to_owned(), 0));
    html! {
        <section class="story-offer" aria-labelledby="story-offer">
            <h2 id="story-offer">{ shared.text(key!("story-offer")) }</h2>
            <p>{ shared.text(key!("story-purpose")) }</p>
            <Button class="main" name={shared.text(key!("story-show"))} icon={Icon::Play} onclick={show} />
            <Button name={shared.text(key!("story-reject"))} onclick={move |_| is_declined.set(true)} />
        </section>
    }
}

/// Returns whether the URL contains a run or has one of the [`DESTINATIONS`].
fn has_destination() -> bool {
    let fragment = web_sys::window().and_then(|window| window.location().hash().ok());
    fragment.is_some_and(|fragment| !fragment.is_empty())
        || query().is_some_and(|query| DESTINATIONS.iter().any(|name| query.has(name)))
}

/// Properties of [`StoryTimer`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct StoryTimerProps {
    /// The delay before the story advances, in milliseconds.
    pub(super) delay_ms: Option<u32>,
    /// An identifier for the current step. The timer restarts whenever it changes.
    pub(super) step: String,
}

/// Advances the story on a timer. In the projector view, the timer is off and the presenter
/// advances the story by hand, like any other lesson.
#[component]
pub(super) fn StoryTimer(props: &StoryTimerProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten();
    let is_presented = presenter.is_some_and(|presenter| presenter.is_projected);
    {
        let shared = shared.clone();
        let delay = props.delay_ms.filter(|_| !is_presented);
        use_effect_with((delay, props.step.clone()), move |&(delay, _)| {
            let advance = move || shared.dispatch(LessonAction::AdvanceStory);
            let timer = delay.map(|delay| Timeout::new(delay, advance));
            move || drop(timer)
        });
    }
    html! {}
}

/// Renders the button at the end of the tour that continues with the rest of the shortest track.
#[component]
pub(super) fn TrackOffer() -> Html {
    let shared = use_shared();
    let follow = use_context::<Planning>().unwrap_or_default().follow_track;
    let open = use_context::<Library>().unwrap_or_default().open;
    let onclick = move |_| {
        follow.emit(Track::Overview);
        open.emit((Track::Overview.slugs()[1].to_owned(), 0));
    };
    html! { <Button class="main" name={shared.text(key!("story-track"))} {onclick} /> }
}
