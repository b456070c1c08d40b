//! A lesson's navigation buttons. The forward button does different things in different situations,
//! such as revealing an answer or turning the page, and its label says which.

use app_state::{
    Action, AppState, Forward, LessonAction, Panel, Reading, RoomStep, SceneStep, TravelAction,
    UiAction,
};
use text::{Key, key};
use yew::prelude::*;

use super::story::{STORY, TrackOffer};
use crate::ui::button::Button;
use crate::ui::double_click::ACTS_ONCE;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// Returns the label of the forward button, or `None` at the end of the course.
pub(crate) fn forward_label(forward: &Forward) -> Option<Key> {
    Some(match forward {
        Forward::StartPlan(_) => key!("plan-start"),
        Forward::ResumePlan(..) | Forward::Room(RoomStep::ContinuePlan) => key!("track-continue"),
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
        Forward::Scene(SceneStep::Play) => key!("talk-play"),
        Forward::Scene(SceneStep::Skip) => key!("lesson-skip"),
        Forward::Scene(SceneStep::Step) => key!("button-step"),
        Forward::Scene(SceneStep::Next) => key!("talk-next-scene"),
        Forward::Scene(SceneStep::End) => key!("talk-end"),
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
        Some(name) if props.forward != Some(Forward::Scene(SceneStep::End)) => html! {
            <Button class={classes!("main", ACTS_ONCE)} name={shared.text(name)} icon={Icon::Step}
                key_name={shows_key.then_some("PageDown")}
                onclick={shared.callback(LessonAction::Forward)} />
        },
        name => {
            html! { <span class="lesson-end">{ shared.text(name.unwrap_or(key!("lesson-end"))) }</span> }
        }
    }
}

/// The label and action of a button.
type Offer = (Key, Action);

/// Properties of [`Navigation`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct NavigationProps {
    forward: Option<Forward>,
    can_go_back: bool,
    /// The number of completed steps and the total number of steps on the page.
    steps: (usize, usize),
    /// Whether a story advances by itself, or `None` unless a story is in progress.
    autoplays: Option<bool>,
    /// Whether all controls are shown, or `None` if the user has no choice.
    is_exploring: Option<bool>,
    /// The button that leaves the lesson.
    exit: Offer,
    /// The alternative to the forward button.
    onward: Option<Offer>,
    /// Whether the tour is over, and no track or plan continues it.
    offers_track: bool,
    /// Whether the page is a room's challenge, which only the presenter can continue.
    withholds_solution: bool,
}

impl NavigationProps {
    pub(super) fn of(state: &AppState, reading: &Reading) -> Self {
        let (lessons, forward) = (state.lessons(), state.forward());
        let (is_story, is_planned) =
            (lessons.is_telling_story(), lessons.plan_progress().is_some());
        let has_ended = reading.is_free_play();
        let (name, action) = match lessons.next().filter(|_| is_planned) {
            _ if !is_story || forward == Some(Forward::Undo) => {
                (key!("lesson-leave"), LessonAction::Leave)
            }
            _ if has_ended => (key!("story-free"), LessonAction::Leave),
            Some(next) => (key!("story-skip"), LessonAction::Open(next.clone(), 0)),
            None => (key!("story-skip"), LessonAction::Leave),
        };
        let leaves = matches!(forward, Some(Forward::NextLesson(_)));
        Self {
            can_go_back: state.has_backward(),
            steps: reading.steps(),
            autoplays: lessons.story_autoplays().filter(|_| is_story && !has_ended),
            is_exploring: (!is_story && !reading.needs_all_controls())
                .then(|| lessons.is_exploring()),
            exit: (name, action.into()),
            onward: onward(state, reading),
            withholds_solution: reading.lesson().pages[reading.page()].withholds_solution(),
            offers_track: leaves && !is_planned && reading.lesson().slug == STORY,
            forward,
        }
    }
}

/// Returns the alternative to the forward button: keeping an unexpected action, retrying the missed
/// questions, or moving on without them or the lesson's game.
fn onward(state: &AppState, reading: &Reading) -> Option<Offer> {
    let lessons = state.lessons();
    let move_on = || match lessons.next() {
        _ if state.shown_scene().is_some() => state
            .talk()
            .next_scene()
            .map(|_| (key!("talk-next-scene"), TravelAction::NextScene.into())),
        Some(next) => Some((key!("lesson-open-next"), LessonAction::Open(next.clone(), 0).into())),
        None => lessons
            .plan_progress()
            .map(|_| (key!("plan-finish"), UiAction::Open(Panel::Plan).into())),
    };
    match state.forward()? {
        Forward::Undo => Some((key!("story-free"), LessonAction::PlayFreely.into())),
        Forward::NextLesson(_) | Forward::EndPlan | Forward::End | Forward::Scene(_) => {
            lessons.can_repeat().then(|| (key!("lesson-repeat"), LessonAction::Repeat.into()))
        }
        Forward::Repeat | Forward::Room(RoomStep::Play(_)) => move_on(),
        _ => move_on().filter(|_| reading.is_repeated()),
    }
}

/// Renders the bar below a lesson. The forward button comes last, so that it never moves.
#[component]
pub(super) fn Navigation(props: &NavigationProps) -> Html {
    let shared = use_shared();
    let NavigationProps { forward, steps: (done, count), exit: (exit, leave), .. } = props.clone();
    let is_on_path = !matches!(forward, Some(Forward::Undo | Forward::Return));
    let steps = [("done", done.into()), ("count", count.into())];
    let dot = |nth: usize| html! { <i class={classes!((nth < done).then_some("done"))}></i> };
    let is_icon = exit == key!("lesson-leave");
    html! {
        <div class="lesson-way">
            <Button class="lesson-exit" name={shared.text(exit)} icon={is_icon.then_some(Icon::Cross)}
                compact={is_icon} onclick={shared.callback(leave)} />
            if let Some((name, action)) = props.onward.clone() {
                <Button class="lesson-onward" name={shared.text(name)} onclick={shared.callback(action)} />
            } else if let Some(Forward::NextLesson(next)) = &forward {
                <span class="lesson-next">{ &next.title }</span>
            } else {
                if let Some(pressed) = props.is_exploring {
                    <Button name={shared.text(key!("lesson-explore"))} action="explore" {pressed}
                        onclick={shared.callback(LessonAction::Explore)} />
                }
                <span class="lesson-steps" role={(count > 0).then_some("img")}
                    aria-label={(count > 0).then(|| shared.texts.with(key!("lesson-steps"), &steps))}>
                    <span>{ for (0..count).map(dot) }</span>
                </span>
            }
            if is_on_path {
                if let Some(autoplays) = props.autoplays { <PauseButton {autoplays} /> }
                <Button class="lesson-back" name={shared.text(key!("lesson-back"))} icon={Icon::Back} compact=true
                    reason={(!props.can_go_back).then(|| shared.text(key!("notice-nothing-before")))}
                    onclick={shared.callback(LessonAction::Backward)} />
            }
            if props.offers_track {
                <TrackOffer />
            } else if !props.withholds_solution {
                <ForwardButton {forward} is_story={props.autoplays.is_some()} />
            }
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
