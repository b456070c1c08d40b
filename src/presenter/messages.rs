//! The list of messages in flight in the presenter's window.

use presenter_protocol::message::{MessageRow, PresenterCommand, StageReport};
use text::{Key, Texts, key};
use yew::prelude::*;

use crate::in_flight::items::{overflow_item, row_item};
use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// Renders the list, with the buttons for all messages and for the selected one.
pub(super) fn messages(
    texts: &Texts,
    report: &StageReport,
    send: &Callback<PresenterCommand>,
) -> Html {
    use PresenterCommand::{Deliver, DeliverAll, Drop, DropAll, Duplicate, Select, SkipRoutine};
    let button = |name: String, icon: Option<Icon>, command: Result<PresenterCommand, Key>| {
        let reason = match &command {
            Ok(command) => report.rejection(command).map(str::to_owned),
            Err(key) => Some(texts.get(*key)),
        };
        let onclick = command.map_or_default(|it| send.reform(move |_| it.clone()));
        html! { <Button {name} {icon} compact={icon.is_some()} reason={reason.map(AttrValue::from)} {onclick} /> }
    };
    let row = |row: &MessageRow| {
        let id = row.id;
        let name = |key| texts.with(key, &[("label", row.label().into())]);
        let buttons = html! {
            <>
                { button(name(key!("flight-deliver")), Some(Icon::Deliver), Ok(Deliver(id))) }
                { button(name(key!("flight-drop")), Some(Icon::Cross), Ok(Drop(id))) }
            </>
        };
        row_item(row, &[], send.reform(move |_| Select(id)), buttons)
    };
    let skips_routine = report.skips_routine;
    let why_empty =
        if report.is_playing { key!("presenter-pause-first") } else { key!("flight-none") };
    let all = if report.rows.is_empty() { Err(why_empty) } else { Ok(()) };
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
                <ol class="flight-rows">
                    { report.rows.iter().map(row).collect::<Html>() }
                    { overflow_item(texts, &report.rows, report.message_count) }
                </ol>
            } else {
                <p class="flight-rows presenter-soft">{ texts.get(why_empty) }</p>
            }
            <div class="flight-top">
                <Button class="switch" name={texts.get(key!("flight-skip"))} pressed={skips_routine}
                    onclick={send.reform(move |_| SkipRoutine(!skips_routine))} />
                <div role="group" aria-label={texts.get(key!("flight-selected"))}>
                    { plain(key!("message-deliver"), selected.map(Deliver)) }
                    { plain(key!("message-drop"), selected.map(Drop)) }
                    { plain(key!("message-duplicate"), selected.map(Duplicate)) }
                </div>
            </div>
        </section>
    }
}
