//! Builds the initial state from the tab's saved state or from the URL.

use app_state::{AppState, ClockAction, Notice, Panel, UiAction, UrlOptions, parse_url_options};
use cluster::Settings;
use text::Locale;

use crate::room::ROOM_PARAM;
use crate::storage::{autosave, links};
use crate::ui::browser::{
    fresh_seed, is_embedded, is_reload, prefers_reduced_motion, query, query_param,
};

/// The maximum number of seeds to try for a new cluster. We reject a seed if its first election has
/// several candidates, which happens for about a third of the seeds with five servers.
const MAX_SEED_ATTEMPTS: usize = 20;

/// Returns whether the tab's storage or the URL contains a run for [`requested_run`] to restore. An
/// embedded page ignores saved state, because it shares its storage with other frames in the tab.
pub(crate) fn has_requested_run() -> bool {
    (!is_embedded() && autosave::has_tab_session()) || links::has_run()
}

/// Returns whether the URL leads to a room, in which case the main view is of no use.
pub(crate) fn is_joining_room() -> bool {
    !is_embedded() && query_param(ROOM_PARAM).is_some()
}

/// Returns the run that was open before the tab was reloaded. If there is none, returns the run in
/// the URL's fragment.
pub(crate) fn requested_run() -> Option<Result<AppState, Notice>> {
    let saved = if is_embedded() { None } else { autosave::restore_tab_session() };
    saved.or_else(|| {
        let open = |opened| AppState::opened(&opened).map_err(Notice::Run);
        Some(links::linked_run()?.and_then(open))
    })
}

/// Returns the state for the requested run, or else for a new cluster configured by the URL.
/// `failed_language` is the language whose translations failed to load, if any. That failure is
/// reported in a notice, but a notice about the requested run takes priority.
#[must_use]
pub fn initial_state(
    requested: Option<Result<AppState, Notice>>,
    failed_language: Option<Locale>,
) -> AppState {
    let is_top_level = !is_embedded();
    if is_top_level && !autosave::has_tab_session() {
        autosave::save_as_previous();
    }
    let (options, errors) = parse_url_options(query_param);
    let (state, notice) = match requested {
        None => (state_from_options(&options), None),
        Some(Ok(state)) => (state, None),
        Some(Err(notice)) => (state_from_options(&options), Some(notice)),
    };
    let state = match (autosave::tab_speed().filter(|_| is_top_level), options.slowdown) {
        (Some(speed), _) => state.with_speed(speed),
        (None, Some(slowdown)) => state.with_slowdown(slowdown),
        (None, None) => state,
    };
    let skips_routine = autosave::tab_skips_routine().filter(|_| is_top_level);
    let state =
        skips_routine.into_iter().map(ClockAction::SkipRoutine).fold(state, AppState::after);
    // Do not report the same errors again after a reload.
    let errors = (!errors.is_empty() && !is_reload()).then_some(errors);
    let notice = notice
        .or_else(|| state.ui().notice().cloned())
        .or(failed_language.map(Notice::NoTexts))
        .or(errors.map(Notice::UrlParameters));
    let state = state.after(ClockAction::Animate(!prefers_reduced_motion()));
    // A frame in another page has no room for the list of a talk's scenes.
    let state = if is_top_level { state } else { state.after(UiAction::ClosePanel(Panel::Talk)) };
    let panel = requested_panel().filter(|_| is_top_level);
    let state =
        panel.into_iter().fold(state, |state, panel| state.after(UiAction::TogglePanel(panel)));
    notice.into_iter().fold(state, |state, notice| state.after(UiAction::Notify(notice)))
}

/// Creates a cluster from the URL's options.
fn state_from_options(options: &UrlOptions) -> AppState {
    let servers = options.servers.unwrap_or(Settings::default().servers);
    let settings = Settings { servers, ..Settings::default() };
    let seed = options.seed.unwrap_or_else(|| initial_seed(settings));
    // `expect` would add the error's `Debug` code to the first download.
    let state = AppState::new(Settings { seed, ..settings });
    state.unwrap_or_else(|_| unreachable!("the settings are valid"))
}

/// Returns the panel that the URL requests: `?print` (or `?props`), `?exam` or `?experiment`.
fn requested_panel() -> Option<Panel> {
    let query = query()?;
    let panels = [
        ("print", Panel::Props),
        ("props", Panel::Props),
        ("exam", Panel::Exam),
        ("experiment", Panel::Experiment),
    ];
    panels.into_iter().find(|(name, _)| query.has(name)).map(|(_, panel)| panel)
}

/// Returns a seed whose first election has one candidate, so that a workshop starts with the
/// simplest picture.
fn initial_seed(settings: Settings) -> u64 {
    let mut seeds = (0..MAX_SEED_ATTEMPTS).map(|_| fresh_seed());
    let elects_leader = |&seed: &u64| app_state::elects_unopposed(Settings { seed, ..settings });
    seeds.find(elects_leader).unwrap_or_else(fresh_seed)
}
