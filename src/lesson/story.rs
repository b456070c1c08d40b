//! The story for newcomers: how it is offered, how it goes on by itself, and what it has not spoken of yet.
//!
//! It does not begin by itself: the page that somebody opens is a cluster to be played with at once, also
//! for those who come with a habit or a program. The offer lies where the text of lessons lies, and goes
//! with the first act.

use app_state::{LessonAction, UiAction};
use gloo_timers::callback::Timeout;
use lesson::Target;
use text::key;
use yew::prelude::*;

use super::Library;
use super::points::selector;
use crate::presenter::PresenterState;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// The lesson that is offered.
const STORY: &str = "first-minute";

/// Offers the story.
#[component]
pub fn StoryOffer() -> Html {
    let shared = use_shared();
    let library = use_context::<Library>().unwrap_or_default();
    let show = library.open.reform(|_: MouseEvent| (STORY.to_owned(), 0));
    html! {
        <section class="story-offer" aria-labelledby="story-offer">
            <h2 id="story-offer">{ shared.text(key!("story-offer")) }</h2>
            <Button class="main" name={shared.text(key!("story-show"))} sign={Icon::Play} onclick={show} />
            <Button name={shared.text(key!("story-refuse"))} onclick={shared.acting(UiAction::Close)} />
        </section>
    }
}

/// How far a story has come.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct TellingProps {
    /// In how many milliseconds it goes on by itself.
    pub(super) goes_on_in: Option<u32>,
    /// Another one at each step.
    pub(super) step: String,
    /// All that it has spoken of.
    pub(super) spoken_of: Vec<Target>,
}

/// Lets the story go on, and shows the controls that it has spoken of. Under a presenter it is a lesson
/// like others.
#[component]
pub(super) fn Telling(props: &TellingProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten();
    let is_led = presenter.is_some_and(|presenter| presenter.is_bare);
    {
        let shared = shared.clone();
        let pause = props.goes_on_in.filter(|_| !is_led);
        use_effect_with((pause, props.step.clone()), move |&(pause, _)| {
            let tell_on = move || shared.act(LessonAction::TellOn);
            let timer = pause.map(|pause| Timeout::new(pause, tell_on));
            move || drop(timer)
        });
    }
    // What lies on the table is always seen.
    let is_control =
        |it: &&Target| matches!(it, Target::Button(_) | Target::Place(_) | Target::Lamp(_));
    let shown = props.spoken_of.iter().filter(is_control);
    let shown: Vec<_> = shown.map(|target| selector(&shared.texts, target)).collect();
    let (shown, rule) =
        (shown.join(", "), "visibility: visible !important; --spoken-of: inline-flex;");
    // An empty list selects nothing.
    html! { <style>{ format!(":is({shown}), :is({shown}) * {{ {rule} }}") }</style> }
}
