//! One page that is connected to the host.

use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use axum::body::{Body, Bytes};
use axum::extract::ws::{Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use axum::extract::{ConnectInfo, State};
use axum::http::header::{HOST, ORIGIN};
use axum::http::{HeaderMap, Response, StatusCode};
use axum::response::IntoResponse;
use room::limits::MAX_MESSAGE_BYTES;
use room::{HostTrouble, PageId, ToHost};
use tokio::time;

use super::door::Peer;
use super::rooms::Rooms;

/// How often a page is asked whether it is still there.
const PING: Duration = Duration::from_secs(20);

/// A page that has said nothing for so long, not even to that, is gone.
const SILENCE: Duration = Duration::from_secs(50);

/// A page that takes nothing for so long is gone.
const STUCK: Duration = Duration::from_secs(20);

/// Oversized messages are read up to this size, so that their sender can be told of the error.
const MAX_READ_BYTES: usize = 4 * MAX_MESSAGE_BYTES;

/// The buffers of a connection: there are thousands, and most messages are short.
const BUFFER_BYTES: usize = 4 << 10;

/// Connects a page that asks for it.
pub async fn accept(
    State(rooms): State<Rooms>,
    ConnectInfo(Peer(peer)): ConnectInfo<Peer>,
    headers: HeaderMap,
    upgrade: WebSocketUpgrade,
) -> Response<Body> {
    if !is_own_page(&headers) {
        return (StatusCode::FORBIDDEN, "Only pages of this host can come in.").into_response();
    }
    let from = address_of(peer, rooms.are_shared, &headers);
    upgrade
        .read_buffer_size(BUFFER_BYTES)
        .write_buffer_size(0)
        .max_message_size(MAX_READ_BYTES)
        .max_frame_size(MAX_READ_BYTES)
        .on_upgrade(move |socket| talk(socket, from, rooms))
}

/// Whether the page that asks comes from here: another one could use the browser of somebody who may
/// reach this host. What is no browser says nothing of its origin.
fn is_own_page(headers: &HeaderMap) -> bool {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    let Some(origin) = text(ORIGIN.as_str()) else { return true };
    let origin = origin.split_once("://").map_or(origin, |(_, host)| host);
    [HOST.as_str(), "x-forwarded-host"].into_iter().filter_map(text).any(|host| host == origin)
}

/// Where a page is. A server on this machine that hands it on says so, and so does a balancer.
fn address_of(peer: IpAddr, is_balanced: bool, headers: &HeaderMap) -> IpAddr {
    let is_believed = is_balanced || peer.is_loopback();
    let forwarded = headers.get("x-forwarded-for").filter(|_| is_believed);
    let last = forwarded.and_then(|value| value.to_str().ok()?.rsplit(',').next());
    last.and_then(|address| address.trim().parse().ok()).unwrap_or(peer)
}

static PAGES: AtomicU64 = AtomicU64::new(0);

/// Carries messages both ways until one side has enough.
async fn talk(mut socket: WebSocket, from: IpAddr, rooms: Rooms) {
    let page = PageId(PAGES.fetch_add(1, Ordering::Relaxed));
    let mut outgoing = rooms.come(page).await;
    let mut pings = time::interval(PING);
    let mut last_received_at = Instant::now();
    loop {
        let sent = tokio::select! {
            text = outgoing.recv() => match text {
                Some(text) => send(&mut socket, Message::Text(shared(text))).await,
                None => break,
            },
            message = socket.recv() => {
                last_received_at = Instant::now();
                match message {
                    Some(Ok(Message::Text(text))) => {
                        rooms.hear(page, from, ToHost::read(&text)).await;
                    }
                    Some(Ok(Message::Binary(_))) => {
                        rooms.hear(page, from, Err(HostTrouble::Unreadable)).await;
                    }
                    Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                    Some(Ok(Message::Close(_)) | Err(_)) | None => break,
                }
                true
            }
            _ = pings.tick() => {
                last_received_at.elapsed() < SILENCE && send(&mut socket, Message::Ping(Bytes::new())).await
            }
        };
        if !sent {
            break;
        }
    }
    rooms.leave(page).await;
    let _ = send(&mut socket, Message::Close(None)).await;
}

/// Whether the page has taken it.
async fn send(socket: &mut WebSocket, message: Message) -> bool {
    matches!(time::timeout(STUCK, socket.send(message)).await, Ok(Ok(())))
}

/// The text without a copy for each page.
fn shared(text: Arc<str>) -> Utf8Bytes {
    Utf8Bytes::try_from(Bytes::from_owner(SharedText(text))).unwrap_or_default()
}

struct SharedText(Arc<str>);

impl AsRef<[u8]> for SharedText {
    fn as_ref(&self) -> &[u8] {
        self.0.as_bytes()
    }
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
    fn only_pages_of_this_host_come_in() {
        let is_own = |host, origin| is_own_page(&headers(&[("host", host), ("origin", origin)]));
        assert!(is_own("raft.example.org", "https://raft.example.org"));
        assert!(is_own("127.0.0.1:8080", "http://127.0.0.1:8080"));
        for stranger in ["https://example.com", "null", "http://127.0.0.1:8081", ""] {
            assert!(!is_own("127.0.0.1:8080", stranger), "{stranger}");
        }
        // Through Trunk, say.
        let handed_on =
            [("host", "127.0.0.1"), ("x-forwarded-host", "a:1"), ("origin", "http://a:1")];
        assert!(is_own_page(&headers(&handed_on)));
    }

    #[test]
    fn who_hands_a_page_on_says_where_it_is() {
        let local = IpAddr::from([127, 0, 0, 1]);
        let stranger = IpAddr::from([192, 0, 2, 9]);
        let through = headers(&[("x-forwarded-for", "10.0.0.1, 192.0.2.7")]);
        assert_eq!(address_of(local, false, &through), IpAddr::from([192, 0, 2, 7]));
        assert_eq!(address_of(stranger, false, &through), stranger);
        assert_eq!(address_of(stranger, true, &through), IpAddr::from([192, 0, 2, 7]));
        assert_eq!(address_of(local, false, &headers(&[])), local);
    }
}
