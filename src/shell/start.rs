//! How the page begins: as it was before it was loaded again, or as the address asks for it.

use app_state::{AddressOptions, AppState, ClockAction, Notice, Panel, UiAction, read_address};
use cluster::Settings;
use text::Language;

use super::{keep, links};
use crate::ui::browser::{fresh_seed, is_embedded, media, query, query_param};

/// How many seeds the page tries to open with; of a hundred, two or three don't do.
const OPENING_TRIES: usize = 20;

/// Whether [`requested_run`] has a run. What is embedded is always as the address asks for it: other
/// frames beside it would be taken for it.
pub(crate) fn requests_run() -> bool {
    (!is_embedded() && keep::has_run_of_this_tab()) || links::has_run()
}

/// The run that this tab had before it was loaded again, or else that the address has in its fragment.
pub(crate) fn requested_run() -> Option<Result<AppState, Notice>> {
    let kept = if is_embedded() { None } else { keep::of_this_tab() };
    kept.or_else(|| links::linked().map(|saved| AppState::opened(&saved?).map_err(Notice::Run)))
}

/// The page with the run that was requested, or else with a fresh one as the address asks for it. If
/// there is nothing else to tell, it tells which language is missing.
#[must_use]
pub fn first_session(
    requested: Option<Result<AppState, Notice>>,
    missing: Option<Language>,
) -> AppState {
    let keeps = !is_embedded();
    if keeps && !keep::has_run_of_this_tab() {
        keep::put_last_away();
    }
    let (options, mistakes) = read_address(query_param);
    let (session, notice) = match requested {
        None => (fresh_session(&options), None),
        Some(Ok(session)) => (session, None),
        Some(Err(notice)) => (fresh_session(&options), Some(notice)),
    };
    let session = match options.slowness {
        Some(slowness) => session.at_slowness(slowness),
        None => session,
    };
    // Who loads the page again has been told.
    let mistakes = (!mistakes.is_empty() && !keep::is_loaded_again()).then_some(mistakes);
    let notice = notice
        .or_else(|| session.notice.clone())
        .or(missing.map(Notice::NoTexts))
        .or(mistakes.map(Notice::Address));
    let session = session.after(ClockAction::Animate(!prefers_stillness()));
    let panel = requested_panel().filter(|_| keeps);
    let session = panel
        .into_iter()
        .fold(session, |session, panel| session.after(UiAction::TogglePanel(panel)));
    notice.into_iter().fold(session, |session, notice| session.after(UiAction::Tell(notice)))
}

/// A fresh cluster as the address asks for it.
fn fresh_session(options: &AddressOptions) -> AppState {
    let servers = options.servers.unwrap_or(Settings::default().servers);
    let settings = Settings { servers, ..Settings::default() };
    let seed = options.seed.unwrap_or_else(|| opening_seed(settings));
    AppState::new(Settings { seed, ..settings }).expect("the settings are in order")
}

/// The panel requested by the URL: `?props` for the paper props, `?exam=17` for a question.
fn requested_panel() -> Option<Panel> {
    let query = query()?;
    let panels = [("props", Panel::Props), ("exam", Panel::Exam)];
    panels.into_iter().find(|(name, _)| query.has(name)).map(|(_, panel)| panel)
}

/// A seed whose first election has a winner: a workshop shouldn't begin with a wait for the second.
fn opening_seed(settings: Settings) -> u64 {
    let mut seeds = (0..OPENING_TRIES).map(|_| fresh_seed());
    let elects = |&seed: &u64| app_state::elects_at_once(Settings { seed, ..settings });
    seeds.find(elects).unwrap_or_else(fresh_seed)
}

/// Whether the person prefers that nothing moves.
fn prefers_stillness() -> bool {
    media("(prefers-reduced-motion: reduce)")
}
