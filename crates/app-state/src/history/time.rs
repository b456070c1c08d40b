//! Changes a cluster's clock or its mode without causing an event. The *mode* determines whether
//! messages are delivered automatically or held until the user delivers them.

use std::rc::Rc;

use cluster::{Cluster, Command, Mode, Rejection};
use raft::Micros;

/// The lead-in to a new cluster's first event. We start the clock only this long before the event,
/// so that the user does not have to wait for the first election. At the default speed, 10 ms of
/// virtual time takes one second.
const LEAD_IN_US: Micros = 10_000;

/// Returns the virtual time at which `command` takes effect if it is executed next on `cluster`.
pub(crate) fn time_of(cluster: &Cluster, command: &Command) -> Option<Micros> {
    match command {
        Command::Step => cluster.next().map(|(at, _)| at),
        _ => Some(cluster.now()),
    }
}

/// Returns the cluster in the given mode.
pub(super) fn in_mode(cluster: &Rc<Cluster>, mode: Mode) -> Rc<Cluster> {
    if cluster.mode() == mode {
        return cluster.clone();
    }
    let mut cluster = Cluster::clone(cluster);
    let command = if mode == Mode::Hold { Command::Hold } else { Command::Flow };
    // The cluster never rejects a change of mode.
    let _ = cluster.apply(&command, &mut Vec::new());
    Rc::new(cluster)
}

/// Returns the cluster with its clock advanced to `at`. If an event is due by then, the clock stays
/// where it is.
pub(super) fn at_time(cluster: &Rc<Cluster>, at: Micros) -> Rc<Cluster> {
    let mut advanced = Cluster::clone(cluster);
    let mode = cluster.mode();
    let mut run = || {
        advanced.apply(&Command::Flow, &mut Vec::new())?;
        if advanced.next().is_none_or(|(next, _)| next > at) {
            advanced.apply(&Command::Run(at), &mut Vec::new())?;
        }
        Ok::<(), Rejection>(())
    };
    match run() {
        Ok(()) => in_mode(&Rc::new(advanced), mode),
        Err(_) => cluster.clone(),
    }
}

/// Skips the idle time before the first event.
pub(super) fn skip_to_first_event(cluster: &mut Cluster) {
    if let Some((at, _)) = cluster.next() {
        let start = at.saturating_sub(LEAD_IN_US);
        // This cannot fail: no event is due before `start`.
        let _ = cluster.apply(&Command::Run(start), &mut Vec::new());
    }
}
