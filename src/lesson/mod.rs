//! The page of a lesson, beside the stage: its text, what the reader is asked to do, and the way on.

pub mod library;
mod list;
pub(crate) mod minutes;
mod plan_sheet;
pub mod planning;
pub mod points;
mod question;
mod read_lessons;
pub mod reader;
mod roles;
mod story;
pub(crate) mod visits;
mod way;
pub mod words;

use std::rc::Rc;

use app_state::{AppState, Forward, LessonAction, Panel, Reading, UiAction};
use gloo_timers::callback::Timeout;
use lesson::{Block, Page, PlanProgress, Target};
use script::{ActCounts, Instruction};
use text::{Key, Texts, key};
use web_sys::Element;
use yew::prelude::*;

pub use self::library::Library;
pub use self::list::{LessonList, LessonListProps};
use self::minutes::progress_words;
pub(crate) use self::plan_sheet::plan_sheet;
pub use self::planning::Planning;
use self::points::Points;
use self::question::page_question;
pub(crate) use self::roles::role_strip;
pub(crate) use self::story::StoryOffer;
use self::story::Telling;
use self::way::Way;
pub(crate) use self::way::forward_name;
use crate::presenter::{PresenterButton, PresenterState};
use crate::room::RoomGoal;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// How long the reader is left alone before there is a hint, in milliseconds.
const PATIENCE_MS: u32 = 12_000;

/// Properties of [`Lesson`]: the current page and the reader's progress.
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The lesson, and how far it has been read.
    pub reading: Rc<Reading>,
    /// The next step forward, if any.
    pub forward: Option<Forward>,
    /// Whether something leads back.
    pub has_backward: bool,
    /// Whether a room reads it, which talks about an answer before it is shown.
    pub is_for_a_room: bool,
    /// How far the plan has come that it belongs to.
    pub progress: Option<PlanProgress>,
    /// Whether it goes on by itself, if it is a story.
    pub telling: Option<bool>,
    /// In how many milliseconds it does.
    pub goes_on_in: Option<u32>,
    /// The reader's acts so far toward the page's task, counted.
    pub done: ActCounts,
}

/// The lesson that is read in this state; nothing where none is.
pub fn lesson_page(session: &AppState) -> Html {
    let reading = session.choices().lesson.as_ref().filter(|reading| !reading.is_shut());
    reading.map_or_else(Html::default, |reading| {
        html! {
            <Lesson reading={reading.clone()} forward={session.forward()}
                has_backward={session.has_backward()} is_for_a_room={session.is_for_a_room()} progress={session.plan_progress()}
                telling={session.telling()} goes_on_in={session.story_goes_on_in()}
                done={session.done_for_task()} />
        }
    })
}

/// The page of a lesson that is read.
#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let shared = use_shared();
    let LessonProps {
        reading,
        forward,
        has_backward,
        is_for_a_room,
        progress,
        telling,
        goes_on_in,
        done,
    } = props.clone();
    let aside = aside(forward.as_ref(), reading.goal().is_some());
    let lesson = reading.lesson();
    let page = &lesson.pages[reading.page()];
    // What is asked for counts whenever it is done.
    let asks = forward != Some(Forward::TakeBack) && !reading.is_showing();
    let asked = reading.asked().filter(|_| asks && forward != Some(Forward::Reveal)).cloned();
    let block = |block: &Block| match block {
        Block::Choices(_) => page_question(&reading, is_for_a_room),
        block => words::blocks(std::slice::from_ref(block)),
    };
    let place = [("page", (reading.page() + 1).into()), ("count", lesson.pages.len().into())];
    let is_last = reading.page() + 1 == lesson.pages.len();
    html! {
        <section class="lesson" aria-labelledby="lesson-title">
            <div class="lesson-top">
                <h2 id="lesson-title">{ &lesson.title }</h2>
                <span class="lesson-place">{ shared.texts.with(key!("lesson-place"), &place) }</span>
                <PresenterButton compact=true />
                <Button sign={Icon::Cross} compact={telling.is_none()}
                    name={shared.text(match telling {
                        None => key!("lesson-leave"),
                        Some(_) if is_last => key!("story-free"),
                        Some(_) => key!("story-skip"),
                    })}
                    onclick={shared.acting(LessonAction::Leave)} />
            </div>
            if let Some(progress) = progress {
                <button type="button" class="lesson-link lesson-plan"
                    onclick={shared.acting(UiAction::TogglePanel(Panel::Plan))}>
                    { progress_words(&shared.texts, progress) }
                </button>
            }
            <div class="lesson-text" aria-live="polite">
                { for page.body.iter().map(block) }
                if !(is_for_a_room && reading.has_open_question()) {
                    <Notes notes={page.notes.clone()} />
                }
            </div>
            { said_of_page(&shared.texts, &reading, aside) }
            if let Some(limits) = reading.limits() {
                <p class="lesson-limits" role="status">
                    { explain::task::limits(&shared.texts, limits, &done) }
                </p>
            }
            if page.goal().is_some() { <RoomGoal /> }
            <Task key={task_key(&reading)} {asked} />
            <Points targets={page.targets()} />
            if telling.is_some() {
                <Telling {goes_on_in} step={task_key(&reading)} spoken_of={spoken_of(&reading)} />
            }
            <Way {forward} {has_backward} steps={reading.steps()} {telling} />
        </section>
    }
}

