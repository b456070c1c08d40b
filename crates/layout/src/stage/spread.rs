//! Spreads out the messages while the simulation is paused, so that each can be read and clicked.

use cluster::{Envelope, Mode};

use super::client::legend_spot;
use super::notes::{NotePlacer, Placed, Size, Widths};
use super::rings::rings;
use crate::geometry::{Point, Rect};

/// A way to lay out all notes.
#[derive(Clone, Copy)]
struct Spread {
    /// How many of them may be cards.
    cards: usize,
    /// The sizes to try for the other notes, the best first.
    others: &'static [Size],
    reach: Reach,
}

/// How far from where it belongs a note may lie.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reach {
    Near,
    Anywhere,
    /// On other notes.
    Stacked,
}

/// The ways, best first: the first that has room for all notes is taken. As long as there is a way, each has
/// its buttons.
const SPREADS: [Spread; 10] = [
    Spread { cards: usize::MAX, others: &[], reach: Reach::Near },
    Spread { cards: usize::MAX, others: &[Size::Tag], reach: Reach::Near },
    Spread { cards: 8, others: &[Size::Tag], reach: Reach::Near },
    Spread { cards: 4, others: &[Size::Tag], reach: Reach::Near },
    Spread { cards: 0, others: &[Size::Tag], reach: Reach::Near },
    Spread { cards: 0, others: &[Size::Tag], reach: Reach::Anywhere },
    Spread { cards: 0, others: &[Size::Tag, Size::Short], reach: Reach::Anywhere },
    Spread { cards: 5, others: &[Size::Short], reach: Reach::Anywhere },
    Spread { cards: 0, others: &[Size::Short], reach: Reach::Anywhere },
    Spread { cards: 0, others: &[Size::Short], reach: Reach::Stacked },
];

/// How far along its lane a held note lies if there is room: at its receiver's door, with the point of its line in sight.
const DOOR_SHARE: f64 = 0.85;

/// How far from where it belongs a note is still near, in multiples of the font size.
const NEAR_REM: f64 = 4.0;

/// The gap around a note that lies beside something, in CSS pixels.
const GAP_PX: f64 = 3.0;

