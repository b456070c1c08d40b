//! A small static web server for the browser tests.
//!
//! It serves one folder at a sub-path of a free port of 127.0.0.1, so that a page which asks for
//! anything by an absolute path, or of another origin, fails its tests.

use std::{
    fs::File,
    io::{self, Write},
    path::{Path, PathBuf},
    sync::Arc,
    thread::{self, JoinHandle},
};

use anyhow::{Result, anyhow};
use static_site::{CODINGS, accepts, media_type};
use tiny_http::{Method, Request, Server};

use crate::dist::policy;

/// Where the folder is mounted.
const MOUNT: &str = "/raft-workshop/";

/// How many requests are answered at once: who reads slowly keeps nobody waiting.
const WORKERS: usize = 8;

/// A server at work; it stops when dropped.
pub struct StaticServer {
    server: Arc<Server>,
    workers: Vec<JoinHandle<()>>,
    url: String,
}

impl StaticServer {
    /// Serves a folder on a free port.
    ///
    /// # Errors
    /// When no port can be had.
    pub fn start(folder: PathBuf) -> Result<StaticServer> {
        let server = Server::http("127.0.0.1:0")
            .map_err(|error| anyhow!("no port of 127.0.0.1 can be had to serve on ({error})"))?;
        let url = format!("http://{}{MOUNT}", server.server_addr());
        // The same as in the recipes for servers: the tests run under it.
        let policy = policy::for_pages_in(&folder)?;
        let server = Arc::new(server);
        let worker = |_| {
            let (server, folder, policy) = (Arc::clone(&server), folder.clone(), policy.clone());
            thread::spawn(move || {
                server.incoming_requests().for_each(|request| answer(request, &folder, &policy))
            })
        };
        let workers = (0..WORKERS).map(worker).collect();
        Ok(StaticServer { server, workers, url })
    }

    /// The address of the page.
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
            // A worker that panicked has printed why; the server is gone either way.
            let _ = worker.join();
        }
    }
}

/// Answers one request. A browser that hangs up in the middle is no matter.
///
/// Each answer ends its connection: `tiny_http` may leave a new one without a thread until another one
/// ends, and those that browsers keep open last for minutes.
fn answer(request: Request, folder: &Path, policy: &str) {
    let found = open(&request, folder);
    let has_body = *request.method() != Method::Head;
    let mut writer = request.into_writer();
    let _ = match found {
        Ok(found) => found.write(&mut writer, policy, has_body),
        Err(status) => {
            write!(writer, "HTTP/1.1 {status} \r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
        }
    };
    let _ = writer.flush();
}

/// The file that answers a request.
struct Found {
    file: File,
    kind: &'static str,
    /// How the file is compressed.
    coding: Option<&'static str>,
}

impl Found {
    fn write(mut self, writer: &mut dyn Write, policy: &str, has_body: bool) -> io::Result<()> {
        let length = self.file.metadata()?.len();
        let coding = self.coding.map(|it| format!("Content-Encoding: {it}\r\n"));
        write!(
            writer,
            "HTTP/1.1 200 OK\r\nContent-Length: {length}\r\nContent-Type: {}\r\n{}\
             Content-Security-Policy: {policy}\r\nX-Content-Type-Options: nosniff\r\n\
             Cache-Control: no-store\r\nVary: Accept-Encoding\r\nConnection: close\r\n\r\n",
            self.kind,
            coding.unwrap_or_default(),
        )?;
        if has_body {
            io::copy(&mut self.file, writer)?;
        }
        Ok(())
    }
}

fn open(request: &Request, folder: &Path) -> Result<Found, u16> {
    if !matches!(request.method(), Method::Get | Method::Head) {
        return Err(405);
    }
    let path = resolve(request.url()).ok_or(404_u16)?;
    let kind = media_type(&path);
    let path = folder.join(path);
    if !path.is_file() {
        return Err(404);
    }
    for (coding, ending) in
        CODINGS.into_iter().filter(|(coding, _)| accepts(accepted(request), coding))
    {
        if let Ok(file) = File::open(format!("{}{ending}", path.display())) {
            return Ok(Found { file, kind, coding: Some(coding) });
        }
    }
    File::open(path).map(|file| Found { file, kind, coding: None }).map_err(|_| 500)
}

/// Which codings the client takes.
fn accepted(request: &Request) -> &str {
    let mut headers = request.headers().iter();
    let header = headers.find(|header| header.field.equiv("Accept-Encoding"));
    header.map_or("", |header| header.value.as_str())
}

/// The file inside the folder that a request's target names; `None` for what is outside the
/// mount or tries to leave it.
fn resolve(target: &str) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?.strip_prefix(MOUNT)?;
    // A folder is its page.
    let page = format!("{path}index.html");
    let path = if path.is_empty() || path.ends_with('/') { &page } else { path };
    let plain =
        |part: &str| !matches!(part, "" | "." | "..") && !part.contains(['\\', ':', '%', '\0']);
    path.split('/').all(plain).then(|| PathBuf::from(path))
}

