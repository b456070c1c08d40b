//! Draws the cluster, its logs, its roles or its terms as a standalone SVG image, from the same layout as the page.

mod canvas;
mod card;
mod logs;
mod roles;
mod stage;
mod subject;
mod terms;

use cluster::Rejection;
use text::key;

use self::canvas::{Align, Canvas, Font, REM, WIDTH};
pub use self::subject::Subject;
use crate::diagram::{Color, Palette};
use crate::geometry::Point;

/// The parts of the cluster that an image shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Parts {
    /// The servers and the messages, with the logs below them.
    Both,
    /// The servers and the messages.
    Cluster,
    /// The logs.
    Logs,
    /// The role diagram, as in Figure 4 of the paper.
    Roles,
    /// The terms of the whole run, as in Figure 5 of the paper.
    Terms,
}

/// Returns a self-contained SVG file.
#[must_use]
pub fn draw(subject: Subject<'_>, parts: Parts, palette: &Palette) -> String {
    let Subject { cluster, texts, .. } = subject;
    let time = explain::time(texts, cluster.now());
    let title = match parts {
        Parts::Terms => texts.get(key!("share-picture-terms-title")),
        _ => texts.with(key!("share-picture-title"), &[("time", time.into())]),
    };
    let mut canvas = Canvas::new(palette);
    let font = Font::new(REM, Color::Muted).aligned(Align::Start);
    canvas.text(Point { x: REM, y: REM * 1.2 }, &title, font, WIDTH / 2.0);
    if let Some(violation) = cluster.violation() {
        let text = explain::rejection(texts, &Rejection::Stopped(violation.property()));
        let font = Font::new(REM, Color::Error).bold().aligned(Align::End);
        canvas.text(Point { x: WIDTH - REM, y: REM * 1.2 }, &text, font, WIDTH * 0.6);
    }
    canvas.advance(REM * 2.2);
    match parts {
        Parts::Both => {
            stage::draw(&mut canvas, subject);
            logs::draw(&mut canvas, subject);
        }
        Parts::Cluster => stage::draw(&mut canvas, subject),
        Parts::Logs => logs::draw(&mut canvas, subject),
        Parts::Roles => roles::draw(&mut canvas, subject),
        Parts::Terms => terms::draw(&mut canvas, subject),
    }
    canvas.finish(&title)
}
