//! Virtual scrolling for the space-time diagram. It tracks which rows are visible and keeps the
//! run's current position in view. Rows are rendered in fixed-size groups called strips.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use layout::Space;
use layout::diagram::{Extent, Geometry};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of rows in a strip.
pub const STRIP_ROWS: u64 = 32;

/// The number of rows rendered beyond each edge of the viewport.
const MARGIN_ROWS: u64 = 12;

/// Auto-scrolling starts when the current row is more than this fraction of the way down the
/// viewport.
const FOLLOW_THRESHOLD: f64 = 0.85;

/// The indexes of the first and last strips to render.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct StripRange {
    first: u64,
    last: u64,
}

impl StripRange {
    /// Returns the indexes of the strips to render, leaving out any that are outside `extent` or
    /// past the end of the run. The run has `len` rows.
    pub fn range(self, extent: Extent, len: u64) -> Range<u64> {
        let end = len.min(extent.first + extent.rows).div_ceil(STRIP_ROWS);
        self.first.max(extent.first / STRIP_ROWS)..end.min(self.last + 1)
    }
}

/// Scroll state that persists across renders.
#[derive(Debug)]
struct ScrollState {
    extent: Extent,
    /// The topmost visible row.
    top_row: u64,
    /// The last known `scrollTop`. If the element reports a different value, the user has scrolled.
    scroll_top: i32,
}

/// The visible part of the run.
#[derive(Clone)]
pub struct ScrollWindow {
    /// The rows that can be scrolled to.
    pub extent: Extent,
    /// The strips that are rendered.
    pub strips: StripRange,
    node: NodeRef,
    scroll: Rc<RefCell<ScrollState>>,
    set_strips: UseStateSetter<StripRange>,
    height: f64,
    row: f64,
}

/// The length of a run, the current position in it, and whether the view follows that position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ScrollPosition {
    /// The number of rows.
    pub len: u64,
    /// The current position in the run, as a number of simulation steps.
    pub position: u64,
    /// Whether the view scrolls with the current position.
    pub follows: bool,
}

/// Keeps the current position in view if `scroll_position.follows` is set, and otherwise preserves
/// the user's scroll position.
#[hook]
pub fn use_window(
    node: &NodeRef,
    space: Space,
    geometry: &Geometry,
    scroll_position: ScrollPosition,
    strips: &UseStateHandle<StripRange>,
) -> ScrollWindow {
    let ScrollPosition { len, position, follows } = scroll_position;
    let scroll = use_mut_ref(|| ScrollState {
        extent: Extent::around(position, len, geometry.row, STRIP_ROWS),
        top_row: 0,
        scroll_top: 0,
    });
    let extent = {
        let scroll = scroll.borrow();
        let anchor = if follows { position } else { scroll.top_row };
        scroll.extent.following(anchor, len, geometry.row, STRIP_ROWS)
    };
    let window = ScrollWindow {
        extent,
        strips: **strips,
        node: node.clone(),
        scroll,
        set_strips: strips.setter(),
        height: space.height,
        row: geometry.row,
    };
    {
        let window = window.clone();
        let size = (space.height as i64, geometry.row as i64);
        use_effect_with((extent, len, position, follows, size), move |_| {
            window.shift_extent();
            if follows {
                window.follow(position);
            }
            window.update_strips();
        });
    }
    window
}

impl ScrollWindow {
    fn element(&self) -> Option<HtmlElement> {
        self.node.cast::<HtmlElement>()
    }

    /// Returns the top of a row, in pixels.
    pub fn y(&self, row: u64) -> f64 {
        row.saturating_sub(self.extent.first) as f64 * self.row
    }

    fn scroll_to(&self, element: &HtmlElement, y: f64) {
        element.set_scroll_top(y.max(0.0) as i32);
        self.scroll.borrow_mut().scroll_top = element.scroll_top();
    }

