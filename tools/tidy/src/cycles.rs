//! Finds dependency cycles between the files of a crate and between its directories.

use std::collections::{BTreeMap, BTreeSet};

use super::graph::Files;
use super::paths::Segments;

/// A directed graph that maps each module to the modules it uses.
type Graph = BTreeMap<Segments, BTreeSet<Segments>>;

/// Returns the cycles between files, each as a list of module paths.
#[must_use]
pub fn file_cycles(files: &Files) -> Vec<Vec<String>> {
    let edges = |module: &Segments| {
        (module.clone(), files.dependencies(module).into_iter().cloned().collect())
    };
    names(&cycles(&files.modules().map(edges).collect()))
}

/// Returns the cycles that involve a directory. We treat each directory as a single node, and look
/// for cycles among the files and directories that share a parent.
///
/// Such a cycle can exist without any cycle between files: for example, `app/root.rs` might use
/// `room.rs`, which in turn uses `app/keys.rs`.
#[must_use]
pub fn dir_cycles(files: &Files) -> Vec<Vec<String>> {
    let mut siblings = Graph::new();
    for user in files.modules() {
        for used in files.dependencies(user) {
            let depth = user.iter().zip(used).take_while(|(a, b)| a == b).count();
            if let (Some(from), Some(to)) = (user.get(..=depth), used.get(..=depth)) {
                siblings.entry(from.to_vec()).or_default().insert(to.to_vec());
            }
        }
    }
    let is_dir = |module: &Segments| {
        files.modules().any(|other| other.len() > module.len() && other.starts_with(module))
    };
    let mut cycles = cycles(&siblings);
    cycles.retain(|cycle| cycle.iter().any(is_dir));
    names(&cycles)
}

/// Returns the strongly connected components that contain a cycle.
fn cycles(graph: &Graph) -> BTreeSet<Vec<Segments>> {
    let reachable: BTreeMap<_, _> =
        graph.keys().map(|module| (module, reachable_from(graph, module))).collect();
    let mut cycles = BTreeSet::new();
    for (module, reached) in reachable.iter().filter(|(module, reached)| reached.contains(*module))
    {
        let reaches_module =
            |other: &&Segments| reachable.get(other).is_some_and(|it| it.contains(module));
        cycles.insert(reached.iter().copied().filter(reaches_module).cloned().collect());
    }
    cycles
}

fn reachable_from<'a>(graph: &'a Graph, module: &Segments) -> BTreeSet<&'a Segments> {
    let mut reached = BTreeSet::new();
    let mut pending: Vec<&Segments> = graph[module].iter().collect();
    while let Some(next) = pending.pop() {
        if reached.insert(next) {
            pending.extend(graph.get(next).into_iter().flatten());
        }
    }
    reached
}

fn names(cycles: &BTreeSet<Vec<Segments>>) -> Vec<Vec<String>> {
    let name = |module: &Segments| match module.as_slice() {
        [] => "the root".to_owned(),
        path => path.join("::"),
    };
    cycles.iter().map(|cycle| cycle.iter().map(name).collect()).collect()
}
