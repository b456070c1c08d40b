//! Real `nats-server` processes on loopback, and direct access to the room stream.

use std::process::Command;
use std::{env, fs};

use async_nats::HeaderMap;
use async_nats::jetstream::stream::{Config, Info};
use async_nats::jetstream::{self, Context};
use futures_util::StreamExt;
use serde_json::{Value, json};
use test_support::port::Port;
use test_support::programs::TempDir;
use tokio::runtime::{self, Runtime};

use crate::program::host::{Process, eventually};

const STREAM: &str = "raft-workshop";

/// One NATS server.
pub struct Server {
    pub process: Process,
    /// The address for clients, such as `127.0.0.1:40123`.
    pub address: String,
    port: Port,
    _route_port: Option<Port>,
    dir: TempDir,
}

impl Server {
    /// Starts a server with JetStream and these additional configuration lines.
    pub fn start(config: &str) -> Self {
        Self::configured(&format!("jetstream {{ store_dir: data }}\n{config}"))
    }

    /// Starts a server with only these configuration lines.
    pub fn configured(config: &str) -> Self {
        let dir = TempDir::new("nats");
        fs::write(dir.0.join("nats.conf"), config).expect("the folder is writable");
        let port = Port::reserve();
        let (process, address) = spawn(&dir, &port);
        Self { process, address, port, _route_port: None, dir }
    }

    /// Starts a cluster of `N` servers, named `n0`, `n1` and so on.
    pub fn cluster<const N: usize>() -> [Self; N] {
        // The servers must know each other's route ports in advance.
        let ports: [_; N] = std::array::from_fn(|index| (index, Port::reserve()));
        let routes = ports.each_ref().map(|(_, port)| format!("nats://{}", port.address()));
        // A server keeps dialing a peer that has been dropped, whose port another cluster may have
        // by then. NATS rejects a route from a cluster with another name.
        let name = format!("test{}", getrandom::u64().expect("randomness is available"));
        ports.map(|(index, port)| {
            let listen = port.address();
            let server = Self::start(&format!(
                "server_name: n{index}\ncluster {{ name: {name}, listen: {listen:?}, routes: {routes:?} }}"
            ));
            Self { _route_port: Some(port), ..server }
        })
    }

    pub fn url(&self) -> String {
        format!("nats://{}", self.address)
    }

    /// Returns the size of the files in which this server keeps the room stream's messages.
    pub fn stored_bytes(&self) -> u64 {
        let dir = self.dir.0.join(format!("data/jetstream/$G/streams/{STREAM}/msgs"));
        let files = fs::read_dir(dir).into_iter().flatten().flatten();
        files.filter_map(|file| Some(file.metadata().ok()?.len())).sum()
    }

    /// Starts a killed server again with the same data and port.
    pub fn restart(&mut self) {
        (self.process, self.address) = spawn(&self.dir, &self.port);
    }
}

fn spawn(dir: &TempDir, port: &Port) -> (Process, String) {
    let mut command = Command::new("nats-server");
    // Debian installs it in a directory that is only on root's path.
    command.env("PATH", env::var("PATH").unwrap_or_default() + ":/usr/sbin");
    command.args([
        "--config",
        "nats.conf",
        "--addr",
        "127.0.0.1",
        "--port",
        &port.number.to_string(),
    ]);
    let process = Process::spawn(command.current_dir(&dir.0));
    let address = eventually("NATS is listening", || {
        let log = process.log();
        let (_, rest) = log.split_once("Listening for client connections on ")?;
        rest.lines().next().map(str::to_owned)
    });
    (process, address)
}

/// A copy of the room stream: its configuration and state, and the chunks of its archive.
pub struct Backup(Value, Vec<Vec<u8>>);

/// A NATS client that inspects and modifies the room stream directly.
pub struct Admin {
    jetstream: Context,
    runtime: Runtime,
}

impl Admin {
    pub fn connect(server: &Server) -> Self {
        let runtime = runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
        let runtime = runtime.expect("the runtime starts");
        let connect = async { async_nats::connect(server.url()).await.map(jetstream::new) };
        Self { jetstream: runtime.block_on(connect).expect("NATS is reachable"), runtime }
    }

    /// Returns the stream's state, or `None` while that is unavailable.
    pub fn try_info(&self) -> Option<Info> {
        Some(self.runtime.block_on(self.jetstream.get_stream(STREAM)).ok()?.cached_info().clone())
    }

    pub fn info(&self) -> Info {
        eventually("the stream is available", || self.try_info())
    }

