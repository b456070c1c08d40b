//! A reference for fault injection, to compare the clocks of scripts and of the page with.

use cluster::{Cluster, Command, next_fault_at};
use raft::Micros;

/// Runs the cluster until `end`, and injects the fault of every tick on the way.
///
/// # Panics
/// Panics if the cluster rejects a command.
#[must_use]
pub fn run_tick_by_tick(mut cluster: Cluster, percent: u8, end: Micros) -> Cluster {
    let (since, events) = (cluster.now(), &mut Vec::new());
    while let tick = next_fault_at(cluster.now())
        && tick <= end
    {
        cluster.apply(&Command::Run(tick), events).expect("the clock can advance");
        if let Some(fault) = cluster.next_fault(percent, since) {
            cluster.apply(&fault, events).expect("injected commands are valid");
        }
    }
    cluster.apply(&Command::Run(end), events).expect("the clock can advance");
    cluster
}
