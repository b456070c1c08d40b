//! Moves the element of one message, writing only the styles that have changed.
//!
//! The message's position is its `transform`, which `stage.css` animates while the clock is
//! stopped. A delivery adds to that through `translate`, so it can begin while the message is still
//! gliding.

use layout::{Delivery, Flight, Point, Pose, Size};
use raft::Micros;
use web_sys::{CssStyleDeclaration, HtmlElement};

/// An element's style, and what was last written to it.
pub(super) struct Sprite {
    style: CssStyleDeclaration,
    transform: String,
    offset: Option<Size>,
    size_and_layer: Option<(Size, u8)>,
}

impl Sprite {
    pub(super) fn new(element: &HtmlElement) -> Self {
        Self {
            style: element.style(),
            transform: String::new(),
            offset: None,
            size_and_layer: None,
        }
    }

    /// Shows a message at this time. A hidden message shrinks to a point on its lane.
    pub(super) fn paint_flight(
        &mut self,
        flight: &Flight,
        now: Micros,
        delivery: Option<Delivery>,
    ) {
        let Some(pose) = flight.pose(now, delivery) else {
            return self.set_transform(flight.lane.at(0.5), " scale(0)");
        };
        let center = pose.area.center;
        let position = if delivery.is_some() { flight.center(now) } else { center };
        self.move_to(position);
        self.resize(pose);
        let (x, y) = (center.x - position.x, center.y - position.y);
        if self.offset.replace((x, y)) != Some((x, y)) {
            self.write("translate", &format!("{x:.1}px {y:.1}px"));
        }
    }

    /// Shows the element in this pose.
    pub(super) fn paint(&mut self, pose: Pose) {
        self.move_to(pose.area.center);
        self.resize(pose);
    }

    /// Moves the element's center.
    pub(super) fn move_to(&mut self, center: Point) {
        self.set_transform(center, "");
    }

    fn resize(&mut self, Pose { area, layer }: Pose) {
        let size_and_layer = ((area.width, area.height), layer);
        if self.size_and_layer.replace(size_and_layer) != Some(size_and_layer) {
            self.write("width", &format!("{:.1}px", area.width));
            self.write("height", &format!("{:.1}px", area.height));
            // The element is centered on its position, which a dot and a card therefore share.
            self.write(
                "margin",
                &format!("{:.1}px {:.1}px", -area.height / 2.0, -area.width / 2.0),
            );
            self.write("z-index", &layer.to_string());
        }
    }

    fn set_transform(&mut self, Point { x, y }: Point, scale: &str) {
        let transform = format!("translate({x:.1}px, {y:.1}px){scale}");
        if self.transform != transform {
            self.write("transform", &transform);
            self.transform = transform;
        }
    }

    fn write(&self, name: &str, value: &str) {
        // This fails only for a read-only style.
        let _ = self.style.set_property(name, value);
    }
}
