//! The controls of a talk: the panel in which it is prepared, the bar above the stage, and the list of
//! saved talks. `app_state` has the rules.

mod bar;
mod new_scene;
mod saved;
mod scenes;

use app_state::{AppState, Forward, TalkAction, TravelAction};
use share::Talk;
use text::key;
use yew::prelude::*;

use self::bar::{RecordingBar, SceneBar};
use self::new_scene::NewScene;
use self::saved::{SavedTalks, TalkKeeper};
use self::scenes::SceneRow;
use crate::ui::button::Button;
use crate::ui::double_click::ACTS_ONCE;
use crate::ui::icon::Icon;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;

/// Renders what the talk adds above the stage, and keeps the talk saved.
pub fn talk_bar(state: &AppState) -> Html {
    let (talk, has_stage) = (state.talk(), !state.is_stage_replaced());
    let is_free = has_stage && !state.lessons().is_open();
    html! {
        <>
            <TalkKeeper talk={Talk { current: None, ..talk.clone() }} number={state.talk_number()}
                may_offer={is_free && state.recording().is_none()} />
            if let Some(recording) = state.recording().filter(|_| has_stage) {
                <RecordingBar name={recording.name.clone()} />
            } else if (is_free && !talk.scenes.is_empty()) || (has_stage && state.shown_scene().is_some()) {
                <SceneBar name={state.shown_scene().map(|scene| scene.name.clone())}
                    number={talk.next_index()} count={talk.scenes.len()}
                    step={match state.forward() { Some(Forward::Scene(step)) => Some(step), _ => None }} />
            }
        </>
    }
}

/// Properties of [`TalkPanel`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TalkProps {
    talk: Talk,
    number: u32,
    is_recording: bool,
    name_requests: u32,
}

impl TalkProps {
    pub(crate) fn of(state: &AppState) -> Self {
        let (talk, is_recording) = (state.talk().clone(), state.recording().is_some());
        Self {
            talk,
            number: state.talk_number(),
            is_recording,
            name_requests: state.ui().name_requests(),
        }
    }
}

/// Renders the form for a new scene, the list of scenes and the other talks.
#[component]
pub(crate) fn TalkPanel(props: &TalkProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten().unwrap_or_default();
    let TalkProps { ref talk, number, is_recording, name_requests } = *props;
    let shows_details = !presenter.is_projected;
    let start = {
        let open_first = shared.callback(TravelAction::Scene(0));
        move |click: MouseEvent| {
            open_first.emit(click.clone());
            presenter.start_talk.emit(click);
        }
    };
    let row = |(index, scene): (usize, &share::Scene)| {
        html! {
            // A field that has the focus must not carry its text over to another talk.
            <SceneRow key={format!("{number} {index}")} {index} scene={scene.clone()} is_current={talk.current == Some(index)}
                is_last={index + 1 == talk.scenes.len()} {is_recording} {shows_details} />
        }
    };
    html! {
        <>
            if is_recording {
                <p class="panel-reason">{ shared.text(key!("talk-finish-first")) }</p>
            } else {
                <NewScene count={talk.scenes.len()} {name_requests} latest_take={talk.latest_take()} />
            }
            if talk.scenes.is_empty() {
                <p class="panel-reason">{ shared.text(key!("talk-empty")) }</p>
            } else {
                <ol class={classes!("scenes", ACTS_ONCE)}>{ for talk.scenes.iter().enumerate().map(row) }</ol>
                <div class="panel-row talk-start">
                    <Button class="main" name={shared.text(key!("talk-start"))} icon={Icon::Presenter} onclick={start} />
                    <Button name={shared.text(key!("talk-new"))}
                        onclick={shared.callback(TalkAction::Open(Talk::default()))} />
                </div>
            }
            <SavedTalks />
        </>
    }
}
