//! An inline confirmation for actions that interrupt the participants or cannot be undone.

use text::key;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::ui::browser::scroll_into_view;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// Properties of [`Confirm`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ConfirmProps {
    pub(super) question: AttrValue,
    /// The label of the button that confirms.
    pub(super) action: AttrValue,
    /// The callback that receives `true` if the user confirms and `false` if they cancel.
    pub(super) onanswer: Callback<bool>,
}

/// Renders a question with buttons to confirm and cancel. The dialog takes the keyboard focus
/// and scrolls into view.
#[component]
pub(super) fn Confirm(props: &ConfirmProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        // It is harmless if focusing fails.
        let _ = node.cast::<HtmlElement>().map(|element| element.focus());
    });
    use_effect_with((node.clone(), props.question.clone()), |(node, _)| {
        node.cast().iter().for_each(scroll_into_view)
    });
    html! {
        <div class="room-confirm" role="alertdialog" aria-label={&props.question} tabindex="-1" ref={node}>
            <p>{ &props.question }</p>
            <Button class="main" name={&props.action} onclick={props.onanswer.reform(|_| true)} />
            <Button name={shared.text(key!("room-cancel"))} onclick={props.onanswer.reform(|_| false)} />
        </div>
    }
}

/// Properties of [`ConfirmedButton`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ConfirmedButtonProps {
    pub(super) name: AttrValue,
    /// The icon that replaces the name.
    #[prop_or_default]
    pub(super) icon: Option<Icon>,
    pub(super) question: AttrValue,
    /// The label of the button that confirms.
    pub(super) action: AttrValue,
    pub(super) onconfirm: Callback<()>,
}

/// Renders a button that asks a question before it takes effect. The button stays in place, so a
/// double click confirms nothing.
#[component]
pub(super) fn ConfirmedButton(props: &ConfirmedButtonProps) -> Html {
    let is_asking = use_state_eq(|| false);
    let onclick = {
        let is_asking = is_asking.setter();
        Callback::from(move |_: MouseEvent| is_asking.set(true))
    };
    let onanswer = {
        let (is_asking, onconfirm) = (is_asking.setter(), props.onconfirm.clone());
        Callback::from(move |is_confirmed| {
            is_asking.set(false);
            if is_confirmed {
                onconfirm.emit(());
            }
        })
    };
    html! {
        <>
            <Button name={&props.name} icon={props.icon} compact={props.icon.is_some()} {onclick} />
            if *is_asking { <Confirm question={&props.question} action={&props.action} {onanswer} /> }
        </>
    }
}
