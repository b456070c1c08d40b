//! Tests `raft-workshop serve` as a real process, over real sockets.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::path::Path;
use std::{env, fs, process};

use expect_test::expect;
use room::limits::MAX_MESSAGE_BYTES;
use room::{FromHost, GroupView, HostError, RoomAction, RoomRejection, RunEdit};
use test_support::programs::{Nats, TempDir, start_host};
use tungstenite::Message;

use super::binary::program;
use super::host::{Host, ask, enter, fetch_room, open, startup_error};

#[test]
fn acknowledged_actions_survive_a_crash() {
    check_survives_kills(Host::start("killed", &[]));
}

#[test]
#[ignore = "needs the NATS server"]
fn with_nats_acknowledged_actions_survive_a_crash() {
    let nats = Nats::start("killed");
    check_survives_kills(Host::on_nats(&nats.url));
}

fn check_survives_kills(mut host: Host) {
    let mut presenter = host.connect();
    presenter.send(&open());
    let code = presenter.code();
    for id in 1..=12 {
        assert_eq!(presenter.submit(id, ask(id)), id);
        if id % 4 == 0 {
            host.restart();
            presenter = host.connect();
            presenter.send(&enter(&code, 1));
            // A retry, as if the reply had been lost, gets the same reply.
            assert_eq!(presenter.submit(id, ask(id)), id);
        }
    }
    let room = fetch_room(&host, &code, 2);
    assert_eq!(room.number, 13, "twelve questions and one join");
    assert_eq!(room.exam_number(), Some(12));
}

#[test]
fn malformed_input_gets_an_error_and_has_no_effect() {
    let host = Host::start("sender", &[]);
    let mut presenter = host.connect();
    presenter.send(&open());
    let code = presenter.code();
    let before = fetch_room(&host, &code, 2);
    let deep = "[".repeat(10_000);
    let come = r#"{"do":{"id":1,"act":{"come":{"name":"a"}}}}"#;
    let texts =
        ["", "{}", "null", "{\"do\":{}}", "{\"open\":{\"version\":2,\"token\":\"0\"}}", come];
    let texts = texts.into_iter().chain([&*deep]).map(Message::text);
    let bytes = [0, 1, 255].map(|byte| Message::binary(vec![byte; 100]));
    for input in texts.chain(bytes) {
        let mut sender = host.connect();
        sender.socket.send(input.clone()).expect("the message is sent");
        let answer = sender.receive();
        assert_eq!(answer, Some(FromHost::Error(HostError::Unreadable)), "{input:?}");
        assert_eq!(sender.receive(), None, "{input:?}");
    }
    let mut sender = host.connect();
    sender
        .socket
        .send(Message::text("a".repeat(MAX_MESSAGE_BYTES + 1)))
        .expect("the message is sent");
    let too_long = HostError::Rejected(RoomRejection::TooLong);
    assert_eq!(sender.receive(), Some(FromHost::Error(too_long)));
    let mut sender = host.connect();
    // The host may close the connection before it has read the whole message.
    let _ = sender.socket.send(Message::text("a".repeat(100 * MAX_MESSAGE_BYTES)));
    assert_eq!(sender.receive(), Some(FromHost::Error(too_long)));
    assert_eq!(fetch_room(&host, &code, 2), before);
    assert_eq!(presenter.submit(1, ask(1)), 2);
}

/// Enough large actions to fill the buffers between the host and a page.
const MANY_ACTIONS: u64 = 250;

#[test]
fn a_page_that_stops_reading_blocks_no_one_and_catches_up() {
    check_slow_reader(&Host::start("silent", &[]));
}

#[test]
#[ignore = "needs the NATS server"]
fn with_nats_a_page_that_stops_reading_blocks_no_one_and_catches_up() {
    let nats = Nats::start("silent");
    check_slow_reader(&Host::on_nats(&nats.url));
}

fn check_slow_reader(host: &Host) {
    let (mut presenter, mut silent, mut quick) = (host.connect(), host.connect(), host.connect());
    presenter.send(&open());
    let code = presenter.code();
    silent.send(&enter(&code, 2));
    silent.code();
    quick.send(&enter(&code, 3));
    quick.code();
    let mut last = 0;
    for id in 1..=MANY_ACTIONS {
        let commands = vec!["a".repeat(40_000)];
        let edit = Some(RunEdit { header: None, keep: 0, commands, steps: id });
        last = presenter.submit(id, RoomAction::Show(GroupView { edit, ..GroupView::default() }));
        quick.wait_for(|message| (last_entry_in(message) == Some(last)).then_some(()));
        // On a busy machine this loop can outlast the host's timeout for a page that sends nothing.
        silent.socket.send(Message::Pong(Vec::new().into())).expect("the connection stays open");
    }
    let mut messages = 0;
    while last_entry_in(&silent.receive().expect("the connection stays open")) != Some(last) {
        messages += 1;
    }
    assert!(messages < last, "{messages} messages for {last} entries");
}

