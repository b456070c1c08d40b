//! Benchmarks the room host. Measures how long an action takes to reach every follower (a browser
//! that watches the room), and the host's CPU and memory use. The baseline is a relay that only
//! rebroadcasts messages of the same size to the same number of clients. Then measures the traffic
//! and the CPU time of a vote in a small and a large class.
//!
//! The clients run in this process and share the machine with the server, so the latencies include
//! both. Compare figures only within one run.

use std::collections::HashMap;
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{env, fs, io, process};

use futures_util::{SinkExt, StreamExt};
use room::{FromHost, LessonPage, PROTOCOL, Poll, RoomAction, RoomQuestion, RoomToken, ToHost};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{broadcast, mpsc};
use tokio::time;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, accept_async_with_config, connect_async};

type BenchResult<T> = Result<T, Box<dyn std::error::Error + Send + Sync>>;
type Socket = WebSocketStream<MaybeTlsStream<TcpStream>>;

/// The number of actions measured, across all rooms.
const ACTIONS: usize = 200;

/// The time between actions, which is about how often a cluster changes at a tenth of real speed.
const PAUSE: Duration = Duration::from_millis(100);

/// The time after which an action that has not reached a follower counts as lost.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The configurations to measure, as rooms and followers per room.
const SIZES: [(usize, usize); 2] = [(1, 1_000), (50, 30)];

/// The class sizes in which a vote is measured.
const CLASSES: [usize; 2] = [60, 600];

/// The number of questions that each class votes on.
const QUESTIONS: u64 = 20;

/// The argument that makes this binary run the baseline relay.
const RELAY: &str = "--relay";

fn main() -> BenchResult<()> {
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    if env::args().any(|argument| argument == RELAY) {
        return runtime.block_on(relay());
    }
    let _ = rlimit::increase_nofile_limit(1 << 16);
    for (rooms, followers) in SIZES {
        for is_host in [true, false] {
            let name = if is_host { "host" } else { "relay" };
            let server = Server::start(is_host)?;
            let measured = runtime.block_on(measure(&server, is_host, rooms, followers))?;
            measured.print(&format!("{rooms} × {followers} followers, {name}"), rooms * followers);
        }
    }
    for participants in CLASSES {
        runtime.block_on(measure_votes(&Server::start(true)?, participants))?;
    }
    Ok(())
}

/// A server in a child process.
struct Server {
    process: Child,
    address: String,
}

impl Server {
    fn start(is_host: bool) -> BenchResult<Self> {
        let store = env::temp_dir().join(format!("raft-workshop-bench-{}", process::id()));
        let _ = fs::remove_file(&store);
        let mut command = if is_host {
            let mut host = Command::new(env!("CARGO_BIN_EXE_raft-workshop"));
            host.args(["serve", "--port", "0", "--rooms"]).arg(store);
            host
        } else {
            let mut relay = Command::new(env::current_exe()?);
            relay.arg(RELAY);
            relay
        };
        let mut process = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
        let mut banner = String::new();
        if let Some(stdout) = process.stdout.take() {
            BufReader::new(stdout).read_line(&mut banner)?;
        }
        let address = banner.split("http://").nth(1).and_then(|rest| rest.split('/').next());
        let address = address.ok_or("the server did not print its URL")?.to_owned();
        Ok(Self { process, address })
    }

    /// Connects as a client of this room. Each room gets its own forwarded address, because opening
    /// rooms is rate-limited per address.
    async fn connect(&self, room: usize) -> BenchResult<Socket> {
        let mut request = format!("ws://{}/room", self.address).into_client_request()?;
        request.headers_mut().insert("x-forwarded-for", format!("127.0.1.{room}").parse()?);
        Ok(connect_async(request).await?.0)
    }

