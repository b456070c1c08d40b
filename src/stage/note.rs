//! A message in flight, which can be inspected, delivered, dropped or duplicated.

use std::rc::Rc;

use app_state::{ClusterAction, UiAction};
use cluster::{Command, Origin};
use explain::MessageLabel;
use layout::{NoteView, Widths};
use raft::Message;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::names::term_class;
use crate::ui::shared::use_shared;

/// Properties of [`Note`].
#[derive(Clone, PartialEq, Properties)]
pub struct NoteProps {
    /// The note with its words.
    pub view: Rc<NoteView>,
    /// Whether there is time to read it: else it is a patch of color, which the browser need not paint.
    pub readable: bool,
    /// Whether it shows the buttons that act on it.
    pub buttons: bool,
    /// Whether it is held out to be read.
    pub selected: bool,
    /// Whether it waits: at the door of a paused server, or held back.
    pub waits: bool,
    /// Why it can't be handed over now.
    pub no_deliver: Option<AttrValue>,
}

/// A note. Where it lies and how large it is, the painter decides.
#[component]
pub fn Note(props: &NoteProps) -> Html {
    let shared = use_shared();
    let cluster::Envelope { id, from, to, ref message, origin, .. } = *props.view.note;
    let MessageLabel { title, detail, short, consent, label } = &props.view.text;
    let kind = message.kind();
    let verdict = consent.map(|consent| if consent { "consent" } else { "refusal" });
    let copy = matches!(origin, Origin::CopyOf(_)).then_some("copy");
    let is_forced = matches!(props.view.note.message, Message::RequestVote(asked) if asked.forced);
    let select = {
        let shared = shared.clone();
        Callback::from(move |()| shared.act(UiAction::SelectMessage(Some(id))))
    };
    let Widths { card, short: narrow } = props.view.widths;
    let width = format!("--note--card: {card:.1}em; --note--short: {narrow:.1}em");
    html! {
        <article class={classes!("note", verdict, kind.is_reply().then_some("reply"), copy,
                term_class(message.term()), props.waits.then_some("waits"), props.buttons.then_some("with-buttons"),
                props.selected.then_some("selected"), (!props.readable).then_some("patch"))}
            style={width} tabindex="0" aria-label={label.clone()}
            data-note={id.0.to_string()} data-kind={kind.name()}
            data-from={from.to_string()} data-to={to.to_string()}
            data-term={message.term().to_string()} data-forced={is_forced.then_some("true")}
            onclick={select.reform(|_: MouseEvent| ())} onfocus={select.reform(|_: FocusEvent| ())}>
            if props.readable {
                <b class="note-way">{ format!("{from}→{to}") }</b>
                <span class="note-gist" aria-hidden="true">{ short }</span>
                <span class="note-kind">{ title }</span>
                <span class="note-detail">{ detail }</span>
            }
            if props.buttons {
                <span class="note-actions" onclick={|event: MouseEvent| event.stop_propagation()}>
                    <Button class="icon-button" compact=true sign={Icon::Deliver} name={shared.command_label(&Command::Deliver(id))}
                        reason={props.no_deliver.clone()}
                        onclick={shared.callback(ClusterAction::Deliver(id))} />
                    <Button class="icon-button" compact=true sign={Icon::Cross} name={shared.command_label(&Command::Drop(id))}
                        onclick={shared.callback(ClusterAction::Do(Command::Drop(id)))} />
                    <Button class="icon-button" compact=true sign={Icon::Copy} name={shared.command_label(&Command::Duplicate(id))}
                        onclick={shared.callback(ClusterAction::Do(Command::Duplicate(id)))} />
                </span>
            }
        </article>
    }
}
