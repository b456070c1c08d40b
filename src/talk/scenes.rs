//! A scene in the list, with the controls that edit it.

use std::rc::Rc;

use app_state::{MAX_NAME_CHARS, TalkAction, TravelAction};
use share::{Scene, ScenePace};
use text::key;
use web_sys::{Element, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::field::on_enter;
use crate::ui::focus;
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
    /// Whether the current scene has its note and controls, which are not for an audience.
    pub(super) shows_details: bool,
}

/// Renders a scene's name and its place in the order. The current scene also has its details.
#[component]
pub(super) fn SceneRow(props: &SceneRowProps) -> Html {
    let shared = use_shared();
    let SceneRowProps { index, ref scene, is_current, is_last, .. } = *props;
    let named = |key| shared.texts.with(key, &[("name", scene.name.to_string().into())]);
    let titled = |key| shared.texts.with(key, &[("title", scene.name.to_string().into())]);
    // A keyboard's focus follows the scene to its new row.
    let onmove = |to: usize, arrow: &'static str| {
        shared.callback(TalkAction::MoveDown(to.min(index))).reform(move |click: MouseEvent| {
            if click.detail() == 0 {
                focus::first(&format!(".scene-row:nth-child({}) > .scene-name", to + 1));
                focus::first(&format!(".scene-row:nth-child({}) > .{arrow}", to + 1));
            }
            click
        })
    };
    html! {
        <li class="scene-row" aria-current={is_current.then_some("true")}>
            <Button compact=true icon={Icon::Deliver} name={named(key!("talk-go"))}
                onclick={shared.callback(TravelAction::Scene(index))} />
            <NameField {index} name={scene.name.clone()} />
            <Button class="earlier" compact=true icon={Icon::Up} name={titled(key!("plan-earlier"))}
                reason={(index == 0).then(|| shared.text(key!("notice-no-earlier-scene")))}
                onclick={onmove(index.saturating_sub(1), "earlier")} />
            <Button class="later" compact=true icon={Icon::Down} name={titled(key!("plan-later"))}
                reason={is_last.then(|| shared.text(key!("notice-no-later-scene")))}
                onclick={onmove(index + 1, "later")} />
            <Button compact=true icon={Icon::Cross} name={named(key!("talk-delete"))}
                onclick={shared.callback(TalkAction::Delete(index))} />
            if is_current && props.shows_details { <Details {index} scene={scene.clone()} is_recording={props.is_recording} /> }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct NameProps {
    index: usize,
    name: Rc<str>,
}

/// Renders a scene's name, which each key changes. An empty field stands for the name before the edit.
#[component]
fn NameField(props: &NameProps) -> Html {
    let shared = use_shared();
    // The name before the edit, and the text in the field.
    let edit = use_state(|| None::<(Rc<str>, String)>);
    let (index, (old, shown)) = (
        props.index,
        (*edit).clone().unwrap_or_else(|| (props.name.clone(), props.name.to_string())),
    );
    let oninput = {
        let (shared, edit) = (shared.clone(), edit.setter());
        move |event: InputEvent| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value();
            let name = if typed.trim().is_empty() { old.to_string() } else { typed.clone() };
            edit.set(Some((old.clone(), typed)));
            shared.dispatch(TalkAction::Rename(index, name));
        }
    };
    html! {
        <input class="scene-name" type="text" autocomplete="off" value={shown} {oninput}
            maxlength={MAX_NAME_CHARS.to_string()} onblur={move |_| edit.set(None)} onkeydown={on_enter(|_| true)}
            aria-label={shared.texts.with(key!("talk-rename"), &[("number", (index + 1).into())])} />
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
