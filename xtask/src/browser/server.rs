//! Serves the built page to browser tests and benchmarks.
//!
//! [`static_site`] produces the responses, as it does for `raft-workshop serve`, so the tests run
//! with the production headers and Content Security Policy. This module only adds the HTTP
//! listener. It serves the page under a base path rather than at `/`, so that a test fails if the
//! page requests a file by an absolute path.

use std::{
    io::{self, Write},
    path::PathBuf,
    sync::Arc,
    thread::{self, JoinHandle},
};

use anyhow::{Context, Result, anyhow};
use static_site::Directory;
use tiny_http::{Method, Request, Server};

/// The URL path under which the page is served.
const BASE_PATH: &str = "/raft-workshop";

/// The number of threads that serve requests. We use several so that one slow client does not block
/// the others.
const WORKERS: usize = 8;

/// A running server. Dropping it stops the server.
pub struct StaticServer {
    server: Arc<Server>,
    workers: Vec<JoinHandle<()>>,
    url: String,
}

impl StaticServer {
    /// Serves a directory on a free port of 127.0.0.1.
    ///
    /// # Errors
    /// Fails if the directory has no `_headers` file or no port can be bound.
    pub fn start(dir: PathBuf) -> Result<StaticServer> {
        let site = Arc::new(Directory::open(dir).context("cannot read the page's _headers")?);
        let server = Server::http("127.0.0.1:0")
            .map_err(|error| anyhow!("cannot start the test web server: {error}"))?;
        let url = format!("http://{}{BASE_PATH}/", server.server_addr());
        let server = Arc::new(server);
        let worker = |_| {
            let (server, site) = (Arc::clone(&server), Arc::clone(&site));
            // A write error only means that the browser closed the connection.
            thread::spawn(move || server.incoming_requests().for_each(|it| _ = respond(it, &site)))
        };
        let workers = (0..WORKERS).map(worker).collect();
        Ok(StaticServer { server, workers, url })
    }

    /// Returns the page's URL.
    pub fn url(&self) -> &str {
        &self.url
    }
}

impl Drop for StaticServer {
    fn drop(&mut self) {
        for _ in &self.workers {
            self.server.unblock();
        }
        for worker in self.workers.drain(..) {
            // A worker that panicked has already printed its message.
            let _ = worker.join();
        }
    }
}

/// Responds to one request.
///
/// This writes the raw response, because `tiny_http` would remove our `Connection: close` header.
/// Without that header, browsers keep idle connections open for minutes. Each of them occupies a
/// thread in `tiny_http`, so a new connection may have to wait until an old one closes.
fn respond(request: Request, site: &Directory) -> io::Result<()> {
    let accept_encoding = request.headers().iter().find(|it| it.field.equiv("Accept-Encoding"));
    let accept_encoding = accept_encoding.map_or("", |header| header.value.as_str());
    let path = request.url().split('?').next().and_then(|path| path.strip_prefix(BASE_PATH));
    let (status, headers, body) = match path.and_then(|path| site.get(path, accept_encoding)) {
        Some(file) => (200, file.headers, file.body),
        None => (404, Vec::new(), Vec::new()),
    };
    let mut head = format!("HTTP/1.1 {status} \r\nContent-Length: {}\r\n", body.len());
    for (name, value) in headers.into_iter().filter(|(name, _)| *name != "Cache-Control") {
        head += &format!("{name}: {value}\r\n");
    }
    // Disable the HTTP cache, so that the offline tests pass only if the service worker has the
    // files.
    head += "Cache-Control: no-store\r\nConnection: close\r\n\r\n";
    let has_body = *request.method() != Method::Head;
    let mut writer = request.into_writer();
    writer.write_all(head.as_bytes())?;
    if has_body {
        writer.write_all(&body)?;
    }
    writer.flush()
}

#[cfg(test)]
mod tests {
    use std::{fs, io::Read, net::TcpStream};

    use test_support::programs::TempDir;

    use super::*;

    #[test]
    fn serves_the_page_under_the_base_path_only() -> Result<()> {
        let dir = TempDir::new("test-server");
        fs::write(dir.0.join("index.html"), "<p>hello</p>")?;
        fs::write(dir.0.join("_headers"), "/*\n  Content-Security-Policy: default-src 'none'")?;
        let server = StaticServer::start(dir.0.clone())?;
        let page = get(&server, "/raft-workshop/?lang=en")?;
        assert!(page.starts_with("HTTP/1.1 200"), "{page}");
        assert!(page.contains("Content-Type: text/html; charset=utf-8"), "{page}");
        assert!(page.contains("Content-Security-Policy: default-src 'none'"), "{page}");
        assert!(page.contains("Cache-Control: no-store") && !page.contains("no-cache"), "{page}");
        assert!(page.ends_with("Connection: close\r\n\r\n<p>hello</p>"), "{page}");
        for path in ["/", "/index.html", "/raft-workshopindex.html", "/raft-workshop/missing.js"] {
            assert!(get(&server, path)?.starts_with("HTTP/1.1 404"), "{path}");
        }
        Ok(())
    }

    fn get(server: &StaticServer, path: &str) -> io::Result<String> {
        let host = server.server.server_addr().to_string();
        let mut stream = TcpStream::connect(&host)?;
        write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")?;
        let mut response = String::new();
        stream.read_to_string(&mut response)?;
        Ok(response)
    }
}
