//! nginx and Caddy, started with a recipe from the docs, and curl as their visitor.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

use test_support::docs::blocks;
use test_support::programs::{Folder, Running, start_until};
use tokio::net::TcpSocket;

/// What a machine's own configuration has round a recipe, with all files in the test's folder. Started by
/// root, nginx would give that folder to another user; for all others `user` counts for nothing.
const ROUND_NGINX: &str = "
    user root; daemon off; master_process off; pid nginx.pid; error_log stderr notice; events {}
    http {
        access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .;
        scgi_temp_path .; uwsgi_temp_path .; include recipe;
    }";

/// Caddy opens no port but the recipe's, and asks nobody for a certificate.
const BEFORE_CADDY: &str = "{\nadmin off\nauto_https off\nservers {\nprotocols h1 h2\n}\n}\n";

const BROTLI_MODULE: &str = "usr/lib/nginx/modules/ngx_http_brotli_static_module.so";

/// A text of a recipe, and what stands in its place in a test.
pub type Replacement<'a> = (&'a str, &'a str);

/// A server for `raft.example.org` on the loopback; it ends with the test.
pub struct WebServer {
    _program: Running,
    folder: Folder,
    port: Port,
    /// Whether it can send the `.br` copies of files.
    pub has_brotli: bool,
}

impl WebServer {
    /// Starts nginx with its recipe on this page of the docs.
    pub fn nginx(page: &str, replacement: Replacement) -> Self {
        let (folder, port) = (Folder::new("nginx"), Port::reserve());
        let listen = format!("listen 127.0.0.1:{}", port.number);
        let keys = ("/etc/letsencrypt/live/raft.example.org/", "");
        let mut recipe = recipe(page, "nginx", &[replacement, ("listen 443", &listen), keys]);
        let module = beside_nginx(BROTLI_MODULE);
        let mut load = String::new();
        match &module {
            Some(module) => load = format!("load_module {module:?};"),
            // As the docs say.
            None => recipe = recipe.replace("brotli_static on;", ""),
        }
        let types = beside_nginx("etc/nginx/mime.types").expect("nginx has its media types");
        fs::copy(types, folder.0.join("mime.types")).expect("they can be copied");
        write(&folder, "nginx.conf", &(load + ROUND_NGINX));
        write(&folder, "recipe", &recipe);
        let program = start(&folder, "nginx -p . -c nginx.conf -e stderr", "event method");
        Self { _program: program, folder, port, has_brotli: module.is_some() }
    }

    /// Starts Caddy with its recipe on this page of the docs.
    pub fn caddy(page: &str, replacement: Replacement) -> Self {
        let (folder, port) = (Folder::new("caddy"), Port::reserve());
        let local = "bind 127.0.0.1\ntls fullchain.pem privkey.pem";
        let site = format!("raft.example.org:{} {{\n{local}", port.number);
        let recipe = recipe(page, "caddy", &[replacement, ("raft.example.org {", &site)]);
        write(&folder, "Caddyfile", &format!("{BEFORE_CADDY}{recipe}"));
        let program = start(&folder, "caddy run", "serving initial configuration");
        Self { _program: program, folder, port, has_brotli: true }
    }

    /// Its address, without a slash at the end.
    pub fn origin(&self) -> String {
        format!("https://raft.example.org:{}", self.port.number)
    }

    /// Its responses for these files, each asked for with this header, such as `Accept-Encoding: br`.
    pub fn get(&self, names: &[&str], header: &str) -> Vec<Response> {
        let mut curl = self.curl(&[header]);
        curl.args(["--write-out", "[%{response_code},%{header_json}]"]);
        for (nth, name) in names.iter().enumerate() {
            curl.args([format!("{}/{name}", self.origin()), format!("-o{nth}")]);
        }
        let output = curl.output().expect("curl starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let mut heads = serde_json::Deserializer::from_slice(&output.stdout).into_iter();
        let response = |nth: usize| {
            let (status, headers) = heads.next().and_then(Result::ok).expect("curl writes JSON");
            let body = fs::read(self.folder.0.join(nth.to_string())).expect("and the body");
            Response { status, headers, body }
        };
        (0..names.len()).map(response).collect()
    }

    /// The status with which it answers a page of this origin that opens the WebSocket of rooms.
    pub fn status_of_socket(&self, origin: &str) -> String {
        let mut curl = self.curl(&[
            &format!("Origin: {origin}"),
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
        ]);
        curl.args(["--http1.1", "--verbose", "-osocket", &format!("{}/room", self.origin())]);
        start_until(&mut curl, "< HTTP/1.1 ").1
    }

    fn curl(&self, headers: &[&str]) -> Command {
        let options =
            "-sS --noproxy * --max-time 60 --cacert fullchain.pem --connect-to ::127.0.0.1:";
        let mut curl = Command::new("curl");
        curl.args(options.split(' ')).current_dir(&self.folder.0);
        curl.args(headers.iter().flat_map(|header| ["--header", header]));
        curl
    }
}

/// What a server has sent.
pub struct Response {
    pub status: u16,
    /// By their names in small letters.
    headers: BTreeMap<String, Vec<String>>,
    /// As it came: not unpacked.
    pub body: Vec<u8>,
}

impl Response {
    /// The value of a header; empty if there is none.
    pub fn header(&self, name: &str) -> String {
        self.headers.get(&name.to_lowercase()).map(|values| values.join(", ")).unwrap_or_default()
    }
}

/// The one block in this language on a page of the docs.
fn recipe(page: &str, language: &str, replacements: &[Replacement]) -> String {
    let mut found = blocks().into_iter().filter(|it| it.page() == page && it.language == language);
    let (Some(block), None) = (found.next(), found.next()) else {
        panic!("of {page} one recipe for {language} is tried, no more and no less")
    };
    replacements.iter().fold(block.text, |text, (old, new)| {
        assert!(text.contains(old), "{}: no {old}", block.place);
        text.replace(old, new)
    })
}

/// A port for a server that can't choose a free one itself.
struct Port {
    number: u16,
    /// Bound, but not listening: the system gives the port to nobody who asks for any, while a server that
    /// names it gets it. A port that is let go before is sometimes taken by another test.
    _reservation: TcpSocket,
}

impl Port {
    fn reserve() -> Self {
        let socket = TcpSocket::new_v4().expect("there are sockets");
        socket.set_reuseaddr(true).expect("addresses can be shared");
        socket.bind((Ipv4Addr::UNSPECIFIED, 0).into()).expect("a port is free");
        Self { number: socket.local_addr().expect("it is bound").port(), _reservation: socket }
    }
}

/// A file of the installation to which the `nginx` on the search path belongs.
fn beside_nginx(file: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH")?;
    let folder = env::split_paths(&path).find(|folder| folder.join("nginx").is_file())?;
    folder.ancestors().map(|top| top.join(file)).find(|file| file.is_file())
}

fn write(folder: &Folder, name: &str, text: &str) {
    fs::write(folder.0.join(name), text).expect("the folder can be written to");
}

/// Starts a server in the folder, and waits for the words that it says once it listens.
fn start(folder: &Folder, call: &str, words: &str) -> Running {
    folder.add_certificate();
    let (program, arguments) = call.split_once(' ').expect("a call has arguments");
    let mut command = Command::new(program);
    command.args(arguments.split(' ')).current_dir(&folder.0);
    // Caddy keeps its state there.
    command.env("XDG_CONFIG_HOME", &folder.0).env("XDG_DATA_HOME", &folder.0);
    start_until(&mut command, words).0
}
