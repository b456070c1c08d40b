//! The text of a lesson page: its body, its question and, once the page is finished, its
//! explanation.

use std::rc::Rc;
use std::slice;

use app_state::{Panel, Reading};
use lesson::{Block, VisibleText};
use text::key;
use web_sys::Element;
use yew::prelude::*;

use super::control_link::PanelOpener;
use super::glossary::scroll_into_view;
use super::highlights::Highlights;
use super::markdown;
use super::question::page_question;
use crate::ui::fit::use_fit;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;

/// Properties of [`PageText`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct PageTextProps {
    /// The lesson and the user's progress through it.
    pub(super) reading: Rc<Reading>,
    /// Whether there is an audience. If so, answers are not revealed until the audience has had a
    /// chance to discuss them.
    pub(super) has_audience: bool,
    /// The results of an audience poll.
    pub(super) results: Html,
    /// Whether a panel is open.
    pub(super) has_panel: bool,
}

/// Renders the page's text and highlights the UI elements that it links to. The explanation appears
/// when the user finishes the page or a presenter reveals it, and we then scroll it into view.
#[component]
pub(super) fn PageText(props: &PageTextProps) -> Html {
    let shared = use_shared();
    let PageTextProps { reading, has_audience, results, has_panel } = props;
    let presenter = use_context::<Option<PresenterState>>().flatten().filter(|it| it.is_projected);
    let is_revealed = presenter.as_ref().is_some_and(|presenter| presenter.is_revealed);
    let (lesson, page) = (reading.lesson(), &reading.lesson().pages[reading.page()]);
    let VisibleText { body, explanation } =
        page.visible_text(reading.is_explained() || is_revealed);
    let shows_explanation = !explanation.is_empty();
    let key = format!("{} {} {}", lesson.slug, reading.page(), reading.is_repeated());
    let area = use_fit();
    {
        let area = area.clone();
        use_effect_with((key.clone(), shows_explanation, is_revealed), move |_| {
            let Some(area) = area.cast::<Element>() else { return };
            match area.query_selector(".explanation") {
                Ok(Some(answer)) => scroll_into_view(&answer),
                _ => area.set_scroll_top(0),
            }
        });
    }
    let block = |block: &Block| match block {
        Block::Choices(_) => page_question(reading, *has_audience, results.clone()),
        block => markdown::blocks(slice::from_ref(block)),
    };
    let explained =
        Some(page.explanation_targets()).filter(|targets| shows_explanation && !targets.is_empty());
    let mut targets = explained.unwrap_or_else(|| reading.text_targets());
    // In an open panel, the task highlights its own control.
    targets.retain(|target| !has_panel || Panel::opened_by(target).is_none());
    let opener = use_callback((), {
        let shared = shared.clone();
        move |action, ()| shared.dispatch(action)
    });
    html! {
        <ContextProvider<PanelOpener> context={PanelOpener(opener)}>
            <div class={classes!("lesson-text", shows_explanation.then_some("explained"))}
                aria-live="polite" tabindex="0" role="group" aria-labelledby="lesson-title"
                id="lesson-text" aria-describedby="lesson-text" ref={area}>
                <key={key}>
                    { for body.iter().map(block) }
                    if shows_explanation {
                        <div class="explanation" data-explanation="">
                            <b class="visually-hidden">{ shared.text(key!("lesson-explanation")) }</b>
                            { markdown::blocks(&explanation) }
                        </div>
                    }
                </>
            </div>
            <Highlights {targets} />
        </ContextProvider<PanelOpener>>
    }
}
