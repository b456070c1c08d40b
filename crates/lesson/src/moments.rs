//! Finds the key moments of a lesson: the cluster states that the printed handout illustrates.

use cluster::{Cluster, Node};
use script::Runner;

use crate::lesson::Lesson;

impl Lesson {
    /// Runs the lesson and returns its key moments, each as a page index and the cluster at the end
    /// of that page. A page is a key moment if a log, a commit index, the leader or the safety
    /// verdict has changed since the previous key moment. If a page's script fails, that page and
    /// all later ones are left out.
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
}

fn differs(one: &Cluster, other: &Cluster) -> bool {
    let commit = |node: &Node| node.server().map(|server| server.volatile().commit_index);
    let same =
        |(a, b): (&Node, &Node)| a.persistent().log == b.persistent().log && commit(a) == commit(b);
    one.nodes().len() != other.nodes().len()
        || one.leader() != other.leader()
        || one.violation().is_some() != other.violation().is_some()
        || !one.nodes().iter().zip(other.nodes()).all(same)
}
