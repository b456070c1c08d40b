//! The positions of the server cards on the stage, and the path of a message between two cards.

use raft::{MAX_SERVERS, ServerId, ServerSet};

use super::spot::StageArea;
use crate::geometry::{Point, Rect, Space};

/// Where everything lies.
#[derive(Clone, PartialEq, Debug)]
pub struct Layout {
    /// The room it was made for, with the font size of the stage: lettering there is as large as
    /// the room allows.
    pub space: Space,
    /// Whether there is room for one whole sheet only; the others are chips.
    pub narrow: bool,
    /// Whether sheets have no room for what happened last.
    pub compact: bool,
    /// The middle of the table.
    pub center: Point,
    /// By server: the place on the table that notes leave from and come to.
    pub places: Vec<Rect>,
    /// By server: its sheet.
    pub sheets: Vec<Rect>,
    /// Where the clients sit.
    pub client: Rect,
    /// By sender and receiver: how far the way between them bends toward the middle.
    bends: [[f64; MAX_SERVERS]; MAX_SERVERS],
}

/// How large the lettering on the stage is.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Lettering {
    /// For readers at their own screens, and for a room that sees the whole page.
    #[default]
    Usual,
    /// For a trace: what happened is read beside the stage, and one note is on the table at most.
    Large,
    /// For the last row, which reads below the stage what happened: sheets do without it, and are slim.
    Largest,
}

impl Lettering {
    /// The share of the stage that so many sheets cover at most: the rest belongs to the notes, of which there
    /// are more between more servers.
    fn covered(self, servers: usize) -> f64 {
        match self {
            Self::Usual if servers <= MOST_WITH_CAPTION => 0.455,
            Self::Usual => 0.38,
            Self::Large => 0.65,
            Self::Largest if servers <= MOST_WITH_CAPTION => 0.57,
            Self::Largest => 0.45,
        }
    }

    /// The largest that it can be, in multiples of the page's font size.
    fn most(self) -> f64 {
        match self {
            Self::Usual => 1.6,
            Self::Large | Self::Largest => 1.95,
        }
    }

    fn is_compact(self, servers: usize) -> bool {
        self != Self::Usual || servers > MOST_WITH_CAPTION
    }

    fn sheet_rem(self, servers: usize) -> (f64, f64) {
        match self {
            Self::Largest => SLIM_REM,
            _ if self.is_compact(servers) => COMPACT_REM,
            _ => SHEET_REM,
        }
    }
}

/// Lettering on the stage is as large as that allows, or smaller by these factors, until the sheets
/// fit and all ways between them stay in sight.
const SCALES: [f64; 6] = [1.0, 0.95, 0.9, 0.85, 0.8, 0.75];

/// The smallest that it can be, in multiples of the page's font size.
const LEAST_LETTERING: f64 = 0.9;

/// The size of a sheet, of a chip, and of the free space round the table, in multiples of the
/// font size.
const SHEET_REM: (f64, f64) = (15.4, 11.2);
const COMPACT_REM: (f64, f64) = (15.4, 8.9);
const SLIM_REM: (f64, f64) = (11.6, 8.3);
const CHIP_REM: (f64, f64) = (5.6, 3.6);
const MARGIN_REM: f64 = 0.5;

/// The size of a small note, in multiples of the font size of notes: an address and a letter or two.
const NOTE_REM: (f64, f64) = (5.4, 1.7);

/// Where there is little room, notes have smaller lettering, down to so many CSS pixels.
const NARROW_NOTES: f64 = 0.8;
const LEAST_PX: f64 = 12.0;

/// More servers than so many have compact sheets: without what happened to them last.
const MOST_WITH_CAPTION: usize = 5;

/// How far down the upper ones of two columns of two lie beside the one at the head, as a share.
const BESIDE_HEAD: f64 = 0.22;

/// How far a way can bend. A way as straight as can be is taken on which a note stays in sight.
const BENDS: [f64; 9] = [0.0, 0.12, 0.3, 0.5, 0.75, 1.0, 1.3, 1.6, 2.0];

