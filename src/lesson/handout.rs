//! The printable handout for a track (a built-in lesson plan) or for a teacher's own plan. It
//! contains the lessons' pages with their explanations, tables of the cluster's state at key
//! points, and the glossary. Without the answers, it serves as a worksheet.

use std::rc::Rc;

use lesson::{Block, Inline, Lesson, Page, Track, VisibleText};
use text::{Texts, key};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::duration::duration_summary;
use super::focus::upcoming_concepts;
use super::moment::moment_table;
use super::planning::HANDOUT_PARAM;
use super::track_text::{objectives, track_name, track_topic};
use super::{Library, markdown, worksheet};
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// Properties of [`HandoutButton`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct HandoutButtonProps {
    /// The track, or `None` for a teacher's own plan.
    pub(super) track: Option<Track>,
    /// The lessons in teaching order.
    pub(super) lessons: Vec<Rc<Lesson>>,
}

/// Renders the button that opens a handout. While the handout is open, its ID is in the URL, so
/// users can link to it.
#[component]
pub(super) fn HandoutButton(props: &HandoutButtonProps) -> Html {
    let shared = use_shared();
    let is_open = use_state_eq(|| false);
    let id = props.track.map_or("plan", Track::id);
    {
        let is_open = is_open.setter();
        use_effect_with(id, move |&id| {
            is_open.set(browser::query_param(HANDOUT_PARAM).as_deref() == Some(id));
        });
    }
    use_effect_with(*is_open, move |&is_open| {
        let set_url_param = move |id: Option<&str>| {
            if is_open {
                browser::set_query_param(HANDOUT_PARAM, id.map(str::to_owned));
            }
        };
        set_url_param(Some(id));
        move || set_url_param(None)
    });
    let set_open = |should_open: bool| {
        let is_open = is_open.setter();
        Callback::from(move |_: MouseEvent| is_open.set(should_open))
    };
    // Render the handout outside the app's root element, because the app is hidden while the
    // handout is shown.
    let body = is_open.then(|| web_sys::window()?.document()?.body()).flatten();
    let handout = body.map(|body| {
        let HandoutButtonProps { track, lessons } = props.clone();
        create_portal(
            html! { <Handout {track} {lessons} onclose={set_open(false)} /> },
            body.into(),
        )
    });
    let verb = shared.text(key!("handout-open"));
    let name = shared.text(props.track.map_or(key!("plan-title"), track_name));
    let label = [("action", verb.to_string().into()), ("track", name.to_string().into())];
    html! {
        <>
            <button type="button" class="button" onclick={set_open(true)}
                aria-label={shared.texts.with(key!("track-action"), &label)}>{ verb }</button>
            { handout }
        </>
    }
}

/// Properties of [`Handout`].
#[derive(Clone, PartialEq, Properties)]
pub struct HandoutProps {
    /// The track, or `None` for a teacher's own plan.
    pub track: Option<Track>,
    /// The lessons in teaching order.
    pub lessons: Vec<Rc<Lesson>>,
    /// The callback that closes the handout.
    pub onclose: Callback<MouseEvent>,
}

