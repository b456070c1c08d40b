//! The task of a lesson page: its sentence, its hint and the highlight on its next control.

use app_state::{Panel, UiAction};
use gloo_timers::callback::Timeout;
use script::Instruction;
use text::key;
use yew::prelude::*;

use super::highlights::highlight;
use crate::ui::browser::is_embedded;
use crate::ui::focus;
use crate::ui::prose::prose;
use crate::ui::shared::use_shared;

/// The delay before a hint appears, in milliseconds.
const HINT_DELAY_MS: u32 = 12_000;

/// Properties of [`Task`].
#[derive(Clone, PartialEq, Properties)]
pub struct TaskProps {
    /// What the user is asked to do.
    pub(super) instruction: Instruction,
    /// The CSS selector for the control to use next.
    pub(super) control: String,
    /// The panel in which the task is done.
    pub(super) panel: Option<Panel>,
    /// Whether that panel is open.
    pub(super) is_panel_open: bool,
}

/// Renders the user's task, highlights its next control and, after a delay, adds a hint on where to
/// find it. If the task is done in a panel, clicking it opens that panel.
#[component]
pub(super) fn Task(props: &TaskProps) -> Html {
    let shared = use_shared();
    let TaskProps { instruction, control, panel, is_panel_open } = props;
    let shows_hint = use_state_eq(|| false);
    let setter = shows_hint.setter();
    use_effect_with((), move |()| {
        // An embedded page lacks the controls that the hints name.
        let timer = (!is_embedded()).then(|| Timeout::new(HINT_DELAY_MS, move || setter.set(true)));
        move || drop(timer)
    });
    use_effect_with(is_panel_open.then(|| control.clone()), |control| {
        // The panel takes the focus and scrolls to its top when it opens, so wait until it has.
        let timer = control.clone().map(|control| Timeout::new(0, move || reveal(&control)));
        move || drop(timer)
    });
    let sentence = explain::task::sentence(&shared.texts, instruction);
    html! {
        <>
            <div class="lesson-task" data-control={control.clone()}>
                <b>{ shared.text(key!("lesson-your-turn")) }</b>{ " " }
                if let Some(panel) = *panel {
                    <button type="button" class="lesson-link" onclick={shared.callback(UiAction::Open(panel))}>
                        { sentence }
                    </button>
                } else {
                    { sentence }
                }
                if *shows_hint && !is_panel_open {
                    <p class="lesson-hint">{ prose(explain::task::hint(&shared.texts, instruction)) }</p>
                }
            </div>
            { highlight(control) }
        </>
    }
}

/// Scrolls the open panel to a control. For a keyboard user, the control also gets the focus.
fn reveal(control: &str) {
    // A link is cut on the stage. The panel then shows whether that affects one direction or both.
    if focus::find(control).is_some_and(|found| found.matches(".stage *") == Ok(true))
        && let Some(directions) = focus::find(".tool .segmented")
    {
        directions.scroll_into_view_with_bool(false);
    }
    // Focusing scrolls only as far as necessary.
    focus::first(control);
    if focus::uses_pointer() {
        focus::first(".tool");
    }
}

/// Properties of [`TaskAnnouncer`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct TaskAnnouncerProps {
    /// The current task, with a key that distinguishes it from an identical earlier task.
    pub(super) task: Option<(String, Instruction)>,
}

/// Announces each task to screen readers. They ignore a live region that appears together with its
/// text, so this one is there even without a lesson.
#[component]
pub(super) fn TaskAnnouncer(props: &TaskAnnouncerProps) -> Html {
    let shared = use_shared();
    let sentence = |(key, task): &(String, Instruction)| {
        html! {
            <span key={key.clone()}>
                { shared.text(key!("lesson-your-turn")) }{ " " }{ explain::task::sentence(&shared.texts, task) }
            </span>
        }
    };
    html! {
        <p class="visually-hidden" aria-live="polite" data-task-announcement="">{ for props.task.iter().map(sentence) }</p>
    }
}
