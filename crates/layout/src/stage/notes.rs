//! The position of each message at a given time, and how much of its label fits without overlapping
//! another.

use std::rc::Rc;

use cluster::{Cluster, Envelope, EnvelopeId, Fate, Loss, Mode};
use raft::Micros;

use super::layout::{Lane, Layout};
use crate::geometry::{Point, Rect};

/// How long the pieces of a lost note stay on the table, in virtual time.
pub const PIECES_US: Micros = 8_000;

/// How much of a note is shown. From whom to whom it goes is told in every size.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Size {
    /// Its address and what matters most.
    Short,
    /// Like `Short`, plus the buttons that act on the note.
    Tag,
    /// Its address, what it is, and its fields.
    Card,
}

impl Size {
    /// The name that the stylesheet knows.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Short => "short",
            Self::Tag => "tag",
            Self::Card => "card",
        }
    }

    /// Width and height on this stage in CSS pixels, with the buttons that act on the note or
    /// without. A short note never has them.
    #[must_use]
    pub fn on(self, layout: &Layout, widths: Widths, buttons: bool) -> (f64, f64) {
        let rem = layout.note_rem();
        let (width, height) = match self {
            Self::Short => return (widths.short * rem, SHORT_REM * rem),
            Self::Tag => (widths.short * rem, SHORT_REM * rem),
            Self::Card => (widths.card * rem, CARD_REM * rem),
        };
        let (least, more) = match () {
            () if !buttons => (0.0, 0.0),
            () if layout.narrow || layout.space.thumbs => THUMBS_PX,
            () => (BUTTONS_REM.0 * rem, BUTTONS_REM.1 * rem),
        };
        (width.max(least), height + more)
    }
}

/// How wide a note is in each size, in multiples of the font size of notes; it follows from its text.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Widths {
    /// With its fields.
    pub card: f64,
    /// With its address and what matters most.
    pub short: f64,
}

/// Heights in multiples of the font size; the buttons of a note have a width and come on top.
const CARD_REM: f64 = 2.9;
const SHORT_REM: f64 = 1.7;
pub(crate) const BUTTONS_REM: (f64, f64) = (7.2, 2.1);

/// The size of the buttons of a note for a thumb, in CSS pixels.
const THUMBS_PX: (f64, f64) = (152.0, 46.0);

/// A note as it lies on the stage.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Placed {
    /// The note.
    pub id: EnvelopeId,
    /// The middle of it.
    pub at: Point,
    /// How much of it is shown.
    pub size: Size,
    /// From 0, gone, to 1.
    pub opacity: f64,
}

/// The display state that decides where notes lie, besides the cluster and the time.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Showing {
    /// The note that is handed over while the clock stands, and how far it has come.
    pub handed: Option<(EnvelopeId, f64)>,
    /// The note that is held out to be read.
    pub selected: Option<EnvelopeId>,
    /// Whether the notes show the buttons that act on them: when nothing moves by itself.
    pub buttons: bool,
}

impl Showing {
    /// Whether notes lie where they can be read and reached, and not where their time has brought them.
    fn lays_out(self, cluster: &Cluster) -> bool {
        self.buttons || cluster.mode() == Mode::Hold
    }
}

/// Places all notes. `widths` are those of the cluster's notes, in their order.
#[must_use]
pub fn place(
    cluster: &Cluster,
    now: Micros,
    layout: &Layout,
    widths: &[Widths],
    showing: Showing,
) -> Vec<Placed> {
    let notes: Vec<(&Envelope, Widths)> =
        cluster.network().envelopes().iter().map(Rc::as_ref).zip(widths.iter().copied()).collect();
    let placer = NotePlacer { cluster, now, layout, showing };
    if showing.lays_out(cluster) { placer.laid_out(&notes) } else { placer.in_flight(&notes) }
}

/// The line from sender to receiver that carries each note. Where one was laid aside to be read, its line goes there.
#[must_use]
pub fn routes(
    cluster: &Cluster,
    layout: &Layout,
    widths: &[Widths],
    showing: Showing,
) -> Vec<Lane> {
    let notes = cluster.network().envelopes().iter();
    let lanes = notes.map(|note| layout.lane(note.from, note.to, (0.0, 0.0)));
    if !showing.lays_out(cluster) {
        return lanes.collect();
    }
    let placer = NotePlacer { cluster, now: cluster.now(), layout, showing };
    let placed = place(cluster, placer.now, layout, widths, showing);
    let rects = placed.iter().zip(widths).map(|(placed, widths)| placer.rect(placed, *widths));
    lanes.zip(rects).map(|(lane, rect)| lane.carrying(&rect)).collect()
}

/// Computes where notes lie on the table.
pub(crate) struct NotePlacer<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) now: Micros,
    pub(crate) layout: &'a Layout,
    pub(crate) showing: Showing,
}

