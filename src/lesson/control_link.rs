//! Highlight links in a lesson's text. A link to a control that opens a panel opens that panel too.

use app_state::{Panel, UiAction};
use lesson::Target;
use yew::prelude::*;

/// The context that lets links open panels. It is absent where the text is shown without the
/// controls: in the handout, the presenter window and a room participant's view.
#[derive(Clone, PartialEq)]
pub(super) struct PanelOpener(pub(super) Callback<UiAction>);

/// Properties of [`ControlLink`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ControlLinkProps {
    /// The element that the link highlights.
    pub(super) target: Target,
    /// The link's text.
    pub(super) children: Html,
}

/// Renders the text of a highlight link, as a button if its target opens a panel.
#[component]
pub(super) fn ControlLink(props: &ControlLinkProps) -> Html {
    let text = html! { <mark>{ props.children.clone() }</mark> };
    let Some((PanelOpener(opener), panel)) = use_context().zip(Panel::opened_by(&props.target))
    else {
        return text;
    };
    let onclick = opener.reform(move |_: MouseEvent| UiAction::Open(panel));
    html! { <button type="button" class="lesson-link control-link" {onclick}>{ text }</button> }
}
