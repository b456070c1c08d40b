//! A lesson's navigation buttons. The forward button does different things in different situations,
//! such as revealing an answer or turning the page, and its label says which.

use app_state::{Action, Forward, LessonAction, RoomStep};
use text::{Key, key};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// Returns the label of the forward button, or `None` at the end of the course.
pub(crate) fn forward_label(forward: &Forward) -> Option<Key> {
    Some(match forward {
        Forward::StartPlan(_) => key!("plan-start"),
        Forward::Answer => key!("seat-answer"),
        Forward::ShowAnswer => key!("seat-show"),
        Forward::Continue => key!("seat-go-on"),
        Forward::Reveal => key!("presenter-reveal"),
        Forward::Repeat => key!("lesson-repeat"),
        Forward::Skip => key!("lesson-skip"),
        Forward::Undo => key!("lesson-take-back"),
        Forward::Return => key!("lesson-return"),
        Forward::Step => key!("lesson-step"),
        Forward::Turn => key!("lesson-turn"),
        Forward::NextLesson(_) => key!("lesson-open-next"),
        Forward::EndPlan => key!("plan-finish"),
        Forward::Room(RoomStep::StartPlan) => key!("plan-start"),
        Forward::Room(RoomStep::Play(_)) => key!("game-play-on-phones"),
        Forward::Room(RoomStep::Discuss) => key!("game-discuss"),
        Forward::Room(RoomStep::NextLesson) => key!("lesson-open-next"),
        Forward::Room(RoomStep::Summarize) => key!("room-results"),
        Forward::Room(RoomStep::Confirm) => key!("game-move-on"),
        Forward::Room(RoomStep::Stay) | Forward::End => return None,
        Forward::Room(_) => key!("room-continue"),
    })
}

/// Properties of [`ForwardButton`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ForwardProps {
    /// The action that the button performs.
    pub(crate) forward: Option<Forward>,
    /// Whether the lesson is a story, which plays automatically. In a story, the button is labelled
    /// "Next" for every step.
    #[prop_or_default]
    pub(crate) is_story: bool,
}

/// Renders the forward button, or a closing message at the end of the course.
#[component]
pub(crate) fn ForwardButton(props: &ForwardProps) -> Html {
    let shared = use_shared();
    let shows_key = matches!(
        props.forward,
        Some(Forward::Undo | Forward::Return | Forward::StartPlan(_) | Forward::Room(_))
    );
    let name = match &props.forward {
        Some(Forward::Skip | Forward::Step | Forward::Turn) if props.is_story => {
            Some(key!("story-next"))
        }
        forward => forward.as_ref().and_then(forward_label),
    };
    match name {
        Some(name) => html! {
            <Button class="main" name={shared.text(name)} icon={Icon::Step}
                key_name={shows_key.then_some("PageDown")}
                onclick={shared.callback(LessonAction::Forward)} />
        },
        None => html! { <span>{ shared.text(key!("lesson-end")) }</span> },
    }
}

/// Properties of [`Navigation`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct NavigationProps {
    /// The action that the forward button performs.
    pub(super) forward: Option<Forward>,
    /// Whether the back button is enabled.
    pub(super) can_go_back: bool,
    /// The number of completed steps and the total number of steps on the page.
    pub(super) steps: (usize, usize),
    /// `Some(true)` if the lesson is a story that is advancing automatically, and `Some(false)` if
    /// it is a paused story. `None` for any other lesson.
    pub(super) autoplays: Option<bool>,
    /// The label and action of a second button, which skips the missed questions.
    pub(super) onward: Option<(Key, Action)>,
}

/// Renders the back and forward buttons, and dots that show the progress through the page's steps.
#[component]
pub(super) fn Navigation(props: &NavigationProps) -> Html {
    let shared = use_shared();
    let NavigationProps { forward, can_go_back, steps: (done, count), autoplays, onward } =
        props.clone();
    if let Some(Forward::Undo | Forward::Return) = forward {
        return html! {
            <div class="lesson-way">
                if forward == Some(Forward::Undo) {
                    <Button name={shared.text(key!("story-free"))}
                        onclick={shared.callback(LessonAction::PlayFreely)} />
                }
                <ForwardButton {forward} />
            </div>
        };
    }
    let at_start_reason = shared.text(key!("notice-nothing-before"));
    let steps = [("done", done.into()), ("count", count.into())];
    let dot = |nth: usize| html! { <i class={classes!((nth < done).then_some("done"))}></i> };
    let next = match &forward {
        Some(Forward::NextLesson(next)) => Some(next.title.clone()),
        _ => None,
    };
    html! {
        <div class="lesson-way">
            <Button name={shared.text(key!("lesson-back"))} icon={Icon::Back} compact=true
                reason={(!can_go_back).then_some(at_start_reason)}
                onclick={shared.callback(LessonAction::Backward)} />
            if let Some(autoplays) = autoplays {
                <PauseButton {autoplays} />
            }
            if let Some((name, action)) = onward {
                <Button class="lesson-onward" name={shared.text(name)} onclick={shared.callback(action)} />
            } else if let Some(title) = next {
                <span class="lesson-next">{ title }</span>
            } else {
                <span class="lesson-steps" role="img"
                    aria-label={shared.texts.with(key!("lesson-steps"), &steps)}>
                    { for (0..count).map(dot) }
                </span>
            }
            <ForwardButton {forward} is_story={autoplays.is_some()} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PauseButtonProps {
    autoplays: bool,
}

/// Renders the button that pauses or resumes a story.
#[component]
fn PauseButton(props: &PauseButtonProps) -> Html {
    let shared = use_shared();
    let (name, icon) = match props.autoplays {
        true => (key!("button-pause"), Icon::Pause),
        false => (key!("button-play"), Icon::Play),
    };
    html! {
        <Button name={shared.text(name)} {icon} compact=true
            onclick={shared.callback(LessonAction::PauseStory)} />
    }
}
