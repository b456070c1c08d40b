//! The list of likely mistakes in a lesson file, which only the person who opened the file sees.

use std::rc::Rc;

use lesson::{Lesson, LessonWarning};
use text::key;
use yew::prelude::*;

use super::Library;
use crate::status::notice::quote_code;
use crate::ui::shared::use_shared;

/// The maximum number of warnings in the list. Its heading counts all of them.
const MAX_LISTED: usize = 50;

/// Properties of [`Warnings`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct WarningsProps {
    /// The open lesson.
    pub(super) lesson: Rc<Lesson>,
}

/// Renders the warnings once the course has loaded, because links are checked against it.
#[component]
pub(super) fn Warnings(props: &WarningsProps) -> Html {
    let texts = use_shared().texts;
    let catalog = use_context::<Library>().and_then(|library| library.catalog);
    let inputs = (props.lesson.source.clone(), catalog);
    let warnings = use_memo(inputs, |(text, catalog)| {
        let (Some(text), Some(catalog)) = (text, catalog) else { return Vec::new() };
        let has_lesson = |slug: &str| catalog.get(catalog.current_slug(slug)).is_some();
        lesson::warnings(text, &props.lesson, &has_lesson, catalog.glossary())
    });
    let item = |warning: &LessonWarning| {
        let sentence = quote_code(&texts, &explain::sentence(&texts, &warning.sentence));
        let args = [("line", warning.line.into()), ("sentence", sentence.into())];
        html! { <li>{ texts.with(key!("lesson-warning"), &args) }</li> }
    };
    let count = [("count", warnings.len().into())];
    html! {
        if !warnings.is_empty() {
            <details class="lesson-warnings" open=true>
                <summary>{ texts.with(key!("lesson-warnings"), &count) }</summary>
                <ul tabindex="0">{ for warnings.iter().take(MAX_LISTED).map(item) }</ul>
            </details>
        }
    }
}
