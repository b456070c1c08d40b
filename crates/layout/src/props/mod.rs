//! Lays out the printed props for the pen-and-paper role-play, in which each player acts as a
//! server. The props are rule pages, ID cards, role signs, state sheets and blank messages.
//!
//! Props are cut out of a rectangle of fixed size, which is divided into equal cells. The rectangle
//! and its cut marks fit on every [`Paper`], so a prop has the same size on A4 and on Letter.

mod seats;

use raft::{MAX_SERVERS, ServerSet};

pub use self::seats::{PICTURE, Picture, PictureArrow, SEAT, Seat, picture};

/// A length in tenths of a millimeter. In this unit, the dimensions of both A4 and Letter are
/// integers.
pub type Tenths = u32;

/// The margin that a printer may leave blank at each edge.
pub const MARGIN: Tenths = 100;

/// The minimum number of players. With fewer than three, a majority would have to include everyone.
pub const MIN_PLAYERS: usize = 3;

/// The maximum number of players.
pub const MAX_PLAYERS: usize = MAX_SERVERS;

/// The maximum number of pages of one kind of prop.
pub const MAX_PAGES: usize = 40;

/// The number of games, counting the setup as game 0.
pub const GAMES: usize = 6;

/// The width and height of the area that is cut into pieces.
const CUT_AREA_SIZE: (Tenths, Tenths) = (1800, 2400);

/// The length of a cut mark outside the cut area.
const MARK_LENGTH: Tenths = 40;

/// The gap between the cut area and the marks outside it.
const MARK_GAP: Tenths = 10;

/// The arm length of the cross that marks where four pieces meet.
const CROSS_ARM_LENGTH: Tenths = 15;

/// A paper size.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Paper {
    /// ISO 216, used in most of the world.
    A4,
    /// ANSI A, used in North America.
    Letter,
}

impl Paper {
    /// All paper sizes.
    pub const ALL: [Self; 2] = [Self::A4, Self::Letter];

    /// Returns the size's name in CSS.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::A4 => "A4",
            Self::Letter => "letter",
        }
    }

    /// Returns the width and height.
    #[must_use]
    pub fn size(self) -> (Tenths, Tenths) {
        match self {
            Self::A4 => (2100, 2970),
            Self::Letter => (2159, 2794),
        }
    }

    /// Returns the area that any printer can print on.
    #[must_use]
    pub fn printable(self) -> Area {
        let (width, height) = self.size();
        Area { left: MARGIN, top: MARGIN, width: width - 2 * MARGIN, height: height - 2 * MARGIN }
    }

    /// Returns the centered area that is cut into pieces.
    fn cut(self) -> Area {
        let ((width, height), (cut_width, cut_height)) = (self.size(), CUT_AREA_SIZE);
        Area {
            left: (width - cut_width) / 2,
            top: (height - cut_height) / 2,
            width: cut_width,
            height: cut_height,
        }
    }
}

/// A rectangle on a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Area {
    /// The distance from the page's left edge.
    pub left: Tenths,
    /// The distance from the page's top edge.
    pub top: Tenths,
    /// The width.
    pub width: Tenths,
    /// The height.
    pub height: Tenths,
}

/// A kind of printed prop.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PropKind {
    /// The rules, one page per game.
    Rules,
    /// ID cards. Each player draws one at random to find out which server to play.
    Lots,
    /// Signs that a player turns to show follower, candidate or leader.
    Signs,
    /// Sheets for a server's persistent and volatile state.
    StateSheets,
    /// Instructions for handling notes. A note is a slip of paper that represents a message.
    Help,
    /// Blank RequestVote notes.
    RequestVote,
    /// Blank RequestVote reply notes.
    RequestVoteReply,
    /// Blank AppendEntries notes.
    AppendEntries,
    /// Blank AppendEntries reply notes.
    AppendEntriesReply,
}

impl PropKind {
    /// All kinds, in print order.
    pub const ALL: [Self; 9] = [
        Self::Rules,
        Self::Lots,
        Self::Signs,
        Self::StateSheets,
        Self::Help,
        Self::RequestVote,
        Self::RequestVoteReply,
        Self::AppendEntries,
        Self::AppendEntriesReply,
    ];

    /// Returns whether spare copies are useful. This is true for every kind except the ID cards and
    /// the rules.
    #[must_use]
    pub fn allows_spares(self) -> bool {
        !matches!(self, Self::Rules | Self::Lots)
    }

    /// Returns the number of columns and rows on a page.
    pub(crate) fn grid(self) -> (usize, usize) {
        match self {
            Self::Rules => (1, 1),
            Self::Lots => (3, 3),
            Self::Signs => (2, 2),
            Self::StateSheets | Self::Help => (1, 2),
            Self::AppendEntries => (2, 4),
            Self::RequestVote | Self::RequestVoteReply | Self::AppendEntriesReply => (2, 6),
        }
    }

