//! Failure detection for a page's connection to the host.
//!
//! A WebSocket can stay open for minutes after the network goes down, so the page enforces its own
//! deadlines. We count them in timer ticks rather than wall-clock time. That way, a page that was
//! suspended or busy can read its pending messages before it gives up on the connection.

use crate::protocol::{FromHost, HEARTBEAT, HEARTBEAT_INTERVAL_MS, HostError, ToHost};

/// The number of ticks allowed for the socket to open. Once the socket is open, the host gets the
/// same number of ticks to send its welcome message.
const CONNECT_TICKS: u32 = 8;

/// The number of ticks allowed between messages from the host.
const SILENCE_TICKS: u32 = 7;

/// The number of ticks allowed for the reply to an action.
const REPLY_TICKS: u32 = 10;

/// The maximum number of times that the deadlines are doubled. See [`Watchdog::slow_downloads`].
const MAX_DOUBLINGS: u32 = 4;

/// The range of delays between reconnection attempts, as `(initial, maximum)`.
const RETRY_DELAY_MS: (u32, u32) = (300, 3_000);

/// How much longer each reply that the room does not exist makes the delay, and the longest such delay. The
/// host counts these attempts as wrong codes, and a class may share one address.
const MISSING_DELAY_MS: (u32, u32) = (1_000, 60_000);

/// The maximum size of a message that the watchdog parses. A message that exceeds this size must be
/// a room update, so it is passed on without being parsed.
const MAX_CONTROL_BYTES: usize = 1 << 10;

/// Decides when a page should abandon its connection and when it should try a new one.
///
/// The caller reports every message that it sends or receives, and calls [`Watchdog::tick`] every
/// [`Watchdog::TICK_MS`] while a connection exists.
#[derive(Clone, Debug, Default)]
pub struct Watchdog {
    connection: Connection,
    /// The number of consecutive failed connections.
    failures: u32,
    /// The number of those failures in which the host did not know the room.
    misses: u32,
    /// The number of consecutive connections that timed out right after the welcome message. At
    /// that point the room's snapshot may still be downloading, but we cannot tell, because
    /// browsers report no progress until the whole message has arrived. So we double the deadlines
    /// after each of these timeouts. Otherwise a page on a slow link could never join a large room.
    slow_downloads: u32,
}

/// The state of the current connection.
#[derive(Clone, Debug, Default)]
struct Connection {
    phase: Phase,
    /// Whether the page is joining a room, as opposed to opening one.
    is_joining: bool,
    /// The time at which the last message arrived.
    last_received_ms: u64,
    silent_ticks: u32,
    /// The number of ticks spent waiting for the welcome message, or for the reply to the action in
    /// flight.
    waiting_ticks: u32,
    has_action_in_flight: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
enum Phase {
    #[default]
    Connecting,
    /// Nothing has arrived since the welcome message, so a snapshot may be downloading.
    Welcomed,
    Established,
}

impl Watchdog {
    /// The interval at which to call [`Watchdog::tick`].
    pub const TICK_MS: u32 = 1_000;

    /// Records the start of a connection attempt, which resets the deadlines.
    pub fn connecting(&mut self) {
        self.connection = Connection::default();
    }

    /// Records a message sent to the host.
    pub fn sent(&mut self, message: &ToHost) {
        self.connection.waiting_ticks = 0;
        match message {
            ToHost::Open { .. } => {}
            ToHost::Enter { .. } => self.connection.is_joining = true,
            ToHost::Do { .. } => self.connection.has_action_in_flight = true,
        }
    }

    /// Records a message from the host and returns whether to pass it to the
    /// [`Client`](crate::Client).
    ///
    /// Returns `false` for a heartbeat. Also returns `false` for a rate-limit error that arrives
    /// while the page is joining a room. The host closes the connection after that error, and the
    /// page then retries as it does after any disconnection.
    pub fn received(&mut self, now_ms: u64, text: &str) -> bool {
        let connection = &mut self.connection;
        let is_heartbeat = text == HEARTBEAT;
        connection.silent_ticks = 0;
        connection.last_received_ms = now_ms;
        if connection.phase == Phase::Welcomed {
            connection.phase = Phase::Established;
            self.slow_downloads = 0;
        }
        if is_heartbeat || text.len() > MAX_CONTROL_BYTES {
            return !is_heartbeat;
        }
        match serde_json::from_str(text) {
            Ok(FromHost::Welcome { .. }) => connection.phase = Phase::Welcomed,
            Ok(FromHost::Accepted { .. } | FromHost::Rejected { .. }) => {
                connection.has_action_in_flight = false;
            }
            Ok(FromHost::Error(HostError::NoSuchRoom)) => self.misses += 1,
            Ok(FromHost::Error(HostError::TooManyTries)) => return !connection.is_joining,
            _ => {}
        }
        true
    }

    /// Counts one tick. Returns `true` if a deadline has expired, in which case the caller must
    /// close the connection.
    pub fn tick(&mut self) -> bool {
        let connection = &mut self.connection;
        connection.silent_ticks += 1;
        connection.waiting_ticks += 1;
        if connection.phase == Phase::Connecting {
            return connection.waiting_ticks > CONNECT_TICKS;
        }
        let is_silent = connection.silent_ticks > SILENCE_TICKS << self.slow_downloads;
        let is_unanswered = connection.has_action_in_flight
            && connection.waiting_ticks > REPLY_TICKS << self.slow_downloads;
        let has_expired = is_silent || is_unanswered;
        if has_expired && connection.phase == Phase::Welcomed {
            self.slow_downloads = MAX_DOUBLINGS.min(self.slow_downloads + 1);
        }
        has_expired
    }

    /// Returns whether a page that has just become visible should reconnect without waiting for a
    /// deadline. Phones drop the connections of background tabs, often without closing the socket.
    #[must_use]
    pub fn is_stale(&self, now_ms: u64) -> bool {
        let silence_ms = now_ms.abs_diff(self.connection.last_received_ms);
        self.connection.phase != Phase::Connecting && silence_ms >= 2 * HEARTBEAT_INTERVAL_MS
    }

    /// Records a failed connection and returns the delay in milliseconds before the next attempt.
    /// The delay grows exponentially. `jitter` is a random number from 0 to 1 that shortens the
    /// delay by up to half, so that the students in a class do not all reconnect at the same
    /// instant.
    pub fn failed(&mut self, jitter: f64) -> u32 {
        let (first, longest) = RETRY_DELAY_MS;
        let (per_miss, longest_if_missing) = MISSING_DELAY_MS;
        let if_missing = longest_if_missing.min(per_miss.saturating_mul(self.misses));
        let delay = longest.min(first << self.failures.min(8)).max(if_missing);
        self.failures = self.failures.saturating_add(1);
        delay - (f64::from(delay / 2) * jitter.clamp(0.0, 1.0)) as u32
    }

    /// Records that the page has rejoined its room, which resets the retry delay.
    pub fn recovered(&mut self) {
        (self.failures, self.misses) = (0, 0);
    }

    /// Returns whether the last connection failed and no later one has succeeded.
    #[must_use]
    pub fn is_reconnecting(&self) -> bool {
        self.failures > 0
    }
}
