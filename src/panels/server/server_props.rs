//! The properties shared by the sections of the server inspector.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::Cluster;
use cluster::history::RecordedStep;
use raft::ServerId;
use yew::prelude::*;

/// The server to inspect, its cluster, and the recent simulation steps.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ServerProps {
    pub(super) cluster: Rc<Cluster>,
    pub(super) past: Rc<VecDeque<Rc<RecordedStep>>>,
    pub(super) server: ServerId,
}
