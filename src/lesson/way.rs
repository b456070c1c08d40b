//! The way on and back: the black button, which is named after what the key that leads on does.

use app_state::{Forward, LessonAction};
use text::{Key, key};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// The label of the forward button; `None` at the very end.
pub(crate) fn forward_name(forward: &Forward) -> Option<Key> {
    Some(match forward {
        Forward::StartPlan(_) => key!("plan-start"),
        Forward::Answer => key!("seat-answer"),
        Forward::ShowAnswer => key!("seat-show"),
        Forward::GoOn => key!("seat-go-on"),
        Forward::Reveal => key!("presenter-reveal"),
        Forward::Repeat => key!("lesson-repeat"),
        Forward::Skip => key!("lesson-skip"),
        Forward::TakeBack => key!("lesson-take-back"),
        Forward::Return => key!("lesson-return"),
        Forward::Step => key!("lesson-step"),
        Forward::Turn => key!("lesson-turn"),
        Forward::NextLesson(_) => key!("lesson-open-next"),
        Forward::EndPlan => key!("plan-finish"),
        Forward::End => return None,
    })
}

/// Properties of [`ForwardButton`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ForwardProps {
    /// The next step forward, if any.
    pub(super) forward: Option<Forward>,
    /// Whether it leads through a story, where each step is just the next.
    #[prop_or_default]
    pub(super) is_story: bool,
}

/// The black button; at the end of all, the words that say so.
#[component]
pub(super) fn ForwardButton(props: &ForwardProps) -> Html {
    let shared = use_shared();
    let shows_key =
        matches!(props.forward, Some(Forward::TakeBack | Forward::Return | Forward::StartPlan(_)));
    let name = match &props.forward {
        Some(Forward::Skip | Forward::Step | Forward::Turn) if props.is_story => {
            Some(key!("story-next"))
        }
        forward => forward.as_ref().and_then(forward_name),
    };
    match name {
        Some(name) => html! {
            <Button class="main" name={shared.text(name)} sign={Icon::Step}
                key_name={shows_key.then_some("PageDown")}
                onclick={shared.acting(LessonAction::Forward)} />
        },
        None => html! { <span>{ shared.text(key!("lesson-end")) }</span> },
    }
}

/// Properties of [`Way`]: the navigation through a lesson.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct WayProps {
    /// The next step forward, if any.
    pub(super) forward: Option<Forward>,
    /// Whether something leads back.
    pub(super) has_backward: bool,
    /// How many steps of the page have been taken, and how many there are.
    pub(super) steps: (usize, usize),
    /// Whether it goes on by itself, if it is a story.
    pub(super) telling: Option<bool>,
}

/// The steps of the page, and the buttons that lead on and back.
#[component]
pub(super) fn Way(props: &WayProps) -> Html {
    let shared = use_shared();
    let WayProps { forward, has_backward, steps: (done, count), telling } = props.clone();
    if let Some(Forward::TakeBack | Forward::Return) = forward {
        return html! {
            <div class="lesson-way">
                if forward == Some(Forward::TakeBack) {
                    <Button name={shared.text(key!("story-free"))}
                        onclick={shared.acting(LessonAction::PlayFreely)} />
                }
                <ForwardButton {forward} />
            </div>
        };
    }
    let nothing_before = shared.text(key!("notice-nothing-before"));
    let steps = [("done", done.into()), ("count", count.into())];
    let dot = |nth: usize| html! { <i class={classes!((nth < done).then_some("done"))}></i> };
    let next = match &forward {
        Some(Forward::NextLesson(next)) => Some(next.title.clone()),
        _ => None,
    };
    html! {
        <div class="lesson-way">
            <Button name={shared.text(key!("lesson-back"))} sign={Icon::Back} compact=true
                reason={(!has_backward).then_some(nothing_before)}
                onclick={shared.acting(LessonAction::Backward)} />
            if let Some(is_telling) = telling {
                <PauseButton {is_telling} />
            }
            if let Some(title) = next {
                <span class="lesson-next">{ title }</span>
            } else {
                <span class="lesson-steps" role="img"
                    aria-label={shared.texts.with(key!("lesson-steps"), &steps)}>
                    { for (0..count).map(dot) }
                </span>
            }
            <ForwardButton {forward} is_story={telling.is_some()} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PauseButtonProps {
    is_telling: bool,
}

/// Lets a story wait, or go on by itself.
#[component]
fn PauseButton(props: &PauseButtonProps) -> Html {
    let shared = use_shared();
    let (name, sign) = match props.is_telling {
        true => (key!("button-pause"), Icon::Pause),
        false => (key!("button-play"), Icon::Play),
    };
    html! {
        <Button name={shared.text(name)} {sign} compact=true
            onclick={shared.acting(LessonAction::PauseStory)} />
    }
}
