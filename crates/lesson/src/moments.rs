//! Finds the key moments of a lesson: the cluster states that the printed handout illustrates.

use cluster::{Cluster, Node};
use script::{Runner, Statement};

use crate::lesson::Lesson;

impl Lesson {
    /// Runs the lesson and returns its key moments. Each is a page index together with the state of
    /// the cluster at the end of that page. The first page with commands is a key moment. A later
    /// page is one if any of the following has changed since the previous key moment: the number
    /// of servers, a log, a commit index, the leader, or whether a safety property is violated. If
    /// a page's script fails, that page and all later ones are left out.
    #[must_use]
    pub fn key_moments(&self) -> Vec<(usize, Cluster)> {
        let mut runner = Runner::new();
        let mut moments: Vec<(usize, Cluster)> = Vec::new();
        for (index, page) in self.pages.iter().enumerate() {
            if page.lines.iter().any(|line| runner.run_line(line, &mut Vec::new()).is_err()) {
                break;
            }
            let cluster = runner.cluster();
            let is_new = moments.last().is_none_or(|(_, last)| differs(last, cluster));
            if is_new && !page.lines.is_empty() {
                moments.push((index, cluster.clone()));
            }
        }
        moments
    }

    /// Runs the lesson and returns the state of the cluster at the start of each page, before the
    /// reader has acted. If a page's script fails, the later pages are left out.
    #[must_use]
    pub fn opening_states(&self) -> Vec<Cluster> {
        let mut runner = Runner::new();
        let mut states = Vec::new();
        let run = |runner: &mut Runner, lines: &[Statement]| {
            lines.iter().all(|line| runner.run_line(line, &mut Vec::new()).is_ok())
        };
        for page in &self.pages {
            let (opening, rest) = page.lines.split_at(page.setup_len());
            if !run(&mut runner, opening) {
                break;
            }
            states.push(runner.cluster().clone());
            if !run(&mut runner, rest) {
                break;
            }
        }
        states
    }
}

fn differs(a: &Cluster, b: &Cluster) -> bool {
    let commit = |node: &Node| node.server().map(|server| server.volatile().commit_index);
    let is_same_state =
        |(x, y): (&Node, &Node)| x.persistent().log == y.persistent().log && commit(x) == commit(y);
    a.nodes().len() != b.nodes().len()
        || a.leader() != b.leader()
        || a.violation().is_some() != b.violation().is_some()
        || !a.nodes().iter().zip(b.nodes()).all(is_same_state)
}
