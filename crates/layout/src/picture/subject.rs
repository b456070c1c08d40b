//! What an image shows.

use cluster::Cluster;
use cluster::history::Branch;
use text::Texts;

use crate::stage::server::ServerView;

/// The subject of an image, and the function that words it as the page does.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// The run that the cluster is a moment of.
    pub branch: &'a Branch,
    /// The localized strings.
    pub texts: &'a Texts,
    /// The function that returns a server's role or status.
    pub status: fn(&Texts, &ServerView) -> String,
}
