//! Servers that are cut off from each other: links that are cut one by one, and the second leader whom a
//! majority elects that can't hear the first.

use cluster::{Cluster, Command, Mode};
use raft::{Micros, ServerId, ServerSet};
use script::MAX_UNTIL_US;

use super::clock::in_mode;
use super::undo::UndoLabel;
use super::{AppState, Notice, Ways};

impl AppState {
    /// Cuts the way from one server to another, or heals it if it is cut. The way back, if it is meant as
    /// well, is then the same.
    pub(super) fn toggle_link(
        &mut self,
        (from, to): (ServerId, ServerId),
        ways: Ways,
    ) -> Result<(), Notice> {
        let is_cut = |page: &Self, (from, to)| page.cluster.network().is_link_cut(from, to);
        let heals = is_cut(self, (from, to));
        // The last one gives the act its name.
        let back = (ways == Ways::Both).then_some((to, from));
        for way in back.into_iter().chain([(from, to)]) {
            if is_cut(self, way) == heals {
                let command = if heals { Command::HealLink } else { Command::Cut };
                self.intervene(&command(way.0, way.1))?;
            }
        }
        Ok(())
    }

    /// The side of a split that can elect a leader beside the one on another side.
    #[must_use]
    pub fn leaderless_majority(&self) -> Option<ServerSet> {
        let cluster = &*self.cluster;
        let leader = cluster.leader().filter(|_| cluster.violation().is_none())?;
        let broken = cluster.settings().raft.broken;
        let up = cluster.nodes().iter().filter(|node| node.is_up()).map(|node| node.id());
        let up: ServerSet = up.collect();
        let can_elect = |side: &&ServerSet| {
            !side.contains(leader)
                && cluster.configuration().has_quorum(side.intersection(up), broken)
        };
        cluster.network().sides().iter().find(can_elect).copied()
    }

    /// Tells who can elect a second leader now, and how to get there. A lesson says itself what comes.
    pub(super) fn tell_of_second_leader(&mut self) {
        if self.has_open_lesson() {
            return;
        }
        let (first, majority) = (self.cluster.leader(), self.leaderless_majority());
        self.notice =
            first.zip(majority).map(|(first, majority)| Notice::Leaderless { first, majority });
    }

    /// Whether what is told of a second leader has come about, or can't any more.
    pub(super) fn has_outdated_notice(&self) -> bool {
        matches!(self.notice, Some(Notice::Leaderless { .. }))
            && self.leaderless_majority().is_none()
    }

    /// The clock goes on to where the majority has a leader, however slow time is shown.
    pub(super) fn go_to_second_leader(&mut self) -> Result<(), Notice> {
        self.settle_animation();
        let majority = self.leaderless_majority().ok_or(Notice::NoSuchMoment)?;
        let at = next_leader_at(majority, &self.cluster).ok_or(Notice::NoSuchMoment)?;
        self.go_to_election(at)
    }

    /// The clock goes on to where somebody leads, if nobody does and somebody will.
    pub(super) fn go_to_first_leader(&mut self) -> Result<(), Notice> {
        self.settle_animation();
        match next_leader_at(self.cluster.servers(), &self.cluster) {
            Some(at) if self.cluster.leader().is_none() => self.go_to_election(at),
            _ => Ok(()),
        }
    }

    fn go_to_election(&mut self, at: Micros) -> Result<(), Notice> {
        let position = self.position();
        let mode = self.cluster.mode();
        self.cluster = in_mode(&self.cluster, Mode::Flow);
        // A run is told moment by moment: what is one act only can't be carried out again.
        while self.cluster.next().is_some_and(|(due, _)| due <= at) {
            self.carry_out(&Command::Step)?;
        }
        self.run_to(at)?;
        self.cluster = in_mode(&self.cluster, mode);
        self.can_go_back_to(position, UndoLabel::SecondLeader);
        Ok(())
    }
}

/// When these servers will have elected a leader, if nobody does anything.
fn next_leader_at(servers: ServerSet, cluster: &Cluster) -> Option<Micros> {
    let mut ahead = cluster.clone();
    ahead.apply(&Command::Flow, &mut Vec::new()).ok()?;
    let end = ahead.now() + MAX_UNTIL_US;
    loop {
        if ahead.leaders().any(|leader| servers.contains(leader.id())) {
            return Some(ahead.now());
        }
        ahead.next().filter(|(at, _)| *at <= end)?;
        ahead.apply(&Command::Step, &mut Vec::new()).ok()?;
    }
}