/// Returns the number of the last entry that a message contains.
fn last_entry_in(message: &FromHost) -> Option<u64> {
    match message {
        FromHost::Entries(entries) => entries.last().map(|entry| entry.number),
        FromHost::Snapshot(room) => Some(room.number),
        _ => None,
    }
}

#[test]
fn a_cross_origin_page_is_rejected() {
    let host = Host::start("origin", &[]);
    let mut stream = TcpStream::connect(&host.address).expect("the host is listening");
    write!(
        stream,
        "GET /room HTTP/1.1\r\nHost: {}\r\nOrigin: https://example.com\r\nConnection: Upgrade\r\n\
         Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
         Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
        host.address
    )
    .expect("the request is sent");
    let mut line = String::new();
    BufReader::new(stream).read_line(&mut line).expect("the host responds");
    assert_eq!(line, "HTTP/1.1 403 Forbidden\r\n");
}

#[test]
fn files_are_served_with_their_configured_headers() {
    let dir = env::temp_dir().join(format!("raft-workshop-page-{}", process::id()));
    fs::create_dir_all(&dir).expect("the folder is created");
    fs::write(dir.join("index.html"), "<p>hello</p>").expect("the file is written");
    fs::write(dir.join("_headers"), "/*\n  X-Content-Type-Options: nosniff\n")
        .expect("the file is written");
    let host = Host::start("served", &["--dir", &dir.to_string_lossy()]);
    let page = host.get("/?lang=en").to_lowercase();
    fs::remove_dir_all(dir).expect("the folder is removed");
    assert!(page.starts_with("http/1.1 200") && page.ends_with("<p>hello</p>"), "{page}");
    assert!(page.contains("x-content-type-options: nosniff\r\n"), "{page}");
    assert!(host.get("/none.js").starts_with("HTTP/1.1 404"));
}

#[test]
fn a_second_host_cannot_open_the_same_file() {
    let host = Host::start("shared", &[]);
    let error = startup_error(&host.arguments).replace(&*host.store().to_string_lossy(), "FILE");
    expect![[r#"
        error: cannot open FILE: another raft-workshop is using it; choose another file with --rooms
    "#]]
    .assert_eq(&error);
}

#[test]
fn the_public_address_is_sent_in_http_responses_and_in_the_welcome() {
    let url = "https://raft.example.org/";
    let host = Host::start("address", &["--address", url]);
    assert!(host.get("/").contains(&format!("raft-workshop-address: {url}\r\n")));
    let mut presenter = host.connect();
    presenter.send(&open());
    let address = presenter.wait_for(|message| match message {
        FromHost::Welcome { address, .. } => Some(address.clone()),
        _ => None,
    });
    assert_eq!(address, url);
    assert!(!Host::start("no-address", &[]).get("/").contains("raft-workshop-address"));
    assert!(startup_error(&["--address", "a b"]).contains("--address"));
}

/// Starts and stops a host with the default store, given its current and data directories.
fn serve_in(current: &Path, data: &Path) {
    let mut command = program(&["serve", "--port", "0"]);
    command.current_dir(current).env("XDG_DATA_HOME", data);
    start_host(command);
}

#[test]
fn rooms_are_stored_in_the_current_directory_by_default() {
    let (current, data) = (TempDir::new("current"), TempDir::new("data"));
    let names = |dir: &TempDir| -> Vec<_> {
        let entries = fs::read_dir(&dir.0).expect("the folder exists");
        entries.flatten().map(|entry| entry.file_name()).collect()
    };
    // The second host reuses the file that the first one created.
    for _ in 0..2 {
        serve_in(&current.0, &data.0);
        assert_eq!(names(&current), ["raft-workshop.rooms"]);
        assert!(names(&data).is_empty());
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_read_only_directory_falls_back_to_the_data_directory() {
    let data = TempDir::new("data");
    // Not even root can create a file there.
    serve_in("/proc".as_ref(), &data.0);
    assert!(data.0.join("raft-workshop/raft-workshop.rooms").is_file());
}

#[cfg(unix)]
#[test]
fn the_open_flag_passes_the_address_to_the_browser() {
    let dir = TempDir::new("open");
    let mut command = program(&["serve", "--port", "0", "--open"]);
    // This "browser" creates a directory for each part of the URL.
    command.current_dir(&dir.0).env("BROWSER", "mkdir -p");
    let (_host, address) = start_host(command);
    let opened = dir.0.join("http:").join(address);
    super::host::eventually("the browser is started", || opened.is_dir().then_some(()));
}
