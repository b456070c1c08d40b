//! The program `raft-workshop`, which serves the built page with rooms: as a presenter starts it, as it dies, and as
//! one of several.

use std::net::{Shutdown, TcpListener, TcpStream};
use std::{io, thread};

use test_support::programs::{Folder, Nats, Running, serve};

use crate::driver::setting;

/// A host of rooms on a port of its own; it ends with the test.
pub struct RoomsHost {
    program: Running,
    /// As `127.0.0.1:40123`.
    pub address: String,
    /// Where pages find it.
    pub url: String,
    arguments: Vec<String>,
    _folder: Option<Folder>,
}

impl RoomsHost {
    /// Starts a host that knows no rooms.
    pub fn start() -> Self {
        let folder = Folder::new("rooms");
        let file = folder.0.join("rooms");
        Self::call(["--rooms", &file.to_string_lossy()], Some(folder))
    }

    /// Starts two hosts whose rooms this NATS keeps. Pages find both at the address of one balancer.
    pub fn pair(nats: &Nats) -> [Self; 2] {
        let hosts = [(); 2].map(|()| Self::call(["--nats", &nats.url], None));
        let url = balance(hosts.each_ref().map(|host| host.address.clone()));
        hosts.map(|host| Self { url: url.clone(), ..host })
    }

    fn call([store, place]: [&str; 2], folder: Option<Folder>) -> Self {
        let arguments =
            ["--dir", &setting("RAFT_WORKSHOP_DIST"), store, place].map(str::to_owned).to_vec();
        let (program, address) = serve(&setting("RAFT_WORKSHOP_HOST"), "0", &arguments);
        Self { program, url: format!("http://{address}/"), address, arguments, _folder: folder }
    }

    /// Kills it by SIGKILL, in the middle of whatever it does.
    pub fn die(&mut self) {
        self.program.kill();
    }

    /// Kills it, and starts it again where it was.
    pub fn die_and_return(&mut self) {
        self.die();
        let port = self.address.rsplit(':').next().expect("it has a port");
        (self.program, _) = serve(&setting("RAFT_WORKSHOP_HOST"), port, &self.arguments);
    }
}

/// Hands connections to these addresses in turn, or to the one that still answers. Returns its own URL.
fn balance(mut hosts: [String; 2]) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let url = format!("http://{}/", listener.local_addr().expect("it listens"));
    thread::spawn(move || {
        for page in listener.incoming().flatten() {
            hosts.reverse();
            let Some(host) = hosts.iter().find_map(|host| TcpStream::connect(host).ok()) else {
                return;
            };
            pipe(&page, &host);
            pipe(&host, &page);
        }
    });
    url
}

fn pipe(from: &TcpStream, to: &TcpStream) {
    let [mut from, mut to] = [from, to].map(|it| it.try_clone().expect("it is a socket"));
    thread::spawn(move || {
        // However one end goes, the other one learns of it.
        let _ = to.set_nodelay(true).and_then(|()| io::copy(&mut from, &mut to));
        let _ = to.shutdown(Shutdown::Both);
    });
}
