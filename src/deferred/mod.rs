//! The code that the first render does not need: the views beside the table, the panels, the lessons, the
//! seats, the props, and the background work. It is loaded as soon as the table is drawn.
//!
//! In a release build it is a separate file, with all the code reachable only from [`DEFERRED`]. The code
//! of the first render hands a [`Part`] to [`Deferred`], and names none of the components behind it.

mod background;
mod fetch;
mod part;

use text::key;
use yew::prelude::*;

pub use self::background::{BackgroundProps, Provided};
pub use self::fetch::{DeferredState, Fetch, Source, fetch_with_texts, use_deferred};
pub use self::part::{DEFERRED, DeferredPart, Part};
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`Deferred`]: the part to draw.
#[derive(Clone, PartialEq, Properties)]
pub struct DeferredProps {
    /// The part of the page.
    pub part: Part,
}

/// Draws a part of the page as soon as it can be drawn.
#[component]
pub fn Deferred(props: &DeferredProps) -> Html {
    match use_context::<DeferredState>() {
        Some(DeferredState::Here(deferred)) => (deferred.draw)(props.part.clone()),
        Some(DeferredState::Coming) if props.part.is_awaited() => html! { <Coming /> },
        // That it does not come is said once for all parts, by the page.
        _ => props.part.placeholder(),
    }
}

/// Says that something is on its way.
#[component]
fn Coming() -> Html {
    let shared = use_shared();
    html! { <p class="deferred" role="status">{ shared.text(key!("deferred-coming")) }</p> }
}

/// Properties of [`MissingPart`]: a callback that fetches the deferred part again.
#[derive(Clone, PartialEq, Properties)]
pub struct MissingPartProps {
    /// Tries again.
    pub fetch: Callback<MouseEvent>,
}

/// Says that the deferred part can't be had, what that means and what to do; nothing where all is well.
#[component]
pub fn MissingPart(props: &MissingPartProps) -> Html {
    let shared = use_shared();
    if use_context::<DeferredState>() != Some(DeferredState::Missing) {
        return html! {};
    }
    html! {
        <div class="deferred" role="alert">
            <p>{ shared.text(key!("deferred-missing")) }</p>
            <Button class="main" name={shared.text(key!("deferred-again"))} onclick={props.fetch.clone()} />
        </div>
    }
}