/// How far a note keeps from the sheet that it leaves or comes to, in CSS pixels.
const GAP_PX: f64 = 2.0;

/// How far beyond the ends of a lower or upper side a note may leave, as a share of its width.
const OVERHANG: f64 = 0.25;

/// At how many places of a way it is seen whether a note there is in sight.
const SAMPLES: u8 = 20;

/// How long a way is at least, if it can be, in multiples of the font size.
const WAY_REM: f64 = 3.0;

/// How many whole sheets there is room for at least, beside and below each other.
const SHEETS_ACROSS: (f64, f64) = (2.5, 2.0);

/// How many rows of chips a table needs.
const CHIP_ROWS: f64 = 3.2;

/// The size of the one whole sheet on a narrow stage, at most: its buttons are always there.
const LARGE_REM: (f64, f64) = (26.0, 11.7);

impl Layout {
    /// Sets the table for so many servers. `large` is the sheet that is shown whole where there
    /// is room for one only.
    #[must_use]
    pub fn new(space: Space, servers: usize, large: ServerId, lettering: Lettering) -> Self {
        let (width, height) = lettering.sheet_rem(servers);
        let sheets = servers as f64 * width * height;
        let covering = (space.width * space.height * lettering.covered(servers) / sheets).sqrt();
        let (across, down) = SHEETS_ACROSS;
        let largest = covering.min(space.width / width / across).min(space.height / height / down);
        let (least, most) = (space.rem * LEAST_LETTERING, space.rem * lettering.most());
        let spaces = SCALES.iter().map(|scale| Space { rem: largest.min(most) * scale, ..space });
        let spaces = spaces.filter(|space| space.rem >= least);
        let whole =
            spaces.filter_map(|space| Self::wide(space, servers, lettering)).map(Self::with_ways);
        let mut best: Option<(usize, Self)> = None;
        for layout in whole {
            let in_sight = layout.ways_in_sight();
            if best.as_ref().is_none_or(|(most, _)| in_sight > *most) {
                best = Some((in_sight, layout));
            }
            if in_sight == servers * (servers - 1) {
                break;
            }
        }
        best.map_or_else(|| Self::narrow(space, servers, large).with_ways(), |(_, best)| best)
            .with_client()
    }

    fn with_client(mut self) -> Self {
        self.client = self.stage().client_spot(&self.sheets);
        self
    }

    pub(crate) fn stage(&self) -> StageArea {
        StageArea { space: self.space, center: self.center, narrow: self.narrow }
    }

    /// Whether the clients have room for one line only.
    #[must_use]
    pub fn has_small_client(&self) -> bool {
        self.stage().is_small_client(&self.client)
    }

    /// All sheets whole, if they fit.
    fn wide(space: Space, servers: usize, lettering: Lettering) -> Option<Self> {
        let center = middle(space.width, space.height);
        let table = Rect { center, width: space.width, height: space.height };
        let size = size_in(space, lettering.sheet_rem(servers));
        let places = places_round(table, size, space.rem * MARGIN_REM, servers);
        let gap = space.rem * MARGIN_REM;
        let apart = |a: &Rect, b: &Rect| a == b || !a.grown(gap, gap).overlaps(b);
        let free = |place: &Rect| places.iter().all(|other| apart(place, other));
        let (across, down) = SHEETS_ACROSS;
        let fits = space.width >= size.0 * across && space.height >= size.1 * down;
        (fits && places.iter().all(free)).then(|| Self {
            space,
            narrow: false,
            compact: lettering.is_compact(servers),
            center,
            sheets: places.clone(),
            places: places.clone(),
            client: Rect::default(),
            bends: Default::default(),
        })
    }

