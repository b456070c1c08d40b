//! The state of presenter mode, and the button that opens the presenter's window. In presenter
//! mode, the audience sees a simplified page called the *projector view*.

use app_state::keys::{Screen, ScreenEffect};
use text::key;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// The state of presenter mode. Components read it from a Yew context.
#[derive(Clone, PartialEq, Default)]
pub struct PresenterState {
    /// Whether the page shows the projector view.
    pub is_projected: bool,
    /// Whether a presenter's window is controlling the projector view. If so, the projector view
    /// hides its own controls.
    pub has_window: bool,
    /// Whether the screen is blanked.
    pub is_blank: bool,
    /// Whether the presenter has revealed the explanation and the speaker notes for the current
    /// page of the lesson.
    pub is_revealed: bool,
    /// The callback that opens the presenter's window.
    pub open: Callback<MouseEvent>,
    /// The callback that switches to the projector view, once the code for that view has loaded.
    pub project: Option<Callback<MouseEvent>>,
    /// The callback that switches to the projector view and starts the talk's timer.
    pub start_talk: Callback<MouseEvent>,
    /// The callback that restores a blanked screen.
    pub unblank: Callback<MouseEvent>,
    /// The callback that leaves the projector view.
    pub show_controls: Callback<MouseEvent>,
    /// The callback that changes the audience's screen in response to a key.
    pub onscreen: Callback<ScreenEffect>,
}

impl PresenterState {
    /// Returns the way in which the page is shown, unless it is embedded.
    pub(crate) fn screen(&self) -> Screen {
        match (self.is_projected, self.is_blank) {
            (false, _) => Screen::Page,
            (true, false) => Screen::Projected,
            (true, true) => Screen::Blank,
        }
    }
}

/// Properties of [`PresenterButton`].
#[derive(Clone, PartialEq, Properties)]
pub struct PresenterButtonProps {
    /// Whether to show only the icon.
    #[prop_or_default]
    pub compact: bool,
}

/// Renders the button that opens the presenter's window, unless that window is already open or the
/// page is embedded.
#[component]
pub fn PresenterButton(props: &PresenterButtonProps) -> Html {
    let shared = use_shared();
    match use_context::<Option<PresenterState>>()
        .flatten()
        .filter(|presenter| !presenter.has_window)
    {
        Some(presenter) => html! {
            <Button name={shared.text(key!("presenter-open"))} icon={Icon::Presenter}
                compact={props.compact} onclick={presenter.open} />
        },
        None => html! {},
    }
}
