//! Keeps a `<select>` in sync with the app state.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Returns a `NodeRef` to attach to a `<select>`, and updates that element whenever `value`
/// changes. The `selected` attribute is not enough: browsers ignore it after the user has made a
/// choice, and Firefox ignores it once the option has been rendered.
#[hook]
pub fn use_select_value(value: &'static str) -> NodeRef {
    let field = use_node_ref();
    {
        let field = field.clone();
        use_effect_with(value, move |value| {
            if let Some(field) = field.cast::<HtmlSelectElement>() {
                field.set_value(value);
            }
        });
    }
    field
}