impl NotePlacer<'_> {
    /// While the clock runs a note is where its time says; it shows as much as fits.
    fn in_flight(&self, notes: &[(&Envelope, Widths)]) -> Vec<Placed> {
        let mut placed: Vec<Placed> =
            notes.iter().map(|&(note, widths)| self.flying(note, widths)).collect();
        self.make_way(notes, &mut placed);
        self.shorten_crowded(notes, &mut placed);
        placed
    }

    /// The lane of the largest size in which a note has some way to go along its line, so that it doesn't leap when
    /// less of it is shown.
    pub(crate) fn flying_lane(&self, note: &Envelope, widths: Widths) -> Lane {
        let [card, short] = [Size::Card, Size::Short]
            .map(|size| self.layout.lane(note.from, note.to, size.on(self.layout, widths, false)));
        let aside = card.at(0.5).distance(short.at(0.5));
        let is_on_line = aside < widths.short * self.layout.note_rem() / 2.0;
        if is_on_line && self.layout.is_long(&card) { card } else { short }
    }

    /// A note as far on its way as its time has brought it.
    pub(crate) fn flying(&self, note: &Envelope, widths: Widths) -> Placed {
        let at = self.flying_lane(note, widths).at(self.share(note));
        let at = self.layout.space.nearest(at, Size::Short.on(self.layout, widths, false));
        self.at(note, at, Size::Card)
    }

    /// Notes that touch another one, a sheet or the edge are short.
    fn shorten_crowded(&self, notes: &[(&Envelope, Widths)], placed: &mut [Placed]) {
        let rects: Vec<Rect> = placed
            .iter()
            .zip(notes)
            .map(|(placed, (_, widths))| self.rect(placed, *widths))
            .collect();
        let crowded = |nth: usize| {
            let rect = &rects[nth];
            !self.layout.space.holds(rect)
                || self.layout.sheets.iter().any(|sheet| sheet.overlaps(rect))
                || rects.iter().enumerate().any(|(other, it)| other != nth && it.overlaps(rect))
        };
        let crowded: Vec<bool> = (0..rects.len()).map(crowded).collect();
        for (placed, _) in placed.iter_mut().zip(crowded).filter(|(_, crowded)| *crowded) {
            if self.showing.selected != Some(placed.id) {
                placed.size = Size::Short;
            }
        }
    }

    /// How far a note has come.
    pub(crate) fn share(&self, note: &Envelope) -> f64 {
        share_of(note, self.now).min(self.last_share(note))
    }

    /// How far a note gets: those that wait pile up at the door.
    pub(crate) fn last_share(&self, note: &Envelope) -> f64 {
        if !self.cluster.waits(note) {
            return 1.0;
        }
        let before = self
            .cluster
            .network()
            .envelopes()
            .iter()
            .take_while(|other| other.id != note.id)
            .filter(|other| (other.from, other.to) == (note.from, note.to))
            .filter(|other| self.cluster.waits(other))
            .count();
        let door = if self.cluster.is_held_back(note) { 0.55 } else { 0.97 };
        (door - 0.14 * before as f64).max(0.1)
    }

    /// The note that is being handed over goes on from where it lay.
    pub(crate) fn handed_over(&self, spot: Placed, note: &Envelope) -> Placed {
        match self.showing.handed {
            Some((id, share)) if id == note.id => {
                let end = self.layout.lane(note.from, note.to, (0.0, 0.0)).at(1.0);
                Placed { at: spot.at.toward(end, share), opacity: 1.0 - 0.5 * share, ..spot }
            }
            _ => spot,
        }
    }

    /// A note that lies here. One that will be lost grows pale before it breaks.
    pub(crate) fn at(&self, note: &Envelope, at: Point, size: Size) -> Placed {
        let doomed = note.fate == Fate::LostByChance && self.cluster.mode() == Mode::Flow;
        let opacity = if doomed { 1.0 - self.share(note).clamp(0.0, 0.5) } else { 1.0 };
        Placed { id: note.id, at, size, opacity }
    }

    pub(crate) fn rect(&self, placed: &Placed, widths: Widths) -> Rect {
        let (width, height) = self.size(widths, placed.size);
        Rect { center: placed.at, width, height }
    }

    /// With the buttons that are shown.
    pub(crate) fn size(&self, widths: Widths, size: Size) -> (f64, f64) {
        size.on(self.layout, widths, self.showing.buttons)
    }
}

/// The share of its way that a note has behind it.
pub(crate) fn share_of(note: &Envelope, now: Micros) -> f64 {
    let way = note.arrives_at.saturating_sub(note.sent_at).max(1) as f64;
    (now.saturating_sub(note.sent_at) as f64 / way).min(1.0)
}

/// The pieces of a lost note.
#[derive(Clone, PartialEq, Debug)]
pub struct Pieces {
    /// The note.
    pub note: Rc<Envelope>,
    /// Why it was lost.
    pub loss: Loss,
    /// Where it broke.
    pub at: Point,
    /// When it broke.
    pub lost_at: Micros,
}

impl Pieces {
    /// Where a note breaks: half-way, or at the server that could not take it.
    #[must_use]
    pub fn new(note: Rc<Envelope>, loss: Loss, lost_at: Micros, layout: &Layout) -> Self {
        let lane = layout.lane(note.from, note.to, layout.note_size());
        let share = match loss {
            Loss::ByChance | Loss::AtWall => 0.5,
            Loss::ReceiverCrashed => 1.0,
            Loss::Dropped => share_of(&note, lost_at).clamp(0.42, 0.9),
        };
        Self { at: lane.at(share), note, loss, lost_at }
    }
}
