//! What the presenter's window shows of a talk: the current scene's note, and the way to the next.

use presenter_protocol::message::{PresenterCommand, StageReport};
use text::{Texts, key};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// Returns the name of the scene after the current one.
fn next_scene(report: &StageReport) -> Option<&String> {
    report.scenes.get(report.scene.map_or(0, |current| current + 1))
}

/// Renders the current scene's note, and names the next scene.
pub(super) fn notes(texts: &Texts, report: &StageReport) -> Html {
    let next = next_scene(report).map_or_else(
        || texts.get(key!("talk-end")),
        |name| texts.with(key!("talk-next-named"), &[("name", name.clone().into())]),
    );
    html! {
        if !report.scenes.is_empty() {
            <section class="presenter-notes presenter-scene" aria-label={texts.get(key!("talk-note"))} tabindex="0">
                if !report.scene_note.is_empty() { <p>{ &report.scene_note }</p> }
                <h2>{ next }</h2>
            </section>
        }
    }
}

/// Renders the buttons that lead to the first scene, the previous one and the next.
pub(super) fn buttons(
    texts: &Texts,
    report: &StageReport,
    offline: Option<&AttrValue>,
    oncommand: &Callback<PresenterCommand>,
) -> Html {
    let send = |command: PresenterCommand| oncommand.reform(move |_| command.clone());
    let is_last =
        next_scene(report).is_none().then(|| texts.get(key!("notice-no-later-scene")).into());
    html! {
        <div role="group" aria-label={texts.get(key!("talk-title"))}>
            <Button name={texts.get(key!("talk-start"))} reason={offline.cloned()} onclick={send(PresenterCommand::StartTalk)} />
            <Button name={texts.get(key!("talk-home"))} icon={Icon::Previous} key_name="Home" compact=true
                reason={offline.cloned()} onclick={send(PresenterCommand::PreviousScene)} />
            <Button name={texts.get(key!("talk-skip-scene"))} icon={Icon::Next} key_name="End" compact=true
                reason={offline.cloned().or(is_last)} onclick={send(PresenterCommand::NextScene)} />
        </div>
    }
}
