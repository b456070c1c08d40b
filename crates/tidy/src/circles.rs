//! Files that use each other in a circle.

use std::collections::{BTreeMap, BTreeSet};

use super::graph::Files;
use super::paths::Segments;

/// The circles of a crate's files, each as the paths of its modules, without those that have a
/// comment `// Circle of 2 files: …` in one of their files, which says why they are one. The number
/// has to be right: else any file could join a circle unseen.
#[must_use]
pub fn circles(files: &Files) -> Vec<Vec<String>> {
    let reached: BTreeMap<&Segments, BTreeSet<&Segments>> =
        files.modules().map(|module| (module, reached_from(files, module))).collect();
    let mut seen = BTreeSet::new();
    let mut circles = Vec::new();
    for (module, all) in &reached {
        // Whoever reaches itself stands in a circle with all that it reaches and that reach it.
        let circle: Vec<&Segments> =
            all.iter().copied().filter(|other| reached[other].contains(module)).collect();
        if !all.contains(module) || !seen.insert(circle.clone()) {
            continue;
        }
        if !circle.iter().any(|module| files.excuses(module, circle.len())) {
            circles.push(circle.into_iter().map(name).collect());
        }
    }
    circles
}

fn reached_from<'a>(files: &'a Files, module: &Segments) -> BTreeSet<&'a Segments> {
    let mut reached = BTreeSet::new();
    let mut ahead: Vec<&Segments> = files.used_by(module).into_iter().collect();
    while let Some(next) = ahead.pop() {
        if reached.insert(next) {
            ahead.extend(files.used_by(next));
        }
    }
    reached
}

fn name(module: &Segments) -> String {
    if module.is_empty() { "the root".to_owned() } else { module.join("::") }
}
