//! Rings around the servers that form a configuration (§6).
//!
//! During joint consensus there is one ring for the old members and one for the new. Otherwise the
//! members get a ring only if some server on the stage is not a member. If the membership was
//! changed in a single step and two servers campaign under different configurations, each
//! configuration gets a ring (Figure 10).

use cluster::{Cluster, Node};
use raft::{Index, Role, Server, ServerId, ServerSet};

use super::layout::Layout;
use crate::geometry::{Point, Rect};

/// The group of servers that a ring encloses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RingKind {
    /// The members, outside of a change.
    Members,
    /// C-old.
    Old,
    /// C-new.
    New,
}

impl RingKind {
    /// The name that the page's hook and the stylesheet know.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Old => "old",
            Self::New => "new",
        }
    }
}

/// A ring round servers of whom a majority decides.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ring {
    /// The group that it encloses.
    pub kind: RingKind,
    /// The servers in that group.
    pub members: ServerSet,
    /// How many of them have agreed: voted, or taken the latest entry with members.
    pub have: usize,
    /// How many must.
    pub needed: usize,
}

/// How far a ring lies round the sheets, in multiples of the font size: the new one farther out,
/// so that both are seen.
const PAD_REM: f64 = 0.25;
const PAD_NEW_REM: f64 = 0.55;

/// The rings on the table; mostly none.
#[must_use]
pub fn rings(cluster: &Cluster) -> Vec<Ring> {
    if let Some([old, new]) = leaders_by_two_lists(cluster) {
        return vec![ring_of(cluster, old, RingKind::Old), ring_of(cluster, new, RingKind::New)];
    }
    let configuration = cluster.configuration();
    let all_vote = cluster.servers() == configuration.old();
    if configuration.voters().is_empty() || (all_vote && !configuration.is_joint()) {
        return Vec::new();
    }
    let tallies = configuration.tallies(agreed(cluster), cluster.settings().raft.broken);
    let kinds: &[RingKind] = if configuration.is_joint() {
        &[RingKind::Old, RingKind::New]
    } else {
        &[RingKind::Members]
    };
    let parts = configuration.parts().zip(tallies).zip(kinds);
    parts
        .map(|((members, tally), &kind)| Ring {
            kind,
            members,
            have: tally.have,
            needed: tally.needed,
        })
        .collect()
}

/// The running servers that are leaders or are campaigning.
fn leading(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    let servers = cluster.nodes().iter().filter_map(|node| node.up());
    servers.filter(|server| !matches!(server.role(), Role::Follower { .. }))
}

/// Two servers that lead, or want to, in the newest term, each by a simple list of its own; the one with the
/// older list first.
fn leaders_by_two_lists(cluster: &Cluster) -> Option<[&Server; 2]> {
    let term = leading(cluster).map(Server::current_term).max()?;
    let mut newest = leading(cluster)
        .filter(|server| server.current_term() == term && !server.configuration().is_joint());
    let first = newest.next()?;
    let second =
        newest.find(|server| server.configuration().old() != first.configuration().old())?;
    let mut both = [first, second];
    both.sort_by_key(|server| latest_with_members(server));
    Some(both)
}

/// The ring round those whom a server takes for the members, with the votes that it has got.
fn ring_of(cluster: &Cluster, server: &Server, kind: RingKind) -> Ring {
    let configuration = server.configuration();
    let term = server.current_term();
    let voters = cluster.nodes().iter().filter(|node| {
        let sheet = node.persistent();
        (sheet.current_term, sheet.voted_for) == (term, Some(server.id()))
    });
    let agreed: ServerSet = voters.map(Node::id).collect();
    let tally = configuration.tallies(agreed, cluster.settings().raft.broken).into_iter().next();
    let (have, needed) = tally.map_or((0, 0), |tally| (tally.have, tally.needed));
    Ring { kind, members: configuration.voters(), have, needed }
}

/// The servers that have agreed to the pending decision: an election, or else the latest
/// configuration entry.
fn agreed(cluster: &Cluster) -> ServerSet {
    let newest = leading(cluster).max_by_key(|server| server.current_term());
    newest.map_or_else(ServerSet::default, |server| agreed_with(cluster, server))
}

fn agreed_with(cluster: &Cluster, server: &Server) -> ServerSet {
    match server.role() {
        Role::Leader(leader) => {
            let names = latest_with_members(server);
            let holds = |id: ServerId| leader.progress[id.slot()].match_index >= names;
            let servers = cluster.servers().iter();
            servers.filter(|&id| id == server.id() || holds(id)).collect()
        }
        role => role.as_campaigning().map_or_else(ServerSet::default, |it| it.votes),
    }
}

fn latest_with_members(server: &Server) -> Index {
    let (_, index) = server.persistent().configuration_at(server.first_members(), Index::MAX);
    index
}

impl Ring {
    /// How many there are.
    #[must_use]
    pub fn all(&self) -> usize {
        self.members.len()
    }

    /// The corners of the ring on the table.
    #[must_use]
    pub fn outline(&self, layout: &Layout) -> Vec<Point> {
        let pad = if self.kind == RingKind::New { PAD_NEW_REM } else { PAD_REM };
        let pad = pad * layout.space.rem;
        let sheets = self.members.iter().filter_map(|id| layout.places.get(id.slot()));
        hull(sheets.flat_map(|sheet| corners(&sheet.grown(pad * 2.0, pad * 2.0))).collect())
    }
}

fn corners(rect: &Rect) -> [Point; 4] {
    let Rect { center: Point { x, y }, width, height } = *rect;
    let (w, h) = (width / 2.0, height / 2.0);
    [(x - w, y - h), (x + w, y - h), (x + w, y + h), (x - w, y + h)].map(|(x, y)| Point { x, y })
}

/// The smallest ring round points that has no dents.
fn hull(mut points: Vec<Point>) -> Vec<Point> {
    points.sort_unstable_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    let turns =
        |a: Point, b: Point, c: Point| (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
    let half = |points: &mut dyn Iterator<Item = Point>| {
        let mut side: Vec<Point> = Vec::new();
        for point in points {
            while let [.., a, b] = side[..]
                && turns(a, b, point) <= 0.0
            {
                side.pop();
            }
            side.push(point);
        }
        // Its last point begins the other half.
        side.pop();
        side
    };
    let mut ring = half(&mut points.iter().copied());
    ring.extend(half(&mut points.iter().rev().copied()));
    ring
}