#[cfg(test)]
mod tests {
    use std::{env, fs, io::Read, net::TcpStream, process};

    use super::*;

    #[test]
    fn the_mount_itself_is_the_page() {
        assert_eq!(resolve("/raft-workshop/"), Some("index.html".into()));
        assert_eq!(resolve("/raft-workshop/?lang=en"), Some("index.html".into()));
        assert_eq!(resolve("/raft-workshop/copy/"), Some("copy/index.html".into()));
    }

    #[test]
    fn files_are_found_below_the_mount_only() {
        assert_eq!(resolve("/raft-workshop/a/b.js?v=1"), Some("a/b.js".into()));
        assert_eq!(resolve("/favicon.ico"), None);
        assert_eq!(resolve("/"), None);
    }

    #[test]
    fn no_path_leaves_the_folder() {
        for path in ["..", "../x", "a/../../x", "%2e%2e/x", "./x", "/etc/passwd", "..\\x", "C:/x"] {
            assert_eq!(resolve(&format!("{MOUNT}{path}")), None, "{path}");
        }
    }

    #[test]
    fn web_assembly_has_its_own_type() {
        assert_eq!(media_type(Path::new("app-1f_bg.wasm")), "application/wasm");
        assert_eq!(media_type(Path::new("LICENSE")), "application/octet-stream");
    }

    #[test]
    fn a_file_is_served_and_a_missing_one_is_not() {
        let folder = env::temp_dir().join(format!("raft-workshop-server-{}", process::id()));
        fs::create_dir_all(&folder).expect("the temporary folder can be written");
        fs::write(folder.join("index.html"), "<p>hello</p>").expect("so can a file in it");
        let server = StaticServer::start(folder.clone()).expect("some port is free");

        let page = get(server.url(), MOUNT);
        assert!(page.starts_with("HTTP/1.1 200"), "{page}");
        assert!(page.contains("Content-Type: text/html; charset=utf-8"), "{page}");
        assert!(page.contains("Content-Security-Policy: default-src 'none'; "), "{page}");
        assert!(page.contains("Connection: close"), "{page}");
        assert!(page.ends_with("\r\n\r\n<p>hello</p>"), "{page}");
        let missing = get(server.url(), "/raft-workshop/missing.js");
        assert!(missing.starts_with("HTTP/1.1 404"), "{missing}");

        drop(server);
        fs::remove_dir_all(folder).expect("what we made can be removed");
    }

    fn get(url: &str, path: &str) -> String {
        let host = url.trim_start_matches("http://").trim_end_matches(MOUNT);
        let mut stream = TcpStream::connect(host).expect("the server listens");
        write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")
            .expect("it takes a request");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("it answers in text");
        answer
    }
}
