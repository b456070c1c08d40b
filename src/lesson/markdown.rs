//! Renders a lesson page's parsed Markdown. All text becomes text nodes, so a lesson cannot inject
//! markup.

use lesson::{Block, Inline, Link, PageChoice};
use yew::prelude::*;

use super::Library;
use super::control_link::ControlLink;
use super::glossary::{Definitions, TermLink};
use crate::experiment::ExperimentLink;
use crate::ui::prose::prose;

/// Renders blocks of text. A glossary link opens its definition below the block that contains it.
pub fn blocks(blocks: &[Block]) -> Html {
    let with_terms = |it: &Block| {
        let has_terms = it.links().iter().any(|link| matches!(link, Link::Glossary(_)));
        if has_terms { with_definitions(block(it)) } else { block(it) }
    };
    blocks.iter().map(with_terms).collect()
}

/// Renders blocks of text without wrapping each one in [`Definitions`].
pub(super) fn plain_blocks(blocks: &[Block]) -> Html {
    blocks.iter().map(block).collect()
}

/// Wraps rendered text so that clicking a glossary link in it shows the definition below the text.
pub(super) fn with_definitions(text: Html) -> Html {
    html! { <Definitions render={|definition: Vec<Block>| plain_blocks(&definition)}>{ text }</Definitions> }
}

fn block(it: &Block) -> Html {
    match it {
        Block::Heading(text) => html! { <h3>{ line(text) }</h3> },
        Block::Paragraph(text) => html! { <p>{ line(text) }</p> },
        Block::List(true, items) => {
            html! { <ol>{ for items.iter().map(|inner| item(inner)) }</ol> }
        }
        Block::List(false, items) => {
            html! { <ul>{ for items.iter().map(|inner| item(inner)) }</ul> }
        }
        Block::Code(code) => html! { <pre>{ code }</pre> },
        Block::Quote(inner) => match it.as_explanation() {
            Some(content) => html! { <div class="explanation">{ plain_blocks(content) }</div> },
            None => html! { <blockquote>{ plain_blocks(inner) }</blockquote> },
        },
        Block::Choices(choices) => {
            html! { <ol class="answered">{ for choices.iter().map(graded_choice) }</ol> }
        }
    }
}

fn item(inner: &[Block]) -> Html {
    match inner {
        [Block::Paragraph(text)] => html! { <li>{ line(text) }</li> },
        _ => html! { <li>{ plain_blocks(inner) }</li> },
    }
}

/// Renders one choice from a multiple-choice question, with its feedback and a symbol that shows
/// whether it is correct. The presenter window and the handout show choices this way.
fn graded_choice(choice: &PageChoice) -> Html {
    let symbol = if choice.is_correct { "✓ " } else { "✗ " };
    let separator = (!choice.feedback.is_empty()).then_some(" — ");
    html! { <li><b>{ symbol }{ line(&choice.answer) }</b>{ separator }{ line(&choice.feedback) }</li> }
}

pub(crate) fn line(text: &[Inline]) -> Html {
    prose(inlines(text))
}

fn inlines(text: &[Inline]) -> Html {
    text.iter().map(inline).collect()
}

fn inline(it: &Inline) -> Html {
    match it {
        Inline::Text(text) => html! { text },
        Inline::Code(code) => html! { <code>{ code }</code> },
        Inline::Strong(text) => html! { <strong>{ inlines(text) }</strong> },
        Inline::Emphasis(text) => html! { <em>{ inlines(text) }</em> },
        Inline::Link(Link::Web(to), text) => html! {
            <a href={to.clone()} target="_blank" rel="noopener noreferrer">{ inlines(text) }</a>
        },
        Inline::Link(Link::Lesson(slug), text) => html! {
            <LessonLink slug={slug.clone()}>{ inlines(text) }</LessonLink>
        },
        Inline::Link(Link::Glossary(id), text) => html! {
            <span><TermLink id={id.clone()}>{ inlines(text) }</TermLink></span>
        },
        Inline::Link(Link::Experiment(setup), text) => html! {
            <ExperimentLink setup={setup.clone()}>{ inlines(text) }</ExperimentLink>
        },
        Inline::Link(Link::Stage(target), text) => html! {
            <ControlLink target={target.clone()}>{ inlines(text) }</ControlLink>
        },
        Inline::Break => html! { <br /> },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct LessonLinkProps {
    slug: String,
    children: Html,
}

/// Renders a link to another lesson.
#[component]
fn LessonLink(props: &LessonLinkProps) -> Html {
    let library = use_context::<Library>();
    let slug = props.slug.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(library) = &library {
            library.open.emit((slug.clone(), 0));
        }
    });
    html! { <button type="button" class="lesson-link" {onclick}>{ props.children.clone() }</button> }
}
