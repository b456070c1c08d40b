//! A thumbnail of a trace, shown in the list of exercises. It shows only the servers' terms,
//! because votes, roles and logs could give the answer away.

use trace_check::ObservedRun;
use yew::prelude::*;

use crate::ui::names::term_class;

/// The term of each server after each line of a trace. It is `None` while the server is down.
#[derive(PartialEq)]
pub(super) struct TraceOverview {
    terms: Vec<Vec<Option<u64>>>,
}

impl TraceOverview {
    pub(super) fn of(run: &ObservedRun) -> Self {
        let steps = run.between(0..run.len());
        let terms_of = |server: &String| {
            let terms = steps.iter().map(|step| {
                let term = step.state(server).and_then(|state| state.term).unwrap_or(0);
                (!step.is_crashed(server)).then_some(term)
            });
            terms.collect()
        };
        Self { terms: run.names().iter().map(terms_of).collect() }
    }

    /// Draws one row per server, with one bar per term.
    pub(super) fn draw(&self) -> Html {
        let lines = self.terms.first().map_or(0, Vec::len);
        let mut bars = Vec::new();
        for (row, terms) in self.terms.iter().enumerate() {
            let mut start = 0;
            for span in terms.chunk_by(|term, next| term == next) {
                bars.extend(span[0].map(|term| {
                    html! {
                        <rect class={term_class(term)} x={start.to_string()} y={row.to_string()}
                            width={span.len().to_string()} height="0.7" />
                    }
                }));
                start += span.len();
            }
        }
        html! {
            <svg viewBox={format!("0 0 {} {}", lines, self.terms.len())} preserveAspectRatio="none" aria-hidden="true">
                { for bars }
            </svg>
        }
    }
}