    /// The table above, with a chip for each server; one whole sheet below.
    fn narrow(space: Space, servers: usize, large: ServerId) -> Self {
        let (chip, (_, sheet_height)) = (size_in(space, CHIP_REM), size_in(space, LARGE_REM));
        // Beside a panel there may be room for chips only.
        let shows_sheet = space.height - sheet_height > chip.1 * CHIP_ROWS;
        let height = if shows_sheet { space.height - sheet_height } else { space.height };
        let table = Rect { center: middle(space.width, height), width: space.width, height };
        let places = places_round(table, chip, space.rem * MARGIN_REM / 2.0, servers);
        let mut sheets = places.clone();
        if let Some(sheet) = sheets.get_mut(large.slot()).filter(|_| shows_sheet) {
            *sheet = Rect {
                center: Point { x: space.width / 2.0, y: space.height - sheet_height / 2.0 },
                width: (space.width - space.rem * MARGIN_REM).min(space.rem * LARGE_REM.0),
                height: sheet_height - space.rem * MARGIN_REM / 2.0,
            };
        }
        let center = table.center;
        Self {
            space,
            narrow: true,
            compact: false,
            center,
            places,
            sheets,
            client: Rect::default(),
            bends: Default::default(),
        }
    }

    fn with_ways(mut self) -> Self {
        let servers = ServerSet::first(self.places.len());
        for (a, b) in servers.iter().flat_map(|a| servers.iter().map(move |b| (a, b))) {
            if a < b {
                let way = self.best_way(a, b);
                self.bends[a.slot()][b.slot()] = way;
                self.bends[b.slot()][a.slot()] = way;
            }
        }
        self
    }

    /// In how many lanes the middle of a note is in sight all along.
    fn ways_in_sight(&self) -> usize {
        let (servers, size) = (ServerSet::first(self.places.len()), self.note_size());
        let links = servers.iter().flat_map(|a| servers.iter().map(move |b| (a, b)));
        let lanes = links.filter(|(a, b)| a != b).map(|(a, b)| self.lane(a, b, size));
        lanes.filter(|lane| self.in_sight(lane, size).0).count()
    }

    /// The plainest way of those on which notes in both lanes are best in sight.
    fn best_way(&self, a: ServerId, b: ServerId) -> f64 {
        let size = self.note_size();
        let worth = |bend: &f64| {
            let lanes = [(a, b), (b, a)].map(|(from, to)| self.lane_on(*bend, from, to, size));
            lanes.map(|lane| self.in_sight(&lane, size)).into_iter().min()
        };
        BENDS.into_iter().rev().max_by_key(worth).unwrap_or_default()
    }

    /// Whether the middle of a note of this size is in sight all along, and on how much of its way
    /// all of it. A way that is too short to be seen is worth half.
    fn in_sight(&self, lane: &Lane, (width, height): (f64, f64)) -> (bool, usize) {
        let hides = |note: Rect| self.sheets.iter().any(|sheet| sheet.overlaps(&note));
        let places = (0..=SAMPLES).map(|step| lane.at(f64::from(step) / f64::from(SAMPLES)));
        let (mut middle, mut free) = (true, 0);
        for center in places {
            free += usize::from(!hides(Rect { center, width, height }));
            middle &= !hides(Rect { center, width: height, height });
        }
        (middle, if self.is_long(lane) { free } else { free / 2 })
    }

    /// Whether a note can be seen to move in this lane.
    pub(crate) fn is_long(&self, lane: &Lane) -> bool {
        lane.at(0.0).distance(lane.at(1.0)) >= self.space.rem * WAY_REM
    }

    /// The font size of notes in CSS pixels.
    #[must_use]
    pub fn note_rem(&self) -> f64 {
        if self.narrow { (self.space.rem * NARROW_NOTES).max(LEAST_PX) } else { self.space.rem }
    }

    /// The size of a small note in CSS pixels.
    pub(crate) fn note_size(&self) -> (f64, f64) {
        let rem = self.note_rem();
        (NOTE_REM.0 * rem, NOTE_REM.1 * rem)
    }

