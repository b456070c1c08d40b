//! Computes the position and size of each server's card on the stage (the main drawing of the
//! cluster). The cards normally form one ring. During a network partition, each side has its own
//! ring.

use std::f64::consts::{PI, TAU};

use cluster::Cluster;
use raft::{ServerId, ServerSet};

use crate::geometry::{Point, Rect, Space};

/// A form of a server's card.
#[derive(Clone, Copy)]
struct CardForm {
    /// The width and height, in em. They must match `stage.css`.
    size: (f64, f64),
    is_compact: bool,
    is_low: bool,
    /// The largest fraction of the stage that the cards may cover. The rest is for the messages.
    max_coverage: f64,
}

const FULL: CardForm =
    CardForm { size: (11.2, 5.6), is_compact: false, is_low: false, max_coverage: 0.23 };
const COMPACT: CardForm =
    CardForm { size: (7.6, 5.15), is_compact: true, is_low: false, max_coverage: 0.2 };
const LOW: CardForm =
    CardForm { size: (7.6, 4.3), is_compact: true, is_low: true, max_coverage: 0.23 };

/// The smallest font size for a full-size card, in CSS pixels.
const MIN_EM: f64 = 14.5;
/// The smallest font size for a compact card, in CSS pixels. We go below it only to keep the cards
/// from overlapping.
const MIN_COMPACT_EM: f64 = 12.0;

/// The smallest font size for secondary text, in CSS pixels.
const MIN_FONT_PX: f64 = 12.0;
/// The smallest font size that the back row can read on a projector, in CSS pixels.
const PROJECTED_FONT_PX: f64 = 16.0;

/// The font size of the smallest line on a server's card, in em. It must match `card.css`.
const VOTE_FONT_EM: f64 = 0.92;

/// The width and height that a message's card needs between two servers, in em.
const MESSAGE_EM: (f64, f64) = (7.8, 3.4);
/// The multiple of that size at which the card leaves some of its arrow visible.
const AMPLE_ROOM: f64 = 1.5;

/// The largest font size for a card, as a multiple of the page's font size.
const MAX_REM: f64 = 1.3;

/// The height of the strip along the top of the stage, in em. The strip holds the clients and the
/// status indicators.
const STRIP_EM: f64 = 2.1;

/// The space above a card for its tags, in em.
const TOP_EM: f64 = 1.0;
/// The space below a card for its buttons, in em.
const BOTTOM_EM: f64 = 1.25;

/// The width of the top left corner that holds the clients, as a fraction of the stage's width. If
/// a card would overlap that corner, the whole top strip is reserved instead.
const CORNER_FRACTION: f64 = 0.34;

/// The height of the clients' corner when it has two rows, in em.
const CLIENT_EM: f64 = 3.3;

/// The height of a group's label, in em. A group is one side of a partition.
const LABEL_EM: f64 = 1.7;
/// The distance between two groups, in em.
const GROUP_GAP_EM: f64 = 1.4;

/// The part of the space below a group that its frame encloses, in em.
const FRAME_BOTTOM_EM: f64 = 1.15;
/// The extra space below a group's label for the tags of full-size cards, in em.
const LABEL_GAP_EM: f64 = 0.4;

/// The height of the second and fifth of five servers on the unit circle. It is below that in a regular
/// pentagon, which would leave a message too little room under the top server.
const PENTAGON_SIDE_Y: f64 = -0.24;

/// The maximum number of groups side by side.
const GROUPS_PER_ROW: usize = 3;

/// The arrangement of the stage.
#[derive(Clone, PartialEq, Debug)]
pub struct Layout {
    /// The size of the stage.
    pub space: Space,
    /// The stage's font size in CSS pixels.
    pub em: f64,
    /// Whether the cards use their compact form.
    pub is_compact: bool,
    /// Whether the cards are so low that a vote or a tally takes the place of the log.
    pub is_low: bool,
    /// Whether the cards leave the whole top strip free, rather than only its corners.
    pub has_strip: bool,
    /// The card of each server, S1 first.
    pub cards: Vec<Rect>,
    /// The sides of the partition, or an empty list if the network is not partitioned.
    pub groups: Vec<Group>,
    /// The servers that have tags above their cards.
    pub tagged: ServerSet,
    /// The servers that have buttons below their cards.
    pub with_buttons: ServerSet,
}

