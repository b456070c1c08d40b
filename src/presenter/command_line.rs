//! The field in which the presenter can type and run any script command.

use std::rc::Rc;

use presenter_protocol::message::{PlayOutcome, PresenterCommand};
use text::{Texts, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::field::{on_enter, resume_editing};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CommandLineProps {
    pub(super) texts: Rc<Texts>,
    pub(super) is_connected: bool,
    /// The stage's latest response, with a number that differs for each.
    pub(super) outcome: Option<(u32, PlayOutcome)>,
    pub(super) oncommand: Callback<PresenterCommand>,
}

/// Renders the field. A command leaves it only once the stage has run that command. Otherwise it
/// stays, with the reason next to it.
#[component]
pub(super) fn CommandLine(props: &CommandLineProps) -> Html {
    let (node, error) = (use_node_ref(), use_state_eq(|| None::<String>));
    {
        let (node, error) = (node.clone(), error.setter());
        use_effect_with(props.outcome.clone(), move |outcome| {
            let Some(((_, outcome), field)) = outcome.as_ref().zip(node.cast::<HtmlInputElement>())
            else {
                return;
            };
            if field.value() == outcome.lines {
                error.set(outcome.refusal.clone());
                match outcome.refusal {
                    Some(_) => resume_editing(&field),
                    None => field.set_value(""),
                }
            }
        });
    }
    {
        let error = error.setter();
        use_effect_with(props.is_connected, move |_| error.set(None));
    }
    let onkeydown = {
        let (props, error) = (props.clone(), error.setter());
        on_enter(move |field| {
            let reason = props.reason_to_keep(&field.value());
            let is_sent = reason.is_none();
            if is_sent {
                props.oncommand.emit(PresenterCommand::Play(field.value()));
                // The next command replaces this one even if it is typed before the stage responds.
                field.select();
            }
            error.set(reason);
            is_sent
        })
    };
    html! {
        <span class="presenter-typed">
            <input class="presenter-command" type="text" autocomplete="off" spellcheck="false"
                aria-label={props.texts.get(key!("presenter-command"))}
                aria-invalid={error.as_ref().map(|_| "true")}
                placeholder="transfer S1 S2" data-keeps-focus="" ref={node} {onkeydown} />
            <span class="presenter-mistake" role="alert">{ (*error).clone() }</span>
        </span>
    }
}

impl CommandLineProps {
    /// Returns the reason why a command cannot be sent.
    fn reason_to_keep(&self, command: &str) -> Option<String> {
        match script::check(command) {
            Err(error) => Some(explain::sentence(&self.texts, &error.message)),
            Ok(_) => (!self.is_connected).then(|| self.texts.get(key!("presenter-not-sent"))),
        }
    }
}
