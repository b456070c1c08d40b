//! Runs nginx and Caddy with a configuration from the docs, and sends them requests with curl.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

use test_support::docs::blocks;
use test_support::port::Port;
use test_support::programs::{ChildProcess, TempDir, start_until};

/// The main nginx configuration. It includes the `server` block from the docs, and keeps all files
/// in the test's directory.
///
/// Without `user root`, an nginx that was started by root would change that directory's owner.
/// nginx ignores the directive when another user starts it.
const NGINX_MAIN: &str = "
    user root; daemon off; master_process off; pid nginx.pid; error_log stderr notice; events {}
    http {
        access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .;
        scgi_temp_path .; uwsgi_temp_path .; include recipe;
    }";

/// Global options that keep Caddy from opening other ports or requesting a certificate.
const CADDY_GLOBALS: &str = "{\nadmin off\nauto_https off\nservers {\nprotocols h1 h2\n}\n}\n";

const BROTLI_MODULE: &str = "usr/lib/nginx/modules/ngx_http_brotli_static_module.so";

/// A string in a documented configuration, and its replacement in the test.
pub type Replacement<'a> = (&'a str, &'a str);

/// A server for `raft.example.org` on the loopback interface. Dropping it stops the server.
pub struct WebServer {
    _process: ChildProcess,
    dir: TempDir,
    port: Port,
    /// Whether it can serve the precompressed `.br` files.
    pub has_brotli: bool,
}

impl WebServer {
    /// Starts nginx with the documented configuration that contains the string to replace.
    pub fn nginx(replacement: Replacement) -> Self {
        let (dir, port) = (TempDir::new("nginx"), Port::reserve());
        let listen = format!("listen 127.0.0.1:{}", port.number);
        let keys = ("/etc/letsencrypt/live/raft.example.org/", "");
        let mut config = documented_config("nginx", &[replacement, ("listen 443", &listen), keys]);
        let module = nginx_file(BROTLI_MODULE);
        let mut load = String::new();
        match &module {
            Some(module) => load = format!("load_module {module:?};"),
            // The docs say to remove this line if the module is missing.
            None => config = config.replace("brotli_static on;", ""),
        }
        let types = nginx_file("etc/nginx/mime.types").expect("nginx has a mime.types file");
        fs::copy(types, dir.0.join("mime.types")).expect("mime.types can be copied");
        write(&dir, "nginx.conf", &(load + NGINX_MAIN));
        write(&dir, "recipe", &config);
        let process = start(&dir, "nginx -p . -c nginx.conf -e stderr", "event method");
        Self { _process: process, dir, port, has_brotli: module.is_some() }
    }

    /// Starts Caddy with the documented configuration that contains the string to replace.
    pub fn caddy(replacement: Replacement) -> Self {
        let (dir, port) = (TempDir::new("caddy"), Port::reserve());
        let local = "bind 127.0.0.1\ntls fullchain.pem privkey.pem";
        let site = format!("raft.example.org:{} {{\n{local}", port.number);
        let config = documented_config("caddy", &[replacement, ("raft.example.org {", &site)]);
        write(&dir, "Caddyfile", &format!("{CADDY_GLOBALS}{config}"));
        let process = start(&dir, "caddy run", "serving initial configuration");
        Self { _process: process, dir, port, has_brotli: true }
    }

    /// Returns the origin, without a trailing slash.
    pub fn origin(&self) -> String {
        format!("https://raft.example.org:{}", self.port.number)
    }

    /// Requests each file with the given header, such as `Accept-Encoding: br`.
    pub fn get(&self, names: &[&str], header: &str) -> Vec<Response> {
        let mut curl = self.curl(&[header]);
        curl.args(["--write-out", "[%{response_code},%{header_json}]"]);
        for (nth, name) in names.iter().enumerate() {
            curl.args([format!("{}/{name}", self.origin()), format!("-o{nth}")]);
        }
        let output = curl.output().expect("curl starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let mut responses = serde_json::Deserializer::from_slice(&output.stdout).into_iter();
        let response = |nth: usize| {
            let (status, headers) =
                responses.next().and_then(Result::ok).expect("curl writes JSON");
            let body = fs::read(self.dir.0.join(nth.to_string())).expect("curl writes the body");
            Response { status, headers, body }
        };
        (0..names.len()).map(response).collect()
    }

    /// Opens the room WebSocket with the given `Origin` and returns the response status.
    pub fn websocket_status(&self, origin: &str) -> String {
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
        curl.args(options.split(' ')).current_dir(&self.dir.0);
        curl.args(headers.iter().flat_map(|header| ["--header", header]));
        curl
    }
}

/// An HTTP response.
pub struct Response {
    pub status: u16,
    /// The headers, by lowercase name.
    headers: BTreeMap<String, Vec<String>>,
    /// The raw body, not decompressed.
    pub body: Vec<u8>,
}

impl Response {
    /// Returns a header's value, or an empty string if it is absent.
    pub fn header(&self, name: &str) -> String {
        self.headers.get(&name.to_lowercase()).map_or_default(|values| values.join(", "))
    }
}

/// Returns the only code block in `language` that all the replacements apply to, with them applied.
fn documented_config(language: &str, replacements: &[Replacement]) -> String {
    let mut found = blocks().into_iter().filter(|block| {
        block.language == language && replacements.iter().all(|(old, _)| block.text.contains(old))
    });
    let (Some(block), None) = (found.next(), found.next()) else {
        panic!("expected exactly one {language} block for {replacements:?}")
    };
    replacements.iter().fold(block.text, |text, (old, new)| text.replace(old, new))
}

/// Finds a file that belongs to the same installation as the `nginx` binary in `PATH`.
fn nginx_file(file: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH")?;
    let dir = env::split_paths(&path).find(|dir| dir.join("nginx").is_file())?;
    dir.ancestors().map(|top| top.join(file)).find(|file| file.is_file())
}

fn write(dir: &TempDir, name: &str, text: &str) {
    fs::write(dir.0.join(name), text).expect("the directory is writable");
}

/// Starts a server in `dir` and waits for the log message that shows it is listening.
fn start(dir: &TempDir, command_line: &str, ready_message: &str) -> ChildProcess {
    dir.add_certificate();
    let (program, arguments) = command_line.split_once(' ').expect("the command has arguments");
    let mut command = Command::new(program);
    command.args(arguments.split(' ')).current_dir(&dir.0);
    // Caddy stores its state in these directories.
    command.env("XDG_CONFIG_HOME", &dir.0).env("XDG_DATA_HOME", &dir.0);
    start_until(&mut command, ready_message).0
}
