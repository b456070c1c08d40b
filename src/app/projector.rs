//! The header of the projector view, which is a simplified page meant for an audience. The header's
//! buttons open the lesson list, the presenter's window and a shared room.

use app_state::{Panel, UiAction};
use text::{Locale, key};
use yew::prelude::*;

use crate::status::safety::{Safety, SafetyProps};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::language_picker::Languages;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;
use crate::ui::{browser, focus};

/// Properties of [`ProjectorHeader`].
#[derive(Clone, PartialEq, Properties)]
pub struct ProjectorHeaderProps {
    /// The state of the safety properties.
    pub safety: SafetyProps,
    /// The callback that switches the language.
    pub onlanguage: Callback<Locale>,
}

/// Renders the header. If the presenter has blanked the screen, this also renders a black overlay
/// that covers the page.
#[component]
pub fn ProjectorHeader(props: &ProjectorHeaderProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten().unwrap_or_default();
    let toggle = |panel| shared.callback(UiAction::TogglePanel(panel));
    let onchoose = props.onlanguage.reform(|language| {
        // Otherwise the clicker's keys would go on choosing languages.
        focus::close_popover();
        language
    });
    html! {
        <>
            <header class="header">
                <h1>{ shared.text(key!("app-title")) }</h1>
                <Safety ..props.safety.clone() />
                <div class="header-buttons">
                    <Button class="presented-full" name={shared.text(key!("present-full-screen"))} key_name="F5"
                        onclick={|_| browser::set_full_screen(true)} />
                    if !presenter.has_window {
                        <Button name={shared.text(key!("button-lessons"))} key_name="E" onclick={toggle(Panel::Lessons)} />
                        <Button name={shared.text(key!("presenter-open"))} icon={Icon::Presenter} onclick={presenter.open} />
                        <Button name={shared.text(key!("button-room"))} key_name="J" onclick={toggle(Panel::Room)} />
                    }
                    <Button class="presented-out" name={shared.text(key!("present-exit"))} key_name="Escape"
                        onclick={presenter.show_controls} />
                </div>
                <div class="menu" popover="auto"><Languages {onchoose} /></div>
            </header>
            if presenter.is_blank {
                <div class="room-blank" onclick={presenter.unblank}></div>
            }
        </>
    }
}