    /// Adjusts the scroll position after the range of scrollable rows (the extent) has changed, so
    /// that the same rows stay visible.
    fn shift_extent(&self) {
        let mut scroll = self.scroll.borrow_mut();
        let before = std::mem::replace(&mut scroll.extent, self.extent);
        let shift = ((before.first as f64 - self.extent.first as f64) * self.row) as i32;
        if let Some(element) = self.element().filter(|_| shift != 0) {
            element.set_scroll_top(element.scroll_top() + shift);
            scroll.scroll_top += shift;
        }
    }

    /// Returns whether the user has scrolled. The browser also changes `scrollTop` when the content
    /// gets shorter, but we do not count that as scrolling by the user.
    fn has_user_scrolled(&self, element: &HtmlElement) -> bool {
        let end = element.scroll_height() - element.client_height();
        (element.scroll_top() - self.scroll.borrow().scroll_top.min(end)).abs() > 2
    }

    fn follow(&self, position: u64) {
        // The user may have scrolled even though the scroll event has not arrived yet. In that
        // case, leave the scroll position alone.
        let Some(element) = self.element().filter(|it| !self.has_user_scrolled(it)) else { return };
        let (y, top) = (self.y(position), f64::from(element.scroll_top()));
        if y > top + self.height * FOLLOW_THRESHOLD {
            self.scroll_to(&element, y - self.height * FOLLOW_THRESHOLD);
        } else if y < top + self.row {
            self.scroll_to(&element, y - self.height / 2.0);
        }
    }

    /// Updates the rendered strips to match the scroll position.
    fn update_strips(&self) {
        let Some(element) = self.element() else { return };
        let top = self.extent.first + (f64::from(element.scroll_top()) / self.row) as u64;
        let bottom = top + (self.height / self.row) as u64 + 1;
        self.scroll.borrow_mut().top_row = top;
        self.set_strips.set(StripRange {
            first: top.saturating_sub(MARGIN_ROWS) / STRIP_ROWS,
            last: (bottom + MARGIN_ROWS) / STRIP_ROWS,
        });
    }

    /// Handles a scroll event and returns whether the user caused it.
    pub fn handle_scroll(&self) -> bool {
        let Some(element) = self.element() else { return false };
        let by_user = self.has_user_scrolled(&element);
        self.scroll.borrow_mut().scroll_top = element.scroll_top();
        self.update_strips();
        by_user
    }

    /// Scrolls a row into view. If `centered` is set, the row ends up in the middle of the
    /// viewport. Otherwise we scroll as little as possible.
    pub fn scroll_into_view(&self, row: u64, centered: bool) {
        let Some(element) = self.element() else { return };
        self.scroll.borrow_mut().top_row = row;
        let (y, top) = (self.y(row), f64::from(element.scroll_top()));
        let (above, below) = (y < top, y + self.row > top + self.height);
        if centered {
            self.scroll_to(&element, y - self.height / 2.0);
        } else if above {
            self.scroll_to(&element, y);
        } else if below {
            self.scroll_to(&element, y + self.row - self.height);
        }
        self.update_strips();
    }

    /// Returns the row under the pointer, or `None` if the pointer is past the end of the run. The
    /// run has `len` rows.
    pub fn row_at(&self, event: &MouseEvent, len: u64) -> Option<u64> {
        let element = self.element()?;
        let top = element.get_bounding_client_rect().top();
        let y = f64::from(event.client_y()) - top + f64::from(element.scroll_top());
        let row = self.extent.first + (y.max(0.0) / self.row) as u64;
        (row < len).then_some(row)
    }

    /// Returns the visible rows of a run of `len` rows.
    pub fn visible_rows(&self, len: u64) -> Range<u64> {
        let first = self.scroll.borrow().top_row.min(len);
        first..(first + (self.height / self.row) as u64 + 1).min(len)
    }

    /// Returns whether a row is in the lower half of the viewport.
    pub fn is_in_lower_half(&self, row: u64) -> bool {
        let first = self.scroll.borrow().top_row;
        row.saturating_sub(first) as f64 * self.row > self.height / 2.0
    }
}