/// One side of a partition.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Group {
    /// The servers on this side.
    pub servers: ServerSet,
    /// The frame around them, including the label.
    pub area: Rect,
}

/// Returns the sides of the cluster's partition. Servers that joined after the partition began form
/// another side.
#[must_use]
pub fn sides(cluster: &Cluster) -> Vec<ServerSet> {
    let mut sides = cluster.network().sides().to_vec();
    let rest = sides.iter().fold(cluster.servers(), |rest, side| rest.difference(*side));
    if !sides.is_empty() && !rest.is_empty() {
        sides.push(rest);
    }
    sides
}

/// Returns the factor by which the smallest sizes grow, so that a larger projector shows the same
/// picture.
fn scale(space: Space) -> f64 {
    if space.is_touch { 1.0 } else { (space.rem / PROJECTED_FONT_PX).max(1.0) }
}

impl Layout {
    /// Arranges the servers, making their cards as large as possible while leaving room for
    /// messages.
    #[must_use]
    pub fn new(space: Space, servers: usize, sides: &[ServerSet]) -> Self {
        let largest = Self::largest(space, servers, sides);
        if sides.is_empty() {
            return largest.widened();
        }
        // In a partition, the servers give up a little of their size if every link then has room
        // for a message's card, and preferably for some of its arrow too.
        let arrange = |em| Self::arrange(space, servers, sides, em, largest.form()).turned();
        let smaller = [0.96, 0.92, 0.88, 0.85].map(|it| it * largest.em);
        let smaller = smaller.into_iter().filter(|em| *em >= MIN_EM * scale(space)).map(arrange);
        let mut options = vec![arrange(largest.em)];
        options.extend(smaller.filter(|it| it.min_font() >= largest.min_font()));
        let first_with = |room: f64| {
            options
                .iter()
                .position(|it| it.groups.iter().all(|group| it.link_room(group.servers) >= room))
        };
        let chosen = first_with(AMPLE_ROOM).or_else(|| first_with(1.0));
        options.swap_remove(chosen.unwrap_or(0)).padded()
    }

    /// Returns whether the cards are large enough for the ends of their logs.
    #[must_use]
    pub fn has_logs(&self) -> bool {
        self.em >= MIN_FONT_PX
    }

    fn form(&self) -> CardForm {
        match (self.is_compact, self.is_low) {
            (false, _) => FULL,
            (true, false) => COMPACT,
            (true, true) => LOW,
        }
    }

    /// Extends each group's frame into the space below it, so that the frame has room for the buttons
    /// and tags of its cards.
    fn padded(mut self) -> Self {
        for Group { area, .. } in &mut self.groups {
            let size = (area.width, area.height + FRAME_BOTTOM_EM * self.em);
            *area = Rect::from_top_left(area.top_left(), size);
        }
        if !self.is_compact {
            for card in &mut self.cards {
                card.center.y += LABEL_GAP_EM * self.em;
            }
        }
        self
    }

    /// Returns the arrangement with the largest cards, with every ring upright.
    fn largest(space: Space, servers: usize, sides: &[ServerSet]) -> Self {
        let sizes = |min: f64| {
            let largest = Some((space.rem * MAX_REM).max(min));
            std::iter::successors(largest, move |em| (*em > min).then(|| (em * 0.96).max(min)))
        };
        let arrange = |em, form| Self::arrange(space, servers, sides, em, form);
        // Require wide gaps between the cards only in a small cluster without a partition. The gap
        // between full-size cards is wide enough for a message's card.
        let gap_em = |it: &Self| match (servers <= 5 && sides.is_empty(), it.is_compact) {
            (true, false) => MESSAGE_EM,
            (true, true) => (3.0, 3.0),
            (false, _) => (1.6, 1.6),
        };
        let full = sizes((MIN_EM * scale(space)).max(space.rem * 0.85)).map(|em| arrange(em, FULL));
        let min = MIN_COMPACT_EM * scale(space);
        let compact = |form| sizes(min).map(move |em| arrange(em, form));
        let has_enough_room =
            |it: &Self| it.coverage() <= it.form().max_coverage && it.has_gaps(gap_em(it));
        let mut options = full.chain(compact(COMPACT)).chain(compact(LOW));
        options.find(has_enough_room).unwrap_or_else(|| {
            // No size leaves enough room. Shrink the text below the minimum, which is still better
            // than overlapping cards.
            let tight = sizes(min / 2.0).filter(|em| *em < min);
            let mut tight = [min].into_iter().chain(tight).map(|em| arrange(em, LOW));
            tight.find(|it| it.has_gaps((0.1, 0.1))).unwrap_or_else(|| arrange(min, LOW))
        })
    }

