//! Lays out the state diagram of server roles (Figure 4 of the paper), and finds a server's most
//! recent role change so that its arrow can be highlighted.

use cluster::{Cluster, Event, EventKind, Node, OperatorEvent, ServerEvent};
use raft::{Effect, Micros, RoleKind, Rule, ServerId, ServerSet};
use text::{Texts, key};

use super::geometry::{Point, Rect};

/// The width of the diagram. All lengths in the diagram are percentages of this width.
pub const ROLES_WIDTH: f64 = 100.0;

const NODE_SIZE: (f64, f64) = (42.0, 11.0);
/// The vertical gap between two roles.
const GAP: f64 = 25.0;
/// The space above the first role, for the startup arrow.
const TOP: f64 = 11.0;
const MIDDLE: f64 = 51.0;
/// The part of the gap between two roles that is reserved for the label of a self-loop.
const LOOP_LABEL_SPACE: f64 = 5.0;
/// The distance of the downward and upward arrows from the center line.
const ARROW_OFFSET: f64 = 4.0;
/// The x coordinates of the arrows that bypass other roles.
const BYPASS_X: [f64; 2] = [1.5, 4.5];

/// The layout of the role diagram.
#[derive(Clone, PartialEq, Debug)]
pub struct Roles {
    /// The height of the diagram.
    pub height: f64,
    /// The roles, from follower to leader.
    pub nodes: Vec<(RoleKind, Rect)>,
    /// The transitions between the roles.
    pub arrows: Vec<RoleArrow>,
}

/// The arrow for a role transition.
#[derive(Clone, PartialEq, Debug)]
pub struct RoleArrow {
    /// The old role, or `None` at startup.
    pub from: Option<RoleKind>,
    /// The new role.
    pub to: RoleKind,
    /// The points that the arrow passes through. The arrowhead is at the last one.
    pub line: Vec<Point>,
    /// The area for the transition's label.
    pub label: Rect,
    /// Whether the label is to the left of the line.
    pub is_left: bool,
}

/// A change of role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Transition {
    /// The virtual time of the change.
    pub at: Micros,
    /// The old role, or `None` at startup.
    pub from: Option<RoleKind>,
    /// The new role.
    pub to: RoleKind,
    /// The rule that caused the change.
    pub rule: Rule,
}

impl Transition {
    /// Returns whether this transition follows the given arrow.
    #[must_use]
    pub fn takes(&self, arrow: &RoleArrow) -> bool {
        (self.from, self.to) == (arrow.from, arrow.to)
    }
}

/// Returns the names of the servers in a role. Several leaders are named with their terms, or they
/// would look like a violation of Election Safety.
#[must_use]
pub fn role_members(texts: &Texts, cluster: &Cluster, role: RoleKind) -> Vec<String> {
    let servers = servers_in_role(cluster, role);
    let name = |node: &Node| {
        if role != RoleKind::Leader || servers.len() == 1 {
            return node.id().to_string();
        }
        let args = [("server", node.id().into()), ("term", node.persistent().current_term.into())];
        texts.with(key!("roles-leader-of-term"), &args)
    };
    cluster.nodes().iter().filter(|node| servers.contains(node.id())).map(name).collect()
}

/// Returns the servers that are in a role. A crashed server has none.
fn servers_in_role(cluster: &Cluster, role: RoleKind) -> ServerSet {
    let servers = cluster.nodes().iter().filter_map(Node::server);
    servers.filter(|server| server.role().kind() == role).map(raft::Server::id).collect()
}

impl Roles {
    /// Lays out the roles that this cluster's servers have or can take.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Self {
        let has_pre_candidate = !servers_in_role(cluster, RoleKind::PreCandidate).is_empty();
        Self::new(cluster.settings().raft.pre_vote || has_pre_candidate)
    }

    /// Lays out the paper's three roles, plus the pre-candidate if pre-vote is enabled
    /// (dissertation §9.6).
    #[must_use]
    pub fn new(pre_vote: bool) -> Self {
        let is_shown = |role: &RoleKind| pre_vote || *role != RoleKind::PreCandidate;
        let roles = RoleKind::ALL.into_iter().filter(is_shown);
        let node = |nth: usize| {
            let y = TOP + NODE_SIZE.1 / 2.0 + nth as f64 * (NODE_SIZE.1 + GAP);
            Rect { center: Point { x: MIDDLE, y }, width: NODE_SIZE.0, height: NODE_SIZE.1 }
        };
        let nodes: Vec<_> = roles.enumerate().map(|(nth, role)| (role, node(nth))).collect();
        let mut arrows = vec![start(&nodes[0])];
        for pair in nodes.windows(2) {
            arrows.push(down(&pair[0], &pair[1]));
            match pair[1].0 {
                RoleKind::Leader => arrows.push(bypass(&pair[1], &nodes[0], BYPASS_X[0])),
                RoleKind::Candidate if pre_vote => {
                    arrows.push(bypass(&pair[1], &nodes[0], BYPASS_X[1]))
                }
                _ => arrows.push(up(&pair[1], &pair[0])),
            }
            if pair[1].0 != RoleKind::Leader {
                arrows.push(self_loop(&pair[1]));
            }
        }
        let height = TOP + nodes.len() as f64 * (NODE_SIZE.1 + GAP) - GAP + 1.0;
        Self { height, nodes, arrows }
    }
}

