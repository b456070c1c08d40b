//! A web server whose behavior a test can change while a page is open.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::thread;

use static_site::Directory;

/// What answers on the server's port.
#[derive(Clone, Copy)]
pub enum Listener {
    /// The page, with this `Cache-Control` header on every file.
    Page(&'static str),
    /// Another program, which answers every request with this text.
    Other(&'static str),
    /// Nothing. Every connection is closed.
    Nobody,
}

/// A server on a free port of 127.0.0.1. It runs until the tests end.
pub struct SiteServer {
    pub url: String,
    listener: Arc<Mutex<Listener>>,
}

impl SiteServer {
    /// Serves the built page in `dir`.
    pub fn start(dir: &Path, listener: Listener) -> Self {
        let socket = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let url = format!("http://{}/", socket.local_addr().expect("the socket is bound"));
        let site = Arc::new(Directory::open(dir.to_owned()).expect("the page is built"));
        let listener = Arc::new(Mutex::new(listener));
        let shared = listener.clone();
        thread::spawn(move || {
            for stream in socket.incoming().flatten() {
                let (site, shared) = (site.clone(), shared.clone());
                thread::spawn(move || respond(stream, &site, &shared));
            }
        });
        Self { url, listener }
    }

    pub fn switch_to(&self, listener: Listener) {
        *self.listener.lock().expect("no thread panics") = listener;
    }
}

fn respond(mut stream: TcpStream, site: &Directory, listener: &Mutex<Listener>) -> io::Result<()> {
    let lines = BufReader::new(&stream).lines().map_while(Result::ok);
    let request: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let path = request.first().and_then(|line| line.split([' ', '?']).nth(1)).unwrap_or_default();
    let listener = *listener.lock().expect("no thread panics");
    let (status, media_type, caching, body) = match (listener, site.get(path, "")) {
        (Listener::Nobody, _) => return Ok(()),
        (Listener::Other(text), _) => (200, "text/html", "no-store", text.into()),
        (Listener::Page(caching), Some(file)) => (200, file.headers[0].1, caching, file.body),
        (Listener::Page(_), None) => (404, "text/plain", "no-store", Vec::new()),
    };
    let head = format!(
        "HTTP/1.1 {status} \r\nContent-Type: {media_type}\r\nCache-Control: {caching}\r\n\
         Content-Length: {}\r\nConnection: close\r\n\r\n",
        body.len()
    );
    stream.write_all(&[head.as_bytes(), &body].concat())
}