    fn arrange(space: Space, servers: usize, sides: &[ServerSet], em: f64, form: CardForm) -> Self {
        let CardForm { size: (width, height), is_compact: compact, is_low, .. } = form;
        let card = Rect { center: Point::default(), width: width * em, height: height * em };
        let margin = margin(em, compact);
        let area = |top: f64| {
            let size = (space.width - 2.0 * margin, space.height - top - BOTTOM_EM * em);
            Rect::from_top_left(Point { x: margin, y: top }, size)
        };
        let mut layout = Self {
            space,
            em,
            is_compact: compact,
            is_low,
            has_strip: false,
            cards: vec![card; servers],
            groups: Vec::new(),
            tagged: ServerSet::default(),
            with_buttons: ServerSet::default(),
        };
        let all_servers: ServerSet = (1..=servers).filter_map(ServerId::new).collect();
        if sides.is_empty() {
            layout.place(all_servers, area(TOP_EM * em), 0.0);
            let corner = (space.width * CORNER_FRACTION, STRIP_EM * em);
            let corner = Rect::from_top_left(Point::default(), corner);
            layout.has_strip = layout.cards.iter().any(|card| card.overlaps(&corner));
            if layout.has_strip {
                // A compact stage has no height to spare for the tags.
                let top = if compact { STRIP_EM } else { STRIP_EM + TOP_EM };
                layout.place(all_servers, area(top * em), 0.0);
            }
            return layout;
        }
        layout.has_strip = true;
        for group in groups_in(area(STRIP_EM * em), sides, em) {
            layout.place_group(group, 0.0);
            layout.groups.push(group);
        }
        layout
    }

    /// Moves five or seven servers toward the left and right edges of their ring, if they have room
    /// there. A message's card is wider than it is high, so the level link at the bottom must be longer.
    fn widened(self) -> Self {
        let middle = self.space.width / 2.0;
        let radius = self.cards.iter().map(|card| card.center.x - middle).fold(0.0, f64::max);
        let mut wide = self.clone();
        for card in wide.cards.iter_mut().skip(1) {
            let offset = card.center.x - middle;
            card.center.x = middle + (offset.abs() * radius).sqrt().copysign(offset);
        }
        if matches!(self.cards.len(), 5 | 7) && wide.has_gaps((1.6, 1.6)) { wide } else { self }
    }

    /// Turns the ring of each group whose links are too short for a message's card, if that helps.
    /// A card is wider than it is high, so it needs less room on a steep link.
    fn turned(mut self) -> Self {
        for group in self.groups.clone() {
            let upright = self.link_room(group.servers);
            if upright >= AMPLE_ROOM {
                continue;
            }
            // A triangle points away from the partition, so that it does not block its own lanes.
            let quarter = 0.25_f64.copysign(self.space.width / 2.0 - group.area.center.x);
            // With less room, one server's buttons could touch the tags of the server below it.
            let mut best = (upright.max((TOP_EM + BOTTOM_EM) / MESSAGE_EM.1), 0.0);
            for turn in [quarter, 0.5] {
                self.place_group(group, turn);
                let room = self.link_room(group.servers);
                if room > best.0 * 1.05 {
                    best = (room, turn);
                }
            }
            self.place_group(group, best.1);
        }
        self
    }

    /// Returns the scale at which a message's card fits on the middle of every link between these
    /// servers.
    fn link_room(&self, servers: ServerSet) -> f64 {
        let cards = || servers.iter().filter_map(|server| self.cards.get(server.slot()));
        let mut room = f64::MAX;
        for (nth, from) in cards().enumerate() {
            for middle in cards().take(nth).map(|to| from.center.toward(to.center, 0.5)) {
                for card in cards() {
                    let width = (middle.x - card.center.x).abs() * 2.0 - card.width;
                    let height = (middle.y - card.center.y).abs() * 2.0 - card.height;
                    room = room.min((width / MESSAGE_EM.0).max(height / MESSAGE_EM.1) / self.em);
                }
            }
        }
        room
    }

