//! A host that runs, and pages that are connected to it over sockets.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use room::{FromHost, PROTOCOL, Poll, Room, RoomAct, RoomQuestion, RoomToken, ToHost};
use test_support::programs::{Folder, Nats, Running, serve};
use tungstenite::stream::MaybeTlsStream;
use tungstenite::{Message, WebSocket};

/// Longer than anything takes here.
const PATIENCE: Duration = Duration::from_secs(30);

/// A host of rooms.
pub struct Host {
    program: Running,
    /// As `127.0.0.1:40123`.
    pub address: String,
    pub arguments: Vec<String>,
    /// The NATS server that stores the rooms, if no other host uses it.
    _nats: Option<Nats>,
    _folder: Folder,
}

impl Host {
    /// A host that keeps its rooms in a file.
    pub fn start(name: &str, arguments: &[&str]) -> Self {
        let folder = Folder::new(name);
        let rooms = folder.0.join("rooms").to_string_lossy().into_owned();
        Self::call(folder, None, &[&["--rooms", &rooms], arguments].concat())
    }

    /// One of the hosts whose rooms this NATS keeps.
    pub fn beside(nats: &Nats, name: &str) -> Self {
        Self::call(Folder::new(name), None, &["--nats", &nats.url])
    }

    /// A host that keeps its rooms in a file, and one whose rooms NATS keeps.
    pub fn of_each_store(name: &str) -> [Self; 2] {
        let nats = Nats::start(name);
        let url = nats.url.clone();
        let with_nats = Self::call(Folder::new(name), Some(nats), &["--nats", &url]);
        [Self::start(name, &[]), with_nats]
    }

    fn call(folder: Folder, nats: Option<Nats>, arguments: &[&str]) -> Self {
        let arguments: Vec<String> =
            arguments.iter().map(|&argument| argument.to_owned()).collect();
        let (program, address) = start(&arguments);
        Self { program, address, arguments, _nats: nats, _folder: folder }
    }

    /// Dies at once, by SIGKILL.
    pub fn kill(&mut self) {
        self.program.kill();
    }

    /// Dies at once, and is started again.
    pub fn restart(&mut self) {
        self.kill();
        (self.program, self.address) = start(&self.arguments);
    }

    pub fn connect(&self) -> Page {
        let (socket, _) = tungstenite::connect(format!("ws://{}/room", self.address))
            .expect("the host takes a page");
        if let MaybeTlsStream::Plain(stream) = socket.get_ref() {
            stream.set_read_timeout(Some(PATIENCE)).expect("it is a socket");
        }
        Page(socket)
    }

    pub fn get(&self, path: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).expect("the host listens");
        let host = &self.address;
        write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")
            .expect("it takes a request");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("it answers in text");
        answer
    }
}

/// Starts the program on a free port, which it tells.
fn start(arguments: &[String]) -> (Running, String) {
    serve(env!("CARGO_BIN_EXE_raft-workshop"), "0", arguments)
}

/// A page that is connected to a host.
pub struct Page(pub WebSocket<MaybeTlsStream<TcpStream>>);

impl Page {
    pub fn say(&mut self, message: &ToHost) {
        let text = serde_json::to_string(message).expect("it is JSON");
        self.0.send(Message::text(text)).expect("the host takes it");
    }

    /// The next message; `None` when the host has ended the connection.
    pub fn hear(&mut self) -> Option<FromHost> {
        loop {
            match self.0.read().ok()? {
                Message::Text(text) => return serde_json::from_str(&text).ok(),
                Message::Close(_) => return None,
                _ => {}
            }
        }
    }

    pub fn wait_for<T>(&mut self, pick: impl Fn(&FromHost) -> Option<T>) -> T {
        loop {
            let message = self.hear().expect("the line holds");
            if let Some(picked) = pick(&message) {
                return picked;
            }
        }
    }

    pub fn code(&mut self) -> String {
        self.wait_for(|message| match message {
            FromHost::Welcome { room, .. } => Some(room.clone()),
            _ => None,
        })
    }

    /// Does an act, and gives its number in the log.
    pub fn act(&mut self, id: u64, act: RoomAct) -> u64 {
        self.say(&ToHost::Do { id, act });
        self.wait_for(|message| match message {
            FromHost::Accepted { id: accepted, number } if *accepted == id => Some(*number),
            FromHost::Refused { why, .. } => panic!("{why:?}"),
            _ => None,
        })
    }
}

pub fn token(number: u8) -> RoomToken {
    RoomToken::new([number; 16])
}

pub fn open() -> ToHost {
    ToHost::Open { version: PROTOCOL, token: token(1) }
}

pub fn enter(room: &str, number: u8) -> ToHost {
    let name = format!("n{number}");
    ToHost::Enter {
        version: PROTOCOL,
        room: room.to_owned(),
        token: token(number),
        name,
        seen: 0,
        invitation: None,
    }
}

pub fn ask(question: u64) -> RoomAct {
    RoomAct::Ask(Poll { question: RoomQuestion::Exam(question), choices: 2, several: false })
}

/// All of a room, as somebody new gets it.
pub fn room_of(host: &Host, code: &str, number: u8) -> Room {
    let mut page = host.connect();
    page.say(&enter(code, number));
    page.wait_for(|message| match message {
        FromHost::Short(room) => Some((**room).clone()),
        _ => None,
    })
}
