//! The list of messages in flight in the presenter's window.

use presenter_protocol::message::{PresenterCommand, StageReport};
use text::{Key, Texts, key};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// Renders the list, with the buttons for all messages and for the selected one.
pub(super) fn messages(
    texts: &Texts,
    report: &StageReport,
    send: &Callback<PresenterCommand>,
) -> Html {
    use PresenterCommand::{Deliver, DeliverAll, Drop, DropAll, Duplicate, Select};
    let button = |name: String, icon: Option<Icon>, command: Result<PresenterCommand, Key>| {
        let reason = match &command {
            Ok(command) => report.rejection(command).map(str::to_owned),
            Err(key) => Some(texts.get(*key)),
        };
        let onclick = command.map(|it| send.reform(move |_| it.clone())).unwrap_or_default();
        html! { <Button {name} {icon} compact={icon.is_some()} reason={reason.map(AttrValue::from)} {onclick} /> }
    };
    let row = |(id, label): &(u64, String)| {
        let id = *id;
        let is_selected = report.selected == Some(id);
        let name = |key| texts.with(key, &[("label", label.as_str().into())]);
        html! {
            <li key={id} class={classes!(is_selected.then_some("chosen"))} data-message-row={id.to_string()}>
                <button type="button" class="flight-select" aria-pressed={is_selected.to_string()}
                    onclick={send.reform(move |_| Select(id))}><span class="flight-load">{ label }</span></button>
                { button(name(key!("flight-deliver")), Some(Icon::Deliver), Ok(Deliver(id))) }
                { button(name(key!("flight-drop")), Some(Icon::Cross), Ok(Drop(id))) }
            </li>
        }
    };
    let why_empty =
        if report.is_playing { key!("presenter-pause-first") } else { key!("flight-none") };
    let all = if report.messages.is_empty() { Err(why_empty) } else { Ok(()) };
    let selected = report.selected.ok_or(key!("flight-select"));
    let plain = |key, command| button(texts.get(key), None, command);
    html! {
        <section class="presenter-flight" aria-label={texts.get(key!("flight-label"))}>
            <div class="flight-top">
                <h2>{ texts.get(key!("flight-title")) }</h2>
                { plain(key!("flight-deliver-all"), all.map(|()| DeliverAll)) }
                { plain(key!("flight-drop-all"), all.map(|()| DropAll)) }
            </div>
            if all.is_ok() {
                <ol class="flight-rows">{ for report.messages.iter().map(row) }</ol>
            } else {
                <p class="flight-rows presenter-soft">{ texts.get(why_empty) }</p>
            }
            <div class="flight-top" role="group" aria-label={texts.get(key!("flight-selected"))}>
                { plain(key!("message-deliver"), selected.map(Deliver)) }
                { plain(key!("message-drop"), selected.map(Drop)) }
                { plain(key!("message-duplicate"), selected.map(Duplicate)) }
            </div>
        </section>
    }
}