/// Renders a handout, along with Print and Close buttons that do not appear on the printout.
#[component]
pub fn Handout(props: &HandoutProps) -> Html {
    let shared = use_shared();
    let catalog = use_context::<Library>().unwrap_or_default().catalog.unwrap_or_default();
    let texts = &shared.texts;
    let with_answers = use_state_eq(|| true);
    let toggle_answers = {
        let with_answers = with_answers.clone();
        move |_: Event| with_answers.set(!*with_answers)
    };
    let legend = if *with_answers { key!("handout-legend") } else { key!("handout-legend-blank") };
    let node = use_node_ref();
    {
        let node = node.clone();
        // Focus the handout so that Page Up and Page Down scroll it. It does no harm if this fails.
        use_effect_with((), move |()| drop(node.cast::<HtmlElement>().map(|it| it.focus())));
    }
    let name = texts.get(props.track.map_or(key!("plan-title"), track_name));
    let term = |entry: &lesson::GlossaryEntry| {
        html! { <div><dt>{ &entry.term }</dt><dd>{ markdown::plain_blocks(&entry.definition) }</dd></div> }
    };
    // A story explains what the other lessons ask.
    let lessons = props.lessons.iter().filter(|it| *with_answers || !it.is_story);
    let glossary = catalog.glossary().entries();
    html! {
        <main class="handout" tabindex="0" ref={node} aria-labelledby="handout-title">
            <div class="handout-controls">
                <Button class="main" name={shared.text(key!("handout-print"))} onclick={|_| browser::print()} />
                <label>
                    <input type="checkbox" checked={*with_answers} onchange={toggle_answers} />
                    { texts.get(key!("handout-answers")) }
                </label>
                <Button name={shared.text(key!("button-close"))} icon={Icon::Cross} onclick={props.onclose.clone()} />
            </div>
            <article>
                <h1 id="handout-title">{ texts.with(key!("handout-title"), &[("name", name.into())]) }</h1>
                <p class="handout-about">
                    if let Some(track) = props.track { { texts.get(track_topic(track)) }{ " · " } }
                    { duration_summary(texts, &props.lessons) }
                </p>
                if let Some(track) = props.track { { objectives(texts, track) } }
                <p class="handout-legend">{ texts.get(legend) }</p>
                { for (1..).zip(lessons).map(|(number, lesson)| chapter(texts, number, lesson, *with_answers)) }
                if !glossary.is_empty() {
                    <h2>{ texts.get(key!("glossary-title")) }</h2>
                    <dl class="handout-glossary">{ for glossary.iter().map(term) }</dl>
                }
            </article>
        </main>
    }
}

/// Renders one lesson of the handout. Its summary and its key moments would give answers away.
fn chapter(texts: &Texts, number: usize, lesson: &Lesson, with_answers: bool) -> Html {
    let moments = if with_answers { lesson.key_moments() } else { worksheet::moments(lesson) };
    let page = |(index, page): (usize, &Page)| {
        let moment = moments.iter().find(|(at, _)| *at == index);
        let hidden = if lesson.is_story { upcoming_concepts(lesson, index) } else { Vec::new() };
        let printed = |block: &Block| question_or_text(lesson, index, block, with_answers);
        let VisibleText { body, explanation } = page.visible_text(with_answers);
        html! {
            <li>
                <div class="handout-text">
                    { for body.iter().map(printed) }
                    if !explanation.is_empty() {
                        <div class="explanation">
                            { for explanation.iter().map(printed) }
                        </div>
                    }
                </div>
                if let Some((_, cluster)) = moment { { moment_table(texts, cluster, &hidden) } }
            </li>
        }
    };
    html! {
        <section>
            <h2>{ format!("{number}. {}", lesson.title) }</h2>
            <p class="handout-about">
                if with_answers { { &lesson.summary } }
                if !lesson.paper.is_empty() { { format!(" ({})", lesson.paper) } }
            </p>
            <ol class="handout-pages">{ for lesson.pages.iter().enumerate().map(page) }</ol>
        </section>
    }
}

/// Renders one Markdown block from a lesson page. A question's choices are shuffled into the same
/// order as on screen.
fn question_or_text(lesson: &Lesson, page: usize, block: &Block, with_answers: bool) -> Html {
    let printed = match block {
        Block::Choices(choices) => {
            let shuffled = lesson.choice_order(page).into_iter().map(|nth| choices[nth].clone());
            if !with_answers {
                let items = shuffled.map(|it| html! { <li>{ markdown::line(&it.answer) }</li> });
                return html! { <ol class="unanswered">{ for items }</ol> };
            }
            Block::Choices(shuffled.collect())
        }
        Block::Paragraph(line) if !with_answers => {
            Block::Paragraph(without_screen_hints(&worksheet::without_recap(line)))
        }
        Block::Paragraph(line) => Block::Paragraph(without_screen_hints(line)),
        block => block.clone(),
    };
    markdown::plain_blocks(&[printed])
}

/// Removes the hints about what to click or watch, which a lesson writes in italics and parentheses.
fn without_screen_hints(line: &[Inline]) -> Vec<Inline> {
    let is_hint = |parts: &[Inline]| {
        matches!(parts.first(), Some(Inline::Text(text)) if text.starts_with(['(', '（']))
            && matches!(parts.last(), Some(Inline::Text(text)) if text.ends_with([')', '）']))
    };
    let mut printed = Vec::new();
    for part in line {
        match part {
            Inline::Emphasis(inner) if is_hint(inner) => {
                if let Some(Inline::Text(before)) = printed.last_mut() {
                    before.truncate(before.trim_end().len());
                }
            }
            part => printed.push(part.clone()),
        }
    }
    printed
}
