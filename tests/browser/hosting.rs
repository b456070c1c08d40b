//! The recipes for nginx and Caddy, run by those servers: of `docs/hosting.md` on the built page, of
//! `docs/room.md` in front of the host of rooms.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::thread;

use static_site::Site;

use crate::driver::setting;
use crate::host::RoomsHost;
use crate::web_server::{Replacement, WebServer};

/// Starts a server with its recipe on a page of the docs.
type Start = fn(&str, Replacement) -> WebServer;

#[test]
fn nginx_sends_the_page() {
    sends_the_page(WebServer::nginx);
}

#[test]
fn caddy_sends_the_page() {
    sends_the_page(WebServer::caddy);
}

#[test]
fn nginx_hands_on_what_rooms_need() {
    hands_on_sockets(WebServer::nginx);
    hands_on_the_visitors_address(WebServer::nginx);
}

#[test]
fn caddy_hands_on_what_rooms_need() {
    hands_on_sockets(WebServer::caddy);
    hands_on_the_visitors_address(WebServer::caddy);
}

/// Every file comes, in every coding, with the bytes and headers that `raft-workshop serve` sends.
fn sends_the_page(start: Start) {
    let dist = setting("RAFT_WORKSHOP_DIST");
    let server = start("hosting.md", ("/srv/raft-workshop", &format!("{dist:?}")));
    let site = Site::read(Path::new(&dist)).expect("the page is built");
    let is_copy =
        |name: &&str| static_site::CODINGS.iter().any(|(_, ending)| name.ends_with(ending));
    let names: Vec<&str> = site.names().filter(|name| !is_copy(name)).chain([""]).collect();
    assert!(names.len() > 20, "the files were found");
    let all = if server.has_brotli { "gzip, deflate, br" } else { "gzip, deflate" };
    let differences = [all, "gzip", "identity"].map(|it| differences(&server, &site, &names, it));
    assert!(differences.iter().all(Vec::is_empty), "{differences:#?}");
    // While a new version is being uploaded, a file may be asked for before it is there.
    let missing = server.get(&["page-0123456789abcdef.js"], "Accept: */*").remove(0);
    assert_eq!(missing.status, 404);
    assert!(!missing.header("Cache-Control").contains("immutable"));
}

/// What the server sends otherwise than the site, to a browser that accepts these codings.
fn differences(server: &WebServer, site: &Site, names: &[&str], accepted: &str) -> Vec<String> {
    let mut differences = Vec::new();
    let responses = server.get(names, &format!("Accept-Encoding: {accepted}"));
    for (name, sent) in names.iter().zip(responses) {
        let wanted = site.get(&format!("/{name}"), accepted).expect("it is a file of the site");
        // The service worker can't keep what comes as a part, with 206.
        if sent.status != 200 {
            differences.push(format!("/{name} for {accepted}: status {}", sent.status));
        }
        if sent.body != wanted.body {
            differences.push(format!("/{name} for {accepted}: other bytes"));
        }
        // A cache may give what is not compressed to everybody.
        let is_plain = sent.header("Content-Encoding").is_empty();
        let headers = wanted.headers.into_iter().filter(|(it, _)| !is_plain || *it != "Vary");
        for (header, value) in headers {
            // The docs allow both.
            let said = sent.header(header).replace("application/javascript", "text/javascript");
            if said != value {
                differences.push(format!("/{name} for {accepted}: {header}: {said}, not {value}"));
            }
        }
    }
    differences
}

/// The host's own pages can come in, which it knows by the name that is handed on; others can't.
fn hands_on_sockets(start: Start) {
    let host = RoomsHost::start();
    let server = start("room.md", ("127.0.0.1:8080", &host.address));
    assert!(server.get(&[""], "Accept: */*")[0].header("Content-Type").starts_with("text/html"));
    assert_eq!(server.status_of_socket(&server.origin()), "101 Switching Protocols");
    assert_eq!(server.status_of_socket("https://example.com"), "403 Forbidden");
}

/// The host counts wrong codes by the last address: a visitor must not be able to choose it.
fn hands_on_the_visitors_address(start: Start) {
    let server = start("room.md", ("127.0.0.1:8080", &echo_of_requests()));
    let echo = server.get(&[""], "X-Forwarded-For: 192.0.2.7").remove(0).body;
    let request = String::from_utf8_lossy(&echo);
    let addresses = request.lines().find_map(|line| line.strip_prefix("X-Forwarded-For: "));
    assert_eq!(addresses.and_then(|it| it.rsplit(' ').next()), Some("127.0.0.1"), "{request}");
}

/// Answers one request with the request itself. Returns where it listens.
fn echo_of_requests() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let address = listener.local_addr().expect("it listens").to_string();
    thread::spawn(move || {
        let (mut stream, _) = listener.accept()?;
        let lines = BufReader::new(&stream).lines().map_while(Result::ok);
        let request: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        write!(stream, "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{}", request.join("\n"))
    });
    address
}
