//! Decides whether the position of a server's lines among the others' shows when they happened.
//!
//! That is so in a file that all servers wrote together, but not if their files were concatenated.

use crate::checker::knowledge::ClusterKnowledge;

/// How a server's first lines compare with the lines before them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum Start {
    /// The server has no line yet.
    #[default]
    Unseen,
    /// Its only line so far is in the cluster's current term or a later one.
    InCurrentTerm,
    /// Its first line has a later time than the commits and messages before it, if there are any.
    InOrder,
    EarlierTime,
    /// Its latest line has an earlier time than some line before it, as in rotated files that were joined.
    Behind,
    /// Its file may have been appended to the others, or it may have started late.
    Doubtful,
}

/// The evidence about the order of a run's lines.
#[derive(Clone, Debug, Default)]
pub(super) struct LineOrder {
    /// The term that the cluster had reached at its latest commit or message.
    term: u64,
    /// The latest time of such a line. In a concatenation, that need not be the last one.
    time: Option<f64>,
    /// The latest time of any line.
    line_time: Option<f64>,
    previous_server: String,
    /// Whether some server has logged again after another one, which rules out a concatenation.
    pub(super) is_interleaved: bool,
    is_merged: bool,
}

impl LineOrder {
    /// Records a commit or a message.
    pub(super) fn advance(&mut self, term: u64, time: Option<f64>) {
        self.term = self.term.max(term);
        self.time = time.into_iter().chain(self.time).reduce(f64::max);
    }

    /// Records a line, and returns the new value of its server's `start`.
    pub(super) fn place(
        &mut self,
        server: &str,
        term: Option<u64>,
        cluster: &ClusterKnowledge,
        start: Start,
    ) -> Start {
        self.is_merged = cluster.is_merged;
        if !self.is_interleaved && self.previous_server != server {
            self.is_interleaved = start != Start::Unseen;
            server.clone_into(&mut self.previous_server);
        }
        let times = cluster.time.zip(self.time);
        let line_time = cluster.time.or(cluster.line.timestamp);
        let is_behind = line_time.is_some() && line_time < self.line_time;
        self.line_time = if is_behind { self.line_time } else { line_time.or(self.line_time) };
        match start {
            Start::Unseen if times.is_some_and(|(own, earlier)| own < earlier) => {
                Start::EarlierTime
            }
            Start::EarlierTime => start,
            _ if is_behind => Start::Behind,
            Start::Behind if line_time.is_some() => Start::Doubtful,
            Start::Unseen if cluster.has_gap && times.is_none() => Start::Doubtful,
            Start::Unseen if self.term == 0 => Start::InOrder,
            Start::Unseen if term < Some(self.term) => Start::Doubtful,
            Start::Unseen if times.is_some() => Start::InOrder,
            Start::Unseen => Start::InCurrentTerm,
            Start::InCurrentTerm => Start::Doubtful,
            _ => start,
        }
    }

    /// Returns whether the lines of a server with this start are in order with the others'.
    pub(super) fn holds_for(&self, start: Start) -> bool {
        match start {
            _ if self.is_merged => false,
            Start::EarlierTime | Start::Behind => false,
            Start::Doubtful => self.is_interleaved,
            Start::Unseen | Start::InCurrentTerm | Start::InOrder => true,
        }
    }
}
