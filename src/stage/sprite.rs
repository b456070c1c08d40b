//! Moves the element of one message, writing only the styles that have changed.

use layout::{Point, Pose, Size};
use web_sys::{CssStyleDeclaration, HtmlElement};

/// An element's style, and what was last written to it.
pub(super) struct Sprite {
    style: CssStyleDeclaration,
    transform: String,
    size_and_layer: Option<(Size, u8)>,
}

impl Sprite {
    pub(super) fn new(element: &HtmlElement) -> Self {
        Self { style: element.style(), transform: String::new(), size_and_layer: None }
    }

    /// Shows the element in this pose, or hides it.
    pub(super) fn paint(&mut self, pose: Option<Pose>) {
        self.move_to(pose.map(|pose| pose.area.top_left()));
        let Some(Pose { area, layer }) = pose else { return };
        let size_and_layer = ((area.width, area.height), layer);
        if self.size_and_layer.replace(size_and_layer) != Some(size_and_layer) {
            self.write("width", &format!("{:.1}px", area.width));
            self.write("height", &format!("{:.1}px", area.height));
            self.write("z-index", &layer.to_string());
        }
    }

    /// Moves the element's top left corner, or hides the element.
    pub(super) fn move_to(&mut self, corner: Option<Point>) {
        let transform = match corner {
            Some(Point { x, y }) => format!("translate({x:.1}px, {y:.1}px)"),
            None => "scale(0)".to_owned(),
        };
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
