//! The lesson panel next to the drawing of the cluster. It shows the current page's text, the
//! user's task and the navigation buttons.
//!
//! A story is a lesson that advances automatically. A plan is a list of lessons for a workshop.

mod continuation;
mod control_link;
pub(crate) mod course;
pub mod custom;
pub(crate) mod duration;
mod focus;
mod glossary;
mod handout;
pub mod highlights;
pub mod library;
mod list;
pub mod markdown;
mod moment;
mod navigation;
mod next_control;
mod page_text;
mod plan_form;
mod plan_overview;
pub mod planning;
mod progress_file;
mod question;
pub mod reader;
mod records;
mod results;
mod roles;
mod story;
mod task;
mod track_text;
mod tracks;
pub(crate) mod url;
mod warnings;
mod worksheet;

use std::rc::Rc;

use app_state::{AppState, Forward, LessonAction, LessonResult, Panel, Reading, UiAction};
use gloo_timers::callback::Timeout;
use lesson::{PlanProgress, Target};
use script::{ActionCounts, Instruction};
use text::{Key, Texts, key};
use yew::prelude::*;

use self::duration::progress_text;
pub use self::handout::{Handout, HandoutProps};
pub use self::library::Library;
pub use self::list::{LessonList, LessonListProps};
pub(crate) use self::navigation::{ForwardButton, forward_label};
use self::navigation::{Navigation, NavigationProps};
use self::next_control::next_control;
use self::page_text::PageText;
pub(crate) use self::plan_overview::plan_overview;
pub use self::planning::Planning;
pub(crate) use self::progress_file::UnsavedWarning;
pub(crate) use self::roles::role_strip;
pub(crate) use self::story::STORY;
use self::story::{StoryOffer, StoryTimer};
use self::task::{Task, TaskAnnouncer, TaskProps};
use self::warnings::Warnings;
use crate::ui::presenter::{PresenterButton, PresenterState};
use crate::ui::prose::prose;
use crate::ui::shared::{Shared, use_shared};

/// The delay between automatic steps, in milliseconds. These steps run after the user has completed
/// a task or answered a question.
const STEP_DELAY_MS: u32 = 450;

/// The results of an audience poll in a shared room, as markup to insert into the lesson page.
#[derive(Clone, PartialEq, Default)]
pub struct PollSlots {
    /// The markup to show below a question's choices.
    pub answers: Html,
    /// The markup to show below the page's goal, which is a cluster state that the user has to
    /// reach.
    pub goal: Html,
}

/// Properties of [`Lesson`].
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The lesson and the user's progress through it.
    pub reading: Rc<Reading>,
    /// The action that the forward button performs.
    pub forward: Option<Forward>,
    /// Whether there is an audience. If so, answers are not revealed until the audience has had a
    /// chance to discuss them.
    pub has_audience: bool,
    /// The user's progress through the plan, if the lesson is part of the plan.
    pub progress: Option<PlanProgress>,
    /// The delay before the story advances, in milliseconds.
    pub delay_ms: Option<u32>,
    /// Whether the page's next step should run automatically.
    #[prop_or_default]
    pub continues: bool,
    /// The number of commands of each kind that the user has run while trying to reach the page's
    /// goal.
    pub commands_used: ActionCounts,
    /// The number of pages that were correct on the first try, and the number of scored pages, if there
    /// is a score.
    pub first_tries: Option<(usize, usize)>,
    /// The results of the other attempts at the lesson, starting with its score.
    #[prop_or_default]
    pub other_results: Vec<LessonResult>,
    /// Whether the user had finished the lesson before it got a new question.
    #[prop_or_default]
    pub is_reopened: bool,
    /// Whether an answer to the page's question would be the first try.
    pub is_first_try: bool,
    /// The task to show.
    pub task: Option<TaskProps>,
    /// The lesson's settings to list for a user who explores.
    pub settings: Vec<Instruction>,
    /// Whether a panel is open.
    pub has_panel: bool,
    /// The results of an audience poll.
    #[prop_or_default]
    pub poll: PollSlots,
}

/// Renders the open lesson, or else the offer of the tour. `poll` supplies the results of an
/// audience poll.
pub fn lesson_page(state: &AppState, poll: PollSlots) -> Html {
    let lessons = state.lessons();
    let reading = lessons.shared_reading().filter(|reading| !reading.is_closed());
    let task = reading.and_then(|reading| shown_task(state, reading));
    let announced = reading.zip(task.as_ref());
    let announced = announced.map(|(reading, task)| (task_key(reading), task.instruction.clone()));
    let timeline = state.timeline();
    let is_busy = timeline.last_command().is_some() || timeline.walkthrough().is_some();
    let is_busy = is_busy || !state.talk().scenes.is_empty() || state.recording().is_some();
    html! {
        <>
            <StoryOffer has_opened_lesson={lessons.reading().is_some()} {is_busy} />
            <TaskAnnouncer task={announced} />
            if let Some(reading) = reading {
                <Lesson reading={reading.clone()} forward={state.forward()} has_audience={lessons.has_audience()}
                    progress={state.plan_progress()} continues={state.continues_page()}
                    delay_ms={state.story_delay_ms()} {task} has_panel={state.ui().panel().is_some()}
                    first_tries={lessons.has_score().then(|| lessons.first_tries())} is_first_try={lessons.is_first_try()} is_reopened={lessons.is_reopened()}
                    other_results={if reading.page() == 0 || reading.is_over() { lessons.other_results() } else { Vec::new() }}
                    commands_used={reading.commands_used(state.timeline())} {poll}
                    settings={state.listed_lesson_settings()} />
                <Navigation ..NavigationProps::of(state, reading) />
                { focus::focus(state, reading) }
            }
        </>
    }
}