    /// Returns the number of pieces on a page.
    #[must_use]
    pub fn per_page(self) -> usize {
        let (columns, rows) = self.grid();
        columns * rows
    }

    /// Returns the number of pieces needed for this many players.
    #[must_use]
    pub fn needed(self, players: usize) -> usize {
        let others = players - 1;
        match self {
            Self::Rules => GAMES,
            Self::Lots | Self::Signs | Self::Help => players,
            // Games 1 to 3 share a sheet. Games 4 and 5 each start with a blank one.
            Self::StateSheets => 3 * players,
            // Count one round of vote requests in game 2 and one in game 4. Game 3 has one round
            // per tied candidate, plus the runoff.
            Self::RequestVote | Self::RequestVoteReply => {
                (Cast { players }.candidates().len() + 3) * others
            }
            // Count 12 rounds: three entries and a heartbeat in game 1, one heartbeat each in games
            // 2 and 3, and three rounds each in games 4 and 5.
            Self::AppendEntries | Self::AppendEntriesReply => 12 * others,
        }
    }

    /// Returns the number of pages needed for this many players.
    pub(crate) fn pages_needed(self, players: usize) -> usize {
        self.needed(players).div_ceil(self.per_page())
    }

    /// Returns the areas of the pieces on a page, row by row.
    fn areas(self, paper: Paper) -> Vec<Area> {
        if self == Self::Rules {
            return vec![paper.printable()];
        }
        let (columns, rows) = self.grid_as_u32();
        let cut = paper.cut();
        let (width, height) = (cut.width / columns, cut.height / rows);
        let area = |column, row| Area {
            left: cut.left + column * width,
            top: cut.top + row * height,
            width,
            height,
        };
        (0..rows).flat_map(|row| (0..columns).map(move |column| area(column, row))).collect()
    }

    fn grid_as_u32(self) -> (Tenths, Tenths) {
        let (columns, rows) = self.grid();
        (columns as Tenths, rows as Tenths)
    }

    /// Returns the cut marks: short lines outside the cut area, and crosses where four pieces meet.
    #[must_use]
    pub fn marks(self, paper: Paper) -> Vec<CutMark> {
        if self == Self::Rules {
            return Vec::new();
        }
        let (columns, rows) = self.grid_as_u32();
        let cut = paper.cut();
        let (right, bottom) = (cut.left + cut.width, cut.top + cut.height);
        let vertical = |x, from, to| CutMark { from: (x, from), to: (x, to) };
        let horizontal = |y, from, to| CutMark { from: (from, y), to: (to, y) };
        let before = |edge: Tenths| (edge - MARK_GAP - MARK_LENGTH, edge - MARK_GAP);
        let after = |edge: Tenths| (edge + MARK_GAP, edge + MARK_GAP + MARK_LENGTH);
        let xs = (0..=columns).map(|column| cut.left + column * (cut.width / columns));
        let ys = (0..=rows).map(|row| cut.top + row * (cut.height / rows));
        let is_interior = |at: Tenths, edges: [Tenths; 2]| !edges.contains(&at);
        let mut marks = Vec::new();
        for x in xs.clone() {
            marks.extend([before(cut.top), after(bottom)].map(|(from, to)| vertical(x, from, to)));
        }
        for y in ys.clone() {
            marks
                .extend([before(cut.left), after(right)].map(|(from, to)| horizontal(y, from, to)));
        }
        for x in xs.filter(|&x| is_interior(x, [cut.left, right])) {
            for y in ys.clone().filter(|&y| is_interior(y, [cut.top, bottom])) {
                marks.push(vertical(x, y - CROSS_ARM_LENGTH, y + CROSS_ARM_LENGTH));
                marks.push(horizontal(y, x - CROSS_ARM_LENGTH, x + CROSS_ARM_LENGTH));
            }
        }
        marks
    }
}

/// A thin line that shows where to cut.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CutMark {
    /// The start point, measured from the page's top left corner.
    pub from: (Tenths, Tenths),
    /// The end point.
    pub to: (Tenths, Tenths),
}

/// One prop on a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Piece {
    /// The index of this piece among all pieces of its kind. If each server or game has its own
    /// version of the prop, the index determines which version this is.
    pub number: usize,
    /// The position on the page.
    pub area: Area,
}

/// A page of props.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PrintedPage {
    /// The kind of prop. A page has only one kind, so that a whole stack of pages can be cut
    /// together.
    pub kind: PropKind,
    /// The paper size.
    pub paper: Paper,
    /// The pieces on the page.
    pub pieces: Vec<Piece>,
}

/// The requested quantity of one kind of prop.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Quantity {
    is_selected: bool,
    /// The number of pages, or `None` for as many as the players need.
    pages: Option<usize>,
}

/// A print job: the number of players, the paper size and the quantity of each kind of prop.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PrintJob {
    players: usize,
    paper: Paper,
    quantities: [Quantity; PropKind::ALL.len()],
}

