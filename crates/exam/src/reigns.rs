//! The history that leads up to a question: the leaders of each term and their entries.

use std::str::FromStr;

use raft::{Index, MAX_SERVERS, ServerId, ServerSet};

/// A term from its election on: a leader writes entries, and some of its log gets to others.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reign {
    /// The leader of the term.
    pub leader: ServerId,
    /// How many entries clients ask it for.
    pub entries: usize,
    /// The other servers that get its log, each with the index up to which it does.
    pub reached: Vec<(ServerId, Index)>,
}

/// Reigns, one after the other; the first one is term 1.
///
/// As text `S1+2 *:2 | S3+1 S2:3`: S1 leads, writes two entries and gets both to everybody; then S3
/// leads, writes one, and S2 gets it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Reigns(pub Vec<Reign>);

/// The text tells no reigns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NoReigns;

impl FromStr for Reigns {
    type Err = NoReigns;

    fn from_str(text: &str) -> Result<Self, NoReigns> {
        text.split('|').map(reign).collect::<Option<_>>().map(Self).ok_or(NoReigns)
    }
}

fn reign(text: &str) -> Option<Reign> {
    let mut words = text.split_whitespace();
    let (leader, entries) = words.next()?.split_once('+')?;
    let leader = server(leader)?;
    let mut reached = Vec::new();
    for word in words {
        let (follower, index) = word.split_once(':')?;
        let followers = match follower {
            "*" => ServerSet::first(MAX_SERVERS).without(leader),
            _ => ServerSet::default().with(server(follower)?),
        };
        let index = index.parse().ok()?;
        reached.extend(followers.iter().map(|follower| (follower, index)));
    }
    Some(Reign { leader, entries: entries.parse().ok()?, reached })
}

fn server(word: &str) -> Option<ServerId> {
    ServerId::new(word.strip_prefix('S')?.parse().ok()?)
}
