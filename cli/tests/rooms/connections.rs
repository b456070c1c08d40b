//! Tests the room host's connections: heartbeats, timeouts, size limits and memory use.

use std::io::{Read, Write};
use std::net::TcpStream;

use room::limits::{MAX_MESSAGE_BYTES, WRONG_CODE_BURST};
use room::{FromHost, HostError, RoomRejection};
use tungstenite::Message;

use crate::program::host::{Host, Page, TIMEOUT, ask, enter, read_message};

#[test]
fn a_page_gets_heartbeats_and_one_of_version_1_gets_an_error() {
    let host = Host::start("heartbeat", &[]);
    let (_presenter, code) = host.open_room();
    let mut page = Page::connect(&host.address);
    page.send(&enter(&code, 2));
    let messages =
        std::iter::repeat_with(|| read_message(&mut page.socket).expect("the connection is open"));
    let heartbeat = Message::text(r#"{"heartbeat":{}}"#);
    assert_eq!(messages.take(8).filter(|message| *message == heartbeat).take(2).count(), 2);
    let mut old_page = host.connect();
    old_page.send(&room::ToHost::Open { version: 1, token: crate::program::host::token(3) });
    assert_eq!(old_page.receive(), Some(room::FromHost::Error(room::HostError::Version)));
}

#[test]
fn idle_connections_are_closed_but_a_quiet_member_stays() {
    let host = Host::start("idle", &[]);
    let (mut presenter, _) = host.open_room();
    let mut never_entered = host.connect();
    let requests = ["", "GET / HT", "GET /none HTTP/1.1\r\nHost: test\r\n\r\n"];
    let streams = requests.map(|request| {
        let mut stream = TcpStream::connect(&host.address).expect("the host is listening");
        stream.write_all(request.as_bytes()).expect("the request is sent");
        stream.set_read_timeout(Some(TIMEOUT)).expect("the timeout is valid");
        stream
    });
    for mut stream in streams {
        stream.read_to_end(&mut Vec::new()).expect("the host closes the connection");
    }
    assert_eq!((never_entered.receive(), never_entered.close_code), (None, Some(1008)));
    assert_eq!(presenter.submit(1, ask(1)), 1);
}

#[test]
fn an_oversized_message_gets_a_reason_and_a_close_code() {
    let host = Host::start("oversized", &[]);
    for bytes in [100 * MAX_MESSAGE_BYTES, 5 * MAX_MESSAGE_BYTES, MAX_MESSAGE_BYTES + 1] {
        let mut page = host.connect();
        // The host may close the connection before it has read the whole message.
        let _ = page.socket.send(Message::text("a".repeat(bytes)));
        let too_long = FromHost::Error(HostError::Rejected(RoomRejection::TooLong));
        assert_eq!(page.receive(), Some(too_long), "{bytes} bytes");
        assert_eq!((page.receive(), page.close_code), (None, Some(1009)), "{bytes} bytes");
    }
}

#[test]
fn wrong_codes_do_not_lock_out_others_at_the_same_address() {
    let host = Host::start("typos", &[]);
    let (_presenter, code) = host.open_room();
    let is_limited = |_: &u64| {
        let mut page = host.connect();
        page.send(&enter("AAAAAA", 2));
        page.receive() == Some(FromHost::Error(HostError::TooManyTries))
    };
    assert!((0..10 * WRONG_CODE_BURST).find(is_limited).is_some());
    for number in 10..70 {
        host.join(&code, number);
    }
}

#[cfg(target_os = "linux")]
#[test]
fn the_host_keeps_no_snapshot_copy_per_connection() {
    const JOINERS: u8 = 60;
    let host = Host::start("memory", &[]);
    let resident_kb = || -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", host.process.child.id()));
        let status = status.expect("the host is running");
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"));
        line.and_then(|line| line.trim_end_matches("kB").trim().parse().ok())
            .expect("RSS is listed")
    };
    let (mut presenter, code) = host.open_room();
    for nth in 0..8 {
        presenter.submit(1 + nth as u64, super::client::large_edit(nth));
    }
    let join = |number| {
        let mut page = host.join(&code, number);
        assert_eq!(page.snapshot().groups[0].run.commands.len(), 8);
        page
    };
    let _warm_up: Vec<Page> = (2..10).map(join).collect();
    let before = resident_kb();
    let _pages: Vec<Page> = (10..10 + JOINERS).map(join).collect();
    let each = resident_kb().saturating_sub(before) / u64::from(JOINERS);
    println!("{each} KB per page");
    assert!(each < 100, "each page costs {each} KB after a 400 KB snapshot");
}
