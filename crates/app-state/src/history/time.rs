//! Moves a cluster's clock or switches its mode without causing an event.

use std::rc::Rc;

use cluster::{Cluster, Command, Mode, Refusal};
use raft::Micros;

/// The time left before the first event of a new cluster, so that the first election starts
/// promptly. 10 ms take one second at the default speed.
const LEAD_IN_US: Micros = 10_000;

/// Returns the virtual time at which `command` takes effect if it is executed next.
pub(crate) fn time_of(ready: &Cluster, command: &Command) -> Option<Micros> {
    match command {
        Command::Step => ready.next().map(|(at, _)| at),
        _ => Some(ready.now()),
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

/// Returns the cluster at the later time `at`, or at its current time if an event is due before.
pub(super) fn at_time(cluster: &Rc<Cluster>, at: Micros) -> Rc<Cluster> {
    let mut later = Cluster::clone(cluster);
    let mode = cluster.mode();
    let mut run = || {
        later.apply(&Command::Flow, &mut Vec::new())?;
        if later.next().is_none_or(|(next, _)| next > at) {
            later.apply(&Command::Run(at), &mut Vec::new())?;
        }
        Ok::<(), Refusal>(())
    };
    match run() {
        Ok(()) => in_mode(&Rc::new(later), mode),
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
