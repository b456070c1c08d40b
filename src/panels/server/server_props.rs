//! The properties shared by the parts of a server's panel.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::Cluster;
use cluster::history::Moment;
use raft::ServerId;
use yew::prelude::*;

/// A server and the recent moments.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ServerProps {
    pub(super) cluster: Rc<Cluster>,
    pub(super) past: Rc<VecDeque<Rc<Moment>>>,
    pub(super) server: ServerId,
}
