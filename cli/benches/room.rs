//! How soon everybody in a room hears of an act, and what the host needs for it; beside a server that does
//! nothing but repeat messages of the same size to the same people.
//!
//! The people are connections of this program to a server of its own process on this machine: what the
//! figures tell is both together. They are compared within one run only.

use std::collections::HashMap;
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{env, fs, io, process};

use futures_util::{SinkExt, StreamExt};
use room::{FromHost, PROTOCOL, Poll, RoomAct, RoomQuestion, RoomToken, ToHost};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{broadcast, mpsc};
use tokio::time;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, accept_async_with_config, connect_async};

type Outcome<T> = Result<T, Box<dyn std::error::Error + Send + Sync>>;
type Line = WebSocketStream<MaybeTlsStream<TcpStream>>;

/// The acts that are measured, in all rooms together.
const ACTS: usize = 200;

/// Between two of them. At a tenth of the real speed a cluster does something about so often.
const PAUSE: Duration = Duration::from_millis(100);

/// How long to wait for an act to reach a follower before it counts as lost.
const PATIENCE: Duration = Duration::from_secs(10);

/// The rooms, and how many follow in each.
const SIZES: [(usize, usize); 2] = [(1, 1_000), (50, 30)];

/// The argument with which this program is the server that only repeats.
const REPEAT: &str = "--repeat";

fn main() -> Outcome<()> {
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    if env::args().any(|argument| argument == REPEAT) {
        return runtime.block_on(repeat());
    }
    let _ = rlimit::increase_nofile_limit(1 << 16);
    for (rooms, followers) in SIZES {
        for is_host in [true, false] {
            let name = if is_host { "host" } else { "repeater" };
            let server = Server::start(is_host)?;
            let measured = runtime.block_on(measure(&server, is_host, rooms, followers))?;
            measured.print(&format!("{rooms} × {followers} followers, {name}"), rooms * followers);
        }
    }
    Ok(())
}

/// A server in a process of its own.
struct Server {
    process: Child,
    address: String,
}

impl Server {
    fn start(is_host: bool) -> Outcome<Self> {
        let kept = env::temp_dir().join(format!("raft-workshop-bench-{}", process::id()));
        let _ = fs::remove_file(&kept);
        let mut command = if is_host {
            let mut host = Command::new(env!("CARGO_BIN_EXE_raft-workshop"));
            host.args(["serve", "--port", "0", "--rooms"]).arg(kept);
            host
        } else {
            let mut repeater = Command::new(env::current_exe()?);
            repeater.arg(REPEAT);
            repeater
        };
        let mut process = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
        let mut line = String::new();
        if let Some(said) = process.stdout.take() {
            BufReader::new(said).read_line(&mut line)?;
        }
        let address = line.split("http://").nth(1).and_then(|rest| rest.split('/').next());
        let address = address.ok_or("the server does not say where it is")?.to_owned();
        Ok(Self { process, address })
    }

    /// Each room is a venue of its own, as a proxy tells it: from one address only so many can be opened.
    async fn connect(&self, room: usize) -> Outcome<Line> {
        let mut request = format!("ws://{}/room", self.address).into_client_request()?;
        request.headers_mut().insert("x-forwarded-for", format!("127.0.1.{room}").parse()?);
        Ok(connect_async(request).await?.0)
    }

