//! Words the progress or the result of a search.

use text::{Arg, Key, key};

use super::protocol::{SearchLimit, SearchReport, SearchRequest, SearchStats};
use crate::ui::shared::Shared;

/// Describes the search's progress or result.
pub(super) fn describe_report(
    shared: &Shared,
    request: &SearchRequest,
    report: &SearchReport,
) -> String {
    let texts = &shared.texts;
    let model = request.model();
    let describe = |key: Key, stats: &SearchStats, more: &[(&str, Arg)]| {
        let args = [
            ("states", stats.states.into()),
            ("depth", stats.depth.into()),
            ("megabytes", stats.megabytes.into()),
            ("most", (model.max_bytes >> 20).into()),
            ("terms", u64::from(model.bounds.terms).into()),
            ("requests", u64::from(model.bounds.requests).into()),
            ("crashes", u64::from(model.bounds.crashes).into()),
        ];
        texts.with(key, &[&args, more].concat())
    };
    let seeks_violation = request.seeks_any_violation();
    match report {
        SearchReport::Searching(stats) => describe(key!("search-goes-on"), stats, &[]),
        SearchReport::Found { property: Some(property), events, stats, .. } => {
            let (property, _) = explain::property(texts, *property);
            let more = [("property", property.into()), ("events", (*events).into())];
            describe(key!("search-found"), stats, &more)
        }
        SearchReport::Found { events: 0, .. } => texts.get(key!("search-from-start")),
        SearchReport::Found { events, stats, .. } => {
            describe(key!("search-reached"), stats, &[("events", (*events).into())])
        }
        SearchReport::Nothing(stats) if !seeks_violation => {
            describe(key!("search-not-within"), stats, &[])
        }
        SearchReport::Nothing(stats) if model.is_about_liveness_only() => {
            describe(key!("search-liveness"), stats, &[])
        }
        SearchReport::Nothing(stats) => describe(key!("search-nothing"), stats, &[]),
        SearchReport::GaveUp(_, stats) if !seeks_violation => {
            describe(key!("search-not-yet"), stats, &[])
        }
        SearchReport::GaveUp(SearchLimit::States(limit), stats) => {
            describe(key!("search-too-many-states"), stats, &[("limit", (*limit).into())])
        }
        SearchReport::GaveUp(SearchLimit::Megabytes(limit), stats) => {
            describe(key!("search-too-much-memory"), stats, &[("limit", (*limit).into())])
        }
        SearchReport::Failed => texts.get(key!("search-failed")),
    }
}