    /// Puts a group's servers on a ring below its label.
    fn place_group(&mut self, group: Group, turn: f64) {
        let margin = margin(self.em, self.is_compact);
        let inner = group.area.expanded(-margin * 1.4, -LABEL_EM * self.em - margin);
        let center = inner.center.offset(0.0, (LABEL_EM * self.em - margin * 0.4) / 2.0);
        self.place(group.servers, Rect { center, ..inner }, turn);
    }

    /// Puts the servers on a ring that fills `area`, clockwise from the top. The ring is rotated by
    /// `turn` times the angle between two neighbors.
    fn place(&mut self, servers: ServerSet, area: Rect, turn: f64) {
        let count = servers.len();
        let is_column = count == 2 && area.width < area.height * 1.3;
        let first = if count % 2 == 1 || is_column { 0.0 } else { -PI / count as f64 };
        let is_pentagon = count == 5 && self.cards.len() == 5;
        let unit = |nth: usize| {
            let (sin, cos) = (first + TAU * (nth as f64 + turn) / count as f64).sin_cos();
            let is_side = is_pentagon && (nth == 1 || nth == 4);
            Point { x: sin, y: if is_side { PENTAGON_SIDE_Y } else { -cos } }
        };
        let extent = |coordinate: fn(Point) -> f64| {
            let values = (0..count).map(|nth| coordinate(unit(nth)));
            values.fold((f64::MAX, f64::MIN), |(min, max), it| (min.min(it), max.max(it)))
        };
        // Maps a coordinate to the range from -0.5 to 0.5.
        let scale = |value: f64, (min, max): (f64, f64)| {
            if max - min < 0.01 { 0.0 } else { (value - min) / (max - min) - 0.5 }
        };
        let (xs, ys) = (extent(|it| it.x), extent(|it| it.y));
        for (nth, server) in servers.iter().enumerate() {
            let Some(card) = self.cards.get_mut(server.slot()) else { continue };
            let height = (area.height - card.height).max(0.0);
            // Keep a small cluster together instead of spreading it across a wide stage.
            let widest = if count <= 4 { (height * 1.6).max(card.width * 2.4) } else { f64::MAX };
            let width = (area.width - card.width).clamp(0.0, widest);
            let Point { x, y } = unit(nth);
            card.center = area.center.offset(scale(x, xs) * width, scale(y, ys) * height);
        }
    }

    fn coverage(&self) -> f64 {
        let covered: f64 = self.cards.iter().map(|card| card.width * card.height).sum();
        covered / (self.space.width * self.space.height).max(1.0)
    }

    /// Returns whether all cards are at least `x` em apart horizontally or `y` em vertically, and
    /// fit into their groups.
    fn has_gaps(&self, (x, y): (f64, f64)) -> bool {
        let is_apart = |(nth, card): (usize, &Rect)| {
            !self.cards[..nth]
                .iter()
                .any(|other| other.overlaps(&card.expanded(2.0 * x * self.em, 2.0 * y * self.em)))
        };
        let fits = |group: &Group| {
            let mut cards = group.servers.iter().filter_map(|server| self.cards.get(server.slot()));
            cards.all(|card| group.area.contains(card))
        };
        self.cards.iter().enumerate().all(is_apart) && self.groups.iter().all(fits)
    }

    /// Returns the font size of secondary text that is `factor` em high if that is legible.
    #[must_use]
    pub fn small_font(&self, factor: f64) -> f64 {
        (factor * self.em).max(self.min_font())
    }

    /// Returns the smallest font size on the stage. If the page and the servers' cards can be read
    /// on a projector, so can everything else.
    #[must_use]
    pub fn min_font(&self) -> f64 {
        let scale = scale(self.space);
        let others = self.space.rem.round().min(VOTE_FONT_EM * self.em / scale);
        if others >= PROJECTED_FONT_PX && !self.is_compact {
            PROJECTED_FONT_PX * scale
        } else {
            MIN_FONT_PX * scale
        }
    }

    /// Returns the whole stage.
    pub(super) fn area(&self) -> Rect {
        Rect::from_top_left(Point::default(), (self.space.width, self.space.height))
    }