    /// Whether a server has only a chip on the stage.
    #[must_use]
    pub fn is_chip(&self, server: ServerId) -> bool {
        self.narrow && self.sheets[server.slot()] == self.places[server.slot()]
    }

    /// The way of a note of this size from one server's edge to another's, in its own lane.
    #[must_use]
    pub fn lane(&self, from: ServerId, to: ServerId, size: (f64, f64)) -> Lane {
        self.lane_on(self.bends[from.slot()][to.slot()], from, to, size)
    }

    fn lane_on(&self, bend: f64, from: ServerId, to: ServerId, size: (f64, f64)) -> Lane {
        let (start, end) = (self.door(from, to, true, size), self.door(to, from, false, size));
        Lane { start, control: start.toward(end, 0.5).toward(self.center, bend), end }
    }

    /// Where notes to or from a peer leave or reach a server: beside each other along the side that
    /// looks to the peer, in the order in which the peers lie there.
    fn door(&self, server: ServerId, peer: ServerId, leaves: bool, size: (f64, f64)) -> Point {
        let place = self.places[server.slot()];
        let side = self.side(server, peer);
        let along = |other: ServerId| {
            let other = self.places[other.slot()].center;
            let (x, y) = (other.x - place.center.x, other.y - place.center.y);
            // At the head of the table the way to whoever sits beside it begins in the middle, where it is
            // long enough to be seen.
            if side.is_upright() { y.atan2(x.abs()) } else { y.abs().atan2(x.abs()) * x.signum() }
        };
        let own = along(peer);
        let all = ServerSet::first(self.places.len()).without(server);
        let (mut doors, mut before) = (0, 0_u16);
        for other in all.iter().filter(|&other| self.side(server, other) == side) {
            doors += 1;
            before += u16::from((along(other), other) < (own, peer));
        }
        let note = self.note_size();
        let (from, to) = self.open_part(server, side);
        // Two lanes each, as far apart as notes need, or as there is room.
        let lanes = f64::from(doors * 2);
        let across = if side.is_upright() { note.1 } else { note.0 };
        let apart = ((to - from) / (lanes - 1.0)).min(across);
        // Arriving notes keep to the right.
        let nth = f64::from(before * 2 + u16::from(leaves != side.has_left_lane_first()));
        let along = from.midpoint(to) + (nth - (lanes - 1.0) / 2.0) * apart;
        side.outside(&place, along, (size.0 + GAP_PX, size.1 + GAP_PX))
    }

    /// Along a side, between where the middles of notes have room: at an upright one that below the sheet at the head
    /// of the table, if that reaches down beside it.
    fn open_part(&self, server: ServerId, side: SheetSide) -> (f64, f64) {
        let place = &self.places[server.slot()];
        let (center, half) = if side.is_upright() {
            (place.center.y, place.height / 2.0)
        } else {
            (place.center.x, self.reach_along(place, side))
        };
        let (from, to) = (center - half, center + half);
        let (head, height) = (&self.places[0], self.note_size().1);
        let below_head = head.center.y + (head.height + height) / 2.0 + GAP_PX;
        let has_head = (head.center.x - self.center.x).abs() < 1.0;
        let is_lower = place.center.y > head.center.y;
        if side.is_upright() && has_head && is_lower && (from..to).contains(&below_head) {
            (below_head, to + height)
        } else {
            (from, to)
        }
    }

    /// How far from the middle of a lower or upper side notes leave: beyond its ends, unless a neighbor lies there.
    fn reach_along(&self, place: &Rect, side: SheetSide) -> f64 {
        let (width, height) = self.note_size();
        let reach = place.width / 2.0 + width * OVERHANG;
        let center = side.outside(place, place.center.x, (0.0, height + GAP_PX));
        let doors = Rect { center, width: 2.0 * reach + width, height };
        let neighbors = self.places.iter().filter(|other| !self.narrow && other.overlaps(&doors));
        let free =
            neighbors.map(|other| (other.center.x - center.x).abs() - other.width.midpoint(width));
        free.fold(reach, f64::min).max(0.0)
    }