impl PrintJob {
    /// Creates a job with everything that the players need. The number of players is clamped to the
    /// valid range.
    #[must_use]
    pub fn new(players: usize, paper: Paper) -> Self {
        let all = Quantity { is_selected: true, pages: None };
        let job = Self { players: MIN_PLAYERS, paper, quantities: [all; PropKind::ALL.len()] };
        job.for_players(players)
    }

    /// Sets the number of players, clamped to the valid range.
    #[must_use]
    pub fn for_players(self, players: usize) -> Self {
        Self { players: players.clamp(MIN_PLAYERS, MAX_PLAYERS), ..self }
    }

    /// Sets the paper size.
    #[must_use]
    pub fn on(self, paper: Paper) -> Self {
        Self { paper, ..self }
    }

    /// Toggles whether this kind is printed.
    #[must_use]
    pub fn toggled(mut self, kind: PropKind) -> Self {
        let quantity = &mut self.quantities[kind as usize];
        quantity.is_selected = !quantity.is_selected;
        self
    }

    /// Sets the number of pages of this kind, clamped to the range from 1 to [`MAX_PAGES`]. This
    /// has no effect on kinds that do not allow spare copies.
    #[must_use]
    pub fn with_pages(mut self, kind: PropKind, pages: usize) -> Self {
        if kind.allows_spares() {
            self.quantities[kind as usize].pages = Some(pages.clamp(1, MAX_PAGES));
        }
        self
    }

    /// Returns the number of players.
    #[must_use]
    pub fn players(&self) -> usize {
        self.players
    }

    /// Returns the paper size.
    #[must_use]
    pub fn paper(&self) -> Paper {
        self.paper
    }

    /// Returns whether this kind is printed.
    #[must_use]
    pub fn has(&self, kind: PropKind) -> bool {
        self.quantities[kind as usize].is_selected
    }

    /// Returns the page count for this kind, whether or not the kind is selected for printing.
    #[must_use]
    pub fn pages_of(&self, kind: PropKind) -> usize {
        self.quantities[kind as usize].pages.unwrap_or_else(|| kind.pages_needed(self.players))
    }

    /// Returns the piece count for this kind, whether or not the kind is selected for printing. If
    /// the kind allows spare copies, every page is filled completely.
    #[must_use]
    pub fn pieces_of(&self, kind: PropKind) -> usize {
        if kind.allows_spares() {
            self.pages_of(kind) * kind.per_page()
        } else {
            kind.needed(self.players)
        }
    }

    /// Returns all pages in print order.
    #[must_use]
    pub fn pages(&self) -> Vec<PrintedPage> {
        let selected = PropKind::ALL.into_iter().filter(|&kind| self.has(kind));
        selected.flat_map(|kind| self.layout_pages(kind)).collect()
    }

    fn layout_pages(&self, kind: PropKind) -> Vec<PrintedPage> {
        let areas = kind.areas(self.paper);
        let numbers: Vec<usize> = (0..self.pieces_of(kind)).collect();
        let page = |numbers: &[usize]| {
            let pieces = numbers.iter().zip(&areas);
            let pieces = pieces.map(|(&number, &area)| Piece { number, area }).collect();
            PrintedPage { kind, paper: self.paper, pieces }
        };
        numbers.chunks(areas.len()).map(page).collect()
    }
}

/// Returns the largest font size, in points, at which this text fits on a rules page of any paper
/// size. A Chinese character counts as two letters.
#[must_use]
pub fn rules_font_size(text: &str) -> f64 {
    /// The number of letters that would fit on a page at a font size of one point.
    const CAPACITY: f64 = 210_000.0;
    let width = |letter: char| if letter >= '\u{2e80}' { 2.0 } else { 1.0 };
    let letters: f64 = text.chars().map(width).sum();
    (CAPACITY / letters.max(1.0)).sqrt().clamp(8.5, 13.0)
}

/// The cast of the games, which determines who plays which part.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cast {
    /// The number of players.
    pub players: usize,
}

impl Cast {
    /// Returns all players.
    #[must_use]
    pub fn all(self) -> ServerSet {
        ServerSet::first(self.players)
    }

    /// Returns the candidates in the split-vote game. The votes must be split among them so that
    /// nobody gets a majority. That takes two candidates if the number of players is even, and
    /// three if it is odd.
    #[must_use]
    pub fn candidates(self) -> ServerSet {
        ServerSet::first(2 + self.players % 2)
    }

    /// Returns the members before the membership change. The old configuration is small enough that
    /// an old majority and a new majority need not overlap, as in Figure 10.
    #[must_use]
    pub fn old_members(self) -> ServerSet {
        ServerSet::first(self.old_member_count())
    }

    /// Returns the members after the membership change. By then, every player has joined the
    /// cluster.
    #[must_use]
    pub fn new_members(self) -> ServerSet {
        self.all()
    }

    fn old_member_count(self) -> usize {
        match self.players {
            0..=3 => 2,
            4 => 3,
            players => players - 3 + players % 2,
        }
    }
}
