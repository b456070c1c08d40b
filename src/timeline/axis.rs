//! Renders the timeline's contents: the axis, a colored band for each term, and the markers for
//! notable events such as crashes and elections.

use std::fmt::Write;
use std::rc::Rc;

use app_state::{BranchAction, TravelAction};
use cluster::history::MarkKind;
use layout::timeline::{Band, Flag, MarkGroup, Strip, TimelineLayout};
use text::key;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::icon::Icon;
use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

/// The smallest horizontal padding of a band's label, relative to the font size.
const BAND_PADDING_EM: f64 = 0.45;

/// Properties of [`TimelineAxis`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct TimelineAxisProps {
    pub(super) layout: Rc<TimelineLayout>,
    pub(super) strip: Strip,
    /// The x coordinate at which the run ends.
    pub(super) end: i32,
}

/// Renders the bands and ticks. Screen readers get the slider's value text instead.
#[component]
pub(super) fn TimelineAxis(props: &TimelineAxisProps) -> Html {
    let shared = use_shared();
    let layout = &props.layout;
    let end = f64::from(props.end).clamp(0.0, props.strip.width);
    let strokes = layout.strokes.iter().fold(String::new(), |mut path, x| {
        let _ = write!(path, "M{x:.1} 0v8");
        path
    });
    let tick = |(x, text): (f64, &Option<String>)| {
        html! { <span class="timeline-tick" style={format!("left: {x:.1}px")}>{ text.as_deref() }</span> }
    };
    html! {
        <div class="timeline-face" aria-hidden="true">
            { for layout.bands.iter().map(|each| band(&shared, each, props.strip, end)) }
            { for layout.bands.iter().filter_map(stale_leader) }
            { vacancy_caption(&shared, layout, props.strip, end) }
            <svg class="timeline-strokes"><path d={strokes} /></svg>
            { for layout.ticks.iter().map(|each| tick((each.x, &each.text))) }
            if let Some((x, at)) = layout.fork {
                <span class="timeline-fork" style={format!("left: {x:.1}px")}
                    title={shared.texts.with(key!("timeline-fork"), &[("time", explain::time(&shared.texts, at).into())])}></span>
            }
        </div>
    }
}

/// Renders a term's band in three parts: the election, the period with a leader, and the period
/// after that leader. Labels must not extend past `end`, the x coordinate at which the run ends.
fn band(shared: &Shared, band: &Band, strip: Strip, end: f64) -> Html {
    let part = |class: &'static str, (from, to): (f64, f64), labels: &[String]| {
        html! {
            if to > from {
                <span {class} style={format!("width: {:.1}px", to - from)}>
                    if let Some(label) = fitting_label(labels, (from, to), strip, end) {
                        <span class="timeline-words">{ label }</span>
                    }
                </span>
            }
        }
    };
    let (mut election, leadership) = band_labels(shared, band);
    let in_office = (band.elected, band.in_office.end.min(band.to));
    // Right after an election, only its own part has room to name the term.
    if !leadership.is_empty() && fitting_label(&leadership, in_office, strip, end).is_none() {
        election = term_labels(shared, band);
    }
    html! {
        <span class={classes!("timeline-band", term_class(*band.terms.end()))}
            style={format!("left: {:.1}px; width: {:.1}px", band.from, band.to - band.from)}>
            { part("timeline-election", (band.from, band.elected), &election) }
            { part("timeline-led", in_office, &leadership) }
            if band.vacant < band.to {
                { part("timeline-vacant", (band.vacant, band.to), &[shared.texts.get(key!("timeline-no-leader"))]) }
            }
        </span>
    }
}

fn fitting_label(
    labels: &[String],
    (from, to): (f64, f64),
    strip: Strip,
    end: f64,
) -> Option<String> {
    strip.first_that_fits(labels, end.min(to) - from - BAND_PADDING_EM * strip.font)
}

