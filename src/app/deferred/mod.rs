//! The deferred code, which is everything that the main view does not need: the diagram, the
//! panels, lessons, the role-play, the print view and background tasks. This code is fetched as
//! soon as the cluster is on screen. A participant in a room fetches only [`PARTICIPANT`] at first,
//! and [`GAMES`] once they have joined.
//!
//! In a release build, everything reachable only from [`DEFERRED`] goes into separate files. Code
//! that runs before the first paint must therefore never refer to a deferred component directly. To
//! render one, it passes a [`Part`] to [`Deferred`].

mod background;
mod fetch;
mod part;

use text::key;
use yew::prelude::*;

pub use self::background::{BackgroundProps, Provided, ProvidedTools, ToolsProps};
use self::fetch::Status;
pub use self::fetch::{DeferredState, Fetch, Source, fetch_with_texts, use_deferred};
pub use self::part::{DEFERRED, DeferredPart, GAMES, PARTICIPANT, Part, Scope};
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`Deferred`].
#[derive(Clone, PartialEq, Properties)]
pub struct DeferredProps {
    /// The part to render.
    pub part: Part,
}

/// Renders a part of the page once its code has loaded.
#[component]
pub fn Deferred(props: &DeferredProps) -> Html {
    let Some(DeferredState { code, status }) = use_context::<DeferredState>() else {
        return html! {};
    };
    // If the download failed, `LoadError` shows a single error for all the parts.
    code.and_then(|code| (code.render)(props.part.clone())).unwrap_or_else(|| {
        html! {
            <>
                // An empty screen hides the phone's own cluster, which is not the game's.
                if matches!(props.part, Part::GameScreens) { <div class="phone" /> }
                if status == Status::Loading && props.part.needs_loading_message() { <Loading /> }
            </>
        }
    })
}

/// Renders a loading message.
#[component]
fn Loading() -> Html {
    let shared = use_shared();
    html! { <p class="deferred" role="status">{ shared.text(key!("deferred-loading")) }</p> }
}

/// Properties of [`LoadError`].
#[derive(Clone, PartialEq, Properties)]
pub struct LoadErrorProps {
    /// The callback that retries the download.
    pub fetch: Callback<MouseEvent>,
}

/// Renders an error with a retry button if the deferred code failed to load.
#[component]
pub fn LoadError(props: &LoadErrorProps) -> Html {
    let shared = use_shared();
    let Some(DeferredState { code, status: Status::Failed }) = use_context::<DeferredState>()
    else {
        return html! {};
    };
    // A participant already has the code that sends their answers.
    let error = if code.is_some() { key!("deferred-incomplete") } else { key!("deferred-missing") };
    html! {
        <div class="deferred" role="alert">
            <p>{ shared.text(error) }</p>
            <Button class="main" name={shared.text(key!("deferred-again"))} onclick={props.fetch.clone()} />
        </div>
    }
}
