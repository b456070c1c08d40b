//! The lesson list panel. It shows the tracks (built-in lesson plans), the lessons grouped by
//! topic, the glossary and a search field.

use std::rc::Rc;

use app_state::{LessonAction, Panel, Reading, UiAction};
use lesson::{AnswerLocation, Catalog, FoundPage, GlossaryEntry, Lesson, LessonIndex, Plan, Track};
use text::key;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::continuation::{Continuation, continuation};
use super::course::open_course;
use super::duration::duration_summary;
use super::plan_form::PlanForm;
use super::planning::Planning;
use super::progress_file::ProgressFile;
use super::results::other_attempts;
use super::tracks::TrackCard;
use super::{Library, markdown};
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::presenter::PresenterButton;
use crate::ui::prose::prose;
use crate::ui::shared::{Shared, use_shared};

/// The maximum number of glossary definitions in the search results.
const MAX_TERM_RESULTS: usize = 3;
/// The maximum number of "Common questions" entries in the search results.
const MAX_QUESTION_RESULTS: usize = 6;

/// Properties of [`LessonList`].
#[derive(Clone, PartialEq, Properties)]
pub struct LessonListProps {
    /// The lesson that the user opened most recently, even if they have since closed it.
    pub current: Option<Rc<Reading>>,
}

/// Renders the course overview, or the search results if the user has typed a query.
#[component]
pub fn LessonList(props: &LessonListProps) -> Html {
    let shared = use_shared();
    let library = use_context::<Library>().unwrap_or_default();
    let query = use_state_eq(String::new);
    let node = use_focus(library.catalog.is_some());
    let texts = shared.texts.clone();
    let index = use_memo((library.catalog.clone(), texts), |(catalog, texts)| {
        let rule_name = |rule| explain::rule_name(texts, rule);
        catalog.as_ref().map_or_default(|catalog| LessonIndex::new(catalog, &rule_name))
    });
    let Some(catalog) = library.catalog.clone() else {
        return html! {
            <section class="lessons" aria-labelledby="lessons-title">
                <h2 id="lessons-title">{ shared.text(key!("lessons-title")) }</h2>
                <p role="status">{ shared.text(key!("lessons-loading")) }</p>
            </section>
        };
    };
    let content = match query.trim() {
        "" => html! { <Overview {catalog} current={props.current.clone()} /> },
        query => search_results(&shared, &index, query, props.current.as_ref()),
    };
    let open_best = open_best_match_callback(&shared, index);
    html! {
        <section class="lessons" aria-labelledby="lessons-title">
            <div class="panel-top">
                <h2 id="lessons-title">{ shared.text(key!("lessons-title")) }</h2>
                <SearchField {query} {open_best} />
                <Button name={shared.text(key!("exam-button"))} key_name="O"
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Exam))} />
                { course_button(&shared) }
                <PresenterButton />
                <Button name={shared.text(key!("button-close"))} icon={Icon::Cross} compact=true
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Lessons))} />
            </div>
            <div class="lessons-columns" tabindex="0" role="group" ref={node}
                aria-label={shared.text(key!("lessons-title"))}>
                { content }
            </div>
        </section>
    }
}

/// Renders the definitions, lessons and questions that match a query, best match first.
fn search_results(
    shared: &Shared,
    index: &LessonIndex,
    query: &str,
    current: Option<&Rc<Reading>>,
) -> Html {
    let (terms, found) = (index.terms(query), index.lessons(query));
    let excerpts: Vec<_> = found.iter().map(|found| index.excerpt(found, query)).collect();
    let answers: Vec<_> = index.answers(query).cloned().collect();
    if terms.is_empty() && found.is_empty() && answers.is_empty() {
        return html! { <p role="status">{ shared.text(key!("lessons-none")) }</p> };
    }
    html! {
        <>
            if !terms.is_empty() {
                <h3>{ shared.text(key!("glossary-title")) }</h3>
                { glossary(terms.into_iter().take(MAX_TERM_RESULTS)) }
            }
            if !answers.is_empty() {
                <h3>{ shared.text(key!("lessons-questions")) }</h3>
                { questions(answers.into_iter().take(MAX_QUESTION_RESULTS)) }
            }
            if !found.is_empty() { <LessonResults {found} {excerpts} current={current.cloned()} /> }
        </>
    }
}

