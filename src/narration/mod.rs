//! The narration line, which describes the latest event in one sentence. It appears under the
//! drawing of the cluster. While the clock runs, a [`Pacer`] picks the events to narrate and keeps
//! each sentence on screen long enough to be read.

use std::collections::VecDeque;
use std::rc::Rc;

use app_state::AppState;
use cluster::Cluster;
use cluster::history::Moment;
use explain::{Milestone, Narration, Pacer};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// A small margin that keeps the timer from firing before the narration is due to change.
const TIMER_SLACK_MS: u64 = 20;

/// The length, in characters, above which the narration uses a smaller font to fit on two lines.
const LONG_LINE: usize = 125;

/// Renders the narration line.
pub fn narration(state: &AppState) -> Html {
    let is_running = state.is_playing() && !state.timeline().is_scrubbing();
    html! { <Line past={state.past().clone()} cluster={state.cluster().clone()} {is_running} /> }
}

#[derive(Properties)]
struct LineProps {
    past: Rc<VecDeque<Rc<Moment>>>,
    cluster: Rc<Cluster>,
    /// Whether the clock is running. When it is stopped, the narration always describes the step on
    /// screen.
    is_running: bool,
}

impl PartialEq for LineProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.past, &other.past) && self.is_running == other.is_running
            // Before the first step `past` is empty, so compare the clusters to tell runs apart.
            && (!self.past.is_empty() || Rc::ptr_eq(&self.cluster, &other.cluster))
    }
}

#[component]
fn Line(LineProps { past, cluster, is_running }: &LineProps) -> Html {
    let shared = use_shared();
    let pacer = use_mut_ref(Pacer::default);
    let mut pacer = pacer.borrow_mut();
    let step = if *is_running {
        pacer.advance(past, cluster, real_time_ms()).map(|story| (&story.moment, &story.after))
    } else {
        *pacer = Pacer::default();
        past.back().map(|moment| (moment, cluster))
    };
    let Narration { headline, reason, milestone } = match step {
        Some((moment, after)) => explain::narrate_step(&shared.texts, moment, after),
        None => explain::narrate_state(&shared.texts, cluster),
    };
    let kind = milestone.map_or(if step.is_some() { "step" } else { "state" }, Milestone::name);
    let update = use_force_update();
    use_effect_with(pacer.next_change_ms(), move |due_ms| {
        let delay = due_ms.map(|due| due.saturating_sub(real_time_ms()) + TIMER_SLACK_MS);
        let timer = delay.map(|delay| Timeout::new(delay as u32, move || update.force_update()));
        move || drop(timer)
    });
    // Chinese punctuation includes its own spacing.
    let space = if reason.is_empty() || headline.ends_with(['：', '。']) { "" } else { " " };
    let is_long = text::letters(&headline) + text::letters(&reason) > LONG_LINE;
    html! {
        <p class={classes!("narration", is_long.then_some("long"))} data-narration={kind}
            aria-live="polite" aria-atomic="true">
            <b>{ headline }</b>{ space }{ reason }
        </p>
    }
}

/// Returns the wall-clock time. In native (non-WebAssembly) tests, which render only once, it is
/// always 0.
fn real_time_ms() -> u64 {
    if cfg!(target_arch = "wasm32") { js_sys::Date::now() as u64 } else { 0 }
}
