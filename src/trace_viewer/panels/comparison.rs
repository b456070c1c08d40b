//! The trace viewer's panel that compares the open trace with a second one and links to the
//! differences.

use std::rc::Rc;

use text::{Texts, key};
use trace_check::{ObservedStep, StateChange, TraceDifference};
use yew::prelude::*;

use super::findings::interruption;
use crate::trace_viewer::files::chosen_files;
use crate::trace_viewer::playback::Playback;
use crate::trace_viewer::reader::{LineSource, RawLine, ReadStatus, SharedRun, use_reading};
use crate::trace_viewer::stage::server_card::ServerCard;
use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// Properties of [`TraceComparison`].
#[derive(Clone, PartialEq, Properties)]
pub struct TraceComparisonProps {
    pub texts: Rc<Texts>,
    pub run: SharedRun,
    /// Whether the viewer has stopped reading the open trace.
    pub is_done_reading: bool,
    pub playback: Playback,
}

/// Shows a file input for the second trace. Once the user has chosen a file, shows the differences
/// instead.
#[component]
pub fn TraceComparison(props: &TraceComparisonProps) -> Html {
    let texts = &props.texts;
    let open = use_state_eq(|| None::<(SharedRun, AttrValue)>);
    if let Some((other, name)) = &*open {
        let onclose = {
            let open = open.setter();
            Callback::from(move |()| open.set(None))
        };
        return html! {
            <ComparedTrace key={other.id()} trace={props.clone()} other={other.clone()} {name} {onclose} />
        };
    }
    let onchange = {
        let (patterns, open) = (props.run.patterns.clone(), open.setter());
        Callback::from(move |event: Event| {
            let files = chosen_files(&event);
            let Some(file) = files.first() else { return };
            let name = file.name().into();
            open.set(Some((SharedRun::of_files(&files, patterns.clone()), name)));
        })
    };
    html! {
        <div>
            <label class="button">{ texts.get(key!("trace-compare")) }
                <input type="file" multiple=true class="visually-hidden" {onchange} /></label>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ComparedTraceProps {
    trace: TraceComparisonProps,
    other: SharedRun,
    /// The other trace's file name.
    name: AttrValue,
    onclose: Callback<()>,
}

/// Lists the differences, and jumps to the first one once both traces have been read.
#[component]
fn ComparedTrace(props: &ComparedTraceProps) -> Html {
    let ComparedTraceProps { trace, other, .. } = props;
    let TraceComparisonProps { texts, run, is_done_reading, playback } = trace;
    let (read_status, _) = use_reading(other);
    let are_both_read = *is_done_reading && read_status != ReadStatus::Running;
    let differences =
        use_memo((run.clone(), other.clone(), are_both_read), |(run, other, are_both_read)| {
            if *are_both_read { run.borrow().differences_from(&other.borrow()) } else { Vec::new() }
        });
    {
        let (seek, first) =
            (playback.seek.clone(), differences.first().map(|first| first.position));
        use_effect_with(first, move |first| first.iter().for_each(|first| seek.emit(*first)));
    }
    let next = differences.iter().find(|difference| difference.position > playback.at);
    let next = next.or(differences.first()).map(|difference| difference.position);
    let current = differences.iter().filter(|difference| difference.position == playback.at);
    let status = match differences.len() {
        _ if !are_both_read => {
            texts.with(key!("trace-reading"), &[("lines", other.borrow().len().into())])
        }
        0 => texts.get(key!("trace-same")),
        count => texts.with(key!("trace-differences"), &[("count", count.into())]),
    };
    html! {
        <section class="trace-comparison">
            <header>
                <h2>{ texts.with(key!("trace-compared"), &[("name", props.name.to_string().into())]) }</h2>
                <Button name={texts.get(key!("trace-compare-end"))} icon={Icon::Cross} compact=true
                    onclick={props.onclose.reform(|_| ())} />
            </header>
            { interruption(texts, other, read_status) }
            <p role="status">{ status }</p>
            { for current.map(|difference| render_difference(texts, [run, other], difference)) }
            if let Some(next) = next {
                <Button name={texts.get(key!("trace-next-difference"))} icon={Icon::Next}
                    onclick={playback.seek.reform(move |_| next)} />
            }
        </section>
    }
}

/// Renders one difference. For each of the two traces, it shows the step that the server took and
/// the server's state after that step.
fn render_difference(texts: &Texts, runs: [&SharedRun; 2], difference: &TraceDifference) -> Html {
    let descriptions = runs[0].borrow().describe_difference(&runs[1].borrow(), difference, texts);
    let state = |(step, _): &(Option<ObservedStep>, String)| {
        step.as_ref().and_then(|step| step.state(&difference.server).cloned())
    };
    let states = descriptions.each_ref().map(state);
    let side = |nth: usize| {
        let (step, description) = &descriptions[nth];
        // If the descriptions are identical, show the raw lines so that the difference is visible.
        let raw = step.as_ref().filter(|_| descriptions[0].1 == descriptions[1].1);
        let title = match (step.as_ref().map(|step| step.number), nth) {
            (None, _) => String::new(),
            (Some(line), 0) => texts.with(key!("trace-line"), &[("line", line.into())]),
            (Some(line), _) => texts.with(key!("trace-line-there"), &[("line", line.into())]),
        };
        let changes = states[1 - nth].as_ref().zip(states[nth].as_ref());
        let changes = changes.map_or_default(|(other, this)| StateChange::between(other, this));
        let card = states[nth].as_ref().map(|state| ServerCard {
            name: &difference.server,
            label: &difference.server,
            state,
            is_crashed: step.as_ref().is_some_and(|it| it.is_crashed(&it.server)),
        });
        html! {
            <figure>
                <figcaption>{ title }</figcaption>
                <p>{ description }</p>
                if let Some(raw) = raw {
                    <div class="trace-raw"><RawLine run={runs[nth].clone()} line={LineSource::of(raw)} /></div>
                }
                { for card.map(|card| card.render_compared(texts, &changes)) }
            </figure>
        }
    };
    html! { <div class="trace-compared">{ side(0) }{ side(1) }</div> }
}