    /// Returns a server's card together with its tags and buttons.
    #[must_use]
    pub fn outline(&self, server: ServerId) -> Rect {
        let card = self.cards.get(server.slot()).copied().unwrap_or_default();
        let height = |servers: ServerSet, em: f64| {
            if servers.contains(server) { em * self.small_font(1.0) } else { 0.0 }
        };
        let (above, below) = (height(self.tagged, TOP_EM), height(self.with_buttons, BOTTOM_EM));
        Rect {
            center: card.center.offset(0.0, (below - above) / 2.0),
            ..card.expanded(0.0, above + below)
        }
    }

    /// Returns the areas that hold the clients, the status indicators and the labels of the groups.
    pub(super) fn reserved_areas(&self) -> Vec<Rect> {
        let (width, font) = (self.space.width, self.small_font(1.0));
        let size = (width * if self.has_strip { 0.5 } else { CORNER_FRACTION }, STRIP_EM * font);
        let corners = [0.0, width - size.0].map(|x| Rect::from_top_left(Point { x, y: 0.0 }, size));
        let label =
            |it: &Group| Rect::from_top_left(it.area.top_left(), (it.area.width, LABEL_EM * font));
        // In a corner of its own, the list of pending requests wraps to a second row.
        let second_row = Rect::from_top_left(Point::default(), (size.0, CLIENT_EM * font));
        let second_row = (!self.has_strip && !self.is_compact).then_some(second_row);
        self.groups.iter().map(label).chain(corners).chain(second_row).collect()
    }

    pub(super) fn group_of(&self, server: ServerId) -> Option<&Group> {
        self.groups.iter().find(|group| group.servers.contains(server))
    }

    /// Returns the border between a server's group and the neighboring groups.
    pub(super) fn border_of(&self, server: ServerId) -> Option<Rect> {
        Some(self.group_of(server)?.area.expanded(GROUP_GAP_EM * self.em, GROUP_GAP_EM * self.em))
    }

    /// Returns the zigzag lines that separate neighboring groups in the same row.
    #[must_use]
    pub fn partition_lines(&self) -> Vec<Vec<Point>> {
        let zigzag = |pair: &[Group]| {
            let (left, right) = (pair[0].area, pair[1].area);
            let top = right.top_left().offset(-GROUP_GAP_EM * self.em / 2.0, 0.0);
            let teeth = (right.height / (self.em * 1.6)).ceil().max(2.0);
            let tooth = |nth: u32| {
                let side = if nth.is_multiple_of(2) { -0.3 } else { 0.3 };
                top.offset(side * self.em, right.height * f64::from(nth) / teeth)
            };
            (left.center.x < right.center.x).then(|| (0..=teeth as u32).map(tooth).collect())
        };
        self.groups.windows(2).filter_map(zigzag).collect()
    }
}

/// Returns the space to the left and right of a ring.
fn margin(em: f64, is_compact: bool) -> f64 {
    em * if is_compact { 0.4 } else { 0.9 }
}

/// Divides an area among the sides of a partition. Sides with more servers get more width.
fn groups_in(area: Rect, sides: &[ServerSet], em: f64) -> Vec<Group> {
    let weight = |side: &ServerSet| match side.len() {
        ..=2 => 1.0,
        // A lone server has no links, and can spare some width for the level links of a square.
        4 if sides.len() == 2 && sides.iter().any(|other| other.len() == 1) => 2.3,
        3 | 4 => 2.0,
        _ => 3.0,
    };
    let gap = GROUP_GAP_EM * em;
    let rows = sides.len().div_ceil(GROUPS_PER_ROW);
    let height = ((area.height + gap) / rows as f64 - gap).max(0.0);
    let mut groups = Vec::new();
    for (row, sides) in sides.chunks(sides.len().div_ceil(rows)).enumerate() {
        let total: f64 = sides.iter().map(weight).sum();
        let free = (area.width - gap * (sides.len() - 1) as f64).max(0.0);
        let mut corner = area.top_left().offset(0.0, (height + gap) * row as f64);
        for side in sides {
            let width = free * weight(side) / total;
            groups
                .push(Group { servers: *side, area: Rect::from_top_left(corner, (width, height)) });
            corner = corner.offset(width + gap, 0.0);
        }
    }
    groups
}
