//! A scene in the list, with the controls that edit it.

use app_state::{MAX_NAME_CHARS, TalkAction, TravelAction};
use share::{Scene, ScenePace};
use text::key;
use web_sys::{Element, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::field::on_enter;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;
use crate::ui::toggle::Toggle;

#[derive(PartialEq, Properties)]
pub(super) struct SceneRowProps {
    pub(super) index: usize,
    pub(super) scene: Scene,
    pub(super) is_current: bool,
    pub(super) is_last: bool,
    pub(super) is_recording: bool,
}

/// Renders a scene's name and its place in the order. The current scene also has its details.
#[component]
pub(super) fn SceneRow(props: &SceneRowProps) -> Html {
    let shared = use_shared();
    let SceneRowProps { index, ref scene, is_current, is_last, .. } = *props;
    let named = |key| shared.texts.with(key, &[("name", scene.name.to_string().into())]);
    let titled = |key| shared.texts.with(key, &[("title", scene.name.to_string().into())]);
    let onchange = {
        let (shared, name) = (shared.clone(), scene.name.clone());
        move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let typed = field.value();
            // An empty name is ignored, and any other is rendered again.
            field.set_value(&name);
            shared.dispatch(TalkAction::Rename(index, typed));
        }
    };
    // The second click of a double click would land on the scene that has moved up.
    let ondelete = {
        let shared = shared.clone();
        move |click: MouseEvent| {
            if click.detail() < 2 {
                shared.dispatch(TalkAction::Delete(index));
            }
        }
    };
    let number = [("number", (index + 1).into())];
    html! {
        <li class="scene-row" aria-current={is_current.then_some("true")}>
            <Button compact=true icon={Icon::Deliver} name={named(key!("talk-go"))}
                onclick={shared.callback(TravelAction::Scene(index))} />
            <input class="scene-name" type="text" autocomplete="off" value={scene.name.to_string()}
                maxlength={MAX_NAME_CHARS.to_string()} {onchange} onkeydown={on_enter(|_| true)}
                aria-label={shared.texts.with(key!("talk-rename"), &number)} />
            <Button compact=true icon={Icon::Up} name={titled(key!("plan-earlier"))}
                reason={(index == 0).then(|| shared.text(key!("notice-no-earlier-scene")))}
                onclick={shared.callback(TalkAction::MoveDown(index.saturating_sub(1)))} />
            <Button compact=true icon={Icon::Down} name={titled(key!("plan-later"))}
                reason={is_last.then(|| shared.text(key!("notice-no-later-scene")))}
                onclick={shared.callback(TalkAction::MoveDown(index))} />
            <Button compact=true icon={Icon::Cross} name={named(key!("talk-delete"))} onclick={ondelete} />
            if is_current { <Details {index} scene={scene.clone()} is_recording={props.is_recording} /> }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct DetailsProps {
    index: usize,
    scene: Scene,
    is_recording: bool,
}

/// Renders a scene's note, and the controls of its take.
#[component]
fn Details(props: &DetailsProps) -> Html {
    let shared = use_shared();
    let DetailsProps { index, ref scene, is_recording } = *props;
    let (area, field) = (use_node_ref(), use_node_ref());
    use_effect_with(area.clone(), |area| {
        area.cast::<Element>().and_then(|area| area.parent_element()).iter().for_each(reveal);
    });
    // While the user types, the field is ahead of the state.
    use_effect_with((field.clone(), scene.note.clone()), |(field, note)| {
        let field = field.cast::<HtmlTextAreaElement>();
        if let Some(field) = field.filter(|field| field.matches(":focus") != Ok(true)) {
            field.set_value(note);
        }
    });
    let oninput = {
        let shared = shared.clone();
        move |event: InputEvent| {
            let note = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            shared.dispatch(TalkAction::SetNote(index, note));
        }
    };
    let label = shared.text(key!("talk-note"));
    html! {
        <div class="scene-details" ref={area}>
            <textarea class="scene-name" ref={field} rows="3" aria-label={label.clone()} placeholder={label} {oninput} />
            if let Some(is_stepped) = scene.take().map(|take| take.pace == ScenePace::Step) {
                <Button name={shared.text(key!("talk-record-again"))} icon={Icon::Restart}
                    reason={is_recording.then(|| shared.text(key!("talk-finish-first")))}
                    onclick={shared.callback(TalkAction::RecordAgain(index))} />
                <Toggle name={shared.text(key!("talk-stepped"))} on={is_stepped}
                    onclick={shared.callback(TalkAction::SetPace(index, if is_stepped { ScenePace::Play } else { ScenePace::Step }))} />
            }
        </div>
    }
}

/// Scrolls the panel as little as necessary to show a row between its title and the buttons at its foot.
fn reveal(row: &Element) {
    let Ok(Some(panel)) = row.closest(".panel") else { return };
    let height_of = |selector| {
        let part = panel.query_selector(selector).ok().flatten();
        part.map_or(0.0, |part| part.get_bounding_client_rect().height())
    };
    let (row, frame) = (row.get_bounding_client_rect(), panel.get_bounding_client_rect());
    let below = row.bottom() + height_of(".talk-start") - frame.bottom();
    let room_above = row.top() - height_of(".panel-top") - frame.top();
    panel.set_scroll_top(panel.scroll_top() + below.max(0.0).min(room_above) as i32);
}
