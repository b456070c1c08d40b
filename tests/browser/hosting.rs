//! Tests the documented nginx and Caddy configurations against the real servers. The configurations
//! in `docs/hosting.md` either serve the built page or are reverse proxies for the room host,
//! `raft-workshop serve`.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::thread;

use static_site::Site;

use crate::driver::required_env;
use crate::host::RoomHost;
use crate::web_server::{Replacement, WebServer};

/// A function that starts a server with a documented configuration.
type Start = fn(Replacement) -> WebServer;

#[test]
fn nginx_serves_the_page() {
    check_static_files(WebServer::nginx);
}

#[test]
fn caddy_serves_the_page() {
    check_static_files(WebServer::caddy);
}

#[test]
fn nginx_proxies_rooms() {
    check_websocket_proxy(WebServer::nginx);
    check_forwarded_address(WebServer::nginx);
}

#[test]
fn caddy_proxies_rooms() {
    check_websocket_proxy(WebServer::caddy);
    check_forwarded_address(WebServer::caddy);
}

#[test]
fn the_room_host_serves_every_file_of_the_built_page() {
    let dist = std::path::PathBuf::from(required_env("RAFT_WORKSHOP_DIST"));
    let site = Site::read(&dist).expect("the page is built");
    let mut folders = vec![String::new()];
    while let Some(folder) = folders.pop() {
        for entry in
            std::fs::read_dir(dist.join(&folder)).expect("the folder is readable").flatten()
        {
            let name = format!("{folder}{}", entry.file_name().to_string_lossy());
            match entry.path().is_dir() {
                _ if name.starts_with(['.', '_']) => {}
                true => folders.push(name + "/"),
                false => assert!(site.names().any(|served| served == name), "{name}"),
            }
        }
    }
}

/// Checks that every file, in every encoding, has the same bytes and headers as with `raft-workshop
/// serve`.
fn check_static_files(start: Start) {
    let dist = required_env("RAFT_WORKSHOP_DIST");
    let server = start(("/srv/raft-workshop", &format!("{dist:?}")));
    let site = Site::read(Path::new(&dist)).expect("the page is built");
    let is_copy =
        |name: &&str| static_site::CODINGS.iter().any(|(_, suffix)| name.ends_with(suffix));
    let names: Vec<&str> = site.names().filter(|name| !is_copy(name)).chain([""]).collect();
    assert!(names.len() > 20, "found too few files");
    let all = if server.has_brotli { "gzip, deflate, br" } else { "gzip, deflate" };
    let differences = [all, "gzip", "identity"].map(|it| differences(&server, &site, &names, it));
    assert!(differences.iter().all(Vec::is_empty), "{differences:#?}");
    // During a deployment, a file may be requested before it is uploaded. That 404 must not be
    // cached.
    let missing = server.get(&["page-0123456789abcdef.js"], "Accept: */*").remove(0);
    assert_eq!(missing.status, 404);
    assert!(!missing.header("Cache-Control").contains("immutable"));
}

/// Lists the responses that differ from those of `site`, for the given `Accept-Encoding`.
fn differences(server: &WebServer, site: &Site, names: &[&str], accepted: &str) -> Vec<String> {
    let mut differences = Vec::new();
    let responses = server.get(names, &format!("Accept-Encoding: {accepted}"));
    for (name, response) in names.iter().zip(responses) {
        let expected = site.get(&format!("/{name}"), accepted).expect("the site has this file");
        // The service worker cannot cache a partial (206) response.
        if response.status != 200 {
            differences.push(format!("/{name} for {accepted}: status {}", response.status));
        }
        if response.body != expected.body {
            differences.push(format!("/{name} for {accepted}: the body differs"));
        }
        // An uncompressed response suits every client, so it needs no `Vary`.
        let is_plain = response.header("Content-Encoding").is_empty();
        let headers = expected.headers.into_iter().filter(|(it, _)| !is_plain || *it != "Vary");
        for (header, value) in headers {
            // The docs allow both media types.
            let actual =
                response.header(header).replace("application/javascript", "text/javascript");
            if actual != value {
                differences
                    .push(format!("/{name} for {accepted}: {header}: {actual}, not {value}"));
            }
        }
    }
    differences
}

/// Checks that the proxy forwards the `Host` header, which the room host compares with `Origin`.
fn check_websocket_proxy(start: Start) {
    let host = RoomHost::start();
    let server = start(("127.0.0.1:8080", &host.address));
    assert!(server.get(&[""], "Accept: */*")[0].header("Content-Type").starts_with("text/html"));
    assert_eq!(server.websocket_status(&server.origin()), "101 Switching Protocols");
    assert_eq!(server.websocket_status("https://example.com"), "403 Forbidden");
}

/// Checks that a client cannot forge the last address in `X-Forwarded-For`. The room host uses that
/// address to rate-limit guesses of room codes.
fn check_forwarded_address(start: Start) {
    let server = start(("127.0.0.1:8080", &start_echo_server()));
    let echo = server.get(&[""], "X-Forwarded-For: 192.0.2.7").remove(0).body;
    let request = String::from_utf8_lossy(&echo);
    let addresses = request.lines().find_map(|line| line.strip_prefix("X-Forwarded-For: "));
    assert_eq!(addresses.and_then(|it| it.rsplit(' ').next()), Some("127.0.0.1"), "{request}");
}

/// Starts a server that echoes one request back, and returns its address.
fn start_echo_server() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let address = listener.local_addr().expect("the socket is bound").to_string();
    thread::spawn(move || {
        let (mut stream, _) = listener.accept()?;
        let lines = BufReader::new(&stream).lines().map_while(Result::ok);
        let request: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        write!(stream, "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{}", request.join("\n"))
    });
    address
}
