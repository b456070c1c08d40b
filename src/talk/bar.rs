//! The bar above the stage, which names the scene that is being recorded or shown.

use std::rc::Rc;

use app_state::{LessonAction, SceneStep, TalkAction, TravelAction};
use text::key;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

#[derive(PartialEq, Properties)]
pub(super) struct RecordingProps {
    pub(super) name: Rc<str>,
}

/// Renders the sign of a recording, and the buttons that end it.
#[component]
pub(super) fn RecordingBar(props: &RecordingProps) -> Html {
    let shared = use_shared();
    let name = [("name", props.name.to_string().into())];
    html! {
        <section class="talk-bar recording" aria-label={shared.text(key!("talk-current"))}>
            <p role="status"><b>{ shared.texts.with(key!("talk-recording"), &name) }</b></p>
            <Button name={shared.text(key!("talk-cancel"))} onclick={shared.callback(TalkAction::Cancel)} />
            <Button class="main finish-recording" name={shared.text(key!("talk-finish"))} key_name="B"
                onclick={shared.callback(TalkAction::Finish)} />
        </section>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct SceneProps {
    /// The name of the current scene, if the stage shows it.
    pub(super) name: Option<Rc<str>>,
    /// The current scene's number, or 0 if there is none.
    pub(super) number: usize,
    pub(super) count: usize,
    /// The effect of the forward key, or `None` while the speaker improvises.
    pub(super) step: Option<SceneStep>,
}

/// Renders the current scene's name, and a clicker's keys for someone who has none.
#[component]
pub(super) fn SceneBar(props: &SceneProps) -> Html {
    let shared = use_shared();
    let place = [("number", props.number.into()), ("count", props.count.into())];
    let no_later_scene =
        |is_over: bool| is_over.then(|| shared.text(key!("notice-no-later-scene")));
    html! {
        <section class="talk-bar scene-bar" aria-label={shared.text(key!("talk-current"))}>
            <p>
                if let Some(name) = &props.name {
                    <span>{ shared.texts.with(key!("talk-place"), &place) }</span>{ " " }<b>{ &**name }</b>
                } else {
                    <span>{ shared.text(key!("talk-aside")) }</span>
                }
            </p>
            <Button name={shared.text(key!("talk-backward"))} icon={Icon::Back} key_name="PageUp" compact=true
                onclick={shared.callback(LessonAction::Backward)} />
            <Button name={shared.text(key!("talk-forward"))} icon={Icon::Step} key_name="PageDown" compact=true
                reason={no_later_scene(props.step == Some(SceneStep::End))}
                onclick={shared.callback(LessonAction::Forward)} />
            <Button class={classes!((props.step == Some(SceneStep::Next)).then_some("main"))}
                name={shared.text(key!("talk-next-scene"))} key_name="End"
                reason={no_later_scene(props.number == props.count)}
                onclick={shared.callback(TravelAction::NextScene)} />
        </section>
    }
}
