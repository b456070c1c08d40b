//! The clients at the edge of the stage: their positions and their recent requests and replies
//! (§8).

use cluster::{ClientEvent, Event, EventKind, ReadNews};
use raft::{ClientSession, Micros, ServerId};

use super::layout::Layout;
use super::spot::Edge;
use crate::geometry::{Point, Rect};

/// For how long what was said is news, in virtual time.
pub const CLIENT_US: Micros = 60_000;

/// The size of what the rings' counts take, in multiples of the font size.
const LEGEND_REM: (f64, f64) = (11.9, 2.9);

/// The size of the sign of a clock that stands, in multiples of the font size.
const STILL_REM: (f64, f64) = (1.1, 1.3);

/// A client's request, or the reply to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientSpeech {
    /// It asks for a value.
    Asks(String),
    /// It got no answer in time and asks for the same again.
    AsksAgain(ClientSession, String),
    /// It asks what the state machine holds.
    Reads,
    /// It is sent on to this leader.
    SentOn(ServerId),
    /// The server knows no leader.
    NoLeader,
    /// The request has been carried out.
    Answered(String),
    /// The result of a read: the state machine's contents.
    ReadAnswered(String),
    /// The result of a stale read: a client had been told of a newer state before this read began.
    ReadStale(String),
    /// There will be no answer.
    Unanswered,
}

/// Something that went between a client and a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientNews {
    /// The step in which it did, and its place in it.
    pub key: (u64, usize),
    /// The server.
    pub server: ServerId,
    /// The request or reply.
    pub said: ClientSpeech,
    /// Whether it is news.
    pub is_new: bool,
}

impl ClientSpeech {
    /// Whether it goes to the client.
    #[must_use]
    pub fn is_answer(&self) -> bool {
        !matches!(self, Self::Asks(_) | Self::AsksAgain(..) | Self::Reads)
    }

    /// The name that the page's hook knows.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Asks(_) => "asks",
            Self::AsksAgain(..) => "asks-again",
            Self::Reads => "reads",
            Self::SentOn(_) => "sent-on",
            Self::NoLeader => "no-leader",
            Self::Answered(_) => "answered",
            Self::ReadAnswered(_) => "read-answered",
            Self::ReadStale(_) => "read-stale",
            Self::Unanswered => "unanswered",
        }
    }
}

/// The requests and replies between clients and servers, the latest first, at most `most`.
#[must_use]
pub fn client_news<'a>(
    events: impl Iterator<Item = &'a Event>,
    now: Micros,
    most: usize,
) -> Vec<ClientNews> {
    let mut news: Vec<ClientNews> = Vec::new();
    for event in events {
        let Some((server, said)) = said(&event.kind) else { continue };
        let before = news.iter().filter(|other| other.key.0 == event.step).count();
        let is_new = now.saturating_sub(event.at) < CLIENT_US;
        news.push(ClientNews { key: (event.step, before), server, said, is_new });
    }
    news.reverse();
    news.truncate(most);
    news
}

/// The client request or reply in an event, if any, with the server involved.
pub(crate) fn said(kind: &EventKind) -> Option<(ServerId, ClientSpeech)> {
    Some(match kind {
        EventKind::Client(ClientEvent::Asked(server, value)) => {
            (*server, ClientSpeech::Asks(value.to_string()))
        }
        EventKind::Client(ClientEvent::AskedAgain(server, session, value)) => {
            (*server, ClientSpeech::AsksAgain(*session, value.to_string()))
        }
        EventKind::Client(ClientEvent::SentOn(server, leader, _)) => {
            (*server, ClientSpeech::SentOn(*leader))
        }
        EventKind::Client(ClientEvent::NoLeaderKnown(server, _)) => {
            (*server, ClientSpeech::NoLeader)
        }
        EventKind::Client(ClientEvent::Answered(server, value)) => {
            (*server, ClientSpeech::Answered(value.to_string()))
        }
        EventKind::Client(ClientEvent::Unanswered(server, _)) => {
            (*server, ClientSpeech::Unanswered)
        }
        EventKind::Client(ClientEvent::Read(_, server, news)) => (*server, read(news)),
        _ => return None,
    })
}

fn read(news: &ReadNews) -> ClientSpeech {
    match news {
        ReadNews::Asked => ClientSpeech::Reads,
        ReadNews::SentOn(leader) => ClientSpeech::SentOn(*leader),
        ReadNews::NoLeaderKnown => ClientSpeech::NoLeader,
        ReadNews::Answered(text) => ClientSpeech::ReadAnswered(text.clone()),
        ReadNews::Stale(text) => ClientSpeech::ReadStale(text.clone()),
        ReadNews::Unanswered => ClientSpeech::Unanswered,
    }
}

/// Where the counts of the rings stand: in a corner that nobody has taken.
#[must_use]
pub fn legend_spot(layout: &Layout) -> Rect {
    let edges = [Edge::TopLeft, Edge::TopRight, Edge::BottomRight, Edge::BottomLeft, Edge::Bottom];
    let below = Point { y: layout.center.y + layout.space.rem * 4.0, ..layout.center };
    let spot = free_spot(layout, LEGEND_REM, &edges);
    spot.unwrap_or_else(|| layout.stage().spot_round(LEGEND_REM, below))
}

/// Where the sign stands that the clock does not go: in a corner that nobody has taken, if there is one.
#[must_use]
pub fn still_spot(layout: &Layout) -> Option<Rect> {
    free_spot(layout, STILL_REM, &[Edge::TopRight, Edge::BottomLeft, Edge::BottomRight])
}

fn free_spot(layout: &Layout, size: (f64, f64), edges: &[Edge]) -> Option<Rect> {
    let taken = || layout.sheets.iter().chain([&layout.client]);
    let free = |spot: &Rect| !taken().any(|other| other.overlaps(spot));
    layout.stage().free_spot(size, edges, free)
}