impl NotePlacer<'_> {
    /// The notes where they can be read, as many of them large as leave room for all. If there is
    /// none even so, some lie on others.
    pub(crate) fn laid_out(&self, notes: &[(&Envelope, Widths)]) -> Vec<Placed> {
        // A thumb needs so much room that only the note that is held out has buttons.
        let fits_thumbs = |spread: &&Spread| !self.layout.narrow || spread.others == [Size::Short];
        let mut spreads = SPREADS.iter().filter(fits_thumbs);
        let spots = spreads.find_map(|&spread| self.spread(notes, spread)).unwrap_or_default();
        spots.into_iter().zip(notes).map(|(spot, (note, _))| self.handed_over(spot, note)).collect()
    }

    /// Gives each note a spot: first the one that is held out, then the oldest. `None` if not all find one.
    fn spread(&self, notes: &[(&Envelope, Widths)], spread: Spread) -> Option<Vec<Placed>> {
        let is_selected = |nth: usize| self.showing.selected == Some(notes[nth].0.id);
        let mut order: Vec<usize> = (0..notes.len()).collect();
        order.sort_unstable_by_key(|&nth| (!is_selected(nth), nth));
        let has_legend = !self.layout.narrow && !rings(self.cluster).is_empty();
        let mut taken = Vec::from_iter(has_legend.then(|| legend_spot(self.layout)));
        let mut spots: Vec<Option<Placed>> = vec![None; notes.len()];
        // Once a note has found no room, looking for it for one as wide would only take time.
        let mut too_wide = f64::MAX;
        for (rank, nth) in order.into_iter().enumerate() {
            let (note, widths) = notes[nth];
            let (sizes, reach) = match () {
                () if is_selected(nth) => (vec![Size::Card], Reach::Stacked),
                () if rank < spread.cards => {
                    ([&[Size::Card], spread.others].concat(), spread.reach)
                }
                () => (spread.others.to_vec(), spread.reach),
            };
            let stacked = || {
                let may_stack = reach == Reach::Stacked;
                may_stack.then(|| self.stacked(note, widths, sizes[sizes.len() - 1], &taken))
            };
            let free = (widths.short < too_wide)
                .then(|| self.find_spot(note, widths, &sizes, reach, &taken))
                .flatten();
            if free.is_none() && !is_selected(nth) {
                too_wide = too_wide.min(widths.short);
            }
            let spot = free.or_else(stacked)?;
            taken.push(self.rect(&spot, widths));
            spots[nth] = Some(spot);
        }
        Some(spots.into_iter().flatten().collect())
    }

    /// The nearest free spot in the first of these sizes for which one is near; further away only in the last of them.
    fn find_spot(
        &self,
        note: &Envelope,
        widths: Widths,
        sizes: &[Size],
        reach: Reach,
        taken: &[Rect],
    ) -> Option<Placed> {
        sizes.iter().find_map(|&size| {
            let own = self.own_spot(note, widths, size);
            let anywhere = Some(&size) == sizes.last() && reach >= Reach::Anywhere;
            let within = if anywhere { f64::MAX } else { NEAR_REM * self.layout.note_rem() };
            Some(Placed { at: self.nearest_free(self.rect(&own, widths), within, taken)?, ..own })
        })
    }

    /// Where a note belongs: where its time has brought it, or, if notes are held, at its receiver's door.
    fn own_spot(&self, note: &Envelope, widths: Widths, size: Size) -> Placed {
        let at = match self.cluster.mode() {
            Mode::Hold => {
                self.layout.lane(note.from, note.to, self.size(widths, size)).at(DOOR_SHARE)
            }
            Mode::Flow => self.flying(note, widths).at,
        };
        self.at(note, at, size)
    }

    /// The nearest point within so many pixels at which a note touches nothing. Both across and down that is where it
    /// is, or right beside something.
    fn nearest_free(&self, note: Rect, mut within: f64, taken: &[Rect]) -> Option<Point> {
        let space = self.layout.space;
        let others = self.layout.sheets.iter().chain([&self.layout.client]).chain(taken);
        let own = space.nearest(note.center, (note.width, note.height));
        let beside = |middle: f64, apart: f64| [middle - apart - GAP_PX, middle + apart + GAP_PX];
        let across =
            others.clone().flat_map(|it| beside(it.center.x, it.width.midpoint(note.width)));
        let mut nearest = None;
        for x in [own.x].into_iter().chain(across) {
            if (x - note.center.x).abs() >= within {
                continue;
            }
            let is_in_the_way =
                |it: &&Rect| (it.center.x - x).abs() < it.width.midpoint(note.width);
            let column: Vec<&Rect> = others.clone().filter(is_in_the_way).collect();
            let down =
                column.iter().flat_map(|it| beside(it.center.y, it.height.midpoint(note.height)));
            for center in [own.y].into_iter().chain(down).map(|y| Point { x, y }) {
                let (moved, distance) = (Rect { center, ..note }, center.distance(note.center));
                if distance < within
                    && space.holds(&moved)
                    && !column.iter().any(|it| it.overlaps(&moved))
                {
                    (nearest, within) = (Some(center), distance);
                }
            }
        }
        nearest
    }

    /// Where there is no room at all: a stack, each a little beside the one before.
    fn stacked(&self, note: &Envelope, widths: Widths, size: Size, taken: &[Rect]) -> Placed {
        let mut spot = self.own_spot(note, widths, size);
        let below = taken.iter().filter(|other| other.overlaps(&self.rect(&spot, widths))).count();
        spot.at.y += self.layout.space.rem * 0.3 * below as f64;
        // Its buttons can be met, however large they make it.
        spot.at = self.layout.space.nearest(spot.at, self.size(widths, size));
        spot
    }
}
