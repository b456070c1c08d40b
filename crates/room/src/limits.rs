//! The size and rate limits of rooms. A page that exceeds a limit gets an error.

/// The maximum number of participants in a room.
pub const MAX_PARTICIPANTS: usize = 2_000;

/// The maximum number of presenter pages besides the one that opened the room.
pub const MAX_EXTRA_PRESENTERS: usize = 20;

/// The maximum number of rooms on a host.
pub const MAX_ROOMS: usize = 200;

/// The maximum size of a message to the host.
pub const MAX_MESSAGE_BYTES: usize = 64 << 10;

/// The maximum number of actions per second from one participant, averaged over a few seconds.
pub const MAX_ACTIONS_PER_SECOND: u32 = 20;

/// The maximum number of actions per second from a presenter page. This limit is higher because the
/// presenter also publishes playback progress.
pub(crate) const MAX_PRESENTER_ACTIONS_PER_SECOND: u32 = 100;

/// The number of wrong room codes that one IP address may send in a burst.
pub const WRONG_CODE_BURST: u64 = 100;

/// How long an IP address must wait between wrong room codes once it has used up its burst, in
/// milliseconds.
pub const WRONG_CODE_INTERVAL_MS: u64 = 1_000;

/// The maximum number of actions in a room. Actions that only report playback progress do not
/// count.
pub const MAX_ACTIONS_PER_ROOM: u64 = 100_000;

/// The maximum number of actions by one participant. When a participant leaves or is removed, their
/// actions no longer count toward [`MAX_ACTIONS_PER_ROOM`], so one person cannot exhaust that limit
/// permanently.
pub const MAX_ACTIONS_PER_PARTICIPANT: u64 = 5_000;

/// The number of actions that every participant may take even if the room has reached
/// [`MAX_ACTIONS_PER_ROOM`], so that a few people cannot silence the rest.
pub(crate) const RESERVED_ACTIONS_PER_PARTICIPANT: u64 = 500;

/// The maximum number of servers in a cluster.
pub(crate) const MAX_SEATS: u8 = 9;

/// The maximum length of a name, in characters.
pub const MAX_NAME_CHARS: usize = 40;

/// The maximum number of clusters in a room.
pub const MAX_GROUPS: usize = 12;

/// The maximum size of the text that records one cluster's initial state and commands.
pub const MAX_RUN_BYTES: usize = 1 << 20;

/// The maximum size of an answer that a participant gives on behalf of their server.
pub const MAX_ANSWER_BYTES: usize = 400;

/// The maximum number of pending requests from all the seated participants in a cluster. An answer
/// is accepted even beyond this limit, because each participant has at most one pending answer.
pub(crate) const MAX_SEAT_REQUESTS: usize = 500;

/// The maximum number of pending requests from one seated participant.
pub const MAX_SEAT_REQUESTS_PER_PARTICIPANT: usize = 20;

/// The maximum number of choices in a poll.
pub const MAX_CHOICES: u8 = 16;

/// The maximum size of a lesson's ID, or of the order of the lessons.
pub const MAX_ID_BYTES: usize = 4 << 10;

/// The maximum size of the source of a custom lesson.
pub const MAX_SOURCE_BYTES: usize = 256 << 10;

/// The maximum total size of the pages of custom lessons in a room.
pub const MAX_PAGES_BYTES: usize = 2 << 20;

/// The maximum number of rounds of the games in a room.
pub const MAX_ROUNDS: usize = 100;

/// The maximum number of the participants' moves in one round.
pub const MAX_ROUND_MOVES: usize = 16_000;

/// The maximum number of the participants' moves in a room.
pub const MAX_MOVES: usize = 10 * MAX_ROUND_MOVES;

/// The number of moves that the presenter may add beyond [`MAX_MOVES`], in order to stop a game.
pub(crate) const RESERVED_PRESENTER_MOVES: usize = 4_000;

/// The maximum number of questions in a room, and of the times that one answer appears or disappears.
pub(crate) const MAX_QUESTIONS: usize = 10_000;

/// The maximum number of answers that a journal keeps. A vote that does not fit is rejected. An
/// answer on behalf of a server that does not fit still counts toward the participant's score.
pub(crate) const MAX_STORED_ANSWERS: usize = 250_000;