    /// The side of a server on which notes to and from a peer leave and arrive: where the other lies
    /// right beside it, with room for a way, that one; otherwise the one that looks to the middle of
    /// the table.
    fn side(&self, server: ServerId, peer: ServerId) -> SheetSide {
        let (place, other) = (&self.places[server.slot()], &self.places[peer.slot()]);
        let (x, y) = (other.center.x - place.center.x, other.center.y - place.center.y);
        let (width, height) = self.note_size();
        let way = self.space.rem * WAY_REM;
        // No other sheet has room between two that are less than twice their size apart.
        let is_next = |apart: f64, sheet: f64, note: f64| {
            (sheet + note + way..sheet * 2.0).contains(&apart.abs())
        };
        let is_above = x.abs() < place.width / 2.0 && is_next(y, place.height, height);
        let is_beside = y.abs() < place.height / 2.0 && is_next(x, place.width, width);
        let (out_x, out_y) = (self.center.x - place.center.x, self.center.y - place.center.y);
        match () {
            () if is_above => SheetSide::vertical(y),
            () if is_beside => SheetSide::horizontal(x),
            () if out_x.abs() > place.width => SheetSide::horizontal(out_x),
            () => SheetSide::vertical(out_y),
        }
    }
}

/// A side of a place.
#[derive(Clone, Copy, PartialEq, Debug)]
enum SheetSide {
    Left,
    Right,
    Top,
    Bottom,
}

impl SheetSide {
    fn horizontal(toward: f64) -> Self {
        if toward < 0.0 { Self::Left } else { Self::Right }
    }

    fn vertical(toward: f64) -> Self {
        if toward < 0.0 { Self::Top } else { Self::Bottom }
    }

    fn is_upright(self) -> bool {
        matches!(self, Self::Left | Self::Right)
    }

    /// Whether the lane that leads away comes first, from the left or from above.
    fn has_left_lane_first(self) -> bool {
        matches!(self, Self::Left | Self::Bottom)
    }

    /// The middle of a note of this size that lies at this side of a place, so far along it.
    fn outside(self, place: &Rect, along: f64, (width, height): (f64, f64)) -> Point {
        let Point { x, y } = place.center;
        let (out_x, out_y) = ((place.width + width) / 2.0, (place.height + height) / 2.0);
        match self {
            Self::Left => Point { x: x - out_x, y: along },
            Self::Right => Point { x: x + out_x, y: along },
            Self::Top => Point { x: along, y: y - out_y },
            Self::Bottom => Point { x: along, y: y + out_y },
        }
    }
}

/// The way of a note: a quadratic Bézier curve.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Lane {
    start: Point,
    control: Point,
    end: Point,
}

impl Lane {
    /// As the path of an SVG.
    #[must_use]
    pub fn path(&self) -> String {
        let Self { start, control, end } = self;
        format!(
            "M{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}",
            start.x, start.y, control.x, control.y, end.x, end.y
        )
    }

    /// Where a note is after this share of its way: 0 at its sender's edge, 1 at its receiver's.
    #[must_use]
    pub fn at(&self, share: f64) -> Point {
        // Out of the sheet and into it with an ease, steadily in between.
        let eased = share - 0.04 * (std::f64::consts::TAU * share).sin();
        let eased = eased.clamp(0.0, 1.0);
        let first = self.start.toward(self.control, eased);
        first.toward(self.control.toward(self.end, eased), eased)
    }

    /// The way between the same ends on which this note lies: itself, if it does.
    pub(crate) fn carrying(self, note: &Rect) -> Self {
        let mut places = (0..=SAMPLES).map(|step| self.at(f64::from(step) / f64::from(SAMPLES)));
        if places.any(|center| note.overlaps(&Rect { center, ..Rect::default() })) {
            return self;
        }
        let (before, behind) = (self.start.distance(note.center), note.center.distance(self.end));
        let share = before / (before + behind);
        let weight = 2.0 * share * (1.0 - share);
        let without_control = self.start.toward(self.end, share * share / (1.0 - weight));
        Self { control: without_control.toward(note.center, 1.0 / weight), ..self }
    }

