//! Tests the deadlines that a page uses to detect a dead connection to its room's host.

use room::{
    Client, FromHost, HEARTBEAT, HostError, RoomAction, RoomToken, SteadyClock, ToHost, Watchdog,
};

const ACTION: ToHost = ToHost::Do { id: 1, action: RoomAction::Leave };

fn receive(watchdog: &mut Watchdog, message: &FromHost) -> bool {
    watchdog.received(0, &serde_json::to_string(message).expect("the message serializes"))
}

fn welcome(watchdog: &mut Watchdog) {
    let (room, address) = ("222222".to_owned(), String::new());
    let welcome = FromHost::Welcome {
        room,
        you: None,
        last_id: 0,
        number: 0,
        at_ms: 0,
        page_key: None,
        address,
        retention_hours: 24,
    };
    assert!(receive(watchdog, &welcome));
}

/// Reconnects, up to and including the welcome.
fn connect(watchdog: &mut Watchdog) {
    watchdog.connecting();
    assert!(!watchdog.received(0, HEARTBEAT), "the client must not see heartbeats");
    welcome(watchdog);
}

fn established() -> Watchdog {
    let mut watchdog = Watchdog::default();
    connect(&mut watchdog);
    watchdog.received(0, HEARTBEAT);
    watchdog
}

/// Returns the number of seconds until a deadline expires if no message arrives.
fn expiry_in_silence(watchdog: &mut Watchdog) -> Option<u32> {
    (1..1_000).find(|_| watchdog.tick())
}

/// Returns the number of seconds until a deadline expires if only heartbeats arrive.
fn expiry_with_heartbeats(watchdog: &mut Watchdog) -> Option<u32> {
    (1..1_000).find(|second| {
        if second % 3 == 0 {
            watchdog.received(0, HEARTBEAT);
        }
        watchdog.tick()
    })
}

#[test]
fn silence_is_detected_within_ten_seconds() {
    assert_eq!(expiry_in_silence(&mut established()), Some(8));
}

#[test]
fn heartbeats_keep_a_quiet_connection_open() {
    assert_eq!(expiry_with_heartbeats(&mut established()), None);
}

#[test]
fn connecting_times_out_without_a_welcome() {
    assert_eq!(expiry_in_silence(&mut Watchdog::default()), Some(9));
    assert_eq!(expiry_with_heartbeats(&mut Watchdog::default()), Some(9));
}

#[test]
fn an_action_times_out_unless_it_is_answered() {
    let mut watchdog = established();
    watchdog.sent(&ACTION);
    assert_eq!(expiry_with_heartbeats(&mut watchdog.clone()), Some(11));
    assert!(receive(&mut watchdog, &FromHost::Accepted { id: 1, number: 1 }));
    assert_eq!(expiry_with_heartbeats(&mut watchdog), None);
}

#[test]
fn a_slow_snapshot_gets_more_time_on_each_attempt() {
    let mut watchdog = Watchdog::default();
    for expected in [8, 15, 29] {
        connect(&mut watchdog);
        assert_eq!(expiry_in_silence(&mut watchdog), Some(expected));
    }
    connect(&mut watchdog);
    assert!(receive(&mut watchdog, &FromHost::Snapshot(Box::default())));
    assert_eq!(expiry_in_silence(&mut watchdog), Some(8));
}

#[test]
fn a_connection_that_missed_heartbeats_while_hidden_is_stale() {
    assert!(!established().is_stale(3_000));
    assert!(established().is_stale(60_000));
    assert!(!Watchdog::default().is_stale(60_000), "a new connection has its own deadline");
}

#[test]
fn a_rate_limit_is_retried_when_joining_and_reported_when_opening() {
    let token = RoomToken::new([1; 16]);
    for (client, is_reported) in
        [(Client::newcomer(token, "222222", ""), false), (Client::presenter(token), true)]
    {
        let mut watchdog = Watchdog::default();
        watchdog.sent(&client.greeting());
        let limited = FromHost::Error(HostError::TooManyTries);
        assert_eq!(receive(&mut watchdog, &limited), is_reported);
        assert!(receive(&mut watchdog, &FromHost::Error(HostError::NoSuchRoom)));
    }
}

#[test]
fn retries_back_off_until_the_page_recovers() {
    let mut watchdog = Watchdog::default();
    assert_eq!([(); 6].map(|()| watchdog.failed(0.0)), [300, 600, 1_200, 2_400, 3_000, 3_000]);
    assert_eq!(watchdog.failed(1.0), 1_500);
    assert!(watchdog.is_reconnecting());
    watchdog.recovered();
    assert!(!watchdog.is_reconnecting());
    assert_eq!(watchdog.failed(0.0), 300);
}

#[test]
fn sixty_phones_that_wait_for_a_deleted_room_settle_at_the_rate_that_one_address_is_allowed() {
    let mut watchdog = Watchdog::default();
    let mut try_again = || {
        assert!(receive(&mut watchdog, &FromHost::Error(HostError::NoSuchRoom)));
        watchdog.failed(0.0)
    };
    let delays: Vec<u32> = (0..100).map(|_| try_again()).collect();
    assert_eq!((delays[0], delays[99]), (1_000, 60_000));
    watchdog.recovered();
    assert!(watchdog.failed(0.0) < 1_000);
}

#[test]
fn the_steady_clock_does_not_drift_when_the_system_clocks_are_rounded_differently() {
    let (mut clock, start_ms) = (SteadyClock::default(), 1_800_000_000_000);
    for elapsed_ms in (0..3_600_000).step_by(7) {
        let read_ms = clock.read(elapsed_ms, start_ms + elapsed_ms / 100 * 100);
        assert_eq!(read_ms, start_ms + elapsed_ms);
    }
}