/// Returns the task to show. It stays while the user explores, because they can still complete it.
fn shown_task(state: &AppState, reading: &Reading) -> Option<TaskProps> {
    // A story's text points at the button for its task, so the task needs no sentence of its own.
    let is_button = |target: &Target| matches!(target, Target::Button(_));
    let is_in_text = reading.lesson().is_story && reading.text_targets().iter().any(is_button);
    if is_in_text || reading.is_replaying() || state.forward() == Some(Forward::Undo) {
        return None;
    }
    let (instruction, panel) = (reading.requested_action()?.clone(), reading.task_panel());
    Some(TaskProps {
        control: next_control(state, &instruction),
        is_panel_open: panel.is_some() && panel == state.ui().panel(),
        instruction,
        panel,
    })
}

/// Renders the current page of a lesson.
#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let shared = use_shared();
    let LessonProps { reading, forward, delay_ms, .. } = props.clone();
    use_continue(props.continues, task_key(&reading));
    let is_own = custom::use_is_own(&reading);
    // The presenter's window says this instead.
    let is_projected = use_context::<Option<PresenterState>>()
        .flatten()
        .is_some_and(|presenter| presenter.is_projected);
    let detour_hint = detour_hint(forward.as_ref(), shows_goal(&reading));
    let detour_hint = detour_hint.filter(|_| !is_projected || forward != Some(Forward::Undo));
    let has_goal = reading.lesson().pages[reading.page()].goal().is_some();
    html! {
        <section class="lesson" aria-labelledby="lesson-title">
            { title_bar(&shared, props) }
            if !is_own { { custom::label(&shared.texts, &reading.lesson().slug) } }
            if reading.is_draft() && !props.has_audience { <Warnings lesson={reading.lesson().clone()} /> }
            <PageText reading={reading.clone()} has_audience={props.has_audience}
                results={props.poll.answers.clone()} has_panel={props.has_panel} />
            { status_line(&shared.texts, props, detour_hint) }
            if !props.settings.is_empty() { { settings_line(&shared.texts, &props.settings) } }
            if let Some(limits) = reading.limits().filter(|_| shows_goal(&reading)) {
                <p class="lesson-limits" role="status">
                    { explain::task::limits(&shared.texts, limits, &props.commands_used) }
                </p>
            }
            if has_goal { { props.poll.goal.clone() } }
            if let Some(task) = props.task.clone() { <Task key={task_key(&reading)} ..task /> }
            <StoryTimer {delay_ms} step={task_key(&reading)} />
        </section>
    }
}

/// Renders the lesson's settings in the words of the script language.
fn settings_line(texts: &Texts, settings: &[Instruction]) -> Html {
    let without_verb = |line: &Instruction| line.to_string().trim_start_matches("set ").to_owned();
    let list = settings.iter().map(without_verb).collect::<Vec<_>>().join(" · ");
    let sentence = texts.with(key!("lesson-settings"), &[("settings", list.into())]);
    html! { <p class="lesson-cleared">{ sentence }</p> }
}

/// Returns whether the user is asked to reach a goal. An open question comes first.
fn shows_goal(reading: &Reading) -> bool {
    reading.goal().is_some() && !reading.has_open_question()
}

/// Renders the lesson's title, and the progress through the plan and the lesson.
fn title_bar(shared: &Shared, props: &LessonProps) -> Html {
    let (lesson, page) = (props.reading.lesson(), props.reading.page());
    let args = [("page", (page + 1).into()), ("count", lesson.pages.len().into())];
    let progress = format!("--lesson--progress: {}%", (page + 1) * 100 / lesson.pages.len());
    html! {
        <div class="lesson-top" style={progress}>
            <h2 id="lesson-title">{ prose(&lesson.title) }</h2>
            if let Some(progress) = props.progress {
                <button type="button" class="lesson-link lesson-plan"
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Plan))}>
                    { progress_text(&shared.texts, progress) }
                </button>
            }
            <span class="lesson-place">{ shared.texts.with(key!("lesson-place"), &args) }</span>
            <PresenterButton compact=true />
        </div>
    }
}

