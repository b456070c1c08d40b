//! Reserves a port for a server that cannot pick a free one itself, or that restarts on it.

use std::net::{Ipv4Addr, SocketAddr};

use socket2::{Domain, Socket, Type};

/// A port that the OS assigns to no other test, in any process, until this value is dropped.
pub struct Port {
    pub number: u16,
    /// A socket that is bound but not listening. A server can still bind the port by its number if
    /// it sets `SO_REUSEADDR`, as servers do.
    _reservation: Socket,
}

impl Port {
    pub fn reserve() -> Self {
        let socket =
            Socket::new(Domain::IPV4, Type::STREAM, None).expect("a socket can be created");
        socket.set_reuse_address(true).expect("SO_REUSEADDR is supported");
        socket.bind(&SocketAddr::from((Ipv4Addr::UNSPECIFIED, 0)).into()).expect("a port is free");
        let address = socket.local_addr().ok().and_then(|address| address.as_socket());
        Self { number: address.expect("the socket is bound").port(), _reservation: socket }
    }

    /// Returns the loopback address with this port, such as `127.0.0.1:40123`.
    pub fn address(&self) -> String {
        format!("127.0.0.1:{}", self.number)
    }
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::collections::BTreeSet;
    use std::net::{TcpListener, TcpStream};

    use super::*;

    #[test]
    fn a_port_stays_reserved_while_its_server_is_down() -> std::io::Result<()> {
        let ports: Vec<Port> = (0..200).map(|_| Port::reserve()).collect();
        let numbers: BTreeSet<u16> = ports.iter().map(|port| port.number).collect();
        assert_eq!(numbers.len(), ports.len());
        for port in &ports {
            drop(TcpListener::bind(port.address())?);
            TcpStream::connect(port.address()).expect_err("the server is down");
        }
        for _ in 0..2_000 {
            assert!(!numbers.contains(&Port::reserve().number));
            assert!(!numbers.contains(&TcpListener::bind("127.0.0.1:0")?.local_addr()?.port()));
        }
        Ok(())
    }
}
