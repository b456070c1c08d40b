//! Tracks the space-time diagram's focused row and the row or arrow under the pointer. Rows have no
//! event listeners of their own. Instead, we use the pointer's coordinates to work out which row it
//! is over.

use cluster::EnvelopeId;
use web_sys::Element;
use yew::prelude::*;

use super::run::Target;
use super::scroll::{ScrollPosition, ScrollWindow};

/// The diagram's selection: the focused row, and the row or arrow under the pointer.
#[derive(Clone)]
pub(crate) struct Selection {
    focus: UseStateHandle<Option<u64>>,
    hovered: UseStateHandle<Option<Target>>,
}

/// The pointer event handlers for the diagram's scroll area.
pub(crate) struct PointerCallbacks {
    pub(crate) onmousemove: Callback<MouseEvent>,
    pub(crate) onmouseleave: Callback<MouseEvent>,
    pub(crate) onclick: Callback<MouseEvent>,
}

/// The focus and keyboard event handlers for the diagram's scroll area.
pub(crate) struct KeyCallbacks {
    pub(crate) onfocus: Callback<FocusEvent>,
    pub(crate) onblur: Callback<FocusEvent>,
    pub(crate) onkeydown: Callback<KeyboardEvent>,
}

/// Returns the selection, which is initially empty.
#[hook]
pub(crate) fn use_selection() -> Selection {
    Selection { focus: use_state_eq(|| None), hovered: use_state_eq(|| None) }
}

impl Selection {
    /// Returns the focused row.
    pub(crate) fn focus(&self) -> Option<u64> {
        *self.focus
    }

    /// Returns what the tooltip should describe: the row or arrow under the pointer, or else the
    /// focused row. Returns `None` if that row is past the end of a run of `len` rows.
    pub(crate) fn tooltip_target(&self, len: u64) -> Option<Target> {
        self.hovered.or(self.focus.map(Target::Row)).filter(|it| it.row() < len)
    }

    /// Returns the pointer handlers. Hovering shows a tooltip, and clicking seeks to the clicked
    /// row.
    pub(crate) fn pointer_callbacks(
        &self,
        window: &ScrollWindow,
        len: u64,
        seek: &Callback<u64>,
    ) -> PointerCallbacks {
        let onmousemove = {
            let (window, hovered) = (window.clone(), self.hovered.clone());
            Callback::from(move |event: MouseEvent| {
                let envelope = message_under(&event);
                hovered.set(window.row_at(&event, len).map(|row| match envelope {
                    Some(envelope) => Target::Arrow(row, envelope),
                    None => Target::Row(row),
                }));
            })
        };
        let onmouseleave = {
            let hovered = self.hovered.clone();
            Callback::from(move |_: MouseEvent| hovered.set(None))
        };
        let (window, focus, seek) = (window.clone(), self.focus.clone(), seek.clone());
        let onclick = Callback::from(move |event: MouseEvent| {
            if let Some(row) = window.row_at(&event, len) {
                focus.set(Some(row));
                seek.emit(row);
            }
        });
        PointerCallbacks { onmousemove, onmouseleave, onclick }
    }

    /// Returns the keyboard handlers. The arrow keys move the focus, and Enter seeks to the focused
    /// row.
    pub(crate) fn key_callbacks(
        &self,
        window: &ScrollWindow,
        ScrollPosition { len, position, .. }: ScrollPosition,
        follows: &UseStateHandle<bool>,
        seek: &Callback<u64>,
    ) -> KeyCallbacks {
        let current_row = position.saturating_sub(1);
        let onfocus = {
            let focus = self.focus.clone();
            Callback::from(move |_: FocusEvent| {
                if focus.is_none() && len > 0 {
                    focus.set(Some(current_row.min(len - 1)));
                }
            })
        };
        let onblur = {
            let focus = self.focus.clone();
            Callback::from(move |_: FocusEvent| focus.set(None))
        };
        let (selection, window) = (self.clone(), window.clone());
        let (follows, seek) = (follows.clone(), seek.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            let Some(last) = len.checked_sub(1) else { return };
            let focused = selection.focus.unwrap_or(current_row).min(last);
            let row = match event.key().as_str() {
                "ArrowUp" => focused.saturating_sub(1),
                "ArrowDown" => (focused + 1).min(last),
                "Home" => 0,
                "End" => last,
                "Enter" => {
                    seek.emit(focused);
                    focused
                }
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            selection.hovered.set(None);
            selection.focus.set(Some(row));
            follows.set(false);
            window.scroll_into_view(row, false);
        });
        KeyCallbacks { onfocus, onblur, onkeydown }
    }
}

/// Returns the message whose arrow is under the pointer.
fn message_under(event: &MouseEvent) -> Option<EnvelopeId> {
    let target = event.target_dyn_into::<Element>()?;
    let arrow = target.closest("[data-arrow]").ok()??;
    arrow.get_attribute("data-arrow")?.parse().ok().map(EnvelopeId)
}