type RoleBox = (RoleKind, Rect);

fn top(node: &RoleBox) -> f64 {
    node.1.center.y - node.1.height / 2.0
}

fn bottom(node: &RoleBox) -> f64 {
    node.1.center.y + node.1.height / 2.0
}

fn label(left: f64, right: f64, y: f64, height: f64) -> Rect {
    Rect { center: Point { x: f64::midpoint(left, right), y }, width: right - left, height }
}

fn start(first: &RoleBox) -> RoleArrow {
    let x = MIDDLE + ARROW_OFFSET;
    RoleArrow {
        from: None,
        to: first.0,
        line: vec![Point { x, y: 0.5 }, Point { x, y: top(first) }],
        label: label(x + 2.0, ROLES_WIDTH, TOP / 2.0, TOP),
        is_left: false,
    }
}

fn down(above: &RoleBox, below: &RoleBox) -> RoleArrow {
    let x = MIDDLE + ARROW_OFFSET;
    let y = f64::midpoint(bottom(above), top(below));
    RoleArrow {
        from: Some(above.0),
        to: below.0,
        line: vec![Point { x, y: bottom(above) }, Point { x, y: top(below) }],
        label: label(x + 2.0, ROLES_WIDTH, y, GAP - LOOP_LABEL_SPACE),
        is_left: false,
    }
}

fn up(below: &RoleBox, above: &RoleBox) -> RoleArrow {
    let x = MIDDLE - ARROW_OFFSET;
    let y = f64::midpoint(bottom(above), top(below));
    RoleArrow {
        from: Some(below.0),
        to: above.0,
        line: vec![Point { x, y: top(below) }, Point { x, y: bottom(above) }],
        label: label(BYPASS_X[1] + 2.0, x - 2.0, y, GAP - LOOP_LABEL_SPACE),
        is_left: true,
    }
}

/// Returns an arrow that leads back to the first role, going around the roles in between.
fn bypass(below: &RoleBox, first: &RoleBox, bypass_x: f64) -> RoleArrow {
    let side = MIDDLE - NODE_SIZE.0 / 2.0;
    // Each bypass arrow enters the box at a different height, so that they do not overlap.
    let entry_y = first.1.center.y + bypass_x - f64::midpoint(BYPASS_X[0], BYPASS_X[1]);
    let y = below.1.center.y;
    let corners = [(side, y), (bypass_x, y), (bypass_x, entry_y), (side, entry_y)];
    RoleArrow {
        from: Some(below.0),
        to: first.0,
        line: corners.map(|(x, y)| Point { x, y }).to_vec(),
        label: label(BYPASS_X[1] + 2.0, MIDDLE, top(below) - GAP / 2.0, GAP - LOOP_LABEL_SPACE),
        is_left: false,
    }
}

/// Returns the arrow from a role back to itself.
fn self_loop(node: &RoleBox) -> RoleArrow {
    let side = MIDDLE + NODE_SIZE.0 / 2.0;
    let (y, out) = (node.1.center.y, side + 4.0);
    let corners = [(side, y + 3.0), (out, y + 3.0), (out, y - 3.0), (side, y - 3.0)];
    RoleArrow {
        from: Some(node.0),
        to: node.0,
        line: corners.map(|(x, y)| Point { x, y }).to_vec(),
        label: label(out + 1.5, ROLES_WIDTH, y, NODE_SIZE.1 + LOOP_LABEL_SPACE),
        is_left: false,
    }
}

/// Returns a server's most recent role change. `steps` must yield simulation steps from newest to
/// oldest. Each item holds the cluster as it was before the step, and the events of that step.
pub fn last_transition<'a>(
    steps: impl IntoIterator<Item = (&'a Cluster, &'a [Event])>,
    server: ServerId,
) -> Option<Transition> {
    steps.into_iter().find_map(|(before, events)| last_transition_in_step(before, events, server))
}

fn last_transition_in_step(
    before: &Cluster,
    events: &[Event],
    server: ServerId,
) -> Option<Transition> {
    let node = before.node(server).and_then(Node::server);
    let mut role = node.map(|server| server.role().kind());
    let mut last = None;
    for event in events {
        let changed = match &event.kind {
            EventKind::Server(ServerEvent::Effect(id, effect)) if *id == server => {
                role_after(&effect.effect).map(|role| (role, effect.rule))
            }
            EventKind::Operator(OperatorEvent::Crashed(id)) if *id == server => {
                role = None;
                None
            }
            EventKind::Operator(OperatorEvent::Restarted(id))
            | EventKind::Operator(OperatorEvent::Booted(id))
            | EventKind::Operator(OperatorEvent::Joined(id))
                if *id == server =>
            {
                role = None;
                Some((RoleKind::Follower, Rule::Start))
            }
            _ => None,
        };
        if let Some((to, rule)) = changed {
            last = Some(Transition { at: event.at, from: role, to, rule });
            role = Some(to);
        }
    }
    last
}

fn role_after(effect: &Effect) -> Option<RoleKind> {
    match effect {
        Effect::BecamePreCandidate { .. } => Some(RoleKind::PreCandidate),
        Effect::BecameCandidate { .. } => Some(RoleKind::Candidate),
        Effect::BecameLeader { .. } => Some(RoleKind::Leader),
        Effect::SteppedDown { .. } => Some(RoleKind::Follower),
        _ => None,
    }
}
