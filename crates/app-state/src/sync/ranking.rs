//! Ranks the groups in a workshop. All groups play the same game, and we compare how much progress
//! their clusters have made.

use cluster::{Cluster, Safety};

/// Returns the index of the cluster that has made the most progress, or `None` if there is a tie.
///
/// The cluster with the most committed entries wins. If several have the same number, a cluster
/// with a leader beats one without. A cluster that has violated a safety property counts as having
/// made no progress.
pub fn most_advanced<'a>(clusters: impl IntoIterator<Item = &'a Cluster>) -> Option<usize> {
    let progress: Vec<(usize, bool)> = clusters.into_iter().map(progress).collect();
    let max = progress.iter().max()?;
    let mut best = progress.iter().enumerate().filter(|(_, it)| *it == max);
    let (first, _) = best.next()?;
    (best.next().is_none() && progress.len() > 1).then_some(first)
}

fn progress(cluster: &Cluster) -> (usize, bool) {
    if cluster.violation().is_some() {
        return (0, false);
    }
    (cluster.safety().map_or(0, Safety::committed_len), cluster.leader().is_some())
}