/// The hint for a table that is not as the lesson left it.
fn aside(forward: Option<&Forward>, is_trying: bool) -> Option<Key> {
    match forward? {
        Forward::Return if is_trying => Some(key!("lesson-trying")),
        Forward::TakeBack => Some(key!("lesson-unfit")),
        Forward::Return => Some(key!("lesson-away")),
        _ => None,
    }
}

/// The status line beside the text. It stays in the DOM while empty, so that screen readers
/// announce a new status.
fn said_of_page(texts: &Texts, reading: &Reading, aside: Option<Key>) -> Html {
    let is_trying = reading.goal().is_some();
    let class = match aside {
        // The sheets need as much room as for any other task.
        _ if is_trying => "lesson-task",
        Some(_) => "lesson-away",
        None => "lesson-cleared",
    };
    let help =
        if aside.is_some() { key!("lesson-trying-again") } else { key!("lesson-goal-shown") };
    html! {
        <p {class} role="status">
            { aside.map(|key| texts.get(key)).or_else(|| status(texts, reading)) }
            if is_trying { <span class="lesson-help">{ " " }{ texts.get(help) }</span> }
        </p>
    }
}

/// The page's status text: that the table was cleared, that a question is repeated, or, at the end,
/// how many were answered right at the first try.
fn status(texts: &Texts, reading: &Reading) -> Option<String> {
    if reading.has_cleared_the_table() && !reading.is_showing() {
        return Some(texts.get(key!("lesson-cleared")));
    }
    if reading.is_repeated() && reading.has_open_question() {
        return Some(texts.get(key!("lesson-repeated")));
    }
    if reading.goal().is_some() {
        return Some(texts.get(key!("lesson-goal")));
    }
    if let Some(taken) = reading.steps_taken_to_goal() {
        let enough = reading.lesson().pages[reading.page()].steps_to_goal().unwrap_or(taken);
        let steps = [("taken", taken.into()), ("enough", enough.min(taken).into())];
        return Some(texts.with(key!("lesson-goal-reached"), &steps));
    }
    let (right, count) = reading.first_tries();
    let tries = [("right", right.into()), ("count", count.into())];
    let shows_score = count > 0 && reading.is_over() && !reading.is_showing();
    shows_score.then(|| texts.with(key!("lesson-first-tries"), &tries))
}

#[derive(Clone, PartialEq, Properties)]
struct NotesProps {
    notes: Vec<Block>,
}

/// The speaker notes, for those who read without a speaker; who has one sees nothing of them until they
/// are revealed.
#[component]
fn Notes(props: &NotesProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let speaker = use_context::<Option<PresenterState>>().flatten().filter(|it| it.is_bare);
    let is_revealed = speaker.as_ref().is_some_and(|speaker| speaker.is_revealed);
    {
        let node = node.clone();
        use_effect_with(is_revealed, move |&is_revealed| {
            if let Some(notes) = node.cast::<Element>().filter(|_| is_revealed) {
                notes.scroll_into_view();
            }
        });
    }
    if (speaker.is_some() && !is_revealed) || props.notes.is_empty() {
        return html! {};
    }
    html! {
        <details class="lesson-notes" open={is_revealed} ref={node}>
            <summary>{ shared.text(key!("lesson-notes")) }</summary>
            { words::blocks(&props.notes) }
        </details>
    }
}

/// All targets that the lesson has pointed at, up to and including its current page.
fn spoken_of(reading: &Reading) -> Vec<Target> {
    reading.lesson().pages[..=reading.page()].iter().flat_map(Page::targets).collect()
}

/// Another task is another element: its hint waits anew.
fn task_key(reading: &Reading) -> String {
    format!("{} {} {}", reading.lesson().slug, reading.page(), reading.steps().0)
}

#[derive(Clone, PartialEq, Properties)]
struct TaskProps {
    asked: Option<Instruction>,
}

/// The reader's task and, after a while, a hint on how to do it.
#[component]
fn Task(props: &TaskProps) -> Html {
    let shared = use_shared();
    let hinting = use_state_eq(|| false);
    {
        let setter = hinting.setter();
        use_effect_with(props.asked.is_some(), move |&is_asked| {
            setter.set(false);
            let timer = is_asked.then(|| Timeout::new(PATIENCE_MS, move || setter.set(true)));
            move || drop(timer)
        });
    }
    let Some(act) = &props.asked else {
        return html! {};
    };
    html! {
        <div class="lesson-task" role="status">
            <b>{ shared.text(key!("lesson-your-turn")) }</b>{ " " }
            { explain::task::sentence(&shared.texts, act) }
            if *hinting {
                <p class="lesson-hint">{ explain::task::hint(&shared.texts, act) }</p>
                <Points targets={Target::of_command(act)} />
            }
        </div>
    }
}
