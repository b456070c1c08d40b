//! Decides what the servers' cards reveal and emphasize in the current state of the page.

use std::collections::VecDeque;
use std::rc::Rc;

use app_state::{AppState, Reading};
use cluster::history::RecordedStep;
use cluster::{Cluster, Node};
use layout::{CardColumns, CardDetail, CellStatus, Layout, Logs, ServerView};
use raft::{Index, ServerSet};

use super::card_log::ShownLog;

/// What the cards may reveal and emphasize beyond the state of their servers.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct CardOptions {
    /// The number of latest steps whose changes to the logs are marked, or `None` if the clock is running.
    marked_steps: Option<usize>,
    /// The index up to which the cluster's log is shown as committed.
    committed: Index,
    /// The servers that show their vote even outside an election.
    shows_vote: ServerSet,
    /// Whether the reader of a lesson is to predict what its page's first step does.
    awaits_prediction: bool,
}

impl CardOptions {
    pub(super) fn of(state: &AppState, highlights_latest: bool) -> Self {
        let reading = state.lessons().open_reading().filter(|_| !state.has_diverged());
        Self {
            marked_steps: match highlights_latest && state.is_readable() {
                true => (!state.is_playing()).then(|| state.marked_steps()),
                false => Some(0),
            },
            committed: state.committed_index().unwrap_or(0),
            shows_vote: match reading.is_some_and(Reading::is_about_votes) {
                true => state.cluster().servers(),
                false => state.seats().taken(),
            },
            awaits_prediction: reading
                .is_some_and(|reading| reading.awaits_prediction(state.cluster())),
        }
    }

    /// Returns a server's vote or tally. A leader's copies could give away a prediction, or the
    /// response of an `undisclosed` server.
    pub(super) fn detail(
        self,
        cluster: &Cluster,
        node: &Node,
        undisclosed: ServerSet,
    ) -> CardDetail {
        match CardDetail::of(cluster, node, self.shows_vote.contains(node.id())) {
            CardDetail::Copies(_) if self.awaits_prediction || undisclosed.contains(node.id()) => {
                CardDetail::Nothing
            }
            detail => detail,
        }
    }

    /// Returns the function that gives the end of a server's log.
    pub(super) fn logs<'a>(
        self,
        cluster: &'a Cluster,
        past: &'a VecDeque<Rc<RecordedStep>>,
        layout: &'a Layout,
    ) -> impl Fn(&ServerView) -> Option<ShownLog> {
        let before =
            Logs::before_changes(cluster, past, self.marked_steps).map_or(cluster, Rc::as_ref);
        let columns = CardColumns::new(cluster, layout);
        move |server| {
            let log = columns?.log(cluster, before, server);
            let leader =
                cluster.node(server.id)?.server().and_then(|follower| follower.known_leader());
            let arrival = |&(index, status): &(Index, CellStatus)| {
                let is_new = matches!(status, CellStatus::Entry(entry) if entry.is_new);
                let sender = leader.filter(|leader| is_new && *leader != server.id)?;
                let place =
                    log.columns.cell_area(&layout.cards[server.id.slot()], layout.em, index).center;
                Some((index, layout.lane(sender, server.id).end.offset(-place.x, -place.y)))
            };
            let arrivals = log.cells.iter().filter_map(arrival).collect();
            Some(ShownLog { committed: self.committed.min(server.log.last_index()), arrivals, log })
        }
    }
}
