//! The servers round the table, as after a line, and the message that it is about on its way.

use std::rc::Rc;

use layout::{Layout, Lettering, Point, Rect, Space};
use observed::{ObservedEvent, ObservedMoment, ObservedState};
use raft::{MAX_SERVERS, ServerId};
use text::Texts;
use yew::prelude::*;

use super::note::note;
use super::sheet::TraceSheet;
use crate::ui::space::use_space;

/// The room that a note takes, in multiples of its font size; between chips it is a small one.
const NOTE_EM: (f64, f64) = (15.5, 6.0);
const SMALL_NOTE_EM: (f64, f64) = (11.0, 4.6);

/// The largest lettering of notes, in multiples of the page's; that of small ones, in multiples of the table's.
const NOTE_REM: f64 = 1.35;
const SMALL_NOTE_REM: f64 = 0.85;

/// In how many steps the table is looked through for a free place, each way.
const STEPS: u8 = 40;

/// Properties of [`TraceTable`]: the servers and the moment to show.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct TraceTableProps {
    pub(super) texts: Rc<Texts>,
    /// Everybody who is named anywhere in the trace.
    pub(super) names: Rc<Vec<String>>,
    pub(super) moment: Rc<ObservedMoment>,
}

/// The table. More servers than the page has seats for stand in rows, without the way between them.
#[component]
pub(super) fn TraceTable(props: &TraceTableProps) -> Html {
    let TraceTableProps { texts, names, moment } = props;
    let node = use_node_ref();
    let space = use_space(&node);
    let actor = names.iter().position(|name| *name == moment.server).unwrap_or_default();
    let layout = use_memo((space, names.len(), actor), |&(space, servers, actor)| {
        let has_seats = (1..=MAX_SERVERS).contains(&servers);
        let large = ServerId::new(actor + 1).filter(|_| has_seats)?;
        // What happened stands beside the table, and not on the sheets.
        Some(Layout::new(space, servers, large, Lettering::Large))
    });
    let change = moment.change();
    let before = moment.before.log.as_deref();
    let unknown = ObservedState::default();
    let sheet = |(nth, name): (usize, &String)| {
        let has_acted = *name == moment.server;
        let place = layout.as_ref().as_ref().zip(ServerId::new(nth + 1));
        let sheet = TraceSheet {
            name,
            state: moment.state(name).unwrap_or(&unknown),
            change: has_acted.then_some((&change, before)),
            style: place.map(|(layout, _)| lies_at(&layout.sheets[nth])),
            is_crashed: moment.is_crashed(name),
            chip: place.is_some_and(|(layout, id)| layout.is_chip(id)),
        };
        sheet.draw(texts)
    };
    let sheets: Html = names.iter().enumerate().map(sheet).collect();
    let (class, drawn, style) = match &*layout {
        Some(layout) => {
            let note_rem = note_rem(layout, space);
            let spot = spot(layout, note_rem);
            let style =
                format!("left: {:.1}px; top: {:.1}px; font-size: {note_rem:.2}px", spot.x, spot.y);
            let class =
                classes!(layout.narrow.then_some("narrow"), layout.compact.then_some("compact"));
            let drawn = html! {
                <>
                    { way(layout, spot, names, moment) }
                    <div class="sheets">{ sheets }</div>
                </>
            };
            (class, drawn, Some(style))
        }
        None => (classes!("crowd"), sheets, None),
    };
    let rem = layout.as_ref().as_ref().map_or(space.rem, |layout| layout.space.rem);
    html! {
        <div class={classes!("trace-table", class)} ref={node} style={format!("font-size: {rem:.2}px")}
            tabindex="0" role="group" aria-label={moment.sentence(texts)}>
            { drawn }
            { note(texts, moment, style) }
        </div>
    }
}

fn lies_at(rect: &Rect) -> String {
    let Point { x, y } = rect.corner();
    let (width, height) = (rect.width, rect.height);
    format!("transform: translate({x:.1}px, {y:.1}px); width: {width:.1}px; height: {height:.1}px")
}

/// The font size of the note in CSS pixels.
fn note_rem(layout: &Layout, page: Space) -> f64 {
    let rem = layout.space.rem;
    if layout.narrow { rem * SMALL_NOTE_REM } else { rem.min(page.rem * NOTE_REM) }
}

/// Where the note lies: as near to the middle of the table as there is no sheet under it.
fn spot(layout: &Layout, note_rem: f64) -> Point {
    let middle = layout.center;
    let (width, height) = if layout.narrow { SMALL_NOTE_EM } else { NOTE_EM };
    let is_free = |center: &Point| {
        let note = Rect { center: *center, width: width * note_rem, height: height * note_rem };
        layout.space.holds(&note) && !layout.sheets.iter().any(|sheet| sheet.overlaps(&note))
    };
    let shares = || (0..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
    let Space { width: table_width, height: table_height, .. } = layout.space;
    let points = shares()
        .flat_map(|x| shares().map(move |y| Point { x: x * table_width, y: y * table_height }));
    let far = |point: &Point| (point.x - middle.x).hypot(point.y - middle.y);
    let free = points.chain([middle]).filter(is_free);
    free.min_by(|a, b| far(a).total_cmp(&far(b))).unwrap_or(middle)
}

/// The way of the message, through where the note lies.
fn way(layout: &Layout, middle: Point, names: &[String], moment: &ObservedMoment) -> Html {
    let place = |name: &str| {
        let nth = names.iter().position(|it| it == name)?;
        layout.sheets.get(nth)
    };
    let ends = moment.message().and_then(|it| place(&it.from).zip(place(&it.to)));
    let Some((from, to)) = ends else {
        return html! {};
    };
    let (start, end) = (edge(from, middle), edge(to, middle));
    // A curve that leads through the note.
    let through = |middle: f64, start: f64, end: f64| 2.0 * middle - start.midpoint(end);
    let control = (through(middle.x, start.x, end.x), through(middle.y, start.y, end.y));
    let has_come = matches!(moment.event, ObservedEvent::Received(_));
    let path = format!(
        "M{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}",
        start.x, start.y, control.0, control.1, end.x, end.y
    );
    html! {
        <svg class={classes!("trace-way", has_come.then_some("come"))} aria-hidden="true">
            <marker id="trace-head" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="5" markerHeight="5"
                orient="auto"><path d="M0 0 10 5 0 10z" /></marker>
            <path d={path} marker-end="url(#trace-head)" />
        </svg>
    }
}

/// Where a straight line from the middle of a place to a point leaves the place.
fn edge(place: &Rect, to: Point) -> Point {
    let Point { x, y } = place.center;
    let (far_x, far_y) = (to.x - x, to.y - y);
    let share = (place.width / 2.0 / far_x.abs()).min(place.height / 2.0 / far_y.abs()).min(1.0);
    Point { x: x + far_x * share, y: y + far_y * share }
}
