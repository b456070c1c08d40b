//! The header of the projector view, which is a simplified page meant for an audience.

use text::key;
use yew::prelude::*;

use crate::app::header::{HeaderProps, menu, menu_button};
use crate::status::safety::Safety;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;
use crate::ui::view_picker::Views;

/// Renders the header. If the presenter has blanked the screen, this also renders a black overlay
/// that covers the page.
#[component]
pub fn ProjectorHeader(props: &HeaderProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten().unwrap_or_default();
    html! {
        <>
            <header class="header">
                if let Some(scene) = props.scene.clone() {
                    <h1 class="scene">{ scene }</h1>
                } else {
                    <h1>{ shared.text(key!("app-title")) }</h1>
                }
                <Safety ..props.safety.clone() />
                <div class="header-buttons">
                    <Button class="presented-full" name={shared.text(key!("present-full-screen"))} key_name="F5"
                        onclick={|_| browser::set_full_screen(true)} />
                    if !presenter.has_window {
                        <Views view={props.view} has_options=true />
                        <Button class="presented-window" name={shared.text(key!("presenter-open"))} icon={Icon::Presenter} onclick={presenter.open} />
                    }
                    <Button class="presented-out" name={shared.text(key!("present-exit"))} key_name="Escape"
                        onclick={presenter.show_controls} />
                    { menu_button(&shared) }
                </div>
                { menu(&shared, props, true) }
            </header>
            if presenter.is_blank {
                <div class="room-blank" onclick={presenter.unblank}></div>
            }
        </>
    }
}
