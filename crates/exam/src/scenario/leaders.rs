//! The history that leads up to a question: who the leader was in each term, and which entries it
//! appended and replicated.

use std::str::FromStr;

use raft::{Index, MAX_SERVERS, ServerId, ServerSet};

/// One leader's term: the server is elected, appends entries and replicates part of its log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaderTerm {
    /// The leader of the term.
    pub leader: ServerId,
    /// The number of client requests that the leader appends.
    pub entries: usize,
    /// The followers that the leader replicates to. Each is paired with the index of the last entry
    /// that it receives.
    pub reached: Vec<(ServerId, Index)>,
}

/// A sequence of consecutive terms, starting with term 1.
///
/// The text form looks like `S1+2 *:2 | S3+1 S2:3`. Here S1 becomes leader, appends two entries and
/// replicates its log up to index 2 to all servers. Then S3 becomes leader, appends one entry and
/// replicates its log up to index 3 to S2.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LeaderTerms(pub Vec<LeaderTerm>);

/// The error for text that is not a valid [`LeaderTerms`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InvalidLeaderTerms;

impl FromStr for LeaderTerms {
    type Err = InvalidLeaderTerms;

    fn from_str(text: &str) -> Result<Self, InvalidLeaderTerms> {
        text.split('|')
            .map(parse_leader_term)
            .collect::<Option<_>>()
            .map(Self)
            .ok_or(InvalidLeaderTerms)
    }
}

fn parse_leader_term(text: &str) -> Option<LeaderTerm> {
    let mut words = text.split_whitespace();
    let (leader, entries) = words.next()?.split_once('+')?;
    let leader = parse_server(leader)?;
    let mut reached = Vec::new();
    for word in words {
        let (follower, index) = word.split_once(':')?;
        let followers = match follower {
            "*" => ServerSet::first(MAX_SERVERS).without(leader),
            _ => ServerSet::default().with(parse_server(follower)?),
        };
        let index = index.parse().ok()?;
        reached.extend(followers.iter().map(|follower| (follower, index)));
    }
    Some(LeaderTerm { leader, entries: entries.parse().ok()?, reached })
}

fn parse_server(word: &str) -> Option<ServerId> {
    ServerId::new(word.strip_prefix('S')?.parse().ok()?)
}