    /// CPU time in milliseconds and memory in KB, where the system tells them as Linux does.
    fn needs(&self) -> (u64, u64) {
        let read = |name| fs::read_to_string(format!("/proc/{}/{name}", self.process.id()));
        let stat = read("stat").unwrap_or_default();
        // After the name in parentheses: the 12th and the 13th field are in hundredths of a second.
        let after = stat.rsplit(')').next().unwrap_or_default();
        let ticks =
            after.split_whitespace().skip(11).take(2).filter_map(|it| it.parse::<u64>().ok());
        let status = read("status").unwrap_or_default();
        let memory = status.lines().find_map(|line| line.strip_prefix("VmRSS:"));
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
struct Measured {
    /// From each act to when the last follower had heard of it, sorted.
    delays: Vec<Duration>,
    cpu_ms: u64,
    memory_kb: u64,
    seconds: f64,
}

impl Measured {
    fn print(&self, name: &str, people: usize) {
        let delay =
            |part: usize| self.delays[(self.delays.len() - 1) * part / 100].as_secs_f64() * 1e3;
        let cpu = self.cpu_ms as f64 / self.seconds / 10.0;
        let lines = [
            format!("{name}, median ms to the last: {:.1}", delay(50)),
            format!("{name}, p99 ms to the last: {:.1}", delay(99)),
            format!("{name}, CPU %: {cpu:.0}"),
            format!("{name}, KB a participant: {:.1}", self.memory_kb as f64 / people as f64),
        ];
        // It measures whether or not somebody reads this.
        let _ = writeln!(io::stdout(), "{}", lines.join("\n"));
    }
}

/// The text that the followers wait for.
fn marker(act: usize) -> String {
    format!("act {act:>200}")
}

async fn measure(
    server: &Server,
    is_host: bool,
    rooms: usize,
    followers: usize,
) -> Outcome<Measured> {
    let (_, before_kb) = server.needs();
    let (arrivals, mut hears) = mpsc::unbounded_channel();
    let mut presenters = Vec::new();
    for room in 0..rooms {
        let mut presenter = server.connect(room).await?;
        let code = if is_host { open(&mut presenter, room).await? } else { room.to_string() };
        if !is_host {
            presenter.send(Message::text(code.clone())).await?;
        }
        for follower in 0..followers {
            let mut line = server.connect(room).await?;
            let token = token(room, follower + 1);
            let (room, name) = (code.clone(), String::new());
            let enter =
                ToHost::Enter { version: PROTOCOL, room, token, name, seen: 0, invitation: None };
            let hello = if is_host { serde_json::to_string(&enter)? } else { code.clone() };
            line.send(Message::text(hello)).await?;
            tokio::spawn(follow(line, arrivals.clone()));
        }
        let (sender, receiver) = presenter.split();
        tokio::spawn(receiver.for_each(|_| async {}));
        presenters.push(sender);
    }
    // Until the news of who has come have gone round.
    while time::timeout(Duration::from_secs(2), hears.recv()).await.is_ok() {}

    let (before_ms, memory_kb) = server.needs();
    let start = Instant::now();
    let mut pace = time::interval(PAUSE / rooms.min(10) as u32);
    let mut delays = Vec::new();
    for act in 0..ACTS {
        pace.tick().await;
        let text = if is_host {
            let question = RoomQuestion::Page { lesson: marker(act), page: 0 };
            let poll = Poll { question, choices: 2, several: false };
            let id = (act / rooms) as u64 + 1;
            serde_json::to_string(&ToHost::Do { id, act: RoomAct::Ask(poll) })?
        } else {
            marker(act)
        };
        let sent = Instant::now();
        presenters[act % rooms].send(Message::text(text)).await?;
        let marker = marker(act);
        let mut last = sent;
        let mut missing = followers;
        while missing > 0 {
            let next = time::timeout(PATIENCE, hears.recv()).await.ok().flatten();
            let (text, at): (Message, Instant) = next.ok_or("not everybody hears of an act")?;
            if text.to_text()?.contains(&marker) {
                (missing, last) = (missing - 1, last.max(at));
            }
        }
        delays.push(last - sent);
    }
    let seconds = start.elapsed().as_secs_f64();
    delays.sort_unstable();
    let cpu_ms = server.needs().0 - before_ms;
    Ok(Measured { delays, cpu_ms, memory_kb: memory_kb.saturating_sub(before_kb), seconds })
}

fn token(room: usize, person: usize) -> RoomToken {
    RoomToken::new(((room << 32 | person) as u128).to_le_bytes())
}

/// Opens a room, and gives its code.
async fn open(line: &mut Line, room: usize) -> Outcome<String> {
    let open = ToHost::Open { version: PROTOCOL, token: token(room, 0) };
    line.send(Message::text(serde_json::to_string(&open)?)).await?;
    while let Some(message) = line.next().await {
        let message = message?;
        if message.is_text()
            && let FromHost::Welcome { room, .. } = serde_json::from_str(message.to_text()?)?
        {
            return Ok(room);
        }
    }
    Err("there is no room".into())
}

/// Tells of all that comes, and when.
async fn follow(mut line: Line, arrivals: mpsc::UnboundedSender<(Message, Instant)>) {
    while let Some(Ok(message)) = line.next().await {
        if message.is_text() && arrivals.send((message, Instant::now())).is_err() {
            break;
        }
    }
}

/// The server that only repeats: the first message of a line is its room, and what is said then goes to
/// everybody in it.
async fn repeat() -> Outcome<()> {
    let _ = rlimit::increase_nofile_limit(1 << 16);
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    writeln!(io::stdout(), "http://{}/", listener.local_addr()?)?;
    let rooms = RepeatedRooms::default();
    loop {
        let (stream, _) = listener.accept().await?;
        stream.set_nodelay(true)?;
        tokio::spawn(repeat_to(stream, Arc::clone(&rooms)));
    }
}

/// The ways to everybody in a room.
type RepeatedRooms = Arc<Mutex<HashMap<String, broadcast::Sender<Message>>>>;

async fn repeat_to(stream: TcpStream, rooms: RepeatedRooms) -> Outcome<()> {
    // As the host has them: with the usual ones it takes three times the memory.
    let buffers = WebSocketConfig::default().read_buffer_size(4 << 10).write_buffer_size(0);
    let mut line = accept_async_with_config(stream, Some(buffers)).await?;
    let room = line.next().await.ok_or("gone")??.to_text()?.to_owned();
    let new = || broadcast::channel(1 << 8).0;
    let said = rooms.lock().map_err(|_| "broken")?.entry(room).or_insert_with(new).clone();
    let mut hears = said.subscribe();
    loop {
        tokio::select! {
            message = line.next() => drop(said.send(message.ok_or("gone")??)),
            repeated = hears.recv() => line.send(repeated?).await?,
        }
    }
}
