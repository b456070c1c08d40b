//! How much of everything there can be. Each limit is told to whoever meets it.

/// The most people in a room, the presenter apart.
pub const MAX_PARTICIPANTS: usize = 2_000;

/// The most pages of a presenter beside the one that opened the room.
pub const MAX_LEADING_PAGES: usize = 20;

/// The most rooms at a host.
pub const MAX_ROOMS: usize = 200;

/// The most bytes of a message to the host.
pub const MAX_MESSAGE_BYTES: usize = 64 << 10;

/// The most acts a second by one participant, over a few seconds.
pub const MAX_ACTS_A_SECOND: u32 = 20;

/// The most acts a second by a presenter, whose page also says how time goes by.
pub const MAX_PRESENTER_ACTS_A_SECOND: u32 = 100;

/// How many wrong codes can come from one address at once.
pub const MAX_TRIES_AT_ONCE: u64 = 100;

/// After how many milliseconds one more can come.
pub const TRY_COST_MS: u64 = 1_000;

/// The most acts in a room. What the presenter shows while time goes by is none.
pub const MAX_ACTS_IN_ROOM: u64 = 100_000;

/// The most of them by one participant. What somebody has done makes way when they go or are sent out, so that no
/// stranger fills a room for good.
pub const MAX_ACTS_EACH: u64 = 5_000;

/// The most servers at a table.
pub const MAX_SEATS: u8 = 9;

/// The most characters of a name.
pub const MAX_NAME_CHARS: usize = 40;

/// The most clusters side by side.
pub const MAX_TABLES: usize = 12;

/// The most bytes that the run of one table takes as text.
pub const MAX_RUN_BYTES: usize = 1 << 20;

/// The most bytes of an answer at a seat.
pub const MAX_ANSWER_BYTES: usize = 400;

/// The most wishes of a table that wait for the presenter.
pub const MAX_WISHES: usize = 500;

/// The most of them by one participant.
pub const MAX_WISHES_EACH: usize = 20;

/// The most there can be to choose from.
pub const MAX_CHOICES: u8 = 16;
