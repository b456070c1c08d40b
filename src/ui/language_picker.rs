//! The language selector.

use text::{Locale, key};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::ui::icon::Icon;
use crate::ui::select::use_select_value;
use crate::ui::shared::use_shared;

/// Properties of [`Languages`].
#[derive(Clone, PartialEq, Properties)]
pub struct LanguagesProps {
    /// The callback that receives the chosen language.
    pub onchoose: Callback<Locale>,
}

/// Renders the selector. Each language is listed by its native name.
#[component]
pub fn Languages(props: &LanguagesProps) -> Html {
    let shared = use_shared();
    let current = Locale::of(&shared.texts);
    let field = use_select_value(current.code());
    let onchange = props.onchoose.reform(move |event: Event| {
        let field: HtmlSelectElement = event.target_unchecked_into();
        let chosen = Locale::from_tag(&field.value()).unwrap_or(current);
        // Keep showing the current language until the new texts have loaded.
        field.set_value(current.code());
        chosen
    });
    let option = |language: Locale| {
        html! {
            <option value={language.code()} lang={language.tag()}
                selected={language == current}>{ language.name() }</option>
        }
    };
    html! {
        <label class="language">
            { Icon::Language.draw() }
            <select ref={field} aria-label={shared.text(key!("language-label"))} aria-keyshortcuts="Y"
                title={shared.text(key!("language-label"))} {onchange}>
                { for Locale::all().map(option) }
            </select>
        </label>
    }
}
