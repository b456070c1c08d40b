//! The size and rate limits of rooms. A page (browser tab) that exceeds one gets an error.
//!
//! A *seat* is a server that a participant plays. A *post* is a text in the room's journal, such as
//! a move in a role-play game.

/// The maximum number of participants in a room.
pub const MAX_PARTICIPANTS: usize = 2_000;

/// The maximum number of presenter pages besides the one that opened the room.
pub const MAX_LEADING_PAGES: usize = 20;

/// The maximum number of rooms on a host.
pub const MAX_ROOMS: usize = 200;

/// The maximum size of a message to the host.
pub const MAX_MESSAGE_BYTES: usize = 64 << 10;

/// The maximum actions per second from one participant, averaged over a few seconds.
pub const MAX_ACTS_A_SECOND: u32 = 20;

/// The maximum actions per second from a presenter page, which also publishes playback progress.
pub const MAX_PRESENTER_ACTS_A_SECOND: u32 = 100;

/// The number of wrong codes that one address may send in a burst.
pub const MAX_TRIES_AT_ONCE: u64 = 100;

/// The time in milliseconds after which an address may send one more wrong code.
pub const TRY_COST_MS: u64 = 1_000;

/// The maximum number of actions in a room. Playback progress does not count.
pub const MAX_ACTS_IN_ROOM: u64 = 100_000;

/// The maximum number of actions by one participant. When a participant leaves or is removed, their
/// actions no longer count toward [`MAX_ACTS_IN_ROOM`], so one person cannot exhaust that limit
/// permanently.
pub const MAX_ACTS_EACH: u64 = 5_000;

/// The maximum number of servers in a cluster.
pub const MAX_SEATS: u8 = 9;

/// The maximum length of a name, in characters.
pub const MAX_NAME_CHARS: usize = 40;

/// The maximum number of clusters in a room.
pub const MAX_TABLES: usize = 12;

/// The maximum size of one cluster's run (its initial state and commands) as text.
pub const MAX_RUN_BYTES: usize = 1 << 20;

/// The maximum size of an answer that a participant gives on behalf of their server.
pub const MAX_ANSWER_BYTES: usize = 400;

/// The maximum number of pending seat requests in a cluster.
pub const MAX_WISHES: usize = 500;

/// The maximum number of pending seat requests from one participant.
pub const MAX_WISHES_EACH: usize = 20;

/// The maximum number of choices in a poll.
pub const MAX_CHOICES: u8 = 16;

/// The maximum size of a participant's post.
pub const MAX_POST_BYTES: usize = 100;

/// The maximum size of a presenter's post, which may list every participant.
pub const MAX_PRESENTER_POST_BYTES: usize = 24 << 10;

/// The total size of a room's posts at which participants can no longer post.
pub const MAX_JOURNAL_BYTES: usize = 2 << 20;

/// The total size of a room's posts at which the presenter can no longer post either.
pub const MAX_PRESENTER_JOURNAL_BYTES: usize = MAX_JOURNAL_BYTES + (256 << 10);

/// The maximum number of answers to polls and seats that a journal keeps. Later answers count only
/// toward the participants' totals.
pub const MAX_KEPT_ANSWERS: usize = 100_000;