/// Runs the page's next step after a short pause, as long as `continues` is true.
#[hook]
fn use_continue(continues: bool, step: String) {
    let shared = use_shared();
    use_effect_with((continues, step), move |&(continues, _)| {
        let play = move || shared.dispatch(LessonAction::ContinuePage);
        let timer = continues.then(|| Timeout::new(STEP_DELAY_MS, play));
        move || drop(timer)
    });
}

/// Returns the hint to show when the user has departed from the lesson's script.
fn detour_hint(forward: Option<&Forward>, has_open_goal: bool) -> Option<Key> {
    match forward? {
        Forward::Return if has_open_goal => Some(key!("lesson-trying")),
        Forward::Undo => Some(key!("lesson-unfit")),
        Forward::Return => Some(key!("lesson-away")),
        _ => None,
    }
}

/// Renders the status line. It stays in the DOM while empty, so that screen readers announce
/// changes.
fn status_line(texts: &Texts, props: &LessonProps, detour_hint: Option<Key>) -> Html {
    let has_open_goal = shows_goal(&props.reading);
    let class = match detour_hint {
        // Style the goal like a task, so that it leaves as much room for the server cards as any
        // other task does.
        _ if has_open_goal => "lesson-task",
        Some(_) => "lesson-away",
        None => "lesson-cleared",
    };
    let has_solution = !props.reading.lesson().pages[props.reading.page()].withholds_solution();
    let help =
        if detour_hint.is_some() { key!("lesson-trying-again") } else { key!("lesson-goal-shown") };
    html! {
        <p {class} role="status">
            { detour_hint.map(|key| texts.get(key)).or_else(|| status(texts, props)) }
            if has_open_goal && (has_solution || detour_hint.is_some()) { <span class="lesson-help">{ " " }{ texts.get(help) }</span> }
        </p>
    }
}

/// Returns the text for the status line, if there is anything to report. The text may say that the
/// question is a prediction, a retry or no longer scored, or that the lesson dropped the messages in
/// flight. It may also say whether the user has reached the page's goal, or give the final score.
fn status(texts: &Texts, props: &LessonProps) -> Option<String> {
    let reading = &*props.reading;
    if let Some(key) = question_status(props) {
        return Some(texts.get(key));
    }
    // Leave out the notice about dropped messages while the page's explanation is showing, because
    // the explanation needs the space.
    let has_explanation = !reading.lesson().pages[reading.page()].explanation().is_empty();
    let is_explaining = has_explanation && reading.is_explained();
    if reading.has_dropped_all_messages() && !reading.is_replaying() && !is_explaining {
        return Some(texts.get(key!("lesson-cleared")));
    }
    if shows_goal(reading) {
        return Some(texts.get(key!("lesson-goal")));
    }
    if let Some(taken) = reading.steps_taken_to_goal() {
        // A phone in a room does not get the solution of a custom challenge.
        let Some(needed) = reading.lesson().pages[reading.page()].steps_to_goal() else {
            return Some(texts.with(key!("lesson-goal-steps"), &[("taken", taken.into())]));
        };
        let steps = [("taken", taken.into()), ("enough", needed.min(taken).into())];
        return Some(texts.with(key!("lesson-goal-reached"), &steps));
    }
    let (score, others) = match (props.first_tries, &props.other_results[..]) {
        (Some((correct, count)), others) if reading.is_free_play() => {
            let args = [("right", correct.into()), ("count", count.into())];
            (texts.with(key!("lesson-first-tries"), &args), others)
        }
        (Some((correct, count)), _) if props.is_reopened => {
            return Some(texts.with(
                key!("lesson-reopened"),
                &[("right", correct.into()), ("count", count.into())],
            ));
        }
        // The list of lessons has the score of a built-in one.
        (None, [last, others @ ..]) if last.is_finished && reading.lesson().is_custom() => {
            let args = [("right", last.correct.into()), ("count", last.count.into())];
            (texts.with(key!("lesson-last-score"), &args), others)
        }
        _ => return None,
    };
    Some(
        [score]
            .into_iter()
            .chain(results::other_attempts(texts, others))
            .collect::<Vec<_>>()
            .join("\u{a0}· "),
    )
}

/// Returns the status of the page's question while it is open and has no feedback on screen.
fn question_status(props: &LessonProps) -> Option<Key> {
    let reading = &*props.reading;
    if !reading.has_open_question() || reading.answer().is_missed(reading.choices()) {
        None
    } else if reading.is_repeated() {
        // A link can lead into someone else's retry.
        (props.has_audience || !props.is_first_try).then_some(key!("lesson-repeated"))
    } else if !props.is_first_try && !props.has_audience {
        Some(key!("lesson-seen"))
    } else {
        let has_task = reading.lesson().pages[reading.page()].has_task();
        (has_task && reading.steps().0 == 0).then_some(key!("lesson-predict"))
    }
}

/// Returns a key that is different for each task. Changing a component's key recreates it, which
/// restarts the hint's timer.
fn task_key(reading: &Reading) -> String {
    format!("{} {} {}", reading.lesson().slug, reading.page(), reading.steps().0)
}
