//! The places that a presenter can jump to: the open lesson's pages, the talk's scenes and the lessons.

use std::rc::Rc;

use app_state::sync::duration;
use lesson::{Catalog, Lesson, Plan};
use presenter_protocol::message::{LessonPosition, PresenterCommand};
use text::{Key, Texts, key, truncate};
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::lesson::duration::plan_summary;

/// The number of characters to which the first words of a page are shortened.
const MAX_TITLE_CHARS: usize = 70;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct OutlineProps {
    pub(super) texts: Rc<Texts>,
    /// The names of the talk's scenes.
    pub(super) scenes: Vec<String>,
    /// The index of the current scene.
    pub(super) scene: Option<usize>,
    /// The stage's lesson and the position in it.
    pub(super) open: Option<(Rc<Lesson>, LessonPosition)>,
    pub(super) plan: Plan,
    /// All lessons, once they have loaded.
    pub(super) catalog: Option<Rc<Catalog>>,
    pub(super) lessons_failed: bool,
    /// Whether the plan includes the games on the phones.
    pub(super) plays_games: bool,
    pub(super) is_connected: bool,
    pub(super) oncommand: Callback<PresenterCommand>,
}

/// Renders the lists. The whole course is collapsed if the presenter has something of their own.
#[component]
pub(super) fn Outline(props: &OutlineProps) -> Html {
    let shown = props.open.as_ref().filter(|(_, position)| !position.is_closed);
    let page = shown.map(|(_, position)| position.page);
    let area = use_current_in_view((page, props.scene));
    let pages = shown.map(|(lesson, _)| {
        let titles = lesson.pages.iter().map(|page| truncate(&page.title(), MAX_TITLE_CHARS));
        props.numbered(key!("presenter-pages"), titles.collect(), page, PresenterCommand::Page)
    });
    let scenes = (!props.scenes.is_empty()).then(|| {
        let names = props.scenes.clone();
        props.numbered(key!("talk-title"), names, props.scene, PresenterCommand::Scene)
    });
    let is_expanded = !props.plan.is_empty() || (pages.is_none() && scenes.is_none());
    let title = if props.plan.is_empty() { key!("lessons-title") } else { key!("plan-title") };
    html! {
        <div class="presenter-lessons" ref={area}>
            { pages }
            { scenes }
            <nav aria-labelledby="presenter-lessons">
                <details open={is_expanded}>
                    <summary><h2 id="presenter-lessons">{ props.texts.get(title) }</h2></summary>
                    { props.lessons() }
                </details>
            </nav>
        </div>
    }
}

/// Scrolls the first list's current entry to the upper part of the area whenever `place` changes.
#[hook]
fn use_current_in_view(place: (Option<usize>, Option<usize>)) -> NodeRef {
    let area = use_node_ref();
    use_effect_with((area.clone(), place), |(area, _)| {
        let Some(area) = area.cast::<HtmlElement>() else { return };
        if let Ok(Some(current)) = area.query_selector("[aria-current]") {
            let offset =
                current.get_bounding_client_rect().top() - area.get_bounding_client_rect().top();
            area.set_scroll_top(area.scroll_top() + offset as i32 - area.client_height() / 3);
        }
    });
    area
}

impl OutlineProps {
    fn entry(&self, is_current: bool, command: PresenterCommand, content: Html) -> Html {
        html! {
            <li>
                <button type="button" class="lesson-entry" aria-current={is_current.then_some("true")}
                    disabled={!self.is_connected} onclick={self.oncommand.reform(move |_| command.clone())}>
                    { content }
                </button>
            </li>
        }
    }

    /// Renders a numbered list, in which a click on an entry sends `command` with its index.
    fn numbered(
        &self,
        title: Key,
        names: Vec<String>,
        current: Option<usize>,
        command: fn(usize) -> PresenterCommand,
    ) -> Html {
        let entry = |(index, name): (usize, String)| {
            let content = html! { <span>{ format!("{}. {name}", index + 1) }</span> };
            self.entry(current == Some(index), command(index), content)
        };
        html! {
            <nav aria-label={self.texts.get(title)}>
                <h2>{ self.texts.get(title) }</h2>
                <ol>{ for names.into_iter().enumerate().map(entry) }</ol>
            </nav>
        }
    }

    /// Renders the lessons in the plan, or all lessons if there is no plan.
    fn lessons(&self) -> Html {
        let Some(catalog) = &self.catalog else {
            let status = if self.lessons_failed {
                key!("notice-no-lessons")
            } else {
                key!("lessons-loading")
            };
            return html! { <p role="status">{ self.texts.get(status) }</p> };
        };
        let lessons = if self.plan.is_empty() {
            catalog.lessons().to_vec()
        } else {
            self.plan.lessons(catalog)
        };
        let entry = |lesson: &Rc<Lesson>| {
            let minutes = duration::minutes(std::slice::from_ref(lesson), self.plays_games);
            let content = html! { <>
                <span>{ &lesson.title }</span>
                <small>{ self.texts.with(key!("lessons-minutes"), &[("minutes", minutes.into())]) }</small>
            </> };
            let is_open = self.open.as_ref().is_some_and(|(open, _)| open.slug == lesson.slug);
            self.entry(is_open, PresenterCommand::Open(lesson.slug.clone(), 0), content)
        };
        html! { <>
            <p class="presenter-soft">{ plan_summary(&self.texts, &lessons, self.plays_games) }</p>
            <ol>{ for lessons.iter().map(entry) }</ol>
        </> }
    }
}
