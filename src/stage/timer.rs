//! A server's election timer on its card: a ring in the shape of a stopwatch, and the time left.

use std::rc::Rc;

use app_state::{AppState, Reading};
use cluster::Cluster;
use layout::{TimerDetail, TimerView, time_left_text};
use lesson::{CardPart, Target};
use raft::{Micros, ServerSet};
use text::Texts;
use web_sys::Element;
use yew::prelude::*;

/// The number of lengths that a ring can have.
const RING_STEPS: f64 = 200.0;

/// Renders the ring. If the timer runs, the [`Painter`](super::paint::Painter) sets its length.
pub(crate) fn ring(is_running: bool) -> Html {
    html! {
        <svg viewBox="0 0 44 44" aria-hidden="true">
            <circle class="timer-track" cx="22" cy="22" r="19" />
            if is_running {
                <path class="timer-crown" d="M22 1v-2m-3.5 0h7M37 7l2.5-2.5" />
                <circle class="timer-left" cx="22" cy="22" r="19" pathLength="100"
                    stroke-dasharray="100 100" transform="rotate(-90 22 22)" />
            }
        </svg>
    }
}

/// Returns how much the stage may reveal about the timers. `has_players` is true if the participants
/// of a room play the servers.
pub(super) fn detail(state: &AppState, has_players: bool) -> TimerDetail {
    let reading = state.lessons().open_reading().filter(|_| !state.has_diverged());
    let is_scripted = state.timeline().program().is_some_and(|script| script.next_line().is_some());
    let is_mirrored = state.room().presenter_time().is_some();
    match reading {
        // A player cannot know the timeouts of the others.
        _ if has_players => TimerDetail::Private,
        // Nobody can read a number at this speed.
        _ if !state.is_readable() => TimerDetail::Rings,
        Some(reading) => lesson_detail(reading),
        None if !state.seats().taken().is_empty() => TimerDetail::Rings,
        // A walkthrough fires the timers in any order. A room does not publish whether the
        // presenter follows one, only that the messages are held.
        None if state.timeline().follows_walkthrough() => TimerDetail::Rings,
        None if is_mirrored && state.timeline().is_holding() => TimerDetail::Rings,
        // A script can make any server time out.
        None if is_scripted => TimerDetail::Countdowns(ServerSet::default()),
        None => TimerDetail::Countdowns(state.cluster().servers()),
    }
}

/// A lesson shows the time left only on a page that points at a timer. It marks only such a timer
/// as the next, and not while that could answer the page's question.
fn lesson_detail(reading: &Reading) -> TimerDetail {
    let owner = |target: Target| match target {
        Target::Server(server, Some(CardPart::Timer)) => Some(server),
        _ => None,
    };
    let pointed_at: ServerSet = reading.text_targets().into_iter().filter_map(owner).collect();
    if pointed_at.is_empty() {
        TimerDetail::Rings
    } else {
        TimerDetail::Highlighted { servers: pointed_at, marks_next: !reading.has_open_question() }
    }
}

/// The timers of all servers, S1 first.
pub(super) type Timers = Rc<Vec<Option<TimerView>>>;

/// Returns the cluster's timers. Finding the next one takes a simulation, so they are cached.
#[hook]
pub(super) fn use_timers(cluster: &Rc<Cluster>, detail: TimerDetail) -> Timers {
    use_memo((cluster.clone(), detail), |(cluster, detail)| TimerView::all(cluster, *detail))
}

/// An element, and the value that was last written to it.
struct Written {
    element: Element,
    value: Option<u64>,
}

impl Written {
    /// Finds a part of a card. If it is the `previous` element, it keeps its value, because even a
    /// redundant write makes the browser repaint the card.
    fn find(card: &Element, selector: &str, previous: Option<Self>) -> Option<Self> {
        let element = card.query_selector(selector).ok()??;
        let value = previous.filter(|old| old.element == element).and_then(|old| old.value);
        Some(Self { element, value })
    }

    /// Records a value, and returns the element if it has to be written. Unless `is_due` is set,
    /// only the first value is.
    fn change(&mut self, value: u64, is_due: bool) -> Option<&Element> {
        let is_changed = self.value.is_none_or(|old| is_due && old != value);
        is_changed.then(|| {
            self.value = Some(value);
            &self.element
        })
    }
}

/// The parts of one card that change as its timer runs.
#[derive(Default)]
pub(super) struct TimerElements {
    arc: Option<Written>,
    time_left: Option<Written>,
}

impl TimerElements {
    /// Looks the parts up again after the card has been rendered.
    pub(super) fn collect(&mut self, card: &Element) {
        self.arc = Written::find(card, ".timer-left", self.arc.take());
        self.time_left = Written::find(card, ".timer-ms", self.time_left.take());
    }

    /// Makes the next paint write the time left even if it is the same.
    pub(super) fn forget_text(&mut self) {
        self.time_left = None;
    }

    /// Shows the timer at `now`. Unless `is_due` is set, this only fills in new elements.
    pub(super) fn paint(&mut self, timer: &TimerView, texts: &Texts, now: Micros, is_due: bool) {
        let length = (timer.fraction(now) * RING_STEPS).ceil();
        if let Some(arc) = self.arc.as_mut().and_then(|arc| arc.change(length as u64, is_due)) {
            let offset = 100.0 - length * 100.0 / RING_STEPS;
            // This fails only for an invalid attribute name.
            let _ = arc.set_attribute("stroke-dashoffset", &format!("{offset:.1}"));
        }
        let ms = timer.left_ms(now);
        if let Some(label) = self.time_left.as_mut().and_then(|label| label.change(ms, is_due)) {
            // Replacing the text node would make the browser match the `:has()` rules again.
            let node = label.first_child().unwrap_or_else(|| label.clone().into());
            node.set_text_content(Some(&time_left_text(texts, ms)));
        }
    }
}