/// Labels the latest period without a leader from below, if it is too narrow to hold its label.
fn vacancy_caption(
    shared: &Shared,
    layout: &TimelineLayout,
    strip: Strip,
    end: f64,
) -> Option<Html> {
    let band = layout.bands.iter().rfind(|band| band.vacant < band.to)?;
    let label = [shared.texts.get(key!("timeline-no-leader"))];
    let width = strip.text_width(&label[0]);
    let left = band.vacant.min((band.vacant + band.to - width) / 2.0);
    let left = left.min(strip.width - width).max(0.0);
    let is_clear_of = |flag: &Flag| {
        let flag_width = strip.marker + strip.text_width(flag.text.as_deref().unwrap_or_default());
        left + width < flag.x || flag.x + flag_width < left
    };
    let is_needed = fitting_label(&label, (band.vacant, band.to), strip, end).is_none();
    (is_needed && layout.flags.iter().all(is_clear_of)).then(|| {
        html! { <span class="timeline-caption" style={format!("left: {left:.1}px; width: {width:.1}px")}>{ &label[0] }</span> }
    })
}

/// Returns the labels that name only a band's term, from longest to shortest.
fn term_labels(shared: &Shared, band: &Band) -> Vec<String> {
    let term = *band.terms.start();
    vec![shared.texts.with(key!("timeline-band-term"), &[("term", term.into())]), term.to_string()]
}

/// Renders the thin line that continues a leader's bar while it has not heard of the next term.
fn stale_leader(band: &Band) -> Option<Html> {
    let (from, to) = (band.in_office.start.max(band.to), band.in_office.end);
    (to > from).then(|| {
        html! {
            <span class={classes!("timeline-stale", term_class(*band.terms.end()))}
                style={format!("left: {from:.1}px; width: {:.1}px", to - from)}></span>
        }
    })
}

/// Returns the possible labels for the first two parts of a band, the election and the period with a
/// leader. Each list is ordered from longest to shortest.
fn band_labels(shared: &Shared, band: &Band) -> (Vec<String>, Vec<String>) {
    let (first, last) = (*band.terms.start(), *band.terms.end());
    if band.is_merged() {
        let args = [("first", first.into()), ("last", last.into())];
        let labels =
            vec![shared.texts.with(key!("timeline-bands"), &args), format!("{first}–{last}")];
        return (labels, Vec::new());
    }
    let args = [("term", first.into()), ("leaders", band.leaders.to_string().into())];
    let label = |key| shared.texts.with(key, &args);
    let election = label(key!("timeline-band-election"));
    if first == 0 {
        return (
            vec![label(key!("timeline-band-start")), label(key!("timeline-band-term"))],
            Vec::new(),
        );
    }
    if band.leaders.is_empty() {
        let key = if band.is_over {
            key!("timeline-band-leaderless")
        } else {
            key!("timeline-band-undecided")
        };
        return (vec![label(key), election, first.to_string()], Vec::new());
    }
    let term = label(key!("timeline-band-term"));
    let short = format!("{term} · {}", band.leaders);
    let leadership = vec![label(key!("timeline-band")), short, term, first.to_string()];
    (vec![election], leadership)
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct MarksProps {
    pub(super) layout: Rc<TimelineLayout>,
    pub(super) strip: Strip,
    /// The current position, or `None` if we are at the end of the run. Markers after this position
    /// are dimmed.
    pub(super) past: Option<u64>,
}

/// Renders the markers as a toolbar with one tab stop. The arrow keys move the focus from one
/// marker to another.
#[component]
pub(super) fn Marks(props: &MarksProps) -> Html {
    let shared = use_shared();
    let group = use_node_ref();
    let focus_index = use_state(|| 0_usize);
    let layout = &props.layout;
    let count = layout.markers.len() + layout.flags.len();
    let focused = (*focus_index).min(count.saturating_sub(1));
    let onkeydown = {
        let (group, focus_index) = (group.clone(), focus_index.clone());
        Callback::from(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowLeft" => focused.saturating_sub(1),
                "ArrowRight" => focused + 1,
                "Home" => 0,
                "End" => usize::MAX,
                _ => return,
            };
            event.prevent_default();
            let next = next.min(count.saturating_sub(1));
            focus_index.set(next);
            focus(&group, next);
        })
    };
    let later = |position: u64| props.past.is_some_and(|past| position > past).then_some("later");
    let tab = |nth: usize| if nth == focused { "0" } else { "-1" };
    let onfocus = |nth: usize| {
        let focus_index = focus_index.clone();
        Callback::from(move |_: FocusEvent| focus_index.set(nth))
    };
    let at = |x: f64| format!("left: {x:.1}px; --timeline--share: {:.3}", x / props.strip.width);
    let marker = |(nth, marker): (usize, &MarkGroup)| {
        let label = marker_label(&shared, marker);
        html! {
            <button type="button" class={classes!("timeline-sign", class(marker.mark.kind), later(marker.mark.position))}
                style={at(marker.x)} tabindex={tab(nth)} aria-label={label.clone()}
                onfocus={onfocus(nth)} onclick={shared.callback(TravelAction::Seek(marker.mark.position))}>
                { icon(marker.mark.kind).draw() }
                <span class="timeline-tip" aria-hidden="true">{ label }</span>
            </button>
        }
    };
    let flag = |(nth, flag): (usize, &Flag)| {
        let nth = nth + layout.markers.len();
        let label = flag_label(&shared, flag);
        let action = BranchAction::SwitchTo(flag.branch);
        html! {
            <button type="button" class={classes!("timeline-flag", later(flag.position))} style={at(flag.x)} tabindex={tab(nth)}
                aria-label={label.clone()} onfocus={onfocus(nth)} onclick={shared.callback(action)}>
                { Icon::Fork.draw() }
                <span aria-hidden="true">{ flag.text.as_deref() }</span>
                <span class="timeline-tip" aria-hidden="true">{ label }</span>
            </button>
        }
    };
    html! {
        <div class="timeline-marks" role="toolbar" ref={group} aria-label={shared.text(key!("timeline-marks"))}
            {onkeydown}>
            { for layout.markers.iter().enumerate().map(marker) }
            { for layout.flags.iter().enumerate().map(flag) }
        </div>
    }
}