    /// The way up to its middle, and the rest of it.
    pub(crate) fn halves(&self) -> (Self, Self) {
        let Self { start, control, end } = *self;
        let (first, last) = (start.toward(control, 0.5), control.toward(end, 0.5));
        let middle = first.toward(last, 0.5);
        (Self { start, control: first, end: middle }, Self { start: middle, control: last, end })
    }

    /// The way in the middle between this one and the one that leads back.
    pub(crate) fn beside(&self, back: &Self) -> Self {
        Self {
            start: self.start.toward(back.end, 0.5),
            control: self.control.toward(back.control, 0.5),
            end: self.end.toward(back.start, 0.5),
        }
    }

    /// The direction in which it comes to its end, in degrees clockwise from the right.
    #[must_use]
    pub fn final_degrees(&self) -> f64 {
        let (before, tip) = (self.at(0.9), self.at(1.0));
        (tip.y - before.y).atan2(tip.x - before.x).to_degrees()
    }

    /// The direction of the way at its middle, in degrees clockwise from the right.
    #[must_use]
    pub fn degrees(&self) -> f64 {
        let (a, b) = (self.at(0.45), self.at(0.55));
        (b.y - a.y).atan2(b.x - a.x).to_degrees()
    }
}

fn size_in(space: Space, (width, height): (f64, f64)) -> (f64, f64) {
    (width * space.rem, height * space.rem)
}

fn middle(width: f64, height: f64) -> Point {
    Point { x: width / 2.0, y: height / 2.0 }
}

/// Rectangles of one size round a table, inside its margin.
fn places_round(
    table: Rect,
    (width, height): (f64, f64),
    margin: f64,
    servers: usize,
) -> Vec<Rect> {
    let span = Point {
        x: (table.width - width - 2.0 * margin).max(0.0),
        y: (table.height - height - 2.0 * margin).max(0.0),
    };
    let corner = Point { x: table.center.x - span.x / 2.0, y: table.center.y - span.y / 2.0 };
    let has_room_beside_head = span.x >= 2.0 * (width + margin);
    let below_head = (!has_room_beside_head).then(|| (height + margin) / span.y.max(1.0));
    shares(servers.clamp(1, MAX_SERVERS), below_head)
        .into_iter()
        .map(|(x, y)| Rect {
            center: Point { x: corner.x + span.x * x, y: corner.y + span.y * y },
            width,
            height,
        })
        .collect()
}

/// Where the sheets of so many servers lie, clockwise, as shares of the width and height that their
/// centers can take: in two columns with the table between them, an odd one at its head. `below_head` is
/// where the columns begin if there is no room beside that one.
fn shares(servers: usize, below_head: Option<f64>) -> Vec<(f64, f64)> {
    let at_head = usize::from(servers == 1 || (servers > 3 && servers % 2 == 1));
    let left = (servers - at_head) / 2;
    let right = servers - at_head - left;
    let column = |x: f64, count: usize| {
        let first = match count {
            1 => 0.5,
            _ if at_head == 0 => 0.0,
            2 => below_head.unwrap_or(BESIDE_HEAD),
            _ => below_head.unwrap_or(0.0),
        };
        let step = (1.0 - first) / (count.max(2) - 1) as f64;
        (0..count).map(move |nth| (x, first + nth as f64 * step))
    };
    let mut shares = vec![(0.5, 0.0); at_head];
    // Without a head the first server is the uppermost on the left.
    let first = usize::from(at_head == 0);
    shares.extend(column(0.0, left).take(first));
    shares.extend(column(1.0, right));
    shares.extend(column(0.0, left).skip(first).rev());
    shares
}
