//! `raft-workshop serve`, the real program, with pages that are connected to it over sockets.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::process::Command;
use std::{env, fs, process};

use room::limits::MAX_MESSAGE_BYTES;
use room::{FromHost, HostTrouble, RoomAct, RoomRefusal, RunEdit, ShownTable};
use tungstenite::Message;

use super::host::{Host, ask, enter, open, room_of};

#[test]
fn what_was_acknowledged_survives_a_host_that_is_killed() {
    Host::of_each_store("killed").into_iter().for_each(survive_kills);
}

fn survive_kills(mut host: Host) {
    let mut presenter = host.connect();
    presenter.say(&open());
    let code = presenter.code();
    for id in 1..=12 {
        assert_eq!(presenter.act(id, ask(id)), id);
        if id % 4 == 0 {
            host.restart();
            presenter = host.connect();
            presenter.say(&enter(&code, 1));
            // As if the answer had been lost: it is the same one.
            assert_eq!(presenter.act(id, ask(id)), id);
        }
    }
    let room = room_of(&host, &code, 2);
    assert_eq!(room.number, 13, "twelve questions, and somebody who came");
    assert_eq!(room.exam_number(), Some(12));
}

#[test]
fn a_stranger_who_sends_anything_gets_an_error_and_nothing_else_happens() {
    let host = Host::start("stranger", &[]);
    let mut presenter = host.connect();
    presenter.say(&open());
    let code = presenter.code();
    let before = room_of(&host, &code, 2);
    let deep = "[".repeat(10_000);
    let come = r#"{"do":{"id":1,"act":{"come":{"name":"a"}}}}"#;
    let texts =
        ["", "{}", "null", "{\"do\":{}}", "{\"open\":{\"version\":1,\"token\":\"0\"}}", come];
    let texts = texts.into_iter().chain([&*deep]).map(Message::text);
    let bytes = [0, 1, 255].map(|byte| Message::binary(vec![byte; 100]));
    for said in texts.chain(bytes) {
        let mut stranger = host.connect();
        stranger.0.send(said.clone()).expect("the host takes it");
        let answer = stranger.hear();
        assert_eq!(answer, Some(FromHost::Trouble(HostTrouble::Unreadable)), "{said:?}");
        assert_eq!(stranger.hear(), None, "{said:?}");
    }
    let mut stranger = host.connect();
    stranger.0.send(Message::text("a".repeat(MAX_MESSAGE_BYTES + 1))).expect("the host takes it");
    let too_long = HostTrouble::Refused(RoomRefusal::TooLong);
    assert_eq!(stranger.hear(), Some(FromHost::Trouble(too_long)));
    let mut stranger = host.connect();
    // The host hangs up before it has taken all of it.
    let _ = stranger.0.send(Message::text("a".repeat(100 * MAX_MESSAGE_BYTES)));
    assert_eq!(stranger.hear(), None);
    assert_eq!(room_of(&host, &code, 2), before);
    assert_eq!(presenter.act(1, ask(1)), 2);
}

/// More than the buffers between the host and a page take.
const MANY_ACTS: u64 = 250;

#[test]
fn who_takes_nothing_holds_up_nobody_and_gets_the_rest_in_one_piece() {
    Host::of_each_store("silent").iter().for_each(hold_up_nobody);
}

fn hold_up_nobody(host: &Host) {
    let (mut presenter, mut silent, mut quick) = (host.connect(), host.connect(), host.connect());
    presenter.say(&open());
    let code = presenter.code();
    silent.say(&enter(&code, 2));
    silent.code();
    quick.say(&enter(&code, 3));
    quick.code();
    let mut last = 0;
    for id in 1..=MANY_ACTS {
        let acts = vec!["a".repeat(40_000)];
        let edit = Some(RunEdit { beginning: None, keep: 0, acts, moments: id });
        last = presenter.act(id, RoomAct::Show(ShownTable { edit, ..ShownTable::default() }));
        quick.wait_for(|message| (last_entry_in(message) == Some(last)).then_some(()));
    }
    let mut messages = 0;
    while last_entry_in(&silent.hear().expect("nobody has hung up")) != Some(last) {
        messages += 1;
    }
    assert!(messages < last, "{messages} messages for {last} entries");
}

/// The last entry that a page knows after this.
fn last_entry_in(message: &FromHost) -> Option<u64> {
    match message {
        FromHost::News(entries) => entries.last().map(|entry| entry.number),
        FromHost::Short(room) => Some(room.number),
        _ => None,
    }
}

#[test]
fn a_page_from_elsewhere_cannot_come_in() {
    let host = Host::start("origin", &[]);
    let mut stream = TcpStream::connect(&host.address).expect("the host listens");
    write!(
        stream,
        "GET /room HTTP/1.1\r\nHost: {}\r\nOrigin: https://example.com\r\nConnection: Upgrade\r\n\
         Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
         Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
        host.address
    )
    .expect("it takes a request");
    let mut line = String::new();
    BufReader::new(stream).read_line(&mut line).expect("it answers");
    assert_eq!(line, "HTTP/1.1 403 Forbidden\r\n");
}

#[test]
fn the_page_comes_as_the_folder_says() {
    let folder = env::temp_dir().join(format!("raft-workshop-page-{}", process::id()));
    fs::create_dir_all(&folder).expect("a folder can be made");
    fs::write(folder.join("index.html"), "<p>hello</p>").expect("a file can be written");
    fs::write(folder.join("_headers"), "/*\n  X-Content-Type-Options: nosniff\n")
        .expect("so can this");
    let host = Host::start("served", &["--dir", &folder.to_string_lossy()]);
    let page = host.get("/?lang=en").to_lowercase();
    fs::remove_dir_all(folder).expect("what we made can be removed");
    assert!(page.starts_with("http/1.1 200") && page.ends_with("<p>hello</p>"), "{page}");
    assert!(page.contains("x-content-type-options: nosniff\r\n"), "{page}");
    assert!(host.get("/none.js").starts_with("HTTP/1.1 404"));
}

#[test]
fn two_hosts_do_not_share_a_file() {
    let host = Host::start("shared", &[]);
    let mut second = Command::new(env!("CARGO_BIN_EXE_raft-workshop"));
    second.args(["serve", "--port", "0"]).args(&host.arguments);
    let second = second.output().expect("the program starts");
    let said = String::from_utf8_lossy(&second.stderr);
    assert_eq!(second.status.code(), Some(2), "{said}");
    assert!(said.contains("choose another file with --rooms"), "{said}");
}
