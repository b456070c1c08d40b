//! The form that adds a scene: a recording, a lesson or a walkthrough.

use app_state::{MAX_NAME_CHARS, Notice, TalkAction};
use raft::{BreakableRule, BrokenRules};
use share::{BuiltIn, MAX_SCENES};
use text::{key, truncate};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::lesson::Library;
use crate::status::notice::notice_text;
use crate::ui::button::Button;
use crate::ui::field::hand_back_keys;
use crate::ui::kept_text::{KeptText, use_kept_input};
use crate::ui::shared::use_shared;

/// The name of the scene that has not been added yet.
const NEW_NAME: KeptText = KeptText("raft-workshop-typed-bookmark");

#[derive(PartialEq, Properties)]
pub(super) struct NewSceneProps {
    /// The number of scenes.
    pub(super) count: usize,
    /// The index of the scene whose take the new one can continue.
    pub(super) latest_take: Option<usize>,
    pub(super) name_requests: u32,
}

/// Renders the name's field and the ways to add a scene.
#[component]
pub(super) fn NewScene(props: &NewSceneProps) -> Html {
    let shared = use_shared();
    let field = use_node_ref();
    let oninput = use_kept_input(&field, NEW_NAME);
    use_effect_with((field.clone(), props.name_requests), |(field, requests)| {
        if let Some(field) = field.cast::<HtmlInputElement>().filter(|_| *requests > 0) {
            // It does no harm if the field cannot be focused.
            let _ = field.focus();
        }
    });
    let suggested =
        shared.texts.with(key!("talk-numbered"), &[("number", (props.count + 1).into())]);
    let record = |action: fn(String) -> TalkAction| {
        let (shared, field, suggested) = (shared.clone(), field.clone(), suggested.clone());
        Callback::from(move |()| shared.dispatch(action(take_name(&field, &suggested))))
    };
    let onadd = {
        let (shared, field) = (shared.clone(), field.clone());
        Callback::from(move |(title, built_in): (String, BuiltIn)| {
            shared.dispatch(TalkAction::Add(
                take_name(&field, &truncate(&title, MAX_NAME_CHARS)),
                built_in,
            ));
        })
    };
    if props.count >= MAX_SCENES {
        return html! { <p class="panel-reason">{ notice_text(&shared.texts, &Notice::TooManyScenes) }</p> };
    }
    let onsubmit = record(TalkAction::Record).reform(|event: SubmitEvent| event.prevent_default());
    html! {
        <>
            <form class="panel-row" {onsubmit}>
                <input class="scene-name" ref={field.clone()} type="text" autocomplete="off"
                    autofocus={props.name_requests > 0} {oninput} maxlength={MAX_NAME_CHARS.to_string()}
                    aria-label={shared.text(key!("talk-name"))} placeholder={suggested.clone()} />
                <button type="submit" class="button main">{ shared.text(key!("talk-record")) }</button>
                if let Some(index) = props.latest_take {
                    <Button name={shared.texts.with(key!("talk-record-next"), &[("number", (index + 1).into())])}
                        onclick={record(TalkAction::RecordNext).reform(|_| ())} />
                }
            </form>
            <BuiltInPicker {onadd} />
        </>
    }
}

/// Empties the field, and returns what was typed into it, or else `fallback`.
fn take_name(field: &NodeRef, fallback: &str) -> String {
    let field = field.cast::<HtmlInputElement>();
    let typed = field.as_ref().map(HtmlInputElement::value).filter(|name| !name.trim().is_empty());
    field.iter().for_each(|field| field.set_value(""));
    NEW_NAME.set("");
    hand_back_keys();
    typed.unwrap_or_else(|| fallback.to_owned())
}

#[derive(PartialEq, Properties)]
struct PickerProps {
    /// The callback that receives the choice and its title.
    onadd: Callback<(String, BuiltIn)>,
}

/// Renders the list of lessons and walkthroughs, and the button that adds the selected one.
#[component]
fn BuiltInPicker(props: &PickerProps) -> Html {
    let shared = use_shared();
    let catalog = use_context::<Library>().unwrap_or_default().catalog.unwrap_or_default();
    let (list, chosen) = (use_node_ref(), use_state_eq(|| None::<usize>));
    let lessons = catalog.lessons().iter();
    let mut choices: Vec<_> = lessons
        .map(|lesson| (lesson.title.clone(), BuiltIn::Lesson(lesson.slug.clone())))
        .collect();
    // The walkthroughs come first here, so that no index changes when the lessons have loaded.
    let walkthroughs = BreakableRule::ALL.map(|rule| {
        let title = explain::rule_name(&shared.texts, rule);
        (title, BuiltIn::Walkthrough(BrokenRules::default().with(rule)))
    });
    choices.splice(..0, walkthroughs);
    let options = |indexes: std::ops::Range<usize>| {
        html! { for index in indexes { <option value={index.to_string()}>{ &choices[index].0 }</option> } }
    };
    let onchange = {
        let chosen = chosen.setter();
        move |event: Event| {
            chosen.set(event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok());
        }
    };
    let choice = chosen.and_then(|index| choices.get(index).cloned());
    let reason = choice.is_none().then(|| shared.text(key!("talk-choose-first")));
    let onclick = {
        let (onadd, list, chosen) = (props.onadd.clone(), list.clone(), chosen.setter());
        move |_| {
            list.cast::<HtmlSelectElement>().iter().for_each(|list| list.set_value(""));
            chosen.set(None);
            choice.iter().for_each(|choice| onadd.emit(choice.clone()));
        }
    };
    let (label, first_lesson) = (shared.text(key!("talk-built-in")), BreakableRule::ALL.len());
    html! {
        <div class="panel-row">
            <select class="scene-name" ref={list} aria-label={label.clone()} {onchange}>
                <option value="" selected=true>{ label }</option>
                <optgroup label={shared.text(key!("lessons-title"))}>{ options(first_lesson..choices.len()) }</optgroup>
                <optgroup label={shared.text(key!("talk-walkthroughs"))}>{ options(0..first_lesson) }</optgroup>
            </select>
            <Button name={shared.text(key!("talk-add"))} {reason} {onclick} />
        </div>
    }
}