    /// Returns the server's CPU time in milliseconds and its memory in KB, or zeros without Linux's
    /// `/proc`.
    fn usage(&self) -> (u64, u64) {
        let read = |name| fs::read_to_string(format!("/proc/{}/{name}", self.process.id()));
        let stat = read("stat").unwrap_or_default();
        // The 12th and 13th fields after the parenthesized name are user and system time, in
        // hundredths of a second.
        let after = stat.rsplit(')').next().unwrap_or_default();
        let ticks =
            after.split_whitespace().skip(11).take(2).filter_map(|it| it.parse::<u64>().ok());
        let status = read("status").unwrap_or_default();
        let memory = status.lines().find_map(|row| row.strip_prefix("VmRSS:"));
        let memory = memory.and_then(|text| text.trim().split(' ').next()?.parse().ok());
        (ticks.sum::<u64>() * 10, memory.unwrap_or_default())
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// The results of a measurement.
struct Measurement {
    /// The time from each action to its arrival at the last follower, sorted.
    delays: Vec<Duration>,
    cpu_ms: u64,
    memory_kb: u64,
    seconds: f64,
}

impl Measurement {
    fn print(&self, name: &str, people: usize) {
        let delay =
            |part: usize| self.delays[(self.delays.len() - 1) * part / 100].as_secs_f64() * 1e3;
        let cpu = self.cpu_ms as f64 / self.seconds / 10.0;
        let lines = [
            format!("{name}, median ms to the last follower: {:.1}", delay(50)),
            format!("{name}, p99 ms to the last follower: {:.1}", delay(99)),
            format!("{name}, CPU %: {cpu:.0}"),
            format!("{name}, KB per follower: {:.1}", self.memory_kb as f64 / people as f64),
        ];
        // Keep measuring even if standard output is closed.
        let _ = writeln!(io::stdout(), "{}", lines.join("\n"));
    }
}

/// Returns the text that identifies an action to the followers.
fn marker(action: usize) -> String {
    format!("act {action:>200}")
}

async fn measure(
    server: &Server,
    is_host: bool,
    rooms: usize,
    followers: usize,
) -> BenchResult<Measurement> {
    let (_, before_kb) = server.usage();
    let (arrivals, mut incoming) = mpsc::unbounded_channel();
    let mut presenters = Vec::new();
    for room in 0..rooms {
        let mut presenter = server.connect(room).await?;
        let code = if is_host { open(&mut presenter, room).await? } else { room.to_string() };
        if !is_host {
            presenter.send(Message::text(code.clone())).await?;
        }
        for follower in 0..followers {
            let mut socket = server.connect(room).await?;
            let token = token(room, follower + 1);
            let (room, name) = (code.clone(), String::new());
            let enter =
                ToHost::Enter { version: PROTOCOL, room, token, name, seen: 0, invitation: None };
            let hello = if is_host { serde_json::to_string(&enter)? } else { code.clone() };
            socket.send(Message::text(hello)).await?;
            tokio::spawn(report_arrivals(socket, arrivals.clone()));
        }
        let (sender, receiver) = presenter.split();
        tokio::spawn(receiver.for_each(|_| async {}));
        presenters.push(sender);
    }
    // Wait until the broadcasts about joining have stopped.
    while time::timeout(Duration::from_secs(2), incoming.recv()).await.is_ok() {}

    let (before_ms, memory_kb) = server.usage();
    let start = Instant::now();
    let mut pace = time::interval(PAUSE / rooms.min(10) as u32);
    let mut delays = Vec::new();
    for action in 0..ACTIONS {
        pace.tick().await;
        let text = if is_host {
            let question = RoomQuestion::Page(LessonPage { lesson: marker(action), page: 0 });
            let poll = Poll { question, choices: 2, several: false };
            let id = (action / rooms) as u64 + 1;
            serde_json::to_string(&ToHost::Do { id, action: RoomAction::StartPoll(poll) })?
        } else {
            marker(action)
        };
        let sent = Instant::now();
        presenters[action % rooms].send(Message::text(text)).await?;
        let marker = marker(action);
        let mut last = sent;
        let mut missing = followers;
        while missing > 0 {
            let next = time::timeout(TIMEOUT, incoming.recv()).await.ok().flatten();
            let (text, at): (Message, Instant) =
                next.ok_or("an action did not reach every follower")?;
            if text.to_text()?.contains(&marker) {
                (missing, last) = (missing - 1, last.max(at));
            }
        }
        delays.push(last - sent);
    }
    let seconds = start.elapsed().as_secs_f64();
    delays.sort_unstable();
    let cpu_ms = server.usage().0 - before_ms;
    Ok(Measurement { delays, cpu_ms, memory_kb: memory_kb.saturating_sub(before_kb), seconds })
}

/// Lets a class vote one by one, which is the worst case for the host, and prints the cost of a
/// question from asking it to revealing its answer.
async fn measure_votes(server: &Server, participants: usize) -> BenchResult<()> {
    let mut presenter = server.connect(0).await?;
    let code = open(&mut presenter, 0).await?;
    let mut phones = Vec::new();
    for person in 1..=participants {
        let mut socket = server.connect(0).await?;
        let (room, token, name) = (code.clone(), token(0, person), format!("Player {person}"));
        let enter =
            ToHost::Enter { version: PROTOCOL, room, token, name, seen: 0, invitation: None };
        socket.send(Message::text(serde_json::to_string(&enter)?)).await?;
        read_through(&mut socket, "welcome").await?;
        phones.push(socket);
    }
    submit(&mut presenter, 1, RoomAction::Lock(true)).await?;
    for phone in &mut phones {
        read_through(phone, r#""lock""#).await?;
    }
    let (before_ms, start, mut bytes) = (server.usage().0, Instant::now(), 0);
    for number in 1..=QUESTIONS {
        let question = RoomQuestion::Exam(number);
        let poll = Poll { question: question.clone(), choices: 2, several: false };
        bytes += submit(&mut presenter, 2 * number, RoomAction::StartPoll(poll)).await?;
        for phone in &mut phones {
            let vote = RoomAction::Vote {
                question: question.clone(),
                chosen: [1].into(),
                tapped_ms: None,
            };
            bytes += submit(phone, number, vote).await?;
        }
        let reveal = RoomAction::Reveal {
            question,
            correct: Some([1].into()),
            tapped_ms: None,
            concealed_ms: None,
        };
        bytes += submit(&mut presenter, 2 * number + 1, reveal).await?;
        for phone in &mut phones {
            bytes += read_through(phone, r#""reveal""#).await?;
        }
    }
    let cpu_ms = (server.usage().0 - before_ms) as f64;
    let (name, questions) = (format!("a vote of {participants} participants"), QUESTIONS as f64);
    let wait_ms = start.elapsed().as_secs_f64() * 1e3 / questions / participants as f64;
    writeln!(io::stdout(), "{name}, KB sent: {:.0}", bytes as f64 / 1e3 / questions)?;
    writeln!(io::stdout(), "{name}, ms of CPU time: {:.0}", cpu_ms / questions)?;
    writeln!(io::stdout(), "{name}, ms per acknowledgment: {wait_ms:.2}")?;
    Ok(())
}

/// Submits an action, and returns the number of bytes received up to its acknowledgment.
async fn submit(socket: &mut Socket, id: u64, action: RoomAction) -> BenchResult<usize> {
    socket.send(Message::text(serde_json::to_string(&ToHost::Do { id, action })?)).await?;
    read_through(socket, r#"{"accepted""#).await
}

/// Reads up to the first message that contains `marker`, and returns the number of bytes.
async fn read_through(socket: &mut Socket, marker: &str) -> BenchResult<usize> {
    let mut bytes = 0;
    loop {
        let message =
            time::timeout(TIMEOUT, socket.next()).await?.ok_or("the host disconnected")??;
        bytes += message.len();
        if message.to_text()?.contains(marker) {
            return Ok(bytes);
        }
    }
}

fn token(room: usize, person: usize) -> RoomToken {
    RoomToken::new(((room << 32 | person) as u128).to_le_bytes())
}

/// Opens a room and returns its code.
async fn open(socket: &mut Socket, room: usize) -> BenchResult<String> {
    let open = ToHost::Open { version: PROTOCOL, token: token(room, 0) };
    socket.send(Message::text(serde_json::to_string(&open)?)).await?;
    while let Some(message) = socket.next().await {
        let message = message?;
        if message.is_text()
            && let FromHost::Welcome { room, .. } = serde_json::from_str(message.to_text()?)?
        {
            return Ok(room);
        }
    }
    Err("the host did not open a room".into())
}

/// Reports each incoming message but the heartbeats, with its arrival time.
async fn report_arrivals(mut socket: Socket, arrivals: mpsc::UnboundedSender<(Message, Instant)>) {
    while let Some(Ok(message)) = socket.next().await {
        let is_news =
            matches!(&message, Message::Text(text) if !text.starts_with(r#"{"heartbeat""#));
        if is_news && arrivals.send((message, Instant::now())).is_err() {
            break;
        }
    }
}

/// Runs the baseline relay. A connection's first message names its room, and every later one is
/// broadcast to that room.
async fn relay() -> BenchResult<()> {
    let _ = rlimit::increase_nofile_limit(1 << 16);
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    writeln!(io::stdout(), "http://{}/", listener.local_addr()?)?;
    let rooms = RelayRooms::default();
    loop {
        let (stream, _) = listener.accept().await?;
        stream.set_nodelay(true)?;
        tokio::spawn(relay_connection(stream, Arc::clone(&rooms)));
    }
}

/// The broadcast channel of each room.
type RelayRooms = Arc<Mutex<HashMap<String, broadcast::Sender<Message>>>>;

async fn relay_connection(stream: TcpStream, rooms: RelayRooms) -> BenchResult<()> {
    // Use the host's buffer sizes. The defaults would triple the memory use.
    let buffers = WebSocketConfig::default().read_buffer_size(4 << 10).write_buffer_size(0);
    let mut socket = accept_async_with_config(stream, Some(buffers)).await?;
    let room = socket.next().await.ok_or("the client disconnected")??.to_text()?.to_owned();
    let new = || broadcast::channel(1 << 8).0;
    let channel =
        rooms.lock().map_err(|_| "the lock is poisoned")?.entry(room).or_insert_with(new).clone();
    let mut incoming = channel.subscribe();
    loop {
        tokio::select! {
            message = socket.next() => drop(channel.send(message.ok_or("the client disconnected")??)),
            message = incoming.recv() => socket.send(message?).await?,
        }
    }
}
