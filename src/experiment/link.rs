//! A link that opens the election experiment from a lesson.
//!
//! The presenter window also renders lessons, but it is a separate binary and should not have to
//! include the experiment's code. So clicking the link only stores the requested settings and asks
//! the app to open the experiment's view, which then reads them.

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

/// Renders a link that opens the experiment and runs it. The lesson stays on its current page. The
/// presenter window cannot show the experiment, so it gets plain text instead of a link.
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
