//! Relays messages between the room host and the WebSocket of one page.
//!
//! We use `tungstenite` directly because axum's wrapper cannot send a message in fragments.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes};
use futures_util::{SinkExt, StreamExt};
use hyper::body::Incoming;
use hyper::header::{HOST, ORIGIN};
use hyper::upgrade::Upgraded;
use hyper::{HeaderMap, Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use room::limits::MAX_MESSAGE_BYTES;
use room::{
    FromHost, HEARTBEAT, HEARTBEAT_INTERVAL_MS, HostError, Outage, PageId, RoomRejection, ToHost,
};
use tokio::io::{self, AsyncWriteExt};
use tokio::sync::mpsc;
use tokio::time::{self, Instant, MissedTickBehavior};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::server::create_response_with_body;
use tokio_tungstenite::tungstenite::protocol::frame::Frame;
use tokio_tungstenite::tungstenite::protocol::frame::coding::{CloseCode, Data, OpCode};
use tokio_tungstenite::tungstenite::protocol::{CloseFrame, Role, WebSocketConfig};
use tokio_tungstenite::tungstenite::{Error, Message};

use super::files::error_response;
use crate::serve::host::HostHandle;

/// How long we wait for a page's first message, in which it asks to create or join a room.
const GREETING_TIMEOUT: Duration = Duration::from_secs(15);

const PING_INTERVAL: Duration = Duration::from_secs(20);

/// We disconnect a page if it sends nothing for this long, not even a pong.
const READ_TIMEOUT: Duration = Duration::from_secs(50);

/// We disconnect a page if a write blocks for this long, which means that the page has stopped
/// reading.
const WRITE_TIMEOUT: Duration = READ_TIMEOUT;

/// How long we keep the socket open so that the page can read our close frame.
const LINGER: Duration = Duration::from_secs(5);

/// The size of the read buffer, and also the maximum size of an outgoing fragment. `tungstenite`
/// copies each frame into a per-connection buffer that never shrinks. If we sent a room snapshot as
/// one frame, that buffer would stay as large as the snapshot until the page disconnected.
const BUFFER_BYTES: usize = 4 << 10;

/// Answers a WebSocket handshake and starts relaying the connection's messages.
pub fn upgrade(mut request: Request<Incoming>, peer: IpAddr, host: &HostHandle) -> Response<Body> {
    let Ok(response) = create_response_with_body(&request, Body::empty) else {
        return error_response(StatusCode::BAD_REQUEST, "Expected a WebSocket handshake.");
    };
    if !is_same_origin(request.headers()) {
        return error_response(StatusCode::FORBIDDEN, "Cross-origin connections are not allowed.");
    }
    let client_ip = client_address(peer, host.is_shared(), request.headers());
    let (upgraded, host) = (hyper::upgrade::on(&mut request), host.clone());
    tokio::spawn(async move {
        let Ok(stream) = upgraded.await else { return };
        let config = WebSocketConfig::default()
            .read_buffer_size(BUFFER_BYTES)
            .write_buffer_size(0)
            .max_message_size(Some(MAX_MESSAGE_BYTES))
            .max_frame_size(Some(MAX_MESSAGE_BYTES));
        let stream = TokioIo::new(stream);
        let socket = WebSocketStream::from_raw_socket(stream, Role::Server, Some(config)).await;
        let (page, outgoing) = host.connect().await;
        Connection { socket, host, page, client_ip }.run(outgoing).await;
    });
    response
}

/// Returns whether the request comes from a web page that this host served. Without this check, any
/// web site could reach a private host through a visitor's browser. Clients other than browsers
/// send no origin and are allowed.
fn is_same_origin(headers: &HeaderMap) -> bool {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    let Some(origin) = text(ORIGIN.as_str()) else { return true };
    let origin = origin.split_once("://").map_or(origin, |(_, host)| host);
    [HOST.as_str(), "x-forwarded-host"].into_iter().filter_map(text).any(|host| host == origin)
}

/// Returns the client's address. `X-Forwarded-For` is trusted only from a proxy on this machine or
/// from a load balancer.
fn client_address(peer: IpAddr, has_load_balancer: bool, headers: &HeaderMap) -> IpAddr {
    let is_trusted = has_load_balancer || peer.is_loopback();
    // Only the last address comes from the proxy, which appends either to the line or another line.
    let line = headers.get_all("x-forwarded-for").iter().next_back().filter(|_| is_trusted);
    let last = line.and_then(|line| line.as_bytes().rsplit(|byte| *byte == b',').next());
    last.and_then(|address| parse_address(str::from_utf8(address).ok()?.trim())).unwrap_or(peer)
}

/// Parses an IP address, which may have a port or square brackets.
fn parse_address(text: &str) -> Option<IpAddr> {
    let with_port = text.parse().ok().map(|address: SocketAddr| address.ip());
    with_port.or_else(|| text.trim_matches(['[', ']']).parse().ok())
}

struct Connection {
    socket: WebSocketStream<TokioIo<Upgraded>>,
    host: HostHandle,
    page: PageId,
    client_ip: IpAddr,
}

impl Connection {
    async fn run(mut self, outgoing: mpsc::Receiver<Arc<str>>) {
        // If a write failed, the socket is unusable and no close reason can be sent.
        let reason = self.relay(outgoing).await.unwrap_or_default();
        self.host.disconnect(self.page).await;
        let _ = time::timeout(LINGER, self.close(reason)).await;
    }

    /// Relays messages until either side ends the connection. Returns the close frame, if any, that
    /// gives the page the reason.
    async fn relay(
        &mut self,
        mut outgoing: mpsc::Receiver<Arc<str>>,
    ) -> anyhow::Result<Option<CloseFrame>> {
        let mut pings = time::interval(PING_INTERVAL);
        let period = Duration::from_millis(HEARTBEAT_INTERVAL_MS);
        let mut heartbeats = time::interval_at(time::Instant::now() + period, period);
        pings.set_missed_tick_behavior(MissedTickBehavior::Delay);
        heartbeats.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut deadline = std::pin::pin!(time::sleep(GREETING_TIMEOUT));
        let mut has_greeted = false;
        loop {
            tokio::select! {
                // Poll the branches from top to bottom, so that we read any pending message before
                // we check the deadline.
                biased;
                _ = heartbeats.tick() => self.send_text(HEARTBEAT).await?,
                _ = pings.tick() => self.send(Message::Ping(Bytes::new())).await?,
                message = self.socket.next() => {
                    let message = match message {
                        Some(Ok(Message::Text(text))) => Some(ToHost::read(&text)),
                        Some(Ok(Message::Binary(_))) => Some(Err(HostError::Unreadable)),
                        Some(Ok(Message::Close(_))) | None => return Ok(None),
                        Some(Ok(_)) => None,
                        Some(Err(error)) => return self.reject(&error).await,
                    };
                    if let Some(message) = message {
                        has_greeted = true;
                        self.host.receive(self.page, self.client_ip, message).await;
                    }
                    if has_greeted {
                        deadline.as_mut().reset(Instant::now() + READ_TIMEOUT);
                    }
                }
                () = &mut deadline => return Ok(Some(close_frame(CloseCode::Policy, "idle timeout"))),
                text = outgoing.recv() => match text {
                    Some(text) => self.send_text(&text).await?,
                    None => return Ok(self.host.outage().map(outage_frame)),
                },
            }
        }
    }

    /// Reports a message that the WebSocket layer could not read.
    async fn reject(&mut self, error: &Error) -> anyhow::Result<Option<CloseFrame>> {
        let (reply, frame) = match error {
            Error::Capacity(_) => (
                HostError::Rejected(RoomRejection::TooLong),
                close_frame(CloseCode::Size, "message too long"),
            ),
            Error::Utf8(_) => {
                (HostError::Unreadable, close_frame(CloseCode::Invalid, "invalid UTF-8"))
            }
            _ => return Ok(None),
        };
        self.send_text(&serde_json::to_string(&FromHost::Error(reply))?).await?;
        Ok(Some(frame))
    }

    /// Sends one text message in fragments of at most [`BUFFER_BYTES`].
    async fn send_text(&mut self, mut text: &str) -> anyhow::Result<()> {
        let mut kind = Data::Text;
        while !text.is_empty() {
            let (fragment, rest) = text.split_at(text.floor_char_boundary(BUFFER_BYTES));
            let frame = Frame::message(fragment.to_owned(), OpCode::Data(kind), rest.is_empty());
            self.send(Message::Frame(frame)).await?;
            (text, kind) = (rest, Data::Continue);
        }
        Ok(())
    }

    async fn send(&mut self, message: Message) -> anyhow::Result<()> {
        Ok(time::timeout(WRITE_TIMEOUT, self.socket.send(message)).await??)
    }

    /// Sends the close frame, then discards input until the page closes its side. Closing a socket
    /// that has unread input resets the connection, and the page might then never receive the close
    /// reason.
    async fn close(mut self, reason: Option<CloseFrame>) -> io::Result<()> {
        // `close` fails if the page sent its close frame first. In that case, `flush` sends our
        // reply to that frame.
        let _ = self.socket.close(reason).await;
        let _ = self.socket.flush().await;
        let stream = self.socket.get_mut();
        stream.shutdown().await?;
        io::copy(stream, &mut io::sink()).await.map(drop)
    }
}

fn close_frame(code: CloseCode, reason: &'static str) -> CloseFrame {
    CloseFrame { code, reason: reason.into() }
}

fn outage_frame(outage: Outage) -> CloseFrame {
    let reason = match outage {
        Outage::StorageFull => "the room store is full",
        _ => "the room store is unavailable",
    };
    close_frame(outage.close_code().into(), reason)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(all: &[(&'static str, &'static str)]) -> HeaderMap {
        all.iter()
            .filter_map(|(name, value)| Some((name.parse().ok()?, value.parse().ok()?)))
            .collect()
    }

    #[test]
    fn only_same_origin_pages_may_connect() {
        let is_allowed =
            |host, origin| is_same_origin(&headers(&[("host", host), ("origin", origin)]));
        assert!(is_allowed("raft.example.org", "https://raft.example.org"));
        assert!(is_allowed("127.0.0.1:8080", "http://127.0.0.1:8080"));
        for other in ["https://example.com", "null", "http://127.0.0.1:8081", ""] {
            assert!(!is_allowed("127.0.0.1:8080", other), "{other}");
        }
        // Trunk, for example, rewrites the Host header.
        let proxied =
            [("host", "127.0.0.1"), ("x-forwarded-host", "a:1"), ("origin", "http://a:1")];
        assert!(is_same_origin(&headers(&proxied)));
    }

    #[test]
    fn forwarded_addresses_are_trusted_only_from_a_proxy() {
        let local = IpAddr::from([127, 0, 0, 1]);
        let other = IpAddr::from([192, 0, 2, 9]);
        let forwarded = headers(&[("x-forwarded-for", "10.0.0.1, 192.0.2.7")]);
        assert_eq!(client_address(local, false, &forwarded), IpAddr::from([192, 0, 2, 7]));
        assert_eq!(client_address(other, false, &forwarded), other);
        assert_eq!(client_address(other, true, &forwarded), IpAddr::from([192, 0, 2, 7]));
        assert_eq!(client_address(local, false, &headers(&[])), local);
    }

    #[test]
    fn the_last_forwarded_address_counts_in_any_notation() {
        for (line, client) in [
            ("192.0.2.7", "192.0.2.7"),
            ("192.0.2.1, 192.0.2.7:4711", "192.0.2.7"),
            ("2001:db8::7", "2001:db8::7"),
            ("[2001:db8::7]", "2001:db8::7"),
            ("[2001:db8::7]:4711", "2001:db8::7"),
            ("unknown", "127.0.0.1"),
        ] {
            let lines = headers(&[("x-forwarded-for", "192.0.2.2"), ("x-forwarded-for", line)]);
            assert_eq!(client_address([127, 0, 0, 1].into(), false, &lines).to_string(), client);
        }
    }
}