    /// Waits until a clustered stream has a leader and two current replicas. Returns the leader's
    /// index.
    pub fn healthy_leader(&self) -> usize {
        eventually("all replicas are current", || {
            let cluster = self.try_info()?.cluster?;
            let current = cluster.replicas.iter().filter(|peer| peer.current && !peer.offline);
            cluster.leader.filter(|_| current.count() == 2)?.strip_prefix('n')?.parse().ok()
        })
    }

    /// Creates the stream as a format 1 host does on a single server.
    pub fn create_format_1_stream(&self) {
        let config = Config {
            name: STREAM.to_owned(),
            subjects: vec!["raft-workshop.rooms.*".to_owned()],
            allow_rollup: true,
            num_replicas: 1,
            ..Config::default()
        };
        eventually("the stream is created", || {
            self.runtime.block_on(self.jetstream.create_stream(config.clone())).ok()
        });
    }

    /// Sends the requests that `nats backup stream` does.
    pub fn backup(&self) -> Backup {
        let client = self.jetstream.client();
        self.runtime.block_on(async {
            let inbox = client.new_inbox();
            let mut messages = client.subscribe(inbox.clone()).await.expect("NATS is reachable");
            let (subject, request) =
                (format!("STREAM.SNAPSHOT.{STREAM}"), json!({"deliver_subject": inbox}));
            let reply: Value = self.jetstream.request(subject, &request).await.expect("it replies");
            let mut chunks = Vec::new();
            while let Some(chunk) = messages.next().await.filter(|chunk| !chunk.payload.is_empty())
            {
                chunks.push(chunk.payload.to_vec());
                if let Some(subject) = chunk.reply {
                    client.publish(subject, "".into()).await.expect("NATS is reachable");
                }
            }
            Backup(json!({"config": reply["config"], "state": reply["state"]}), chunks)
        })
    }

    /// Sends the requests that `nats backup restore stream --replicas` does.
    pub fn restore(&self, Backup(description, chunks): &Backup, replicas: usize) {
        let mut request = description.clone();
        request["config"]["num_replicas"] = replicas.into();
        let subject = eventually("the cluster accepts the backup", || {
            let reply = self.jetstream.request(format!("STREAM.RESTORE.{STREAM}"), &request);
            let reply: Value = self.runtime.block_on(reply).ok()?;
            Some(
                reply["deliver_subject"].as_str().filter(|subject| !subject.is_empty())?.to_owned(),
            )
        });
        let client = self.jetstream.client();
        for chunk in chunks.iter().cloned().chain([Vec::new()]) {
            let reply = self.runtime.block_on(client.request(subject.clone(), chunk.into()));
            let reply = reply.expect("the server takes the chunk").payload;
            assert!(!String::from_utf8_lossy(&reply).contains("error"), "{reply:?}");
        }
    }

    /// Sends a request about the stream, such as `INFO`, and returns the reply.
    pub fn request(&self, operation: &str, body: &Value) -> Value {
        let reply = self.jetstream.request(format!("STREAM.{operation}.{STREAM}"), body);
        self.runtime.block_on(reply).expect("NATS replies")
    }

    pub fn update(&self, change: impl FnOnce(&mut Config)) {
        let mut config = self.info().config;
        change(&mut config);
        self.runtime.block_on(self.jetstream.update_stream(config)).expect("the update is valid");
    }

    pub fn publish(&self, code: &str, payload: &str, is_rollup: bool) {
        let mut headers = HeaderMap::new();
        if is_rollup {
            headers.insert("Nats-Rollup", "sub");
        }
        let (subject, payload) = (format!("raft-workshop.rooms.{code}"), payload.to_owned().into());
        let publish =
            async { self.jetstream.publish_with_headers(subject, headers, payload).await?.await };
        self.runtime.block_on(publish).expect("the message is stored");
    }

    /// Returns the payloads of one room's messages.
    pub fn payloads(&self, code: &str) -> Vec<String> {
        let subject = format!("raft-workshop.rooms.{code}");
        self.runtime.block_on(async {
            let stream = self.jetstream.get_stream(STREAM).await.expect("the stream exists");
            let (mut payloads, mut next) = (Vec::new(), 1);
            while let Ok(message) = stream.get_first_raw_message_by_subject(&subject, next).await {
                payloads.push(String::from_utf8_lossy(&message.payload).into_owned());
                next = message.sequence + 1;
            }
            payloads
        })
    }
}
