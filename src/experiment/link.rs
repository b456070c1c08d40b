//! A link, for use in lessons, that opens the election experiment.
//!
//! The presenter's window renders lessons too. To keep the experiment's code out of that binary,
//! the link only stores a request, which the experiment's view reads when it opens.

use std::cell::Cell;

use app_state::{Panel, UiAction};
use yew::prelude::*;

use crate::ui::shared::Shared;

thread_local! {
    static REQUEST: Cell<Option<String>> = const { Cell::new(None) };
}

/// Returns the settings of the link that was just clicked, if any.
pub(super) fn take_request() -> Option<String> {
    REQUEST.take()
}

/// Properties of [`ExperimentLink`].
#[derive(Clone, PartialEq, Properties)]
pub struct ExperimentLinkProps {
    /// The text form of a [`Setup`](experiment::Setup), such as `timeout=150-155`.
    pub setup: AttrValue,
    /// The link's text.
    pub children: Html,
}

/// Renders a link that opens the experiment and runs it, while the lesson stays on its current
/// page. The presenter's window cannot show the experiment, so there the link is rendered as plain
/// text.
#[component]
pub fn ExperimentLink(props: &ExperimentLinkProps) -> Html {
    let Some(shared) = use_context::<Shared>() else { return props.children.clone() };
    let setup = props.setup.clone();
    let onclick = move |_: MouseEvent| {
        REQUEST.set(Some(setup.to_string()));
        shared.dispatch(UiAction::Open(Panel::Experiment));
    };
    html! { <button type="button" class="lesson-link" {onclick}>{ props.children.clone() }</button> }
}
