//! Checkboxes for the extensions of basic Raft that a trace may use.

use text::{Texts, key};
use trace_check::{TraceOption, TraceOptions};
use yew::prelude::*;

/// Renders the collapsed list of options. When the user changes an option, the trace is checked
/// again.
pub(crate) fn option_list(
    texts: &Texts,
    options: TraceOptions,
    onchange: &Callback<TraceOptions>,
) -> Html {
    let checkbox = |option: TraceOption| {
        let checked = options.has(option);
        let onchange = onchange.reform(move |_: Event| options.with(option, !checked));
        html! {
            <label>
                <input type="checkbox" name={option.name()} {checked} {onchange} />
                <span><b>{ option.name() }</b>{ " · " }{ texts.get(option.description_key()) }</span>
            </label>
        }
    };
    let count = TraceOption::ALL.into_iter().filter(|option| options.has(*option)).count();
    let args = [("count", count.into()), ("all", TraceOption::ALL.len().into())];
    html! {
        <details class="trace-options">
            <summary>{ texts.with(key!("trace-options"), &args) }</summary>
            { for TraceOption::ALL.map(checkbox) }
        </details>
    }
}