/// Focuses the nth marker.
fn focus(group: &NodeRef, nth: usize) {
    let group = group.cast::<Element>();
    let buttons = group.and_then(|group| group.query_selector_all("button").ok());
    let button = buttons.and_then(|buttons| buttons.item(nth as u32));
    if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
        // It does no harm if the button cannot be focused.
        let _ = button.focus();
    }
}

fn marker_label(shared: &Shared, marker: &MarkGroup) -> String {
    let kind = explain::mark(&shared.texts, marker.mark.kind);
    let at = explain::time(&shared.texts, marker.mark.at);
    let more = marker.count as u64 - 1;
    if more == 0 {
        return shared
            .texts
            .with(key!("timeline-mark"), &[("what", kind.into()), ("time", at.into())]);
    }
    let args = [
        ("what", kind.into()),
        ("time", at.into()),
        ("more", more.into()),
        ("until", explain::time(&shared.texts, marker.until).into()),
    ];
    shared.texts.with(key!("timeline-mark-many"), &args)
}

fn flag_label(shared: &Shared, flag: &Flag) -> String {
    let name = ("name", flag.name.to_string().into());
    let at = ("time", explain::time(&shared.texts, flag.at).into());
    shared.texts.with(key!("timeline-divergence"), &[name, at])
}

fn icon(kind: MarkKind) -> Icon {
    match kind {
        MarkKind::Violated(_) => Icon::Alarm,
        MarkKind::Crashed(_) => Icon::Crash,
        MarkKind::Split(_) => Icon::Split,
        MarkKind::Cut(..) | MarkKind::Rejected(_) => Icon::Cross,
        MarkKind::SplittingVote(_) => Icon::SplitVote,
        MarkKind::Elected(..) => Icon::Star,
        MarkKind::Restarted(_) => Icon::Restart,
        MarkKind::Paused(_) => Icon::Pause,
        MarkKind::Resumed(_) => Icon::Play,
        MarkKind::Healed | MarkKind::LinkHealed(..) => Icon::Healed,
        MarkKind::Members(_) => Icon::Person,
        MarkKind::Transfer(..) => Icon::Transfer,
        MarkKind::Settings => Icon::Switches,
        MarkKind::Requested(_) => Icon::Request,
        MarkKind::Committed(..) => Icon::Check,
        MarkKind::Term(_) | MarkKind::Campaigned(..) => Icon::Timeout,
    }
}

fn class(kind: MarkKind) -> Option<&'static str> {
    match kind {
        MarkKind::Violated(_) | MarkKind::Crashed(_) | MarkKind::Split(_) | MarkKind::Cut(..) => {
            Some("harm")
        }
        // The term bands and the log table already show these events, so their markers appear only
        // while the user interacts with the timeline.
        MarkKind::Elected(..) | MarkKind::Requested(_) | MarkKind::Committed(..) => Some("routine"),
        _ => None,
    }
}
