//! Lets the up and down arrows change the number in a text field.

use std::rc::Rc;

use text::Texts;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::number::{NumberUnit, read_whole};

/// Returns the `onkeydown` callback of a number field, or of the element around it. The field reports
/// the new number as if it had been typed. Text that is not a number stays as it is.
pub(crate) fn step_on_arrows(
    texts: &Rc<Texts>,
    unit: NumberUnit,
    (min, max): (u64, u64),
) -> Callback<KeyboardEvent> {
    let texts = texts.clone();
    Callback::from(move |event: KeyboardEvent| {
        let step = match event.key().as_str() {
            "ArrowUp" => 1,
            "ArrowDown" => -1,
            _ => return,
        };
        let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let typed = field.value();
        let number = read_whole(&texts, &typed, unit).or(typed.is_empty().then_some(0));
        let next = number.map(|number| number.saturating_add_signed(step).clamp(min, max));
        event.prevent_default();
        if let Some(text) = next.map(|next| next.to_string()).filter(|text| *text != typed) {
            field.set_value(&text);
            for name in ["input", "change"] {
                // This fails only for an invalid event name.
                let _ = Event::new(name).map(|report| field.dispatch_event(&report));
            }
        }
    })
}