fn glossary<'a>(entries: impl Iterator<Item = &'a GlossaryEntry>) -> Html {
    let entry = |entry: &GlossaryEntry| {
        html! {
            <div key={entry.id.clone()} data-term-id={entry.id.clone()}>
                <dt>{ &entry.term }</dt><dd>{ markdown::blocks(&entry.definition) }</dd>
            </div>
        }
    };
    html! { <dl class="glossary">{ for entries.map(entry) }</dl> }
}

fn questions(answers: impl Iterator<Item = AnswerLocation>) -> Html {
    html! { <ul class="questions">{ for answers.map(|answer| html! { <QuestionLink {answer} /> }) }</ul> }
}

/// Renders the course overview. The tracks come first. They are followed by collapsible sections
/// for the topics, the glossary and common questions. The editor for a custom lesson plan comes
/// last.
#[component]
fn Overview(props: &CourseProps) -> Html {
    let shared = use_shared();
    let planning = use_context::<Planning>();
    let CourseProps { catalog, current } = props;
    let track = |&track: &Track| html! { <TrackCard {track} catalog={catalog.clone()} reading={current.clone()} /> };
    let topic = |lessons: Vec<Rc<Lesson>>| {
        let (title, detail) =
            (lessons[0].chapter.clone(), duration_summary(&shared.texts, &lessons));
        html! {
            <Disclosure {title} {detail}>
                <Chapter {lessons} current={current.clone()} />
            </Disclosure>
        }
    };
    let terms = catalog.glossary().entries();
    html! {
        <>
            <NextLesson catalog={catalog.clone()} current={current.clone()} />
            <ul class="tracks">{ for Track::ALL.iter().map(track) }</ul>
            <h3>{ shared.text(key!("lessons-topics")) }</h3>
            <div class="folds">{ for by_chapter(catalog.lessons()).into_iter().map(topic) }</div>
            <h3>{ shared.text(key!("lessons-reference")) }</h3>
            <div class="folds">
                if !terms.is_empty() {
                    <Disclosure title={shared.text(key!("glossary-title"))}>{ glossary(terms.iter()) }</Disclosure>
                }
                <Disclosure title={shared.text(key!("lessons-questions"))}>{ questions(catalog.answers()) }</Disclosure>
            </div>
            <h3>{ shared.text(key!("progress-title")) }</h3>
            <ProgressFile />
            if let Some(planning) = planning {
                <PlanForm lessons={planning.plan.lessons(catalog)} {planning} />
            }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct DisclosureProps {
    title: AttrValue,
    /// Extra text to show after the title, such as the number of lessons.
    #[prop_or_default]
    detail: AttrValue,
    children: Html,
}

/// Renders a heading that shows and hides its content.
#[component]
fn Disclosure(props: &DisclosureProps) -> Html {
    let is_open = use_state_eq(|| false);
    let onclick = {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(!*is_open)
    };
    html! {
        <div class={classes!("fold", is_open.then_some("unfolded"))}>
            <h4>
                <button type="button" aria-expanded={is_open.to_string()} {onclick}>
                    <b>{ &props.title }</b>{ " " }<small>{ &props.detail }</small>
                </button>
            </h4>
            if *is_open { { props.children.clone() } }
        </div>
    }
}

/// Returns a callback that opens the best match for a query.
fn open_best_match_callback(shared: &Shared, index: Rc<LessonIndex>) -> Callback<String> {
    let shared = shared.clone();
    Callback::from(move |query: String| {
        if let Some((lesson, page)) = best_match(&index, &query) {
            shared.dispatch(LessonAction::Open(lesson, page));
            shared.dispatch(UiAction::Close);
        }
    })
}

/// Returns the lesson and page that best match a query.
fn best_match(index: &LessonIndex, query: &str) -> Option<(Rc<Lesson>, usize)> {
    let found = || index.lessons(query).first().map(|it| (it.lesson.clone(), it.page));
    let question = || index.answers(query).next().map(|it| (it.lesson.clone(), it.question.page));
    (!query.trim().is_empty()).then(|| found().or_else(question))?
}

/// Renders the button that opens the debugging course.
fn course_button(shared: &Shared) -> Html {
    let opener = shared.clone();
    let onclick = move |_| open_course(&opener, String::new());
    html! { <Button name={shared.text(key!("lessons-debugging"))} {onclick} /> }
}

/// Returns a callback that dispatches a lesson action and closes the list.
fn lesson_callback<E: 'static>(shared: &Shared, action: LessonAction) -> Callback<E> {
    let shared = shared.clone();
    Callback::from(move |_| {
        shared.dispatch(action.clone());
        shared.dispatch(UiAction::Close);
    })
}

#[derive(Clone, PartialEq, Properties)]
struct SearchFieldProps {
    query: UseStateHandle<String>,
    /// The callback that opens the best match for a query.
    open_best: Callback<String>,
}

/// Renders the search field. Enter opens the best match.
#[component]
fn SearchField(props: &SearchFieldProps) -> Html {
    let shared = use_shared();
    let oninput = {
        let query = props.query.setter();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            query.set(field.value());
        })
    };
    let open_best = props.open_best.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        // During IME composition, Enter belongs to the input method.
        if event.key() == "Enter" {
            // Read the value from the DOM, because a fast typist may have typed more since the last
            // render.
            let field: HtmlInputElement = event.target_unchecked_into();
            open_best.emit(field.value());
        }
    });
    html! {
        <input class="lessons-field" type="search" value={(*props.query).clone()} {oninput} {onkeydown}
            aria-label={shared.text(key!("lessons-search"))}
            placeholder={shared.text(key!("lessons-search"))} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CourseProps {
    catalog: Rc<Catalog>,
    current: Option<Rc<Reading>>,
}

/// Renders the button that resumes the current lesson or opens the next unread one.
#[component]
fn NextLesson(props: &CourseProps) -> Html {
    let shared = use_shared();
    let done = use_context::<Library>().unwrap_or_default().done;
    let planning = use_context::<Planning>().unwrap_or_default();
    let next = continuation(&props.catalog, &planning, &done, props.current.as_deref());
    let Some(Continuation { lesson, page, action, track }) = next else { return html! {} };
    let name = shared.texts.with(key!("lessons-go-on"), &[("title", lesson.title.clone().into())]);
    let name = if page > 0 { format!("{name}, {}", page_label(&shared, page)) } else { name };
    let onclick = lesson_callback(&shared, action).reform(move |_: MouseEvent| {
        if let Some(track) = track {
            planning.follow_track.emit(track);
        }
    });
    html! { <Button class="main lessons-next" {name} {onclick} /> }
}

fn page_label(shared: &Shared, page: usize) -> String {
    shared.texts.with(key!("lessons-page"), &[("page", (page + 1).into())])
}

#[derive(Clone, PartialEq, Properties)]
struct LessonResultsProps {
    found: Vec<FoundPage>,
    /// The sentence to show for each of the `found` pages.
    excerpts: Vec<String>,
    current: Option<Rc<Reading>>,
}

/// Renders the lessons that match the query.
#[component]
fn LessonResults(props: &LessonResultsProps) -> Html {
    let shared = use_shared();
    let lessons: Vec<_> = props.found.iter().map(|found| found.lesson.clone()).collect();
    html! {
        <>
            <h3><span role="status">{ duration_summary(&shared.texts, &lessons) }</span></h3>
            <ol class="chapter">{ for props.found.iter().zip(&props.excerpts).map(|(found, excerpt)| html! {
                <li key={found.lesson.slug.clone()}>
                    <Entry lesson={found.lesson.clone()} page={found.page}
                        text={excerpt.clone()} current={props.current.clone()} />
                </li>
            }) }</ol>
        </>
    }
}

/// Focuses an element once it appears, so that Page Up and Page Down scroll it. Does nothing if an
/// input field has the focus.
#[hook]
fn use_focus(is_rendered: bool) -> NodeRef {
    let node = use_node_ref();
    let focused = node.clone();
    use_effect_with(is_rendered, move |_| {
        let is_typing = browser::focused().is_some_and(|it| it.has_type::<HtmlInputElement>());
        if let Some(element) = focused.cast::<HtmlElement>().filter(|_| !is_typing) {
            // It does no harm if the element cannot be focused.
            let _ = element.focus();
        }
    });
    node
}

/// Groups the lessons by chapter, in the order in which the chapters first appear.
fn by_chapter(lessons: &[Rc<Lesson>]) -> Vec<Vec<Rc<Lesson>>> {
    let mut chapters: Vec<Vec<Rc<Lesson>>> = Vec::new();
    for lesson in lessons {
        match chapters.iter_mut().find(|chapter| chapter[0].chapter == lesson.chapter) {
            Some(chapter) => chapter.push(lesson.clone()),
            None => chapters.push(vec![lesson.clone()]),
        }
    }
    chapters
}

#[derive(Clone, PartialEq, Properties)]
struct ChapterProps {
    lessons: Vec<Rc<Lesson>>,
    current: Option<Rc<Reading>>,
}

#[component]
fn Chapter(props: &ChapterProps) -> Html {
    let planning = use_context::<Planning>();
    let entry = |lesson: &Rc<Lesson>| {
        html! {
            <li>
                <Entry lesson={lesson.clone()} page=0 text={lesson.summary.clone()}
                    current={props.current.clone()} />
                { planning.as_ref().map(|planning| html! {
                    <PlanCheckbox lesson={lesson.clone()} planning={planning.clone()} />
                }) }
            </li>
        }
    };
    html! { <ol class="chapter">{ for props.lessons.iter().map(entry) }</ol> }
}

#[derive(Clone, PartialEq, Properties)]
struct EntryProps {
    lesson: Rc<Lesson>,
    /// The zero-based page to open.
    page: usize,
    /// The lesson's summary, or the sentence that matches the search.
    text: String,
    current: Option<Rc<Reading>>,
}

/// Renders a lesson's list entry. Clicking it opens the lesson, or resumes it if it is the current
/// one.
#[component]
fn Entry(props: &EntryProps) -> Html {
    let shared = use_shared();
    let EntryProps { lesson, page, text, current } = props;
    let current = current.as_ref().filter(|current| current.lesson().slug == lesson.slug);
    let is_done =
        use_context::<Library>().is_some_and(|library| library.done.contains(&lesson.slug));
    let records = use_context::<Planning>().unwrap_or_default().records;
    let progress = use_memo((records, lesson.clone()), |(records, lesson)| {
        (records.results(lesson), records.page_in(lesson))
    });
    let (results, place) = &*progress;
    let score = results.first().filter(|_| is_done).map(|score| {
        let args = [("right", score.correct.into()), ("count", score.count.into())];
        shared.texts.with(key!("lesson-first-tries"), &args)
    });
    let others = other_attempts(&shared.texts, results.get(1..).unwrap_or_default());
    let start = if *page == 0 { *place } else { *page };
    let (page, action) = match current.filter(|_| *page == 0) {
        Some(current) => (current.page(), LessonAction::Return),
        None => (start, LessonAction::Open(lesson.clone(), start)),
    };
    let minutes = [("minutes", u64::from(lesson.minutes).into())];
    html! {
        <button type="button" class="lesson-entry" onclick={lesson_callback(&shared, action)}
            aria-current={current.map(|_| "true")}>
            <b>{ prose(&lesson.title) }</b>
            <small>
                if is_done { <span class="lesson-done">{ "✓ " }{ shared.text(key!("plan-done")) }</span>{ " · " } }
                if let Some(score) = score { { score }{ " · " } }
                if page > 0 { { page_label(&shared, page) }{ " · " } }
                { shared.texts.with(key!("lessons-minutes"), &minutes) }
                if !lesson.paper.is_empty() { { " · " }{ &lesson.paper } }
            </small>
            if let Some(others) = others { <small>{ others }</small> }
            <span>{ prose(text) }</span>
        </button>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PlanCheckboxProps {
    lesson: Rc<Lesson>,
    planning: Planning,
}

/// Renders the checkbox that adds a lesson to the plan.
#[component]
fn PlanCheckbox(props: &PlanCheckboxProps) -> Html {
    let shared = use_shared();
    let Lesson { slug, title, .. } = &*props.lesson;
    let plan = &props.planning.plan;
    let is_in_plan = plan.contains(slug);
    let full_reason = (plan.is_full() && !is_in_plan).then(|| shared.text(key!("plan-full")));
    let onchange = {
        let (plan, slug) = (plan.clone(), slug.clone());
        props.planning.change.reform(move |_: Event| Plan::clone(&plan).toggled(&slug))
    };
    let name = shared.texts.with(key!("plan-tick"), &[("title", title.clone().into())]);
    html! {
        <label class="plan-tick" title={full_reason.clone()}>
            <input type="checkbox" checked={is_in_plan} disabled={full_reason.is_some()}
                aria-label={name} {onchange} />
            <span aria-hidden="true">{ shared.text(key!("plan-add")) }</span>
        </label>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct QuestionLinkProps {
    answer: AnswerLocation,
}

/// Renders a question as a link to the lesson page that answers it.
#[component]
fn QuestionLink(props: &QuestionLinkProps) -> Html {
    let shared = use_shared();
    let AnswerLocation { question, lesson } = props.answer.clone();
    let onclick = lesson_callback(&shared, LessonAction::Open(lesson.clone(), question.page));
    html! {
        <li>
            <button type="button" class="lesson-entry" {onclick}>
                <span>{ prose(&question.text) }</span><small>{ prose(&lesson.title) }</small>
            </button>
        </li>
    }
}
